/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/try/print.h"

#include "base/each.h"
#include "base/error.h"
#include "base/shorten.h"
#include "cli/output/columns.h"
#include "cli/output/json.h"

/* The text report lists this many alerts for each run. */
#define LISTED_MAX 10
#define N_COLUMNS  6

static void
print_paragraph (const char *text, guint indent)
{
  g_autofree char *plain = quo_cli_plain (text);

  quo_cli_wrap (plain, indent);
}

static void
print_setup (const QuoExperimentSummary *summary)
{
  quo_cli_line ("%s", "");
  if (*quo_scenario_title (summary->scenario) != '\0')
    quo_cli_item ("", _ ("Experiment: %s"), quo_scenario_title (summary->scenario));
  quo_cli_line (_ ("Model checked: %s"), quo_model_spec (summary->model)->id);
  quo_cli_line ("%s", _ ("Settings:"));
  for (guint i = 0; i < summary->settings->len; i += 2)
    quo_cli_item ("  ", "%s = %s", (char *) summary->settings->pdata[i],
                  (char *) summary->settings->pdata[i + 1]);
  if (summary->remarks->len > 0)
    quo_cli_line ("%s", _ ("Remarks:"));
  quo_each_pointer (const char, remark, summary->remarks)
    quo_cli_item ("  ", "%s", remark);
}

/* A table that is too wide becomes a list. */
static void
print_table (char **cells)
{
  glong widths[N_COLUMNS] = { 0 };
  glong total = 0;

  for (guint i = 0; cells[i] != NULL; i++)
    widths[i % N_COLUMNS] = MAX (widths[i % N_COLUMNS], g_utf8_strlen (cells[i], -1));
  for (guint i = 0; i < N_COLUMNS; i++)
    total += widths[i] + 2;
  if (total <= QUO_CLI_COLUMNS)
    {
      quo_cli_table (cells, N_COLUMNS, N_COLUMNS, 1);
      return;
    }
  for (char **row = cells + N_COLUMNS; *row != NULL; row += N_COLUMNS)
    {
      g_autofree char *lead = g_strdup_printf (" %s  ", row[0]);

      quo_cli_item (lead, "%s → %s: %s", row[1], row[2], row[3]);
      quo_cli_item ("      ", "%s: %s; %s: %s", cells[4], row[4], cells[5], row[5]);
    }
}

static void
print_responses (const GPtrArray *responses)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) cells = NULL;

  g_strv_builder_add_many (builder, "", _ ("client"), _ ("node"), _ ("request"), _ ("real"),
                           _ ("simulated"), NULL);
  quo_each_pointer (const QuoExperimentResponse, response, responses)
    {
      g_autofree char *request = quo_shorten_text (response->request, QUO_SHOWN_VALUE);
      g_autofree char *real = quo_shorten_value (response->real, QUO_SHOWN_VALUE);
      g_autofree char *simulated = quo_shorten_value (response->simulated, QUO_SHOWN_VALUE);

      g_strv_builder_add_many (builder, response->is_same ? " " : "≠", response->client,
                               response->node, request, real, simulated, NULL);
    }
  cells = g_strv_builder_end (builder);
  print_table (cells);
  quo_each_pointer (const QuoExperimentResponse, response, responses)
    if (*response->error != '\0')
      quo_cli_item ("    ", "%s, %s: %s", response->client, response->request, response->error);
}

static gboolean
has_same_responses (const QuoExperimentResult *a, const QuoExperimentResult *b)
{
  if (a->responses->len != b->responses->len)
    return FALSE;
  for (guint i = 0; i < a->responses->len; i++)
    {
      const QuoExperimentResponse *x = a->responses->pdata[i];
      const QuoExperimentResponse *y = b->responses->pdata[i];

      if (!g_str_equal (x->request, y->request) || !g_str_equal (x->real, y->real)
          || !g_str_equal (x->node, y->node) || !g_str_equal (x->error, y->error))
        return FALSE;
    }

  return TRUE;
}

static void
print_run (const QuoExperimentSummary *summary, guint nth)
{
  const QuoExperimentResult *result = summary->runs->pdata[nth];
  guint n_alerts = result->alerts->len;
  guint first = 0;

  quo_cli_line ("%s", "");
  quo_cli_item ("", _ ("Run %u: %s"), nth + 1, result->title);
  if (*result->detail != '\0'
      && !g_ptr_array_find_with_equal_func (result->alerts, result->detail, g_str_equal, NULL))
    print_paragraph (result->detail, 4);
  for (guint i = 0; i < MIN (n_alerts, LISTED_MAX); i++)
    quo_cli_item ("    ", _ ("Alert: %s"), (char *) result->alerts->pdata[i]);
  if (n_alerts > LISTED_MAX)
    quo_cli_line (g_dngettext (GETTEXT_PACKAGE, "    … and %u more alert",
                               "    … and %u more alerts", n_alerts - LISTED_MAX),
                  n_alerts - LISTED_MAX);
  if (result->responses->len == 0)
    {
      quo_cli_item ("    ", "%s", result->outcomes);
      return;
    }

  while (!has_same_responses (summary->runs->pdata[first], result))
    first++;
  if (first < nth)
    quo_cli_line (_ ("    The responses are the same as in run %u."), first + 1);
  else
    print_responses (result->responses);
}

void
quo_cli_print_experiment (const QuoExperimentSummary *summary, gboolean is_recorded)
{
  quo_cli_item ("", "%s", summary->headline);
  if (is_recorded)
    quo_cli_item ("", "%s %s", summary->provenance, _ ("No server was started."));
  /* The runs with a violation come first. */
  for (int is_violation = TRUE; is_violation >= FALSE; is_violation--)
    for (guint i = 0; i < summary->runs->len; i++)
      if (((QuoExperimentResult *) summary->runs->pdata[i])->is_violation == is_violation)
        print_run (summary, i);
  quo_cli_line ("%s", "");
  print_paragraph (summary->prediction, 0);
  print_setup (summary);
}

static void
add_sentences (JsonBuilder *json, const char *name, const GPtrArray *sentences)
{
  quo_cli_json_begin_array (json, name);
  quo_each_pointer (const char, sentence, sentences)
    json_builder_add_string_value (json, sentence);
  json_builder_end_array (json);
}

static void
add_result (JsonBuilder *json, const QuoExperimentResult *result)
{
  quo_cli_json_text (json, "result", quo_experiment_finding_ids[result->finding]);
  quo_cli_json_text (json, "verdict", quo_verdict_ids[result->verdict->kind]);
  quo_cli_json_text (json, "message", result->detail);
  add_sentences (json, "alerts", result->alerts);
  quo_cli_json_begin_object (json, "operations");
  quo_cli_json_int (json, "ok", result->n_ok);
  quo_cli_json_int (json, "failed", result->n_failed);
  quo_cli_json_int (json, "indeterminate", result->n_indeterminate);
  json_builder_end_object (json);
}

static void
add_runs (JsonBuilder *json, const GPtrArray *runs)
{
  quo_cli_json_begin_array (json, "runs");
  for (guint i = 0; i < runs->len; i++)
    {
      const QuoExperimentResult *result = runs->pdata[i];

      json_builder_begin_object (json);
      quo_cli_json_int (json, "run", i + 1);
      add_result (json, result);
      quo_cli_json_begin_array (json, "responses");
      quo_each_pointer (const QuoExperimentResponse, response, result->responses)
        {
          json_builder_begin_object (json);
          quo_cli_json_text (json, "client", response->client);
          quo_cli_json_text (json, "node", response->node);
          quo_cli_json_text (json, "request", response->request);
          quo_cli_json_text (json, "real", response->real);
          quo_cli_json_text (json, "error", response->error);
          quo_cli_json_text (json, "simulated", response->simulated);
          quo_cli_json_bool (json, "same", response->is_same);
          json_builder_end_object (json);
        }
      json_builder_end_array (json);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

void
quo_cli_print_experiment_json (const QuoExperimentSummary *summary, gboolean is_recorded)
{
  g_autoptr (JsonBuilder) json = json_builder_new ();

  json_builder_begin_object (json);
  quo_cli_json_text (json, "title", quo_scenario_title (summary->scenario));
  quo_cli_json_text (json, "conclusion", summary->headline);
  quo_cli_json_text (json, "database", summary->database);
  quo_cli_json_text (json, "server", summary->name);
  quo_cli_json_text (json, "version", summary->version);
  quo_cli_json_text (json, "recorded", summary->recorded);
  quo_cli_json_bool (json, "from-recording", is_recorded);
  quo_cli_json_text (json, "anomaly", summary->anomaly);
  quo_cli_json_text (json, "model", quo_model_spec (summary->model)->id);
  for (guint i = 0; i < QUO_EXPERIMENT_N_FINDINGS; i++)
    quo_cli_json_int (json, quo_experiment_finding_ids[i], summary->counts[i]);
  quo_cli_json_text (json, "agreement", quo_experiment_agreement_ids[summary->agreement]);
  quo_cli_json_text (json, "prediction", summary->prediction);
  quo_cli_json_begin_object (json, "simulation");
  add_result (json, summary->simulation);
  json_builder_end_object (json);
  quo_cli_json_begin_object (json, "settings");
  for (guint i = 0; i < summary->settings->len; i += 2)
    quo_cli_json_text (json, summary->settings->pdata[i], summary->settings->pdata[i + 1]);
  json_builder_end_object (json);
  add_sentences (json, "remarks", summary->remarks);
  add_runs (json, summary->runs);
  quo_cli_json_warnings (json);
  json_builder_end_object (json);
  quo_cli_json_print (json);
}
