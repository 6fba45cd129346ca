/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

#include "trace/trace.h"

G_BEGIN_DECLS

void quo_trace_note_wait (QuoTrace *self, guint32 send, gboolean is_duplicate, QuoTime time);
QuoTime quo_trace_wait_began (QuoTrace *self, guint32 send, gboolean is_duplicate);

G_END_DECLS
