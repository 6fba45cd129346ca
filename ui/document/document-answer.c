/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A thread reads the run. Ranking its findings for a model is then cheap. */

#include "answer/observe/checks.h"
#include "document/answer.h"
#include "document/document-private.h"
#include "run/growth.h"
#include "run/index.h"

/* A long run that is playing is read again when it has grown by this part. */
#define GROWTH 16

static gpointer
read_run (QuoJob *job, gpointer run, GError **error)
{
  quo_run_prepare_answer (run);
  return NULL;
}

static void
on_read (gpointer result, const GError *unused, gpointer user_data)
{
  QuoDocument *self = user_data;

  g_clear_pointer (&self->answering, quo_job_stop);
  self->answered_end = quo_run_end (self->run);
  self->n_answered = quo_run_n_events (self->run);
  quo_document_update_answer (self);
}

/* To be called when the run is replaced. */
void
quo_document_forget_answer (QuoDocument *self)
{
  gboolean is_preview = self->preview.is_active && self->run != self->preview.original;
  gboolean is_read = self->run != NULL && quo_run_scenario (self->run) != NULL
                     && !quo_run_has_old_outcomes (self->run)
                     && (is_preview || quo_run_n_events (self->run) <= QUO_ANSWERED_AT_ONCE);

  quo_document_stop_investigating (self);
  quo_document_forget_narrative (self);
  g_clear_pointer (&self->answering, quo_job_stop);
  g_clear_pointer (&self->answer, quo_answer_free);
  self->answered_end = is_read ? quo_run_end (self->run) : -1;
  self->n_answered = is_read ? quo_run_n_events (self->run) : 0;
}

/* To be called when the run has grown, which frees the results of its experiments. */
void
quo_document_forget_experiments (QuoDocument *self)
{
  if (self->answer == NULL || self->answer->depth == QUO_DEPTH_OBSERVED)
    return;
  self->answer->depth = QUO_DEPTH_OBSERVED;
  self->answer->recovery = NULL;
  self->answer->cause = self->answer->subject.cause = NULL;
  self->answer->remedies = NULL;
  quo_document_notify (self, QUO_DOCUMENT_ANSWER);
}

/* Returns the model whose verdict explains the main finding, or -1. An expectation about one key or
 * client may be violated by another operation than the one that the whole history's verdict names. */
static int
find_explaining_model (QuoDocument *self)
{
  const QuoFinding *first = self->answer->main;

  if (first->verdict == NULL)
    return -1;

  QuoModel model = first->verdict->model;
  const QuoVerdict *whole
    = self->verdicts != NULL ? quo_verdicts_get (self->verdicts, model) : NULL;
  gboolean is_partial = first->key != NULL || first->nodes->len > 0;

  return is_partial && whole != NULL && whole->culprit != first->verdict->culprit ? -1
                                                                                  : (int) model;
}

/* Returns whether an experiment has added something that pictures show. */
static gboolean
replace_answer (QuoDocument *self)
{
  g_autoptr (QuoAnswer) old = self->answer;

  self->answer = quo_answer_new (self->run, quo_document_asked_model (self), self->verdicts);
  self->answer_model = find_explaining_model (self);
  return old != NULL
         && (old->recovery != self->answer->recovery || old->cause != self->answer->cause);
}

/* Whether a run that has grown should be read again now. */
static gboolean
is_reading_due (QuoDocument *self)
{
  guint32 n = quo_run_n_events (self->run);
  gboolean is_long_and_growing = n > QUO_ANSWERED_AT_ONCE && self->investigation.is_playing
                                 && quo_run_status (self->run) == QUO_SIM_MORE;

  return self->answer == NULL || !is_long_and_growing || n - self->n_answered >= n / GROWTH;
}

/* Whether the next answer waits for quo_run_update_outcomes(). */
gboolean
quo_document_needs_outcomes (QuoDocument *self)
{
  return quo_run_has_old_outcomes (self->run) && is_reading_due (self);
}

/* To be called when the run, its verdicts or the model have changed. */
void
quo_document_update_answer (QuoDocument *self)
{
  QuoRun *run = self->run;
  guint32 n = run != NULL ? quo_run_n_events (run) : 0;
  gboolean is_deeper = FALSE;

  if (run != NULL && (self->answered_end != quo_run_end (run) || self->n_answered != n))
    {
      if (quo_document_needs_outcomes (self))
        quo_document_extend_soon (self);
      else if (self->answering == NULL && is_reading_due (self))
        self->answering = quo_job_start (read_run, quo_run_hold (run),
                                         (GDestroyNotify) quo_run_release, NULL, on_read, self);
    }
  else if (run != NULL
           && (self->verdicts != NULL || (!self->is_asked && quo_run_scenario (run) != NULL)))
    is_deeper = replace_answer (self);
  quo_document_investigate (self);
  quo_document_notify (self, QUO_DOCUMENT_ANSWER);
  if (is_deeper)
    g_signal_emit_by_name (self, "answer-deepened");
}

/**
 * quo_document_answer:
 *
 * Never waits. The run may have grown since, so the verdicts of the findings must not be used.
 *
 * Returns: (transfer none) (nullable): the answer; %NULL from an edit until the new run is read
 */
const QuoAnswer *
quo_document_answer (QuoDocument *self)
{
  return quo_document_is_running (self) || self->preview.is_late ? NULL : self->answer;
}

/* Returns the document's verdict on the model of the main finding, or NULL. An expectation about
 * one key or client may hold although the whole history does not. */
const QuoVerdict *
quo_document_answer_verdict (QuoDocument *self)
{
  if (quo_document_answer (self) == NULL || self->answer_model < 0 || self->verdicts == NULL)
    return NULL;

  const QuoVerdict *verdict = quo_verdicts_get (self->verdicts, (QuoModel) self->answer_model);

  return verdict != NULL
             && (verdict->kind == QUO_VERDICT_VIOLATED) == quo_finding_is_bad (self->answer->main)
           ? verdict
           : NULL;
}

/* Returns how much of the run the answer covers. */
QuoTime
quo_document_answer_end (QuoDocument *self)
{
  return self->answered_end;
}

/* Returns the #QuoModel that the user has chosen, or -1. Going to a violation chooses none. */
int
quo_document_asked_model (QuoDocument *self)
{
  return self->is_asked ? (int) self->model - 1 : -1;
}

/* If so, a violated model is one that nobody requires. */
gboolean
quo_document_has_passed (QuoDocument *self)
{
  return self->answer != NULL && self->answer->result == QUO_ANSWER_PASSED;
}

static void
go_to_witness (QuoDocument *self)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (self->run));
  guint32 wrong = quo_run_workload_verdict (self->run)->witnesses[0].operation;

  quo_document_set_time (self, o->end[wrong] != QUO_RANK_NEVER ? o->returned_at[wrong]
                                                               : o->called_at[wrong]);
  quo_document_select (self, quo_run_trace (self->run) == NULL
                               ? quo_thing_id (QUO_THING_OPERATION, wrong)
                               : quo_thing_id (QUO_THING_EVENT, o->call_event[wrong]));
}

/* Views know an operation by its call, so a finding about its response selects that. */
static void
go_to_finding (QuoDocument *self, guint32 event)
{
  QuoTraceCall call;

  quo_document_go_to_event (self, event);
  if (event < quo_run_n_events (self->run)
      && quo_trace_call (quo_run_index (self->run), event, &call) && call.end == event)
    quo_document_select (self, quo_thing_id (QUO_THING_EVENT, call.call));
}

/* Directs the views to the main finding, if that is a violation or harm. */
void
quo_document_go_to_answer (QuoDocument *self)
{
  const QuoAnswer *answer = quo_document_answer (self);
  const QuoVerdict *verdict = quo_document_answer_verdict (self);

  if (answer == NULL || !quo_finding_is_bad (answer->main))
    return;

  guint32 event = answer->main->event;
  gboolean is_workload = answer->main->kind == &quo_kind_workload;

  if (!self->is_asked)
    quo_document_show_model (self, verdict != NULL ? verdict->model + 1 : 0);
  if (verdict != NULL && verdict == quo_document_verdict (self))
    quo_document_explain (self);
  else if (is_workload)
    go_to_witness (self);
  else
    go_to_finding (self, event);
}
