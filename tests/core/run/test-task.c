/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/empty-scenario.h"
#include "common/expected.h"
#include "common/scenario-fixture.h"
#include "run/run.h"

#include <string.h>

#define HEAD                                                                  \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\","              \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ]," \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"

#define TASK                                                                  \
  HEAD "\"task\": { \"text\": \"Let B crash.\", \"faults\": 1,"               \
       "  \"solved\": [ { \"count\": { \"event\": \"crash\", \"node\": \"B\" }," \
       "                  \"at-least\": 1 } ],"                               \
       "  \"solution\": [ { \"at\": \"500ms\", \"do\": \"crash\","            \
       "                    \"node\": \"B\" } ] } }"

static QuoScenario *
parse (const char  *text,
      GError     **error)
{
  return quo_scenario_new_from_data ("test", text, strlen (text), error);
}

static QuoScenario *
add_crash (QuoScenario *scenario,
           const char  *node)
{
  g_autoptr (JsonObject) action = json_object_new ();
  g_autoptr (GError) error = NULL;
  QuoScenario *next;

  json_object_set_string_member (action, "at", "600ms");
  json_object_set_string_member (action, "do", "crash");
  json_object_set_string_member (action, "node", node);
  next = quo_scenario_with_action (scenario, action, &error);
  g_assert_no_error (error);

  return next;
}

static gboolean
is_solved (QuoScenario *scenario)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);

  /* What the task asks for is nothing that is expected of every run. */
  g_assert_cmpuint (quo_run_n_outcomes (run), ==, 0);
  g_assert_true (run_is_as_expected (run));
  g_assert_cmpuint (quo_run_n_goals (run), ==, 1);

  return quo_run_is_solved (run);
}

static void
test_solved (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = parse (TASK, &error);
  g_autoptr (QuoScenario) wrong = NULL;
  g_autoptr (QuoScenario) right = NULL;

  g_assert_no_error (error);
  wrong = add_crash (scenario, "A");
  right = add_crash (scenario, "B");
  g_assert_false (is_solved (scenario));
  g_assert_false (is_solved (wrong));
  g_assert_true (is_solved (right));
}

static void
test_too_many_faults (void)
{
  g_autoptr (QuoScenario) scenario = parse (TASK, NULL);
  g_autoptr (QuoScenario) one = add_crash (scenario, "B");
  g_autoptr (QuoScenario) two = add_crash (one, "A");

  g_assert_cmpuint (quo_scenario_n_faults (two), ==, 2);
  g_assert_false (is_solved (two));
}

static void
test_mistakes (void)
{
  static const struct
  {
    const char *step;
    const char *message;
  } cases[] = {
    { "\"choices\": [\"yes\", \"no\"], \"answer\": \"maybe\", \"until\": \"1s\"",
      "/story/0/ask/answer: “maybe” is not one of the choices" },
    { "\"choices\": [\"yes\", \"no\"], \"until\": \"1s\"",
      "“answer” is required" },
    { "\"nodes\": [\"alice\"], \"until\": \"1s\"",
      "expected a node, found the client “alice”" },
    { "\"nodes\": [\"A\"], \"until\": \"1ms\"",
      "the time of the answer must not be earlier than the question" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf (
        HEAD "\"story\": [ { \"at\": \"500ms\", \"text\": \"Who?\","
             "  \"ask\": { %s, \"because\": \"So.\" } } ] }", cases[i].step);
      g_autoptr (GError) error = NULL;
      g_autoptr (QuoScenario) scenario = parse (text, &error);

      g_assert_null (scenario);
      g_assert_nonnull (error);
      g_test_message ("%s", error->message);
      g_assert_nonnull (strstr (error->message, cases[i].message));
    }
}

/* Clients come with a new scenario, whatever runs in it. */
static void
test_new_one_plays (void)
{
  for (guint i = 0; quo_protocols ()[i] != NULL; i++)
    {
      const QuoProtocol *protocol = quo_protocols ()[i];
      g_autoptr (QuoScenario) empty = scenario_new_empty (protocol, 3);
      g_autoptr (QuoScenario) busy = quo_scenario_with_clients (empty);
      g_autoptr (QuoRun) run = quo_run_new (busy, 4 * QUO_SECOND, NULL, NULL, NULL);
      QuoTrace *trace = quo_run_trace (run);
      guint n_answers = 0;

      for (guint32 event = 0; event < quo_trace_length (trace); event++)
        n_answers += quo_trace_kind (trace, event) == QUO_EVENT_RETURN;
      g_test_message ("%s: %u answers", protocol->declaration.id, n_answers);
      if (protocol->declaration.ops != 0 && !protocol->declaration.has_programs)
        g_assert_cmpuint (n_answers, >, 0);
    }
}

static void
test_renamed (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = parse (TASK, NULL);
  g_autoptr (QuoScenario) renamed = quo_scenario_with_name (scenario, 1, "Berlin", NULL);
  g_autoptr (QuoScenario) solved = quo_scenario_with_solution (renamed, &error);

  g_assert_no_error (error);
  g_assert_true (is_solved (solved));
}

static void
test_conditions (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = parse (TASK, NULL);
  g_autoptr (QuoScenario) one
    = quo_scenario_with_value_json (scenario, "/task/conditions", "[\"B crashes\"]", NULL);
  g_autoptr (QuoScenario) two
    = quo_scenario_with_value_json (scenario, "/task/conditions", "[\"a\", \"b\"]", &error);

  g_assert_nonnull (one);
  g_assert_null (two);
  g_assert_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE);
}

static void
commands_and_repairs_are_no_faults (void)
{
  g_autoptr (QuoScenario) broadcasts = scenario_shipped ("causal-broadcast");
  g_autofree char *text = g_strdelimit (
    g_strdup ("{ 'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'script': ["
              "{ 'at': '1s', 'do': 'loss', 'amount': 0.5 }, { 'at': '2s', 'do': 'loss', 'amount': 0 },"
              "{ 'at': '3s', 'do': 'cancel-wait', 'node': 'A' },"
              "{ 'at': '4s', 'do': 'promote', 'node': 'B' }] }"),
    "'", '"');
  g_autoptr (QuoScenario) unsafe = parse (text, NULL);

  g_assert_cmpuint (quo_scenario_n_faults (broadcasts), ==, 0);
  g_assert_cmpuint (quo_scenario_n_faults (unsafe), ==, 2);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/task/is-solved-by-what-it-asks-for", test_solved);
  g_test_add_func ("/core/scenario/task/more-faults-than-allowed-solve-nothing",
                   test_too_many_faults);
  g_test_add_func ("/core/scenario/question/mistakes-are-told-with-their-place",
                   test_mistakes);
  g_test_add_func ("/core/scenario/edit/clients-get-answers-with-every-protocol",
                   test_new_one_plays);
  g_test_add_func ("/core/scenario/task/solution-follows-a-new-name", test_renamed);
  g_test_add_func ("/core/scenario/task/each-goal-has-one-description", test_conditions);
  g_test_add_func ("/core/scenario/task/commands-and-repairs-are-no-faults",
                   commands_and_repairs_are_no_faults);

  return g_test_run ();
}
