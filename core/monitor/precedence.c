/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Decides whether one write causally precedes another, by following what depends on the first.
 *
 * A client depends on it after it has made it, or has read a dependent value, and so do its further
 * writes. Another write also depends on it if its own node had stored it before the invocation.
 */

#include "monitor/precedence.h"

#include "base/each.h"
#include "contract/meaning.h"
#include "trace/scan.h"

typedef struct
{
  QuoMonitor *monitor;
  const QuoMap *calls;
  QuoMap clients;
  QuoMap values;         /* by key and value */
  gboolean is_ambiguous; /* a dependent value was written twice, so its copies were not followed */
} Dependents;

static void
add_value (Dependents *self, gint64 key, gint64 value)
{
  const QuoLineage *lineage = &self->monitor->lineage;
  gint64 index = quo_map_get (&lineage->indices, quo_map_pair (key, value));

  g_assert (index > 0);

  const QuoStoredValue *shared = &g_array_index (lineage->values, QuoStoredValue, index - 1);

  if (shared->n_writes == 1 && !shared->is_initial)
    quo_map_set (&self->values, quo_map_pair (key, value), TRUE);
  else
    self->is_ambiguous = TRUE;
}

static gboolean
has_value (const Dependents *self, gint64 key, gint64 value)
{
  return quo_map_contains (&self->values, quo_map_pair (key, value));
}

static void
follow_client (Dependents *self, guint32 event)
{
  QuoTrace *trace = self->monitor->trace;
  gboolean is_return = quo_trace_kind (trace, event) == QUO_EVENT_RETURN;
  guint32 invocation = is_return ? (guint32) quo_map_get (self->calls, event) : event;
  QuoTraceCall call;

  if (!quo_trace_read_call (trace, invocation, &call))
    return;
  if (is_return && call.kind == QUO_OP_READ && has_value (self, call.key, call.result))
    quo_map_set (&self->clients, call.client, TRUE);
  if (!is_return && call.kind == QUO_OP_WRITE && quo_map_contains (&self->clients, call.client))
    add_value (self, call.key, call.argument);
}

static gboolean
stores_dependent_value (const Dependents *self, guint32 event, gint64 key)
{
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (self->monitor->trace, event, &reader);
  while (quo_change_reader_next_of (&reader, quo_field_bit (self->monitor->store), &change))
    if (change.kind == QUO_CHANGE_ROW && change.key == key
        && has_value (self, key, change.columns[0]))
      return TRUE;
  return FALSE;
}

/* Returns the node at which @write originated, or QUO_NO_NODE. */
static int
find_origin (QuoTrace *trace, const QuoWrite *write)
{
  QuoNote note;

  quo_each_note (i, trace, QUO_MEANS_WRITTEN, write->call, &note)
    if (note.key == write->key && note.value == write->value)
      return (int) note.node;
  return QUO_NO_NODE;
}

/* Adds the invocation of each finished operation to @calls, by the event of its return. */
void
quo_monitor_map_returns (QuoMonitor *monitor, QuoMap *calls)
{
  quo_each (const guint32, call, monitor->calls)
    if (quo_trace_peer (monitor->trace, *call) != QUO_NO_EVENT)
      quo_map_set (calls, quo_trace_peer (monitor->trace, *call), *call);
}

/**
 * quo_monitor_judge_by_causality:
 * @calls: from quo_monitor_map_returns()
 * @write: an acknowledged write that no replica has
 * @winner_end: the return of the write that has won, which precedes the invocation of @write
 *
 * Returns: a loss if @write depends on the winner. If the two are concurrent, either may win.
 */
QuoFate
quo_monitor_judge_by_causality (QuoMonitor *monitor,
                                const QuoMap *calls,
                                const QuoWrite *write,
                                guint32 winner_end)
{
  Dependents self = { monitor, calls };
  guint32 winner = (guint32) quo_map_get (calls, winner_end);
  int origin = find_origin (monitor->trace, write);
  gboolean depends = FALSE;

  g_assert (winner_end < write->call);
  if (origin == QUO_NO_NODE)
    return QUO_FATE_LOST;
  quo_map_set (&self.clients, quo_trace_node (monitor->trace, winner), TRUE);
  for (guint32 i = winner; i < write->call; i++)
    if (quo_trace_node (monitor->trace, i) == (guint) origin)
      depends |= stores_dependent_value (&self, i, write->key);
    else
      follow_client (&self, i);
  depends |= quo_map_contains (&self.clients, write->client);
  quo_map_clear (&self.clients);
  quo_map_clear (&self.values);
  if (depends)
    return QUO_FATE_LOST;
  return self.is_ambiguous ? QUO_FATE_UNDECIDED : QUO_FATE_SURVIVES;
}
