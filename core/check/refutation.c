/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Looks for a cycle of forced arrows, or for up to three cases that each have one. */

#include "check/refutation.h"

#include "base/each.h"
#include "check/search/forced-order.h"
#include "history/classroom/classroom.h"

/* A fraction of a second. */
#define N_STEPS_MAX 100000000

const char *const quo_refutation_ids[] = { "cycles", "unwritten-value", "search", NULL };

const QuoModel quo_classroom_models[QUO_N_CLASSROOM_MODELS]
  = { QUO_MODEL_LINEARIZABLE, QUO_MODEL_SEQUENTIAL, QUO_MODEL_CAUSAL_MEMORY, QUO_MODEL_PRAM };

/* Suppositions of which exactly one is true. */
typedef struct
{
  QuoSupposition options[QUO_CASES_MAX];
  guint n;
} CaseSplit;

typedef struct
{
  QuoSupposition suppositions[QUO_CASES_MAX - 1];
  guint n;
} CaseBranch;

typedef struct
{
  QuoOrderRules rules;
  CaseBranch branches[QUO_CASES_MAX];
  guint n; /* 0: there is no argument */
  guint32 cost;
} CaseTree;

typedef struct
{
  QuoHistory *history;
  const GArray *operations; /* guint32 */
  QuoForcedOrder *order;
  GArray *rules;  /* QuoOrderRules: the model is violated if any has no order */
  GArray *splits; /* CaseSplit */
  QuoBudget *budget;
  CaseTree best;
} Refuter;

static guint32
operation_at (const Refuter *self, guint32 position)
{
  return position < self->operations->len ? g_array_index (self->operations, guint32, position)
                                          : QUO_NO_OPERATION;
}

/* The definitions are those of Herlihy and Wing 1990, Lamport 1979, Ahamad and others 1995, Lipton
 * and Sandberg 1988, and Bouajjani and others 2017. */
static void
list_rules (Refuter *self, QuoModel model)
{
  const QuoOperations *o = quo_history_operations (self->history);
  g_autofree gboolean *is_listed = g_new0 (gboolean, quo_history_n_processes (self->history));
  gboolean is_by_process = model == QUO_MODEL_CAUSAL_MEMORY || model == QUO_MODEL_PRAM;
  gboolean is_by_read = model == QUO_MODEL_CAUSAL || model == QUO_MODEL_CAUSAL_CONVERGENCE;
  QuoOrderRules whole = {
    .has_real_time = model == QUO_MODEL_LINEARIZABLE && !quo_history_is_untimed (self->history),
    .process = QUO_EVERY_READ,
    .read = QUO_EVERY_READ,
    .is_causal = model != QUO_MODEL_PRAM,
  };

  for (guint32 i = 0; i < self->operations->len && (is_by_process || is_by_read); i++)
    {
      QuoOrderRules own = whole;

      own.process = o->process[operation_at (self, i)];
      if (o->kind[operation_at (self, i)] != QUO_OPERATION_READ || is_listed[own.process])
        continue;
      own.read = is_by_read ? i : QUO_EVERY_READ;
      is_listed[own.process] = is_by_process;
      g_array_append_val (self->rules, own);
    }
  whole.orders_writes = model == QUO_MODEL_CAUSAL_CONVERGENCE;
  if (!is_by_process && model != QUO_MODEL_CAUSAL)
    g_array_append_val (self->rules, whole);
}

/* A case is the write that a read returned, or the order of two writes of one variable. */
static void
list_splits (Refuter *self)
{
  const QuoOperations *o = quo_history_operations (self->history);

  for (guint32 i = 0; i < self->operations->len; i++)
    {
      guint32 own = operation_at (self, i);
      g_autoptr (GArray) sources = NULL;
      CaseSplit split = { 0 };

      if (o->kind[own] == QUO_OPERATION_READ)
        sources = quo_forced_order_list_sources (self->order, i);
      if (sources != NULL && sources->len > 1 && sources->len <= QUO_CASES_MAX)
        {
          quo_each (const guint32, source, sources)
            split.options[split.n++] = (QuoSupposition){ *source, i };
          g_array_append_val (self->splits, split);
        }
      for (guint32 k = 0; k < i && sources == NULL; k++)
        {
          guint32 other = operation_at (self, k);

          if (o->kind[other] == QUO_OPERATION_WRITE && o->key[other] == o->key[own]
              && o->process[other] != o->process[own])
            g_array_append_val (self->splits, ((CaseSplit){ { { k, i }, { i, k } }, 2 }));
        }
    }
}

/* Adds @branch to @tree if it has a cycle. Returns whether it does. */
static gboolean
close_branch (Refuter *self, CaseTree *tree, CaseBranch branch)
{
  if (!quo_forced_order_derive (self->order, &tree->rules, branch.suppositions, branch.n,
                                self->budget))
    return FALSE;

  guint32 start = quo_forced_order_find_cycle (self->order);

  if (start == QUO_NO_OPERATION)
    return FALSE;
  g_assert (tree->n < QUO_CASES_MAX);
  tree->branches[tree->n++] = branch;
  tree->cost += quo_forced_order_distance (self->order, start, start);
  return TRUE;
}

static void
keep_best (Refuter *self, const CaseTree *tree)
{
  const CaseTree *best = &self->best;

  if (best->n == 0 || tree->n < best->n || (tree->n == best->n && tree->cost < best->cost))
    self->best = *tree;
}

static gboolean
is_same_question (const CaseSplit *split, QuoSupposition known)
{
  for (guint i = 0; i < split->n; i++)
    if (split->options[i].from == known.from && split->options[i].to == known.to)
      return TRUE;
  return FALSE;
}

/* Divides the case @open of @tree into two. */
static void
split_again (Refuter *self, const CaseTree *tree, QuoSupposition open)
{
  quo_each (const CaseSplit, split, self->splits)
    {
      CaseTree deeper = *tree;

      if (split->n == 2 && !is_same_question (split, open)
          && close_branch (self, &deeper, (CaseBranch){ { open, split->options[0] }, 2 })
          && close_branch (self, &deeper, (CaseBranch){ { open, split->options[1] }, 2 }))
        keep_best (self, &deeper);
    }
}

static void
try_split (Refuter *self, const QuoOrderRules *rules, const CaseSplit *split, guint n_cases)
{
  CaseTree tree = { *rules };
  QuoSupposition open = { 0 };

  for (guint i = 0; i < split->n; i++)
    if (!close_branch (self, &tree, (CaseBranch){ { split->options[i] }, 1 }))
      open = split->options[i];
  if (tree.n == split->n)
    keep_best (self, &tree);
  else if (tree.n == 1 && split->n < n_cases)
    split_again (self, &tree, open);
}

static void
find_cases (Refuter *self, guint n_cases)
{
  quo_each (const QuoOrderRules, rules, self->rules)
    {
      CaseTree tree = { *rules };

      if (n_cases == 1 && close_branch (self, &tree, (CaseBranch){ 0 }))
        keep_best (self, &tree);
      quo_each (const CaseSplit, split, self->splits)
        if (split->n <= n_cases)
          try_split (self, rules, split, n_cases);
    }
}

static void
clear_arrow (gpointer data)
{
  QuoProofArrow *arrow = data;

  g_array_unref (arrow->premise);
  g_free (arrow->sentence);
  g_free (arrow->label);
}

static void
clear_case (gpointer data)
{
  QuoProofCase *self = data;

  g_array_unref (self->conditions);
  g_array_unref (self->arrows);
  g_free (self->heading);
  g_free (self->cycle);
}

/* Returns the index of the arrow in @arrows, to which it is added if it is new. */
static guint
find_arrow (const Refuter *self, GArray *arrows, guint32 from, guint32 to)
{
  const QuoForcedArrow *forced = quo_forced_order_arrow (self->order, from, to);
  gboolean has_read
    = forced->kind == QUO_EDGE_WR || (forced->kind > QUO_EDGE_WR && !forced->is_supposed);
  QuoProofArrow arrow = { operation_at (self, from), operation_at (self, to), forced->kind,
                          forced->is_supposed,       QUO_NO_OPERATION,        QUO_NO_OPERATION };

  for (guint i = 0; i < arrows->len; i++)
    if (g_array_index (arrows, QuoProofArrow, i).from == arrow.from
        && g_array_index (arrows, QuoProofArrow, i).to == arrow.to)
      return i;
  if (has_read)
    {
      arrow.read = operation_at (self, forced->read);
      arrow.source = operation_at (self, quo_forced_order_source (self->order, forced->read));
    }
  arrow.premise = g_array_new (FALSE, FALSE, sizeof (guint));
  g_array_append_val (arrows, arrow);
  return arrows->len - 1;
}

/* Adds the cheapest path to @arrows, and their indices to @path. It is a cycle if @to is @from. */
static void
add_path (const Refuter *self, GArray *arrows, guint32 from, guint32 to, GArray *path)
{
  gboolean is_premise = from != to;

  do
    {
      guint32 next = quo_forced_order_next (self->order, from, to, is_premise);
      guint index = find_arrow (self, arrows, from, next);

      g_array_append_val (path, index);
      from = next;
    }
  while (from != to);
}

static guint32
position_of (const Refuter *self, guint32 operation)
{
  guint32 position = 0;

  while (operation_at (self, position) != operation)
    position++;
  return position;
}

static QuoProofCase
build_case (const Refuter *self, const CaseBranch *branch)
{
  QuoProofCase built = { .conditions = g_array_new (FALSE, FALSE, sizeof (QuoProofCondition)),
                         .arrows = g_array_new (FALSE, FALSE, sizeof (QuoProofArrow)) };
  g_autoptr (GArray) cycle = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoBudget unlimited = { G_MAXUINT64 };

  g_array_set_clear_func (built.arrows, clear_arrow);
  for (guint i = 0; i < branch->n; i++)
    g_array_append_val (built.conditions,
                        ((QuoProofCondition){ operation_at (self, branch->suppositions[i].from),
                                              operation_at (self, branch->suppositions[i].to) }));
  quo_forced_order_derive (self->order, &self->best.rules, branch->suppositions, branch->n,
                           &unlimited);

  guint32 start = quo_forced_order_find_cycle (self->order);

  add_path (self, built.arrows, start, start, cycle);
  built.n_cycle = cycle->len;
  for (guint i = 0; i < built.arrows->len; i++)
    {
      QuoProofArrow arrow = g_array_index (built.arrows, QuoProofArrow, i);
      gboolean is_ww = arrow.kind == QUO_EDGE_WW;

      if (arrow.kind > QUO_EDGE_WR && arrow.source != QUO_NO_OPERATION)
        add_path (self, built.arrows, position_of (self, is_ww ? arrow.from : arrow.source),
                  position_of (self, is_ww ? arrow.read : arrow.to), arrow.premise);
    }
  return built;
}

/* Adds an argument of at most @n_cases about @operations to @result, if there is one. */
static void
refute (QuoHistory *history,
        QuoModel model,
        const GArray *operations,
        guint n_cases,
        QuoBudget *budget,
        QuoRefutation *result)
{
  g_autoptr (QuoForcedOrder) order
    = quo_forced_order_new (history, (gconstpointer) operations->data, operations->len);
  g_autoptr (GArray) rules = g_array_new (FALSE, FALSE, sizeof (QuoOrderRules));
  g_autoptr (GArray) splits = g_array_new (FALSE, FALSE, sizeof (CaseSplit));
  Refuter self = { history, operations, order, rules, splits, budget };

  list_rules (&self, model);
  if (n_cases > 1)
    list_splits (&self);
  find_cases (&self, n_cases);
  for (guint i = 0; i < self.best.n; i++)
    {
      QuoProofCase built = build_case (&self, &self.best.branches[i]);

      g_array_append_val (result->cases, built);
      result->observer = self.best.rules.process;
      result->kind = QUO_REFUTED_BY_CYCLES;
    }
}

static gboolean
is_source (const QuoOperations *o, guint32 write, guint32 read)
{
  return o->kind[write] == QUO_OPERATION_WRITE && o->kind[read] == QUO_OPERATION_READ
         && o->key[write] == o->key[read] && o->argument[write] == o->result[read];
}

/* Returns the operations of @verdict, with every write that one of its reads may have returned. */
static GArray *
list_violating (QuoHistory *history, const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);
  GArray *operations = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = 0; k < verdict->n_operations; k++)
      if (verdict->operations[k] == i || is_source (o, i, verdict->operations[k]))
        {
          g_array_append_val (operations, i);
          break;
        }
  return operations;
}

/* Returns a read of @verdict whose value is neither written nor initial, or QUO_NO_OPERATION. */
static guint32
find_unwritten (QuoHistory *history, const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 k = 0; k < verdict->n_operations; k++)
    {
      guint32 read = verdict->operations[k];
      gboolean is_possible = o->kind[read] != QUO_OPERATION_READ
                             || o->result[read] == quo_history_initial (history, o->key[read]);

      for (guint32 i = 0; i < o->n && !is_possible; i++)
        is_possible = is_source (o, i, read);
      if (!is_possible)
        return read;
    }
  return QUO_NO_OPERATION;
}

/**
 * quo_refutation_new:
 * @verdict: a violation
 * @is_cancelled: (nullable): ends the search early
 *
 * Fewer cases are better, and then an argument about the operations of @verdict.
 *
 * Returns: (transfer full) (nullable): the reason; %NULL unless @history is in classroom notation,
 *   the model is PRAM, causal or stronger, and the violation has at most 128 operations
 */
QuoRefutation *
quo_refutation_new (QuoHistory *history,
                    const QuoVerdict *verdict,
                    const volatile gint *is_cancelled)
{
  g_return_val_if_fail (verdict->kind == QUO_VERDICT_VIOLATED, NULL);

  if (!quo_classroom_is_plain (history) || verdict->model > QUO_MODEL_PRAM
      || verdict->n_operations == 0 || verdict->n_operations > QUO_FORCED_OPERATIONS_MAX)
    return NULL;

  g_autoptr (GArray) violating = list_violating (history, verdict);
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 unwritten = find_unwritten (history, verdict);
  QuoBudget budget = { N_STEPS_MAX, is_cancelled };

  if (violating->len > QUO_FORCED_OPERATIONS_MAX)
    return NULL;
  for (guint32 i = 0; i < quo_history_operations (history)->n; i++)
    g_array_append_val (all, i);

  QuoRefutation *self = g_new0 (QuoRefutation, 1);
  gboolean has_others = all->len > violating->len && all->len <= QUO_FORCED_OPERATIONS_MAX;

  self->kind = unwritten != QUO_NO_OPERATION ? QUO_REFUTED_BY_VALUE : QUO_REFUTED_BY_SEARCH;
  self->observer = G_MAXUINT32;
  self->cases = g_array_new (FALSE, FALSE, sizeof (QuoProofCase));
  g_array_set_clear_func (self->cases, clear_case);
  for (guint n = 1; n <= QUO_CASES_MAX && self->kind == QUO_REFUTED_BY_SEARCH; n++)
    {
      /* The whole history must leave steps for more cases about the smaller part. */
      QuoBudget share = { N_STEPS_MAX / 2, is_cancelled };

      refute (history, verdict->model, violating, n, &budget, self);
      if (self->kind == QUO_REFUTED_BY_SEARCH && has_others)
        refute (history, verdict->model, all, n, &share, self);
    }
  quo_refutation_describe (self, history, unwritten);
  return self;
}

/**
 * quo_refutation_free:
 * @self: (transfer full): a refutation
 */
void
quo_refutation_free (QuoRefutation *self)
{
  g_array_unref (self->cases);
  g_free (self->conclusion);
  g_free (self);
}
