/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Whether a viewer has answered a question, or done what the task asks for. */

#include "run/run-private.h"
#include "scenario/attempt.h"
#include "sim/network/bindings.h"

/**
 * quo_run_n_goals:
 * @self: a run
 *
 * Returns: how many things solve the task; 0 without one
 */
guint
quo_run_n_goals (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->outcomes->len - quo_run_n_outcomes (self);
}

/**
 * quo_run_goal:
 * @self: a run
 * @nth: one of the things that solve the task
 *
 * Returns: (transfer none): what became of it
 */
const QuoOutcome *
quo_run_goal (QuoRun *self, guint nth)
{
  g_return_val_if_fail (self != NULL && nth < quo_run_n_goals (self), NULL);

  return quo_run_outcome (self, quo_run_n_outcomes (self) + nth);
}

/**
 * quo_run_n_used_faults:
 * @self: the run of a scenario
 *
 * A message waits for a “deliver” that is bound to it, so an attempt could delay it without a fault.
 *
 * Returns: what counts against the task's limit: the faults of the script, and each added “deliver”
 *   that delays its message
 */
guint
quo_run_n_used_faults (QuoRun *self)
{
  g_return_val_if_fail (self != NULL && self->scenario != NULL, 0);

  QuoScenario *scenario = self->scenario;
  guint n = quo_scenario_n_faults (scenario);

  if (!quo_scenario_is_attempt (scenario))
    return n;
  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    n += quo_sim_delivers_late (self->sim, i) && !quo_scenario_action_is_given (scenario, i);
  return n;
}

/**
 * quo_run_is_solved:
 * @self: a run
 *
 * Returns: whether it has all that the task asks for, with no more faults than it
 *   allows, and with no action that breaks its rules
 */
gboolean
quo_run_is_solved (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, FALSE);

  guint n_max = self->scenario != NULL ? self->scenario->task.n_faults_max : 0;

  for (guint i = 0; i < quo_run_n_goals (self); i++)
    if (!quo_run_goal (self, i)->is_met)
      return FALSE;

  g_autofree char *rejection
    = quo_run_n_goals (self) > 0 ? quo_scenario_reject_attempt (self->scenario) : NULL;

  return quo_run_n_goals (self) > 0 && rejection == NULL
         && (n_max == 0 || quo_run_n_used_faults (self) <= n_max);
}

/**
 * quo_run_is_answer:
 * @self: a run
 * @step: a step of the story that asks for an event
 * @event: an event of the run
 *
 * Returns: whether it is the one that is asked for; a message may be pointed out by
 *   its sending or its end
 */
gboolean
quo_run_is_answer (QuoRun *self, guint step, guint32 event)
{
  g_return_val_if_fail (self != NULL && step < self->scenario->asked->len, FALSE);

  QuoTrace *trace = quo_run_trace (self);
  const QuoExpectation *asked = &g_array_index (self->scenario->asked, QuoExpectation, step);

  if (quo_scenario_story (self->scenario, step)->question.kind != QUO_ASK_EVENT
      || event >= quo_trace_length (trace))
    return FALSE;

  guint32 peer = quo_trace_peer (trace, event);

  return quo_run_counts (self, asked, event)
         || (peer != QUO_NO_EVENT && quo_run_counts (self, asked, peer));
}
