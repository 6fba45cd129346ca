/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the subject and the moments cost, without the reruns for the cause. The subject is timed as a
 * whole new answer, which chooses it again. */

#include "bench.h"

#include "answer/experiment/investigate.h"
#include "scenario/starter.h"
#include "story/moments/moments.h"

#define N_REPEATS 3

#define STARTER_MS_MAX 20.0
#define SHARE_MAX      0.10

static const char *const starters[]
  = { "start/raft", "start/two-phase-commit", "start/gossip", "start/vector-clocks" };
static const char *const loaded[] = { "raft", "primary-backup", "quorum-store" };

/* Seconds. */
typedef struct
{
  double simulating;
  double narrating;
} NarratingCost;

/* Returns the least cost of each part. */
static NarratingCost
measure (QuoScenario *scenario)
{
  NarratingCost least = { G_MAXDOUBLE, G_MAXDOUBLE };

  for (guint i = 0; i < N_REPEATS; i++)
    {
      double start = bench_thread ();
      g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
      double simulated = bench_thread ();

      quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);

      double investigated = bench_thread ();

      quo_answer_free (quo_answer_new (run, -1, NULL));
      quo_run_narrate (run, NULL);

      double narrated = bench_thread ();

      least.simulating = MIN (least.simulating, simulated - start);
      least.narrating = MIN (least.narrating, narrated - investigated);
    }
  return least;
}

static gboolean
measure_starter (const char *name)
{
  g_autofree char *path = quo_starter_path (name);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  double ms = 1000 * measure (scenario).narrating;

  bench_print (name, ms, "ms");
  return ms <= STARTER_MS_MAX;
}

static gboolean
measure_load (const char *protocol)
{
  g_autofree char *text
    = g_strdup_printf ("{'quorate': 1, 'protocol': '%s', 'until': '500s', 'nodes': ['A', 'B', 'C'],"
                       " 'limits': {'events': 10000000, 'memory': '4GiB'},"
                       " 'clients': [{'id': 'a', 'at': 'B', 'workload': {'rate': '200/s', 'reads': "
                       "0.5, 'keys': 100}}],"
                       " 'script': [{'at': '250s', 'do': 'crash', 'node': 'A', 'lasts': '2s'}]}",
                       protocol);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("bench", g_strdelimit (text, "'", '"'), strlen (text), &error);

  g_assert_no_error (error);

  NarratingCost cost = measure (scenario);
  g_autofree char *title = g_strdup_printf ("%s, 100,000 operations: share of the run", protocol);

  bench_print (title, 100 * cost.narrating / cost.simulating, "%");
  return cost.narrating <= SHARE_MAX * cost.simulating;
}

int
main (void)
{
  gboolean is_met = TRUE;

  for (guint i = 0; i < G_N_ELEMENTS (starters); i++)
    is_met &= measure_starter (starters[i]);
  for (guint i = 0; i < G_N_ELEMENTS (loaded); i++)
    is_met &= measure_load (loaded[i]);
  g_print ("%s\n", is_met ? "All targets are met." : "A target is missed.");

  return is_met ? 0 : 1;
}
