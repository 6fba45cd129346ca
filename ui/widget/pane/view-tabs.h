/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The tabs that choose the view of a pane, and the menu of its other views. They use the action
 * "pane.view". */

#include "diagram/diagram.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_view_tabs_new (GtkMenuButtonCreatePopupFunc fill_more, gpointer user_data);

GMenuModel *quo_view_tabs_list_more (const char *const *ids, QuoRun *run);
void quo_view_tabs_fill (GtkWidget *tabs, const char *const *ids, QuoRun *run);
void quo_view_tabs_show (GtkWidget *tabs, const char *id);

G_END_DECLS
