/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What the clients saw: a lane for each, a bar for each operation, the verdict beneath.
 *
 * Operations are found by time, lane by lane, so that a frame costs as much as it
 * shows, whatever the length of the history.
 */

#include "diagram/history/history-private.h"

#include "diagram/classes-private.h"
#include "diagram/shared/axis.h"
#include "diagram/shared/cursor.h"
#include "evidence/variants.h"
#include "history/origin.h"
#include "scenario/program.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define AXIS_HEIGHT   QUO_HISTORY_AXIS
#define FAULT_HEIGHT  22.0
#define END_ROOM      QUO_HISTORY_END
#define GUTTER_MAX    130.0
#define LANE_LEAST    34.0
#define LANE_MOST     64.0
#define LANE_NATURAL  54.0
#define LANES_FOLDED  10      /* more are counted instead of drawn */
#define NATURAL_WIDTH 1000.0
#define WIDEST        2400.0
#define READABLE      40.0    /* px of a typical operation at natural size */
#define OPERATION_ROOM 200.0 /* the most px that one operation adds to a picture */
#define TICK_ROOM     86.0
#define LABEL_ROOM    120.0   /* after the last operation of a violation */
#define IDLE_OPERATIONS_MAX 500

static gboolean
history_is_offered (QuoRun *run)
{
  return quo_run_trace (run) == NULL || quo_trace_n_clients (quo_run_trace (run)) > 0 ||
         quo_trace_declaration (quo_run_trace (run))->ops != 0;
}

static void
forget_history (QuoHistoryDiagram *self)
{
  g_clear_pointer (&self->history, quo_history_unref);
  g_clear_pointer (&self->faults, g_array_unref);
  g_clear_pointer (&self->check, quo_workload_check_free);
  g_clear_pointer (&self->lanes, g_free);
  g_clear_pointer (&self->lane_of, g_free);
  g_clear_pointer (&self->starts, g_free);
  g_clear_pointer (&self->operations, g_free);
  quo_outcome_index_clear (&self->by_lane);
  quo_outcome_index_clear (&self->by_call);
}

/* Sorts the operations by process; within each they stay in the order of calls. */
static void
sort_into_lanes (QuoHistoryDiagram   *self,
                 const QuoOperations *o)
{
  guint32 n = quo_history_n_processes (self->history);
  g_autofree guint32 *counts = g_new0 (guint32, n + 1);

  for (guint32 i = 0; i < o->n; i++)
    counts[o->process[i]]++;
  self->lanes = g_new (guint32, n + 1);
  self->lane_of = g_new (guint32, n + 1);
  self->starts = g_new0 (guint32, n + 2);
  self->operations = g_new (guint32, o->n + 1);
  self->n_lanes = 0;
  for (guint32 i = 0; i < n; i++)
    {
      self->lane_of[i] = self->n_lanes;
      if (counts[i] == 0)
        continue;
      self->lanes[self->n_lanes] = i;
      self->starts[self->n_lanes + 1] = self->starts[self->n_lanes] + counts[i];
      self->n_lanes++;
    }
  memcpy (counts, self->starts, self->n_lanes * sizeof *counts);
  for (guint32 i = 0; i < o->n; i++)
    self->operations[counts[self->lane_of[o->process[i]]]++] = i;
}

/* Finds the longest pause between operations. If it dominates, the axis shortens it. */
static void
find_idle (QuoHistoryAxis      *axis,
           const QuoOperations *o,
           const guint32       *operations, /* NULL: all */
           guint32              n)
{
  QuoTime busy = axis->from, longest = 0;

  axis->idle_cut = 0;
  for (guint32 nth = 0; nth < n && n <= IDLE_OPERATIONS_MAX; nth++)
    {
      guint32 i = operations != NULL ? operations[nth] : nth;

      if (o->called_at[i] - busy > longest)
        {
          longest = o->called_at[i] - busy;
          axis->idle_from = busy;
          axis->idle_to = o->called_at[i];
        }
      busy = MAX (busy, o->end[i] != QUO_RANK_NEVER ? o->returned_at[i] : o->called_at[i]);
    }
  /* If the operations take no time, the pause is all that separates them. */
  if (longest > (axis->to - axis->from) / 2 && longest < axis->to - axis->from)
    axis->idle_cut = longest - (axis->to - axis->from - longest) / 4;
}

static void
read_history (QuoHistoryDiagram *self)
{
  double widest = 40;

  if (self->history != NULL)
    return;
  self->has_requests = quo_requests_replace_history (self->run);
  self->history = self->has_requests ? quo_requests_history_new (quo_run_trace (self->run))
                                     : quo_history_ref (quo_run_history (self->run));
  const QuoOperations *o = quo_history_operations (self->history);
  sort_into_lanes (self, o);
  quo_outcome_index_init (&self->by_lane, o, self->operations);
  quo_outcome_index_init (&self->by_call, o, NULL);
  self->faults = quo_history_faults (self->history);
  self->check = quo_workload_check_new (self->run, self->history);
  self->has_times = FALSE;
  self->axis.from = o->n > 0 ? o->called_at[0] : 0;
  self->axis.to = self->axis.from + 1;
  for (guint32 i = 0; i < o->n; i++)
    {
      self->has_times |= o->called_at[i] != (QuoTime) o->call[i];
      self->axis.to = MAX (self->axis.to, o->called_at[i]);
      if (o->end[i] != QUO_RANK_NEVER)
        self->axis.to = MAX (self->axis.to, o->returned_at[i]);
    }
  self->has_times &= !quo_history_assumes (self->history, QUO_ASSUME_NO_TIMESTAMPS);
  find_idle (&self->axis, o, NULL, self->has_times ? o->n : 0);
  for (guint32 i = 0; i < MIN (self->n_lanes, 2000); i++)
    widest = MAX (widest, quo_metrics_get_width (
                            self->metrics, QUO_FONT_STRONG, 0,
                            quo_history_process_label (self->history, self->lanes[i])));
  self->gutter = MIN (ceil (widest) + 2 * QUO_HISTORY_MARGIN, GUTTER_MAX);
}

static gpointer
history_create (QuoRun     *run,
                QuoMetrics *metrics)
{
  QuoHistoryDiagram *self = g_new0 (QuoHistoryDiagram, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->metrics = metrics;
  self->labeler = quo_labeler_new ();
  self->labels = quo_labels_new (metrics, self->labeler);
  if (quo_run_trace (run) != NULL)
    self->index = quo_trace_index_new (quo_run_trace (run));
  read_history (self);
  return self;
}

static void
history_destroy (gpointer data)
{
  QuoHistoryDiagram *self = data;

  quo_replay_free (self->replay);
  forget_history (self);
  quo_labels_free (self->labels);
  quo_labeler_free (self->labeler);
  g_clear_pointer (&self->index, quo_trace_index_free);
  g_free (self);
}

static void
history_extended (gpointer data)
{
  QuoHistoryDiagram *self = data;

  quo_trace_index_extend (self->index);
  forget_history (self);
}

/* Which of the violations of a model is the one that is explained. */
static void
count_violations (QuoHistoryFrame *frame)
{
  QuoModel model = (QuoModel) frame->model;

  frame->n_violations = quo_verdicts_n_violations (frame->verdicts, model);
  for (guint i = 0; i < frame->n_violations; i++)
    if (quo_verdicts_violation (frame->verdicts, model, i) == frame->verdict)
      frame->nth = i;
}

/* Shows the lanes that take part in the violation, and as many others as fit. */
static void
choose_lanes (QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;
  g_autofree gboolean *is_wanted = g_new0 (gboolean, self->n_lanes + 1);
  guint32 n = 0;

  frame->shown = g_array_new (FALSE, FALSE, sizeof (guint32));
  if (frame->is_zoomed || (frame->view->lowest > QUO_LEVEL_ROUTINE && self->n_lanes > LANES_FOLDED))
    {
      for (guint32 i = 0; frame->verdict != NULL && i < frame->verdict->n_operations; i++)
        {
          guint32 lane = self->lane_of[frame->o->process[frame->verdict->operations[i]]];
          n += !is_wanted[lane];
          is_wanted[lane] = TRUE;
        }
      for (guint32 i = 0; !frame->is_zoomed && i < self->n_lanes && n < LANES_FOLDED - 1; i++)
        {
          n += !is_wanted[i];
          is_wanted[i] = TRUE;
        }
    }
  else
    for (guint32 i = 0; i < self->n_lanes; i++)
      is_wanted[i] = TRUE;
  for (guint32 i = 0; i < self->n_lanes; i++)
    {
      if (frame->view->hides_future &&
          frame->o->called_at[self->operations[self->starts[i]]] > frame->view->time)
        continue;
      if (is_wanted[i])
        g_array_append_val (frame->shown, i);
      else if (!frame->is_zoomed)
        frame->n_hidden++;
    }
}

/* The width at which a typical operation can be read. */
static double
natural_width (QuoHistoryDiagram *self)
{
  const QuoOperations *o = quo_history_operations (self->history);
  double sum = 0, n = 0;

  for (guint32 i = 0; i < MIN (o->n, 1000); i++)
    if (o->end[i] != QUO_RANK_NEVER)
      {
        sum += (double) (o->returned_at[i] - o->called_at[i]);
        n++;
      }
  if (sum <= 0)
    return NATURAL_WIDTH;
  return CLAMP (self->gutter + (double) (self->axis.to - self->axis.from) / (sum / n) * READABLE,
                NATURAL_WIDTH, CLAMP (o->n * OPERATION_ROOM, NATURAL_WIDTH, WIDEST));
}

static double
view_width (const QuoHistoryFrame *frame)
{
  if (frame->view->width > 0)
    return frame->view->width;
  return frame->is_zoomed ? NATURAL_WIDTH : natural_width (frame->self);
}

/* At zoom 1 the time range fills the view. */
static double
content_width (const QuoHistoryFrame *frame)
{
  double gutter = frame->self->gutter;

  if (frame->shows_cycle)
    return view_width (frame);
  return gutter + (view_width (frame) - gutter) * MAX (frame->view->zoom, 1);
}

/* The hierarchy has the verdicts on the whole history. */
static gboolean
has_map (const QuoHistoryFrame *frame)
{
  if (frame->self->has_requests || (frame->check != NULL && frame->view->is_picture))
    return FALSE;
  return !frame->view->hides_future || frame->view->time >= frame->self->axis.to;
}

static QuoModelMap
map_of (const QuoHistoryFrame *frame)
{
  double width = view_width (frame);

  return (QuoModelMap) {
    .metrics = frame->self->metrics,
    .verdicts = frame->verdicts,
    .scope = frame->verdicts != NULL ? quo_verdicts_scope (frame->verdicts)
                                     : QUO_SCOPE_OPERATIONS,
    .chosen = frame->model,
    .x = QUO_HISTORY_MARGIN,
    .y = frame->map_y,
    .width = width - 2 * QUO_HISTORY_MARGIN,
  };
}

/* The time range from the first call of a violation to its last response. */
static QuoHistoryAxis
violation_axis (const QuoHistoryFrame *frame)
{
  const QuoOperations *o = frame->o;
  QuoHistoryAxis axis = { .from = QUO_TIME_MAX, .to = G_MININT64 };

  for (guint32 nth = 0; nth < frame->verdict->n_operations; nth++)
    {
      guint32 i = frame->verdict->operations[nth];

      axis.from = MIN (axis.from, o->called_at[i]);
      axis.to = MAX (axis.to, o->end[i] != QUO_RANK_NEVER ? o->returned_at[i] : o->called_at[i]);
    }
  return axis;
}

/* Shows the operations that the explanation selects. */
static void
crop_verdict (QuoHistoryFrame *frame)
{
  const QuoExplanation *explanation = frame->explanation;

  frame->cropped = *frame->verdict;
  frame->cropped.operations = (gpointer) explanation->operations->data;
  frame->cropped.n_operations = explanation->operations->len;
  if (explanation->is_cropped)
    {
      if (explanation->impasse.operation != QUO_NO_OPERATION)
        frame->cropped.culprit = explanation->impasse.operation;
      frame->cropped.n_edges = 0;
    }
  frame->verdict = &frame->cropped;
}

static void
find_verdict (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;

  frame->model = view->model > 0 ? (int) view->model - 1
                                 : (int) quo_verdicts_model (frame->verdicts);
  frame->verdict = quo_verdicts_get (frame->verdicts, (QuoModel) frame->model);

  /* A violation is known once its operations have ended; any other verdict after all have. */
  gboolean is_violated = frame->verdict != NULL && frame->verdict->n_operations > 0;
  frame->is_pending = view->hides_future &&
                      view->time < (is_violated ? violation_axis (frame) : frame->axis).to;
  if (frame->is_pending)
    {
      frame->verdict = NULL;
      return;
    }
  frame->blame = quo_verdicts_blame (frame->verdicts, (QuoModel) frame->model);
  frame->explanation = quo_verdicts_explanation (frame->verdicts, (QuoModel) frame->model);
  frame->has_cycle = frame->explanation != NULL && frame->explanation->conclusion != NULL &&
                     frame->explanation->dependencies->len <= QUO_HISTORY_CYCLE_MAX;
  count_violations (frame);
  /* The other views of a run number the operations of the verdict, so none are added there. */
  if (frame->explanation != NULL && (frame->explanation->is_cropped
                                     || (frame->explanation->impasse.operation != QUO_NO_OPERATION
                                         && quo_run_trace (frame->self->run) == NULL)))
    crop_verdict (frame);
}

static void
show_workload_check (QuoHistoryFrame *frame)
{
  const QuoWorkloadCheck *check = frame->self->check;
  QuoTime known = check->event != QUO_NO_EVENT
                  ? quo_trace_time (quo_run_trace (frame->self->run), check->event)
                  : frame->axis.to;

  frame->check = check;
  frame->is_pending = frame->view->hides_future && frame->view->time < known;
  frame->verdict = frame->is_pending ? NULL : &check->verdict;
  frame->blame = frame->is_pending ? NULL : check->blame;
}

/* The view zooms to a violation when its verdict is chosen, and in the picture of a cycle or a
 * long history. It does not if the user has asked for other operations. */
static gboolean
zooms_to_violation (const QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  guint32 selected = quo_history_find_selected (frame);

  if (frame->verdict == NULL || frame->verdict->n_operations == 0 || view->lowest == QUO_LEVEL_ROUTINE ||
      view->find != NULL || view->from > 0 || view->to > 0 ||
      (selected != QUO_NO_OPERATION && quo_history_number (frame, selected) == 0))
    return FALSE;
  for (guint i = 0; view->expanded != NULL && i < view->expanded->len; i++)
    if (g_array_index (view->expanded, guint32, i) == (guint32) frame->model)
      return FALSE;
  return view->model > 0 ||
         (view->is_picture && view->is_whole && (frame->o->n > QUO_HISTORY_FEW || frame->has_cycle));
}

static void
scale_axis (QuoHistoryFrame *frame)
{
  const QuoHistoryAxis *axis = &frame->axis;
  double room = content_width (frame) - frame->self->gutter - QUO_HISTORY_MARGIN - END_ROOM;
  double length = (double) MAX (axis->to - axis->from - axis->idle_cut, 1);

  /* A short last bar has its text behind it. */
  if (frame->is_zoomed)
    room -= MIN (LABEL_ROOM, room / 5);
  else if (frame->o->n > 0 &&
           room * (double) (axis->to - frame->o->called_at[frame->o->n - 1]) < READABLE * length)
    room -= READABLE;
  frame->scale = MAX (room, 20) / length;
}

/* From the top: the lanes, the verdict and the models. A violation's verdict comes first. */
static void
stack_parts (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  QuoModelMap map = map_of (frame);
  double map_height = has_map (frame) ? quo_model_map_height (&map) : 0;
  guint n_faults = frame->self->faults->len;
  guint rows = MAX (frame->shown->len + (frame->n_hidden > 0), 1);

  if (frame->self->index != NULL)
    quo_trace_index_marks (frame->self->index, QUO_EVENT_ACTION, &n_faults);
  /* Arrows within a lane take room above and beneath it. */
  double arrows = frame->verdict != NULL && frame->verdict->n_edges > 1 ? QUO_HISTORY_MARGIN : 0;
  frame->card_height = quo_history_card_height (frame);
  frame->card_y = QUO_HISTORY_MARGIN / 2;
  frame->axis_y = frame->is_zoomed ? frame->card_height + QUO_HISTORY_MARGIN : 0;
  frame->lanes_y = frame->axis_y + AXIS_HEIGHT + (n_faults > 0 ? FAULT_HEIGHT : 0) + 8 + arrows / 2;

  double below = frame->card_height + map_height + 2 * QUO_HISTORY_MARGIN;
  frame->lane_height = frame->is_zoomed ? LANE_MOST
                       : view->height > 0 ? CLAMP ((view->height - frame->lanes_y - below) / rows,
                                                   LANE_LEAST, LANE_MOST)
                       : LANE_NATURAL;
  frame->replicas_y = frame->lanes_y + rows * frame->lane_height + arrows;
  frame->lanes_end = frame->replicas_y + frame->n_replicas * QUO_HISTORY_REPLICA;
  if (frame->shows_cycle)
    frame->lanes_end = frame->axis_y + quo_history_cycle_height (frame, map.width);
  frame->map_y = frame->lanes_end + QUO_HISTORY_MARGIN / 2;
  if (!frame->is_zoomed)
    {
      frame->card_y = frame->map_y;
      frame->map_y += frame->card_height + QUO_HISTORY_MARGIN / 2;
    }
  frame->height = frame->map_y + map_height + QUO_HISTORY_MARGIN;
}

/* Checking every model can take long, and most programs promise none. */
static gboolean
history_shows_verdicts (QuoRun *run)
{
  return !quo_scenario_promises_no_model (quo_run_scenario (run));
}

static void
frame_init (QuoHistoryFrame   *frame,
            QuoHistoryDiagram *self,
            const QuoView     *view)
{
  read_history (self);
  *frame = (QuoHistoryFrame) {
    .self = self, .view = view, .o = quo_history_operations (self->history),
    .verdicts = view->verdicts, .model = -1, .axis = self->axis,
  };
  if (view->model > 0 || history_shows_verdicts (self->run))
    frame->verdicts = quo_view_verdicts (view, self->run);
  if (self->check != NULL && (view->model == 0 || self->has_requests))
    show_workload_check (frame);
  else if (frame->verdicts != NULL)
    find_verdict (frame);
  frame->is_zoomed = zooms_to_violation (frame);
  frame->shows_cycle = frame->is_zoomed && frame->has_cycle;
  if (frame->is_zoomed)
    {
      frame->axis = violation_axis (frame);
      quo_history_choose_replicas (frame);
      if (self->has_times)
        find_idle (&frame->axis, frame->o, frame->verdict->operations,
                   frame->verdict->n_operations);
    }
  choose_lanes (frame);
  scale_axis (frame);
  stack_parts (frame);
}

static void
frame_clear (QuoHistoryFrame *frame)
{
  g_array_unref (frame->shown);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoHistoryFrame, frame_clear)

static void
history_extent (gpointer       data,
                const QuoView *view,
                double        *ret_width,
                double        *ret_height)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  *ret_width = content_width (&frame);
  *ret_height = MAX (frame.height, view->height);
}

/* Tells how long the shortened idle time is. Returns the box of that text, or an empty one. */
static QuoBox
draw_idle (QuoHistoryFrame *frame)
{
  if (frame->axis.idle_cut == 0)
    return (QuoBox) { 0 };

  g_autofree char *idle = quo_time_format_short (frame->axis.idle_to - frame->axis.idle_from, 2);
  double from = quo_history_x (frame, frame->axis.idle_from);
  double to = quo_history_x (frame, frame->axis.idle_to);
  const QuoPen *pen = QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                               .align = QUO_ALIGN_MIDDLE);
  guint text = quo_scene_add_printf (frame->scene, pen, (from + to) / 2,
                                     frame->axis_y + 18 - frame->view->y, _("… %s …"), idle);

  return quo_scene_get_bounds (frame->scene, text);
}

static void
draw_axis (QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;
  QuoScene *scene = frame->scene;
  double top = frame->axis_y - frame->view->y, bottom = frame->lanes_end - frame->view->y;
  QuoTime step = quo_axis_step (1 / frame->scale, TICK_ROOM);
  QuoBox idle = draw_idle (frame);

  QuoTime scrolled = (QuoTime) (MAX (frame->view->x - QUO_HISTORY_MARGIN, 0) / frame->scale);
  for (QuoTime time = quo_axis_first (frame->axis.from + scrolled, step); self->has_times
       && time <= frame->axis.to;
       time += step)
    {
      double x = quo_history_x (frame, time);
      char text[QUO_AXIS_TEXT];
      /* The idle time may hold billions of ticks. */
      if (frame->axis.idle_cut > 0 && time > frame->axis.idle_from && time < frame->axis.idle_to)
        {
          time = quo_axis_first (frame->axis.idle_to, step) - step;
          continue;
        }
      if (x < self->gutter)
        continue;
      if (x > frame->view->width)
        break;
      quo_axis_format (time, step, frame->axis.to, text);
      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_GRID), x, top + AXIS_HEIGHT, x,
                          bottom);
      double half = quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, text) / 2 + 3;
      if (x + half < frame->view->width
          && (x + half < idle.x || x - half > idle.x + idle.width))
        quo_scene_add_text (scene,
                            QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                     .align = QUO_ALIGN_MIDDLE),
                            x, top + 18, text);
    }
  if (!self->has_times && frame->o->n > 0)
    quo_scene_add_text (scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        self->gutter, top + 18,
                        _("in event order; the file has no timestamps"));
}

static void
draw_cursor (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  QuoBox area = { frame->self->gutter, frame->axis_y + AXIS_HEIGHT - view->y,
                  view->width - frame->self->gutter,
                  frame->lanes_end - frame->axis_y - AXIS_HEIGHT };

  /* The veil would obscure the end of a violation's cause. */
  if (quo_run_trace (frame->self->run) != NULL && !frame->is_zoomed)
    quo_cursor_draw (frame->scene, view, area, quo_history_x (frame, view->time), TRUE);
}

/* The history omits transactions whose reads and writes are not recorded. */
static gboolean
has_invocation (QuoHistoryDiagram *self)
{
  return self->index != NULL &&
         quo_trace_index_marks_until (self->index, QUO_EVENT_INVOKE, QUO_TIME_MAX) > 0;
}

static void
draw_nothing (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  QuoTrace *trace = quo_run_trace (frame->self->run);
  double y = frame->lanes_y + 24 - view->y;

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .align = QUO_ALIGN_MIDDLE),
                      view->width / 2, y,
                      has_invocation (frame->self)
                      ? _("See the sequence view for this run's operations")
                      : _("No client operations yet"));
  if (frame->check != NULL && quo_trace_n_clients (trace) > 0)
    quo_history_draw_card (frame);
  if (view->has_buttons && quo_run_scenario (frame->self->run) != NULL
      && quo_trace_n_clients (trace) == 0)
    quo_history_add_button (frame, view->width / 2, y + 16, 0.5,
                            quo_thing_id (QUO_THING_NEW_CLIENT, 0), _("Add a Client"));
}

static void
draw_timeline (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  QuoScene *scene = frame->scene;
  double top = frame->axis_y + AXIS_HEIGHT - 4 - view->y;

  quo_labels_clear (frame->self->labels,
                    &(QuoBox) { frame->self->gutter, top, view->width - frame->self->gutter - 2,
                                frame->lanes_end + QUO_HISTORY_MARGIN / 2 - view->y - top });
  draw_axis (frame);
  quo_history_draw_lanes (frame);
  quo_history_draw_replicas (frame);
  quo_scene_push_clip (scene, frame->self->gutter, 0, view->width - frame->self->gutter,
                       MAX (view->height, 1));
  quo_history_draw_faults (frame);
  /* A filter may hide one end of an arrow. */
  if (!quo_view_is_filtered (view))
    quo_history_draw_edges (frame);
  quo_history_draw_blamed (frame);
  quo_history_draw_selected (frame);
  quo_history_draw_order (frame);
  quo_labels_draw (frame->self->labels, scene);
  draw_cursor (frame);
  quo_scene_pop_clip (scene);
}

static void
history_draw (gpointer       data,
              const QuoView *view,
              QuoScene      *scene)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  frame.scene = scene;
  quo_scene_set_title (scene, _("History"));
  if (frame.o->n == 0)
    {
      draw_nothing (&frame);
      return;
    }
  if (frame.shows_cycle)
    quo_history_draw_cycle (&frame);
  else
    draw_timeline (&frame);
  quo_history_draw_card (&frame);
  QuoModelMap map = map_of (&frame);
  map.y -= view->y;
  if (has_map (&frame))
    quo_model_map_draw (&map, scene);
}

static void
history_follow (gpointer  data,
                QuoView  *view)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  double x = quo_history_x (&frame, view->time), room = view->width - frame.self->gutter;
  if (view->zoom <= 1 || frame.is_zoomed || quo_run_trace (frame.self->run) == NULL)
    return;
  if (x > view->width - room * 0.2 || x < frame.self->gutter)
    view->x = CLAMP (view->x + x - frame.self->gutter - room * 0.4, 0,
                     content_width (&frame) - view->width);
}

static void
history_strip (gpointer       data,
               const QuoView *view,
               QuoTime        from,
               QuoTime        to,
               QuoStrip      *ret_strip)
{
  g_auto(QuoHistoryFrame) frame = { 0 };
  QuoHistoryDiagram *self = data;

  frame_init (&frame, self, view);
  double end = content_width (&frame);
  *ret_strip = (QuoStrip) { .from = self->gutter, .to = end, .head = self->gutter,
                            .is_sideways = TRUE };
  if (from > frame.axis.from)
    ret_strip->from = MIN (quo_history_x (&frame, from) + view->x, end - 40);
  if (to < frame.axis.to)
    ret_strip->to = MAX (quo_history_x (&frame, to) + view->x, ret_strip->from + 40);
}

static char *
history_tally (gpointer       data,
               const QuoView *view)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  if (!frame.is_zoomed || frame.verdict->n_operations == frame.o->n)
    return NULL;
  return g_strdup_printf (_("operations shown: %u of %u"), frame.verdict->n_operations, frame.o->n);
}

/* The operation that a thing belongs to. */
static guint32
find_operation (const QuoHistoryFrame *frame,
                guint64                thing)
{
  guint64 index = quo_thing_index (thing);

  if (quo_thing_kind (thing) == QUO_THING_OPERATION)
    return index < frame->o->n ? (guint32) index : QUO_NO_OPERATION;
  if (quo_thing_kind (thing) != QUO_THING_EVENT)
    return QUO_NO_OPERATION;
  for (guint32 i = 0; i < frame->o->n; i++)
    if (frame->o->call_event[i] == index || frame->o->return_event[i] == index)
      return i;
  return QUO_NO_OPERATION;
}

/* The operation of another lane that is nearest in time. */
static guint32
find_across (const QuoHistoryFrame *frame,
             guint32                operation,
             int                    across)
{
  QuoHistoryDiagram *self = frame->self;
  gint64 lane = (gint64) self->lane_of[frame->o->process[operation]] + across;

  if (lane < 0 || lane >= self->n_lanes)
    return operation;
  guint32 at = quo_history_first (self, (guint32) lane, 0, frame->o->called_at[operation]);
  return self->operations[MIN (at, self->starts[lane + 1] - 1)];
}

static guint64
history_walk (gpointer  data,
              QuoView  *view,
              QuoWalk   walk)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  if (frame.o->n == 0)
    return 0;
  guint32 operation = find_operation (&frame, view->selected);
  gboolean is_new = operation == QUO_NO_OPERATION;
  if (walk == QUO_WALK_VIOLATION)
    {
      if (frame.verdict == NULL || frame.verdict->n_operations == 0)
        return 0;
      int number = is_new ? 0 : quo_history_number (&frame, operation);
      /* After the last operation comes the first of the next violation. */
      if (number == (int) frame.verdict->n_operations && frame.n_violations > 1)
        return quo_thing_id (QUO_THING_VIOLATION, (frame.nth + 1) % frame.n_violations);
      const GArray *transactions = frame.explanation != NULL ? frame.explanation->transactions
                                                             : NULL;
      number %= (int) frame.verdict->n_operations;
      operation = transactions != NULL && transactions->len > 0
                  ? g_array_index (transactions, guint32, number)
                  : frame.verdict->operations[number];
    }
  else if (is_new)
    operation = walk == QUO_WALK_BACK ? frame.o->n - 1 : 0;
  else if (walk == QUO_WALK_ON || walk == QUO_WALK_BACK)
    operation = (guint32) CLAMP ((gint64) operation + (walk == QUO_WALK_ON ? 1 : -1), 0,
                                 (gint64) frame.o->n - 1);
  else
    operation = find_across (&frame, operation, walk == QUO_WALK_DOWN ? 1 : -1);

  if (view->hides_future && frame.o->called_at[operation] > view->time)
    return 0;

  double x = quo_history_x (&frame, frame.o->called_at[operation]);
  if (x < frame.self->gutter || x > view->width - END_ROOM)
    view->x = MAX (view->x + x - frame.self->gutter - (view->width - frame.self->gutter) / 3,
                   0);
  return quo_history_thing (&frame, operation);
}

const QuoDiagramClass quo_history_diagram = {
  .id = "history",
  .title = N_("History"),
  .summary = N_("Client operations, their results and the consistency models they satisfy"),
  .shows_verdicts = history_shows_verdicts,
  .fills = TRUE,
  .is_offered = history_is_offered,
  .create = history_create,
  .destroy = history_destroy,
  .extent = history_extent,
  .draw = history_draw,
  .follow = history_follow,
  .strip = history_strip,
  .tally = history_tally,
  .walk = history_walk,
  .extended = history_extended,
};
