/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The lines “Now” and “Before” that end an edit, with Replay. */

#include "document/edit-review.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_ENDING_LINES (quo_ending_lines_get_type ())
G_DECLARE_FINAL_TYPE (QuoEndingLines, quo_ending_lines, QUO, ENDING_LINES, GtkGrid)

QuoEndingLines *quo_ending_lines_new (QuoEditReview *review);
void quo_ending_lines_update (QuoEndingLines *self);

GtkWidget *quo_sentence_label_new (const char *css_class);

G_END_DECLS
