/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* PRAM: each process sees the writes of any other one in the order of their making. */

#include "check/search/happens-before.h"
#include "check/search/indeterminate.h"

/* PRAM by its definition (Lipton and Sandberg 1988). One order of writes leaves one
 * value, so the model says nothing about reads of siblings. */
static void
search_pram_objects (QuoHistory *history,
                     QuoBudget  *budget,
                     QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);

  finding->reason = QUO_REASON_NOT_DEFINED;
  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] == QUO_OPERATION_TRANSACTION
        || (o->result[i] != QUO_VALUE_UNKNOWN && (o->result[i] & QUO_VALUE_LIST) != 0
            && quo_history_object (history, o->key[i]) == QUO_OBJECT_REGISTER))
      return;

  for (guint32 i = 0; i < quo_history_n_processes (history); i++)
    {
      finding->kind = QUO_VERDICT_UNDECIDED;
      finding->reason = QUO_REASON_BUDGET;
      if (quo_budget_spend (budget, o->n))
        quo_interleave_objects (history, i, budget, finding);
      g_array_set_size (finding->order, 0);
      if (finding->kind != QUO_VERDICT_HOLDS)
        return;
    }
}

/* Each process has its own order, but an indeterminate compare-and-set has only one outcome.
 * So the model is known to hold only if it holds without those that need not have succeeded. */
static void
confirm_outcomes (QuoHistory *history,
                  QuoBudget  *budget,
                  QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *observers = quo_find_cas_observers (history);
  g_autoptr (GArray) kept = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (QuoHistory) rest = NULL;

  for (guint32 i = 0; i < o->n; i++)
    if (!quo_is_indeterminate_cas (o, i) || observers[i] != QUO_NO_OPERATION)
      g_array_append_val (kept, i);
  if (kept->len == o->n)
    return;
  rest = quo_history_select (history, (const guint32 *) kept->data, kept->len);
  search_pram_objects (rest, budget, finding);
  if (finding->kind != QUO_VERDICT_VIOLATED)
    return;
  g_array_set_size (finding->core, 0);
  finding->kind = QUO_VERDICT_UNDECIDED;
  finding->reason = QUO_REASON_AMBIGUOUS;
}

/* Registers with unique values need no search, and neither does a history that breaks
 * one of the session guarantees that PRAM implies. */
void
quo_search_pram (QuoHistory            *history,
                 const QuoCheckOptions *options,
                 QuoBudget             *budget,
                 QuoFinding            *finding)
{
  static const QuoSearch guarantees[] = {
    quo_search_read_your_writes, quo_search_monotonic_reads,
    quo_search_monotonic_writes
  };

  if (quo_search_weaker (guarantees, G_N_ELEMENTS (guarantees), history, options, budget,
                         finding))
    return;
  quo_search_pram_registers (history, options, budget, finding);
  if (finding->kind != QUO_VERDICT_UNDECIDED || finding->reason == QUO_REASON_BUDGET)
    return;
  search_pram_objects (history, budget, finding);
  if (finding->kind == QUO_VERDICT_HOLDS)
    confirm_outcomes (history, budget, finding);
}
