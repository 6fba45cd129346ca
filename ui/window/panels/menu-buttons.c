/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/menu-buttons.h"

#include "canvas/menus/thing-menu.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

/* Three labels of this length fit into one row. */
#define SHORT_CHARS 9
#define ITEM_KEY    "quo-menu-item"

GtkWidget *
quo_menu_buttons_new (void)
{
  GtkWidget *self
    = g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE, "row-homogeneous", TRUE,
                    "row-spacing", 6, "column-spacing", 6, "visible", FALSE, NULL);

  gtk_widget_add_css_class (self, "menu-buttons");
  return self;
}

static void
list_items (GMenuModel *menu, GPtrArray *items)
{
  for (int i = 0; menu != NULL && i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);

      if (section != NULL)
        list_items (section, items);
      else
        g_ptr_array_add (items, g_menu_item_new_from_model (menu, i));
    }
}

static void
make_submenu (GtkMenuButton *button, gpointer unused)
{
  g_autoptr (GMenuModel) submenu
    = g_menu_item_get_link (g_object_get_data (G_OBJECT (button), ITEM_KEY), G_MENU_LINK_SUBMENU);

  if (submenu != gtk_menu_button_get_menu_model (button))
    gtk_menu_button_set_menu_model (button, submenu);
}

static GtkWidget *
make_button (gboolean has_submenu)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "justify", GTK_JUSTIFY_CENTER, "max-width-chars",
                                   1, "hexpand", TRUE, NULL);

  if (!has_submenu)
    {
      quo_label_wrap (label, 2);
      return g_object_new (GTK_TYPE_BUTTON, "child", label, NULL);
    }
  /* Beside an arrow, a label that can wrap always asks for two lines. */
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);

  GtkWidget *button
    = g_object_new (GTK_TYPE_MENU_BUTTON, "child", label, "always-show-arrow", TRUE, NULL);

  gtk_widget_set_halign (gtk_widget_get_parent (label), GTK_ALIGN_FILL);
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (button), make_submenu, NULL, NULL);
  return button;
}

/* A menu's mnemonics would clash with those of the window. */
static char *
get_plain_label (GMenuItem *item)
{
  g_autofree char *label = NULL;

  g_menu_item_get_attribute (item, G_MENU_ATTRIBUTE_LABEL, "s", &label);
  return quo_label_without_mnemonic (label);
}

static void
bind_item (GtkWidget *button, GMenuItem *item)
{
  g_autofree char *text = get_plain_label (item), *action = NULL;
  g_autoptr (GVariant) target
    = g_menu_item_get_attribute_value (item, G_MENU_ATTRIBUTE_TARGET, NULL);
  g_autoptr (GtkLabel) label = NULL;

  g_object_get (button, "child", &label, NULL);
  g_object_set_data_full (G_OBJECT (button), ITEM_KEY, g_object_ref (item), g_object_unref);
  if (!g_str_equal (text, gtk_label_get_text (label)))
    {
      gtk_label_set_text (label, text);
      quo_set_name (button, text);
      if (GTK_IS_MENU_BUTTON (button))
        quo_set_name (gtk_widget_get_first_child (button), text);
    }
  if (!g_menu_item_get_attribute (item, G_MENU_ATTRIBUTE_ACTION, "s", &action))
    return;
  /* GTK warns if the new target does not suit the old action. */
  if (g_strcmp0 (action, gtk_actionable_get_action_name (GTK_ACTIONABLE (button))) != 0)
    gtk_actionable_set_action_name (GTK_ACTIONABLE (button), NULL);
  gtk_actionable_set_action_target_value (GTK_ACTIONABLE (button), target);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
}

static int
count_columns (GPtrArray *items, int n)
{
  if (n != 3)
    return 2;
  for (int i = 0; i < n; i++)
    {
      g_autofree char *label = get_plain_label (items->pdata[i]);

      if (g_utf8_strlen (label, -1) > SHORT_CHARS)
        return 2;
    }
  return 3;
}

static void
remove_button (GtkWidget *self, GtkWidget *button)
{
  /* GTK 4.8 never frees a widget that is removed while it has the focus. */
  if (quo_child_with_focus (self) == button)
    gtk_root_set_focus (gtk_widget_get_root (self), NULL);
  gtk_grid_remove (GTK_GRID (self), button);
}

/* Shows the first @n_max items of @menu, which may be NULL. Buttons are reused, so that neither the
 * focus nor a click in progress is lost. */
void
quo_menu_buttons_fill (GtkWidget *self, GMenuModel *menu, guint n_max)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_object_unref);
  gboolean had_focus = quo_child_with_focus (self) != NULL;

  list_items (menu, items);

  int n = (int) MIN (items->len, n_max), n_columns = count_columns (items, n);
  GtkLayoutManager *layout = gtk_widget_get_layout_manager (self);
  GtkWidget *next = gtk_widget_get_first_child (self);

  for (int i = 0; i < n; i++)
    {
      g_autoptr (GMenuModel) submenu = g_menu_item_get_link (items->pdata[i], G_MENU_LINK_SUBMENU);
      gboolean is_reusable = next != NULL && GTK_IS_MENU_BUTTON (next) == (submenu != NULL);
      GtkWidget *button = is_reusable ? next : make_button (submenu != NULL);

      if (!is_reusable)
        gtk_widget_insert_before (button, self, next);
      g_object_set (gtk_layout_manager_get_layout_child (layout, button), "column", i % n_columns,
                    "row", i / n_columns, NULL);
      bind_item (button, items->pdata[i]);
      next = gtk_widget_get_next_sibling (button);
    }
  while (next != NULL)
    {
      GtkWidget *unused = next;

      next = gtk_widget_get_next_sibling (unused);
      remove_button (self, unused);
    }
  gtk_widget_set_visible (self, n > 0);
  if (had_focus && n > 0 && quo_child_with_focus (self) == NULL)
    gtk_widget_grab_focus (gtk_widget_get_first_child (self));
}
