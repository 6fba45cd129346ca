/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/explore.h"

#include "answer/answer.h"
#include "answer/wording/check-text.h"
#include "explore/goals.h"
#include "explore/parallel.h"
#include "explore/sameness.h"
#include "scenario/program.h"
#include "run/run.h"

typedef struct
{
  const QuoExplorePlan   *plan;
  guint                   n_measures;
  guint                   n_total;
  QuoTrialFunc            trial;
  QuoExploreProgressFunc  progress;
  gpointer                user_data;
  QuoSameness            *sameness; /* by scenario */
  gint                   *varies;   /* by scenario, atomic: further digests are not needed */
  QuoGoals              **goals;    /* by scenario, made on first use */
} Work;

static void
clear_trial (gpointer result,
             gpointer user_data)
{
  const Work *work = user_data;
  QuoTrial *self = result;

  if (self->note != NULL && work->plan->free_note != NULL)
    work->plan->free_note (self->note);
  for (guint i = 0; i < work->n_measures; i++)
    quo_samples_free (self->samples[i]);
  g_free (self->samples);
  g_free (self->finding);
  g_free (self->caption);
  g_free (self->reason);
  g_free (self->warning);
  g_free (self->digest);
  quo_trial_harm_clear (&self->harm);
  g_free (self);
}

/* The goals do not depend on the seed. */
static const QuoGoals *
get_goals (const Work *work,
           guint       scenario)
{
  if (g_once_init_enter (&work->goals[scenario]))
    g_once_init_leave (&work->goals[scenario],
                       quo_goals_new_sweep (work->plan->scenarios[scenario], work->plan->model));

  return work->goals[scenario];
}

/* A run that breaks no goal is undecided exactly if its answer leaves a check open. */
static void
take_open_check (QuoTrial *self,
                 QuoRun   *run)
{
  if (self->finding != NULL || self->is_cut_short)
    return;

  g_free (self->reason);
  self->reason = quo_answer_describe_open_check (quo_run_answer (run), run);
  self->is_writes_only &= self->reason == NULL;
}

static gpointer
make_trial (guint                nth,
            const volatile gint *is_over,
            gpointer             user_data)
{
  const Work *work = user_data;
  const QuoExplorePlan *plan = work->plan;
  guint index = quo_parallel_index (plan->part, plan->n_parts, nth);
  QuoTrial *self = g_new0 (QuoTrial, 1);
  g_autoptr (QuoScenario) scenario = NULL;
  g_autoptr (QuoRun) run = NULL;
  const QuoGoals *goals;
  g_autoptr (QuoBreach) breach = NULL;

  self->scenario = index / plan->n_seeds;
  self->seed = plan->first_seed + index % plan->n_seeds;
  self->samples = g_new (QuoSamples *, work->n_measures);
  goals = get_goals (work, self->scenario);

  g_autoptr (QuoScenario) base = plan->model != NULL
                                 ? quo_goals_apply (goals, plan->scenarios[self->scenario])
                                 : quo_scenario_ref (plan->scenarios[self->scenario]);

  scenario = quo_scenario_with_sweep_seed (base, self->seed);
  run = quo_run_new (scenario, QUO_TIME_NEVER, is_over, NULL, NULL);
  for (guint i = 0; i < work->n_measures; i++)
    {
      QuoSamples *samples;
      const char *unit;

      self->samples[i] = quo_samples_new ();
      if (quo_run_measure (run, plan->measures[i], &samples, &unit))
        quo_samples_add_all (self->samples[i], samples);
    }
  if (plan->examine != NULL)
    self->note = plan->examine (run, self->scenario, plan->examine_data);
  self->is_cut_short = quo_run_is_cut_short (run);
  if (quo_goals_test (goals, run, &breach, &self->reason) == QUO_TRIAL_FAILED)
    {
      self->finding = g_steal_pointer (&breach->finding);
      self->caption = g_steal_pointer (&breach->caption);
    }
  self->is_writes_only = quo_trial_result (self) == QUO_TRIAL_PASSED
                         && quo_goals_is_writes_only (goals, run);
  self->event = breach != NULL ? breach->event : QUO_NO_EVENT;
  self->warning = quo_run_program_warning (run);
  if (plan->compares_seeds && !self->is_cut_short
      && !g_atomic_int_get (&work->varies[self->scenario]))
    self->digest = quo_sameness_digest (quo_run_trace (run));
  quo_trial_harm_init (&self->harm, run, plan->harm_test, is_over);
  if (plan->harm_test != QUO_HARM_IGNORED && quo_run_status (run) != QUO_SIM_CANCELLED
      && !quo_goals_is_empty (goals))
    take_open_check (self, run);

  return self;
}

static gboolean
tell_trial (guint    index,
            gpointer result,
            gpointer user_data)
{
  const Work *work = user_data;
  const QuoTrial *trial = result;
  QuoSameness *sameness = &work->sameness[trial->scenario];

  quo_sameness_add (sameness, trial->digest);
  g_atomic_int_set (&work->varies[trial->scenario], sameness->digest[0] == '\0');
  work->trial (result, work->user_data);

  return TRUE;
}

static void
tell_progress (guint    n_done,
               gpointer user_data)
{
  const Work *work = user_data;

  if (work->progress != NULL)
    work->progress (n_done, work->n_total, work->user_data);
}

/**
 * quo_explore:
 * @plan: what is run; scenario after scenario, seed after seed
 * @is_cancelled: (nullable): ends the work soon when it is not zero
 * @trial: called with each run, in the plan's order whatever the number of threads;
 *   the trial is gone afterwards
 * @progress: (nullable): called many times a second
 * @user_data: for both, which are called in this thread
 *
 * Runs every scenario of the plan under every seed. Runs themselves are not kept:
 * a seed that is worth a look makes the same run again.
 *
 * Returns: %FALSE if it was cancelled before all runs were reported
 */
gboolean
quo_explore (const QuoExplorePlan   *plan,
             const volatile gint    *is_cancelled,
             QuoTrialFunc            trial,
             QuoExploreProgressFunc  progress,
             gpointer                user_data)
{
  static const QuoParallelWork trials = {
    make_trial, tell_trial, tell_progress, clear_trial
  };
  Work work = {
    .plan = plan, .trial = trial, .progress = progress, .user_data = user_data
  };

  g_return_val_if_fail (plan != NULL && trial != NULL, FALSE);
  g_return_val_if_fail (plan->n_seeds == 0
                        || plan->n_scenarios <= G_MAXINT / plan->n_seeds, FALSE);

  g_autofree QuoSameness *sameness = g_new0 (QuoSameness, plan->n_scenarios);
  g_autofree gint *varies = g_new0 (gint, plan->n_scenarios);
  g_autoptr (GPtrArray) goals = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_goals_free);

  g_ptr_array_set_size (goals, (int) plan->n_scenarios);
  work.goals = (QuoGoals **) goals->pdata;
  work.sameness = sameness;
  work.varies = varies;
  work.n_measures = g_strv_length ((char **) plan->measures);
  work.n_total = quo_parallel_share (plan->part, plan->n_parts,
                                     plan->n_scenarios * plan->n_seeds);

  return quo_parallel_do (&trials, work.n_total, plan->n_threads, is_cancelled,
                          &work) == work.n_total;
}

/**
 * quo_trial_result:
 * @self: a trial
 *
 * Returns: its result; a violation before a limit is a failure
 */
QuoTrialResult
quo_trial_result (const QuoTrial *self)
{
  if (self->finding != NULL)
    return QUO_TRIAL_FAILED;
  if (self->is_cut_short)
    return QUO_TRIAL_CUT_SHORT;

  return self->reason != NULL ? QUO_TRIAL_UNDECIDED : QUO_TRIAL_PASSED;
}
