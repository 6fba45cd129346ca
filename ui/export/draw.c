/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Makes the scenes of an export, and refuses those that are too large. */

#include "export/export.h"

#include "diagram/pages/picture/figure-pages.h"
#include "diagram/pages/registry.h"
#include "run/traits.h"
#include "scene/finish.h"
#include "scene/words.h"

#include <glib/gi18n-lib.h>

/* A whole run that would have more px than this is fitted on a slide, unless a person has
 * asked for all of it. So many are painted and compressed in about a second. */
#define USUAL_AREA_MAX 4e7
/* Hundreds of lifelines make a strip, which wrapping the time axis does not shorten. */
#define STRIP_LENGTH   6000
#define STRIP_RATIO    6
/* Coordinates are floats, which are no longer exact to a pixel far beyond this. */
#define VECTOR_LENGTH_MAX 4e6
/* An SVG file takes about 100 bytes for each event. */
#define VECTOR_EVENTS_MAX 1000000
#define SLIDE_WIDTH    1600
#define SLIDE_HEIGHT   900
/* Every view can draw something on a page whose sides are this long, in px of the layout. */
#define SIDE_ENOUGH    480
#define SHRINK_STEP    0.7
#define TEXT_SIZE_MIN  2

/* The size of an SVG file depends on its events, and not on its area. */
static gboolean
is_unlimited (QuoDiagram       *diagram,
              const QuoPicture *picture)
{
  return picture->is_vector && quo_run_n_events (quo_diagram_run (diagram)) <= VECTOR_EVENTS_MAX;
}

static gboolean
needs_slide (QuoDiagram       *diagram,
             const QuoPicture *picture,
             double            width,
             double            height)
{
  if (!picture->is_whole || !picture->is_folded || picture->width > 0 || picture->height > 0)
    return FALSE;
  if (width > MAX (STRIP_LENGTH * quo_picture_natural_scale (picture), STRIP_RATIO * height))
    return TRUE;
  /* Every message of an imported diagram is there on purpose. */
  if (is_unlimited (diagram, picture) && quo_run_is_foreign_trace (quo_diagram_run (diagram)))
    return FALSE;
  return width * height > USUAL_AREA_MAX;
}

static gboolean
is_small_enough (QuoDiagram        *diagram,
                 const QuoPicture  *picture,
                 double             width,
                 double             height,
                 GError           **error)
{
  if (width <= QUO_EXPORT_LENGTH_MAX && height <= QUO_EXPORT_LENGTH_MAX
      && width * height <= QUO_EXPORT_AREA_MAX)
    return TRUE;
  if (is_unlimited (diagram, picture) && MAX (width, height) <= VECTOR_LENGTH_MAX)
    return TRUE;
  if (picture->is_vector)
    {
      g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                   g_dngettext (
                     GETTEXT_PACKAGE,
                     "The image would be %.0f × %.0f px with %u event, but the limits of SVG are "
                     "%.0f px per side and %u events. Split it with --pages, choose a time range "
                     "or set a smaller size",
                     "The image would be %.0f × %.0f px with %u events, but the limits of SVG are"
                     " %.0f px per side and %u events. Split it with --pages, choose a time range"
                     " or set a smaller size",
                     quo_run_n_events (quo_diagram_run (diagram))),
                   width, height, quo_run_n_events (quo_diagram_run (diagram)), VECTOR_LENGTH_MAX,
                   VECTOR_EVENTS_MAX);
      return FALSE;
    }
  g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
               _ ("The image would be %.0f × %.0f px, but the limits are %.0f px per side and "
                  "%.0f megapixels. Split it with --pages, choose a time range or set a smaller "
                  "size"),
               width, height, QUO_EXPORT_LENGTH_MAX, QUO_EXPORT_AREA_MAX / 1e6);
  return FALSE;
}

/* Draws a picture that has a size. If its page would grow beyond the limits, it is an excerpt,
 * unless the user has asked for everything. */
static GPtrArray *
draw_pages (QuoDiagram        *diagram,
            const QuoPicture  *picture,
            gboolean           is_paged,
            QuoMetrics        *metrics,
            GError           **error)
{
  guint n_pages = 1;
  g_autoptr (GPtrArray) pages = NULL;

  if (quo_diagram_class (diagram) == quo_diagram_class_find ("figure"))
    pages = quo_figure_draw_pages (diagram, picture, is_paged, &n_pages);
  else if (is_paged)
    pages = quo_picture_draw_pages (diagram, picture, metrics, &n_pages);
  else
    {
      pages = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
      g_ptr_array_add (pages, quo_picture_draw_page (diagram, picture, metrics));
    }
  if (pages == NULL && is_paged)
    g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                 g_dngettext (
                   GETTEXT_PACKAGE,
                   "The diagram needs %u page, but the limit is %u; choose a shorter time range",
                   "The diagram needs %u pages, but the limit is %u; choose a shorter time range",
                   n_pages), n_pages, QUO_PICTURE_PAGES_MAX);
  else if (pages == NULL)
    g_set_error_literal (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                         _ ("The figure is too large for one image. Split it with --pages, or "
                            "choose a time range"));
  else if (picture->may_grow)
    {
      QuoScene *page = pages->pdata[0];
      double scale = quo_scene_get_scale (page);
      gboolean wants_all = picture->has_all_lifelines;

      if (!is_small_enough (diagram, picture, scale * quo_scene_get_width (page),
                            scale * quo_scene_get_height (page), wants_all ? error : NULL))
        {
          QuoPicture excerpt = *picture;

          if (wants_all)
            return NULL;
          excerpt.may_grow = excerpt.may_shrink = FALSE;
          g_clear_pointer (&pages, g_ptr_array_unref);
          return draw_pages (diagram, &excerpt, is_paged, metrics, error);
        }
    }
  return g_steal_pointer (&pages);
}

static GPtrArray *
draw_scenes (QuoDiagram        *diagram,
             const QuoPicture  *picture,
             gboolean           is_paged,
             QuoMetrics        *metrics,
             GError           **error)
{
  if (is_paged || (picture->n_panels < 2 && picture->width > 0 && picture->height > 0))
    return draw_pages (diagram, picture, is_paged, metrics, error);

  g_autoptr (GPtrArray) scenes = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
  QuoPicture slide = *picture;
  double width = picture->width, height = picture->height;

  if (picture->n_panels < 2 && (width <= 0 || height <= 0))
    quo_picture_extent (diagram, picture, &width, &height);
  slide.width = SLIDE_WIDTH;
  slide.height = SLIDE_HEIGHT;
  if (picture->n_panels > 1)
    g_ptr_array_add (scenes, quo_picture_draw_panels (diagram, picture, metrics));
  else if (needs_slide (diagram, picture, width, height))
    g_ptr_array_add (scenes, quo_picture_draw_page (diagram, &slide, metrics));
  else if (is_small_enough (diagram, picture, width, height, error))
    g_ptr_array_add (scenes, quo_picture_draw (diagram, picture, metrics));
  else
    return NULL;
  return g_steal_pointer (&scenes);
}

static gboolean
is_too_small_for_its_diagram (QuoScene *page)
{
  return MIN (quo_scene_get_width (page), quo_scene_get_height (page)) < SIDE_ENOUGH
         && !quo_scene_has_labels (page);
}

/**
 * quo_export_draw:
 * @picture: what is wanted of @diagram
 * @is_paged: on as many pages of the picture's size as it takes
 * @metrics: what texts are measured with
 *
 * A page that would be blank at the requested text size gets smaller text, and says so.
 *
 * Returns: (transfer full) (element-type QuoScene): one scene, or one a page; %NULL with
 *   @error set when there would be too much of it
 */
GPtrArray *
quo_export_draw (QuoDiagram        *diagram,
                 const QuoPicture  *picture,
                 gboolean           is_paged,
                 QuoMetrics        *metrics,
                 GError           **error)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL && metrics != NULL, NULL);
  g_return_val_if_fail (!is_paged || (picture->width > 0 && picture->height > 0), NULL);

  g_autoptr (GPtrArray) scenes = draw_scenes (diagram, picture, is_paged, metrics, error);
  QuoPicture smaller = *picture;

  if (scenes == NULL || !is_too_small_for_its_diagram (scenes->pdata[0]))
    return g_steal_pointer (&scenes);
  smaller.text_size = QUO_PICTURE_SMALL_TEXT * quo_scene_get_scale (scenes->pdata[0]);
  while (smaller.text_size * SHRINK_STEP >= TEXT_SIZE_MIN)
    {
      smaller.text_size *= SHRINK_STEP;

      g_autoptr (GPtrArray) others = draw_scenes (diagram, &smaller, is_paged, metrics, NULL);

      if (others == NULL)
        break;
      if (is_too_small_for_its_diagram (others->pdata[0]))
        continue;

      g_autofree char *text
        = g_strdup_printf (_ ("the page had no room for the diagram, so the text was reduced to "
                              "%.1f px; choose a larger --size"), smaller.text_size);

      quo_scene_add_omission (others->pdata[0], text);
      return g_steal_pointer (&others);
    }
  return g_steal_pointer (&scenes);
}
