/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/picture/picture-private.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Small text has 16 px on a slide of 1600 × 900. */
#define SLIDE_WIDTH  1100.0
#define SLIDE_HEIGHT 619.0

/* Ten million rows in the height of a thumbnail. */
#define ZOOM_MIN 1e-6

/* A picture that exceeds both limits is wrapped into bands, side by side or one below another. */
#define STRIP_LENGTH 2400.0
#define STRIP_RATIO  3.6

#define TITLE_HEIGHT 34.0

/* Returns how a diagram is looked at for @picture; its size is still to be set. */
QuoView
quo_picture_view (QuoDiagram       *diagram,
                  const QuoPicture *picture)
{
  return (QuoView) {
    .zoom = 1,
    .is_picture = TRUE,
    .time = picture->is_whole ? quo_run_end (quo_diagram_run (diagram)) : picture->time,
    .is_to_scale = picture->is_to_scale && !picture->is_folded,
    .lowest = picture->only != NULL ? QUO_LEVEL_SUBJECT
              : picture->is_folded ? QUO_LEVEL_CONTEXT : QUO_LEVEL_ROUTINE,
    .has_all_lifelines = picture->has_all_lifelines,
    .hidden = picture->hidden,
    .is_bare = picture->is_bare,
    .expanded = picture->opened,
    .is_whole = picture->is_whole,
    .from = picture->is_whole ? picture->from : 0,
    .to = picture->is_whole ? picture->to : 0,
    .selected = picture->selected,
    .selected_second = picture->selected_second,
    .model = picture->model,
    .verdicts = picture->verdicts,
    .never_checks = picture->never_checks,
    .find = picture->only,
  };
}

/* Zooms out until the content is as high, and where time runs to the right as wide, as @view
 * is. */
void
quo_picture_fit (QuoDiagram *diagram,
                 QuoView    *view)
{
  double width, height;

  for (guint i = 0; i < 16; i++)
    {
      quo_diagram_extent (diagram, view, &width, &height);
      double part = MIN (view->height / height, view->width / width);
      if (part >= 1 - 1e-3)
        return;
      view->zoom = MAX (view->zoom * MAX (part, 0.1), ZOOM_MIN);
    }
}

/* Lets @view show only @strip. A diagram that fills its view is zoomed to the picture's
 * stretch instead, because it has more to show than its time axis. */
void
quo_picture_crop (QuoDiagram       *diagram,
                  const QuoPicture *picture,
                  const QuoStrip   *strip,
                  QuoView          *view)
{
  QuoStrip part = *strip;
  double length = part.to - part.from + part.head;

  if (!part.is_sideways)
    {
      view->y = part.from - part.head;
      view->height = MIN (length, view->height);
      return;
    }
  if (quo_diagram_class (diagram)->fills)
    {
      /* Margins do not grow with the zoom, so it takes a few steps. */
      for (guint i = 0; i < 4; i++)
        {
          view->zoom *= (view->width - part.head) / (part.to - part.from);
          quo_diagram_strip (diagram, view, picture->from, picture->to, &part);
        }
    }
  else
    {
      view->full_width = view->width;
      view->width = MIN (length, view->width);
    }
  view->x = part.from - part.head;
}

/* Only the stretch of time that is wanted, where the diagram has a time axis. */
static void
show_stretch (QuoDiagram       *diagram,
              const QuoPicture *picture,
              QuoView          *view)
{
  QuoStrip strip = { 0 };

  if ((picture->from <= 0 && picture->to <= 0) || !picture->is_whole ||
      !quo_diagram_strip (diagram, view, picture->from, picture->to, &strip))
    return;
  quo_picture_crop (diagram, picture, &strip, view);
  view->width = ceil (view->width);
  view->height = ceil (view->height);
}

/* The view at the diagram's natural size, or fitted into the picture's size. */
static QuoView
find_view (QuoDiagram       *diagram,
           const QuoPicture *picture)
{
  QuoView view = quo_picture_view (diagram, picture);
  double width, height;

  view.width = MAX (picture->width, 0);
  view.height = MAX (picture->height, 0);
  quo_diagram_extent (diagram, &view, &width, &height);
  if (view.width <= 0)
    view.width = ceil (width);
  if (view.height <= 0)
    {
      quo_diagram_extent (diagram, &view, &width, &height);
      view.height = ceil (height);
    }
  else if (picture->is_whole)
    quo_picture_fit (diagram, &view);
  else
    quo_diagram_follow (diagram, &view);
  show_stretch (diagram, picture, &view);
  return view;
}

/* Wraps a long time axis, unless the user asked for every event or for a size. Returns the
 * cuts between the bands, including both ends, or NULL. */
static GArray *
find_bands (QuoDiagram       *diagram,
            const QuoPicture *picture,
            const QuoView    *view,
            QuoStrip         *ret_strip)
{
  if (!picture->is_whole || !picture->is_folded || picture->width > 0 || picture->height > 0 ||
      quo_diagram_class (diagram)->fills ||
      !quo_diagram_strip (diagram, view, picture->from, picture->to, ret_strip))
    return NULL;

  double along = ret_strip->is_sideways ? view->width : view->height;
  double across = ret_strip->is_sideways ? view->height : view->width;
  if (along + TITLE_HEIGHT <= MAX (STRIP_LENGTH, STRIP_RATIO * across))
    return NULL;

  /* The result is about half as wide again as it is high. */
  guint n = (guint) MAX (round (sqrt (along / across * (ret_strip->is_sideways ? 0.67 : 1.5))), 2);
  double length = (ret_strip->to - ret_strip->from) / n;
  GArray *cuts = g_array_new (FALSE, FALSE, sizeof (double));

  g_array_append_val (cuts, ret_strip->from);
  for (guint i = 1; i < n; i++)
    {
      double even = ret_strip->from + i * length;
      double cut = quo_diagram_cut (diagram, view, even - length / 10, even + length / 20);
      g_array_append_val (cuts, cut);
    }
  g_array_append_val (cuts, ret_strip->to);
  return cuts;
}

/* Draws @view into @scene, unless that is NULL, and returns the size that it takes. */
static QuoBox
draw_bands (QuoDiagram       *diagram,
            const QuoPicture *picture,
            const QuoView    *view,
            QuoScene         *scene)
{
  QuoStrip part;
  g_autoptr(GArray) cuts = find_bands (diagram, picture, view, &part);
  QuoBox size = { 0 };

  if (cuts == NULL && scene != NULL)
    quo_diagram_draw (diagram, view, scene);
  if (cuts == NULL)
    return (QuoBox) { 0, 0, view->width, view->height };
  /* Each band is drawn at the origin, after the later ones have been moved out of its way. */
  for (guint i = cuts->len - 1; i-- > 0;)
    {
      QuoView band = *view;

      part.from = g_array_index (cuts, double, i);
      part.to = g_array_index (cuts, double, i + 1);
      quo_picture_crop (diagram, picture, &part, &band);
      size.width = ceil (part.is_sideways ? MAX (size.width, band.width) : size.width + band.width);
      size.height = ceil (part.is_sideways ? size.height + band.height
                                           : MAX (size.height, band.height));
      if (scene == NULL)
        continue;
      quo_scene_shift (scene, part.is_sideways ? 0 : band.width,
                       part.is_sideways ? band.height : 0);
      quo_scene_set_layer (scene, QUO_LAYER_STILL);
      quo_diagram_draw (diagram, &band, scene);
    }
  return size;
}

/* A picture at its natural size has room for its title. */
static double
title_height (const QuoPicture *picture)
{
  return picture->title != NULL && picture->width <= 0 && picture->height <= 0 ? TITLE_HEIGHT : 0;
}

/* A time range crops the operations of a history, but does not change what is checked. */
static char *
title_text (QuoDiagram       *diagram,
            const QuoPicture *picture)
{
  if (picture->is_whole && (picture->from > 0 || picture->to > 0) &&
      g_str_equal (quo_diagram_class (diagram)->id, "history"))
    return g_strdup_printf (_("%s (excerpt; verdicts cover the whole history)"), picture->title);
  return g_strdup (picture->title);
}

/* Picture px per layout px. A slide needs larger text than a window of the same size. */
double
quo_picture_natural_scale (const QuoPicture *picture)
{
  return MAX (MIN (picture->width / SLIDE_WIDTH, picture->height / SLIDE_HEIGHT), 1);
}

/**
 * quo_picture_extent:
 * @ret_width: (out): px that quo_picture_draw() would need
 * @ret_height: (out): px that quo_picture_draw() would need
 */
void
quo_picture_extent (QuoDiagram       *diagram,
                    const QuoPicture *picture,
                    double           *ret_width,
                    double           *ret_height)
{
  g_return_if_fail (diagram != NULL && picture != NULL);
  g_return_if_fail (ret_width != NULL && ret_height != NULL);

  QuoView view = find_view (diagram, picture);
  QuoBox size = draw_bands (diagram, picture, &view, NULL);
  *ret_width = size.width;
  *ret_height = size.height + title_height (picture);
}

/**
 * quo_picture_tally:
 *
 * Returns: (transfer full) (nullable): what the picture counts instead of drawing it, or
 *   %NULL when it draws everything
 */
char *
quo_picture_tally (QuoDiagram       *diagram,
                   const QuoPicture *picture)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL, NULL);

  QuoPicture natural = *picture;
  natural.width = natural.height = 0;
  QuoView view = find_view (diagram, &natural);
  return quo_diagram_tally (diagram, &view);
}

/**
 * quo_picture_draw:
 * @picture: what is wanted of it
 * @metrics: what texts are measured with
 *
 * Without a size the whole content is drawn at its natural one. With a size and
 * is_whole, the content is made to fit; else the part around the time shown is drawn.
 *
 * Returns: (transfer full): the scene, with its size set
 */
QuoScene *
quo_picture_draw (QuoDiagram       *diagram,
                  const QuoPicture *picture,
                  QuoMetrics       *metrics)
{
  g_return_val_if_fail (diagram != NULL && picture != NULL && metrics != NULL, NULL);

  double scale = picture->is_whole ? 1 : quo_picture_natural_scale (picture);
  QuoPicture laid = *picture;
  laid.width /= scale;
  laid.height /= scale;
  QuoView view = find_view (diagram, &laid);
  QuoScene *scene = quo_scene_new (metrics);
  QuoBox size = draw_bands (diagram, picture, &view, scene);
  if (title_height (picture) > 0)
    {
      g_autofree char *full = title_text (diagram, picture);
      g_autofree char *title = quo_metrics_fit (metrics, QUO_FONT_TITLE, 0, full, size.width - 28);
      quo_scene_shift (scene, 0, TITLE_HEIGHT);
      quo_scene_set_layer (scene, QUO_LAYER_STILL);
      quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE),
                          14, TITLE_HEIGHT - 11, title);
    }
  if (picture->width <= 0 && picture->height <= 0)
    quo_scene_set_size (scene, size.width, size.height + title_height (picture));
  if (scale > 1)
    quo_scene_set_scale (scene, scale);
  return scene;
}
