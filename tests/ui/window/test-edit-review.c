/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the window shows after an edit: playback from the first difference, and the contrast. */

#include "common/transcript.h"
#include "window/run/presentation.h"

#include "experiment-steps.h"

#define PROGRAM "window/edit-review"

static gboolean
is_playing (Fixture *fixture)
{
  return quo_player_is_playing (quo_window_player (fixture->window));
}

static void
count_playback (guint *n, gboolean has_begun)
{
  *n += has_begun != FALSE;
}

static void
open_at_end (Fixture *fixture, const char *card)
{
  open_card (fixture, card);
  pause_at_end (fixture);
  g_signal_connect (fixture->document, "playback", G_CALLBACK (record_playback), NULL);
  played_from = -1;
}

/* Plays to the end, and returns the sentences, each followed by a line break. */
static char *
read_playback (Fixture *fixture, GtkLabel *label)
{
  GString *sentences = g_string_new (NULL);

  for (gint64 now_us = FRAME_US; is_playing (fixture); now_us += FRAME_US)
    {
      g_autofree char *line = g_strconcat (gtk_label_get_text (label), "\n", NULL);

      g_assert_cmpint (now_us, <, (gint64) 20 * G_USEC_PER_SEC);
      if (!g_str_has_suffix (sentences->str, line))
        g_string_append (sentences, line);
      quo_player_frame (quo_window_player (fixture->window), now_us);
    }
  hands_rest (fixture->window);
  g_test_message ("%s", sentences->str);
  return g_string_free (sentences, FALSE);
}

static void
a_heal_plays_the_step_down (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Raft state transitions");
  act_on_node (fixture, KEYBOARD, "A", "Isolate", "i");
  wait_until (is_playing (fixture));
  hands_press (fixture->window, "End");
  g_assert_false (is_playing (fixture));
  g_assert_true (shows (fixture->window, "A has been leader since"));

  QuoTime end = quo_document_end (fixture->document);

  hands_press (fixture->window, "h");
  wait_until (is_playing (fixture));
  g_assert_cmpint (played_from, ==, end);
  g_assert_false (shows (fixture->window, "Before:"));

  g_autofree char *told = read_playback (fixture, sentence_label (fixture));

  g_assert_true (g_pattern_match_simple ("* · The isolation of A ends*", told));
  g_assert_true (strstr (told, " · ") < strchr (told, '\n'));
  g_assert_nonnull (strstr (told, "A steps down"));
  g_assert_null (strstr (told, "becomes leader"));

  const char *contrast
    = quo_edit_review_ending (quo_run_page_review (fixture->window->page))->contrast;

  transcript_check (PROGRAM, "healed-leader", "contrast", contrast);
  assert_mentions (contrast, "Before", "A", "leader", "1");
  g_assert_true (shows_sentences (fixture->window, contrast));
  g_assert_true (
    g_str_has_suffix (g_object_get_data (G_OBJECT (main_view (fixture)), "quo-said"), contrast));
}

static void
a_reason_is_in_the_bar_or_in_the_diagram (Fixture *fixture, gconstpointer data)
{
  const char *reason = "A answers without";
  const char *const tabs[] = { "Figure", "Network" };

  open_at_end (fixture, "Primary-backup");
  for (guint i = 0; i < G_N_ELEMENTS (tabs); i++)
    {
      hands_click (hands_find (pane_of (fixture, 0), tabs[i]));

      g_autofree char *drawn
        = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture))));

      quo_document_set_time (fixture->document, 0);
      quo_player_play (quo_window_player (fixture->window));

      g_autofree char *told = read_playback (fixture, sentence_label (fixture));

      g_assert_nonnull (strstr (told, "alice writes x = 1."));
      g_assert_cmpint (strstr (drawn, reason) != NULL, ==, i == 0);
      g_assert_cmpint (strstr (told, reason) != NULL, ==, i == 1);
    }
}

static gboolean
veils_roles (Fixture *fixture)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture)));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_PANEL
        && quo_scene_get_layer (scene, i) == QUO_LAYER_MOVING
        && quo_scene_get_bounds (scene, i).height > 50)
      return TRUE;
  return FALSE;
}

static void
only_play_fades_the_roles_over_time (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Raft state transitions");
  act_on_node (fixture, KEYBOARD, "A", "Crash", "c");
  wait_until (is_playing (fixture));
  g_assert_false (veils_roles (fixture));
  pause_at_end (fixture);
  do_action (fixture, "win.replay");
  hands_rest (fixture->window);
  g_assert_true (veils_roles (fixture));
}

static void
any_input_interrupts_and_has_its_effect (Fixture *fixture, gconstpointer data)
{
  GtkWidget *transport = GTK_WIDGET (quo_run_page_transport (fixture->window->page));

  open_at_end (fixture, "Raft state transitions");
  act_on_node (fixture, KEYBOARD, "A", "Crash", "c");
  wait_until (is_playing (fixture));
  hands_press (fixture->window, "F12");
  g_assert_false (is_playing (fixture));
  g_assert_true (shows (fixture->window, "Add at "));
  g_assert_false (shows (fixture->window, "Before:"));
  hands_press (fixture->window, "space");
  hands_press (fixture->window, "space");
  g_assert_false (is_playing (fixture));
  hands_press (fixture->window, "space");
  g_assert_true (is_playing (fixture));
  hands_click (find_button (transport, "Pause"));
  g_assert_false (is_playing (fixture));
  hands_press (fixture->window, "space");
  hands_click (hands_find (pane_of (fixture, 0), "Sequence"));
  g_assert_false (is_playing (fixture));
  assert_views (fixture, "sequence", NULL);
  g_assert_cmpint (quo_document_time (fixture->document), <, quo_document_end (fixture->document));
}

/* The crash is added at the instant at which A wins its election. */
static void
an_edit_follows_what_is_shown (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Raft state transitions");

  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  guint n = 0;
  const QuoRoleSpan *spans
    = quo_trace_index_spans (quo_run_index (quo_document_run (fixture->document)), 0,
                             quo_trace_length (trace), &n);
  QuoTime elected = quo_trace_time (trace, spans[n - 1].event);

  quo_document_set_time (fixture->document, elected);
  act_on_node (fixture, KEYBOARD, "A", NULL, "c");
  wait_until (quo_document_time (fixture->document) > elected + QUO_MILLISECOND
              && is_playing (fixture));

  hands_press (fixture->window, "F12");

  QuoTime clock = quo_document_time (fixture->document);

  act_on_node (fixture, KEYBOARD, "A", NULL, "c");

  QuoScenario *scenario = quo_document_scenario (fixture->document);

  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    {
      g_autofree char *text = quo_scenario_action_text (scenario, i);

      if (strstr (text, "crash") != NULL)
        g_assert_cmpint (quo_scenario_action_time (scenario, i), >, elected);
      if (strstr (text, "restart") != NULL)
        g_assert_cmpint (quo_scenario_action_time (scenario, i) - clock, <=, QUO_MICROSECOND);
    }
  g_assert_cmpuint (quo_scenario_n_actions (scenario), ==, 4);
}

/* Skips the playback of each edit. Returns the script. */
static char *
build_ten_steps (Fixture *fixture)
{
  static const char *const steps[][2]
    = { { "A", "c" }, { "A", "c" }, { "C", "i" }, { "C", "h" }, { "B", "c" },
        { "B", "c" }, { "A", "i" }, { "A", "h" }, { "B", "i" }, { "B", "h" } };

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      hands_press (fixture->window, "End");
      act_on_node (fixture, KEYBOARD, steps[i][0], NULL, steps[i][1]);
    }
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (fixture->document)), ==, 12);
  return quo_scenario_value_json (quo_document_scenario (fixture->document), "/script");
}

static void
playback_does_not_change_what_an_author_builds (Fixture *fixture, gconstpointer data)
{
  guint n_played = 0;

  open_at_end (fixture, "Raft state transitions");
  g_signal_connect_swapped (fixture->document, "playback", G_CALLBACK (count_playback), &n_played);

  g_autofree char *interrupted = build_ten_steps (fixture);

  /* However often the user interrupts, each edit plays. */
  wait_until (n_played == 10);
  g_settings_set_string (quo_settings_get_default (), "motion", "reduced");
  while (quo_document_undo_name (fixture->document) != NULL)
    do_action (fixture, "win.undo");
  pause_at_end (fixture);

  g_autofree char *undisturbed = build_ten_steps (fixture);

  g_assert_cmpuint (n_played, ==, 10);
  g_assert_cmpstr (interrupted, ==, undisturbed);
  g_signal_handlers_disconnect_by_data (fixture->document, &n_played);
}

static void
set_value (Fixture *fixture, const char *path, const char *value)
{
  g_autoptr (QuoScenario) edited
    = quo_scenario_with_value (quo_document_scenario (fixture->document), path, value, NULL);

  quo_document_edit (fixture->document, edited, "Set a value", TRUE);
  quo_document_wait (fixture->document);
}

static gboolean
draws_previous_curve (Fixture *fixture)
{
  QuoDiagramView *view = quo_pane_diagram_view (QUO_PANE (pane_of (fixture, 1)));
  g_autofree char *text = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  return strstr (text, "before the edit") != NULL;
}

static void
a_quick_series_is_one_edit (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Gossip spread");
  g_assert_false (draws_previous_curve (fixture));
  set_value (fixture, "/options/fanout", "3");
  set_value (fixture, "/options/fanout", "2");
  wait_until (is_playing (fixture));
  pause_at_end (fixture);
  g_assert_true (shows (fixture->window, "by 420 ms (round 4)."));
  g_assert_true (shows (fixture->window, "by 620 ms (round 6)."));
  g_assert_true (draws_previous_curve (fixture));
}

static void
assert_only_ending (Fixture *fixture)
{
  hands_rest (fixture->window);
  g_assert_true (shows (fixture->window, "Before:"));
  g_assert_cmpint (played_from, ==, -1);
}

static void
some_edits_are_not_played (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Gossip spread");
  set_value (fixture, "/seed", "5");
  wait_until (is_playing (fixture));
  pause_at_end (fixture);
  played_from = -1;
  do_action (fixture, "win.undo");
  assert_only_ending (fixture);

  g_autofree char *json = quo_scenario_to_json (quo_document_scenario (fixture->document));
  g_autoptr (GString) text = g_string_new (json);

  g_assert_cmpuint (g_string_replace (text, "\"100ms\"", "\"50ms\"", 1), ==, 1);
  g_assert_true (quo_document_edit_text (fixture->document, text->str, 0, "Type", NULL));
  assert_only_ending (fixture);

  set_value (fixture, "/title", "Mine");
  hands_rest (fixture->window);
  g_assert_false (shows (fixture->window, "Before:"));

  hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));
  set_value (fixture, "/options/fanout", "2");
  hands_rest (fixture->window);
  g_assert_false (shows (fixture->window, "Before:"));
  g_assert_cmpint (played_from, ==, -1);
}

static void
present_leaves_the_ending_to_the_window (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Quorums");
  /* The page is still fading out when the edit would begin to play. */
  gtk_stack_set_transition_duration (fixture->window->stack, 2000);
  do_action (fixture, "win.present");
  set_value (fixture, "/options/read-quorum", "1");
  hands_rest (fixture->window);
  g_assert_cmpint (played_from, ==, -1);
  g_assert_false (shows (fixture->window->presentation, "Before:"));
  do_action (fixture, "win.present");
  pause_at_end (fixture);
  g_assert_true (shows (fixture->window, "bob read 0"));
  g_assert_true (shows (fixture->window, "bob's read x returned 1."));
}

/* The first slide must not tell the outcome. */
static void
present_omits_an_earlier_ending (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Sequence diagram");
  for (guint i = 0; i < 2; i++)
    {
      click_to_play (fixture, "Show Me");
      pause_at_end (fixture);
    }
  do_action (fixture, "win.present");
  hands_rest (fixture->window);
  g_assert_false (shows (fixture->window->presentation, "Before:"));
  do_action (fixture, "win.present");
  pause_at_end (fixture);
  wait_until (shows (fixture->window, "Before: P1 and P2"));
}

static void
a_chain_leads_to_its_lesson (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", NULL);

  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      const QuoStarter *starter = quo_starter_get (i);
      g_autofree char *path = g_strconcat (folder, "/", starter->lesson, QUO_SCENARIO_SUFFIX, NULL);
      g_autoptr (QuoScenario) lesson = quo_scenario_new_from_file (path, NULL);

      g_assert_cmpstr (quo_scenario_protocol (lesson)->declaration.id, ==, starter->protocol);
    }
  open_at_end (fixture, "Cache");
  for (guint i = 0; i < 2; i++)
    {
      click_to_play (fixture, "Show Me");
      g_assert_false (shows (fixture->window, "Try this:"));
      pause_at_end (fixture);
    }
  g_assert_false (shows (fixture->window, "Try this:"));

  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, "mine.quorate.json", NULL);

  g_assert_true (quo_document_save (fixture->document, file, NULL));
  hands_click (hands_find (fixture->window, "Open Lesson"));
  quo_document_wait (fixture->document);
  g_assert_cmpstr (quo_scenario_title (quo_document_scenario (fixture->document)), ==,
                   "Eventual and weak consistency");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-heal-plays-the-step-down", a_heal_plays_the_step_down, AS_USER },
    { "a-reason-is-in-the-bar-or-in-the-diagram", a_reason_is_in_the_bar_or_in_the_diagram,
      AS_USER },
    { "only-play-fades-the-roles-over-time", only_play_fades_the_roles_over_time, WITH_SIDEBAR },
    { "an-edit-follows-what-is-shown", an_edit_follows_what_is_shown, AS_USER },
    { "any-input-interrupts-and-has-its-effect", any_input_interrupts_and_has_its_effect,
      WITH_SIDEBAR },
    { "playback-does-not-change-what-an-author-builds",
      playback_does_not_change_what_an_author_builds, AS_USER },
    { "a-quick-series-is-one-edit", a_quick_series_is_one_edit, AS_USER },
    { "some-edits-are-not-played", some_edits_are_not_played, WITH_SIDEBAR },
    { "present-leaves-the-ending-to-the-window", present_leaves_the_ending_to_the_window, AS_USER },
    { "present-omits-an-earlier-ending", present_omits_an_earlier_ending, AS_USER },
    { "a-chain-leads-to-its-lesson", a_chain_leads_to_its_lesson, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/edit-review/", claims, G_N_ELEMENTS (claims));
}
