/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The command "convert": a run in the notation of another tool. */

#include "cli/cli.h"

#include "export/notation.h"

#include <stdio.h>
#include <string.h>

/* By its name, else by the name of the file, else Mermaid. */
static gboolean
choose_notation (const char *name,
                 const char *output,
                 guint      *ret_notation)
{
  for (guint i = 0; name == NULL && output != NULL && i < QUO_N_NOTATIONS; i++)
    if (g_str_has_suffix (output, quo_notation_suffixes[i]))
      name = quo_notation_ids[i];

  return quo_cli_format (name, quo_notation_ids, ret_notation);
}

static gboolean
parse_date (const char *text,
            gint64     *ret_ns)
{
  g_autoptr (GTimeZone) utc = g_time_zone_new_utc ();
  g_autoptr (GDateTime) date = NULL;

  if (text == NULL)
    return TRUE;
  date = g_str_equal (text, "now") ? g_date_time_new_now_utc ()
                                   : g_date_time_new_from_iso8601 (text, utc);
  if (date == NULL || g_date_time_get_year (date) <= 1970 || g_date_time_get_year (date) > 2100)
    {
      quo_cli_usage (_("--date must be “now” or a timestamp between 1971 and 2100, such as %s"),
                     "2024-05-01T12:00:00Z");
      return FALSE;
    }
  *ret_ns = g_date_time_to_unix (date) * QUO_SECOND;

  return TRUE;
}

static gboolean
parse_stretch (const char         *from,
               const char         *to,
               QuoNotationOptions *options)
{
  g_autoptr (GError) error = NULL;

  if ((from != NULL && !quo_time_parse (from, &options->from, &error))
      || (to != NULL && !quo_time_parse (to, &options->to, &error)))
    quo_cli_usage ("%s", error->message);
  else if (to != NULL && options->to <= MAX (options->from, 0))
    quo_cli_usage ("%s", _("--to must be later than --from"));
  else
    return TRUE;

  return FALSE;
}

static QuoExit
convert (QuoRun             *run,
         QuoNotation         notation,
         QuoNotationOptions *options,
         const char         *words,
         const char         *output)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoFind) only = NULL;
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *text = NULL;

  if (words != NULL && (only = quo_find_new (words, quo_run_trace (run), NULL, &error)) == NULL)
    return quo_cli_usage ("--only: %s", error->message);
  options->only = only;
  options->warnings = warnings;
  text = quo_notation_write (run, notation, options, &error);
  if (text == NULL
      || !quo_cli_output_text (output, text, notation == QUO_NOTATION_OTLP, &error))
    return quo_cli_fail (error);
  for (guint i = 0; i < warnings->len; i++)
    g_printerr (_("quorate-cli: warning: %s\n"), (char *) warnings->pdata[i]);

  return quo_cli_limit (run);
}

/**
 * quo_command_convert:
 * @argc: of the command
 * @argv: of the command
 *
 * Returns: how to exit
 */
QuoExit
quo_command_convert (int    argc,
                     char **argv)
{
  g_autofree char *format = NULL, *output = NULL, *date = NULL;
  g_autofree char *from = NULL, *to = NULL, *only = NULL;
  QuoNotationOptions options = { 0 };
  const GOptionEntry entries[] = {
    { "format", 'f', 0, G_OPTION_ARG_STRING, &format,
      N_("Output format: mermaid, mermaid-states, plantuml, shiviz or otlp"),
      "mermaid|mermaid-states|plantuml|shiviz|otlp" },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output, N_("Output file"), "OUT" },
    { "all", 0, 0, G_OPTION_ARG_NONE, &options.is_all,
      N_("Sequence diagram: draw every heartbeat instead of collapsing them"), NULL },
    { "from", 0, 0, G_OPTION_ARG_STRING, &from,
      N_("Start of the time range to draw"), "TIME" },
    { "to", 0, 0, G_OPTION_ARG_STRING, &to,
      N_("End of the time range to draw"), "TIME" },
    { "only", 0, 0, G_OPTION_ARG_STRING, &only,
      N_("Draw only events that match a filter, such as “kind:AppendEntries lost”"), "FILTER" },
    { "date", 0, 0, G_OPTION_ARG_STRING, &date,
      N_("OTLP: start time of the run, or “now” (default: 1 January 2000)"), "DATE" },
    { NULL }
  };
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoRun) run = NULL;
  QuoExit status;
  guint notation;

  if (!quo_cli_parse ("convert FILE", entries, &argc, &argv, &status))
    return status;
  if (argc != 2)
    return quo_cli_usage ("%s", _("“convert” requires exactly one file"));
  if (!choose_notation (format, output, &notation) || !parse_date (date, &options.epoch_ns)
      || !parse_stretch (from, to, &options))
    return QUO_EXIT_USAGE;
  if ((from != NULL || to != NULL || only != NULL) && notation != QUO_NOTATION_MERMAID
      && notation != QUO_NOTATION_PLANTUML)
    return quo_cli_usage ("%s", _("--from, --to and --only apply only to sequence diagrams"));

  run = quo_cli_load_run (argv[1], QUO_INPUT_TRACEABLE, &error);
  if (run == NULL)
    return quo_cli_refuse (error);

  return convert (run, (QuoNotation) notation, &options, only, output);
}
