/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Narration steps that are written on the diagram. */

#include "document/document.h"
#include "story/moments/moments.h"

G_BEGIN_DECLS

const QuoStoryStep *quo_document_story (QuoDocument *self, guint nth);
gboolean quo_document_can_return_to_story (QuoDocument *self);
QuoTime quo_caption_selection_time (QuoDocument *document);
QuoJson *quo_caption_new (QuoDocument *document, const char *view);
QuoJson *quo_caption_new_anchor (QuoRun *run, guint32 event);
guint quo_document_find_place (QuoDocument *self, QuoTime at);
gboolean quo_document_set_caption (QuoDocument *self, int nth, const QuoJson *step, GError **error);
gboolean quo_document_move_caption (QuoDocument *self, guint nth, GError **error);

gboolean quo_document_has_generated_steps (QuoDocument *self);
int quo_document_find_caption (QuoDocument *self, guint64 thing, QuoTime time);

/* document-moments.c */
QuoNarrative *quo_document_known_narrative (QuoDocument *self);
QuoNarrative *quo_document_request_narrative (QuoDocument *self);

G_END_DECLS
