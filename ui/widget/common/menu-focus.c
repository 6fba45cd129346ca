/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When a menu closes, GTK moves the focus to its button or some other widget, where the keys of the
 * page may not work. After a submenu, GTK 4.8 leaves it in the hidden menu, which swallows every key. */

#include "widget/common/menu-focus.h"

#define PREVIOUS_KEY "quo-focus-before-menu"

static void
free_weak_ref (gpointer ref)
{
  g_weak_ref_clear (ref);
  g_free (ref);
}

static GtkWidget *
find_menu_with_focus (GtkRoot *root)
{
  GtkWidget *focus = gtk_root_get_focus (root);

  return focus != NULL ? gtk_widget_get_ancestor (focus, GTK_TYPE_POPOVER_MENU) : NULL;
}

typedef struct
{
  GtkWidget *menu;
  GtkWidget *previous; /* had the focus before; or NULL */
} ClosedMenu;

static void
closed_menu_free (gpointer data)
{
  ClosedMenu *self = data;

  g_object_unref (self->menu);
  g_clear_object (&self->previous);
  g_free (self);
}

/* Whether neither the owner of @menu nor the chosen action has placed the focus. */
static gboolean
is_focus_left_over (GtkRoot *root, GtkWidget *menu)
{
  GtkWidget *focus = gtk_root_get_focus (root), *owner = gtk_widget_get_parent (menu);

  if (focus == NULL || gtk_widget_get_visible (menu))
    return FALSE;
  return find_menu_with_focus (root) == menu
         || (GTK_IS_MENU_BUTTON (owner) && gtk_widget_get_parent (focus) == owner);
}

static gboolean
restore_focus (gpointer data)
{
  const ClosedMenu *self = data;
  GtkRoot *root = gtk_widget_get_root (self->menu);

  if (root == NULL || !is_focus_left_over (root, self->menu))
    return G_SOURCE_REMOVE;

  gboolean is_usable = self->previous != NULL && gtk_widget_get_mapped (self->previous)
                       && gtk_widget_is_sensitive (self->previous);

  /* gtk_widget_grab_focus() would select the text of an entry. */
  if (is_usable)
    gtk_root_set_focus (root, self->previous);
  else if (!gtk_widget_grab_focus (gtk_widget_get_parent (self->menu))
           || find_menu_with_focus (root) == self->menu)
    gtk_root_set_focus (root, NULL);
  return G_SOURCE_REMOVE;
}

/* GTK moves the focus, and runs the chosen action, only after this signal. The priority is above
 * that of the next key. */
static void
on_menu_closed (GtkWidget *menu)
{
  GtkRoot *root = gtk_widget_get_root (menu);

  if (root == NULL)
    return;

  ClosedMenu *closed = g_new (ClosedMenu, 1);

  *closed = (ClosedMenu){ g_object_ref (menu),
                          g_weak_ref_get (g_object_get_data (G_OBJECT (root), PREVIOUS_KEY)) };
  g_idle_add_full (G_PRIORITY_HIGH, restore_focus, closed, closed_menu_free);
}

static void
on_focus (GtkRoot *root, GParamSpec *unused, GWeakRef *previous)
{
  GtkWidget *menu = find_menu_with_focus (root);

  if (menu != NULL)
    {
      g_signal_handlers_disconnect_by_func (menu, on_menu_closed, NULL);
      g_signal_connect_after (menu, "closed", G_CALLBACK (on_menu_closed), NULL);
      /* Newer GTK can also focus an item of a menu that has closed. */
      if (!gtk_widget_get_visible (menu))
        on_menu_closed (menu);
    }
  else if (gtk_root_get_focus (root) != NULL)
    g_weak_ref_set (previous, gtk_root_get_focus (root));
}

/* From now on, every menu of @window returns the focus to the widget that had it before. */
void
quo_restore_focus_after_menus (GtkWindow *window)
{
  GWeakRef *previous = g_new0 (GWeakRef, 1);

  g_object_set_data_full (G_OBJECT (window), PREVIOUS_KEY, previous, free_weak_ref);
  g_signal_connect (window, "notify::focus-widget", G_CALLBACK (on_focus), previous);
}
