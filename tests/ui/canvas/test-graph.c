/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Edits nodes, links and clients on the graph. */

#include "common/document.h"
#include "fixture.h"

#include "scenario/graph.h"

#include "graph-queries.h"

#define NODES_MAX 20

static QuoCanvas *graph;

/* Returns the largest shape of a participant. */
static QuoBox
box_of (guint who)
{
  QuoScene *scene = quo_canvas_scene (graph);
  QuoBox box = { 0 };

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_PARTICIPANT, who)
        && quo_scene_get_layer (scene, i) != QUO_LAYER_OVERLAY
        && quo_scene_get_bounds (scene, i).height > box.height)
      box = quo_scene_get_bounds (scene, i);
  g_assert_cmpfloat (box.width, >, 0);
  return box;
}

static QuoPoint
point_on (guint who)
{
  return (QuoPoint){ middle_of (box_of (who)).x, box_of (who).y + 12 };
}

static void
await_run (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (graph);
}

static void
press (Fixture *fixture, const char *keys)
{
  hands_press (fixture->canvas, keys);
  await_run (fixture);
}

static void
click_on (guint who, int button)
{
  hands_glide (graph, 1, 1);
  hands_click_at (graph, button, point_on (who).x, point_on (who).y);
}

static void
choose (Fixture *fixture, guint who, const char *item)
{
  click_on (who, BUTTON_SECONDARY);
  fixture_choose (fixture, item);
  await_run (fixture);
}

static gboolean
says (const char *text)
{
  g_autoptr (QuoScene) scene = quo_canvas_gesture_scene (graph);
  g_autofree char *all = quo_scene_to_text (scene);

  return strstr (all, text) != NULL;
}

/* Hovers over @node, and drags the handle that appears. The button stays down. */
static void
drag_handle (guint node, QuoPoint to)
{
  QuoBox box = box_of (node);

  hands_glide (graph, 1, 1);
  hands_glide (graph, box.x > 30 ? box.x + 3 : box.x + box.width - 3, middle_of (box).y);
  hands_rest (graph);

  g_autoptr (QuoScene) scene = quo_canvas_gesture_scene (graph);

  g_assert_cmpuint (quo_scene_get_n_items (scene), >, 0);

  QuoPoint handle = middle_of (quo_scene_get_bounds (scene, 0));

  hands_drag (graph, handle.x, handle.y, to.x, to.y);
}

static void
release (Fixture *fixture)
{
  hands_release (graph);
  await_run (fixture);
}

/* Finds the point with the most room for another node. Returns whether that is enough. */
static gboolean
find_space (const QuoBox *boxes, guint n, QuoPoint *ret_point)
{
  const QuoView *view = quo_canvas_view (graph);
  int left = (int) boxes[n - 1].width / 2 + 6, top = (int) boxes[n - 1].height / 2 + 6;
  double most = -G_MAXDOUBLE;

  for (int x = left; x < view->viewport.width - left; x += 5)
    for (int y = top; y < view->viewport.height - top; y += 5)
      {
        double room = 50;

        for (guint i = 0; i < n; i++)
          room
            = fmin (room,
                    fmax (fabs (x - (double) middle_of (boxes[i]).x) - boxes[i].width / 2 - left,
                          fabs (y - (double) middle_of (boxes[i]).y) - boxes[i].height / 2 - top));
        if (room > most)
          *ret_point = (QuoPoint){ (float) x, (float) y };
        most = MAX (most, room);
      }
  return most >= 16;
}

static guint
measure_nodes (Fixture *fixture, QuoBox ret_boxes[NODES_MAX])
{
  await_run (fixture);
  g_assert_cmpuint (config_of (fixture)->n_nodes, <=, NODES_MAX);
  for (guint i = 0; i < config_of (fixture)->n_nodes; i++)
    ret_boxes[i] = box_of (i);
  return MAX (config_of (fixture)->n_nodes, 1);
}

/* A card that has grown moves in from the edge. */
static void
assert_at (guint node, QuoPoint expected, double old_height)
{
  const QuoView *view = quo_canvas_view (graph);
  QuoBox box = box_of (node);
  double x = expected.x, y = expected.y * view->viewport.height / old_height;

  g_assert_cmpfloat_with_epsilon (middle_of (box).x, x,
                                  8 + fmax (box.width / 2 - fmin (x, view->viewport.width - x), 0));
  g_assert_cmpfloat_with_epsilon (middle_of (box).y, y,
                                  8
                                    + fmax (box.height / 2 - fmin (y, view->viewport.height - y),
                                            0));
}

static void
add_node (Fixture *fixture)
{
  QuoBox boxes[NODES_MAX] = { 0 };
  guint n = measure_nodes (fixture, boxes);
  double height = quo_canvas_view (graph)->viewport.height;
  QuoPoint at = { 0 };
  gboolean has_room = find_space (boxes, n, &at);
  gboolean is_ring = fabsf (boxes[0].width - boxes[0].height) < 1
                     && !quo_scenario_has_positions (scenario_of (fixture));

  drag_handle (n - 1, at);
  g_assert_true (says ("Add node"));
  release (fixture);
  g_assert_cmpuint (quo_trace_n_nodes (starter_trace (fixture)), ==, n + 1);
  g_assert_true (has_event (fixture, QUO_EVENT_START, n, G_MAXUINT));
  g_assert_true (are_linked (fixture, n - 1, n));
  g_test_message ("room for the node: %d", has_room);
  /* Discs without positions are respaced. */
  if (is_ring)
    g_assert_false (quo_scenario_has_positions (scenario_of (fixture)));
  for (guint i = 0; has_room && !is_ring && i <= n; i++)
    assert_at (i, i < n ? middle_of (boxes[i]) : at, height);
}

static void
delete_link (Fixture *fixture, guint a, guint b)
{
  guint64 link = quo_thing_id (QUO_THING_LINK, (guint64) a << 28 | b), hit = 0;
  QuoPoint from = middle_of (box_of (a)), to = middle_of (box_of (b)), at = { 0 };

  for (guint i = 0; i < 40 && hit != link; i++)
    {
      float share = 0.5F + (float) i / (i % 2 == 0 ? 80.0F : -80.0F);

      at = (QuoPoint){ roundf (from.x + share * (to.x - from.x)),
                       roundf (from.y + share * (to.y - from.y)) };
      quo_scene_hit (quo_canvas_scene (graph), at.x, at.y, 6, &hit);
    }
  g_assert_cmpuint (hit, ==, link);
  hands_click_at (graph, BUTTON_SECONDARY, at.x, at.y);
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, link);
  fixture_choose (fixture, "Delete Link");
  await_run (fixture);
  g_assert_false (are_linked (fixture, a, b));
}

/* Drawing a deleted link again must bring back the original trace. */
static void
relink (Fixture *fixture)
{
  g_autofree char *before = quo_trace_digest (starter_trace (fixture)), *after = NULL;
  guint other = 1;

  while (!are_linked (fixture, 0, other))
    other++;
  delete_link (fixture, 0, other);
  g_free (starter_save (fixture));
  starter_check_digest (fixture);
  drag_handle (0, middle_of (box_of (other)));
  release (fixture);
  g_assert_true (are_linked (fixture, 0, other));
  after = quo_trace_digest (starter_trace (fixture));
  g_assert_cmpstr (after, ==, before);
  starter_check_edits (fixture, 2);
}

static void
attach (Fixture *fixture)
{
  guint client = config_of (fixture)->n_nodes, home = config_of (fixture)->clients[0].home;
  guint node = (home + 1) % client;
  gboolean asks_home = has_event (fixture, QUO_EVENT_SEND, client, home);

  hands_glide (graph, 1, 1);
  hands_drag (graph, point_on (client).x, point_on (client).y, point_on (node).x,
              point_on (node).y);
  g_assert_true (says ("Attach"));
  release (fixture);
  g_assert_cmpuint (config_of (fixture)->clients[0].home, ==, node);
  g_assert_true (!asks_home || has_event (fixture, QUO_EVENT_SEND, client, node));
  starter_check_edits (fixture, 1);
}

static void
rename_and_delete (Fixture *fixture, guint who)
{
  guint n = config_of (fixture)->n_nodes + config_of (fixture)->n_clients;
  guint n_actions = quo_scenario_n_actions (scenario_of (fixture));

  click_on (who, BUTTON_PRIMARY);
  hands_button_down (graph, BUTTON_PRIMARY);
  hands_button_up (graph, 2);
  fixture_answer (fixture, "zq");
  assert_name (fixture, who, "zq");
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, n_actions);
  g_free (starter_save (fixture));
  starter_check_digest (fixture);
  press (fixture, "Delete");
  g_assert_cmpuint (quo_trace_n_nodes (starter_trace (fixture))
                      + quo_trace_n_clients (starter_trace (fixture)),
                    ==, n - 1);

  g_autofree char *text = quo_scenario_to_json (scenario_of (fixture));

  g_assert_null (strstr (text, "\"zq\""));
  starter_check_edits (fixture, 2);
}

static void
edit_starter (Fixture *fixture, const char *name)
{
  graph = starter_view (fixture, "network");
  add_node (fixture);
  starter_check_edits (fixture, 1);
  if (quo_scenario_protocol (scenario_of (fixture))->declaration.uses_topology)
    relink (fixture);
  rename_and_delete (fixture, 0);
  if (config_of (fixture)->n_clients == 0)
    return;
  attach (fixture);
  rename_and_delete (fixture, config_of (fixture)->n_nodes);
}

static void
every_starter_can_be_edited (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 11, NULL, edit_starter);
}

static void
open_ring (Fixture *fixture, const char *protocol, guint n)
{
  g_autofree char *text = g_strdup_printf (
    "{ \"quorate\": 1, \"protocol\": \"%s\", \"until\": \"1s\", \"nodes\": { \"count\": %u },\n"
    "  \"network\": { \"topology\": \"ring\" } }\n",
    protocol, n);
  g_autofree char *name = g_strdup_printf ("%s-%u", protocol, n);

  starter_open_text (fixture, name, text);
  graph = starter_view (fixture, "network");
}

static void
nodes_keep_their_places_and_sizes (Fixture *fixture, gconstpointer data)
{
  for (guint n = 4; n <= 14; n += 5)
    {
      open_ring (fixture, "gossip", n);

      float width = box_of (3).width;

      hands_drag (graph, point_on (0).x, point_on (0).y, point_on (1).x - 20, point_on (1).y + 20);
      release (fixture);
      /* Discs may grow a little, because the closest pair no longer limits them. */
      g_assert_cmpfloat (box_of (3).width, >=, 0.95 * width);
      g_assert_cmpfloat (box_of (3).width, <=, 1.15 * width);
      starter_check_edits (fixture, 1);
      add_node (fixture);
      starter_check_edits (fixture, 1);
    }
}

/* N1 tells N2 and N3, and both tell N4. */
static void
five_gestures_draw_a_gossip_diamond (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "gossip");
  graph = starter_view (fixture, "network");
  choose (fixture, 4, "Delete Node");
  for (guint i = 0; i < 4; i++)
    {
      g_autofree char *name = g_strdup_printf ("N%c", "1243"[i]);

      click_on (i, BUTTON_PRIMARY);
      press (fixture, "F2");
      fixture_answer (fixture, name);
      await_run (fixture);
    }
  assert_name (fixture, 2, "N4");
  for (guint middle = 1; middle <= 3; middle += 2)
    g_assert_true (has_event (fixture, QUO_EVENT_SEND, 0, middle)
                   && has_event (fixture, QUO_EVENT_SEND, middle, 2));
  g_assert_false (has_event (fixture, QUO_EVENT_SEND, 0, 2));
  starter_check_edits (fixture, 5);
}

static void
open_gossip (Fixture *fixture, guint n, const char *topology)
{
  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'gossip', 'until': '30s', 'seed': 4, 'nodes': %u,"
    " 'options': {'interval': '1s', 'stop': 'never'}, 'network': {'latency': '900ms', 'topology': "
    "%s},"
    " 'script': [{'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'news', 'value': 'hello'}]}",
    n, topology);

  starter_open_text (fixture, "gossip", g_strdelimit (text, "'", '"'));
  graph = starter_view (fixture, "network");
  await_run (fixture);
}

static gboolean
find_arrange_button (QuoBox *ret_box)
{
  QuoScene *scene = quo_canvas_scene (graph);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_strcmp0 (quo_scene_get_text (scene, i), "Arrange by Spread") == 0)
      {
        *ret_box = quo_scene_get_bounds (scene, i);
        return TRUE;
      }
  return FALSE;
}

static void
arranging_is_one_step (Fixture *fixture, gconstpointer data)
{
  QuoBox button = { 0 };

  open_gossip (fixture, 50, "'complete'");

  QuoRun *run = quo_document_run (fixture->document);
  QuoBox before = box_of (7);

  g_assert_true (find_arrange_button (&button));
  hands_click_at (graph, BUTTON_PRIMARY, middle_of (button).x, middle_of (button).y);
  await_run (fixture);
  g_assert_false (find_arrange_button (&button));
  g_assert_true (quo_document_run (fixture->document) == run);
  g_assert_cmpfloat (box_of (7).width, >, before.width);
  quo_document_undo (fixture->document);
  await_run (fixture);
  g_assert_null (quo_document_undo_name (fixture->document));
  g_assert_true (find_arrange_button (&button));
  g_assert_cmpfloat (box_of (7).x, ==, before.x);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "nodes-keep-their-places-and-sizes", nodes_keep_their_places_and_sizes },
    { "five-gestures-draw-a-gossip-diamond", five_gestures_draw_a_gossip_diamond },
    { "arranging-is-one-step", arranging_is_one_step },
    { "every-starter-can-be-edited", every_starter_can_be_edited },
  };

  return run_claims (argc, argv, "/ui/canvas/graph/", claims, G_N_ELEMENTS (claims));
}
