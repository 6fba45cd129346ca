/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps the texts of messages from one frame to the next. Each function also accepts NULL for
 * @self, and then keeps nothing. */

#include "trace/trace.h"

G_BEGIN_DECLS

typedef struct _QuoMessageTexts QuoMessageTexts;

QuoMessageTexts *quo_message_texts_new (void);
void quo_message_texts_free (QuoMessageTexts *self);
void quo_message_texts_forget (QuoMessageTexts *self);
char *
quo_message_texts_title (QuoMessageTexts *self, QuoTrace *trace, guint32 send, guint32 arrival);
void quo_message_texts_line (QuoMessageTexts *self, QuoTrace *trace, guint32 send, GString *out);
void quo_message_texts_parts (QuoMessageTexts *self,
                              QuoTrace *trace,
                              guint32 send,
                              GString *head,
                              GString *detail);

G_END_DECLS
