/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/anomalies.h"

#include "answer/experiment/investigate.h"
#include "base/each.h"
#include "base/gettext.h"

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

/* A failed run keeps its harm, because a sweep ignores expectations about a single seed. In
 * contrast, harm that accompanies an expected anomaly is part of it. */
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
                          finding == answer->main ? answer->sentence
                                                  : quo_finding_statement (finding));
    }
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
