/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/anomalies.h"

#include "answer/experiment/investigate.h"
#include "base/each.h"
#include "base/gettext.h"
#include "scenario/program.h"

static void
clear_anomaly (gpointer data)
{
  QuoTrialAnomaly *self = data;

  g_free (self->kind);
  g_free (self->title);
  g_free (self->text);
}

/* Of several findings with one kind and title, such as one for each key, the first is kept. */
void
quo_trial_harm_add (QuoTrialHarm *self, const char *kind, const char *title, const char *text)
{
  if (self->anomalies == NULL)
    {
      self->anomalies = g_array_new (FALSE, FALSE, sizeof (QuoTrialAnomaly));
      g_array_set_clear_func (self->anomalies, clear_anomaly);
    }
  quo_each (const QuoTrialAnomaly, known, self->anomalies)
    if (g_str_equal (known->kind, kind) && g_str_equal (known->title, title))
      return;

  QuoTrialAnomaly anomaly = { g_strdup (kind), g_strdup (title), g_strdup (text) };

  g_array_append_val (self->anomalies, anomaly);
}

/* Harm that accompanies an expected anomaly is part of it. */
void
quo_trial_harm_init (QuoTrialHarm *self,
                     QuoRun *run,
                     QuoHarmTest test,
                     const volatile gint *is_cancelled)
{
  *self = (QuoTrialHarm){ .test = test, .event = QUO_NO_EVENT };
  if (test == QUO_HARM_IGNORED || quo_run_status (run) == QUO_SIM_CANCELLED)
    return;

  QuoAnswerDepth depth = test == QUO_HARM_OBSERVED ? QUO_DEPTH_OBSERVED : QUO_DEPTH_RECOVERY;
  const QuoAnswer *answer = quo_run_investigate (run, depth, QUO_EFFORT_DEFAULT, is_cancelled);

  self->knows_recovery
    = answer->recovery != NULL && answer->recovery->state != QUO_RECOVERY_UNKNOWN;
  if (answer->result != QUO_ANSWER_FOUND && answer->result != QUO_ANSWER_FAILED)
    return;
  quo_each (const QuoFinding, finding, answer->findings)
    {
      if (!quo_finding_is_bad (finding) || finding->is_expected || finding->is_required)
        continue;
      if (self->anomalies == NULL)
        self->event = finding->event;
      quo_trial_harm_add (self, finding->kind->id, finding->title,
                          finding == answer->main ? answer->plain_sentence
                                                  : quo_finding_statement (finding));
    }
}

/* Returns the name by which a search can be asked for the harm or violation of @finding. */
static const char *
name_goal (const QuoFinding *finding)
{
  return finding->subject != NULL ? finding->subject : finding->kind->id;
}

static gboolean
is_wrong_data (const QuoFinding *finding)
{
  return quo_finding_is_bad (finding) && quo_finding_is_about_data (finding);
}

/* A search drops the expectations of violations. Returns: (transfer full): what they cover */
GPtrArray *
quo_list_expected_anomalies (QuoScenario *scenario, const volatile gint *is_cancelled)
{
  GPtrArray *goals = g_ptr_array_new_with_free_func (g_free);

  if (quo_scenario_n_expectations (scenario) == 0 || quo_scenario_has_programs (scenario))
    return goals;

  g_autoptr (QuoRun) run
    = quo_run_new (scenario, quo_run_planned_end (scenario), is_cancelled, NULL, NULL);

  if (quo_run_status (run) == QUO_SIM_CANCELLED)
    return goals;
  quo_each (const QuoFinding, finding, quo_run_answer (run)->findings)
    if (is_wrong_data (finding) && finding->is_expected)
      g_ptr_array_add (goals, g_strdup (name_goal (finding)));
  return goals;
}

/**
 * quo_trial_harm_init_wrong:
 * @expected: from quo_list_expected_anomalies()
 *
 * Keeps only the findings for which @run is graded as wrong, because faults usually cause some
 * outage. Harm that accompanies an expected anomaly is part of it.
 *
 * Returns: (transfer none) (nullable): the name of a goal that the first anomaly would break
 */
const char *
quo_trial_harm_init_wrong (QuoTrialHarm *self, QuoRun *run, GPtrArray *expected)
{
  const QuoAnswer *answer = quo_run_answer (run);
  const char *goal = NULL;

  *self = (QuoTrialHarm){ .test = QUO_HARM_OBSERVED, .event = QUO_NO_EVENT };
  quo_each (const QuoFinding, finding, answer->findings)
    if (is_wrong_data (finding)
        && g_ptr_array_find_with_equal_func (expected, name_goal (finding), g_str_equal, NULL))
      return NULL;
  quo_each (const QuoFinding, finding, answer->findings)
    {
      if (!is_wrong_data (finding) || finding->is_expected)
        continue;
      if (goal == NULL)
        {
          goal = name_goal (finding);
          self->event = finding->event;
        }
      quo_trial_harm_add (self, finding->kind->id, finding->title,
                          finding == answer->main ? answer->plain_sentence
                                                  : quo_finding_statement (finding));
    }
  return goal;
}

void
quo_trial_harm_clear (QuoTrialHarm *self)
{
  g_clear_pointer (&self->anomalies, g_array_unref);
}

static void
clear_group (gpointer data)
{
  QuoAnomalyGroup *self = data;

  g_free (self->kind);
  g_free (self->title);
}

static void
count_anomaly (GArray *groups, const QuoTrialAnomaly *anomaly, guint row, guint64 seed)
{
  quo_each (QuoAnomalyGroup, known, groups)
    if (g_str_equal (known->kind, anomaly->kind) && g_str_equal (known->title, anomaly->title))
      {
        known->n_runs++;
        return;
      }

  QuoAnomalyGroup group = { g_strdup (anomaly->kind), g_strdup (anomaly->title), 1, row, seed };

  g_array_append_val (groups, group);
}

void
quo_anomaly_totals_add (QuoAnomalyTotals *self, const QuoTrialHarm *harm, guint row, guint64 seed)
{
  self->n_runs++;
  self->n_by_test[harm->test]++;
  self->n_known_recoveries += harm->knows_recovery ? 1 : 0;
  if (harm->anomalies == NULL)
    return;
  if (self->n_anomalous++ == 0)
    {
      self->groups = g_array_new (FALSE, FALSE, sizeof (QuoAnomalyGroup));
      g_array_set_clear_func (self->groups, clear_group);
    }
  quo_each (const QuoTrialAnomaly, anomaly, harm->anomalies)
    count_anomaly (self->groups, anomaly, row, seed);
}

/* Returns: (transfer full) (nullable): "Anomaly found in 3 of 100 runs", or NULL if there is none */
char *
quo_anomaly_totals_headline (const QuoAnomalyTotals *self)
{
  if (self->n_anomalous == 0)
    return NULL;

  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Anomaly found in %u of %u run",
                                       "Anomaly found in %u of %u runs", self->n_runs),
                          self->n_anomalous, self->n_runs);
}

void
quo_anomaly_totals_clear (QuoAnomalyTotals *self)
{
  g_clear_pointer (&self->groups, g_array_unref);
  *self = (QuoAnomalyTotals){ 0 };
}
