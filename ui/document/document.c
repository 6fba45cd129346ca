/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/document.h"

#include "base/gettext.h"
#include "document/detour.h"
#include "document/document-private.h"
#include "document/fit.h"
#include "document/reading.h"
#include "document/selected-action.h"
#include "history/formats/reader.h"
#include "marshallers.h"
#include "record/record.h"
#include "scenario/captions.h"
#include "scenario/program.h"

#include <string.h>

/* Work that is over sooner shows no progress, ms. */
#define PATIENCE_MS 200

GParamSpec *quo_document_props[QUO_DOCUMENT_N_PROPS];
guint quo_document_signals[QUO_DOCUMENT_N_SIGNALS];

G_DEFINE_BOXED_TYPE (QuoScenario,
                     quo_document_scenario,
                     quo_scenario_ref,
                     quo_scenario_unref)
G_DEFINE_BOXED_TYPE (QuoRun, quo_document_run, quo_run_ref, quo_run_unref)
G_DEFINE_FINAL_TYPE (QuoDocument, quo_document, QUO_TYPE_DRAFT)

/**
 * quo_document_is_endless:
 *
 * Returns: whether @scenario has no end, so that its run grows with the time shown
 */
gboolean
quo_document_is_endless (QuoScenario *scenario)
{
  QuoTime until = quo_scenario_until (scenario);

  return until <= 0 || until == QUO_TIME_NEVER;
}

void
quo_document_notify (QuoDocument *self, guint property)
{
  g_object_notify_by_pspec (G_OBJECT (self), quo_document_props[property]);
  if (property == QUO_DOCUMENT_IS_RUNNING)
    g_object_notify_by_pspec (G_OBJECT (self), quo_document_props[QUO_DOCUMENT_ANSWER]);
}

/* A recorded run of a program is opened to see why the program failed. */
static void
go_to_recorded_failure (QuoDocument *self)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  if (!quo_scenario_has_programs (scenario) || quo_scenario_command (scenario) != NULL)
    return;

  const QuoFinding *first = quo_run_answer (self->run)->main;

  if (quo_finding_is_bad (first) && !first->is_expected)
    quo_document_go_to_event (self, first->event);
}

/* An exercise and a playground move the time themselves. */
static gboolean
rests_at_end (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);
  gboolean is_sketch = scenario != NULL && quo_scenario_task (scenario) == NULL
                       && (!quo_document_is_endless (scenario) || self->fitted_end > 0);

  return is_sketch && self->run != NULL && !self->investigation.is_playing && self->time > 0
         && self->time >= quo_document_timeline_end (self);
}

void
quo_document_show_run (QuoDocument *self, QuoRun *run)
{
  gboolean stays_at_end = rests_at_end (self);
  guint64 second = quo_document_carry_over (self, run, self->second_selection);
  guint64 first = quo_document_carry_over (self, run, self->selection);
  /* Lives until every widget shows the new one. */
  g_autoptr (QuoRun) old = g_steal_pointer (&self->run);

  self->run = quo_run_ref (run);
  quo_document_forget_answer (self);
  g_clear_pointer (&self->replay, quo_replay_free);
  g_clear_pointer (&self->verdicts, quo_verdicts_unref);
  quo_run_prepare_replay (run, NULL);
  quo_document_update_fit (self);
  if (!self->preview.is_active)
    {
      g_clear_pointer (&self->preview.original, quo_run_unref);
      quo_document_set_shown (self, quo_document_scenario (self));
      quo_document_follow_detour (self);
      quo_document_compare_story (self);
    }
  g_object_freeze_notify (G_OBJECT (self));
  quo_document_stop_judging (self);
  quo_document_notify (self, QUO_DOCUMENT_RUN);
  quo_document_set_verdicts (self, quo_run_known_verdicts (run));
  self->n_judged = self->verdicts != NULL ? quo_run_n_events (run) : 0;
  quo_document_find_again (self);
  quo_document_select (self, first);
  quo_document_select_second (self, second);
  if (stays_at_end || self->time > quo_document_timeline_end (self))
    {
      self->holds_future = TRUE;
      quo_document_set_time (self, quo_document_timeline_end (self));
      self->holds_future = FALSE;
    }
  if (old == NULL)
    go_to_recorded_failure (self);
  quo_document_judge (self);
  g_object_thaw_notify (G_OBJECT (self));
  quo_document_report_effect (self);
}

static void
set_progress (QuoDocument *self, double progress)
{
  if (self->progress == progress)
    return;
  self->progress = progress;
  quo_document_notify (self, QUO_DOCUMENT_PROGRESS);
}

/* The job whose progress is shown, or NULL. */
static QuoJob *
foremost_job (QuoDocument *self)
{
  if (self->reading != NULL || self->job != NULL)
    return self->reading != NULL ? self->reading : self->job;
  /* A run without an end is checked again and again while it plays. */
  return self->judge != NULL && quo_run_status (self->run) != QUO_SIM_MORE ? self->judge : NULL;
}

static void
on_progress (const QuoProgress *progress, gpointer user_data)
{
  QuoDocument *self = user_data;
  QuoJob *job = foremost_job (self);

  if (job != NULL)
    set_progress (self, MAX (job == self->judge ? quo_document_judging_progress (self)
                                                : quo_job_progress (job)->fraction, 0.001));
}

/* To be called whenever long work begins or ends. */
void
quo_document_watch_progress (QuoDocument *self)
{
  set_progress (self, 0);
  if (foremost_job (self) != NULL)
    quo_job_watch (foremost_job (self), PATIENCE_MS, on_progress);
}

void
quo_document_end_job (QuoDocument *self)
{
  if (self->job == NULL)
    return;

  g_clear_pointer (&self->job, quo_job_stop);
  quo_document_watch_progress (self);
  quo_document_notify (self, QUO_DOCUMENT_IS_RUNNING);
}

static void
on_job_done (gpointer result, const GError *unused, gpointer user_data)
{
  g_autoptr (QuoDocument) self = g_object_ref (user_data);
  gboolean is_cancelled = quo_job_is_cancelled (self->job);
  g_autoptr (QuoRun) made = result;

  if (made != NULL && !is_cancelled)
    g_clear_pointer (&self->answer, quo_answer_free);
  quo_document_end_job (self);

  /* A run that was stopped half way is shown only when there is no other. */
  if (is_cancelled && self->run != NULL)
    {
      quo_document_return_to_shown (self);
      return;
    }

  if (made == NULL)
    {
      g_autoptr (GError) error = NULL;

      if (self->run != NULL)
        quo_document_return_to_shown (self);
      g_set_error (&error, G_IO_ERROR, G_IO_ERROR_FAILED,
                   _ ("The scenario could not be simulated"));
      g_signal_emit (self, quo_document_signals[QUO_DOCUMENT_FAILED], 0, error);
      return;
    }
  quo_document_show_run (self, made);
}

/* Returns the time up to which @scenario is simulated at first. */
QuoTime
quo_document_horizon (QuoDocument *self, QuoScenario *scenario)
{
  return quo_document_is_endless (scenario)
           ? MAX (quo_run_planned_end (scenario), self->time + QUO_AHEAD)
           : quo_scenario_until (scenario);
}

void
quo_document_start_job (QuoDocument *self)
{
  gboolean was_running = self->job != NULL;
  QuoScenario *scenario = quo_document_scenario (self);
  QuoTime until = quo_document_horizon (self, scenario);
  gboolean is_lesson = quo_scenario_n_story (scenario) > 0
                       && (self->run == NULL || scenario == self->told_scenario);

  quo_document_stop_investigating (self);
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_handle_id (&self->extend_source, g_source_remove);

  if (self->onward.is_active || self->onward.is_moving_end)
    self->job = quo_simulation_start_narrated (scenario, until, on_job_done, self);
  else if (is_lesson)
    self->job = quo_simulation_start_lesson (scenario, until, on_job_done, self);
  else
    self->job = quo_simulation_start (scenario, until, on_job_done, self);
  quo_document_watch_progress (self);
  if (!was_running)
    quo_document_notify (self, QUO_DOCUMENT_IS_RUNNING);
}

/* @saved is what @disk holds, or NULL. @run: one that is there already, or NULL. */
static void
take_in (QuoDocument *self,
         const QuoContentKind *kind,
         gpointer content,
         gpointer saved,
         QuoDiskFile *disk,
         QuoRun *run)
{
  quo_document_end_preview (self, NULL, NULL);
  g_clear_pointer (&self->preview.original, quo_run_unref);
  quo_document_withdraw_effect (self);
  quo_edit_effect_clear (&self->effect);
  self->shows_future = self->holds_future = FALSE;
  self->last_in_sight = 0;
  self->onward = (QuoOnward){ 0 };
  self->investigation.has_open_question = FALSE;
  g_object_freeze_notify (G_OBJECT (self));
  quo_document_stop_reading (self);
  quo_document_end_job (self);
  g_clear_handle_id (&self->extend_source, g_source_remove);
  /* The run of another scenario must not stay in sight under this one's name. */
  quo_document_stop_judging (self);
  g_clear_pointer (&self->run, quo_run_unref);
  g_clear_pointer (&self->replay, quo_replay_free);
  g_clear_pointer (&self->verdicts, quo_verdicts_unref);
  quo_document_forget_answer (self);
  quo_document_find_again (self);
  quo_document_set_fitted (self, FALSE);
  quo_document_set_model (self, 0);
  quo_document_set_shown (self, NULL);
  quo_document_forget_story (self);
  quo_document_notify (self, QUO_DOCUMENT_RUN);
  quo_document_set_verdicts (self, NULL);

  g_clear_object (&self->source);
  self->time = 0;
  self->ahead = QUO_AHEAD;
  quo_document_select (self, 0);
  quo_document_select_second (self, 0);

  QUO_DRAFT_CLASS (quo_document_parent_class)
    ->take_in (QUO_DRAFT (self), kind, content, saved, disk);
  quo_document_notify (self, QUO_DOCUMENT_TIME);
  quo_detour_clear (&self->detour);
  self->detour.is_shown = quo_is_lesson_variant (quo_document_scenario (self));
  if (run == NULL)
    quo_document_start_job (self);
  g_object_thaw_notify (G_OBJECT (self));
  /* Listeners learn that the old run is gone before they get the new one. */
  if (run != NULL)
    quo_document_show_run (self, run);
}

static void
quo_document_take_in (QuoDraft *draft,
                      const QuoContentKind *kind,
                      gpointer content,
                      gpointer saved,
                      QuoDiskFile *disk)
{
  take_in (QUO_DOCUMENT (draft), kind, content, saved, disk,
           kind == &quo_run_content ? content : NULL);
}

static void
quo_document_edited (QuoDraft *draft, gboolean matters)
{
  QuoDocument *self = QUO_DOCUMENT (draft);
  gboolean was_previewing = quo_document_stop_preview (self);

  quo_document_withdraw_effect (self);
  self->shows_future |= matters && !self->is_restoring && !self->onward.is_active;
  if (matters)
    self->last_in_sight = 0;
  if (quo_draft_kind (draft) == &quo_run_content)
    quo_document_show_run (self, quo_draft_content (draft));
  else if (matters || was_previewing || self->job != NULL)
    quo_document_start_job (self);
  else
    quo_document_set_shown (self, quo_document_scenario (self));
  if (was_previewing)
    g_signal_emit_by_name (self, "preview");
}

/* Returns the scenario as it is saved: with a record of its run, and the digests of its texts. The
 * document must have a scenario. */
QuoScenario *
quo_document_recorded_scenario (QuoDocument *self)
{
  return quo_record_add (quo_document_scenario (self), quo_document_original_run (self));
}

static char *
quo_document_write (QuoDraft *draft)
{
  QuoDocument *self = QUO_DOCUMENT (draft);

  if (quo_document_scenario (self) == NULL)
    return QUO_DRAFT_CLASS (quo_document_parent_class)->write (draft);

  g_autoptr (QuoScenario) recorded = quo_document_recorded_scenario (self);
  g_autoptr (QuoJson) views = NULL;

  g_signal_emit_by_name (self, "query-views", &views);

  g_autoptr (QuoScenario) saved = quo_record_with_views (recorded, views);

  return quo_scenario_to_json (saved);
}

/* The journal is read like a file, so it must have no record or title of an earlier state. */
static gpointer
quo_document_keep (QuoDraft *draft)
{
  QuoDocument *self = QUO_DOCUMENT (draft);
  QuoScenario *scenario = quo_document_scenario (self);
  g_autoptr (GArray) captions = quo_scenario_list_captions (scenario);

  if (captions->len == 0)
    return QUO_DRAFT_CLASS (quo_document_parent_class)->keep (draft);
  return quo_record_add (scenario, NULL);
}

static void
quo_document_get_property (GObject *object,
                           guint id,
                           GValue *value,
                           GParamSpec *pspec)
{
  QuoDocument *self = QUO_DOCUMENT (object);

  switch (id)
    {
    case QUO_DOCUMENT_SCENARIO:
      g_value_set_boxed (value, quo_document_scenario (self));
      break;
    case QUO_DOCUMENT_RUN:
      g_value_set_boxed (value, self->run);
      break;
    case QUO_DOCUMENT_TIME:
      g_value_set_int64 (value, self->time);
      break;
    case QUO_DOCUMENT_SELECTION:
      g_value_set_uint64 (value, self->selection);
      break;
    case QUO_DOCUMENT_SECOND_SELECTION:
      g_value_set_uint64 (value, self->second_selection);
      break;
    case QUO_DOCUMENT_IS_RUNNING:
      g_value_set_boolean (value, quo_document_is_running (self));
      break;
    case QUO_DOCUMENT_PROGRESS:
      g_value_set_double (value, self->progress);
      break;
    case QUO_DOCUMENT_FIND:
      g_value_set_pointer (value, self->find);
      break;
    case QUO_DOCUMENT_MODEL:
      g_value_set_uint (value, self->model);
      break;
    case QUO_DOCUMENT_ANSWER:
      g_value_set_pointer (value, (gpointer) quo_document_answer (self));
      break;
    case QUO_DOCUMENT_VERDICTS:
      g_value_set_pointer (value, self->verdicts);
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, pspec);
    }
}

static void
quo_document_set_property (GObject *object,
                           guint id,
                           const GValue *value,
                           GParamSpec *pspec)
{
  QuoDocument *self = QUO_DOCUMENT (object);

  switch (id)
    {
    case QUO_DOCUMENT_TIME:
      quo_document_set_time (self, g_value_get_int64 (value));
      break;
    case QUO_DOCUMENT_SELECTION:
      quo_document_select (self, g_value_get_uint64 (value));
      break;
    case QUO_DOCUMENT_SECOND_SELECTION:
      quo_document_select_second (self, g_value_get_uint64 (value));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, pspec);
    }
}

static void
quo_document_dispose (GObject *object)
{
  QuoDocument *self = QUO_DOCUMENT (object);

  quo_document_end_find (self);
  quo_document_stop_preview (self);
  g_clear_pointer (&self->preview.original, quo_run_unref);
  quo_edit_effect_clear (&self->effect);
  g_clear_pointer (&self->found, g_array_unref);
  g_clear_pointer (&self->indexed, quo_scenario_unref);
  quo_document_stop_reading (self);
  g_clear_pointer (&self->job, quo_job_stop);
  quo_document_stop_judging (self);
  g_clear_handle_id (&self->extend_source, g_source_remove);
  g_clear_pointer (&self->run, quo_run_unref);
  g_clear_pointer (&self->replay, quo_replay_free);
  g_clear_pointer (&self->verdicts, quo_verdicts_unref);
  quo_document_forget_answer (self);
  g_clear_pointer (&self->shown, quo_scenario_unref);
  g_clear_pointer (&self->told, quo_storyline_free);
  g_clear_pointer (&self->now, quo_storyline_free);
  g_clear_pointer (&self->told_scenario, quo_scenario_unref);
  g_clear_object (&self->source);
  quo_detour_clear (&self->detour);

  G_OBJECT_CLASS (quo_document_parent_class)->dispose (object);
}

static void
install_properties (GObjectClass *object_class)
{
  GParamSpec **props = quo_document_props;
  const GParamFlags read = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;
  const GParamFlags write
    = G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS | G_PARAM_EXPLICIT_NOTIFY;

  props[QUO_DOCUMENT_SCENARIO]
    = g_param_spec_boxed ("scenario", NULL, NULL, QUO_TYPE_DOCUMENT_SCENARIO,
                          read);
  props[QUO_DOCUMENT_RUN]
    = g_param_spec_boxed ("run", NULL, NULL, QUO_TYPE_DOCUMENT_RUN, read);
  props[QUO_DOCUMENT_TIME]
    = g_param_spec_int64 ("time", NULL, NULL, 0, G_MAXINT64, 0, write);
  props[QUO_DOCUMENT_SELECTION]
    = g_param_spec_uint64 ("selection", NULL, NULL, 0, G_MAXUINT64, 0, write);
  props[QUO_DOCUMENT_SECOND_SELECTION]
    = g_param_spec_uint64 ("second-selection", NULL, NULL, 0, G_MAXUINT64, 0,
                           write);
  props[QUO_DOCUMENT_IS_RUNNING]
    = g_param_spec_boolean ("is-running", NULL, NULL, FALSE, read);
  props[QUO_DOCUMENT_PROGRESS]
    = g_param_spec_double ("progress", NULL, NULL, 0, 1, 0, read);
  props[QUO_DOCUMENT_MODEL]
    = g_param_spec_uint ("model", NULL, NULL, 0, QUO_N_MODELS, 0, read);
  props[QUO_DOCUMENT_VERDICTS]
    = g_param_spec_pointer ("verdicts", NULL, NULL, read);
  props[QUO_DOCUMENT_ANSWER] = g_param_spec_pointer ("answer", NULL, NULL, read);
  props[QUO_DOCUMENT_FIND] = g_param_spec_pointer ("find", NULL, NULL, read);
  g_object_class_install_properties (object_class, QUO_DOCUMENT_N_PROPS,
                                     quo_document_props);
}

static void
quo_document_class_init (QuoDocumentClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  QuoDraftClass *draft_class = QUO_DRAFT_CLASS (klass);

  draft_class->take_in = quo_document_take_in;
  draft_class->edited = quo_document_edited;
  draft_class->write = quo_document_write;
  draft_class->keep = quo_document_keep;
  object_class->dispose = quo_document_dispose;
  object_class->get_property = quo_document_get_property;
  object_class->set_property = quo_document_set_property;
  install_properties (object_class);

  quo_document_signals[QUO_DOCUMENT_RUN_EXTENDED]
    = g_signal_new ("run-extended", G_TYPE_FROM_CLASS (klass),
                    G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  /* Its handler returns a new QuoJson for quo_record_with_views(), or NULL. */
  g_signal_new ("query-views", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                quo_marshal_POINTER__VOID, G_TYPE_POINTER, 0);
  g_signal_new ("answer-deepened", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                NULL, G_TYPE_NONE, 0);
  g_signal_new ("preview", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  /* With whether a player has begun to move the time, or has paused. */
  g_signal_new ("playback", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_BOOLEAN);
  /* See quo_document_withhold_future(). */
  g_signal_new ("withheld", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  /* A run is shown that is not a preview. With whether it follows from a direct edit, which undo,
   * redo and the source text are not. */
  g_signal_new ("run-replaced", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_BOOLEAN);
  /* Says why the latest edit has no effect, or which figures it removed. The text is NULL once that
   * no longer applies. */
  g_signal_new ("no-effect", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_STRING);
  g_signal_new ("waiting", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_STRING);
  g_signal_new ("narrated", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  quo_document_signals[QUO_DOCUMENT_FAILED]
    = g_signal_new ("failed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 1,
                    G_TYPE_ERROR | G_SIGNAL_TYPE_STATIC_SCOPE);
}

static void
on_content (QuoDocument *self)
{
  quo_document_follow_script (self);
  quo_document_follow_onward (self);
  quo_document_notify (self, QUO_DOCUMENT_SCENARIO);
}

static gpointer
on_amend (QuoDocument *self, gpointer edited)
{
  return quo_document_scenario (self) != NULL ? quo_document_amend (self, edited) : NULL;
}

static void
quo_document_init (QuoDocument *self)
{
  g_signal_connect (self, "refuse", G_CALLBACK (quo_document_refuse), NULL);
  g_signal_connect (self, "amend", G_CALLBACK (on_amend), NULL);
  g_signal_connect (self, "notify::content", G_CALLBACK (on_content), NULL);
  self->ahead = QUO_AHEAD;
  self->culprit = QUO_NO_OPERATION;
  self->found = g_array_new (FALSE, FALSE, sizeof (guint32));
}

/**
 * quo_document_new:
 *
 * Returns: (transfer full): a document that holds no scenario yet
 */
QuoDocument *
quo_document_new (void)
{
  return g_object_new (QUO_TYPE_DOCUMENT, "kind", &quo_scenario_content, NULL);
}

/**
 * quo_document_show:
 * @scenario: (transfer none): takes the place of what is open
 * @run: (transfer none) (nullable): of @scenario; without it one is made
 * @name: of the step, for the undo menu
 *
 * An automatic duration stays as it is. In a document that holds nothing yet it is no step that can be undone.
 */
void
quo_document_show (QuoDocument *self,
                   QuoScenario *scenario,
                   QuoRun *run,
                   const char *name)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));
  g_return_if_fail (scenario != NULL);

  if (quo_document_scenario (self) == NULL)
    {
      take_in (self, &quo_scenario_content, scenario, scenario, NULL, run);
      return;
    }
  self->is_restoring = TRUE;
  quo_document_apply (self, scenario, run, name);
}

/**
 * quo_document_scenario:
 *
 * Returns: (transfer none) (nullable): the scenario as it is now
 */
QuoScenario *
quo_document_scenario (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), NULL);
  return quo_draft_kind (QUO_DRAFT (self)) == &quo_scenario_content
           ? quo_draft_content (QUO_DRAFT (self))
           : NULL;
}

/**
 * quo_document_evidence:
 *
 * Returns: (transfer none) (nullable): how the open trace was read from its file
 */
const QuoEvidenceInfo *
quo_document_evidence (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), NULL);
  return quo_draft_kind (QUO_DRAFT (self)) == &quo_run_content
           ? quo_run_evidence (quo_draft_content (QUO_DRAFT (self)))
           : NULL;
}

/**
 * quo_document_run:
 *
 * Returns: (transfer none) (nullable): the run that is shown. While another is
 *   being made it is that of an earlier state of the scenario.
 */
QuoRun *
quo_document_run (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), NULL);
  return self->run;
}

/**
 * quo_document_is_running:
 *
 * Returns: whether a run is being made, or a large history read
 */
gboolean
quo_document_is_running (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);
  return self->job != NULL || self->reading != NULL;
}

/**
 * quo_document_progress:
 *
 * Returns: how much of the run is made, 0 to 1; 0 as long as it took too short a
 *   time to be worth showing
 */
double
quo_document_progress (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);
  return self->progress;
}

/**
 * quo_document_cancel:
 *
 * Stops making a run. The one that was there stays, and the edit that asked for
 * the new one is taken back. Otherwise stops the slow work that is shown, or else the check, and
 * keeps the verdicts reached so far.
 */
void
quo_document_cancel (QuoDocument *self)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));
  if (self->reading != NULL)
    quo_job_cancel (self->reading);
  else if (self->job != NULL)
    quo_job_cancel (self->job);
  else if (self->awaited != NULL && self->progress == 0)
    quo_long_wait_cancel (self->awaited);
  else if (self->judge != NULL)
    quo_job_cancel (self->judge);
}

/**
 * quo_document_wait:
 *
 * Iterates the thread's main context until no run is being made.
 */
void
quo_document_wait (QuoDocument *self)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));

  g_autoptr (GMainContext) context = g_main_context_ref_thread_default ();

  while (quo_document_is_running (self))
    g_main_context_iteration (context, TRUE);
}
