/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The command "script": random faults as actions of a script. */

#include "cli/cli.h"

QuoExit
quo_command_script (int    argc,
                    char **argv)
{
  g_autofree char *output = NULL;
  const GOptionEntry entries[] = {
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output,
      N_("Output file (default: standard output)"), "OUT" },
    { NULL }
  };
  g_autoptr (QuoScenario) scripted = NULL;
  g_autoptr (QuoRun) run = NULL;
  g_autoptr (GError) error = NULL;
  QuoExit status;

  if (!quo_cli_parse ("script FILE", entries, &argc, &argv, &status))
    return status;
  if (argc != 2)
    return quo_cli_usage ("%s", _("“script” requires exactly one file"));

  run = quo_cli_load_run (argv[1], QUO_INPUT_SCENARIO, &error);
  if (run == NULL)
    return quo_cli_fail (error);
  scripted = quo_scenario_with_chaos_scripted (quo_run_scenario (run), quo_run_trace (run), &error);
  if (scripted == NULL)
    return quo_cli_fail (error);

  return quo_cli_write (scripted, output) ? quo_cli_limit (run) : QUO_EXIT_INPUT;
}
