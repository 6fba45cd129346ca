/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The scenario runs without an end, until it has been quiet for as long as the answer lets anybody
 * wait. Its duration then covers the time at which it settled, and whatever else a picture must show:
 * actions, operations, changes of stores, reactions to the last fault, and the messages that follow
 * from them. Traffic that goes on even then, such as heartbeats, never counts. If work is still open
 * or an operation is pending, it is stuck.
 */

#include "answer/experiment/settling.h"

#include "answer/observe/open-work.h"
#include "answer/observe/settled.h"
#include "answer/observe/survey.h"
#include "run/index.h"
#include "run/run-private.h"
#include "run/steps.h"
#include "scenario/automatic-until.h"
#include "scenario/program.h"
#include "sim/pending-events.h"
#include "sim/results/cost.h"
#include "sim/sim.h"

/* An editor waits for the result, so it gets a small part of the budget. */
#define COST_MAX     (QUO_COST_BUDGET / 16)
#define SLICE_EVENTS 256
#define NODES_MAX    1000

/* The slowest data types take this many times as long for a large message as the budget assumes. */
#define SLOWEST_MERGE 8

#define UNTIL_MIN (50 * QUO_MILLISECOND)

/* The kinds of messages and timers are numbered within a byte. */
#define N_KINDS 256

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  QuoTime patience; /* how long it must be quiet */
  QuoTime active;   /* when it was last not quiet */
  QuoTime progress; /* the same, apart from clients that gave up */
  gboolean is_unfinished;
} Watch;

static QuoTime
find_patience (QuoRun *run)
{
  g_auto (QuoSurvey) survey = { NULL };

  quo_survey_init (&survey, run, NULL);

  QuoTime patience = survey.bound;

  for (guint i = 0; i < survey.config->n_clients; i++)
    if (survey.config->clients[i].timeout != QUO_TIME_NEVER)
      patience = MAX (patience, 2 * survey.config->clients[i].timeout);
  return patience;
}

/* Returns FALSE if the budget or a limit of the scenario is exhausted first. */
static gboolean
advance (Watch *self, QuoTime until)
{
  if (until > MIN (self->run->scenario->time_limit, QUO_TIME_MAX))
    return FALSE;
  for (guint32 n_added = SLICE_EVENTS; n_added >= SLICE_EVENTS;)
    {
      guint32 n_before = quo_run_n_events (self->run);
      QuoSimStatus status = quo_sim_run (self->run->sim, until, SLICE_EVENTS, NULL);
      guint32 n_events = quo_run_n_events (self->run);
      guint64 of_messages = quo_sim_cost (self->run->sim) - n_events;

      if (quo_sim_status_is_limit (status) || n_events + SLOWEST_MERGE * of_messages >= COST_MAX)
        return FALSE;
      n_added = n_events - n_before;
    }
  quo_run_follow_trace (self->run);
  quo_run_follow_derived (self->run, FALSE);
  return TRUE;
}

/* A timer that expires an entry is housekeeping, unless it closes work. */
static gboolean
is_activity (QuoTrace *trace, guint32 event, guint32 store)
{
  QuoChangeReader reader;
  QuoChange change;

  switch ((int) quo_trace_kind (trace, event))
    {
    case QUO_EVENT_ACTION:
    case QUO_EVENT_INVOKE:
    case QUO_EVENT_RETURN:
    case QUO_EVENT_VIOLATION:
      return TRUE;
    default:
      quo_trace_changes (trace, event, &reader);
      return quo_change_reader_next_of (&reader, store, &change)
             && quo_trace_kind (trace, quo_trace_step (trace, event)) != QUO_EVENT_TIMEOUT;
    }
}

static gboolean
is_giving_up (QuoTrace *trace, guint32 event)
{
  guint32 cause = quo_trace_cause (trace, event);

  return quo_trace_kind (trace, event) == QUO_EVENT_RETURN && cause != QUO_NO_EVENT
         && quo_trace_kind (trace, cause) == QUO_EVENT_TIMEOUT;
}

static void
note_progress (Watch *self, QuoTime time)
{
  self->progress = MAX (self->progress, time);
  self->active = MAX (self->active, time);
}

static void
review_events (Watch *self)
{
  QuoTrace *trace = self->trace;
  guint32 store
    = quo_field_bit (quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STORE));

  for (guint32 i = quo_trace_length (trace); i-- > 0;)
    if (is_giving_up (trace, i))
      self->active = MAX (self->active, quo_trace_time (trace, i));
    else if (is_activity (trace, i, store))
      {
        note_progress (self, quo_trace_time (trace, i));
        return;
      }
}

/* Returns when a fault last began or was repaired, or QUO_NO_EVENT. */
static guint32
find_last_fault (QuoTraceIndex *index)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (index, &n);
  guint32 last = n > 0 ? 0 : QUO_NO_EVENT;

  for (guint i = 0; i < n; i++)
    last = MAX (last, faults[i]->is_repaired ? faults[i]->end : faults[i]->begin);
  return last;
}

/* A node's first change of role after the last fault is its reaction. Later ones may never cease. */
static void
review_reactions (Watch *self)
{
  QuoTraceIndex *index = quo_run_index (self->run);
  guint32 fault = find_last_fault (index);

  for (guint node = 0; fault != QUO_NO_EVENT && node < quo_trace_n_nodes (self->trace); node++)
    {
      guint n = 0, i = 1;
      const QuoRoleSpan *spans
        = quo_trace_index_spans (index, node, quo_trace_length (self->trace), &n);

      while (i < n && (spans[i].event <= fault || spans[i].role == spans[i - 1].role))
        i++;
      if (i < n)
        note_progress (self, quo_trace_time (self->trace, spans[i].event));
    }
}

/* Returns the latest time that the scenario names for an action or an expectation. */
static QuoTime
find_last_named_time (QuoScenario *scenario)
{
  QuoTime last = 0;

  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    if (!quo_scenario_action_is_off (scenario, i))
      last = MAX (last, quo_scenario_action_time (scenario, i));
  for (guint i = 0; i < quo_scenario_n_expectations (scenario); i++)
    if (quo_scenario_expectation (scenario, i)->at != QUO_TIME_NEVER)
      last = MAX (last, quo_scenario_expectation (scenario, i)->at);
  return last;
}

/* Returns whether the run has been quiet for long enough, and nothing is scheduled. */
static gboolean
review (Watch *self)
{
  g_autoptr (GArray) all = quo_run_work (self->run, NULL);
  QuoSettledTimes times = quo_run_find_settled_times (self->run, all);
  g_auto (QuoPendingEvents) pending_events = { NULL };

  quo_pending_events_init (&pending_events, self->run->sim);
  review_events (self);
  review_reactions (self);
  note_progress (self, MAX (times.repaired, times.calm));
  self->is_unfinished = quo_sim_figure (self->run->sim, QUO_FIGURE_OPS_OPEN) > 0;
  quo_each (const QuoWork, work, all)
    if (work->closed == QUO_TIME_NEVER)
      {
        self->is_unfinished = TRUE;
        note_progress (self, work->since);
      }
  return !pending_events.has_script && quo_run_end (self->run) - self->active >= self->patience;
}

/* Returns when the last message was sent of any kind that is no longer sent, such as a rumor. */
static QuoTime
find_end_of_traffic (const Watch *self)
{
  QuoTime sent[N_KINDS] = { 0 }, last = 0;

  quo_each_event (send, self->trace, QUO_EVENT_SEND, 0, QUO_NO_EVENT)
    sent[send.what % N_KINDS] = send.time;
  for (guint i = 0; i < N_KINDS; i++)
    if (quo_run_end (self->run) - sent[i] >= self->patience)
      last = MAX (last, sent[i]);
  return last;
}

static gboolean
is_waiting_timer (QuoTrace *trace, guint timer)
{
  const QuoTimerSpec *timers = quo_trace_declaration (trace)->timers;

  for (guint i = 0; timers != NULL && timers[i].id != NULL; i++)
    if (i == timer)
      return timers[i].is_waiting;
  return timer == QUO_TIMER_REQUEST;
}

/* Returns when a timer of one participant first expires for the second time since the last
 * progress, or 0. A timer that waits for something takes precedence over a periodic one. */
static QuoTime
find_first_repetition (const Watch *self)
{
  g_auto (QuoMap) expired = { NULL };
  QuoTime periodic = 0;

  quo_each_event (timeout, self->trace, QUO_EVENT_TIMEOUT,
                  quo_trace_find (self->trace, self->progress - 1), QUO_NO_EVENT)
    {
      gint64 timer = (gint64) timeout.node * N_KINDS + timeout.what;

      if (!quo_map_contains (&expired, timer))
        quo_map_set (&expired, timer, TRUE);
      else if (is_waiting_timer (self->trace, timeout.what))
        return timeout.time;
      else if (periodic == 0)
        periodic = timeout.time;
    }
  return periodic;
}

/* Returns the time of the last event that follows without a timer from those up to @time. */
static QuoTime
follow_messages (QuoTrace *trace, QuoTime time)
{
  guint32 first = quo_trace_find (trace, time), n = quo_trace_length (trace);
  g_autofree guint8 *follows = g_new0 (guint8, n + 1);
  QuoTime last = time;

  for (guint32 i = first; i < n; i++)
    {
      guint32 cause = quo_trace_cause (trace, i);

      follows[i] = quo_trace_kind (trace, i) != QUO_EVENT_TIMEOUT
                   && quo_trace_kind (trace, i) != QUO_EVENT_PROGRESS
                   && (cause < first || (cause < i && follows[cause]));
      if (follows[i])
        last = quo_trace_time (trace, i);
    }
  return last;
}

/* A caption keeps the event that it is about. */
static QuoTime
find_last_caption (QuoRun *run)
{
  QuoTime last = 0;

  for (guint i = 0; i < quo_scenario_n_story (run->scenario); i++)
    if (quo_run_story (run, i)->at < quo_run_end (run))
      last = MAX (last, quo_run_story (run, i)->at);
  return last;
}

/* Adds a tenth, so that the last mark is not at the edge, and rounds up to two digits. */
static QuoTime
round_up (QuoTime last)
{
  QuoTime time = MAX (last + last / 10, UNTIL_MIN), unit = 1;

  while (time / unit >= 100)
    unit *= 10;
  return (time + unit - 1) / unit * unit;
}

static QuoSettling
conclude (const Watch *self)
{
  QuoTime last = self->is_unfinished ? MAX (self->progress, find_first_repetition (self))
                                     : MAX (self->active, find_end_of_traffic (self));

  last = follow_messages (self->trace, last);
  last = MAX (last, find_last_caption (self->run));
  return (QuoSettling){ self->is_unfinished ? QUO_RECOVERY_STUCK : QUO_RECOVERY_SETTLED, last,
                        round_up (last) };
}

static gboolean
has_endless_workload (const QuoSimConfig *config)
{
  for (guint i = 0; i < config->n_clients && config->ending == QUO_TIME_NEVER; i++)
    {
      const QuoClientConfig *client = &config->clients[i];
      gboolean has_workload = client->rate > 0 || client->think != NULL;

      if (has_workload && client->stop == QUO_TIME_NEVER && client->n_ops_max == 0)
        return TRUE;
    }
  return FALSE;
}

/**
 * quo_scenario_find_settling:
 *
 * Finds when @scenario has settled and its messages have arrived. If it is stuck, finds when a retry
 * or a timeout first repeats. The scenario's own "until" plays no part.
 *
 * Returns: the result, which is unknown for a user's program and for load that never ends
 */
QuoSettling
quo_scenario_find_settling (QuoScenario *scenario)
{
  if (quo_scenario_has_programs (scenario) || quo_scenario_n_nodes (scenario) > NODES_MAX)
    return (QuoSettling){ QUO_RECOVERY_UNKNOWN };

  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);

  if (has_endless_workload (config))
    return (QuoSettling){ QUO_RECOVERY_UNKNOWN };

  g_autoptr (QuoRun) run = quo_run_alloc ();

  config->until = QUO_TIME_NEVER;
  run->scenario = quo_scenario_ref (scenario);
  run->sim = quo_sim_new (config);

  Watch self = { run, quo_run_trace (run), find_patience (run) };
  QuoSettling result = { QUO_RECOVERY_UNKNOWN };

  note_progress (&self, find_last_named_time (scenario));
  /* Each review reads the whole trace, so the steps double. */
  for (QuoTime until = self.active + 2 * self.patience; advance (&self, until); until *= 2)
    {
      if (!review (&self))
        continue;
      if (!self.is_unfinished)
        return conclude (&self);
      /* It seems stuck, but a slow timer may still finish the work, as in the test of recovery. */
      if (result.state == QUO_RECOVERY_UNKNOWN || self.progress > result.last)
        result = conclude (&self);
      if (until >= quo_find_end_of_watch (result.until, quo_run_watch_period (run)))
        return result;
    }
  result.wasted_cost = quo_sim_cost (run->sim);
  return result;
}

/* Returns a new reference to @scenario with the duration that quo_scenario_find_settling() finds.
 * It keeps its own if that is not automatic, or if the result is unknown. */
QuoScenario *
quo_scenario_with_settled_until (QuoScenario *scenario)
{
  if (!quo_scenario_has_automatic_until (scenario))
    return quo_scenario_ref (scenario);

  QuoSettling settling = quo_scenario_find_settling (scenario);

  return settling.state != QUO_RECOVERY_UNKNOWN
           ? quo_scenario_with_computed_until (scenario, settling.until)
           : quo_scenario_ref (scenario);
}
