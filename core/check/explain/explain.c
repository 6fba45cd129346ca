/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The fewest operations that still violate a model.
 *
 * An operation is taken out together with those that depend on it: without a write,
 * a read of its value would be wrong for a reason of its own. What is left when
 * nothing more can be taken out is the explanation.
 */

#include "check/explain/explanation-private.h"
#include "check/search/indeterminate.h"

#include "history/classroom/classroom.h"
#include "history/origin.h"

#include <stdlib.h>
#include <string.h>

/* Steps for each of the searches: explaining must not take longer than finding. */
#define N_STEPS 2000000

/* Operations to examine in all. A chain of compare-and-sets cannot be shortened, and trying
 * each of its operations would take quadratic time. */
#define N_EXAMINED_MAX(n) (1000000 + 16 * (guint64) (n))

/* An exercise can have a process for every two operations, and the cost of a search grows with both.
 * Its operations count once more for each so many processes. */
#define N_PROCESSES_LIGHT 32

typedef struct
{
  QuoHistory    *history;
  const guint32 *operations; /* ascending */
  guint32        n;
  gboolean      *keep;       /* of an operation */
  QuoIndex       gone;       /* pairs of key and value that were taken out */
  gboolean       shares_locks; /* a process releases a lock that it did not acquire */
  guint32        first_blind;  /* the earliest call of a dequeue without a result that was taken out */
} Cut;

/* In the place of a value: any change of the key, and any read of it. */
#define ANY_CHANGE (QUO_VALUE_UNKNOWN - 1)
#define ALL_READS  (QUO_VALUE_UNKNOWN - 2)

static gboolean
is_gone (const Cut *self,
         guint32    key,
         guint32    value)
{
  return quo_index_find (&self->gone, quo_pair_hash (key, value)) != QUO_NO_INDEX;
}

static gboolean
shares_locks (const Cut *self)
{
  const QuoOperations *o = quo_history_operations (self->history);
  g_autoptr (GHashTable) held = g_hash_table_new (NULL, NULL);

  if (quo_history_conventions (self->history)->choice[QUO_CONVENTION_LOCK_OWNERS] != QUO_READING_NO)
    return FALSE;
  for (guint32 nth = 0; nth < self->n; nth++)
    {
      guint32 i = self->operations[nth];
      gpointer lock = GUINT_TO_POINTER (quo_pair_hash (o->key[i], o->process[i]));

      if (o->kind[i] == QUO_OPERATION_ACQUIRE)
        g_hash_table_add (held, lock);
      else if (o->kind[i] == QUO_OPERATION_RELEASE && !g_hash_table_remove (held, lock))
        return TRUE;
    }

  return FALSE;
}

static gboolean
is_read_gone (const Cut *self,
              guint32    key,
              QuoValue   value)
{
  const QuoValue *elements;
  guint32 n;

  if (value == QUO_VALUE_UNKNOWN || (value & QUO_VALUE_LIST) == 0)
    return is_gone (self, key, value);

  elements = quo_history_list (self->history, value, &n);
  for (guint32 i = 0; i < n; i++)
    if (is_gone (self, key, elements[i]))
      return TRUE;

  return FALSE;
}

/* What a read of the key depends on: its elements or value, or all changes. */
static gboolean
is_read_orphan (const Cut *self,
                guint32    i)
{
  const QuoOperations *o = quo_history_operations (self->history);
  guint32 key = o->key[i];

  switch (quo_history_object (self->history, key))
    {
    case QUO_OBJECT_COUNTER:
    case QUO_OBJECT_TEXT:
    case QUO_OBJECT_LOCK:
      return is_gone (self, key, ANY_CHANGE);
    case QUO_OBJECT_SET:
      return is_gone (self, key, ALL_READS)
             || is_read_gone (self, key, o->result[i]);
    default:
      return is_read_gone (self, key, o->result[i]);
    }
}

static gboolean
is_transaction_orphan (const Cut *self,
                       guint32    i)
{
  const QuoOperations *o = quo_history_operations (self->history);
  const QuoParts *parts = quo_history_parts (self->history);

  for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
    if (parts->kind[k] == QUO_OPERATION_READ
        && is_read_gone (self, parts->key[k], parts->result[k]))
      return TRUE;

  return FALSE;
}

/* Whether an operation depends on something that was taken out. */
static gboolean
is_orphan (const Cut *self,
           guint32    i)
{
  const QuoOperations *o = quo_history_operations (self->history);
  guint32 key = o->key[i];

  switch ((QuoOperationKind) o->kind[i])
    {
    case QUO_OPERATION_READ:
      return is_read_orphan (self, i);
    case QUO_OPERATION_CAS:
      return is_gone (self, key, o->expected[i]);
    case QUO_OPERATION_DIFFERS:
      return is_gone (self, key, ANY_CHANGE);
    case QUO_OPERATION_ACQUIRE:
    case QUO_OPERATION_RELEASE:
      return is_gone (self, key, self->shares_locks ? ANY_CHANGE : o->process[i]);
    case QUO_OPERATION_TRANSACTION:
      return is_transaction_orphan (self, i);
    default:
      /* A dequeue without a result may have removed any element. */
      if (quo_operation_is (o->kind[i], QUO_CONSUMES))
        return o->result[i] != QUO_VALUE_UNKNOWN
               && (is_gone (self, key, o->result[i])
                   || (is_gone (self, key, QUO_VALUE_UNKNOWN) && o->end[i] > self->first_blind));
      return quo_operation_is (o->kind[i], QUO_INSERTS) && is_gone (self, key, o->argument[i])
             && quo_data_type_is_queue (quo_history_type (self->history, key));
    }
}

static void
note_gone (Cut     *self,
           guint32  key,
           guint32  value)
{
  quo_index_add (&self->gone, quo_pair_hash (key, value));
  quo_index_add (&self->gone, quo_pair_hash (key, ANY_CHANGE));
}

static void
take_out_parts (Cut     *self,
                guint32  i)
{
  const QuoOperations *o = quo_history_operations (self->history);
  const QuoParts *parts = quo_history_parts (self->history);

  for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
    if (parts->kind[k] != QUO_OPERATION_READ)
      note_gone (self, parts->key[k], parts->argument[k]);
}

static void
take_out (Cut     *self,
          guint32  nth)
{
  const QuoOperations *o = quo_history_operations (self->history);
  guint32 i = self->operations[nth];
  gboolean is_set = quo_history_object (self->history, o->key[i])
                    == QUO_OBJECT_SET;
  guint32 value = o->argument[i];

  self->keep[nth] = FALSE;
  switch ((QuoOperationKind) o->kind[i])
    {
    case QUO_OPERATION_READ:
    case QUO_OPERATION_DIFFERS:
      return;
    case QUO_OPERATION_TRANSACTION:
      take_out_parts (self, i);
      return;
    case QUO_OPERATION_REMOVE:
      value = is_set ? ALL_READS : QUO_VALUE_NONE;
      break;
    case QUO_OPERATION_ACQUIRE:
    case QUO_OPERATION_RELEASE:
      value = o->process[i];
      break;
    default:
      if (!quo_operation_is (o->kind[i], QUO_CONSUMES))
        break;
      value = o->result[i];
      if (value == QUO_VALUE_UNKNOWN && o->outcome[i] != QUO_OUTCOME_REFUSED)
        self->first_blind = MIN (self->first_blind, o->call[i]);
      break;
    }
  note_gone (self, o->key[i], value);
}

/* Takes out @from .. @to - 1 and all that depends on them.
 * Returns: what is left. */
static GArray *
cut (Cut     *self,
     guint32  from,
     guint32  to)
{
  const QuoOperations *o = quo_history_operations (self->history);
  GArray *left = g_array_sized_new (FALSE, FALSE, sizeof (guint32), self->n);
  gboolean has_changed = TRUE;

  quo_index_init (&self->gone, to - from);
  self->shares_locks = shares_locks (self);
  self->first_blind = QUO_RANK_NEVER;
  for (guint32 i = 0; i < self->n; i++)
    self->keep[i] = TRUE;
  for (guint32 i = from; i < to; i++)
    take_out (self, i);
  while (has_changed)
    {
      has_changed = FALSE;
      for (guint32 i = 0; i < self->n; i++)
        if (self->keep[i] && is_orphan (self, self->operations[i]))
          {
            take_out (self, i);
            /* Nothing depends on a read. */
            has_changed |= o->kind[self->operations[i]] != QUO_OPERATION_READ;
          }
    }
  for (guint32 i = 0; i < self->n; i++)
    if (self->keep[i])
      g_array_append_val (left, self->operations[i]);
  quo_index_clear (&self->gone);

  return left;
}

/**
 * quo_explain_without:
 * @history: a history
 * @operations: (element-type guint32): some of its operations, ascending
 * @operation: one of them
 *
 * Returns: (transfer full) (element-type guint32): what is left of @operations without
 *   @operation and all that depend on it
 */
GArray *
quo_explain_without (QuoHistory *history,
                     GArray     *operations,
                     guint32     operation)
{
  Cut self = {
    .history = history,
    .operations = (const guint32 *) operations->data,
    .n = operations->len,
  };
  GArray *left;
  guint32 nth = 0;

  while (nth < self.n && self.operations[nth] != operation)
    nth++;
  g_assert (nth < self.n);
  self.keep = g_new (gboolean, self.n);
  left = cut (&self, nth, nth + 1);
  g_free (self.keep);

  return left;
}

static guint32
written_value (const QuoOperations *o,
               guint32              i)
{
  return quo_pair_hash (o->key[i], o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE
                                                                      : o->argument[i]);
}

/* Without the write that it observed, a compare-and-set would be a violation of its own. This adds
 * the writes of each expected value to @core, and the operation that proves that an indeterminate
 * one succeeded. The core of a linearizability violation has them. */
static void
add_sources (QuoHistory *history,
             QuoSearch   search,
             GArray     *core)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *group_of = NULL;
  g_autofree guint32 *starts = NULL;
  g_autofree guint32 *members = NULL;
  g_autofree gboolean *is_added = NULL;
  g_autofree guint32 *observers = NULL;
  g_auto (QuoIndex) values = { 0 };

  if (search == quo_search_linearizable || o->n == 0
      || memchr (o->kind, QUO_OPERATION_CAS, o->n) == NULL)
    return;
  quo_index_init (&values, 0);
  group_of = g_new (guint32, o->n);
  for (guint32 i = 0; i < o->n; i++)
    group_of[i] = quo_replaces_value (o, i) && o->outcome[i] != QUO_OUTCOME_REFUSED
                  ? 1 + quo_index_add (&values, written_value (o, i)) : 0;
  quo_group (group_of, o->n, values.n + 1, &starts, &members);
  is_added = g_new0 (gboolean, values.n + 1);
  observers = quo_find_cas_observers (history);
  for (guint nth = 0; nth < core->len; nth++)
    {
      guint32 i = g_array_index (core, guint32, nth);
      guint32 value = quo_index_find (&values, quo_pair_hash (o->key[i], o->expected[i]));

      if (observers[i] != QUO_NO_OPERATION)
        g_array_append_val (core, observers[i]);
      observers[i] = QUO_NO_OPERATION;
      if (o->kind[i] != QUO_OPERATION_CAS || value == QUO_NO_INDEX || is_added[value + 1])
        continue;
      is_added[value + 1] = TRUE;
      g_array_append_vals (core, members + starts[value + 1],
                           starts[value + 2] - starts[value + 1]);
    }
}

static guint64
count_elements (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  guint64 sum = 0;

  for (guint32 i = 0, n; i < o->n; i++, sum += n)
    quo_elements_of (history, &o->result[i], &n);

  return sum;
}

/* With shared steps, the search counts against @total.
 * Returns: (nullable): operations of @left that violate the model by themselves. */
static GArray *
violating_part (QuoHistory            *history,
                QuoSearch              search,
                const QuoCheckOptions *options,
                const GArray          *left,
                QuoBudget             *total,
                QuoReason             *reason)
{
  g_autoptr (QuoHistory) selected = quo_history_select (
    history, (const guint32 *) left->data, left->len);
  guint64 n_steps = options->shared != NULL ? MIN (N_STEPS, total->n_left / 4) : N_STEPS;
  QuoBudget budget = { n_steps, options->is_cancelled };
  g_auto (QuoFinding) finding;
  GArray *part;

  quo_finding_init (&finding);
  search (selected, options, &budget, &finding);
  if (options->shared != NULL)
    quo_budget_spend (total, n_steps - budget.n_left + count_elements (selected));
  if (finding.kind != QUO_VERDICT_VIOLATED)
    return NULL;

  part = g_array_new (FALSE, FALSE, sizeof (guint32));
  add_sources (selected, search, finding.core);
  g_array_sort (finding.core, quo_compare_numbers);
  for (guint32 i = 0; i < finding.core->len; i++)
    {
      guint32 operation = g_array_index (finding.core, guint32, i);

      if (i == 0 || operation != g_array_index (finding.core, guint32, i - 1))
        g_array_append_val (part, g_array_index (left, guint32, operation));
    }
  *reason = finding.reason;

  return part;
}

/* Unconditional updates alone violate no model. */
static gboolean
has_observation (const QuoOperations *o,
                 const GArray        *operations)
{
  for (guint nth = 0; nth < operations->len; nth++)
    {
      guint8 kind = o->kind[g_array_index (operations, guint32, nth)];

      if (kind == QUO_OPERATION_TRANSACTION
          || quo_operation_is (kind, QUO_HAS_RESULT | QUO_IS_CONDITIONAL))
        return TRUE;
    }

  return FALSE;
}

/* Returns: whether @core got smaller by taking out some of its operations. */
static gboolean
shrink (QuoHistory            *history,
        QuoSearch              search,
        const QuoCheckOptions *options,
        guint32                from,
        guint32                size,
        QuoBudget             *total,
        QuoFinding            *finding)
{
  GArray *core = finding->core;
  Cut self = {
    .history = history,
    .operations = (const guint32 *) core->data,
    .n = core->len,
    .keep = g_new (gboolean, core->len),
  };
  g_autoptr (GArray) left = NULL;
  g_autoptr (GArray) part = NULL;

  left = cut (&self, from, MIN (from + size, core->len));
  g_free (self.keep);
  if (!has_observation (quo_history_operations (history), left))
    return FALSE;

  part = violating_part (history, search, options, left, total, &finding->reason);
  if (part == NULL)
    return FALSE;
  g_array_set_size (core, 0);
  g_array_append_vals (core, part->data, part->len);

  return TRUE;
}

/**
 * quo_explain:
 * @history: a history
 * @search: what found that it violates a model
 * @options: as they were then
 * @finding: (inout): a violation; its core becomes the fewest operations, ascending
 *
 * Operations are taken out by halves, then by quarters, and so on: a violation of
 * k operations among n takes about k log n searches. If that is too many, the core
 * stays larger than necessary.
 */
void
quo_explain (QuoHistory            *history,
             QuoSearch              search,
             const QuoCheckOptions *options,
             QuoFinding            *finding)
{
  GArray *core = finding->core;
  guint32 size = MAX (1, core->len / 2);
  QuoBudget budget = { N_EXAMINED_MAX (core->len), options->is_cancelled };

  if (quo_history_is_classroom (history))
    budget.n_left /= 1 + quo_history_n_processes (history) / N_PROCESSES_LIGHT;
  add_sources (history, search, core);
  g_array_sort (core, quo_compare_numbers);
  for (guint32 i = core->len; i > 1; i--)
    if (g_array_index (core, guint32, i - 1) == g_array_index (core, guint32, i - 2))
      g_array_remove_index (core, i - 1);
  while (TRUE)
    {
      gboolean is_smaller = FALSE;

      /* From the end: what came last is needed least often. */
      for (guint32 from = core->len; from > 0 && core->len > 1;)
        {
          if (!quo_budget_spend (&budget, core->len))
            return;
          from = from > size ? from - size : 0;
          if (shrink (history, search, options, from, size, &budget, finding))
            {
              is_smaller = TRUE;
              from = MIN (from, core->len);
            }
        }
      if (size == 1 && !is_smaller)
        return;
      size = MAX (1, MIN (size, core->len) / 2);
    }
}
