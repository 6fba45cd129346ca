/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Real programs under virtual time, on the shipped broadcast scenario:
 * bench-program [PROGRAM [ARGUMENT...]]. The aims are 5,000 events a second for a small
 * node in C, and five nodes started within 100 ms. */

#include "../core/protocol/program/fixture.h"
#include "bench.h"

#include <sys/resource.h>

#define N_RUNS 10

/* CPU seconds of this thread, the hosts and the nodes. Only one of them runs at a time. */
static double
seconds_used (void)
{
  struct rusage usage;

  getrusage (RUSAGE_CHILDREN, &usage);

  return bench_thread () + (double) (usage.ru_utime.tv_sec + usage.ru_stime.tv_sec)
         + (double) (usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
}

static double
seconds_a_run (QuoScenario *scenario,
               QuoTime      until,
               guint32     *ret_n_events)
{
  double start = seconds_used ();

  for (guint i = 0; i < N_RUNS; i++)
    {
      g_autoptr (QuoRun) run = quo_run_new (scenario, until, NULL, NULL, NULL);

      g_assert_false (quo_run_is_cut_short (run));
      *ret_n_events = quo_trace_length (quo_run_trace (run));
    }

  return (seconds_used () - start) / N_RUNS;
}

int
main (int    argc,
      char **argv)
{
  g_autofree char *path = node_path ("node");
  const char *own[] = { path, NULL };
  g_autoptr (QuoScenario) scenario = load_workload (
    "broadcast", argc > 1 ? (const char **) argv + 1 : own);
  guint32 n_events;
  double seconds = seconds_a_run (scenario, 0, &n_events);

  bench_print ("programs: five nodes start and end", seconds * 1e3, "ms");
  seconds = seconds_a_run (scenario, QUO_TIME_NEVER, &n_events);
  bench_print ("programs: broadcast on five nodes", n_events / seconds, "events/s");

  return 0;
}
