/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shortens texts that contain a set or a list, without cutting an item in two. */

#include <glib.h>

G_BEGIN_DECLS

char *quo_shorten_list (const char *text, guint n_max);
char *quo_shorten_series (const char *text, guint n_max);
char *quo_shorten_value (const char *text, guint n_max);

G_END_DECLS
