/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Runs an experiment on real servers, or reports a recording of such runs. */

#include "base/file.h"
#include "cli/commands/try/print.h"
#include "cli/options/links.h"
#include "cli/options/overrides.h"
#include "cli/options/reading.h"
#include "cli/output/interrupt.h"
#include "cli/output/warnings.h"
#include "experiment/session.h"
#include "scenario/warnings.h"

#include <glib/gstdio.h>

#define INPUT_BYTES_MAX (256U << 20)

typedef struct
{
  const char *runs; /* NULL unless the option was given */
  guint n_runs;
  const char *output;
  gboolean is_json;
  gboolean wants_recorded;
} Options;

static GBytes *
read_text (const char *path, const char *fragment, GError **error)
{
  if (fragment != NULL)
    {
      char *linked = quo_cli_read_link (fragment, error);

      return linked != NULL ? g_bytes_new_take (linked, strlen (linked)) : NULL;
    }

  g_autoptr (QuoDecoder) decoder = quo_decoder_open (path, NULL, error);
  GString *text = decoder != NULL
                    ? quo_decoder_read_all (decoder, QUO_TEXT_VERBATIM, INPUT_BYTES_MAX, error)
                    : NULL;

  return text != NULL ? g_string_free_to_bytes (text) : NULL;
}

/* The recording is saved first, so that a failure to summarize it loses nothing. */
static QuoExit
report (const Options *options, const char *name, GBytes *recording, gboolean is_recorded)
{
  g_autoptr (GError) save_error = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoExperimentSummary) summary = NULL;

  if (options->output != NULL)
    quo_cli_output (options->output, g_bytes_get_data (recording, NULL),
                    g_bytes_get_size (recording), &save_error);
  summary = quo_experiment_summary_new (name, recording, &error);
  if (summary == NULL)
    return quo_cli_fail (error);
  if (options->is_json)
    quo_cli_print_experiment_json (summary, is_recorded);
  else
    quo_cli_print_experiment (summary, is_recorded);

  if (!is_recorded && summary->runs->len < options->n_runs)
    g_printerr (g_dngettext (GETTEXT_PACKAGE,
                             "quorate-cli: the experiment stopped after %u of %u run\n",
                             "quorate-cli: the experiment stopped after %u of %u runs\n",
                             options->n_runs),
                summary->runs->len, options->n_runs);
  if (save_error != NULL)
    return quo_cli_fail (save_error);
  if (summary->counts[QUO_EXPERIMENT_INCONCLUSIVE] == summary->runs->len)
    return QUO_EXIT_CUT_SHORT;

  return summary->agreement == QUO_EXPERIMENT_DISAGREES ? QUO_EXIT_UNEXPECTED : QUO_EXIT_OK;
}

static char *
find_recording (QuoScenario *scenario)
{
  g_autofree char *folder = quo_data_path ("scenarios");

  return quo_experiment_bundled_recording (folder, scenario);
}

static QuoExit
report_bundled (const Options *options, const char *file, QuoScenario *scenario)
{
  g_autofree char *path = find_recording (scenario);
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) recording = NULL;

  if (path == NULL)
    return quo_cli_usage (_ ("%s has no bundled recording; --recorded requires an unchanged "
                             "experiment from the list of “quorate-cli try”"),
                          file);
  quo_cli_protect (path);
  recording = read_text (path, NULL, &error);

  return recording != NULL ? report (options, path, recording, TRUE) : quo_cli_fail (error);
}

static void
on_progress (double fraction, const char *text, gpointer cancellable)
{
  if (quo_cli_was_interrupted ())
    g_cancellable_cancel (cancellable);
  quo_cli_progress (text, fraction);
}

static QuoExit
fail_to_record (const char *file, QuoScenario *scenario, const GError *error)
{
  gboolean is_missing = error->domain == QUO_EXPERIMENT_SESSION_ERROR
                        && error->code != QUO_EXPERIMENT_SESSION_ERROR_FAILED;
  g_autofree char *path = is_missing ? find_recording (scenario) : NULL;
  g_autofree char *plain = quo_cli_plain (file);
  QuoExit status = quo_cli_fail (error);

  if (path != NULL)
    g_printerr (_ ("To see recorded runs instead, use “quorate-cli try %s --recorded”.\n"), plain);
  else if (is_missing)
    g_printerr ("%s\n", _ ("With --recorded, the bundled experiments need no server. "
                           "“quorate-cli try” lists them."));

  return status;
}

/* Real runs take long and cannot be repeated exactly, so a bad path is reported before them. */
static gboolean
check_output (const char *path, GError **error)
{
  if (quo_cli_is_stdout (path) || quo_file_can_replace (path, error))
    return TRUE;
  g_prefix_error (error, _ ("%s: cannot be written: "), path);

  return FALSE;
}

static QuoExit
record (const Options *options, const char *file, QuoScenario *scenario)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) recording = NULL;
  QuoExit status = QUO_EXIT_OK;

  if (options->output != NULL && !check_output (options->output, &error))
    return quo_cli_fail (error);

  quo_cli_catch_interrupts ();
  quo_experiment_record (scenario, options->n_runs, on_progress, cancellable, cancellable,
                         &recording, &error);
  quo_cli_progress_end ();
  quo_cli_release_interrupts ();
  if (recording != NULL)
    status = report (options, options->output != NULL ? options->output : file, recording, FALSE);
  if (quo_cli_was_interrupted ())
    return quo_cli_exit_interrupted (QUO_EXIT_CUT_SHORT,
                                     _ ("interrupted; the servers have been stopped"));

  return error != NULL ? fail_to_record (file, scenario, error) : status;
}

static QuoExit
try_scenario (const Options *options, const char *file, QuoLoader *loader)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLoaded) loaded = quo_loader_require (loader, QUO_INPUT_SCENARIO, &error)
                                   ? quo_loader_read (loader, NULL, &error)
                                   : NULL;
  g_autoptr (QuoScenario) scenario
    = loaded != NULL ? quo_cli_override (loaded->scenario, NULL, &error) : NULL;
  g_autoptr (GPtrArray) warnings = NULL;

  if (scenario == NULL)
    return quo_cli_refuse (error);
  warnings = quo_scenario_warnings (scenario);
  quo_cli_warnings (warnings);
  if (quo_experiment_database_of (scenario) == NULL)
    {
      g_set_error (&error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_MISSING,
                   _ ("%s is not an experiment, because it has no “experiment” key. "
                      "“quorate-cli try” lists the bundled experiments."),
                   file);
      return quo_cli_fail (error);
    }

  return options->wants_recorded ? report_bundled (options, file, scenario)
                                 : record (options, file, scenario);
}

/* The input is read only once, since it may be a pipe. */
static QuoExit
try_file (const Options *options, const char *file)
{
  g_autoptr (GError) error = NULL;
  const char *fragment = quo_cli_link_fragment (file);
  g_autofree char *path
    = fragment != NULL ? quo_cli_input_name (file) : quo_cli_find_input (file, &error);
  g_autoptr (GBytes) text = path != NULL ? read_text (path, fragment, &error) : NULL;
  g_autoptr (QuoLoader) loader = NULL;

  if (text != NULL)
    loader
      = quo_loader_new (path, g_bytes_get_data (text, NULL), g_bytes_get_size (text), NULL, &error);
  if (loader == NULL)
    return quo_cli_fail (error);
  if (quo_loader_trace_format (loader) != QUO_EVIDENCE_RECORDING)
    return try_scenario (options, file, loader);
  if (options->runs != NULL || quo_cli_scenario_option () != NULL)
    return quo_cli_usage (_ ("%s cannot be used with a recording"),
                          options->runs != NULL ? "--runs" : quo_cli_scenario_option ());

  return report (options, path, text, TRUE);
}

static QuoExit
dispatch (Options *options, int argc, char **argv)
{
  guint64 n_runs = 1;

  if (argc > 2)
    return quo_cli_usage ("%s", _ ("“try” takes at most one experiment"));
  if (options->runs != NULL
      && !g_ascii_string_to_unsigned (options->runs, 10, 1, QUO_EXPERIMENT_RUNS_MAX, &n_runs, NULL))
    return quo_cli_usage (_ ("--runs must be an integer from 1 to %d"), QUO_EXPERIMENT_RUNS_MAX);
  if (options->wants_recorded && (options->runs != NULL || quo_cli_scenario_option () != NULL))
    return quo_cli_usage (_ ("%s cannot be used with a recording"),
                          options->runs != NULL ? "--runs" : quo_cli_scenario_option ());
  options->n_runs = (guint) n_runs;
  if (argc == 2)
    return try_file (options, argv[1]);
  if (options->runs != NULL || options->output != NULL || options->wants_recorded
      || quo_cli_scenario_option () != NULL)
    return quo_cli_usage ("%s", _ ("without an experiment, “try” accepts only --format"));

  return quo_cli_list_experiments (options->is_json);
}

QuoExit
quo_command_try (int argc, char **argv)
{
  static const char *const formats[] = { "text", "json", NULL };
  g_autofree char *runs = NULL;
  g_autofree char *output = NULL;
  g_autofree char *name = NULL;
  gboolean wants_recorded = FALSE;
  const GOptionEntry entries[] = {
    { "runs", 0, 0, G_OPTION_ARG_STRING, &runs,
      N_ ("Number of runs, each on a fresh cluster (default: 1)"), "N" },
    { "recorded", 0, 0, G_OPTION_ARG_NONE, &wants_recorded,
      N_ ("Report the bundled recording instead of starting servers"), NULL },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output, N_ ("Save the recording to a file"),
      "FILE" },
    { "format", 'f', 0, G_OPTION_ARG_STRING, &name, N_ ("Output format (default: text)"),
      "text|json" },
    { NULL },
  };
  guint format;
  QuoExit status;

  if (!quo_cli_parse ("try [EXPERIMENT]", entries, &argc, &argv, &status))
    return status;
  if (!quo_cli_format (name, formats, &format))
    return QUO_EXIT_USAGE;

  return dispatch (&(Options){ runs, 1, output, format != 0, wants_recorded }, argc, argv);
}
