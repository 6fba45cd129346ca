/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Measures how long an edit of a starter with a workload blocks the main thread. */

#include "base/data-path.h"
#include "document/document.h"
#include "scenario/automatic-until.h"

#include "bench.h"

#define SECONDS_MAX 0.1
#define N_EDITS     3

static const char *const workloads[] = {
  "{\"rate\": \"5/s\", \"operations\": 6}",
  "{\"rate\": \"5/s\"}",
  "{\"rate\": \"10/s\", \"keys\": 1000}",
  "{\"rate\": \"100/s\", \"keys\": 1000, \"operations\": 1000}",
};

/* Returns the median CPU time of a change of the seed, in seconds. */
static double
time_edits (QuoScenario *scenario)
{
  g_autoptr (QuoDocument) document = quo_document_new ();
  double times[N_EDITS];

  quo_document_set_scenario (document, scenario, NULL);
  for (guint i = 0; i < N_EDITS; i++)
    {
      g_autofree char *seed = g_strdup_printf ("%u", i + 2);
      g_autoptr (QuoScenario) edited
        = quo_scenario_with_value_json (quo_document_scenario (document), "/seed", seed, NULL);

      double began = bench_thread ();

      quo_document_edit (document, edited, "Seed", TRUE);
      times[i] = bench_thread () - began;
    }
  quo_document_wait (document);
  return bench_quantile (times, N_EDITS, 0.5);
}

/* Returns the time of the slowest workload, or 0 if the starter has no client. */
static double
time_starter (const char *path)
{
  g_autoptr (QuoScenario) starter = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoScenario) sketch
    = quo_scenario_with_value_json (starter, "/" QUO_AUTOMATIC_UNTIL, "true", NULL);
  double longest = 0;

  for (guint i = 0; i < G_N_ELEMENTS (workloads) && quo_scenario_n_values (sketch, "/clients"); i++)
    {
      g_autoptr (QuoScenario) loaded
        = quo_scenario_with_value_json (sketch, "/clients/0/workload", workloads[i], NULL);

      g_assert_nonnull (loaded);

      double seconds = time_edits (loaded);

      longest = MAX (longest, seconds);
    }
  return longest;
}

int
main (void)
{
  g_autofree char *folder = quo_data_path ("starters");
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  double longest = 0;

  for (const char *name = NULL; (name = g_dir_read_name (dir)) != NULL;)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      double seconds = g_str_has_suffix (name, QUO_SCENARIO_SUFFIX) ? time_starter (path) : 0;

      if (seconds > 0)
        bench_print (name, 1000 * seconds, "ms");
      longest = MAX (longest, seconds);
    }
  bench_print ("the longest edit", 1000 * longest, "ms");
  return longest <= 0 || longest > SECONDS_MAX;
}
