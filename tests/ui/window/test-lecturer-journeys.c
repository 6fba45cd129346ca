/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a lecturer does with the window: begin, ask, set a task, present. */

#include "window/run/presentation.h"

#include "fixture.h"
#include "window/common/shipped.h"

#include <string.h>

#define ASKING                                                                \
  "{ \"quorate\": 1, \"title\": \"Asking\", \"protocol\": \"raft\","          \
  "  \"until\": \"2s\","                                                      \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ]," \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"                  \
  "  \"script\": [ { \"at\": \"10ms\", \"do\": \"fire\", \"node\": \"A\","    \
  "                  \"timer\": \"election\" },"                              \
  "                { \"at\": \"500ms\", \"do\": \"write\","                   \
  "                  \"client\": \"alice\", \"value\": \"7\" } ],"            \
  "  \"story\": [ { \"at\": \"5ms\", \"text\": \"Who leads next?\","          \
  "                 \"ask\": { \"nodes\": [\"A\"], \"until\": \"300ms\","     \
  "                            \"because\": \"A asked first.\" } },"          \
  "               { \"at\": \"700ms\", \"text\": \"Is it written?\","         \
  "                 \"ask\": { \"choices\": [\"Yes\", \"No\"],"               \
  "                            \"answer\": \"Yes\", \"until\": \"800ms\","    \
  "                            \"because\": \"All have it.\" } },"            \
  "               { \"at\": \"900ms\", \"text\": \"Where did A stand?\","    \
  "                 \"ask\": { \"event\": { \"event\": \"timeout\","           \
  "                                         \"node\": \"A\" },"               \
  "                            \"until\": \"950ms\","                         \
  "                            \"because\": \"At 10 ms.\" } } ],"             \
  "  \"task\": { \"text\": \"Let B crash.\", \"faults\": 2,"                  \
  "    \"solved\": [ { \"count\": { \"event\": \"crash\","                    \
  "                                 \"node\": \"B\" }, \"is\": 1 } ],"        \
  "    \"solution\": [ { \"at\": \"1s\", \"do\": \"crash\","                  \
  "                      \"node\": \"B\" } ] } }"

static QuoStoryStrip *
open_asking (Fixture *fixture)
{
  g_autoptr (GFile) file = write_file (fixture, "asking.quorate.json", ASKING);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  /* Investigate shows the narration once the user goes to a step. */
  do_action (fixture, "win.story-next");
  quo_document_set_time (fixture->document, 0);
  settle ();
  return quo_run_page_story (quo_window_page (fixture->window));
}

static void
investigate_tells_a_question_and_its_answer (Fixture *fixture, gconstpointer data)
{
  QuoStoryStrip *strip = open_asking (fixture);

  do_action (fixture, "win.story-next");
  g_assert_cmpstr (quo_story_strip_text (strip), ==, "Who leads next?");
  g_assert_true (shows (strip, "Still to achieve"));
  quo_document_set_time (fixture->document, 310 * QUO_MILLISECOND);
  g_assert_cmpstr (quo_story_strip_text (strip), ==, "A asked first.");
}

static void
solve_exercise (Fixture *fixture)
{
  wait_until_idle (fixture->window);
  g_assert_null (quo_run_page_shown_lesson (quo_window_page (fixture->window)));
  click (find_button (GTK_WIDGET (fixture->window), "Show a _Solution"));
  quo_document_wait (fixture->document);
  g_assert_true (shows (fixture->window, "This run meets the goal."));
}

static void
an_exercise_asks_its_questions_first (Fixture *fixture, gconstpointer data)
{
  QuoLessonPlayer *lesson = quo_run_page_lesson (quo_window_page (fixture->window));
  const QuoLessonState *state = quo_lesson_player_state (lesson);
  guint32 timeout = 0;

  open_asking (fixture);
  quo_run_page_set_layout (quo_window_page (fixture->window), QUO_LAYOUT_LEARN);
  settle ();
  while (quo_trace_kind (quo_run_trace (state->run), timeout) != QUO_EVENT_TIMEOUT)
    timeout++;
  for (guint is_right = 0; is_right < 2; is_right++)
    for (guint step = 0; step < 3; step++)
      {
        guint64 thing = step == 0 ? quo_thing_id (QUO_THING_PARTICIPANT, 1 - is_right)
                                  : quo_thing_id (QUO_THING_EVENT, is_right * timeout);

        quo_lesson_player_go (lesson, step);
        g_assert_true (step == 1 ? quo_lesson_player_choose (lesson, 1 - is_right)
                                 : quo_lesson_player_pick (lesson, thing));
        g_assert_cmpint (state->prediction, ==,
                         is_right ? QUO_PREDICTION_RIGHT : QUO_PREDICTION_WRONG);
      }
  do_action (fixture, "win.story-next");
  solve_exercise (fixture);
}

static void
an_exercise_needs_no_end (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = g_strconcat ("{ \"quorate\": 1, \"protocol\": \"raft\","
                                       " \"nodes\": [\"A\", \"B\", \"C\"], ",
                                       strstr (ASKING, "\"task\""), NULL);
  g_autoptr (GFile) file = write_file (fixture, "endless.quorate.json", text);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  quo_run_page_set_layout (quo_window_page (fixture->window), QUO_LAYOUT_LEARN);
  settle ();
  solve_exercise (fixture);
}

static gboolean
stage_shows (QuoStage *stage, const char *text)
{
  double scale = 1;
  QuoScene *scene = quo_stage_scene (stage, &scale);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_strcmp0 (quo_scene_get_text (scene, i), text) == 0)
      return TRUE;
  return FALSE;
}

static QuoPresentation *
find_presentation (GtkWidget *widget)
{
  if (QUO_IS_PRESENTATION (widget))
    return QUO_PRESENTATION (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      QuoPresentation *found = find_presentation (child);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static void
presentation_shows_values_and_tries_what_if (Fixture *fixture,
                                             gconstpointer data)
{
  QuoPresentation *presentation = NULL;
  QuoStage *stage = NULL;

  open_asking (fixture);
  show_views (fixture->window, "network", NULL);
  do_action (fixture, "win.present");
  presentation = find_presentation (GTK_WIDGET (fixture->window));
  g_assert_nonnull (presentation);
  stage = quo_presentation_stage (presentation);
  wait_while (gtk_widget_get_height (GTK_WIDGET (stage)) < 100);

  quo_document_set_time (fixture->document, 1000 * QUO_MILLISECOND);
  g_assert_true (stage_shows (stage, "7"));
  g_signal_emit_by_name (stage, "clicked",
                         quo_thing_id (QUO_THING_PARTICIPANT, 1));
  quo_document_wait (fixture->document);
  g_assert_cmpuint (
    quo_scenario_n_faults (quo_document_scenario (fixture->document)), ==, 2);
  g_assert_true (quo_run_is_solved (quo_document_run (fixture->document)));
  quo_presentation_press (presentation, GDK_KEY_Escape);
  settle ();
  g_assert_null (find_presentation (GTK_WIDGET (fixture->window)));
}

static void
another_page_ends_the_presentation (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.present");
  g_assert_nonnull (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_PRESENTATION));
  do_action (fixture, "win.guide");
  g_assert_null (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_PRESENTATION));
}

static void
saving_leaves_a_closed_story_closed (Fixture *fixture, gconstpointer data)
{
  GtkWidget *strip = GTK_WIDGET (quo_run_page_story (quo_window_page (fixture->window)));

  g_assert_true (gtk_widget_get_visible (strip));
  do_action (fixture, "win.story-next");
  g_assert_true (shows (strip, "Alice writes."));
  click (
    GTK_WIDGET (gtk_widget_get_template_child (strip, QUO_TYPE_STORY_STRIP, "close")));
  do_action (fixture, "win.save");
  g_assert_false (shows (strip, "Alice writes."));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "investigate-tells-a-question-and-its-answer", investigate_tells_a_question_and_its_answer },
    { "an-exercise-asks-its-questions-first", an_exercise_asks_its_questions_first },
    { "an-exercise-needs-no-end", an_exercise_needs_no_end },
    { "presentation-shows-values-and-tries-what-if",
      presentation_shows_values_and_tries_what_if },
    { "another-page-ends-the-presentation", another_page_ends_the_presentation, FULL_ONLY },
    { "saving-leaves-a-closed-story-closed", saving_leaves_a_closed_story_closed },
  };

  return run_claims (argc, argv, "/ui/window/teaching/", claims,
                     G_N_ELEMENTS (claims));
}
