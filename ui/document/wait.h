/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Jobs of unknown length that a person waits for. While one is slow, the document emits "waiting"
 * at intervals with its text, and quo_document_cancel() cancels it. The text is NULL when it ends. */

#include "document/document.h"
#include "document/job.h"

G_BEGIN_DECLS

void quo_document_await_job (QuoDocument *self, QuoJob *job, const char *text);

G_END_DECLS
