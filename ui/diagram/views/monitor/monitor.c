/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How far each replica is behind, over time: a lane for each, the lag at which there is
 * an alert, and below them when the replicas did not all have the same. */

#include "diagram/views/monitor/monitor-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/axis/cursor.h"
#include "diagram/shared/style/selection.h"
#include "diagram/shared/enlarge.h"
#include "monitor/leaders.h"
#include "answer/violation-alerts.h"
#include "scenario/view.h"
#include "trace/text/describe.h"

#include <math.h>

#define LANE_NATURAL   64.0
#define LANE_LEAST     30.0
#define LANE_MOST      130.0
#define LANE_GAP       12.0
#define GUTTER         76.0
#define LABEL_MARGINS  16.0 /* on both sides of a strip's label together */
#define RIGHT_ROOM     96.0
#define HEAD_HEIGHT    52.0
#define LEGEND_HEIGHT  30.0
#define STRIP_HEIGHT   10.0
#define STRIP_GAP      12.0
#define AXIS_HEIGHT    26.0
#define DIFFERENCE_STEP 4.0
#define TICK_ROOM      76.0
#define LANES_MAX      24
#define LANES_OF_MANY  12
#define STRIP_PITCH    16.0

/* Whether the view has a second strip, for the periods with two leaders. */
static gboolean
has_overlaps (const QuoMonitorDiagram *self)
{
  const GArray *overlaps = quo_monitor_leader_overlaps (self->monitor);

  return overlaps != NULL && overlaps->len > 0;
}

/* Returns the height of the strips below the lanes. */
static double
strips_height (const QuoMonitorDiagram *self,
               const QuoView           *view)
{
  guint n = has_overlaps (self) ? 1 : 0;

  for (guint kind = 0; kind < QUO_N_ALERT_KINDS; kind++)
    n += self->n_safety[kind] > 0 && quo_view_shows (view, QUO_FIGURE_VERDICT) ? 1 : 0;
  return STRIP_GAP + STRIP_HEIGHT + n * STRIP_PITCH;
}

/* The heading is this view's verdict. */
static double
head_height (const QuoView *view)
{
  return quo_view_shows (view, QUO_FIGURE_VERDICT) ? HEAD_HEIGHT : 4;
}

static double
lanes_top (const QuoView *view)
{
  return head_height (view) + (quo_view_shows (view, QUO_FIGURE_LEGEND) ? LEGEND_HEIGHT : 6);
}

static double
axis_height (const QuoView *view)
{
  return quo_view_shows (view, QUO_FIGURE_AXIS) ? AXIS_HEIGHT : 6;
}

/* Returns the height of everything but the lanes. */
static double
frame_height (const QuoMonitorDiagram *self,
              const QuoView           *view)
{
  return lanes_top (view) + strips_height (self, view) + axis_height (view);
}

static gboolean
monitor_is_offered (QuoRun *run)
{
  return quo_diagram_has_trace_view (run, "monitor")
         && quo_trace_n_nodes (quo_run_trace (run)) > 1;
}

static int
compare_worst (gconstpointer a,
               gconstpointer b,
               gpointer      data)
{
  const QuoReplicaHealth *replicas = data;
  guint x = *(const guint *) a, y = *(const guint *) b;

  if (replicas[x].worst != replicas[y].worst)
    return replicas[x].worst > replicas[y].worst ? -1 : 1;
  return (x > y) - (x < y);
}

static void
read_monitor (QuoMonitorDiagram *self)
{
  guint n = quo_trace_n_nodes (self->trace);

  self->monitor = quo_run_monitor (self->run);
  quo_monitor_health (self->monitor, self->threshold, &self->health, self->replicas);
  g_clear_pointer (&self->alerts, g_array_unref);
  self->alerts = quo_monitor_alerts (self->monitor, self->threshold);
  g_clear_pointer (&self->violations, g_array_unref);
  self->violations = quo_run_violation_alerts (self->run, 0, NULL);
  g_clear_pointer (&self->safety, g_array_unref);
  self->safety = quo_monitor_safety_alerts (self->monitor, self->threshold, &self->unchecked);
  for (guint kind = 0; kind < QUO_N_ALERT_KINDS; kind++)
    self->n_safety[kind] = 0;
  quo_each (const QuoSafetyAlert, alert, self->safety)
    self->n_safety[alert->kind]++;
  g_array_set_size (self->nodes, 0);
  for (guint i = 0; i < n; i++)
    if (self->replicas[i].is_replica)
      g_array_append_val (self->nodes, i);
  /* Of many replicas, only those furthest behind are shown. */
  if (self->nodes->len <= LANES_MAX)
    return;
  g_array_sort_with_data (self->nodes, compare_worst, self->replicas);
  g_array_set_size (self->nodes, LANES_OF_MANY);
}

static gpointer
monitor_create (QuoRun     *run,
                QuoMetrics *metrics)
{
  QuoMonitorDiagram *self = g_new0 (QuoMonitorDiagram, 1);

  self->run = run;
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  self->threshold = quo_run_lag_threshold (run);
  self->replicas = g_new0 (QuoReplicaHealth, MAX (quo_trace_n_nodes (self->trace), 1));
  self->nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  read_monitor (self);
  return self;
}

static void
monitor_destroy (gpointer data)
{
  QuoMonitorDiagram *self = data;

  g_array_unref (self->alerts);
  g_array_unref (self->safety);
  g_array_unref (self->violations);
  g_array_unref (self->nodes);
  g_free (self->replicas);
  g_free (self->reports);
  g_free (self);
}

static void
monitor_extended (gpointer data)
{
  read_monitor (data);
}

static void
monitor_extent (gpointer       data,
                const QuoView *view,
                double        *ret_width,
                double        *ret_height)
{
  QuoMonitorDiagram *self = data;
  double lane = (view->viewport.height > 0 ? LANE_LEAST : LANE_NATURAL) + LANE_GAP;

  *ret_width = quo_chart_width (view);
  *ret_height
    = MAX (view->viewport.height, frame_height (self, view) + MAX (self->nodes->len, 1) * lane);
}

static const char *const alert_labels[QUO_N_ALERT_KINDS] = {
  N_("split brain"), N_("lost write"), N_("no convergence")
};

static double
measure_label (QuoMonitorDiagram *self, const char *label)
{
  return ceil (quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, label)) + LABEL_MARGINS;
}

/* Returns the room that the labels of the strips need in the current language. */
static double
measure_strip_labels (QuoMonitorDiagram *self)
{
  double room = measure_label (self, _("differ"));

  if (has_overlaps (self))
    room = fmax (room, measure_label (self, _("2 leaders")));
  for (guint kind = 0; kind < QUO_N_ALERT_KINDS; kind++)
    if (self->n_safety[kind] > 0)
      room = fmax (room, measure_label (self, _(alert_labels[kind])));
  return room;
}

static QuoChart
lay_out_chart (QuoMonitorDiagram *self,
               const QuoView     *view)
{
  double gutter = fmax (GUTTER, measure_strip_labels (self));
  char buffer[32];

  quo_each (const guint, node, self->nodes)
    gutter = MAX (gutter, MIN (quo_metrics_get_width (self->metrics, QUO_FONT_SMALL_STRONG, 0,
                                                      quo_trace_label (self->trace, *node, buffer))
                               + 22, 0.4 * view->viewport.width));
  return quo_chart_lay_out (view, 0, MAX (quo_trace_end (self->trace), 1), gutter, RIGHT_ROOM);
}

static void
monitor_follow (gpointer  data,
                QuoView  *view)
{
  QuoChart chart = lay_out_chart (data, view);

  quo_chart_follow (&chart, view);
}

static void
draw_axis (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  QuoTime end = quo_trace_end (self->trace);
  double ns_per_px = quo_chart_ns_per_px (&frame->chart);
  QuoTime step = quo_axis_step (ns_per_px, TICK_ROOM);
  double y = frame->bottom + strips_height (self, frame->view) + 3;
  char text[QUO_AXIS_TEXT];

  for (QuoTime time = 0; time <= end; time += step)
    {
      double x = quo_chart_x (&frame->chart, time);
      if (x < frame->chart.gutter - 0.5 || x > frame->chart.edge + 0.5)
        continue;
      quo_axis_format (time, step, end, text);
      quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), x, frame->top,
                          x, y);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .align = QUO_ALIGN_MIDDLE), x, y + 14, text);
    }
}

/* Draws one divergence, or several that fall within a few px. These are paler the shorter
 * they were. Returns the index of the last one drawn. */
static guint
draw_difference (QuoMonitorFrame *frame,
                 const QuoSpell  *spells,
                 guint            n,
                 guint            first)
{
  QuoTime end = quo_trace_end (frame->self->trace);
  double x = quo_chart_x (&frame->chart, spells[first].from);
  QuoTime covered = 0, to = 0;
  guint last = first;

  for (guint i = first; i < n; i++)
    {
      if (i > first && quo_chart_x (&frame->chart, spells[i].from) - x > DIFFERENCE_STEP)
        break;
      last = i;
      to = MIN (spells[i].to, end);
      covered += to - spells[i].from;
    }
  double right = quo_chart_x (&frame->chart, to);
  if (last > first)
    right = MAX (right, x + DIFFERENCE_STEP);
  if (right < frame->chart.gutter || x > frame->past_edge)
    return last;
  double share = (double) covered / (double) MAX (end, 1)
                 * (frame->chart.right - frame->chart.left)
                 / MAX (right - x, 1);
  g_autofree char *from = quo_time_format_short (spells[first].from, 4);
  g_autofree char *until = spells[last].to != QUO_TIME_NEVER
                             ? quo_time_format_short (to, 4) : g_strdup (_("the end"));
  g_autofree char *title = last == first
    ? g_strdup_printf (_("Replicas diverge from %s to %s"), from, until)
    : g_strdup_printf (g_dngettext (
                         GETTEXT_PACKAGE,
                         "Replicas diverge %u time between %s and %s",
                         "Replicas diverge %u times between %s and %s",
                         last - first + 1), last - first + 1, from,
                       until);
  x = MAX (x, frame->chart.gutter);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_WARN, .paint = QUO_PAINT_FILL,
                                    .opacity = last == first
                                                 ? 0.7f
                                                 : (float) (0.15 + 0.55 * MIN (share, 1)),
                                    .title = title),
                           x, frame->bottom + STRIP_GAP,
                           MAX (MIN (right, frame->past_edge) - x, 1),
                           STRIP_HEIGHT, last == first ? 2 : 0);
  return last;
}

static void
draw_strip (QuoMonitorFrame *frame,
            double           y,
            const char      *label,
            const char      *title)
{
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                           frame->chart.gutter, y, frame->chart.edge - frame->chart.gutter,
                           STRIP_HEIGHT, 2);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                               .align = QUO_ALIGN_END, .title = title),
                      frame->chart.gutter - 10, y + 9, label);
}

/* When the replicas that ran did not all have the same. */
static void
draw_differences (QuoMonitorFrame *frame)
{
  guint n;
  const QuoSpell *spells = quo_monitor_divergences (frame->self->monitor, &n);

  draw_strip (frame, frame->bottom + STRIP_GAP, _("differ"), _("Periods of replica divergence"));
  for (guint i = 0; i < n; i++)
    i = draw_difference (frame, spells, n, i);
}

static void
draw_overlaps (QuoMonitorFrame *frame)
{
  QuoTrace *trace = frame->self->trace;
  const GArray *overlaps = quo_monitor_leader_overlaps (frame->self->monitor);
  double y = frame->bottom + STRIP_GAP + STRIP_PITCH, covered = 0;
  char buffers[2][32];

  draw_strip (frame, y, _("2 leaders"), _("Periods with two leaders"));
  quo_each (const QuoLeaderOverlap, overlap, overlaps)
    {
      QuoTime to = MIN (overlap->spell.to, quo_trace_end (trace));
      double x = MAX (quo_chart_x (&frame->chart, overlap->spell.from), frame->chart.gutter);
      double right = MIN (quo_chart_x (&frame->chart, to), frame->past_edge);

      if (right < x || right <= covered)
        continue;
      covered = MAX (right, x + 2);

      g_autofree char *from = quo_time_format_short (overlap->spell.from, 4);
      g_autofree char *title =
        g_strdup_printf (_("%s and %s both act as leader from %s"),
                         quo_trace_label (trace, overlap->deposed, buffers[0]),
                         quo_trace_label (trace, overlap->successor, buffers[1]), from);

      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_CURVE, .paint = QUO_PAINT_FILL,
                                        .opacity = 0.7f, .title = title),
                               x, y, covered - x, STRIP_HEIGHT, 2);
    }
}

/* Names the only lost write beside its mark. */
static void
draw_lost_write (QuoMonitorFrame      *frame,
                 const QuoSafetyAlert *alert,
                 double                x,
                 double                y)
{
  QuoNames *names = quo_trace_names (frame->self->trace);
  const char *key = quo_names_get (names, (guint32) alert->key);
  double before = x - frame->chart.gutter, after = frame->chart.edge - x;
  g_autofree char *write = alert->value == 0
    ? g_strdup_printf (_("deletion of %s"), key)
    : g_strdup_printf ("%s = %s", key, quo_names_get (names, (guint32) alert->value));
  g_autofree char *text = quo_metrics_fit (frame->self->metrics, QUO_FONT_SMALL, 0, write,
                                           MAX (before, after) - 8);

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_BAD, .font = QUO_FONT_SMALL,
                               .align = before > after ? QUO_ALIGN_END : QUO_ALIGN_START),
                      before > after ? x - 6 : x + 6, y + 9, text);
}

/* Gives each kind of alert a labelled strip, with at most one mark every few px. */
static void
draw_safety_alerts (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  double y = frame->bottom + STRIP_GAP + (has_overlaps (self) ? STRIP_PITCH : 0), last = 0;
  QuoAlertKind kind = QUO_N_ALERT_KINDS;

  quo_each (const QuoSafetyAlert, alert, self->safety)
    {
      double x = quo_chart_x (&frame->chart, alert->spell.from), right = x;
      g_autofree char *title = NULL;

      if (frame->view->content.hides_future && alert->spell.from > frame->time)
        continue;
      if (alert->kind != kind)
        {
          kind = alert->kind;
          y += STRIP_PITCH;
          last = 0;
          draw_strip (frame, y, _(alert_labels[kind]),
                      kind == QUO_ALERT_SPLIT_BRAIN ? _("Periods of split brain")
                                                    : _("A red mark is the start of an alert"));
        }
      if (kind == QUO_ALERT_SPLIT_BRAIN)
        right = quo_chart_x (&frame->chart, MIN (alert->spell.to, quo_trace_end (self->trace)));
      if (right < frame->chart.gutter || x > frame->past_edge || right - last < DIFFERENCE_STEP)
        continue;
      x = MAX (x, frame->chart.gutter);
      last = right = MIN (right, frame->past_edge);
      title = quo_monitor_describe (self->monitor, alert);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_FILL,
                                        .title = title),
                               x - 2, y - 1, right - x + 4, STRIP_HEIGHT + 2, 1);
      if (kind == QUO_ALERT_LOST_WRITE && self->n_safety[kind] == 1)
        draw_lost_write (frame, alert, x, y);
    }
}

static gboolean
is_divergent (QuoMonitorFrame *frame)
{
  guint n;
  const QuoSpell *spells = quo_monitor_divergences (frame->self->monitor, &n);

  for (guint i = 0; i < n && spells[i].from <= frame->time; i++)
    if (frame->time < spells[i].to)
      return TRUE;

  return FALSE;
}

/* What the signs mean, in one line. */
static void
draw_legend (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  g_autofree char *threshold = quo_time_format_short (self->threshold, 3);
  g_autofree char *alert = g_strdup_printf (_("alert above %s"), threshold);
  g_autofree char *some = g_strdup_printf (g_dngettext (
                                GETTEXT_PACKAGE,
                                "showing the %u of %u replica with the highest lag",
                                "showing the %u of %u replicas with the highest lag",
                                self->health.n_replicas),
                                           self->nodes->len, self->health.n_replicas);
  const char *texts[] = { _("lag: age of the oldest missing write"), alert, some };
  guint n = self->nodes->len < self->health.n_replicas && !frame->view->content.is_picture ? 3 : 2;
  double x = 14, y = head_height (frame->view) + 8;

  for (guint i = 0; i < n; i++)
    {
      double room = frame->view->viewport.width - x - 36;
      if (room < 40)
        return;
      g_autofree char *text = quo_metrics_fit (self->metrics, QUO_FONT_SMALL, 0, texts[i],
                                               room);
      if (i < 2)
        quo_scene_add_line (frame->scene,
                            QUO_PEN (.style = i == 0 ? QUO_STYLE_CURVE : QUO_STYLE_WARN,
                                     .dash = i == 0 ? QUO_DASH_SOLID : QUO_DASH_DASHED,
                                     .width = i == 0 ? 1.6f : 1.2f), x, y, x + 20, y);
      else
        x -= 22;
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .title = texts[i]), x + 26, y + 4, text);
      x += 44 + quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, text);
    }
}

/* "S3 is 2.1 s behind", or that nobody is. */
static char *
describe_moment (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  guint node = 0, n_behind = 0;
  QuoTime most = 0;
  char buffer[32];

  for (guint i = 0; i < quo_trace_n_nodes (self->trace); i++)
    {
      QuoTime lag = quo_lag_point_lag (quo_monitor_at (self->monitor, i, frame->time),
                                       frame->time);
      n_behind += lag > 0;
      if (lag > most)
        node = i;
      most = MAX (most, lag);
    }
  g_autofree char *lag = quo_time_format_short (most, 3);
  const char *name = quo_trace_label (self->trace, node, buffer);
  if (n_behind == 0 && self->health.has_gaps && !is_divergent (frame))
    return g_strdup (_("No replica is known to lag"));
  quo_each (const QuoSafetyAlert, alert, self->safety)
    if (n_behind == 0 && alert->kind == QUO_ALERT_LOST_WRITE && alert->spell.from <= frame->time
        && !is_divergent (frame))
      return g_strdup (_("Every replica has the surviving writes"));
  if (n_behind == 0)
    return g_strdup (is_divergent (frame) ? _("Replicas diverge, although none lags")
                                          : _("Every replica is up to date"));
  if (n_behind == 1)
    return g_strdup_printf (_("%s is %s behind"), name, lag);
  return g_strdup_printf (g_dngettext (
                            GETTEXT_PACKAGE,
                            "%u replica lags; %s is %s behind",
                            "%u replicas lag; %s is %s behind",
                            n_behind), n_behind, name, lag);
}

/* Tells the worst lag of the whole run. */
static char *
describe_run (QuoMonitorDiagram *self)
{
  g_autofree char *worst = quo_time_format_short (self->health.worst, 3);
  char buffer[32];

  if (self->health.worst == 0)
    return g_strdup (self->health.has_gaps ? _("No lag was observed, but the polls have gaps")
                                           : _("No replica lagged"));
  return g_strdup_printf (_("%s was %s behind"),
                          quo_trace_label (self->trace, self->health.worst_node, buffer),
                          worst);
}

static char *
describe_lag (QuoMonitorFrame *frame)
{
  const QuoHealth *health = &frame->self->health;
  gboolean is_whole = frame->view->content.is_whole;
  QuoTime when = is_whole ? frame->self->replicas[health->worst_node].worst_at : frame->time;
  g_autofree char *text = is_whole ? describe_run (frame->self) : describe_moment (frame);
  g_autofree char *time = quo_time_format_short (when, 4);
  g_autofree char *figure = quo_time_format_short (is_whole ? (QuoTime) health->mean
                                                            : health->worst, 3);

  if (is_whole && health->worst == 0)
    return g_steal_pointer (&text);
  if (frame->view->content.hides_future)
    return g_strdup_printf (_("%s at %s"), text, time);
  if (is_whole)
    return g_strdup_printf (_("%s at %s · mean lag %s"), text, time, figure);
  return g_strdup_printf (_("%s at %s · max. lag %s"), text, time, figure);
}

/* Counts the alerts and names their kinds, the most serious first. */
static char *
describe_alerts (QuoMonitorFrame *frame)
{
  QuoTime until = frame->view->content.hides_future ? frame->time : QUO_TIME_NEVER;
  g_autoptr(GString) kinds = g_string_new (NULL);
  QuoAlertKind kind = QUO_N_ALERT_KINDS;
  const char *violated = NULL;
  guint n = 0, n_violations = 0, n_lags = 0;

  quo_each (const QuoSafetyAlert, alert, frame->self->safety)
    if (alert->spell.from <= until)
      {
        if (alert->kind != kind)
          g_string_append_printf (kinds, "%s%s", n > 0 ? ", " : "", _(alert_labels[alert->kind]));
        kind = alert->kind;
        n++;
      }
  quo_each (const QuoViolationAlert, alert, frame->self->violations)
    if (alert->time <= until)
      {
        violated = quo_declared_name (alert->id);
        n_violations++;
      }
  if (n_violations > 0 && n > 0)
    g_string_append (kinds, ", ");
  if (n_violations == 1)
    g_string_append_printf (kinds, _("%s violated"), violated);
  else if (n_violations > 1)
    g_string_append (kinds, _("violations"));
  n += n_violations;
  quo_each (const QuoLagAlert, alert, frame->self->alerts)
    n_lags += alert->spell.from <= until ? 1 : 0;
  if (n_lags > 0)
    g_string_append_printf (kinds, "%s%s", n > 0 ? ", " : "", _("lag"));
  n += n_lags;
  if (n == 0)
    return g_strdup (frame->view->content.hides_future ? _("No alerts so far") : _("No alerts"));
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u alert: %s", "%u alerts: %s", n), n,
                          kinds->str);
}

/* The first line covers the alerts of the run, and the second line covers the lag. */
static void
draw_head (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  guint n = frame->view->content.hides_future ? 0 : self->unchecked.n_undecided;
  g_autofree char *alerts = describe_alerts (frame);
  g_autofree char *undecided = n == 0 ? g_strdup ("")
    : g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u write undecided", "%u writes undecided",
                                    n), n);
  g_autofree char *lag = describe_lag (frame);
  g_autofree char *text = quo_metrics_fit (self->metrics, QUO_FONT_BODY, 0, lag,
                                           frame->view->viewport.width - 28);

  quo_chart_draw_title (frame->scene, frame->view, alerts, undecided);
  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  quo_scene_add_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .title = lag), 14,
                      HEAD_HEIGHT - 9, text);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}

static void
draw_cursor (QuoMonitorFrame *frame)
{
  const QuoView *view = frame->view;
  QuoBox area = { frame->chart.gutter, frame->top, frame->chart.edge - frame->chart.gutter,
                  frame->bottom + strips_height (frame->self, view) - frame->top };

  quo_cursor_draw (frame->scene, view, area, quo_chart_x (&frame->chart, view->interaction.time), TRUE);
}

/* Lanes share the room; where there is too little of it they scroll under the head. */
static void
place_lanes (QuoMonitorFrame *frame)
{
  QuoMonitorDiagram *self = frame->self;
  double height = frame->view->viewport.height;
  guint n = MAX (self->nodes->len, 1);

  frame->top = lanes_top (frame->view);
  frame->pitch = CLAMP ((height - frame_height (self, frame->view)) / n, LANE_LEAST + LANE_GAP,
                        frame->view->content.is_picture ? G_MAXDOUBLE : LANE_MOST + LANE_GAP);
  frame->height = frame->pitch - LANE_GAP;
  frame->first = frame->top - frame->view->viewport.y;
  frame->bottom = MIN (height - strips_height (self, frame->view) - axis_height (frame->view),
                       frame->top + frame->pitch * n - LANE_GAP);
  frame->scale = MAX (self->health.worst + self->health.worst / 8, 1);
  /* The scale includes the threshold if the lag comes near it, or if there is no lag. */
  if (self->health.worst == 0 || self->health.worst * 2 > self->threshold)
    frame->scale = MAX (frame->scale, self->threshold + self->threshold / 8);
}

static void
monitor_draw (gpointer       data,
              const QuoView *view,
              QuoScene      *scene)
{
  QuoMonitorFrame frame = { .self = data, .view = view, .scene = scene };

  if (view->content.staging != NULL)
    {
      quo_staged_enlarge (data, view, scene, quo_monitor_draw_lesson, (QuoPoint){ 760, 300 });
      return;
    }
  frame.chart = lay_out_chart (data, view);
  if (frame.chart.edge < frame.chart.gutter + 40
      || view->viewport.height < frame_height (data, view) + LANE_LEAST)
    {
      quo_scene_add_omission (scene, _("the diagram does not fit"));
      return;
    }
  frame.time = view->content.is_whole ? quo_run_end (frame.self->run) : view->interaction.time;
  frame.past_edge = view->content.hides_future
                      ? CLAMP (quo_chart_x (&frame.chart, view->interaction.time),
                               frame.chart.gutter, frame.chart.edge)
                      : frame.chart.edge;
  place_lanes (&frame);
  if (frame.top + frame.pitch * frame.self->nodes->len - LANE_GAP > frame.bottom + 1)
    quo_scene_add_omission (scene, _("the lowest lanes do not fit"));
  if (quo_view_shows (view, QUO_FIGURE_VERDICT))
    draw_head (&frame);
  if (quo_view_shows (view, QUO_FIGURE_LEGEND))
    draw_legend (&frame);
  if (quo_view_shows (view, QUO_FIGURE_AXIS))
    draw_axis (&frame);
  if (frame.self->nodes->len == 0)
    quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED,
                                        .align = QUO_ALIGN_MIDDLE),
                        (frame.chart.gutter + frame.chart.edge) / 2,
                        (frame.top + frame.bottom) / 2, _("All replicas are empty"));
  quo_monitor_draw_lanes (&frame);
  draw_differences (&frame);
  if (has_overlaps (frame.self))
    draw_overlaps (&frame);
  if (quo_view_shows (view, QUO_FIGURE_VERDICT))
    draw_safety_alerts (&frame);
  draw_cursor (&frame);
  quo_monitor_draw_now (&frame);
  quo_selection_draw (view, scene, quo_monitor_light, &frame);
}

static char *
monitor_tally (gpointer       data,
               const QuoView *view)
{
  QuoMonitorDiagram *self = data;

  if (self->nodes->len >= self->health.n_replicas)
    return NULL;
  return g_strdup_printf (_("Replicas shown: the %u of %u with the highest lag."), self->nodes->len,
                          self->health.n_replicas);
}

const QuoDiagramClass quo_monitor_diagram = {
  .id = "monitor",
  .title = N_("Monitor"),
  .summary = N_("Replication lag and divergence over time"),
  .is_offered = monitor_is_offered,
  .create = monitor_create,
  .destroy = monitor_destroy,
  .extent = monitor_extent,
  .draw = monitor_draw,
  .follow = monitor_follow,
  .tally = monitor_tally,
  .extended = monitor_extended,
};
