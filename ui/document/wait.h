/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Work of unknown length that a person waits for. While it is slow, the document emits "waiting"
 * at intervals with its text, and quo_document_cancel() cancels it. The text is NULL when it ends. */

#include "document/document.h"
#include "document/job.h"

G_BEGIN_DECLS

#define QUO_WAIT_TICK_MS 200
/* Most of this work follows an edit and is short, so it must not move the picture. */
#define QUO_WAIT_PATIENCE_MS 800

typedef struct _QuoLongWait QuoLongWait;
typedef void (*QuoLongWaitCancelFunc) (gpointer user_data);

void quo_document_await_job (QuoDocument *self, QuoJob *job, const char *text);

QuoLongWait *quo_long_wait_begin (QuoDocument *document,
                                  const char *text,
                                  QuoLongWaitCancelFunc cancel,
                                  gpointer user_data);
void quo_long_wait_cancel (QuoLongWait *self);
void quo_long_wait_end (QuoLongWait *self);

G_END_DECLS
