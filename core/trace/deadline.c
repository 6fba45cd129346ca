/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/deadline.h"

#include "trace/lookup.h"
#include "trace/scan.h"

/* Returns the first event from @first to before @end that sets the deadline of @node, or QUO_NO_EVENT. */
static guint32
find_reset (QuoTraceIndex *index, guint node, guint32 first, guint32 end)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = first; i < end; i++)
    {
      if (quo_trace_node (trace, i) != node)
        continue;
      quo_trace_changes (trace, i, &reader);
      if (quo_change_reader_next_of (&reader,
                                     quo_field_bit (quo_trace_index_uses (index)->deadline),
                                     &change))
        return i;
    }
  return QUO_NO_EVENT;
}

/* Returns @deadline, which @node has after @n_events, unless the script fires that timer earlier. */
QuoTime
quo_trace_true_deadline (QuoTraceIndex *index, guint node, guint32 n_events, QuoTime deadline)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n = 0;
  const guint32 *actions = quo_trace_index_marks (index, QUO_EVENT_ACTION, &n);
  guint next = quo_count_before (actions, n, sizeof *actions, n_events);

  if (deadline == QUO_TIME_NEVER || next == n || quo_trace_time (trace, actions[next]) >= deadline)
    return deadline;

  guint32 reset = find_reset (index, node, n_events, quo_trace_find (trace, deadline));
  guint32 step = reset != QUO_NO_EVENT ? quo_trace_step (trace, reset) : reset;

  if (step == QUO_NO_EVENT || quo_trace_kind (trace, step) != QUO_EVENT_TIMEOUT)
    return deadline;

  guint32 cause = quo_trace_cause (trace, step);

  return cause != QUO_NO_EVENT && quo_trace_kind (trace, cause) == QUO_EVENT_ACTION
           ? quo_trace_time (trace, step)
           : deadline;
}
