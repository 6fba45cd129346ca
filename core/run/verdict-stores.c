/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Corrects what a history suggests about the replicas, if the simulation shows their stores. */

#include "run/verdict-stores.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/map.h"
#include "check/explain/anomaly.h"
#include "monitor/stores.h"
#include "trace/scan.h"

/* Returns a replica whose value of @key no read after @from returned or was served with. */
static guint
find_unread (QuoRun *self, const QuoOperations *o, QuoValue key, QuoTime from, gint64 *ret_value)
{
  QuoMonitor *monitor = quo_run_monitor (self);
  guint n_nodes = quo_monitor_n_nodes (monitor);
  guint node = 0;
  g_auto (QuoMap) seen = { 0 };
  QuoTraceCall read;

  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->key[i] != key || o->kind[i] != QUO_OPERATION_READ || o->outcome[i] != QUO_OUTCOME_OK
          || o->called_at[i] < from
          || !quo_trace_read_call (quo_run_trace (self), o->call_event[i], &read))
        continue;

      guint server = quo_trace_server (quo_run_trace (self), &read);

      quo_map_set (&seen, o->result[i], TRUE);
      if (server < n_nodes && quo_monitor_stored_value (monitor, server, key, ret_value))
        quo_map_set (&seen, *ret_value, TRUE);
    }
  while (node < n_nodes
         && (!quo_monitor_stored_value (monitor, node, key, ret_value)
             || quo_map_contains (&seen, *ret_value)))
    node++;

  return node < n_nodes ? node : G_MAXUINT;
}

/* Returns when @key was last changed by a client. */
static QuoTime
find_last_change (const QuoOperations *o, QuoValue key)
{
  QuoTime last = 0;

  for (guint32 i = 0; i < o->n; i++)
    if (o->key[i] == key && o->kind[i] != QUO_OPERATION_READ
        && o->outcome[i] != QUO_OUTCOME_REFUSED)
      last = MAX (last, o->returned_at[i] != QUO_TIME_NEVER ? o->returned_at[i] : o->called_at[i]);

  return last;
}

static char *
describe_unread (QuoTrace *trace, guint node, QuoValue key, gint64 value)
{
  char buffer[32];
  const char *name = quo_trace_label (trace, node, buffer);
  const char *key_name = quo_names_get (quo_trace_names (trace), key);

  if (value == 0)
    return g_strdup_printf (_ ("The replicas still differ: %s has no value for %s, and it served "
                               "no final read"),
                            name, key_name);

  return g_strdup_printf (_ ("The replicas still differ: %s has “%s” for %s, and it served no "
                             "final read"),
                          name, quo_names_get (quo_trace_names (trace), (guint32) value), key_name);
}

/* Makes a @verdict on eventual consistency undecided if it holds only because a replica that
 * differs was not read. @part is the history that was checked. */
void
quo_run_require_convergence (QuoRun *self,
                             QuoHistory *part,
                             const QuoCheckOptions *options,
                             QuoVerdict *verdict)
{
  if (verdict->model != QUO_MODEL_EVENTUAL || verdict->kind != QUO_VERDICT_HOLDS
      || quo_run_monitor (self) == NULL)
    return;

  const QuoOperations *o = quo_history_operations (part);
  QuoMap done = { 0 };

  for (guint32 i = 0; i < o->n && verdict->kind == QUO_VERDICT_HOLDS; i++)
    {
      if (!quo_monitor_is_divergent (quo_run_monitor (self), o->key[i])
          || quo_map_contains (&done, o->key[i]))
        continue;
      quo_map_set (&done, o->key[i], TRUE);

      QuoTime from = options->final_reads > 0 ? options->final_reads
                                              : find_last_change (o, o->key[i]) + options->quiet;
      gint64 value = 0;
      guint node
        = from < quo_run_end (self) ? find_unread (self, o, o->key[i], from, &value) : G_MAXUINT;

      if (node == G_MAXUINT)
        continue;
      verdict->kind = QUO_VERDICT_UNDECIDED;
      verdict->reason = QUO_REASON_NEVER_QUIET;
      g_free (verdict->sentence);
      verdict->sentence = describe_unread (quo_run_trace (self), node, o->key[i], value);
    }
  quo_map_clear (&done);
}

static gboolean
survives (QuoMonitor *monitor, gint64 key, gint64 value)
{
  gboolean is_stored = FALSE;
  gint64 stored;

  for (guint i = 0; i < quo_monitor_n_nodes (monitor); i++)
    is_stored |= quo_monitor_stored_value (monitor, i, key, &stored) && stored == value;
  if (!is_stored)
    return FALSE;

  /* A deposed primary may still store a write that the failover has discarded. */
  g_autoptr (GArray) alerts = quo_monitor_safety_alerts (monitor, QUO_TIME_NEVER, NULL);

  quo_each (const QuoSafetyAlert, alert, alerts)
    if (alert->kind == QUO_ALERT_LOST_WRITE && alert->key == key && alert->value == value)
      return FALSE;

  return TRUE;
}

/* The checker takes a write that no final read observed for lost. If a replica still has that
 * write, the reads were only stale. */
void
quo_run_confirm_loss (QuoRun *self, QuoHistory *part, QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (part);

  if (g_strcmp0 (verdict->anomaly, "lost-write") != 0 || quo_run_monitor (self) == NULL)
    return;
  for (guint32 i = 0; i < verdict->n_edges; i++)
    {
      guint32 write = verdict->edges[i].to;

      if (verdict->edges[i].kind == QUO_EDGE_RW
          && survives (quo_run_monitor (self), o->key[write],
                       o->kind[write] == QUO_OPERATION_REMOVE ? 0 : o->argument[write]))
        {
          quo_verdict_rename_anomaly (verdict, "stale-read");
          return;
        }
    }
}
