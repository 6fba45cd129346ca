/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where two runs of nearly the same scenario part. */

#include "trace/trace.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTime  time;     /* until then both are the same */
  QuoTime  departure; /* of the first message that then arrives at another time; or @time */
  guint32  events[2]; /* the first of each that the other has not, or %QUO_NO_EVENT */
  gboolean is_second; /* what comes first is in the second run */
} QuoDifference;

gboolean quo_trace_difference      (QuoTrace            *one,
                                    QuoTrace            *other,
                                    QuoDifference       *ret_difference);
guint32  quo_trace_find_twin       (QuoTrace            *one,
                                    guint32              event,
                                    QuoTrace            *other);
char    *quo_trace_difference_text (QuoTrace            *one,
                                    QuoTrace            *other,
                                    const QuoDifference *difference);

G_END_DECLS
