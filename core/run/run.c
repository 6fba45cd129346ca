/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/run.h"

#include "base/gettext.h"
#include "run/growth.h"
#include "scenario/program.h"
#include "run/run-private.h"
#include "sim/sim.h"

/* How many events are simulated before progress is told: some milliseconds. */
#define SLICE_EVENTS 50000
#define SLICE_EVENTS_OF_PROGRAMS 200

/* How far a scenario without an end is simulated at first. */
#define HORIZON (10 * QUO_SECOND)

/* A run without an end goes on this long after the last time that the scenario
 * names. */
#define HORIZON_AFTER (2 * QUO_SECOND)

/**
 * quo_run_planned_end:
 * @scenario: a scenario
 *
 * Returns: its end or time limit; without either, a time after all actions, story steps and
 *   expectations
 */
QuoTime
quo_run_planned_end (QuoScenario *scenario)
{
  QuoTime last = MIN (scenario->until, scenario->time_limit);
  QuoTime horizon = HORIZON;

  if (last != QUO_TIME_NEVER)
    return last;
  for (guint i = 0; i < scenario->script->len; i++)
    horizon = MAX (horizon, quo_scenario_action_time (scenario, i)
                              + HORIZON_AFTER);
  for (guint i = 0; i < scenario->story->len; i++)
    horizon = MAX (horizon, quo_scenario_story (scenario, i)->at
                              + HORIZON_AFTER);
  for (guint i = 0; i < scenario->expect->len; i++)
    {
      QuoTime at = quo_scenario_expectation (scenario, i)->at;

      if (at != QUO_TIME_NEVER)
        horizon = MAX (horizon, at + HORIZON_AFTER);
    }

  return horizon;
}

static gboolean
is_over (const QuoRun *self)
{
  return self->status != QUO_SIM_MORE && self->status != QUO_SIM_CANCELLED;
}

/* Simulates up to the horizon, or for at most @n_events_max events. */
static void
simulate (QuoRun              *self,
          guint64              n_events_max,
          const volatile gint *is_cancelled,
          QuoProgressFunc      progress,
          gpointer             user_data)
{
  QuoTrace *trace = quo_sim_trace (self->sim);
  QuoExtern *programs = quo_sim_get_config (self->sim)->programs;
  guint64 n_left = n_events_max > 0 ? n_events_max : G_MAXUINT64;

  while (n_left > 0)
    {
      guint64 slice = MIN (n_left, programs != NULL ? SLICE_EVENTS_OF_PROGRAMS
                                                    : SLICE_EVENTS);
      guint32 length = quo_trace_length (trace);
      guint32 n;

      quo_extern_begin_batch (programs);
      self->status = quo_sim_run (self->sim, self->horizon, slice,
                                  is_cancelled);
      quo_extern_end_batch (programs);
      n = quo_trace_length (trace) - length;
      if (progress != NULL)
        progress (quo_sim_now (self->sim), self->horizon, user_data);
      if (self->status != QUO_SIM_MORE || n < slice)
        break;
      n_left -= MIN (n_left, n);
    }
  if (programs != NULL && self->status != QUO_SIM_MORE)
    quo_extern_close (programs);
}

/* As quo_run_new(), but leaves quo_run_judge() to the caller. */
QuoRun *
quo_run_new_unjudged (QuoScenario         *scenario,
                      QuoTime              until,
                      const volatile gint *is_cancelled,
                      QuoProgressFunc      progress,
                      gpointer             user_data)
{
  QUO_IN_SCENARIO_LANGUAGE (scenario);
  g_autoptr (QuoSimConfig) config = NULL;
  QuoTime last;
  QuoRun *self;

  last = MIN (scenario->until, scenario->time_limit);
  self = quo_run_alloc ();
  self->scenario = quo_scenario_ref (scenario);
  config = quo_scenario_config (scenario);
  config->until = last;
  if (quo_scenario_has_programs (scenario))
    config->programs = quo_scenario_open_programs (scenario);
  self->horizon = MIN (until, last);
  if (self->horizon == QUO_TIME_NEVER)
    self->horizon = quo_run_planned_end (scenario);
  self->sim = quo_sim_new (config);
  simulate (self, 0, is_cancelled, progress, user_data);

  if (self->status == QUO_SIM_CANCELLED)
    return self;
  /* A caller that gives @until may extend the run, so it is not finished yet. */
  if (is_over (self) || until == QUO_TIME_NEVER)
    quo_run_finish (self);

  return self;
}

/**
 * quo_run_new:
 * @scenario: (transfer none): what is simulated
 * @until: how far at the most, ns, to be extended from there; %QUO_TIME_NEVER: to
 *   the scenario's end, or some seconds ahead where it has none, and no further:
 *   the figures are those of the whole
 * @is_cancelled: (nullable): stops when it is not zero
 * @progress: (nullable): called now and then, in this thread
 * @user_data: for @progress
 *
 * Simulates @scenario and judges what was expected of it. To be called from any
 * thread.
 *
 * Returns: (transfer full): the run: when it was cancelled, as far as it got and
 *   with no outcomes
 */
QuoRun *
quo_run_new (QuoScenario         *scenario,
             QuoTime              until,
             const volatile gint *is_cancelled,
             QuoProgressFunc      progress,
             gpointer             user_data)
{
  g_return_val_if_fail (scenario != NULL, NULL);

  QuoRun *self = quo_run_new_unjudged (scenario, until, is_cancelled, progress, user_data);

  if (self->status != QUO_SIM_CANCELLED)
    quo_run_judge (self);

  return self;
}

/**
 * quo_run_ref:
 * @self: a run
 *
 * Returns: (transfer full): @self
 */
QuoRun *
quo_run_ref (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

/**
 * quo_run_unref:
 * @self: (transfer full): a run
 */
void
quo_run_unref (QuoRun *self)
{
  g_return_if_fail (self != NULL);

  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  quo_run_clear_derived (self);
  g_array_unref (self->outcomes);
  g_clear_pointer (&self->conditions, g_array_unref);
  g_clear_pointer (&self->sim, quo_sim_free);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->evidence, quo_evidence_unref);
  g_free (self->title);
  g_free (self->question);
  g_free (self);
}

/**
 * quo_run_hold:
 * @self: a run
 *
 * Takes a reference for another thread. The run is not extended until that reference is
 * released. Call this on the thread that extends the run.
 *
 * Returns: (transfer full): @self, for quo_run_release()
 */
QuoRun *
quo_run_hold (QuoRun *self)
{
  g_atomic_int_inc (&self->n_holds);

  return quo_run_ref (self);
}

/**
 * quo_run_release:
 * @self: (transfer full): a reference from quo_run_hold(); any thread may release it
 */
void
quo_run_release (QuoRun *self)
{
  g_return_if_fail (quo_run_is_held (self));

  g_atomic_int_add (&self->n_holds, -1);
  quo_run_unref (self);
}

/**
 * quo_run_is_held:
 * @self: a run
 *
 * Returns: whether another thread may be reading it, so that it cannot be extended
 */
gboolean
quo_run_is_held (QuoRun *self)
{
  return g_atomic_int_get (&self->n_holds) > 0;
}

/**
 * quo_run_extend:
 * @self: a run
 * @until: how far to go, ns
 * @n_events_max: about how many events may be added; 0: no limit
 *
 * Goes on where the run stopped; what has happened does not change. A run that
 * was cancelled or is held cannot go on.
 *
 * Returns: whether the run got further
 */
gboolean
quo_run_extend (QuoRun  *self,
                QuoTime  until,
                guint64  n_events_max)
{
  QuoTime end;
  guint32 length;
  guint n_violations;

  g_return_val_if_fail (self != NULL, FALSE);

  end = quo_run_end (self);
  length = quo_run_n_events (self);
  if (self->status != QUO_SIM_MORE || until <= end || quo_run_is_held (self))
    return FALSE;

  QUO_IN_RUN_LANGUAGE (self);

  n_violations = quo_sim_n_violations (self->sim);
  self->horizon = MIN (until, MIN (self->scenario->until,
                                   self->scenario->time_limit));
  simulate (self, n_events_max, NULL, NULL, NULL);
  if (is_over (self))
    quo_run_finish (self);
  quo_run_follow_trace (self);
  self->has_old_outcomes = self->outcomes->len > 0 || self->conditions != NULL;
  if (is_over (self))
    quo_run_judge (self);
  quo_run_follow_derived (self, is_over (self)
                                || quo_sim_n_violations (self->sim) > n_violations);

  return quo_run_end (self) > end
         || quo_run_n_events (self) > length;
}

/* Whether the run has grown since its expectations were judged. */
gboolean
quo_run_has_old_outcomes (QuoRun *self)
{
  return self->has_old_outcomes;
}

/* Judges the expectations at the present length. This drops the answer, as quo_run_extend() does,
 * so no other thread may hold the run. */
void
quo_run_update_outcomes (QuoRun *self)
{
  g_return_if_fail (self->has_old_outcomes && !quo_run_is_held (self));

  QUO_IN_RUN_LANGUAGE (self);

  /* A history that is built during the evaluation adds names to the trace, and the digest must not
   * depend on when the run was judged. */
  quo_run_history (self);
  quo_run_judge (self);
  quo_run_follow_derived (self, TRUE);
}

/**
 * quo_run_status_text:
 * @self: a run
 *
 * Returns: (transfer none): why it stopped, in words, untranslated
 */
const char *
quo_run_status_text (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  if (self->status == QUO_SIM_DONE && quo_run_is_cut_short (self))
    return N_("stopped at the limit on time");

  return quo_sim_status_text (self->status);
}
