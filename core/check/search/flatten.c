/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Reads of several keys at once among single operations. Whoever reads x and y from one
 * state might have read x, y, x, y one by one and got the same. So each such transaction
 * is judged as these reads, where only the order within a client counts.
 */

#include "check/check-private.h"

/* An operation of the flat history, in place of operation @i: at the same time. */
static void
add (QuoHistory *flat,
     QuoHistory *history,
     guint32     i,
     QuoCall    *call,
     QuoValue    result,
     GArray     *origins)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoReturn end = { (QuoOperationOutcome) o->outcome[i], result, o->end[i],
                    o->returned_at[i], o->return_event[i] };

  call->process = o->process[i];
  call->rank = o->call[i];
  call->time = o->called_at[i];
  call->event = o->call_event[i];
  quo_history_return (flat, quo_history_call (flat, call), &end);
  g_array_append_val (origins, i);
}

static void
add_reads (QuoHistory *flat,
           QuoHistory *history,
           guint32     i,
           GArray     *origins)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);
  guint32 n = o->n_parts[i] > 1 ? 2 * o->n_parts[i] : o->n_parts[i];

  if (o->outcome[i] != QUO_OUTCOME_OK)
    return;
  for (guint32 k = 0; k < n; k++)
    {
      guint32 part = o->first_part[i] + k % o->n_parts[i];
      QuoCall call = { .kind = QUO_OPERATION_READ, .key = parts->key[part] };

      add (flat, history, i, &call, parts->result[part], origins);
    }
}

/**
 * quo_flatten:
 * @history: a history
 * @ret_origins: (out) (transfer full) (element-type guint32): which operation of @history
 *   each one of the result stands for
 *
 * Returns: (transfer full) (nullable): @history with single reads in the place of
 *   transactions; NULL when it has none, or some that write
 */
QuoHistory *
quo_flatten (QuoHistory  *history,
             GArray     **ret_origins)
{
  const QuoOperations *o = quo_history_operations (history);
  GArray *origins;
  QuoHistory *flat;

  if (quo_history_parts (history)->n == 0
      || quo_history_has_writing_transactions (history))
    return NULL;

  flat = quo_history_new_like (history);
  origins = g_array_new (FALSE, FALSE, sizeof (guint32));
  for (guint32 i = 0; i < o->n; i++)
    {
      QuoCall call = { .kind = (QuoOperationKind) o->kind[i], .key = o->key[i],
                       .argument = o->argument[i], .expected = o->expected[i] };

      if (o->kind[i] == QUO_OPERATION_TRANSACTION)
        add_reads (flat, history, i, origins);
      else
        add (flat, history, i, &call, o->result[i], origins);
    }
  *ret_origins = origins;

  return flat;
}

/* Drops what stands in a list already. Returns: how many are left. */
static guint32
drop_doubles (guint32 *operations,
              guint32  n)
{
  guint32 n_left = 0;

  for (guint32 i = 0; i < n; i++)
    {
      guint32 k = 0;

      while (k < n_left && operations[k] != operations[i])
        k++;
      if (k == n_left)
        operations[n_left++] = operations[i];
    }

  return n_left;
}

/**
 * quo_unflatten:
 * @verdict: (inout): on a history that quo_flatten() made; speaks of the whole one then
 * @origins: (transfer full): what that gave
 */
void
quo_unflatten (QuoVerdict *verdict,
               GArray     *origins)
{
  guint32 n_edges = 0;

  quo_verdict_translate (verdict, (const guint32 *) origins->data);
  g_array_unref (origins);
  /* In an order each transaction stands in one place, or there is none to show. */
  g_clear_pointer (&verdict->order, g_free);
  verdict->n_order = 0;
  verdict->n_operations = drop_doubles (verdict->operations, verdict->n_operations);
  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].from != verdict->edges[i].to)
      verdict->edges[n_edges++] = verdict->edges[i];
  verdict->n_edges = n_edges;
}
