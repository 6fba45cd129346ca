/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A distributed lock. A paused worker is still in its critical section. */

#include "answer/observe/control/control-private.h"

#include "answer/observe/work.h"
#include "contract/conditions.h"
#include "sim/pending-events.h"

static const QuoFindingKind kind_granted = { "lock-granted", QUO_CLASS_PURPOSE };
static const QuoFindingKind kind_uncontended = { "lock-contention", QUO_CLASS_DETAIL };

/* Fencing does not prevent two holders, but makes them harmless, whether or not the older one writes. */
static gboolean
is_fenced (QuoSurvey *c)
{
  return c->semantics->fencing != NULL && quo_condition_holds (c->config, c->semantics->fencing)
         && quo_sim_n_violations (c->sim) == 0;
}

static void
add_two_holders (QuoSurvey *c, const QuoRoleTransition *states, const QuoRoleTransition *second)
{
  QuoFinding *finding = quo_survey_add (c, &quo_kind_two_holders, !is_fenced (c), second->event);
  guint node = 0;
  QuoNote note;

  while (states[node].meaning != QUO_MEANS_LOCK_HELD)
    node++;
  quo_finding_add_node (finding, node);
  quo_finding_add_node (finding, second->node);
  quo_finding_add_evidence (finding, states[node].event);
  quo_finding_describe (finding, _ ("Two lock holders"),
                        _ ("%s were both in the critical section at %s"),
                        quo_control_names (c, finding), quo_survey_time (c, finding->time));
  quo_each_note (i, c->trace, QUO_MEANS_REJECTED, second->event, &note)
    if (note.number == states[node].epoch)
      {
        quo_finding_add_evidence (finding, i);
        quo_finding_describe (finding, finding->title, _ ("%s, but %s rejected the older token"),
                              finding->sentence, quo_survey_node (c, note.node));
        return;
      }
  if (is_fenced (c))
    quo_finding_describe (finding, finding->title, _ ("%s, but the data was not harmed"),
                          finding->sentence);
}

/* A worker has open work while it waits for the lock, and while it is in its critical section. */
static QuoWorkStatus
report (QuoSurvey *c, const QuoRoleTransition *state, QuoTime closed)
{
  gboolean is_held = state->meaning == QUO_MEANS_LOCK_HELD;

  if (!is_held && state->meaning != QUO_MEANS_LOCK_WANTED)
    return QUO_WORK_STATUS_CLOSED;

  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  char buffer[32];

  g_array_append_vals (nodes, &state->node, 1);
  return quo_survey_report (c, (QuoWork){ QUO_WORK_LOCK,
                                          (char *) quo_trace_label (c->trace, state->node, buffer),
                                          is_held ? QUO_LOCK_SECTION : 0, nodes, state->time,
                                          closed });
}

/* Reports the running workers that wait. Returns whether one has waited long enough to mention. */
static gboolean
add_starved (QuoSurvey *c, const QuoRoleTransition *states)
{
  QuoWorkStatus worst = QUO_WORK_STATUS_CLOSED;
  QuoRoleTransition wanted = { .time = c->end };

  for (guint i = 0; i < c->n_nodes; i++)
    {
      if (!quo_sim_is_running (c->sim, i))
        continue;

      QuoWorkStatus work_status = report (c, &states[i], QUO_TIME_NEVER);

      if (states[i].meaning != QUO_MEANS_LOCK_WANTED)
        continue;
      if (work_status > worst || (work_status == worst && states[i].time < wanted.time))
        wanted = states[i];
      worst = MAX (worst, work_status);
    }
  if (worst < QUO_WORK_STATUS_OVERDUE && c->end - wanted.time <= MIN (c->timeouts, QUO_SECOND))
    return FALSE;

  QuoFinding *finding = quo_survey_add (c, &quo_kind_starved, FALSE, wanted.event);

  finding->duration = c->end - wanted.time;
  quo_finding_add_node (finding, wanted.node);
  quo_finding_describe (finding, _ ("Lock not granted"),
                        _ ("%s has been waiting for the lock since %s"),
                        quo_control_names (c, finding), quo_survey_time (c, finding->time));
  quo_survey_judge (c, finding, worst);
  return TRUE;
}

void
quo_control_lock (QuoSurvey *control)
{
  g_autoptr (GArray) turns = quo_control_turns (control);
  g_autofree QuoRoleTransition *states = g_new0 (QuoRoleTransition, control->n_nodes);
  g_autofree gboolean *has_held = g_new0 (gboolean, control->n_nodes);
  int counts[QUO_N_MEANINGS] = { 0 };
  guint n_grants = 0, n_overlaps = 0;
  guint32 first = QUO_NO_EVENT;
  gboolean is_contended = FALSE;

  quo_each (const QuoRoleTransition, turn, turns)
    {
      if (turn->meaning == states[turn->node].meaning)
        continue;
      if (turn->meaning == QUO_MEANS_LOCK_HELD)
        {
          if (counts[QUO_MEANS_LOCK_HELD] > 0 && n_overlaps++ == 0)
            add_two_holders (control, states, turn);
          first = MIN (first, turn->event);
          has_held[turn->node] = TRUE;
          n_grants++;
        }
      report (control, &states[turn->node], turn->time);
      counts[states[turn->node].meaning]--;
      counts[turn->meaning]++;
      states[turn->node] = *turn;
    }
  for (guint32 i = 0; i <= control->last && !is_contended; i++)
    {
      QuoFlight flight;

      is_contended
        = n_overlaps > 0 || (quo_trace_flight (control->index, i, &flight) && flight.is_refusal);
    }

  QuoFinding *finding = quo_survey_add (control, &kind_granted, FALSE, first);

  for (guint i = 0; i < control->n_nodes; i++)
    if (has_held[i])
      quo_finding_add_node (finding, i);
  finding->count = n_grants;
  quo_finding_describe (finding, _ ("Lock"),
                        n_grants == 0
                          ? _ ("No worker acquired the lock")
                          : g_dngettext (GETTEXT_PACKAGE, "The lock was acquired %u time, by %s",
                                         "The lock was acquired %u times, by %s", n_grants),
                        n_grants, quo_control_names (control, finding));
  if (n_grants == 1)
    quo_finding_describe (finding, _ ("Lock"), _ ("%s acquired the lock at %s"),
                          quo_control_names (control, finding),
                          quo_survey_time (control, finding->time));
  if (!add_starved (control, states) && !is_contended)
    quo_finding_describe (quo_findings_add (control->findings, control->run, &kind_uncontended,
                                            QUO_STANDING_UNEXERCISED, QUO_NO_EVENT),
                          _ ("No contention"), _ ("No request for the lock was refused"));
}
