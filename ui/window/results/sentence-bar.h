/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows sentences in a height that does not depend on them, so that no diagram moves. */

#include "presenter/verdict-text.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SENTENCE_BAR (quo_sentence_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoSentenceBar, quo_sentence_bar, QUO, SENTENCE_BAR, GtkWidget)

void quo_sentence_bar_show (QuoSentenceBar *self, const QuoBarText *text, gboolean may_grow);
void quo_sentence_bar_shrink (QuoSentenceBar *self);
void quo_sentence_bar_set_low (QuoSentenceBar *self, gboolean is_low);
const char *quo_sentence_bar_text (QuoSentenceBar *self);

G_END_DECLS
