/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/sidebar.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/still-image.h"
#include "widget/common/wrap-layout.h"
#include "window/common/sidebar-parts.h"
#include "window/editor/scenario-panel.h"
#include "window/panels/evidence-panel.h"
#include "window/results/answer-panel.h"
#include "window/selection/selection-panel.h"

#include <glib/gi18n-lib.h>

struct _QuoSidebar
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *back;
  GtkLabel *back_label;
  GtkLabel *title;
  GtkWidget *text_button;
  GtkLabel *text_label;
  GtkWidget *panels[QUO_N_SIDEBAR_PANELS]; /* NULL until they are used */
  GtkWidget *frames[QUO_N_SIDEBAR_PANELS]; /* the children of @box that are or hold them */

  QuoDocument *document;
  QuoThemeKind theme;
  QuoSidebarPanel shown;
};

G_DEFINE_FINAL_TYPE (QuoSidebar, quo_sidebar, GTK_TYPE_WIDGET)

static char *
name_panel (QuoSidebar *self, QuoSidebarPanel panel)
{
  switch (panel)
    {
    case QUO_SIDEBAR_SELECTION:
      return quo_selection_title (self->document);
    case QUO_SIDEBAR_ANSWER:
      return g_strdup (C_ ("sidebar", "Answer"));
    case QUO_SIDEBAR_IMPORT:
      return g_strdup (_ ("Imported file"));
    case QUO_SIDEBAR_SCENARIO:
      return g_strdup (_ ("Scenario"));
    case QUO_N_SIDEBAR_PANELS:
      break;
    }
  g_return_val_if_reached (NULL);
}

/* GTK would lay out the window again for the same text. */
static void
change_label (GtkLabel *label, const char *text)
{
  if (!g_str_equal (gtk_label_get_text (label), text))
    gtk_label_set_text (label, text);
}

static void
show_panel (QuoSidebar *self)
{
  gboolean has_content
    = self->shown != QUO_SIDEBAR_SCENARIO || quo_document_scenario (self->document) != NULL;

  if (has_content && gtk_widget_get_mapped (GTK_WIDGET (self)))
    quo_sidebar_panel (self, self->shown);
  for (guint i = 0; i < QUO_N_SIDEBAR_PANELS; i++)
    if (self->frames[i] != NULL)
      gtk_widget_set_visible (self->frames[i], has_content && i == self->shown);
}

static void
on_back (QuoSidebar *self)
{
  g_signal_emit_by_name (self, "back");
}

static void
on_toggle_text (QuoSidebar *self)
{
  g_signal_emit_by_name (self, "toggle-text");
}

static void
quo_sidebar_dispose (GObject *object)
{
  QuoSidebar *self = QUO_SIDEBAR (object);

  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_object (&self->document);
  G_OBJECT_CLASS (quo_sidebar_parent_class)->dispose (object);
}

static void
quo_sidebar_class_init (QuoSidebarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_sidebar_dispose;
  widget_class->snapshot = quo_still_image_snapshot;
  g_signal_new ("back", QUO_TYPE_SIDEBAR, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("toggle-text", QUO_TYPE_SIDEBAR, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/io/github/quorate/Quorate/run/sidebar.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoSidebar, box);
  gtk_widget_class_bind_template_child (widget_class, QuoSidebar, back);
  gtk_widget_class_bind_template_child (widget_class, QuoSidebar, back_label);
  gtk_widget_class_bind_template_child (widget_class, QuoSidebar, title);
  gtk_widget_class_bind_template_child (widget_class, QuoSidebar, text_button);
  gtk_widget_class_bind_template_child (widget_class, QuoSidebar, text_label);
  gtk_widget_class_bind_template_callback (widget_class, on_back);
  gtk_widget_class_bind_template_callback (widget_class, on_toggle_text);
  gtk_widget_class_set_layout_manager_type (widget_class, QUO_TYPE_WRAP_LAYOUT);
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
  gtk_widget_class_set_css_name (widget_class, "sidebar");
}

static void
quo_sidebar_init (QuoSidebar *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_still_image_attach (GTK_WIDGET (self));
  quo_sidebar_set_text_shown (self, FALSE);
}

/* To be called once. */
void
quo_sidebar_set_document (QuoSidebar *self, QuoDocument *document)
{
  g_return_if_fail (self->document == NULL);

  self->document = g_object_ref (document);
  /* This panel keeps unapplied text, also while it is hidden. */
  quo_sidebar_panel (self, QUO_SIDEBAR_IMPORT);
  g_signal_connect_after (self, "map", G_CALLBACK (show_panel), NULL);
}

void
quo_sidebar_set_theme (QuoSidebar *self, QuoThemeKind theme)
{
  self->theme = theme;
  if (self->panels[QUO_SIDEBAR_SELECTION] != NULL)
    quo_selection_panel_set_theme (self->panels[QUO_SIDEBAR_SELECTION], theme);
  if (self->panels[QUO_SIDEBAR_ANSWER] != NULL)
    quo_answer_panel_set_theme (QUO_ANSWER_PANEL (self->panels[QUO_SIDEBAR_ANSWER]), theme);
}

/* Tells the heading whether the scenario's text covers the canvas. */
void
quo_sidebar_set_text_shown (QuoSidebar *self, gboolean is_shown)
{
  gtk_label_set_text (self->text_label, is_shown ? _ ("Show Diagrams") : _ ("Edit JSON"));
  quo_set_name (self->text_button, gtk_label_get_text (self->text_label));
}

/* Shows @panel, with a link back to @previous if that is another one. */
void
quo_sidebar_show (QuoSidebar *self, QuoSidebarPanel panel, QuoSidebarPanel previous)
{
  gboolean moves_focus = panel != self->shown && quo_child_with_focus (GTK_WIDGET (self)) != NULL;
  g_autofree char *title = name_panel (self, panel), *back = name_panel (self, previous);

  /* GTK 4.8 never frees a widget that has the focus while it is hidden and then removed. */
  if (moves_focus)
    gtk_root_set_focus (gtk_widget_get_root (GTK_WIDGET (self)), NULL);
  self->shown = panel;
  change_label (self->title, title);
  change_label (self->back_label, back);
  quo_set_name (self->back, back);
  gtk_widget_set_visible (self->back, previous != panel);
  gtk_widget_set_visible (self->text_button, panel == QUO_SIDEBAR_SCENARIO);
  show_panel (self);
  if (moves_focus)
    quo_sidebar_focus (self);
}

QuoSidebarPanel
quo_sidebar_shown (QuoSidebar *self)
{
  return self->shown;
}

/* Returns: (transfer none): the widget of @panel */
GtkWidget *
quo_sidebar_panel (QuoSidebar *self, QuoSidebarPanel panel)
{
  static GtkWidget *(*const constructors[QUO_N_SIDEBAR_PANELS]) (QuoDocument *) = {
    [QUO_SIDEBAR_SCENARIO] = quo_scenario_panel_new,
    [QUO_SIDEBAR_IMPORT] = quo_evidence_panel_new,
    [QUO_SIDEBAR_SELECTION] = quo_selection_panel_new,
    [QUO_SIDEBAR_ANSWER] = quo_answer_panel_new,
  };

  g_return_val_if_fail (panel < QUO_N_SIDEBAR_PANELS, NULL);
  if (self->panels[panel] != NULL)
    return self->panels[panel];

  self->frames[panel] = self->panels[panel] = constructors[panel](self->document);
  if (panel == QUO_SIDEBAR_IMPORT)
    {
      GtkWidget *column = NULL;

      self->frames[panel] = quo_sidebar_column_new (&column);
      gtk_widget_add_css_class (quo_box_add (column, self->panels[panel]), "import-panel");
    }
  gtk_widget_set_vexpand (self->panels[panel], TRUE);
  gtk_widget_set_visible (self->frames[panel], panel == self->shown);
  quo_sidebar_set_theme (self, self->theme);
  quo_box_add (self->box, self->frames[panel]);
  return self->panels[panel];
}

/* Gives the focus to the sidebar's first control, unless it is in the sidebar already. */
void
quo_sidebar_focus (QuoSidebar *self)
{
  if (quo_child_with_focus (GTK_WIDGET (self)) != NULL)
    return;
  if (gtk_widget_get_visible (self->back))
    gtk_widget_grab_focus (self->back);
  else if (gtk_widget_get_visible (self->text_button))
    gtk_widget_grab_focus (self->text_button);
  else
    gtk_widget_child_focus (self->box, GTK_DIR_TAB_FORWARD);
}
