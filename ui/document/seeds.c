/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/seeds.h"

#include "document/job.h"
#include "explore/explore.h"
#include "explore/goals.h"
#include "explore/sameness.h"
#include "answer/observe/checks.h"

#include <math.h>

/* Often enough to see the seeds come. */
#define UPDATE_INTERVAL_MS 40

/* Shared by the object and the job; each holds a reference. */
typedef struct
{
  QuoScenario *scenario;
  char *model;
  char **measures;
  guint64 first_seed;
  guint n_seeds;
  GAsyncQueue *fresh; /* QuoSeed, not handed over yet */
  QuoSameness sameness; /* used by the job only */
} Work;

struct _QuoSeeds
{
  GObject parent_instance;

  Work *work;
  QuoJob *job; /* NULL once it has ended */
  GPtrArray *seeds; /* QuoSeed, in the order of their numbers */
  QuoTotals totals;
  QuoAnomalyTotals anomalies;
  QuoChecklist checklist;
};

G_DEFINE_FINAL_TYPE (QuoSeeds, quo_seeds, G_TYPE_OBJECT)

static guint changed_signal;

static void
seed_free (gpointer data)
{
  QuoSeed *self = data;

  g_free (self->failure);
  g_free (self->finding);
  g_free (self->reason);
  g_free (self->warning);
  g_free (self->values);
  quo_trial_harm_clear (&self->harm);
  g_free (self);
}

static void
work_clear (gpointer data)
{
  Work *self = data;

  quo_scenario_unref (self->scenario);
  g_free (self->model);
  g_strfreev (self->measures);
  g_async_queue_unref (self->fresh);
}

static void
work_unref (gpointer data)
{
  g_rc_box_release_full (data, work_clear);
}

/* Takes over the seeds that the job has finished. Returns whether there were any. */
static gboolean
take_seeds (QuoSeeds *self)
{
  guint n_before = self->seeds->len;
  QuoSeed *seed;

  while ((seed = g_async_queue_try_pop (self->work->fresh)) != NULL)
    {
      quo_totals_add (&self->totals, seed->result, 1, seed->reason);
      self->totals.n_writes_only += seed->is_writes_only;
      quo_anomaly_totals_add (&self->anomalies, &seed->harm, 0, seed->seed);
      g_ptr_array_add (self->seeds, seed);
    }
  return self->seeds->len > n_before;
}

static void
on_progress (const QuoProgress *progress, gpointer self)
{
  if (take_seeds (self))
    g_signal_emit (self, changed_signal, 0);
}

static void
on_done (gpointer result, const GError *error, gpointer user_data)
{
  QuoSeeds *self = user_data;

  take_seeds (self);
  g_clear_pointer (&self->job, quo_job_stop);
  g_signal_emit (self, changed_signal, 0);
}

/* As in the verdict bar, the tested model replaces those that nothing requires. */
static void
keep_harm (QuoSeed *seed, const QuoTrialHarm *harm, gboolean has_model)
{
  seed->harm = *harm;
  seed->harm.anomalies = NULL;
  if (harm->anomalies == NULL || seed->finding != NULL)
    return;
  for (guint i = 0; i < harm->anomalies->len; i++)
    {
      const QuoTrialAnomaly *anomaly = &g_array_index (harm->anomalies, QuoTrialAnomaly, i);

      if (has_model && g_str_equal (anomaly->kind, quo_kind_model.id))
        continue;
      quo_trial_harm_add (&seed->harm, anomaly->kind, anomaly->title, anomaly->text);
      if (seed->finding == NULL)
        seed->finding = g_strdup (anomaly->text);
      if (i == 0)
        seed->event = harm->event;
    }
}

static void
on_trial (const QuoTrial *trial, gpointer user_data)
{
  Work *work = user_data;
  guint n_measures = g_strv_length (work->measures);
  QuoSeed *seed = g_new0 (QuoSeed, 1);

  quo_sameness_add (&work->sameness, trial->digest);
  seed->is_repeat = quo_sameness_holds (&work->sameness);
  seed->seed = trial->seed;
  seed->failure = g_strdup (trial->caption);
  seed->event = trial->event;
  seed->reason = g_strdup (trial->reason);
  seed->warning = g_strdup (trial->warning);
  seed->result = quo_trial_result (trial);
  seed->is_writes_only = trial->is_writes_only;
  seed->finding = g_strdup (trial->finding);
  keep_harm (seed, &trial->harm, work->model != NULL);
  seed->values = g_new (double, n_measures + 1);
  for (guint i = 0; i < n_measures; i++)
    seed->values[i] = quo_samples_get_n (trial->samples[i]) > 0
                        ? quo_samples_get_max (trial->samples[i])
                        : NAN;

  g_async_queue_push (work->fresh, seed);
}

static gpointer
explore (QuoJob *job, gpointer input, GError **error)
{
  Work *work = input;
  QuoExplorePlan plan = {
    .scenarios = &work->scenario,
    .n_scenarios = 1,
    .measures = (const char *const *) work->measures,
    .first_seed = work->first_seed,
    .n_seeds = work->n_seeds,
    .model = work->model,
    .compares_seeds = TRUE,
    .harm_test = QUO_HARM_WITH_RECOVERY,
  };

  quo_explore (&plan, quo_job_cancel_flag (job), on_trial, NULL, work);
  return NULL;
}

static void
quo_seeds_dispose (GObject *object)
{
  QuoSeeds *self = QUO_SEEDS (object);

  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->work, work_unref);
  G_OBJECT_CLASS (quo_seeds_parent_class)->dispose (object);
}

static void
quo_seeds_finalize (GObject *object)
{
  g_ptr_array_unref (QUO_SEEDS (object)->seeds);
  quo_totals_clear (&QUO_SEEDS (object)->totals);
  quo_anomaly_totals_clear (&QUO_SEEDS (object)->anomalies);
  quo_checklist_clear (&QUO_SEEDS (object)->checklist);
  G_OBJECT_CLASS (quo_seeds_parent_class)->finalize (object);
}

static void
quo_seeds_class_init (QuoSeedsClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_seeds_dispose;
  G_OBJECT_CLASS (klass)->finalize = quo_seeds_finalize;

  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass),
                                 G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                 G_TYPE_NONE, 0);
}

static void
quo_seeds_init (QuoSeeds *self)
{
  self->seeds = g_ptr_array_new_with_free_func (seed_free);
}

/**
 * quo_seeds_new:
 * @scenario: has an end; its own seed does not matter
 * @model: (nullable): the id of a model to test besides the guarantees
 * @measures: ids of what is measured in each run; ends with %NULL
 * @first_seed: the others follow it
 *
 * Begins to run @scenario under @n_seeds seeds on all cores. The thread-default
 * context of the caller hears of them.
 *
 * Returns: (transfer full): the seeds; the last reference ends the work
 */
QuoSeeds *
quo_seeds_new (QuoScenario *scenario,
               const char *model,
               const char *const *measures,
               guint64 first_seed,
               guint n_seeds)
{
  QuoSeeds *self = g_object_new (QUO_TYPE_SEEDS, NULL);
  Work *work = g_rc_box_new0 (Work);
  g_autoptr (QuoGoals) goals = quo_goals_new_sweep (scenario, model);

  quo_goals_list (goals, scenario, &self->checklist);
  work->scenario = quo_scenario_ref (scenario);
  work->model = g_strdup (model);
  work->measures = g_strdupv ((char **) measures);
  work->first_seed = first_seed;
  work->n_seeds = n_seeds;
  work->fresh = g_async_queue_new_full (seed_free);
  self->work = work;
  self->job = quo_job_start (explore, g_rc_box_acquire (work), work_unref, NULL, on_done, self);
  quo_job_watch (self->job, UPDATE_INTERVAL_MS, on_progress);
  return self;
}

/**
 * quo_seeds_scenario:
 *
 * Returns: (transfer none): what is run
 */
QuoScenario *
quo_seeds_scenario (QuoSeeds *self)
{
  return self->work->scenario;
}

/**
 * quo_seeds_n_wanted:
 *
 * Returns: how many there will be
 */
guint
quo_seeds_n_wanted (QuoSeeds *self)
{
  return self->work->n_seeds;
}

/**
 * quo_seeds_n:
 *
 * Returns: how many there are so far
 */
guint
quo_seeds_n (QuoSeeds *self)
{
  return self->seeds->len;
}

/**
 * quo_seeds_totals:
 *
 * Returns: (transfer none): the results so far
 */
const QuoTotals *
quo_seeds_totals (QuoSeeds *self)
{
  return &self->totals;
}

/**
 * quo_seeds_anomalies:
 *
 * Returns: (transfer none): the anomalies so far, in the runs that did not fail
 */
const QuoAnomalyTotals *
quo_seeds_anomalies (QuoSeeds *self)
{
  return &self->anomalies;
}

/**
 * quo_seeds_checklist:
 *
 * Returns: (transfer none): what is tested and skipped
 */
const QuoChecklist *
quo_seeds_checklist (QuoSeeds *self)
{
  return &self->checklist;
}

/**
 * quo_seeds_get:
 * @nth: below quo_seeds_n()
 *
 * Returns: (transfer none): the nth in the order of the seeds
 */
const QuoSeed *
quo_seeds_get (QuoSeeds *self, guint nth)
{
  g_return_val_if_fail (nth < self->seeds->len, NULL);
  return self->seeds->pdata[nth];
}

/**
 * quo_seeds_find:
 * @seed: any
 *
 * Returns: which one it is, or -1
 */
int
quo_seeds_find (QuoSeeds *self, guint64 seed)
{
  guint64 nth = seed - self->work->first_seed;

  return seed >= self->work->first_seed && nth < self->seeds->len ? (int) nth : -1;
}

/**
 * quo_seeds_is_running:
 *
 * Returns: whether more will come
 */
gboolean
quo_seeds_is_running (QuoSeeds *self)
{
  return self->job != NULL;
}

/**
 * quo_seeds_cancel:
 *
 * Asks it to end soon; what there is stays.
 */
void
quo_seeds_cancel (QuoSeeds *self)
{
  if (self->job != NULL)
    quo_job_cancel (self->job);
}
