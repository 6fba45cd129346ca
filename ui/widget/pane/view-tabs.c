/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/pane/view-tabs.h"

#include "diagram/pages/registry.h"
#include "presenter/view-choice.h"
#include "scenario/starter.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

static GtkWidget *
make_label (const char *text)
{
  return g_object_new (GTK_TYPE_LABEL, "label", text, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
}

/* A field that kept the focus would take the keys that are meant for the diagram. */
static void
take_focus_from_field (GtkWidget *tab)
{
  if (GTK_IS_EDITABLE (gtk_root_get_focus (gtk_widget_get_root (tab))))
    gtk_widget_grab_focus (tab);
}

/* The box keeps its buttons, so that none is removed while it has the focus. @fill_more is called
 * whenever the menu opens. */
GtkWidget *
quo_view_tabs_new (GtkMenuButtonCreatePopupFunc fill_more, gpointer user_data)
{
  GtkWidget *tabs = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 2);

  gtk_widget_add_css_class (tabs, "view-tabs");
  gtk_widget_set_valign (tabs, GTK_ALIGN_CENTER);
  for (guint i = 0; i < QUO_TABS_MAX; i++)
    {
      GtkWidget *tab = g_object_new (GTK_TYPE_TOGGLE_BUTTON, "child", make_label (""),
                                     "focus-on-click", FALSE, "visible", FALSE, NULL);

      g_signal_connect (tab, "clicked", G_CALLBACK (take_focus_from_field), NULL);
      quo_set_name (quo_box_add (tabs, tab), _ ("View"));
    }
  quo_box_add (tabs, g_object_new (GTK_TYPE_MENU_BUTTON, "child", make_label (""),
                                   "always-show-arrow", TRUE, "focus-on-click", FALSE, NULL));
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (gtk_widget_get_last_child (tabs)),
                                         fill_more, user_data, NULL);
  return tabs;
}

static void
set_tab (GtkWidget *button, const QuoDiagramClass *klass)
{
  GtkLabel *label = GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button)));

  if (g_str_equal (gtk_label_get_text (label), _ (klass->title)))
    return;
  gtk_label_set_text (label, _ (klass->title));
  gtk_widget_set_tooltip_text (button, _ (klass->summary));
  quo_set_name (button, _ (klass->title));
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "s", klass->id);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "pane.view");
}

/**
 * quo_view_tabs_fill:
 * @ids: (nullable): of the views that get a tab if @run offers them
 * @run: (nullable): %NULL while it is being simulated
 */
void
quo_view_tabs_fill (GtkWidget *tabs, const char *const *ids, QuoRun *run)
{
  GtkWidget *button = gtk_widget_get_first_child (tabs);
  guint n_ids = ids != NULL ? g_strv_length ((char **) ids) : 0;

  g_assert (n_ids <= QUO_TABS_MAX);
  for (guint i = 0; i < QUO_TABS_MAX; i++, button = gtk_widget_get_next_sibling (button))
    {
      const QuoDiagramClass *klass = i < n_ids ? quo_diagram_class_find (ids[i]) : NULL;
      gboolean is_offered = klass != NULL && (run == NULL || klass->is_offered (run));

      if (is_offered)
        set_tab (button, klass);
      gtk_widget_set_visible (button, is_offered);
    }
}

/* Returns a menu of the views without a tab. Beside tabs, Algorithm has a button of its own. */
GMenuModel *
quo_view_tabs_list_more (const char *const *ids, QuoRun *run)
{
  GMenu *menu = g_menu_new ();

  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    {
      const QuoDiagramClass *klass = quo_diagram_pane_class (i);
      g_autofree char *action = g_strconcat ("pane.view::", klass->id, NULL);
      gboolean has_button
        = ids != NULL && (g_strv_contains (ids, klass->id) || g_str_equal (klass->id, "algorithm"));

      if (!has_button && quo_view_is_listed (klass, run))
        g_menu_append (menu, _ (klass->title), action);
    }
  /* The costs need many runs, so they have a page of their own. */
  if (run != NULL && quo_run_scenario (run) != NULL)
    g_menu_append (menu, _ ("Costs…"), "win.compare");
  return G_MENU_MODEL (menu);
}

static gboolean
has_tab (GtkWidget *tabs, const char *id)
{
  for (GtkWidget *button = gtk_widget_get_first_child (tabs); GTK_IS_TOGGLE_BUTTON (button);
       button = gtk_widget_get_next_sibling (button))
    {
      GVariant *target = gtk_actionable_get_action_target_value (GTK_ACTIONABLE (button));

      if (target != NULL && gtk_widget_get_visible (button)
          && g_str_equal (g_variant_get_string (target, NULL), id))
        return TRUE;
    }
  return FALSE;
}

/* Gives the menu the name of the view @id, unless that has a tab. */
void
quo_view_tabs_show (GtkWidget *tabs, const char *id)
{
  GtkWidget *more = gtk_widget_get_last_child (tabs);
  gboolean is_in_menu = !has_tab (tabs, id);
  const char *name = is_in_menu ? _ (quo_diagram_class_find (id)->title) : C_ ("views", "More");

  gtk_label_set_text (GTK_LABEL (gtk_menu_button_get_child (GTK_MENU_BUTTON (more))), name);
  quo_set_name (gtk_widget_get_first_child (more), name);
  quo_set_css_class (more, "chosen", is_in_menu);
}
