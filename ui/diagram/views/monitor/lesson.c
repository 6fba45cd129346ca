/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor of a lesson: one chart with the true and the reported lag of a replica. */

#include "diagram/views/monitor/monitor-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/staging.h"
#include "run/index.h"

#include <math.h>

#define N_SAMPLES 400
#define GUTTER    40.0
#define ENDS      160.0 /* for the labels at the ends of the curves */
#define NAME_ROOM 16.0  /* of that, for the name of the replica */

typedef struct
{
  QuoMonitorDiagram *self;
  const QuoView *view;
  QuoScene *scene;
  guint node;
  QuoChart chart;
  double top, bottom;
  QuoTime scale; /* the lag at the top */
} Plot;

static double
find_y (const Plot *plot, QuoTime lag)
{
  return plot->bottom - (plot->bottom - plot->top) * MIN ((double) lag / (double) plot->scale, 1);
}

static QuoTime
sample_time (const Plot *plot, guint nth)
{
  return plot->chart.begin + (plot->chart.end - plot->chart.begin) / N_SAMPLES * nth;
}

static QuoTime
true_lag (const Plot *plot, QuoTime time)
{
  return quo_lag_point_lag (quo_monitor_at (plot->self->monitor, plot->node, time), time);
}

/* Samples what the replica reports, once for each step. It is negative where it is unknown. */
static void
read_reports (const Plot *plot)
{
  QuoMonitorDiagram *self = plot->self;
  guint serial = plot->view->content.staging->serial;

  if (serial != 0 && serial == self->serial)
    return;

  g_autoptr (QuoCards) cards = quo_cards_new (self->run);
  gboolean has_lag = (quo_cards_offered_parts (cards) & QUO_CARD_LAG) != 0;

  self->serial = serial;
  self->reports = g_renew (QuoTime, self->reports, N_SAMPLES + 1);
  for (guint i = 0; i <= N_SAMPLES; i++)
    {
      QuoCard card;

      quo_cards_seek (cards, sample_time (plot, i));
      quo_cards_read (cards, plot->node, &card);
      self->reports[i] = has_lag ? card.lag : -1;
    }
}

static void
draw_axes (const Plot *plot)
{
  QuoPen text = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL, .align = QUO_ALIGN_END };
  QuoTime step = quo_axis_step ((double) plot->scale / (plot->bottom - plot->top), 44);
  char label[QUO_AXIS_TEXT];

  for (QuoTime lag = 0; lag <= plot->scale; lag += step)
    {
      quo_axis_format (lag, step, plot->scale, label);
      quo_glyph_text (plot->scene, &text, GUTTER - 6, find_y (plot, lag), label);
      quo_scene_add_line (plot->scene, QUO_PEN (.style = lag > 0 ? QUO_STYLE_GRID : QUO_STYLE_AXIS),
                          GUTTER, find_y (plot, lag), plot->chart.right, find_y (plot, lag));
    }
  text.align = QUO_ALIGN_MIDDLE;
  step = quo_axis_step (quo_chart_ns_per_px (&plot->chart), 90);
  for (QuoTime time = quo_axis_first (plot->chart.begin, step); time <= plot->chart.end;
       time += step)
    {
      quo_axis_format (time, step, plot->chart.end, label);
      quo_glyph_text (plot->scene, &text, quo_chart_x (&plot->chart, time), plot->bottom + 13,
                      label);
    }
}

/* Shades the past part of @spell from @top down, and names it there. */
static void
draw_spell (const Plot *plot, QuoSpell spell, QuoPen pen, double top, const char *text)
{
  double from = quo_chart_x (&plot->chart, MAX (spell.from, plot->chart.begin));
  double to = quo_chart_x (&plot->chart, MIN (spell.to, plot->view->interaction.time));

  if (to <= from)
    return;
  quo_glyph_shading (plot->scene,
                     QUO_PEN (.style = pen.style, .paint = QUO_PAINT_FILL, .opacity = pen.opacity,
                              .title = text),
                     from, top, to - from, plot->bottom - top);
  if (to - from > 12)
    quo_glyph_text (plot->scene, QUO_PEN (.style = pen.style, .font = QUO_FONT_STRONG), from + 5,
                    top + 10, text);
}

/* Shades the periods in which any link is cut. */
static void
draw_outages (const Plot *plot)
{
  const QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .opacity = 0.1F };
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (plot->self->run), &n);
  QuoSpell spell = { 0, 0 };

  for (guint i = 0; i < n; i++)
    {
      if ((faults[i]->kind & QUO_FAULTS_BLOCKING) == 0)
        continue;
      if (faults[i]->from > spell.to)
        {
          draw_spell (plot, spell, pen, 2, _ ("link cut"));
          spell.from = faults[i]->from;
        }
      spell.to = MAX (spell.to, faults[i]->to);
    }
  draw_spell (plot, spell, pen, 2, _ ("link cut"));
}

/* The threshold appears with the first alert, and in every outcome of a control. */
static void
draw_alerts (const Plot *plot)
{
  g_autofree char *threshold = quo_time_format_short (plot->self->threshold, 3);
  g_autofree char *text = g_strdup_printf (_ ("alert above %s"), threshold);
  double y = find_y (plot, plot->self->threshold);
  guint n = 0;

  quo_each (const QuoLagAlert, alert, plot->self->alerts)
    if (alert->node == plot->node && alert->spell.from <= plot->view->interaction.time)
      {
        draw_spell (plot, alert->spell, (QuoPen){ .style = QUO_STYLE_WARN, .opacity = 0.16F },
                    plot->top - 6, _ ("alert"));
        n++;
      }
  if (n == 0 && plot->view->content.staging->base == NULL)
    return;
  quo_scene_add_line (plot->scene, QUO_PEN (.style = QUO_STYLE_WARN, .dash = QUO_DASH_DASHED),
                      GUTTER, y, plot->chart.right, y);
  quo_glyph_text (plot->scene, QUO_PEN (.style = QUO_STYLE_WARN), GUTTER + 6, y - 10, text);
}

/* Draws the true lag, or else @reports. Its label stands no higher than @highest. Returns the y of
 * that label. */
static double
draw_curve (const Plot *plot, const QuoTime *reports, double highest)
{
  QuoPoint points[N_SAMPLES + 2];
  QuoTime now = plot->view->interaction.time, lag = -1;
  guint n = 0;
  char buffer[32];

  for (guint i = 0; i <= N_SAMPLES + 1 && (i == 0 || sample_time (plot, i - 1) < now); i++)
    {
      QuoTime time = MIN (sample_time (plot, i), now);

      lag = reports == NULL                ? true_lag (plot, time)
            : time < sample_time (plot, i) ? lag
                                           : reports[MIN (i, N_SAMPLES)];
      if (lag >= 0)
        points[n++] = quo_glyph_point (quo_chart_x (&plot->chart, time), find_y (plot, lag));
    }
  if (lag < 0)
    return highest;

  g_autofree char *amount = quo_time_format_short (lag, 2);
  const char *name = quo_trace_label (plot->self->trace, plot->node, buffer);
  g_autofree char *text = reports == NULL ? g_strdup_printf (_ ("%s is %s behind"), name, amount)
                                          : g_strdup_printf (_ ("%s reports %s"), name, amount);
  QuoPen pen = { .style = QUO_STYLE_CURVE,
                 .tint = reports == NULL ? 2 : 7,
                 .width = 2.2F,
                 .dash = reports == NULL ? QUO_DASH_SOLID : QUO_DASH_DASHED,
                 .font = QUO_FONT_STRONG,
                 .title = text,
                 .id = quo_thing_id (QUO_THING_PARTICIPANT, plot->node) };
  QuoPoint end = points[n - 1];
  double y = MAX (MIN (end.y, plot->bottom - (reports == NULL ? 26 : 9)), highest);

  if (n > 1)
    quo_scene_add_polyline (plot->scene, &pen, points, n);
  pen.paint = QUO_PAINT_FILL;
  quo_scene_add_mark (plot->scene, &pen, QUO_MARK_DOT, end.x, end.y, 8, 0);
  quo_glyph_fit (plot->scene, &pen, end.x + 10, y, text, plot->view->viewport.width - end.x - 10);
  return y;
}

void
quo_monitor_draw_lesson (gpointer data, const QuoView *view, QuoScene *scene)
{
  QuoMonitorDiagram *self = data;
  const QuoStaging *staging = view->content.staging;
  QuoTime end = MAX (MAX (staging->lesson_to, staging->to), staging->lesson_from + N_SAMPLES);
  Plot plot = { self,
                view,
                scene,
                self->health.worst_node,
                .top = 28,
                .bottom = view->viewport.height - 24,
                .chart.right = view->viewport.width - ENDS };

  /* The chart is about the replica with the worst lag, of those that the step looks at. */
  quo_each (const guint, node, self->nodes)
    if (quo_view_emphasizes (view, *node) && self->replicas[*node].worst > 0
        && (!quo_view_emphasizes (view, plot.node)
            || self->replicas[*node].worst > self->replicas[plot.node].worst))
      plot.node = *node;
  if (plot.chart.right < 2 * GUTTER || self->nodes->len == 0)
    return;

  char buffer[32];
  double name
    = quo_glyph_width (scene, QUO_FONT_STRONG, quo_trace_label (self->trace, plot.node, buffer));
  double right = plot.chart.right - CLAMP (name - NAME_ROOM, 0, plot.chart.right / 3);

  plot.chart = (QuoChart){ staging->lesson_from, end, GUTTER, right, GUTTER, right };
  plot.scale = MAX (self->health.worst, staging->base != NULL ? self->threshold : 0);
  plot.scale = MAX (plot.scale + plot.scale / 8, QUO_MILLISECOND);
  read_reports (&plot);
  draw_axes (&plot);
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  draw_outages (&plot);
  draw_alerts (&plot);

  double y = draw_curve (&plot, NULL, 0);

  if (!staging->is_question && (staging->parts == 0 || (staging->parts & QUO_CARD_LAG) != 0))
    draw_curve (&plot, self->reports, y + 17);
}
