/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/verdicts.h"

#include "base/threads.h"
#include "check/watchdog.h"
#include "run/explanations.h"
#include "run/run-private.h"
#include "run/strongest.h"

/* More violations of one model are not listed. */
#define VIOLATIONS_MAX 20

/* A verdict with its blame. Copies of a QuoVerdicts share it. */
typedef struct
{
  gatomicrefcount  ref_count;
  QuoVerdict      *verdict;
  QuoBlame        *blame;  /* or NULL */
  QuoExplanation  *explanation; /* or NULL */
} Judgement;

struct _QuoVerdicts
{
  gatomicrefcount  ref_count;
  QuoScope         scope;
  QuoModel         model;                     /* the one that matters most here */
  Judgement       *judgements[QUO_N_MODELS];  /* NULL: of the other scope, or not asked for */
  GPtrArray       *violations[QUO_N_MODELS];  /* of Judgement; NULL: only the
                                               * one above is known */
};

static Judgement *
judgement_new (QuoRun                *run,
               QuoVerdict            *verdict,
               const QuoCheckOptions *survey)
{
  Judgement *self = g_new0 (Judgement, 1);

  g_atomic_ref_count_init (&self->ref_count);
  self->verdict = verdict;
  if (verdict->kind != QUO_VERDICT_VIOLATED)
    return self;
  self->blame = quo_run_blame (run, verdict);
  self->explanation = quo_explanation_new (quo_run_history (run), verdict, survey);

  return self;
}

static Judgement *
judgement_ref (Judgement *self)
{
  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

static void
judgement_unref (gpointer data)
{
  Judgement *self = data;

  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  quo_verdict_free (self->verdict);
  g_clear_pointer (&self->blame, quo_blame_free);
  g_clear_pointer (&self->explanation, quo_explanation_free);
  g_free (self);
}

static QuoScope
scope_of (QuoHistory *history)
{
  return quo_history_has_writing_transactions (history) ? QUO_SCOPE_TRANSACTIONS
                                                        : QUO_SCOPE_OPERATIONS;
}

/* Finds the first expectation of a model. */
static const QuoExpectation *
find_expectation (QuoScenario *scenario)
{
  for (guint i = 0; scenario != NULL && i < quo_scenario_n_expectations (scenario); i++)
    if (quo_scenario_expectation (scenario, i)->kind == QUO_EXPECT_MODEL)
      return quo_scenario_expectation (scenario, i);

  return NULL;
}

static gboolean
is_wanted (double   time_used,
           gpointer is_cancelled)
{
  return is_cancelled == NULL || g_atomic_int_get ((gint *) is_cancelled) == 0;
}

/* Puts a check with the full budget under the default time and memory limits. Without threads,
 * only its steps limit it, and the result is NULL. */
static QuoWatchdog *
watch (const volatile gint *is_cancelled,
       QuoCheckOptions     *options)
{
  QuoLimits limits = QUO_LIMITS_DEFAULT;
  QuoWatchdog *watchdog;

  if (!quo_threads_are_allowed ())
    return NULL;
  quo_limits_start (&limits);
  watchdog = quo_watchdog_new (&limits, is_wanted, (gpointer) is_cancelled);
  options->is_cancelled = quo_watchdog_flag (watchdog);

  return watchdog;
}

/**
 * quo_verdicts_new:
 * @run: not extended meanwhile
 * @n_steps_max: of the search for each model; 0: the default, within the default time and
 *   memory limits
 * @is_cancelled: (nullable): ends it early; what is left is undecided
 *
 * Judges every model that speaks of such operations. Most callers want quo_run_verdicts(),
 * which does this once.
 *
 * Returns: (transfer full): the verdicts
 */
QuoVerdicts *
quo_verdicts_new (QuoRun              *run,
                  guint64              n_steps_max,
                  const volatile gint *is_cancelled)
{
  return quo_verdicts_new_with_progress (run, G_MAXUINT32, n_steps_max, is_cancelled, NULL);
}

/**
 * quo_verdicts_new_with_progress:
 * @models: a QUO_MODEL_BIT() for each model to check if it applies
 * @progress: (nullable): set atomically to the #QuoModel that is being checked, plus 1
 *
 * Returns: (transfer full): see quo_verdicts_new()
 */
QuoVerdicts *
quo_verdicts_new_with_progress (QuoRun              *run,
                                guint32              models,
                                guint64              n_steps_max,
                                const volatile gint *is_cancelled,
                                volatile gint       *progress)
{
  QUO_IN_RUN_LANGUAGE (run);
  g_autoptr (QuoWatchdog) watchdog = NULL;
  QuoVerdicts *self;
  const QuoExpectation *expected;
  QuoVerdict *verdicts[QUO_N_MODELS];
  QuoCheckOptions options;

  g_return_val_if_fail (run != NULL, NULL);

  self = g_new0 (QuoVerdicts, 1);
  g_atomic_ref_count_init (&self->ref_count);
  self->scope = scope_of (quo_run_history (run));
  quo_run_check_options (run, &options);
  options.is_cancelled = is_cancelled;
  options.progress = progress;
  if (n_steps_max > 0)
    options.n_steps_max = n_steps_max;
  else
    watchdog = watch (is_cancelled, &options);

  quo_run_check_models (run, models & quo_run_models (run), &options, verdicts);
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (verdicts[i] != NULL)
      self->judgements[i] = judgement_new (run, verdicts[i], &options);

  self->model = quo_run_default_model (run);
  expected = find_expectation (quo_run_scenario (run));
  if (expected != NULL && self->judgements[expected->what] != NULL)
    self->model = (QuoModel) expected->what;

  return self;
}

/**
 * quo_verdicts_ref:
 * @self: verdicts
 *
 * Returns: (transfer full): @self
 */
QuoVerdicts *
quo_verdicts_ref (QuoVerdicts *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

/**
 * quo_verdicts_unref:
 * @self: (transfer full): verdicts
 */
void
quo_verdicts_unref (QuoVerdicts *self)
{
  g_return_if_fail (self != NULL);

  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  for (guint i = 0; i < QUO_N_MODELS; i++)
    {
      g_clear_pointer (&self->judgements[i], judgement_unref);
      g_clear_pointer (&self->violations[i], g_ptr_array_unref);
    }
  g_free (self);
}

/**
 * quo_verdicts_scope:
 * @self: verdicts
 *
 * Returns: whether the models are those of transactions
 */
QuoScope
quo_verdicts_scope (QuoVerdicts *self)
{
  g_return_val_if_fail (self != NULL, QUO_SCOPE_OPERATIONS);

  return self->scope;
}

/**
 * quo_verdicts_model:
 * @self: verdicts
 *
 * Returns: the model to show first: the first that an expectation names, or else the
 *   default one
 */
QuoModel
quo_verdicts_model (QuoVerdicts *self)
{
  g_return_val_if_fail (self != NULL, QUO_MODEL_LINEARIZABLE);

  return self->model;
}

/**
 * quo_verdicts_get:
 * @self: verdicts
 * @model: a model
 *
 * Returns: (transfer none) (nullable): what became of it; NULL when it does not speak of
 *   such operations
 */
const QuoVerdict *
quo_verdicts_get (QuoVerdicts *self,
                  QuoModel     model)
{
  g_return_val_if_fail (self != NULL && model < QUO_N_MODELS, NULL);

  return self->judgements[model] != NULL ? self->judgements[model]->verdict : NULL;
}

/**
 * quo_verdicts_blame:
 * @self: verdicts
 * @model: a model
 *
 * Returns: (transfer none) (nullable): what quo_run_blame() found for its violation
 */
const QuoBlame *
quo_verdicts_blame (QuoVerdicts *self,
                    QuoModel     model)
{
  g_return_val_if_fail (self != NULL && model < QUO_N_MODELS, NULL);

  return self->judgements[model] != NULL ? self->judgements[model]->blame : NULL;
}

/**
 * quo_verdicts_explanation:
 * @self: verdicts
 * @model: a model
 *
 * Returns: (transfer none) (nullable): the details of its violation
 */
const QuoExplanation *
quo_verdicts_explanation (QuoVerdicts *self,
                          QuoModel     model)
{
  g_return_val_if_fail (self != NULL && model < QUO_N_MODELS, NULL);

  return self->judgements[model] != NULL ? self->judgements[model]->explanation : NULL;
}

static gboolean
holds (QuoVerdicts *self,
       guint        model)
{
  return self->judgements[model] != NULL
         && self->judgements[model]->verdict->kind == QUO_VERDICT_HOLDS;
}

/**
 * quo_verdicts_is_strongest:
 * @self: verdicts
 * @model: a model
 *
 * A model that implies no other, such as bounded staleness, counts as weaker than any
 * that does.
 *
 * Returns: whether it holds and no stronger one does
 */
gboolean
quo_verdicts_is_strongest (QuoVerdicts *self,
                           QuoModel     model)
{
  g_return_val_if_fail (self != NULL && model < QUO_N_MODELS, FALSE);

  if (!holds (self, model))
    return FALSE;
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (i != model && holds (self, i)
        && (quo_model_implies ((QuoModel) i, model)
            || (quo_model_spec (model)->n_implied == 0
                && quo_model_spec ((QuoModel) i)->n_implied > 0)))
      return FALSE;

  return TRUE;
}

/**
 * quo_verdicts_is_final:
 * @self: verdicts
 *
 * Returns: %FALSE if a larger budget could decide another model
 */
gboolean
quo_verdicts_is_final (QuoVerdicts *self)
{
  g_return_val_if_fail (self != NULL, FALSE);

  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (self->judgements[i] != NULL
        && self->judgements[i]->verdict->kind == QUO_VERDICT_UNDECIDED
        && self->judgements[i]->verdict->reason == QUO_REASON_BUDGET)
      return FALSE;

  return TRUE;
}

static QuoVerdicts *
copy (QuoVerdicts *self)
{
  QuoVerdicts *other = g_new0 (QuoVerdicts, 1);

  g_atomic_ref_count_init (&other->ref_count);
  other->scope = self->scope;
  other->model = self->model;
  for (guint i = 0; i < QUO_N_MODELS; i++)
    {
      if (self->judgements[i] != NULL)
        other->judgements[i] = judgement_ref (self->judgements[i]);
      if (self->violations[i] != NULL)
        other->violations[i] = g_ptr_array_ref (self->violations[i]);
    }

  return other;
}

/* Violations of the kind of @reported come first, and each group is in the order of time. */
static int
compare_violations (gconstpointer a,
                    gconstpointer b,
                    gpointer      reported)
{
  const QuoVerdict *first = (*(Judgement * const *) a)->verdict;
  const QuoVerdict *second = (*(Judgement * const *) b)->verdict;
  const char *kind = quo_violation_name (reported);
  int by_kind = (g_strcmp0 (quo_violation_name (first), kind) != 0)
                - (g_strcmp0 (quo_violation_name (second), kind) != 0);

  /* Operations are numbered by their calls. */
  return by_kind != 0 ? by_kind
                      : (first->culprit > second->culprit) - (first->culprit < second->culprit);
}

static guint32
count_shared_operations (const QuoVerdict *one,
                         const QuoVerdict *other)
{
  guint32 n = 0, k = 0;

  for (guint32 i = 0; i < one->n_operations; i++)
    {
      while (k < other->n_operations && other->operations[k] < one->operations[i])
        k++;
      n += k < other->n_operations && other->operations[k] == one->operations[i];
    }

  return n;
}

/* A long counterexample is shown only in part, so it adds nothing to a listed one that has the
 * same sentence and most of its operations. */
static gboolean
is_repeat (const GPtrArray  *listed,
           const QuoVerdict *verdict)
{
  for (guint i = 0; i < listed->len && verdict->n_operations > QUO_VERDICTS_OPERATIONS_WHOLE; i++)
    {
      const QuoVerdict *other = ((Judgement *) listed->pdata[i])->verdict;

      if (g_str_equal (other->sentence, verdict->sentence)
          && 2 * count_shared_operations (verdict, other) > verdict->n_operations)
        return TRUE;
    }

  return FALSE;
}

/**
 * quo_verdicts_find_violations:
 * @self: verdicts
 * @run: of this run, which is not extended meanwhile
 * @model: one that is violated
 * @is_cancelled: (nullable): ends it early
 *
 * Looks for all answers that break @model; the first verdict is about one of them. It may
 * be called from any thread.
 *
 * Returns: (transfer full): verdicts that know them, and otherwise say the same
 */
QuoVerdicts *
quo_verdicts_find_violations (QuoVerdicts         *self,
                              QuoRun              *run,
                              QuoModel             model,
                              const volatile gint *is_cancelled)
{
  QuoVerdicts *other;
  QuoCheckOptions options;
  g_autoptr (QuoWatchdog) watchdog = NULL;
  g_autoptr (GPtrArray) more = NULL;
  GPtrArray *all;

  g_return_val_if_fail (self != NULL && run != NULL, NULL);
  g_return_val_if_fail (model < QUO_N_MODELS && self->judgements[model] != NULL, NULL);

  other = copy (self);
  quo_run_check_options (run, &options);
  watchdog = watch (is_cancelled, &options);
  more = quo_run_check_for_more (run, self->judgements[model]->verdict, &options,
                                 VIOLATIONS_MAX - 1);
  all = g_ptr_array_new_with_free_func (judgement_unref);
  g_ptr_array_add (all, judgement_ref (self->judgements[model]));
  while (more->len > 0)
    if (is_repeat (all, more->pdata[0]))
      g_ptr_array_remove_index (more, 0);
    else
      g_ptr_array_add (all, judgement_new (run, g_ptr_array_steal_index (more, 0), NULL));
  g_ptr_array_sort_with_data (all, compare_violations, self->judgements[model]->verdict);
  g_clear_pointer (&other->violations[model], g_ptr_array_unref);
  other->violations[model] = all;

  return other;
}

/**
 * quo_verdicts_n_violations:
 * @self: verdicts
 * @model: a model
 *
 * Returns: how many answers are known to break @model; 0 until they were looked for
 */
guint
quo_verdicts_n_violations (QuoVerdicts *self,
                           QuoModel     model)
{
  g_return_val_if_fail (self != NULL && model < QUO_N_MODELS, 0);

  return self->violations[model] != NULL ? self->violations[model]->len : 0;
}

/**
 * quo_verdicts_violation:
 * @self: verdicts
 * @model: a model
 * @nth: one of its violations; those of the reported kind come first, each group by time
 *
 * Returns: (transfer none): why it is one
 */
const QuoVerdict *
quo_verdicts_violation (QuoVerdicts *self,
                        QuoModel     model,
                        guint        nth)
{
  g_return_val_if_fail (nth < quo_verdicts_n_violations (self, model), NULL);

  return ((Judgement *) self->violations[model]->pdata[nth])->verdict;
}

/**
 * quo_verdicts_with_violation:
 * @self: verdicts
 * @model: a model
 * @nth: one of its violations
 *
 * Returns: (transfer full): verdicts that tell of this violation when asked about @model
 */
QuoVerdicts *
quo_verdicts_with_violation (QuoVerdicts *self,
                             QuoModel     model,
                             guint        nth)
{
  QuoVerdicts *other;

  g_return_val_if_fail (nth < quo_verdicts_n_violations (self, model), NULL);

  other = copy (self);
  judgement_unref (other->judgements[model]);
  other->judgements[model] = judgement_ref (self->violations[model]->pdata[nth]);

  return other;
}
