/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Guarantees, and facts about one run. */

#include "common/scenario-fixture.h"
#include "record/record.h"
#include "scenario/program.h"

#include <string.h>

static const char text[]
  = "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\", \"C\"], "
    "\"until\": \"1s\", \"expect\": [{\"node\": \"A\", \"field\": \"term\", \"is\": "
    "1, \"scope\": \"seed\"}, {\"invariant\": \"election-safety\", \"scope\": "
    "\"guarantee\"}, {\"node\": \"B\", \"field\": \"term\", \"is\": 1}]}";

/* Saves and reopens @scenario. */
static QuoScenario *
reopen (QuoScenario *scenario)
{
  g_autoptr (QuoScenario) stamped = quo_record_add (scenario, NULL);
  g_autofree char *saved = quo_scenario_to_json (stamped);

  return scenario_parse (saved);
}

static void
test_edits (void)
{
  static const struct
  {
    const char *path;
    const char *value;
    gboolean applies;
  } edits[] = {
    { "seed", "2", FALSE },
    { "seed", "1", TRUE },
    { "network.loss", "5%", FALSE },
    { "until", "2s", FALSE },
    { "title", "New", TRUE },
    { "nodes.A.at", "[0, 0]", TRUE },
    { "limits.events", "100000", TRUE },
    { "expect.0.is", "2", TRUE },
  };
  g_autoptr (QuoScenario) scenario = scenario_parse (text);

  for (guint i = 0; i < G_N_ELEMENTS (edits); i++)
    {
      g_autoptr (QuoScenario) edited
        = quo_scenario_with_value (scenario, edits[i].path, edits[i].value, NULL);
      g_autoptr (QuoScenario) reopened = reopen (edited);
      g_autoptr (QuoRun) run = scenario_run (reopened);

      g_assert_cmpint (quo_scenario_expectation_applies (edited, 0), ==, edits[i].applies);
      g_assert_cmpint (quo_run_outcome (run, 0)->is_skipped, ==, !edits[i].applies);
      g_assert_false (quo_run_outcome (run, 1)->is_skipped);
      g_assert_false (quo_run_outcome (run, 2)->is_skipped);
    }
}

static void
test_stale (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoScenario) edited = quo_scenario_with_seed (scenario, 2);
  g_autoptr (QuoScenario) stale = reopen (edited);
  g_autoptr (QuoScenario) restored = quo_scenario_with_seed (stale, 1);
  g_autoptr (QuoScenario) renamed = quo_scenario_with_name (stale, 0, "Z", NULL);
  g_autoptr (QuoScenario) extended
    = quo_scenario_with_item (stale, "expect", 0, "{\"count\": {}, \"is\": 0, \"scope\": \"seed\"}",
                              NULL);
  g_autoptr (QuoScenario) mixed = reopen (extended);

  g_assert_true (quo_scenario_expectation_applies (restored, 0));
  g_assert_false (quo_scenario_expectation_applies (renamed, 0));
  g_assert_true (quo_scenario_expectation_applies (mixed, 0));
  g_assert_false (quo_scenario_expectation_applies (mixed, 1));
}

static void
test_text_edit (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoScenario) stamped = quo_record_add (scenario, NULL);
  g_autofree char *saved = quo_scenario_to_json (stamped);
  g_autofree char *file = g_strconcat ("{\"seed\": 2,", &saved[1], NULL);
  g_autofree char *buffer = g_strconcat ("{\"seed\": 2,", &text[1], NULL);
  g_autoptr (QuoScenario) from_file = scenario_parse (file);
  g_autoptr (QuoScenario) from_buffer
    = quo_scenario_with_source (scenario, buffer, strlen (buffer), NULL);

  g_assert_false (quo_scenario_expectation_applies (from_file, 0));
  g_assert_false (quo_scenario_expectation_applies (from_buffer, 0));
}

static void
check_seed (const char *path, QuoScenario *scenario, guint64 seed)
{
  g_autoptr (QuoScenario) other = quo_scenario_with_seed (scenario, seed);
  g_autoptr (QuoRun) run = scenario_run (other);

  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    if (!quo_run_outcome (run, i)->is_met)
      {
        g_test_message ("%s, seed %" G_GUINT64_FORMAT ": %s", path, seed,
                        quo_run_outcome (run, i)->caption);
        g_test_fail ();
      }
}

static void
test_bundled (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");

  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (paths->pdata[i], NULL);

      for (guint k = 0; k < quo_scenario_n_expectations (scenario); k++)
        {
          g_assert_cmpint (quo_scenario_expectation_scope (scenario, k), !=,
                           QUO_EXPECT_SCOPE_UNMARKED);
          g_assert_true (quo_scenario_expectation_applies (scenario, k));
        }
      if (quo_scenario_has_programs (scenario) || quo_scenario_n_nodes (scenario) > 100)
        continue;
      for (guint64 seed = 101; seed <= 105; seed++)
        check_seed (paths->pdata[i], scenario, seed);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/facts/are-skipped-after-the-run-is-edited", test_edits);
  g_test_add_func ("/core/scenario/facts/each-remembers-its-own-run", test_stale);
  g_test_add_func ("/core/scenario/facts/are-skipped-after-a-text-edit", test_text_edit);
  g_test_add_func ("/core/scenario/facts/bundled-guarantees-hold-under-other-seeds", test_bundled);

  return g_test_run ();
}
