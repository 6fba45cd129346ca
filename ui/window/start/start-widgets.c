/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/start-widgets.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"

GtkWidget *
quo_start_box_new (GtkOrientation orientation, int spacing, const char *css_class)
{
  GtkWidget *box = gtk_box_new (orientation, spacing);

  gtk_widget_add_css_class (box, css_class);
  return box;
}

/* A single line that takes the available width, and is ellipsized beyond it. */
GtkWidget *
quo_start_line_new (const char *text, const char *css_class)
{
  GtkWidget *label = quo_label_new (text, css_class);

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_max_width_chars (GTK_LABEL (label), 1);
  gtk_widget_set_hexpand (label, TRUE);
  return label;
}

/* A scrolled window that follows the keyboard focus. */
GtkWidget *
quo_start_scroller_new (GtkWidget *child)
{
  GtkWidget *viewport
    = g_object_new (GTK_TYPE_VIEWPORT, "scroll-to-focus", TRUE, "child", child, NULL);

  return g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", viewport, "hexpand", TRUE, "vexpand",
                       TRUE, NULL);
}

/**
 * quo_start_button_new:
 * @name: for screen readers
 * @target: (nullable): the string parameter of @action
 *
 * Returns: (transfer floating): a flat button around @child
 */
GtkWidget *
quo_start_button_new (GtkWidget *child, const char *name, const char *action, const char *target)
{
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "child", child, NULL);

  gtk_widget_add_css_class (button, "start-item");
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  if (target != NULL)
    gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "s", target);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
  return button;
}

/* A flat button that opens @file. */
GtkWidget *
quo_start_file_button_new (GFile *file, GtkWidget *child, const char *name)
{
  g_autofree char *uri = g_file_get_uri (file);

  return quo_start_button_new (child, name, "win.open-uri", uri);
}

/**
 * quo_start_row_new:
 * @second: (nullable): attached later if %NULL
 *
 * A horizontal GtkBox asks its children for their width at a given height. A wrapping label finds
 * that by laying out its text many times, so rows with such labels are grids.
 *
 * Returns: (transfer floating): a grid
 */
GtkWidget *
quo_start_row_new (GtkWidget *first, GtkWidget *second, int spacing)
{
  GtkGrid *row = g_object_new (GTK_TYPE_GRID, "column-spacing", spacing, NULL);

  gtk_grid_attach (row, first, 0, 0, 1, 1);
  if (second != NULL)
    gtk_grid_attach (row, second, 1, 0, 1, 1);
  return GTK_WIDGET (row);
}

/* Moves the child of a grid to @cells. */
void
quo_start_place (GtkWidget *child, GdkRectangle cells)
{
  GtkLayoutManager *layout = gtk_widget_get_layout_manager (gtk_widget_get_parent (child));

  g_object_set (gtk_layout_manager_get_layout_child (layout, child), "column", cells.x, "row",
                cells.y, "column-span", cells.width, "row-span", cells.height, NULL);
}

GtkWidget *
quo_start_icon_new (const char *name, const char *css_class)
{
  GtkWidget *image = g_object_new (GTK_TYPE_IMAGE, "icon-name", name, "valign", GTK_ALIGN_CENTER,
                                   "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);

  gtk_widget_add_css_class (image, css_class);
  return image;
}

/* The box has the title first and the summary last. */
GtkWidget *
quo_start_words_new (const char *title, const char *summary)
{
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);

  gtk_widget_set_valign (words, GTK_ALIGN_CENTER);
  quo_box_add (words, quo_paragraph_new (title, "card-title"));
  quo_box_add (words, quo_paragraph_new (summary, "card-summary"));
  return words;
}

GtkWidget *
quo_start_tool_new (const char *icon, const char *title, const char *summary, const char *action)
{
  GtkWidget *content = quo_start_row_new (quo_start_icon_new (icon, "tool-icon"),
                                          quo_start_words_new (title, summary), 14);
  GtkWidget *button = quo_start_button_new (content, title, action, NULL);

  gtk_widget_set_valign (content, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (button, "card");
  quo_describe (button, summary);
  return button;
}
