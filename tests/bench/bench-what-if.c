/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* On two cores, each main starter has its first round within a second and its map within four.
 * Cancelled work ends within 0.3 s, also for a large run. */

#include "explore/what-if.h"

#define N_CORES 2

#define FIRST_ROUND_MAX 1.0
#define FINISH_MAX      4.0
#define CANCEL_MAX      0.3

/* The work is cancelled after each multiple of this many µs. */
#define CANCEL_STEP 150000
#define N_CANCELS   6

typedef struct
{
  GTimer *timer;
  double first_round;
  gulong delay; /* µs until it is cancelled */
  gint is_cancelled;
} Timing;

static QuoRun *
simulate (const char *name)
{
  g_autofree char *path
    = g_strconcat (g_getenv ("QUORATE_DATA_DIR"), "/", name, QUO_SCENARIO_SUFFIX, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

static void
note_round (QuoWhatIf *unfinished, gpointer user_data)
{
  Timing *timing = user_data;

  if (timing->first_round == 0)
    timing->first_round = g_timer_elapsed (timing->timer, NULL);
}

static gboolean
finishes_in_time (const char *name)
{
  g_autoptr (QuoRun) run = simulate (name);
  g_autoptr (GTimer) timer = g_timer_new ();
  Timing timing = { timer };
  QuoWhatIfRequest request
    = { .n_threads = N_CORES, .round_done = note_round, .user_data = &timing };
  g_autoptr (QuoWhatIf) result = quo_what_if_new (run, &request);
  double finish = g_timer_elapsed (timer, NULL);

  g_assert_cmpint (result->refusal, ==, QUO_WHAT_IF_ACCEPTED);
  g_print ("%s: first round after %.2f s, finished after %.2f s\n", name, timing.first_round,
           finish);
  return timing.first_round <= FIRST_ROUND_MAX && finish <= FINISH_MAX;
}

static gpointer
cancel_later (gpointer data)
{
  Timing *timing = data;

  g_usleep (timing->delay);
  g_timer_start (timing->timer);
  g_atomic_int_set (&timing->is_cancelled, TRUE);
  return NULL;
}

static gboolean
stops_in_time (const char *name)
{
  g_autoptr (QuoRun) run = simulate (name);
  g_autoptr (GTimer) timer = g_timer_new ();
  double longest = 0;

  for (guint i = 1; i <= N_CANCELS; i++)
    {
      Timing timing = { timer, .delay = (gulong) i * CANCEL_STEP };
      GThread *thread = g_thread_new ("cancel", cancel_later, &timing);
      QuoWhatIfRequest request = { .n_threads = N_CORES, .is_cancelled = &timing.is_cancelled };
      g_autoptr (QuoWhatIf) result = quo_what_if_new (run, &request);

      g_thread_join (thread);
      g_assert_null (result);
      longest = MAX (longest, g_timer_elapsed (timer, NULL));
    }
  g_print ("%s: stops within %.3f s\n", name, longest);
  return longest <= CANCEL_MAX;
}

int
main (void)
{
  static const char *const starters[]
    = { "start/two-phase-commit", "start/raft", "start/vector-clocks", "start/gossip" };
  static const char *const long_runs[]
    = { "scenarios/raft-election", "scenarios/raft-101", "scenarios/presets/cassandra" };
  gboolean is_fast = TRUE;

  for (guint i = 0; i < G_N_ELEMENTS (starters); i++)
    is_fast &= finishes_in_time (starters[i]);
  for (guint i = 0; i < G_N_ELEMENTS (long_runs); i++)
    is_fast &= stops_in_time (long_runs[i]);
  return is_fast ? 0 : 1;
}
