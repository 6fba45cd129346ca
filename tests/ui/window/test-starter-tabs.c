/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The tabs, the playback and the sentence bar of a starter. */

#include "common/transcript.h"
#include "document/edit-review.h"

#include "selection.h"
#include "watching.h"

#define PROGRAM "window/starter-tabs"

#define RAFT   "Raft state transitions"
#define GOSSIP "Gossip spread"

static void
tabs_and_algorithm_lead_back (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, RAFT);
  g_assert_cmpfloat_with_epsilon (gtk_widget_get_width (pane_of (fixture, 1)),
                                  gtk_widget_get_width (pane_of (fixture, 0)) / 2.0, 3);
  hands_click (hands_find (pane_of (fixture, 0), "Sequence"));
  assert_views (fixture, "sequence", NULL);
  hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));
  assert_views (fixture, "sequence", "algorithm");
  hands_press (fixture->window, "Escape");
  assert_views (fixture, "sequence", NULL);
  hands_click (hands_find (pane_of (fixture, 0), "States"));
  for (guint i = 0; i < 2; i++)
    {
      hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));
      assert_views (fixture, "states", i == 0 ? "algorithm" : "network");
    }
  for (guint i = 0; i < 2; i++)
    do_action (fixture, "win.switch-layout");
  assert_views (fixture, "states", "network");
  resize_window (fixture, 1024, 600);
  assert_views (fixture, "states", "network");

  QuoCanvas *ring = quo_pane_canvas (QUO_PANE (pane_of (fixture, 1)));
  g_autofree char *drawn = quo_scene_to_text (quo_canvas_scene (ring));

  g_assert_nonnull (strstr (drawn, "\"log\""));
  resize_window (fixture, 900, 600);
  wait_while (gtk_widget_get_visible (pane_of (fixture, 1)));
  resize_window (fixture, 1366, 768);
  wait_until (gtk_widget_get_visible (pane_of (fixture, 1)));
  hands_rest (fixture->window);
  hands_click (find_button (pane_of (fixture, 1), "Close This View"));
  assert_views (fixture, "states", NULL);
  hands_click (hands_find (pane_of (fixture, 0), "More"));
  hands_click (hands_find (pane_of (fixture, 0), "History"));
  assert_views (fixture, "history", NULL);
  g_assert_null (hands_find (pane_of (fixture, 0), "More"));
  hands_click (gtk_widget_get_last_child (gtk_widget_get_first_child (pane_of (fixture, 0))));
  hands_click (hands_find (pane_of (fixture, 0), "Show Beside"));
  hands_click (hands_find (pane_of (fixture, 0), "Monitor"));
  assert_views (fixture, "history", "monitor");
}

/* Pauses playback at @time. */
static const char *
read_moment (Fixture *fixture, QuoTime time)
{
  quo_player_play (quo_window_player (fixture->window));
  quo_player_pause (quo_window_player (fixture->window));
  quo_document_set_time (fixture->document, time);
  return read_sentence (fixture);
}

/* Returns the time of the fault. */
static QuoTime
add_fault_at_end (Fixture *fixture, const char *card, const char *fault)
{
  open_card (fixture, card);
  pause_at_end (fixture);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.act", "s", fault);
  pause_at_end (fixture);

  QuoScenario *scenario = quo_document_scenario (fixture->document);

  return quo_scenario_action_time (scenario, quo_scenario_n_actions (scenario) - 1);
}

static void
assert_is_too_late (Fixture *fixture, const char *scenario)
{
  const QuoRunChange *change = quo_edit_review_ending (quo_run_page_review (fixture->window->page));

  g_assert_true (change->is_too_late);
  g_assert_true (shows (verdict_bar (fixture), "Press Play to go on"));
  transcript_check (PROGRAM, scenario, "late fault", change->contrast);
  assert_mentions (change->contrast, "same");
}

static void
a_fault_that_is_too_late_says_so (Fixture *fixture, gconstpointer data)
{
  g_assert_cmpint (add_fault_at_end (fixture, GOSSIP, "{\"do\":\"isolate\",\"node\":\"L\"}"), ==,
                   650 * QUO_MILLISECOND);
  assert_is_too_late (fixture, "gossip");
  do_action (fixture, "win.undo");
  g_assert_cmpint (add_fault_at_end (fixture, RAFT, "{\"do\":\"crash\",\"node\":\"B\"}"), ==,
                   600 * QUO_MILLISECOND);
  assert_is_too_late (fixture, "raft");
  do_action (fixture, "win.undo");
  g_assert_cmpint (add_fault_at_end (fixture, RAFT, "{\"do\":\"crash\",\"node\":\"A\"}"), ==,
                   600 * QUO_MILLISECOND);
  g_assert_true (shows (fixture->window, "C replaced A"));
  g_assert_false (shows (fixture->window, "drag its tick"));
  /* The crash and its election add four captions of up to 3 s. */
  watch_within (fixture, 30 + 4 * 3);
  g_assert_nonnull (strstr (read_moment (fixture, 800 * QUO_MILLISECOND), "C becomes leader"));
  transcript_check (PROGRAM, "raft", "crash", read_moment (fixture, 650 * QUO_MILLISECOND));
  assert_mentions (read_sentence (fixture), "600 ms", "A", "crashes");
  do_action (fixture, "win.undo");
}

static void
a_fault_with_a_value_is_at_the_playhead_too (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Last-writer-wins");
  quo_document_set_time (fixture->document, 10 * QUO_MILLISECOND);
  hands_click (hands_find (pane_of (fixture, 0), "Network"));
  hands_press (fixture->window, "alt+2 l Menu");
  click_item (fixture, main_view (fixture), "More Actions");
  click_item (fixture, main_view (fixture), "Skew Clock");
  pause_at_end (fixture);
  g_assert_cmpint (quo_scenario_action_time (quo_document_scenario (fixture->document), 0), ==,
                   10 * QUO_MILLISECOND);
  g_assert_true (shows (fixture->window, "bob's write x = “2” was discarded"));
  do_action (fixture, "win.undo");
}

static void
a_pause_gives_the_reason_of_its_step (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Sequence diagram");
  watch (fixture);
  transcript_check (PROGRAM, "two-phase-commit", "commit beside its note",
                    read_moment (fixture, 68 * QUO_MILLISECOND));
  assert_mentions (read_sentence (fixture), "65 ms", "C", "commits", "T1");
  g_assert_null (strstr (read_sentence (fixture), "2 of 2"));

  g_autofree char *drawn
    = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture))));

  g_assert_nonnull (strstr (drawn, "votes in favour."));
  hands_click (hands_find (pane_of (fixture, 0), "Network"));
  transcript_check (PROGRAM, "two-phase-commit", "commit with its reason",
                    read_moment (fixture, 68 * QUO_MILLISECOND));
  assert_mentions (read_sentence (fixture), "65 ms", "C", "commits", "T1", "2 of 2");
  open_card (fixture, "Vector clock timeline");
  watch (fixture);
  resize_window (fixture, 700, 768);
  read_moment (fixture, 110 * QUO_MILLISECOND);
  hands_rest (fixture->window);

  PangoLayout *layout = gtk_label_get_layout (sentence_label (fixture));

  g_assert_false (pango_layout_is_ellipsized (layout));
  g_assert_cmpint (pango_layout_get_line_count (layout), ==, 3);
}

static double
locate_node (Fixture *fixture, guint node)
{
  QuoDiagramView *view = quo_pane_diagram_view (QUO_PANE (pane_of (fixture, 0)));
  g_autoptr (QuoScene) scene
    = quo_canvas_capture (quo_diagram_view_canvas (view), FALSE, QUO_FIGURE_AXIS);
  QuoBox box = { 0 };

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return box.x;
}

/* A is a candidate from 174.7 ms, and the leader from 214.7 ms. */
static void
a_node_travels_while_the_others_keep_their_seats (Fixture *fixture, gconstpointer data)
{
  guint n_moves = 0;

  open_card (fixture, RAFT);
  quo_document_set_time (fixture->document, 160 * QUO_MILLISECOND);
  quo_player_set_animated (quo_window_player (fixture->window), TRUE);
  quo_player_play (quo_window_player (fixture->window));

  double a = locate_node (fixture, 0), b = locate_node (fixture, 1);

  for (QuoTime ms = 160; ms < 230; ms++)
    {
      quo_document_set_time (fixture->document, ms * QUO_MILLISECOND);
      g_assert_cmpfloat (locate_node (fixture, 1), ==, b);
      g_assert_cmpfloat (ABS (locate_node (fixture, 0) - a), <, 80);
      n_moves += locate_node (fixture, 0) != a ? 1 : 0;
      a = locate_node (fixture, 0);
    }
  g_assert_cmpuint (n_moves, >, 15);
  quo_player_pause (quo_window_player (fixture->window));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "tabs-and-algorithm-lead-back", tabs_and_algorithm_lead_back },
    { "a-fault-that-is-too-late-says-so", a_fault_that_is_too_late_says_so },
    { "a-fault-with-a-value-is-at-the-playhead-too", a_fault_with_a_value_is_at_the_playhead_too },
    { "a-pause-gives-the-reason-of-its-step", a_pause_gives_the_reason_of_its_step },
    { "a-node-travels-while-the-others-keep-their-seats",
      a_node_travels_while_the_others_keep_their_seats },
  };

  return run_journeys (argc, argv, "/ui/window/four-diagrams/", claims, G_N_ELEMENTS (claims));
}
