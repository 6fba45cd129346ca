/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Loads and runs the scenario that a command is given. */

#include "cli/cli.h"
#include "base/error.h"
#include "json/members.h"
#include "cli/options/overrides.h"
#include "cli/options/program.h"
#include "cli/options/reading.h"
#include "record/record.h"
#include "scenario/migrate.h"
#include "scenario/program.h"
#include "cli/output/warnings.h"

#include <string.h>

static void
show_progress (QuoTime  done,
               QuoTime  total,
               gpointer user_data)
{
  quo_cli_progress (_("Simulating"), (double) done / (double) MAX (total, 1));
}

/* Runs the scenario, shows the progress, and warns if the run differs from the saved one. */
QuoRun *
quo_cli_simulate (QuoScenario *scenario,
                  const char  *file)
{
  show_progress (0, 0, NULL);

  QuoRun *run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, show_progress, NULL);
  g_autofree char *unrepeatable = quo_run_program_warning (run);
  g_autofree char *changed = quo_record_check (run);

  quo_cli_progress_end ();
  quo_cli_warn (unrepeatable);
  quo_cli_file_warning ("run-changed", file, changed);

  return run;
}

/* Whether the run ends, and can be repeated without starting the user's program. */
static gboolean
is_self_contained (QuoScenario *scenario)
{
  return !quo_scenario_has_programs (scenario) && quo_scenario_until (scenario) != QUO_TIME_NEVER;
}

/* Loads a scenario for a command that runs variants of it, and reports its warnings. */
QuoScenario *
quo_cli_load (const char  *file,
              char       **settings,
              GError     **error)
{
  g_autoptr (QuoLoaded) loaded = quo_cli_read (file, QUO_INPUT_SCENARIO, settings, error);
  QuoScenario *scenario = loaded != NULL ? g_steal_pointer (&loaded->scenario) : NULL;
  g_autoptr (GPtrArray) warnings = NULL;
  const QuoJson *record;

  if (scenario == NULL)
    return NULL;
  warnings = quo_scenario_warnings (scenario);
  quo_cli_warnings (warnings);

  /* No variant can tell whether the saved run has changed. */
  record = quo_json_get (quo_scenario_json (scenario), "saved-with");
  if ((quo_json_get (record, "run") != NULL || quo_scenario_is_saved_before (scenario, 4))
      && !quo_scenario_has_programs (scenario))
    quo_run_unref (quo_cli_simulate (scenario, file));

  return scenario;
}

/* As quo_cli_load(), for a scenario that must have a task. */
QuoScenario *
quo_cli_load_exercise (const char  *file,
                       GError     **error)
{
  g_autoptr (QuoScenario) scenario = quo_cli_load (file, NULL, error);

  if (scenario == NULL || quo_scenario_task (scenario) != NULL)
    return g_steal_pointer (&scenario);
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT,
               _("%s: the scenario has no “task”, so it is not an exercise"), file);

  return NULL;
}

/* Returns the run of a scenario, a trace or a history, with the options for verdicts applied,
 * and reports its warnings. */
QuoRun *
quo_cli_load_run (const char    *file,
                  QuoLoadKind    kinds,
                  GError       **error)
{
  g_autoptr (QuoLoaded) loaded = quo_cli_read (file, kinds, NULL, error);
  g_autoptr (GPtrArray) warnings = NULL;
  QuoRun *run;

  if (loaded == NULL)
    return NULL;
  run = loaded->run != NULL ? g_steal_pointer (&loaded->run)
                            : quo_cli_simulate (loaded->scenario, file);
  quo_cli_progress (_("Examining the run"), 0);
  warnings = quo_run_warnings (run);
  quo_run_add_focus_warnings (run, warnings);
  quo_cli_warnings (warnings);
  quo_run_set_overrides (run, quo_cli_bounds ());

  return run;
}

/* Says on standard error if a limit cut the run short, and returns the exit status for
 * that. */
QuoExit
quo_cli_limit (QuoRun *run)
{
  g_autofree char *limit = quo_run_limit_text (run);
  g_autofree char *end = NULL;
  g_autoptr (GError) error = NULL;

  if (limit == NULL)
    return QUO_EXIT_OK;

  end = quo_time_format_short (quo_run_end (run), 4);
  g_printerr (_("quorate-cli: the run was cut short at %s: %s\n"), end, limit);
  if (quo_run_status (run) == QUO_SIM_PROGRAM
      && !quo_cli_can_vary (quo_run_scenario (run), &error))
    quo_cli_fail (error);

  return QUO_EXIT_CUT_SHORT;
}

/* Writes @scenario with its "saved-with" record. @run is its run, or NULL. */
gboolean
quo_cli_save (QuoScenario  *scenario,
              QuoRun       *run,
              const char   *path,
              GError      **error)
{
  /* With the digest of its run, a later version can tell that the scenario runs differently. */
  g_autoptr (QuoRun) own = run == NULL && is_self_contained (scenario)
                           ? quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL) : NULL;
  g_autoptr (QuoScenario) stamped = quo_record_add (scenario, run != NULL ? run : own);
  g_autofree char *json = quo_scenario_to_json (stamped);
  g_autofree char *escaped = quo_cli_escape_json (json);
  const char *text = path == NULL || quo_cli_is_stdout (path) ? escaped : json;
  g_autofree char *warning = quo_record_warning (run);

  if (!quo_cli_output (path, text, strlen (text), error))
    return FALSE;
  if (warning != NULL)
    g_printerr ("quorate-cli: %s: %s\n", path, warning);

  return TRUE;
}

/* Saves the scenario to @path and prints that, or else prints the scenario. Returns
 * FALSE after it has reported an error. */
gboolean
quo_cli_write (QuoScenario *scenario,
               const char  *path)
{
  g_autoptr (GError) error = NULL;

  if (!quo_cli_save (scenario, NULL, path, &error))
    quo_cli_fail (error);
  else if (path != NULL && !quo_cli_is_stdout (path))
    quo_cli_line ("%s", path);

  return error == NULL;
}
