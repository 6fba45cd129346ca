/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/each.h"
#include "common/scenario-fixture.h"
#include "run/algorithm/stepper.h"
#include "sim/results/step-bounds.h"

static char *
read_text (QuoStepper *stepper, guint32 event)
{
  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, event, NULL);

  g_assert_nonnull (step->listing);
  return quo_algorithm_step_to_text (step);
}

static void
test_jumps (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{\"quorate\": 1, \"protocol\": \"raft\", \"until\": \"500s\", \"disk\": {\"sync\": \"3ms\"},"
    " \"nodes\": [{\"id\": \"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}]}");
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  guint32 early = quo_sim_next_step (quo_run_sim (run), 5000);
  guint32 late = quo_sim_previous_step (quo_run_sim (run), quo_run_n_events (run) - 100);
  g_autofree char *before = read_text (stepper, early);
  gint is_cancelled = TRUE;

  g_assert_false (quo_stepper_is_quick (stepper, late));
  g_assert_null (quo_stepper_read (stepper, late, &is_cancelled));

  g_autofree char *resumed = read_text (stepper, late);

  g_assert_true (quo_stepper_is_quick (stepper, late + 50));
  g_assert_true (quo_stepper_is_quick (stepper, late - 1000));
  g_assert_false (quo_stepper_is_quick (stepper, early));

  g_autofree char *after = read_text (stepper, early);
  g_autofree char *uninterrupted = read_text (stepper, late);

  g_assert_cmpstr (before, ==, after);
  g_assert_cmpstr (resumed, ==, uninterrupted);
}

static void
check_partition (QuoRun *run)
{
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  QuoTrace *trace = quo_run_trace (run);
  guint32 first = 0;
  guint64 n_sent = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, i, NULL);

      g_assert_cmpuint (step->first, ==, first);
      g_assert_cmpint (step->time, ==, quo_trace_time (trace, i));
      g_assert_cmpstr (step->heading, !=, "");
      g_assert_cmpint (step->listing == NULL, ==, step->sentence.text == NULL);
      if (step->node < quo_trace_n_nodes (trace))
        quo_each (const QuoStepMessage, message, step->sent)
          g_assert_cmpuint (quo_trace_cause (trace, message->event), >=, first);
      if (i == step->last)
        {
          first = i + 1;
          n_sent += step->sent->len;
        }
    }
  g_assert_cmpuint (n_sent, ==, quo_sim_figure (quo_run_sim (run), QUO_FIGURE_SENT));
}

static void
test_partition (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("starters");

  quo_each_pointer (const char, path, paths)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
      g_autoptr (QuoRun) run = scenario_run (scenario);

      check_partition (run);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/algorithm/stepper/jumps-and-cancellation-change-no-step", test_jumps);
  g_test_add_func ("/algorithm/stepper/each-event-is-in-one-step", test_partition);
  return g_test_run ();
}
