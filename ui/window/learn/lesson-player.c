/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/learn/lesson-player.h"

#include "answer/experiment/investigate.h"
#include "document/detour.h"
#include "document/job.h"
#include "scenario/program.h"
#include "widget/common/text-size.h"

#include <glib/gi18n-lib.h>

/* A longer frame counts as this long, so that a busy machine skips no motion. */
#define FRAME_MAX_US 100000
/* Automatic play holds a picture for at least this long. */
#define HOLD_MIN_S 1.2
/* A run that takes longer is announced. */
#define PATIENCE_MS 150

/* The run of one setting of the controls. */
typedef struct
{
  QuoControls *controls;
  QuoControlSetting setting;
  QuoRun *run;
  QuoLessonOutcome *outcome;
} Rerun;

struct _QuoLessonPlayer
{
  GObject parent_instance;

  QuoDocument *document;
  QuoLessonState state;
  gboolean is_active;
  gboolean is_animated;
  gboolean is_seeking;
  gboolean is_fresh; /* no beat of this file was shown yet */
  gboolean is_over;  /* the exercise that follows the steps has begun */
  guint n_steps;     /* that fit the run */
  guint index;       /* of the beat */
  double seconds;    /* for which it has played */
  gint64 frame_us;   /* of the previous frame, or 0 */
  guint reading_source;
  QuoTime sought; /* the document's time after the last seek */
  gboolean has_bookmark;
  QuoTime bookmark; /* the document's time to return to */

  QuoControls *controls; /* or NULL */
  QuoLessonBeats *outcome;
  QuoControlSetting outcome_setting;
  QuoControlSetting step_setting; /* where the controls start */
  QuoJob *job;

  /* Where the controls were when the player handed over. */
  struct
  {
    QuoRun *lesson; /* the document's run, or NULL */
    QuoRun *run;
    QuoControlSetting setting;
    guint index;
    QuoTime beat_time; /* the document's */
    QuoTime time;      /* the picture's */
  } left;
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (QuoLessonPlayer, quo_lesson_player, G_TYPE_OBJECT)

static QuoScenario *
get_lesson (QuoLessonPlayer *self)
{
  return quo_run_scenario (quo_lesson_beats_run (self->state.beats));
}

static guint
count_beats (QuoLessonPlayer *self)
{
  return self->state.beats != NULL ? quo_lesson_beats_count (self->state.beats) : 0;
}

static void
emit_changed (QuoLessonPlayer *self)
{
  QuoLessonState *state = &self->state;

  state->picture = self->outcome != NULL ? quo_lesson_beats_nth (self->outcome, 0) : state->beat;
  state->run = state->beat != NULL ? state->picture->run : NULL;
  if (state->beat != NULL)
    state->time = state->is_moving ? quo_lesson_beat_time_at (state->picture, self->seconds)
                                   : state->picture->staging.to;
  g_signal_emit (self, changed_signal, 0);
}

static void
rerun_free (gpointer data)
{
  Rerun *rerun = data;

  g_clear_pointer (&rerun->outcome, quo_lesson_outcome_free);
  g_clear_pointer (&rerun->run, quo_run_unref);
  quo_controls_unref (rerun->controls);
  g_free (rerun);
}

static gpointer
simulate (QuoJob *job, gpointer input, GError **error)
{
  Rerun *rerun = input;
  g_autoptr (QuoScenario) scenario = quo_controls_apply (rerun->controls, rerun->setting, error);

  if (scenario == NULL)
    return NULL;
  rerun->run = quo_run_new (scenario,
                            quo_document_is_endless (scenario) ? quo_run_planned_end (scenario)
                                                               : quo_scenario_until (scenario),
                            quo_job_cancel_flag (job), NULL, NULL);
  if (rerun->run == NULL || quo_job_is_cancelled (job))
    return NULL;
  quo_run_prepare_replay (rerun->run, quo_job_cancel_flag (job));
  quo_run_relevance (rerun->run);
  quo_run_investigate (rerun->run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, quo_job_cancel_flag (job));
  rerun->outcome = quo_lesson_outcome_new (rerun->run, rerun->controls, rerun->setting);
  return rerun;
}

/* Takes @outcome. */
static void
set_outcome (QuoLessonPlayer *self,
             QuoRun *run,
             QuoControlSetting setting,
             QuoLessonOutcome *outcome)
{
  g_autoptr (QuoLessonBeats) old = self->outcome;

  self->state.mark = outcome->mark;
  self->outcome_setting = setting;
  self->outcome
    = quo_lesson_beats_new_for_outcome (self->state.beats, self->state.beat->step, run, outcome);
}

static void
stop_job (QuoLessonPlayer *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_pointer (&self->state.notice, g_free);
}

/* The board of a checker does not move. */
static void
play_outcome (QuoLessonPlayer *self)
{
  QuoLessonBeat *picture = quo_lesson_beats_nth (self->outcome, 0);

  self->seconds = 0;
  self->frame_us = 0;
  self->state.is_moving
    = self->is_animated && picture->told->check < 0 && quo_lesson_beat_duration (picture) > 0;
}

static void
on_simulated (gpointer result, const GError *error, gpointer user_data)
{
  QuoLessonPlayer *self = user_data;
  Rerun *rerun = result;
  char *notice = NULL;

  if (rerun != NULL)
    {
      g_autoptr (QuoRun) before = quo_run_ref (self->state.run);

      set_outcome (self, rerun->run, rerun->setting, g_steal_pointer (&rerun->outcome));
      quo_lesson_beat_play_change (quo_lesson_beats_nth (self->outcome, 0), before);
      play_outcome (self);
    }
  else
    notice = g_strdup (error != NULL ? error->message : _ ("The scenario could not be simulated"));
  stop_job (self);
  self->state.notice = notice;
  emit_changed (self);
}

static void
on_slow (const QuoProgress *progress, gpointer user_data)
{
  QuoLessonPlayer *self = user_data;

  if (self->state.notice != NULL)
    return;
  self->state.notice = g_strdup (_ ("Simulating…"));
  emit_changed (self);
}

static void
drop_outcome (QuoLessonPlayer *self)
{
  stop_job (self);
  g_clear_pointer (&self->outcome, quo_lesson_beats_free);
  self->state.setting = self->outcome_setting = self->step_setting;
}

/* Consecutive steps with controls share their setting, unless they start from different ones. */
static void
show_controls (QuoLessonPlayer *self)
{
  QuoLessonState *state = &self->state;
  gboolean is_shown
    = state->beat != NULL && quo_lesson_player_task (self, state->beat)->has_controls;

  state->controls = is_shown ? self->controls : NULL;
  if (state->controls == NULL)
    {
      drop_outcome (self);
      return;
    }

  QuoControlSetting before = self->step_setting;

  self->step_setting = quo_controls_of_step (self->controls, state->beat->step);
  if (!quo_control_setting_equal (before, self->step_setting))
    drop_outcome (self);

  QuoRun *run = self->outcome != NULL ? quo_lesson_beats_run (self->outcome) : state->beat->run;

  set_outcome (self, run, self->outcome_setting,
               quo_lesson_outcome_new (run, self->controls, self->outcome_setting));
}

static gboolean
on_read (gpointer user_data)
{
  QuoLessonPlayer *self = user_data;

  self->reading_source = 0;
  quo_lesson_player_next (self);
  return G_SOURCE_REMOVE;
}

/* Automatic play ends where the student has something to do. */
static void
hold (QuoLessonPlayer *self)
{
  QuoLessonState *state = &self->state;

  g_clear_handle_id (&self->reading_source, g_source_remove);
  state->is_moving = FALSE;
  if (state->beat == NULL || state->is_last || state->beat->staging.is_question
      || state->controls != NULL || quo_lesson_player_task (self, state->beat)->check >= 0)
    state->is_automatic = FALSE;
  if (state->is_automatic)
    {
      /* An answer's sentence appears only when its motion has ended. */
      double read = state->prediction == QUO_PREDICTION_NONE ? self->seconds : 0;
      double rest = quo_lesson_reading_time (state->beat->text->text) - read;

      self->reading_source = g_timeout_add ((guint) (1000 * MAX (rest, HOLD_MIN_S)), on_read, self);
    }
  emit_changed (self);
}

/* Past the last beat, nothing is shown. */
static void
show (QuoLessonPlayer *self, guint index, gboolean plays, QuoPrediction prediction, int choice)
{
  QuoLessonState *state = &self->state;

  self->index = index;
  self->seconds = 0;
  self->frame_us = 0;
  state->beat = index < count_beats (self) ? quo_lesson_beats_nth (state->beats, index) : NULL;
  self->is_fresh &= state->beat == NULL;
  state->is_first = index == 0;
  state->is_last = index + 1 == count_beats (self)
                   && self->n_steps == quo_scenario_n_story (get_lesson (self))
                   && quo_scenario_task (get_lesson (self)) == NULL;
  state->prediction = prediction;
  state->choice = choice;
  show_controls (self);
  if (!plays || !self->is_animated || state->beat == NULL || state->controls != NULL
      || quo_lesson_player_task (self, state->beat)->check >= 0
      || quo_lesson_beat_duration (state->beat) <= 0)
    {
      hold (self);
      return;
    }
  g_clear_handle_id (&self->reading_source, g_source_remove);
  state->is_moving = TRUE;
  emit_changed (self);
}

static void on_run (QuoLessonPlayer *self);

/* Shows a beat, and moves the document's time to it. An exercise begins after the last beat. */
static void
seek (QuoLessonPlayer *self, guint index, gboolean plays, QuoPrediction prediction, int choice)
{
  self->is_over = index >= count_beats (self) && quo_scenario_task (get_lesson (self)) != NULL;
  self->is_seeking = TRUE;
  quo_document_set_time (self->document,
                         self->is_over ? 0
                         : index < count_beats (self)
                           ? quo_lesson_beats_nth (self->state.beats, index)->staging.to
                           : quo_document_story_time (self->document, self->n_steps));
  self->is_seeking = FALSE;
  self->sought = quo_document_time (self->document);
  if (self->is_over)
    on_run (self);
  else
    show (self, index, plays, prediction, choice);
}

/* Returns the beat that holds last before the document's time. Of several, that is the current one
 * or else the first. */
static guint
find_beat (QuoLessonPlayer *self)
{
  QuoTime time = quo_document_time (self->document), best = -1;
  guint found = 0;

  /* A beat of another run has no time in the document's run. */
  if (!self->is_fresh && time == self->sought && self->index < count_beats (self)
      && quo_lesson_beats_nth (self->state.beats, self->index)->setting != NULL)
    return self->index;
  for (guint i = 0; i < count_beats (self); i++)
    {
      QuoTime to = quo_lesson_beats_nth (self->state.beats, i)->staging.to;

      if (quo_lesson_beats_nth (self->state.beats, i)->setting == NULL && to <= time
          && (to > best || (to == best && i == self->index)))
        {
          found = i;
          best = to;
        }
    }
  if (time > best && quo_document_story_step (self->document) >= (int) self->n_steps)
    return count_beats (self);
  return found;
}

static void
on_time (QuoLessonPlayer *self)
{
  /* A new time may be announced before its run. */
  if (self->is_seeking || self->state.beats == NULL
      || quo_lesson_beats_run (self->state.beats) != quo_document_run (self->document))
    return;

  guint index = find_beat (self);

  self->state.is_automatic = FALSE;
  if (index != self->index || self->state.is_moving)
    show (self, index, FALSE, QUO_PREDICTION_NONE, -1);
}

/* The answer to a question comes from the narrated run, so a question needs all steps to fit. */
static QuoLessonBeats *
make_beats (QuoLessonPlayer *self, QuoRun *run)
{
  QuoScenario *lesson = quo_run_scenario (run);
  guint n = quo_scenario_n_story (lesson);
  g_autofree QuoTime *times = g_new (QuoTime, n);

  for (self->n_steps = 0; self->n_steps < n; self->n_steps++)
    {
      guint step = self->n_steps;
      gboolean asks = quo_scenario_story (lesson, step)->question.kind != QUO_ASK_NOTHING;

      times[step] = quo_document_story_time (self->document, step);
      if (quo_document_has_left_story (self->document, asks ? n - 1 : step)
          || (times[step] > quo_run_end (run) && quo_run_status (run) == QUO_SIM_CANCELLED))
        break;
    }
  return quo_lesson_beats_new (run, self->state.metrics, times, self->n_steps);
}

static void
make_controls (QuoLessonPlayer *self)
{
  g_autoptr (GError) error = NULL;

  self->controls = quo_controls_new (get_lesson (self), &error);
  if (self->controls == NULL)
    g_signal_emit_by_name (self->document, "failed", error);
  else if (quo_controls_count (self->controls) == 0)
    g_clear_pointer (&self->controls, quo_controls_unref);
}

static void
on_run (QuoLessonPlayer *self)
{
  QuoRun *run = quo_document_run (self->document);
  /* These live until the listeners have let go of them. */
  g_autoptr (QuoLessonBeats) old = g_steal_pointer (&self->state.beats);
  g_autoptr (QuoControls) old_controls = g_steal_pointer (&self->controls);

  self->is_fresh |= run == NULL;
  self->is_over &= run != NULL;
  self->has_bookmark &= run != NULL;
  self->state.is_automatic = FALSE;
  if (self->is_active && !self->is_over && run != NULL && quo_run_status (run) != QUO_SIM_PROGRAM
      && quo_lesson_player_suits (quo_run_scenario (run))
      && quo_scenario_n_story (quo_document_scenario (self->document))
           == quo_scenario_n_story (quo_run_scenario (run)))
    {
      self->state.beats = make_beats (self, run);
      make_controls (self);
    }
  drop_outcome (self);
  if (count_beats (self) > 0 && self->is_fresh && quo_document_time (self->document) == 0)
    seek (self, 0, TRUE, QUO_PREDICTION_NONE, -1);
  else if (self->state.beats != NULL || run == NULL)
    show (self, find_beat (self), FALSE, QUO_PREDICTION_NONE, -1);
  else /* The time alone does not tell apart the beats that hold at it. */
    show (self, self->index, FALSE, QUO_PREDICTION_NONE, -1);
}

/* The beats have indexed the run as it was. A step that is playing starts again. */
static void
on_extended (QuoLessonPlayer *self)
{
  gboolean was_moving = self->state.is_moving;

  if (self->state.beats == NULL)
    return;

  g_autoptr (QuoLessonBeats) old = self->state.beats;

  self->state.beats = make_beats (self, quo_lesson_beats_run (old));
  show (self, self->index, was_moving, self->state.prediction, self->state.choice);
}

static void
forget_left (QuoLessonPlayer *self)
{
  g_clear_pointer (&self->left.lesson, quo_run_unref);
  g_clear_pointer (&self->left.run, quo_run_unref);
}

/* Puts the controls back, if the lesson is still at the step that was left. */
static void
resume_controls (QuoLessonPlayer *self)
{
  if (self->state.controls != NULL && self->left.lesson == quo_document_run (self->document)
      && self->left.index == self->index)
    {
      self->state.setting = self->left.setting;
      set_outcome (self, self->left.run, self->left.setting,
                   quo_lesson_outcome_new (self->left.run, self->controls, self->left.setting));
      emit_changed (self);
    }
  forget_left (self);
}

static void
quo_lesson_player_finalize (GObject *object)
{
  QuoLessonPlayer *self = QUO_LESSON_PLAYER (object);

  g_clear_handle_id (&self->reading_source, g_source_remove);
  drop_outcome (self);
  forget_left (self);
  g_clear_pointer (&self->controls, quo_controls_unref);
  g_clear_pointer (&self->state.beats, quo_lesson_beats_free);
  quo_metrics_unref (self->state.metrics);
  g_object_unref (self->document);
  G_OBJECT_CLASS (quo_lesson_player_parent_class)->finalize (object);
}

static void
quo_lesson_player_class_init (QuoLessonPlayerClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_lesson_player_finalize;
  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                                 NULL, NULL, G_TYPE_NONE, 0);
}

static void
quo_lesson_player_init (QuoLessonPlayer *self)
{
  self->state.metrics = quo_screen_metrics_new ();
  self->is_fresh = self->is_animated = TRUE;
}

/**
 * quo_lesson_player_suits:
 * @scenario: (nullable): any scenario
 *
 * Returns: whether it is played in steps. Exercises, programs and scenarios without an end run
 *   freely, unless a step asks for something.
 */
gboolean
quo_lesson_player_suits (QuoScenario *scenario)
{
  guint n = quo_scenario_n_story (scenario);

  for (guint i = 0; i < n; i++)
    if (quo_scenario_story (scenario, i)->question.kind != QUO_ASK_NOTHING
        || quo_scenario_lesson_step (scenario, i)->has_controls
        || quo_scenario_lesson_step (scenario, i)->has_setting
        || quo_scenario_lesson_step (scenario, i)->check >= 0)
      return TRUE;
  return n > 0 && !quo_document_is_endless (scenario) && quo_scenario_task (scenario) == NULL
         && !quo_scenario_has_programs (scenario);
}

/* Returns a player that is not active yet. */
QuoLessonPlayer *
quo_lesson_player_new (QuoDocument *document)
{
  QuoLessonPlayer *self = g_object_new (QUO_TYPE_LESSON_PLAYER, NULL);

  self->document = g_object_ref (document);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (on_run), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "run-extended", G_CALLBACK (on_extended), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::time", G_CALLBACK (on_time), self, G_CONNECT_SWAPPED);
  return self;
}

QuoDocument *
quo_lesson_player_document (QuoLessonPlayer *self)
{
  return self->document;
}

/* The address never changes. */
const QuoLessonState *
quo_lesson_player_state (QuoLessonPlayer *self)
{
  return &self->state;
}

/* Makes the player resume at its current beat, wherever the time goes while it is not active. */
void
quo_lesson_player_bookmark (QuoLessonPlayer *self)
{
  self->has_bookmark = TRUE;
  self->bookmark = quo_document_time (self->document);
}

/* A player that is not active has no beats, and costs nothing. */
void
quo_lesson_player_set_active (QuoLessonPlayer *self, gboolean is_active)
{
  if (self->is_active == is_active)
    return;
  /* An outcome may hold at the time of another beat. */
  if (is_active && self->left.lesson != NULL
      && self->left.lesson == quo_document_run (self->document)
      && self->left.time == quo_document_time (self->document))
    quo_document_set_time (self->document, self->left.beat_time);
  if (is_active && self->has_bookmark)
    quo_document_set_time (self->document, self->bookmark);
  self->has_bookmark &= !is_active;
  self->is_active = is_active;
  on_run (self);
  if (is_active)
    resume_controls (self);
}

void
quo_lesson_player_set_animated (QuoLessonPlayer *self, gboolean is_animated)
{
  self->is_animated = is_animated;
  if (!is_animated && self->state.is_moving)
    hold (self);
}

/* To be called in every frame while the state is moving. */
void
quo_lesson_player_frame (QuoLessonPlayer *self, gint64 frame_time_us)
{
  if (!self->state.is_moving)
    return;
  if (self->frame_us != 0)
    self->seconds += (double) CLAMP (frame_time_us - self->frame_us, 0, FRAME_MAX_US) / 1e6;
  self->frame_us = frame_time_us;
  self->state.time = quo_lesson_beat_time_at (self->state.picture, self->seconds);
  if (self->seconds >= quo_lesson_beat_duration (self->state.picture))
    hold (self);
}

/* Finishes the beat that is playing, or plays the next one. That skips an open question. */
void
quo_lesson_player_next (QuoLessonPlayer *self)
{
  if (self->state.is_moving && (self->outcome == NULL || self->state.is_last))
    hold (self);
  else if (self->state.beat != NULL && !self->state.is_last)
    seek (self, self->index + 1, TRUE, QUO_PREDICTION_NONE, -1);
}

/* Holds at the previous beat. */
void
quo_lesson_player_previous (QuoLessonPlayer *self)
{
  self->state.is_automatic = FALSE;
  if (count_beats (self) > 0)
    seek (self, MAX (self->index, 1) - 1, FALSE, QUO_PREDICTION_NONE, -1);
}

/* Holds at @step, from 0. Past the end is the last one. */
void
quo_lesson_player_go (QuoLessonPlayer *self, guint step)
{
  guint index = 0;

  if (self->state.beats == NULL)
    return;
  step = MIN (step, quo_scenario_n_story (get_lesson (self)) - 1);
  while (index < count_beats (self) && quo_lesson_beats_nth (self->state.beats, index)->step < step)
    index++;
  self->state.is_automatic = FALSE;
  seek (self, index, FALSE, QUO_PREDICTION_NONE, -1);
}

/* Starts or stops automatic play. It starts over after the last step, and skips no question.
 * A run that the student has changed plays again. */
void
quo_lesson_player_set_automatic (QuoLessonPlayer *self, gboolean is_automatic)
{
  QuoLessonState *state = &self->state;

  if (state->beat == NULL || state->is_automatic == is_automatic)
    return;
  state->is_automatic = is_automatic;
  if (state->is_moving)
    emit_changed (self);
  else if (!is_automatic || state->beat->staging.is_question)
    hold (self);
  else if (state->controls != NULL
           && !quo_control_setting_equal (state->setting, self->step_setting))
    {
      play_outcome (self);
      state->is_automatic = state->is_moving;
      emit_changed (self);
    }
  else
    seek (self, state->is_last ? 0 : self->index + 1, TRUE, QUO_PREDICTION_NONE, -1);
}

static const QuoStoryQuestion *
get_open_question (QuoLessonPlayer *self)
{
  QuoLessonBeat *beat = self->state.beat;

  return beat != NULL && beat->staging.is_question ? quo_lesson_player_question (self, beat) : NULL;
}

static gboolean
answer (QuoLessonPlayer *self, gboolean is_right, int choice)
{
  seek (self, self->index + 1, TRUE, is_right ? QUO_PREDICTION_RIGHT : QUO_PREDICTION_WRONG,
        choice);
  return TRUE;
}

/* Answers with a choice, from 0. Returns whether the open question has it. */
gboolean
quo_lesson_player_choose (QuoLessonPlayer *self, guint choice)
{
  const QuoStoryQuestion *question = get_open_question (self);

  return question != NULL && question->kind == QUO_ASK_CHOICE
         && choice < g_strv_length ((char **) question->answers)
         && answer (self, choice == question->right, (int) choice);
}

/* Answers with a thing in the picture. Returns whether the open question asks for its kind. */
gboolean
quo_lesson_player_pick (QuoLessonPlayer *self, guint64 thing)
{
  const QuoStoryQuestion *question = get_open_question (self);
  guint index = (guint) quo_thing_index (thing);

  if (question == NULL)
    return FALSE;
  if (question->kind == QUO_ASK_EVENT && quo_thing_kind (thing) == QUO_THING_EVENT)
    return answer (self, quo_run_is_answer (self->state.run, self->state.beat->step, index), -1);
  if (question->kind != QUO_ASK_NODE || quo_thing_kind (thing) != QUO_THING_PARTICIPANT
      || index >= quo_scenario_n_nodes (quo_run_scenario (self->state.run)))
    return FALSE;

  g_autofree char *id = quo_scenario_participant (quo_run_scenario (self->state.run), index);

  return answer (self, g_strv_contains (question->answers, id), -1);
}

/* Reruns the lesson in the background. A newer setting replaces one that is still running. */
void
quo_lesson_player_set_control (QuoLessonPlayer *self, guint nth, guint position)
{
  QuoLessonState *state = &self->state;

  g_return_if_fail (state->controls != NULL && nth < quo_controls_count (state->controls));
  g_return_if_fail (position < quo_controls_nth (state->controls, nth)->n_positions);

  if (state->setting.positions[nth] == position)
    return;

  Rerun *rerun = g_new0 (Rerun, 1);

  state->setting.positions[nth] = position;
  rerun->controls = quo_controls_ref (self->controls);
  rerun->setting = state->setting;
  g_clear_pointer (&self->job, quo_job_stop);
  self->job = quo_job_start (simulate, rerun, rerun_free, NULL, on_simulated, self);
  quo_job_watch (self->job, PATIENCE_MS, on_slow);
}

/**
 * quo_lesson_player_hand_over:
 *
 * Deactivates the player. If its picture is of another setting than the lesson's own, the document
 * takes a detour to that run, at the picture's time.
 *
 * Returns: (transfer full) (nullable): that setting in words
 */
char *
quo_lesson_player_hand_over (QuoLessonPlayer *self)
{
  QuoLessonState *state = &self->state;

  if (state->beat == NULL || self->controls == NULL
      || quo_lesson_beats_run (state->beats) != quo_document_run (self->document))
    {
      quo_lesson_player_set_active (self, FALSE);
      return NULL;
    }

  g_autoptr (QuoControls) controls = quo_controls_ref (self->controls);

  forget_left (self);
  self->left.lesson = quo_run_ref (quo_document_run (self->document));
  self->left.run = quo_run_ref (state->run);
  self->left.index = self->index;
  self->left.beat_time = quo_document_time (self->document);
  self->left.time = state->picture->staging.to;
  self->left.setting = self->outcome != NULL ? self->outcome_setting
                                             : quo_controls_of_step (controls, state->beat->step);
  quo_lesson_player_set_active (self, FALSE);

  gboolean is_own = quo_control_setting_equal (self->left.setting, quo_controls_initial (controls));

  if (!is_own)
    quo_document_begin_detour (self->document, controls, self->left.setting, self->left.run);
  quo_document_set_time (self->document, self->left.time);
  return is_own ? NULL : quo_controls_describe (controls, self->left.setting);
}

/* Returns the question of the step of @beat. Its kind may be QUO_ASK_NOTHING. */
const QuoStoryQuestion *
quo_lesson_player_question (QuoLessonPlayer *self, QuoLessonBeat *beat)
{
  return &quo_scenario_story (get_lesson (self), beat->step)->question;
}

/* Returns the step of @beat for its controls and its checker, which wait for its question. */
const QuoLessonStep *
quo_lesson_player_task (QuoLessonPlayer *self, QuoLessonBeat *beat)
{
  static const QuoLessonStep none = { .check = -1 };

  return beat->staging.is_question ? &none
                                   : quo_scenario_lesson_step (get_lesson (self), beat->step);
}
