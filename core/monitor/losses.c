/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Accounts for every acknowledged update. A write is undecided unless log-fates.c or store-fates.c
 * finds evidence that it survives or that it is lost.
 */

#include "monitor/monitor-private.h"

#include "base/each.h"
#include "trace/scan.h"

/* Lists the writes that may have taken effect, and adds the keys that are not registers to
 * @excluded. Returns the number of acknowledged updates that are not writes. */
static guint
read_writes (QuoMonitor *monitor, GArray *writes, QuoMap *excluded)
{
  gboolean has_registers = quo_sim_result_syntax (monitor->sim).type == QUO_RESULT_REGISTER;
  guint n_others = 0;

  quo_each_call (call, monitor->trace, 0)
    {
      if (call.kind == QUO_OP_READ || call.status == QUO_STATUS_FAILED)
        continue;

      QuoWrite write = { .key = call.key,
                         .value = call.kind == QUO_OP_REMOVE ? 0 : call.argument,
                         .request = quo_map_pair (call.client, call.serial),
                         .client = call.client,
                         .call = call.call,
                         .end = call.status == QUO_STATUS_OK ? call.end : QUO_NO_EVENT };

      if (has_registers
          && (call.kind == QUO_OP_WRITE || call.kind == QUO_OP_CAS || call.kind == QUO_OP_REMOVE))
        {
          g_array_append_val (writes, write);
          continue;
        }
      quo_map_set (excluded, write.key, TRUE);
      n_others += write.end != QUO_NO_EVENT ? 1 : 0;
    }

  return n_others;
}

/* Returns the replica that shows what became of @key: the leader, or else preferably a live replica
 * without the value @lost. Returns G_MAXUINT if there is none. */
static guint
find_witness (const QuoMonitor *monitor, const QuoStoredKey *key, gint64 lost)
{
  const QuoNodeLog *leader = monitor->logs != NULL ? quo_logs_find_leader (monitor->logs) : NULL;
  guint witness = G_MAXUINT, best = 0;

  if (key != NULL && leader != NULL)
    return (guint) (leader - monitor->logs->nodes);
  for (guint i = 0; key != NULL && i < monitor->n_nodes; i++)
    {
      const QuoCopy *copy = &key->copies[i];
      guint rank = 1 + (copy->value != lost ? 4U : 0) + (monitor->contents.is_absent[i] ? 0 : 2U)
                   + (copy->is_blank ? 0 : 1U);

      if (copy->is_assigned && rank > best)
        {
          witness = i;
          best = rank;
        }
    }

  return witness;
}

static QuoSafetyAlert
make_alert (const QuoMonitor *monitor, const QuoWrite *write, const QuoStoredKey *key)
{
  QuoTime lost_at = quo_trace_time (monitor->trace, MAX (write->end, write->lost_at));
  guint witness = find_witness (monitor, key, write->value);

  return (QuoSafetyAlert){ .kind = QUO_ALERT_LOST_WRITE,
                           .spell = { lost_at, QUO_TIME_NEVER },
                           .node = write->client,
                           .other = witness,
                           .key = write->key,
                           .value = write->value,
                           .other_value
                           = key != NULL && witness != G_MAXUINT ? key->copies[witness].value : 0,
                           .acknowledged_at = quo_trace_time (monitor->trace, write->end) };
}

/* Appends a QuoSafetyAlert for each lost write. An earlier loss replaces @first. */
static QuoUnchecked
judge_writes (QuoMonitor *monitor, GArray *alerts, QuoFirstLoss *first)
{
  g_autoptr (GArray) writes = g_array_new (FALSE, FALSE, sizeof (QuoWrite));
  g_auto (QuoMap) excluded = { 0 };
  QuoUnchecked counts = { .n_excluded = read_writes (monitor, writes, &excluded) };

  if (monitor->logs != NULL)
    quo_monitor_judge_by_logs (monitor, writes);
  else
    quo_monitor_judge_by_stores (monitor, writes, TRUE);
  quo_each (const QuoWrite, write, writes)
    {
      const QuoStoredKey *key = quo_map_lookup (&monitor->contents.by_name, write->key);

      if (write->end == QUO_NO_EVENT)
        continue;
      /* The origin of a cache keeps its data outside the store. */
      if (quo_map_contains (&excluded, write->key) || (key != NULL && !key->is_assigned))
        counts.n_excluded++;
      else if (write->fate == QUO_FATE_UNDECIDED)
        {
          if (counts.n_undecided < QUO_UNDECIDED_LISTED)
            counts.undecided[counts.n_undecided] = make_alert (monitor, write, key);
          counts.n_undecided++;
        }
      else if (write->fate == QUO_FATE_LOST)
        {
          QuoSafetyAlert alert = make_alert (monitor, write, key);
          guint32 event = MAX (write->end, write->lost_at);

          g_array_append_val (alerts, alert);
          /* An overwritten write is lost with its successor, which shows the loss better. */
          if (event < first->event || (event == first->event && alert.key == first->alert.key))
            *first = (QuoFirstLoss){ alert, write->call, event };
        }
    }

  return counts;
}

static const QuoLostWrites *
ensure_judged (QuoMonitor *monitor)
{
  QuoLostWrites *lost = &monitor->lost;

  g_rec_mutex_lock (&lost->lock);
  if (lost->position != monitor->position)
    {
      lost->position = monitor->position;
      lost->first.event = QUO_NO_EVENT;
      lost->unchecked = judge_writes (monitor, g_array_set_size (lost->alerts, 0), &lost->first);
    }
  g_rec_mutex_unlock (&lost->lock);

  return lost;
}

/* Appends a QuoSafetyAlert for each lost write. */
QuoUnchecked
quo_monitor_find_losses (QuoMonitor *monitor, GArray *alerts)
{
  const QuoLostWrites *lost = ensure_judged (monitor);

  g_array_append_vals (alerts, lost->alerts->data, lost->alerts->len);

  return lost->unchecked;
}

/**
 * quo_monitor_count_losses:
 * @self: the monitor of a simulation
 * @ret_first: (out): meaningful if there are any
 *
 * Returns: the number of lost writes among quo_monitor_safety_alerts()
 */
guint
quo_monitor_count_losses (QuoMonitor *self, QuoFirstLoss *ret_first)
{
  *ret_first = ensure_judged (self)->first;

  return self->lost.alerts->len;
}

/**
 * quo_monitor_stranded_writes:
 *
 * Finds the acknowledged writes that only absent replicas have, and that no later one has replaced.
 * With a leader there are none: such a write is lost in a failover, or waits for one.
 *
 * Returns: (transfer full) (element-type guint32): their invocations, the latest first
 */
GArray *
quo_monitor_stranded_writes (QuoMonitor *self)
{
  GArray *calls = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (GArray) writes = g_array_new (FALSE, FALSE, sizeof (QuoWrite));
  g_auto (QuoMap) excluded = { 0 };
  g_auto (QuoMap) latest = { 0 }; /* by key: the last invocation of a write that survives */

  if (self->logs != NULL)
    return calls;
  read_writes (self, writes, &excluded);

  g_autoptr (GArray) among_live = g_array_copy (writes);

  quo_monitor_judge_by_stores (self, writes, TRUE);
  quo_monitor_judge_by_stores (self, among_live, FALSE);
  for (guint i = writes->len; i-- > 0;)
    {
      const QuoWrite *write = &g_array_index (writes, QuoWrite, i);
      const QuoStoredKey *key = quo_map_lookup (&self->contents.by_name, write->key);
      gboolean is_judged
        = key != NULL && key->is_assigned && !quo_map_contains (&excluded, write->key);

      if (!is_judged || write->fate != QUO_FATE_SURVIVES
          || quo_map_get (&latest, write->key) > write->end)
        continue;
      if (g_array_index (among_live, QuoWrite, i).fate == QUO_FATE_LOST)
        g_array_append_val (calls, write->call);
      if (!quo_map_contains (&latest, write->key))
        quo_map_set (&latest, write->key, write->call);
    }
  return calls;
}
