/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Journeys through the start page and courses, with real pointer events. */

#include "window/start/recent-files.h"

#include "journey.h"

/* Steps count from 1, as on the screen. */
static guint
shown_step (Fixture *fixture)
{
  return quo_lesson_player_state (quo_run_page_lesson (fixture->window->page))->beat->step + 1;
}

static void
go_to_step (Fixture *fixture, guint step)
{
  for (guint i = 0; i < 2 * step && shown_step (fixture) < step; i++)
    hands_press (fixture->window, "n");
  g_assert_cmpuint (shown_step (fixture), ==, step);
}

static guint
count_steps (Fixture *fixture)
{
  return quo_scenario_n_story (quo_document_scenario (fixture->document));
}

static gboolean
shows_progress (Fixture *fixture, guint n_completed)
{
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios",
                                            "course.quorate-course.json", NULL);
  g_autoptr (QuoCourse) course = quo_course_new_from_file (path, NULL);
  g_autofree char *text
    = g_strdup_printf ("%u of %u lessons completed", n_completed, quo_course_n_entries (course));

  return shows (fixture->window, text);
}

static void
show_course (Fixture *fixture)
{
  hands_click (
    hands_find (find_widget (GTK_WIDGET (fixture->window->start_page), GTK_TYPE_LIST_BOX),
                "Course"));
}

static void
progress_is_saved_and_resumed (Fixture *fixture, gconstpointer data)
{
  GActionGroup *actions = G_ACTION_GROUP (fixture->window);

  g_assert_false (g_action_group_get_action_enabled (actions, "next-lesson"));
  start_afresh (fixture);
  g_assert_false (g_action_group_get_action_enabled (actions, "start"));
  show_course (fixture);
  click_label (fixture, "Start Lesson");
  assert_open (fixture, "course/one-server");
  g_assert_false (g_action_group_get_action_enabled (actions, "previous-lesson"));
  go_to_step (fixture, count_steps (fixture));
  click_label (fixture, "Next Lesson");
  assert_open (fixture, "course/stale-read");
  g_assert_true (shows (fixture->window, "Chapter 1: The consistency spectrum · lesson 2 of "));
  go_to_step (fixture, 3);

  /* Another file takes the lesson's place, so only the settings know the step. */
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  click_action (fixture, "win.back");
  g_assert_true (shows_progress (fixture, 1));
  g_assert_true (shows (fixture->window, "step 3 of "));
  click_label (fixture, "Continue Lesson");
  assert_open (fixture, "course/stale-read");
  g_assert_cmpuint (shown_step (fixture), ==, 3);
  hands_press (fixture->window, "p p");
  click_label (fixture, "Previous Lesson");
  assert_open (fixture, "course/one-server");
}

static void
the_progress_of_a_release_stays_in_the_gallery (Fixture *fixture, gconstpointer data)
{
  GSettings *settings = quo_settings_get_default ();
  g_autoptr (GKeyFile) file = g_key_file_new ();

  start_afresh (fixture);
  g_assert_true (g_key_file_load_from_file (file,
                                            g_test_get_filename (G_TEST_DIST, "compat", "0a43d3d0",
                                                                 "files", "settings.ini", NULL),
                                            0, NULL));

  g_autofree char *group = g_key_file_get_start_group (file);
  g_autofree char *list = g_key_file_get_value (file, group, "completed-lessons", NULL);
  g_autofree char *name = g_key_file_get_value (file, group, "current-lesson", NULL);
  g_autoptr (GVariant) completed = g_variant_parse (NULL, list, NULL, NULL, NULL);
  g_autoptr (GVariant) current = g_variant_parse (NULL, name, NULL, NULL, NULL);
  g_autofree const char **names = g_variant_get_strv (completed, NULL);

  g_settings_set_strv (settings, "completed-lessons", names);
  g_settings_set_string (settings, "current-lesson", g_variant_get_string (current, NULL));
  g_settings_set_int (settings, "current-lesson-step",
                      g_key_file_get_integer (file, group, "current-lesson-step", NULL));

  /* A lesson of the course does not displace the saved step. */
  click_label (fixture, "Start the Course");
  go_to_step (fixture, 3);
  click_action (fixture, "win.back");
  g_assert_nonnull (hands_find (fixture->window, "Continue the Course"));
  click_label (fixture, "Consensus and elections");
  g_assert_nonnull (hands_find (fixture->window, "✓ Completed"));
  click_label (fixture, "step 2 of ");
  assert_open (fixture, "raft-leader-crash");
  g_assert_cmpuint (shown_step (fixture), ==, 2);
  go_to_step (fixture, count_steps (fixture));
  g_assert_true (quo_lesson_is_completed (settings, "raft-leader-crash"));
}

static void
a_course_file_has_its_own_page_progress_and_errors (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) invalid
    = write_file (fixture, "invalid.json", "{ \"quorate\": 1,\n\"protocol\": \"rafting\" }");
  g_autoptr (GFile) broken = write_file (fixture, "broken", "{ \"quorate-course\": 1,\n\"x\": 1 }");
  g_autoptr (GFile) course
    = write_file (fixture, "mine.quorate-course.json",
                  "{ \"quorate-course\": 1, \"title\": \"Systems 101\", \"chapters\": [\n"
                  "{ \"title\": \"Week one\", \"lessons\": [\"three.quorate.json\",\n"
                  "\"missing.json\",\n\"invalid.json\",\n\"course/one-server\"] } ] }");

  start_afresh (fixture);
  g_assert_false (quo_window_open (fixture->window, broken));
  g_assert_nonnull (strstr (quo_window_error (fixture->window), "broken:2:"));

  /* The command line and a drop both take this way. */
  quo_application_open_files (application, fixture->window, &course, 1);
  g_assert_true (shows (fixture->window, "0 of 4 lessons completed"));
  g_assert_true (shows (fixture->window, "2 errors"));
  g_assert_true (shows (fixture->window, "mine.quorate-course.json:3:1"));
  g_assert_true (shows (fixture->window, "invalid.json:"));
  click_label (fixture, "invalid.json");
  g_assert_nonnull (strstr (quo_window_error (fixture->window), "mine.quorate-course.json:4:1"));

  click_label (fixture, "Start Lesson");
  g_assert_true (shows (fixture->window, "Chapter 1: Week one · lesson 1 of 4"));
  go_to_step (fixture, 2);
  click_label (fixture, "Next Lesson");
  assert_open (fixture, "course/one-server");
  g_assert_true (shows (fixture->window, "Chapter 1: Week one · lesson 4 of 4"));
  g_assert_nonnull (strstr (quo_window_error (fixture->window), "missing.json"));
  go_to_step (fixture, count_steps (fixture));
  click_action (fixture, "win.back");
  g_assert_true (shows (fixture->window, "2 of 4 lessons completed"));
  click_label (fixture, "Course");
  g_assert_true (shows_progress (fixture, 0));
  click_label (fixture, "mine.quorate-course.json");
  g_assert_true (shows (fixture->window, "2 of 4 lessons completed"));
}

static void
chapter_index_and_search_lead_to_scenarios (Fixture *fixture, gconstpointer data)
{
  start_afresh (fixture);
  show_course (fixture);
  click_label (fixture, "Raft consensus");
  click_label (fixture, "The leader crashes");
  assert_open (fixture, "course/leader-crash");

  click_action (fixture, "win.back");
  click_label (fixture, "Consensus and elections");
  click_label (fixture, "Variants");
  click_label (fixture, "Raft: a split vote");
  assert_open (fixture, "raft-split-vote");

  click_action (fixture, "win.back");
  hands_click (
    find_widget (GTK_WIDGET (quo_window_start_page (fixture->window)), GTK_TYPE_SEARCH_ENTRY));
  hands_press (fixture->window, "w r i t e space s k e w Return");
  assert_open (fixture, "two-phase-commit-write-skew");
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

  const QuoLessonState *state
    = quo_lesson_player_state (quo_run_page_lesson (fixture->window->page));

  g_assert_true (state->beat->staging.is_question);
  g_assert_cmpint (state->time, ==, asked->at);
}

static void
an_empty_progress_bar_is_thin (Fixture *fixture, gconstpointer data)
{
  start_afresh (fixture);
  show_course (fixture);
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
    { "the-progress-of-a-release-stays-in-the-gallery",
      the_progress_of_a_release_stays_in_the_gallery },
    { "a-course-file-has-its-own-page-progress-and-errors",
      a_course_file_has_its_own_page_progress_and_errors },
    { "a-jump-into-a-question-stops-where-it-is-asked",
      a_jump_into_a_question_stops_where_it_is_asked, FULL_ONLY },
    { "an-empty-progress-bar-is-thin", an_empty_progress_bar_is_thin, FULL_ONLY },
    { "saved-and-imported-files-are-recent-and-can-be-opened",
      saved_and_imported_files_are_recent_and_can_be_opened, FULL_ONLY },
  };

  return run_journeys (argc, argv, "/ui/window/course/", claims, G_N_ELEMENTS (claims));
}
