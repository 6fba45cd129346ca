/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/axis/chart.h"

/* Where @time stands, view px. */
double
quo_chart_x (const QuoChart *self,
             QuoTime         time)
{
  double share = (double) (time - self->begin) / (double) (self->end - self->begin);

  return self->left + share * (self->right - self->left);
}

double
quo_chart_ns_per_px (const QuoChart *self)
{
  return (double) (self->end - self->begin) / (self->right - self->left);
}

/* The width of the content, px. A chart fills the view, and zooming out does not shrink it. */
double
quo_chart_width (const QuoView *view)
{
  const double natural = 900;

  return (view->viewport.width > 0 ? view->viewport.width : natural) * MAX (view->viewport.zoom, 1);
}

/* Lays the times from @begin to @end, which is later, between two margins in px. */
QuoChart
quo_chart_lay_out (const QuoView *view,
                   QuoTime        begin,
                   QuoTime        end,
                   double         left_margin,
                   double         right_margin)
{
  return (QuoChart) {
    .begin = begin,
    .end = end,
    .left = left_margin - view->viewport.x,
    .right = quo_chart_width (view) - right_margin - view->viewport.x,
    .gutter = left_margin,
    .edge = view->viewport.width - right_margin,
  };
}

/* Scrolls @view until its time is in sight. */
void
quo_chart_follow (const QuoChart *self,
                  QuoView        *view)
{
  double x = quo_chart_x (self, view->interaction.time);

  if (x > self->edge || x < self->gutter)
    view->viewport.x += x - view->viewport.width * 0.4;
  view->viewport.x
    = CLAMP (view->viewport.x, 0, MAX (quo_chart_width (view) - view->viewport.width, 0));
}

/* Writes @title above a chart, and @remark behind it if there is room. Both may change
 * with the time shown. */
void
quo_chart_draw_title (QuoScene      *scene,
                      const QuoView *view,
                      const char    *title,
                      const char    *remark)
{
  const double margin = 14, baseline = 24;
  QuoMetrics *metrics = quo_scene_get_metrics (scene);
  g_autofree char *first = quo_metrics_fit (metrics, QUO_FONT_TITLE, 0, title,
                                            view->viewport.width - 2 * margin);
  double x = margin + quo_metrics_get_width (metrics, QUO_FONT_TITLE, 0, first) + 12;
  g_autofree char *rest = quo_metrics_fit (metrics, QUO_FONT_BODY, 0, remark,
                                           view->viewport.width - margin - x);

  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_TITLE),
                      margin, baseline, first);
  if (view->viewport.width - x > 70)
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .title = remark),
                        x, baseline, rest);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}
