/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The findings on data that involve no open work. */

#include "answer/observe/data/data-private.h"

static const QuoFindingKind kind_fill_race = { "fill-race", QUO_CLASS_DETAIL };

/* A cache that is invalidated has a race between its fill and a write. */
static void
survey_fill_race (QuoSurvey *self)
{
  guint32 fill_end = 0;
  gboolean invalidates = FALSE;

  quo_each_event (send, self->trace, QUO_EVENT_SEND, 0, QUO_NO_EVENT)
    {
      guint32 bit = send.what < 32 ? 1U << send.what : 0;

      if ((self->data->fills & bit) != 0)
        fill_end = MAX (fill_end, send.peer);
      if ((self->data->invalidations & bit) != 0 && send.index < fill_end)
        return;
      invalidates |= (self->data->invalidations & bit) != 0;
    }
  if (invalidates && fill_end > 0)
    quo_finding_describe (quo_findings_add (self->findings, self->run, &kind_fill_race,
                                            QUO_STANDING_UNEXERCISED, QUO_NO_EVENT),
                          _ ("Fill race not tested"), "%s",
                          _ ("No invalidation was sent while a value was on its way to a cache; "
                             "to test that race, delay the value and then write"));
}

/* A recording of a real database has only polls, which the monitor interprets. */
void
quo_survey_polls (QuoSurvey *self)
{
  if (self->monitor == NULL)
    return;

  g_autoptr (GArray) alerts
    = quo_monitor_safety_alerts (self->monitor, quo_run_lag_threshold (self->run), NULL);
  QuoFinding *finding = NULL;

  quo_each (const QuoSafetyAlert, alert, alerts)
    {
      const QuoFindingKind *kind
        = alert->kind == QUO_ALERT_LOST_WRITE ? &quo_kind_lost_write : &quo_kind_no_convergence;

      if (alert->kind == QUO_ALERT_SPLIT_BRAIN)
        continue;
      if (finding == NULL || finding->kind != kind)
        {
          finding = quo_survey_add (self, kind, TRUE, QUO_NO_EVENT);
          finding->time = alert->spell.from;
          finding->key = g_strdup (quo_trace_name (self->trace, alert->key));
          finding->count = 0;
          quo_finding_describe (finding, quo_alert_kind_title (alert->kind), "%s",
                                quo_survey_keep (self,
                                                 quo_monitor_describe (self->monitor, alert)));
        }
      finding->count++;
    }
}

/* Adds at most one finding of each kind. */
void
quo_survey_data (QuoSurvey *self)
{
  guint about = self->semantics->about;

  quo_survey_increments (self);
  if (self->monitor != NULL)
    {
      quo_survey_lost_writes (self);
      quo_survey_truncations (self);
    }
  quo_survey_lost_disks (self);
  if (quo_declaration_has_note (self->declaration, QUO_MEANS_HELD_BACK))
    quo_survey_holds (self);
  if ((about & QUO_ABOUT_CLOCKS) != 0)
    quo_survey_clocks (self);
  if (self->data->invalidations != 0)
    survey_fill_race (self);
}
