/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What events mean, by the declarations of contract/meaning.h. */

#include "contract/meaning.h"
#include "trace/trace.h"

G_BEGIN_DECLS

QuoMeaning quo_trace_note (QuoTrace *self, guint32 event, QuoNote *ret_note);
gint64 quo_trace_transaction (QuoTrace *self, guint32 send);

G_END_DECLS
