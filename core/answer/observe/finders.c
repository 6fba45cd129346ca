/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/finders.h"

#include "answer/observe/control/control-private.h"
#include "answer/observe/data/data-private.h"
#include "answer/observe/forecasts.h"
#include "sim/pending-events.h"

/* Runs the finders that detect work. */
void
quo_survey_find_work (QuoSurvey *self)
{
  static const struct
  {
    QuoAbout about;
    void (*find) (QuoSurvey *survey);
  } finders[] = {
    { QUO_ABOUT_COMMIT, quo_control_commits },      { QUO_ABOUT_SAGAS, quo_control_sagas },
    { QUO_ABOUT_LEADER, quo_control_leaders },      { QUO_ABOUT_CHOICE, quo_control_choice },
    { QUO_ABOUT_FAILURES, quo_control_failures },   { QUO_ABOUT_LOCK, quo_control_lock },
    { QUO_ABOUT_BROADCAST, quo_survey_broadcasts }, { QUO_ABOUT_SNAPSHOT, quo_survey_snapshots },
  };

  g_assert (self->config != NULL);
  if (self->n_events == 0)
    return;
  self->monitor = quo_run_monitor (self->run);
  for (guint i = 0; i < G_N_ELEMENTS (finders); i++)
    if (quo_declaration_is_about (self->declaration, finders[i].about))
      finders[i].find (self);
  if (self->monitor != NULL)
    quo_survey_replicas (self);
  if (self->monitor != NULL && quo_declaration_is_about (self->declaration, QUO_ABOUT_SPREAD))
    quo_survey_stranded_updates (self);
  else if (self->monitor != NULL)
    quo_survey_stranded_write (self);
}

/* Adds what the protocol did in @run, which has a trace. Its main outcome comes first.
 *
 * @recovery: (nullable): decides which unfinished work is harm
 * @vacancies: (nullable): receives each QuoLeaderlessPeriod */
QuoSurveyTotals
quo_findings_add_survey (GArray *findings,
                         QuoRun *run,
                         const QuoRecovery *recovery,
                         GArray *vacancies)
{
  g_auto (QuoSurvey) self = { NULL };
  QuoSurveyTotals totals = { 0 };

  quo_survey_init (&self, run, findings);
  self.vacancies = vacancies;
  if (self.n_events == 0)
    return totals;
  self.monitor = quo_run_monitor (run);
  if (self.config == NULL)
    {
      quo_control_split_brain (&self);
      quo_survey_polls (&self);
      return totals;
    }
  quo_survey_set_recovery (&self, recovery);
  if (self.monitor != NULL && quo_declaration_is_about (self.declaration, QUO_ABOUT_SPREAD))
    quo_survey_spread (&self);
  if (self.monitor != NULL)
    quo_survey_discarded_write (&self);
  quo_survey_find_work (&self);
  totals.service = quo_control_service (&self);
  quo_survey_add_later_work (&self);
  quo_survey_data (&self);
  quo_survey_add_forecasts (&self);
  totals.has_open_work = self.has_open_work;
  totals.is_stopped = TRUE;
  for (guint i = 0; i < self.n_nodes; i++)
    totals.is_stopped &= !quo_sim_is_running (self.sim, i);
  return totals;
}
