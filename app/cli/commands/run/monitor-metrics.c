/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Writes the monitor's report as OpenMetrics. */

#include "answer/answer.h"
#include "answer/observe/kinds.h"
#include "cli/commands/run/monitor-report.h"
#include "run/algorithm/bugs.h"

#include <string.h>

/* One family of figures: its name ends with its unit, and what only grows ends with
 * “_total” (OpenMetrics 1.0, sections 4.4 and 5). */
static void
put_family (GString *out, const char *name, const char *type, const char *unit, const char *help)
{
  g_string_append_printf (out, "# TYPE %s %s\n", name, type);
  if (unit != NULL)
    g_string_append_printf (out, "# UNIT %s %s\n", name, unit);
  g_string_append_printf (out, "# HELP %s %s\n", name, help);
}

static void
put_number (GString *out, double value)
{
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  g_string_append_printf (out, " %s\n", g_ascii_formatd (text, sizeof text, "%.12g", value));
}

static void
put_single (GString *out,
            const char *name,
            const char *type,
            const char *unit,
            const char *help,
            double value)
{
  put_family (out, name, type, unit, help);
  g_string_append_printf (out, "%s%s", name, strcmp (type, "counter") == 0 ? "_total" : "");
  put_number (out, value);
}

/* In a label’s value three signs are escaped. */
static void
put_label (GString *out, const char *value)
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
figure_of (const QuoReplicaHealth *r, Figure figure)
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
put_bugs (GString *out, QuoRun *run)
{
  g_auto (GStrv) ids = quo_scenario_bug_ids (quo_run_scenario (run));

  if (ids[0] != NULL)
    put_family (out, "quorate_injected_bug", "gauge", NULL, "Bugs that the scenario injects.");
  for (guint i = 0; ids[i] != NULL; i++)
    g_string_append_printf (out, "quorate_injected_bug{id=\"%s\"} 1\n", ids[i]);
}

/* The answer also knows the losses in protocols whose writes the monitor does not follow. */
static gint64
count_lost_writes (const QuoMonitorReport *report)
{
  const QuoFinding *loss = quo_answer_find (quo_run_answer (report->run), &quo_kind_lost_write);

  return MAX (report->n_safety[QUO_ALERT_LOST_WRITE], loss != NULL ? loss->count : 0);
}

void
quo_cli_print_openmetrics (const QuoMonitorReport *report)
{
  const QuoHealth *health = &report->health;
  const GArray *overlaps = report->overlaps;
  g_autoptr (GString) out = g_string_new (NULL);
  char buffer[32];

  for (guint f = 0; f < N_FIGURES; f++)
    {
      gboolean is_counter = strcmp (figures[f].type, "counter") == 0;

      put_family (out, figures[f].name, figures[f].type, figures[f].unit, figures[f].help);
      for (guint i = 0; i < report->n_nodes; i++)
        {
          if (!report->replicas[i].is_replica)
            continue;
          g_string_append_printf (out, "%s%s", figures[f].name, is_counter ? "_total" : "");
          put_label (out, quo_trace_label (quo_run_trace (report->run), i, buffer));
          put_number (out, figure_of (&report->replicas[i], f));
        }
    }
  put_single (out, "quorate_lag_threshold_seconds", "gauge", "seconds",
              "Alert threshold for replication lag.", (double) report->threshold / QUO_SECOND);
  put_single (out, "quorate_replicas_over_threshold", "gauge", NULL,
              "Replicas whose lag is above the threshold.", health->n_over);
  put_single (out, "quorate_divergences", "counter", NULL,
              "Number of periods in which live replicas diverged.", health->n_divergences);
  put_single (out, "quorate_divergence_seconds", "counter", "seconds",
              "Total time during which live replicas diverged.",
              (double) health->divergence / QUO_SECOND);
  put_single (out, "quorate_reads", "counter", NULL, "Completed reads.", report->n_reads);
  put_single (out, "quorate_stale_reads", "counter", NULL,
              "Reads that did not see an acknowledged write.", report->n_stale);
  put_single (out, "quorate_read_staleness_max_seconds", "gauge", "seconds",
              "Maximum staleness of any read.", report->staleness_max / QUO_SECOND);
  put_single (out, "quorate_invariant_violations", "counter", NULL,
              "Violations of protocol invariants.", report->n_violations);
  put_single (out, "quorate_leader_overlaps", "counter", NULL, "Periods with two leaders.",
              overlaps != NULL ? overlaps->len : 0);
  put_single (out, "quorate_split_brains", "counter", NULL, "Split-brain alerts.",
              report->n_safety[QUO_ALERT_SPLIT_BRAIN]);
  put_single (out, "quorate_lost_writes", "counter", NULL, "Acknowledged writes that were lost.",
              (double) count_lost_writes (report));
  put_single (out, "quorate_undecided_writes", "gauge", NULL,
              "Acknowledged writes whose loss is undecided.", report->unchecked.n_undecided);
  put_single (out, "quorate_unconverged_keys", "gauge", NULL,
              "Keys that have been divergent and unchanged for longer than the threshold.",
              report->n_safety[QUO_ALERT_NO_CONVERGENCE]);
  put_single (out, "quorate_violated_models", "gauge", NULL,
              "Monitored consistency models that are violated.",
              report->violations->len - report->n_violations);
  put_bugs (out, report->run);
  g_string_append (out, "# EOF\n");
  g_print ("%s", out->str);
}
