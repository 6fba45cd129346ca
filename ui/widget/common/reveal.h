/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void quo_reveal_menu_buttons (void);
void quo_guard_expanders (void);
void quo_close_popovers (GtkWidget *root);

G_END_DECLS
