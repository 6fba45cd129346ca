/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Moves between the lessons of the course, and records progress. */

#include "window/common/shipped.h"
#include "window/start/course.h"
#include "window/window-private.h"

#define STATE_KEY "quo-course-state"

typedef struct
{
  char *name;        /* of the open scenario if it is bundled, else NULL */
  int lesson;        /* its index in the course, or -1 */
  int saved_step;    /* the step that was recorded last, or -1 */
  int resume_lesson; /* a lesson that is about to be opened, or -1 */
  guint resume_step; /* its step to show once it has been simulated, from 1 */
} State;

static State *
state_of (QuoWindow *self)
{
  return g_object_get_data (G_OBJECT (self), STATE_KEY);
}

static void
state_free (gpointer data)
{
  State *state = data;

  g_free (state->name);
  g_free (state);
}

static void
update_actions (QuoWindow *self)
{
  /* The stack also changes its child while the window is being destroyed. */
  if (self->document == NULL)
    return;

  QuoPlace place = quo_window_place (self);
  int lesson = place == QUO_PLACE_PAGE ? state_of (self)->lesson : -1;

  quo_window_enable (self, "previous-lesson", lesson > 0);
  quo_window_enable (self, "next-lesson",
                     lesson >= 0 && (guint) lesson + 1 < quo_course_n_lessons ());
  quo_window_enable (self, "start", place != QUO_PLACE_START);
}

/* A lesson is completed at its last step, and an exercise when the user solves it. */
static void
record_progress (QuoWindow *self)
{
  State *state = state_of (self);
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run = quo_document_run (self->document);

  if (state->name == NULL || scenario == NULL || run == NULL)
    return;

  int step = quo_document_story_step (self->document) + 1;

  if (step == state->saved_step)
    return;
  state->saved_step = step;
  if (state->lesson >= 0)
    quo_course_save_step (self->settings, state->name, (guint) step);
  if (quo_scenario_task (scenario) != NULL
        ? quo_run_is_solved (run)
            && !quo_story_strip_has_shown_solution (quo_run_page_story (self->page))
        : state->lesson >= 0 && (guint) step == quo_scenario_n_story (scenario))
    quo_course_complete (self->settings, state->name);
}

static void
on_file (QuoWindow *self)
{
  State *state = state_of (self);

  g_free (state->name);
  state->name = quo_bundled_name (quo_document_file (self->document));
  state->lesson = quo_course_find (state->name);
  update_actions (self);
}

static void
on_run (QuoWindow *self)
{
  State *state = state_of (self);

  state->saved_step = -1;
  if (quo_document_run (self->document) == NULL)
    return;
  if (state->lesson >= 0 && state->lesson == state->resume_lesson)
    {
      guint n_steps = quo_scenario_n_story (quo_document_scenario (self->document));
      guint step = MIN (state->resume_step, n_steps);

      if (step > 0)
        quo_document_set_time (self->document, quo_document_story_time (self->document, step - 1));
    }
  state->resume_lesson = -1;
  record_progress (self);
}

/* The faults that solve a bundled exercise are not worth a question about saving. */
static gboolean
is_leaving_solved_exercise (QuoWindow *self)
{
  QuoRun *run = quo_document_run (self->document);

  return state_of (self)->name != NULL && run != NULL && quo_run_is_solved (run)
         && quo_run_page_layout (self->page) == QUO_LAYOUT_LEARN;
}

static void
open_lesson (QuoWindow *self, guint lesson)
{
  State *state = state_of (self);
  const char *scenario = quo_course_lesson (lesson)->scenario;
  g_autoptr (GFile) file = quo_bundled_file (scenario);

  state->resume_lesson = (int) lesson;
  state->resume_step = quo_course_saved_step (self->settings, scenario);
  if (is_leaving_solved_exercise (self)
      && quo_window_find (gtk_window_get_application (GTK_WINDOW (self)), file) == NULL)
    {
      g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_OPEN, file);

      g_set_object (&intent->draft, QUO_DRAFT (self->document));
      quo_intent_carry_out (intent);
    }
  else
    quo_window_open (self, file);
}

static void
on_open_lesson (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  const char *scenario = g_variant_get_string (parameter, NULL);
  int lesson = quo_course_find (scenario);

  if (lesson < 0)
    return;
  /* An unfinished lesson that is still open keeps the faults that the user injected. */
  if (lesson == state_of (self)->lesson && !quo_course_is_completed (self->settings, scenario))
    quo_window_show_page (self);
  else
    open_lesson (self, (guint) lesson);
}

static void
on_next_lesson (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  open_lesson (user_data, (guint) state_of (user_data)->lesson + 1);
}

static void
on_previous_lesson (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  open_lesson (user_data, (guint) state_of (user_data)->lesson - 1);
}

static const GActionEntry entries[] = {
  { .name = "open-lesson", .activate = on_open_lesson, .parameter_type = "s" },
  { .name = "next-lesson", .activate = on_next_lesson },
  { .name = "previous-lesson", .activate = on_previous_lesson },
};

void
quo_window_add_course_actions (QuoWindow *self)
{
  State *state = g_new (State, 1);

  *state = (State){ .lesson = -1, .saved_step = -1, .resume_lesson = -1 };
  g_object_set_data_full (G_OBJECT (self), STATE_KEY, state, state_free);
  g_action_map_add_action_entries (G_ACTION_MAP (self), entries, G_N_ELEMENTS (entries), self);
  g_signal_connect_swapped (self->document, "notify::file", G_CALLBACK (on_file), self);
  g_signal_connect_swapped (self->document, "notify::time", G_CALLBACK (record_progress), self);
  /* After the page has taken the run, so that it follows the resumed step. */
  g_signal_connect_data (self->document, "notify::run", G_CALLBACK (on_run), self, NULL,
                         G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_swapped (self->stack, "notify::visible-child", G_CALLBACK (update_actions),
                            self);
  update_actions (self);
}
