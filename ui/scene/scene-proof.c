/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the texts and shapes that a reader cannot see in full, whichever layout drew them. */

#include "base/gettext.h"
#include "scene/finish.h"
#include "scene/metrics-private.h"
#include "scene/scene-private.h"
#include "scene/words.h"

#include <string.h>

/* Widths ignore kerning, and the box of a line is higher than its letters. */
#define SLACK_X 2.0f
#define SLACK_Y 3.5f

#define CURVE_SAMPLES 8

typedef struct
{
  guint n;
  const char *example;
} Tally;

static void
count (Tally *tally, const char *text)
{
  if (tally->n++ == 0)
    tally->example = text;
}

/* An ellipsis after a space is punctuation. So is one that the text's tooltip has too. */
gboolean
quo_scene_is_shortened (QuoScene *self, guint index)
{
  const char *text = quo_scene_get_text (self, index);
  const char *ellipsis = strstr (text, "…");
  const char *label = quo_scene_get_label (self, index);

  return ellipsis != NULL && ellipsis > text && ellipsis[-1] != ' '
         && (label == text || strstr (label, text) == NULL);
}

/* The part of the picture in which @item can be seen. */
static QuoBox
window_of (QuoScene *self, const QuoItem *item)
{
  QuoBox box = { 0, 0, (float) self->width, (float) self->height };

  if (item->clip == 0)
    return box;

  const QuoBox *clip = quo_scene_clip (self, item->clip);
  float left = MAX (clip->x, 0), top = MAX (clip->y, 0);

  return (QuoBox){ left, top, MIN (clip->x + clip->width, box.width) - left,
                   MIN (clip->y + clip->height, box.height) - top };
}

static gboolean
contains (const QuoBox *outer, const QuoBox *inner)
{
  return inner->x >= outer->x && inner->x + inner->width <= outer->x + outer->width
         && inner->y >= outer->y && inner->y + inner->height <= outer->y + outer->height;
}

static gboolean
has_point (const QuoBox *box, QuoPoint point)
{
  return contains (box, &(QuoBox){ point.x, point.y, 0, 0 });
}

/* Whether an arrow or a box leaves the scene or its clip. Views clip both on purpose at the ends
 * of a period, so there a clip counts only for a curve that has both ends within it. */
static gboolean
is_shape_cut (QuoScene *self, const QuoItem *item, QuoCoverage coverage)
{
  const QuoPoint *points = quo_scene_points (self, item);
  gboolean is_curve = item->primitive == QUO_PRIMITIVE_CURVE;
  QuoBox window = window_of (self, item);

  window = (QuoBox){ window.x - SLACK_X, window.y - SLACK_X, window.width + 2 * SLACK_X,
                     window.height + 2 * SLACK_X };
  if (item->clip != 0 && coverage != QUO_COVERAGE_ALL
      && !(is_curve && has_point (&window, points[0]) && has_point (&window, points[3])))
    return FALSE;
  if (item->primitive == QUO_PRIMITIVE_RECTANGLE || item->primitive == QUO_PRIMITIVE_ELLIPSE)
    return !contains (&window, &(QuoBox){ item->left, item->top, item->right - item->left,
                                          item->bottom - item->top });
  for (guint i = 0; item->head != 0 && i < (is_curve ? CURVE_SAMPLES + 1 : item->n_points); i++)
    {
      QuoPoint point = is_curve ? quo_curve_point (points, (double) i / CURVE_SAMPLES) : points[i];

      if (!has_point (&window, point))
        return TRUE;
    }
  return FALSE;
}

typedef struct
{
  guint item;
  float from, to; /* along the longer side of the scene */
  QuoBox box;
} Text;

static int
compare_texts (gconstpointer a, gconstpointer b)
{
  float one = ((const Text *) a)->from, other = ((const Text *) b)->from;

  return (one > other) - (one < other);
}

/* Names the first two texts that overlap. */
static void
report_overlap (QuoScene *self, GArray *texts)
{
  const Text *all = (const Text *) (gpointer) texts->data;

  g_array_sort (texts, compare_texts);
  for (guint i = 0; i < texts->len; i++)
    for (guint j = i + 1; j < texts->len && all[j].from < all[i].to; j++)
      {
        if (!quo_boxes_overlap (&all[i].box, &all[j].box))
          continue;

        QuoQuad one = quo_scene_get_text_quad (self, all[i].item);
        QuoQuad other = quo_scene_get_text_quad (self, all[j].item);

        if (!quo_quads_overlap (&one, &other, SLACK_Y))
          continue;

        g_autofree char *text = g_strdup_printf (_ ("texts overlap, such as “%s” and “%s”"),
                                                 quo_scene_get_text (self, all[i].item),
                                                 quo_scene_get_text (self, all[j].item));

        quo_scene_add_omission (self, text);
        return;
      }
}

static void
add_text (QuoScene *self, GArray *texts, guint item)
{
  QuoBox box = quo_scene_get_bounds (self, item);
  Text text = { item, box.y, box.y + box.height, box };

  if (self->width > self->height)
    text = (Text){ item, box.x, box.x + box.width, box };
  g_array_append_val (texts, text);
}

static void
report (QuoScene *self, const Tally *shortened, const Tally *cut)
{
  g_autofree char *first = NULL;
  g_autofree char *second = NULL;

  if (shortened->n > 0)
    first = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u text is shortened: “%s”",
                                          "%u texts are shortened, such as “%s”", shortened->n),
                             shortened->n, shortened->example);
  if (cut->n > 0)
    second = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u text is cut off: “%s”",
                                           "%u texts are cut off, such as “%s”", cut->n),
                              cut->n, cut->example);
  if (first != NULL)
    quo_scene_add_omission (self, first);
  if (second != NULL)
    quo_scene_add_omission (self, second);
}

/**
 * quo_scene_check_texts:
 *
 * Adds an omission for texts with an ellipsis, one for texts that overlap, and one for texts that
 * cross the edge of the scene or of their clip. Unless the scene is an excerpt, so do a text that is
 * out of sight and an arrow or a box that is cut off.
 */
void
quo_scene_check_texts (QuoScene *self, QuoCoverage coverage)
{
  g_return_if_fail (self != NULL);

  Tally shortened = { 0 }, cut = { 0 };
  g_autoptr (GArray) texts = g_array_new (FALSE, FALSE, sizeof (Text));
  gboolean is_complete = coverage != QUO_COVERAGE_PART;

  for (guint i = 0; i < self->items->len; i++)
    {
      QuoItem *item = quo_scene_item (self, i);

      if (is_complete && item->primitive != QUO_PRIMITIVE_TEXT
          && is_shape_cut (self, item, coverage))
        quo_scene_add_omission (self, _ ("the diagram does not fit"));
      if (item->primitive != QUO_PRIMITIVE_TEXT || item->text == 0)
        continue;
      quo_scene_measure (self, item);

      const char *text = quo_scene_string (self, item->text);
      QuoBox window = window_of (self, item);
      QuoBox ink
        = { item->left + SLACK_X, item->top + SLACK_Y, item->right - item->left - 2 * SLACK_X,
            item->bottom - item->top - 2 * SLACK_Y };

      if (contains (&window, &ink))
        {
          add_text (self, texts, i);
          if (quo_scene_is_shortened (self, i))
            count (&shortened, text);
        }
      else if (is_complete || quo_boxes_overlap (&window, &ink))
        count (&cut, text);
    }
  report (self, &shortened, &cut);
  report_overlap (self, texts);
}

/**
 * quo_scene_check_glyphs:
 *
 * Returns: (transfer full) (nullable): a warning about the first visible text in which the painter
 *   draws a box instead of a character
 */
char *
quo_scene_check_glyphs (QuoScene *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  gboolean has_ascii = FALSE;

  for (guint i = 0; i < self->items->len; i++)
    {
      const QuoItem *item = quo_scene_item (self, i);
      const char *text = quo_scene_string (self, item->text);

      /* Laying out is slow, so one ASCII text stands for all of them. */
      if (item->primitive != QUO_PRIMITIVE_TEXT || *text == '\0'
          || (has_ascii && g_str_is_ascii (text)))
        continue;

      QuoBox window = window_of (self, item), bounds = quo_scene_get_bounds (self, i);

      if (!quo_boxes_overlap (&window, &bounds))
        continue;

      double size = item->size > 0 ? item->size : quo_metrics_get_size (self->metrics, item->font);

      if (quo_typesetter_lacks_glyphs (quo_metrics_get_typesetter (self->metrics), item->font, size,
                                       text))
        return g_strdup_printf (_ ("characters without a font are drawn as boxes, as in “%s”; "
                                   "install a font that has them, or export as SVG"),
                                text);
      has_ascii |= g_str_is_ascii (text);
    }
  return NULL;
}
