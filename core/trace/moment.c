/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/moment.h"

/* The first note of a step is looked for among this many events. */
#define NOTE_DISTANCE_MAX 64

static gboolean
is_effect (QuoEventKind kind)
{
  return kind == QUO_EVENT_SEND || kind == QUO_EVENT_NOTE || kind == QUO_EVENT_VIOLATION
         || kind == QUO_EVENT_RETURN || kind == QUO_EVENT_FALLBACK || kind == QUO_EVENT_SYNC;
}

/* Returns the step during which @event happens. A disk write that takes no time is part of it. */
guint32
quo_event_moment (QuoTrace *trace, guint32 event)
{
  for (;;)
    {
      QuoEventKind kind = quo_trace_kind (trace, event);
      guint32 cause = quo_trace_cause (trace, event);

      if (cause == QUO_NO_EVENT || !is_effect (kind)
          || quo_trace_node (trace, cause) != quo_trace_node (trace, event)
          || quo_trace_time (trace, cause) != quo_trace_time (trace, event)
          || (kind == QUO_EVENT_RETURN && quo_trace_kind (trace, cause) == QUO_EVENT_INVOKE))
        return event;
      event = cause;
    }
}

/* Returns the step that leads to @event, at once or through disk writes. */
guint32
quo_event_origin (QuoTrace *trace, guint32 event)
{
  guint32 step = quo_event_moment (trace, event);

  while (quo_trace_kind (trace, step) == QUO_EVENT_SYNC
         && quo_trace_cause (trace, step) != QUO_NO_EVENT)
    step = quo_event_moment (trace, quo_trace_cause (trace, step));
  return step;
}

/* Returns the send of the message whose arrival leads to @event, or QUO_NO_EVENT. */
guint32
quo_event_trigger (QuoTrace *trace, guint32 event)
{
  guint32 step = quo_event_origin (trace, event);

  return quo_trace_kind (trace, step) == QUO_EVENT_DELIVER ? quo_trace_cause (trace, step)
                                                           : QUO_NO_EVENT;
}

/* Returns the first note that @step leads to, or QUO_NO_EVENT. */
guint32
quo_event_first_note (QuoTrace *trace, guint32 step)
{
  for (guint32 i = step; i < quo_trace_length (trace) && i - step < NOTE_DISTANCE_MAX; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_NOTE && quo_event_origin (trace, i) == step)
      return i;
  return QUO_NO_EVENT;
}
