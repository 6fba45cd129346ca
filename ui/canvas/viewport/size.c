/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How the desktop's text size enlarges a view. */

#include "canvas/excerpt.h"
#include "canvas/viewport/viewport.h"

/* The title bar, the question and the bar of an exercise or a playground take at least this, px. */
#define PLAY_BARS_MIN 170

/* A narrower layout of a presented network has no room for the labels of messages, px. */
#define PRESENTED_WIDTH_MIN 1000.0

/* Messages come and go, and must not change the layout. */
static gboolean
is_lasting (guint64 thing)
{
  return quo_thing_kind (thing) == QUO_THING_PARTICIPANT;
}

static void
draw_for_size (gpointer data, double width, double height, QuoScene *scene)
{
  QuoCanvas *self = data;
  QuoView view = *quo_canvas_view (self);

  view.viewport.width = width;
  view.viewport.height = height;
  view.viewport.x = view.viewport.y = 0;
  view.viewport.zoom = 1;
  quo_diagram_draw (quo_canvas_peek_diagram (self), &view, scene);
}

/* Investigate folds other panes away for larger text, but a presented view loses height to the
 * bars around it. They grow at most with the square of the text size, as their lines also wrap. */
static double
find_normal_height (QuoCanvas *self, double height, double scale, double window)
{
  if (!quo_canvas_view (self)->content.is_presented || window < 0)
    return height;
  return window - MAX ((window - height) / (scale * scale), PLAY_BARS_MIN);
}

/* All sizes are in the host's px. @page_height is that of its window, or -1 without one. A view
 * along time scrolls, so its labels simply grow with @text_scale. A map fits them to the pane. */
void
quo_canvas_resize (QuoCanvas *self, int width, int height, double text_scale, int page_height)
{
  gboolean has_map = quo_canvas_peek_diagram (self) != NULL && quo_canvas_is_map (self);
  double scale_max
    = quo_canvas_view (self)->content.is_presented ? width / PRESENTED_WIDTH_MIN : text_scale;
  QuoEnlargement layout = { text_scale, height };

  if (text_scale > 1 && has_map && width > 0 && height > 0)
    layout = quo_enlargement_choose (&(QuoEnlargementRequest){
      .width = width,
      .height = height,
      .normal = { 1, find_normal_height (self, height, text_scale, page_height) },
      .scale_max = MIN (text_scale, scale_max),
      .metrics = quo_canvas_metrics (self),
      .is_compared = is_lasting,
      .draw = draw_for_size,
      .data = self,
    });
  if (!quo_viewport_set_size (self, width, height, layout))
    return;
  quo_unfolding_follow_layout (quo_canvas_unfolding (self));
  g_signal_emit_by_name (self, "resized");
}
