/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

/* Finds the values of a broadcast in the messages of a program, whose format is unknown. */

#include "trace/trace.h"

G_BEGIN_DECLS

/* Returns TRUE to stop. @text is a number or a string without its quotes. */
typedef gboolean (*QuoBodyValueFunc) (const char *text, gpointer user_data);

gboolean quo_body_find_value (const char *body, QuoBodyValueFunc func, gpointer user_data);

G_END_DECLS
