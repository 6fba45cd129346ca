/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Work that waits for a frame. See document/pending.h for work that waits for a time. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

guint quo_pending_add_tick (GtkWidget *widget,
                            GtkTickCallback func,
                            gpointer user_data,
                            GDestroyNotify destroy);
gboolean quo_pending_has_tick (void);

G_END_DECLS
