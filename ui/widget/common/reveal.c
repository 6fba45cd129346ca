/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A key can open the menu of a button that has scrolled off the screen. GDK then finds no monitor
 * for the popover, and logs a critical in gdk_monitor_get_geometry(). */

#include "widget/common/reveal.h"

static void
scroll_into_view (GtkWidget *widget)
{
  GtkWidget *viewport = gtk_widget_get_ancestor (widget, GTK_TYPE_VIEWPORT);
  GtkAdjustment *down = NULL;
  GtkAllocation allocation;
  graphene_rect_t box;

  if (viewport == NULL || !gtk_widget_get_mapped (widget)
      || !gtk_widget_compute_bounds (widget, viewport, &box)
      || (box.origin.y >= 0
          && box.origin.y + box.size.height <= (float) gtk_widget_get_height (viewport)))
    return;
  down = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (viewport));
  gtk_adjustment_set_value (down, gtk_adjustment_get_value (down) + box.origin.y
                                    - gtk_adjustment_get_page_size (down) / 2);
  /* The popover may be placed before the next frame. */
  gtk_widget_get_allocation (viewport, &allocation);
  gtk_widget_measure (viewport, GTK_ORIENTATION_VERTICAL, allocation.width, NULL, NULL, NULL, NULL);
  gtk_widget_size_allocate (viewport, &allocation, -1);
}

static gboolean
on_activate (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer data)
{
  GtkWidget *widget = g_value_get_object (&values[0]);

  if (GTK_IS_TOGGLE_BUTTON (widget) || GTK_IS_COMBO_BOX (widget))
    scroll_into_view (widget);
  return TRUE;
}

static void
add_hook (GType type, const char *signal)
{
  /* The class is never released, because its signal would go with it. */
  g_type_class_ref (type);
  g_signal_add_emission_hook (g_signal_lookup (signal, type), 0, on_activate, NULL, NULL);
}

/**
 * quo_reveal_menu_buttons:
 *
 * From now on, a menu button, drop-down or combo box that is activated with the keyboard is
 * scrolled into view before it opens. To be called once.
 */
void
quo_reveal_menu_buttons (void)
{
  add_hook (GTK_TYPE_BUTTON, "activate");
  add_hook (GTK_TYPE_COMBO_BOX, "popup");
}

static gboolean (*focus_expander) (GtkWidget *widget, GtkDirectionType direction);

static gboolean
focus_shown_part (GtkWidget *widget, GtkDirectionType direction)
{
  GtkWidget *child = gtk_expander_get_child (GTK_EXPANDER (widget));

  if (child == NULL || gtk_expander_get_expanded (GTK_EXPANDER (widget)))
    return focus_expander (widget, direction);
  return !gtk_widget_is_focus (widget) && gtk_widget_grab_focus (widget);
}

/* GTK 4.8 moves the focus into the child of a collapsed expander, which has no root, and logs a
 * critical. This keeps the focus out of it. To be called once. */
void
quo_guard_expanders (void)
{
  GtkWidgetClass *klass = g_type_class_ref (GTK_TYPE_EXPANDER);

  focus_expander = klass->focus;
  klass->focus = focus_shown_part;
}

/* To be called before a window closes. In GTK 4.8, a popover that is still open is never freed, and
 * its grab keeps all input from the other windows. */
void
quo_close_popovers (GtkWidget *root)
{
  GtkWidget *next = gtk_widget_get_first_child (root);

  while (next != NULL)
    {
      GtkWidget *child = next;

      next = gtk_widget_get_next_sibling (child);
      if (gtk_widget_get_mapped (child))
        quo_close_popovers (child);
    }
  if (GTK_IS_POPOVER (root))
    gtk_popover_popdown (GTK_POPOVER (root));
}
