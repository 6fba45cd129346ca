/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a running screen reader listens for. To speak, call quo_say(), which always works. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

gboolean quo_reader_follows_focus (void);
gboolean quo_reader_hears_announcements (void);
void quo_announce (GtkWidget *widget, const char *text);

G_END_DECLS
