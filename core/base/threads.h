/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A web page cannot start threads. Its work is done in turn, and limited by steps instead of time. */

#include <glib.h>

G_BEGIN_DECLS

void quo_threads_forbid (void);
gboolean quo_threads_are_allowed (void);

G_END_DECLS
