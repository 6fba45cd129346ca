/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The search for a schedule of faults that breaks what a scenario expects. */

#include "cli/commands/explore/search.h"

#include "cli/report/result.h"
#include "cli/output/interrupt.h"
#include "cli/options/program.h"
#include "cli/output/warnings.h"
#include "cli/options/models.h"
#include "scenario/form/canonical.h"

#include <string.h>

#define RUNS_MAX 100000000

typedef struct
{
  guint          n_runs_max;
  volatile gint *is_cancelled;
  gint64         until; /* of the machine's clock, µs; 0: no limit */
} Watch;

static void
show_progress (guint    n_done,
               guint    n_total,
               gpointer user_data)
{
  Watch *self = user_data;

  if (self->until > 0 && g_get_monotonic_time () >= self->until)
    g_atomic_int_set (self->is_cancelled, 1);
  quo_cli_progress (_("Searching"), (double) n_done / n_total);
}

/* "crash,pause" */
static gboolean
parse_failures (const char *text,
                guint      *ret_failures)
{
  g_auto (GStrv) names = g_strsplit (text != NULL ? text : "", ",", -1);

  *ret_failures = 0;
  for (guint i = 0; names[i] != NULL; i++)
    {
      guint known = 0;

      while (quo_failure_ids[known] != NULL
             && strcmp (quo_failure_ids[known], names[i]) != 0)
        known++;
      if (quo_failure_ids[known] == NULL)
        {
          g_autofree char *all = g_strjoinv (", ", (char **) quo_failure_ids);

          quo_cli_usage (_("unknown fault type “%s”; available types: %s"), names[i],
                         all);
          return FALSE;
        }
      *ret_failures |= 1u << known;
    }

  return TRUE;
}

static gboolean
parse_time (const char *text,
            Watch      *watch)
{
  QuoTime time;

  if (text == NULL)
    return TRUE;
  if (!quo_cli_time ("--time", text, &time))
    return FALSE;
  watch->until = g_get_monotonic_time () + time / QUO_MICROSECOND;

  return TRUE;
}

static gboolean
make_key (const QuoSearchPlan  *plan,
          const char           *file,
          char                **settings,
          QuoPartKey           *ret_key,
          GError              **error)
{
  g_autofree char *options = g_strdup_printf (
    "%s %u %" G_GUINT64_FORMAT " %u%s", plan->only != NULL ? plan->only : "",
    plan->failures, plan->seed, plan->n_runs, plan->fails_on_anomaly ? " anomaly" : "");

  return quo_part_key_init (ret_key, file, settings, plan->scenario, options, error);
}

/* Parts that were made with --no-fail-on-anomaly join too. Their anomalies have no
 * counterexample, and only their first runs were examined. */
static QuoExit
join_parts (const QuoSearchPlan  *plan,
            QuoPartKey           *key,
            char                **settings,
            QuoSearchReport      *report,
            char                **files)
{
  g_auto (QuoSearchResult) found = { 0 };
  g_auto (QuoPartKey) lenient_key = { 0 };
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) parts = NULL;
  QuoSearchPlan lenient = *plan;

  lenient.fails_on_anomaly = FALSE;
  lenient.n_examined = QUO_SEARCH_EXAMINED;
  key->lenient = &lenient_key;
  if (make_key (&lenient, files[0], settings, &lenient_key, &error))
    parts = quo_part_read (files, key, &error);
  key->lenient = NULL;
  if (parts == NULL)
    return quo_cli_fail (error);
  if (((const QuoPartFile *) parts->pdata[0])->is_lenient)
    plan = &lenient;
  if (!quo_search_join (parts, plan, &found, &error))
    return quo_cli_fail (error);
  report->is_partial = found.scenario == NULL && found.n_runs < plan->n_runs;
  report->is_unverified = !((const QuoPartFile *) parts->pdata[0])->matches_key;

  return quo_search_print (report, &found);
}

static QuoExit
search (const QuoSearchPlan *plan,
        const QuoPartKey    *key,
        Watch               *watch,
        QuoSearchReport     *report)
{
  g_auto (QuoSearchResult) found = { 0 };
  g_autoptr (GError) error = NULL;

  report->is_partial = !quo_search (plan, watch->is_cancelled, show_progress, watch, &found,
                                    &error);
  quo_cli_progress_end ();
  quo_cli_warn (found.warning);
  if (error != NULL)
    return quo_cli_usage ("%s", error->message);
  quo_cli_warnings (found.warnings);
  if (found.is_seeds_only)
    quo_cli_file_warning ("no-tolerated-faults", NULL,
                          _("the search varied only the seed, because any fault would make even a "
                            "correct program fail this scenario; use --faults to inject faults "
                            "anyway"));
  if (plan->n_parts == 0)
    return quo_search_print (report, &found);

  if (quo_search_n_runs (plan) == 0)
    g_printerr (_("quorate-cli: warning: part %u has no runs, because runs are assigned in "
                  "blocks of %u; raise --runs or use fewer parts\n"),
                plan->part, (guint) QUO_SEARCH_PIECE);
  quo_part_write ((QuoJobPart) { plan->part, plan->n_parts }, key, report->is_partial,
                  quo_search_part_content (&found), NULL, NULL);

  return QUO_EXIT_OK;
}

static void
show_steps (guint    n_steps,
            guint    n_runs,
            gpointer user_data)
{
  Watch *self = user_data;

  if (self->until > 0 && g_get_monotonic_time () >= self->until)
    g_atomic_int_set (self->is_cancelled, 1);
  quo_cli_progress (_("Exploring interleavings"), (double) n_runs / self->n_runs_max);
}

static QuoExit
try_orders (const QuoSearchPlan *search_plan,
            guint                n_steps,
            Watch               *watch,
            QuoSearchReport     *report)
{
  const QuoOrdersPlan plan = {
    .scenario = search_plan->scenario, .only = search_plan->only, .n_steps = n_steps,
    .n_runs = search_plan->n_runs, .n_threads = search_plan->n_threads
  };
  g_auto (QuoOrdersResult) result = { 0 };
  g_autoptr (GError) error = NULL;

  watch->n_runs_max = plan.n_runs;
  report->is_partial = !quo_try_orders (&plan, watch->is_cancelled, show_steps, watch, &result,
                                        &error);
  quo_cli_progress_end ();
  quo_cli_warn (result.warning);
  if (error != NULL)
    return quo_cli_usage ("%s", error->message);

  return quo_search_print_orders (report, &result, n_steps);
}

static gboolean
check_numbers (int n_runs,
               int n_threads,
               int n_steps)
{
  if (n_runs < 1 || n_runs > RUNS_MAX)
    quo_cli_usage ("%s", _("--runs must be an integer from 1 to 100000000"));
  else if (n_threads < 1 || n_threads > 1024)
    quo_cli_usage ("%s", _("--jobs must be an integer from 1 to 1024"));
  else if (n_steps < 1 || n_steps > 1000)
    quo_cli_usage ("%s", _("--depth must be an integer from 1 to 1000"));
  else
    return TRUE;

  return FALSE;
}

typedef struct
{
  char     *only;
  char     *failures;
  char     *time;
  char     *output;
  char     *format_name;
  char     *part_text;
  char    **settings;
  gboolean  is_joining;
  gboolean  is_every_order;
  gboolean  fails_on_anomaly;
  gint64    seed;
  int       n_steps;
  int       n_runs;
  int       n_threads;
} Options;

static void
options_clear (Options *self)
{
  g_free (self->only);
  g_free (self->failures);
  g_free (self->time);
  g_free (self->output);
  g_free (self->format_name);
  g_free (self->part_text);
  g_strfreev (self->settings);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Options, options_clear)

/* @files: the scenario, then any parts */
static QuoExit
search_files (const Options  *o,
              char          **files)
{
  static const char * const formats[] = { "text", "json", NULL };
  g_autoptr (QuoScenario) scenario = NULL;
  g_auto (QuoPartKey) key = { 0 };
  g_autoptr (GError) error = NULL;
  QuoSearchPlan plan = {
    .only = o->only, .seed = (guint64) o->seed, .n_runs = (guint) o->n_runs,
    .n_threads = (guint) o->n_threads, .fails_on_anomaly = o->fails_on_anomaly,
    .n_examined = o->fails_on_anomaly ? G_MAXUINT : QUO_SEARCH_EXAMINED
  };
  QuoSearchReport report = {
    .output = o->output, .has_deadline = o->time != NULL, .n_planned = plan.n_runs,
    .fails_on_anomaly = o->fails_on_anomaly
  };
  Watch watch = { 0 };
  QuoJobPart part;
  guint format;

  if (!check_numbers (o->n_runs, o->n_threads, o->n_steps)
      || !quo_part_parse (o->part_text, o->is_joining, &part)
      || !quo_cli_format (o->format_name, formats, &format)
      || !parse_failures (o->failures, &plan.failures) || !parse_time (o->time, &watch))
    return QUO_EXIT_USAGE;

  scenario = quo_cli_load (files[0], o->settings, &error);
  if (scenario == NULL || !quo_cli_can_vary (scenario, &error))
    return quo_cli_fail (error);
  if (quo_cli_is_strong (o->only))
    plan.only = quo_model_spec (quo_cli_model (
      o->only, quo_strong_model (&quo_scenario_protocol (scenario)->declaration)))->id;
  plan.scenario = scenario;
  report.scenario = scenario;
  report.unchanged = o->only == NULL ? scenario : NULL;
  plan.part = part.part;
  plan.n_parts = part.n_parts;
  report.is_json = g_str_equal (formats[format], "json");
  if ((o->is_joining || plan.n_parts > 0) && !make_key (&plan, files[0], o->settings, &key, &error))
    return quo_cli_fail (error);
  if (o->is_joining)
    return join_parts (&plan, &key, o->settings, &report, files);

  watch.is_cancelled = quo_cli_catch_interrupts ();

  return o->is_every_order ? try_orders (&plan, (guint) o->n_steps, &watch, &report)
                           : search (&plan, &key, &watch, &report);
}

QuoExit
quo_command_search (int    argc,
                    char **argv)
{
  g_auto (Options) o = {
    .seed = 1, .n_steps = QUO_ORDERS_STEPS, .n_threads = (int) g_get_num_processors (),
    .fails_on_anomaly = QUO_CLI_UNSET
  };
  const GOptionEntry entries[] = {
    { "for", 0, 0, G_OPTION_ARG_STRING, &o.only,
      N_("Invariant, consistency model or kind of finding (default: all guarantees)"),
      "NAME" },
    { "faults", 0, 0, G_OPTION_ARG_STRING, &o.failures,
      N_("Fault types to inject (default: those the protocol tolerates)"), "KIND,KIND…" },
    { "set", 0, 0, G_OPTION_ARG_STRING_ARRAY, &o.settings,
      N_("Override a scenario value before searching"), "PATH=VALUE" },
    { "runs", 0, 0, G_OPTION_ARG_INT, &o.n_runs,
      N_("Maximum number of runs (default: 20000, or 200000 with --every-order)"), "N" },
    { "time", 0, 0, G_OPTION_ARG_STRING, &o.time,
      N_("Time limit for the search, such as 60s"), "TIME" },
    { "seed", 0, 0, G_OPTION_ARG_INT64, &o.seed,
      N_("Random seed for the search (default: 1)"), "N" },
    quo_cli_anomaly_option (&o.fails_on_anomaly),
    quo_cli_no_anomaly_option (&o.fails_on_anomaly),
    { "every-order", 0, 0, G_OPTION_ARG_NONE, &o.is_every_order,
      N_("Explore all interleavings of messages and timers instead of injecting faults"), NULL },
    { "depth", 0, 0, G_OPTION_ARG_INT, &o.n_steps,
      N_("Maximum steps per interleaving (default: 8)"), "N" },
    { "part", 0, 0, G_OPTION_ARG_STRING, &o.part_text,
      N_("Run one part of the job, such as 3/64, and print its result for --join"), "K/N" },
    { "join", 0, 0, G_OPTION_ARG_NONE, &o.is_joining,
      N_("Merge the search results in the part files listed after FILE"), NULL },
    { "jobs", 'j', 0, G_OPTION_ARG_INT, &o.n_threads,
      N_("Number of parallel runs (default: the number of CPU cores)"), "N" },
    { "format", 'f', 0, G_OPTION_ARG_STRING, &o.format_name,
      N_("Output format (default: text)"), "text|json" },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &o.output,
      N_("Output file for the counterexample (default: standard output)"), "OUT" },
    { NULL }
  };
  QuoExit status;

  if (!quo_cli_parse ("search FILE", entries, &argc, &argv, &status))
    return status;
  if (o.is_joining ? argc < 3 : argc != 2)
    return quo_cli_usage ("%s", _("“search” requires exactly one scenario, followed by part "
                                  "files if --join is given"));
  if (o.is_every_order && (o.part_text != NULL || o.is_joining || o.failures != NULL))
    return quo_cli_usage ("%s", _("--every-order cannot be combined with --faults, --part or "
                                  "--join"));
  if (o.fails_on_anomaly == QUO_CLI_UNSET)
    o.fails_on_anomaly = !o.is_every_order && o.only == NULL;
  if (o.is_every_order && o.fails_on_anomaly)
    return quo_cli_usage ("%s", _("--every-order cannot be combined with --fail-on-anomaly"));
  if (o.n_runs == 0)
    o.n_runs = o.is_every_order ? QUO_ORDERS_RUNS : QUO_SEARCH_RUNS;

  return quo_cli_raise_interrupt (search_files (&o, argv + 1));
}
