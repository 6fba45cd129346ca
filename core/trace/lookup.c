/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "trace/lookup.h"

#include <stdlib.h>

/**
 * quo_count_before:
 * @items: (array length=n): items of @size bytes. Each begins with the guint32 by which
 *   they are sorted, which usually is an event.
 *
 * Returns: how many items have a number below @event
 */
guint
quo_count_before (gconstpointer items,
                  guint         n,
                  gsize         size,
                  guint64       event)
{
  guint low = 0, high = n;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (G_STRUCT_MEMBER (const guint32, items, middle * size) < event)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

static int
compare_times (gconstpointer a,
               gconstpointer b)
{
  QuoTime x = *(const QuoTime *) a, y = *(const QuoTime *) b;
  return x < y ? -1 : x > y;
}

/* The upper median of an array of QuoTime, which must not be empty. */
QuoTime
quo_median_time (const GArray *times)
{
  g_autofree QuoTime *sorted = g_memdup2 (times->data, times->len * sizeof (QuoTime));

  qsort (sorted, times->len, sizeof (QuoTime), compare_times);
  return sorted[times->len / 2];
}

/* Whether the return @end has its answer from a fallback, which is read then. */
gboolean
quo_read_fallback (QuoTrace *trace,
                   guint32   end,
                   QuoEvent *ret_fallback)
{
  guint32 cause = quo_trace_cause (trace, end);

  if (cause == QUO_NO_EVENT || quo_trace_kind (trace, cause) != QUO_EVENT_FALLBACK)
    return FALSE;
  quo_trace_read (trace, cause, ret_fallback);
  return TRUE;
}
