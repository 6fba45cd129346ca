/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the periods with two leaders, and the deposed primaries that kept serving clients. */

#include "monitor/monitor-private.h"

#include "base/each.h"
#include "trace/scan.h"

static QuoLeaderOverlap *
overlap_at (const QuoLogs *logs, guint index)
{
  return &g_array_index (logs->overlaps, QuoLeaderOverlap, index);
}

static gint64
pair_of (guint node, guint other)
{
  return quo_map_pair (MIN (node, other), MAX (node, other));
}

/* Each pair of leaders has its own period. If their epochs are equal, the successor is the one
 * that took over last. */
void
quo_logs_watch_overlaps (QuoLogs *self, QuoTime now)
{
  for (guint i = self->open_overlaps->len; i > 0; i--)
    {
      QuoLeaderOverlap *overlap
        = overlap_at (self, g_array_index (self->open_overlaps, guint, i - 1));

      if (self->nodes[overlap->deposed].is_leader && self->nodes[overlap->successor].is_leader)
        continue;
      overlap->spell.to = now;
      quo_map_remove (&self->overlap_pairs, pair_of (overlap->deposed, overlap->successor));
      g_array_remove_index (self->open_overlaps, i - 1);
    }
  for (guint i = 1; i < self->leaders->len; i++)
    for (guint j = 0; j < i; j++)
      {
        guint earlier = g_array_index (self->leaders, guint, j);
        guint later = g_array_index (self->leaders, guint, i);

        if (quo_map_contains (&self->overlap_pairs, pair_of (earlier, later)))
          continue;

        gboolean is_newer = self->nodes[later].epoch >= self->nodes[earlier].epoch;
        QuoLeaderOverlap overlap
          = { { now, QUO_TIME_NEVER }, is_newer ? earlier : later, is_newer ? later : earlier };

        quo_map_set (&self->overlap_pairs, pair_of (earlier, later), TRUE);
        g_array_append_val (self->open_overlaps, self->overlaps->len);
        g_array_append_val (self->overlaps, overlap);
      }
}

/**
 * quo_monitor_leader_overlaps:
 * @self: a monitor
 *
 * Returns: (transfer none) (nullable) (element-type QuoLeaderOverlap): the periods with two
 *   leaders, by their start; %NULL if the protocol has no leaders
 */
const GArray *
quo_monitor_leader_overlaps (QuoMonitor *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  if (self->polls != NULL)
    return self->polls->overlaps;

  return self->logs != NULL ? self->logs->overlaps : NULL;
}

static gboolean
has_conflict (const QuoLogs *logs, const QuoLeaderOverlap *overlap)
{
  quo_each (const QuoSafetyAlert, alert, logs->split_brains)
    if (alert->node == MIN (overlap->deposed, overlap->successor)
        && alert->other == MAX (overlap->deposed, overlap->successor)
        && alert->spell.from < overlap->spell.to && alert->spell.to > overlap->spell.from)
      return TRUE;

  return FALSE;
}

/* Returns when @node sent a successful response to the operation, or QUO_TIME_NEVER. */
static QuoTime
served_at (QuoTrace *trace, guint32 call, guint node)
{
  QuoTraceCall served;

  return quo_trace_read_call (trace, call, &served) && served.status == QUO_STATUS_OK
             && quo_trace_server (trace, &served) == node
           ? quo_trace_time (trace, quo_trace_cause (trace, served.reply))
           : QUO_TIME_NEVER;
}

/* Returns FALSE if there is no such entry, or if it is already recorded for @split. */
static gboolean
add_conflict (QuoLogs *self,
              QuoOpenSplit *split,
              const QuoNodeLog *log,
              gint64 index,
              guint successor)
{
  const gint64 *entry = quo_table_get (log->entries, index);

  if (entry == NULL || index <= log->n_agreed || quo_map_get (&split->requests, entry[1]))
    return FALSE;

  QuoConflict conflict = { split->alert, successor, entry[1] };

  quo_map_set (&split->requests, entry[1], TRUE);
  g_array_append_val (self->conflicts, conflict);

  return TRUE;
}

/* Records the deposed leader's entries outside the trunk while a split brain lasts. That part of
 * its log can grow at both ends. */
void
quo_logs_watch_conflicts (QuoLogs *self)
{
  if (self->log_epoch_field < 0)
    return;

  quo_each (QuoOpenSplit, split, self->open_splits)
    {
      const QuoSafetyAlert *alert
        = &g_array_index (self->split_brains, QuoSafetyAlert, split->alert);
      gint64 lead = self->nodes[alert->node].epoch - self->nodes[alert->other].epoch;
      guint successor = lead > 0 ? alert->node : alert->other;
      const QuoNodeLog *log = &self->nodes[lead > 0 ? alert->other : alert->node];
      gint64 first = log->n_agreed + 1, last = 0;

      if (lead == 0 || !quo_table_last (log->entries, &last))
        continue;
      while (add_conflict (self, split, log, first, successor))
        first++;
      while (add_conflict (self, split, log, last, successor))
        last--;
    }
}

/* Appends an alert for each pair of leaders with conflicting logs. A conflicting entry counts as
 * acknowledged if its request succeeded, unless the new leader answered a retry of it. */
void
quo_monitor_find_conflicting_leaders (QuoMonitor *self, GArray *alerts)
{
  if (self->logs == NULL || self->logs->split_brains->len == 0)
    return;

  guint first = alerts->len;
  g_auto (QuoMap) calls = { 0 }; /* by successful request: 1 + its call */

  g_array_append_vals (alerts, self->logs->split_brains->data, self->logs->split_brains->len);
  quo_each_call (call, self->trace, 0)
    if (call.status == QUO_STATUS_OK)
      quo_map_set (&calls, quo_map_pair (call.client, call.serial), call.call + 1);
  quo_each (const QuoConflict, conflict, self->logs->conflicts)
    g_array_index (alerts, QuoSafetyAlert, first + conflict->alert).is_unacknowledged = TRUE;
  quo_each (const QuoConflict, conflict, self->logs->conflicts)
    {
      guint32 call = (guint32) quo_map_get (&calls, conflict->request);

      if (call != 0 && served_at (self->trace, call - 1, conflict->successor) == QUO_TIME_NEVER)
        g_array_index (alerts, QuoSafetyAlert, first + conflict->alert).is_unacknowledged = FALSE;
    }
}

/* Appends an alert for each deposed primary that served an operation invoked after the failover,
 * unless conflicting logs have already raised one. */
void
quo_monitor_find_serving_primaries (QuoMonitor *self, GArray *alerts)
{
  guint first = 0;

  if (self->logs == NULL || self->logs->log_epoch_field < 0)
    return;

  const guint32 *calls = (const guint32 *) self->calls->data;

  quo_each (const QuoLeaderOverlap, overlap, self->logs->overlaps)
    {
      QuoTime served = QUO_TIME_NEVER;

      while (first < self->calls->len
             && quo_trace_time (self->trace, calls[first]) <= overlap->spell.from)
        first++;
      for (guint i = first; i < self->calls->len; i++)
        {
          if (quo_trace_time (self->trace, calls[i]) >= MIN (served, overlap->spell.to))
            break;
          served = MIN (served, served_at (self->trace, calls[i], overlap->deposed));
        }
      if (served >= overlap->spell.to || has_conflict (self->logs, overlap))
        continue;

      QuoSafetyAlert alert = { .kind = QUO_ALERT_SPLIT_BRAIN,
                               .spell = overlap->spell,
                               .node = overlap->deposed,
                               .other = overlap->successor,
                               .acknowledged_at = served };

      g_array_append_val (alerts, alert);
    }
}
