/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Real programs under virtual time: bench-program [PROGRAM [ARGUMENT...]]. The aims are 5,000
 * events a second for a small node in C, five nodes started within 100 ms, and at most half a
 * second of CPU time for each virtual second of nodes that poll or use threads. */

#include "../core/protocol/program/fixture.h"
#include "bench.h"

#include <sys/resource.h>

#define N_RUNS 10
#define BUSY_SECONDS 2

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
               guint        n_runs,
               guint32     *ret_n_events)
{
  double start = seconds_used ();

  for (guint i = 0; i < n_runs; i++)
    {
      g_autoptr (QuoRun) run = quo_run_new (scenario, until, NULL, NULL, NULL);

      g_assert_false (quo_run_is_cut_short (run));
      *ret_n_events = quo_trace_length (quo_run_trace (run));
    }

  return (seconds_used () - start) / n_runs;
}

/* Returns the CPU seconds for each virtual second of the lin-kv scenario, whose six clients each
 * send requests at @rate. */
static double
busy_ratio (const char *path,
            const char *style,
            const char *rate)
{
  g_autoptr (QuoScenario) scenario = load_workload ("lin-kv",
                                                    (const char *[]) { path, style, NULL });
  guint32 n_events;

  set (&scenario, "/network/latency", "'500us'");
  for (guint i = 0; i < quo_scenario_n_clients (scenario); i++)
    {
      g_autofree char *pointer = g_strdup_printf ("/clients/%u/workload/rate", i);

      set (&scenario, pointer, rate);
    }

  return seconds_a_run (scenario, BUSY_SECONDS * QUO_SECOND, 1, &n_events) / BUSY_SECONDS;
}

static void
compare (const char *path,
         const char *style,
         const char *rate)
{
  double blocking = busy_ratio (path, "right", rate);
  double ratio = busy_ratio (path, style, rate);
  g_autofree char *what = g_strdup_printf ("programs: a node in the style “%s”", style);
  double traced;

  g_setenv ("QUORATE_NO_VDSO", "1", TRUE);
  traced = busy_ratio (path, style, rate);
  g_unsetenv ("QUORATE_NO_VDSO");
  bench_print (what, ratio, "× virtual time");
  bench_print (what, ratio / blocking, "× a node that blocks");
  bench_print (what, ratio / traced, "× a stop at every clock read and wake");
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
  double seconds = seconds_a_run (scenario, 0, N_RUNS, &n_events);

  bench_print ("programs: five nodes start and end", seconds * 1e3, "ms");
  seconds = seconds_a_run (scenario, QUO_TIME_NEVER, N_RUNS, &n_events);
  bench_print ("programs: broadcast on five nodes", n_events / seconds, "events/s");
  compare (path, "polls", "'5/s'");
  compare (path, "threads", "'167/s'");

  return 0;
}
