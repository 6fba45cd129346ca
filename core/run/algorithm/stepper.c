/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/stepper.h"

#include "run/algorithm/step-private.h"
#include "run/language.h"
#include "sim/results/step-bounds.h"
#include "sim/sim.h"

/* In events: the records kept before a step, and what can be simulated within a frame. */
#define WINDOW 32768
#define QUICK  4096

struct _QuoStepper
{
  QuoRun *run;
  QuoReplay *replay;
  gboolean has_decisions;

  QuoSim *rerun; /* NULL before the first use */
  QuoDecisionLog *log;
  guint32 kept_from;
};

static gboolean
can_report (QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));

  if (quo_run_scenario (run) == NULL || config->declaration->has_programs)
    return FALSE;
  for (guint i = 0; i < config->n_clients; i++)
    if (config->clients[i].fallback != QUO_FALLBACK_NONE || config->clients[i].has_floor)
      return TRUE;
  return quo_algorithm_of (config->declaration) != NULL;
}

/**
 * quo_stepper_new:
 * @run: a run with a trace. It may grow between the stepper's calls.
 *
 * Returns: (transfer full): a stepper that has not simulated anything yet
 */
QuoStepper *
quo_stepper_new (QuoRun *run)
{
  g_return_val_if_fail (quo_run_trace (run) != NULL, NULL);

  QuoStepper *self = g_new0 (QuoStepper, 1);

  self->run = quo_run_ref (run);
  self->has_decisions = can_report (run);
  return self;
}

static void
drop_rerun (QuoStepper *self)
{
  g_clear_pointer (&self->log, quo_decision_log_free);
  g_clear_pointer (&self->rerun, quo_sim_free);
  self->kept_from = 0;
}

void
quo_stepper_free (QuoStepper *self)
{
  drop_rerun (self);
  g_clear_pointer (&self->replay, quo_replay_free);
  quo_run_unref (self->run);
  g_free (self);
}

/* Returns the number of events that need not be simulated again to reach @step. */
static guint32
n_reusable (QuoStepper *self, guint32 step)
{
  if (self->rerun == NULL || step < self->kept_from)
    return 0;
  return quo_trace_length (quo_sim_trace (self->rerun));
}

/* Returns whether the step of @event can be read without a background job. */
gboolean
quo_stepper_is_quick (QuoStepper *self, guint32 event)
{
  guint32 step = quo_sim_step_first (quo_run_sim (self->run), event);

  if (self->replay == NULL && quo_run_n_events (self->run) > WINDOW)
    return FALSE;
  return !self->has_decisions || step < n_reusable (self, step) + QUICK;
}

static void
restart (QuoStepper *self)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (quo_run_scenario (self->run));

  config->until = quo_sim_get_config (quo_run_sim (self->run))->until;
  drop_rerun (self);
  self->rerun = quo_sim_new (config);
  self->log = quo_decision_log_new (self->rerun);
}

/* Returns FALSE if it is cancelled. A simulation stops only between steps. */
static gboolean
record (QuoStepper *self, guint32 step, const volatile gint *is_cancelled)
{
  guint32 n_done = n_reusable (self, step);
  QuoTime time = quo_trace_time (quo_run_trace (self->run), step);

  if (step < n_done)
    return TRUE;
  if (n_done == 0)
    restart (self);
  if (step - self->kept_from > 2 * WINDOW)
    {
      self->kept_from = step - WINDOW;
      quo_decision_log_keep_from (self->log, self->kept_from);
    }
  return quo_sim_run (self->rerun, time, step + 1 - n_done, is_cancelled) != QUO_SIM_CANCELLED;
}

/**
 * quo_stepper_executions:
 *
 * Like quo_stepper_read(), but gives the raw records of sim/results/decision-log.h.
 *
 * Returns: (transfer full) (nullable): each QuoExecution of the step; %NULL if cancelled
 */
GPtrArray *
quo_stepper_executions (QuoStepper *self, guint32 event, const volatile gint *is_cancelled)
{
  g_return_val_if_fail (event < quo_run_n_events (self->run), NULL);

  guint32 step = quo_sim_step_first (quo_run_sim (self->run), event);

  if (!self->has_decisions)
    return g_ptr_array_new ();
  return record (self, step, is_cancelled) ? quo_decision_log_find (self->log, step) : NULL;
}

/**
 * quo_stepper_read:
 * @event: any event of the run
 * @is_cancelled: (nullable): stops the work, which a later call continues
 *
 * Returns: (transfer full) (nullable): the step that contains @event; %NULL if cancelled
 */
QuoAlgorithmStep *
quo_stepper_read (QuoStepper *self, guint32 event, const volatile gint *is_cancelled)
{
  QUO_IN_RUN_LANGUAGE (self->run);
  g_autoptr (GPtrArray) executions = quo_stepper_executions (self, event, is_cancelled);

  if (self->replay == NULL)
    quo_run_prepare_replay (self->run, is_cancelled);
  if (executions == NULL || (is_cancelled != NULL && g_atomic_int_get (is_cancelled)))
    return NULL;
  if (self->replay == NULL)
    self->replay = quo_run_new_replay (self->run);
  return quo_algorithm_step_new (quo_run_sim (self->run), self->replay, event, executions);
}
