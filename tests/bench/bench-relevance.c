/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What relevance adds to opening a run of a million events, and whether its cost per event is the
 * same for a quarter of them. Opening is what the window does before its first frame. */

#include "bench.h"

#include "run/index.h"
#include "run/verdicts.h"
#include "story/relevance/relevance.h"

#define N_EVENTS  1000000
#define N_REPEATS 7

/* The targets: the share of the time to open, and the growth of the cost per event. */
#define SHARE_MAX  0.10
#define GROWTH_MAX 1.5

#define CLIENT                                                   \
  "\"clients\": [{ \"id\": \"a\", \"at\": \"S1\", \"workload\":" \
  "  { \"rate\": \"200/s\", \"reads\": 0.5, \"keys\": 1000 } }],"

static const struct
{
  const char *title;
  const char *protocol;
  guint n_nodes;
  const char *keys;
} cases[] = {
  { "raft", "raft", 5, CLIENT "\"options\": { \"snapshot-entries\": 10000 }," },
  { "raft, idle", "raft", 5, "" },
  { "primary-backup", "primary-backup", 5, CLIENT },
  { "quorum-store", "quorum-store", 5, CLIENT },
  { "gossip", "gossip", 5, CLIENT },
  { "swim, 1000 nodes", "swim", 1000, "" },
};

typedef struct
{
  double opening;   /* seconds per event */
  double relevance; /* seconds per event */
} Cost;

static Cost
open_once (QuoScenario *scenario)
{
  double start = bench_thread ();
  g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);

  quo_run_prepare_replay (run, NULL);
  quo_run_index (run);
  quo_run_monitor (run);
  quo_run_preview_verdicts (run);

  double opened = bench_thread ();

  quo_run_relevance (run);
  return (Cost){ (opened - start) / quo_run_n_events (run),
                 (bench_thread () - opened) / quo_run_n_events (run) };
}

/* Returns the least cost of each part. */
static Cost
measure (guint nth, guint n_events)
{
  g_autofree char *text
    = g_strdup_printf ("{ \"quorate\": 1, \"protocol\": \"%s\", %s \"until\": \"100000s\","
                       "  \"nodes\": { \"count\": %u, \"prefix\": \"S\" },"
                       "  \"limits\": { \"events\": %u, \"memory\": \"4GiB\" } }",
                       cases[nth].protocol, cases[nth].keys, cases[nth].n_nodes, n_events);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("bench", text, strlen (text), &error);
  Cost least = { G_MAXDOUBLE, G_MAXDOUBLE };

  g_assert_no_error (error);
  for (guint i = 0; i < N_REPEATS; i++)
    {
      Cost cost = open_once (scenario);

      least = (Cost){ MIN (least.opening, cost.opening), MIN (least.relevance, cost.relevance) };
    }
  return least;
}

int
main (void)
{
  gboolean is_met = TRUE;

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      Cost small = measure (i, N_EVENTS / 4);
      Cost large = measure (i, N_EVENTS);
      g_autofree char *title = g_strdup_printf ("%s: opening, per event", cases[i].title);

      bench_print (title, large.opening * 1e9, "ns");
      bench_print ("  relevance, per event", large.relevance * 1e9, "ns");
      bench_print ("  relevance / opening", 100 * large.relevance / large.opening, "%");
      bench_print ("  cost per event / that of a quarter of the events",
                   large.relevance / small.relevance, "");
      is_met &= large.relevance <= SHARE_MAX * large.opening
                && large.relevance <= GROWTH_MAX * small.relevance;
    }
  g_print ("%s\n", is_met ? "All targets are met." : "A target is missed.");

  return is_met ? 0 : 1;
}
