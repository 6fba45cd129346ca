/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/expected.h"
#include "explore/explore.h"

#include "common/scenario-fixture.h"
#include "run/run.h"

#include <string.h>

#define N_SEEDS 60

/* Which node wins the first election depends on the seed. */
static const char text[] =
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"500ms\","
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
  "  \"expect\": [ { \"node\": \"A\", \"field\": \"role\", \"is\": \"leader\" } ] }";

static void
write_trial (const QuoTrial *trial,
             gpointer        user_data)
{
  g_string_append_printf (user_data, "%u %" G_GUINT64_FORMAT " %s %.0f\n",
                          trial->scenario, trial->seed,
                          trial->finding != NULL ? "failed" : "fine",
                          quo_samples_get_sum (trial->samples[0]));
}

/* The same, one after another, without the code under test. */
static char *
write_runs (QuoScenario *scenario)
{
  GString *all = g_string_new (NULL);

  for (guint64 seed = 5; seed < 5 + N_SEEDS; seed++)
    {
      g_autoptr (QuoScenario) seeded = quo_scenario_with_seed (scenario, seed);
      g_autoptr (QuoRun) run = scenario_run (seeded);
      QuoSamples *samples;
      const char *unit;

      g_assert_true (quo_run_measure (run, "sent", &samples, &unit));
      g_string_append_printf (all, "0 %" G_GUINT64_FORMAT " %s %.0f\n", seed,
                              run_is_as_expected (run) ? "fine" : "failed",
                              quo_samples_get_sum (samples));
    }

  return g_string_free (all, FALSE);
}

static void
trials_are_told_in_order_on_any_number_of_threads (void)
{
  static const char * const measures[] = { "sent", NULL };
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autofree char *expected = write_runs (scenario);

  g_assert_nonnull (strstr (expected, "fine"));
  g_assert_nonnull (strstr (expected, "failed"));
  for (guint n = 1; n <= 9; n += 4)
    {
      g_autoptr (GString) found = g_string_new (NULL);
      QuoExplorePlan plan = {
        .scenarios = &scenario, .n_scenarios = 1, .measures = measures,
        .first_seed = 5, .n_seeds = N_SEEDS, .n_threads = n
      };

      g_assert_true (quo_explore (&plan, NULL, write_trial, NULL, found));
      g_assert_cmpstr (found->str, ==, expected);
    }
}

typedef struct
{
  gint  is_cancelled;
  guint n_told;
} Listener;

static void
cancel_after_ten (const QuoTrial *trial,
                  gpointer        user_data)
{
  Listener *self = user_data;

  if (++self->n_told == 10)
    g_atomic_int_set (&self->is_cancelled, TRUE);
}

/* More seeds than could ever be run. */
static void
cancelling_ends_it (void)
{
  static const char * const measures[] = { NULL };
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  Listener listener = { 0 };
  QuoExplorePlan plan = {
    .scenarios = &scenario, .n_scenarios = 1, .measures = measures,
    .n_seeds = G_MAXINT, .n_threads = 3
  };

  g_assert_false (quo_explore (&plan, &listener.is_cancelled, cancel_after_ten, NULL,
                               &listener));
  g_assert_cmpuint (listener.n_told, ==, 10);
}

static void
keep_finding (const QuoTrial *trial,
              gpointer        user_data)
{
  char **finding = user_data;

  g_assert_null (*finding);
  *finding = g_strdup (trial->finding);
}

/* With this fault two leaders of one term come about, as it declares. */
static void
violation_that_nobody_expects_is_a_finding (void)
{
  static const char * const measures[] = { NULL };
  g_autofree char *path = data_path ("scenarios/raft-membership-bug.quorate.json");
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) expecting = quo_scenario_new_from_file (path, &error);
  g_autoptr (QuoScenario) silent = NULL;
  g_autofree char *finding = NULL;
  g_autofree char *none = NULL;
  QuoExplorePlan plan = {
    .scenarios = &expecting, .n_scenarios = 1, .measures = measures, .n_seeds = 1
  };

  g_assert_no_error (error);
  plan.first_seed = quo_scenario_seed (expecting);
  quo_explore (&plan, NULL, keep_finding, NULL, &none);
  g_assert_null (none);

  silent = quo_scenario_with_value (expecting, "expect", "[]", &error);
  g_assert_no_error (error);
  plan.scenarios = &silent;
  quo_explore (&plan, NULL, keep_finding, NULL, &finding);
  g_assert_nonnull (finding);
  g_assert_nonnull (strstr (finding, "is violated at"));
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func (
    "/core/explore/explore/trials-are-told-in-order-on-any-number-of-threads",
    trials_are_told_in_order_on_any_number_of_threads);
  g_test_add_func ("/core/explore/explore/cancelling-ends-it", cancelling_ends_it);
  g_test_add_func ("/core/explore/explore/violation-that-nobody-expects-is-a-finding",
                   violation_that_nobody_expects_is_a_finding);

  return g_test_run ();
}
