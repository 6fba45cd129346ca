/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quorate-cli: everything that needs no display. */

#include "cli/cli.h"

#include "base/error.h"
#include "cli/commands/describe/complete.h"
#include "cli/output/columns.h"
#include "cli/output/interrupt.h"
#include "cli/output/memory-guard.h"
#include "places.h"

#include <string.h>

/* The options of a command that takes a scenario, a trace or a history. */
#define ANY_RUN (QUO_CLI_SCENARIO | QUO_CLI_READING | QUO_CLI_PROGRAM)

static const QuoCommand commands[] = {
  { "run", "FILE…", N_("Simulate a scenario and report the result"),
    quo_command_run, ANY_RUN | QUO_CLI_BOUNDS | QUO_CLI_VERBOSE },
  { "export", "FILE -o OUT", N_("Export a figure, an animation, a lesson or a course"),
    quo_command_export, ANY_RUN | QUO_CLI_BOUNDS | QUO_CLI_FOLDER },
  { "convert", "FILE", N_("Convert a run to Mermaid, PlantUML, ShiViz or OTLP"),
    quo_command_convert, ANY_RUN },
  { "views", "FILE", N_("List the views available for a file"),
    quo_command_views, ANY_RUN },
  { "validate", "FILE…", N_("Check input files for errors"),
    quo_command_validate, QUO_CLI_SCENARIO | QUO_CLI_READING },
  { "describe", "[PROTOCOL]", N_("Describe a protocol, or list all protocols"),
    quo_command_describe, 0 },
  { "list", "[WORD…]", N_("List or search the bundled scenarios"),
    quo_command_list, QUO_CLI_VERBOSE },
  { "new", "STARTER", N_("Print a small scenario to start from"),
    quo_command_new, 0 },
  { "script", "FILE", N_("Convert random faults into script actions"),
    quo_command_script, QUO_CLI_SCENARIO | QUO_CLI_PROGRAM },
  { "search", "FILE", N_("Search for faults that violate a guarantee"),
    quo_command_search, QUO_CLI_PROGRAM },
  { "sweep", "FILE --measure NAME", N_("Run a scenario with many seeds and settings"),
    quo_command_sweep, QUO_CLI_PROGRAM },
  { "test", "-w NAME --bin PROGRAM", N_("Test a program with a Maelstrom workload"),
    quo_command_test, 0 },
  { "check", "FILE…", N_("Check a history, or answer a typed exercise"),
    quo_command_check, ANY_RUN | QUO_CLI_BOUNDS | QUO_CLI_VERBOSE },
  { "handout", "FILE", N_("Make a copy of an exercise without its solution"),
    quo_command_handout, 0 },
  { "grade", "FILE ANSWER…", N_("Mark students' answers to an exercise"),
    quo_command_grade, 0 },
  { "monitor", "FILE", N_("Report replication lag and stale reads"),
    quo_command_monitor, QUO_CLI_SCENARIO | QUO_CLI_READING },
  { "advise", "[ANSWER…|STRATEGY]", N_("Recommend a model and database settings"),
    quo_command_advise, QUO_CLI_SCENARIO | QUO_CLI_VERBOSE },
  { "spectrum", "[FILE]", N_("Measure the cost of each consistency level"),
    quo_command_spectrum, QUO_CLI_VERBOSE },
  { "try", "[EXPERIMENT]", N_("Run an experiment on a real database"),
    quo_command_try, QUO_CLI_SCENARIO },
};

#define CALL_WIDTH 28

static void
print_help (void)
{
  g_print (_("Usage:\n  quorate-cli COMMAND [OPTION…]\n\nCommands:\n"));
  for (guint i = 0; i < G_N_ELEMENTS (commands); i++)
    {
      g_autofree char *call = g_strdup_printf ("%s %s", commands[i].id,
                                               commands[i].arguments);

      quo_cli_entry (call, CALL_WIDTH, _(commands[i].summary));
    }
  g_print ("\n");
  quo_cli_wrap (_("FILE is a path, “-” for standard input, a link from the web page, or a bundled "
                  "scenario (see “list”). "
                  "Run “quorate-cli COMMAND --help” for a command's options and examples."), 0);
}

static QuoExit
unknown_command (const char *name)
{
  const char *names[G_N_ELEMENTS (commands) + 1] = { NULL };
  const char *nearest;

  for (guint i = 0; i < G_N_ELEMENTS (commands); i++)
    names[i] = commands[i].id;
  nearest = quo_nearest_name (name, names);
  if (nearest != NULL)
    return quo_cli_usage (_("unknown command “%s”; did you mean “%s”?"), name,
                          nearest);

  return quo_cli_usage (_("unknown command “%s”"), name);
}

static QuoExit
run_command (int    argc,
             char **argv)
{
  if (argc < 2)
    return quo_cli_usage ("%s", _("no command given"));
  for (guint i = 0; argc > 2 && g_str_equal (argv[1], "help") && i < G_N_ELEMENTS (commands); i++)
    if (g_str_equal (argv[2], commands[i].id))
      return quo_cli_execute (&commands[i], 2, (char *[]) { argv[2], (char *) "--help", NULL });
  if (g_str_equal (argv[1], "--help") || g_str_equal (argv[1], "-h")
      || g_str_equal (argv[1], "help"))
    {
      print_help ();
      return QUO_EXIT_OK;
    }
  if (g_str_equal (argv[1], "--complete") && argc > 2)
    {
      quo_cli_complete (commands, G_N_ELEMENTS (commands), argv + 2);
      return QUO_EXIT_OK;
    }
  if (g_str_equal (argv[1], "--version"))
    {
      g_print ("quorate-cli %s\n", QUORATE_VERSION);
      return QUO_EXIT_OK;
    }

  for (guint i = 0; i < G_N_ELEMENTS (commands); i++)
    if (g_str_equal (argv[1], commands[i].id))
      return quo_cli_execute (&commands[i], argc - 1, argv + 1);

  return unknown_command (argv[1]);
}

int
main (int   argc,
      char *argv[])
{
  quo_places_set_up ();
  quo_cli_open ();
  quo_cli_prepare_interrupts ();
  quo_cli_guard_memory ();

  return quo_cli_close (run_command (argc, argv));
}
