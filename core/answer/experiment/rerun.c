/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/rerun.h"

#include "answer/answer-private.h"
#include "answer/experiment/recovery-test.h"
#include "run/run-private.h"
#include "scenario/program.h"
#include "sim/results/cost.h"

/* All in events, which is the unit of quo_sim_cost(). */
#define UNASKED_RUN_MAX 20000
#define SETUP_COST      1000  /* to read a scenario and to judge its run */
#define ITEM_COST       20    /* the same for each node, action and operation */
#define SLICE           50000 /* between two calls of a QuoProgressFunc */

/* Unasked reruns share this many steps for the checks of models that need a long search. */
#define SEARCH_STEPS 2000000

/* On request, the budget is this many times the default, plus this many times the run. */
#define REQUESTED_BUDGETS 20
#define REQUESTED_RUNS    200

struct _QuoReruns
{
  QuoRun *run;
  const volatile gint *is_cancelled;
  guint64 budget, n_spent;
  QuoSharedSteps steps; /* for no model on request */

  /* Of the current rerun. */
  guint64 n_slices;
  gint is_stopped;
};

/**
 * quo_run_can_rerun:
 *
 * A large run or a user's program is rerun only on request. A recording has no answers to other
 * inputs, and an imported run has no scenario.
 */
gboolean
quo_run_can_rerun (QuoRun *run, QuoEffort effort)
{
  if (run->scenario == NULL || run->status == QUO_SIM_CANCELLED)
    return FALSE;
  if (quo_scenario_has_programs (run->scenario))
    return effort == QUO_EFFORT_REQUESTED && quo_scenario_command (run->scenario) != NULL;
  return effort == QUO_EFFORT_REQUESTED || quo_run_n_events (run) <= UNASKED_RUN_MAX;
}

/**
 * quo_reruns_new:
 * @run: must outlive the result
 * @is_cancelled: (nullable): a flag that another thread may set
 *
 * Returns: (transfer full) (nullable): a full budget; %NULL unless quo_run_can_rerun()
 */
QuoReruns *
quo_reruns_new (QuoRun *run, QuoEffort effort, const volatile gint *is_cancelled)
{
  if (!quo_run_can_rerun (run, effort))
    return NULL;

  QuoReruns *self = g_new (QuoReruns, 1);

  *self = (QuoReruns){ run, is_cancelled, QUO_COST_BUDGET };
  if (effort == QUO_EFFORT_REQUESTED)
    self->budget
      = self->budget * REQUESTED_BUDGETS + (guint64) quo_run_n_events (run) * REQUESTED_RUNS;
  else
    self->steps = (QuoSharedSteps){ G_MAXUINT32, SEARCH_STEPS };
  return self;
}

void
quo_reruns_free (QuoReruns *self)
{
  g_free (self);
}

static gboolean
was_cancelled (const QuoReruns *self)
{
  return self->is_cancelled != NULL && g_atomic_int_get (self->is_cancelled);
}

/* An edit can make a run much larger, for example by removing the crash that kept it idle. */
static void
on_slice (QuoTime done, QuoTime total, gpointer data)
{
  QuoReruns *self = data;

  self->n_slices++;
  self->is_stopped = was_cancelled (self) || self->n_spent + self->n_slices * SLICE >= self->budget;
}

static QuoRun *
simulate (QuoReruns *self, QuoScenario *scenario)
{
  gboolean is_whole = self->run->horizon == quo_run_planned_end (self->run->scenario);
  QuoTime until = is_whole ? QUO_TIME_NEVER : quo_run_end (self->run);

  if (quo_scenario_has_programs (scenario))
    return quo_run_new_unjudged (scenario, until, self->is_cancelled, NULL, NULL);
  self->n_slices = 0;
  self->is_stopped = FALSE;
  return quo_run_new_unjudged (scenario, until, &self->is_stopped, on_slice, self);
}

static void
judge (QuoReruns *self, QuoRun *rerun)
{
  rerun->judge_limits
    = (QuoJudgeLimits){ self->steps.models != 0 ? &self->steps : NULL, self->is_cancelled };
  quo_run_set_overrides (rerun, &self->run->overrides);
  quo_run_judge (rerun);
  rerun->judge_limits = (QuoJudgeLimits){ NULL };
  self->n_spent += ITEM_COST * (guint64) quo_history_operations (quo_run_history (rerun))->n;
}

/* Deepens the answer of @rerun, as quo_reruns_run() does for %QUO_DEPTH_RECOVERY. */
void
quo_reruns_test_recovery (QuoReruns *self, QuoRun *rerun)
{
  quo_run_add_recovery (rerun,
                        quo_run_test_unaided_recovery (rerun, &self->n_spent, self->is_cancelled),
                        (GDestroyNotify) quo_recovery_free);
}

/**
 * quo_reruns_run:
 * @depth: at most %QUO_DEPTH_RECOVERY. No repair is tried, because that changes no finding.
 *
 * Runs @scenario as far as the original run, and judges it with the same overrides.
 *
 * Returns: (transfer full) (nullable): %NULL if the budget is exhausted or the work is cancelled
 */
QuoRun *
quo_reruns_run (QuoReruns *self, QuoScenario *scenario, QuoAnswerDepth depth)
{
  g_return_val_if_fail (scenario != NULL && depth <= QUO_DEPTH_RECOVERY, NULL);

  if (self->n_spent >= self->budget || was_cancelled (self))
    return NULL;

  g_autoptr (QuoRun) rerun = simulate (self, scenario);
  guint64 n_items = quo_scenario_n_nodes (scenario) + quo_scenario_n_actions (scenario);

  self->n_spent += SETUP_COST + ITEM_COST * n_items + quo_sim_cost (rerun->sim);
  if (rerun->status == QUO_SIM_CANCELLED)
    return NULL;
  judge (self, rerun);
  if (depth == QUO_DEPTH_RECOVERY)
    quo_reruns_test_recovery (self, rerun);
  return was_cancelled (self) ? NULL : g_steal_pointer (&rerun);
}

/* Whether @rerun may lack @finding of the original run only because it or its check reached a limit.
 * @finding may be NULL. */
gboolean
quo_rerun_is_undecided (QuoRun *rerun, const QuoFinding *finding)
{
  if (quo_run_is_cut_short (rerun))
    return TRUE;
  if (finding == NULL || finding->expectation < 0
      || (guint) finding->expectation >= quo_run_n_outcomes (rerun))
    return FALSE;

  const QuoVerdict *check = quo_run_outcome (rerun, (guint) finding->expectation)->check;

  return check != NULL && check->reason == QUO_REASON_BUDGET;
}

/* Returns: (transfer full): @scenario with the @nth seed after its own, counted from 0 */
QuoScenario *
quo_scenario_with_other_seed (QuoScenario *scenario, guint nth)
{
  return quo_scenario_with_seed (scenario, (quo_scenario_seed (scenario) + 1 + nth) & G_MAXINT64);
}

gboolean
quo_answer_knows_recovery (const QuoAnswer *answer)
{
  return answer->recovery != NULL && answer->recovery->state != QUO_RECOVERY_UNKNOWN;
}

/* Counts the operations that did not succeed. One that is in progress at the end counts only if the
 * run's continuation is known. */
guint
quo_answer_count_failures (const QuoAnswer *answer)
{
  return answer->service.n_operations - answer->service.n_served
         - (quo_answer_knows_recovery (answer) ? 0 : answer->service.n_pending);
}
