/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "experiment/result-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "check/explanation.h"
#include "experiment/anomalies-private.h"
#include "experiment/responses-private.h"
#include "run/verdicts.h"

static const char *const titles[][2] = {
  [QUO_EXPERIMENT_STALE_READ] = { N_ ("Stale read seen"), N_ ("Stale read not seen") },
  [QUO_EXPERIMENT_LOST_WRITE] = { N_ ("Lost write seen"), N_ ("Lost write not seen") },
  [QUO_EXPERIMENT_LOST_UPDATE] = { N_ ("Lost update seen"), N_ ("Lost update not seen") },
  [QUO_EXPERIMENT_WRITE_SKEW] = { N_ ("Write skew seen"), N_ ("Write skew not seen") },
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

/* Explains a violation in a history that has no instance of the experiment's anomaly. */
static char *
describe_other (QuoHistory *history, const QuoVerdict *verdict, QuoExperimentAnomaly anomaly)
{
  g_autofree char *ambiguity = quo_experiment_find_ambiguity (history);
  /* The checker infers a lost write from stale final reads, but only the monitor can confirm it. */
  g_autofree char *stale
    = g_strcmp0 (verdict->anomaly, "lost-write") == 0
        ? quo_experiment_find_anomaly (history, verdict, QUO_EXPERIMENT_STALE_READ)
        : NULL;
  const char *sentence = stale != NULL ? stale : verdict->sentence;

  if (ambiguity != NULL && anomaly != QUO_EXPERIMENT_LOST_WRITE)
    return quo_join_sentences (sentence, ambiguity);
  if (g_str_has_prefix (sentence, quo_experiment_anomaly_title (anomaly)))
    return g_strdup_printf (_ ("The check found a violation, but the history does not establish "
                               "the order of writes that the anomaly requires. %s"),
                            sentence);

  return g_strdup_printf (_ ("The check found a different anomaly. %s"), sentence);
}

/* Whether the accesses to each key are linearizable when the other keys are ignored. */
static gboolean
has_linearizable_keys (QuoRun *run)
{
  QuoHistory *history = quo_run_history (run);
  g_autoptr (GArray) accesses = quo_experiment_list_accesses (history);
  g_autoptr (GHashTable) checked = g_hash_table_new (NULL, NULL);
  QuoCheckOptions options;

  quo_run_check_options (run, &options);
  quo_each (const QuoRecordedAccess, first, accesses)
    if (g_hash_table_add (checked, GUINT_TO_POINTER (first->key)))
      {
        g_autoptr (GArray) operations = g_array_new (FALSE, FALSE, sizeof (guint32));
        guint32 last = QUO_NO_OPERATION;

        quo_each (const QuoRecordedAccess, access, accesses)
          if (access->key == first->key && access->operation != last)
            {
              last = access->operation;
              g_array_append_val (operations, last);
            }

        g_autoptr (QuoHistory) projection
          = quo_history_project (history, (gpointer) operations->data, operations->len, first->key);
        g_autoptr (QuoVerdict) verdict = quo_check (projection, QUO_MODEL_LINEARIZABLE, &options);

        if (verdict->kind != QUO_VERDICT_HOLDS && verdict->reason != QUO_REASON_NO_OPERATIONS
            && verdict->reason != QUO_REASON_NO_READS)
          return FALSE;
      }

  return TRUE;
}

/* A weak model can hold although the anomaly occurred among writes whose order is unknown.
 * Linearizable keys rule out a stale read and a lost update. Returns a sentence if doubt remains. */
static char *
find_hidden_anomaly (QuoRun *run, const QuoExperiment *experiment)
{
  char *ambiguity;

  if (quo_model_implies (experiment->model, QUO_MODEL_LINEARIZABLE) || has_linearizable_keys (run))
    return NULL;
  ambiguity = quo_experiment_find_ambiguity (quo_run_history (run));

  return ambiguity != NULL
           ? ambiguity
           : g_strdup (_ ("The checked model holds, but the anomaly cannot be ruled "
                          "out, because not every key is known to be linearizable"));
}

/* Returns why a run without an instance of the anomaly is no evidence against it, or NULL. */
static char *
find_doubt (const QuoExperimentResult *self,
            const Losses *losses,
            gboolean is_interrupted,
            QuoHistory *simulated,
            const QuoExperiment *experiment)
{
  QuoHistory *history = quo_run_history (self->run);
  const char *vacuity;
  char *shortfall;

  if (self->verdict->kind == QUO_VERDICT_VIOLATED)
    return describe_other (history, self->verdict, experiment->anomaly);
  if (losses->first != NULL)
    return g_strdup_printf (_ ("The check found a different anomaly. %s"), losses->first);
  if (is_interrupted)
    return g_strdup (_ ("The run was interrupted"));
  if (self->verdict->kind == QUO_VERDICT_UNDECIDED)
    return g_strdup (self->verdict->sentence);
  shortfall = simulated != NULL ? quo_experiment_find_shortfall (history, simulated) : NULL;
  if (shortfall != NULL)
    return shortfall;
  vacuity = quo_experiment_find_vacuity (self->run, experiment);
  if (vacuity != NULL)
    return g_strdup (vacuity);
  if (experiment->anomaly == QUO_EXPERIMENT_LOST_WRITE
      && !(losses->is_decided && quo_experiment_reads_after_faults (self->run)))
    return g_strdup (_ ("The run does not show whether every acknowledged write survived"));

  return find_hidden_anomaly (self->run, experiment);
}

/* Explains why an @instance of the anomaly does not count. */
static char *
describe_unconfirmed (const QuoVerdict *verdict, const char *instance)
{
  if (verdict->kind == QUO_VERDICT_UNDECIDED)
    return g_strdup_printf (_ ("%s. The check of the model is undecided. %s"), instance,
                            verdict->sentence);

  return g_strdup_printf (_ ("The history contains the anomaly, but the checked model allows "
                             "it. %s"),
                          instance);
}

static void
count_outcomes (QuoExperimentResult *self, QuoHistory *history)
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
QuoExperimentResult *
quo_experiment_result_new (QuoRun *run,
                           gboolean is_interrupted,
                           QuoRun *simulation,
                           const QuoExperiment *experiment)
{
  QuoExperimentResult *self = g_new0 (QuoExperimentResult, 1);
  QuoHistory *history = quo_run_history (run);
  QuoHistory *simulated = run != simulation ? quo_run_history (simulation) : NULL;
  gboolean is_loss = experiment->anomaly == QUO_EXPERIMENT_LOST_WRITE;
  g_autofree char *instance = NULL;
  Losses losses = { 0 };

  self->run = run;
  self->verdict = quo_run_check (run, experiment->model, NULL, -1, NULL);
  self->alerts
    = list_alerts (run, quo_scenario_lag_threshold (quo_run_scenario (simulation)), &losses);
  self->responses = quo_experiment_responses_new (history, quo_run_trace (run), simulated);
  count_outcomes (self, history);
  instance = is_loss ? describe_loss (&losses, self->verdict)
                     : quo_experiment_find_anomaly (history, self->verdict, experiment->anomaly);
  if (instance != NULL && (is_loss || self->verdict->kind == QUO_VERDICT_VIOLATED))
    {
      self->finding = QUO_EXPERIMENT_SEEN;
      self->detail = g_steal_pointer (&instance);
    }
  else
    {
      char *doubt = instance != NULL
                      ? describe_unconfirmed (self->verdict, instance)
                      : find_doubt (self, &losses, is_interrupted, simulated, experiment);

      self->finding = doubt != NULL ? QUO_EXPERIMENT_INCONCLUSIVE : QUO_EXPERIMENT_NOT_SEEN;
      self->detail = doubt != NULL ? doubt : quo_experiment_describe_failures (&history, 1);
    }
  if (self->detail == NULL)
    self->detail = g_strdup ("");
  self->is_violation = self->verdict->kind == QUO_VERDICT_VIOLATED || losses.first != NULL;
  self->is_allowed
    = instance != NULL && !self->is_violation && self->verdict->kind == QUO_VERDICT_HOLDS;
  if (self->is_allowed)
    /* Translators: the placeholder is a result, such as “Stale read seen”. */
    self->title = g_strdup_printf (_ ("%s but allowed"), _ (titles[experiment->anomaly][0]));
  else if (self->finding != QUO_EXPERIMENT_INCONCLUSIVE)
    self->title = g_strdup (_ (titles[experiment->anomaly][self->finding]));
  else if (self->verdict->kind == QUO_VERDICT_VIOLATED)
    /* Translators: the placeholder is a consistency model, such as “Linearizability”. */
    self->title = g_strdup_printf (_ ("%s violated"), quo_model_noun (experiment->model));
  else
    self->title = g_strdup (self->is_violation ? _ (titles[QUO_EXPERIMENT_LOST_WRITE][0])
                                               : _ ("Inconclusive"));

  return self;
}

void
quo_experiment_result_free (QuoExperimentResult *self)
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
