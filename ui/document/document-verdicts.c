/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Judges the history of the document's run in the background. */

#include "document/document-private.h"

#include "check/explanation.h"
#include "scenario/program.h"
#include "document/reading.h"

/* A run that goes on is judged again when it has grown by this part. */
#define GROWTH 4

/* In operations. */
#define SHORT_HISTORY 1000

static void look_for_more (QuoDocument *self);

void
quo_document_set_verdicts (QuoDocument *self, QuoVerdicts *verdicts)
{
  g_autoptr (QuoVerdicts) old = self->verdicts;

  self->verdicts = verdicts != NULL ? quo_verdicts_ref (verdicts) : NULL;
  g_object_freeze_notify (G_OBJECT (self));
  quo_document_update_answer (self);
  quo_document_notify (self, QUO_DOCUMENT_VERDICTS);
  g_object_thaw_notify (G_OBJECT (self));
}

/**
 * quo_document_verdicts:
 *
 * Never waits for a check. The verdicts may be a preview, the partial result of a cancelled check,
 * or cover only the beginning of an endless run.
 *
 * Returns: (transfer none) (nullable): the verdicts to show; %NULL until there are any
 */
QuoVerdicts *
quo_document_verdicts (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), NULL);
  return self->verdicts;
}

/**
 * quo_document_has_chosen_violation:
 *
 * Returns: whether the verdict tells of a chosen violation, which may not be the checker's own
 */
gboolean
quo_document_has_chosen_violation (QuoDocument *self)
{
  const QuoVerdict *verdict = quo_document_verdict (self);

  return verdict != NULL && self->culprit != QUO_NO_OPERATION && verdict->culprit == self->culprit;
}

/* Returns the violation that a person chose. Otherwise a simulation keeps the reported one, whose
 * cause the reruns seek, and an import begins with the first. Returns -1 if none is listed. */
static int
choose_violation (QuoDocument *self, QuoVerdicts *verdicts, QuoModel model)
{
  guint n = quo_verdicts_n_violations (verdicts, model);
  guint32 wanted = self->culprit;

  if (n > 0 && wanted == QUO_NO_OPERATION && quo_run_scenario (self->run) != NULL)
    wanted = quo_verdicts_get (verdicts, model)->culprit;
  for (guint i = 0; i < n; i++)
    if (quo_verdicts_violation (verdicts, model, i)->culprit == wanted)
      return (int) i;
  return n > 0 ? 0 : -1;
}

/* Takes all violations of a model. */
static void
on_more (gpointer result, const GError *unused, gpointer user_data)
{
  QuoDocument *self = user_data;
  g_autoptr (QuoVerdicts) verdicts = result;
  const QuoVerdict *shown = quo_document_verdict (self);
  int nth = shown != NULL ? choose_violation (self, verdicts, shown->model) : -1;
  g_autoptr (QuoVerdicts) chosen = nth >= 0
                                     ? quo_verdicts_with_violation (verdicts, shown->model, nth)
                                     : quo_verdicts_ref (verdicts);
  gboolean is_other = nth >= 0 && quo_verdicts_get (chosen, shown->model)->culprit != shown->culprit;
  guint64 thing = 0;
  gboolean is_selected = quo_document_violation (self, NULL, &thing) && thing == self->selection;

  quo_document_stop_judging (self);
  if (is_other)
    self->culprit = quo_verdicts_get (chosen, shown->model)->culprit;
  quo_document_set_verdicts (self, chosen);
  if (is_other && is_selected && self->model > 0)
    quo_document_explain (self);
  /* A person may have asked about another model meanwhile. */
  look_for_more (self);
  quo_document_extend_soon (self);
}

static gboolean
is_short (QuoRun *run)
{
  return quo_run_status (run) != QUO_SIM_MORE
         && quo_history_operations (quo_run_history (run))->n <= SHORT_HISTORY;
}

/* Looks for all violations of the model: at once in a short history, so that the timeline marks
 * them all, and otherwise when a person asks about the model. */
static void
look_for_more (QuoDocument *self)
{
  const QuoVerdict *verdict = quo_document_verdict (self);

  if (self->judge != NULL || verdict == NULL || verdict->kind != QUO_VERDICT_VIOLATED
      || (self->model == 0 && !is_short (self->run))
      || quo_verdicts_n_violations (self->verdicts, verdict->model) > 0)
    return;
  self->judge = quo_judging_start (self->run, self->verdicts,
                                   verdict->model, on_more, self);
  quo_document_watch_progress (self);
}

static void
on_judged (gpointer result, const GError *unused, gpointer user_data)
{
  QuoDocument *self = user_data;
  g_autoptr (QuoVerdicts) verdicts = result;
  gboolean is_cancelled = quo_job_is_cancelled (self->judge);

  quo_document_stop_judging (self);
  self->n_judged = quo_run_n_events (self->run);
  quo_document_set_verdicts (self, verdicts);
  if (!is_cancelled)
    look_for_more (self);
  quo_document_extend_soon (self);
}

/* Begins to judge the run, unless that was done or it has hardly grown since. */
void
quo_document_judge (QuoDocument *self)
{
  if (self->run == NULL || self->judge != NULL)
    return;

  guint32 length = quo_run_n_events (self->run);
  QuoVerdicts *verdicts = self->verdicts;
  gboolean is_over = quo_run_status (self->run) != QUO_SIM_MORE;

  if (verdicts != NULL
      && (length == self->n_judged ? quo_verdicts_is_final (verdicts)
          : !is_over && length - self->n_judged < self->n_judged / GROWTH))
    {
      /* A run that is restored brings its verdicts, but only one violation of each model. */
      if (quo_verdicts_is_final (verdicts))
        look_for_more (self);
      return;
    }
  self->judge
    = quo_judging_start (self->run, NULL, QUO_MODEL_LINEARIZABLE, on_judged, self);
  quo_document_watch_progress (self);
}

void
quo_document_stop_judging (QuoDocument *self)
{
  if (self->judge == NULL)
    return;
  g_clear_pointer (&self->judge, quo_job_stop);
  quo_document_watch_progress (self);
}

/**
 * quo_document_checked_model:
 *
 * Returns: the #QuoModel that the background check has reached; -1 if nothing is being checked,
 *   or if the document is also reading or simulating
 */
int
quo_document_checked_model (QuoDocument *self)
{
  int stage;

  if (self->judge == NULL || quo_document_is_running (self))
    return -1;
  stage = quo_job_progress (self->judge)->stage;
  if (stage > 0)
    return stage - 1;

  return self->model > 0 ? (int) self->model - 1 : g_bit_nth_lsf (quo_run_models (self->run), -1);
}

/* Returns the fraction of the run's models that precede the one being checked. */
double
quo_document_judging_progress (QuoDocument *self)
{
  guint32 models = quo_run_models (self->run);
  guint n_before = 0, n = 0;

  for (int model = 0; model < QUO_N_MODELS; model++)
    if ((models & QUO_MODEL_BIT (model)) != 0)
      {
        n++;
        n_before += model < quo_document_checked_model (self);
      }

  return (double) n_before / n;
}

/**
 * quo_document_model:
 *
 * Returns: the #QuoModel, + 1, whose verdict a person asked about, or 0
 */
guint
quo_document_model (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);
  return self->model;
}

/**
 * quo_document_set_model:
 * @model: a #QuoModel, + 1, that the answer requires and every view explains; 0: none
 */
void
quo_document_set_model (QuoDocument *self, guint model)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));
  g_return_if_fail (model <= QUO_N_MODELS);

  if (quo_document_asked_model (self) == (int) model - 1 && self->model == model)
    return;
  self->is_asked = model > 0;
  g_clear_pointer (&self->answer, quo_answer_free);
  g_object_freeze_notify (G_OBJECT (self));
  quo_document_show_model (self, model);
  quo_document_update_answer (self);
  g_object_thaw_notify (G_OBJECT (self));
}

/* Sets the model of the views, but not that of the answer. */
void
quo_document_show_model (QuoDocument *self, guint model)
{
  if (self->model == model)
    return;

  const QuoVerdict *before = quo_document_verdict (self);

  self->model = model;
  if (quo_document_verdict (self) != before)
    self->culprit = QUO_NO_OPERATION;
  quo_document_notify (self, QUO_DOCUMENT_MODEL);
  look_for_more (self);
}

/**
 * quo_document_verdict:
 *
 * Returns: (transfer none) (nullable): the verdict on the model that was asked about,
 *   else on the one that matters most for this run; %NULL while there is none, and for a
 *   program that promises no model
 */
const QuoVerdict *
quo_document_verdict (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), NULL);

  QuoVerdicts *verdicts = self->verdicts;

  if (verdicts == NULL
      || (self->model == 0 && quo_scenario_promises_no_model (quo_run_scenario (self->run))))
    return NULL;
  return quo_verdicts_get (verdicts, self->model > 0
                                       ? (QuoModel) (self->model - 1)
                                       : quo_verdicts_model (verdicts));
}

/* When a client got the answer that breaks the model, and its operation. */
static gboolean
locate (QuoDocument *self,
        const QuoVerdict *verdict,
        QuoTime *ret_time,
        guint64 *ret_thing)
{
  if (verdict == NULL || verdict->kind != QUO_VERDICT_VIOLATED
      || verdict->culprit == QUO_NO_OPERATION)
    return FALSE;

  const QuoOperations *o
    = quo_history_operations (quo_run_history (self->run));
  guint32 culprit = verdict->culprit;

  if (ret_time != NULL)
    *ret_time = o->end[culprit] != QUO_RANK_NEVER ? o->returned_at[culprit]
                                                  : o->called_at[culprit];
  if (ret_thing != NULL)
    *ret_thing = quo_run_trace (self->run) == NULL
                   ? quo_thing_id (QUO_THING_OPERATION, culprit)
                   : quo_thing_id (QUO_THING_EVENT, o->call_event[culprit]);
  return TRUE;
}

/**
 * quo_document_violation:
 * @ret_time: (out) (optional): when a client got the answer that breaks the model, ns
 * @ret_thing: (out) (optional): that client's operation
 *
 * Returns: whether quo_document_verdict() is a violation
 */
gboolean
quo_document_violation (QuoDocument *self, QuoTime *ret_time, guint64 *ret_thing)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);
  return locate (self, quo_document_verdict (self), ret_time, ret_thing);
}

/**
 * quo_document_n_violations:
 *
 * Returns: how many answers break the model of quo_document_verdict(); 0 while they are
 *   looked for, which in a long history begins when a person asks about the model
 */
guint
quo_document_n_violations (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);

  const QuoVerdict *verdict = quo_document_verdict (self);

  return verdict != NULL ? quo_verdicts_n_violations (self->verdicts, verdict->model)
                         : 0;
}

/**
 * quo_document_shown_violation:
 *
 * Returns: which of them quo_document_verdict() tells of, from 0; -1 while nobody knows
 */
int
quo_document_shown_violation (QuoDocument *self)
{
  const QuoVerdict *verdict = quo_document_verdict (self);
  guint n_violations = quo_document_n_violations (self);

  for (guint i = 0; i < n_violations; i++)
    if (quo_verdicts_violation (self->verdicts, verdict->model, i)
        == verdict)
      return (int) i;
  return -1;
}

/**
 * quo_document_nth_violation:
 * @nth: one of quo_document_n_violations()
 * @ret_time: (out) (optional): as for quo_document_violation()
 * @ret_thing: (out) (optional): as for quo_document_violation()
 *
 * Returns: whether it can be located
 */
gboolean
quo_document_nth_violation (QuoDocument *self,
                            guint nth,
                            QuoTime *ret_time,
                            guint64 *ret_thing)
{
  g_return_val_if_fail (nth < quo_document_n_violations (self), FALSE);

  return locate (self,
                 quo_verdicts_violation (self->verdicts,
                                         quo_document_verdict (self)->model, nth),
                 ret_time, ret_thing);
}

/**
 * quo_document_show_violation:
 * @nth: one of quo_document_n_violations()
 *
 * Goes there: every view lights and explains this one from now on.
 */
void
quo_document_show_violation (QuoDocument *self, guint nth)
{
  g_return_if_fail (nth < quo_document_n_violations (self));

  QuoModel model = quo_document_verdict (self)->model;
  g_autoptr (QuoVerdicts) verdicts
    = quo_verdicts_with_violation (self->verdicts, model, nth);

  self->culprit = quo_verdicts_get (verdicts, model)->culprit;
  quo_document_set_verdicts (self, verdicts);
  quo_document_explain (self);
}

/**
 * quo_document_explain:
 *
 * Lights the violation of quo_document_violation() in every view, selects the
 * operation with the wrong answer and goes to the time of that answer.
 */
void
quo_document_explain (QuoDocument *self)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));

  guint64 thing = 0;
  QuoTime time = 0;

  if (!quo_document_violation (self, &time, &thing))
    return;
  quo_document_set_time (self, time);
  quo_document_show_model (self, quo_document_verdict (self)->model + 1);
  quo_document_select_second (self, 0);
  quo_document_select (self, thing);
}

/**
 * quo_document_model_to_test:
 *
 * Sweeps and searches test the model of quo_document_verdict() in addition to the guarantees.
 *
 * Returns: (nullable): the id of the model; %NULL if there is none
 */
const char *
quo_document_model_to_test (QuoDocument *self)
{
  const QuoVerdict *verdict = quo_document_verdict (self);

  if (verdict == NULL || quo_history_operations (quo_run_history (self->run))->n == 0)
    return NULL;
  return quo_model_spec (verdict->model)->id;
}
