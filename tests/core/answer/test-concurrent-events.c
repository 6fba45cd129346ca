/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The list of concurrent events that Show Why gives for a run of clocks. */

#include "answer/answer.h"
#include "answer/concurrency.h"
#include "common/generated.h"

static char *
list (QuoRun *run)
{
  return quo_list_concurrent_events (run,
                                     quo_answer_find (quo_run_answer (run), &quo_kind_concurrent));
}

static QuoRun *
simulate (const char *text)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_data ("t", text, strlen (text), &error);

  g_assert_no_error (error);
  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

static void
test_names (void)
{
  g_autoptr (QuoRun) run
    = simulate ("{\"quorate\": 1, \"protocol\": \"vector-clocks\", \"nodes\": [\"A\", \"B\"], "
                "\"until\": \"1s\","
                " \"network\": {\"latency\": \"20ms\"}, \"script\": ["
                "  {\"at\": \"10ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\"},"
                "  {\"at\": \"20ms\", \"do\": \"local\", \"node\": \"B\"},"
                "  {\"at\": \"50ms\", \"do\": \"local\", \"node\": \"A\"}]}");
  g_autofree char *text = list (run);

  g_assert_cmpstr (text, ==, "a1 ∥ b1\nb1 ∥ a1, a2\nb2 ∥ a2\na2 ∥ b1, b2");
}

/* The protocol counts the pairs by other means, and a list that disagrees is withheld. */
static void
short_run_has_its_list (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = simulate (scenario);
  const QuoFinding *finding = quo_answer_find (quo_run_answer (run), &quo_kind_concurrent);
  QuoSamples *events = NULL;
  const char *unit = NULL;
  g_autofree char *text = list (run);

  g_assert_true (quo_run_measure (run, "events", &events, &unit));
  if (finding != NULL && finding->count > 0 && quo_samples_get_max (events) <= 60)
    g_assert_nonnull (text);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/run/concurrency/events-have-their-names", test_names);
  generated_add_protocol_cases ("/core/run/concurrency/short-run-has-its-list", "vector-clocks", 20,
                                200, short_run_has_its_list);
  return g_test_run ();
}
