/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/attempt-state.h"

#include "base/each.h"
#include "document/preview.h"
#include "document/solving.h"
#include "run/steps.h"
#include "scenario/attempt.h"
#include "scenario/lesson.h"
#include "scenario/program.h"
#include "story/playback/elections.h"

#include <glib/gi18n-lib.h>

struct _QuoAttemptState
{
  GObject parent_instance;

  QuoDocument *document;
  QuoPlayer *player;
  QuoMayPlayFunc may_play;
  gpointer data;

  QuoScenario *given;   /* without the user's actions; NULL unless an exercise is open */
  QuoRun *told;         /* of @given, for the times of anchors; or NULL */
  QuoTime first_action; /* of the user; QUO_TIME_NEVER if there is none */
  guint n_faults;       /* of the run shown */
  gboolean is_started;
  QuoTime target; /* where playback holds; QUO_TIME_NEVER: at the end */
  gboolean is_hinting;
  gboolean has_shown_solution;
  gboolean shows_solution;

  QuoAttemptContent content; /* its exercise is NULL until there is one */
  gboolean is_stale;         /* the run has changed since "changed" was emitted */
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (QuoAttemptState, quo_attempt_state, G_TYPE_OBJECT)

/* Returns NULL unless the state is in charge of a run. */
static QuoRun *
get_run (QuoAttemptState *self)
{
  QuoRun *run = self->given != NULL ? quo_document_run (self->document) : NULL;

  return run != NULL && run == quo_document_original_run (self->document)
             && quo_document_is_solving (self->document)
             && quo_scenario_task (quo_run_scenario (run)) != NULL
           ? run
           : NULL;
}

/* When the exercise is judged. A run without an end grows beyond that. */
static QuoTime
get_end (QuoAttemptState *self)
{
  return MIN (quo_document_end (self->document),
              quo_run_planned_end (quo_document_scenario (self->document)));
}

/* A QuoPaceFunc. */
double
quo_attempt_state_pace (gpointer data, double step_ns)
{
  QuoAttemptState *self = data;

  if (get_run (self) == NULL || quo_document_is_running (self->document))
    return 0;
  return MIN (step_ns, (double) (self->target - quo_document_time (self->document)));
}

/* An exercise that is solved by dragging always shows its whole run. */
static gboolean
is_dragged (QuoAttemptState *self)
{
  return quo_scenario_task_view (self->given) != NULL;
}

static QuoTime
step_time (QuoAttemptState *self, guint step)
{
  return self->told != NULL && step < quo_scenario_n_story (quo_run_scenario (self->told))
             && quo_scenario_lesson_step (self->given, step)->is_anchored
           ? quo_run_story (self->told, step)->at
           : quo_scenario_story (self->given, step)->at;
}

/* Returns how many steps come before @time. */
static guint
count_steps (QuoAttemptState *self, QuoTime time)
{
  guint n = 0;

  while (n < quo_scenario_n_story (self->given) && step_time (self, n) < time)
    n++;
  return n;
}

/* Returns the time of the last step before @time, or 0. */
static QuoTime
step_before (QuoAttemptState *self, QuoTime time)
{
  guint n = count_steps (self, time);

  return n > 0 ? step_time (self, n - 1) : 0;
}

static gboolean
has_faults_left (QuoAttemptState *self)
{
  guint n_max = quo_scenario_task (self->given)->n_faults_max;

  return n_max == 0 || self->n_faults < n_max;
}

static void
hold_at (QuoAttemptState *self, QuoTime time)
{
  quo_player_pause (self->player);
  quo_document_set_time (self->document, is_dragged (self) ? get_end (self) : time);
}

/* With reduced motion, it goes there at once. */
static void
play_to (QuoAttemptState *self, QuoTime target)
{
  target = MIN (target, get_end (self));
  if (!self->may_play (self->data) || is_dragged (self)
      || quo_document_time (self->document) >= target)
    {
      hold_at (self, target);
      return;
    }
  self->target = target;
  quo_player_play (self->player);
}

/* Plays the first step, which shows the situation. */
static void
start (QuoAttemptState *self)
{
  gboolean has_steps = quo_scenario_n_story (self->given) > 0
                       && quo_scenario_n_story (quo_run_scenario (get_run (self))) > 0;

  hold_at (self, has_steps ? quo_run_step_from (get_run (self), 0) : 0);
  if (has_steps)
    play_to (self, step_time (self, 0));
}

static gboolean
has_acted (QuoAttemptState *self)
{
  return self->first_action != QUO_TIME_NEVER;
}

/* Fills in what depends on the time shown. */
static void
describe_time (QuoAttemptState *self, QuoRun *run, QuoAttemptContent *content)
{
  QuoTime time = quo_document_time (self->document), end = get_end (self);
  /* The narration describes the run without the user's actions. */
  QuoTime told = self->target < end ? self->target : time;
  guint step = told < self->first_action ? count_steps (self, told + 1) : 0;
  guint n_steps = quo_scenario_n_story (self->given);
  gboolean is_told = time >= end
                     || (!has_acted (self) && n_steps > 1 && step == n_steps
                         && quo_run_find_moment (run, time + 1, end) == QUO_TIME_NEVER);

  content->step = step;
  content->is_at_start = count_steps (self, time) == 0 && (n_steps > 0 || time == 0);
  content->is_judged = (has_acted (self) || quo_scenario_has_programs (self->given)) && time >= end
                       && !quo_document_is_running (self->document);
  content->is_solved = content->is_judged && quo_run_is_solved (run);
  content->move = quo_player_is_playing (self->player) ? QUO_ATTEMPT_SKIP
                  : content->is_solved                 ? QUO_ATTEMPT_LEAVE
                  : is_told                            ? QUO_ATTEMPT_RETRY
                                                       : QUO_ATTEMPT_NEXT;
}

static QuoAttemptContent
describe (QuoAttemptState *self, QuoRun *run)
{
  const char *hint = quo_scenario_task (self->given)->hint;
  QuoAttemptContent content = {
    .exercise = quo_scenario_ref (self->given),
    .n_faults = self->n_faults,
    .has_faults_left = has_faults_left (self),
    .is_dragged = is_dragged (self),
    .has_acted = has_acted (self),
    .shows_solution = self->shows_solution,
  };

  describe_time (self, run, &content);

  gboolean has_hint = hint != NULL && *hint != '\0' && !content.is_solved;

  content.offers_hint = has_hint && !self->is_hinting;
  content.shows_hint = has_hint && self->is_hinting;
  content.offers_solution = quo_scenario_has_solution (self->given) && !content.offers_hint
                            && !self->shows_solution && !content.is_solved;
  return content;
}

/* The rest changes only with the run. */
static gboolean
is_same_moment (const QuoAttemptContent *one, const QuoAttemptContent *other)
{
  return one->step == other->step && one->move == other->move && one->is_judged == other->is_judged
         && one->is_at_start == other->is_at_start && one->shows_hint == other->shows_hint;
}

/* An answer that was saved opens at its verdict. */
static void
update (QuoAttemptState *self)
{
  QuoRun *run = get_run (self);

  if (run == NULL)
    return;
  if (!self->is_started)
    {
      self->is_started = TRUE;
      if (quo_document_time (self->document) == 0 && has_acted (self))
        hold_at (self, get_end (self));
      else if (quo_document_time (self->document) == 0)
        start (self);
    }
  if (quo_document_time (self->document) >= self->target)
    quo_player_pause (self->player);
  if (!quo_player_is_playing (self->player))
    self->target = QUO_TIME_NEVER;

  QuoAttemptContent content = describe (self, run);
  gboolean has_changed = self->is_stale || !is_same_moment (&content, &self->content);

  g_clear_pointer (&self->content.exercise, quo_scenario_unref);
  self->content = content;
  self->is_stale = FALSE;
  if (has_changed)
    g_signal_emit (self, changed_signal, 0);
}

/* Returns the time of the first action of @attempt that @given lacks, or 0 if it only lacks some. */
static QuoTime
find_first_action (QuoScenario *given, QuoScenario *attempt)
{
  g_autoptr (GArray) changed = quo_scenario_changed_actions (attempt, given);
  QuoTime first = changed->len > 0 ? QUO_TIME_NEVER : 0;

  quo_each (const guint, nth, changed)
    first = MIN (first, quo_scenario_action_time (attempt, *nth));
  return first;
}

/* A file may have a given script that is not valid. Trying again then says so. */
static void
on_scenario (QuoAttemptState *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);

  if (scenario == NULL || quo_document_run (self->document) == NULL)
    {
      self->is_started = FALSE;
      g_clear_pointer (&self->told, quo_run_unref);
      self->is_hinting = self->has_shown_solution = self->shows_solution = FALSE;
    }
  g_clear_pointer (&self->given, quo_scenario_unref);
  if (scenario == NULL || quo_scenario_task (scenario) == NULL)
    return;
  self->given = quo_scenario_as_given (scenario, NULL);
  if (self->given == NULL)
    self->given = quo_scenario_ref (scenario);
}

/* The fault that uses up the limit starts the consequences. */
static void
on_run (QuoAttemptState *self)
{
  guint n_before = self->n_faults;

  on_scenario (self);
  self->is_stale = TRUE;
  if (self->given == NULL)
    return;

  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run = quo_document_original_run (self->document);

  self->n_faults = run != NULL ? quo_run_n_used_faults (run) : 0;
  self->first_action = quo_scenario_is_attempt (scenario)
                         ? find_first_action (self->given, scenario)
                         : QUO_TIME_NEVER;
  if (!has_acted (self) && run != NULL)
    {
      g_autoptr (QuoRun) old = self->told;

      self->told = quo_run_ref (run);
    }
  self->shows_solution &= has_acted (self);
  if (get_run (self) != NULL && self->is_started
      && (self->shows_solution || is_dragged (self)
          || (self->n_faults > n_before && !has_faults_left (self))))
    play_to (self, QUO_TIME_NEVER);
  update (self);
}

/* Only an active state moves the time, and restricts the document's edits. It is inactive at first. */
void
quo_attempt_state_set_active (QuoAttemptState *self, gboolean is_active)
{
  quo_document_set_solving (self->document, is_active);
  if (is_active)
    quo_player_set_tempo (self->player, 1);
  if (get_run (self) != NULL && is_dragged (self))
    hold_at (self, get_end (self));
  self->is_stale = TRUE;
  update (self);
}

/* Returns NULL until an exercise has been run. During a preview, it is what it was before. */
const QuoAttemptContent *
quo_attempt_state_content (QuoAttemptState *self)
{
  return self->content.exercise != NULL ? &self->content : NULL;
}

/* Returns whether the user has asked for the solution of the open exercise. */
gboolean
quo_attempt_state_has_shown_solution (QuoAttemptState *self)
{
  return self->has_shown_solution;
}

/* Restores the given script, and returns to the step at which the user first acted. */
void
quo_attempt_state_retry (QuoAttemptState *self)
{
  if (get_run (self) == NULL)
    return;
  if (!has_acted (self))
    {
      start (self);
      return;
    }

  g_autoptr (QuoScenario) given = quo_scenario_ref (self->given);

  hold_at (self, step_before (self, self->first_action + 1));
  quo_document_edit (self->document, given, _ ("Remove the faults"), TRUE);
}

/* Makes the content's move. */
void
quo_attempt_state_go_on (QuoAttemptState *self)
{
  if (get_run (self) == NULL)
    return;

  guint next = count_steps (self, quo_document_time (self->document) + 1);
  guint n_steps = quo_scenario_n_story (self->given);

  /* After a fault, the last step would only delay the verdict. */
  n_steps -= has_acted (self) && next + 1 == n_steps ? 1 : 0;
  if (self->content.move == QUO_ATTEMPT_SKIP)
    hold_at (self, MIN (self->target, get_end (self)));
  else if (self->content.move == QUO_ATTEMPT_NEXT)
    play_to (self,
             next < n_steps && has_faults_left (self) ? step_time (self, next) : QUO_TIME_NEVER);
  else if (self->content.move == QUO_ATTEMPT_RETRY)
    quo_attempt_state_retry (self);
}

void
quo_attempt_state_go_back (QuoAttemptState *self)
{
  if (get_run (self) != NULL)
    hold_at (self, step_before (self, quo_document_time (self->document)));
}

void
quo_attempt_state_show_hint (QuoAttemptState *self)
{
  self->is_hinting = TRUE;
  update (self);
}

/* The solution replaces the user's actions, and plays from its first one. */
void
quo_attempt_state_show_solution (QuoAttemptState *self)
{
  if (get_run (self) == NULL || !quo_scenario_has_solution (self->given))
    return;

  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) solved = quo_scenario_with_solution (self->given, &error);

  if (solved == NULL)
    {
      g_signal_emit_by_name (self->document, "failed", error);
      return;
    }
  self->has_shown_solution = self->shows_solution = TRUE;
  hold_at (self, find_first_action (self->given, solved) - 1);
  quo_document_edit (self->document, solved, _ ("Solution"), TRUE);
}

static void
quo_attempt_state_finalize (GObject *object)
{
  QuoAttemptState *self = QUO_ATTEMPT_STATE (object);

  g_clear_pointer (&self->content.exercise, quo_scenario_unref);
  g_clear_pointer (&self->given, quo_scenario_unref);
  g_clear_pointer (&self->told, quo_run_unref);
  g_object_unref (self->document);
  g_object_unref (self->player);
  G_OBJECT_CLASS (quo_attempt_state_parent_class)->finalize (object);
}

static void
quo_attempt_state_class_init (QuoAttemptStateClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_attempt_state_finalize;
  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL,
                                 NULL, NULL, G_TYPE_NONE, 0);
}

static void
quo_attempt_state_init (QuoAttemptState *self)
{
  self->target = self->first_action = QUO_TIME_NEVER;
}

/* The host gives @player the pace of quo_attempt_state_pace() while the state is active. */
QuoAttemptState *
quo_attempt_state_new (QuoDocument *document,
                       QuoPlayer *player,
                       QuoMayPlayFunc may_play,
                       gpointer data)
{
  QuoAttemptState *self = g_object_new (QUO_TYPE_ATTEMPT_STATE, NULL);
  const GConnectFlags flags = G_CONNECT_SWAPPED | G_CONNECT_AFTER;

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
  self->may_play = may_play;
  self->data = data;
  g_signal_connect_object (document, "notify::scenario", G_CALLBACK (on_scenario), self, flags);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (on_run), self, flags);
  g_signal_connect_object (document, "notify::time", G_CALLBACK (update), self, flags);
  g_signal_connect_object (player, "notify::is-playing", G_CALLBACK (update), self, flags);
  on_run (self);
  return self;
}
