/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Queries for the events that are drawn and those that are counted. */

#include "diagram/shared/axis/fold-private.h"

#include "trace/lookup.h"

/* Whether only the matches of a filter are drawn. */
gboolean
quo_fold_is_only (QuoFold *self)
{
  return self->options.is_filter;
}

/* Whether only the messages of a time range are counted. */
gboolean
quo_fold_is_limited (QuoFold *self)
{
  return self->options.from > 0 || self->options.to > 0;
}

gboolean
quo_fold_is_within (QuoFold *self, guint32 event)
{
  QuoTime time = quo_trace_time (self->trace, event);

  return time >= self->options.from && (self->options.to <= 0 || time <= self->options.to);
}

gboolean
quo_fold_shows (QuoFold *self, guint32 event)
{
  return event < self->marks->len && self->marks->data[event] != 0;
}

/* Returns the level at which @event is drawn. It is routine if the event is not drawn. */
QuoLevel
quo_fold_level (QuoFold *self, guint32 event)
{
  return quo_fold_shows (self, event) ? self->marks->data[event] - 1 : QUO_LEVEL_ROUTINE;
}

static guint
count_shown_before (QuoFold *self, guint32 event)
{
  return quo_count_before (self->shown->data, self->shown->len, sizeof (guint32), event);
}

/* Returns the first drawn event from @event on, or a number beyond the trace. */
guint32
quo_fold_next_shown (QuoFold *self, guint32 event)
{
  if (event >= self->marks->len || self->marks->data[event] != 0)
    return event;

  guint n = count_shown_before (self, event);

  return n < self->shown->len ? g_array_index (self->shown, guint32, n) : self->marks->len;
}

/* Returns how many of the events from @from to before @to are drawn. */
guint32
quo_fold_n_shown (QuoFold *self, guint32 from, guint32 to)
{
  return count_shown_before (self, MAX (from, to)) - count_shown_before (self, from);
}

/**
 * quo_fold_count:
 * @from: the first event
 * @to: the event after the last
 * @ret_omitted: (out): the messages that are not drawn
 *
 * Returns: how many messages were sent, within the time range
 */
guint
quo_fold_count (QuoFold *self, guint32 from, guint32 to, QuoOmitted *ret_omitted)
{
  guint n = 0;

  *ret_omitted = (QuoOmitted){ 0 };
  for (guint32 i = from; i < MIN (to, self->marks->len); i++)
    {
      if (quo_trace_kind (self->trace, i) != QUO_EVENT_SEND || !quo_fold_is_within (self, i))
        continue;
      n++;
      if (self->marks->data[i] == 0)
        quo_omitted_add (ret_omitted, self->options.relevance, i);
    }
  return n;
}
