/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "promises.h"

/* Long enough for replicas to agree, and shorter than the wait of the ending. */
#define QUIET QUO_SECOND

static JsonNode *
read_surroundings (void)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "promises",
                                                 "surroundings.json", NULL);
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_autoptr (GError) error = NULL;

  json_parser_load_from_file (parser, path, &error);
  g_assert_no_error (error);

  return json_parser_steal_root (parser);
}

/* Members of @from take the place of those of @to; a workload is joined. */
static void
join (JsonObject *to,
      JsonObject *from)
{
  JsonObjectIter iter;
  const char *name;
  JsonNode *node;

  json_object_iter_init (&iter, from);
  while (json_object_iter_next (&iter, &name, &node))
    if (g_str_equal (name, "workload") && json_object_has_member (to, name))
      join (json_object_get_object_member (to, name), json_node_get_object (node));
    else
      json_object_set_member (to, name, json_node_copy (node));
}

/**
 * promises_scenario:
 * @row: "scenario" has members of the scenario, "client" those of each client
 * @fault: (nullable): a deliberate fault that is switched on
 *
 * Returns: (transfer full): the row in the common surroundings
 */
QuoScenario *
promises_scenario (const ProtocolRow *row,
                   const char        *fault)
{
  g_autoptr (JsonNode) root = read_surroundings ();
  JsonObject *scenario = json_node_get_object (root);
  JsonArray *clients = json_object_get_array_member (scenario, "clients");
  g_autofree char *text = NULL;
  g_autoptr (GError) error = NULL;
  QuoScenario *made;

  for (guint i = 0; i < json_array_get_length (clients); i++)
    if (json_object_has_member (row->members, "client"))
      join (json_array_get_object_element (clients, i),
            json_object_get_object_member (row->members, "client"));
  json_object_set_string_member (scenario, "protocol", row->protocol);
  if (json_object_has_member (row->members, "scenario"))
    join (scenario, json_object_get_object_member (row->members, "scenario"));
  if (fault != NULL)
    json_object_set_string_member (scenario, "fault", fault);

  text = json_to_string (root, FALSE);
  made = quo_scenario_new_from_data ("row", text, strlen (text), &error);
  g_assert_no_error (error);

  return made;
}

/**
 * promises_options:
 * @row: of a table; "staleness" bounds how old a value may be
 * @ret_options: (out caller-allocates): how its histories are judged
 */
void
promises_options (JsonObject      *row,
                  QuoCheckOptions *ret_options)
{
  g_autoptr (GError) error = NULL;

  quo_check_options_init (ret_options);
  ret_options->quiet = QUIET;
  if (json_object_has_member (row, "staleness"))
    quo_time_parse (json_object_get_string_member (row, "staleness"),
                    &ret_options->staleness, &error);
  g_assert_no_error (error);
}

/**
 * promises_judge:
 * @scenario: of promises_scenario()
 * @seed: in place of its own
 * @model: a consistency model
 * @options: of promises_options()
 *
 * Returns: (transfer full): whether the clients of that run saw what @model promises
 */
QuoVerdict *
promises_judge (QuoScenario           *scenario,
                guint64                seed,
                QuoModel               model,
                const QuoCheckOptions *options)
{
  g_autoptr (QuoScenario) seeded = quo_scenario_with_seed (scenario, seed);
  g_autoptr (QuoRun) run = quo_run_new (seeded, QUO_TIME_NEVER, NULL, NULL, NULL);

  g_assert_false (quo_run_is_cut_short (run));

  return quo_run_check (run, model, NULL, -1, options);
}

QuoModel
promises_model (const char *id)
{
  int model = quo_model_find (id);

  if (model < 0)
    g_error ("there is no model “%s”", id);

  return (QuoModel) model;
}
