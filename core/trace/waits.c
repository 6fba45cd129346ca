/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When messages reached a node that could not handle them at once, because it was paused or busy.
 * This is display data: it counts towards neither the digest nor the limits of the run. */

#include "trace/waits.h"

#include "trace/trace-private.h"

#define WAITS_MAX (1 << 18)

/* Only the first call for a copy of a message counts. */
void
quo_trace_note_wait (QuoTrace *self, guint32 send, gboolean is_duplicate, QuoTime time)
{
  gint64 key = quo_map_pair (is_duplicate, send);

  if (self->waits.len < WAITS_MAX && !quo_map_contains (&self->waits, key))
    quo_map_set (&self->waits, key, time);
}

/* Returns when a copy of @send began to wait at its receiver, or %QUO_TIME_NEVER if it did not. */
QuoTime
quo_trace_wait_began (QuoTrace *self, guint32 send, gboolean is_duplicate)
{
  const gint64 *time = quo_map_find (&self->waits, quo_map_pair (is_duplicate, send));

  return time != NULL ? *time : QUO_TIME_NEVER;
}
