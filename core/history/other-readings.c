/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Makes copies of a history in which the results that rest on an assumption mean something else. */

#include "base/map.h"
#include "history/history-private.h"
#include "history/origin.h"

/**
 * quo_history_first_resting_on:
 *
 * Returns: the first operation whose meaning rests on @assumed, or %QUO_NO_OPERATION
 */
guint32
quo_history_first_resting_on (QuoHistory *self, QuoAssumed assumed)
{
  for (guint32 i = 0; self->lists->origins != NULL && i < self->operations.n; i++)
    if (quo_history_rests_on (self, i, assumed))
      return i;

  return QUO_NO_OPERATION;
}

static QuoHistory *
select_all (QuoHistory *self)
{
  guint32 n = self->operations.n;
  g_autofree guint32 *all = g_new (guint32, n);

  for (guint32 i = 0; i < n; i++)
    all[i] = i;

  return quo_history_select (self, all, n);
}

static void
set_result (QuoHistory *self, guint32 operation, QuoValue result)
{
  ((QuoValue *) self->operations.result)[operation] = result;
}

static void
reinterpret_operation (QuoHistory *self, guint32 i, QuoAssumed assumed)
{
  QuoOperations *o = &self->operations;
  gboolean was_ignored = assumed == QUO_ASSUMED_NIL_READS && o->result[i] == QUO_VALUE_UNKNOWN;

  set_result (self, i, was_ignored ? QUO_VALUE_NONE : QUO_VALUE_UNKNOWN);
  if (assumed == QUO_ASSUMED_FAILED_CAS)
    ((guint8 *) o->outcome)[i] = QUO_OUTCOME_REFUSED;
  if (assumed == QUO_ASSUMED_WHOLE_LINE)
    {
      ((guint8 *) o->outcome)[i] = QUO_OUTCOME_UNKNOWN;
      ((guint32 *) o->end)[i] = QUO_RANK_NEVER;
    }
}

/**
 * quo_history_reinterpret:
 * @assumed: one assumption
 *
 * Returns: (transfer full) (nullable): the same operations under the opposite assumption; %NULL if
 *   no operation rests on @assumed
 */
QuoHistory *
quo_history_reinterpret (QuoHistory *self, QuoAssumed assumed)
{
  guint32 first = quo_history_first_resting_on (self, assumed);

  if (first == QUO_NO_OPERATION)
    return NULL;

  QuoHistory *other = select_all (self);

  for (guint32 i = first; i < self->operations.n; i++)
    if (quo_history_rests_on (self, i, assumed))
      reinterpret_operation (other, i, assumed);

  return other;
}

/* The default initial value is only that of registers. */
static QuoValue
initial_state (QuoHistory *self, QuoValue key)
{
  return quo_history_object (self, key) == QUO_OBJECT_REGISTER
           ? quo_history_initial (self, key)
           : quo_history_own_initial (self, key);
}

/**
 * quo_history_read_nil_as_initial:
 *
 * Returns: (transfer full) (nullable): the same operations, but a nil read that rests on the
 *   default returns the initial value of its key; %NULL if all those keys start empty
 */
QuoHistory *
quo_history_read_nil_as_initial (QuoHistory *self)
{
  g_autoptr (QuoHistory) other = select_all (self);
  gboolean has_initial = FALSE;

  for (guint32 i = 0; i < self->operations.n; i++)
    if (quo_history_rests_on (self, i, QUO_ASSUMED_NIL_READS))
      {
        QuoValue initial = initial_state (self, self->operations.key[i]);

        set_result (other, i, initial);
        has_initial |= initial != QUO_VALUE_NONE;
      }

  return has_initial ? g_steal_pointer (&other) : NULL;
}

/**
 * quo_history_ignore_empty_reads:
 *
 * Returns: (transfer full): the same operations, but a read of an empty value has no known result
 */
QuoHistory *
quo_history_ignore_empty_reads (QuoHistory *self)
{
  const QuoOperations *o = &self->operations;
  QuoHistory *other = select_all (self);

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] == QUO_OPERATION_READ && o->result[i] == QUO_VALUE_NONE)
      set_result (other, i, QUO_VALUE_UNKNOWN);

  return other;
}

/* Whether @operation, which is no nil read, may show that its key is no longer empty. */
static gboolean
may_fill_key (const QuoOperations *o, guint32 operation)
{
  return o->outcome[operation] == QUO_OUTCOME_OK
         && (o->kind[operation] != QUO_OPERATION_DIFFERS
             || o->expected[operation] == QUO_VALUE_NONE);
}

/**
 * quo_history_reads_nil_early:
 *
 * A nil read that starts while its key may still be empty can take effect at once. Linearizability
 * does not depend on what such a read means.
 *
 * Returns: whether all nil reads that rest on the default are certainly of this kind
 */
gboolean
quo_history_reads_nil_early (QuoHistory *self)
{
  const QuoOperations *o = &self->operations;
  g_auto (QuoMap) filled_at = { 0 }; /* by key: the rank from which it may not be empty */

  if (self->is_untimed || self->parts.n > 0)
    return FALSE;
  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_filled = quo_map_contains (&filled_at, o->key[i]);
      gint64 rank = is_filled ? quo_map_get (&filled_at, o->key[i]) : QUO_RANK_NEVER;

      if (quo_history_rests_on (self, i, QUO_ASSUMED_NIL_READS))
        {
          if (rank < o->call[i] || initial_state (self, o->key[i]) != QUO_VALUE_NONE)
            return FALSE;
        }
      else if (may_fill_key (o, i) && o->end[i] < rank)
        quo_map_set (&filled_at, o->key[i], o->end[i]);
    }

  return TRUE;
}
