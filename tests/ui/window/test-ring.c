/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Raft's ring under a real pointer: in the main pane, in the companion and in Present. */

#include "starters.h"

#include "diagram/views/network/graph/boxes.h"
#include "widget/stage.h"

#include <math.h>

/* A leads, and bob stands beside E. */
#define FIVE_NODES                                                                \
  "{'quorate': 1, 'protocol': 'raft', 'until': '600ms', 'automatic-until': true," \
  " 'nodes': ['A', 'B', 'C', 'D', 'E'], 'network': {'latency': '20ms'},"          \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'E'}],"           \
  " 'script': [{'at': '1ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"    \
  " {'at': '200ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 7}]}"

enum
{
  A,
  B,
  C,
  D,
  E
};

static QuoDiagramView *graph;

/* The ring is the companion of the first tab, and the second tab. */
static void
open_ring (Fixture *fixture, gboolean is_companion)
{
  g_autofree char *json = g_strdelimit (g_strdup (FIVE_NODES), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "five.quorate.json", json);

  open_paused (fixture, file);
  if (!is_companion)
    click_label (fixture, "Network");

  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), is_companion ? 1 : 0);

  g_assert_cmpstr (quo_pane_view (pane), ==, "network");
  graph = quo_pane_diagram_view (pane);
  hands_rest (graph);
}

static QuoBox
disc_of (guint node)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (graph));
  guint item = 0;

  g_assert_true (quo_scene_find_by_id (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &item));
  return quo_scene_get_bounds (scene, item);
}

static QuoPoint
center_of (guint node)
{
  return quo_box_center (disc_of (node));
}

static QuoPoint
between (guint one, guint other)
{
  return (QuoPoint){ (center_of (one).x + center_of (other).x) / 2,
                     (center_of (one).y + center_of (other).y) / 2 };
}

static void
finish_edit (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  quo_player_pause (quo_window_player (fixture->window));
  hands_rest (graph);
}

static void
assert_last_action (Fixture *fixture, const char *pattern)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  g_autofree char *text
    = quo_scenario_action_text (scenario, quo_scenario_n_actions (scenario) - 1);

  g_assert_cmpuint (quo_scenario_n_nodes (scenario), ==, 5);
  if (!g_pattern_match_simple (pattern, text))
    g_error ("the last action is “%s”", text);
}

static void
cut_off_a_and_b (Fixture *fixture)
{
  hands_drag (graph, between (E, A).x, between (E, A).y, between (B, C).x, between (B, C).y);
  hands_release (graph);
  finish_edit (fixture);
  assert_last_action (fixture, "partition A, B | C, D, E");
}

/* Heal then stands clear of the table. */
static void
partition_and_heal (Fixture *fixture)
{
  cut_off_a_and_b (fixture);
  hands_glide (graph, 1, 1);

  g_autoptr (QuoScene) buttons = quo_canvas_fault_scene (quo_diagram_view_canvas (graph));
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (graph));
  QuoBox heal = quo_scene_get_bounds (buttons, 0);
  gboolean is_table = FALSE;

  g_assert_cmpstr (quo_scene_get_text (buttons, 1), ==, "Heal");
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      is_table |= g_strcmp0 (quo_scene_get_text (scene, i), "log") == 0;
      g_assert_false (is_table
                      && quo_boxes_overlap (&heal, (QuoBox[]){ quo_scene_get_bounds (scene, i) }));
    }
  g_assert_true (is_table);
  hands_click_at (graph, GDK_BUTTON_PRIMARY, quo_box_center (heal).x, quo_box_center (heal).y);
  finish_edit (fixture);
  assert_last_action (fixture, "heal the network");
}

static void
one_stroke_partitions_the_main_pane (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture, FALSE);
  partition_and_heal (fixture);
}

static void
one_stroke_partitions_the_companion (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture, TRUE);
  partition_and_heal (fixture);
}

/* The divider is only 10 px away. */
static void
a_stroke_begins_near_the_edge (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture, TRUE);
  hands_drag (graph, 10, between (E, D).y, center_of (B).x, between (B, C).y);
  hands_release (graph);
  finish_edit (fixture);
  assert_last_action (fixture, "partition C, D | A, B, E");
}

static void
choose (Fixture *fixture, guint node, const char *item)
{
  hands_glide (graph, 1, 1);
  hands_click_at (graph, GDK_BUTTON_SECONDARY, center_of (node).x, center_of (node).y);
  click_label (fixture, item);
  finish_edit (fixture);
}

static void
a_menu_offers_partition (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture, FALSE);
  choose (fixture, B, "Partition…");
  assert_last_action (fixture, "partition B*");
}

static void
a_write_has_a_client_on_its_side (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture, FALSE);
  cut_off_a_and_b (fixture);
  quo_document_set_time (fixture->document, quo_document_timeline_end (fixture->document));
  choose (fixture, C, "Send a Write…");
  assert_last_action (fixture, "bob writes * at C");
}

static void
assert_near (QuoPoint one, QuoPoint other)
{
  g_assert_cmpfloat (hypotf (one.x - other.x, one.y - other.y), <, 3);
}

static void
every_node_is_dragged_while_playing (Fixture *fixture, gconstpointer data)
{
  QuoPlayer *player = quo_window_player (fixture->window);
  QuoPoint places[E + 1];

  open_ring (fixture, FALSE);
  quo_document_set_time (fixture->document, 0);
  quo_player_set_tempo (player, 0);
  quo_player_set_speed (player, 0.001);
  quo_player_play (player);
  for (guint node = A; node <= E; node++)
    places[node] = center_of (node);
  for (guint node = A; node <= E; node++)
    {
      QuoPoint from = places[node];

      places[node]
        = (QuoPoint){ from.x + (node < D ? -25.0F : 25), from.y + (node == A ? 30.0F : -20) };
      hands_drag (graph, from.x, from.y, places[node].x, places[node].y);
      hands_release (graph);
      g_assert_true (quo_player_is_playing (player));
      for (guint other = A; other <= E; other++)
        assert_near (center_of (other), places[other]);
    }
  finish_edit (fixture);

  /* A ring with positions keeps them. */
  choose (fixture, E, "Add Node");
  for (guint node = A; node <= E; node++)
    assert_near (center_of (node), places[node]);
}

/* An even number of nodes puts one at the bottom, below the first. */
static void
the_ring_closes_up (Fixture *fixture, gconstpointer data)
{
  double x = 0, y = 0;

  open_ring (fixture, FALSE);
  choose (fixture, B, "Add Node");
  g_assert_cmpfloat_with_epsilon (center_of (D).x, center_of (A).x, 2);
  g_assert_cmpfloat (center_of (B).x, >, center_of (A).x);
  choose (fixture, B, "Delete Node");
  choose (fixture, B, "Delete Node");
  g_assert_cmpuint (quo_scenario_n_nodes (quo_document_scenario (fixture->document)), ==, 4);
  g_assert_cmpfloat_with_epsilon (center_of (2).x, center_of (0).x, 2);
  g_assert_false (quo_scenario_position (quo_document_scenario (fixture->document), A, &x, &y));
}

static void
check_presented_ring (Fixture *fixture, gboolean has_states)
{
  double scale = 1;
  guint n_entries = 0, n_timers = 0, n_states = 0;
  QuoTime time = quo_document_time (fixture->document);

  do_action (fixture, "win.present");
  /* It begins with the first slide. */
  wait_until (quo_document_time (fixture->document) < time);
  wait_until_idle (fixture->window);
  quo_document_set_time (fixture->document, time);

  QuoScene *scene
    = quo_stage_scene (quo_presentation_stage (fixture->window->presentation), &scale);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      n_entries += g_strcmp0 (quo_scene_get_text (scene, i), "x = 7") == 0;
      n_states += g_strcmp0 (quo_scene_get_text (scene, i), "candidate") == 0;
      n_timers += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_ARC
                  && quo_scene_get_style (scene, i) == QUO_STYLE_TEXT
                  && quo_scene_get_id (scene, i) != 0;
    }
  g_assert_cmpuint (n_states, ==, has_states ? 1 : 0);
  g_assert_cmpuint (n_entries, ==, 5);
  g_assert_cmpuint (n_timers, ==, 4);
  do_action (fixture, "win.present");
}

/* The ring stays beside States, and fills the screen from its own tab. */
static void
present_has_the_logs_and_timers (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture, TRUE);
  check_presented_ring (fixture, TRUE);
  wait_until_idle (fixture->window);
  click_label (fixture, "Network");
  check_presented_ring (fixture, FALSE);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "one-stroke-partitions-the-main-pane", one_stroke_partitions_the_main_pane, AS_USER },
    { "one-stroke-partitions-the-companion", one_stroke_partitions_the_companion, AS_USER },
    { "a-stroke-begins-near-the-edge", a_stroke_begins_near_the_edge, AS_USER },
    { "a-menu-offers-partition", a_menu_offers_partition, WITH_SIDEBAR },
    { "a-write-has-a-client-on-its-side", a_write_has_a_client_on_its_side, WITH_SIDEBAR },
    { "every-node-is-dragged-while-playing", every_node_is_dragged_while_playing, AS_USER },
    { "the-ring-closes-up", the_ring_closes_up, AS_USER },
    { "present-has-the-logs-and-timers", present_has_the_logs_and_timers, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/ring/", claims, G_N_ELEMENTS (claims));
}
