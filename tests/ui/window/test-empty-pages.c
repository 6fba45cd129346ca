/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each empty page opens from the start page, and its hint leads to a first action. */

#include "experiment-steps.h"

static void
open_empty_page (Fixture *fixture, const char *title, const char *hint)
{
  GtkWidget *link = hands_find (fixture->window, "Empty Page");

  g_assert_nonnull (link);
  hands_click (link);
  click_item (fixture, gtk_widget_get_ancestor (link, GTK_TYPE_MENU_BUTTON), title);
  wait_until (shows (verdict_bar (fixture), hint));
  hands_rest (fixture->window);
  g_assert_false (quo_player_is_playing (quo_window_player (fixture->window)));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 0);
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (fixture->document)), ==, 0);
  g_assert_false (shows (fixture->window, "Inconclusive"));
}

static void
check_first_action (Fixture *fixture, const char *outcome)
{
  wait_until (quo_scenario_n_actions (quo_document_scenario (fixture->document)) == 1);
  hands_rest (fixture->window);
  pause_at_end (fixture);
  g_test_message ("%s", read_sentence (fixture));
  g_assert_true (shows (verdict_bar (fixture), outcome));
  g_assert_false (shows (verdict_bar (fixture), "Try this:"));
}

static void
a_write_begins_a_commit (Fixture *fixture, gconstpointer data)
{
  open_empty_page (fixture, "Sequence diagram", "Click a client’s +, and choose Send a Write.");
  assert_views (fixture, "sequence", NULL);
  append_to_lane (fixture, POINTER, "alice", "Send a Write");
  add_drafted_action (fixture, NULL);
  check_first_action (fixture, "T1 committed");
}

static void
a_crash_replaces_a_leader (Fixture *fixture, gconstpointer data)
{
  open_empty_page (fixture, "Raft state transitions", "Play the run. Then right-click a node");
  assert_views (fixture, "states", "network");
  pause_at_end (fixture);
  act_on_node (fixture, POINTER, "A", "Crash", NULL);
  check_first_action (fixture, "replaced A");
}

static void
a_drag_sends_a_message (Fixture *fixture, gconstpointer data)
{
  open_empty_page (fixture, "Vector clock timeline", "Drag a node’s + to where its message");
  assert_views (fixture, "space-time", NULL);

  QuoDiagramView *view = main_view (fixture);
  g_autoptr (GArray) ends = quo_gesture_lane_ends (quo_diagram_view_canvas (view));
  QuoPoint from = g_array_index (ends, QuoLaneSpot, 0).point;
  QuoPoint to = locate_on_lane (fixture, "B", 40 * QUO_MILLISECOND);

  hands_drag (view, from.x, from.y, to.x, to.y);
  hands_release (view);
  check_first_action (fixture, "concurrent");
}

static void
an_update_spreads (Fixture *fixture, gconstpointer data)
{
  open_empty_page (fixture, "Gossip spread", "Right-click a node, and choose Update");
  assert_views (fixture, "network", "spread");
  act_on_node (fixture, POINTER, "A", "Update", NULL);
  add_drafted_action (fixture, NULL);
  check_first_action (fixture, "reached all 4 nodes");
}

static void
the_hint_follows_the_view (Fixture *fixture, gconstpointer data)
{
  open_empty_page (fixture, "Vector clock timeline", "Drag a node’s +");
  hands_click (hands_find (pane_of (fixture, 0), "Network"));
  wait_until (shows (verdict_bar (fixture), "Right-click a node"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-write-begins-a-commit", a_write_begins_a_commit, AS_USER },
    { "a-crash-replaces-a-leader", a_crash_replaces_a_leader, AS_USER },
    { "a-drag-sends-a-message", a_drag_sends_a_message, AS_USER },
    { "an-update-spreads", an_update_spreads, AS_USER },
    { "the-hint-follows-the-view", the_hint_follows_the_view, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/empty-pages/", claims, G_N_ELEMENTS (claims));
}
