/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks for a file. The owner keeps the dialog in a slot while it is open. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

typedef void (*QuoFileChosenFunc) (GFile    *file,
                                   gpointer  user_data);

GtkFileChooserNative *quo_file_chooser_new  (GtkWindow             *parent,
                                             const char            *title,
                                             const char            *accept,
                                             const char            *name);
void                  quo_file_chooser_show (GtkFileChooserNative  *self,
                                             GtkNativeDialog      **slot,
                                             QuoFileChosenFunc      chosen,
                                             gpointer               user_data,
                                             GDestroyNotify         destroy);
void                  quo_file_chooser_dismiss (GtkNativeDialog   **slot);

G_END_DECLS
