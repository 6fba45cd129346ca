/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A GtkSourceView with line numbers and highlighting, or a plain text view without that library. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

GtkTextView *quo_source_view_new (const char *language);
GtkWidget *quo_source_view_new_scroller (GtkTextView *view);
void quo_source_view_mark_error (GtkTextView *self, const GtkTextIter *line);

G_END_DECLS
