/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Elections and consensus.
 *
 * The leader is the running node in a leader's role with the highest epoch. Another node in that
 * role is harmless unless the monitor finds that it acted, or no epoch tells the two apart.
 */

#include "answer/observe/control/control-private.h"

#include "answer/observe/work.h"
#include "answer/reaction.h"
#include "answer/vacancies.h"
#include "monitor/monitor.h"
#include "sim/pending-events.h"
#include "sim/results/step-bounds.h"
#include "trace/consensus.h"
#include "trace/fault-log.h"

#define ROUND_TRIPS_MAX 20000 /* events that are searched for a slow one */

static const QuoFindingKind kind_leader = { "leader", QUO_CLASS_PURPOSE };
static const QuoFindingKind kind_initial_leader = { "leader", QUO_CLASS_DETAIL };
static const QuoFindingKind kind_vacancy = { "time-without-leader", QUO_CLASS_DETAIL };
const QuoFindingKind quo_kind_deposed = { "deposed-leader", QUO_CLASS_PURPOSE };
static const QuoFindingKind kind_disrupted
  = { "disrupted-leader", QUO_CLASS_PURPOSE, .is_aside = TRUE, .is_disturbance = TRUE };
const QuoFindingKind quo_kind_was_without_quorum
  = { "was-without-quorum", QUO_CLASS_DETAIL, .is_aside = TRUE };
static const QuoFindingKind kind_chosen = { "chosen", QUO_CLASS_PURPOSE };

typedef struct
{
  QuoRoleTransition turn; /* in which it took the role or resumed, but with its present epoch */
  gboolean is_deposed;
} Claim;

typedef struct
{
  GArray *claims;
  QuoRoleTransition leader; /* the latest; its node is QUO_ANYBODY before the first */
  QuoRoleTransition former; /* the one before it */
  guint32 lost; /* the event in which the latest vacancy began, or the leader was replaced */
  gboolean is_vacant;
  QuoTime vacancy;         /* in all, since the first election */
  QuoFinishedWait longest; /* vacancy, whose subject is the leader before it */
  guint32 disruption;      /* the first delivery that left the cluster without its leader, or 0 */
  guint n_changes;
  gboolean has_overlap;
  QuoRoleTransition
    rivals[2];     /* the first two leaders of one epoch; the same node if there are none */
  QuoWork rivalry; /* has the leaders of the highest epoch; open while there are several */
} Leaders;

/* A cluster without a leader that has a quorum has open work, even if no node is running. */
static QuoWorkStatus
report (QuoSurvey *c, guint32 since, QuoTime closed)
{
  return quo_survey_report (c,
                            (QuoWork){ QUO_WORK_LEADER, .since = quo_trace_time (c->trace, since),
                                       .closed = closed });
}

static void
update_claims (Leaders *self, const QuoRoleTransition *turn)
{
  gboolean leads = turn->meaning == QUO_MEANS_LEADER && turn->life == QUO_LIFE_UP;
  guint i = 0;

  while (i < self->claims->len && g_array_index (self->claims, Claim, i).turn.node != turn->node)
    i++;
  if (i < self->claims->len && leads)
    g_array_index (self->claims, Claim, i).turn.epoch = turn->epoch;
  else if (i < self->claims->len)
    g_array_remove_index (self->claims, i);
  else if (leads)
    g_array_append_vals (self->claims, &(Claim){ *turn }, 1);
}

/* A cluster has not settled while several nodes lead its highest epoch. */
static void
follow_rivalry (Leaders *self, QuoSurvey *c, QuoTime now)
{
  GArray *nodes = self->rivalry.nodes;
  gboolean was_open = nodes->len > 1;
  gint64 highest = G_MININT64;

  g_array_set_size (nodes, 0);
  quo_each (const Claim, claim, self->claims)
    highest = MAX (highest, claim->turn.epoch);
  quo_each (const Claim, claim, self->claims)
    if (claim->turn.epoch == highest && !claim->is_deposed)
      g_array_append_vals (nodes, &claim->turn.node, 1);
  if (!was_open)
    self->rivalry.since = now;
  else if (nodes->len <= 1 && now > self->rivalry.since)
    quo_survey_report (c, (QuoWork){ QUO_WORK_LEADER, .number = QUO_LEADER_RIVALRY,
                                     .since = self->rivalry.since, .closed = now });
}

static void
count_vacancy (Leaders *self, QuoSurvey *c, QuoLeaderlessPeriod vacancy)
{
  QuoTime length
    = quo_trace_time (c->trace, vacancy.regained) - quo_trace_time (c->trace, vacancy.lost);

  if (self->leader.node == QUO_ANYBODY)
    return;
  self->vacancy += length;
  if (c->vacancies != NULL && length > 0)
    g_array_append_val (c->vacancies, vacancy);
}

/* Whether in @turn, @leader yields to the later epoch of a message, after some fault. */
static gboolean
is_disruption (QuoSurvey *c, const QuoRoleTransition *leader, const QuoRoleTransition *turn)
{
  guint32 last = quo_sim_step_last (c->sim, turn->event);

  return turn->node == leader->node && quo_run_first_fault (c->run) < turn->event
         && quo_trace_kind (c->trace, quo_trace_step (c->trace, turn->event)) == QUO_EVENT_DELIVER
         && quo_control_turn (c, turn->node, last).epoch > leader->epoch;
}

static void
add_disruption (QuoSurvey *c, guint32 delivery)
{
  QuoFinding *finding = quo_survey_add (c, &kind_disrupted, FALSE, delivery);
  guint sender = quo_trace_node (c->trace, quo_trace_cause (c->trace, delivery));

  quo_finding_add_node (finding, sender);
  quo_finding_describe (finding, _ ("Disruption"),
                        /* Translators: two nodes, a time, and “leader”, “primary” or “head”. */
                        _ ("%s deposed %s at %s, although there was no other %s"),
                        quo_survey_node (c, sender),
                        quo_survey_node (c, quo_trace_node (c->trace, delivery)),
                        quo_survey_time (c, finding->time), quo_control_title (c));
}

/* Finds the leader after all the turns of one instant, of which @turn is the last that matters. */
static void
settle (Leaders *self, QuoSurvey *c, const QuoRoleTransition *turn)
{
  const QuoRoleTransition *best = NULL;

  quo_each (const Claim, claim, self->claims)
    {
      if (claim->is_deposed || (best != NULL && claim->turn.epoch < best->epoch))
        continue;
      if (best != NULL && claim->turn.epoch == best->epoch
          && self->rivals[0].node == self->rivals[1].node)
        {
          self->rivals[0] = *best;
          self->rivals[1] = claim->turn;
        }
      best = &claim->turn;
    }
  /* Without a lossy failover, an old leader stays powerless even if its successor fails. */
  quo_each (Claim, claim, self->claims)
    claim->is_deposed
      |= best != NULL && claim->turn.epoch < best->epoch && !c->semantics->has_lossy_failover;
  if (self->is_vacant ? best == NULL : best != NULL && best->node == self->leader.node)
    return;
  if (!self->is_vacant)
    self->lost = turn->event;
  self->is_vacant = best == NULL;
  if (best == NULL && self->disruption == 0 && is_disruption (c, &self->leader, turn))
    self->disruption = quo_trace_step (c->trace, turn->event);
  if (best == NULL)
    return;
  count_vacancy (self, c, (QuoLeaderlessPeriod){ self->lost, turn->event, best->node });
  quo_control_keep_longer (c, &self->longest,
                           (QuoFinishedWait){ self->lost, turn->event, self->leader.node });
  report (c, self->lost, turn->time);
  self->n_changes += self->leader.node != QUO_ANYBODY && self->leader.node != best->node;
  self->former = self->leader;
  self->leader = *best;
}

static gboolean
is_election (QuoSurvey *c, const QuoFlight *flight)
{
  return MAX (flight->from, flight->to) < c->n_nodes
         && (quo_control_turn (c, flight->from, flight->send).meaning == QUO_MEANS_CANDIDATE
             || quo_control_turn (c, flight->to, flight->send).meaning == QUO_MEANS_CANDIDATE);
}

/* Whether @reply took longer than the timeout without a fault, and came after a new epoch began. */
static gboolean
is_too_late (QuoSurvey *c, const QuoFlight *request, const QuoFlight *reply, QuoTime timeout)
{
  if (request->from != reply->to || reply->ended - request->sent <= timeout
      || !is_election (c, request) || quo_trace_obstacle (c->index, request) != NULL
      || quo_trace_obstacle (c->index, reply) != NULL)
    return FALSE;
  return MAX (quo_control_turn (c, reply->to, reply->end).epoch,
              quo_control_turn (c, reply->from, reply->end).epoch)
         > quo_control_turn (c, request->from, request->send).epoch;
}

/* Explains why the elections since the finding's event have had no lasting result. */
static void
blame_elections (QuoSurvey *c, QuoFinding *finding)
{
  QuoTime timeout = quo_semantics_timeout (c->config);
  QuoFlight request, reply;

  for (guint32 i = MAX (finding->event, c->last - MIN (c->last, ROUND_TRIPS_MAX));
       i <= c->last && finding->cause == NULL; i++)
    if (quo_trace_kind (c->trace, i) == QUO_EVENT_DELIVER && quo_trace_flight (c->index, i, &reply)
        && quo_trace_flight (c->index, quo_trace_trigger (c->trace, reply.send), &request)
        && is_too_late (c, &request, &reply, timeout))
      {
        finding->cause_setting = g_intern_string (
          quo_survey_keep (c, g_strconcat ("options.", c->semantics->timeout, NULL)));
        finding->cause
          = g_strdup_printf (_ ("A round trip from %s to %s took %s, but %s is at most %s"),
                             quo_survey_node (c, request.from), quo_survey_node (c, request.to),
                             quo_survey_time (c, reply.ended - request.sent), c->semantics->timeout,
                             quo_survey_time (c, timeout));
        quo_finding_add_evidence (finding, request.send);
        quo_finding_add_evidence (finding, reply.send);
      }
}

/* Whether the continuation ends the vacancy with which the run ends. */
static gboolean
is_elected_later (QuoSurvey *c)
{
  quo_each (const QuoWork, work, c->recovery->work)
    if (work->kind == QUO_WORK_LEADER && work->since <= c->end && work->closed == QUO_TIME_NEVER)
      return FALSE;
  return TRUE;
}

/* The reason is the cause of harm. Without harm, there is no cause, so it is the course. */
static void
explain_vacancy (Leaders *self, QuoSurvey *c, QuoFinding *finding)
{
  g_autofree char *reason = quo_control_explain_vacancy (c, finding, self->lost, QUO_NO_EVENT);

  if (reason == NULL)
    return;
  if (finding->standing == QUO_STANDING_HARM)
    {
      finding->cause = g_steal_pointer (&reason);
      return;
    }

  gboolean has_election = finding->evidence->len > 0;

  if (self->leader.node == QUO_ANYBODY && has_election)
    quo_finding_describe (finding, finding->title, "%s", reason);
  else
    finding->course = g_steal_pointer (&reason);
}

static void
add_no_leader (Leaders *self, QuoSurvey *c)
{
  QuoTime wait = c->end - quo_trace_time (c->trace, self->lost);
  QuoFinding *finding = quo_survey_add (c, &quo_kind_no_leader, FALSE, self->lost);
  QuoWorkStatus work_status = report (c, self->lost, QUO_TIME_NEVER);
  gboolean is_harm = quo_survey_judge (c, finding, work_status);

  finding->duration = wait;
  quo_finding_describe (finding, _ ("No leader"),
                        /* Translators: “leader”, “primary” or “head”, and a time. */
                        self->leader.node == QUO_ANYBODY ? _ ("No node became %s in %s")
                                                         : _ ("There has been no %s since %s"),
                        quo_control_title (c),
                        quo_survey_time (c,
                                         self->leader.node == QUO_ANYBODY ? wait : finding->time));
  if (work_status == QUO_WORK_STATUS_STUCK && wait <= c->bound && is_elected_later (c))
    quo_finding_describe (finding, finding->title, "%s",
                          _ ("If the run continues, the cluster does not keep a leader"));
  if (is_harm)
    blame_elections (c, finding);
  else if (self->leader.node == QUO_ANYBODY)
    quo_finding_describe (finding, finding->title, _ ("The run ended before any node became %s"),
                          quo_control_title (c));
  if (finding->cause == NULL)
    explain_vacancy (self, c, finding);
  if (!is_harm)
    quo_control_name_stop (c, finding, self->lost);
}

static void
add_outage (QuoSurvey *c, const QuoFinishedWait *wait)
{
  QuoFinding *finding = quo_control_add_wait (c, &quo_kind_was_without_leader, wait);

  if (finding == NULL)
    return;
  /* Translators: “leader”, “primary” or “head”, and two times. */
  quo_finding_describe (finding, _ ("Time without a leader"), _ ("There was no %s from %s to %s"),
                        quo_control_title (c), quo_survey_time (c, finding->time),
                        quo_survey_time (c, finding->until));
}

static QuoFinding *
add_leader (Leaders *self, QuoSurvey *c)
{
  QuoFinding *finding = quo_survey_add (c, &kind_leader, FALSE, self->leader.event);
  guint node = self->leader.node, former = self->former.node;
  const char *name = quo_survey_node (c, node), *since = quo_survey_time (c, finding->time);
  QuoTime gap = finding->time - quo_trace_time (c->trace, self->lost);

  quo_finding_add_node (finding, node);
  finding->count = self->n_changes;
  if (finding->time == 0)
    finding->kind = &kind_initial_leader;
  /* Translators: a node; “leader”, “primary” or “head”; and a time. */
  quo_finding_describe (finding, _ ("Has a leader"),
                        finding->time > 0 ? _ ("%s has been %s since %s")
                                          : _ ("%s has been %s from the start"),
                        name, quo_control_title (c), since);
  if (former == QUO_ANYBODY || gap < 0 || (former == node && gap == 0))
    return finding;
  finding->duration = gap;
  quo_finding_add_evidence (finding, self->lost);
  quo_control_name_stop (c, finding, self->lost);
  if (former == node)
    {
      /* Translators: a node; “leader”, “primary” or “head”; a time; and a duration. */
      quo_finding_describe (finding, finding->title,
                            _ ("%s has been %s again since %s, after %s without one"), name,
                            quo_control_title (c), since, quo_survey_time (c, gap));
      return finding;
    }
  quo_finding_add_node (finding, former);
  quo_finding_describe (finding, _ ("Failover"),
                        gap > 0 ? _ ("%s replaced %s as %s at %s, after %s without one")
                                : _ ("%s replaced %s as %s at %s"),
                        name, quo_survey_node (c, former), quo_control_title (c), since,
                        quo_survey_time (c, gap));
  if (self->n_changes > 1)
    quo_finding_describe (finding, finding->title,
                          g_dngettext (GETTEXT_PACKAGE, "%s (%u change in all)",
                                       "%s (%u changes in all)", self->n_changes),
                          finding->sentence, self->n_changes);
  return finding;
}

static void
tell_lost_election (Leaders *self, QuoSurvey *c, QuoFinding *leader)
{
  leader->course = quo_control_explain_vacancy (c, leader, self->lost, self->leader.event);
}

/* Returns the event since which @leader has lacked a quorum just after @event, or QUO_NO_EVENT.
 * @is_reached receives the nodes that could still answer it then. */
static guint32
find_quorum_loss (QuoSurvey *c, guint leader, guint32 event, guint8 *is_reached)
{
  g_autofree guint32 *lost = g_new0 (guint32, c->n_nodes);
  guint32 since = 0;

  for (guint i = 0; i < c->n_nodes; i++)
    {
      const QuoFaultSpan *faults[]
        = { quo_trace_fault_at (c->index, QUO_FAULTS_STOPPING, i, i, event),
            quo_trace_cut_at (c->index, leader, i, event),
            quo_trace_cut_at (c->index, i, leader, event) };

      lost[i] = QUO_NO_EVENT;
      is_reached[i] = TRUE;
      for (guint j = 0; j < G_N_ELEMENTS (faults) && i != leader; j++)
        if (faults[j] != NULL)
          lost[i] = MIN (lost[i], faults[j]->begin);
    }
  while (since != QUO_NO_EVENT && quo_sim_is_quorum (c->sim, leader, is_reached))
    {
      since = QUO_NO_EVENT;
      for (guint i = 0; i < c->n_nodes; i++)
        if (is_reached[i] && lost[i] < since)
          since = lost[i];
      for (guint i = 0; i < c->n_nodes; i++)
        is_reached[i] = lost[i] > since;
    }
  return since;
}

/* Reports the last repair that gave the leader its quorum back. */
static void
report_regained_quorum (QuoSurvey *c, const QuoRoleTransition *leader, guint8 *is_reached)
{
  guint32 since = QUO_NO_EVENT, repair = leader->event;
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (c->index, &n);

  while (n-- > 0)
    {
      if (faults[n]->end == QUO_NO_EVENT || faults[n]->end <= repair)
        continue;

      guint32 loss = find_quorum_loss (c, leader->node, faults[n]->end - 1, is_reached);

      if (loss == QUO_NO_EVENT)
        continue;
      since = loss;
      repair = faults[n]->end;
    }
  if (since == QUO_NO_EVENT)
    return;

  QuoFinding *finding = quo_survey_add (c, &quo_kind_was_without_quorum, FALSE, since);

  finding->until = quo_trace_time (c->trace, repair);
  quo_finding_describe (finding, _ ("No quorum"), _ ("%s had no quorum from %s to %s"),
                        quo_survey_node (c, leader->node),
                        quo_survey_time (c, MAX (finding->time, leader->time)),
                        quo_survey_time (c, finding->until));
  report (c, since, finding->until);
}

static void
add_no_quorum (QuoSurvey *c, const QuoRoleTransition *turn)
{
  g_autofree guint8 *is_reached = g_new0 (guint8, c->n_nodes);
  guint leader = turn->node;
  guint32 since = find_quorum_loss (c, leader, c->last, is_reached);

  if (since == QUO_NO_EVENT)
    {
      report_regained_quorum (c, turn, is_reached);
      return;
    }

  QuoFinding *finding = quo_survey_add (c, &quo_kind_no_quorum, FALSE, since);

  for (guint i = 0; i < c->n_nodes; i++)
    if (!is_reached[i] && quo_trace_is_voter_for (c->index, c->n_events, leader, i))
      quo_finding_add_node (finding, i);
  quo_finding_describe (finding, _ ("No quorum"),
                        _ ("The leader, %s, has no quorum: %s could not answer it after %s"),
                        quo_survey_node (c, leader), quo_control_names (c, finding),
                        quo_survey_time (c, finding->time));
  quo_finding_add_node (finding, leader);
  quo_survey_judge (c, finding, report (c, since, QUO_TIME_NEVER));
}

static QuoFinding *
add_two_leaders (QuoSurvey *c, guint32 event, QuoRoleTransition one, QuoRoleTransition other)
{
  QuoFinding *finding = quo_survey_add (c, &quo_kind_two_leaders, TRUE, event);

  quo_finding_add_node (finding, one.node);
  quo_finding_add_node (finding, other.node);
  quo_finding_add_evidence (finding, MAX (one.event, other.event));
  return finding;
}

/* Adds the monitor's first alert of a split brain. One that no client has noticed is no harm. */
void
quo_control_split_brain (QuoSurvey *control)
{
  QuoMonitor *monitor = quo_run_monitor (control->run);
  g_autoptr (GArray) alerts
    = monitor != NULL ? quo_monitor_safety_alerts (monitor, QUO_TIME_MAX, NULL) : NULL;
  const QuoSafetyAlert *worst = NULL;

  quo_each (const QuoSafetyAlert, alert, alerts)
    if (alert->kind == QUO_ALERT_SPLIT_BRAIN
        && (worst == NULL || worst->is_unacknowledged > alert->is_unacknowledged))
      worst = alert;
  if (worst == NULL)
    return;

  QuoTime time = MAX (worst->spell.from, worst->acknowledged_at);
  guint32 event = MAX (quo_trace_find (control->trace, time), 1) - 1;

  while (event > 0 && quo_trace_node (control->trace, event) != worst->node
         && quo_trace_node (control->trace, event) != worst->other)
    event--;

  QuoFinding *finding
    = add_two_leaders (control, event, quo_control_turn (control, worst->node, event),
                       quo_control_turn (control, worst->other, event));

  finding->until = worst->spell.to;
  quo_finding_describe (finding, quo_alert_kind_title (worst->kind), "%s",
                        quo_survey_keep (control, quo_monitor_describe (monitor, worst)));
  if (!worst->is_unacknowledged)
    return;
  quo_finding_describe (finding, _ ("Deposed leader"),
                        _ ("%s both acted as %s at %s, but the deposed one acknowledged no "
                           "conflicting write"),
                        quo_control_names (control, finding), quo_control_title (control),
                        quo_survey_time (control, time));
  finding->kind = &quo_kind_deposed;
  finding->standing = QUO_STANDING_OUTCOME;
}

static void
add_rivals (Leaders *self, QuoSurvey *c)
{
  guint n = c->findings->len;

  quo_control_split_brain (c);
  if (c->findings->len == n && self->rivals[0].node != self->rivals[1].node)
    {
      QuoFinding *finding
        = add_two_leaders (c, self->rivals[1].event, self->rivals[0], self->rivals[1]);

      quo_finding_describe (finding, _ ("Two leaders"), _ ("%s both acted as %s at %s"),
                            quo_control_names (c, finding), quo_control_title (c),
                            quo_survey_time (c, finding->time));
    }
  quo_each (const Claim, claim, self->claims)
    if (c->findings->len == n && claim->turn.node != self->leader.node)
      {
        QuoFinding *finding = quo_survey_add (c, &quo_kind_deposed, FALSE, self->leader.event);

        quo_finding_add_node (finding, claim->turn.node);
        quo_finding_describe (finding, _ ("Deposed leader"),
                              _ ("%s still acts as %s too, because it has not learned that it was "
                                 "replaced"),
                              quo_control_names (c, finding), quo_control_title (c));
      }
}

static void
report_open_rivalry (Leaders *self, QuoSurvey *c)
{
  if (self->rivalry.nodes->len <= 1
      || quo_survey_report (c, self->rivalry) != QUO_WORK_STATUS_STUCK)
    return;
  quo_each (const QuoFinding, finding, c->findings)
    c->has_stuck_finding |= finding->kind == &quo_kind_two_leaders;
}

void
quo_control_leaders (QuoSurvey *control)
{
  g_autoptr (GArray) turns = quo_control_turns (control);
  g_autoptr (GArray) claims = g_array_new (FALSE, FALSE, sizeof (Claim));
  g_autoptr (GArray) highest = g_array_new (FALSE, FALSE, sizeof (guint));
  Leaders self
    = { claims, .leader.node = QUO_ANYBODY, .is_vacant = TRUE,
        .rivalry = { QUO_WORK_LEADER, NULL, QUO_LEADER_RIVALRY, highest, 0, QUO_TIME_NEVER } };
  const QuoRoleTransition *changed = NULL;

  quo_each (const QuoRoleTransition, turn, turns)
    {
      guint n = claims->len;

      if (changed != NULL && turn->time > changed->time)
        settle (&self, control, g_steal_pointer (&changed));
      update_claims (&self, turn);
      follow_rivalry (&self, control, turn->time);
      self.has_overlap
        |= claims->len > 1 || (turn->meaning == QUO_MEANS_LEADER && turn->life == QUO_LIFE_PAUSED);
      if (claims->len != n)
        changed = turn;
    }
  if (changed != NULL)
    settle (&self, control, changed);
  if (self.is_vacant)
    add_no_leader (&self, control);
  else
    tell_lost_election (&self, control, add_leader (&self, control));

  QuoTime told = g_array_index (control->findings, QuoFinding, control->findings->len - 1).duration;

  self.vacancy += self.is_vacant ? told : 0;
  if (self.vacancy > MAX (told, 0))
    {
      QuoFinding *finding = quo_survey_add (control, &kind_vacancy, FALSE, self.lost);

      finding->duration = self.vacancy;
      quo_finding_describe (finding, _ ("Time without a leader"),
                            _ ("There was no %s for %s in total, not counting startup"),
                            quo_control_title (control), quo_survey_time (control, self.vacancy));
    }
  if (!self.is_vacant)
    add_no_quorum (control, &self.leader);
  if (self.has_overlap && control->work == NULL)
    add_rivals (&self, control);
  if (claims->len > 1 && control->work == NULL)
    quo_control_primaries (control, &self.leader);
  report_open_rivalry (&self, control);
  add_outage (control, &self.longest);
  if (self.disruption != 0)
    add_disruption (control, self.disruption);
  quo_control_operators (control);
}

static QuoRoleTransition
find_first_proposal (QuoSurvey *c)
{
  g_autoptr (GArray) turns = quo_control_turns (c);
  QuoRoleTransition first = { QUO_NO_EVENT, .time = c->end };

  quo_each (const QuoRoleTransition, turn, turns)
    if (turn->meaning == QUO_MEANS_CANDIDATE && turn->event < first.event)
      first = *turn;
  return first;
}

static void
add_no_choice (QuoSurvey *c)
{
  QuoRoleTransition first = find_first_proposal (c);
  QuoFinding *finding = quo_survey_add (c, &quo_kind_no_choice, FALSE, first.event);
  QuoWork work = { QUO_WORK_CHOICE, .since = first.time, .closed = QUO_TIME_NEVER };

  quo_finding_describe (finding, _ ("No consensus"), _ ("No node learned a chosen value in %s"),
                        quo_survey_time (c, c->end));
  if (first.event != QUO_NO_EVENT && quo_survey_judge (c, finding, quo_survey_report (c, work)))
    blame_elections (c, finding);
  else
    quo_finding_describe (finding, finding->title, "%s",
                          first.event == QUO_NO_EVENT
                            ? _ ("No node proposed a value")
                            : _ ("The run ended before any node learned a chosen value"));
}

void
quo_control_choice (QuoSurvey *control)
{
  g_auto (QuoMap) learners = { 0 };
  g_autoptr (GArray) unaware = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoFinding *finding = NULL;
  QuoNote first = { 0 }, note;
  QuoTime latest = 0;

  quo_each_note (i, control->trace, QUO_MEANS_CHOSEN, 0, &note)
    {
      if (finding == NULL)
        {
          first = note;
          finding = quo_survey_add (control, &kind_chosen, FALSE, i);
          quo_survey_report (control, (QuoWork){ QUO_WORK_CHOICE,
                                                 .since = find_first_proposal (control).time,
                                                 .closed = finding->time });
          quo_finding_add_value (finding, note.node, quo_trace_name (control->trace, note.value));
        }
      if (note.value != first.value)
        {
          guint32 earlier = finding->event;

          g_array_set_size (control->findings, control->findings->len - 1);
          finding = quo_survey_add (control, &quo_kind_two_choices, TRUE, i);
          quo_finding_add_evidence (finding, earlier);
          quo_finding_add_node (finding, first.node);
          quo_finding_add_node (finding, note.node);
          quo_finding_describe (finding, _ ("Two values chosen"),
                                _ ("%s learned “%s”, but %s learned “%s”"),
                                quo_survey_node (control, first.node),
                                quo_trace_name (control->trace, first.value),
                                quo_survey_node (control, note.node),
                                quo_trace_name (control->trace, note.value));
          return;
        }
      if (quo_map_set (&learners, note.node, TRUE))
        latest = quo_trace_time (control->trace, i);
    }
  if (finding == NULL)
    {
      add_no_choice (control);
      return;
    }
  /* The choice has settled only when the last node has learned it. */
  quo_survey_report (control, (QuoWork){ QUO_WORK_CHOICE, .number = QUO_CHOICE_SPREAD,
                                         .since = finding->time, .closed = latest });
  for (guint node = 0; node < control->n_nodes; node++)
    if (quo_map_contains (&learners, node))
      quo_finding_add_node (finding, node);
    else if (quo_sim_is_running (control->sim, node))
      g_array_append_val (unaware, node);
  quo_finding_describe (finding, _ ("Value chosen"),
                        _ ("“%s” was chosen, and %s had learned it by %s"),
                        quo_trace_name (control->trace, first.value),
                        quo_control_names (control, finding), quo_survey_time (control, latest));
  if (unaware->len > 0)
    quo_finding_describe (finding, finding->title,
                          /* Translators: a sentence about the chosen value, and a list of nodes. */
                          g_dngettext (GETTEXT_PACKAGE, "%s, but %s has not learned it",
                                       "%s, but %s have not learned it", unaware->len),
                          finding->sentence, quo_survey_nodes (control, unaware));
}
