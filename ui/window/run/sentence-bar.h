/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The lines above the playback controls. They say why playback has paused last, or what an edit has
 * changed. At the end of a starter, they suggest its next experiment. */

#include "document/edit-review.h"
#include "scenario/starter.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SENTENCE_BAR (quo_sentence_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoSentenceBar, quo_sentence_bar, QUO, SENTENCE_BAR, GtkBox)

/* Signals: "wanted", when it first has a sentence for the open file; and "suggestion-changed". */

QuoSentenceBar *
quo_sentence_bar_new (QuoDocument *document, QuoPlayer *player, QuoEditReview *review);
const QuoSuggestion *quo_sentence_bar_suggestion (QuoSentenceBar *self);
void quo_sentence_bar_reset (QuoSentenceBar *self, const QuoStarter *starter);
gboolean quo_sentence_bar_is_wanted (QuoSentenceBar *self);

G_END_DECLS
