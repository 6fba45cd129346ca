/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decodes only what an outline or a scan needs. The payloads are those of read.c. */

#include "trace/outline.h"

#include "trace/notes.h"
#include "trace/scan.h"
#include "trace/trace-private.h"

#define SIGNATURE_FACTOR G_GUINT64_CONSTANT (0x9e3779b97f4a7c15)

/* Returns the end of the message. */
static inline const guint8 *
outline_send (const QuoTrace *self,
              const QuoOutlineQuery *query,
              const guint8 *next,
              QuoEventOutline *outline)
{
  guint32 to = (guint32) quo_read_varint (&next);
  guint8 what = (guint8) quo_read_varint (&next);
  guint n_left = self->n_message_fields[what];
  guint64 signature = 0;
  guint n_rows = 0;

  for (guint columns = query->signed_columns[what]; columns != 0; columns >>= 1, n_left--)
    {
      guint64 value = (guint64) quo_read_varint (&next);

      if (columns & 1)
        signature = (signature + value + 1) * SIGNATURE_FACTOR;
    }
  quo_skip_varints (&next, n_left);
  if (self->n_row_columns[what] > 0)
    {
      n_rows = (guint) quo_read_varint (&next);
      quo_skip_varints (&next, n_rows * self->n_row_columns[what]);
    }
  outline->to = to;
  outline->what = what;
  outline->has_rows = n_rows > 0;
  outline->signature = signature + n_rows;
  return next;
}

static inline gboolean
changes_field (const QuoTrace *self, guint32 fields, const guint8 *next, const guint8 *end)
{
  while (next < end)
    {
      guint field = *next >> 3;
      QuoChangeKind kind = (QuoChangeKind) (*next++ & 7);

      if (fields >> field & 1)
        return TRUE;
      if (kind != QUO_CHANGE_CLEAR)
        quo_skip_varints (&next, kind == QUO_CHANGE_ROW ? 1U + self->fields[field].n_columns : 1);
    }
  return FALSE;
}

/* The @n events lie in one segment. Its columns are copied, because the stores could alias them. */
static void
outline_segment (const QuoTrace *self,
                 const QuoOutlineQuery *query,
                 guint32 first,
                 guint n,
                 QuoEventOutline *outline)
{
  const QuoSegment segment = *quo_trace_segment (self, first);
  const guint8 *last_end = quo_segment_end (self, &segment, first + n - 1);
  const guint32 fields = query->changed_fields;
  const guint32 last = (first + n - 1) & QUO_SEGMENT_MASK;

  for (guint32 at = first & QUO_SEGMENT_MASK; at <= last; at++, outline++)
    {
      const guint8 *next = segment.payload + segment.offsets[at];
      const guint8 *end = at < last ? segment.payload + segment.offsets[at + 1] : last_end;
      guint8 kind = segment.kinds[at];

      outline->node = segment.nodes[at];
      outline->cause = segment.causes[at];
      outline->kind = kind;
      if (kind == QUO_EVENT_SEND)
        next = outline_send (self, query, next, outline);
      else if (kind == QUO_EVENT_TIMEOUT)
        quo_skip_varints (&next, 2);
      else if (kind != QUO_EVENT_DELIVER)
        {
          outline->may_change = next < end;
          continue;
        }
      outline->may_change = (guint8) changes_field (self, fields, next, end);
    }
}

/**
 * quo_trace_outline:
 * @self: a trace
 * @query: what to look for
 * @first: the first event
 * @n: the number of events; the trace has them all
 * @ret_outlines: (out caller-allocates) (array length=n): their outlines
 *
 * This is several times faster than quo_trace_read() and quo_trace_changes() for each event.
 */
void
quo_trace_outline (QuoTrace *self,
                   const QuoOutlineQuery *query,
                   guint32 first,
                   guint n,
                   QuoEventOutline *ret_outlines)
{
  g_return_if_fail (self != NULL && query != NULL && (guint64) first + n <= self->length);

  for (guint done = 0; done < n;)
    {
      guint n_next = MIN (n - done, QUO_SEGMENT_EVENTS - ((first + done) & QUO_SEGMENT_MASK));

      outline_segment (self, query, first + done, n_next, ret_outlines + done);
      done += n_next;
    }
}

static guint32
find_kind (const QuoTrace *self, QuoEventKind kind, guint32 from, guint32 end)
{
  for (end = MIN (end, self->length); from < end; from = (from | QUO_SEGMENT_MASK) + 1)
    {
      const guint8 *kinds = quo_trace_segment (self, from)->kinds + (from & QUO_SEGMENT_MASK);
      const guint8 *found
        = memchr (kinds, (int) kind, MIN (end - 1, from | QUO_SEGMENT_MASK) - from + 1);

      if (found != NULL)
        return from + (guint32) (found - kinds);
    }

  return QUO_NO_EVENT;
}

guint32
quo_trace_next (QuoTrace *self, QuoEventKind kind, guint32 from)
{
  return find_kind (self, kind, from, QUO_NO_EVENT);
}

/* Reads the first event of @kind from the index of @event to before @end, if there is one. */
gboolean
quo_trace_seek (QuoTrace *self, QuoEventKind kind, guint32 end, QuoEvent *event)
{
  guint32 found = find_kind (self, kind, event->index, end);

  if (found != QUO_NO_EVENT)
    quo_trace_read (self, found, event);

  return found != QUO_NO_EVENT;
}

guint32
quo_trace_next_of (QuoTrace *self, guint kinds, guint32 from)
{
  for (; from < self->length; from++)
    if (kinds >> quo_trace_segment (self, from)->kinds[from & QUO_SEGMENT_MASK] & 1)
      return from;

  return QUO_NO_EVENT;
}

/* As quo_trace_next_of(), but it also finds any event with changes. It fails with the length. */
guint32
quo_trace_next_change_or (QuoTrace *self, guint kinds, guint32 from)
{
  for (; from < self->length; from++)
    {
      const QuoSegment *segment = quo_trace_segment (self, from);
      guint32 at = from & QUO_SEGMENT_MASK;

      if (quo_segment_has_changes (segment, at) || (kinds >> segment->kinds[at] & 1))
        break;
    }

  return from;
}

/* Advances to the next change of one of @fields. Returns those that it passes, also as a bit mask. */
guint32
quo_change_reader_skip (QuoChangeReader *self, guint32 fields)
{
  const QuoFieldLayout *layout = self->layout;
  const guint8 *next = self->next;
  guint32 passed = 0;

  while (next < self->end && (fields >> (*next >> 3) & 1) == 0)
    {
      guint field = *next >> 3;
      QuoChangeKind kind = (QuoChangeKind) (*next++ & 7);

      passed |= 1U << field;
      if (kind != QUO_CHANGE_CLEAR)
        quo_skip_varints (&next, kind == QUO_CHANGE_ROW ? 1U + layout[field].n_columns : 1);
    }
  self->next = next;

  return passed;
}

guint32
quo_trace_next_note (QuoTrace *self, QuoMeaning meaning, guint32 from, QuoNote *ret_note)
{
  for (; (from = quo_trace_next (self, QUO_EVENT_NOTE, from)) != QUO_NO_EVENT; from++)
    {
      const QuoSegment *segment = quo_trace_segment (self, from);
      const guint8 *payload = segment->payload + segment->offsets[from & QUO_SEGMENT_MASK];

      if (self->declaration->notes[quo_read_varint (&payload)].meaning == meaning
          && quo_trace_note (self, from, ret_note) == meaning)
        break;
    }

  return from;
}
