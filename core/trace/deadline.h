/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When the timer of a node really fires. */

#include "trace/index.h"

G_BEGIN_DECLS

QuoTime
quo_trace_true_deadline (QuoTraceIndex *index, guint node, guint32 n_events, QuoTime deadline);

G_END_DECLS
