/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A replica's lane: its lag as a curve that rises with time and falls when something
 * arrives. */

#include "diagram/views/monitor/monitor-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/axis.h"

#include <math.h>

#define GRID_ROOM  26.0 /* px between help lines */
#define BAR_WIDTH  2.0f /* px of a step of a jagged curve */
#define DENSE_STEP 2.5  /* px for each point of a curve with very many */

static double
lane_top (const QuoMonitorFrame *frame,
          guint                  lane)
{
  return frame->first + lane * frame->pitch;
}

static double
lag_y (const QuoMonitorFrame *frame,
       guint                  lane,
       QuoTime                lag)
{
  return lane_top (frame, lane)
         + frame->height * (1 - (double) lag / (double) frame->scale);
}

/* Moves @nth past the points that end before @until. Returns: their highest lag. */
static QuoTime
skip_points (const QuoLagPoint *points,
             guint              n,
             guint             *nth,
             QuoTime            until)
{
  QuoTime highest = 0;
  guint i = *nth;

  for (; i + 2 < n && points[i + 2].time < until; i++)
    {
      QuoTime lag = quo_lag_point_lag (&points[i + 1], points[i + 2].time);
      highest = MAX (highest, lag);
    }
  *nth = i;
  return highest;
}

/* Appends the part of a rising or level line that is in sight. */
static void
add_segment (const QuoMonitorFrame *frame,
             GArray                *curve,
             const double           x[2],
             const double           y[2])
{
  if (x[1] < frame->chart.gutter || x[0] > frame->chart.edge)
    return;
  for (guint i = 0; i < 2; i++)
    {
      double at = CLAMP (x[i], frame->chart.gutter, frame->chart.edge);
      double part = x[1] > x[0] ? (at - x[0]) / (x[1] - x[0]) : i;
      QuoPoint point = { (float) at, (float) (y[0] + part * (y[1] - y[0])) };

      g_array_append_val (curve, point);
    }
}

/* Ends the curve with a vertical line up to @y, which leaves the slope before it unchanged. */
static void
add_peak (GArray *curve,
          double  y)
{
  QuoPoint *last = &g_array_index (curve, QuoPoint, curve->len - 1);
  QuoPoint peak = { last->x, (float) y };

  if (peak.y >= last->y)
    return;
  if (last->x - last[-1].x < DENSE_STEP)
    *last = peak;
  else
    g_array_append_val (curve, peak);
}

/* The points of the curve in sight. Where many fall on one px only the highest stays. */
static GArray *
trace_curve (const QuoMonitorFrame *frame,
             guint                  lane,
             guint                  node)
{
  QuoMonitorDiagram *self = frame->self;
  GArray *curve = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
  guint n;
  const QuoLagPoint *points = quo_monitor_points (self->monitor, node, &n);
  gboolean is_dense = n > 2 * (frame->chart.right - frame->chart.left);
  QuoTime end = quo_trace_end (self->trace);
  double ns_per_px = quo_chart_ns_per_px (&frame->chart);
  double zero = lag_y (frame, lane, 0);

  /* The replica has no lag before its first point. */
  add_segment (frame, curve,
               (double[]) { quo_chart_x (&frame->chart, 0),
                            quo_chart_x (&frame->chart, n > 0 ? points[0].time : end) },
               (double[]) { zero, zero });
  for (guint i = 0; i < n; i++)
    {
      QuoTime to = i + 1 < n ? points[i + 1].time : end;
      double x[] = { quo_chart_x (&frame->chart, points[i].time),
                     quo_chart_x (&frame->chart, to) };
      double y[] = { lag_y (frame, lane, quo_lag_point_lag (&points[i], points[i].time)),
                     lag_y (frame, lane, quo_lag_point_lag (&points[i], to)) };
      double last = curve->len > 0 ? g_array_index (curve, QuoPoint, curve->len - 1).x
                                   : -G_MAXFLOAT;

      if (x[0] > frame->chart.edge)
        break;
      if (is_dense && x[1] - last < DENSE_STEP)
        {
          QuoTime until = to + (QuoTime) ((last + DENSE_STEP - x[1]) * ns_per_px);
          double skipped = lag_y (frame, lane, skip_points (points, n, &i, until));

          add_peak (curve, MIN (y[1], skipped));
        }
      else
        add_segment (frame, curve, x, y);
    }
  return curve;
}

/* Turns a curve into steps on whole px. Each step has the curve's maximum there. */
static void
square_off (const QuoMonitorFrame *frame,
            GArray                *curve)
{
  gsize n;
  g_autofree QuoPoint *p = g_array_steal (curve, &n);
  double end = MIN (p[n - 1].x, frame->chart.edge);
  guint next = 1;

  for (float x = floorf (p[0].x); x < end; x += BAR_WIDTH)
    {
      float y = G_MAXFLOAT;

      for (; next + 1 < n && p[next].x < x + BAR_WIDTH; next++)
        y = MIN (y, p[next].y);

      float part = (x + BAR_WIDTH - p[next - 1].x) / MAX (p[next].x - p[next - 1].x, 1e-3f);
      y = floorf (MIN (y, p[next - 1].y + MIN (part, 1) * (p[next].y - p[next - 1].y)));

      QuoPoint step[] = { { x, y }, { x + BAR_WIDTH, y } };
      g_array_append_vals (curve, step, 2);
    }
}

static void
draw_curve (QuoMonitorFrame *frame,
            guint            lane,
            guint            node)
{
  QuoMonitorDiagram *self = frame->self;
  g_autoptr(GArray) curve = trace_curve (frame, lane, node);
  double top = lane_top (frame, lane), zero = lag_y (frame, lane, 0);
  double limit = CLAMP (lag_y (frame, lane, self->threshold), top, zero);
  /* A line that turns every few px cannot be followed, and is slow to paint. */
  gboolean is_jagged = curve->len > MAX (frame->chart.edge - frame->chart.gutter, 100)
                       / BAR_WIDTH;

  if (is_jagged)
    square_off (frame, curve);

  guint n = curve->len;
  if (n < 2)
    return;
  float last = g_array_index (curve, QuoPoint, n - 1).x;
  QuoPoint closing[] = { { last, (float) zero },
                         { g_array_index (curve, QuoPoint, 0).x, (float) zero } };

  g_array_append_vals (curve, closing, 2);
  /* What is above the threshold is drawn as bad, what is below it as it is. */
  for (guint part = 0; part < 2; part++)
    {
      double from = part == 0 ? limit : top - 2, to = part == 0 ? zero + 2 : limit;
      if (self->health.worst <= self->threshold)
        from = top - 2;
      if (part == 1 && self->health.worst <= self->threshold)
        break;
      quo_scene_push_clip (frame->scene, frame->chart.gutter, from,
                           frame->chart.edge - frame->chart.gutter, to - from);
      QuoStyle style = part == 0 || !quo_view_shows (frame->view, QUO_FIGURE_VERDICT)
                       ? QUO_STYLE_CURVE : QUO_STYLE_BAD;
      quo_scene_add_polygon (frame->scene,
                             QUO_PEN (.style = style, .paint = QUO_PAINT_FILL,
                                      .opacity = is_jagged ? 0.7f : part == 0 ? 0.16f : 0.24f),
                             (const QuoPoint *) curve->data, n + 2);
      if (!is_jagged)
        quo_scene_add_polyline (frame->scene, QUO_PEN (.style = style, .width = 1.6f),
                                (const QuoPoint *) curve->data, n);
      quo_scene_pop_clip (frame->scene);
    }
}

/* Labels the jumps at which the replica lost writes that it had stored. */
static void
draw_regressions (QuoMonitorFrame *frame,
                  guint            lane,
                  guint            node)
{
  QuoMonitorDiagram *self = frame->self;
  const char *text = _("lost a write that it had stored");
  double width = quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, text);
  double covered = frame->chart.gutter;
  /* A tall lane has the label “offline” in its first line. */
  double y = lane_top (frame, lane) + (frame->height > 34 ? 29 : 13);

  quo_each (const QuoRegression, regression, quo_monitor_regressions (self->monitor))
    {
      double x = quo_chart_x (&frame->chart, regression->time);
      double left = x - width - 6 > covered ? x - width - 6 : x + 6;

      if (regression->node != node || x < covered || x > frame->chart.edge
          || left + width > frame->chart.edge)
        continue;

      g_autofree char *title = quo_monitor_describe_regression (self->monitor, regression);

      covered = MAX (x, left + width);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL, .plate = TRUE,
                                   .title = title),
                          left, y, text);
    }
}

/* Shades the times in which the replica is down or no member. */
static void
draw_away (QuoMonitorFrame *frame,
           guint            lane,
           guint            node)
{
  QuoMonitorDiagram *self = frame->self;
  guint n;
  const QuoLagPoint *points = quo_monitor_points (self->monitor, node, &n);

  for (guint i = 0, last; i < n; i = last + 1)
    {
      last = i;
      if (!points[i].is_away)
        continue;
      while (last + 1 < n && points[last + 1].is_away)
        last++;
      double x = MAX (quo_chart_x (&frame->chart, points[i].time), frame->chart.gutter);
      double to = MIN (quo_chart_x (&frame->chart, last + 1 < n ? points[last + 1].time
                                                                : quo_trace_end (self->trace)),
                       frame->chart.edge);
      if (to <= x)
        continue;
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_NODE_DOWN, .paint = QUO_PAINT_FILL,
                                        .opacity = 0.14f,
                                        .title = _("The node is not running or is not a cluster "
                                                   "member")),
                               x, lane_top (frame, lane), to - x, frame->height, 0);
      double width = quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, _("offline"));
      if (to - x > width + 12 && frame->height > 34)
        quo_scene_add_text (frame->scene,
                            QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                            x + 6, lane_top (frame, lane) + 13, _("offline"));
    }
}

static void
draw_ground (QuoMonitorFrame *frame,
             guint            lane)
{
  QuoMonitorDiagram *self = frame->self;
  double top = lane_top (frame, lane), zero = lag_y (frame, lane, 0);
  QuoTime step = quo_axis_step ((double) frame->scale / frame->height, GRID_ROOM);

  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                           frame->chart.gutter, top, frame->chart.edge - frame->chart.gutter,
                           frame->height, 0);
  for (QuoTime lag = step; lag <= frame->scale; lag += step)
    {
      double y = lag_y (frame, lane, lag);
      g_autofree char *text = quo_time_format_short (lag, 3);
      quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID),
                          frame->chart.gutter, y, frame->chart.edge, y);
      if (zero - y > GRID_ROOM - 2)
        quo_scene_add_text (frame->scene,
                            QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                     .align = QUO_ALIGN_END),
                            frame->chart.gutter - 8, y + 4, text);
    }
  if (self->threshold < frame->scale)
    quo_scene_add_line (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_WARN, .dash = QUO_DASH_DASHED,
                                 .width = 1, .opacity = 0.75f),
                        frame->chart.gutter, lag_y (frame, lane, self->threshold),
                        frame->chart.edge, lag_y (frame, lane, self->threshold));
  quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_AXIS, .width = 1),
                      frame->chart.gutter, zero, frame->chart.edge, zero);
}

/* Sums up a lane for the tooltip and for screen readers. */
static char *
describe_lane (QuoMonitorDiagram *self,
               guint              node)
{
  const QuoReplicaHealth *replica = &self->replicas[node];
  g_autofree char *worst = quo_time_format_short (replica->worst, 3);
  g_autofree char *at = quo_time_format_short (replica->worst_at, 4);
  g_autofree char *mean = quo_time_format_short ((QuoTime) replica->mean, 3);
  char buffer[32];
  const char *name = quo_trace_label (self->trace, node, buffer);

  if (replica->worst == 0)
    return g_strdup_printf (replica->unobserved > 0 ? _("%s was not observed to lag")
                                                    : _("%s never lagged"), name);
  return g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "%s: maximum lag %s at %s; mean lag %s; %u alert",
                 "%s: maximum lag %s at %s; mean lag %s; %u alerts",
                 replica->n_alerts), name, worst, at, mean, replica->n_alerts);
}

static void
draw_name (QuoMonitorFrame *frame,
           guint            lane,
           guint            node,
           const char      *title)
{
  QuoMonitorDiagram *self = frame->self;
  char buffer[32];
  g_autofree char *name = quo_metrics_fit (self->metrics, QUO_FONT_SMALL_STRONG, 0,
                                           quo_trace_label (self->trace, node, buffer),
                                           frame->chart.gutter - 20);

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG,
                               .title = title,
                               .id = quo_thing_id (QUO_THING_PARTICIPANT, node)),
                      14, lag_y (frame, lane, 0) - 1, name);
}

static gboolean
is_in_sight (const QuoMonitorFrame *frame,
             guint                  lane)
{
  double top = lane_top (frame, lane);

  return top + frame->height > frame->top - 1 && top < frame->bottom;
}

/* Draws what does not change with the time shown. */
void
quo_monitor_draw_lanes (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  QuoMonitorFrame past = *frame;

  past.chart.edge = frame->past_edge;
  quo_scene_push_clip (frame->scene, 0, frame->top - 4, frame->view->viewport.width,
                       frame->bottom - frame->top + 8);
  for (guint i = 0; i < self->nodes->len; i++)
    {
      guint node = g_array_index (self->nodes, guint, i);
      if (!is_in_sight (frame, i))
        continue;
      g_autofree char *title = describe_lane (self, node);
      quo_scene_begin_group (frame->scene, QUO_STYLE_CURVE,
                             quo_thing_id (QUO_THING_PARTICIPANT, node), title);
      draw_ground (frame, i);
      draw_away (&past, i, node);
      draw_curve (&past, i, node);
      draw_regressions (&past, i, node);
      draw_name (frame, i, node, title);
      quo_scene_end_group (frame->scene);
    }
  quo_scene_pop_clip (frame->scene);
}

/* Draws how each replica stands at the time shown, beside its lane. */
void
quo_monitor_draw_now (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  double x = frame->chart.edge + 10;

  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  quo_scene_push_clip (frame->scene, frame->chart.edge, frame->top - 4,
                       frame->view->viewport.width - frame->chart.edge, frame->bottom - frame->top + 8);
  for (guint i = 0; i < self->nodes->len; i++)
    {
      guint node = g_array_index (self->nodes, guint, i);
      const QuoLagPoint *point = quo_monitor_at (self->monitor, node, frame->time);
      QuoTime lag = quo_lag_point_lag (point, frame->time);
      gboolean is_over = lag > self->threshold && quo_view_shows (frame->view, QUO_FIGURE_VERDICT);
      double y = lag_y (frame, i, 0) - 1;
      if (!is_in_sight (frame, i))
        continue;
      if (point == NULL || point->n_missing == 0)
        {
          const QuoPen *pen = QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL);

          if (point != NULL && point->is_away)
            quo_scene_add_text (frame->scene, pen, x, y, _("offline"));
          else if (self->replicas[node].unobserved == 0)
            quo_scene_add_text (frame->scene, pen, x, y, _("up to date"));
          else
            {
              quo_scene_add_text (frame->scene, pen, x, y - 14, _("no lag"));
              /* Translators: this line follows “no lag”. */
              quo_scene_add_text (frame->scene, pen, x, y, _("at last poll"));
            }
          continue;
        }
      g_autofree char *text = quo_time_format_short (lag, 3);
      g_autofree char *missing = point->is_away
                                 ? g_strdup (_("offline"))
                                 : g_strdup_printf (_("%u missing"), point->n_missing);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = is_over ? QUO_STYLE_BAD : QUO_STYLE_TEXT,
                                   .font = QUO_FONT_STRONG), x, y - 14, text);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), x,
                          y, missing);
    }
  quo_scene_pop_clip (frame->scene);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}

/**
 * quo_monitor_light:
 * @thing: what is selected or pointed at
 *
 * Draws a frame around a replica's lane, and a line at the moment of an event.
 */
void
quo_monitor_light (gpointer data,
                   guint64  thing,
                   QuoStyle style)
{
  QuoMonitorFrame *frame = data;
  QuoMonitorDiagram *self = frame->self;
  guint64 index = quo_thing_index (thing);
  guint node = G_MAXUINT;

  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT)
    node = (guint) index;
  else if (quo_thing_kind (thing) == QUO_THING_EVENT
           && index < quo_trace_length (self->trace))
    {
      double x = quo_chart_x (&frame->chart, quo_trace_time (self->trace, (guint32) index));
      node = quo_trace_node (self->trace, (guint32) index);
      if (x >= frame->chart.gutter && x <= frame->chart.edge)
        quo_scene_add_line (frame->scene, QUO_PEN (.style = style, .width = 1.2f), x,
                            frame->top, x, frame->bottom);
    }
  for (guint i = 0; i < self->nodes->len; i++)
    if (g_array_index (self->nodes, guint, i) == node && is_in_sight (frame, i))
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE,
                                        .width = 1.4f,
                                        .id = quo_thing_id (QUO_THING_PARTICIPANT, node)),
                               frame->chart.gutter - 1,
                               MAX (lane_top (frame, i), frame->top) - 1,
                               frame->chart.edge - frame->chart.gutter + 2, frame->height + 2,
                               2);
}
