/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Small searches in traces and in arrays of events. */

#include "trace/trace.h"

G_BEGIN_DECLS

guint    quo_count_before  (gconstpointer  items,
                            guint          n,
                            gsize          size,
                            guint64        event);
QuoTime  quo_median_time   (const GArray  *times);
gboolean quo_read_fallback (QuoTrace      *trace,
                            guint32        end,
                            QuoEvent      *ret_fallback);

G_END_DECLS
