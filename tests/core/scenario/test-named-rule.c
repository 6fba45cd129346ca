/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Saving and editing the “rule” of a narration step and of its answer. */

#include "common/scenario-fixture.h"
#include "json/members.h"

static QuoScenario *
parse_with (const char *rule)
{
  g_autofree char *json
    = g_strdup_printf ("{ 'quorate': 1, 'protocol': 'raft', 'until': '1s',"
                       "  'nodes': ['A', 'B', 'vote'],"
                       "  'story': [{ 'at': '1s', 'text': 'A step.', 'rule': %s,"
                       "    'ask': { 'choices': ['Yes', 'No'], 'answer': 'No', 'until': '1s',"
                       "             'because': 'No.', 'rule': %s } }] }",
                       rule, rule);

  return scenario_parse (g_strdelimit (json, "'", '"'));
}

/* Takes @edited, saves it and reads it again. A rule without @id has been removed. */
static void
assert_rule (QuoScenario *edited, const char *id, const char *node)
{
  g_assert_nonnull (edited);

  g_autoptr (QuoScenario) scenario = edited;
  g_autofree char *saved = quo_scenario_to_json (scenario);
  g_autoptr (QuoScenario) again = scenario_parse (saved);
  const QuoJson *step = quo_json_nth (quo_json_get (quo_scenario_json (again), "story"), 0);
  const QuoJson *owners[] = { step, quo_json_get (step, "ask") };

  for (guint i = 0; i < G_N_ELEMENTS (owners); i++)
    {
      const QuoJson *rule = quo_json_get (owners[i], "rule");

      g_assert_nonnull (owners[i]);
      g_assert_true ((rule != NULL) == (id != NULL));
      g_assert_cmpstr (node != NULL ? quo_json_get_text (rule, "id")
                                    : quo_json_get_text (owners[i], "rule"),
                       ==, id);
      g_assert_cmpstr (quo_json_get_text (rule, "node"), ==, node);
    }
}

/* The third node has the same name as the rule. */
static void
rule_follows_its_node (void)
{
  g_autoptr (QuoScenario) scenario = parse_with ("{ 'id': 'vote', 'node': 'B' }");
  g_autoptr (QuoScenario) brief = parse_with ("'vote'");

  assert_rule (quo_scenario_with_name (scenario, 1, "Bern", NULL), "vote", "Bern");
  assert_rule (quo_scenario_with_name (scenario, 2, "C", NULL), "vote", "B");
  assert_rule (quo_scenario_with_name (brief, 2, "C", NULL), "vote", NULL);
  assert_rule (quo_scenario_without_participant (scenario, 0, NULL), "vote", "B");
  assert_rule (quo_scenario_without_participant (scenario, 1, NULL), NULL, NULL);
}

static void
other_edits_keep_a_valid_rule (void)
{
  g_autoptr (QuoScenario) scenario = parse_with ("{ 'id': 'vote', 'node': 'B' }");

  assert_rule (quo_scenario_with_seed (scenario, 7), "vote", "B");
  assert_rule (quo_scenario_with_value (scenario, "until", "2s", NULL), "vote", "B");
}

static void
outdated_rule_gives_way_to_an_edit (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = parse_with ("{ 'id': 'vote', 'node': 'B' }");
  g_autoptr (QuoScenario) brief = parse_with ("'vote'");

  assert_rule (quo_scenario_with_value (scenario, "protocol", "gossip", NULL), NULL, NULL);
  assert_rule (quo_scenario_with_value (brief, "protocol", "swim", NULL), NULL, NULL);
  assert_rule (quo_scenario_with_value_json (scenario, "nodes", "[\"A\", \"C\"]", NULL), NULL,
               NULL);
  g_assert_null (quo_scenario_with_value_json (scenario, "/story/0/rule", "\"guess\"", &error));
  g_assert_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/named-rule/follows-its-node", rule_follows_its_node);
  g_test_add_func ("/core/scenario/named-rule/other-edits-keep-it", other_edits_keep_a_valid_rule);
  g_test_add_func ("/core/scenario/named-rule/gives-way", outdated_rule_gives_way_to_an_edit);
  return g_test_run ();
}
