/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Edits of single steps. Each is one step of undo. A QuoRunStep must be from the list of the
 * document's present run. The functions that can fail leave the document unchanged if they do.
 */

#include "document/document.h"
#include "story/moments/run-steps.h"

G_BEGIN_DECLS

gboolean quo_document_can_edit_steps (QuoDocument *self);
gboolean quo_document_reword_step (QuoDocument *self,
                                   const QuoRunStep *step,
                                   const char *text,
                                   GError **error);
gboolean quo_document_hide_step (QuoDocument *self,
                                 const QuoRunStep *step,
                                 gboolean is_hidden,
                                 GError **error);
gboolean quo_document_keep_caption (QuoDocument *self, const QuoRunStep *step, GError **error);
gboolean quo_document_remove_caption (QuoDocument *self, const QuoRunStep *step, GError **error);
void quo_document_keep_all_captions (QuoDocument *self);

GArray *quo_document_list_moments (QuoDocument *self);
QuoScenario *
quo_document_with_caption (QuoDocument *self, const QuoJson *step, QuoTime at, GError **error);

G_END_DECLS
