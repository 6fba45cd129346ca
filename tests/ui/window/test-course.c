/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Journeys through the start page, the course and the exercises, with real pointer events. */

#include "window/common/exercise-status.h"
#include "window/common/shipped.h"
#include "window/start/course.h"
#include "window/start/recent-files.h"
#include "window/window-private.h"

#include "fixture.h"
#include "hands.h"

static void
click_label (Fixture *fixture, const char *text)
{
  g_test_message ("click “%s”", text);
  wait_while (hands_find (fixture->window, text) == NULL);
  hands_click (hands_find (fixture->window, text));
  quo_document_wait (fixture->document);
}

static GtkWidget *
find_action_button (GtkWidget *root, const char *action)
{
  GtkWidget *found = NULL;

  if (!gtk_widget_get_mapped (root))
    return NULL;
  if (GTK_IS_BUTTON (root)
      && g_strcmp0 (gtk_actionable_get_action_name (GTK_ACTIONABLE (root)), action) == 0)
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_action_button (child, action);
  return found;
}

static void
click_action (Fixture *fixture, const char *action)
{
  g_test_message ("click %s", action);
  hands_rest (fixture->window);
  hands_click (find_action_button (GTK_WIDGET (fixture->window), action));
  quo_document_wait (fixture->document);
}

static void
start_afresh (Fixture *fixture)
{
  const char *const none[] = { NULL };

  quo_settings_set_strv (quo_settings_get_default (), "completed-lessons", none);
  quo_settings_set_string (quo_settings_get_default (), "current-lesson", "");
  click_action (fixture, "win.back");
}

static void
assert_open (Fixture *fixture, const char *scenario)
{
  g_autofree char *name = quo_bundled_name (quo_document_file (fixture->document));

  g_assert_cmpstr (name, ==, scenario);
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_PAGE);
}

/* Steps count from 1, as on the screen. */
static void
go_to_step (Fixture *fixture, int step)
{
  for (int i = 0; i < step && quo_document_story_step (fixture->document) + 1 < step; i++)
    click_action (fixture, "win.story-next");
  g_assert_cmpint (quo_document_story_step (fixture->document) + 1, ==, step);
}

static void
progress_is_saved_and_resumed (Fixture *fixture, gconstpointer data)
{
  GActionGroup *actions = G_ACTION_GROUP (fixture->window);

  g_assert_false (g_action_group_get_action_enabled (actions, "next-lesson"));
  start_afresh (fixture);
  g_assert_false (g_action_group_get_action_enabled (actions, "start"));
  click_label (fixture, "Start Lesson");
  assert_open (fixture, "chain-replication");
  g_assert_false (g_action_group_get_action_enabled (actions, "previous-lesson"));
  go_to_step (fixture, 7);
  click_label (fixture, "Next Lesson");
  assert_open (fixture, "sequential-consistency");
  go_to_step (fixture, 3);

  /* Another file takes the lesson's place, so only the settings know the step. */
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  click_action (fixture, "win.back");
  g_assert_true (shows (fixture->window, "1 of 35 lessons completed"));
  g_assert_true (shows (fixture->window, "step 3 of 6"));
  click_label (fixture, "Continue Lesson");
  assert_open (fixture, "sequential-consistency");
  g_assert_cmpint (quo_document_time (fixture->document), ==, 850 * QUO_MILLISECOND);
  click_action (fixture, "win.story-back");
  click_action (fixture, "win.story-back");
  click_label (fixture, "Previous Lesson");
  assert_open (fixture, "chain-replication");
}

static void
chapter_index_and_search_lead_to_scenarios (Fixture *fixture, gconstpointer data)
{
  start_afresh (fixture);
  click_label (fixture, "Raft consensus");
  click_label (fixture, "The leader crashes");
  assert_open (fixture, "raft-leader-crash");

  click_action (fixture, "win.back");
  click_label (fixture, "Paxos");
  g_assert_true (shows (fixture->window, "Variants"));
  click_label (fixture, "Paxos: duelling proposers");
  assert_open (fixture, "paxos-duel");

  click_action (fixture, "win.back");
  hands_click (
    find_widget (GTK_WIDGET (quo_window_start_page (fixture->window)), GTK_TYPE_SEARCH_ENTRY));
  hands_press (fixture->window, "w r i t e space s k e w Return");
  assert_open (fixture, "two-phase-commit-write-skew");
}

/* Returns the thing for a node, or for the latest message to it. */
static guint64
find_target (Fixture *fixture, const char *node, gboolean is_message)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  guint index = (guint) quo_scenario_find (quo_document_scenario (fixture->document), node);
  QuoEvent event;

  if (!is_message)
    return quo_thing_id (QUO_THING_PARTICIPANT, index);
  for (guint32 i = quo_trace_find (trace, quo_document_time (fixture->document)); i > 0; i--)
    {
      quo_trace_read (trace, i - 1, &event);
      if (event.kind == QUO_EVENT_SEND && event.to == index)
        return quo_thing_id (QUO_THING_EVENT, i - 1);
    }
  g_assert_not_reached ();
}

/* Right-clicks a thing in the network view, and chooses an item of its menu. */
static void
inject (Fixture *fixture, guint64 thing, const char *item)
{
  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0));
  guint n_faults = quo_scenario_n_faults (quo_document_scenario (fixture->document));
  QuoBox box = { 0 };

  hands_rest (view);
  g_assert_true (quo_scene_get_id_bounds (quo_diagram_view_scene (view), thing, &box));
  hands_click_at (view, GDK_BUTTON_SECONDARY, box.x + box.width / 2, box.y + box.height / 2);
  hands_click (hands_find (view, item));
  quo_document_wait (fixture->document);
  g_assert_cmpuint (quo_scenario_n_faults (quo_document_scenario (fixture->document)), ==,
                    n_faults + 1);
}

typedef struct
{
  const char *title;
  const char *scenario;
  struct
  {
    int step;
    const char *node;
    const char *item;
  } moves[4];
} Exercise;

static void
solve (Fixture *fixture, const Exercise *exercise)
{
  start_afresh (fixture);
  click_label (fixture, "Exercises");
  click_label (fixture, exercise->title);
  assert_open (fixture, exercise->scenario);
  click_label (fixture, "Hint");
  for (guint i = 0; exercise->moves[i].node != NULL; i++)
    {
      const char *hint = quo_scenario_task (quo_document_scenario (fixture->document))->hint;
      const char *node = exercise->moves[i].node;
      const char *item = exercise->moves[i].item;
      g_autofree char *pattern = g_strdup_printf ("At step %d,.*\\b%s\\b[^.]* choose %s",
                                                  exercise->moves[i].step, node, item);

      /* The moves are those that the hint names. */
      g_assert_true (shows (fixture->window, hint));
      g_assert_true (g_regex_match_simple (pattern, hint, 0, 0));
      g_assert_true (shows (fixture->window, "Not yet met: "));
      go_to_step (fixture, exercise->moves[i].step);
      inject (fixture, find_target (fixture, node, g_str_equal (item, "Drop")), item);
    }
  g_assert_true (shows (fixture->window, "Solved"));
  g_assert_false (shows (fixture->window, "Not yet met"));
  click_action (fixture, "win.back");
  g_assert_true (shows (quo_window_start_page (fixture->window), "✓ Solved"));
}

static void
hint_blocks_a_commit (Fixture *fixture, gconstpointer data)
{
  solve (fixture, &(Exercise){ "Exercise: block", "task-block-a-commit", { { 2, "C", "Crash" } } });
}

static void
hint_keeps_replicas_apart (Fixture *fixture, gconstpointer data)
{
  solve (fixture, &(Exercise){ "Exercise: make replicas",
                               "task-keep-replicas-apart",
                               { { 2, "C", "Drop" } } });
}

static void
hint_loses_a_write (Fixture *fixture, gconstpointer data)
{
  solve (fixture, &(Exercise){ "Exercise: lose",
                               "task-lose-a-write",
                               { { 2, "A", "Isolate" }, { 3, "A", "Crash" } } });
}

static void
hint_causes_a_stale_read (Fixture *fixture, gconstpointer data)
{
  solve (fixture,
         &(Exercise){ "Exercise: cause", "task-read-an-old-value", { { 2, "S1", "Isolate" } } });
}

static void
hint_stops_the_cluster (Fixture *fixture, gconstpointer data)
{
  solve (fixture,
         &(Exercise){ "Exercise: make a five",
                      "task-stop-the-cluster",
                      { { 2, "S3", "Crash" }, { 2, "S4", "Crash" }, { 2, "S5", "Crash" } } });
}

static void
feedback_names_only_the_unmet_conditions (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = quo_bundled_file ("task-keep-replicas-apart");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  inject (fixture, find_target (fixture, "B", FALSE), "Pause");
  inject (fixture, find_target (fixture, "B", FALSE), "Crash");

  g_autofree char *status = quo_exercise_status_text (quo_document_run (fixture->document));

  g_assert_nonnull (strstr (status, "C ends with x = 1"));
  g_assert_null (strstr (status, "A ends with"));
  g_assert_nonnull (strstr (status, "at most 1 fault (in this run: 2)"));
}

static void
cutting_off_the_client_does_not_stop_the_cluster (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = quo_bundled_file ("task-stop-the-cluster");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  go_to_step (fixture, 2);
  inject (fixture, find_target (fixture, "S1", FALSE), "Isolate");
  g_assert_true (shows (fixture->window, "Not yet met: a majority of the servers crash."));

  /* The solution replaces the failed attempt, and says what it does. */
  click_label (fixture, "Show a Solution");
  g_assert_true (shows (fixture->window, "Solved"));
  g_assert_true (shows (fixture->window, "crash S5 (1 s)."));
  g_assert_cmpuint (quo_scenario_n_faults (quo_document_scenario (fixture->document)), ==, 3);
}

static void
open_bundled (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = quo_bundled_file (name);

  start_afresh (fixture);
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  quo_run_page_set_layout (quo_window_page (fixture->window), QUO_LAYOUT_LEARN);
}

static void
a_shown_solution_is_neither_progress_nor_worth_saving (Fixture *fixture, gconstpointer data)
{
  const char *name = "task-block-a-commit";

  open_bundled (fixture, name);
  click_label (fixture, "Show a Solution");
  g_assert_true (shows (fixture->window, "A solution: "));
  g_assert_false (quo_course_is_completed (quo_settings_get_default (), name));
  g_action_group_activate_action (G_ACTION_GROUP (fixture->window), "next-lesson", NULL);
  quo_document_wait (fixture->document);
  assert_open (fixture, quo_course_lesson ((guint) quo_course_find (name) + 1)->scenario);
}

static void
a_jump_into_a_question_stops_where_it_is_asked (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "raft-election");

  QuoScenario *scenario = quo_document_scenario (fixture->document);
  guint step = 0;

  while (quo_scenario_story (scenario, step)->question.kind == QUO_ASK_NOTHING)
    step++;

  const QuoStoryStep *asked = quo_scenario_story (scenario, step);

  quo_document_set_time (fixture->document, asked->question.until - 1);
  g_assert_cmpint (quo_document_time (fixture->document), ==, asked->at);
  /* Moving on from the question skips it. */
  quo_document_set_time (fixture->document, asked->question.until - 1);
  g_assert_cmpint (quo_document_time (fixture->document), ==, asked->question.until - 1);
}

static void
an_empty_progress_bar_is_thin (Fixture *fixture, gconstpointer data)
{
  start_afresh (fixture);
  hands_rest (fixture->window);

  GtkWidget *bar
    = find_widget (GTK_WIDGET (quo_window_start_page (fixture->window)), GTK_TYPE_PROGRESS_BAR);

  g_assert_cmpint (gtk_widget_get_height (bar), >, 0);
  g_assert_cmpint (gtk_widget_get_height (bar), <, 20);
}

static void
saved_and_imported_files_are_recent_and_can_be_opened (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) saved = g_file_new_build_filename (fixture->folder, "mine.json", NULL);
  g_autoptr (GFile) imported = write_file (fixture, "history",
                                           "{:process 0, :type :invoke, :f :write, :value 1}\n"
                                           "{:process 0, :type :ok, :f :write, :value 1}\n");
  g_autoptr (QuoIntent) intent = quo_intent_new (fixture->window, QUO_INTENT_NOTHING, NULL);
  g_autoptr (GFile) exported = write_file (fixture, "network.svg", "<svg/>");
  g_autofree char *exported_uri = g_file_get_uri (exported);
  GFile *files[] = { saved, imported };

  quo_window_save_chosen (fixture->window, saved, intent);
  g_assert_true (quo_window_open (fixture->window, imported));
  /* The file chooser records an export in this way. */
  gtk_recent_manager_add_full (gtk_recent_manager_get_default (), exported_uri,
                               &(GtkRecentData){ .mime_type = (char *) "image/svg+xml",
                                                 .app_name = (char *) "Quorate",
                                                 .app_exec = (char *) "quorate %u" });

  g_autoptr (GPtrArray) recent = quo_recent_files_list (G_MAXUINT);

  g_assert_false (
    g_ptr_array_find_with_equal_func (recent, exported, (GEqualFunc) g_file_equal, NULL));
  start_afresh (fixture);
  g_assert_nonnull (hands_find (fixture->window, "history"));
  g_assert_nonnull (hands_find (fixture->window, "History"));
  click_label (fixture, "mine.json");
  g_assert_true (g_file_equal (quo_document_file (fixture->document), saved));

  g_autoptr (GtkFileChooserNative) chooser
    = quo_window_make_chooser (fixture->window, "Open", "Open", NULL);
  GtkFileFilter *filter = gtk_file_chooser_get_filter (GTK_FILE_CHOOSER (chooser));

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autoptr (GFileInfo) info = g_file_query_info (files[i], "standard::*", 0, NULL, NULL);

      g_assert_true (gtk_filter_match (GTK_FILTER (filter), info));
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "progress-is-saved-and-resumed", progress_is_saved_and_resumed, FULL_ONLY },
    { "chapter-index-and-search-lead-to-scenarios", chapter_index_and_search_lead_to_scenarios,
      FULL_ONLY },
    { "hint-blocks-a-commit", hint_blocks_a_commit },
    { "hint-keeps-replicas-apart", hint_keeps_replicas_apart, FULL_ONLY },
    { "hint-loses-a-write", hint_loses_a_write, FULL_ONLY },
    { "hint-causes-a-stale-read", hint_causes_a_stale_read, FULL_ONLY },
    { "hint-stops-the-cluster", hint_stops_the_cluster, FULL_ONLY },
    { "feedback-names-only-the-unmet-conditions", feedback_names_only_the_unmet_conditions },
    { "cutting-off-the-client-does-not-stop-the-cluster",
      cutting_off_the_client_does_not_stop_the_cluster, FULL_ONLY },
    { "a-shown-solution-is-neither-progress-nor-worth-saving",
      a_shown_solution_is_neither_progress_nor_worth_saving },
    { "a-jump-into-a-question-stops-where-it-is-asked",
      a_jump_into_a_question_stops_where_it_is_asked, FULL_ONLY },
    { "an-empty-progress-bar-is-thin", an_empty_progress_bar_is_thin, FULL_ONLY },
    { "saved-and-imported-files-are-recent-and-can-be-opened",
      saved_and_imported_files_are_recent_and_can_be_opened, FULL_ONLY },
  };
  g_autofree char *xdotool = g_find_program_in_path ("xdotool");

  if (xdotool == NULL)
    {
      g_print ("1..0 # SKIP xdotool is not installed\n");
      return 0;
    }
  return run_claims (argc, argv, "/ui/window/course/", claims, G_N_ELEMENTS (claims));
}
