/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A message is identified across runs by its chain of causes, which edits of other messages and
 * actions leave intact, although they change its time and its place on the link. */

#include "trace/trace.h"

G_BEGIN_DECLS

#define QUO_ORIGIN_ANY (-1)

typedef struct
{
  QuoTime time;  /* at which the chain begins */
  guint node;    /* the first participant in it */
  gint64 action; /* the script's action that begins it, or QUO_ORIGIN_ANY */
  guint n_timeouts;
  QuoTime last_timeout; /* the time of the latest of those, or -1 */
  gint64 n_hops;        /* the messages since then, including this one; or QUO_ORIGIN_ANY */
} QuoMessageOrigin;

gboolean quo_trace_message_origin (QuoTrace *trace,
                                   guint32 send,
                                   guint n_timeouts_max,
                                   QuoMessageOrigin *ret_origin);
gboolean
quo_trace_message_has_origin (QuoTrace *trace, guint32 send, const QuoMessageOrigin *origin);

G_END_DECLS
