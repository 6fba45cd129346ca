/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/view-tabs.h"

#include "diagram/registry.h"
#include "scenario/starter.h"
#include "widget/names.h"
#include "widget/parts.h"

#include <glib/gi18n-lib.h>

static GtkWidget *
make_label (const char *text)
{
  return g_object_new (GTK_TYPE_LABEL, "label", text, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
}

/* The box keeps its buttons, so that none is removed while it has the focus. */
GtkWidget *
quo_view_tabs_new (void)
{
  GtkWidget *tabs = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 2);

  gtk_widget_add_css_class (tabs, "view-tabs");
  gtk_widget_set_valign (tabs, GTK_ALIGN_CENTER);
  for (guint i = 0; i < QUO_TABS_MAX; i++)
    quo_box_add (tabs, g_object_new (GTK_TYPE_TOGGLE_BUTTON, "child", make_label (""),
                                     "focus-on-click", FALSE, NULL));
  quo_box_add (tabs, g_object_new (GTK_TYPE_MENU_BUTTON, "child", make_label (""),
                                   "always-show-arrow", TRUE, NULL));
  return tabs;
}

static void
set_tab (GtkWidget *button, const QuoDiagramClass *klass)
{
  gtk_label_set_text (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button))), _ (klass->title));
  gtk_widget_set_tooltip_text (button, _ (klass->summary));
  quo_set_name (button, _ (klass->title));
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "s", klass->id);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "pane.view");
}

/**
 * quo_view_tabs_fill:
 * @ids: of the views that get a tab if they are offered
 * @offered: (element-type QuoDiagramClass): the views of the run; empty while there is none
 */
void
quo_view_tabs_fill (GtkWidget *tabs, const char *const *ids, GPtrArray *offered)
{
  GtkWidget *button = gtk_widget_get_first_child (tabs);
  g_autoptr (GMenu) menu = g_menu_new ();
  guint n_ids = g_strv_length ((char **) ids);

  g_assert (n_ids <= QUO_TABS_MAX);
  for (guint i = 0; i < QUO_TABS_MAX; i++, button = gtk_widget_get_next_sibling (button))
    {
      const QuoDiagramClass *klass = i < n_ids ? quo_diagram_class_find (ids[i]) : NULL;
      gboolean is_offered
        = klass != NULL && (offered->len == 0 || g_ptr_array_find (offered, klass, NULL));

      if (is_offered)
        set_tab (button, klass);
      gtk_widget_set_visible (button, is_offered);
    }
  for (guint i = 0; i < offered->len; i++)
    {
      const QuoDiagramClass *klass = offered->pdata[i];
      g_autofree char *action = g_strconcat ("pane.view::", klass->id, NULL);

      if (!g_strv_contains (ids, klass->id))
        g_menu_append (menu, _ (klass->title), action);
    }
  g_menu_append (menu, _ ("Costs…"), "win.compare");
  gtk_menu_button_set_menu_model (GTK_MENU_BUTTON (button), G_MENU_MODEL (menu));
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
