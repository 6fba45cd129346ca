/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What the clients saw: a lane for each, a bar for each operation, the verdict beneath.
 *
 * Operations are found by time, lane by lane, so that a frame costs as much as it
 * shows, whatever the length of the history.
 */

#include "diagram/views/history/history-private.h"
#include "diagram/views/history/room.h"

#include "base/gettext.h"
#include "diagram/classes-private.h"
#include "diagram/views/history/lesson-form.h"
#include "diagram/shared/axis/cursor.h"
#include "diagram/shared/staging.h"
#include "exercise/exercise.h"
#include "evidence/variants.h"
#include "history/classroom/classroom.h"
#include "history/origin.h"
#include "history/formats/threads.h"
#include "scenario/program.h"

#include <math.h>
#include <string.h>

#define SHORT_OPERATIONS 20
#define SHORT_LANES      10

static gboolean
history_is_offered (QuoRun *run)
{
  if (quo_run_typed_exercise (run) != NULL)
    return FALSE;
  return quo_run_trace (run) == NULL || quo_trace_n_clients (quo_run_trace (run)) > 0 ||
         quo_trace_declaration (quo_run_trace (run))->ops != 0;
}

static void
forget_history (QuoHistoryDiagram *self)
{
  g_clear_pointer (&self->in_columns, g_free);
  g_clear_pointer (&self->history, quo_history_unref);
  g_clear_pointer (&self->faults, g_array_unref);
  g_clear_pointer (&self->answer, quo_answer_free);
  g_clear_pointer (&self->check, quo_workload_check_free);
  g_clear_pointer (&self->lanes, g_free);
  g_clear_pointer (&self->lane_of, g_free);
  g_clear_pointer (&self->starts, g_free);
  g_clear_pointer (&self->operations, g_free);
  quo_outcome_index_clear (&self->by_lane);
  quo_outcome_index_clear (&self->by_call);
}

/* Sorts the operations by thread; within each they stay in the order of calls. */
static void
sort_into_lanes (QuoHistoryDiagram   *self,
                 const QuoOperations *o)
{
  guint32 n = quo_history_n_processes (self->history);
  g_autofree guint32 *counts = g_new0 (guint32, n + 1);

  for (guint32 i = 0; i < o->n; i++)
    counts[quo_history_thread (self->history, o->process[i])]++;
  self->lanes = g_new (guint32, n + 1);
  self->lane_of = g_new (guint32, n + 1);
  self->starts = g_new0 (guint32, n + 2);
  self->operations = g_new (guint32, o->n + 1);
  self->n_lanes = 0;
  for (guint32 i = 0; i < n; i++)
    {
      guint32 thread = quo_history_thread (self->history, i);

      self->lane_of[i] = thread < i ? self->lane_of[thread] : self->n_lanes;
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

static void
read_history (QuoHistoryDiagram *self)
{
  double widest = 40;

  if (self->history != NULL)
    return;
  self->has_requests = quo_scenario_has_plain_requests (quo_run_scenario (self->run));
  self->history = self->has_requests ? quo_requests_history_new (quo_run_trace (self->run))
                                     : quo_history_ref (quo_run_history (self->run));
  const QuoOperations *o = quo_history_operations (self->history);
  sort_into_lanes (self, o);
  self->in_columns = quo_classroom_arrange_in_columns (self->history);
  quo_outcome_index_init (&self->by_lane, o, self->operations);
  quo_outcome_index_init (&self->by_call, o, NULL);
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
  quo_history_find_idle (&self->axis, o, NULL, self->has_times ? o->n : 0);
  for (guint32 i = 0; i < MIN (self->n_lanes, 2000); i++)
    {
      g_autofree char *name = quo_history_thread_label (self->history, self->lanes[i]);

      widest = MAX (widest, quo_metrics_get_width (self->metrics, QUO_FONT_STRONG, 0, name));
    }
  self->faults = quo_history_list_faults (self);
  self->gutter = ceil (widest) + 2 * QUO_HISTORY_MARGIN;
  self->scope = quo_history_has_writing_transactions (self->history) ? QUO_SCOPE_TRANSACTIONS
                                                                     : QUO_SCOPE_OPERATIONS;
}

static gpointer
history_create (QuoRun     *run,
                QuoMetrics *metrics)
{
  QuoHistoryDiagram *self = g_new0 (QuoHistoryDiagram, 1);

  self->run = run;
  self->metrics = metrics;
  self->writers = quo_writers_new (run);
  self->labeler = quo_labeler_new ();
  self->labels = quo_labels_new (metrics, self->labeler);
  self->index = quo_run_index (run);
  read_history (self);
  return self;
}

static void
history_destroy (gpointer data)
{
  QuoHistoryDiagram *self = data;

  quo_cards_free (self->cards);
  quo_writers_free (self->writers);
  forget_history (self);
  g_strfreev (self->process_orders);
  quo_labels_free (self->labels);
  quo_labeler_free (self->labeler);
  g_free (self);
}

static void
history_extended (gpointer data)
{
  forget_history (data);
}

static void
frame_init (QuoHistoryFrame   *frame,
            QuoHistoryDiagram *self,
            const QuoView     *view)
{
  read_history (self);
  quo_history_frame_init (frame, self, view);
}

static void
history_extent (gpointer       data,
                const QuoView *view,
                double        *ret_width,
                double        *ret_height)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  *ret_width = quo_history_content_width (&frame);
  *ret_height = view->content.staging != NULL ? view->viewport.height
                                              : MAX (frame.height, view->viewport.height);
}

static void
draw_cursor (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  QuoBox area = { frame->gutter, frame->axis_y + frame->axis_height - view->viewport.y,
                  view->viewport.width - frame->gutter,
                  frame->lanes_end - frame->axis_y - frame->axis_height };

  /* The veil would obscure the end of a violation's cause. */
  if (quo_run_trace (frame->self->run) != NULL && !frame->is_zoomed && frame->excerpt == NULL
      && !frame->is_alone)
    quo_cursor_draw (frame->scene, view, area, quo_history_x (frame, view->interaction.time), TRUE);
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
  double y = frame->lanes_y + 24 - view->viewport.y;

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .align = QUO_ALIGN_MIDDLE),
                      view->viewport.width / 2, y,
                      has_invocation (frame->self)
                      ? _("See the sequence view for this run's operations")
                      : _("No client operations yet"));
  if (frame->check != NULL && (trace == NULL || quo_trace_n_clients (trace) > 0))
    quo_history_draw_card (frame);
  if (view->content.has_buttons && quo_run_scenario (frame->self->run) != NULL
      && quo_trace_n_clients (trace) == 0)
    quo_history_add_button (frame, view->viewport.width / 2, y + 16, 0.5,
                            quo_thing_id (QUO_THING_NEW_CLIENT, 0), _("Add a Client"));
}

static void
draw_timeline (QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  QuoScene *scene = frame->scene;
  double top = frame->axis_y + frame->axis_height - 4 - view->viewport.y;

  quo_labels_clear (frame->self->labels,
                    &(QuoBox) { frame->gutter, top, view->viewport.width - frame->gutter - 2,
                                frame->lanes_end + QUO_HISTORY_MARGIN / 2 - view->viewport.y - top });
  quo_history_draw_axis (frame);
  quo_history_draw_lanes (frame);
  quo_history_draw_replicas (frame);
  quo_scene_push_clip (scene, frame->gutter, 0, view->viewport.width - frame->gutter,
                       MAX (view->viewport.height, 1));
  quo_history_draw_faults (frame);
  /* A filter may hide one end of an arrow. */
  if (!quo_view_is_filtered (view) && quo_history_has_argument (frame))
    quo_history_draw_cycles (frame);
  else if (!quo_view_is_filtered (view))
    quo_history_draw_edges (frame);
  if (frame->excerpt != NULL)
    quo_history_draw_excerpt (frame);
  else
    quo_history_draw_blamed (frame);
  quo_history_block_bars (frame);
  quo_history_draw_selected (frame);
  quo_history_draw_order (frame);
  quo_labels_draw (frame->self->labels, scene);
  draw_cursor (frame);
  quo_scene_pop_clip (scene);
  quo_history_draw_legend (frame);
  quo_history_draw_argument (frame);
}

static void
draw_all (gpointer       data,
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
  if (frame.shows_cycle && frame.has_cycle)
    quo_history_draw_cycle (&frame);
  else if (frame.shows_cycle)
    quo_history_draw_argument (&frame);
  else
    draw_timeline (&frame);
  quo_history_draw_card (&frame);
  QuoModelMap map = quo_history_map (&frame);
  map.y -= view->viewport.y;
  if (frame.map_height > 0)
    quo_model_map_draw (&map, scene);
  if (view->content.is_picture)
    quo_history_report_omissions (&frame);
}

/* A lesson with few operations and clients has room for larger labels. */
static void
history_draw (gpointer       data,
              const QuoView *view,
              QuoScene      *scene)
{
  QuoHistoryDiagram *self = data;

  if (view->content.staging == NULL)
    {
      draw_all (self, view, scene);
      return;
    }
  read_history (self);

  double most = quo_history_operations (self->history)->n <= QUO_HISTORY_FEW
                ? 1.6 : QUO_LESSON_MAGNIFICATION;
  double factor
    = CLAMP (view->viewport.height / (80 + 44.0 * self->n_lanes), QUO_LESSON_MAGNIFICATION, most);
  QuoView small = quo_history_lesson_view (view, factor);
  g_autoptr(QuoScene) part = quo_scene_new (self->metrics);

  if (view->content.staging->is_question)
    small.content.hidden |= QUO_FIGURE_VERDICT;
  draw_all (self, &small, part);
  quo_history_add_magnified (scene, part, factor);
}

static void
history_follow (gpointer  data,
                QuoView  *view)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  double x = quo_history_x (&frame, view->interaction.time), room = view->viewport.width - frame.gutter;
  if (view->viewport.zoom <= 1 || frame.is_zoomed || quo_run_trace (frame.self->run) == NULL)
    return;
  if (x > view->viewport.width - room * 0.2 || x < frame.gutter)
    view->viewport.x = CLAMP (view->viewport.x + x - frame.gutter - room * 0.4, 0,
                     quo_history_content_width (&frame) - view->viewport.width);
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
  double end = quo_history_content_width (&frame);
  *ret_strip = (QuoStrip) { .from = frame.gutter, .to = end, .head = frame.gutter,
                            .axis = frame.axis_y + frame.axis_height,
                            .is_sideways = TRUE };
  if (frame.excerpt != NULL)
    return;
  if (from > frame.axis.from)
    ret_strip->from = MIN (quo_history_x (&frame, from) + view->viewport.x, end - 40);
  if (to < frame.axis.to)
    ret_strip->to = MAX (quo_history_x (&frame, to) + view->viewport.x, ret_strip->from + 40);
}

/* Whether @run is a short imported history, some of whose operations do not fit into @view. */
gboolean
quo_history_lacks_room (QuoRun        *run,
                        QuoMetrics    *metrics,
                        const QuoView *view)
{
  if (quo_run_trace (run) != NULL || quo_view_is_filtered (view) || view->content.from > 0
      || view->content.to > 0
      || quo_history_operations (quo_run_history (run))->n > SHORT_OPERATIONS)
    return FALSE;

  QuoHistoryFrame frame;

  frame_init (&frame, history_create (run, metrics), view);
  gboolean lacks_room = quo_excerpt_is_wanted (&frame) && frame.self->n_lanes <= SHORT_LANES
                        && (frame.excerpt == NULL
                            || frame.excerpt->bars->len
                               < (frame.is_zoomed ? frame.verdict->n_operations : frame.o->n));

  quo_history_frame_clear (&frame);
  history_destroy (frame.self);
  return lacks_room;
}

static char *
history_tally (gpointer       data,
               const QuoView *view)
{
  g_auto(QuoHistoryFrame) frame = { 0 };

  frame_init (&frame, data, view);
  return quo_history_footnote (&frame);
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
  guint32 at = quo_history_first (frame, (guint32) lane, 0, frame->o->called_at[operation]);
  return self->operations[MIN (at, self->starts[lane + 1] - 1)];
}

static int
find_row (const QuoHistoryFrame *frame,
          guint32                operation)
{
  guint row = 0;

  while (row < frame->shown->len
         && g_array_index (frame->shown, guint32, row) != quo_history_lane (frame, operation))
    row++;
  return (int) row;
}

/* Steps among the operations of the violation: to the next one, or to the nearest in the next
 * lane. A cycle has no lanes. */
static guint32
find_within_violation (const QuoHistoryFrame *frame,
                       guint32                operation,
                       QuoWalk                walk)
{
  const QuoVerdict *verdict = frame->verdict;
  gboolean is_across = !frame->shows_cycle && (walk == QUO_WALK_UP || walk == QUO_WALK_DOWN);
  int step = walk == QUO_WALK_ON || walk == QUO_WALK_DOWN ? 1 : -1;
  guint32 best = operation;

  if (operation == QUO_NO_OPERATION)
    return verdict->operations[step > 0 ? 0 : verdict->n_operations - 1];
  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      guint32 other = verdict->operations[i];
      gint64 ahead = (gint64) other - operation;

      if ((is_across ? find_row (frame, other) == find_row (frame, operation) + step
                     : ahead * step > 0)
          && (best == operation || ABS (ahead) < ABS ((gint64) best - operation)))
        best = other;
    }
  return best;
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
  guint32 operation = find_operation (&frame, view->interaction.selected);
  gboolean is_new = operation == QUO_NO_OPERATION;
  if (walk == QUO_WALK_VIOLATION)
    {
      if (frame.verdict == NULL || frame.verdict->n_operations == 0)
        return 0;
      frame.numbered = NULL;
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
  else if (frame.is_zoomed)
    operation = find_within_violation (&frame, operation, walk);
  else if (is_new)
    operation = walk == QUO_WALK_BACK ? frame.o->n - 1 : 0;
  else if (walk == QUO_WALK_ON || walk == QUO_WALK_BACK)
    operation = (guint32) CLAMP ((gint64) operation + (walk == QUO_WALK_ON ? 1 : -1), 0,
                                 (gint64) frame.o->n - 1);
  else
    operation = find_across (&frame, operation, walk == QUO_WALK_DOWN ? 1 : -1);

  if (view->content.hides_future && frame.o->called_at[operation] > view->interaction.time)
    return 0;

  double x = quo_history_x (&frame, frame.o->called_at[operation]);
  if (x < frame.gutter || x > view->viewport.width - QUO_HISTORY_END)
    view->viewport.x
      = MAX (view->viewport.x + x - frame.gutter - (view->viewport.width - frame.gutter) / 3, 0);
  return quo_history_thing (&frame, operation);
}

const QuoDiagramClass quo_history_diagram = {
  .id = "history",
  .title = N_("History"),
  .summary = N_("Client operations, their results and the consistency models they satisfy"),
  .shows_verdicts = quo_history_shows_verdicts,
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
