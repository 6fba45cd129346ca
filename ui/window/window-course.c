/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Opens courses, moves between their lessons, and records progress. */

#include "scenario/automatic-until.h"
#include "window/common/shipped.h"
#include "window/start/recent-files.h"
#include "window/window-handlers.h"
#include "window/window-private.h"

#include "document/detour.h"
#include "document/preview.h"
#include <glib/gi18n-lib.h>

#define STATE_KEY "quo-course-state"

typedef struct
{
  char *key;             /* of the open scenario's progress, or NULL */
  QuoOpenCourse *course; /* that has it, or NULL */
  guint lesson;          /* its index there */
  int saved_step;        /* the step that was recorded last, or -1 */
  guint resume_step;     /* the id of the step to show once it has been simulated; or 0 */
  gboolean follows_lesson;

  GFile *wanted; /* a lesson that is about to be opened, or NULL */
  char *wanted_key;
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

  g_free (state->key);
  g_free (state->wanted_key);
  g_clear_object (&state->wanted);
  g_clear_pointer (&state->course, quo_open_course_unref);
  g_free (state);
}

static void
update_actions (QuoWindow *self)
{
  /* The stack also changes its child while the window is being destroyed. */
  if (self->document == NULL)
    return;

  State *state = state_of (self);
  QuoPlace place = quo_window_place (self);
  gboolean has_lesson = place == QUO_PLACE_PAGE && state->course != NULL;

  quo_window_enable (self, "previous-lesson", has_lesson && state->lesson > 0);
  quo_window_enable (self, "next-lesson",
                     has_lesson
                       && state->lesson + 1 < quo_course_n_entries (state->course->course));
  quo_window_enable (self, "start", place != QUO_PLACE_START);
}

/* A lesson is completed at its last step, and an exercise when the user has seen it solved. A
 * playground has no progress, but a course counts it as completed once it was opened. */
static void
record_progress (QuoWindow *self)
{
  if (self->document == NULL)
    return;

  State *state = state_of (self);
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run = quo_document_run (self->document);
  gboolean is_learning = quo_run_page_layout (self->page) == QUO_LAYOUT_LEARN;

  if (state->key == NULL || scenario == NULL || run == NULL || state->resume_step > 0
      || quo_is_lesson_variant (scenario))
    return;

  gboolean is_exercise = quo_scenario_task (scenario) != NULL;
  guint n_steps = quo_document_is_endless (scenario) ? 0 : quo_scenario_n_story (scenario);
  const QuoLessonState *lesson = quo_lesson_player_state (quo_run_page_lesson (self->page));
  int step = n_steps == 0 || is_exercise ? 0
             : lesson->beat != NULL      ? (int) lesson->beat->step + 1
                                         : quo_document_story_step (self->document) + 1;

  /* A drag can pass over a solution without ending there. */
  gboolean is_final
    = !quo_document_is_running (self->document) && !quo_document_is_previewing (self->document);

  if (is_exercise && is_final && quo_run_is_solved (run)
      && !quo_run_page_has_shown_solution (self->page)
      && (!is_learning || quo_document_time (self->document) >= quo_run_end (run)))
    quo_lesson_complete (self->settings, state->key);
  if (step == state->saved_step || (state->course == NULL && step == 0))
    return;
  state->saved_step = step;
  quo_lesson_save_step (self->settings, state->key,
                        step > 0 && (guint) step <= n_steps
                          ? quo_scenario_lesson_step (scenario, (guint) step - 1)->id
                          : 0);
  if (!is_exercise && (guint) step == n_steps)
    quo_lesson_complete (self->settings, state->key);
}

static void
on_file (QuoWindow *self)
{
  State *state = state_of (self);
  GFile *file = quo_document_file (self->document);
  g_autoptr (GFile) wanted = g_steal_pointer (&state->wanted);
  gboolean is_wanted = file != NULL && wanted != NULL && g_file_equal (file, wanted);

  g_free (state->key);
  state->key = is_wanted ? g_strdup (state->wanted_key) : quo_bundled_name (file);
  /* Steps that share a time differ only in the lesson's player. */
  if (!state->follows_lesson)
    g_signal_connect_object (quo_run_page_lesson (self->page), "changed",
                             G_CALLBACK (record_progress), self, G_CONNECT_SWAPPED);
  state->follows_lesson = TRUE;
  state->resume_step = is_wanted ? quo_lesson_saved_step (self->settings, state->key) : 0;

  QuoOpenCourse *course = quo_start_page_find_course (self->start_page, state->key);
  int lesson = quo_open_course_find (course, state->key);

  g_clear_pointer (&state->course, quo_open_course_unref);
  state->course = lesson >= 0 ? quo_open_course_ref (course) : NULL;
  state->lesson = (guint) MAX (lesson, 0);
  if (is_wanted)
    quo_run_page_set_layout (self->page, QUO_LAYOUT_LEARN);
  update_actions (self);
  quo_window_update_title (self);
}

static void
on_run (QuoWindow *self)
{
  State *state = state_of (self);

  state->saved_step = -1;
  if (quo_document_run (self->document) == NULL)
    return;

  QuoScenario *scenario = quo_document_scenario (self->document);
  guint step = quo_scenario_step_with_id (scenario, state->resume_step);

  if (step > 1)
    quo_run_page_show_step (self->page, step - 1);
  state->resume_step = 0;
  record_progress (self);
}

/* @key is that of a lesson of a course, or the name of a bundled scenario. */
static gboolean
open_lesson (QuoWindow *self, const char *key, GError **error)
{
  State *state = state_of (self);
  QuoOpenCourse *course = quo_start_page_find_course (self->start_page, key);
  int lesson = quo_open_course_find (course, key);
  g_autofree char *folder = quo_gallery_folder ();
  g_autofree char *path = NULL;

  if (lesson >= 0)
    {
      g_autoptr (QuoScenario) scenario
        = quo_course_open (course->course, (guint) lesson, folder, error);

      if (scenario == NULL)
        return FALSE;
      path = quo_course_path (course->course, (guint) lesson, folder);
    }

  g_autoptr (GFile) file = path != NULL ? g_file_new_for_path (path) : quo_bundled_file (key);
  GFile *open = quo_document_file (self->document);
  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_OPEN, file);

  g_set_object (&state->wanted, file);
  g_free (state->wanted_key);
  state->wanted_key = g_strdup (key);
  g_set_object (&intent->draft, QUO_DRAFT (self->document));
  /* A file that is open already would only be shown, and not start as a lesson. */
  if (open != NULL && g_file_equal (open, file))
    quo_window_request (self, intent);
  else
    quo_window_open (self, file);
  return TRUE;
}

void
quo_window_on_open_lesson (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autofree char *key = g_variant_dup_string (parameter, NULL);
  g_autoptr (GError) error = NULL;

  /* An unfinished lesson that is still open keeps the faults that the user injected. */
  if (g_strcmp0 (key, state_of (self)->key) == 0 && !quo_lesson_is_completed (self->settings, key))
    quo_window_show_page (self);
  else if (!open_lesson (self, key, &error))
    quo_window_show_error (self, error->message);
}

/* The parameter is the name of a starter, which opens as a new scenario. */
void
quo_window_on_open_starter (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  const char *name = g_variant_get_string (parameter, NULL);
  g_autofree char *path = quo_starter_path (name);
  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_NEW, NULL);
  g_autoptr (GError) error = NULL;

  intent->starter = quo_starter_find (name);
  intent->scenario = quo_scenario_new_from_starter (path, &error);
  g_set_object (&intent->draft, QUO_DRAFT (self->document));
  if (intent->scenario != NULL)
    quo_window_request (self, intent);
  else
    quo_window_show_error (self, error->message);
}

/* Skips the lessons that cannot be opened, and shows the error of the first. */
void
quo_window_on_other_lesson (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (QuoOpenCourse) course = quo_open_course_ref (state_of (self)->course);
  int direction = g_str_equal (g_action_get_name (G_ACTION (action)), "next-lesson") ? 1 : -1;
  g_autoptr (GError) error = NULL;

  for (int i = (int) state_of (self)->lesson + direction;
       i >= 0 && (guint) i < quo_course_n_entries (course->course); i += direction)
    {
      g_autofree char *key = quo_open_course_key (course, (guint) i);

      if (open_lesson (self, key, error == NULL ? &error : NULL))
        break;
    }
  if (error != NULL)
    quo_window_show_error (self, error->message);
}

/* Shows the course in @file on the start page, or its error. Returns whether it is open. */
gboolean
quo_window_open_course (QuoWindow *self, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoOpenCourse) course = quo_open_course_new (g_file_peek_path (file), &error);

  quo_window_show_error (self, course == NULL ? error->message : "");
  if (course == NULL)
    return FALSE;
  if (course->path != NULL)
    {
      quo_recent_files_add (file, _ ("Course"));
      quo_window_fill_recent (self);
    }
  quo_window_show_start (self);
  quo_start_page_show_course (self->start_page, course);
  /* The application closes an empty window that is not visible. */
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  return TRUE;
}

/* Returns whether the open scenario is a lesson of a course. */
gboolean
quo_window_is_in_course (QuoWindow *self)
{
  return state_of (self)->course != NULL;
}

/* Returns the place of the open lesson in its course, or NULL outside the Learn layout. */
char *
quo_window_describe_lesson (QuoWindow *self)
{
  State *state = state_of (self);

  if (state == NULL || state->course == NULL
      || quo_run_page_layout (self->page) != QUO_LAYOUT_LEARN)
    return NULL;

  guint nth = quo_course_entry (state->course->course, state->lesson)->chapter;
  const QuoCourseChapter *chapter = quo_course_chapter (state->course->course, nth);

  return g_strdup_printf (_ ("Chapter %u: %s · lesson %u of %u"), nth + 1, chapter->title,
                          state->lesson - chapter->first + 1, chapter->n_entries);
}

void
quo_window_watch_course (QuoWindow *self)
{
  State *state = g_new (State, 1);

  *state = (State){ .saved_step = -1 };
  g_object_set_data_full (G_OBJECT (self), STATE_KEY, state, state_free);
  /* After the page has followed the change. */
  g_signal_connect_data (self->document, "notify::time", G_CALLBACK (record_progress), self, NULL,
                         G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_data (self->document, "notify::file", G_CALLBACK (on_file), self, NULL,
                         G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_data (self->document, "notify::run", G_CALLBACK (on_run), self, NULL,
                         G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_swapped (self->stack, "notify::visible-child", G_CALLBACK (update_actions),
                            self);
  update_actions (self);
}
