/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The command "views": which views a scenario has. */

#include "cli/cli.h"

#include "diagram/pages/pair.h"
#include "diagram/pages/registry.h"

QuoExit
quo_command_views (int    argc,
                   char **argv)
{
  const QuoDiagramClass * const *classes = quo_diagram_classes ();
  g_autoptr (QuoRun) run = NULL;
  g_autoptr (GError) error = NULL;
  QuoExit status;

  if (!quo_cli_parse ("views FILE", NULL, &argc, &argv, &status))
    return status;
  if (argc != 2)
    return quo_cli_usage ("%s", _("“views” requires exactly one file"));

  run = quo_cli_load_run (argv[1], QUO_INPUT_RUNNABLE, &error);
  if (run == NULL)
    return quo_cli_fail (error);
  for (guint i = 0; classes[i] != NULL; i++)
    if (classes[i]->is_offered (run))
      g_print ("%s\n", classes[i]->id);
  if (quo_diagram_class_find ("figure")->is_offered (run))
    g_print ("figure\n");
  for (guint i = 0; quo_diagram_pair_get (i) != NULL; i++)
    if (quo_diagram_pair_get (i)->is_offered (run))
      g_print ("%s\n", quo_diagram_pair_get (i)->id);

  return quo_cli_limit (run);
}
