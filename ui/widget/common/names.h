/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Accessible names that GTK does not make by itself. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

void  quo_set_choice    (GtkDropDown *drop_down,
                         const char  *what);
void  quo_say           (GtkWidget   *widget,
                         const char  *text);
void  quo_describe      (GtkWidget   *widget,
                         const char  *text);
void  quo_say_on_request (GtkWidget  *widget,
                          const char *text);
void  quo_repeat_focus  (GtkWindow   *window);
void  quo_name_controls (GtkWidget   *root);
void  quo_set_name      (GtkWidget   *widget,
                         const char  *name);

GtkListItemFactory *quo_short_names_new (void);

G_END_DECLS
