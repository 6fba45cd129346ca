/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Random edits of generated scenarios, against an adjacency matrix. */

#include "common/generated.h"
#include "common/scenario-fixture.h"
#include "scenario/graph.h"
#include "scenario/warnings.h"

#define N_EDITS   14
#define NODES_MAX 32

typedef struct
{
  guint n;
  gboolean is_mesh;
  guint8 links[NODES_MAX][NODES_MAX];
  guint regions[NODES_MAX];
} Graph;

static const char *const topologies[] = {
  "ring",
  "star",
  "{\"grid\": {\"wrap\": true}}",
  "{\"tree\": {}, \"regions\": {\"east\": {\"west\": \"9ms\"}, \"west\": {}}}",
  "{\"erdos-renyi\": {\"p\": 0.4}}",
  "{\"links\": []}",
  "complete",
  "{\"regions\": {\"east\": {\"west\": \"9ms\"}, \"west\": {}}}",
};

static Graph
read_graph (QuoScenario *scenario)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);
  const guint *start = config->network.neighbour_start;
  Graph graph = { config->n_nodes, start == NULL };

  for (guint a = 0; a < graph.n; a++)
    {
      for (guint b = 0; start == NULL && b < graph.n; b++)
        graph.links[a][b] = a != b;
      for (guint i = 0; start != NULL && i < start[a + 1] - start[a]; i++)
        graph.links[a][config->network.neighbours[start[a] + i]] = TRUE;
      graph.regions[a] = config->network.n_regions > 0 ? config->network.region_of[a] : 0;
    }
  return graph;
}

/* The node @removed of @expected, if there is one, is skipped. */
static void
assert_graph (QuoScenario *scenario, const Graph *expected, guint removed)
{
  Graph graph = read_graph (scenario);

  g_assert_cmpuint (graph.n, ==, expected->n - (removed < expected->n));
  for (guint a = 0; a < graph.n; a++)
    {
      g_assert_cmpuint (graph.regions[a], ==, expected->regions[a + (a >= removed)]);
      for (guint b = 0; b < graph.n; b++)
        g_assert_cmpuint (graph.links[a][b], ==,
                          expected->links[a + (a >= removed)][b + (b >= removed)]);
    }
}

static QuoScenario *
edit_link (QuoScenario *scenario, guint a, guint b, gboolean is_linked)
{
  Graph graph = read_graph (scenario);
  g_autoptr (GError) error = NULL;
  QuoScenario *next = quo_scenario_with_link (scenario, a, b, is_linked, &error);

  g_assert_cmpint (error == NULL, ==,
                   a != b && graph.links[a][b] != is_linked
                     && quo_scenario_protocol (scenario)->declaration.uses_topology);
  graph.links[a][b] = graph.links[b][a] = (guint8) is_linked;
  if (error == NULL)
    assert_graph (next, &graph, G_MAXUINT);
  return next;
}

static QuoScenario *
add_node (QuoScenario *scenario, guint neighbour)
{
  Graph graph = read_graph (scenario);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) fixed = quo_scenario_with_fixed_graph (scenario, &error);
  QuoScenario *next = quo_scenario_with_node (fixed, neighbour, &error);

  g_assert_no_error (error);
  for (guint i = 0; i < graph.n; i++)
    graph.links[i][graph.n] = graph.links[graph.n][i] = graph.is_mesh || i == neighbour;
  graph.regions[graph.n++] = graph.regions[neighbour];
  assert_graph (next, &graph, G_MAXUINT);
  return next;
}

static guint
count_participants (QuoScenario *scenario)
{
  return quo_scenario_n_nodes (scenario) + quo_scenario_n_clients (scenario);
}

static QuoScenario *
remove_participant (QuoScenario *scenario, guint who)
{
  Graph graph = read_graph (scenario);
  g_autoptr (GError) error = NULL;
  g_autofree char *name = quo_scenario_participant (scenario, who);
  g_autoptr (QuoScenario) fixed = quo_scenario_with_fixed_graph (scenario, &error);
  QuoScenario *next = quo_scenario_without_participant (fixed, who, &error);

  if (graph.n == 1 && who == 0)
    {
      g_assert_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE);
      return next;
    }
  g_assert_no_error (error);
  assert_graph (next, &graph, who);
  g_assert_cmpint (quo_scenario_find (next, name), <, 0);
  return next;
}

/* The new name contains another participant's, which later edits must tell apart. */
static QuoScenario *
rename_participant (QuoScenario *scenario, guint who, guint other, guint serial)
{
  Graph graph = read_graph (scenario);
  g_autoptr (GError) error = NULL;
  g_autofree char *stem = quo_scenario_participant (scenario, other);
  g_autofree char *name = g_strdup_printf ("%s%c%u", stem, serial % 2 ? ' ' : '.', 70 + serial);
  QuoScenario *next = quo_scenario_with_name (scenario, who, name, &error);

  if (next == NULL && strchr (name, ' ') != NULL && strstr (error->message, "list of members"))
    return NULL;
  g_assert_no_error (error);
  assert_graph (next, &graph, G_MAXUINT);
  g_assert_cmpuint (quo_scenario_n_actions (next), ==, quo_scenario_n_actions (scenario));
  for (guint i = 0; i < count_participants (scenario); i++)
    {
      g_autofree char *old = quo_scenario_participant (scenario, i);

      g_assert_cmpint (quo_scenario_find (next, i == who ? name : old), ==, i);
    }
  return next;
}

static QuoScenario *
attach (QuoScenario *scenario, guint who, guint node)
{
  guint n = quo_scenario_n_nodes (scenario);
  QuoScenario *next = who < n ? quo_scenario_with_client (scenario, node, NULL)
                              : quo_scenario_with_home (scenario, who, node, NULL);
  g_autoptr (QuoSimConfig) config = quo_scenario_config (next != NULL ? next : scenario);
  guint nth = who < n ? quo_scenario_n_values (scenario, "/clients") : who - n;

  g_assert_cmpuint (config->n_clients, ==, quo_scenario_n_clients (scenario) + (who < n));
  g_assert_cmpuint (config->clients[nth].home, ==, node);
  return next;
}

static QuoScenario *
with_topology (const char *text, guint nth)
{
  g_autoptr (QuoScenario) plain = scenario_parse (text);

  return quo_scenario_with_value (plain, "/network/topology", topologies[nth], NULL);
}

static void
edits_change_only_their_subject (guint seed, const char *text)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (QuoScenario) scenario = with_topology (text, seed % G_N_ELEMENTS (topologies));

  for (guint i = 0; i < N_EDITS; i++)
    {
      guint n = quo_scenario_n_nodes (scenario), kind = g_rand_int (rand) % 6;
      guint a = g_rand_int (rand) % n, b = g_rand_int (rand) % n;
      guint who = g_rand_int (rand) % count_participants (scenario);
      g_autoptr (QuoScenario) next = kind < 2    ? edit_link (scenario, a, b, kind == 0)
                                     : kind == 2 ? add_node (scenario, a)
                                     : kind == 3 ? remove_participant (scenario, who)
                                     : kind == 4 ? rename_participant (scenario, who, a, i)
                                                 : attach (scenario, who, a);

      if (next == NULL)
        continue;

      g_autofree char *saved = quo_scenario_to_json (next);

      quo_scenario_unref (scenario);
      scenario = scenario_parse (saved);
      g_assert_true (quo_scenario_equal (scenario, next));
    }
}

static gboolean
have_same_run (QuoScenario *one, QuoScenario *other)
{
  g_autoptr (QuoRun) first = scenario_run (one), second = scenario_run (other);
  g_autofree char *a = quo_trace_digest (quo_run_trace (first));
  g_autofree char *b = quo_trace_digest (quo_run_trace (second));

  return g_str_equal (a, b);
}

/* A warning that the topology has no effect must be true. */
static void
listing_links_keeps_the_run (guint seed, const char *text)
{
  g_autoptr (QuoScenario) ring = with_topology (text, 0), mesh = with_topology (text, 6);
  g_autoptr (QuoScenario) listed = quo_scenario_with_listed_links (ring, NULL);
  g_autoptr (QuoScenario) all = quo_scenario_with_listed_links (mesh, NULL);
  g_autoptr (GPtrArray) warnings = quo_scenario_warnings (listed);

  g_assert_true (have_same_run (ring, listed));
  g_assert_true (have_same_run (mesh, all));
  for (guint i = 0; i < warnings->len; i++)
    if (g_str_has_prefix (((QuoWarning *) warnings->pdata[i])->pointer, "/network/topology"))
      g_assert_true (have_same_run (listed, mesh));
}

static void
assert_value (QuoScenario *scenario, const char *path, const char *expected)
{
  g_autofree char *text = quo_scenario_value_text (scenario, path);

  g_assert_cmpstr (text, ==, expected);
}

static void
references_follow (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (
    "{\"quorate\": 1, \"protocol\": \"gossip\", \"nodes\": [\"A\", \"B\", \"C\"],"
    " \"network\": {\"latency\": \"7ms\", \"topology\": {\"links\": [[\"A\", \"B\"]]},"
    "  \"links\": [{\"from\": \"B\", \"to\": \"C\", \"loss\": 0.5}]},"
    " \"script\": [{\"do\": \"read\", \"node\": \"A\"}, {\"do\": \"read\", \"node\": \"B\"}],"
    " \"story\": [{\"at\": \"1s\", \"text\": \"Look\", \"look-at\": [\"B\", \"C\"]}],"
    " \"expect\": [{\"count\": {\"event\": \"sent\", \"from\": \"B\"}, \"at-least\": 0}]}");
  g_autoptr (QuoScenario) fewer = quo_scenario_without_participant (scenario, 1, NULL);
  g_autoptr (QuoScenario) moved = quo_scenario_with_home (scenario, 3, 2, NULL);
  g_autoptr (QuoScenario) named = quo_scenario_with_name (scenario, 3, "Ann", NULL);

  assert_value (fewer, "/network/latency", "7ms");
  assert_value (fewer, "/network/topology/links", "[]");
  assert_value (fewer, "/network/links/0", NULL);
  assert_value (fewer, "/script/1", NULL);
  assert_value (fewer, "/story/0/look-at/0", "C");
  assert_value (fewer, "/expect", NULL);
  assert_value (moved, "/script/0/node", "C");
  assert_value (moved, "/script/1/node", "B");
  assert_value (named, "/script/1/client", "Ann");
}

static void
a_huge_topology_is_not_listed (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = scenario_parse ("{\"quorate\": 1, \"protocol\": \"gossip\", \"nodes\": {\"count\": 100000}}");

  g_assert_null (quo_scenario_with_link (scenario, 0, 1, FALSE, &error));
  g_assert_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_LIMIT);
}

/* Checks that the links are those of the ring @names, in which each letter is a node. */
static void
assert_ring (QuoScenario *scenario, const char *names)
{
  Graph graph = read_graph (scenario);
  guint n = (guint) strlen (names);

  g_assert_cmpuint (graph.n, ==, n);
  for (guint i = 0; i < n; i++)
    for (guint k = 0; k < i; k++)
      g_assert_cmpint (graph.links[quo_scenario_find (scenario, (char[]){ names[i], 0 })]
                                  [quo_scenario_find (scenario, (char[]){ names[k], 0 })],
                       ==, i - k == 1 || i - k == n - 1);
}

static QuoScenario *
remove_from_ring (QuoScenario *ring, guint node)
{
  g_autoptr (QuoScenario) bypassed = quo_scenario_with_ring_bypass (ring, node, NULL);

  return quo_scenario_without_participant (bypassed, node, NULL);
}

static void
a_ring_stays_closed (void)
{
  g_autoptr (QuoScenario) ruled = scenario_parse (
    "{\"quorate\": 1, \"protocol\": \"gossip\", \"nodes\": [\"A\", \"B\", \"C\", \"D\"],"
    " \"network\": {\"topology\": \"ring\"}}");
  g_autoptr (QuoScenario) listed = quo_scenario_with_listed_links (ruled, NULL);
  g_autoptr (QuoScenario) chorded = quo_scenario_with_link (ruled, 0, 2, TRUE, NULL);

  g_assert_false (quo_scenario_is_ring (chorded));
  for (guint i = 0; i < 2; i++)
    {
      QuoScenario *ring = i == 0 ? ruled : listed;
      g_autoptr (QuoScenario) appended = quo_scenario_with_ring_node (ring, 3, NULL);
      g_autoptr (QuoScenario) inserted = quo_scenario_with_ring_node (ring, 0, NULL);
      g_autoptr (QuoScenario) again = quo_scenario_with_ring_node (inserted, 4, NULL);
      g_autoptr (QuoScenario) three = remove_from_ring (ring, 1);
      g_autoptr (QuoScenario) two = remove_from_ring (three, 0);

      assert_ring (appended, "ABCDE");
      assert_ring (inserted, "AEBCD");
      assert_ring (again, "AEFBCD");
      assert_ring (three, "ACD");
      assert_ring (two, "CD");
      g_assert_cmpuint (quo_scenario_n_values (appended, "/network/topology/links"), ==,
                        i == 0 ? 0 : 5);
    }
}

static void
a_new_node_is_on_the_side_of_its_neighbour (void)
{
  g_autoptr (QuoScenario) three = scenario_parse (
    "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\", \"C\"], \"script\": ["
    " {\"at\": \"1s\", \"do\": \"partition\", \"groups\": [[\"A\", \"B\"], [\"C\"]]},"
    " {\"at\": \"2s\", \"do\": \"partition\", \"groups\": [[\"A\"]]}], \"until\": \"3s\"}");

  for (guint neighbour = 0; neighbour < 3; neighbour++)
    {
      g_autoptr (QuoScenario) four = quo_scenario_with_node (three, neighbour, NULL);
      g_autoptr (QuoRun) run = scenario_run (four);
      g_autoptr (QuoReplay) replay = quo_run_new_replay (run);

      for (QuoTime time = QUO_SECOND; time < 3 * QUO_SECOND; time += QUO_SECOND)
        {
          quo_replay_seek_time (replay, time + 1);
          g_assert_true (quo_replay_is_cut (replay, 0, 2));
          g_assert_false (quo_replay_is_cut (replay, neighbour, 3));
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/graph/references-follow", references_follow);
  g_test_add_func ("/core/scenario/graph/a-huge-topology-is-not-listed",
                   a_huge_topology_is_not_listed);
  g_test_add_func ("/core/scenario/graph/a-ring-stays-closed", a_ring_stays_closed);
  g_test_add_func ("/core/scenario/graph/a-new-node-is-on-the-side-of-its-neighbour",
                   a_new_node_is_on_the_side_of_its_neighbour);
  generated_add_cases ("/core/scenario/graph/edits-change-only-their-subject", 63, 420,
                       edits_change_only_their_subject);
  generated_add_cases ("/core/scenario/graph/listing-links-keeps-the-run", 21, 126,
                       listing_links_keeps_the_run);
  return g_test_run ();
}
