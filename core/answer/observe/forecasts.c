/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/forecasts.h"

#include "answer/observe/data/data-private.h"
#include "answer/observe/waits.h"

const QuoFindingKind quo_kind_later_outcome = { "later-outcome", QUO_CLASS_DETAIL };

static void
clear_forecast (gpointer data)
{
  QuoForecast *self = data;

  g_free (self->key);
  g_free (self->sentence);
}

/* Returns: (transfer full) (element-type QuoForecast): an empty array that owns its items */
GArray *
quo_forecasts_new (void)
{
  GArray *forecasts = g_array_new (FALSE, FALSE, sizeof (QuoForecast));

  g_array_set_clear_func (forecasts, clear_forecast);
  return forecasts;
}

/* @copy: a continued run, before its probes
 * @findings: those that quo_run_work() has added for it */
void
quo_forecasts_collect (GArray *forecasts, QuoRun *copy, GArray *findings)
{
  g_auto (QuoSurvey) survey = { NULL };
  guint n_about_work = findings->len;

  quo_survey_init (&survey, copy, findings);
  survey.is_forecast = TRUE;
  survey.monitor = quo_run_monitor (copy);
  /* This lists the requests, among which increments are sought. */
  g_array_unref (quo_survey_measure_waits (&survey).open);
  quo_survey_increments (&survey);
  if (survey.monitor != NULL)
    {
      quo_survey_lost_writes (&survey);
      quo_survey_discarded_write (&survey);
    }
  for (guint i = 0; i < findings->len; i++)
    {
      const QuoFinding *finding = &g_array_index (findings, QuoFinding, i);
      gboolean is_unsafe = finding->kind->rank == QUO_CLASS_SAFETY && quo_finding_is_bad (finding);

      if (i < n_about_work && !is_unsafe)
        continue;

      QuoForecast forecast = { finding->kind, finding->standing, finding->event,
                               g_strdup (finding->key), g_strdup (finding->sentence) };

      g_array_append_val (forecasts, forecast);
    }
}

/* Where both have the same event, the run's standing applies, because it knows the expectations. */
static gboolean
is_reported (QuoSurvey *self, const QuoForecast *forecast, gboolean is_harm)
{
  quo_each (const QuoFinding, finding, self->findings)
    {
      const char *id = finding->verdict != NULL ? finding->verdict->anomaly : finding->kind->id;

      if (g_strcmp0 (id, forecast->kind->id) == 0
          && (!is_harm || finding->event == forecast->event || quo_finding_is_bad (finding)))
        return TRUE;
    }
  return FALSE;
}

/* Adds the forecasts of the kinds that the run itself does not show. */
void
quo_survey_add_forecasts (QuoSurvey *self)
{
  if (self->recovery == NULL)
    return;
  quo_each (const QuoForecast, forecast, quo_recovery_details (self->recovery)->forecasts)
    {
      gboolean is_harm
        = forecast->standing == QUO_STANDING_HARM
          || (forecast->kind == &quo_kind_lost_write && !quo_survey_allows_reordering (self, TRUE));

      if (is_reported (self, forecast, is_harm))
        continue;

      QuoFinding *finding
        = quo_survey_add (self, is_harm ? &quo_kind_later_harm : &quo_kind_later_outcome, is_harm,
                          QUO_NO_EVENT);

      finding->subject = forecast->kind->id;
      finding->key = g_strdup (forecast->key);
      quo_finding_describe (
        finding, is_harm ? _ ("Harm after the end") : _ ("Outcome after the end"),
        /* Translators: %s is a sentence, such as “A wrongly declared B failed at 2 s”. */
        _ ("%s (in a continuation of the run)"), forecast->sentence);
    }
}
