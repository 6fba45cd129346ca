/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Most views fill the space that they get, and drop what has no room. Their extent does not show
 * that, so a page is drawn at smaller scales until it keeps its content. */

#include "diagram/pages/picture/picture-private.h"
#include "scene/finish.h"

#define STEP 0.92

/* A view that scrolls has already shrunk for its lanes and its length. What it still lacks is
 * labels, which are not worth smaller text than this. */
#define LABELS_SCALE_MIN 0.75

/* A page with more items is too crowded to become complete, and slow to draw again. */
#define ITEMS_MAX 20000

/* A whole part, such as a chart, outweighs all the details that a page can lack. */
#define PART_WEIGHT 1000

/* What the view drops counts twice, so that a shortened text beats a missing one. */
static guint
weigh_omissions (QuoScene *page, QuoDiagram *diagram, const QuoPageAttempt *attempt)
{
  g_autoptr (QuoScene) proof = quo_scene_new (attempt->metrics);

  quo_scene_append (proof, page, 0, 0);
  quo_scene_set_size (proof, quo_scene_get_width (page), quo_scene_get_height (page));
  quo_scene_check_texts (proof, quo_diagram_class (diagram)->strip == NULL ? QUO_COVERAGE_ALL
                                                                           : QUO_COVERAGE_PART);
  return PART_WEIGHT * quo_scene_get_n_omitted_parts (page)
         + g_strv_length ((char **) quo_scene_get_omissions (proof))
         + g_strv_length ((char **) quo_scene_get_omissions (page)) - 2 * attempt->n_periods;
}

/* Returns the largest drawing with the fewest omissions. Text of a given size never shrinks. */
QuoScene *
quo_picture_shrink_to_fit (QuoDiagram *diagram,
                           const QuoPicture *picture,
                           QuoMetrics *metrics,
                           QuoPageFunc draw)
{
  QuoPageAttempt attempt = { .metrics = metrics };
  QuoScene *best = draw (diagram, picture, &attempt);

  if (picture->text_size > 0 || picture->width <= 0 || attempt.is_partial
      || quo_scene_get_n_items (best) > ITEMS_MAX)
    return best;

  const QuoDiagramClass *klass = quo_diagram_class (diagram);
  gboolean is_fitted = klass->strip != NULL && !klass->fills && picture->n_panels < 2;
  double least = is_fitted ? LABELS_SCALE_MIN : QUO_PAGE_SCALE_MIN;
  guint fewest = weigh_omissions (best, diagram, &attempt);
  double scale = quo_scene_get_scale (best);

  while (fewest > 0 && scale > least)
    {
      double stop = scale > QUO_READABLE_SCALE ? QUO_READABLE_SCALE : least;

      attempt = (QuoPageAttempt){ metrics, MAX (scale * STEP, stop) };

      g_autoptr (QuoScene) page = draw (diagram, picture, &attempt);
      guint n = weigh_omissions (page, diagram, &attempt);

      scale = MIN (attempt.scale, quo_scene_get_scale (page));
      if (n >= fewest || attempt.is_partial || scale < least)
        continue;
      quo_scene_unref (best);
      best = g_steal_pointer (&page);
      fewest = n;
    }
  return best;
}
