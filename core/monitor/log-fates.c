/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Judges the writes of a protocol with leaders by their requests. An index or an epoch does not
 * identify a write, because a cluster that has lost disks can use it again.
 *
 * A write is lost if its entry was replaced, or if no node has it outside an abandoned log. It
 * survives if the current leader has it, unless the leader has applied an earlier write after it.
 * It is undecided if only other nodes have it, unless they follow that leader without applying it.
 */

#include "monitor/monitor-private.h"

#include "base/each.h"
#include "trace/scan.h"

#define KEPT G_MAXUINT32

static void
raise_fate (QuoMap *fates, gint64 request, guint32 fate)
{
  quo_map_set (fates, request, MAX (fate, quo_map_get (fates, request)));
}

/* Maps each request that @log has to KEPT, or to the event in which a failover abandoned it. The
 * state machine of a leader counts instead of the log entries that it has passed. What a node
 * applied before a crash counts only until it restarts, and shows what its disk has kept. */
static void
add_requests (const QuoMonitor *monitor, const QuoNodeLog *log, gboolean is_leader, QuoMap *fates)
{
  const QuoLogs *logs = monitor->logs;
  gboolean may_recover = !is_leader && monitor->contents.is_absent[log - logs->nodes];
  guint32 abandoned = log->forked != 0 && log->forked <= logs->settled ? log->forked : KEPT;
  gint64 index;

  for (guint i = 0; i < quo_table_n_rows (log->applied); i++)
    {
      const gint64 *entry = quo_table_nth (log->applied, i, &index);

      if (may_recover || index <= log->position)
        raise_fate (fates, entry[1], KEPT);
    }
  for (guint i = 0; i < quo_table_n_rows (log->entries); i++)
    {
      const gint64 *entry = quo_table_nth (log->entries, i, &index);

      if (!is_leader || index > log->position || logs->log_epoch_field >= 0)
        raise_fate (fates, entry[1], index > log->n_agreed ? abandoned : KEPT);
    }
}

/* Returns the leader with the highest epoch that took over last, or NULL. */
const QuoNodeLog *
quo_logs_find_leader (const QuoLogs *logs)
{
  const QuoNodeLog *leader = NULL;

  quo_each (const guint, node, logs->leaders)
    if (leader == NULL || logs->nodes[*node].epoch >= leader->epoch)
      leader = &logs->nodes[*node];

  return leader;
}

/* Finds the writes that the leader has applied, although its store shows neither them nor a later
 * or concurrent write. A retry without a session can cause that, and so can a reused index. */
static void
find_overwritten (const QuoMonitor *monitor, const QuoNodeLog *leader, GArray *writes)
{
  const QuoTable *table = monitor->logs->log_epoch_field < 0 ? leader->applied : leader->entries;
  guint node = (guint) (leader - monitor->logs->nodes);
  g_auto (QuoMap) applied = { 0 };
  g_auto (QuoMap) ends = { 0 }; /* by key and value: the last end of a write */
  const gint64 *entry;

  for (gint64 index = 1; index <= leader->position; index++)
    if ((entry = quo_table_get (table, index)) != NULL)
      quo_map_set (&applied, entry[1], TRUE);
  quo_each (const QuoWrite, write, writes)
    {
      gint64 pair = quo_map_pair (write->key, write->value);

      quo_map_set (&ends, pair, MAX (write->end, quo_map_get (&ends, pair)));
    }
  quo_each (QuoWrite, write, writes)
    {
      const QuoStoredKey *key = quo_map_lookup (&monitor->contents.by_name, write->key);

      if (write->fate == QUO_FATE_SURVIVES && key != NULL
          && quo_map_contains (&applied, write->request)
          && quo_map_get (&ends, quo_map_pair (write->key, key->copies[node].value)) < write->call)
        {
          write->fate = QUO_FATE_LOST;
          write->lost_at = key->changed;
        }
    }
}

/* Maps the requests that may yet reach the store of @leader or of a successor. After disks were lost,
 * a running follower can keep an entry that its leader lacks, but it will not apply it. */
static void
add_recoverable (const QuoMonitor *monitor, const QuoNodeLog *leader, QuoMap *fates)
{
  const QuoLogs *logs = monitor->logs;

  for (guint i = 0; i < logs->n_nodes; i++)
    {
      const QuoNodeLog *log = &logs->nodes[i];
      gboolean is_follower = !monitor->contents.is_absent[i] && !log->is_leader
                             && log->epoch == leader->epoch && log->position == leader->position
                             && leader->position > 0;

      if (!is_follower)
        add_requests (monitor, log, FALSE, fates);
    }
}

/* Sets the fate of each QuoWrite in @writes. */
void
quo_monitor_judge_by_logs (QuoMonitor *monitor, GArray *writes)
{
  const QuoLogs *logs = monitor->logs;
  const QuoNodeLog *leader = quo_logs_find_leader (logs);
  g_auto (QuoMap) anywhere = { 0 };
  g_auto (QuoMap) at_leader = { 0 };
  g_auto (QuoMap) recoverable = { 0 };
  g_auto (QuoMap) revoked = { 0 };
  g_auto (QuoMap) last_drops = { 0 };

  /* A consensus protocol that is intact recovers each committed entry under the next leader. */
  gboolean is_intact
    = logs->log_epoch_field < 0 && logs->disk_lost == 0 && quo_sim_n_violations (monitor->sim) == 0;

  quo_ledger_find_revoked (&logs->ledger, &revoked);
  quo_each (const QuoDrop, drop, logs->drops)
    quo_map_set (&last_drops, drop->request, drop->event);
  for (guint i = 0; i < logs->n_nodes; i++)
    add_requests (monitor, &logs->nodes[i], FALSE, &anywhere);
  if (leader != NULL)
    add_requests (monitor, leader, TRUE, &at_leader);

  gboolean has_wiped_leader = leader != NULL && logs->log_epoch_field < 0 && logs->disk_lost != 0;

  if (has_wiped_leader)
    add_recoverable (monitor, leader, &recoverable);
  quo_each (QuoWrite, write, writes)
    {
      guint32 fate = (guint32) quo_map_get (&anywhere, write->request);
      guint32 dropped = (guint32) quo_map_get (&last_drops, write->request);
      gboolean is_at_leader = quo_map_get (&at_leader, write->request) == KEPT;

      write->lost_at = (guint32) quo_map_get (&revoked, write->request);
      if (write->lost_at != 0)
        write->fate = is_at_leader ? QUO_FATE_UNDECIDED : QUO_FATE_LOST;
      else if (fate != KEPT)
        {
          write->fate = QUO_FATE_LOST;
          write->lost_at = MAX (fate, dropped);
        }
      else if (is_at_leader || is_intact || leader == NULL)
        write->fate = QUO_FATE_SURVIVES;
      else if (has_wiped_leader && !quo_map_contains (&recoverable, write->request))
        {
          write->fate = QUO_FATE_LOST;
          write->lost_at = MAX (dropped, logs->disk_lost);
        }
    }
  if (leader != NULL)
    find_overwritten (monitor, leader, writes);
}

/**
 * quo_monitor_truncations:
 *
 * Finds the unacknowledged writes that a message has removed from a log. A write that a retry or a
 * snapshot has brought back to that node does not count.
 *
 * Returns: (transfer full) (element-type QuoTruncation): one for each removal, in order
 */
GArray *
quo_monitor_truncations (QuoMonitor *self)
{
  GArray *truncations = g_array_new (FALSE, FALSE, sizeof (QuoTruncation));
  g_auto (QuoMap) calls = { 0 }; /* by request */

  if (self->logs == NULL || self->logs->drops->len == 0)
    return truncations;
  quo_each_call (call, self->trace, 0)
    if (call.kind != QUO_OP_READ && call.status != QUO_STATUS_OK)
      quo_map_set (&calls, quo_map_pair (call.client, call.serial), call.call);

  g_autofree QuoMap *kept = g_new0 (QuoMap, self->n_nodes);
  g_autofree guint8 *is_listed = g_new0 (guint8, self->n_nodes);

  quo_each (const QuoDrop, drop, self->logs->drops)
    {
      guint node = quo_trace_node (self->trace, drop->event);
      guint32 step = quo_trace_step (self->trace, drop->event);

      if (quo_trace_kind (self->trace, step) != QUO_EVENT_DELIVER
          || !quo_map_contains (&calls, drop->request))
        continue;
      g_assert (node < self->n_nodes);
      if (!is_listed[node])
        add_requests (self, &self->logs->nodes[node], FALSE, &kept[node]);
      is_listed[node] = TRUE;

      QuoTruncation truncation = { (guint32) quo_map_get (&calls, drop->request), drop->event };

      if (!quo_map_contains (&kept[node], drop->request))
        g_array_append_val (truncations, truncation);
    }
  for (guint i = 0; i < self->n_nodes; i++)
    quo_map_clear (&kept[i]);
  return truncations;
}
