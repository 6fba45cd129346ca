/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "lab/result-private.h"

#include "base/each.h"
#include "lab/anomalies-private.h"
#include "lab/responses-private.h"

#include <glib/gi18n-lib.h>

static const char *const titles[][2] = {
  [QUO_LAB_STALE_READ] = { N_ ("Stale read seen"), N_ ("Stale read not seen") },
  [QUO_LAB_LOST_WRITE] = { N_ ("Lost write seen"), N_ ("Lost write not seen") },
  [QUO_LAB_LOST_UPDATE] = { N_ ("Lost update seen"), N_ ("Lost update not seen") },
  [QUO_LAB_WRITE_SKEW] = { N_ ("Write skew seen"), N_ ("Write skew not seen") },
};

/* What the monitor knows of the acknowledged writes. */
typedef struct
{
  const char *first; /* the first lost-write alert, or NULL */
  gboolean is_decided;
} Losses;

static char *
describe_lag_alert (QuoRun *run, const QuoLagAlert *alert, QuoTime threshold)
{
  char buffer[32];
  const char *node = quo_trace_label (quo_run_trace (run), alert->node, buffer);
  g_autofree char *limit = quo_time_format_short (threshold, 4);
  g_autofree char *from = quo_time_format_short (alert->spell.from, 4);

  return g_strdup_printf (_ ("The replication lag of %s exceeded %s at %s"), node, limit, from);
}

static GPtrArray *
list_alerts (QuoRun *run, QuoTime threshold, Losses *losses)
{
  GPtrArray *sentences = g_ptr_array_new_with_free_func (g_free);
  QuoMonitor *monitor = quo_run_monitor (run);
  QuoUnchecked unchecked;

  if (monitor == NULL)
    return sentences;

  g_autoptr (GArray) safety = quo_monitor_safety_alerts (monitor, threshold, &unchecked);
  g_autoptr (GArray) lag = quo_monitor_alerts (monitor, threshold);

  losses->is_decided = unchecked.n_undecided == 0 && unchecked.n_excluded == 0;
  quo_each (const QuoSafetyAlert, alert, safety)
    {
      char *sentence = quo_monitor_describe (monitor, alert);

      g_ptr_array_add (sentences, sentence);
      if (alert->kind == QUO_ALERT_LOST_WRITE && losses->first == NULL)
        losses->first = sentence;
    }
  quo_each (const QuoLagAlert, alert, lag)
    g_ptr_array_add (sentences, describe_lag_alert (run, alert, threshold));

  return sentences;
}

/* Returns a sentence if a write was lost, and otherwise NULL. */
static char *
describe_loss (const Losses *losses, const QuoVerdict *verdict)
{
  if (losses->first == NULL || verdict->kind != QUO_VERDICT_HOLDS)
    return g_strdup (losses->first);

  return g_strdup (_ ("The state of the servers shows that an acknowledged write was lost. The "
                      "history is still linearizable, because no read observed the loss."));
}

/* Returns why the run is no evidence against the anomaly, or NULL if it is. */
static char *
find_doubt (const QuoLabResult *self,
            const Losses *losses,
            gboolean is_interrupted,
            QuoHistory *simulated,
            const QuoLabExperiment *experiment)
{
  QuoHistory *history = quo_run_history (self->run);
  const char *other
    = self->verdict->kind == QUO_VERDICT_VIOLATED ? self->verdict->sentence : losses->first;
  const char *vacuity;
  char *shortfall;

  if (other != NULL)
    return g_strdup_printf (_ ("The check found a different anomaly. %s"), other);
  if (is_interrupted)
    return g_strdup (_ ("The run was interrupted"));
  if (self->verdict->kind == QUO_VERDICT_UNDECIDED)
    return g_strdup (self->verdict->sentence);
  shortfall = simulated != NULL ? quo_lab_find_shortfall (history, simulated) : NULL;
  if (shortfall != NULL)
    return shortfall;
  vacuity = quo_lab_find_vacuity (self->run, experiment);
  if (vacuity != NULL)
    return g_strdup (vacuity);
  if (quo_lab_has_allowed_anomaly (history, experiment))
    return g_strdup (_ ("The history contains the anomaly, but the checked model allows it"));
  if (experiment->anomaly == QUO_LAB_LOST_WRITE
      && !(losses->is_decided && quo_lab_reads_after_faults (self->run)))
    return g_strdup (_ ("The run does not show whether every acknowledged write survived"));

  return NULL;
}

static void
count_outcomes (QuoLabResult *self, QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);

  /* As in the table of responses, a read without a response has failed. */
  for (guint32 i = 0; i < o->n; i++)
    if (o->outcome[i] == QUO_OUTCOME_OK)
      self->n_ok++;
    else if (o->outcome[i] == QUO_OUTCOME_REFUSED || o->kind[i] == QUO_OPERATION_READ)
      self->n_failed++;
    else
      self->n_indeterminate++;
  self->outcomes = g_strdup_printf (_ ("Operations: %u successful, %u failed, %u indeterminate"),
                                    self->n_ok, self->n_failed, self->n_indeterminate);
}

/* Takes @run. @simulation is the simulated run of the same scenario, and may be @run itself. */
QuoLabResult *
quo_lab_result_new (QuoRun *run,
                    gboolean is_interrupted,
                    QuoRun *simulation,
                    const QuoLabExperiment *experiment)
{
  QuoLabResult *self = g_new0 (QuoLabResult, 1);
  QuoHistory *history = quo_run_history (run);
  QuoHistory *simulated = run != simulation ? quo_run_history (simulation) : NULL;
  Losses losses = { 0 };

  self->run = run;
  self->verdict = quo_run_check (run, experiment->model, NULL, -1, NULL);
  self->alerts
    = list_alerts (run, quo_scenario_lag_threshold (quo_run_scenario (simulation)), &losses);
  self->responses = quo_lab_responses_new (history, quo_run_trace (run), simulated);
  count_outcomes (self, history);
  self->detail = experiment->anomaly == QUO_LAB_LOST_WRITE
                   ? describe_loss (&losses, self->verdict)
                   : quo_lab_describe_anomaly (history, self->verdict, experiment->anomaly);
  if (self->detail != NULL)
    self->finding = QUO_LAB_SEEN;
  else
    {
      char *doubt = find_doubt (self, &losses, is_interrupted, simulated, experiment);

      self->finding = doubt != NULL ? QUO_LAB_INCONCLUSIVE : QUO_LAB_NOT_SEEN;
      self->detail = doubt != NULL ? doubt : quo_lab_describe_failures (&history, 1);
    }
  if (self->detail == NULL)
    self->detail = g_strdup ("");
  self->title = g_strdup (self->finding == QUO_LAB_INCONCLUSIVE
                            ? _ ("Inconclusive")
                            : _ (titles[experiment->anomaly][self->finding]));

  return self;
}

void
quo_lab_result_free (QuoLabResult *self)
{
  quo_verdict_free (self->verdict);
  quo_run_unref (self->run);
  g_free (self->title);
  g_free (self->detail);
  g_free (self->outcomes);
  g_ptr_array_unref (self->alerts);
  g_ptr_array_unref (self->responses);
  g_free (self);
}
