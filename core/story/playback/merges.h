/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Playback lingers over the microsecond after a vector clock has arrived. No clock shows the
 * difference, and a view tells from it how far the merge has come. So a frame depends only on its
 * time. */

#include "trace/trace.h"

G_BEGIN_DECLS

#define QUO_MERGE_TIME    QUO_MICROSECOND
#define QUO_MERGE_SECONDS 1.8
#define QUO_MERGES_MAX    8

/* The first arrivals that raise an entry of their receiver's clock. */
typedef struct
{
  guint n;
  QuoTime times[QUO_MERGES_MAX];
} QuoPlayedMerges;

QuoPlayedMerges quo_trace_find_played_merges (QuoTrace *trace);
double quo_played_merges_share (const QuoPlayedMerges *self, QuoTime time);

G_END_DECLS
