/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Linearizability of a queue into which no value is put twice, in the time that sorting
 * takes: it is violated when one of a few patterns is there (Henzinger, Sezgin and
 * Vafeiadis, Aspect-oriented linearizability proofs, 2013). No order is found that way,
 * so this is for histories that are too much for a search.
 */

#include "check/check-private.h"

#include <stdlib.h>

typedef struct
{
  guint32 enqueue;  /* operations; QUO_NO_OPERATION for none */
  guint32 dequeue;
  gint64  in;       /* from this rank on the value is surely in the queue */
  gint64  out;      /* up to this one */
} Element;

static void
refuse (QuoFinding    *finding,
        QuoReason      reason,
        const guint32 *operations,
        guint          n)
{
  quo_finding_violate (finding, reason);
  for (guint i = 0; i < n; i++)
    if (operations[i] != QUO_NO_OPERATION)
      g_array_append_val (finding->core, operations[i]);
}

#define REFUSE(finding, reason, ...) \
  refuse (finding, reason, (const guint32[]) { __VA_ARGS__ }, \
          G_N_ELEMENTS (((const guint32[]) { __VA_ARGS__ })))

/* Returns: FALSE when these operations are not for this way. */
static gboolean
gather (const QuoOperations *o,
        const guint32       *operations,
        guint32              n,
        gboolean             is_unordered,
        QuoIndex            *values,
        Element             *elements,
        QuoFinding          *finding)
{
  for (guint32 i = 0; i < n; i++)
    {
      guint32 operation = operations[i];
      guint32 n_values = values->n;
      guint32 value;

      if (quo_operation_is (o->kind[operation], QUO_CONSUMES)
          && (o->outcome[operation] == QUO_OUTCOME_OK || is_unordered))
        continue;
      if (!quo_operation_is (o->kind[operation], QUO_INSERTS))
        return FALSE;
      value = quo_index_add (values, o->argument[operation]);
      if (value < n_values)
        return FALSE;
      elements[value] = (Element) { operation, QUO_NO_OPERATION, o->end[operation],
                                    G_MAXINT64 };
    }

  finding->kind = QUO_VERDICT_HOLDS;
  for (guint32 i = 0; i < n && finding->kind == QUO_VERDICT_HOLDS; i++)
    {
      guint32 operation = operations[i];
      guint32 value;
      Element *element;

      if (!quo_operation_is (o->kind[operation], QUO_CONSUMES)
          || o->result[operation] == QUO_VALUE_NONE || o->outcome[operation] != QUO_OUTCOME_OK)
        continue;
      value = quo_index_find (values, o->result[operation]);
      element = value != QUO_NO_INDEX ? &elements[value] : NULL;
      if (element == NULL)
        REFUSE (finding, QUO_REASON_THIN_AIR, operation);
      else if (element->dequeue != QUO_NO_OPERATION)
        REFUSE (finding, QUO_REASON_NO_ORDER, element->enqueue, element->dequeue,
                operation);
      else if (o->end[operation] < o->call[element->enqueue])
        REFUSE (finding, QUO_REASON_FUTURE_READ, element->enqueue, operation);
      if (finding->kind != QUO_VERDICT_HOLDS)
        return TRUE;
      element->dequeue = operation;
      element->out = o->call[operation];
      element->in = MIN (element->in, (gint64) o->end[operation]);
    }

  return TRUE;
}

static int
compare_in (gconstpointer a,
            gconstpointer b)
{
  gint64 x = ((const Element *) a)->in;
  gint64 y = ((const Element *) b)->in;

  return (x > y) - (x < y);
}

/* Whoever was surely put in first must not come out surely last, or never. */
static void
judge_order (const QuoOperations *o,
             const Element       *elements,
             guint32              n,
             QuoFinding          *finding)
{
  g_autofree Element *by_call = g_new (Element, MAX (1, n));
  const Element *last = NULL;
  guint32 next = 0;

  /* The same elements by the calls of their enqueues. */
  for (guint32 i = 0; i < n; i++)
    {
      by_call[i] = elements[i];
      by_call[i].in = o->call[elements[i].enqueue];
    }
  qsort (by_call, n, sizeof *by_call, compare_in);
  for (guint32 i = 0; i < n; i++)
    {
      const Element *element = &by_call[i];

      for (; next < n && elements[next].in < element->in; next++)
        if (last == NULL || elements[next].out > last->out)
          last = &elements[next];
      if (last == NULL || element->dequeue == QUO_NO_OPERATION
          || o->end[element->dequeue] >= last->out)
        continue;
      REFUSE (finding, QUO_REASON_NO_ORDER, last->enqueue, last->dequeue,
              element->enqueue, element->dequeue);
      return;
    }
}

/* A queue was found empty: there must be a moment within that operation at which
 * nothing was surely in it. */
static void
judge_empty (const QuoOperations *o,
             guint32              operation,
             const Element       *elements,
             guint32              n,
             QuoFinding          *finding)
{
  gint64 covered = o->call[operation];
  gsize first = finding->core->len;

  for (guint32 i = 0; i < n && covered < o->end[operation]; i++)
    {
      if (elements[i].in > covered)
        break;
      if (elements[i].out <= covered)
        continue;
      covered = elements[i].out;
      g_array_append_val (finding->core, elements[i].enqueue);
      if (elements[i].dequeue != QUO_NO_OPERATION)
        g_array_append_val (finding->core, elements[i].dequeue);
    }
  if (covered >= o->end[operation])
    REFUSE (finding, QUO_REASON_LOST_WRITE, operation);
  else
    g_array_set_size (finding->core, (guint) first);
}

/* Blames the first dequeue to return that wrongly found the queue empty. Returns the rank of that
 * return, or QUO_RANK_NEVER. */
static guint32
judge_all_empty (const QuoOperations *o,
                 const guint32       *operations,
                 guint32              n,
                 const Element       *elements,
                 guint32              n_elements,
                 QuoFinding          *finding)
{
  guint32 rank = QUO_RANK_NEVER;

  for (guint32 i = 0, first = 0; i < n; i++)
    {
      guint32 operation = operations[i];
      guint n_blamed = finding->core->len;

      if (!quo_operation_is (o->kind[operation], QUO_CONSUMES)
          || o->result[operation] != QUO_VALUE_NONE || o->end[operation] >= rank)
        continue;
      while (first < n_elements && elements[first].out <= o->call[operation])
        first++;
      judge_empty (o, operation, elements + first, n_elements - first, finding);
      if (finding->core->len == n_blamed)
        continue;
      g_array_remove_range (finding->core, 0, n_blamed);
      rank = o->end[operation];
    }

  return rank;
}

static gboolean
is_blind (const QuoOperations *o,
          guint32              i)
{
  return quo_operation_is (o->kind[i], QUO_CONSUMES) && o->outcome[i] == QUO_OUTCOME_UNKNOWN;
}

/* The indeterminate dequeues of an unordered queue can take only what no other dequeue returned.
 * If the earliest takes the oldest, the queue is empty whenever it can be. Returns whether there
 * are any. */
static gboolean
assign_blind (const QuoOperations *o,
              const guint32       *operations,
              guint32              n,
              Element             *elements,
              guint32              n_elements)
{
  gboolean has_blind = FALSE;

  for (guint32 i = 0, next = 0; i < n; i++)
    if (is_blind (o, operations[i]))
      {
        has_blind = TRUE;
        while (next < n_elements && elements[next].dequeue != QUO_NO_OPERATION)
          next++;
        if (next < n_elements)
          elements[next++].out = o->call[operations[i]];
      }

  return has_blind;
}

/* Completes a violation that ends at @rank with the counts that it rests on: the indeterminate
 * dequeues, and the elements that only they can have taken. */
static void
blame_blind (const QuoOperations *o,
             const guint32       *operations,
             guint32              n,
             const Element       *elements,
             guint32              n_elements,
             guint32              rank,
             QuoFinding          *finding)
{
  g_auto (QuoIndex) core;

  quo_index_init (&core, 16);
  for (guint i = 0; i < finding->core->len; i++)
    quo_index_add (&core, g_array_index (finding->core, guint32, i));
  for (guint32 i = 0; i < n_elements && elements[i].in < rank; i++)
    if (elements[i].dequeue == QUO_NO_OPERATION
        && quo_index_find (&core, elements[i].enqueue) == QUO_NO_INDEX)
      g_array_append_val (finding->core, elements[i].enqueue);
  for (guint32 i = 0; i < n && o->call[operations[i]] < rank; i++)
    if (is_blind (o, operations[i]))
      g_array_append_val (finding->core, operations[i]);
}

/**
 * quo_search_queue:
 * @history: a history
 * @operations: (array length=n): operations on one queue, by the order of calls
 * @n: how many
 * @finding: whether they are linearizable, without an order
 *
 * Complexity: O(n log n), and at most O(n) more for each time that the queue was empty.
 *
 * Returns: FALSE when a value was put in twice, or it is not known what was taken out
 *   of a FIFO queue: then @finding is untouched
 */
gboolean
quo_search_queue (QuoHistory    *history,
                  const guint32 *operations,
                  guint32        n,
                  QuoFinding    *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree Element *elements = g_new0 (Element, MAX (1, n));
  g_auto (QuoIndex) values = { 0 };
  gboolean is_unordered = quo_history_type (history, o->key[operations[0]])->is_unordered;
  guint32 rank = QUO_RANK_NEVER;
  gboolean has_blind;
  guint32 n_elements = 0;

  quo_index_init (&values, n / 2);
  if (!gather (o, operations, n, is_unordered, &values, elements, finding))
    return FALSE;

  /* What nobody knows to have been put in, and nobody took out, is not there. */
  for (guint32 i = 0; i < values.n; i++)
    if (elements[i].dequeue != QUO_NO_OPERATION
        || o->outcome[elements[i].enqueue] == QUO_OUTCOME_OK)
      elements[n_elements++] = elements[i];
  qsort (elements, n_elements, sizeof *elements, compare_in);
  has_blind = assign_blind (o, operations, n, elements, n_elements);
  if (finding->kind == QUO_VERDICT_HOLDS && !is_unordered)
    judge_order (o, elements, n_elements, finding);
  if (finding->kind == QUO_VERDICT_HOLDS)
    rank = judge_all_empty (o, operations, n, elements, n_elements, finding);
  if (rank != QUO_RANK_NEVER && has_blind)
    blame_blind (o, operations, n, elements, n_elements, rank, finding);

  return TRUE;
}
