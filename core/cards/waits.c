/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cards/waits.h"

#include "cards/cards-private.h"
#include "run/index.h"
#include "trace/flights.h"
#include "trace/lookup.h"
#include "trace/moment.h"

static gboolean
contains (const QuoItems *items, const char *value)
{
  for (guint i = 0; i < items->n; i++)
    if (g_strcmp0 (items->at[i].value, value) == 0)
      return TRUE;
  return FALSE;
}

/* A later log entry for the key does not end the wait, unless it is committed. */
static gboolean
ends_wait (const QuoValueChange *change, const QuoCardItem *pending, gboolean is_superseded)
{
  if (change->now.pending.text == NULL || contains (&change->losers, pending->value))
    return TRUE;
  return (change->effects & QUO_VALUE_STORED) != 0
         && (is_superseded || contains (&change->now.values, pending->value));
}

/* Returns the change that commits or drops the pending value of @datum, or NULL. */
static const QuoValueChange *
find_end (const GArray *changes, guint node, const QuoDatum *datum, guint32 n_events)
{
  for (guint i = quo_count_before (changes->data, changes->len, sizeof (QuoValueChange), n_events);
       i < changes->len; i++)
    {
      const QuoValueChange *change = &g_array_index (changes, QuoValueChange, i);

      if (change->node == node && g_str_equal (change->now.key, datum->key)
          && ends_wait (change, &datum->pending,
                        g_strcmp0 (change->now.pending.value, datum->pending.value) != 0))
        return change;
    }
  return NULL;
}

static gboolean
has_fault (QuoTraceIndex *index, guint32 first, guint32 last)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (index, &n);

  for (guint i = 0; i < n && faults[i]->begin <= last; i++)
    if (faults[i]->begin >= first)
      return TRUE;
  return FALSE;
}

/* Returns the event from which a fault disturbs a wait that begins after @n_events. A lock counts
 * from the departure of its request, so that the participants of a transaction are drawn alike. */
static guint32
find_exposure (QuoTrace *trace, const QuoDatum *datum, guint32 n_events)
{
  guint32 request = quo_event_trigger (trace, MAX (n_events, 1) - 1);

  if (!datum->is_locked || request == QUO_NO_EVENT)
    return n_events;
  return MIN (n_events, quo_trace_find (trace, quo_trace_time (trace, request)));
}

/* Whether the wait begins with a restart, or an invariant breaks before the event @end. */
static gboolean
is_evidence (QuoCards *self, guint32 n_events, guint32 end)
{
  guint32 step = quo_trace_step (self->trace, MAX (n_events, 1) - 1);
  guint n = 0;
  const guint32 *violations
    = quo_trace_index_marks (quo_run_index (self->run), QUO_EVENT_VIOLATION, &n);
  guint next = quo_count_before (violations, n, sizeof *violations, step);

  return quo_trace_kind (self->trace, step) == QUO_EVENT_RESTART
         || (next < n && violations[next] < end);
}

/* Whether @node answers a read with the pending value of @datum, from @first until before @end. */
static gboolean
is_read (QuoCards *self, guint node, const QuoDatum *datum, guint32 first, guint32 end)
{
  QuoTraceIndex *index = quo_run_index (self->run);
  QuoFlight reply;
  QuoTraceCall call;

  for (guint32 i = first; i < end; i++)
    {
      gboolean is_reply = quo_trace_node (self->trace, i) == node
                          && quo_trace_kind (self->trace, i) == QUO_EVENT_SEND
                          && quo_trace_flight (index, i, &reply)
                          && reply.message == QUO_MESSAGE_REPLY;

      if (!is_reply || !quo_trace_call (index, reply.operation, &call) || call.kind != QUO_OP_READ)
        continue;
      if (g_str_equal (quo_trace_name (self->trace, call.key), datum->key)
          && g_strcmp0 (quo_trace_name (self->trace, reply.value), datum->pending.value) == 0)
        return TRUE;
    }
  return FALSE;
}

QuoValueWait
quo_cards_wait (QuoCards *self,
                const GArray *changes,
                guint node,
                const QuoDatum *datum,
                guint32 n_events)
{
  g_assert (datum->pending.text != NULL);

  const QuoValueChange *end = find_end (changes, node, datum, n_events);

  if (end == NULL)
    return (QuoValueWait){ QUO_NO_EVENT };

  gboolean is_held_back = self->fields.held >= 0 && !datum->is_locked
                          && quo_trace_time (self->trace, end->event)
                               > quo_trace_time (self->trace, MAX (n_events, 1) - 1);
  gboolean is_overwritten
    = contains (&end->losers, datum->pending.value) && !quo_value_change_is_abort (end);
  guint32 exposure = find_exposure (self->trace, datum, n_events);

  return (QuoValueWait){ end->event,
                         is_held_back || is_overwritten || is_evidence (self, n_events, end->event)
                           || has_fault (quo_run_index (self->run), exposure, end->event)
                           || is_read (self, node, datum, n_events, end->event) };
}

gboolean
quo_cards_holds_lock (QuoCards *self, guint node, guint32 n_events)
{
  if (self->fields.locks < 0)
    return FALSE;

  guint32 settled = quo_cards_settle (self, n_events);
  gint64 key = quo_map_pair (node, settled);

  if (!quo_map_contains (&self->lock_holders, key))
    {
      const QuoTable *locks
        = quo_replay_table (quo_cards_probe (self, settled), node, (guint) self->fields.locks);

      quo_map_set (&self->lock_holders, key, locks != NULL && quo_table_n_rows (locks) > 0);
    }
  return quo_map_get (&self->lock_holders, key) != 0;
}
