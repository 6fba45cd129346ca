/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quorate-cli spectrum: what consistency costs, measured. */

#include "cli/report/picture.h"

#include "advise/tuning.h"
#include "cli/output/json.h"
#include "diagram/views/cost/cost.h"
#include "json/members.h"

#include <math.h>
#include <string.h>

/* Seeds at a time, and when nobody says how many. */
#define BATCH         5
#define SEEDS_DEFAULT 40
#define SEEDS_TUNING  20

static void
show_progress (guint    n_done,
               guint    n_total,
               gpointer user_data)
{
  quo_cli_progress (_("Measuring"), (double) n_done / MAX (1, n_total));
}

static void
print_figures (QuoSpectrum *spectrum)
{
  g_autoptr (GPtrArray) cells = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (cells, g_strdup (""));
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    g_ptr_array_add (cells, g_strdup (_(quo_pattern_spec ((QuoPattern) p)->title)));
  g_ptr_array_add (cells, g_strdup (_("Guarantee")));
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    g_ptr_array_add (cells, g_strdup (_(quo_pattern_spec ((QuoPattern) p)->promise)));
  for (guint c = 0; c < QUO_N_COSTS; c++)
    {
      const QuoCostSpec *spec = quo_cost_spec ((QuoCost) c);

      g_ptr_array_add (cells, g_strdup (_(spec->title)));
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        g_ptr_array_add (cells, quo_spectrum_figure (spectrum, (QuoPattern) p, (QuoCost) c));
    }
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    {
      g_ptr_array_add (cells, g_strdup_printf (
        _("Consistency: %s"), quo_model_spec (quo_spectrum_models[m])->id));
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        g_ptr_array_add (cells, quo_spectrum_violations (spectrum, (QuoPattern) p, m));
    }
  g_ptr_array_add (cells, NULL);
  quo_cli_table ((char **) cells->pdata, QUO_N_PATTERNS + 1, 1, 0);
}

static void
print_textbook (QuoSpectrum *spectrum)
{
  static const char * const columns[] = {
    N_("latency"), N_("availability"), N_("partition tolerance")
  };

  g_print ("\n%s\n", _("Rules of thumb compared with measurements"));
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    {
      const QuoPatternSpec *spec = quo_pattern_spec ((QuoPattern) p);

      quo_cli_line ("%s: %s", _(spec->title), _(spec->uses));
      quo_cli_wrap (_(spec->definition), 2);
      for (guint i = 0; i < QUO_SPECTRUM_POINTS_MAX && spec->characteristics[i] != NULL; i++)
        {
          g_autofree char *line = g_strdup_printf ("· %s", _(spec->characteristics[i]));

          quo_cli_wrap (line, 2);
        }
      if (quo_spectrum_problem (spectrum, (QuoPattern) p) != NULL)
        {
          quo_cli_line (_("  not measured: %s"),
                        quo_spectrum_problem (spectrum, (QuoPattern) p));
          continue;
        }
      for (guint t = 0; t < QUO_N_TEXTBOOK; t++)
        {
          static const char * const signs[] = { "✓", "≠", "?" };
          const char *why;
          QuoMatch match = quo_spectrum_textbook (spectrum, (QuoPattern) p,
                                                  (QuoTextbook) t, &why);

          g_print ("  %s %s: %s%s%s\n", signs[match], _(columns[t]),
                   _(spec->textbook[t]), why == NULL ? "" : " – ",
                   why == NULL ? "" : _(why));
        }
    }
}

static void
add_textbook (JsonBuilder *builder,
              QuoSpectrum *spectrum,
              QuoPattern   pattern)
{
  static const char * const ids[] = { "latency", "availability", "partition-tolerance" };
  static const char * const matches[] = { "agrees", "differs", "unknown" };

  quo_cli_json_begin_object (builder, "textbook");
  for (guint t = 0; t < QUO_N_TEXTBOOK; t++)
    {
      const char *why;
      QuoMatch match = quo_spectrum_textbook (spectrum, pattern, (QuoTextbook) t, &why);

      quo_cli_json_text (builder, ids[t], matches[match]);
    }
  json_builder_end_object (builder);
}

static void
add_pattern (JsonBuilder *builder,
             QuoSpectrum *spectrum,
             QuoPattern   pattern)
{
  const char *problem = quo_spectrum_problem (spectrum, pattern);
  QuoScenario *scenario = quo_spectrum_scenario (spectrum, pattern);

  quo_cli_json_begin_object (builder, quo_pattern_spec (pattern)->id);
  if (scenario != NULL)
    quo_cli_json_text (builder, "protocol",
                       quo_json_get_text (quo_scenario_json (scenario), "protocol"));
  if (problem != NULL)
    quo_cli_json_text (builder, "problem", problem);
  for (guint c = 0; problem == NULL && c < QUO_N_COSTS; c++)
    {
      double margin;
      double mean = quo_spectrum_get (spectrum, pattern, (QuoCost) c, &margin);

      if (isnan (mean))
        continue;
      quo_cli_json_begin_object (builder, quo_cost_spec ((QuoCost) c)->id);
      quo_cli_json_double (builder, "mean", mean);
      /* One run gives no estimate of the spread, but a share lies between 0 and 1. */
      if (isnan (margin) && g_str_equal (quo_cost_spec ((QuoCost) c)->unit, "share"))
        margin = MAX (mean, 1 - mean);
      if (!isnan (margin))
        quo_cli_json_double (builder, "margin", margin);
      quo_cli_json_text (builder, "unit", quo_cost_spec ((QuoCost) c)->unit);
      json_builder_end_object (builder);
    }
  if (problem == NULL)
    add_textbook (builder, spectrum, pattern);
  quo_cli_json_begin_object (builder, "violated");
  for (guint m = 0; problem == NULL && m < QUO_SPECTRUM_N_MODELS; m++)
    {
      quo_cli_json_int (builder, quo_model_spec (quo_spectrum_models[m])->id,
                        quo_spectrum_n_violated (spectrum, pattern, m));
    }
  json_builder_end_object (builder);
  quo_cli_json_begin_object (builder, "undecided");
  for (guint m = 0; problem == NULL && m < QUO_SPECTRUM_N_MODELS; m++)
    quo_cli_json_int (builder, quo_model_spec (quo_spectrum_models[m])->id,
                      quo_spectrum_n_undecided (spectrum, pattern, m));
  json_builder_end_object (builder);
  quo_cli_json_begin_array (builder, "guaranteed");
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    if (quo_pattern_guarantees (pattern, quo_spectrum_models[m]))
      json_builder_add_string_value (builder, quo_model_spec (quo_spectrum_models[m])->id);
  json_builder_end_array (builder);
  json_builder_end_object (builder);
}

static void
print_json (QuoSpectrum *spectrum)
{
  g_autoptr (JsonBuilder) builder = json_builder_new ();

  json_builder_begin_object (builder);
  quo_cli_json_int (builder, "seeds", quo_spectrum_n_seeds (spectrum));
  quo_cli_json_text (builder, "workload", quo_spectrum_workload (spectrum));
  quo_cli_json_begin_object (builder, "patterns");
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    add_pattern (builder, spectrum, (QuoPattern) p);
  json_builder_end_object (builder);
  quo_cli_json_warnings (builder);
  json_builder_end_object (builder);
  quo_cli_json_print (builder);
}

/* Measures a few seeds at a time, until the figures are precise or the limit is
 * reached. */
static void
measure (QuoSpectrum *spectrum,
         gint         n_seeds)
{
  guint n_max = n_seeds > 0 ? (guint) n_seeds : SEEDS_DEFAULT;

  while (quo_spectrum_n_seeds (spectrum) < n_max
         && (n_seeds > 0 || !quo_spectrum_is_sure (spectrum)))
    quo_spectrum_measure (spectrum, MIN (BATCH, n_max - quo_spectrum_n_seeds (spectrum)),
                          NULL, show_progress, NULL);
  quo_cli_progress_end ();
}

static void
print_tuning (const GArray *all,
              guint         n_replicas)
{
  g_autoptr (GPtrArray) cells = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *legend = g_strdup_printf (
    _("The replication factor is N = %u. A read waits for R replicas, and a write waits for W "
      "replicas. Latencies are medians."), n_replicas);
  const char *heads[] = { _("Quorums"), _("Stale reads"), _("Read latency"), _("Write latency") };
  gboolean has_dash = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (heads); i++)
    g_ptr_array_add (cells, g_strdup (heads[i]));
  for (guint i = 0; i < all->len; i++)
    {
      const QuoTuned *tuned = &g_array_index (all, QuoTuned, i);

      has_dash |= isnan (tuned->old) || isnan (tuned->read_latency) || isnan (tuned->write_latency);
      g_ptr_array_add (cells, g_strdup_printf ("R = %u, W = %u", tuned->reads, i % n_replicas + 1));
      g_ptr_array_add (cells, quo_tuned_stale_text (tuned, n_replicas));
      g_ptr_array_add (cells, quo_tuned_latency_text (tuned->read_latency));
      g_ptr_array_add (cells, quo_tuned_latency_text (tuned->write_latency));
    }
  g_ptr_array_add (cells, NULL);
  quo_cli_table ((char **) cells->pdata, G_N_ELEMENTS (heads), 1, 0);
  g_print ("\n");
  quo_cli_wrap (legend, 0);
  if (has_dash)
    quo_cli_wrap (_("A dash (–) marks a value that was not measured. A latency requires a "
                    "successful operation. The share of stale reads requires a read of a key that "
                    "was successfully written."), 0);
  quo_cli_wrap (_("With R + W > N, every read quorum overlaps the quorum of the latest "
                  "completed write. This does not guarantee linearizability: during a write, "
                  "one read may return the new value and a later read the old value."), 0);
}

static QuoExit
tune (char **settings,
      gint   n_replicas,
      guint  n_seeds)
{
  g_autofree char *patterns = quo_data_path ("advise/patterns.json");
  g_autoptr (GError) error = NULL;
  g_autoptr (GArray) all = NULL;
  g_autofree char *round_trip = NULL;
  g_autofree char *workload = NULL;
  QuoSpectrumLoad load;

  quo_spectrum_load_init (&load);
  for (guint i = 0; settings != NULL && settings[i] != NULL; i++)
    if (!quo_spectrum_load_set (&load, settings[i], &error))
      return quo_cli_fail (error);
  if (n_replicas < 1 || n_replicas > (gint) MIN (load.n_nodes, QUO_TUNING_REPLICAS_MAX))
    return quo_cli_usage (_("--quorum must be an integer from 1 to %u and cannot exceed the "
                            "number of nodes"),
                          MIN (load.n_nodes, QUO_TUNING_REPLICAS_MAX));
  all = quo_tuning_measure (patterns, &load, (guint) n_replicas, n_seeds, NULL,
                            show_progress, &error);
  quo_cli_progress_end ();
  if (all == NULL)
    return quo_cli_fail (error);
  print_tuning (all, (guint) n_replicas);
  round_trip = quo_time_format_short (load.round_trip, 3);
  workload = g_strdup_printf (_("Workload without faults (nodes: %u; round trip between regions: "
                                "%s; loss between replicas: %g %%; reads: %g %%; keys: %u)."),
                              load.n_nodes, round_trip, 100 * load.loss, 100 * load.reads,
                              load.n_keys);
  quo_cli_wrap (workload, 0);

  return QUO_EXIT_OK;
}

/* Uses the scenario @file, or the built-in workload if that is NULL. */
static QuoSpectrum *
make_spectrum (const char  *file,
               char       **settings,
               GError     **error)
{
  g_autofree char *patterns = quo_data_path ("advise/patterns.json");
  QuoSpectrumLoad load;

  if (file != NULL)
    {
      guint n = settings != NULL ? g_strv_length (settings) : 0, n_moved = 0, n_values = 0;
      g_autofree const char **moved = g_new0 (const char *, n + 1);
      g_autofree char **values = g_new0 (char *, n + 1);
      g_autoptr (QuoScenario) scenario = NULL;

      for (guint i = 0; i < n; i++)
        if (quo_spectrum_load_knows (settings[i]))
          moved[n_moved++] = settings[i];
        else
          values[n_values++] = settings[i];
      scenario = quo_cli_load (file, values, error);

      return scenario != NULL ? quo_spectrum_new_for (patterns, scenario, moved, error)
                              : NULL;
    }

  quo_spectrum_load_init (&load);
  for (guint i = 0; settings != NULL && settings[i] != NULL; i++)
    if (!quo_spectrum_load_set (&load, settings[i], error))
      return NULL;

  return quo_spectrum_new (patterns, &load, error);
}

static void
print_text (QuoSpectrum *spectrum)
{
  g_autofree char *sentence = quo_spectrum_sentence (spectrum);
  const char *paragraphs[] = { sentence, quo_spectrum_workload (spectrum) };

  for (guint i = 0; i < G_N_ELEMENTS (paragraphs); i++)
    if (paragraphs[i] != NULL)
      {
        quo_cli_wrap (paragraphs[i], 0);
        g_print ("\n");
      }
  print_figures (spectrum);
  g_print (g_dngettext (NULL, "\nResults for %u seed.\n", "\nResults for %u seeds.\n",
                        quo_spectrum_n_seeds (spectrum)),
           quo_spectrum_n_seeds (spectrum));
  /* xgettext:no-c-format */
  quo_cli_wrap (_("Each metric is a mean over the runs. A 95 % confidence interval is shown if the "
                  "runs differ. Availability is the fraction of time in which clients are not "
                  "blocked. The rows for the minority side show the fraction of operations that "
                  "succeeded. “Guaranteed” means that the pattern guarantees the model. “Held” "
                  "means that the pattern allows a violation, but none occurred."), 0);
  print_textbook (spectrum);
}

static char *
format_mean (QuoSpectrum *spectrum,
             QuoPattern   pattern,
             QuoCost      cost)
{
  return quo_cost_format (cost, quo_spectrum_get (spectrum, pattern, cost, NULL));
}

static void
print_main_figures (QuoSpectrum *spectrum)
{
  static const QuoCost costs[] = { QUO_COST_READ, QUO_COST_WRITE, QUO_COST_SMALL_READS,
                                   QUO_COST_SMALL_WRITES, QUO_COST_OLD, QUO_COST_AGE };
  /* TRANSLATORS: narrow column headings; “|” separates their two lines */
  const char *headings[] = { _("|Pattern"), _("|Protocol"), _("Median|read"), _("Median|write"),
                             _("Minority|reads"), _("Minority|writes"), _("Stale|reads"),
                             _("Oldest|read") };
  g_autoptr (GPtrArray) cells = g_ptr_array_new_with_free_func (g_free);

  for (guint line = 0; line < 2; line++)
    for (guint i = 0; i < G_N_ELEMENTS (headings); i++)
      {
        gsize n = strcspn (headings[i], "|");

        g_ptr_array_add (cells, line == 0 ? g_strndup (headings[i], n)
                                          : g_strdup (headings[i] + n + (headings[i][n] != 0)));
      }
  for (QuoPattern p = 0; p < QUO_N_PATTERNS; p++)
    {
      g_ptr_array_add (cells, g_strdup (_(quo_pattern_spec (p)->title)));
      g_ptr_array_add (cells, g_strdup (_(quo_pattern_spec (p)->protocol)));
      for (guint i = 0; i < G_N_ELEMENTS (costs); i++)
        g_ptr_array_add (cells, format_mean (spectrum, p, costs[i]));
    }
  g_ptr_array_add (cells, NULL);
  quo_cli_table ((char **) cells->pdata, G_N_ELEMENTS (headings), 2, 0);
}

/* Names the patterns that were not measured, had undecided verdicts or lost a guarantee. */
static void
print_doubts (QuoSpectrum *spectrum)
{
  static const char * const leads[] = {
    N_("Some verdicts are undecided under: %s."),
    N_("A lost disk or a node that stays down voids a guarantee of: %s."),
    N_("A guarantee was violated under: %s."),
  };
  const char *names[G_N_ELEMENTS (leads)][QUO_N_PATTERNS + 1] = { { NULL } };
  const char *problem = NULL;

  for (QuoPattern p = 0; p < QUO_N_PATTERNS; p++)
    {
      const char *title = _(quo_pattern_spec (p)->title);
      gboolean has[G_N_ELEMENTS (leads)] = { FALSE };

      if ((problem = quo_spectrum_problem (spectrum, p)) != NULL)
        quo_cli_item ("! ", _("%s was not measured: %s"), title, problem);
      for (guint m = 0; problem == NULL && m < QUO_SPECTRUM_N_MODELS; m++)
        {
          gboolean is_void = quo_spectrum_voids_guarantee (spectrum, p, quo_spectrum_models[m]);

          has[0] |= quo_spectrum_n_undecided (spectrum, p, m) > 0;
          has[1] |= is_void;
          has[2] |= !is_void && quo_pattern_guarantees (p, quo_spectrum_models[m])
                    && quo_spectrum_n_violated (spectrum, p, m) > 0;
        }
      for (guint i = 0; i < G_N_ELEMENTS (leads); i++)
        if (has[i])
          names[i][g_strv_length ((char **) names[i])] = title;
    }
  for (guint i = 0; i < G_N_ELEMENTS (leads); i++)
    {
      g_autofree char *list = g_strjoinv (", ", (char **) names[i]);

      if (names[i][0] != NULL)
        quo_cli_item ("! ", _(leads[i]), list);
    }
}

static void
print_summary (QuoSpectrum *spectrum)
{
  g_autofree char *sentence = quo_spectrum_sentence (spectrum);
  g_autofree char *order = quo_spectrum_explain_order (spectrum);
  g_autofree char *strong = format_mean (spectrum, QUO_PATTERN_STRONG, QUO_COST_CUT);
  g_autofree char *eventual = format_mean (spectrum, QUO_PATTERN_EVENTUAL, QUO_COST_CUT);

  if (sentence != NULL)
    quo_cli_wrap (sentence, 0);
  if (!isnan (quo_spectrum_get (spectrum, QUO_PATTERN_STRONG, QUO_COST_CUT, NULL)
              + quo_spectrum_get (spectrum, QUO_PATTERN_EVENTUAL, QUO_COST_CUT, NULL)))
    quo_cli_item ("", _("Availability in the partition is %s under Strong and %s under Eventual."),
                  strong, eventual);
  g_print ("\n");
  print_main_figures (spectrum);
  g_print ("\n");
  print_doubts (spectrum);
  if (order != NULL)
    quo_cli_wrap (order, 0);
  quo_cli_wrap (quo_spectrum_outline (spectrum), 0);
  quo_cli_item ("", _("Figures are means (seeds: %u); a dash was not measured. “Minority” is the "
                      "share of operations that succeeded on the minority side of the partition. "
                      "“Oldest read” is the maximum staleness. Use --verbose for all metrics, "
                      "confidence intervals and verdicts."),
                quo_spectrum_n_seeds (spectrum));
}

static QuoExit
write_picture (QuoSpectrum     *spectrum,
               QuoExportFormat  format,
               const char      *path)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);

  quo_cost_draw (spectrum, QUO_COST_WIDTH, TRUE, scene);

  return quo_cli_draw (scene, format, path);
}

QuoExit
quo_command_spectrum (int    argc,
                      char **argv)
{
  g_autofree char *format = NULL;
  g_autofree char *output = NULL;
  g_auto (GStrv) settings = NULL;
  gint64 seed = 1;
  gint n_seeds = 0;
  gint n_replicas = 0;
  const GOptionEntry entries[] = {
    { "seed", 0, 0, G_OPTION_ARG_INT64, &seed, N_("First random seed (default: 1)"), N_("N") },
    { "seeds", 0, 0, G_OPTION_ARG_INT, &n_seeds,
      N_("Number of seeds (default: as many as are needed for a precise result)"), N_("N") },
    { "quorum", 0, 0, G_OPTION_ARG_INT, &n_replicas,
      N_("Compare read and write quorum sizes for N replicas"), N_("N") },
    { "set", 0, 0, G_OPTION_ARG_STRING_ARRAY, &settings,
      N_("Override a workload parameter or a scenario value"), N_("NAME=VALUE") },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output,
      N_("Draw the comparison to an SVG, PNG or PDF file"), N_("OUT") },
    { "format", 'f', 0, G_OPTION_ARG_STRING, &format,
      N_("Format of the report, or of the image if -o is given"), "text|json|svg|png|pdf" },
    { NULL }
  };
  g_autoptr (QuoSpectrum) spectrum = NULL;
  g_autoptr (GError) error = NULL;
  QuoExit status;
  QuoExportFormat picture = QUO_EXPORT_SVG;
  gboolean is_json;

  if (!quo_cli_parse ("spectrum [FILE]", entries, &argc, &argv, &status))
    return status;
  if (!quo_cli_report_format (format, output, &is_json, &picture))
    return QUO_EXIT_USAGE;
  if (argc > 2)
    return quo_cli_usage ("%s", _("“spectrum” accepts at most one scenario"));
  if (n_seeds < 0)
    return quo_cli_usage ("%s", _("--seeds must be a positive integer"));
  if (seed < 0 || seed > G_MAXINT64 - G_MAXINT)
    return quo_cli_usage ("%s", _("--seed is out of range"));
  if (seed != 1 && n_replicas != 0)
    return quo_cli_usage ("%s", _("--seed cannot be combined with --quorum"));

  if (n_replicas != 0)
    return argc == 2 || is_json || output != NULL
           ? quo_cli_usage ("%s", _("--quorum cannot be combined with a scenario, --format or "
                                    "--output"))
           : tune (settings, n_replicas, n_seeds > 0 ? (guint) n_seeds : SEEDS_TUNING);
  spectrum = make_spectrum (argc == 2 ? argv[1] : NULL, settings, &error);
  if (spectrum == NULL)
    return quo_cli_fail (error);

  quo_spectrum_set_first_seed (spectrum, (guint64) seed);
  measure (spectrum, n_seeds);
  if (output != NULL)
    return write_picture (spectrum, picture, output);
  if (is_json)
    print_json (spectrum);
  else if (quo_cli_is_verbose ())
    print_text (spectrum);
  else
    print_summary (spectrum);

  return QUO_EXIT_OK;
}
