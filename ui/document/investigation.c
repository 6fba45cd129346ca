/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/investigation.h"

#include "answer/experiment/rerun.h"
#include "base/gettext.h"
#include "document/document-private.h"
#include "document/pending.h"
#include "document/wait.h"
#include "scenario/settings.h"

/* During a drag, experiments wait until the pointer rests, so that they delay no picture. */
#define REST_MS 150

typedef struct
{
  QuoRun *run;
  QuoAnswerDepth depth;
  QuoEffort effort;
} Deepening;

static gboolean
allows_experiments (QuoRun *run)
{
  return run != NULL && quo_run_scenario (run) != NULL && quo_run_status (run) != QUO_SIM_CANCELLED;
}

/* Whether the test of recovery, which can change the result, is still to come. */
gboolean
quo_answer_is_provisional (const QuoAnswer *answer, QuoRun *run)
{
  return answer->depth < QUO_DEPTH_RECOVERY && allows_experiments (run);
}

/* Whether @answer is good so far, but must not be shown as a pass yet. */
gboolean
quo_answer_may_still_fail (const QuoAnswer *answer, QuoRun *run)
{
  return answer->result == QUO_ANSWER_PASSED && answer->grade <= QUO_GRADE_UNKNOWN
         && quo_answer_is_provisional (answer, run);
}

/* Returns the headline without "Passed", which the window shows by a sign at most. */
const char *
quo_answer_shown_headline (const QuoAnswer *answer)
{
  return answer->result == QUO_ANSWER_PASSED ? answer->sentence : answer->headline;
}

static void
deepening_free (gpointer data)
{
  Deepening *self = data;

  quo_run_release (self->run);
  g_free (self);
}

static gpointer
deepen (QuoJob *job, gpointer input, GError **error)
{
  const Deepening *self = input;

  /* Playback and captions will ask for the moments. */
  if (self->depth == QUO_DEPTH_REMEDIES)
    quo_run_narrate (self->run, quo_job_cancel_flag (job));
  quo_run_investigate (self->run, self->depth, self->effort, quo_job_cancel_flag (job));
  return NULL;
}

static void
on_deepened (gpointer result, const GError *unused, gpointer user_data)
{
  QuoDocument *self = user_data;
  QuoInvestigation *state = &self->investigation;

  state->is_cancelled = quo_job_is_cancelled (state->job);
  g_clear_pointer (&state->job, quo_job_stop);
  if (state->is_cancelled)
    state->is_requested = FALSE;
  else
    state->depth++;
  quo_document_update_answer (self);
}

static const char *
describe_experiment (QuoAnswerDepth depth)
{
  if (depth == QUO_DEPTH_RECOVERY)
    return _ ("Testing recovery…");
  return depth == QUO_DEPTH_CAUSE ? _ ("Finding the cause…") : _ ("Finding a remedy…");
}

static gboolean
start_next_depth (gpointer user_data)
{
  QuoDocument *self = user_data;
  QuoInvestigation *state = &self->investigation;
  Deepening next = { quo_run_hold (self->run), state->depth + 1,
                     state->is_requested ? QUO_EFFORT_REQUESTED : QUO_EFFORT_DEFAULT };

  state->rest_source = 0;
  state->job = quo_job_start (deepen, g_memdup2 (&next, sizeof next), deepening_free, NULL,
                              on_deepened, self);
  /* Nobody waits for a remedy that was not requested, and its search has a small budget. */
  if (state->is_requested || next.depth < QUO_DEPTH_REMEDIES)
    quo_document_await_job (self, state->job, describe_experiment (next.depth));
  return G_SOURCE_REMOVE;
}

/* Whether the answer covers a run that is neither growing nor about to be replaced. */
static gboolean
is_steady (QuoDocument *self)
{
  gboolean is_growing
    = self->extend_source != 0 || self->onward.is_active
      || (self->investigation.is_playing && quo_run_status (self->run) == QUO_SIM_MORE);

  return quo_document_answer (self) != NULL && !is_growing && !self->preview.is_queued
         && self->preview.job == NULL && self->answered_end == quo_run_end (self->run)
         && self->n_answered == quo_run_n_events (self->run);
}

/* Starts the next experiment, if one is due. */
void
quo_document_investigate (QuoDocument *self)
{
  QuoInvestigation *state = &self->investigation;
  gboolean seeks_remedies
    = !self->preview.is_active && (!state->defers_remedies || state->wants_remedies);
  QuoAnswerDepth goal = seeks_remedies ? QUO_DEPTH_REMEDIES : QUO_DEPTH_CAUSE;

  if (quo_document_is_investigating (self) || !allows_experiments (self->run) || !is_steady (self))
    return;
  if (!state->is_requested)
    state->depth = MAX (state->depth, self->answer->depth);
  if (state->depth >= goal || state->is_cancelled)
    return;
  if (self->preview.is_active && state->depth == QUO_DEPTH_OBSERVED)
    state->rest_source = quo_pending_add_timeout (REST_MS, start_next_depth, self);
  else
    start_next_depth (self);
}

/* The run keeps the results of the experiments that have finished. */
void
quo_document_stop_investigating (QuoDocument *self)
{
  QuoInvestigation *state = &self->investigation;

  g_clear_pointer (&state->job, quo_job_stop);
  g_clear_handle_id (&state->rest_source, g_source_remove);
  state->depth = QUO_DEPTH_OBSERVED;
  state->is_requested = state->is_cancelled = state->wants_remedies = FALSE;
}

/* A run that grows is investigated only while it is paused. */
void
quo_document_set_playing (QuoDocument *self, gboolean is_playing)
{
  self->investigation.is_playing = is_playing;
  self->holds_future &= is_playing;
  g_signal_emit_by_name (self, "playback", is_playing);
  if (!is_playing && self->onward.reached > 0)
    quo_document_investigate (self);
  if (self->run == NULL || quo_run_status (self->run) != QUO_SIM_MORE)
    return;
  quo_document_stop_investigating (self);
  quo_document_update_answer (self);
}

gboolean
quo_document_is_investigating (QuoDocument *self)
{
  return self->investigation.job != NULL || self->investigation.rest_source != 0;
}

gboolean
quo_document_has_cancelled_investigation (QuoDocument *self)
{
  return self->investigation.is_cancelled;
}

/* Whether the run may have a cause that is sought only on request, as it is after a cancellation. */
gboolean
quo_document_can_request_cause (QuoDocument *self)
{
  const QuoAnswer *answer = quo_document_answer (self);

  if (answer == NULL || !allows_experiments (self->run) || self->investigation.is_requested)
    return FALSE;
  if (answer->grade < QUO_GRADE_IMPAIRED && !quo_answer_is_provisional (answer, self->run))
    return FALSE;

  gboolean needs_request
    = self->investigation.is_cancelled || !quo_run_can_rerun (self->run, QUO_EFFORT_DEFAULT);

  return answer->cause == NULL && needs_request
         && quo_run_can_rerun (self->run, QUO_EFFORT_REQUESTED);
}

/* This reruns a user's program, if the scenario has one. The request lasts until the next edit. */
void
quo_document_request_cause (QuoDocument *self)
{
  if (!quo_document_can_request_cause (self))
    return;
  quo_document_stop_investigating (self);
  self->investigation.is_requested = TRUE;
  quo_document_update_answer (self);
}

/* From now on, remedies are sought only by quo_document_request_remedies(). */
void
quo_document_defer_remedies (QuoDocument *self)
{
  self->investigation.defers_remedies = TRUE;
}

/* The request lasts until the next edit. */
void
quo_document_request_remedies (QuoDocument *self)
{
  self->investigation.wants_remedies = TRUE;
  quo_document_update_answer (self);
}

gboolean
quo_document_has_requested_remedies (QuoDocument *self)
{
  return self->investigation.wants_remedies;
}

/* A remedy could reveal the answer to a prediction that the student has yet to make. */
void
quo_document_set_has_open_question (QuoDocument *self, gboolean has_open_question)
{
  self->investigation.has_open_question = has_open_question;
  quo_document_notify (self, QUO_DOCUMENT_ANSWER);
}

/* Returns: (transfer none) (nullable): a remedy to offer, valid until "answer" is notified */
const QuoRemedy *
quo_document_remedy (QuoDocument *self, guint nth)
{
  const QuoAnswer *answer = quo_document_answer (self);

  if (answer == NULL || answer->remedies == NULL || nth >= answer->remedies->len
      || self->preview.is_active || self->investigation.has_open_question)
    return NULL;
  return answer->remedies->pdata[nth];
}

/* Applies all settings of quo_document_remedy() as one undo step. */
void
quo_document_try_remedy (QuoDocument *self, guint nth)
{
  const QuoRemedy *remedy = quo_document_remedy (self, nth);

  if (remedy == NULL)
    return;

  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) edited
    = quo_scenario_with_settings (quo_document_scenario (self), remedy->settings, &error);
  /* TRANSLATORS: a change of settings, as in "Try R = 2, W = 2" */
  g_autofree char *name = g_strdup_printf (_ ("Try %s"), remedy->label);

  if (edited != NULL)
    quo_document_edit (self, edited, name, TRUE);
  else
    g_signal_emit (self, quo_document_signals[QUO_DOCUMENT_FAILED], 0, error);
}
