/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A read of a register misses a write if that write began after the one that the read returned had
 * ended. If several writes of the value began before the read ended, the most recent one counts. */

#include "check/search/stale-reads.h"

#include "check/check-private.h"

#include <stdlib.h>

typedef struct
{
  guint32 key;
  guint32 value;
  guint32 call;
  guint32 end;         /* rank; QUO_RANK_NEVER: not acknowledged */
  guint32 replaced;    /* rank: the first return among this and the later writes of the key */
  QuoTime replaced_at;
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
      gboolean is_write = quo_replaces_value (o, i);
      Write write = {
        o->key[i], o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i],
        o->call[i], o->outcome[i] == QUO_OUTCOME_OK ? o->end[i] : QUO_RANK_NEVER,
        o->end[i], o->returned_at[i]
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
        {
          write->replaced = MIN (write->replaced, next->replaced);
          write->replaced_at = MIN (write->replaced_at, next->replaced_at);
        }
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
 * quo_register_read_ages:
 * @history: what clients saw
 *
 * Complexity: O(n log n).
 *
 * Returns: (transfer full): as quo_read_ages(), but only reads of registers have an age
 */
QuoTime *
quo_register_read_ages (QuoHistory *history)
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

      ages[i] = QUO_AGE_NONE;
      if (o->kind[i] != QUO_OPERATION_READ || o->outcome[i] != QUO_OUTCOME_OK
          || o->result[i] == QUO_VALUE_UNKNOWN || (o->result[i] & QUO_VALUE_LIST) != 0
          || quo_history_object (history, o->key[i]) != QUO_OBJECT_REGISTER)
        continue;

      guint at = lower_bound (values, &read, compare_values);
      const Write *seen = at < values->len ? &g_array_index (values, Write, at) : NULL;

      if (seen != NULL && (seen->key != read.key || seen->value != read.value))
        seen = NULL;
      if (seen == NULL && read.value != quo_history_initial (history, read.key)
          && !quo_history_has_hidden_writes (history))
        continue;
      read.call = seen == NULL ? 0 : seen->end == QUO_RANK_NEVER ? seen->end
                                                                 : seen->end + 1;
      at = lower_bound (writes, &read, compare_writes);

      const Write *next = at < writes->len ? &g_array_index (writes, Write, at) : NULL;

      ages[i] = next != NULL && next->key == read.key && next->replaced < o->call[i]
                  ? MAX (QUO_AGE_MIN, o->called_at[i] - next->replaced_at) : QUO_AGE_FRESH;
    }

  return ages;
}

static QuoTime
collection_age (QuoHistory *history,
                guint32     read,
                QuoBudget  *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) missed = quo_missed_changes (history, read, budget);
  QuoTime age = missed->len > 0 ? QUO_AGE_MIN : QUO_AGE_FRESH;

  for (guint k = 0; k < missed->len; k++)
    age = MAX (age, o->called_at[read] - o->returned_at[g_array_index (missed, guint32, k)]);

  return budget->n_left > 0 ? age : QUO_AGE_NONE;
}

/**
 * quo_read_ages:
 * @history: what clients saw
 *
 * Siblings, reads within transactions and, unless the system writes by itself, values that no
 * client wrote have no age. Reads of sets, lists and counters take quadratic time, and have no age
 * once a check's budget is used up. A sum does not say which updates it lacks, so a
 * counter's age is the smallest that explains the result.
 *
 * Returns: (transfer full): for each operation, the time in ns from the acknowledgement of the
 *   oldest change that it missed to its invocation, %QUO_AGE_FRESH or %QUO_AGE_NONE
 */
QuoTime *
quo_read_ages (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoTime *ages = quo_register_read_ages (history);
  QuoBudget budget = { QUO_CHECK_STEPS_MAX, NULL };
  guint32 n = quo_missed_is_defined (history) ? o->n : 0;

  for (guint32 i = 0; i < n && budget.n_left > 0; i++)
    if (o->kind[i] == QUO_OPERATION_READ && o->result[i] != QUO_VALUE_UNKNOWN)
      ages[i] = quo_history_object (history, o->key[i]) == QUO_OBJECT_COUNTER
                  ? quo_count_age (history, i, &budget) : collection_age (history, i, &budget);

  return ages;
}
