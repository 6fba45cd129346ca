/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a sweep found: a table with units for people, and two forms for programs. */

#include "cli/commands/explore/sweep-rows.h"
#include "cli/commands/explore/sweep.h"
#include "cli/output/json.h"
#include "cli/report/bug-report.h"
#include "cli/report/totals.h"

#include <json-glib/json-glib.h>
#include <math.h>

static const char * const columns[] = {
  "mean", "margin", "deviation", "median", "p90", "p99", "p99.9", "max"
};

#define N_COLUMNS G_N_ELEMENTS (columns)

static void
summarise (QuoEstimate *estimate,
           double       ret_values[N_COLUMNS])
{
  QuoSamples *samples = quo_estimate_get_samples (estimate);

  ret_values[0] = quo_samples_get_mean (samples);
  ret_values[1] = quo_estimate_get_margin (estimate);
  ret_values[2] = quo_samples_get_deviation (samples);
  ret_values[3] = quo_samples_get_median (samples);
  ret_values[4] = quo_samples_get_quantile (samples, .9);
  ret_values[5] = quo_samples_get_quantile (samples, .99);
  ret_values[6] = quo_samples_get_quantile (samples, .999);
  ret_values[7] = quo_samples_get_n (samples) > 0 ? quo_samples_get_max (samples)
                                                  : NAN;
}

/* A table that is printed as text or with tabs, by its cells. */
typedef struct
{
  const QuoSweep *sweep;
  guint           format;
  GPtrArray      *cells;
  guint           n_columns;
} Table;

/* Tabs and ends of lines within a cell would be taken for the table's own. */
static void
add_cell (Table      *table,
          const char *text)
{
  g_ptr_array_add (table->cells, table->format == QUO_SWEEP_TSV ? quo_cli_tsv_cell (text)
                                                                : quo_cli_plain (text));
}

static void
add_figure (Table      *table,
            double      value,
            const char *unit)
{
  char buffer[G_ASCII_DTOSTR_BUF_SIZE];

  if (table->format == QUO_SWEEP_TEXT)
    g_ptr_array_add (table->cells, quo_amount_text (value, unit));
  else
    add_cell (table, isnan (value) ? ""
                     : g_ascii_formatd (buffer, sizeof buffer, "%.10g", value));
}

static void
add_settings (Table *table,
              guint  row)
{
  for (guint i = 0; i < quo_grid_n_paths (table->sweep->grid); i++)
    add_cell (table, quo_grid_value (table->sweep->grid, row, i));
}

/* Begins a table: the settings' paths, then @heads. */
static void
table_init (Table              *self,
            const QuoSweep     *sweep,
            guint               format,
            const char * const *heads)
{
  self->sweep = sweep;
  self->format = format;
  self->cells = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < quo_grid_n_paths (sweep->grid); i++)
    add_cell (self, quo_grid_path (sweep->grid, i));
  for (guint i = 0; heads[i] != NULL; i++)
    add_cell (self, heads[i]);
  self->n_columns = self->cells->len;
}

/* The TSV of an interrupted sweep has a last column "partial". */
static const char *
after_cell (const Table *self,
            guint        index)
{
  if ((index + 1) % self->n_columns != 0)
    return "\t";
  if (!self->sweep->is_partial)
    return "\n";

  return index < self->n_columns ? "\tpartial\n" : "\ttrue\n";
}

/* Ends and prints it. @n_left: columns of words, behind the settings. */
static void
table_finish (Table *self,
              guint  n_left)
{
  guint n = self->cells->len;

  g_ptr_array_add (self->cells, NULL);
  if (self->format == QUO_SWEEP_TEXT)
    quo_cli_table ((char **) self->cells->pdata, self->n_columns,
                   quo_grid_n_paths (self->sweep->grid) + n_left, 0);
  else
    for (guint i = 0; i < n; i++)
      g_print ("%s%s", (char *) self->cells->pdata[i], after_cell (self, i));
  g_ptr_array_unref (self->cells);
}

static void
print_estimates (const QuoSweep *self,
                 guint           format)
{
  static const char * const text_heads[] = {
    N_("metric"), N_("count"), N_("mean"), N_("± 95 %"), N_("deviation"),
    N_("median"), N_("p90"), N_("p99"), N_("p99.9"), N_("max"), NULL
  };
  static const char * const tsv_heads[] = {
    "measure", "unit", "count", "mean", "margin", "deviation", "median", "p90", "p99",
    "p99.9", "max", NULL
  };
  const char *heads[G_N_ELEMENTS (text_heads)] = { NULL };
  Table table;

  for (guint i = 0; text_heads[i] != NULL; i++)
    heads[i] = _(text_heads[i]);
  table_init (&table, self, format, format == QUO_SWEEP_TEXT ? heads : tsv_heads);
  for (guint i = 0; i < self->estimates->len; i++)
    {
      QuoEstimate *estimate = self->estimates->pdata[i];
      const char *unit = self->units[i % self->n_measures];
      double values[N_COLUMNS];

      add_settings (&table, i / self->n_measures);
      add_cell (&table, self->measures[i % self->n_measures]);
      if (format == QUO_SWEEP_TSV)
        add_cell (&table, unit);
      add_figure (&table, quo_samples_get_n (quo_estimate_get_samples (estimate)),
                  "1");
      summarise (estimate, values);
      for (guint k = 0; k < N_COLUMNS; k++)
        add_figure (&table, values[k], unit);
    }
  table_finish (&table, 1);
}

static void
print_values (const QuoSweep *self,
              guint           format)
{
  static const char * const heads[] = { "seed", "measure", "unit", "value", NULL };
  const char *text_heads[] = { _("seed"), _("metric"), _("value"), NULL };
  Table table;

  table_init (&table, self, format, format == QUO_SWEEP_TEXT ? text_heads : heads);
  for (guint i = 0; i < self->values->len; i++)
    {
      const GArray *values = self->values->pdata[i];
      const char *unit = self->units[i % self->n_measures];

      for (guint k = 0; k < values->len; k++)
        {
          const QuoSweepValue *value = &g_array_index (values, QuoSweepValue, k);

          add_settings (&table, i / self->n_measures);
          g_ptr_array_add (table.cells,
                           g_strdup_printf ("%" G_GUINT64_FORMAT, value->seed));
          add_cell (&table, self->measures[i % self->n_measures]);
          if (format == QUO_SWEEP_TSV)
            add_cell (&table, unit);
          add_figure (&table, value->value, unit);
        }
    }
  table_finish (&table, 2);
}

static void
print_failures (const QuoSweep *self,
                guint           format)
{
  const char *heads[] = { "seed", "finding", NULL };
  const char *text_heads[] = { _("seed"), _("first failure"), NULL };
  Table table;

  table_init (&table, self, format, format == QUO_SWEEP_TEXT ? text_heads : heads);
  for (guint i = 0; i < self->failures->len; i++)
    {
      const QuoSweepFailure *failure = &g_array_index (self->failures,
                                                       QuoSweepFailure, i);

      add_settings (&table, failure->row);
      g_ptr_array_add (table.cells,
                       g_strdup_printf ("%" G_GUINT64_FORMAT, failure->seed));
      add_cell (&table, failure->finding);
    }
  table_finish (&table, 2);
}

static void
write_estimate (const QuoSweep *self,
                guint           index,
                JsonBuilder    *json)
{
  QuoEstimate *estimate = self->estimates->pdata[index];
  double values[N_COLUMNS];

  json_builder_begin_object (json);
  quo_sweep_write_row (self->grid, index / self->n_measures, json);
  quo_cli_json_text (json, "measure", self->measures[index % self->n_measures]);
  quo_cli_json_text (json, "unit", self->units[index % self->n_measures]);
  quo_cli_json_int (json, "count",
                    quo_samples_get_n (quo_estimate_get_samples (estimate)));
  summarise (estimate, values);
  for (guint i = 0; i < N_COLUMNS; i++)
    if (!isnan (values[i]))
      quo_cli_json_double (json, columns[i], values[i]);
  if (self->values != NULL)
    {
      const GArray *all = self->values->pdata[index];

      quo_cli_json_begin_array (json, "values");
      for (guint i = 0; i < all->len; i++)
        {
          const QuoSweepValue *value = &g_array_index (all, QuoSweepValue, i);

          json_builder_begin_object (json);
          quo_cli_json_int (json, "seed", (gint64) value->seed);
          quo_cli_json_double (json, "value", value->value);
          json_builder_end_object (json);
        }
      json_builder_end_array (json);
    }
  json_builder_end_object (json);
}

static void
write_runs (const QuoSweep *self,
            const char     *name,
            const GArray   *runs,
            JsonBuilder    *json)
{
  quo_cli_json_begin_array (json, name);
  for (guint i = 0; i < runs->len; i++)
    {
      const QuoSweepFailure *run = &g_array_index (runs, QuoSweepFailure, i);

      json_builder_begin_object (json);
      quo_sweep_write_row (self->grid, run->row, json);
      quo_cli_json_int (json, "seed", (gint64) run->seed);
      if (run->finding != NULL)
        quo_cli_json_text (json, "finding", run->finding);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
write_identical (const QuoSweep *self,
                 JsonBuilder    *json)
{
  quo_cli_json_begin_array (json, "identical-seeds");
  for (guint row = 0; row < quo_grid_n_rows (self->grid); row++)
    if (quo_sameness_holds (&self->sameness[row]))
      {
        json_builder_begin_object (json);
        quo_sweep_write_row (self->grid, row, json);
        quo_cli_json_int (json, "runs", self->sameness[row].n_runs);
        json_builder_end_object (json);
      }
  json_builder_end_array (json);
}

static void
print_json (const QuoSweep *self)
{
  g_autoptr (JsonBuilder) json = json_builder_new ();

  json_builder_begin_object (json);
  quo_cli_json_int (json, "runs", quo_totals_n_runs (&self->totals));
  quo_cli_json_int (json, "cut-short", self->n_cut_short);
  quo_cli_json_int (json, "failed", self->totals.counts[QUO_TRIAL_FAILED]);
  quo_cli_json_int (json, "planned", self->n_planned);
  quo_cli_json_bool (json, "partial", self->is_partial);
  quo_cli_json_bool (json, "unverified", self->is_unverified);
  quo_cli_json_bugs (json, self->with_bugs);
  quo_cli_json_totals (json, &self->totals, &self->checklist);
  quo_cli_json_begin_array (json, "measures");
  for (guint i = 0; i < self->estimates->len; i++)
    write_estimate (self, i, json);
  json_builder_end_array (json);
  write_runs (self, "findings", self->failures, json);
  write_runs (self, "undecided-runs", self->undecided, json);
  write_identical (self, json);
  if (self->is_testing)
    quo_sweep_anomalies_write (&self->anomalies, json);
  json_builder_end_object (json);
  quo_cli_json_print (json);
}

/* Prints the tables that were asked for, with an empty line between them. */
void
quo_sweep_print (const QuoSweep *self,
                 guint           format)
{
  gboolean is_first = TRUE;

  if (format == QUO_SWEEP_JSON)
    {
      print_json (self);
      return;
    }

  quo_cli_printerr_bugs (self->with_bugs);
  if (self->is_partial && format == QUO_SWEEP_TEXT)
    quo_cli_line (_("Partial result: interrupted after run %u of %u"),
                  quo_totals_n_runs (&self->totals), self->n_planned);
  if (self->n_measures > 0)
    {
      print_estimates (self, format);
      is_first = FALSE;
    }
  if (self->n_measures > 0 && self->values != NULL)
    {
      g_print ("\n");
      print_values (self, format);
    }
  if (self->is_listing_failed
      && (self->failures->len > 0 || (self->is_partial && format == QUO_SWEEP_TSV)))
    {
      g_print ("%s", is_first ? "" : "\n");
      print_failures (self, format);
    }
}
