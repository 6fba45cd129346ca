/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/check/workload-verdict.h"

#include "base/each.h"
#include "cli/output/json.h"
#include "cli/output/warnings.h"

#include <stdio.h>

/* @name is NULL for the default. Returns FALSE after reporting an invalid one. */
gboolean
quo_cli_parse_checker (const char *name, QuoChecker *ret_checker)
{
  g_autofree char *names = g_strjoinv (", ", (char **) quo_checker_ids);

  for (*ret_checker = 0; quo_checker_ids[*ret_checker] != NULL; ++*ret_checker)
    if (g_str_equal (quo_checker_ids[*ret_checker], name != NULL ? name : "auto"))
      return TRUE;
  quo_cli_usage (_ ("unknown checker “%s”; expected one of: %s"), name, names);

  return FALSE;
}

void
quo_cli_print_workload (const QuoWorkloadVerdict *verdict)
{
  const char *id = quo_checker_ids[verdict->checker];

  if (verdict->kind == QUO_VERDICT_HOLDS)
    quo_cli_item ("✓ ", _ ("Workload checker %s: valid"), id);
  else if (verdict->kind == QUO_VERDICT_VIOLATED)
    quo_cli_item ("✗ ", _ ("Workload checker %s: invalid"), id);
  else
    quo_cli_item ("? ", _ ("Workload checker %s: undecided"), id);
  quo_each_pointer (const char, line, verdict->lines)
    quo_cli_item ("  ", "%s", line);
  fflush (stdout);
}

/* Explains an exit status that disagrees with @verdict.
 * @deciding: the verdict of the model that the status reports
 * @is_named: --model asks for that model */
void
quo_cli_explain_status (const QuoReport *report,
                        const char *name,
                        const QuoWorkloadVerdict *verdict,
                        const QuoVerdict *deciding,
                        gboolean is_named)
{
  const char *checker = quo_checker_ids[verdict->checker];
  gboolean is_text = report->json == NULL && report->junit == NULL;

  if (verdict->kind == QUO_VERDICT_HOLDS && deciding->kind == QUO_VERDICT_VIOLATED)
    {
      g_autofree char *text = g_strdup_printf (
        is_named
          ? _ ("The workload is valid, but the exit status is 3 because the model %s is "
               "violated. To check only the workload, use “--checker %s” without --model.")
          : _ ("The workload is valid, but the exit status is 3 because the strongest model, "
               "%s, is violated. To check only the workload, use “--checker %s”."),
        quo_model_spec (deciding->model)->id, checker);

      if (is_text)
        quo_cli_item ("", "%s", text);
      else
        quo_cli_file_warning ("valid-workload", name, text);
    }
  else if (is_text && !is_named && verdict->kind != deciding->kind
           && verdict->kind != QUO_VERDICT_UNDECIDED)
    quo_cli_item ("",
                  _ ("The strongest model decides the exit status. With “--checker %s”, the "
                     "workload checker decides."),
                  checker);
}

void
quo_cli_warn_of_workload (const char *name, const QuoWorkloadVerdict *verdict)
{
  if (verdict->lacks_acknowledgment)
    quo_cli_file_warning (
      "no-acknowledgment", name,
      _ ("warning: no update was acknowledged, so the valid workload is weak evidence"));
}

static void
write_json (JsonBuilder *json, const QuoWorkloadVerdict *verdict)
{
  quo_cli_json_begin_object (json, "workload-check");
  quo_cli_json_text (json, "checker", quo_checker_ids[verdict->checker]);
  quo_cli_json_text (json, "verdict", quo_verdict_ids[verdict->kind]);
  if (verdict->anomaly != NULL)
    quo_cli_json_text (json, "anomaly", verdict->anomaly);
  quo_cli_json_begin_array (json, "sentences");
  quo_each_pointer (const char, line, verdict->lines)
    json_builder_add_string_value (json, line);
  json_builder_end_array (json);
  quo_each (const QuoWorkloadCount, count, verdict->counts)
    quo_cli_json_int (json, count->id, (gint64) count->n);
  quo_cli_json_begin_array (json, "assumptions");
  quo_each_pointer (const QuoAssumption, assumption, verdict->assumptions)
    {
      json_builder_begin_object (json);
      quo_cli_json_text (json, "id", assumption->id);
      quo_cli_json_text (json, "text", assumption->text);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  json_builder_end_object (json);
}

/* Adds the verdict to a JSON or JUnit report. Test cases agree with the exit status, so it is one
 * only if it @decides. */
void
quo_cli_report_workload (const QuoReport *report,
                         const QuoWorkloadVerdict *verdict,
                         gboolean decides)
{
  static const QuoJunitResult results[] = {
    [QUO_VERDICT_HOLDS] = QUO_JUNIT_PASSED,
    [QUO_VERDICT_VIOLATED] = QUO_JUNIT_FAILURE,
    [QUO_VERDICT_UNDECIDED] = QUO_JUNIT_ERROR,
  };
  const char *id = quo_checker_ids[verdict->checker];
  g_autofree char *text = quo_workload_verdict_text (verdict);

  if (report->json != NULL)
    write_json (report->json, verdict);
  if (report->junit == NULL)
    return;
  quo_junit_add_property (report->junit, "workload.checker", id);
  quo_junit_add_property (report->junit, "workload.verdict", quo_verdict_ids[verdict->kind]);
  quo_junit_add_property (report->junit, "workload.summary", verdict->lines->pdata[0]);
  /* The name does not depend on which variant of a checker was detected. */
  if (decides)
    quo_junit_add (report->junit, &(QuoJunitCase){ "workload", results[verdict->kind],
                                                   quo_verdict_ids[verdict->kind],
                                                   verdict->lines->pdata[0], text });
}
