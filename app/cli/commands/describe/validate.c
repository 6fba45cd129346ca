/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The command "validate": it reads files without running them. */

#include "cli/commands/advise/advise.h"
#include "cli/options/reading.h"
#include "cli/output/json.h"
#include "evidence/mermaid.h"
#include "history/origin.h"
#include "scenario/controls.h"

static void
warn_about_history (const char *file,
                    QuoHistory *history)
{
  const GPtrArray *assumptions = quo_history_assumptions (history);

  for (guint i = 0; assumptions != NULL && i < assumptions->len; i++)
    {
      const QuoAssumption *assumption = assumptions->pdata[i];

      if (quo_assumption_is_warning (assumption))
        quo_cli_file_warning (assumption->id, file, assumption->text);
    }
}

/* @error gets one line for each invalid lesson. */
static gboolean
validate_lessons (QuoCourse  *course,
                  GError    **error)
{
  g_autofree char *bundled = quo_data_path ("scenarios");

  for (guint i = 0; i < quo_course_n_entries (course); i++)
    {
      GError *cause = NULL;
      g_autoptr (QuoScenario) lesson = quo_course_open (course, i, bundled, &cause);
      g_autoptr (GPtrArray) warnings = lesson != NULL ? quo_scenario_warnings (lesson) : NULL;

      quo_cli_warnings (warnings);
      if (lesson != NULL && quo_controls_check (lesson, &cause))
        continue;
      if (*error != NULL)
        g_prefix_error (&cause, "%s\n", (*error)->message);
      g_clear_error (error);
      *error = cause;
    }

  return *error == NULL;
}

/* A diagram with malformed annotations can be drawn, but not checked. */
static gboolean
validate_annotations (QuoRun  *run,
                      GError **error)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);
  const GError *cause = info != NULL ? quo_mermaid_annotation_error (info) : NULL;

  if (cause != NULL)
    g_propagate_error (error, g_error_copy (cause));

  return cause == NULL;
}

/* Adds the file's object to @json. */
static gboolean
validate (const char  *file,
          JsonBuilder *json)
{
  g_autofree char *strategy
    = g_file_test (file, G_FILE_TEST_EXISTS) ? NULL : quo_advise_find_strategy (file);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLoaded) loaded
    = quo_cli_read (strategy != NULL ? strategy : file, QUO_INPUT_ANY, NULL, &error);
  g_autoptr (GPtrArray) warnings = NULL;
  gboolean is_course = loaded != NULL && loaded->course != NULL;

  for (guint i = 2; loaded != NULL && i <= quo_cli_n_runs (loaded->run); i++)
    {
      g_autoptr (QuoRun) run = quo_cli_read_run (loaded->run, i, &error);

      if (run == NULL)
        g_clear_pointer (&loaded, quo_loaded_free);
    }
  if (loaded != NULL
      && ((loaded->scenario != NULL && !quo_controls_check (loaded->scenario, &error))
          || (loaded->run != NULL && !validate_annotations (loaded->run, &error))
          || (is_course && !validate_lessons (loaded->course, &error))))
    g_clear_pointer (&loaded, quo_loaded_free);
  json_builder_begin_object (json);
  quo_cli_json_text (json, "path", file);
  quo_cli_json_bool (json, "valid", loaded != NULL);
  if (loaded == NULL)
    {
      g_auto (GStrv) lines = g_strsplit (error->message, "\n", -1);

      if (!is_course)
        quo_cli_fail (error);
      for (guint i = 0; is_course && lines[i] != NULL; i++)
        quo_cli_fail (&(GError) { .message = lines[i] });
      quo_cli_json_text (json, "error", error->message);
      quo_cli_json_errors (json, error);
    }
  else
    {
      warnings = loaded->scenario != NULL ? quo_scenario_warnings (loaded->scenario) : NULL;
      quo_cli_warnings (warnings);
      if (loaded->kind == QUO_INPUT_HISTORY)
        warn_about_history (file, quo_run_history (loaded->run));
      quo_cli_json_text (json, "format", loaded->format);
    }
  quo_cli_json_warnings (json);
  g_free (quo_cli_take_warnings ());
  json_builder_end_object (json);

  return loaded != NULL;
}

/* Every file is checked, also after one that is wrong. */
QuoExit
quo_command_validate (int    argc,
                      char **argv)
{
  g_autoptr (JsonBuilder) json = quo_cli_json_new_list ("files");
  gboolean is_json;
  QuoExit status;

  if (!quo_cli_parse_format ("validate FILE…", &argc, &argv, &is_json, &status))
    return status;
  if (argc < 2)
    return quo_cli_usage ("%s", _("“validate” requires at least one file"));

  quo_cli_read_all_runs ();
  status = QUO_EXIT_OK;
  for (int i = 1; i < argc; i++)
    if (!validate (argv[i], json))
      status = QUO_EXIT_INPUT;
    else if (!is_json)
      quo_cli_line (_("%s: valid"), argv[i]);
  if (is_json)
    quo_cli_json_print_list (json);

  return status;
}
