/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/pane/rule-bar.h"

#include "canvas/edits/edits.h"
#include "canvas/steps.h"
#include "document/stepping.h"
#include "run/algorithm/bugs.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

#define FAULTS_MAX 64
/* Further rows are scrolled, px. */
#define HEIGHT_MAX 130

G_DECLARE_FINAL_TYPE (QuoRuleBar, quo_rule_bar, QUO, RULE_BAR, GtkBox)

typedef struct
{
  GtkWidget *box; /* NULL until the rule is first disabled */
  GtkWidget *toggle, *name, *status, *change, *violation, *example, *search;
} RuleRow;

struct _QuoRuleBar
{
  GtkBox parent_instance;

  QuoDiagramView *view;
  QuoCanvas *canvas; /* of the view */
  GtkWidget *list;
  RuleRow rows[FAULTS_MAX];
};

G_DEFINE_FINAL_TYPE (QuoRuleBar, quo_rule_bar, GTK_TYPE_BOX)

static void
on_toggled (GtkSwitch *toggle, GParamSpec *pspec, QuoRuleBar *self)
{
  if (gtk_switch_get_active (toggle))
    gtk_widget_activate_action (GTK_WIDGET (self->view), "rule.toggle", "u",
                                quo_get_index (toggle));
}

static void
on_clicked (GtkWidget *button, QuoRuleBar *self)
{
  guint fault = quo_get_index (button);
  const RuleRow *row = &self->rows[fault];
  const QuoBugEffect *effect = quo_document_rule_effect (quo_canvas_document (self->canvas), fault);

  if (effect == NULL)
    return;
  gtk_widget_activate_action (button, "win.pause", NULL);
  if (button == row->example)
    gtk_widget_activate_action (button, "win.show-rule-example", "u", fault);
  else if (button == row->search)
    gtk_widget_activate_action (button, "win.find-rule-example", "u", fault);
  else
    quo_playhead_go_to (quo_canvas_document (self->canvas),
                        button == row->change ? effect->change_event : effect->harm_event);
}

/* @sign and its @tone may be NULL. */
static GtkWidget *
add_button (QuoRuleBar *self, guint fault, const char *text, const char *sign, const char *tone)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *button
    = g_object_new (GTK_TYPE_BUTTON, "child", box, "valign", GTK_ALIGN_CENTER, NULL);

  if (sign != NULL)
    quo_box_add (box, quo_label_new (sign, tone));
  gtk_label_set_ellipsize (GTK_LABEL (quo_box_add (box, quo_label_new (text, NULL))),
                           PANGO_ELLIPSIZE_END);
  quo_set_name (button, text);
  quo_set_index (button, fault);
  g_signal_connect (button, "clicked", G_CALLBACK (on_clicked), self);
  return quo_box_add (self->rows[fault].box, button);
}

static void
add_row (QuoRuleBar *self, guint fault)
{
  RuleRow *row = &self->rows[fault];

  row->box = quo_box_add (self->list, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  row->toggle
    = quo_box_add (row->box, g_object_new (GTK_TYPE_SWITCH, "valign", GTK_ALIGN_CENTER, NULL));
  quo_set_index (row->toggle, fault);
  g_signal_connect (row->toggle, "notify::active", G_CALLBACK (on_toggled), self);

  GtkWidget *texts = quo_box_add (row->box, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));

  row->name = quo_box_add (texts, quo_label_new ("", "strong"));
  row->status = quo_box_add (texts, quo_label_new ("", NULL));
  g_object_set (row->name, "ellipsize", PANGO_ELLIPSIZE_END, "hexpand", TRUE, NULL);
  g_object_set (row->status, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  g_object_bind_property (row->status, "label", texts, "tooltip-text", G_BINDING_DEFAULT);
  row->change = add_button (self, fault, _ ("First Change"), "◆", "tone-warn");
  row->violation = add_button (self, fault, _ ("Violation"), "✖", "tone-bad");
  row->example = add_button (self, fault, _ ("Show an Example"), NULL, NULL);
  row->search = add_button (self, fault, _ ("Search for an Example"), NULL, NULL);
}

/* GTK 4.8 never frees a widget that is hidden while it has the focus. */
static void
set_shown (QuoRuleBar *self, GtkWidget *widget, gboolean is_shown)
{
  if (!is_shown && (gtk_widget_is_focus (widget) || quo_child_with_focus (widget) != NULL))
    gtk_widget_grab_focus (GTK_WIDGET (self->view));
  gtk_widget_set_visible (widget, is_shown);
}

static char *
describe_effect (QuoDocument *document, const QuoBugEffect *effect)
{
  QuoRun *run = quo_document_run (document);

  if (quo_document_has_cancelled_comparison (document))
    return g_strdup (_ ("The comparison was cancelled"));
  if (effect == NULL)
    return g_strdup (_ ("Comparing the runs…"));
  if (effect->status != QUO_BUG_HARMFUL && quo_run_status (run) == QUO_SIM_MORE)
    /* Translators: the status of a disabled rule in a run that continues. */
    return g_strdup_printf (_ ("%s (so far)"), quo_bug_status_text (effect->status));
  return g_strdup (quo_bug_status_text (effect->status));
}

static void
update_row (QuoRuleBar *self, QuoRun *run, guint fault)
{
  const RuleRow *row = &self->rows[fault];
  const QuoBugEffect *effect = quo_document_rule_effect (quo_canvas_document (self->canvas), fault);
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));
  g_autofree char *status = describe_effect (quo_canvas_document (self->canvas), effect);
  g_autofree char *name = quo_rule_name (declaration, fault);
  gboolean is_harmless = effect != NULL && effect->harm == NULL;
  gboolean has_example = quo_bug_has_example (declaration, fault);

  if (effect != NULL && !g_str_equal (status, gtk_label_get_text (GTK_LABEL (row->status))))
    {
      g_autofree char *news = g_strdup_printf ("%s: %s", name, status);

      quo_describe (row->toggle, status);
      quo_say (GTK_WIDGET (self), news);
    }
  if (!g_str_equal (name, gtk_label_get_text (GTK_LABEL (row->name))))
    quo_set_name (row->toggle, name);
  gtk_label_set_label (GTK_LABEL (row->name), name);
  gtk_label_set_label (GTK_LABEL (row->status), status);
  if (gtk_switch_get_active (GTK_SWITCH (row->toggle))
      && !quo_document_is_running (quo_canvas_document (self->canvas)))
    gtk_switch_set_active (GTK_SWITCH (row->toggle), FALSE);
  if (effect != NULL && g_strcmp0 (effect->harm, gtk_widget_get_tooltip_text (row->violation)) != 0)
    gtk_widget_set_tooltip_text (row->violation, effect->harm);
  set_shown (self, row->change, effect != NULL && effect->change_event != QUO_NO_EVENT);
  set_shown (self, row->violation, effect != NULL && effect->harm_event != QUO_NO_EVENT);
  set_shown (self, row->example, is_harmless && has_example);
  set_shown (self, row->search, is_harmless && !has_example);
}

static void
update (QuoRuleBar *self)
{
  QuoCanvas *canvas = self->canvas;
  QuoRun *run
    = quo_canvas_document (canvas) != NULL ? quo_document_run (quo_canvas_document (canvas)) : NULL;
  gboolean has_switches = run != NULL && quo_canvas_shows_steps (canvas)
                          && quo_canvas_diagram_class (canvas)->is_offered (run)
                          && quo_view_has_edit_controls (quo_canvas_view (canvas));
  guint64 faults = has_switches ? quo_sim_get_config (quo_run_sim (run))->faults : 0;

  for (guint i = 0; i < FAULTS_MAX; i++)
    {
      gboolean is_disabled = (faults >> i & 1) != 0;

      if (is_disabled && self->rows[i].box == NULL)
        add_row (self, i);
      if (is_disabled)
        update_row (self, run, i);
      if (self->rows[i].box != NULL)
        set_shown (self, self->rows[i].box, is_disabled);
    }
  set_shown (self, GTK_WIDGET (self), faults != 0);
}

static void
quo_rule_bar_class_init (QuoRuleBarClass *klass)
{
}

static void
quo_rule_bar_init (QuoRuleBar *self)
{
  self->list = gtk_box_new (GTK_ORIENTATION_VERTICAL, 4);
  gtk_widget_add_css_class (self->list, "rule-bar");
  quo_box_add (GTK_WIDGET (self),
               g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", self->list, "hscrollbar-policy",
                             GTK_POLICY_NEVER, "propagate-natural-height", TRUE,
                             "max-content-height", HEIGHT_MAX, NULL));
}

/* @view must outlive the result, which is hidden unless a rule is disabled. */
GtkWidget *
quo_rule_bar_new (QuoDiagramView *view)
{
  QuoRuleBar *self = g_object_new (quo_rule_bar_get_type (), "visible", FALSE, NULL);

  self->view = view;
  self->canvas = quo_diagram_view_canvas (view);
  g_signal_connect_object (self->canvas, "content-changed", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
