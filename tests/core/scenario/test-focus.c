/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reading, saving and editing the “focus” of a narration step. */

#include "common/scenario-fixture.h"

#include <string.h>

#define FILE_WITH(focus)                                                           \
  "{ 'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C'],\n" \
  "  'clients': [{ 'id': 'alice', 'at': 'A' }],\n"                                 \
  "  'story': [{ 'at': '1s', 'text': 'A step.'" focus " }] }\n"
#define FOCUS(filters) FILE_WITH (",\n'focus': [" filters "]")

/* @text has ' for its quotes. */
static QuoScenario *
read_text (const char *text, GError **error)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return quo_scenario_new_from_data ("test", json, strlen (json), error);
}

/* @expected has the filters with a semicolon after each, or is NULL for a step without focus. */
static void
assert_focus (QuoScenario *scenario, const char *expected)
{
  g_assert_nonnull (scenario);

  g_autofree char *saved = quo_scenario_to_json (scenario);
  g_autoptr (QuoScenario) again = scenario_parse (saved);
  const QuoJson *story = quo_json_get (quo_scenario_json (again), "story");
  const QuoJson *focus = quo_json_get (quo_json_nth (story, 0), "focus");
  g_autoptr (GString) found = g_string_new (NULL);

  g_assert_cmpuint (quo_json_length (story), ==, 1);
  for (guint i = 0; i < quo_json_length (focus); i++)
    g_string_append_printf (found, "%s;", quo_json_text (quo_json_nth (focus, i)));
  g_assert_cmpstr (focus != NULL ? found->str : NULL, ==, expected);
}

static void
invalid_filter_is_refused_with_its_place (void)
{
  static const struct
  {
    const char *text;
    const char *part;
  } cases[] = {
    { FOCUS ("'to:A', 'kind:Gossip'"), "RequestVote, RequestVoteReply" },
    { FOCUS ("'to:A', 'kind:RequestVot'"), "did you mean “RequestVote”? Valid choices: " },
    { FOCUS ("'to:A', 'colour:red'"), "kind, from, to, at, client, time" },
    { FOCUS ("'to:A', 'from:Zoe'"), "A, B, C, alice" },
    { FOCUS ("'to:A', 'time:soon'"), "Character 6" },
    { FOCUS ("'to:A', ' '"), "must not be empty" },
    { FOCUS ("'to:A', ['from:B']"), "expected" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;
      guint column = 0;

      g_assert_null (read_text (cases[i].text, &error));
      g_assert_cmpstr (quo_scenario_error_pointer (error), ==, "/story/0/focus/1");
      g_assert_cmpuint (quo_scenario_error_place (error, &column), ==, 4);
      g_assert_cmpuint (column, ==, 19);
      if (strstr (error->message, cases[i].part) == NULL)
        g_test_fail_printf ("“%s” is not in “%s”", cases[i].part, error->message);
    }
}

static void
digest_does_not_depend_on_focus (void)
{
  g_autoptr (QuoScenario) plain = read_text (FILE_WITH (""), NULL);
  g_autoptr (QuoScenario) focused = read_text (FOCUS ("'key:unused value:new'"), NULL);
  g_autoptr (QuoRun) first = scenario_run (plain);
  g_autoptr (QuoRun) second = scenario_run (focused);
  g_autofree char *expected = quo_trace_digest (quo_run_trace (first));
  g_autofree char *found = quo_trace_digest (quo_run_trace (second));

  g_assert_cmpstr (found, ==, expected);
}

static void
filters_follow_a_renamed_or_removed_participant (void)
{
  g_autoptr (QuoScenario) scenario
    = read_text (FOCUS ("'from:b  to:C', '-to:B lost', 'ask:B', 'key:B', '-at:B'"), NULL);
  g_autoptr (QuoScenario) spaced = quo_scenario_with_name (scenario, 1, "New York", NULL);
  g_autoptr (QuoScenario) renamed = quo_scenario_with_name (spaced, 1, "Bern", NULL);
  g_autoptr (QuoScenario) removed = quo_scenario_without_participant (scenario, 1, NULL);
  g_autoptr (QuoScenario) only = read_text (FOCUS ("'client:alice'"), NULL);
  g_autoptr (QuoScenario) emptied = quo_scenario_without_participant (only, 3, NULL);

  assert_focus (renamed, "from:Bern  to:C;-to:Bern lost;ask:Bern;key:B;-at:Bern;");
  assert_focus (removed, "lost;key:B;");
  assert_focus (emptied, NULL);
}

static void
other_edits_keep_a_valid_focus (void)
{
  g_autoptr (QuoScenario) scenario = read_text (FOCUS ("'kind:RequestVote to:C'"), NULL);
  g_autoptr (QuoScenario) empty = read_text (FOCUS (""), NULL);
  g_autoptr (QuoScenario) seeded = quo_scenario_with_seed (scenario, 7);
  g_autoptr (QuoScenario) longer = quo_scenario_with_value (scenario, "until", "2s", NULL);
  g_autoptr (QuoScenario) renamed = quo_scenario_with_name (empty, 1, "Bern", NULL);

  assert_focus (seeded, "kind:RequestVote to:C;");
  assert_focus (longer, "kind:RequestVote to:C;");
  assert_focus (renamed, "");
}

static void
outdated_focus_gives_way_to_an_edit (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = read_text (FOCUS ("'kind:RequestVote to:C'"), NULL);
  g_autoptr (QuoScenario) paxos
    = quo_scenario_with_value (scenario, "protocol", "multi-paxos", NULL);
  g_autoptr (QuoScenario) smaller
    = quo_scenario_with_value_json (scenario, "nodes", "[\"A\", \"B\"]", NULL);

  assert_focus (paxos, NULL);
  assert_focus (smaller, NULL);
  g_assert_null (quo_scenario_with_value_json (scenario, "/story/0/focus", "[\"to:Z\"]", &error));
  g_assert_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN);
}

static void
only_outdated_figures_give_way_to_an_edit (void)
{
  g_autoptr (QuoScenario) scenario
    = read_text ("{ 'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C'],"
                 "  'figures': [{ 'name': 'votes', 'only': 'kind:RequestVote' },"
                 "              { 'name': 'inbox', 'only': 'to:A' },"
                 "              { 'name': 'entries', 'only': 'kind:AppendEntries' }] }",
                 NULL);
  g_autoptr (QuoScenario) paxos
    = quo_scenario_with_value (scenario, "protocol", "multi-paxos", NULL);
  const QuoJson *figures = quo_json_get (quo_scenario_json (paxos), "figures");

  g_assert_cmpuint (quo_json_length (figures), ==, 1);
  g_assert_cmpstr (quo_json_text (quo_json_get (quo_json_nth (figures, 0), "name")), ==, "inbox");
  g_assert_null (quo_scenario_with_value (scenario, "/figures/1/only", "to:Z", NULL));
  g_assert_null (quo_scenario_with_value (scenario, "/figures/0/name", "inbox", NULL));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/focus/invalid-filter-is-refused-with-its-place",
                   invalid_filter_is_refused_with_its_place);
  g_test_add_func ("/core/scenario/focus/digest-does-not-depend-on-focus",
                   digest_does_not_depend_on_focus);
  g_test_add_func ("/core/scenario/focus/filters-follow-a-renamed-or-removed-participant",
                   filters_follow_a_renamed_or_removed_participant);
  g_test_add_func ("/core/scenario/focus/other-edits-keep-a-valid-focus",
                   other_edits_keep_a_valid_focus);
  g_test_add_func ("/core/scenario/focus/outdated-focus-gives-way-to-an-edit",
                   outdated_focus_gives_way_to_an_edit);
  g_test_add_func ("/core/scenario/focus/only-outdated-figures-give-way-to-an-edit",
                   only_outdated_figures_give_way_to_an_edit);

  return g_test_run ();
}
