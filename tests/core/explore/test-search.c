/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/expected.h"
#include "explore/search.h"

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "explore/shrink.h"
#include "run/run.h"

#include <string.h>

/* A server that answers before its disk has what it promises: one crash shows it. */
static const char text[] =
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\","
  "  \"fault\": \"ack-before-sync\","
  "  \"options\": { \"election-timeout\": [\"50ms\", \"100ms\"],"
  "    \"heartbeat-interval\": \"15ms\" },"
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
  "  \"network\": { \"latency\": { \"uniform\": [\"1ms\", \"10ms\"] } },"
  "  \"disk\": { \"sync\": { \"uniform\": [\"1ms\", \"8ms\"] } },"
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\", \"workload\": { \"rate\": \"30/s\" } } ],"
  "  \"expect\": [ { \"model\": \"linearizable\", \"verdict\": \"violated\" } ] }";

static QuoScenario *
load (const char *fault)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_data ("test", text,
                                                                 strlen (text), &error);
  QuoScenario *with;

  g_assert_no_error (error);
  with = quo_scenario_with_value (scenario, "fault", fault, &error);
  g_assert_no_error (error);

  return with;
}

static gboolean
goes_as_expected (QuoScenario *scenario)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);

  return run_is_as_expected (run);
}

static void
search (QuoScenario     *scenario,
        guint            n_runs,
        guint            n_threads,
        QuoSearchResult *ret_found)
{
  QuoSearchPlan plan = {
    .scenario = scenario, .seed = 1, .n_runs = n_runs, .n_threads = n_threads
  };
  g_autoptr (GError) error = NULL;

  g_assert_true (quo_search (&plan, NULL, NULL, NULL, ret_found, &error));
  g_assert_no_error (error);
}

/* The small scenario meets the expectation that records the violation; without the
 * mistake in the protocol it does not. */
static void
found_scenario_shows_the_mistake_and_little_else (void)
{
  g_autoptr (QuoScenario) scenario = load ("ack-before-sync");
  g_auto (QuoSearchResult) found = { 0 };
  g_autoptr (QuoScenario) mended = NULL;
  g_autoptr (GError) error = NULL;

  search (scenario, 2000, 0, &found);
  g_assert_nonnull (found.scenario);
  g_assert_cmpuint (quo_scenario_n_faults (found.scenario), <=, 2);
  g_assert_cmpuint (quo_scenario_n_actions (found.scenario), <=, 6);
  g_assert_cmpuint (quo_scenario_n_story (found.scenario), >=, 2);
  g_assert_cmpuint (quo_scenario_n_expectations (found.scenario), ==, 1);
  g_assert_true (goes_as_expected (found.scenario));

  mended = quo_scenario_with_value (found.scenario, "fault", "[]", &error);
  g_assert_no_error (error);
  g_assert_false (goes_as_expected (mended));
}

static void
nothing_is_found_where_nothing_is_wrong (void)
{
  g_autoptr (QuoScenario) scenario = load ("[]");
  g_auto (QuoSearchResult) found = { 0 };

  search (scenario, 2 * QUO_SEARCH_PIECE, 0, &found);
  g_assert_null (found.scenario);
  g_assert_cmpuint (found.n_runs, ==, 2 * QUO_SEARCH_PIECE);
}

static void
same_scenario_is_found_on_any_number_of_threads (void)
{
  g_autoptr (QuoScenario) scenario = load ("forget-vote");
  g_autofree char *expected = NULL;

  for (guint n = 1; n <= 5; n += 2)
    {
      g_auto (QuoSearchResult) found = { 0 };
      g_autofree char *json = NULL;

      search (scenario, 20000, n, &found);
      g_assert_nonnull (found.scenario);
      json = quo_scenario_to_json (found.scenario);
      if (expected == NULL)
        expected = g_steal_pointer (&json);
      else
        g_assert_cmpstr (json, ==, expected);
    }
}

static void
cancel (guint    n_done,
        guint    n_total,
        gpointer user_data)
{
  if (n_done > 0)
    g_atomic_int_set ((gint *) user_data, 1);
}

/* More runs than could ever be made. */
static void
cancelling_ends_it (void)
{
  g_autoptr (QuoScenario) scenario = load ("[]");
  g_auto (QuoSearchResult) found = { 0 };
  gint is_cancelled = 0;
  QuoSearchPlan plan = { .scenario = scenario, .n_runs = G_MAXINT };

  g_assert_false (quo_search (&plan, &is_cancelled, cancel, &is_cancelled, &found,
                              NULL));
  g_assert_null (found.scenario);
}

/* The second expectation is the one that fails. */
static void
test_other_expectations (void)
{
  g_autoptr (QuoScenario) faulty = load ("forget-vote");
  g_autoptr (QuoScenario) scenario = quo_scenario_with_value (
    faulty, "expect",
    "[{\"measure\": \"sent\", \"at-least\": 0}, {\"measure\": \"lost\", \"is\": 7}]", NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoGoals) goals = quo_goals_new (scenario, NULL, NULL);

  for (gint is_cancelled = 0; is_cancelled < 2; is_cancelled++)
    {
      g_autofree char *finding = NULL;
      guint n_runs;
      g_autoptr (QuoScenario) small =
        quo_shrink (run, goals, 0, NULL, NULL, &is_cancelled, &n_runs, &finding);
      g_autofree char *expected = quo_scenario_expectation_text (small, 0);

      g_assert_cmpstr (expected, ==, "lost is 7");
    }
}

static void
test_expected_result (void)
{
  static const char json[] =
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\", \"nodes\": {\"count\": 3},"
    "  \"script\": [ { \"at\": \"800ms\", \"do\": \"write\", \"value\": 1 } ],"
    "  \"expect\": [ { \"client\": \"client\", \"nth\": 1, \"status\": \"ok\" } ] }";
  g_autoptr (QuoScenario) scenario = scenario_parse (json);
  g_auto (QuoSearchResult) found = { 0 };

  search (scenario, QUO_SEARCH_PIECE, 1, &found);
  g_assert_false (goes_as_expected (found.scenario));
  g_assert_true (g_str_has_prefix (found.finding,
                                   "unmet expectation “operation 1 of client returns ok”: "));

  for (guint i = quo_scenario_n_actions (found.scenario); i-- > 0;)
    if (!g_str_equal (quo_scenario_action_id (found.scenario, i), "write"))
      {
        g_autoptr (QuoScenario) before = found.scenario;

        found.scenario = quo_scenario_without_action (before, i);
      }
  g_assert_true (goes_as_expected (found.scenario));
}

/* Under these search seeds, removing actions alone leaves reads and writes in the script.
 * An election needs none. */
static void
test_timing_operations (void)
{
  static const guint64 seeds[] = { 15, 16, 22, 27 };
  g_autoptr (QuoScenario) scenario = scenario_parse (
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"fault\": \"forget-vote\", \"until\": \"3s\","
    "  \"nodes\": [{\"id\": \"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}],"
    "  \"network\": {\"latency\": {\"uniform\": [\"1ms\", \"20ms\"]}},"
    "  \"disk\": {\"sync\": \"5ms\"},"
    "  \"clients\": [{\"id\": \"c\", \"workload\": {\"rate\": \"20/s\"}}] }");

  for (guint i = 0; i < G_N_ELEMENTS (seeds); i++)
    {
      QuoSearchPlan plan = {
        .scenario = scenario, .seed = seeds[i], .n_runs = QUO_SEARCH_PIECE, .n_threads = 1
      };
      g_auto (QuoSearchResult) found = { 0 };
      g_autoptr (QuoScenario) mended = NULL;

      g_assert_true (quo_search (&plan, NULL, NULL, NULL, &found, NULL));
      g_assert_nonnull (found.scenario);
      g_assert_cmpuint (quo_scenario_n_actions (found.scenario), <=, 7);
      g_assert_cmpuint (quo_scenario_n_clients (found.scenario), ==, 0);
      g_assert_true (goes_as_expected (found.scenario));
      mended = quo_scenario_with_value (found.scenario, "fault", "[]", NULL);
      g_assert_false (goes_as_expected (mended));
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func (
    "/core/explore/search/found-scenario-shows-the-mistake-and-little-else",
    found_scenario_shows_the_mistake_and_little_else);
  g_test_add_func ("/core/explore/search/nothing-is-found-where-nothing-is-wrong",
                   nothing_is_found_where_nothing_is_wrong);
  g_test_add_func ("/core/explore/search/same-scenario-is-found-on-any-number-of-threads",
                   same_scenario_is_found_on_any_number_of_threads);
  g_test_add_func ("/core/explore/search/cancelling-ends-it", cancelling_ends_it);
  g_test_add_func ("/core/explore/search/other-expectations-do-not-confuse-shrinking",
                   test_other_expectations);
  g_test_add_func ("/core/explore/search/found-faults-are-why-an-expectation-fails",
                   test_expected_result);
  if (sample_is_full ())
    g_test_add_func ("/core/explore/search/operations-that-only-affect-timing-are-removed",
                     test_timing_operations);

  return g_test_run ();
}
