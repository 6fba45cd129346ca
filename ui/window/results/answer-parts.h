/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the blocks of the answer's panel share. */

#include "document/document.h"
#include "widget/common/parts.h"

G_BEGIN_DECLS

void
quo_follow_answer (GtkWidget *widget, GtkWidget *frame, QuoDocument *document, QuoFrameFunc update);
void quo_answer_part_set_visible (GtkWidget *part, gboolean is_visible);
void quo_answer_part_set_text (GtkWidget *part, const char *text);
GtkWidget *quo_answer_button_new (const char *text);
GtkWidget *quo_answer_link_new (const char *text);
GtkWidget *quo_answer_action_link_new (const char *text, const char *action);

G_END_DECLS
