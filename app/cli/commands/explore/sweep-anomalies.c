/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/explore/sweep-anomalies.h"

#include "base/each.h"
#include "cli/commands/explore/part.h"
#include "cli/commands/explore/sweep-rows.h"
#include "cli/output/json.h"
#include "json/members.h"

void
quo_cli_write_anomaly_findings (const GArray *anomalies, JsonBuilder *json)
{
  quo_cli_json_begin_array (json, "findings");
  quo_each (const QuoTrialAnomaly, anomaly, anomalies)
    {
      json_builder_begin_object (json);
      quo_cli_json_text (json, "kind", anomaly->kind);
      quo_cli_json_text (json, "title", anomaly->title);
      quo_cli_json_text (json, "text", anomaly->text);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

void
quo_sweep_anomalies_init (QuoSweepAnomalies *self, gboolean lists_runs)
{
  *self = (QuoSweepAnomalies){ 0 };
  if (lists_runs)
    self->runs = json_builder_begin_array (json_builder_new ());
}

void
quo_sweep_anomalies_add (QuoSweepAnomalies *self, QuoGrid *grid, const QuoTrial *trial)
{
  quo_anomaly_totals_add (&self->totals, &trial->harm, trial->scenario, trial->seed);
  if (self->runs == NULL || trial->harm.anomalies == NULL)
    return;
  json_builder_begin_object (self->runs);
  quo_sweep_write_row (grid, trial->scenario, self->runs);
  quo_cli_json_int (self->runs, "seed", (gint64) trial->seed);
  quo_cli_write_anomaly_findings (trial->harm.anomalies, self->runs);
  json_builder_end_object (self->runs);
}

static void
print_group (const QuoAnomalyGroup *group, QuoGrid *grid)
{
  g_autofree char *title = quo_cli_plain (group->title);
  g_autofree char *settings = quo_sweep_describe_row (grid, group->first_row);
  g_autofree char *first = g_strdup_printf ("%" G_GUINT64_FORMAT "%s", group->first_seed, settings);

  g_printerr (g_dngettext (GETTEXT_PACKAGE, "  %s: %u run, with seed %s\n",
                           "  %s: %u runs, first with seed %s\n", group->n_runs),
              title, group->n_runs, first);
}

/* Prints to standard error, because scripts read standard output. */
void
quo_sweep_anomalies_print (const QuoSweepAnomalies *self, QuoGrid *grid)
{
  const QuoAnomalyTotals *totals = &self->totals;
  g_autofree char *headline = quo_anomaly_totals_headline (totals);
  guint n_unknown = totals->n_runs - totals->n_known_recoveries;

  if (headline != NULL)
    {
      g_printerr ("%s\n", headline);
      quo_each (const QuoAnomalyGroup, group, totals->groups)
        print_group (group, grid);
    }
  if (totals->n_by_test[QUO_HARM_IGNORED] > 0)
    g_printerr ("%s\n", _ ("Anomalies are unknown for the parts that do not record them."));
  else if (totals->n_by_test[QUO_HARM_OBSERVED] > 0)
    g_printerr ("%s\n",
                _ ("Recovery was not tested; run the seeds with --fail-on-anomaly to test it."));
  else if (n_unknown > 0)
    g_printerr (g_dngettext (GETTEXT_PACKAGE, "Recovery is unknown for %u of %u run.\n",
                             "Recovery is unknown for %u of %u runs.\n", totals->n_runs),
                n_unknown, totals->n_runs);
}

/* Adds the counts to the open object "anomalies". */
void
quo_cli_write_anomaly_totals (const QuoAnomalyTotals *totals, JsonBuilder *json)
{
  quo_cli_json_int (json, "count", totals->n_anomalous);
  quo_cli_json_int (json, "examined", totals->n_runs - totals->n_by_test[QUO_HARM_IGNORED]);
  quo_cli_json_int (json, "recovery-tested", totals->n_known_recoveries);
  quo_cli_json_begin_array (json, "kinds");
  for (guint i = 0; totals->groups != NULL && i < totals->groups->len; i++)
    {
      const QuoAnomalyGroup *group = &g_array_index (totals->groups, QuoAnomalyGroup, i);

      json_builder_begin_object (json);
      quo_cli_json_text (json, "kind", group->kind);
      quo_cli_json_text (json, "title", group->title);
      quo_cli_json_int (json, "count", group->n_runs);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

/* No run can be added afterwards. */
void
quo_sweep_anomalies_write (const QuoSweepAnomalies *self, JsonBuilder *json)
{
  g_assert (self->runs != NULL);
  quo_cli_json_begin_object (json, "anomalies");
  quo_cli_write_anomaly_totals (&self->totals, json);
  json_builder_set_member_name (json, "runs");
  json_builder_add_value (json, json_builder_get_root (json_builder_end_array (self->runs)));
  json_builder_end_object (json);
}

void
quo_sweep_anomalies_clear (QuoSweepAnomalies *self)
{
  quo_anomaly_totals_clear (&self->totals);
  g_clear_object (&self->runs);
}

/* Adds an object to the open array of a part. It has "recovery" only if that was to be tested. */
void
quo_sweep_write_harm (const QuoTrialHarm *harm, JsonBuilder *json)
{
  g_assert (harm->test != QUO_HARM_IGNORED);
  json_builder_begin_object (json);
  if (harm->test == QUO_HARM_WITH_RECOVERY)
    quo_cli_json_bool (json, "recovery", harm->knows_recovery);
  if (harm->anomalies != NULL)
    quo_cli_write_anomaly_findings (harm->anomalies, json);
  json_builder_end_object (json);
}

static gboolean
read_finding (const QuoJson *json, QuoTrialHarm *harm)
{
  static const char *const keys[] = { "kind", "title", "text" };

  if (!quo_part_holds (json, QUO_JSON_OBJECT))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (!quo_part_holds (quo_json_get (json, keys[i]), QUO_JSON_STRING))
      return FALSE;
  quo_trial_harm_add (harm, quo_json_get_text (json, "kind"), quo_json_get_text (json, "title"),
                      quo_json_get_text (json, "text"));

  return TRUE;
}

/* Fills the empty @harm. Returns FALSE unless quo_sweep_write_harm() could have written @json. */
gboolean
quo_sweep_read_harm (const QuoJson *json, QuoTrialHarm *harm)
{
  if (!quo_part_holds (json, QUO_JSON_OBJECT))
    return FALSE;

  const QuoJson *recovery = quo_json_get (json, "recovery");
  const QuoJson *findings = quo_json_get (json, "findings");

  if ((recovery != NULL && !quo_part_holds (recovery, QUO_JSON_BOOL))
      || (findings != NULL && !quo_part_holds (findings, QUO_JSON_ARRAY)))
    return FALSE;
  harm->test = recovery != NULL ? QUO_HARM_WITH_RECOVERY : QUO_HARM_OBSERVED;
  harm->knows_recovery = recovery != NULL && quo_json_truth (recovery);
  for (guint i = 0; i < quo_json_length (findings); i++)
    if (!read_finding (quo_json_nth (findings, i), harm))
      return FALSE;

  return TRUE;
}
