/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The messages that decide an election, in a protocol whose nodes have roles and terms. */

#include "trace/index.h"

G_BEGIN_DECLS

gint64 quo_trace_requested_term (QuoTraceIndex *index, guint32 send);
guint32 quo_trace_find_win (QuoTraceIndex *index, guint32 event);
GArray *quo_trace_list_deciding_votes (QuoTraceIndex *index,
                                       guint32 request,
                                       guint32 end,
                                       gboolean has_all_requests);

G_END_DECLS
