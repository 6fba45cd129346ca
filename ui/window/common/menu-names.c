/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * GTK names a menu item after the label within it. In GTK 4.22, that label has the role
 * "presentation", which cannot have a name, so the item has none either.
 */

#include "window/common/menu-names.h"

#include "widget/common/names.h"

static void
name_item (GtkWidget *item)
{
  g_autofree char *text = NULL;

  g_object_get (item, "text", &text, NULL);
  if (text != NULL)
    quo_set_name (item, text);
}

static gboolean
on_map (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  GtkWidget *item = g_value_get_object (&values[0]);

  /* The type is private. */
  if (!g_str_equal (G_OBJECT_TYPE_NAME (item), "GtkModelButton"))
    return TRUE;
  /* GTK restores the relation to the label when a property changes. */
  g_signal_handlers_disconnect_by_func (item, name_item, NULL);
  g_signal_connect (item, "notify", G_CALLBACK (name_item), NULL);
  name_item (item);
  return TRUE;
}

/* From now on, each item of any menu gets its text as its accessible name. Call this once. */
void
quo_name_menu_items (void)
{
  g_autoptr (GTypeClass) widget_class = g_type_class_ref (GTK_TYPE_WIDGET);

  g_signal_add_emission_hook (g_signal_lookup ("map", G_TYPE_FROM_CLASS (widget_class)), 0, on_map,
                              NULL, NULL);
}
