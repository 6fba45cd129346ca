/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/parts.h"

#include "widget/common/names.h"

/**
 * quo_label_new:
 * @text: translated
 * @css_class: (nullable): of the style sheet
 *
 * Returns: (transfer floating): a text at the start of its line
 */
GtkWidget *
quo_label_new (const char *text, const char *css_class)
{
  GtkWidget *self = gtk_label_new (text);

  gtk_label_set_xalign (GTK_LABEL (self), 0);
  if (css_class != NULL)
    gtk_widget_add_css_class (self, css_class);
  return self;
}

/**
 * quo_paragraph_new:
 * @text: translated
 * @css_class: (nullable): of the style sheet
 *
 * Returns: (transfer floating): a text that takes the width that there is and goes on in
 *   the next line
 */
GtkWidget *
quo_paragraph_new (const char *text, const char *css_class)
{
  GtkWidget *self = quo_label_new (text, css_class);

  gtk_label_set_wrap (GTK_LABEL (self), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self), PANGO_WRAP_WORD_CHAR);
  /* Else a long text asks for all the width there is. */
  gtk_label_set_max_width_chars (GTK_LABEL (self), 1);
  gtk_widget_set_hexpand (self, TRUE);
  return self;
}

/**
 * quo_button_new:
 * @label: translated, with a mnemonic
 * @css_class: (nullable): of the style sheet
 *
 * Returns: (transfer floating): a button that screen readers can name
 */
GtkWidget *
quo_button_new (const char *label, const char *css_class)
{
  GtkWidget *self = gtk_button_new_with_mnemonic (label);

  quo_set_name (self, label);
  if (css_class != NULL)
    gtk_widget_add_css_class (self, css_class);
  return self;
}

/**
 * quo_label_wrap:
 * @n_lines: a longer text ends in an ellipsis
 */
void
quo_label_wrap (GtkWidget *label, int n_lines)
{
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_lines (GTK_LABEL (label), n_lines);
}

/**
 * quo_set_css_class:
 * @is_set: whether @css_class is added or removed
 */
void
quo_set_css_class (GtkWidget *widget, const char *css_class, gboolean is_set)
{
  if (is_set)
    gtk_widget_add_css_class (widget, css_class);
  else
    gtk_widget_remove_css_class (widget, css_class);
}

/**
 * quo_set_index:
 * @index: the item that a row or a button stands for
 */
void
quo_set_index (gpointer widget, guint index)
{
  g_object_set_data (widget, "quo-index", GUINT_TO_POINTER (index));
}

/**
 * quo_get_index:
 *
 * Returns: what quo_set_index() has set, or 0
 */
guint
quo_get_index (gpointer widget)
{
  return GPOINTER_TO_UINT (g_object_get_data (widget, "quo-index"));
}

/**
 * quo_box_clear:
 * @box: a #GtkBox, #GtkFlowBox, #GtkListBox or #GtkGrid
 *
 * Removes all children.
 */
void
quo_box_clear (GtkWidget *box)
{
  GtkWidget *child = NULL;

  while ((child = gtk_widget_get_first_child (box)) != NULL)
    if (GTK_IS_FLOW_BOX (box))
      gtk_flow_box_remove (GTK_FLOW_BOX (box), child);
    else if (GTK_IS_LIST_BOX (box))
      gtk_list_box_remove (GTK_LIST_BOX (box), child);
    else if (GTK_IS_GRID (box))
      gtk_grid_remove (GTK_GRID (box), child);
    else
      gtk_box_remove (GTK_BOX (box), child);
}

/**
 * quo_box_add:
 *
 * Returns: (transfer none): @child, which is the last in @box now
 */
GtkWidget *
quo_box_add (GtkWidget *box, GtkWidget *child)
{
  gtk_box_append (GTK_BOX (box), child);
  return child;
}

typedef struct
{
  GtkWidget *widget;
  QuoFrameFunc func;
} FrameWatch;

static void
on_painted (GdkFrameClock *clock, FrameWatch *self)
{
  self->func (self->widget);
}

static void
on_map (GtkWidget *widget, FrameWatch *self)
{
  g_signal_connect (gtk_widget_get_frame_clock (widget), "after-paint",
                    G_CALLBACK (on_painted), self);
}

static void
on_unmap (GtkWidget *widget, FrameWatch *self)
{
  g_signal_handlers_disconnect_by_data (gtk_widget_get_frame_clock (widget), self);
}

/**
 * quo_after_each_frame:
 * @widget: is not mapped yet, and has no such function yet
 * @func: adapts @widget to the size that it has got
 *
 * Calls @func after each frame that shows @widget. Unlike a tick callback it asks for no
 * frames, so an idle window uses no processor time.
 */
void
quo_after_each_frame (GtkWidget *widget, QuoFrameFunc func)
{
  FrameWatch *self = g_new (FrameWatch, 1);

  *self = (FrameWatch){ widget, func };
  g_object_set_data_full (G_OBJECT (widget), "quo-frame-watch", self, g_free);
  g_signal_connect (widget, "map", G_CALLBACK (on_map), self);
  g_signal_connect (widget, "unmap", G_CALLBACK (on_unmap), self);
}

static gboolean
show_wrapped_tooltip (GtkWidget *widget, int x, int y, gboolean by_keyboard, GtkTooltip *tooltip)
{
  const char *text = gtk_widget_get_tooltip_text (widget);

  if (text == NULL)
    return FALSE;
  gtk_tooltip_set_custom (tooltip, g_object_new (GTK_TYPE_LABEL, "label", text, "xalign", 0.0,
                                                 "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR,
                                                 "max-width-chars", 70, NULL));
  return TRUE;
}

/**
 * quo_wrap_tooltip:
 *
 * Wraps the tooltips that @widget will have. GTK wraps only those without a line break.
 */
void
quo_wrap_tooltip (GtkWidget *widget)
{
  g_signal_connect (widget, "query-tooltip", G_CALLBACK (show_wrapped_tooltip), NULL);
}

/**
 * quo_child_with_focus:
 * @parent: a widget
 *
 * Unlike gtk_widget_get_focus_child(), this also works while another window is active.
 *
 * Returns: (transfer none) (nullable): the child that has or contains the focus
 */
GtkWidget *
quo_child_with_focus (GtkWidget *parent)
{
  GtkRoot *root = gtk_widget_get_root (parent);
  GtkWidget *child = root != NULL ? gtk_root_get_focus (root) : NULL;

  while (child != NULL && gtk_widget_get_parent (child) != parent)
    child = gtk_widget_get_parent (child);
  return child;
}
