/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Checks models of one history together. A model that its own search leaves undecided holds if
 * a stronger one holds, and is violated if a weaker one is violated. Related models are searched
 * on demand, so a verdict does not depend on which other models were requested.
 */

#include "base/gettext.h"
#include "check/abridge.h"
#include "check/explain/explanation-private.h"
#include "history/origin.h"

/* With QuoCheckOptions.persists, each pass has this many times the steps of the one before. */
#define GROWTH       8
#define N_STEPS_LAST (G_GUINT64_CONSTANT (1) << 48)

/* Shared steps: a first pass, which is not counted, decides the easy models. */
#define N_STEPS_EASY(n_operations) (10000 + 8 * (guint64) (n_operations))

/* The weakest models need no search, but a few steps for each element that was read. */
#define N_STEPS_ELEMENTS(n_elements) MIN (4 * (n_elements), 12000000)

typedef struct
{
  QuoHistory *history;
  const QuoCheckOptions *options;
  guint32 n_usable;    /* operations that returned a result or may have had an effect */
  guint32 n_succeeded; /* those of them that succeeded */
  guint64 n_elements;  /* in the results of all operations */
  gboolean has_read;
  gboolean has_observation;           /* some result depends on the state, as that of a read does */
  QuoVerdict *verdicts[QUO_N_MODELS]; /* NULL: not needed so far */
  guint32 outdated;                   /* models whose verdict has a smaller budget than this pass */
  guint32 unreported;                 /* requested models that have not been decided */
  guint32 sharing;                    /* models that use shared steps in this pass */
  gboolean is_first_pass;
} Checker;

typedef enum
{
  USE_READ = 1,
  USE_CHANGE = 2,
  USE_CONDITION = 4
} Use;

static guint
use_of (guint8 kind, QuoValue result)
{
  switch (kind)
    {
    case QUO_OPERATION_READ:
      return result != QUO_VALUE_UNKNOWN ? USE_READ : 0;
    case QUO_OPERATION_TRANSACTION:
      return 0;
    default:
      return quo_operation_is (kind, QUO_IS_CONDITIONAL) ? USE_CONDITION : USE_CHANGE;
    }
}

static void
count_operations (Checker *self)
{
  const QuoOperations *o = quo_history_operations (self->history);
  const QuoParts *parts = quo_history_parts (self->history);
  guint all = 0;

  for (guint32 i = 0; i < o->n; i++)
    {
      guint use = use_of (o->kind[i], o->result[i]);
      guint32 n_elements;

      for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
        use |= use_of (parts->kind[k], parts->result[k]);
      if (use == 0 || o->outcome[i] == QUO_OUTCOME_REFUSED)
        continue;
      self->n_usable++;
      quo_elements_of (self->history, &o->result[i], &n_elements);
      self->n_elements += n_elements;
      if (o->outcome[i] != QUO_OUTCOME_OK)
        continue;
      self->n_succeeded++;
      all |= use;
    }
  self->has_read = (all & USE_READ) != 0;
  self->has_observation = (all & (USE_READ | USE_CONDITION)) != 0;
}

static QuoTime
time_bound (const Checker *self, QuoModel model)
{
  if (model == QUO_MODEL_EVENTUAL)
    return self->options->quiet;

  return model == QUO_MODEL_BOUNDED_TIME ? self->options->staleness : QUO_NO_BOUND;
}

static QuoReason
missing_evidence (const Checker *self, QuoModel model)
{
  gboolean is_staleness = model == QUO_MODEL_BOUNDED_TIME || model == QUO_MODEL_BOUNDED_VERSIONS;

  if (self->n_succeeded == 0)
    return QUO_REASON_NO_OPERATIONS;
  if (!is_staleness && model != QUO_MODEL_EVENTUAL)
    return QUO_REASON_NONE;
  if (model == QUO_MODEL_EVENTUAL && quo_history_assumes (self->history, "cut-short"))
    return QUO_REASON_CUT_SHORT;
  /* The order of events is enough for a version bound, and for a time bound of zero. */
  if (quo_history_is_untimed (self->history)
      || (time_bound (self, model) > 0 && !quo_history_has_timestamps (self->history)
          && (is_staleness || !quo_history_has_final_reads (self->history))))
    return QUO_REASON_NO_TIMESTAMPS;

  return is_staleness && !self->has_read ? QUO_REASON_NO_READS : QUO_REASON_NONE;
}

/* Only the search for eventual consistency can tell whether there are final reads. */
static gboolean
can_inherit (QuoModel model)
{
  return model != QUO_MODEL_EVENTUAL;
}

/* Whether the search was inconclusive although the evidence is there. */
static gboolean
is_inconclusive (const QuoVerdict *verdict)
{
  return verdict->kind == QUO_VERDICT_UNDECIDED
         && (verdict->reason == QUO_REASON_BUDGET || verdict->reason == QUO_REASON_AMBIGUOUS
             || verdict->reason == QUO_REASON_NOT_DEFINED
             || verdict->reason == QUO_REASON_TIME_LIMIT
             || verdict->reason == QUO_REASON_MEMORY_LIMIT);
}

/* The witness or counterexample of @source also serves for @model. */
static QuoVerdict *
inherit (const QuoVerdict *source, QuoModel model)
{
  QuoVerdict *verdict = g_memdup2 (source, sizeof *source);

  verdict->model = model;
  verdict->sentence = g_strdup (source->sentence);
  verdict->anomaly = g_strdup (source->anomaly);
  verdict->order = g_memdup2 (source->order, source->n_order * sizeof *source->order);
  verdict->operations
    = g_memdup2 (source->operations, source->n_operations * sizeof *source->operations);
  verdict->edges = g_memdup2 (source->edges, source->n_edges * sizeof *source->edges);

  return verdict;
}

static int
stop_of (const Checker *self)
{
  return self->options->is_cancelled != NULL ? g_atomic_int_get (self->options->is_cancelled) : 0;
}

/* After the first pass, a search may use half of the shared steps that are left. Stronger models
 * come first, and get more, because they imply the others if they hold. */
static guint64
count_shared_steps (const Checker *self, QuoModel model)
{
  guint64 n_easy = N_STEPS_EASY (quo_history_operations (self->history)->n);

  if (quo_model_spec (model)->n_implied == 0)
    n_easy += N_STEPS_ELEMENTS (self->n_elements);

  return self->is_first_pass ? n_easy : MAX (n_easy, self->options->shared->n_left / 2);
}

static QuoVerdict *
search (const Checker *self, QuoModel model)
{
  QuoReason missing = missing_evidence (self, model);
  QuoCheckOptions options = *self->options;

  if (missing != QUO_REASON_NONE)
    return quo_check_undecided (model, missing);
  for (QuoModel other = 0; other < QUO_N_MODELS && can_inherit (model); other++)
    if (self->verdicts[other] != NULL && self->verdicts[other]->kind == QUO_VERDICT_HOLDS
        && quo_model_implies (other, model))
      return inherit (self->verdicts[other], model);
  if (stop_of (self) != 0)
    return quo_check_undecided (model, QUO_REASON_BUDGET);
  if (self->options->progress != NULL)
    g_atomic_int_set (self->options->progress, (int) model + 1);
  if ((self->sharing & QUO_MODEL_BIT (model)) != 0)
    options.n_steps_max = count_shared_steps (self, model);
  else
    options.shared = NULL;

  QuoVerdict *verdict = quo_check (self->history, model, &options);

  quo_verdict_blame_first_conflict (verdict, self->history, &options);

  return verdict;
}

static void
report (Checker *self, QuoModel model)
{
  const QuoVerdict *verdict = self->verdicts[model];

  if (self->options->report == NULL || (self->unreported & QUO_MODEL_BIT (model)) == 0)
    return;
  if (verdict->kind != QUO_VERDICT_UNDECIDED)
    {
      self->unreported &= ~QUO_MODEL_BIT (model);
      self->options->report (verdict, self->options->report_data);
    }
  else if (verdict->reason == QUO_REASON_BUDGET)
    self->options->report (NULL, self->options->report_data);
}

static const QuoVerdict *
search_once (Checker *self, QuoModel model)
{
  if (self->verdicts[model] != NULL && (self->outdated & QUO_MODEL_BIT (model)) == 0)
    return self->verdicts[model];
  self->outdated &= ~QUO_MODEL_BIT (model);
  if (stop_of (self) == 0)
    g_clear_pointer (&self->verdicts[model], quo_verdict_free);
  if (self->verdicts[model] == NULL)
    self->verdicts[model] = search (self, model);
  if (self->verdicts[model]->reason == QUO_REASON_BUDGET && stop_of (self) != 0)
    quo_check_note_stop (self->verdicts[model], stop_of (self));
  else if (self->verdicts[model]->reason == QUO_REASON_BUDGET
           && (self->sharing & QUO_MODEL_BIT (model)) != 0)
    quo_check_note_stop (self->verdicts[model], QUO_STOP_SHARED_STEPS);
  report (self, model);

  return self->verdicts[model];
}

static void
decide (Checker *self, QuoModel model)
{
  if (!is_inconclusive (search_once (self, model)) || !can_inherit (model))
    return;

  for (QuoModel other = 0; other < QUO_N_MODELS; other++)
    {
      gboolean is_stronger = quo_model_implies (other, model);

      if (is_stronger == quo_model_implies (model, other)
          || search_once (self, other)->kind
               != (is_stronger ? QUO_VERDICT_HOLDS : QUO_VERDICT_VIOLATED))
        continue;
      quo_verdict_free (self->verdicts[model]);
      self->verdicts[model] = inherit (self->verdicts[other], model);
      report (self, model);
      return;
    }
}

/* Returns: whether a pass with more steps could decide more of @models. */
static gboolean
run_pass (Checker *self, guint32 models)
{
  gboolean is_open = FALSE;

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if ((models & QUO_MODEL_BIT (model)) != 0)
      {
        decide (self, model);
        is_open |= is_inconclusive (self->verdicts[model]);
      }
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if (self->verdicts[model] != NULL && self->verdicts[model]->reason == QUO_REASON_BUDGET)
      self->outdated |= QUO_MODEL_BIT (model);

  return is_open && self->outdated != 0;
}

/* The models with a budget of their own come first. Any weaker model that could decide one of them
 * gets the full budget too, so their verdicts do not depend on the sharing. */
static gboolean
run_shared_passes (Checker *self, guint32 models)
{
  guint64 n_left = self->options->shared->n_left;
  guint32 exhausted;
  gboolean is_open;

  run_pass (self, models & ~self->options->shared->models);
  exhausted = self->outdated;
  self->outdated = 0;
  self->sharing = self->options->shared->models & ~exhausted;
  self->is_first_pass = TRUE;
  is_open = run_pass (self, models);
  self->is_first_pass = FALSE;
  self->options->shared->n_left = n_left;
  self->outdated &= self->sharing;
  if (is_open && n_left > 0)
    is_open = run_pass (self, models);
  self->sharing = 0;

  return is_open;
}

static void
record_basis (const Checker *self, QuoVerdict *verdict)
{
  if (verdict->kind == QUO_VERDICT_UNDECIDED)
    verdict->n_checked = 0;
  else if (verdict->model != QUO_MODEL_EVENTUAL)
    verdict->n_checked = self->n_usable;
  verdict->n_ignored = quo_history_operations (self->history)->n - verdict->n_checked;
  verdict->within = time_bound (self, verdict->model);
  if (verdict->model == QUO_MODEL_BOUNDED_VERSIONS)
    verdict->n_versions = self->options->n_versions;
  /* Assumption "writes-only": No operation observed the state, so no violation was possible. */
  if (self->n_succeeded > 0 && !self->has_observation)
    quo_assumptions_add (&verdict->assumptions, "writes-only",
                         _ ("No read returned a result, and writes alone cannot violate a model."));
  /* Assumption "repeatable-read": Repeatable read means Adya's PL-2.99. PostgreSQL's `REPEATABLE
   * READ` is a different level, which allows write skew. */
  if (verdict->model == QUO_MODEL_REPEATABLE_READ && g_strcmp0 (verdict->anomaly, "G2-item") == 0)
    quo_assumptions_add (&verdict->assumptions, "repeatable-read",
                         _ ("Repeatable read is Adya's PL-2.99. PostgreSQL's REPEATABLE READ is "
                            "snapshot isolation, which allows write skew."));
}

/**
 * quo_check_models:
 * @history: the operations to check
 * @models: a QUO_MODEL_BIT() for each model
 * @options: bounds, and the budget of each search
 * @ret_verdicts: (out) (transfer full): the verdict of each of @models, with its coverage and
 *   bound; %NULL for the other models
 *
 * Unlike quo_check(), never reports that a model holds if the history lacks the evidence for it.
 */
void
quo_check_models (QuoHistory *history,
                  guint32 models,
                  const QuoCheckOptions *options,
                  QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  QuoCheckOptions own = *options;
  Checker self = { .history = history, .options = &own, .unreported = models };

  count_operations (&self);
  if (own.shared == NULL || (run_shared_passes (&self, models) && own.persists))
    while (run_pass (&self, models) && own.persists && own.n_steps_max > 0
           && own.n_steps_max < N_STEPS_LAST && stop_of (&self) == 0)
      own.n_steps_max *= GROWTH;
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      if ((models & QUO_MODEL_BIT (model)) != 0)
        record_basis (&self, self.verdicts[model]);
      else
        g_clear_pointer (&self.verdicts[model], quo_verdict_free);
      ret_verdicts[model] = self.verdicts[model];
    }
}
