/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Sequential consistency. To decide it is hard in general (Gibbons and Korach 1997),
 * so the quick ways come first: a linearizable history is sequential; one whose
 * results demand a cycle is not. What is left is searched, with a budget.
 */

#include "check/search/happens-before.h"

#include <string.h>

static gboolean
has_kind (QuoHistory          *history,
          QuoOperationKind     kind,
          QuoOperationOutcome  outcome)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] == kind && o->outcome[i] == outcome)
      return TRUE;

  return FALSE;
}

/* Reads of one transaction, judged one by one, have its time in common: then an order in
 * real time says nothing of that in their process. */
static gboolean
is_one_at_a_time (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *end = g_new0 (guint32, quo_history_n_processes (history) + 1);

  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->call[i] < end[o->process[i]])
        return FALSE;
      if (o->end[i] != QUO_RANK_NEVER)
        end[o->process[i]] = o->end[i];
    }

  return TRUE;
}

/**
 * quo_search_sequential:
 * @history: a history
 * @options: not used
 * @budget: what is left of it
 * @finding: whether one order of all operations keeps that of each process and
 *   explains every result
 */
void
quo_search_sequential (QuoHistory            *history,
                       const QuoCheckOptions *options,
                       QuoBudget             *budget,
                       QuoFinding            *finding)
{
  g_auto (QuoFinding) linearizable;
  g_auto (QuoReadsFrom) reads;
  g_auto (QuoHappensBefore) order = { 0 };
  static const QuoSearch causal[] = { quo_search_causal_convergence };
  QuoBudget some = { budget->n_left / 4, budget->is_cancelled };

  memset (&reads, 0, sizeof reads);
  quo_finding_init (&linearizable);
  if (is_one_at_a_time (history))
    quo_search_linearizable (history, options, &some, &linearizable);
  if (linearizable.kind == QUO_VERDICT_HOLDS)
    {
      finding->kind = QUO_VERDICT_HOLDS;
      g_array_append_vals (finding->order, linearizable.order->data,
                           linearizable.order->len);
      return;
    }
  if (has_kind (history, QUO_OPERATION_TRANSACTION, QUO_OUTCOME_OK))
    {
      finding->reason = QUO_REASON_NOT_DEFINED;
      return;
    }

  if (!quo_reads_from_init (&reads, history, finding))
    {
      if (finding->kind == QUO_VERDICT_UNDECIDED)
        quo_interleave_objects (history, QUO_ALL_SESSIONS, budget, finding);
      return;
    }
  if (quo_search_weaker (causal, 1, history, options, budget, finding))
    return;
  if (!quo_happens_before_init (&order, &reads))
    {
      finding->reason = QUO_REASON_BUDGET;
      return;
    }
  if (!quo_happens_before_settle (&order, history, budget, finding))
    return;
  /* No single write explains what a failed compare-and-set found. */
  if (has_kind (history, QUO_OPERATION_DIFFERS, QUO_OUTCOME_OK))
    quo_interleave_objects (history, QUO_ALL_SESSIONS, budget, finding);
  else
    quo_interleave_registers (&reads, &order, budget, finding);
}
