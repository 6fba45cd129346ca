/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/work-status.h"

#include "answer/observe/checks.h"
#include "answer/observe/work.h"

static const struct
{
  gboolean is_wait; /* it blocks somebody, so it is harm if it is long, even if it ends */
  const QuoFindingKind *kind;
  const char *title;
  const char *sentence;
} kinds[] = {
  [QUO_WORK_TRANSACTION] = { TRUE, &quo_kind_in_doubt, N_ ("Commit blocked"),
                             N_ ("If the run continues, T%s stays undecided") },
  [QUO_WORK_SAGA] = { TRUE, &quo_kind_saga_stuck, N_ ("Saga stuck"),
                      N_ ("If the run continues, saga %s does not finish") },
  [QUO_WORK_LEADER] = { TRUE, &quo_kind_no_leader, N_ ("No leader"),
                        N_ ("If the run continues, the cluster does not keep a leader") },
  [QUO_WORK_CHOICE] = { TRUE, &quo_kind_no_choice, N_ ("No consensus"),
                        N_ ("If the run continues, no value is chosen") },
  [QUO_WORK_DETECTION] = { FALSE, &quo_kind_wrongly_suspected, N_ ("False suspicion"),
                           N_ ("If the run continues, false suspicions of %s persist") },
  [QUO_WORK_LOCK] = { TRUE, &quo_kind_starved, N_ ("Lock not granted"),
                      N_ ("If the run continues, %s keeps waiting for the lock") },
  [QUO_WORK_REPLICAS] = { FALSE, &quo_kind_no_convergence, N_ ("No convergence"),
                          N_ ("If the run continues, the replicas of key %s diverge") },
  [QUO_WORK_BROADCAST] = { FALSE, &quo_kind_undelivered, N_ ("Not delivered"),
                           N_ ("If the run continues, the message %s stays undelivered") },
  [QUO_WORK_SNAPSHOT] = { FALSE, &quo_kind_unfinished_snapshot, N_ ("Snapshot unfinished"),
                          N_ ("If the run continues, snapshot %s does not finish") },
};

static gint64
hash_work (const QuoWork *work)
{
  return work->number + (work->key != NULL ? g_str_hash (work->key) : 0);
}

/* @recovery: (nullable): is settled or stuck, and outlives the survey */
void
quo_survey_set_recovery (QuoSurvey *self, const QuoRecovery *recovery)
{
  self->recovery = recovery;
  if (recovery == NULL)
    return;
  quo_each (QuoWork, work, recovery->work)
    {
      if (!quo_map_contains (&self->later_work, hash_work (work)))
        quo_map_insert (&self->later_work, hash_work (work), g_ptr_array_new ());
      g_ptr_array_add (quo_map_lookup (&self->later_work, hash_work (work)), work);
    }
}

/* Whether the continuation shows that @node waits for @work forever, or beyond the bound. */
gboolean
quo_survey_is_blocked (QuoSurvey *self, const QuoWork *work, guint node)
{
  const GPtrArray *candidates = quo_map_lookup (&self->later_work, hash_work (work));

  quo_each_pointer (const QuoWork, later, candidates)
    quo_each (const guint, each, later->nodes)
      if (*each == node && quo_work_is_same (later, work)
          && later->closed - later->since > self->bound)
        return TRUE;
  return FALSE;
}

static QuoWorkStatus
find_work_status (const QuoSurvey *self, const QuoWork *work)
{
  const GPtrArray *candidates = quo_map_lookup (&self->later_work, hash_work (work));
  QuoTime closed = self->end;

  quo_each_pointer (const QuoWork, later, candidates)
    {
      if (!quo_work_is_same (later, work))
        continue;
      if (later->is_harmless)
        return QUO_WORK_STATUS_UNSEEN;
      if (later->closed == QUO_TIME_NEVER && self->recovery->state == QUO_RECOVERY_STUCK)
        return QUO_WORK_STATUS_STUCK;
      if (later->since <= self->end)
        closed = MAX (closed, later->closed);
    }

  QuoTime wait = closed - work->since;

  return kinds[work->kind].is_wait && wait > self->bound ? QUO_WORK_STATUS_OVERDUE
                                                         : QUO_WORK_STATUS_SETTLING;
}

/* @work is borrowed, and its nodes may be NULL. */
QuoWorkStatus
quo_survey_report (QuoSurvey *self, QuoWork work)
{
  if (self->work != NULL)
    quo_work_array_add_copy (self->work, &work);
  if (work.closed != QUO_TIME_NEVER)
    return QUO_WORK_STATUS_CLOSED;
  self->has_open_work = TRUE;
  if (self->recovery != NULL)
    return find_work_status (self, &work);

  gboolean is_lag = !kinds[work.kind].is_wait && work.kind != QUO_WORK_DETECTION;
  QuoTime bound = is_lag ? quo_run_lag_threshold (self->run) : self->bound;

  return self->end - work.since > bound ? QUO_WORK_STATUS_OVERDUE : QUO_WORK_STATUS_UNTESTED;
}

/* Sets the standing of a finding that has its kind, time, nodes and key, and returns whether it is
 * harm. Without a test of recovery, harm that the scenario expects need not last long. */
gboolean
quo_survey_judge (QuoSurvey *self, QuoFinding *finding, QuoWorkStatus work_status)
{
  gboolean is_expected = work_status == QUO_WORK_STATUS_UNTESTED && self->work == NULL
                         && quo_run_expects_finding (self->run, finding);
  gboolean is_harm = work_status >= QUO_WORK_STATUS_OVERDUE || is_expected;

  self->has_stuck_finding |= work_status == QUO_WORK_STATUS_STUCK;
  finding->standing = is_harm ? QUO_STANDING_HARM : QUO_STANDING_OUTCOME;
  return is_harm;
}

static const char *
name_subject (QuoSurvey *self, const QuoWork *work)
{
  return work->key != NULL ? work->key : quo_survey_text (self, "%" G_GINT64_FORMAT, work->number);
}

/* Gives a stuck run a finding if its work opens only after the end, or keeps recurring. */
void
quo_survey_add_later_work (QuoSurvey *self)
{
  const QuoWork *last = NULL;

  if (self->recovery == NULL || self->recovery->state != QUO_RECOVERY_STUCK
      || self->has_stuck_finding)
    return;
  quo_each (const QuoWork, work, self->recovery->work)
    if (!work->is_harmless && work->closed == QUO_TIME_NEVER && last == NULL)
      last = work;
  if (last == NULL)
    return;
  if (last->kind == QUO_WORK_LOCK && last->number == QUO_LOCK_SECTION)
    {
      quo_finding_describe (quo_survey_add (self, &quo_kind_no_service, TRUE, QUO_NO_EVENT),
                            _ ("No service"),
                            _ ("If the run continues, %s does not finish its critical section"),
                            last->key);
      return;
    }

  QuoFinding *finding = quo_survey_add (self, kinds[last->kind].kind, TRUE, QUO_NO_EVENT);

  if (last->kind == QUO_WORK_REPLICAS)
    finding->key = g_strdup (last->key);
  g_array_append_vals (finding->nodes, last->nodes->data, last->nodes->len);

  g_autoptr (GString) sentence = g_string_new (_ (kinds[last->kind].sentence));

  g_string_replace (sentence, "%s", name_subject (self, last), 1);
  if (last->kind == QUO_WORK_LEADER && last->nodes->len > 1)
    g_string_printf (sentence, _ ("If the run continues, %s keep leading at the same time"),
                     quo_survey_nodes (self, last->nodes));
  quo_finding_describe (finding, _ (kinds[last->kind].title), "%s", sentence->str);
}
