/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Computes the age of each read's answer from the history alone.
 *
 * An answer is stale from the moment at which a later write of the key was acknowledged.
 * When several writes of the value began before the read returned, the read gets the benefit of
 * the doubt.
 */

#include "monitor/monitor-private.h"

#include <stdlib.h>

typedef struct
{
  guint32 key;
  guint32 value;
  guint32 call;
  guint32 end;         /* rank; QUO_RANK_NEVER: not acknowledged */
  QuoTime returned_at;
  QuoTime replaced_at; /* the first return among this and the later writes of the key */
} Write;

static int
compare_writes (gconstpointer a,
                gconstpointer b)
{
  const Write *x = a;
  const Write *y = b;

  if (x->key != y->key)
    return x->key < y->key ? -1 : 1;

  return (x->call > y->call) - (x->call < y->call);
}

static int
compare_values (gconstpointer a,
                gconstpointer b)
{
  const Write *x = a;
  const Write *y = b;

  if (x->key != y->key)
    return x->key < y->key ? -1 : 1;
  if (x->value != y->value)
    return x->value < y->value ? -1 : 1;

  /* The write that began last sorts first. */
  return (x->call < y->call) - (x->call > y->call);
}

/* Acknowledged writes, by key and call; writes without an answer are no reason to call
 * an answer old. @with_unknown includes them, sorts by value, and gives each write the last end
 * among it and the earlier writes of its value. */
static GArray *
gather (const QuoOperations *o,
        gboolean             with_unknown)
{
  GArray *writes = g_array_new (FALSE, FALSE, sizeof (Write));

  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_write = o->kind[i] == QUO_OPERATION_WRITE
                          || o->kind[i] == QUO_OPERATION_CAS
                          || o->kind[i] == QUO_OPERATION_REMOVE;
      Write write = {
        o->key[i], o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i],
        o->call[i], o->outcome[i] == QUO_OUTCOME_OK ? o->end[i] : QUO_RANK_NEVER,
        o->returned_at[i], o->returned_at[i]
      };

      if (is_write && (o->outcome[i] == QUO_OUTCOME_OK
                       || (with_unknown && o->outcome[i] == QUO_OUTCOME_UNKNOWN)))
        g_array_append_val (writes, write);
    }
  g_array_sort (writes, with_unknown ? compare_values : compare_writes);
  for (guint i = writes->len; i > 1; i--)
    {
      const Write *next = &g_array_index (writes, Write, i - 1);
      Write *write = &g_array_index (writes, Write, i - 2);

      if (write->key != next->key)
        continue;
      if (!with_unknown)
        write->replaced_at = MIN (write->returned_at, next->replaced_at);
      else if (write->value == next->value)
        write->end = MAX (write->end, next->end);
    }

  return writes;
}

/* Returns the index of the first write that does not sort before @wanted. */
static guint
lower_bound (const GArray *writes,
             const Write  *wanted,
             int         (*compare) (gconstpointer, gconstpointer))
{
  guint low = 0;
  guint high = writes->len;

  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (compare (&g_array_index (writes, Write, middle), wanted) < 0)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

/**
 * quo_monitor_read_ages:
 * @history: what clients saw
 *
 * Complexity: O(n log n).
 *
 * Returns: (transfer full): for each operation, how long a later write had been
 *   acknowledged when it began, ns; 0: the answer was not old; -1: the operation is not
 *   an answered read of a register
 */
QuoTime *
quo_monitor_read_ages (QuoHistory *history)
{
  const QuoOperations *o;
  g_autoptr (GArray) writes = NULL;
  g_autoptr (GArray) values = NULL;
  QuoTime *ages;

  g_return_val_if_fail (history != NULL, NULL);

  o = quo_history_operations (history);
  ages = g_new (QuoTime, MAX (o->n, 1));
  writes = gather (o, FALSE);
  values = gather (o, TRUE);
  for (guint32 i = 0; i < o->n; i++)
    {
      Write read = { o->key[i], o->result[i], o->end[i], QUO_RANK_NEVER, 0, 0 };
      QuoTime age = 0;

      ages[i] = -1;
      if (o->kind[i] != QUO_OPERATION_READ || o->outcome[i] != QUO_OUTCOME_OK
          || o->result[i] == QUO_VALUE_UNKNOWN || (o->result[i] & QUO_VALUE_LIST) != 0
          || quo_history_object (history, o->key[i]) != QUO_OBJECT_REGISTER)
        continue;

      guint at = lower_bound (values, &read, compare_values);
      const Write *seen = at < values->len ? &g_array_index (values, Write, at) : NULL;

      if (seen != NULL && (seen->key != read.key || seen->value != read.value))
        seen = NULL;
      /* A value that nobody had written yet is the initial one. */
      read.call = seen == NULL ? 0 : seen->end == QUO_RANK_NEVER ? seen->end
                                                                 : seen->end + 1;
      at = lower_bound (writes, &read, compare_writes);
      if (at < writes->len && g_array_index (writes, Write, at).key == read.key)
        age = o->called_at[i] - g_array_index (writes, Write, at).replaced_at;
      ages[i] = MAX (0, age);
    }

  return ages;
}

/**
 * quo_monitor_sample_reads:
 * @history: what clients saw
 * @samples: (inout): gets the age of each answered read of a register, as
 *   quo_monitor_read_ages() has it
 */
void
quo_monitor_sample_reads (QuoHistory *history,
                          QuoSamples *samples)
{
  g_autofree QuoTime *ages = NULL;

  g_return_if_fail (history != NULL && samples != NULL);

  ages = quo_monitor_read_ages (history);
  for (guint32 i = 0; i < quo_history_operations (history)->n; i++)
    if (ages[i] >= 0)
      quo_samples_add (samples, (double) ages[i]);
}
