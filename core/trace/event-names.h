/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The names by which pictures and sentences refer to the events of processes with vector clocks. */

#include "trace/trace.h"

G_BEGIN_DECLS

char *quo_event_name (QuoTrace *trace, guint32 event);
const char *quo_event_given_name (QuoTrace *trace, guint32 event);
gint64 quo_event_number (QuoTrace *trace, guint32 event);

G_END_DECLS
