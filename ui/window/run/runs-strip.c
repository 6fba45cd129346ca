/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/runs-strip.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/run/comparison.h"

#include <glib/gi18n-lib.h>

struct _QuoRunsStrip
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *verdicts;
  GtkLabel *difference;
  GtkWidget *figures;
  GtkButton *keep_button;

  QuoDocument *document;
  QuoKeptRuns *runs;
  QuoPane *first;
  QuoPane *second;
  QuoComparison *comparison; /* NULL: one run is shown */
  int other;                 /* which one stands beside, or -1 */
};

G_DEFINE_FINAL_TYPE (QuoRunsStrip, quo_runs_strip, GTK_TYPE_WIDGET)

/* Each pane learns of the run in the other one. */
static void
tell_panes (QuoRunsStrip *self)
{
  QuoRun *own = NULL, *other = NULL;
  QuoTime parting = QUO_TIME_NEVER;
  QuoDifference difference;

  if (self->comparison != NULL)
    {
      own = quo_document_run (self->document);
      other = quo_document_run (quo_comparison_other (self->comparison));
      if (quo_comparison_difference (self->comparison, &difference))
        parting = difference.time;
    }
  quo_canvas_compare (quo_pane_canvas (self->first), other, parting, FALSE);
  quo_canvas_compare (quo_pane_canvas (self->second), own, parting, own != NULL);
}

/* Names the run of a pane, and gives its result above it. */
static void
name_pane (QuoRunsStrip *self, QuoPane *pane, int nth)
{
  static const char *const tones[] = {
    [QUO_KEPT_PASSED] = "tone-good",    [QUO_KEPT_UNCHECKED] = "muted",
    [QUO_KEPT_UNDECIDED] = "tone-warn", [QUO_KEPT_EXPECTED] = "tone-bad",
    [QUO_KEPT_FAILED] = "tone-bad",     [QUO_KEPT_IMPAIRED] = "tone-warn",
  };

  if (self->comparison == NULL || nth < 0)
    {
      quo_pane_set_run_name (pane, "");
      return;
    }

  const QuoKeptRun *kept = quo_kept_runs_get (self->runs, (guint) nth);
  g_autofree char *title = quo_kept_runs_title (self->runs, (guint) nth);
  const char *finding = kept->finding != NULL ? kept->finding : _ ("not known yet");
  g_autofree char *text = g_strdup_printf (_ ("Run %d: %s"), nth + 1, finding);

  g_assert (kept->result < G_N_ELEMENTS (tones));
  quo_pane_set_run_name (pane, title);
  g_object_set (quo_box_add (self->verdicts, quo_label_new (text, tones[kept->result])),
                "ellipsize", PANGO_ELLIPSIZE_END, "max-width-chars", 1, "tooltip-text", text, NULL);
}

static void
update (QuoRunsStrip *self)
{
  int current = quo_kept_runs_current (self->runs);

  if (self->comparison == NULL && quo_child_with_focus (GTK_WIDGET (self)) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (quo_pane_diagram_view (self->first)));
  gtk_widget_set_visible (GTK_WIDGET (self), self->comparison != NULL);
  quo_box_clear (self->verdicts);
  tell_panes (self);
  name_pane (self, self->first, current);
  name_pane (self, self->second, self->other);
  if (self->comparison == NULL)
    return;

  g_autofree char *text = quo_comparison_text (self->comparison, current + 1, self->other + 1);
  g_autofree char *restore = g_strdup_printf (_ ("Restore Run %d"), self->other + 1);

  gtk_label_set_text (self->difference, text);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->difference), text);
  gtk_button_set_label (self->keep_button, restore);
  quo_say (GTK_WIDGET (self), text);
  quo_box_clear (self->figures);
  quo_box_add (self->figures,
               quo_comparison_table (self->comparison, current + 1, self->other + 1));
}

static void
end_comparison (QuoRunsStrip *self)
{
  if (self->comparison == NULL)
    return;
  g_signal_handlers_disconnect_by_data (self->comparison, self);
  quo_comparison_end (self->comparison);
  g_clear_object (&self->comparison);
  self->other = -1;
}

static void
on_runs (QuoRunsStrip *self)
{
  int n = (int) quo_kept_runs_n (self->runs);

  /* The comparison ends if the other run is gone, or has become the current one. */
  if (self->other >= n || (n > 0 && self->other == quo_kept_runs_current (self->runs)))
    quo_runs_strip_end_comparison (self);
  update (self);
}

static void
on_difference (QuoRunsStrip *self)
{
  QuoDifference difference;

  if (self->comparison != NULL
      && quo_comparison_difference (self->comparison, &difference))
    quo_document_set_time (self->document, difference.time);
}

static void
on_keep (QuoRunsStrip *self)
{
  int other = self->other;

  quo_runs_strip_end_comparison (self);
  if (other >= 0)
    quo_kept_runs_show (self->runs, (guint) other);
}

static void
quo_runs_strip_dispose (GObject *object)
{
  QuoRunsStrip *self = QUO_RUNS_STRIP (object);

  if (self->comparison != NULL)
    g_signal_handlers_disconnect_by_data (self->comparison, self);
  if (self->runs != NULL)
    g_signal_handlers_disconnect_by_data (self->runs, self);
  g_clear_object (&self->comparison);
  g_clear_object (&self->runs);
  g_clear_object (&self->document);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_runs_strip_parent_class)->dispose (object);
}

static void
quo_runs_strip_class_init (QuoRunsStripClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_runs_strip_dispose;
  g_signal_new ("compared", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  g_signal_new ("comparing", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/run/runs-strip.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, box);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, verdicts);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, difference);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, figures);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, keep_button);
  gtk_widget_class_bind_template_callback (widget_class, on_difference);
  gtk_widget_class_bind_template_callback (widget_class, on_keep);
  gtk_widget_class_bind_template_callback (widget_class, quo_runs_strip_end_comparison);
  gtk_widget_class_set_css_name (widget_class, "runs");
}

static void
quo_runs_strip_init (QuoRunsStrip *self)
{
  self->other = -1;
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_name_controls (GTK_WIDGET (self));
}

/**
 * quo_runs_strip_set_document:
 * @document: whose runs are kept and listed; to be called once
 * @first: shows the document
 * @second: shows the other run while two are compared
 */
void
quo_runs_strip_set_document (QuoRunsStrip *self,
                             QuoDocument *document,
                             QuoPane *first,
                             QuoPane *second)
{
  g_return_if_fail (QUO_IS_RUNS_STRIP (self));
  g_return_if_fail (self->document == NULL);

  self->document = g_object_ref (document);
  self->first = first;
  self->second = second;
  self->runs = quo_kept_runs_of (document);
  g_signal_connect_swapped (self->runs, "compare", G_CALLBACK (quo_runs_strip_compare), self);
  g_signal_connect_swapped (self->runs, "changed", G_CALLBACK (on_runs), self);
  update (self);
}

/**
 * quo_runs_strip_compare:
 * @nth: which run stands beside the document's; -1: none
 *
 * Both panes show the same view then.
 */
void
quo_runs_strip_compare (QuoRunsStrip *self, int nth)
{
  g_return_if_fail (QUO_IS_RUNS_STRIP (self));

  if (nth < 0 || nth == quo_kept_runs_current (self->runs))
    return;

  g_signal_emit_by_name (self, "comparing");
  end_comparison (self);
  self->other = nth;
  self->comparison = quo_comparison_new (
    self->document, quo_kept_runs_get (self->runs, (guint) nth), self->second);
  g_signal_connect_swapped (self->comparison, "changed", G_CALLBACK (update), self);
  update (self);
}

/**
 * quo_runs_strip_end_comparison:
 *
 * Shows one run again, if two are compared.
 */
void
quo_runs_strip_end_comparison (QuoRunsStrip *self)
{
  g_return_if_fail (QUO_IS_RUNS_STRIP (self));

  if (self->comparison == NULL)
    return;
  end_comparison (self);
  update (self);
  g_signal_emit_by_name (self, "compared");
}
