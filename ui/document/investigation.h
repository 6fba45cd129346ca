/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The experiments that deepen a document's answer in the background. The document notifies "answer"
 * after each. It also emits "answer-deepened" if the result may change a picture. */

#include "document/answer.h"

G_BEGIN_DECLS

gboolean quo_answer_is_provisional (const QuoAnswer *answer, QuoRun *run);
gboolean quo_answer_may_still_fail (const QuoAnswer *answer, QuoRun *run);
const char *quo_answer_shown_headline (const QuoAnswer *answer);

gboolean quo_document_is_investigating (QuoDocument *self);
gboolean quo_document_has_cancelled_investigation (QuoDocument *self);
gboolean quo_document_can_request_cause (QuoDocument *self);
void quo_document_request_cause (QuoDocument *self);

void quo_document_defer_remedies (QuoDocument *self);
void quo_document_request_remedies (QuoDocument *self);
gboolean quo_document_has_requested_remedies (QuoDocument *self);
void quo_document_set_has_open_question (QuoDocument *self, gboolean has_open_question);
const QuoRemedy *quo_document_remedy (QuoDocument *self, guint nth);
void quo_document_try_remedy (QuoDocument *self, guint nth);

G_END_DECLS
