/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows the items of a menu as buttons. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkWidget *quo_menu_buttons_new (void);
void quo_menu_buttons_fill (GtkWidget *self, GMenuModel *menu, guint n_max);

G_END_DECLS
