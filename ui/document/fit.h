/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A fitted timeline leaves out the idle time at the end of a run. Playback stops at its end. */

#include "document/document.h"

G_BEGIN_DECLS

void quo_document_set_fitted (QuoDocument *self, gboolean is_fitted);
void quo_document_update_fit (QuoDocument *self);
QuoTime quo_document_timeline_end (QuoDocument *self);

G_END_DECLS
