/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The spaces and marks that word processors and web pages add to text, and that no reader sees. */

#include <glib.h>

G_BEGIN_DECLS

gboolean quo_is_ascii (const char *text, gsize length);
gsize quo_invisible_length (const char *at, const char *end);
gsize quo_invisible_remove (GString *text, gsize length);

G_END_DECLS
