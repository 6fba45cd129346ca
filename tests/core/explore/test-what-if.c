/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/what-if.h"

#include "base/each.h"
#include "explore/variant.h"
#include "scenario/automatic-until.h"
#include "scenario/faults.h"
#include "scenario/scenario-private.h"
#include "sim/results/cost.h"

#include <string.h>

static QuoRun *
run_starter (const char *name)
{
  g_autofree char *path
    = g_strconcat (g_getenv ("QUORATE_DATA_DIR"), "/starters/", name, QUO_SCENARIO_SUFFIX, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

/* Returns everything that the JSON of the command line has. */
static char *
describe (QuoRun *run, guint n_threads)
{
  g_autoptr (QuoWhatIf) result
    = quo_what_if_new (run, &(QuoWhatIfRequest){ .n_threads = n_threads });
  GString *text = g_string_new (NULL);

  g_assert_cmpuint (result->marks->len, >, 0);
  for (guint i = 0; i < QUO_N_WHAT_IF_FAULTS; i++)
    g_string_append_printf (text, "%u %u\n", result->n_tried[i], result->n_possible[i]);
  quo_each_pointer (const char, sentence, result->conclusions)
    g_string_append_printf (text, "%s\n", sentence);
  quo_each (const QuoWhatIfMark, mark, result->marks)
    {
      g_string_append_printf (text, "%u %u %s %s\n", mark->row, mark->n_intervals, mark->sentence,
                              mark->headline);
      quo_each_pointer (const QuoWhatIfVariant, variant, mark->variants)
        g_string_append_printf (text, "%" G_GINT64_FORMAT " %" G_GINT64_FORMAT "\n", variant->time,
                                variant->until);
    }
  return g_string_free (text, FALSE);
}

static void
compare_threads (QuoRun *run)
{
  g_autofree char *many = describe (run, 8), *one = describe (run, 1);

  g_assert_cmpstr (one, ==, many);
}

static void
threads_do_not_change_the_result (void)
{
  static const char *const names[] = { "two-phase-commit", "primary-backup", "causal-broadcast" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoRun) run = run_starter (names[i]);

      compare_threads (run);
    }
}

/* The budget ends this one long before its faults do. */
static void
threads_do_not_change_a_partial_result (void)
{
  g_autoptr (QuoRun) starter = run_starter ("primary-backup");
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_computed_until (quo_run_scenario (starter), 60 * QUO_SECOND);
  g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);

  compare_threads (run);
}

static void
keep_round (QuoWhatIf *unfinished, gpointer rounds)
{
  g_ptr_array_add (rounds, quo_what_if_ref (unfinished));
}

static guint
count_tried (const QuoWhatIf *result)
{
  guint n = 0;

  for (guint i = 0; i < QUO_N_WHAT_IF_FAULTS; i++)
    n += result->n_tried[i];
  return n;
}

static void
each_round_is_reported (void)
{
  g_autoptr (QuoRun) run = run_starter ("two-phase-commit");
  g_autoptr (GPtrArray) rounds
    = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_what_if_unref);
  g_autoptr (QuoWhatIf) result
    = quo_what_if_new (run, &(QuoWhatIfRequest){ .round_done = keep_round, .user_data = rounds });
  const QuoWhatIf *first = rounds->pdata[0];

  guint n_further = result->n_tried[QUO_WHAT_IF_LOSE_DISK] + result->n_tried[QUO_WHAT_IF_SKEW];
  guint n_rejoins = result->n_tried[QUO_WHAT_IF_REJOIN];

  /* Temporary isolations and the further faults have rounds of their own, after the others. */
  g_assert_cmpuint (n_rejoins, >, 0);
  g_assert_cmpuint (n_further, >, 0);
  g_assert_cmpuint (rounds->len, ==,
                    (count_tried (result) - n_rejoins - n_further + 63) / 64 + (n_rejoins + 63) / 64
                      + (n_further + 63) / 64);
  g_assert_cmpuint (count_tried (first), ==, 64);
  for (guint i = 0; i < QUO_N_WHAT_IF_FAULTS; i++)
    g_assert_cmpint (first->n_tried[i] > 0, ==, i <= QUO_WHAT_IF_DELAY);
  g_assert_false (first->is_finished);
  g_assert_nonnull (strstr (first->coverage, "so far"));
  g_assert_null (result->coverage);
}

static void
cancel (double fraction, gpointer flag)
{
  g_atomic_int_set ((gint *) flag, TRUE);
}

static void
cancelled_work_has_no_result (void)
{
  g_autoptr (QuoRun) run = run_starter ("two-phase-commit");
  gint flag = FALSE;
  QuoWhatIfRequest request = { .is_cancelled = &flag, .progress = cancel, .user_data = &flag };

  g_assert_null (quo_what_if_new (run, &request));
  /* The flag is now set from the start. */
  g_assert_null (quo_what_if_new (run, &request));
}

static guint64
find_surcharge (const char *starter)
{
  g_autoptr (QuoRun) run = run_starter (starter);

  return quo_sim_trial_cost (quo_run_sim (run)) - quo_sim_cost (quo_run_sim (run));
}

/* Two-phase commit has three nodes, gossip five and the register two. Only the register's
 * messages have further rows. */
static void
nodes_and_rows_are_charged (void)
{
  guint64 of_three_nodes = find_surcharge ("two-phase-commit");

  g_assert_cmpuint (of_three_nodes, >, 0);
  g_assert_cmpuint (3 * find_surcharge ("gossip"), ==, 5 * of_three_nodes);
  g_assert_cmpuint (find_surcharge ("multi-value-register"), >, of_three_nodes);
}

static char *
digest_run (QuoScenario *scenario)
{
  g_autoptr (QuoScenario) longer = quo_scenario_with_computed_until (scenario, 3 * QUO_SECOND);
  g_autoptr (QuoRun) run = quo_run_new (longer, QUO_TIME_NEVER, NULL, NULL, NULL);

  g_assert_cmpint (quo_scenario_until (longer), ==, 3 * QUO_SECOND);
  return quo_trace_digest (quo_run_trace (run));
}

/* The digest covers the names of keys and values, which a shared script must bring along. */
static void
a_trial_runs_like_its_saved_file (void)
{
  static const char *const starters[] = { "gossip", "quorum-store", "raft", "saga" };

  for (guint i = 0; i < G_N_ELEMENTS (starters); i++)
    {
      g_autoptr (QuoRun) run = run_starter (starters[i]);
      g_autoptr (QuoJson) crash = quo_variant_action (30 * QUO_MILLISECOND, "crash");

      g_assert_null (quo_scenario_new_trial (quo_run_scenario (run), crash));
      quo_json_add (crash, "node", quo_variant_name (quo_run_scenario (run), 1));

      g_autoptr (QuoScenario) trial = quo_scenario_new_trial (quo_run_scenario (run), crash);
      g_autoptr (QuoScenario) saved = quo_scenario_new_from_tree ("saved", trial->root, NULL);
      g_autofree char *expected = digest_run (saved);
      g_autofree char *first = digest_run (trial);
      g_autofree char *second = digest_run (trial);

      g_assert_cmpuint (quo_scenario_n_faults (saved), ==,
                        quo_scenario_n_faults (quo_run_scenario (run)) + 1);
      g_assert_cmpstr (first, ==, expected);
      g_assert_cmpstr (second, ==, expected);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/explore/what-if/threads-do-not-change-the-result",
                   threads_do_not_change_the_result);
  if (g_strcmp0 (g_getenv ("QUORATE_FULL"), "1") == 0)
    g_test_add_func ("/core/explore/what-if/threads-do-not-change-a-partial-result",
                     threads_do_not_change_a_partial_result);
  g_test_add_func ("/core/explore/what-if/each-round-is-reported", each_round_is_reported);
  g_test_add_func ("/core/explore/what-if/cancelled-work-has-no-result",
                   cancelled_work_has_no_result);
  g_test_add_func ("/core/explore/what-if/nodes-and-rows-are-charged", nodes_and_rows_are_charged);
  g_test_add_func ("/core/explore/what-if/a-trial-runs-like-its-saved-file",
                   a_trial_runs_like_its_saved_file);
  return g_test_run ();
}
