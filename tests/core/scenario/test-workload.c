/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/expected.h"
#include "common/scenario-fixture.h"
#include "run/run.h"

#include <string.h>

static const char text[] =
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"seed\": 5, \"until\": \"3s\",\n"
  "  \"nodes\": [{\"id\": \"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}],\n"
  "  \"network\": {\"latency\": {\"uniform\": [\"1ms\", \"20ms\"]}, \"duplicate\": 0.2},\n"
  "  \"clients\": [{\"id\": \"alice\", \"at\": \"A\", \"timeout\": \"200ms\",\n"
  "    \"workload\": {\"rate\": \"30/s\", \"keys\": 2,\n"
  "      \"mix\": {\"read\": 1, \"write\": 1, \"compare-and-set\": 1}}},\n"
  "    {\"id\": \"bob\", \"at\": \"B\", \"roaming\": true, \"workload\": {\"rate\": \"9/s\"}}],\n"
  "  \"script\": [{\"at\": \"1s\", \"do\": \"crash\", \"node\": \"@leader\", \"lasts\": \"1s\"},\n"
  "    {\"at\": \"1.5s\", \"do\": \"write\", \"client\": \"bob\", \"value\": \"7\"}] }\n";

static const char increments[] =
  "{ \"quorate\": 1, \"protocol\": \"primary-backup\", \"until\": \"3s\", \"nodes\": [\"A\", \"B\"],"
  "  \"network\": {\"client-latency\": {\"uniform\": [\"2ms\", \"9ms\"]}}, \"clients\": ["
  "    {\"id\": \"a\", \"workload\": {\"rate\": \"20/s\", \"stop\": \"2s\","
  "      \"mix\": {\"increment\": 1}, \"using\": \"compare-and-set\"}},"
  "    {\"id\": \"b\", \"workload\": {\"rate\": \"20/s\", \"stop\": \"2s\","
  "      \"mix\": {\"increment\": 3, \"write\": 1}}}] }";

static const char removals[] =
  "{ \"quorate\": 1, \"protocol\": \"best-effort\", \"until\": \"4s\", \"nodes\": [\"A\", \"B\"],"
  "  \"clients\": [{\"id\": \"a\", \"roaming\": true, \"workload\": {\"rate\": \"20/s\","
  "    \"mix\": {\"read\": 2, \"write\": 1, \"remove\": 1}}}],"
  "  \"script\": [{\"at\": \"1s\", \"do\": \"remove\", \"client\": \"a\", \"node\": \"B\"}] }";

static char *
story_of (QuoScenario *scenario,
          QuoTrace   **ret_trace)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);

  if (ret_trace != NULL)
    *ret_trace = quo_trace_ref (quo_run_trace (run));

  return scenario_story (run);
}

/* Names the first line that differs: all of them would be a book. */
static void
assert_same_lines (const char *found,
                   const char *expected)
{
  g_auto (GStrv) ours = g_strsplit (found, "\n", -1);
  g_auto (GStrv) theirs = g_strsplit (expected, "\n", -1);

  for (guint i = 0; ours[i] != NULL || theirs[i] != NULL; i++)
    g_assert_cmpstr (ours[i], ==, theirs[i]);
}

static void
script_in_place_of_workloads_changes_nothing (gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) busy = quo_scenario_new_from_data ("busy", data, strlen (data),
                                                             &error);
  g_autoptr (QuoScenario) scripted = NULL;
  g_autoptr (QuoTrace) trace = NULL;
  g_autofree char *before = NULL;
  g_autofree char *after = NULL;
  g_autofree char *json = NULL;

  g_assert_no_error (error);
  before = story_of (busy, &trace);
  scripted = quo_scenario_with_workload_scripted (busy, trace, &error);
  g_assert_no_error (error);
  after = story_of (scripted, NULL);
  json = quo_scenario_to_json (scripted);

  g_assert_null (strstr (json, "workload"));
  g_assert_cmpuint (quo_scenario_n_actions (scripted), >, 60);
  assert_same_lines (after, before);
}

/* Eva gets Bob's value from the backup. When that is down too, her cache must have it. */
static void
test_floor_and_cache (void)
{
  char json[] =
    "{ 'quorate': 1, 'protocol': 'primary-backup', 'until': '3s',"
    "  'nodes': [ { 'id': 'A' }, { 'id': 'B' } ],"
    "  'options': { 'reads': 'local', 'fail-over': 'manual' },"
    "  'clients': [ { 'id': 'bob', 'at': 'A' },"
    "    { 'id': 'eva', 'at': 'A', 'timeout': '100ms', 'tries': 1, 'floor': true,"
    "      'fallback': { 'when': 'failure', 'to': 'any' } } ],"
    "  'script': ["
    "    { 'at': '100ms', 'do': 'write', 'client': 'eva', 'key': 'x', 'value': 'old' },"
    "    { 'at': '300ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': 'new' },"
    "    { 'at': '600ms', 'do': 'crash', 'node': 'A' },"
    "    { 'at': '800ms', 'do': 'read', 'client': 'eva', 'key': 'x' },"
    "    { 'at': '1500ms', 'do': 'crash', 'node': 'B' },"
    "    { 'at': '1600ms', 'do': 'read', 'client': 'eva', 'key': 'x' } ],"
    "  'expect': [ { 'client': 'eva', 'nth': 2, 'value': 'new', 'fallback': 'any' },"
    "    { 'client': 'eva', 'nth': 3, 'value': 'new', 'fallback': 'cache' } ] }";
  g_autoptr (QuoRun) run = scenario_run_text (g_strdelimit (json, "'", '"'));

  g_assert_true (run_is_as_expected (run));
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/core/scenario/workload/script-in-place-of-workloads-changes-nothing",
                        text, script_in_place_of_workloads_changes_nothing);
  g_test_add_data_func ("/core/scenario/workload/scripted-increments-change-nothing", increments,
                        script_in_place_of_workloads_changes_nothing);
  g_test_add_data_func ("/core/scenario/workload/scripted-removals-do-not-become-evictions",
                        removals, script_in_place_of_workloads_changes_nothing);
  g_test_add_func ("/core/scenario/workload/the-cache-keeps-the-floor",
                   test_floor_and_cache);

  return g_test_run ();
}
