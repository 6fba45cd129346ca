/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes a list one stop of the Tab key. GTK stops at every row, and selects it. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_TAB_STOP (quo_tab_stop_get_type ())
G_DECLARE_FINAL_TYPE (QuoTabStop, quo_tab_stop, QUO, TAB_STOP, GtkBox)

GtkWidget *quo_tab_stop_new (GtkWidget *child, GtkListBox *list);

G_END_DECLS
