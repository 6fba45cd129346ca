/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/basis-panel.h"

#include "scenario/program.h"
#include "widget/parts.h"

#include <glib/gi18n-lib.h>

/* Takes @value. A row without one is left out. */
static void
add_row (GtkGrid *grid, int *row, const char *name, char *value)
{
  g_autofree char *text = value;
  GtkWidget *label = NULL;

  if (text == NULL)
    return;
  label = quo_label_new (name, "muted");
  gtk_widget_set_valign (label, GTK_ALIGN_START);
  gtk_grid_attach (grid, label, 0, *row, 1, 1);
  label = quo_paragraph_new (text, NULL);
  gtk_label_set_width_chars (GTK_LABEL (label), 12);
  gtk_grid_attach (grid, label, 1, (*row)++, 1, 1);
}

/* Counts the clients that issued an operation. A write of the initial state has no client. */
static guint
count_active_clients (QuoHistory *history)
{
  const QuoOperations *operations = quo_history_operations (history);
  g_autofree gboolean *is_active = g_new0 (gboolean, quo_history_n_processes (history) + 1);
  guint n = 0;

  for (guint32 i = 0; i < operations->n; i++)
    if (operations->call_event[i] != QUO_NO_EVENT && !is_active[operations->process[i]])
      {
        is_active[operations->process[i]] = TRUE;
        n++;
      }
  return n;
}

static char *
describe_history (QuoHistory *history)
{
  const QuoOperations *operations = quo_history_operations (history);
  guint n_clients = count_active_clients (history);
  const QuoParts *parts = quo_history_parts (history);
  guint n_reads = 0;

  for (guint32 i = 0; i < operations->n; i++)
    n_reads += operations->kind[i] == QUO_OPERATION_READ;
  for (guint32 i = 0; i < parts->n; i++)
    n_reads += parts->kind[i] == QUO_OPERATION_READ;

  g_autofree char *all
    = g_strdup_printf (ngettext ("%u operation", "%u operations", operations->n), operations->n);
  g_autofree char *reads = g_strdup_printf (ngettext ("%u read", "%u reads", n_reads), n_reads);
  g_autofree char *clients
    = g_strdup_printf (ngettext ("%u client", "%u clients", n_clients), n_clients);

  /* TRANSLATORS: "91 operations (39 reads) by 2 clients" */
  return g_strdup_printf (_ ("%s (%s) by %s"), all, reads, clients);
}

static char *
describe_incomplete (QuoHistory *history)
{
  const QuoOperations *operations = quo_history_operations (history);
  guint n_unknown = 0, n_failed = 0;

  for (guint32 i = 0; i < operations->n; i++)
    {
      n_unknown += operations->outcome[i] == QUO_OUTCOME_UNKNOWN;
      n_failed += operations->outcome[i] == QUO_OUTCOME_REFUSED;
    }
  if (n_unknown + n_failed == 0)
    return g_strdup (_ ("None"));
  return g_strdup_printf (_ ("%u with an unknown outcome, %u failed"), n_unknown, n_failed);
}

static char *
describe_faults (QuoScenario *scenario)
{
  guint n = quo_scenario_n_faults (scenario);

  if (quo_scenario_has_chaos (scenario))
    return n == 0 ? g_strdup (_ ("Random faults"))
                  : g_strdup_printf (ngettext ("%u scripted fault, and random faults",
                                               "%u scripted faults, and random faults", n),
                                     n);
  return n == 0 ? g_strdup (_ ("None scripted"))
                : g_strdup_printf (ngettext ("%u scripted fault", "%u scripted faults", n), n);
}

static void
fill (GtkWidget *widget)
{
  QuoDocument *document = g_object_get_data (G_OBJECT (widget), "quo-document");
  QuoRun *run = quo_document_run (document);
  const QuoVerdict *verdict = quo_document_verdict (document);
  GtkGrid *grid = GTK_GRID (widget);
  int row = 1;

  if (!gtk_widget_get_mapped (widget))
    return;
  quo_box_clear (widget);
  if (verdict == NULL && run != NULL && quo_scenario_promises_no_model (quo_run_scenario (run)))
    return;
  gtk_grid_attach (grid, quo_label_new (_ ("What was checked and assumed"), "result-title"), 0, 0,
                   2, 1);
  if (verdict == NULL || quo_run_scenario (run) == NULL)
    return;

  QuoHistory *history = quo_run_history (run);

  if (quo_history_operations (history)->n == 0)
    add_row (grid, &row, _ ("History"),
             g_strdup (_ ("There are no reads or writes, so no consistency model was checked")));
  else
    {
      add_row (grid, &row, _ ("Model"), g_strdup (_ (quo_model_spec (verdict->model)->title)));
      add_row (grid, &row, _ ("History"), describe_history (history));
      add_row (grid, &row, _ ("Incomplete"), describe_incomplete (history));
      add_row (grid, &row, _ ("Basis"), quo_verdict_basis_text (verdict));
    }
  add_row (grid, &row, _ ("Timing"), g_strdup (_ ("Exact simulated time")));
  add_row (grid, &row, _ ("Faults"), describe_faults (quo_run_scenario (run)));
}

/**
 * quo_basis_panel_new:
 * @document: whose selected verdict is described
 *
 * Returns: (transfer floating): the panel
 */
GtkWidget *
quo_basis_panel_new (QuoDocument *document)
{
  GtkWidget *self = g_object_new (GTK_TYPE_GRID, "column-spacing", 16, "row-spacing", 4, NULL);

  g_object_set_data_full (G_OBJECT (self), "quo-document", g_object_ref (document), g_object_unref);
  g_signal_connect_object (document, "notify::verdicts", G_CALLBACK (fill), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::model", G_CALLBACK (fill), self, G_CONNECT_SWAPPED);
  g_signal_connect_after (self, "map", G_CALLBACK (fill), NULL);
  return self;
}
