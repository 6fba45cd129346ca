/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/runs-strip.h"

#include "widget/names.h"
#include "widget/parts.h"
#include "window/run/comparison.h"

#include <glib/gi18n-lib.h>

/* A longer name ends in an ellipsis; the tooltip has the whole. */
#define NAME_CHARS 28

struct _QuoRunsStrip
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *scroller;
  GtkWidget *chips;
  GtkLabel *difference;
  GtkWidget *summary;
  GtkWidget *figures;
  GtkToggleButton *compare_button;

  QuoDocument *document;
  QuoKeptRuns *runs;
  QuoPane *first;
  QuoPane *second;
  QuoComparison *comparison; /* NULL: one run is shown */
  int other;                 /* which one stands beside, or -1 */
  char *view;                /* what the first pane showed before */
};

G_DEFINE_FINAL_TYPE (QuoRunsStrip, quo_runs_strip, GTK_TYPE_WIDGET)

static void
on_chip (GtkButton *button, QuoRunsStrip *self)
{
  guint nth = quo_get_index (button);

  if (nth >= quo_kept_runs_n (self->runs))
    return;
  if (self->comparison != NULL)
    quo_runs_strip_compare (self, (int) nth);
  else
    quo_kept_runs_show (self->runs, nth);
}

static GtkWidget *
make_chip (QuoRunsStrip *self, guint nth)
{
  static const struct
  {
    const char *sign;
    const char *css_class;
  } looks[] = {
    [QUO_KEPT_PASSED] = { "✓", "tone-good" },    [QUO_KEPT_UNCHECKED] = { "…", "muted" },
    [QUO_KEPT_UNDECIDED] = { "?", "tone-warn" }, [QUO_KEPT_EXPECTED] = { "✗", "muted" },
    [QUO_KEPT_FAILED] = { "✗", "tone-bad" },
  };
  const QuoKeptRun *kept = quo_kept_runs_get (self->runs, nth);
  gboolean is_current = (int) nth == quo_kept_runs_current (self->runs);
  gboolean is_other = self->comparison != NULL && (int) nth == self->other;
  const char *letter = self->comparison == NULL ? ""
                       : is_current             ? "A  "
                       : is_other               ? "B  "
                                                : "";
  /* TRANSLATORS: a run whose scenario expects a violation: "Original run (expected)" */
  g_autofree char *name = kept->result == QUO_KEPT_EXPECTED
                            ? g_strdup_printf (_ ("%s (expected)"), kept->name)
                            : g_strdup (kept->name);
  g_autofree char *text = g_strdup_printf ("%s%s %s", letter, looks[kept->result].sign, name);
  GtkWidget *label = gtk_label_new (text);
  GtkWidget *chip = gtk_button_new ();
  const char *finding = kept->finding != NULL              ? kept->finding
                        : kept->result == QUO_KEPT_PASSED ? _ ("all checks passed")
                                                          : _ ("not known yet");
  g_autofree char *tooltip = g_strdup_printf ("%s: %s", name, finding);

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_max_width_chars (GTK_LABEL (label), NAME_CHARS);
  gtk_button_set_child (GTK_BUTTON (chip), label);
  gtk_widget_add_css_class (chip, "chip");
  if (is_current || is_other)
    gtk_widget_add_css_class (chip, "shown");
  gtk_widget_add_css_class (label, looks[kept->result].css_class);
  gtk_widget_set_tooltip_text (chip, tooltip);
  gtk_accessible_update_property (GTK_ACCESSIBLE (chip), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  tooltip, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION,
                                  is_current ? _ ("current") : "", -1);
  quo_set_index (chip, nth);
  g_signal_connect (chip, "clicked", G_CALLBACK (on_chip), self);
  return chip;
}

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
  quo_diagram_view_compare (quo_pane_diagram_view (self->first), other, parting, FALSE);
  quo_diagram_view_compare (quo_pane_diagram_view (self->second), own, parting, own != NULL);
}

static void
name_pane (QuoRunsStrip *self, QuoPane *pane, const char *letter, int nth)
{
  g_autofree char *name = NULL;

  if (self->comparison != NULL && nth >= 0 && (guint) nth < quo_kept_runs_n (self->runs))
    /* TRANSLATORS: above a pane in a comparison: "Run A: Crash S2" */
    name = g_strdup_printf (_ ("Run %s: %s"), letter,
                            quo_kept_runs_get (self->runs, (guint) nth)->name);
  quo_pane_set_run_name (pane, name != NULL ? name : "");
}

/* Both panes of a comparison show the same view. */
static void
on_view (QuoPane *pane, GParamSpec *pspec, QuoRunsStrip *self)
{
  if (self->comparison != NULL)
    quo_pane_set_view (pane == self->first ? self->second : self->first, quo_pane_view (pane));
}

static void
update (QuoRunsStrip *self)
{
  guint n = quo_kept_runs_n (self->runs);
  gboolean is_comparing = self->comparison != NULL;

  quo_box_clear (self->chips);
  for (guint i = 0; i < n; i++)
    gtk_box_append (GTK_BOX (self->chips), make_chip (self, i));
  gtk_widget_set_visible (GTK_WIDGET (self), n > 1);
  if (!is_comparing && quo_child_with_focus (self->summary) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (self->compare_button));
  gtk_widget_set_visible (self->summary, is_comparing);
  tell_panes (self);
  name_pane (self, self->first, "A", quo_kept_runs_current (self->runs));
  name_pane (self, self->second, "B", self->other);
  if (!is_comparing)
    return;

  g_autofree char *text = quo_comparison_text (self->comparison);

  gtk_label_set_text (self->difference, text);
  quo_say (GTK_WIDGET (self), text);
  quo_box_clear (self->figures);
  quo_box_add (self->figures, quo_comparison_table (self->comparison));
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

/* The run before this one, or the next where this is the first. */
static int
usual_other (QuoRunsStrip *self)
{
  int current = quo_kept_runs_current (self->runs);

  return current > 0 ? current - 1 : quo_kept_runs_n (self->runs) > 1 ? 1 : -1;
}

static void
on_runs (QuoRunsStrip *self)
{
  int n = (int) quo_kept_runs_n (self->runs);

  /* The comparison ends if the other run is gone, or has become the current one. */
  if (self->other >= n || (n > 0 && self->other == quo_kept_runs_current (self->runs)))
    gtk_toggle_button_set_active (self->compare_button, FALSE);
  update (self);
}

static void
on_compare (QuoRunsStrip *self)
{
  if (gtk_toggle_button_get_active (self->compare_button))
    {
      if (self->comparison == NULL)
        quo_runs_strip_compare (self, usual_other (self));
      return;
    }
  end_comparison (self);
  if (self->view != NULL)
    quo_pane_set_view (self->first, self->view);
  g_clear_pointer (&self->view, g_free);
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

  gtk_toggle_button_set_active (self->compare_button, FALSE);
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
  g_clear_pointer (&self->view, g_free);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  gtk_widget_dispose_template (GTK_WIDGET (self), QUO_TYPE_RUNS_STRIP);
  G_OBJECT_CLASS (quo_runs_strip_parent_class)->dispose (object);
}

static void
quo_runs_strip_class_init (QuoRunsStripClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_runs_strip_dispose;
  g_signal_new ("comparing", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/run/runs-strip.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, box);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, scroller);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, chips);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, difference);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, summary);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, figures);
  gtk_widget_class_bind_template_child (widget_class, QuoRunsStrip, compare_button);
  gtk_widget_class_bind_template_callback (widget_class, on_difference);
  gtk_widget_class_bind_template_callback (widget_class, on_keep);
  gtk_widget_class_bind_template_callback (widget_class, on_compare);
  gtk_widget_class_set_css_name (widget_class, "runs");
}

static void
quo_runs_strip_init (QuoRunsStrip *self)
{
  self->other = -1;
  gtk_widget_init_template (GTK_WIDGET (self));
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
  self->runs = quo_kept_runs_new (document);
  g_signal_connect_swapped (self->runs, "changed", G_CALLBACK (on_runs), self);
  g_signal_connect_object (first, "notify::view", G_CALLBACK (on_view), self, 0);
  g_signal_connect_object (second, "notify::view", G_CALLBACK (on_view), self, 0);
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
    {
      gtk_toggle_button_set_active (self->compare_button, self->comparison != NULL);
      return;
    }

  g_signal_emit_by_name (self, "comparing");
  end_comparison (self);
  if (self->view == NULL)
    self->view = g_strdup (quo_pane_view (self->first));
  self->other = nth;
  self->comparison = quo_comparison_new (
    self->document, quo_kept_runs_get (self->runs, (guint) nth), self->second);
  g_signal_connect_swapped (self->comparison, "changed", G_CALLBACK (update), self);
  quo_pane_set_view (self->first, quo_pane_view (self->second));
  gtk_toggle_button_set_active (self->compare_button, TRUE);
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

  if (self->comparison != NULL)
    gtk_toggle_button_set_active (self->compare_button, FALSE);
}

/**
 * quo_runs_strip_summary:
 *
 * Returns: (transfer none): a widget without a parent that is visible during a comparison, and
 *   says how the runs differ
 */
GtkWidget *
quo_runs_strip_summary (QuoRunsStrip *self)
{
  g_return_val_if_fail (QUO_IS_RUNS_STRIP (self), NULL);
  return self->summary;
}
