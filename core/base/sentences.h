/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Joins and ends sentences with the punctuation of the calling thread's language. A sentence may
 * come with its full stop or without. */

#include <glib.h>

G_BEGIN_DECLS

void quo_sentences_append (GString *text, const char *sentence);
void quo_sentences_append_printf (GString *text, const char *format, ...) G_GNUC_PRINTF (2, 3);
void quo_sentences_end (GString *text);
char *quo_join_sentences (const char *first, const char *second);
char *quo_end_sentence (const char *sentence);
char *quo_trim_double_stop (char *sentence);
char *quo_figure_bind_values (const char *text);

G_END_DECLS
