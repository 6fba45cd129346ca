/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "experiment/summary.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "experiment/plan.h"
#include "experiment/responses-private.h"
#include "experiment/result-private.h"

#include <string.h>

/* A longer delay of the script is reported. */
#define DELAY_MAX (5 * QUO_SECOND)

const char *const quo_experiment_finding_ids[] = { "seen", "not-seen", "inconclusive" };
const char *const quo_experiment_agreement_ids[] = { "agrees", "disagrees", "not-comparable" };

static const char *const predictions[][2] = {
  [QUO_EXPERIMENT_STALE_READ]
  = { N_ ("The simulation predicts a stale read."), N_ ("The simulation predicts no stale read.") },
  [QUO_EXPERIMENT_LOST_WRITE]
  = { N_ ("The simulation predicts a lost write."), N_ ("The simulation predicts no lost write.") },
  [QUO_EXPERIMENT_LOST_UPDATE] = { N_ ("The simulation predicts a lost update."),
                                   N_ ("The simulation predicts no lost update.") },
  [QUO_EXPERIMENT_WRITE_SKEW]
  = { N_ ("The simulation predicts write skew."), N_ ("The simulation predicts no write skew.") },
};

static QuoRun *
read_run (const char *name, GBytes *recording, guint number, GError **error)
{
  QuoEvidenceOptions options
    = { .format = QUO_EVIDENCE_RECORDING, .section = number, .is_judged = TRUE };
  gsize length;
  const char *text = g_bytes_get_data (recording, &length);
  g_autoptr (QuoRun) run = quo_run_new_from_evidence (
    quo_evidence_read (name, text != NULL ? text : "", length, &options, error));

  if (run == NULL
      || quo_history_operations (quo_run_history (run))->n <= QUO_EXPERIMENT_OPERATIONS_MAX)
    return g_steal_pointer (&run);
  g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_LIMIT,
               _ ("%s: run %u has more than the %u operations that an experiment allows"), name,
               number, QUO_EXPERIMENT_OPERATIONS_MAX);

  return NULL;
}

static void
add_run (QuoExperimentSummary *self, QuoRun *run, const QuoExperiment *experiment)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);
  QuoExperimentResult *result = quo_experiment_result_new (run, info->recording->is_interrupted,
                                                           self->simulation->run, experiment);

  g_ptr_array_add (self->runs, result);
  self->counts[result->finding]++;
  quo_each_pointer (const char, remark, info->recording->remarks)
    if (!g_ptr_array_find_with_equal_func (self->remarks, remark, g_str_equal, NULL))
      g_ptr_array_add (self->remarks, g_strdup (remark));
}

/* Returns whether the real runs performed every operation, at about the simulated time. */
static gboolean
check_schedule (QuoExperimentSummary *self)
{
  QuoHistory *simulated = quo_run_history (self->simulation->run);
  QuoTime delay = 0;
  gboolean has_skipped = FALSE;

  quo_each_pointer (const QuoExperimentResult, result, self->runs)
    {
      QuoHistory *real = quo_run_history (result->run);
      QuoTime own = quo_experiment_find_delay (real, simulated);

      delay = MAX (delay, own);
      has_skipped |= result->finding != QUO_EXPERIMENT_INCONCLUSIVE
                     && quo_history_operations (real)->n < quo_history_operations (simulated)->n;
    }

  g_autofree char *text = quo_time_format_short (delay, 3);

  if (has_skipped)
    g_ptr_array_add (self->remarks,
                     g_strdup (_ ("A real run performed fewer operations than the simulation.")));
  if (delay > DELAY_MAX)
    g_ptr_array_add (self->remarks,
                     g_strdup_printf (_ ("Operations began up to %s later than in the simulation, "
                                         "because each step waits for the steps before it."),
                                      text));

  return !has_skipped && delay <= QUO_EXPERIMENT_MARGIN;
}

/* The order in which results compete for the headline. */
typedef enum
{
  RANK_SEEN,
  RANK_OTHER_VIOLATION,
  RANK_ALLOWED,
  RANK_NOT_SEEN,
  RANK_VOID
} Rank;

static Rank
rank (const QuoExperimentResult *result)
{
  if (result->finding != QUO_EXPERIMENT_INCONCLUSIVE)
    return result->finding == QUO_EXPERIMENT_SEEN ? RANK_SEEN : RANK_NOT_SEEN;
  if (result->is_violation)
    return RANK_OTHER_VIOLATION;

  return result->is_allowed ? RANK_ALLOWED : RANK_VOID;
}

/* Runs without a result are left out of the total, and counted in a clause of their own. */
static char *
make_headline (const QuoExperimentSummary *self)
{
  const QuoExperimentResult *lead = self->runs->pdata[0];
  g_autofree char *server = g_strdup_printf ("%s %s", self->name, self->version);
  GString *text = g_string_new (NULL);
  guint n_alike = 0, n_violations = 0, n_void = 0;

  quo_each_pointer (const QuoExperimentResult, result, self->runs)
    lead = rank (result) < rank (lead) ? result : lead;
  quo_each_pointer (const QuoExperimentResult, result, self->runs)
    {
      n_alike += g_str_equal (result->title, lead->title) ? 1 : 0;
      n_violations += result->is_violation ? 1 : 0;
      n_void += rank (result) == RANK_VOID;
    }

  guint n = self->runs->len - n_void;

  if (n == 0)
    g_string_printf (text,
                     g_dngettext (GETTEXT_PACKAGE, "%u run on %s was inconclusive",
                                  "All %u runs on %s were inconclusive", n_void),
                     n_void, server);
  else if (rank (lead) < RANK_NOT_SEEN)
    /* Translators: "Stale read seen in 4 of 5 runs on PostgreSQL 15.18". */
    g_string_printf (text,
                     g_dngettext (GETTEXT_PACKAGE, "%s in %u of %u run on %s",
                                  "%s in %u of %u runs on %s", n),
                     lead->title, n_alike, n, server);
  else
    /* Translators: "Stale read not seen in 5 runs on PostgreSQL 15.18". */
    g_string_printf (text,
                     g_dngettext (GETTEXT_PACKAGE, "%s in %u run on %s", "%s in %u runs on %s", n),
                     lead->title, n, server);
  if (n_violations > n_alike)
    g_string_append_printf (text,
                            g_dngettext (GETTEXT_PACKAGE, "; %u run showed another violation",
                                         "; %u runs showed another violation",
                                         n_violations - n_alike),
                            n_violations - n_alike);
  if (n > 0 && n_void > 0)
    g_string_append_printf (text,
                            g_dngettext (GETTEXT_PACKAGE, "; %u other run was inconclusive",
                                         "; %u other runs were inconclusive", n_void),
                            n_void);

  return g_string_free (text, FALSE);
}

/* Runs in which most operations failed are weak evidence that the anomaly does not occur. */
static void
warn_of_failures (QuoExperimentSummary *self)
{
  g_autoptr (GPtrArray) histories = g_ptr_array_new ();

  quo_each_pointer (const QuoExperimentResult, result, self->runs)
    if (result->finding == QUO_EXPERIMENT_NOT_SEEN)
      g_ptr_array_add (histories, quo_run_history (result->run));

  g_autofree char *warning
    = quo_experiment_describe_failures ((QuoHistory **) histories->pdata, histories->len);

  if (warning != NULL && self->counts[QUO_EXPERIMENT_SEEN] == 0)
    {
      g_autofree char *headline = self->headline;

      self->headline = quo_join_sentences (headline, warning);
    }
}

/* Sets the agreement, and returns the sentences that state it. A predicted anomaly is confirmed by
 * one run, because real runs differ in their timing. */
static char *
compare (QuoExperimentSummary *self, QuoExperimentAnomaly anomaly, const QuoExperimentPlan *plan)
{
  QuoExperimentFinding predicted = self->simulation->finding;
  gboolean is_on_schedule = check_schedule (self);

  self->agreement = QUO_EXPERIMENT_NOT_COMPARABLE;
  if (plan->unmodelled != NULL)
    return g_strdup_printf (_ ("There is no prediction, because the protocol “%s” cannot model "
                               "“%s” in this scenario."),
                            quo_scenario_protocol (plan->scenario)->declaration.id,
                            plan->unmodelled);
  if (predicted == QUO_EXPERIMENT_INCONCLUSIVE && rank (self->simulation) != RANK_VOID)
    return g_strdup_printf (_ ("Simulation: %s"), self->simulation->title);
  if (predicted == QUO_EXPERIMENT_INCONCLUSIVE)
    return g_strdup_printf (
      _ ("There is no prediction. The simulation is inconclusive for the following reason. %s."),
      self->simulation->detail);

  const char *prediction = _ (predictions[anomaly][predicted]);

  if (self->counts[QUO_EXPERIMENT_INCONCLUSIVE] == self->runs->len)
    return quo_join_sentences (prediction, _ ("No real run can be compared with it."));
  /* An allowed anomaly neither confirms nor refutes the prediction of a violation. */
  quo_each_pointer (const QuoExperimentResult, result, self->runs)
    if (result->is_allowed && self->counts[QUO_EXPERIMENT_SEEN] == 0)
      return g_strdup (prediction);
  if ((self->counts[QUO_EXPERIMENT_SEEN] > 0) == (predicted == QUO_EXPERIMENT_SEEN))
    {
      self->agreement = QUO_EXPERIMENT_AGREES;
      return quo_join_sentences (prediction, _ ("The real result agrees."));
    }
  if (!plan->is_tested)
    return quo_join_sentences (
      prediction, _ ("Predictions for this kind of script are not tested on real servers."));
  if (!is_on_schedule)
    return quo_join_sentences (prediction, _ ("A real run did not keep to the script's times."));
  self->agreement = QUO_EXPERIMENT_DISAGREES;

  return quo_join_sentences (prediction, _ ("The real result disagrees."));
}

static void
describe_setup (QuoExperimentSummary *self,
                const QuoEvidenceInfo *info,
                const QuoExperimentPlan *plan)
{
  g_autofree char *date
    = g_strndup (info->recording->recorded, strcspn (info->recording->recorded, "T"));
  const char *setting;

  self->database = g_strdup (plan->database->id);
  self->name = g_strdup (info->recording->name);
  self->version = g_strdup (info->recording->version);
  self->recorded = g_strdup (info->recording->recorded);
  self->provenance
    = g_strdup_printf (_ ("Recorded on %s with %s %s."), date, self->name, self->version);
  for (guint i = 0; (setting = quo_experiment_plan_setting_name (plan, i)) != NULL; i++)
    {
      g_ptr_array_add (self->settings, g_strdup (setting));
      g_ptr_array_add (self->settings, g_strdup (quo_experiment_plan_setting (plan, setting)));
    }
}

static QuoExperimentPlan *
plan_recorded (const char *name, const QuoEvidenceInfo *info, GError **error)
{
  const char *json = info->recording->scenario != NULL ? info->recording->scenario : "";
  g_autofree char *label = g_strdup_printf (_ ("%s (recorded scenario)"), name);
  g_autoptr (GError) first = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data (label, json, strlen (json), &first);
  g_autoptr (QuoExperimentPlan) plan
    = scenario != NULL ? quo_experiment_plan_new (scenario, error) : NULL;

  /* Nobody corrects a damaged recording, so one error is enough. */
  if (first != NULL)
    g_set_error_literal (error, first->domain, first->code, first->message);
  if (plan == NULL || g_str_equal (plan->database->id, info->recording->database))
    return g_steal_pointer (&plan);
  g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
               _ ("%s: the recording is from another database than its scenario, which uses %s"),
               name, plan->database->name);

  return NULL;
}

/**
 * quo_experiment_summary_new:
 * @name: the name of the recording, for messages
 * @recording: uncompressed text
 *
 * Checks every run, and simulates the scenario that the recording contains. Starts no server.
 *
 * Returns: (transfer full) (nullable): %NULL if the recording or its scenario is invalid
 */
QuoExperimentSummary *
quo_experiment_summary_new (const char *name, GBytes *recording, GError **error)
{
  g_autoptr (QuoRun) first = read_run (name, recording, 1, error);
  const QuoEvidenceInfo *info = first != NULL ? quo_run_evidence (first) : NULL;
  g_autoptr (QuoExperimentPlan) plan = info != NULL ? plan_recorded (name, info, error) : NULL;
  QuoExperiment experiment;

  if (plan == NULL)
    return NULL;

  g_autoptr (QuoExperimentSummary) self = g_new0 (QuoExperimentSummary, 1);
  QuoRun *simulation = quo_run_new (plan->simulated, QUO_TIME_NEVER, NULL, NULL, NULL);

  quo_experiment_of (plan->scenario, &experiment);
  self->scenario = quo_scenario_ref (plan->scenario);
  self->anomaly = g_strdup (quo_experiment_anomaly_id (experiment.anomaly));
  self->model = experiment.model;
  self->settings = g_ptr_array_new_with_free_func (g_free);
  self->remarks = g_ptr_array_new_with_free_func (g_free);
  self->runs = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_experiment_result_free);
  self->simulation = quo_experiment_result_new (simulation, quo_run_is_cut_short (simulation),
                                                simulation, &experiment);
  describe_setup (self, info, plan);
  if (plan->derived != NULL && plan->unmodelled == NULL)
    g_ptr_array_add (self->remarks,
                     g_strdup_printf (_ ("To model the settings, the simulation uses %s."),
                                      plan->derived));

  add_run (self, quo_run_ref (first), &experiment);
  for (guint number = 2; number <= info->sections->len; number++)
    {
      QuoRun *run = read_run (name, recording, number, error);

      if (run == NULL)
        return NULL;
      add_run (self, run, &experiment);
    }

  self->headline = make_headline (self);
  warn_of_failures (self);
  self->prediction = compare (self, experiment.anomaly, plan);

  return g_steal_pointer (&self);
}

void
quo_experiment_summary_free (QuoExperimentSummary *self)
{
  if (self == NULL)
    return;
  g_ptr_array_unref (self->runs);
  quo_experiment_result_free (self->simulation);
  quo_scenario_unref (self->scenario);
  g_ptr_array_unref (self->settings);
  g_ptr_array_unref (self->remarks);
  g_free (self->database);
  g_free (self->name);
  g_free (self->version);
  g_free (self->recorded);
  g_free (self->anomaly);
  g_free (self->headline);
  g_free (self->prediction);
  g_free (self->provenance);
  g_free (self);
}
