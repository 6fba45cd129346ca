/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/report/batch.h"
#include "cli/output/memory-guard.h"

#include "cli/output/warnings.h"

/* Exit statuses from the most severe to the least. A violation is conclusive, so it outranks an
 * incomplete check. */
static const QuoExit by_severity[] = {
  QUO_EXIT_USAGE, QUO_EXIT_INPUT, QUO_EXIT_UNEXPECTED, QUO_EXIT_CUT_SHORT, QUO_EXIT_OK,
};

static QuoExit
more_severe (QuoExit a, QuoExit b)
{
  for (guint i = 0; i < G_N_ELEMENTS (by_severity); i++)
    if (by_severity[i] == a || by_severity[i] == b)
      return by_severity[i];

  return a;
}

static void
add_error (const QuoReport *report, const char *type, const char *message)
{
  const QuoJunitCase test
    = { .name = type, .result = QUO_JUNIT_ERROR, .type = type, .message = message };

  if (report->junit != NULL && message != NULL)
    quo_junit_add (report->junit, &test);
}

/* As quo_cli_limit(), and also adds the limit to the report. */
QuoExit
quo_report_limit (const QuoReport *self, QuoRun *run)
{
  g_autofree char *limit = quo_run_limit_text (run);

  if (self->json != NULL)
    quo_cli_json_text (self->json, "limit", limit);
  add_error (self, "cut-short", limit);

  return quo_cli_limit (run);
}

static QuoExit
process_file (const char *file,
              const QuoReport *report,
              QuoBatchFunc process,
              gconstpointer options)
{
  g_autoptr (GError) error = NULL;

  if (report->json != NULL)
    json_builder_begin_object (report->json);
  if (report->junit != NULL)
    quo_junit_begin_suite (report->junit, file);

  QuoExit status = process (file, report, options, &error);

  quo_cli_progress_end ();
  if (error != NULL)
    {
      QuoExit failure
        = status == QUO_EXIT_USAGE ? quo_cli_usage ("%s", error->message) : quo_cli_fail (error);

      add_error (report, status == QUO_EXIT_CUT_SHORT ? "cut-short" : "input", error->message);
      status = status == QUO_EXIT_CUT_SHORT ? status : failure;
    }
  if (report->json != NULL)
    {
      quo_cli_json_text (report->json, "path", file);
      quo_cli_json_int (report->json, "exit-status", status);
      quo_cli_json_text (report->json, "error", error != NULL ? error->message : NULL);
      if (error != NULL)
        quo_cli_json_errors (report->json, error);
      quo_cli_json_warnings (report->json);
      json_builder_end_object (report->json);
    }

  g_autofree char *warnings = quo_cli_take_warnings ();

  if (report->junit != NULL)
    quo_junit_end_suite (report->junit, warnings);

  return status;
}

static void
print_summary (char **files, const QuoExit *statuses)
{
  static const char *const words[] = {
    [QUO_EXIT_INPUT] = N_ ("error"),
    [QUO_EXIT_USAGE] = N_ ("error"),
    [QUO_EXIT_UNEXPECTED] = N_ ("failed"),
    [QUO_EXIT_CUT_SHORT] = N_ ("undecided"),
  };
  guint n_files = g_strv_length (files);
  guint n_problems = 0;

  for (guint i = 0; i < n_files; i++)
    n_problems += statuses[i] != QUO_EXIT_OK;
  quo_cli_line (_ ("Files with failures, errors or undecided results: %u of %u"), n_problems,
                n_files);
  for (guint i = 0; i < n_files; i++)
    if (statuses[i] != QUO_EXIT_OK)
      quo_cli_line ("  %s: %s", files[i], _ (words[statuses[i]]));
}

static QuoExit
process_files (char **files, const QuoReport *report, QuoBatchFunc process, gconstpointer options)
{
  gboolean has_headings = files[1] != NULL && report->json == NULL && report->junit == NULL;
  g_autofree QuoExit *statuses = g_new0 (QuoExit, g_strv_length (files));
  QuoExit status = QUO_EXIT_OK;

  for (guint i = 0; files[i] != NULL; i++)
    {
      if (has_headings)
        quo_cli_line ("==> %s <==", files[i]);
      if (files[1] != NULL)
        quo_cli_guard_file (files[i]);
      statuses[i] = process_file (files[i], report, process, options);
      status = more_severe (status, statuses[i]);
      quo_cli_keep_status (status);
      if (has_headings)
        g_print ("\n");
    }
  if (has_headings)
    print_summary (files, statuses);

  return status;
}

/* Processes all @files, at least one, and returns the most severe of their exit statuses. */
QuoExit
quo_cli_batch (char **files, const char *format_name, QuoBatchFunc process, gconstpointer options)
{
  static const char *const formats[] = { "text", "json", "junit", NULL };
  g_autoptr (JsonBuilder) json = NULL;
  g_autoptr (QuoJunit) junit = NULL;
  gboolean is_single = files[1] == NULL;
  guint format;

  if (!quo_cli_format (format_name, formats, &format))
    return QUO_EXIT_USAGE;
  if (g_str_equal (formats[format], "json"))
    json = is_single ? json_builder_new () : quo_cli_json_new_list ("files");
  if (g_str_equal (formats[format], "junit"))
    junit = quo_junit_new ();

  QuoExit status = process_files (files, &(QuoReport){ json, junit }, process, options);
  g_autofree char *xml = junit != NULL ? quo_junit_to_xml (junit) : NULL;

  if (xml != NULL)
    quo_cli_document (xml);
  else if (json != NULL && !is_single)
    quo_cli_json_print_list (json);
  else if (json != NULL && status != QUO_EXIT_INPUT && status != QUO_EXIT_USAGE)
    quo_cli_json_print (json);

  return status;
}
