/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The operations that probe a continuation. Clients are counted from 0. */

#include "sim/continuation.h"

G_BEGIN_DECLS

void quo_continuation_drop_long_backlogs (QuoContinuation *self);
void quo_continuation_prepare_probes (QuoContinuation *self);
guint32 quo_continuation_invoke (QuoContinuation *self, guint client, QuoOp op);
void quo_continuation_await (QuoContinuation *self, QuoTime wait_max);
guint32 quo_continuation_read_at (QuoContinuation *self, guint node, QuoOp read, QuoTime wait_max);

G_END_DECLS
