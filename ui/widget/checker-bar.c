/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The row of buttons below a checker. */

#include "widget/checker.h"

#include <glib/gi18n-lib.h>

static void
update_count (QuoChecker *checker, GtkLabel *label)
{
  QuoBoard *board = quo_checker_board (checker);
  g_autofree char *text = board != NULL ? quo_board_count (board) : NULL;

  gtk_label_set_text (label, text != NULL ? text : "");
}

static void
update_button (QuoChecker *checker, GtkWidget *button)
{
  gtk_widget_set_sensitive (button, quo_checker_board (checker) != NULL);
}

static void
update_toggle (QuoChecker *checker, GtkWidget *button)
{
  QuoBoard *board = quo_checker_board (checker);
  const QuoOperationOrder *order = board != NULL ? quo_board_order (board) : NULL;
  gboolean is_offered = FALSE, is_selected = FALSE, is_left_out = FALSE;

  for (guint at = 0; order != NULL && at < order->n; at++)
    {
      guint32 i = order->operations[at];

      if (quo_puzzle_placing (quo_board_puzzle (board), i) != QUO_PLACING_OPTIONAL)
        continue;
      is_offered = TRUE;
      is_selected |= i == quo_board_selected (board);
      is_left_out |= i == quo_board_selected (board) && order->is_left_out[i];
    }
  gtk_widget_set_visible (button, is_offered);
  gtk_widget_set_sensitive (button, is_selected);
  gtk_button_set_label (GTK_BUTTON (button), is_left_out ? _ ("Put _Back") : _ ("_Leave Out"));
}

static GtkWidget *
add_button (GtkWidget *bar,
            QuoChecker *checker,
            const char *label,
            void (*act) (QuoChecker *checker),
            void (*update) (QuoChecker *checker, GtkWidget *button))
{
  GtkWidget *button = gtk_button_new_with_mnemonic (label);

  gtk_widget_set_size_request (button, 96, 40);
  g_signal_connect_object (button, "clicked", G_CALLBACK (act), checker, G_CONNECT_SWAPPED);
  g_signal_connect_object (checker, "changed", G_CALLBACK (update), button, 0);
  update (checker, button);
  gtk_box_append (GTK_BOX (bar), button);
  return button;
}

/**
 * quo_checker_bar_new:
 * @extra: (nullable): placed before Check, such as a lesson's Previous button
 *
 * Returns: (transfer floating): a box with the count of fitting reads and the buttons of @checker.
 *   Check is its last child.
 */
GtkWidget *
quo_checker_bar_new (QuoChecker *checker, GtkWidget *extra)
{
  GtkWidget *bar = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 10);
  GtkWidget *count = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "width-chars", 15, NULL);
  g_autoptr (PangoAttrList) large = pango_attr_list_new ();

  pango_attr_list_insert (large, pango_attr_scale_new (PANGO_SCALE_LARGE));
  gtk_label_set_attributes (GTK_LABEL (count), large);
  g_signal_connect_object (checker, "changed", G_CALLBACK (update_count), count, 0);
  update_count (checker, GTK_LABEL (count));
  gtk_box_append (GTK_BOX (bar), count);
  add_button (bar, checker, _ ("No _Order Fits"), quo_checker_claim_none, update_button);
  add_button (bar, checker, _ ("_Hint"), quo_checker_hint, update_button);
  gtk_widget_set_tooltip_text (add_button (bar, checker, _ ("_Leave Out"), quo_checker_toggle,
                                           update_toggle),
                               _ ("An operation without a response may never have taken effect"));
  gtk_box_append (GTK_BOX (bar), g_object_new (GTK_TYPE_BOX, "hexpand", TRUE, NULL));
  if (extra != NULL)
    gtk_box_append (GTK_BOX (bar), extra);
  gtk_widget_add_css_class (add_button (bar, checker, _ ("_Check"), quo_checker_check,
                                        update_button),
                            "suggested-action");
  return bar;
}
