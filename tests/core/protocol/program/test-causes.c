/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The subject of a program's violation includes what a service told the program. */

#include "answer/problems.h"
#include "fixture.h"
#include "story/relevance/relevance.h"

#define READ             "read -r line; "
#define SEND(dest, body) "echo '{\"src\":\"n0\",\"dest\":\"" dest "\",\"body\":{" body "}}'; "
#define ASK(key, id)     SEND ("seq-kv", "\"type\":\"read\",\"key\":\"" key "\",\"msg_id\":" id) READ

/* The program acknowledges an addition. For the final read it asks seq-kv for two keys in turn,
 * and returns a total without that addition. */
static const char script[] = READ SEND ("c0", "\"type\":\"init_ok\",\"in_reply_to\":1")
  READ SEND ("c1", "\"type\":\"add_ok\",\"in_reply_to\":1") READ ASK ("a", "1") ASK ("b", "2")
    SEND ("c1",
          "\"type\":\"read_ok\",\"value\":0,\"in_reply_to\":2") "while read -r line; do :; done";

static void
wrong_counter_shows_each_response_of_the_service (gconstpointer nodes)
{
  if (skip_without_virtual_time ())
    return;

  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'program', 'until': '3s', 'nodes': %s,"
    " 'options': {'workload': 'g-counter'}, 'clients': [{'id': 'c1', 'at': 'n0'}],"
    " 'script': [{'at': '100ms', 'do': 'add', 'client': 'c1', 'key': 'counter', 'value': '3'}],"
    " 'ending': {'at': '1s', 'wait': '1s'}}",
    (const char *) nodes);
  g_autoptr (QuoScenario) bare = scenario_parse (g_strdelimit (text, "'", '"'));
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_command (bare, (const char *[]){ "/bin/sh", "-c", script, NULL });
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoProblems) problems = quo_problems_new (run);
  g_autoptr (QuoRelevance) levels
    = quo_relevance_new_for_problems (run, problems, QUO_LEVEL_CONTEXT);
  QuoTrace *trace = quo_run_trace (run);
  guint n_subject = 0;

  assert_has (quo_problems_nth (problems, 0)->text, "the counter is 0");
  for (guint32 i = quo_trace_find (trace, QUO_SECOND); i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND
        && quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT)
      {
        g_assert_cmpint (quo_relevance_level (quo_run_relevance (run), i), ==, QUO_LEVEL_SUBJECT);
        n_subject++;
      }
  /* The read, two requests to the service, and the three responses. */
  g_assert_cmpuint (n_subject, ==, 6);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/core/program/causes/wrong-counter-shows-a-service-node",
                        "['n0', 'seq-kv']", wrong_counter_shows_each_response_of_the_service);
  g_test_add_data_func ("/core/program/causes/wrong-counter-shows-an-implicit-service", "['n0']",
                        wrong_counter_shows_each_response_of_the_service);
  return g_test_run ();
}
