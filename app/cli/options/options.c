/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Parses the options of a command, and reports errors. */

#include "cli/cli.h"

#include "cli/options/arguments.h"
#include "base/error.h"
#include "cli/options/help.h"
#include "input/loader.h"
#include "cli/options/overrides.h"
#include "cli/options/program.h"
#include "cli/options/reading.h"
#include "scenario/program.h"
#include "scenario/errors.h"

#include <string.h>

/* While it is set, a command only tells its options. */
static GArray *wanted_options;

/* The QuoCliShared options of the command that is being executed. */
static guint shared;

/* The name of that command, or NULL before one is chosen. */
static const char *command_id;

static gboolean is_verbose;

static const GOptionEntry verbose_options[] = {
  { "verbose", 'v', 0, G_OPTION_ARG_NONE, &is_verbose, N_("Print the full report"), NULL },
  { NULL }
};

gboolean
quo_cli_is_verbose (void)
{
  return is_verbose;
}

QuoExit
quo_cli_execute (const QuoCommand  *command,
                 int                argc,
                 char             **argv)
{
  shared = command->shared;
  command_id = command->id;

  return command->run (argc, argv);
}

/* Returns the command's GOptionEntry items without running it. Their arg_data is not
 * valid. */
GArray *
quo_cli_options_of (const QuoCommand *command)
{
  char *argv[] = { (char *) command->id, NULL };

  wanted_options = g_array_new (FALSE, FALSE, sizeof (GOptionEntry));
  quo_cli_execute (command, 1, argv);

  return g_steal_pointer (&wanted_options);
}

static GArray *
collect_options (const GOptionEntry *help,
                 const GOptionEntry *own)
{
  GArray *all = g_array_new (TRUE, TRUE, sizeof (GOptionEntry));
  const GOptionEntry *groups[] = {
    help,
    own,
    shared & QUO_CLI_VERBOSE ? verbose_options : NULL,
    shared & QUO_CLI_SCENARIO ? quo_cli_scenario_options : NULL,
    shared & QUO_CLI_BOUNDS ? quo_cli_bounds_options : NULL,
    shared & QUO_CLI_BOUNDS && shared & QUO_CLI_READING ? quo_cli_convention_options () : NULL,
    shared & QUO_CLI_READING ? quo_cli_reading_options : NULL,
    shared & QUO_CLI_PROGRAM ? quo_cli_program_options : NULL,
  };

  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    for (const GOptionEntry *entry = groups[i]; entry != NULL && entry->long_name != NULL; entry++)
      g_array_append_vals (all, entry, 1);

  return all;
}

/* Operands are inputs, and a command's own options that take a file name are outputs. Checking
 * them here covers every command before its work starts. */
static gboolean
check_files (const GOptionEntry  *own,
             char               **operands,
             GError             **error)
{
  guint n_from_stdin = 0;

  for (guint i = 0; operands[i] != NULL; i++)
    {
      g_autofree char *path = quo_shipped_find (operands[i]);
      g_autoptr (GPtrArray) files = quo_loader_list_files (path);

      for (guint k = 0; k < files->len; k++)
        quo_cli_protect (files->pdata[k]);
      n_from_stdin += g_str_equal (path, "-");
    }
  if (n_from_stdin > 1)
    {
      g_set_error_literal (error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE,
                           _("standard input (“-”) can be read only once"));
      return FALSE;
    }
  if (!quo_cli_may_write ("-", error))
    return FALSE;
  quo_cli_protect_program ();
  for (; own != NULL && own->long_name != NULL; own++)
    {
      const char *path = own->arg == G_OPTION_ARG_FILENAME ? *(char **) own->arg_data : NULL;

      if (path != NULL && !quo_cli_may_write (path, error))
        return FALSE;
      if (g_str_equal (own->long_name, "output") && (shared & QUO_CLI_FOLDER) == 0
          && !quo_cli_check_folder (path, error))
        return FALSE;
      if (path != NULL && quo_cli_is_stdout (path))
        quo_cli_reserve_stdout ();
    }

  return TRUE;
}

/* Takes the options out of @argv, the shared ones too, and refuses outputs that are inputs.
 * @command is the name with its arguments, for the usage line. Returns FALSE and sets
 * @ret_exit after it has printed help or an error. */
gboolean
quo_cli_parse (const char          *command,
               const GOptionEntry  *entries,
               int                 *argc,
               char              ***argv,
               QuoExit             *ret_exit)
{
  g_autoptr (GOptionContext) context = g_option_context_new (NULL);
  g_autoptr (GError) error = NULL;
  gboolean is_help = FALSE;
  const GOptionEntry help[] = {
    { "help", 'h', 0, G_OPTION_ARG_NONE, &is_help, N_("Show this help"), NULL },
    { NULL }
  };
  g_autoptr (GArray) all = collect_options (help, entries);

  if (wanted_options != NULL)
    {
      g_array_append_vals (wanted_options, all->data, all->len);
      *ret_exit = QUO_EXIT_OK;
      return FALSE;
    }

  /* GOption's own help exits by itself and names the whole program. */
  g_option_context_set_help_enabled (context, FALSE);
  g_option_context_add_main_entries (context, (GOptionEntry *) all->data, GETTEXT_PACKAGE);
  if (shared & QUO_CLI_PROGRAM)
    quo_cli_take_program (argc, *argv);
  if (!quo_cli_parse_arguments (context, (GOptionEntry *) all->data, argc, *argv, &error))
    {
      *ret_exit = quo_cli_usage ("%s", error->message);
      return FALSE;
    }
  if (is_help)
    {
      quo_cli_print_help (command, (GOptionEntry *) all->data);
      *ret_exit = QUO_EXIT_OK;
      return FALSE;
    }
  if (!check_files (entries, *argv + 1, &error))
    {
      *ret_exit = quo_cli_refuse (error);
      return FALSE;
    }
  *ret_exit = QUO_EXIT_USAGE;

  return quo_cli_check_overrides () && quo_cli_check_reading ();
}

/* As quo_cli_parse(), for a command whose only own option is "--format text|json". */
gboolean
quo_cli_parse_format (const char   *command,
                      int          *argc,
                      char       ***argv,
                      gboolean     *ret_is_json,
                      QuoExit      *ret_exit)
{
  static const char * const formats[] = { "text", "json", NULL };
  g_autofree char *name = NULL;
  const GOptionEntry entries[] = {
    { "format", 'f', 0, G_OPTION_ARG_STRING, &name,
      N_("Output format (default: text)"), "text|json" },
    { NULL }
  };
  guint format;

  if (!quo_cli_parse (command, entries, argc, argv, ret_exit)
      || !quo_cli_format (name, formats, &format))
    return FALSE;
  *ret_is_json = format != 0;

  return TRUE;
}

/* Reports a wrong command line, and returns the exit status for it. */
QuoExit
quo_cli_usage (const char *format,
               ...)
{
  g_autofree char *text = NULL;
  g_autofree char *line = NULL;
  va_list args;

  va_start (args, format);
  text = g_strdup_vprintf (format, args);
  va_end (args);
  line = quo_cli_plain (text);
  if (command_id != NULL)
    g_printerr (_("quorate-cli: %s\nTry “quorate-cli %s --help”.\n"), line, command_id);
  else
    g_printerr (_("quorate-cli: %s\nTry “quorate-cli --help”.\n"), line);

  return QUO_EXIT_USAGE;
}

/* Reports wrong input, and returns the exit status for it. */
QuoExit
quo_cli_fail (const GError *error)
{
  quo_cli_progress_end ();
  for (; error != NULL; error = quo_scenario_error_next (error))
    {
      g_autofree char *line = quo_cli_plain (error->message);

      g_printerr ("quorate-cli: %s\n", line);
    }

  return QUO_EXIT_INPUT;
}

/* Reports @error as wrong usage if an option caused it, and otherwise as wrong input. */
QuoExit
quo_cli_refuse (const GError *error)
{
  return error->domain == G_OPTION_ERROR ? quo_cli_usage ("%s", error->message)
                                         : quo_cli_fail (error);
}

/* Finds @text among @formats; NULL is the first. Returns FALSE after it has reported an
 * unknown one. */
gboolean
quo_cli_format (const char         *text,
                const char * const *formats,
                guint              *ret_format)
{
  g_autofree char *all = NULL;

  *ret_format = 0;
  if (text == NULL)
    return TRUE;
  for (guint i = 0; formats[i] != NULL; i++)
    if (g_str_equal (text, formats[i]))
      {
        *ret_format = i;
        return TRUE;
      }
  all = g_strjoinv (", ", (char **) formats);
  quo_cli_usage (_("--format must be one of %s, not “%s”"), all, text);

  return FALSE;
}

/* Parses the time of an option; without @text, @ret_time stays. Returns FALSE after it
 * has reported a wrong or negative one. */
gboolean
quo_cli_time (const char *option,
              const char *text,
              QuoTime    *ret_time)
{
  g_autoptr (GError) error = NULL;

  if (text == NULL)
    return TRUE;
  if (!quo_time_parse (text, ret_time, &error))
    {
      quo_cli_usage ("%s: %s", option, error->message);
      return FALSE;
    }
  if (*ret_time < 0)
    {
      quo_cli_usage (_("%s: the time must not be negative"), option);
      return FALSE;
    }

  return TRUE;
}
