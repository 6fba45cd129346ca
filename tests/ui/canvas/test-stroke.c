/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Drags across the graph: a stroke, a lasso and panning. */

#include "common/document.h"
#include "fixture.h"

#include "diagram/views/network/graph/boxes.h"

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

static QuoCanvas *graph;

static void
open_ring (Fixture *fixture)
{
  g_autofree char *json = g_strdelimit (g_strdup (FIVE_NODES), "'", '"');

  starter_open_text (fixture, "five", json);
  graph = starter_view (fixture, "network");
}

static QuoBox
disc_of (guint node)
{
  QuoScene *scene = quo_canvas_scene (graph);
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

/* The stroke begins where the handle of a hovered node would be. */
static void
a_selected_node_has_no_handle (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture);
  hands_click_at (graph, BUTTON_PRIMARY, center_of (A).x, center_of (A).y);
  hands_glide (graph, 1, 1);
  hands_drag (graph, disc_of (A).x - 12, center_of (A).y, between (B, C).x, between (B, C).y);
  hands_release (graph);
  finish_edit (fixture);
  assert_last_action (fixture, "partition A, B | C, D, E");
}

static QuoScenario *
scenario_of (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  return quo_document_scenario (fixture->document);
}

static QuoBox
box_of (Fixture *fixture, guint node)
{
  QuoBox box = { 0 };

  quo_document_wait (fixture->document);
  hands_rest (fixture->canvas);
  g_assert_true (quo_scene_get_id_bounds (quo_canvas_scene (graph),
                                          quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return box;
}

/* The stroke passes above the centre of the topmost card, so all centres are on one side. */
static void
a_stroke_through_a_card_splits_it_off (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (g_test_get_filename (G_TEST_DIST, "ui/window/clusters",
                                                           "one-site.quorate.json", NULL),
                                      &text, NULL, NULL));
  starter_open_text (fixture, "one-site", text);
  graph = starter_view (fixture, "network");
  quo_document_set_time (fixture->document, 0);

  QuoBox box = box_of (fixture, 0);
  double y = box.y + box.height / 4;

  hands_glide (graph, 2, 2);
  hands_drag (graph, box.x + box.width + 30, y, box.x - 10, y);
  hands_release (graph);

  g_autofree char *group = quo_scenario_value_text (scenario_of (fixture), "/script/0/groups/0/0");

  g_assert_cmpstr (group, ==, "A");
  g_assert_cmpuint (quo_scenario_n_values (scenario_of (fixture), "/script/0/groups/0"), ==, 1);
  quo_document_undo (fixture->document);
}

static void
escape_abandons_a_stroke (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture);
  hands_drag (graph, between (E, A).x, between (E, A).y, between (B, C).x, between (B, C).y);
  hands_press (graph, "Escape");
  hands_glide (graph, between (C, D).x, between (C, D).y);
  hands_release (graph);
  starter_check_unchanged (fixture);
}

static void
a_lasso_offers_a_partition (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture);

  QuoBox around = quo_box_grow (disc_of (C), 30), lasso;

  fixture->modifiers = QUO_MODIFIER_SHIFT;
  hands_drag (graph, around.x + around.width, around.y + around.height, around.x, around.y);
  g_assert_true (quo_canvas_lasso (graph, &lasso));
  g_assert_cmpfloat_with_epsilon (lasso.x, around.x, 1);
  g_assert_cmpfloat_with_epsilon (lasso.height, around.height, 1);
  hands_release (graph);
  g_assert_false (quo_canvas_lasso (graph, &lasso));
  fixture_choose (fixture, "Partition from the Rest");
  assert_last_action (fixture, "partition C*");
}

static void
the_middle_button_pans (Fixture *fixture, gconstpointer data)
{
  open_ring (fixture);
  quo_canvas_zoom_by (graph, 2);

  double before = quo_canvas_view (graph)->viewport.x;

  hands_glide (graph, 300, 300);
  hands_button_down (graph, BUTTON_MIDDLE);
  hands_glide (graph, 320, 300);
  g_assert_cmpstr (fixture->cursor, ==, "grabbing");
  hands_release (graph);
  g_assert_cmpfloat_with_epsilon (quo_canvas_view (graph)->viewport.x, before - 20, 0.01);
  starter_check_unchanged (fixture);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "escape-abandons-a-stroke", escape_abandons_a_stroke },
    { "a-lasso-offers-a-partition", a_lasso_offers_a_partition },
    { "the-middle-button-pans", the_middle_button_pans },
    { "a-selected-node-has-no-handle", a_selected_node_has_no_handle },
    { "a-stroke-through-a-card-splits-it-off", a_stroke_through_a_card_splits_it_off },
  };

  return run_claims (argc, argv, "/ui/canvas/stroke/", claims, G_N_ELEMENTS (claims));
}
