/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The nodes of the network view keep their places, and fit beside another diagram. Lanes keep their
 * order. */

#include "apart.h"
#include "fixture.h"

#include "base/each.h"
#include "common/generated.h"
#include "diagram/shared/axis/lane-map.h"
#include "diagram/views/network/graph/boxes.h"

#include <string.h>

static const QuoPoint panes[] = { { 340, 500 }, { 720, 520 }, { 1060, 520 }, { 720, 350 } };

static guint n_options;

static QuoScene *
draw_pane (QuoDiagram *diagram, QuoPoint size, QuoTime time)
{
  return fixture_draw (diagram, &(QuoView){ .viewport.width = size.x,
                                            .viewport.height = size.y,
                                            .viewport.zoom = 1,
                                            .interaction.time = time,
                                            .content.has_buttons = TRUE,
                                            .content.lowest = QUO_LEVEL_CONTEXT });
}

static QuoBox
find_outline (QuoScene *scene, guint who)
{
  guint item = 0;

  g_assert_true (quo_scene_find_by_id (scene, quo_thing_id (QUO_THING_PARTICIPANT, who), &item));
  return quo_scene_get_bounds (scene, item);
}

static gboolean
has_cards (QuoScene *scene)
{
  guint item = 0;

  g_assert_true (quo_scene_find_by_id (scene, quo_thing_id (QUO_THING_PARTICIPANT, 0), &item));
  return quo_scene_get_primitive (scene, item) == QUO_PRIMITIVE_RECTANGLE;
}

/* Compares the start of @original with the end of @changed. */
static void
assert_same_centers (QuoDiagram *original, QuoScenario *changed)
{
  g_autoptr (QuoRun) run = scenario_run (changed);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  gboolean is_gossip = quo_trace_declaration (quo_run_trace (run))->epidemic != NULL;

  for (guint i = 0; i < G_N_ELEMENTS (panes); i++)
    {
      g_autoptr (QuoScene) before = draw_pane (original, panes[i], 0);
      g_autoptr (QuoScene) after = draw_pane (diagram, panes[i], quo_run_end (run));

      /* Gossip has cards only while it is about several keys. */
      if (is_gossip && has_cards (before) != has_cards (after))
        continue;
      for (guint node = 0; node < quo_scenario_n_nodes (changed); node++)
        {
          QuoPoint a = quo_box_center (find_outline (before, node));
          QuoPoint b = quo_box_center (find_outline (after, node));

          g_assert_cmpfloat_with_epsilon (a.x, b.x, 0.1);
          g_assert_cmpfloat_with_epsilon (a.y, b.y, 0.1);
        }
    }
}

static void
nodes_stay_in_place (guint seed, const char *text)
{
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoScenario *scenario = quo_run_scenario (run);
  QuoTrace *trace = quo_run_trace (run);
  char buffer[32];
  g_autofree char *script
    = g_strdup_printf ("[{\"at\": \"1ms\", \"do\": \"%s\", \"node\": \"%s\"}]",
                       seed % 2 == 0 ? "crash" : "isolate",
                       quo_trace_label (trace, seed % quo_trace_n_nodes (trace), buffer));
  g_autoptr (QuoScenario) faulty = quo_scenario_with_value_json (scenario, "/script", script, NULL);

  g_assert_nonnull (faulty);
  assert_same_centers (diagram, faulty);
  for (const QuoOptionSpec *option = quo_trace_declaration (trace)->options;
       option != NULL && option->id != NULL; option++)
    {
      if (option->values == NULL)
        continue;

      g_autofree char *path = g_strconcat ("/options/", option->id, NULL);
      const char *value = option->values[seed % g_strv_length ((char **) option->values)];
      g_autoptr (QuoScenario) changed = quo_scenario_with_value (scenario, path, value, NULL);

      if (changed == NULL)
        continue;
      assert_same_centers (diagram, changed);
      n_options++;
    }
}

static void
options_were_changed (void)
{
  g_assert_cmpuint (n_options, >, 10);
}

/* Its log has three writes. */
static QuoRun *
run_backups (guint n_nodes)
{
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'primary-backup', 'nodes': %u, 'clients': ['alice', 'bob'],"
    " 'until': '1s', 'script': ["
    " {'at': '200ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 6},"
    " {'at': '350ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': 7},"
    " {'at': '650ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': 8}]}",
    n_nodes);

  return fixture_run (json);
}

static char *
read_card (QuoScene *scene, guint node)
{
  GString *texts = g_string_new (NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_PARTICIPANT, node))
      g_string_append_printf (texts, "%s|", quo_scene_get_text (scene, i));
  return g_string_free (texts, FALSE);
}

static void
cards_fit_a_companion (void)
{
  for (guint n = 1; n <= 9; n++)
    {
      g_autoptr (QuoRun) run = run_backups (n);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autoptr (QuoScene) scene = draw_pane (diagram, panes[0], quo_run_end (run));

      fixture_count_texts_apart (scene, 1, 3);
      for (guint who = 0; who < n + 2; who++)
        {
          g_autofree char *texts = read_card (scene, who);
          QuoBox box = find_outline (scene, who);

          g_test_message ("%u nodes: %s", n, texts);
          g_assert_true (who >= n || strstr (texts, "|3|x = 8|epoch 1|") != NULL);
          g_assert_cmpfloat (MIN (box.x, box.y), >=, 0);
          g_assert_cmpfloat (box.x + box.width, <=, panes[0].x);
          g_assert_cmpfloat (box.y + box.height, <=, panes[0].y);
          for (guint other = 0; other < who; other++)
            g_assert_false (quo_boxes_overlap (&box, (QuoBox[]){ find_outline (scene, other) }));
        }
    }
}

/* The third node has been added after a drag in a wide pane. */
static void
pinned_cards_keep_their_logs (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'primary-backup', 'until': '1s', 'pinned': true,"
    " 'clients': ['ann'],"
    " 'script': [{'at': '1ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 7}],"
    " 'nodes': [{'id': 'A', 'at': [0.2, 0.2]}, {'id': 'B', 'at': [0.8, 0.5]}, 'C']}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  for (guint i = 0; i < 3 * G_N_ELEMENTS (panes); i++)
    {
      g_autoptr (QuoScene) scene = draw_pane (diagram, panes[i / 3], quo_run_end (run));
      g_autofree char *texts = read_card (scene, i % 3);

      g_assert_nonnull (strstr (texts, "log|1|x = 7|epoch 1"));
    }
}

/* Returns the participants that have a lane in the window, in their order. */
static GArray *
list_lanes (const char *id, QuoRun *run)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (id, run);
  QuoView view = { .viewport = { 1060, 520, .zoom = 1 },
                   .content.has_buttons = TRUE,
                   .content.lowest = QUO_LEVEL_CONTEXT };
  g_autoptr (QuoLaneMap) map = quo_diagram_map_lanes (diagram, &view);

  return g_array_ref (map->lanes);
}

/* A figure has no lane for some participants, so only those in both lists count. */
static char *
list_common (GArray *lanes, GArray *others)
{
  GString *text = g_string_new (NULL);

  quo_each (const guint, lane, lanes)
    quo_each (const guint, other, others)
      if (*lane == *other)
        g_string_append_printf (text, "%u ", *lane);
  return g_string_free (text, FALSE);
}

/* The fault precedes those of the script. Its node is one of at least two. */
static QuoScenario *
add_fault (QuoScenario *scenario, guint seed)
{
  static const char *const forms[][2] = { { "'isolate', 'node': ", "" },
                                          { "'partition', 'groups': [[", "]]" },
                                          { "'crash', 'node': ", "" } };
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  const char *const *form = forms[g_rand_int_range (rand, 0, G_N_ELEMENTS (forms))];
  g_autofree char *node
    = quo_scenario_participant (scenario,
                                (guint) g_rand_int_range (rand, 0,
                                                          (int) quo_scenario_n_nodes (scenario)));
  g_autofree char *text
    = g_strdup_printf ("{'at': '0s', 'lasts': '50ms', 'do': %s'%s'%s}", form[0], node, form[1]);
  g_autoptr (GError) error = NULL;
  g_autoptr (JsonNode) action = json_from_string (text, &error);

  g_assert_no_error (error);
  g_test_message ("%s", text);

  QuoScenario *edited = quo_scenario_with_action (scenario, json_node_get_object (action), &error);

  g_assert_no_error (error);
  return edited;
}

static void
lanes_keep_their_order (guint seed, const char *text)
{
  static const char *const views[] = { "sequence", "space-time", "figure" };
  g_autoptr (QuoScenario) scenario = scenario_parse (text);

  if (quo_scenario_n_nodes (scenario) < 2)
    return;

  g_autoptr (QuoScenario) edited = add_fault (scenario, seed);
  g_autoptr (QuoRun) before = scenario_run (scenario), after = scenario_run (edited);

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (GArray) old = list_lanes (views[i], before), now = list_lanes (views[i], after);
      g_autofree char *was = list_common (old, now), *is = list_common (now, old);

      g_assert_cmpstr (is, ==, was);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/arrangement/cards-fit-a-companion", cards_fit_a_companion);
  g_test_add_func ("/arrangement/pinned-cards-keep-their-logs", pinned_cards_keep_their_logs);
  generated_add_saved ("/arrangement/gossip-loses-its-cards", "931008", nodes_stay_in_place);
  generated_add_cases ("/arrangement/nodes-stay-in-place", 21, 63, nodes_stay_in_place);
  generated_add_cases ("/arrangement/lanes-keep-their-order", 42, 84, lanes_keep_their_order);
  g_test_add_func ("/arrangement/total/options-were-changed", options_were_changed);
  return g_test_run ();
}
