/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How far a run's replicas were behind: for people, for programs, and as OpenMetrics. */

#include "base/each.h"
#include "cli.h"
#include "json.h"
#include "monitor/leaders.h"
#include "reading.h"
#include "run/traits.h"

#include <json-glib/json-glib.h>
#include <string.h>

enum
{
  FORMAT_TEXT,
  FORMAT_JSON,
  FORMAT_OPENMETRICS
};

/* The text report lists this many alerts of each kind. */
#define LISTED_MAX 10

static const char * const alert_ids[QUO_N_ALERT_KINDS] = {
  "split-brain", "lost-write", "no-convergence"
};

static const char * const formats[] = { "text", "json", "openmetrics", NULL };

typedef struct
{
  QuoRun           *run;
  QuoMonitor       *monitor;
  QuoTime           threshold;
  QuoHealth         health;
  QuoReplicaHealth *replicas;
  GArray           *alerts; /* QuoLagAlert */
  GArray           *safety; /* QuoSafetyAlert */
  guint             n_safety[QUO_N_ALERT_KINDS];
  QuoUnchecked      unchecked;
  QuoSamples       *reads;  /* staleness, ns; belongs to the run */
  guint             n_stale;
  guint             n_violations;
} Report;

static void
report_clear (Report *report)
{
  g_free (report->replicas);
  g_clear_pointer (&report->alerts, g_array_unref);
  g_clear_pointer (&report->safety, g_array_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Report, report_clear)

static void
report_init (Report  *report,
             QuoRun  *run,
             QuoTime  threshold)
{
  const char *unit;

  report->run = run;
  report->monitor = quo_run_monitor (run);
  report->threshold = threshold;
  report->replicas = g_new0 (QuoReplicaHealth,
                             MAX (1, quo_monitor_n_nodes (report->monitor)));
  quo_monitor_health (report->monitor, threshold, &report->health, report->replicas);
  report->alerts = quo_monitor_alerts (report->monitor, threshold);
  report->safety = quo_monitor_safety_alerts (report->monitor, threshold, &report->unchecked);
  quo_each (const QuoSafetyAlert, alert, report->safety)
    report->n_safety[alert->kind]++;
  quo_run_measure (run, "read-staleness", &report->reads, &unit);
  for (guint i = 0; i < quo_samples_get_n (report->reads); i++)
    report->n_stale += quo_samples_get_value (report->reads, i) > 0;
  report->n_violations = quo_sim_n_violations (quo_run_sim (run));
}

static double
worst_read (const Report *report)
{
  return quo_samples_get_n (report->reads) > 0 ? quo_samples_get_max (report->reads) : 0;
}

static void
take (GPtrArray *cells,
      char      *text)
{
  g_ptr_array_add (cells, text);
}

static void
print_replicas (const Report *report)
{
  static const char * const heads[] = {
    N_("replica"), N_("lag"), N_("missing"), N_("average"), N_("worst"), N_("at"),
    N_("alerts"), ""
  };
  g_autoptr (GPtrArray) cells = g_ptr_array_new_with_free_func (g_free);
  QuoTrace *trace = quo_run_trace (report->run);
  char buffer[32];

  for (guint i = 0; i < G_N_ELEMENTS (heads); i++)
    take (cells, g_strdup (*heads[i] != '\0' ? _(heads[i]) : ""));
  for (guint i = 0; i < quo_monitor_n_nodes (report->monitor); i++)
    {
      const QuoReplicaHealth *r = &report->replicas[i];

      if (!r->is_replica)
        continue;
      take (cells, g_strdup (quo_trace_label (trace, i, buffer)));
      take (cells, quo_amount_text ((double) r->lag, "ns"));
      take (cells, g_strdup_printf ("%u", r->n_missing));
      take (cells, quo_amount_text (r->mean, "ns"));
      take (cells, quo_amount_text ((double) r->worst, "ns"));
      take (cells, r->worst > 0 ? quo_amount_text ((double) r->worst_at, "ns")
                                : g_strdup ("–"));
      take (cells, g_strdup_printf ("%u", r->n_alerts));
      take (cells, g_strdup (r->is_away ? _("offline")
                                        : r->is_over ? _("over the threshold") : ""));
    }
  take (cells, NULL);
  quo_cli_table ((char **) cells->pdata, G_N_ELEMENTS (heads), 1, 2);
}

static void
print_spell (const char     *what,
             const QuoSpell *spell)
{
  g_autofree char *from = quo_time_format_short (spell->from, 4);
  g_autofree char *to = spell->to != QUO_TIME_NEVER
                          ? quo_time_format_short (spell->to, 4) : NULL;

  if (to != NULL)
    quo_cli_line (_("  %s: from %s to %s"), what, from, to);
  else
    quo_cli_line (_("  %s: since %s"), what, from);
}

static guint
count_alerts (const Report *report)
{
  return report->alerts->len + report->safety->len;
}

static void
print_rest (guint n)
{
  g_autofree char *text =
    g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "… and %u more alert of this kind",
                                  "… and %u more alerts of this kind", n), n);

  quo_cli_line ("  %s", text);
}

static void
print_safety (const Report *report)
{
  guint n_listed[QUO_N_ALERT_KINDS] = { 0 };

  quo_each (const QuoSafetyAlert, alert, report->safety)
    {
      guint nth = n_listed[alert->kind]++;

      if (nth < LISTED_MAX)
        {
          g_autofree char *text = quo_monitor_describe (report->monitor, alert);

          quo_cli_line ("  %s", text);
        }
      else if (nth == LISTED_MAX)
        print_rest (report->n_safety[alert->kind] - nth);
    }
}

static void
print_overlaps (const Report *report)
{
  const GArray *overlaps = quo_monitor_leader_overlaps (report->monitor);
  QuoTrace *trace = quo_run_trace (report->run);
  char buffers[2][32];

  if (overlaps == NULL)
    return;
  quo_cli_line (_("Periods with two leaders: %u"), overlaps->len);
  for (guint i = 0; i < MIN (overlaps->len, LISTED_MAX); i++)
    {
      const QuoLeaderOverlap *overlap = &g_array_index (overlaps, QuoLeaderOverlap, i);
      g_autofree char *pair =
        g_strdup_printf (_("%s and %s"), quo_trace_label (trace, overlap->deposed, buffers[0]),
                         quo_trace_label (trace, overlap->successor, buffers[1]));

      print_spell (pair, &overlap->spell);
    }
  if (overlaps->len > LISTED_MAX)
    quo_cli_line ("  %s", "…");
}

static void
print_undecided (const Report *report)
{
  const QuoUnchecked *unchecked = &report->unchecked;

  for (guint i = 0; i < MIN (unchecked->n_undecided, QUO_UNDECIDED_LISTED); i++)
    {
      g_autofree char *text = quo_monitor_describe_write (report->monitor,
                                                          &unchecked->undecided[i]);

      if (i == 0)
        quo_cli_line (_("Writes whose loss is undecided: %u"), unchecked->n_undecided);
      quo_cli_line ("  %s", text);
    }
  if (unchecked->n_undecided > QUO_UNDECIDED_LISTED)
    quo_cli_line ("  %s", "…");
}

static void
print_gaps (const Report *report)
{
  char buffer[32];

  for (guint i = 0; i < quo_monitor_n_nodes (report->monitor); i++)
    if (report->replicas[i].unobserved > 0)
      {
        g_autofree char *length = quo_time_format_short (report->replicas[i].unobserved, 4);

        quo_cli_line (_("  No poll observed %s for %s, so its lag during that time is unknown."),
                      quo_trace_label (quo_run_trace (report->run), i, buffer), length);
      }
}

static void
print_regressions (const Report *report)
{
  const GArray *regressions = quo_monitor_regressions (report->monitor);

  for (guint i = 0; i < MIN (regressions->len, LISTED_MAX); i++)
    {
      g_autofree char *text =
        quo_monitor_describe_regression (report->monitor,
                                         &g_array_index (regressions, QuoRegression, i));

      quo_cli_line ("  %s", text);
    }
  if (regressions->len > LISTED_MAX)
    quo_cli_line ("  %s", "…");
}

static void
print_text (const Report *report)
{
  const QuoHealth *health = &report->health;
  QuoTrace *trace = quo_run_trace (report->run);
  g_autofree char *end = quo_time_format_short (quo_run_end (report->run), 4);
  g_autofree char *threshold = quo_time_format_short (report->threshold, 4);
  g_autofree char *mean = quo_amount_text (health->mean, "ns");
  g_autofree char *worst = quo_amount_text ((double) health->worst, "ns");
  g_autofree char *divergence = quo_amount_text ((double) health->divergence, "ns");
  g_autofree char *longest = quo_amount_text ((double) health->divergence_max, "ns");
  g_autofree char *stale = quo_amount_text (worst_read (report), "ns");
  const char *title = quo_run_title (report->run);
  char buffer[32];

  quo_cli_line (_("%s, until %s"),
                *title != '\0' ? title : _(quo_trace_declaration (trace)->title), end);
  quo_cli_line (_("Alerts: %u (split brain %u, lost write %u, no convergence %u, lag %u)"),
                count_alerts (report), report->n_safety[QUO_ALERT_SPLIT_BRAIN],
                report->n_safety[QUO_ALERT_LOST_WRITE],
                report->n_safety[QUO_ALERT_NO_CONVERGENCE], report->alerts->len);
  print_safety (report);
  print_undecided (report);
  print_replicas (report);
  quo_cli_line (health->has_gaps ? _("Observed replication lag: mean %s, maximum %s")
                                 : _("Replication lag: mean %s, maximum %s"), mean, worst);
  print_gaps (report);
  print_regressions (report);
  quo_cli_line (_("Replicas lagging by more than %s at the end: %u of %u"), threshold,
                health->n_over, health->n_replicas);
  if (report->alerts->len > 0)
    quo_cli_line ("%s", _("Lag alerts:"));
  for (guint i = 0; i < MIN (report->alerts->len, LISTED_MAX); i++)
    {
      const QuoLagAlert *alert = &g_array_index (report->alerts, QuoLagAlert, i);

      print_spell (quo_trace_label (trace, alert->node, buffer), &alert->spell);
    }
  if (report->alerts->len > LISTED_MAX)
    print_rest (report->alerts->len - LISTED_MAX);
  print_overlaps (report);
  quo_cli_line (_("Periods of divergence: %u (total %s, longest %s)%s"),
                health->n_divergences, divergence, longest,
                health->is_divergent ? _("; the replicas still diverge at the end of the "
                                         "run") : "");
  quo_cli_line (_("Completed register reads: %u (%u stale, maximum staleness %s)"),
                quo_samples_get_n (report->reads), report->n_stale, stale);
  if (report->unchecked.n_excluded > 0)
    quo_cli_line (_("Updates excluded from the check for lost writes: %u (sets, counters, lists "
                    "and cached keys)"),
                  report->unchecked.n_excluded);
  quo_cli_line (_("Invariant violations: %u"), report->n_violations);
}

static void
add_spell (JsonBuilder    *json,
           const QuoSpell *spell)
{
  quo_cli_json_int (json, "from", spell->from);
  quo_cli_json_time (json, "to", spell->to);
}

static void
write_replicas (const Report *report,
                JsonBuilder  *json)
{
  char buffer[32];

  quo_cli_json_begin_array (json, "replicas");
  for (guint i = 0; i < quo_monitor_n_nodes (report->monitor); i++)
    {
      const QuoReplicaHealth *r = &report->replicas[i];

      if (!r->is_replica)
        continue;
      json_builder_begin_object (json);
      quo_cli_json_text (json, "id",
                         quo_trace_label (quo_run_trace (report->run), i, buffer));
      quo_cli_json_int (json, "lag", r->lag);
      quo_cli_json_int (json, "missing-versions", r->n_missing);
      quo_cli_json_double (json, "lag-mean", r->mean);
      quo_cli_json_int (json, "lag-max", r->worst);
      quo_cli_json_int (json, "lag-max-at", r->worst_at);
      quo_cli_json_int (json, "missing-versions-max", r->n_missing_max);
      quo_cli_json_int (json, "unobserved-max", r->unobserved);
      quo_cli_json_bool (json, "runs", !r->is_away);
      quo_cli_json_bool (json, "over-threshold", r->is_over);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
write_spells (const Report *report,
              JsonBuilder  *json)
{
  guint n;
  const QuoSpell *spells = quo_monitor_divergences (report->monitor, &n);
  char buffer[32];

  quo_cli_json_begin_array (json, "alerts");
  for (guint i = 0; i < report->alerts->len; i++)
    {
      const QuoLagAlert *alert = &g_array_index (report->alerts, QuoLagAlert, i);

      json_builder_begin_object (json);
      quo_cli_json_text (json, "replica",
                         quo_trace_label (quo_run_trace (report->run), alert->node,
                                          buffer));
      add_spell (json, &alert->spell);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_begin_array (json, "divergences");
  for (guint i = 0; i < n; i++)
    {
      json_builder_begin_object (json);
      add_spell (json, &spells[i]);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
write_overlaps (const Report *report,
                JsonBuilder  *json)
{
  const GArray *overlaps = quo_monitor_leader_overlaps (report->monitor);
  QuoTrace *trace = quo_run_trace (report->run);
  char buffer[32];

  quo_cli_json_begin_array (json, "leader-overlaps");
  for (guint i = 0; overlaps != NULL && i < overlaps->len; i++)
    {
      const QuoLeaderOverlap *overlap = &g_array_index (overlaps, QuoLeaderOverlap, i);

      json_builder_begin_object (json);
      quo_cli_json_text (json, "deposed", quo_trace_label (trace, overlap->deposed, buffer));
      quo_cli_json_text (json, "successor", quo_trace_label (trace, overlap->successor, buffer));
      add_spell (json, &overlap->spell);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
write_safety (const Report *report,
              JsonBuilder  *json)
{
  QuoTrace *trace = quo_run_trace (report->run);
  QuoNames *names = quo_trace_names (trace);
  char buffer[32];

  quo_cli_json_begin_array (json, "safety-alerts");
  quo_each (const QuoSafetyAlert, alert, report->safety)
    {
      g_autofree char *message = quo_monitor_describe (report->monitor, alert);

      json_builder_begin_object (json);
      quo_cli_json_text (json, "kind", alert_ids[alert->kind]);
      add_spell (json, &alert->spell);
      if (alert->kind != QUO_ALERT_SPLIT_BRAIN)
        quo_cli_json_text (json, "key", quo_names_get (names, (guint32) alert->key));
      if (alert->kind == QUO_ALERT_LOST_WRITE)
        {
          if (alert->value != 0)
            quo_cli_json_text (json, "value", quo_names_get (names, (guint32) alert->value));
          quo_cli_json_text (json, "client", quo_trace_label (trace, alert->node, buffer));
          quo_cli_json_int (json, "acknowledged-at", alert->acknowledged_at);
        }
      else
        {
          quo_cli_json_begin_array (json, "replicas");
          json_builder_add_string_value (json, quo_trace_label (trace, alert->node, buffer));
          json_builder_add_string_value (json, quo_trace_label (trace, alert->other, buffer));
          json_builder_end_array (json);
        }
      quo_cli_json_text (json, "message", message);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_int (json, "unchecked-updates", report->unchecked.n_excluded);
  quo_cli_json_int (json, "undecided-writes", report->unchecked.n_undecided);
}

static void
print_json (const Report *report)
{
  const QuoHealth *health = &report->health;
  g_autoptr (JsonBuilder) json = json_builder_new ();

  json_builder_begin_object (json);
  quo_cli_json_text (json, "title", quo_run_title (report->run));
  quo_cli_json_int (json, "end", quo_run_end (report->run));
  quo_cli_json_int (json, "threshold", report->threshold);
  quo_cli_json_double (json, "lag-mean", health->mean);
  quo_cli_json_int (json, "lag-max", health->worst);
  quo_cli_json_int (json, "replicas-over-threshold", health->n_over);
  quo_cli_json_int (json, "divergence", health->divergence);
  quo_cli_json_int (json, "divergence-max", health->divergence_max);
  quo_cli_json_int (json, "reads", quo_samples_get_n (report->reads));
  quo_cli_json_int (json, "stale-reads", report->n_stale);
  quo_cli_json_int (json, "staleness-max", (gint64) worst_read (report));
  quo_cli_json_int (json, "violations", report->n_violations);
  write_replicas (report, json);
  write_spells (report, json);
  write_overlaps (report, json);
  write_safety (report, json);
  quo_cli_json_warnings (json);
  json_builder_end_object (json);
  quo_cli_json_print (json);
}

/* One family of figures: its name ends with its unit, and what only grows ends with
 * “_total” (OpenMetrics 1.0, sections 4.4 and 5). */
static void
put_family (GString    *out,
            const char *name,
            const char *type,
            const char *unit,
            const char *help)
{
  g_string_append_printf (out, "# TYPE %s %s\n", name, type);
  if (unit != NULL)
    g_string_append_printf (out, "# UNIT %s %s\n", name, unit);
  g_string_append_printf (out, "# HELP %s %s\n", name, help);
}

static void
put_number (GString *out,
            double   value)
{
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  g_string_append_printf (out, " %s\n", g_ascii_formatd (text, sizeof text, "%.12g",
                                                         value));
}

static void
put_single (GString    *out,
            const char *name,
            const char *type,
            const char *unit,
            const char *help,
            double      value)
{
  put_family (out, name, type, unit, help);
  g_string_append_printf (out, "%s%s", name,
                          strcmp (type, "counter") == 0 ? "_total" : "");
  put_number (out, value);
}

/* In a label’s value three signs are escaped. */
static void
put_label (GString    *out,
           const char *value)
{
  g_string_append (out, "{replica=\"");
  for (const char *p = value; *p != '\0'; p++)
    if (*p == '\n')
      g_string_append (out, "\\n");
    else
      {
        if (*p == '\\' || *p == '"')
          g_string_append_c (out, '\\');
        g_string_append_c (out, *p);
      }
  g_string_append (out, "\"}");
}

typedef enum
{
  FIGURE_LAG,
  FIGURE_MEAN,
  FIGURE_WORST,
  FIGURE_MISSING,
  FIGURE_UP,
  FIGURE_ALERTS,
  N_FIGURES
} Figure;

static const struct
{
  const char *name;
  const char *type;
  const char *unit;
  const char *help;
} figures[N_FIGURES] = {
  [FIGURE_LAG] = { "quorate_replica_lag_seconds", "gauge", "seconds",
                   "Age of the oldest write that the replica lacks." },
  [FIGURE_MEAN] = { "quorate_replica_lag_mean_seconds", "gauge", "seconds",
                    "Mean replication lag over the run." },
  [FIGURE_WORST] = { "quorate_replica_lag_max_seconds", "gauge", "seconds",
                     "Maximum replication lag in the run." },
  [FIGURE_MISSING] = { "quorate_replica_missing_versions", "gauge", "versions",
                       "Versions that other replicas have and this one lacks." },
  [FIGURE_UP] = { "quorate_replica_up", "gauge", NULL,
                  "1 if the replica is up and a cluster member, otherwise 0." },
  [FIGURE_ALERTS] = { "quorate_replica_lag_alerts", "counter", NULL,
                      "Number of times the lag exceeded the threshold." },
};

static double
figure_of (const QuoReplicaHealth *r,
           Figure                  figure)
{
  switch (figure)
    {
    case FIGURE_LAG:
      return (double) r->lag / QUO_SECOND;
    case FIGURE_MEAN:
      return r->mean / QUO_SECOND;
    case FIGURE_WORST:
      return (double) r->worst / QUO_SECOND;
    case FIGURE_MISSING:
      return r->n_missing;
    case FIGURE_UP:
      return !r->is_away;
    case FIGURE_ALERTS:
    case N_FIGURES:
    default:
      return r->n_alerts;
    }
}

static void
print_openmetrics (const Report *report)
{
  const QuoHealth *health = &report->health;
  const GArray *overlaps = quo_monitor_leader_overlaps (report->monitor);
  g_autoptr (GString) out = g_string_new (NULL);
  char buffer[32];

  for (guint f = 0; f < N_FIGURES; f++)
    {
      gboolean is_counter = strcmp (figures[f].type, "counter") == 0;

      put_family (out, figures[f].name, figures[f].type, figures[f].unit,
                  figures[f].help);
      for (guint i = 0; i < quo_monitor_n_nodes (report->monitor); i++)
        {
          if (!report->replicas[i].is_replica)
            continue;
          g_string_append_printf (out, "%s%s", figures[f].name,
                                  is_counter ? "_total" : "");
          put_label (out, quo_trace_label (quo_run_trace (report->run), i, buffer));
          put_number (out, figure_of (&report->replicas[i], f));
        }
    }
  put_single (out, "quorate_lag_threshold_seconds", "gauge", "seconds",
              "Alert threshold for replication lag.",
              (double) report->threshold / QUO_SECOND);
  put_single (out, "quorate_replicas_over_threshold", "gauge", NULL,
              "Replicas whose lag is above the threshold.", health->n_over);
  put_single (out, "quorate_divergences", "counter", NULL,
              "Number of periods in which live replicas diverged.",
              health->n_divergences);
  put_single (out, "quorate_divergence_seconds", "counter", "seconds",
              "Total time during which live replicas diverged.",
              (double) health->divergence / QUO_SECOND);
  put_single (out, "quorate_reads", "counter", NULL, "Completed register reads.",
              quo_samples_get_n (report->reads));
  put_single (out, "quorate_stale_reads", "counter", NULL,
              "Reads that did not see an acknowledged write.", report->n_stale);
  put_single (out, "quorate_read_staleness_max_seconds", "gauge", "seconds",
              "Maximum staleness of any read.",
              worst_read (report) / QUO_SECOND);
  put_single (out, "quorate_invariant_violations", "counter", NULL,
              "Violations of protocol invariants.", report->n_violations);
  put_single (out, "quorate_leader_overlaps", "counter", NULL, "Periods with two leaders.",
              overlaps != NULL ? overlaps->len : 0);
  put_single (out, "quorate_split_brains", "counter", NULL,
              "Split-brain alerts.",
              report->n_safety[QUO_ALERT_SPLIT_BRAIN]);
  put_single (out, "quorate_lost_writes", "counter", NULL, "Acknowledged writes that were lost.",
              report->n_safety[QUO_ALERT_LOST_WRITE]);
  put_single (out, "quorate_undecided_writes", "gauge", NULL,
              "Acknowledged writes whose loss is undecided.", report->unchecked.n_undecided);
  put_single (out, "quorate_unconverged_keys", "gauge", NULL,
              "Keys that have been divergent and unchanged for longer than the threshold.",
              report->n_safety[QUO_ALERT_NO_CONVERGENCE]);
  g_string_append (out, "# EOF\n");
  g_print ("%s", out->str);
}

/* Returns the first run of a recording that has an alert, or else the first whose result is open,
 * or else @first. */
static QuoRun *
find_worst_run (QuoRun  *first,
                QuoTime  threshold,
                GError **error)
{
  g_autoptr (QuoRun) worst = quo_run_ref (first);
  guint n_runs = quo_cli_n_runs (first), n_alerting = 0, n_open = 0;

  for (guint i = 1; n_runs > 1 && i <= n_runs; i++)
    {
      g_autoptr (QuoRun) run = quo_cli_read_run (first, i, error);
      g_auto (Report) report = { 0 };
      gboolean is_open;

      if (run == NULL)
        return NULL;
      report_init (&report, run, threshold);
      is_open = report.unchecked.n_undecided > 0 || quo_run_is_interrupted (run);
      if (count_alerts (&report) > 0 ? n_alerting++ == 0 : is_open && n_open++ + n_alerting == 0)
        {
          quo_run_unref (worst);
          worst = g_steal_pointer (&run);
        }
    }
  if (n_runs > 1)
    g_printerr (_("Runs with alerts: %u of %u. The report is for run %u.\n"), n_alerting, n_runs,
                quo_run_evidence (worst)->options.section);

  return g_steal_pointer (&worst);
}

static QuoExit
watch (const char *file,
       const char *threshold,
       guint       format,
       gboolean    fails_on_alert)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoRun) first = NULL;
  g_autoptr (QuoRun) run = NULL;
  g_auto (Report) report = { 0 };
  QuoTime lag = 0;
  QuoExit status;

  if (threshold != NULL && !quo_time_parse (threshold, &lag, &error))
    return quo_cli_usage ("%s", error->message);
  if (lag < 0)
    return quo_cli_usage ("%s", _("--threshold must be a non-negative duration"));

  quo_cli_read_all_runs ();
  first = quo_cli_load_run (file, QUO_INPUT_SCENARIO | QUO_INPUT_RECORDING, &error);
  if (first == NULL)
    return quo_cli_fail (error);
  if (threshold == NULL)
    lag = quo_run_lag_threshold (first);
  run = find_worst_run (first, lag, &error);
  if (run == NULL)
    return quo_cli_fail (error);
  if (quo_run_monitor (run) == NULL)
    return quo_cli_usage (_("%s has no replicas, so there is no replication lag to monitor"),
                          quo_trace_declaration (quo_run_trace (run))->id);

  report_init (&report, run, lag);
  if (format == FORMAT_JSON)
    print_json (&report);
  else if (format == FORMAT_OPENMETRICS)
    print_openmetrics (&report);
  else
    print_text (&report);

  status = quo_cli_limit (run);
  if (!fails_on_alert || count_alerts (&report) + report.unchecked.n_undecided == 0)
    return status;
  if (count_alerts (&report) == 0)
    {
      g_printerr (g_dngettext (GETTEXT_PACKAGE,
                               "quorate-cli: the loss of %u acknowledged write is undecided\n",
                               "quorate-cli: the loss of %u acknowledged writes is undecided\n",
                               report.unchecked.n_undecided),
                  report.unchecked.n_undecided);
      return QUO_EXIT_CUT_SHORT;
    }
  g_printerr (g_dngettext (GETTEXT_PACKAGE, "quorate-cli: the monitor raised %u alert\n",
                           "quorate-cli: the monitor raised %u alerts\n", count_alerts (&report)),
              count_alerts (&report));

  return QUO_EXIT_UNEXPECTED;
}

QuoExit
quo_command_monitor (int    argc,
                     char **argv)
{
  g_autofree char *threshold = NULL;
  g_autofree char *name = NULL;
  gboolean fails_on_alert = FALSE;
  const GOptionEntry entries[] = {
    { "threshold", 't', 0, G_OPTION_ARG_STRING, &threshold,
      N_("Alert threshold for replication lag (default: from the scenario, or 5s)"), "TIME" },
    { "format", 'f', 0, G_OPTION_ARG_STRING, &name,
      N_("Output format (default: text)"), "text|json|openmetrics" },
    { "fail-on-alert", 0, 0, G_OPTION_ARG_NONE, &fails_on_alert,
      N_("Exit with status 3 if there is any alert, or else 4 if a loss is undecided"), NULL },
    { NULL }
  };
  guint format = FORMAT_TEXT;
  QuoExit status;

  if (!quo_cli_parse ("monitor FILE", entries, &argc, &argv, &status))
    return status;
  if (argc != 2)
    return quo_cli_usage ("%s", _("“monitor” requires exactly one file"));
  if (!quo_cli_format (name, formats, &format))
    return QUO_EXIT_USAGE;

  return watch (argv[1], threshold, format, fails_on_alert);
}
