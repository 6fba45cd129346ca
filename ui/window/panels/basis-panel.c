/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/basis-panel.h"

#include "base/sentences.h"
#include "check/sensitivity.h"
#include "document/language.h"
#include "history/origin.h"
#include "presenter/basis-text.h"
#include "scenario/faults.h"
#include "scenario/program.h"
#include "widget/common/parts.h"

/* Takes @value. A row without one is left out. */
static void
add_row (GtkGrid *grid, int *row, const char *name, char *value)
{
  g_autofree char *text = value;
  GtkWidget *label = NULL;

  if (text == NULL)
    return;
  label = quo_label_new (name, "muted");
  gtk_grid_attach (grid, label, 0, (*row)++, 1, 1);
  label = quo_paragraph_new (text, NULL);
  gtk_widget_set_margin_bottom (label, 6);
  gtk_grid_attach (grid, label, 0, (*row)++, 1, 1);
}

static char *
describe_basis (const QuoVerdict *verdict)
{
  g_autofree char *basis = quo_verdict_basis_text (verdict);
  GString *text = g_string_new (basis);

  for (guint i = 0; verdict->assumptions != NULL && i < verdict->assumptions->len; i++)
    {
      const QuoAssumption *assumption = verdict->assumptions->pdata[i];
      g_autofree char *worded = quo_basis_word_assumption (assumption);

      g_string_replace (text, assumption->text, worded, 1);
    }
  return g_string_free (text, FALSE);
}

/* Counts the clients that issued an operation. A write of the initial state has no client. */
static guint
count_active_clients (QuoHistory *history, gboolean has_trace)
{
  const QuoOperations *operations = quo_history_operations (history);
  g_autofree gboolean *is_active = g_new0 (gboolean, quo_history_n_processes (history) + 1);
  guint n = 0;

  for (guint32 i = 0; i < operations->n; i++)
    if ((!has_trace || operations->call_event[i] != QUO_NO_EVENT)
        && !is_active[operations->process[i]])
      {
        is_active[operations->process[i]] = TRUE;
        n++;
      }
  return n;
}

typedef struct
{
  guint n_issued; /* by clients */
  guint n_reads;
  guint n_transactions;
  guint n_failed;
  guint n_unknown;
} Counts;

static Counts
count_operations (const QuoOperations *operations, gboolean has_trace)
{
  Counts counts = { 0 };

  for (guint32 i = 0; i < operations->n; i++)
    {
      if (has_trace && operations->call_event[i] == QUO_NO_EVENT)
        continue;
      counts.n_issued++;
      counts.n_reads += operations->kind[i] == QUO_OPERATION_READ;
      counts.n_transactions += operations->kind[i] == QUO_OPERATION_TRANSACTION;
      counts.n_failed += operations->outcome[i] == QUO_OUTCOME_REFUSED;
      counts.n_unknown += operations->outcome[i] == QUO_OUTCOME_UNKNOWN;
    }
  return counts;
}

/* A transaction is one operation, whatever it reads. */
static char *
describe_history (QuoHistory *history, const Counts *counts, gboolean has_trace)
{
  guint n_clients = count_active_clients (history, has_trace);
  guint n = counts->n_issued, n_reads = counts->n_reads, n_transactions = counts->n_transactions;
  g_autofree char *all = g_strdup_printf (ngettext ("%u operation", "%u operations", n), n);
  g_autofree char *some
    = n_transactions > 0
        ? g_strdup_printf (ngettext ("%u transaction", "%u transactions", n_transactions),
                           n_transactions)
        : g_strdup_printf (ngettext ("%u read", "%u reads", n_reads), n_reads);
  g_autofree char *clients
    = g_strdup_printf (ngettext ("%u client", "%u clients", n_clients), n_clients);

  if (n_transactions == n)
    /* TRANSLATORS: "3 transactions by 2 clients" */
    return g_strdup_printf (_ ("%s by %s"), n > 0 ? some : all, clients);
  /* TRANSLATORS: "91 operations (39 reads) by 2 clients" */
  return g_strdup_printf (_ ("%s (%s) by %s"), all, some, clients);
}

static char *
number_unless_zero (guint n)
{
  return n > 0 ? g_strdup_printf ("%u", n) : NULL;
}

/* Names the kinds of fault. One action can repeat, or affect several nodes, so there is no count. */
static char *
describe_faults (QuoScenario *scenario)
{
  g_autoptr (GPtrArray) kinds = g_ptr_array_new ();

  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    {
      const char *kind = quo_scenario_fault_name (scenario, i);

      if (kind != NULL && quo_scenario_action_time (scenario, i) <= quo_scenario_until (scenario)
          && !g_ptr_array_find_with_equal_func (kinds, kind, g_str_equal, NULL))
        g_ptr_array_add (kinds, (gpointer) kind);
    }
  if (quo_scenario_has_chaos (scenario))
    g_ptr_array_add (kinds, _ ("random faults"));
  if (quo_scenario_has_mistakes (scenario))
    g_ptr_array_add (kinds, _ ("injected bug"));
  if (kinds->len == 0)
    return g_strdup (_ ("None scripted"));
  g_ptr_array_add (kinds, NULL);
  return g_strjoinv (", ", (char **) kinds->pdata);
}

static void
fill (GtkWidget *widget)
{
  QuoDocument *document = g_object_get_data (G_OBJECT (widget), "quo-document");
  QUO_IN_DOCUMENT_LANGUAGE (document);
  QuoRun *run = quo_document_run (document);
  const QuoVerdict *verdict = quo_document_verdict (document);
  GtkGrid *grid = GTK_GRID (widget);
  int row = 1;

  if (!gtk_widget_get_mapped (widget))
    return;
  quo_box_clear (widget);
  if (quo_document_verdicts (document) == NULL)
    return;

  QuoHistory *history = quo_run_history (run);
  Counts counts = count_operations (quo_history_operations (history), quo_run_trace (run) != NULL);

  if (quo_history_operations (history)->n == 0)
    add_row (grid, &row, _ ("History"),
             g_strdup (_ ("There are no reads or writes, so no consistency model was checked")));
  else
    {
      add_row (grid, &row, _ ("Model"),
               verdict != NULL ? g_strdup (_ (quo_model_spec (verdict->model)->summary)) : NULL);
      add_row (grid, &row, _ ("History"),
               describe_history (history, &counts, quo_run_trace (run) != NULL));
      add_row (grid, &row, _ ("Failed"), number_unless_zero (counts.n_failed));
      add_row (grid, &row, _ ("Unknown outcome"), number_unless_zero (counts.n_unknown));
      add_row (grid, &row, _ ("Basis"), verdict != NULL ? describe_basis (verdict) : NULL);
    }
  if (quo_run_scenario (run) != NULL)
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
  GtkWidget *self = g_object_new (GTK_TYPE_GRID, NULL);

  g_object_set_data_full (G_OBJECT (self), "quo-document", g_object_ref (document), g_object_unref);
  g_signal_connect_object (document, "notify::verdicts", G_CALLBACK (fill), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::model", G_CALLBACK (fill), self, G_CONNECT_SWAPPED);
  g_signal_connect_after (self, "map", G_CALLBACK (fill), NULL);
  return self;
}
