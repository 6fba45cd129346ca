/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Collects and describes the alerts that are not about lag. */

#include "monitor/monitor-private.h"

#include "base/each.h"
#include "base/gettext.h"

static void
add_divergent_keys (QuoMonitor *self, QuoTime threshold, GArray *alerts)
{
  quo_each_pointer (const QuoStoredKey, key, self->contents.keys)
    {
      if (key->n_values < 2)
        continue;

      QuoSafetyAlert alert = { .kind = QUO_ALERT_NO_CONVERGENCE, .key = key->name };
      guint32 since = quo_contents_find_pair (&self->contents, key, &alert.node, &alert.other);

      alert.spell = (QuoSpell){ quo_trace_time (self->trace, since), QUO_TIME_NEVER };
      if (quo_trace_end (self->trace) - alert.spell.from <= threshold)
        continue;
      alert.value = key->copies[alert.node].value;
      alert.other_value = key->copies[alert.other].value;
      g_array_append_val (alerts, alert);
    }
}

static int
compare_alerts (gconstpointer a, gconstpointer b)
{
  const QuoSafetyAlert *x = a;
  const QuoSafetyAlert *y = b;

  if (x->kind != y->kind)
    return x->kind < y->kind ? -1 : 1;

  return (x->spell.from > y->spell.from) - (x->spell.from < y->spell.from);
}

/**
 * quo_monitor_safety_alerts:
 * @self: a monitor
 * @threshold: two copies that differ at the end, and are unchanged for longer, are an alert; ns
 * @ret_unchecked: (out) (optional): the acknowledged updates whose loss might not be detected
 *
 * Returns: (transfer full) (element-type QuoSafetyAlert): the alerts, by kind and then by time
 */
GArray *
quo_monitor_safety_alerts (QuoMonitor *self, QuoTime threshold, QuoUnchecked *ret_unchecked)
{
  g_return_val_if_fail (self != NULL, NULL);

  GArray *alerts = g_array_new (FALSE, FALSE, sizeof (QuoSafetyAlert));
  QuoUnchecked unchecked;

  if (self->polls != NULL)
    {
      unchecked = quo_polls_find_losses (self->polls, alerts);
      quo_polls_find_split_brains (self->polls, alerts);
      quo_polls_find_divergent_keys (self->polls, threshold, alerts);
    }
  else
    {
      unchecked = quo_monitor_find_losses (self, alerts);
      quo_monitor_find_conflicting_leaders (self, alerts);
      quo_monitor_find_serving_primaries (self, alerts);
      add_divergent_keys (self, threshold, alerts);
    }
  g_array_sort (alerts, compare_alerts);
  if (ret_unchecked != NULL)
    *ret_unchecked = unchecked;

  return alerts;
}

/**
 * quo_alert_kind_title:
 * @kind: a kind of alert
 *
 * Returns: (transfer none): its translated name
 */
const char *
quo_alert_kind_title (QuoAlertKind kind)
{
  static const char *const titles[QUO_N_ALERT_KINDS]
    = { N_ ("Split brain"), N_ ("Lost write"), N_ ("No convergence") };

  g_return_val_if_fail (kind < QUO_N_ALERT_KINDS, NULL);

  return _ (titles[kind]);
}

static char *
quote (QuoTrace *trace, gint64 value)
{
  if (value == 0)
    return g_strdup (_ ("no value"));

  return g_strdup_printf (_ ("“%s”"), quo_names_get (quo_trace_names (trace), (guint32) value));
}

/**
 * quo_monitor_describe_write:
 * @self: a monitor
 * @write: a lost or undecided write
 *
 * Returns: (transfer full): a translated clause with its key, value, client and time
 */
char *
quo_monitor_describe_write (QuoMonitor *self, const QuoSafetyAlert *write)
{
  char buffer[32];
  const char *client = quo_trace_label (self->trace, write->node, buffer);
  const char *key = quo_names_get (quo_trace_names (self->trace), (guint32) write->key);
  g_autofree char *value = quote (self->trace, write->value);
  g_autofree char *time = quo_time_format_short (write->acknowledged_at, 4);

  if (write->value == 0)
    return g_strdup_printf (_ ("the deletion of %s by %s was acknowledged at %s"), key, client,
                            time);

  return g_strdup_printf (_ ("the write of %s to %s by %s was acknowledged at %s"), value, key,
                          client, time);
}

static char *
describe_final_value (QuoTrace *trace, const QuoSafetyAlert *alert)
{
  char buffer[32];
  const char *key = quo_names_get (quo_trace_names (trace), (guint32) alert->key);

  if (alert->other == G_MAXUINT)
    return g_strdup_printf (_ ("no replica has a value for %s"), key);

  const char *node = quo_trace_label (trace, alert->other, buffer);
  g_autofree char *value = quote (trace, alert->other_value);

  if (alert->value != 0 && alert->other_value == alert->value)
    return g_strdup_printf (_ ("%s has an equal value, %s, on %s"), key, value, node);

  return g_strdup_printf (_ ("%s has %s on %s"), key, value, node);
}

static char *
describe_loss (QuoMonitor *self, const QuoSafetyAlert *alert)
{
  g_autofree char *write = quo_monitor_describe_write (self, alert);
  g_autofree char *kept = describe_final_value (self->trace, alert);
  g_autofree char *from = quo_time_format_short (alert->spell.from, 4);

  if (alert->spell.from == alert->acknowledged_at)
    return g_strdup_printf (_ ("%s but was not retained; at the end of the run, %s"), write, kept);

  return g_strdup_printf (_ ("%s but had been lost by %s; at the end of the run, %s"), write, from,
                          kept);
}

static char *
describe (QuoTrace *trace, const QuoSafetyAlert *alert)
{
  char buffers[2][32];
  const char *node = quo_trace_label (trace, alert->node, buffers[0]);
  const char *other = quo_trace_label (trace, alert->other, buffers[1]);
  const char *key = quo_names_get (quo_trace_names (trace), (guint32) alert->key);
  g_autofree char *from = quo_time_format_short (alert->spell.from, 4);
  g_autofree char *value = quote (trace, alert->value);

  if (alert->kind == QUO_ALERT_NO_CONVERGENCE)
    {
      g_autofree char *other_value = quote (trace, alert->other_value);

      return g_strdup_printf (_ ("since %s, key %s has had %s on %s but %s on %s"), from, key,
                              value, node, other_value, other);
    }
  if (alert->acknowledged_at != 0)
    {
      g_autofree char *served = quo_time_format_short (alert->acknowledged_at, 4);

      /* The overlap may begin long after the failover, if the deposed primary was down. */
      return g_strdup_printf (_ ("%s served a client as primary at %s, after the failover to %s"),
                              node, served, other);
    }
  if (alert->spell.to == QUO_TIME_NEVER)
    return g_strdup_printf (_ ("%s and %s have both been leaders, with conflicting logs, since %s"),
                            node, other, from);

  g_autofree char *to = quo_time_format_short (alert->spell.to, 4);

  return g_strdup_printf (_ ("%s and %s were both leaders, with conflicting logs, from %s to %s"),
                          node, other, from, to);
}

/**
 * quo_monitor_describe:
 * @self: a monitor
 * @alert: one of its alerts
 *
 * Returns: (transfer full): a translated line that starts with the kind of the alert
 */
char *
quo_monitor_describe (QuoMonitor *self, const QuoSafetyAlert *alert)
{
  g_return_val_if_fail (self != NULL && alert != NULL, NULL);

  g_autofree char *details = alert->kind == QUO_ALERT_LOST_WRITE ? describe_loss (self, alert)
                                                                 : describe (self->trace, alert);

  if (alert->is_unacknowledged)
    return g_strdup_printf (_ ("%s: %s; the deposed leader applied conflicting writes, but no "
                               "client received an acknowledgement of them"),
                            quo_alert_kind_title (alert->kind), details);

  return g_strdup_printf ("%s: %s", quo_alert_kind_title (alert->kind), details);
}

/**
 * quo_monitor_regressions:
 * @self: a monitor
 *
 * Returns: (transfer none) (element-type QuoRegression): in order of time
 */
const GArray *
quo_monitor_regressions (QuoMonitor *self)
{
  return self->regressions;
}

/**
 * quo_monitor_describe_regression:
 * @self: a monitor
 * @regression: one of its regressions
 *
 * Returns: (transfer full): a translated line that explains the jump in the lag
 */
char *
quo_monitor_describe_regression (QuoMonitor *self, const QuoRegression *regression)
{
  char buffer[32];
  g_autofree char *time = quo_time_format_short (regression->time, 4);
  g_autofree char *since = quo_time_format_short (regression->since, 4);
  g_autofree char *lag = quo_time_format_short (regression->time - regression->since, 3);

  return g_strdup_printf (
    _ ("At %s, %s lost a write that it had stored. That write dates from %s, so the lag "
       "jumped to %s."),
    time, quo_trace_label (self->trace, regression->node, buffer), since, lag);
}
