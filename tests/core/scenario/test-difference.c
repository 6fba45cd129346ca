/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "common/scenario-fixture.h"
#include "run/run.h"
#include "trace/text/describe.h"
#include "trace/text/difference.h"

/* The third action is what the cases change. */
#define SCENARIO                                                              \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"seed\": 3, \"until\": \"2s\"," \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ]," \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"                  \
  "  \"script\": ["                                                           \
  "    { \"at\": \"500ms\", \"do\": \"write\", \"client\": \"alice\","        \
  "      \"key\": \"x\", \"value\": \"1\" },"                                 \
  "    { \"at\": \"1s\", \"do\": \"crash\", \"node\": \"B\" } ] }"

static QuoScenario *
read_scenario (void)
{
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario
    = quo_scenario_new_from_data ("three", SCENARIO, strlen (SCENARIO), &error);

  g_assert_no_error (error);

  return scenario;
}

static void
assert_part_at (QuoScenario *one,
                QuoScenario *other,
                QuoTime      time,
                const char  *part_of_text)
{
  g_autoptr (QuoRun) first = scenario_run (one);
  g_autoptr (QuoRun) second = scenario_run (other);
  QuoTrace *traces[2] = { quo_run_trace (first), quo_run_trace (second) };
  QuoDifference difference;
  g_autofree char *text = NULL;

  g_assert_true (quo_trace_difference (traces[0], traces[1], &difference));
  g_assert_cmpint (difference.time, ==, time);
  text = quo_trace_difference_text (traces[0], traces[1], &difference);
  g_assert_nonnull (strstr (text, part_of_text));
}

static void
test_same (void)
{
  g_autoptr (QuoScenario) scenario = read_scenario ();
  g_autoptr (QuoRun) one = scenario_run (scenario);
  g_autoptr (QuoRun) other = scenario_run (scenario);
  QuoDifference difference;

  g_assert_false (quo_trace_difference (quo_run_trace (one), quo_run_trace (other),
                                        &difference));
}

/* An action that is taken out, and one that is put before others: their numbers and the
 * names' numbers move, and the runs are the same until it comes. */
static void
test_action (void)
{
  g_autoptr (QuoScenario) scenario = read_scenario ();
  g_autoptr (QuoScenario) calm = quo_scenario_without_action (scenario, 1);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) busy = quo_scenario_with_value (
    scenario, "/script",
    "[ { \"at\": \"700ms\", \"do\": \"pause\", \"node\": \"C\", \"lasts\": \"100ms\" },"
    "  { \"at\": \"500ms\", \"do\": \"write\", \"client\": \"alice\","
    "    \"key\": \"x\", \"value\": \"1\" },"
    "  { \"at\": \"1s\", \"do\": \"crash\", \"node\": \"B\" } ]", &error);

  g_assert_no_error (error);
  assert_part_at (scenario, calm, QUO_SECOND, "");
  assert_part_at (calm, scenario, QUO_SECOND, "");
  assert_part_at (scenario, busy, 700 * QUO_MILLISECOND, "");
}

/* The same number stands for another name there. */
static void
test_names (void)
{
  g_autoptr (QuoScenario) scenario = read_scenario ();
  g_autoptr (QuoScenario) other
    = quo_scenario_with_value (scenario, "/script/0/value", "\"2\"", NULL);

  assert_part_at (scenario, other, 500 * QUO_MILLISECOND, "x = 1");
}

/* An action that does nothing moves the numbers of all later events by one. */
static void
test_twins (void)
{
  g_autoptr (QuoScenario) scenario = read_scenario ();
  g_autoptr (QuoScenario) idle = quo_scenario_with_item (
    scenario, "/script", 0, "{\"at\": \"1ms\", \"do\": \"resume\", \"node\": \"A\"}", NULL);
  g_autoptr (QuoScenario) calm = quo_scenario_without_action (scenario, 1);
  g_autoptr (QuoRun) one = scenario_run (scenario);
  g_autoptr (QuoRun) moved = scenario_run (idle);
  g_autoptr (QuoRun) lossless = scenario_run (calm);
  QuoTrace *trace = quo_run_trace (one);
  guint n_lost = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      g_assert_cmpuint (quo_trace_find_twin (trace, i, quo_run_trace (moved)), ==, i + 1);
    else if (quo_trace_kind (trace, i) == QUO_EVENT_LOSE)
      {
        g_assert_cmpuint (quo_trace_find_twin (trace, quo_trace_cause (trace, i),
                                               quo_run_trace (lossless)), ==, QUO_NO_EVENT);
        n_lost++;
      }
  g_assert_cmpuint (n_lost, >, 0);
}

static QuoRun *
run_from_term (int term)
{
  g_autofree char *initial = g_strdup_printf (
    "{\"A\": {\"term\": %d}, \"B\": {\"term\": %d}, \"C\": {\"term\": %d}}", term, term, term);
  g_autoptr (QuoScenario) scenario = read_scenario ();
  g_autoptr (QuoScenario) later = quo_scenario_with_value_json (scenario, "initial", initial, NULL);

  return scenario_run (later);
}

/* The label of an AppendEntries with an entry leaves out its term. */
static void
test_unlabelled_field (void)
{
  g_autoptr (QuoRun) one = run_from_term (1);
  g_autoptr (QuoRun) other = run_from_term (5);
  QuoTrace *traces[2] = { quo_run_trace (one), quo_run_trace (other) };
  guint n_alike = 0;

  for (guint32 i = 0; i < quo_trace_length (traces[0]); i++)
    {
      g_autoptr (GString) here = g_string_new (NULL);
      g_autoptr (GString) there = g_string_new (NULL);

      quo_describe_with_node (traces[0], i, here);
      quo_describe_with_node (traces[1], i, there);
      if (strstr (here->str, "AppendEntries (x = 1) to") == NULL)
        continue;
      g_assert_cmpstr (here->str, ==, there->str);
      g_assert_cmpuint (quo_trace_find_twin (traces[0], i, traces[1]), ==, QUO_NO_EVENT);
      n_alike++;
    }
  g_assert_cmpuint (n_alike, >, 0);
}

/* The runs differ only when the message arrives, but it is drawn differently from its send on. */
static void
test_departure (void)
{
  g_autoptr (QuoScenario) quick = scenario_parse (
    "{\"quorate\": 1, \"protocol\": \"vector-clocks\", \"nodes\": [\"A\", \"B\"],"
    " \"until\": \"1s\", \"network\": {\"latency\": \"20ms\"},"
    " \"script\": [{\"at\": \"100ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\"}]}");
  g_autoptr (QuoScenario) slow = quo_scenario_with_value (quick, "/network/latency", "50ms", NULL);
  g_autoptr (QuoRun) one = scenario_run (quick);
  g_autoptr (QuoRun) other = scenario_run (slow);
  QuoDifference difference;

  g_assert_true (quo_trace_difference (quo_run_trace (one), quo_run_trace (other), &difference));
  g_assert_cmpint (difference.time, ==, 120 * QUO_MILLISECOND);
  g_assert_cmpint (difference.departure, ==, 100 * QUO_MILLISECOND);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/core/sim/difference/a-run-made-again-is-the-same", test_same);
  g_test_add_func ("/core/sim/difference/runs-part-where-the-added-action-comes",
                   test_action);
  g_test_add_func ("/core/sim/difference/names-count-and-not-their-numbers", test_names);
  g_test_add_func ("/core/sim/difference/a-slower-message-differs-from-its-send", test_departure);
  g_test_add_func ("/core/sim/difference/twins-are-found-by-content", test_twins);
  g_test_add_func ("/core/sim/difference/a-field-counts-without-a-label", test_unlabelled_field);

  return g_test_run ();
}
