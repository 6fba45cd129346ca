/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where the operations stand within one frame of the history view. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "trace/lookup.h"

/* The longest bar of an operation that never returned, px. */
#define OPEN_MOST 70.0

/* Of the way to the next event. */
#define STEP_SHARE 0.8

/**
 * quo_history_first:
 * @from: not before this place of @lane
 *
 * Returns: the first place in the diagram's operations, of @lane, that was called at @time or
 *   later; the lane's end when there is none
 */
guint32
quo_history_first (const QuoHistoryFrame *frame,
                   guint32                lane,
                   guint32                from,
                   QuoTime                time)
{
  const QuoHistoryDiagram *self = frame->self;
  const QuoOperations *o = frame->o;
  guint32 low = MAX (from, self->starts[lane]), high = self->starts[lane + 1], step = 1;

  /* The result is usually near @from, so search in growing steps first. */
  while (low + step < high && o->called_at[self->operations[low + step]] < time)
    {
      low += step;
      step *= 2;
    }
  high = MIN (high, low + step + 1);
  while (low < high)
    {
      guint32 middle = low + (high - low) / 2;
      if (o->called_at[self->operations[middle]] < time)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* Returns where @time stands, view px. */
double
quo_history_x (const QuoHistoryFrame *frame,
               QuoTime                time)
{
  double passed = (double) (time - frame->axis.from);

  if (frame->excerpt != NULL)
    return frame->gutter + QUO_HISTORY_MARGIN + quo_excerpt_x (frame->excerpt, time)
           - frame->view->viewport.x;
  if (frame->axis.idle_cut > 0 && time > frame->axis.idle_from)
    passed -= (double) frame->axis.idle_cut
              * MIN ((double) (time - frame->axis.idle_from)
                       / (double) (frame->axis.idle_to - frame->axis.idle_from), 1);
  return frame->gutter + QUO_HISTORY_MARGIN + passed * frame->scale - frame->view->viewport.x;
}

/* Returns the id of an operation; in a run that of its call, which other views show too. */
guint64
quo_history_thing (const QuoHistoryFrame *frame,
                   guint32                operation)
{
  if (quo_run_trace (frame->self->run) == NULL ||
      frame->o->call_event[operation] == QUO_NO_EVENT)
    return quo_thing_id (QUO_THING_OPERATION, operation);
  return quo_thing_id (QUO_THING_EVENT, frame->o->call_event[operation]);
}

/* Returns the number of an operation that is to blame, from 1; 0 for all others. */
int
quo_history_number (const QuoHistoryFrame *frame,
                    guint32                operation)
{
  const QuoVerdict *verdict = frame->numbered != NULL ? frame->numbered : frame->verdict;
  guint n = verdict != NULL ? verdict->n_operations : 0;

  if (n == 0)
    return 0;

  /* Transactions are numbered as in the explanation: T1, T2, … */
  const GArray *transactions = frame->explanation != NULL ? frame->explanation->transactions : NULL;
  for (guint i = 0; transactions != NULL && i < transactions->len; i++)
    if (g_array_index (transactions, guint32, i) == operation)
      return (int) i + 1;

  guint at = quo_count_before (verdict->operations, n, sizeof (guint32), operation);
  return at < n && verdict->operations[at] == operation ? (int) at + 1 : 0;
}

/* Whether an operation is among those that explain the violation. */
gboolean
quo_history_is_involved (const QuoHistoryFrame *frame,
                         guint32                operation)
{
  const QuoVerdict *verdict = frame->verdict;
  guint n = verdict != NULL ? verdict->n_operations : 0;
  guint at = n > 0 ? quo_count_before (verdict->operations, n, sizeof (guint32), operation) : 0;

  return at < n && verdict->operations[at] == operation;
}

guint32
quo_history_lane (const QuoHistoryFrame *frame,
                  guint32                operation)
{
  return frame->self->lane_of[frame->o->process[operation]];
}

/* Returns where a row of @frame->shown begins, content px. */
double
quo_history_lane_top (const QuoHistoryFrame *frame,
                      guint32                row)
{
  return frame->lanes_y + row * frame->lane_height
         + (frame->is_split && row > 0 ? frame->n_replicas * frame->replica_height : 0);
}

/* The next call of the same lane, or the end of time. */
static QuoTime
next_call (const QuoHistoryFrame *frame,
           guint32                operation)
{
  QuoHistoryDiagram *self = frame->self;
  guint32 lane = self->lane_of[frame->o->process[operation]];
  guint32 at = quo_history_first (frame, lane, 0, frame->o->called_at[operation] + 1);

  return at < self->starts[lane + 1] ? frame->o->called_at[self->operations[at]]
                                     : QUO_TIME_NEVER;
}

/* Whether an operation has no response, or none yet while the future is hidden. */
gboolean
quo_history_is_open (const QuoHistoryFrame *frame,
                     guint32                operation)
{
  return frame->o->end[operation] == QUO_RANK_NEVER
         || (frame->view->content.hides_future
             && frame->o->returned_at[operation] > frame->view->interaction.time);
}

/* Returns where the moment stands. Without timestamps, it lasts until just before the next event. */
static double
moment_x (const QuoHistoryFrame *frame)
{
  double x = quo_history_x (frame, frame->view->interaction.time);

  if (frame->excerpt == NULL || frame->self->has_times)
    return x;
  return x + STEP_SHARE * (quo_history_x (frame, frame->view->interaction.time + 1) - x);
}

/**
 * quo_history_bar:
 * @ret_box: (out): where @operation stands, from its call to its return
 *
 * Returns: FALSE when it is not drawn
 */
gboolean
quo_history_bar (const QuoHistoryFrame *frame,
                 guint32                operation,
                 QuoBox                *ret_box)
{
  const QuoExcerptBar *bar = frame->excerpt != NULL ? quo_excerpt_find (frame->excerpt, operation)
                                                    : NULL;
  guint32 lane = quo_history_lane (frame, operation), row = 0;
  double x = quo_history_x (frame, frame->o->called_at[operation]), end;

  while (row < frame->shown->len && g_array_index (frame->shown, guint32, row) != lane)
    row++;
  if (row == frame->shown->len || (frame->is_zoomed && !quo_history_is_involved (frame, operation))
      || (frame->excerpt != NULL && bar == NULL)
      || (frame->view->content.hides_future
          && frame->o->called_at[operation] > frame->view->interaction.time))
    return FALSE;
  if (bar != NULL)
    {
      x = frame->gutter + QUO_HISTORY_MARGIN + bar->from - frame->view->viewport.x;
      end = x + bar->to - bar->from;
    }
  else if (frame->o->end[operation] != QUO_RANK_NEVER)
    end = quo_history_x (frame, frame->o->returned_at[operation]);
  else
    {
      QuoTime next = next_call (frame, operation);
      /* In a picture of one moment, all that is still pending reaches that moment. */
      end = frame->view->content.hides_future && frame->view->content.is_picture ? moment_x (frame)
                                                                                 : x + OPEN_MOST;
      if (next != QUO_TIME_NEVER)
        end = MIN (end, quo_history_x (frame, next) - 2);
    }
  if (frame->view->content.hides_future
      && (bar == NULL
          || (quo_history_is_open (frame, operation)
              && frame->view->interaction.time < frame->self->axis.to)))
    end = MIN (end, moment_x (frame));
  *ret_box = (QuoBox) {
    (float) x,
    (float) (quo_history_lane_top (frame, row) + (frame->lane_height - frame->bar_height) / 2),
    (float) MAX (end - x, 5), (float) frame->bar_height
  };
  return TRUE;
}

/* The operation whose call is selected; calls are in order. */
guint32
quo_history_find_selected (const QuoHistoryFrame *frame)
{
  guint64 index = quo_thing_index (frame->view->interaction.selected);

  if (quo_thing_kind (frame->view->interaction.selected) == QUO_THING_OPERATION)
    return index < frame->o->n ? (guint32) index : QUO_NO_OPERATION;
  if (quo_thing_kind (frame->view->interaction.selected) != QUO_THING_EVENT ||
      quo_run_trace (frame->self->run) == NULL)
    return QUO_NO_OPERATION;
  /* An update of the initial state or of a command has no event, so the search is by time. */
  QuoTrace *trace = quo_run_trace (frame->self->run);
  if (index >= quo_trace_length (trace))
    return QUO_NO_OPERATION;
  QuoTime time = quo_trace_time (trace, (guint32) index);
  guint32 i = 0;
  for (guint32 step = 1U << g_bit_storage (frame->o->n) >> 1; step > 0; step >>= 1)
    if (i + step <= frame->o->n && frame->o->called_at[i + step - 1] < time)
      i += step;
  for (; i < frame->o->n && frame->o->called_at[i] == time; i++)
    if (frame->o->call_event[i] == index)
      return i;
  return QUO_NO_OPERATION;
}

/* Returns NULL if @operation is not in the excerpt. */
const QuoExcerptBar *
quo_excerpt_find (const QuoExcerpt *self, guint32 operation)
{
  const QuoExcerptBar *bars = (gconstpointer) self->bars->data;
  guint at = quo_count_before (bars, self->bars->len, sizeof *bars, operation);

  return at < self->bars->len && bars[at].operation == operation ? &bars[at] : NULL;
}

/* Interpolates between the knots, and continues at their mean scale beyond them. */
double
quo_excerpt_x (const QuoExcerpt *self, QuoTime time)
{
  const QuoExcerptKnot *first = (gconstpointer) self->knots->data, *last = first;

  quo_each (const QuoExcerptKnot, knot, self->knots)
    {
      if (knot->is_open)
        continue;
      if (knot->time >= time && knot->time > last->time && time >= last->time)
        return last->x
               + (knot->x - last->x) * (double) (time - last->time)
                   / (double) (knot->time - last->time);
      last = knot;
    }

  double scale = MAX (last->x, 1) / (double) MAX (last->time - first->time, 1);
  const QuoExcerptKnot *edge = time < first->time ? first : last;

  return edge->x + scale * (double) (time - edge->time);
}

/* At zoom 1 the time range fills the view. */
double
quo_history_content_width (const QuoHistoryFrame *frame)
{
  if (frame->shows_cycle)
    return frame->width;
  return frame->gutter + (frame->width - frame->gutter) * MAX (frame->view->viewport.zoom, 1);
}
