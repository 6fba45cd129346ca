/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A counter read that lies within the bounds of a session guarantee can still break it, because
 * the only updates with that sum may be the wrong ones. This file looks for a witness: a set of
 * observed updates for each read. */

#include "check/search/session-counters.h"

#define MAX_UPDATES 10
#define MAX_SETS    (1U << MAX_UPDATES)

/* Bit k of a set stands for the k-th update of the counter. */
typedef struct
{
  guint32 updates[MAX_UPDATES];
  guint n_updates;
  gint64 sums[MAX_SETS];
} Counter;

static gboolean
is_update (const QuoOperations *o, guint32 i, QuoValue key)
{
  return o->key[i] == key && o->kind[i] != QUO_OPERATION_READ
         && o->outcome[i] != QUO_OUTCOME_REFUSED;
}

static gboolean
is_read (const QuoOperations *o, guint32 i, QuoValue key)
{
  return o->key[i] == key && o->kind[i] == QUO_OPERATION_READ && o->outcome[i] == QUO_OUTCOME_OK
         && o->result[i] != QUO_VALUE_UNKNOWN;
}

/* The bounds suffice if all updates add the same amount and every read is a multiple of it.
 * For read-your-writes, the updates may also differ in their sign. */
static gboolean
bounds_suffice (QuoHistory *history, QuoModel guarantee, QuoValue key)
{
  const QuoOperations *o = quo_history_operations (history);
  gint64 unit = 0;

  for (guint32 i = 0; i < o->n; i++)
    {
      gint64 amount = is_update (o, i, key) ? quo_counter_amount (history, i) : 0;

      if (guarantee == QUO_MODEL_READ_YOUR_WRITES)
        amount = ABS (amount);
      if (amount != 0 && unit != 0 && amount != unit)
        return FALSE;
      if (amount != 0)
        unit = amount;
    }
  for (guint32 i = 0; i < o->n && unit != 0; i++)
    if (is_read (o, i, key) && quo_counter_amount (history, i) % unit != 0)
      return FALSE;
  return TRUE;
}

/* Keeps in @sets those that @read can have observed. Returns whether there is one. */
static gboolean
filter_sets (QuoHistory *history,
             QuoModel guarantee,
             const Counter *counter,
             guint32 read,
             guint8 *sets)
{
  const QuoOperations *o = quo_history_operations (history);
  gint64 sum = quo_counter_amount (history, read);
  guint required = 0, forbidden = 0;
  gboolean found = FALSE;

  for (guint k = 0; k < counter->n_updates; k++)
    {
      guint32 update = counter->updates[k];

      if (o->process[update] == o->process[read] && update > read)
        forbidden |= 1U << k;
      else if (o->process[update] == o->process[read] && o->outcome[update] == QUO_OUTCOME_OK
               && guarantee == QUO_MODEL_READ_YOUR_WRITES)
        required |= 1U << k;
      /* A read may observe any superset of what the previous read observed. */
      for (guint set = 0; set < 1U << counter->n_updates; set++)
        sets[set | 1U << k] |= sets[set];
    }
  for (guint set = 0; set < 1U << counter->n_updates; set++)
    {
      sets[set] = (sets[set] || guarantee == QUO_MODEL_READ_YOUR_WRITES)
                  && counter->sums[set] == sum && (set & required) == required
                  && (set & forbidden) == 0;
      found |= sets[set];
    }
  return found;
}

/* Returns whether read-your-writes or monotonic reads is known to hold for the counter @key,
 * given that every read is within its bounds. */
gboolean
quo_counter_session_has_witness (QuoHistory *history,
                                 QuoModel guarantee,
                                 QuoValue key,
                                 QuoBudget *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GHashTable) sessions = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  Counter counter = { 0 };

  quo_budget_spend (budget, 1 + o->n / 64);
  if (bounds_suffice (history, guarantee, key))
    return TRUE;
  for (guint32 i = 0; i < o->n; i++)
    if (is_update (o, i, key))
      {
        guint n_sets = 1U << counter.n_updates;

        if (counter.n_updates == MAX_UPDATES)
          return FALSE;
        for (guint set = 0; set < n_sets; set++)
          counter.sums[n_sets + set] = counter.sums[set] + quo_counter_amount (history, i);
        counter.updates[counter.n_updates++] = i;
      }
  for (guint32 i = 0; i < o->n; i++)
    if (is_read (o, i, key))
      {
        guint8 *sets = g_hash_table_lookup (sessions, GUINT_TO_POINTER (o->process[i]));

        if (sets == NULL)
          {
            sets = g_malloc0 (MAX_SETS);
            sets[0] = TRUE;
            g_hash_table_insert (sessions, GUINT_TO_POINTER (o->process[i]), sets);
          }
        quo_budget_spend (budget, 1 + (1U << counter.n_updates) / 8);
        if (budget->n_left == 0 || !filter_sets (history, guarantee, &counter, i, sets))
          return FALSE;
      }
  return TRUE;
}
