/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reports the anomalies of a search in the form of a sweep's, and stores them in its parts. */

#include "base/each.h"
#include "cli/commands/explore/search.h"
#include "cli/commands/explore/sweep-anomalies.h"
#include "cli/output/json.h"
#include "json/members.h"

static guint
count_anomalous (const QuoSearchResult *result)
{
  return result->anomalous != NULL ? result->anomalous->len : 0;
}

static void
write_runs (const QuoSearchResult *result, const char *key, JsonBuilder *json)
{
  quo_cli_json_begin_array (json, key);
  for (guint i = 0; i < count_anomalous (result); i++)
    {
      const QuoAnomalousRun *run = &g_array_index (result->anomalous, QuoAnomalousRun, i);

      json_builder_begin_object (json);
      quo_cli_json_int (json, "run", run->run);
      quo_cli_write_anomaly_findings (run->harm.anomalies, json);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
print_totals (const QuoAnomalyTotals *totals, gboolean has_counterexample)
{
  g_printerr (g_dngettext (GETTEXT_PACKAGE, "Anomaly found in %u of %u examined run\n",
                           "Anomaly found in %u of %u examined runs\n", totals->n_runs),
              totals->n_anomalous, totals->n_runs);
  quo_each (const QuoAnomalyGroup, group, totals->groups)
    {
      g_autofree char *title = quo_cli_plain (group->title);

      g_printerr (g_dngettext (GETTEXT_PACKAGE, "  %s: %u run, which is run %u\n",
                               "  %s: %u runs, first in run %u\n", group->n_runs),
                  title, group->n_runs, group->first_row);
    }
  if (!has_counterexample)
    g_printerr ("%s\n", _ ("Add --fail-on-anomaly to get a counterexample."));
}

/* Prints to standard error, and adds "anomalies" to the open object of @json. */
void
quo_search_print_anomalies (const QuoSearchResult *result, JsonBuilder *json)
{
  QuoAnomalyTotals totals = { 0 };

  for (guint i = 0; i < count_anomalous (result); i++)
    {
      const QuoAnomalousRun *run = &g_array_index (result->anomalous, QuoAnomalousRun, i);

      quo_anomaly_totals_add (&totals, &run->harm, run->run, 0);
    }
  totals.n_runs = result->n_examined;
  if (totals.n_anomalous > 0 && !result->is_anomaly)
    print_totals (&totals, result->scenario != NULL);
  quo_cli_json_begin_object (json, "anomalies");
  quo_cli_write_anomaly_totals (&totals, json);
  write_runs (result, "runs", json);
  json_builder_end_object (json);
  quo_anomaly_totals_clear (&totals);
}

/* Adds "anomalies" to the open content of a part. */
void
quo_search_store_anomalies (const QuoSearchResult *result, JsonBuilder *json)
{
  write_runs (result, "anomalies", json);
}

/* Adds those of a part's @content up to the run @last. Returns FALSE if they are malformed. */
gboolean
quo_search_load_anomalies (const QuoJson *content, guint last, QuoSearchResult *result)
{
  const QuoJson *runs = quo_json_get (content, "anomalies");

  if (runs != NULL && !quo_part_holds (runs, QUO_JSON_ARRAY))
    return FALSE;
  for (guint i = 0; i < quo_json_length (runs); i++)
    {
      const QuoJson *item = quo_json_nth (runs, i);
      QuoAnomalousRun run = { 0 };
      gboolean is_valid = quo_sweep_read_harm (item, &run.harm) && run.harm.anomalies != NULL
                          && quo_part_count (quo_json_get (item, "run"), G_MAXINT, &run.run);

      if (is_valid && run.run <= last)
        quo_search_result_add_anomalous (result, &run);
      quo_trial_harm_clear (&run.harm);
      if (!is_valid)
        return FALSE;
    }
  return TRUE;
}
