/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Linearizability of one object by depth-first search with a cache of failed configurations
 * (Wing and Gong 1993; Lowe, Testing for linearizability, 2017). It follows one linearization at
 * a time, so it copes with more concurrency than the breadth-first linearizable-search.c.
 *
 * The operation that is due has the earliest response among those not yet linearized. A move
 * linearizes it or another open operation. These rules remove moves but no verdict:
 *
 * - A read that matches the state is linearized at once.
 * - Of equal operations, the one with the earliest response goes first.
 * - A write that is not due is tried only if an open operation can observe it. To compensate, a
 *   write that is due can be hidden: placed just before a write that was linearized while it was
 *   open.
 * - A configuration fails if one failed that differs only in having used fewer indeterminate
 *   operations, or in being able to hide more writes.
 */

#include "check/search/linearizable.h"

#include <stdlib.h>
#include <string.h>

#define NONE           G_MAXUINT32
#define HIDDEN         (1U << 31) /* marks a move that hides its write */
#define N_LOOKAHEAD    32
#define N_FILTER_WORDS 16

/* Moves are generated in stages, because the first usually succeeds. */
typedef enum
{
  STAGE_DUE,
  STAGE_SUPPLIERS, /* determinate operations that produce the state that the due one needs */
  STAGE_REST,
  N_STAGES
} Stage;

typedef struct
{
  guint32 state;
  guint32 position; /* of the due operation among the responses */
  guint32 horizon;  /* writes with a lower number can be hidden */
  guint32 usage;    /* the last Usage on the way here */
  guint32 n_order;
  guint32 first_move; /* its untried moves are the rest of Search.moves, the best last */
  guint32 stage;
} Frame;

/* One use of an indeterminate operation. The path to the root is a multiset of them. */
typedef struct
{
  guint32 parent;
  guint32 class;
  guint32 count;
  gboolean is_current; /* on the path of the top frame */
} Usage;

typedef struct
{
  guint32 usage;
  guint32 n_hidable;
  guint32 next;
} Failure;

/* Operations are numbered from 0 in invocation order. A class is a set of equal operations. */
typedef struct
{
  QuoMachine *machine;
  const QuoMachineStep *steps;
  guint32 n;
  gboolean is_relaxed; /* an indeterminate operation may take effect any number of times */
  guint64 cost;        /* loop iterations that the budget has not been charged for */

  guint32 *responses; /* determinate operations in response order */
  guint32 n_responses;
  guint32 *position_of; /* NONE: indeterminate */
  guint32 *n_invoked;   /* before each response */
  guint32 *next;        /* a circular list of the determinate operations not yet linearized */
  guint32 *previous;
  guint8 *is_done;

  guint32 *class_of;
  guint32 *spare_starts; /* the indeterminate operations, by class */
  guint32 *spares;
  guint32 *n_used;
  GArray *spare_classes; /* guint32, in order of their first invocation */
  guint32 *earliest;     /* scratch: the open operation of each class that responds first */

  guint8 *is_reset;   /* (nullable): of an object that otherwise only grows */
  guint32 *n_resets;  /* among the first i operations */
  guint32 *next_read; /* the position of the first read from each position on */
  guint32 n_resets_done;

  GArray *frames;
  GArray *moves;  /* guint64: a priority, then the move */
  guint32 *order; /* moves and reads */
  guint32 n_order;
  GArray *usages;
  guint32 deepest;

  QuoRowSet configurations;
  GArray *first_failure; /* guint32, by configuration */
  GArray *failures;
  GArray *row;
  guint32 n_failed_positions; /* no later position has a failure */
} Search;

static guint32
find_class (QuoRowSet *classes, const QuoOperations *o, guint32 i, const QuoMachineStep *step)
{
  const guint32 simple[] = { step->code, step->a, step->b };

  if (step->code != QUO_STEP_SLOW)
    return quo_row_set_intern (classes, simple, G_N_ELEMENTS (simple));

  const guint32 slow[]
    = { o->kind[i],     o->key[i],    o->argument[i],
        o->expected[i], o->result[i], o->kind[i] == QUO_OPERATION_TRANSACTION ? i : NONE };

  return quo_row_set_intern (classes, slow, G_N_ELEMENTS (slow));
}

static gboolean
is_read_only (const QuoMachineStep *step)
{
  return step->code == QUO_STEP_READ || step->code == QUO_STEP_DIFFERS
         || step->code == QUO_STEP_NOTHING;
}

static void
init_classes (Search *self, const QuoOperations *o, const guint32 *operations)
{
  g_autofree guint32 *spare_class = g_new0 (guint32, self->n + 1);
  g_auto (QuoRowSet) classes;
  guint32 n_classes = 0;

  quo_row_set_init (&classes);
  self->class_of = g_new0 (guint32, self->n + 1);
  for (guint32 i = 0; i < self->n; i++)
    {
      spare_class[i] = QUO_NO_INDEX;
      if (is_read_only (&self->steps[i]))
        continue;
      self->class_of[i] = find_class (&classes, o, operations[i], &self->steps[i]);
      n_classes = MAX (n_classes, self->class_of[i] + 1);
      if (self->position_of[i] == NONE)
        spare_class[i] = self->class_of[i];
    }
  quo_group (spare_class, self->n, n_classes, &self->spare_starts, &self->spares);
  self->spare_classes = g_array_new (FALSE, FALSE, sizeof (guint32));
  for (guint32 i = 0; i < self->n; i++)
    if (spare_class[i] != QUO_NO_INDEX && self->spares[self->spare_starts[spare_class[i]]] == i)
      g_array_append_val (self->spare_classes, spare_class[i]);
  self->n_used = g_new0 (guint32, n_classes + 1);
  self->earliest = g_new (guint32, n_classes + 1);
  memset (self->earliest, 0xff, n_classes * sizeof (guint32));
}

static void
init_responses (Search *self, const QuoOperations *o, const guint32 *operations)
{
  guint32 last = self->n;

  self->responses = quo_sort_responses (o, operations, self->n, &self->n_responses);
  self->position_of = g_new (guint32, self->n + 1);
  self->n_invoked = g_new (guint32, self->n_responses + 1);
  memset (self->position_of, 0xff, (self->n + 1) * sizeof (guint32));
  for (guint32 i = 0, n = 0; i < self->n_responses; i++)
    {
      while (n < self->n && o->call[operations[n]] < o->end[operations[self->responses[i]]])
        n++;
      self->n_invoked[i] = n;
      self->position_of[self->responses[i]] = i;
    }
  self->next = g_new (guint32, self->n + 1);
  self->previous = g_new (guint32, self->n + 1);
  for (guint32 i = 0; i <= self->n; i++)
    if (i == self->n || self->position_of[i] != NONE)
      {
        self->next[last] = i;
        self->previous[i] = last;
        last = i;
      }
}

static void
init_growth (Search *self, const QuoOperations *o, const guint32 *operations)
{
  self->is_reset = g_new0 (guint8, self->n + 1);
  self->n_resets = g_new0 (guint32, self->n + 1);
  self->next_read = g_new (guint32, self->n_responses + 1);
  for (guint32 i = 0; i < self->n; i++)
    {
      guint8 kind = o->kind[operations[i]];

      self->is_reset[i] = !is_read_only (&self->steps[i]) && kind != QUO_OPERATION_APPEND
                          && kind != QUO_OPERATION_ADD;
      self->n_resets[i + 1] = self->n_resets[i] + self->is_reset[i];
    }
  self->next_read[self->n_responses] = NONE;
  for (guint32 i = self->n_responses; i-- > 0;)
    self->next_read[i]
      = self->steps[self->responses[i]].code == QUO_STEP_READ ? i : self->next_read[i + 1];
}

static void
search_init (Search *self, QuoHistory *history, const guint32 *operations, guint32 n)
{
  const QuoOperations *o = quo_history_operations (history);
  Usage root = { .is_current = TRUE };

  *self = (Search){
    .machine = quo_machine_new (history, operations, n),
    .n = n,
    .is_done = g_new0 (guint8, n + 1),
    .frames = g_array_new (FALSE, FALSE, sizeof (Frame)),
    .moves = g_array_new (FALSE, FALSE, sizeof (guint64)),
    .usages = g_array_new (FALSE, FALSE, sizeof (Usage)),
    .order = g_new (guint32, n + 1),
    .first_failure = g_array_new (FALSE, TRUE, sizeof (guint32)),
    .failures = g_array_new (FALSE, FALSE, sizeof (Failure)),
    .row = g_array_new (FALSE, FALSE, sizeof (guint32)),
  };
  self->steps = quo_machine_steps (self->machine);
  g_array_append_val (self->usages, root);
  quo_row_set_init (&self->configurations);
  init_responses (self, o, operations);
  init_classes (self, o, operations);
  if (quo_machine_is_collection (self->machine))
    init_growth (self, o, operations);
}

static void
search_clear (Search *self)
{
  gpointer blocks[]
    = { self->responses, self->position_of, self->n_invoked,    self->next,      self->previous,
        self->is_done,   self->class_of,    self->spare_starts, self->spares,    self->n_used,
        self->earliest,  self->is_reset,    self->n_resets,     self->next_read, self->order };
  GArray *arrays[] = { self->spare_classes, self->frames,   self->moves, self->usages,
                       self->first_failure, self->failures, self->row };

  for (guint i = 0; i < G_N_ELEMENTS (blocks); i++)
    g_free (blocks[i]);
  for (guint i = 0; i < G_N_ELEMENTS (arrays); i++)
    g_array_unref (arrays[i]);
  quo_row_set_clear (&self->configurations);
  quo_machine_free (self->machine);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Search, search_clear)

static void
take (Search *self, Frame *frame, guint32 move)
{
  guint32 i = move & ~HIDDEN;

  if (self->position_of[i] != NONE)
    {
      self->next[self->previous[i]] = self->next[i];
      self->previous[self->next[i]] = self->previous[i];
      self->is_done[i] = TRUE;
    }
  else if (self->is_relaxed)
    return;
  else
    {
      Usage usage = { frame->usage, self->class_of[i], ++self->n_used[self->class_of[i]], TRUE };

      frame->usage = self->usages->len;
      g_array_append_val (self->usages, usage);
    }
  if (self->is_reset != NULL)
    self->n_resets_done += self->is_reset[i];
  self->order[self->n_order++] = move;
}

/* Goes back from @frame to its @parent. */
static void
undo (Search *self, const Frame *frame, const Frame *parent)
{
  if (frame->usage != parent->usage)
    {
      Usage *usage = &g_array_index (self->usages, Usage, frame->usage);

      usage->is_current = FALSE;
      self->n_used[usage->class]--;
    }
  while (self->n_order > parent->n_order)
    {
      guint32 i = self->order[--self->n_order] & ~HIDDEN;

      if (self->is_reset != NULL)
        self->n_resets_done -= self->is_reset[i];
      if (self->position_of[i] == NONE)
        continue;
      self->next[self->previous[i]] = i;
      self->previous[self->next[i]] = i;
      self->is_done[i] = FALSE;
    }
}

/* Linearizes the reads that match the state, and finds the operation that is due. */
static void
advance (Search *self, Frame *frame)
{
  guint32 i = self->next[self->n];
  guint32 state;

  for (; frame->position < self->n_responses; frame->position++)
    {
      for (; i < self->n_invoked[frame->position]; i = self->next[i], self->cost++)
        if (is_read_only (&self->steps[i])
            && quo_machine_step (self->machine, self->steps, i, frame->state, &state))
          take (self, frame, i);
      if (!self->is_done[self->responses[frame->position]])
        break;
    }
  frame->n_order = self->n_order;
  frame->first_move = self->moves->len;
  frame->stage = STAGE_DUE;
  self->deepest = MAX (self->deepest, frame->position);
}

/* Returns: the first failure of the configuration of @frame, plus 1; 0 if it has none. */
static guint32 *
find_failures (Search *self, const Frame *frame, guint32 *ret_n_hidable)
{
  guint32 n = 2, nth;

  *ret_n_hidable = 0;
  for (guint32 i = self->next[self->n]; i < self->n_invoked[frame->position]; i = self->next[i])
    n++;
  g_array_set_size (self->row, n);
  g_array_index (self->row, guint32, 0) = frame->position;
  g_array_index (self->row, guint32, 1) = frame->state;
  for (guint32 i = self->next[self->n], k = 2; k < n; i = self->next[i])
    {
      g_array_index (self->row, guint32, k++) = i;
      *ret_n_hidable += i < frame->horizon && self->steps[i].code == QUO_STEP_WRITE;
    }
  self->cost += n + 8;
  nth = quo_row_set_intern (&self->configurations, &g_array_index (self->row, guint32, 0), n);
  if (nth == self->first_failure->len)
    g_array_set_size (self->first_failure, nth + 1);

  return &g_array_index (self->first_failure, guint32, nth);
}

static void
record_failure (Search *self, const Frame *frame)
{
  Failure failure = { .usage = frame->usage };
  guint32 *first = find_failures (self, frame, &failure.n_hidable);

  failure.next = *first;
  g_array_append_val (self->failures, failure);
  *first = self->failures->len;
  self->n_failed_positions = MAX (self->n_failed_positions, frame->position + 1);
}

/* Whether the current path has used every indeterminate operation that @usage has. */
static gboolean
has_used (Search *self, guint32 usage)
{
  const Usage *usages = &g_array_index (self->usages, Usage, 0);

  for (; !usages[usage].is_current; usage = usages[usage].parent, self->cost++)
    if (self->n_used[usages[usage].class] < usages[usage].count)
      return FALSE;

  return TRUE;
}

static gboolean
has_failed (Search *self, const Frame *frame)
{
  guint32 n_hidable;

  if (frame->position >= self->n_failed_positions)
    return FALSE;
  for (guint32 i = *find_failures (self, frame, &n_hidable); i != 0; self->cost++)
    {
      const Failure *failure = &g_array_index (self->failures, Failure, i - 1);

      if (failure->n_hidable >= n_hidable && has_used (self, failure->usage))
        return TRUE;
      i = failure->next;
    }

  return FALSE;
}

/* Whether indeterminate operations alone have led back to an earlier configuration. */
static gboolean
is_circular (Search *self, const Frame *frame)
{
  const Frame *later = frame;

  for (guint32 i = self->frames->len; i-- > 0; self->cost++)
    {
      const Frame *earlier = &g_array_index (self->frames, Frame, i);

      if (later->n_order - earlier->n_order > (later->usage != earlier->usage))
        return FALSE;
      if (earlier->state == frame->state && earlier->horizon == frame->horizon)
        return TRUE;
      later = earlier;
    }

  return FALSE;
}

/* Whether a collection already has more than the next read returns, and nothing can shrink it. */
static gboolean
has_overshot (Search *self, const Frame *frame)
{
  guint32 read = self->is_reset != NULL ? self->next_read[frame->position] : NONE;

  while (read != NONE && self->is_done[self->responses[read]])
    read = self->next_read[read + 1];
  if (read == NONE || self->n_resets[self->n_invoked[read]] > self->n_resets_done
      || quo_machine_can_grow (self->machine, frame->state, self->steps[self->responses[read]].a))
    return FALSE;
  self->deepest = MAX (self->deepest, read);

  return TRUE;
}

static void
add_move (Search *self, guint32 priority, guint32 move)
{
  guint64 entry = (guint64) priority << 32 | move;

  g_array_append_val (self->moves, entry);
}

static gboolean
needs_state (const QuoMachineStep *step)
{
  return step->code == QUO_STEP_READ || step->code == QUO_STEP_CAS;
}

/* Whether the current state is needed before the one that the due write would produce. */
static gboolean
prefers_hiding (const Search *self, const Frame *frame)
{
  guint32 written = self->steps[self->responses[frame->position]].a;

  for (guint32 i = frame->position + 1; i < MIN (self->n_responses, frame->position + N_LOOKAHEAD);
       i++)
    {
      const QuoMachineStep *step = &self->steps[self->responses[i]];

      if (!self->is_done[self->responses[i]] && needs_state (step)
          && (step->a == written || step->a == frame->state))
        return step->a != written;
    }

  return FALSE;
}

static void
add_due_moves (Search *self, const Frame *frame)
{
  guint32 due = self->responses[frame->position];

  add_move (self, 1, due);
  if (self->steps[due].code == QUO_STEP_WRITE && due < frame->horizon)
    add_move (self, prefers_hiding (self, frame) ? 0 : 2, due | HIDDEN);
}

/* A superset of the states that open operations can observe. */
typedef struct
{
  guint64 bits[N_FILTER_WORDS];
  gboolean has_all;
} Observed;

static guint
bit_of (guint32 state)
{
  return (state * 0x9E3779B1U >> 16) % (64 * N_FILTER_WORDS);
}

static void
observe (Observed *self, const QuoMachineStep *step)
{
  if (needs_state (step))
    self->bits[bit_of (step->a) / 64] |= G_GUINT64_CONSTANT (1) << bit_of (step->a) % 64;
  else if (step->code != QUO_STEP_WRITE)
    self->has_all = TRUE;
}

static gboolean
is_observed (const Observed *self, guint32 state)
{
  return self->has_all || (self->bits[bit_of (state) / 64] >> bit_of (state) % 64 & 1) != 0;
}

static gboolean
is_worth_trying (const Observed *observed, const QuoMachineStep *step, guint32 state)
{
  if (step->code == QUO_STEP_CAS)
    return step->a == state;

  return step->code != QUO_STEP_WRITE || is_observed (observed, step->a);
}

static gboolean
supplies (const QuoMachineStep *step, const QuoMachineStep *due)
{
  return needs_state (due)
         && ((step->code == QUO_STEP_WRITE && step->a == due->a)
             || (step->code == QUO_STEP_CAS && step->b == due->a));
}

/* Lists the first unused indeterminate operation of each class in Search.row. */
static void
list_spares (Search *self, guint32 n_invoked)
{
  g_array_set_size (self->row, 0);
  for (guint i = 0; i < self->spare_classes->len; i++, self->cost++)
    {
      guint32 class = g_array_index (self->spare_classes, guint32, i);
      guint32 at = self->spare_starts[class] + self->n_used[class];

      if (self->spares[self->spare_starts[class]] >= n_invoked)
        break;
      if (at < self->spare_starts[class + 1] && self->spares[at] < n_invoked)
        g_array_append_val (self->row, self->spares[at]);
    }
}

/* An indeterminate operation is only useful if it leads to a state that a determinate one
 * observes, possibly through others. Shorter chains go first. */
static void
add_spare_moves (Search *self, const Frame *frame, Observed *observed)
{
  const QuoMachineStep *due = &self->steps[self->responses[frame->position]];
  guint n_left = self->row->len;

  for (guint32 length = 0, n_before = NONE; n_left > 0 && n_left < n_before; length++)
    {
      const Observed goals = *observed;

      n_before = n_left;
      n_left = 0;
      for (guint k = 0; k < n_before; k++, self->cost++)
        {
          guint32 i = g_array_index (self->row, guint32, k);
          const QuoMachineStep *step = &self->steps[i];

          if ((step->code == QUO_STEP_CAS && !is_observed (&goals, step->b))
              || (step->code == QUO_STEP_WRITE && !is_observed (&goals, step->a)))
            {
              g_array_index (self->row, guint32, n_left++) = i;
              continue;
            }
          observe (observed, step);
          if (self->earliest[self->class_of[i]] == NONE
              && (step->code != QUO_STEP_CAS || step->a == frame->state))
            add_move (self, supplies (step, due) ? step->code == QUO_STEP_WRITE : HIDDEN + length,
                      i);
        }
    }
}

/* The order is: indeterminate suppliers, determinate operations by response, the rest. */
static void
add_other_moves (Search *self, const Frame *frame)
{
  guint32 due = self->responses[frame->position];
  guint32 n_invoked = self->n_invoked[frame->position];
  gboolean is_rest = frame->stage == STAGE_REST;
  Observed observed = { 0 };

  for (guint32 i = self->next[self->n]; i < n_invoked; i = self->next[i], self->cost += 2)
    {
      guint32 *earliest = &self->earliest[self->class_of[i]];

      observe (&observed, &self->steps[i]);
      if (!is_read_only (&self->steps[i])
          && (*earliest == NONE || self->position_of[i] < self->position_of[*earliest]))
        *earliest = i;
    }
  list_spares (self, is_rest ? n_invoked : 0);
  add_spare_moves (self, frame, &observed);
  for (guint32 i = self->next[self->n]; i < n_invoked; i = self->next[i])
    {
      if (self->earliest[self->class_of[i]] != i)
        continue;
      self->earliest[self->class_of[i]] = NONE;
      if (i != due && supplies (&self->steps[i], &self->steps[due]) != is_rest
          && is_worth_trying (&observed, &self->steps[i], frame->state))
        add_move (self, 2 + self->position_of[i], i);
    }
}

static int
compare_moves (gconstpointer a, gconstpointer b)
{
  guint64 x = *(const guint64 *) a;
  guint64 y = *(const guint64 *) b;

  return (x < y) - (x > y);
}

/* Returns: the next untried move of @frame, or NONE. */
static guint32
next_move (Search *self, Frame *frame)
{
  GArray *moves = self->moves;
  guint32 move;

  for (; moves->len == frame->first_move; frame->stage++)
    {
      if (frame->stage == N_STAGES)
        return NONE;
      if (frame->stage == STAGE_DUE)
        add_due_moves (self, frame);
      else
        add_other_moves (self, frame);
      if (moves->len > frame->first_move + 1)
        qsort (&g_array_index (moves, guint64, frame->first_move), moves->len - frame->first_move,
               sizeof (guint64), compare_moves);
    }
  move = (guint32) g_array_index (moves, guint64, moves->len - 1);
  g_array_set_size (moves, moves->len - 1);

  return move;
}

/* Pushes the frame that @move leads to, unless that is known to fail. */
static void
try_move (Search *self, const Frame *parent, guint32 move)
{
  Frame frame = *parent;

  if ((move & HIDDEN) == 0)
    {
      if (!quo_machine_step (self->machine, self->steps, move, parent->state, &frame.state))
        return;
      if (self->steps[move].code == QUO_STEP_WRITE)
        frame.horizon = self->n_invoked[frame.position];
    }
  take (self, &frame, move);
  advance (self, &frame);
  if (frame.position < self->n_responses
      && (is_circular (self, &frame) || has_overshot (self, &frame) || has_failed (self, &frame)))
    undo (self, &frame, parent);
  else
    g_array_append_val (self->frames, frame);
}

static QuoVerdictKind
run (Search *self, QuoBudget *budget)
{
  Frame root = { .state = quo_machine_initial (self->machine) };

  advance (self, &root);
  g_array_append_val (self->frames, root);
  while (TRUE)
    {
      Frame *frame = &g_array_index (self->frames, Frame, self->frames->len - 1);
      guint32 move;

      if (frame->position == self->n_responses)
        return QUO_VERDICT_HOLDS;
      if (!quo_budget_spend (budget, 1 + self->cost / 8 + quo_machine_take_cost (self->machine)))
        return QUO_VERDICT_UNDECIDED;
      self->cost %= 8;
      move = next_move (self, frame);
      if (move != NONE)
        {
          try_move (self, frame, move);
          continue;
        }
      if (self->frames->len == 1)
        return QUO_VERDICT_VIOLATED;
      record_failure (self, frame);
      undo (self, frame, frame - 1);
      g_array_set_size (self->frames, self->frames->len - 1);
    }
}

/* A hidden write goes before the last write that took effect before it was due. */
static void
write_order (const Search *self, const guint32 *operations, GArray *order)
{
  g_autoptr (GArray) hidden = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 at = self->n_order;

  g_array_set_size (order, self->n_order);
  for (guint32 k = self->n_order; k-- > 0;)
    {
      guint32 i = self->order[k] & ~HIDDEN;

      if (i != self->order[k])
        {
          g_array_append_val (hidden, operations[i]);
          continue;
        }
      g_array_index (order, guint32, --at) = operations[i];
      if (self->steps[i].code != QUO_STEP_WRITE || hidden->len == 0)
        continue;
      for (guint j = 0; j < hidden->len; j++)
        g_array_index (order, guint32, --at) = g_array_index (hidden, guint32, j);
      g_array_set_size (hidden, 0);
    }
}

static void
conclude (Search *self,
          QuoHistory *history,
          const guint32 *operations,
          QuoBudget *budget,
          QuoFinding *finding)
{
  QuoVerdictKind kind = run (self, budget);

  finding->n_done = self->deepest;
  finding->reason = QUO_REASON_BUDGET;
  if (kind == QUO_VERDICT_VIOLATED)
    quo_blame_prefix (history, operations, self->n_invoked[self->deepest],
                      quo_history_operations (history)
                        ->end[operations[self->responses[self->deepest]]],
                      finding);
  if (kind == QUO_VERDICT_HOLDS && !self->is_relaxed)
    {
      finding->kind = QUO_VERDICT_HOLDS;
      finding->reason = QUO_REASON_NONE;
      write_order (self, operations, finding->order);
    }
}

void
quo_search_depth_first (QuoHistory *history,
                        const guint32 *operations,
                        guint32 n,
                        QuoBudget *budget,
                        QuoFinding *finding)
{
  g_auto (Search) self;

  search_init (&self, history, operations, n);
  conclude (&self, history, operations, budget, finding);
}

/* Finds the violations of a register that remain even if each indeterminate operation may take
 * effect repeatedly. That search need not consider which of them are used up. It never proves that
 * a history is linearizable. */
void
quo_refute_depth_first (QuoHistory *history,
                        const guint32 *operations,
                        guint32 n,
                        QuoBudget *budget,
                        QuoFinding *finding)
{
  g_auto (Search) self;

  search_init (&self, history, operations, n);
  self.is_relaxed = TRUE;
  finding->reason = QUO_REASON_BUDGET;
  for (guint32 i = 0; i < n; i++)
    if (self.steps[i].code == QUO_STEP_SLOW || self.steps[i].code == QUO_STEP_ADD)
      return;
  if (self.spare_classes->len > 0 && self.is_reset == NULL)
    conclude (&self, history, operations, budget, finding);
}
