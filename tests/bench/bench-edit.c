/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Measures how long an edit of a starter with a workload blocks the main thread, and how soon an edit
 * of a starter without one has its captions and its ending. */

#include "base/data-path.h"
#include "common/document.h"
#include "document/edit-review.h"
#include "scenario/automatic-until.h"

#include "bench.h"

#define SECONDS_MAX        0.1
#define ENDING_SECONDS_MAX 0.5
#define N_EDITS            3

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

static QuoReviewExtent
show_only_ending (gpointer unused)
{
  return QUO_REVIEW_ENDING;
}

/* Returns the seconds from a crash of the first node, just after the first action, to the contrast;
 * or 0 without them. @blocked is raised to the CPU time that the main thread has used meanwhile. */
static double
time_ending (const char *path, double *blocked)
{
  g_autoptr (QuoScenario) starter = quo_scenario_new_from_starter (path, NULL);
  g_autoptr (QuoDocument) document = quo_document_new ();
  g_autoptr (QuoPlayer) player = quo_player_new (document);
  g_autoptr (QuoEditReview) review = quo_edit_review_new (document, player, show_only_ending, NULL);
  g_autoptr (JsonObject) crash = json_object_new ();
  g_autofree char *node = quo_scenario_participant (starter, 0);
  QuoTime first = quo_scenario_n_actions (starter) > 0 ? quo_scenario_action_time (starter, 0) : 0;

  quo_document_set_scenario (document, starter, NULL);
  quo_document_wait_for_verdicts (document);
  quo_document_set_time (document, first + QUO_MILLISECOND);
  json_object_set_string_member (crash, "do", "crash");
  json_object_set_string_member (crash, "node", node);

  double began = bench_now (), began_thread = bench_thread ();

  if (!quo_document_act (document, crash, NULL))
    return 0;
  while (quo_document_is_running (document) || quo_edit_review_is_under_way (review))
    g_main_context_iteration (NULL, TRUE);

  double used = bench_thread () - began_thread;

  *blocked = MAX (*blocked, used);
  return quo_edit_review_ending (review) != NULL ? bench_now () - began : 0;
}

int
main (void)
{
  static const char *const folders[] = { "starters", "start" };
  double longest = 0, latest = 0;

  for (guint i = 0; i < G_N_ELEMENTS (folders); i++)
    {
      g_autofree char *folder = quo_data_path (folders[i]);
      g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);

      for (const char *name = NULL; (name = g_dir_read_name (dir)) != NULL;)
        {
          if (!g_str_has_suffix (name, QUO_SCENARIO_SUFFIX))
            continue;

          g_autofree char *path = g_build_filename (folder, name, NULL);
          double seconds = time_starter (path), ending = time_ending (path, &seconds);

          bench_print (name, 1000 * seconds, "ms");
          longest = MAX (longest, seconds);
          latest = MAX (latest, ending);
        }
    }
  bench_print ("the latest contrast", 1000 * latest, "ms");
  bench_print ("the longest edit", 1000 * longest, "ms");
  return longest <= 0 || longest > SECONDS_MAX || latest <= 0 || latest > ENDING_SECONDS_MAX;
}
