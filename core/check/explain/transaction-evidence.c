/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the transactions that a cycle with an assumed write order needs as evidence. */

#include "check/explain/explanation-private.h"

/* A longer list would not be read. */
#define N_EVIDENCE_MAX 20

/* Copying and indexing a transaction takes about as long as this many search steps. */
#define COST_TRANSACTION 8

static gboolean
is_written (QuoHistory *history, const QuoIndex *written, QuoTransactionStep read)
{
  const QuoValue *values = &read.value;
  guint32 n = 1;

  if (read.value == QUO_VALUE_UNKNOWN || read.value == quo_history_initial (history, read.key))
    return TRUE;
  if (quo_history_object (history, read.key) == QUO_OBJECT_LIST
      && (read.value & QUO_VALUE_LIST) != 0)
    values = quo_history_list (history, read.value, &n);
  for (guint32 i = 0; i < n; i++)
    if (quo_index_find (written, quo_pair_hash (read.key, values[i])) == QUO_NO_INDEX)
      return FALSE;

  return TRUE;
}

/* A read must not become invalid merely because its writer was left out. */
static void
forget_foreign_reads (QuoHistory *part)
{
  const QuoOperations *o = quo_history_operations (part);
  g_auto (QuoIndex) written;

  quo_index_init (&written, o->n);
  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = 0; k < o->n_parts[i]; k++)
      {
        QuoTransactionStep step = quo_step_at (part, i, k);

        if (step.kind != QUO_OPERATION_READ)
          quo_index_add (&written, quo_pair_hash (step.key, step.value));
      }
  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = 0; k < o->n_parts[i]; k++)
      {
        QuoTransactionStep step = quo_step_at (part, i, k);

        if (step.kind == QUO_OPERATION_READ && !is_written (part, &written, step))
          quo_history_set_part_result (part, o->first_part[i] + k, QUO_VALUE_UNKNOWN);
      }
}

/* Whether the transactions of @cycle and @others violate @level on their own. */
static gboolean
violates (QuoHistory *history,
          QuoIsolation level,
          const GArray *cycle,
          GArray *others,
          QuoBudget *budget)
{
  g_autoptr (GArray) all = g_array_copy (others);
  g_autoptr (QuoHistory) part = NULL;
  g_auto (QuoFinding) finding;

  quo_finding_init (&finding);
  g_array_sort (g_array_append_vals (all, cycle->data, cycle->len), quo_compare_numbers);
  if (!quo_budget_spend (budget, (guint64) all->len * COST_TRANSACTION))
    return FALSE;
  part = quo_history_select (history, (gconstpointer) all->data, all->len);
  forget_foreign_reads (part);
  quo_search_level (part, level, budget, &finding);

  return finding.kind == QUO_VERDICT_VIOLATED;
}

/* Appends transactions to @cycle, so that together they violate @level in every write order.
 * Appends none if the budget does not suffice to find a short list. */
void
quo_add_evidence (QuoHistory *history, QuoIsolation level, QuoBudget *budget, GArray *cycle)
{
  g_autoptr (QuoHistory) copy = quo_copy_as_transactions (history);
  g_autoptr (GArray) others = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 n = quo_history_operations (history)->n;
  g_auto (QuoIndex) on_cycle;
  g_auto (QuoTransactions) transactions;

  quo_index_init (&on_cycle, cycle->len);
  quo_transactions_init (&transactions, level, history);
  /* Without one of two equal writes, an ambiguous read would pass for evidence. */
  if (transactions.by_value != NULL)
    return;
  for (guint i = 0; i < cycle->len; i++)
    quo_index_add (&on_cycle, g_array_index (cycle, guint32, i));
  for (guint32 i = 0; i < n; i++)
    if (quo_index_find (&on_cycle, i) == QUO_NO_INDEX)
      g_array_append_val (others, i);

  for (guint size = others->len; size > 0; size = size > 1 ? (size + 1) / 2 : 0)
    for (guint first = 0; first < others->len && budget->n_left > 0;)
      {
        g_autoptr (GArray) rest
          = g_array_remove_range (g_array_copy (others), first, MIN (size, others->len - first));

        if (violates (copy, level, cycle, rest, budget))
          g_array_remove_range (others, first, others->len - rest->len);
        else
          first += size;
      }
  if (others->len <= N_EVIDENCE_MAX)
    g_array_append_vals (cycle, others->data, others->len);
}
