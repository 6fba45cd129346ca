/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The points of a board, and the answers to a person's moves and claims. */

#include "diagram/views/checker/board-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/shared/glyphs.h"
#include "history/classroom/classroom.h"
#include "run/language.h"

#include <math.h>
#include <string.h>

#define NATURAL_WIDTH  1366.0
#define NATURAL_HEIGHT 500.0

/* Moves the points as little as needed for them to run in their order, apart and within their
 * ranges. The others give way to @pinned. The layout has room for every order that is allowed. */
static void
spread (QuoBoard *self, guint32 pinned)
{
  const guint32 *all = self->order.operations;
  double low = -G_MAXDOUBLE, high = G_MAXDOUBLE, *x = self->x;
  guint n = self->order.n, pivot = quo_order_find (&self->order, pinned) % n;

  for (guint at = 0; at < n; at++)
    {
      low = MAX (low + self->apart, self->bars[all[at]].low);
      x[all[at]] = MAX (x[all[at]], low);
    }
  for (guint at = n; at-- > 0;)
    {
      high = MIN (high - self->apart, self->bars[all[at]].high);
      x[all[at]] = MIN (x[all[at]], high);
    }
  for (guint at = pivot + 1; at < n; at++)
    x[all[at]] = MAX (x[all[at]], x[all[at - 1]] + self->apart);
  for (guint at = pivot; at-- > 0;)
    x[all[at]] = MIN (x[all[at]], x[all[at + 1]] - self->apart);
}

/* Ends a drag. Until then, points that had to give way return when they can. */
void
quo_board_drop (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  memcpy (self->rest, self->x, sizeof self->x);
}

static void
reset (QuoBoard *self)
{
  self->order = quo_puzzle_opening_order (self->puzzle);
  for (guint32 i = 0; i < self->o->n; i++)
    {
      double x = self->bars[i].box.x, room = self->bars[i].box.width / 4;

      /* A point stays in the first gap of its bar, and clears the rounded corner if it can. */
      for (guint k = 0; k + 1 < self->n_knots; k++)
        if (self->knots[k].operation == i && !self->knots[k].is_end)
          room = MIN (room, (self->knots[k + 1].x - x) / 2);
      self->x[i] = x + MIN (room, 2 * self->radius);
    }
  spread (self, QUO_NO_OPERATION);
  quo_board_drop (self);
}

/**
 * quo_board_new:
 * @run: must not be extended any more
 * @model: %QUO_MODEL_LINEARIZABLE or %QUO_MODEL_SEQUENTIAL
 * @error: as for quo_puzzle_new()
 *
 * Returns: (transfer full) (nullable): a board with its points in the opening order, each as near to the
 *   start of its bar as that allows
 */
QuoBoard *
quo_board_new (QuoRun *run, QuoModel model, QuoMetrics *metrics, GError **error)
{
  QUO_IN_RUN_LANGUAGE (run);
  QuoHistory *history = quo_run_history (run);
  QuoPuzzle *puzzle = quo_puzzle_new (history, model, error);

  if (puzzle == NULL)
    return NULL;

  QuoBoard *self = g_new (QuoBoard, 1);
  QuoOperations *in_columns = quo_classroom_arrange_in_columns (history);

  *self = (QuoBoard){ .run = quo_run_hold (run),
                      .history = history,
                      .o = in_columns != NULL ? in_columns : quo_history_operations (history),
                      .in_columns = in_columns,
                      .metrics = quo_metrics_ref (metrics),
                      .writers = quo_writers_new (run),
                      .puzzle = puzzle,
                      .is_real_time = model == QUO_MODEL_LINEARIZABLE,
                      .width = NATURAL_WIDTH,
                      .height = NATURAL_HEIGHT,
                      .selected = QUO_NO_OPERATION };
  quo_board_read (self);
  quo_board_lay_out (self);
  reset (self);
  return self;
}

void
quo_board_free (QuoBoard *self)
{
  for (guint32 i = 0; i < self->o->n; i++)
    {
      g_free (self->bars[i].verb);
      g_free (self->bars[i].values[0]);
      g_free (self->bars[i].values[1]);
    }
  g_free (self->in_columns);
  quo_puzzle_free (self->puzzle);
  quo_writers_free (self->writers);
  quo_metrics_unref (self->metrics);
  quo_run_release (self->run);
  g_free (self);
}

/* The left edge, the knots and the right edge. Returns their number. */
static guint
list_edges (QuoBoard *self, double *ret_edges)
{
  ret_edges[0] = self->left;
  for (guint k = 0; k < self->n_knots; k++)
    ret_edges[k + 1] = self->knots[k].x;
  ret_edges[self->n_knots + 1] = self->right;
  return self->n_knots + 2;
}

/* Each point keeps its place in the order and its gap. */
void
quo_board_resize (QuoBoard *self, double width, double height)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  double old[G_N_ELEMENTS (self->knots) + 2] = { 0 }, new[G_N_ELEMENTS (old)] = { 0 };

  if (width == self->width && height == self->height)
    return;

  guint n = list_edges (self, old);

  self->width = MAX (width, 200);
  self->height = MAX (height, 100);
  quo_board_lay_out (self);
  list_edges (self, new);
  for (guint32 i = 0; i < self->o->n; i++)
    {
      guint k = 1;

      while (k < n - 1 && old[k] < self->x[i])
        k++;
      self->x[i]
        = new[k - 1]
          + (new[k] - new[k - 1]) * (self->x[i] - old[k - 1]) / MAX (old[k] - old[k - 1], 0.01);
    }
  spread (self, QUO_NO_OPERATION);
  quo_board_drop (self);
}

QuoPuzzle *
quo_board_puzzle (QuoBoard *self)
{
  return self->puzzle;
}

const QuoOperationOrder *
quo_board_order (QuoBoard *self)
{
  return &self->order;
}

QuoBoardState
quo_board_state (QuoBoard *self)
{
  return self->state;
}

/* @operation must have a point. */
QuoPoint
quo_board_point (QuoBoard *self, guint32 operation)
{
  const QuoBoardBar *bar = &self->bars[operation];
  double drop = bar->has_rail ? MIN (0.45 * (self->lane_height - self->bar_height), 30) : 0;

  return quo_glyph_point (self->x[operation], bar->box.y + bar->box.height + drop);
}

/* Returns the operation whose point is nearest, or whose bar is hit; or QUO_NO_OPERATION. */
guint32
quo_board_pick (QuoBoard *self, double x, double y)
{
  guint32 on_point = QUO_NO_OPERATION, on_bar = QUO_NO_OPERATION;
  double nearest = self->radius + 8;

  for (guint at = 0; at < self->order.n; at++)
    {
      guint32 i = self->order.operations[at];
      QuoPoint point = quo_board_point (self, i);
      QuoBox pointer = quo_glyph_box (x, y, 1, 1);
      double distance = hypot (point.x - x, point.y - y);

      if (distance < nearest)
        {
          nearest = distance;
          on_point = i;
        }
      if (quo_boxes_overlap (&pointer, &self->bars[i].box))
        on_bar = i;
    }
  return on_point != QUO_NO_OPERATION ? on_point : on_bar;
}

/* Returns an operation with a point, or QUO_NO_OPERATION. */
guint32
quo_board_selected (QuoBoard *self)
{
  return self->selected;
}

/* An operation without a point selects nothing. */
void
quo_board_select (QuoBoard *self, guint32 operation)
{
  self->selected
    = quo_order_find (&self->order, operation) < self->order.n ? operation : QUO_NO_OPERATION;
}

/* A proof stays valid whatever is moved, but a new order must be checked again. */
static void
note_change (QuoBoard *self, const QuoOperationOrder *old)
{
  if (self->state == QUO_BOARD_SOLVED && memcmp (old, &self->order, sizeof *old) != 0)
    self->state = QUO_BOARD_OPEN;
}

/* Where the point of @i can go while the others rest. */
static void
find_range (QuoBoard *self, guint32 i, double *ret_low, double *ret_high)
{
  *ret_low = self->bars[i].low;
  *ret_high = self->bars[i].high;
  for (guint at = 0; at < self->order.n && !self->is_real_time; at++)
    {
      guint32 other = self->order.operations[at];

      if (quo_puzzle_precedes (self->puzzle, other, i))
        *ret_low = MAX (*ret_low, self->rest[other] + self->apart / 4);
      if (quo_puzzle_precedes (self->puzzle, i, other))
        *ret_high = MIN (*ret_high, self->rest[other] - self->apart / 4);
    }
}

static void
place (QuoBoard *self, guint32 i, double x)
{
  QuoOperationOrder old = self->order;
  double low, high;
  guint position = 0;

  find_range (self, i, &low, &high);
  /* The slack lets it pass a point at the very end of its bar. */
  x = self->is_real_time ? CLAMP (x, low - self->apart / 4, high + self->apart / 4)
                         : CLAMP (x, low - 0.01, high + 0.01);
  for (guint at = 0; at < old.n; at++)
    position += old.operations[at] != i && self->rest[old.operations[at]] < x ? 1 : 0;
  quo_order_move (&self->order, i, position);
  memcpy (self->x, self->rest, sizeof self->x);
  self->x[i] = x;
  spread (self, i);
  note_change (self, &old);
}

/* Moves the selected point as near to @x as the model allows. Call quo_board_drop() at the end. */
void
quo_board_drag (QuoBoard *self, double x)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  if (self->selected != QUO_NO_OPERATION)
    place (self, self->selected, x);
}

/* The nearest point or, in real time, knot beyond @x; or else @limit. */
static double
next_stop (QuoBoard *self, double x, int direction, double limit)
{
  guint n_knots = self->is_real_time ? self->n_knots : 0;

  for (guint k = 0; k < self->order.n + n_knots; k++)
    {
      gboolean is_point = k < self->order.n;
      double stop
        = is_point ? self->x[self->order.operations[k]] : self->knots[k - self->order.n].x;

      if (!(is_point && self->order.operations[k] == self->selected) && (stop - x) * direction > 0
          && (stop - limit) * direction < 0)
        limit = stop;
    }
  return limit;
}

/* Spaces the points of the gap around @x evenly, with @moved among them. Merely giving way could
 * push one of them out of the gap, where another could no longer pass it. */
static void
share_gap (QuoBoard *self, guint32 moved, double x)
{
  double edges[G_N_ELEMENTS (self->knots) + 2] = { 0 };
  guint n_edges = list_edges (self, edges), k = 1, n = 0;
  guint32 inside[QUO_PUZZLE_OPERATIONS_MAX];

  while (k < n_edges - 1 && edges[k] < x)
    k++;
  memcpy (self->x, self->rest, sizeof self->x);
  for (guint at = 0; at < self->order.n; at++)
    {
      guint32 i = self->order.operations[at];

      if (i == moved || (self->x[i] >= edges[k - 1] && self->x[i] <= edges[k]))
        inside[n++] = i;
    }
  for (guint nth = 0; nth < n; nth++)
    self->x[inside[nth]] = edges[k - 1] + (edges[k] - edges[k - 1]) * (nth + 0.5) / n;
  spread (self, moved);
}

/**
 * quo_board_step:
 * @direction: -1 or 1
 *
 * Moves the selected point past the next point, invocation or response.
 *
 * Returns: FALSE if the model does not allow that
 */
gboolean
quo_board_step (QuoBoard *self, int direction)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  guint32 i = self->selected;
  double low, high;

  if (i == QUO_NO_OPERATION)
    return FALSE;
  find_range (self, i, &low, &high);

  double limit = direction > 0 ? high + self->apart / 8 : low - self->apart / 8;
  double stop = next_stop (self, self->x[i], direction, limit);

  if (stop == limit)
    return FALSE;

  double next = next_stop (self, stop, direction, limit);

  place (self, i, (stop + next) / 2);
  if (self->is_real_time && fabs (next - stop) < 2 * self->apart)
    share_gap (self, i, (stop + next) / 2);
  quo_board_drop (self);
  return TRUE;
}

/* Leaves out the selected operation, or puts it back. Returns FALSE unless it is indeterminate. */
gboolean
quo_board_toggle (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  QuoOperationOrder old = self->order;
  guint32 i = self->selected;

  if (i == QUO_NO_OPERATION || quo_puzzle_placing (self->puzzle, i) != QUO_PLACING_OPTIONAL)
    return FALSE;
  self->order.is_left_out[i] = !old.is_left_out[i];
  note_change (self, &old);
  return TRUE;
}

/* Judges the order. The first wrong result is selected. */
char *
quo_board_check (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  QuoJudgement judgement;

  if (quo_puzzle_judge (self->puzzle, &self->order, &judgement))
    {
      self->state = QUO_BOARD_SOLVED;
      self->selected = QUO_NO_OPERATION;
      return g_strdup (self->is_real_time
                         ? _ ("This order explains every result, so the history is linearizable.")
                         : _ ("This order explains every result, so the history is sequentially "
                              "consistent."));
    }
  g_assert (judgement.first_wrong != QUO_NO_OPERATION);
  self->selected = judgement.first_wrong;
  return quo_board_tell_wrong (self, self->selected, judgement.effects[self->selected].found);
}

/* Asks the checker whether no order fits. If so, the board shows the proof. */
char *
quo_board_claim_none (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  const QuoVerdict *verdict = quo_puzzle_verdict (self->puzzle);

  if (verdict->kind == QUO_VERDICT_HOLDS)
    return g_strdup (_ ("The checker found an order that fits. Keep looking, or take a hint."));
  self->state = QUO_BOARD_REFUTED;
  self->selected = QUO_NO_OPERATION;
  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].kind == QUO_EDGE_RW && verdict->edges[i].from == verdict->culprit
        && (verdict->reason == QUO_REASON_STALE_READ || verdict->reason == QUO_REASON_LOST_WRITE))
      {
        g_autofree char *read = quo_board_name (self, verdict->culprit);
        g_autofree char *write = quo_board_name (self, verdict->edges[i].to);

        /* TRANSLATORS: a read and a write, each as in: “read Saturday” by Bob */
        return g_strdup_printf (_ ("No order fits. %s must come after %s, but misses that write."),
                                read, write);
      }
  if ((verdict->reason == QUO_REASON_NO_ORDER || verdict->reason == QUO_REASON_CYCLE)
      && verdict->n_edges > 2)
    return g_strdup (_ ("No order fits. Each arrow leads to an operation that must come later, and "
                        "the arrows form a cycle."));

  g_autofree char *reason = quo_end_sentence (verdict->sentence);

  return quo_join_sentences (_ ("No order fits."), reason);
}

/* The room for the point of @i between its neighbours in @order. */
static void
find_room (QuoBoard *self,
           const QuoOperationOrder *order,
           guint32 i,
           double *ret_low,
           double *ret_high)
{
  guint at = quo_order_find (order, i);

  *ret_low = MAX (self->bars[i].low, at > 0 ? self->x[order->operations[at - 1]] : 0);
  *ret_high = MIN (self->bars[i].high,
                   at + 1 < order->n ? self->x[order->operations[at + 1]] : self->width);
}

static void
take_order (QuoBoard *self, const QuoOperationOrder *order, guint32 moved)
{
  double low, high;

  find_room (self, order, moved, &low, &high);
  if (quo_order_find (order, moved) != quo_order_find (&self->order, moved))
    self->x[moved] = (low + high) / 2;
  self->order = *order;
  spread (self, moved);
  quo_board_drop (self);
}

/* Looks for one change that makes @order fit, and takes the one with the most room. */
static guint32
find_last_move (QuoBoard *self, QuoOperationOrder *order)
{
  guint32 best = QUO_NO_OPERATION;
  double most = -G_MAXDOUBLE, low, high;
  QuoJudgement judgement;

  for (guint from = 0; from < order->n; from++)
    for (guint to = 0; to < order->n; to++)
      {
        QuoOperationOrder tried = self->order;
        guint32 i = tried.operations[from];

        tried.is_left_out[i] = from == to && !tried.is_left_out[i];
        quo_order_move (&tried, i, to);
        find_room (self, &tried, i, &low, &high);
        if (high - low <= most || !quo_puzzle_judge (self->puzzle, &tried, &judgement))
          continue;
        /* The points that are left out must stay in an allowed order too. */
        gboolean is_allowed = TRUE;
        for (guint at = 0; at < tried.n; at++)
          is_allowed &= at >= to || !quo_puzzle_precedes (self->puzzle, i, tried.operations[at]);
        for (guint at = to; at < tried.n; at++)
          is_allowed &= !quo_puzzle_precedes (self->puzzle, tried.operations[at], i);
        if (!is_allowed)
          continue;
        most = high - low;
        best = i;
        *order = tried;
      }
  return best;
}

/* Moves one point towards an order that fits. If there is none, selects the wrong result. */
char *
quo_board_hint (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  const QuoVerdict *verdict = quo_puzzle_verdict (self->puzzle);
  QuoOperationOrder order = self->order;
  QuoJudgement judgement;

  if (quo_puzzle_judge (self->puzzle, &order, &judgement))
    return g_strdup (_ ("Every result fits already. Check this order."));
  if (verdict->kind != QUO_VERDICT_HOLDS)
    {
      quo_board_select (self, verdict->culprit);
      if (self->selected == QUO_NO_OPERATION)
        self->selected = judgement.first_wrong;

      g_autofree char *name = quo_board_name (self, self->selected);

      return g_strdup_printf (_ ("Look at %s. Can it fit together with the other results?"), name);
    }

  guint32 moved = find_last_move (self, &order);

  if (moved == QUO_NO_OPERATION)
    moved = quo_puzzle_advance (self->puzzle, &order);
  g_assert (moved != QUO_NO_OPERATION);

  int direction = quo_order_find (&order, moved) < quo_order_find (&self->order, moved) ? -1 : 1;

  take_order (self, &order, moved);
  self->selected = moved;

  g_autofree char *place = quo_board_tell_place (self, moved, direction);

  return g_strdup_printf (_ ("In one order that fits, %s"), place);
}

/* Shows the checker's own order, or its proof that none fits. */
char *
quo_board_reveal (QuoBoard *self)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  reset (self);
  if (quo_puzzle_verdict (self->puzzle)->kind != QUO_VERDICT_HOLDS)
    return quo_board_claim_none (self);
  while (quo_puzzle_advance (self->puzzle, &self->order) != QUO_NO_OPERATION)
    ;
  /* Points start at the middle of their bars, as far apart as the order lets them. */
  for (guint32 i = 0; i < self->o->n; i++)
    self->x[i] = self->bars[i].box.x + self->bars[i].box.width / 2;
  spread (self, QUO_NO_OPERATION);
  for (guint round = 0; round < 4 * self->order.n; round++)
    {
      guint32 i = self->order.operations[round % self->order.n];
      double low, high;

      find_room (self, &self->order, i, &low, &high);
      self->x[i] = (low + high) / 2;
    }
  spread (self, QUO_NO_OPERATION);
  quo_board_drop (self);
  return quo_board_check (self);
}
