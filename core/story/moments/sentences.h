/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Labels and sentences for single events. All results are translated and newly allocated. */

#include "base/sentences.h"
#include "trace/flights.h"

G_BEGIN_DECLS

char *quo_figure_operation_label (QuoTraceIndex *index, guint32 invoke, guint32 end);
char *quo_figure_event_label (QuoTrace *trace, guint32 index);
char *quo_figure_event_sentence (QuoTrace *trace, guint32 index);

G_END_DECLS
