/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parts of an author's text. All results are newly allocated. */

#include <glib.h>

G_BEGIN_DECLS

char *quo_figure_without_instructions (const char *text);
char *quo_figure_first_sentence (const char *text);

G_END_DECLS
