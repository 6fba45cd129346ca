/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where and in which round the update of an epidemic arrives. */

#include "contract/meaning.h"
#include "trace/trace.h"

G_BEGIN_DECLS

GArray *quo_trace_find_arrivals (QuoTrace *trace, guint32 written, const QuoNote *note);
guint quo_count_rounds (const QuoSimConfig *config, QuoTime start, QuoTime end);

G_END_DECLS
