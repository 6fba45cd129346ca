/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Tests the protocol NAME by the table tables/NAME.json.
 *
 * A row is a part of a scenario with a "claim" as its name. It is laid over the table's
 * "base", and it passes if its expectations are met and no other invariant is violated.
 * Rows under "rules" run once, and rows under "schedules" with many seeds. There,
 * "breaks" says which invariants each deliberate fault must violate with some seed.
 * Other programs read the table's other keys, which tests/README.md describes.
 */

#include "common/empty-scenario.h"
#include "common/protocol-table.h"
#include "common/schedules.h"

#include "run/run.h"

#include <json-glib/json-glib.h>
#include <string.h>

#define N_SCHEDULES 150

static const QuoProtocol *protocol;
static JsonObject *base;
static GPtrArray *scenarios;
static GPtrArray *faults;

static void
lay_over (JsonObject *to,
          JsonObject *from)
{
  JsonObjectIter iter;
  const char *name;
  JsonNode *node;

  json_object_iter_init (&iter, from);
  while (json_object_iter_next (&iter, &name, &node))
    if (g_str_equal (name, "options"))
      lay_over (json_object_get_object_member (to, name), json_node_get_object (node));
    else if (!g_str_equal (name, "claim") && !g_str_equal (name, "breaks"))
      json_object_set_member (to, name, json_node_copy (node));
}

/* The scenario lives until the tests have run. */
static QuoScenario *
scenario_of (JsonObject *row)
{
  g_autoptr (JsonNode) root = json_from_string ("{ \"options\": {} }", NULL);
  JsonObject *whole = json_node_get_object (root);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;
  QuoScenario *scenario;

  json_object_set_int_member (whole, "quorate", 1);
  json_object_set_string_member (whole, "protocol", protocol->declaration.id);
  lay_over (whole, base);
  lay_over (whole, row);
  text = json_to_string (root, FALSE);
  scenario = quo_scenario_new_from_data (json_object_get_string_member (row, "claim"),
                                         text, strlen (text), &error);
  g_assert_no_error (error);
  g_ptr_array_add (scenarios, scenario);

  return scenario;
}

static char *
judge (guint64        seed,
       double        *tallies,
       gconstpointer  data)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_with_seed ((QuoScenario *) data, seed);
  g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);

  g_assert_false (quo_run_is_cut_short (run));
  g_assert_cmpuint (quo_run_n_outcomes (run), >, 0);

  return quo_run_finding (run, NULL);
}

static void
test_rule (gconstpointer scenario)
{
  g_autofree char *failure = judge (1, NULL, scenario);

  if (failure != NULL)
    g_test_fail_printf ("%s", failure);
}

static void
test_schedules (gconstpointer scenario)
{
  double tallies[SCHEDULES_N_TALLIES];

  schedules_check (N_SCHEDULES, judge, scenario, tallies);
}

static QuoSim *
simulate (QuoSimConfig *config)
{
  QuoSim *sim = quo_sim_new (config);

  quo_sim_run (sim, config->until, G_MAXUINT64, NULL);
  quo_sim_finish (sim);

  return sim;
}

static QuoSim *
play (guint64        seed,
      const char    *fault,
      gconstpointer  scenario)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config ((QuoScenario *) scenario);
  int index = quo_declaration_find_fault (config->declaration, fault);

  g_assert_cmpint (index, >=, 0);
  config->seed = seed;
  config->faults = G_GUINT64_CONSTANT (1) << index;

  return simulate (config);
}

static void
repeat_anywhere (QuoSimConfig  *config,
                 QuoActionKind  kind,
                 guint          what)
{
  QuoAction *action = quo_sim_config_add_action (config, kind, 0);

  action->what = what;
  action->draw_key = config->actions->len;
  action->node.kind = QUO_SELECT_RANDOM;
  action->every = (61 + 14 * what) * QUO_MILLISECOND;
  action->repeat_until = config->until;
}

/* People can do what no paper allows. That may break an invariant, but it must not
 * reach an assertion or make the run endless. */
static char *
abuse (guint64        seed,
       double        *tallies,
       gconstpointer  data)
{
  const QuoDeclaration *d = &protocol->declaration;
  g_autoptr (QuoScenario) empty = scenario_new_empty (protocol, 1 + seed % 5);
  g_autoptr (QuoScenario) scenario = quo_scenario_with_clients (empty);
  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);
  g_autoptr (QuoSim) sim = NULL;

  config->seed = seed;
  config->faults = seed / 5;
  config->until = 4 * QUO_SECOND;
  config->network.base.duplicate = 0.1;
  config->disk.sync = quo_distribution_new_uniform (0, 20 * QUO_MILLISECOND);
  for (QuoChaosKind kind = 0; kind <= QUO_CHAOS_LOSE_DISK; kind++)
    schedules_add_chaos (config, kind, 1, config->until, 200 * QUO_MILLISECOND, 0.3);
  for (guint i = 0; i < quo_declaration_n_timers (d); i++)
    repeat_anywhere (config, QUO_ACTION_FIRE, i);
  for (guint i = 0; d->commands != NULL && d->commands[i].id != NULL; i++)
    repeat_anywhere (config, QUO_ACTION_COMMAND, i);
  sim = simulate (config);

  return quo_sim_now (sim) < config->until / 2 ? g_strdup ("the run stops early") : NULL;
}

static void
test_abuse (void)
{
  double tallies[SCHEDULES_N_TALLIES];

  schedules_check (N_SCHEDULES, abuse, NULL, tallies);
}

/* The path is valid until the next call. */
static const char *
path_of (const char *group,
         const char *claim)
{
  static char path[256];

  g_snprintf (path, sizeof path, "/core/protocol/%s/%s/%s", protocol->declaration.id,
              group, claim);

  return path;
}

static void
add_fault (JsonObject *breaks,
           const char *id,
           JsonNode   *node,
           gpointer    scenario)
{
  JsonArray *invariants = json_node_get_array (node);
  guint n = json_array_get_length (invariants);
  ScheduleFault *rows = g_new (ScheduleFault, n);

  for (guint i = 0; i < n; i++)
    rows[i] = (ScheduleFault) {
      id, json_array_get_string_element (invariants, i), 0, scenario
    };
  g_ptr_array_add (faults, rows);
  schedules_add_faults (path_of ("faults", ""), play, rows, n);
}

static void
add_rows (const char    *group,
          GTestDataFunc  test)
{
  g_autoptr (GArray) rows = protocol_table_rows (protocol->declaration.id, group);

  for (guint i = 0; i < rows->len; i++)
    {
      JsonObject *row = g_array_index (rows, ProtocolRow, i).members;
      QuoScenario *scenario = scenario_of (row);

      g_test_add_data_func (path_of (group, json_object_get_string_member (row, "claim")),
                            scenario, test);
      if (json_object_has_member (row, "breaks"))
        json_object_foreach_member (json_object_get_object_member (row, "breaks"),
                                    add_fault, scenario);
    }
}

/* No test would read a misspelled key. Only a protocol with tests in C may omit "base",
 * "rules" and "schedules", and then it omits all three. */
static void
test_keys (void)
{
  static const char * const own[] = { "base", "rules", "schedules", NULL };
  static const char * const others[] = {
    "busy-options", "exercised-at-start", "initial-divergent", "initial-options",
    "initial-senseless", "initial-uniform", "monitor-contents", "monitor-losses",
    "no-load-options", "noticed-faults", "promises", "remedies", "searches",
    "starter-view", "unnoticed-faults", NULL
  };
  const char *id = protocol->declaration.id;
  JsonObject *table = protocol_table (id);
  g_autoptr (GList) keys = json_object_get_members (table);
  g_autofree char *folder = g_test_build_filename (G_TEST_DIST, "core", "protocol", id, NULL);
  gboolean needs_own = !g_file_test (folder, G_FILE_TEST_IS_DIR);

  for (GList *key = keys; key != NULL; key = key->next)
    if (g_strv_contains (own, key->data))
      needs_own = TRUE;
    else if (!g_strv_contains (others, key->data))
      protocol_table_fail (id, key->data, "is unknown");
  for (guint i = 0; needs_own && own[i] != NULL; i++)
    if (!json_object_has_member (table, own[i]))
      protocol_table_fail (id, own[i], "is missing");
}

int
main (int    argc,
      char **argv)
{
  int status;

  schedules_init (&argc, &argv, N_SCHEDULES);
  g_test_set_nonfatal_assertions ();
  if (argc != 2 || (protocol = quo_protocol_find (argv[1])) == NULL)
    g_error ("the argument must be the name of a protocol");

  g_test_add_func (path_of ("table", "has-the-right-keys"), test_keys);
  if (!json_object_has_member (protocol_table (argv[1]), "base"))
    return g_test_run ();

  base = json_object_get_object_member (protocol_table (argv[1]), "base");
  scenarios = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scenario_unref);
  faults = g_ptr_array_new_with_free_func (g_free);
  add_rows ("rules", test_rule);
  add_rows ("schedules", test_schedules);
  schedules_add_all_faults (path_of ("faults", "none-is-left-out"), argv[1]);
  g_test_add_func (path_of ("schedules", "abuse-reaches-no-assertion"), test_abuse);

  status = g_test_run ();
  g_ptr_array_unref (scenarios);
  g_ptr_array_unref (faults);

  return status;
}
