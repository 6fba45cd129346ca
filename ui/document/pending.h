/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The work that the main thread has deferred, so that a test can ask whether all of it is done. */

#include <glib.h>

G_BEGIN_DECLS

guint quo_pending_add_timeout (guint delay_ms, GSourceFunc func, gpointer user_data);
GSource *quo_pending_next_timeout (void);

G_END_DECLS
