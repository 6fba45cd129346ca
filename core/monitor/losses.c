/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Accounts for every acknowledged update. A write is undecided unless log-fates.c or store-fates.c
 * finds evidence that it survives or that it is lost.
 */

#include "monitor/monitor-private.h"

#include "base/each.h"

/* Lists the writes that may have taken effect, and adds the keys that are not registers to
 * @excluded. Returns the number of acknowledged updates that are not writes. */
static guint
read_writes (QuoMonitor *monitor, GArray *writes, QuoMap *excluded)
{
  gboolean has_registers = quo_sim_result_syntax (monitor->sim).type == QUO_RESULT_REGISTER;
  guint n_others = 0;

  quo_each (const guint32, call, monitor->calls)
    {
      QuoEvent invoke, response = { .what = QUO_STATUS_UNKNOWN };

      quo_trace_read (monitor->trace, *call, &invoke);
      if (invoke.peer != QUO_NO_EVENT)
        quo_trace_read (monitor->trace, invoke.peer, &response);
      if (invoke.what == QUO_OP_READ || response.what == QUO_STATUS_FAILED)
        continue;

      QuoWrite write = { .key = invoke.values[1],
                         .value = invoke.what == QUO_OP_REMOVE ? 0 : invoke.values[2],
                         .request = quo_map_pair (invoke.node, invoke.values[0]),
                         .client = invoke.node,
                         .call = *call,
                         .end = response.what == QUO_STATUS_OK ? invoke.peer : QUO_NO_EVENT };

      if (has_registers
          && (invoke.what == QUO_OP_WRITE || invoke.what == QUO_OP_CAS
              || invoke.what == QUO_OP_REMOVE))
        {
          g_array_append_val (writes, write);
          continue;
        }
      quo_map_set (excluded, write.key, TRUE);
      n_others += write.end != QUO_NO_EVENT ? 1 : 0;
    }

  return n_others;
}

/* Appends a QuoSafetyAlert for each lost write. */
QuoUnchecked
quo_monitor_find_losses (QuoMonitor *monitor, GArray *alerts)
{
  g_autoptr (GArray) writes = g_array_new (FALSE, FALSE, sizeof (QuoWrite));
  g_auto (QuoMap) excluded = { 0 };
  QuoUnchecked counts = { .n_excluded = read_writes (monitor, writes, &excluded) };

  if (monitor->logs != NULL)
    quo_monitor_judge_by_logs (monitor, writes);
  else
    quo_monitor_judge_by_stores (monitor, writes);
  quo_each (const QuoWrite, write, writes)
    {
      const QuoStoredKey *key = quo_map_lookup (&monitor->contents.by_name, write->key);

      if (write->end == QUO_NO_EVENT)
        continue;
      /* The origin of a cache keeps its data outside the store. */
      if (quo_map_contains (&excluded, write->key) || (key != NULL && !key->is_assigned))
        counts.n_excluded++;
      else if (write->fate == QUO_FATE_UNDECIDED)
        counts.n_undecided++;
      else if (write->fate == QUO_FATE_LOST)
        {
          QuoTime lost_at = quo_trace_time (monitor->trace, MAX (write->end, write->lost_at));
          QuoSafetyAlert alert = { .kind = QUO_ALERT_LOST_WRITE,
                                   .spell = { lost_at, QUO_TIME_NEVER },
                                   .node = write->client,
                                   .key = write->key,
                                   .value = write->value,
                                   .acknowledged_at = quo_trace_time (monitor->trace, write->end) };

          g_array_append_val (alerts, alert);
        }
    }

  return counts;
}
