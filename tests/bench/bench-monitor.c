/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How long the monitor takes for a million events, and whether twice as many take twice
 * as long. */

#include "bench.h"
#include "sim/sim.h"

#include "monitor/monitor.h"
#include "run/run.h"

static const struct
{
  const char *protocol;
  const char *options;
} cases[] = {
  { "raft", "\"snapshot-entries\": 10000" },
  { "primary-backup", "" },
  { "quorum-store", "" },
  { "gossip", "" },
};

static void
measure (guint   nth,
         guint64 n_events)
{
  g_autofree char *text = g_strdup_printf (
    "{ \"quorate\": 1, \"title\": \"bench\", \"protocol\": \"%s\", \"options\": { %s },"
    "  \"nodes\": { \"count\": 5, \"prefix\": \"S\" }, \"until\": \"10000s\","
    "  \"limits\": { \"events\": %" G_GUINT64_FORMAT ", \"memory\": \"4GiB\" },"
    "  \"clients\": [ { \"id\": \"a\", \"at\": \"S1\", \"workload\":"
    "    { \"rate\": \"200/s\", \"reads\": 0.5, \"keys\": 1000 } } ] }",
    cases[nth].protocol, cases[nth].options, n_events);
  g_autofree char *title = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario =
    quo_scenario_new_from_data ("bench", text, strlen (text), &error);
  g_autoptr (QuoSimConfig) config = NULL;
  g_autoptr (QuoSim) sim = NULL;
  g_autoptr (QuoMonitor) monitor = NULL;
  double since;
  double n;

  g_assert_no_error (error);
  config = quo_scenario_config (scenario);
  sim = quo_sim_new (config);
  quo_sim_run (sim, QUO_TIME_NEVER, 0, NULL);
  since = bench_thread ();
  monitor = quo_monitor_new (sim);
  since = bench_thread () - since;
  n = quo_trace_length (quo_sim_trace (sim));
  title = g_strdup_printf ("monitor, %s, %.2g events", cases[nth].protocol, n);
  bench_print (title, since, "s");
  bench_print ("  an event", since / n * 1e9, "ns");
}

int
main (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      measure (i, 500000);
      measure (i, 1000000);
    }

  return 0;
}
