/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows what the latest edit has changed. Once the user rests, it plays the run from its first
 * difference, with captions. Its ending then compares the outcome with the previous one. */

#include "document/player.h"
#include "story/change/change.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_REVIEW_NOTHING,
  QUO_REVIEW_ENDING,
  QUO_REVIEW_PLAYBACK, /* and then the ending */
} QuoReviewExtent;

/* Returns how much may be shown now. */
typedef QuoReviewExtent (*QuoReviewPolicy) (gpointer user_data);

#define QUO_TYPE_EDIT_REVIEW (quo_edit_review_get_type ())
G_DECLARE_FINAL_TYPE (QuoEditReview, quo_edit_review, QUO, EDIT_REVIEW, GObject)

/* The signal "changed" is emitted for every change, except when only the time moves. */

QuoEditReview *quo_edit_review_new (QuoDocument *document,
                                    QuoPlayer *player,
                                    QuoReviewPolicy policy,
                                    gpointer user_data);
void quo_edit_review_dismiss (QuoEditReview *self);

gboolean quo_edit_review_is_under_way (QuoEditReview *self);
gboolean quo_edit_review_is_due (QuoEditReview *self);
char *quo_edit_review_caption (QuoEditReview *self, gsize *ret_reason_length);
const QuoRunChange *quo_edit_review_ending (QuoEditReview *self);
QuoRun *quo_edit_review_previous_run (QuoEditReview *self);

void quo_edit_review_invite (QuoEditReview *self, QuoRun *previous);
void quo_edit_review_interrupt (QuoEditReview *self, gboolean pauses);
void quo_document_skip_edit_review (QuoDocument *document);
void quo_document_confirm_action (QuoDocument *document, guint nth);

G_END_DECLS
