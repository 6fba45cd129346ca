/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Small widgets that many pages are made of. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

typedef void (*QuoFrameFunc) (GtkWidget *widget);

GtkWidget *quo_label_new        (const char   *text,
                                 const char   *css_class);
void       quo_wrap_tooltip     (GtkWidget    *widget);
GtkWidget *quo_paragraph_new    (const char   *text,
                                 const char   *css_class);
GtkWidget *quo_button_new       (const char   *label,
                                 const char   *css_class);
void       quo_box_clear        (GtkWidget    *box);
GtkWidget *quo_box_add          (GtkWidget    *box,
                                 GtkWidget    *child);
void       quo_label_wrap       (GtkWidget    *label,
                                 int           n_lines);
void       quo_set_css_class    (GtkWidget    *widget,
                                 const char   *css_class,
                                 gboolean      is_set);
void       quo_set_index        (gpointer      widget,
                                 guint         index);
guint      quo_get_index        (gpointer      widget);
void       quo_after_each_frame (GtkWidget    *widget,
                                 QuoFrameFunc  func);

GtkWidget *quo_child_with_focus (GtkWidget *parent);

G_END_DECLS
