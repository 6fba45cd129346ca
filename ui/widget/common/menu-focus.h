/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void quo_restore_focus_after_menus (GtkWindow *window);

G_END_DECLS
