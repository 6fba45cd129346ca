/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/tab-stop.h"

struct _QuoTabStop
{
  GtkBox parent_instance;

  GtkListBox *list;
};

G_DEFINE_FINAL_TYPE (QuoTabStop, quo_tab_stop, GTK_TYPE_BOX)

static gboolean
quo_tab_stop_focus (GtkWidget *widget, GtkDirectionType direction)
{
  GtkListBox *list = QUO_TAB_STOP (widget)->list;

  if (direction != GTK_DIR_TAB_FORWARD && direction != GTK_DIR_TAB_BACKWARD)
    return GTK_WIDGET_CLASS (quo_tab_stop_parent_class)->focus (widget, direction);
  if (gtk_widget_get_focus_child (widget) != NULL)
    return FALSE;

  GtkListBoxRow *row = gtk_list_box_get_selected_row (list);

  if (row == NULL)
    row = gtk_list_box_get_row_at_index (list, 0);
  return row != NULL && gtk_widget_grab_focus (GTK_WIDGET (row));
}

static void
quo_tab_stop_class_init (QuoTabStopClass *klass)
{
  GTK_WIDGET_CLASS (klass)->focus = quo_tab_stop_focus;
}

static void
quo_tab_stop_init (QuoTabStop *self)
{
}

/* Returns a floating container of @child, which is or contains @list. */
GtkWidget *
quo_tab_stop_new (GtkWidget *child, GtkListBox *list)
{
  QuoTabStop *self
    = g_object_new (QUO_TYPE_TAB_STOP, "orientation", GTK_ORIENTATION_VERTICAL, NULL);

  self->list = list;
  gtk_box_append (GTK_BOX (self), child);
  return GTK_WIDGET (self);
}
