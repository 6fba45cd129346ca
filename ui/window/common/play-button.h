/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

void quo_play_button_update (GtkButton *button, gboolean is_playing);

G_END_DECLS
