/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Passes over a trace that skip other events without decoding them. Most need no index, so they also
 * serve while a run is judged. A search starts at @from, and returns QUO_NO_EVENT if it fails. */

#include "contract/meaning.h"
#include "trace/flights.h"

G_BEGIN_DECLS

/* Visits the events of @kind from @from to before @end, each as a QuoEvent. */
#define quo_each_event(event, trace, kind, from, end)                                     \
  for (QuoEvent event = { .index = (from) }; quo_trace_seek (trace, kind, end, &(event)); \
       (event).index++)

/* Visits the operations that are invoked from the event @from on, each as a QuoTraceCall. */
#define quo_each_call(item, trace, from)                                                  \
  for (QuoTraceCall item = { .call = (from) };                                            \
       quo_trace_read_call (trace, quo_trace_next (trace, QUO_EVENT_INVOKE, (item).call), \
                            &(item));                                                     \
       (item).call++)

/* Visits the numbers of the events whose kind is in the bit mask @kinds. */
#define quo_each_of(event, trace, kinds)                                                       \
  for (guint32 event = 0; ((event) = quo_trace_next_of (trace, kinds, event)) != QUO_NO_EVENT; \
       (event)++)

/* Visits the numbers of the notes with @meaning, and decodes each into @ret_note. */
#define quo_each_note(event, trace, meaning, from, ret_note)                              \
  for (guint32 event = (from);                                                            \
       ((event) = quo_trace_next_note (trace, meaning, event, ret_note)) != QUO_NO_EVENT; \
       (event)++)

/* Visits the numbers of the nodes' notes, their failures and recoveries, and the changes of their
 * logs, transaction records and locks. */
#define quo_each_record(event, index)                                                             \
  for (guint32 event = 0; ((event) = quo_trace_index_next_record (index, event)) != QUO_NO_EVENT; \
       (event)++)

guint32 quo_trace_index_next_record (QuoTraceIndex *self, guint32 from);
guint32 quo_change_reader_skip (QuoChangeReader *self, guint32 fields);
guint32 quo_trace_next (QuoTrace *self, QuoEventKind kind, guint32 from);
guint32 quo_trace_next_of (QuoTrace *self, guint kinds, guint32 from);
guint32 quo_trace_next_change_or (QuoTrace *self, guint kinds, guint32 from);
guint32 quo_trace_next_note (QuoTrace *self, QuoMeaning meaning, guint32 from, QuoNote *ret_note);
gboolean quo_trace_seek (QuoTrace *self, QuoEventKind kind, guint32 end, QuoEvent *event);
gboolean quo_trace_read_call (QuoTrace *trace, guint32 event, QuoTraceCall *ret_call);
guint quo_trace_server (QuoTrace *trace, const QuoTraceCall *call);

/* As quo_change_reader_next(), for the fields in a bit mask. */
static inline gboolean
quo_change_reader_next_of (QuoChangeReader *self, guint32 fields, QuoChange *ret_change)
{
  quo_change_reader_skip (self, fields);

  return self->next < self->end && quo_change_reader_next (self, ret_change);
}

/* Returns the bit mask of @field, or 0 for -1. */
static inline guint32
quo_field_bit (int field)
{
  return field >= 0 ? 1U << field : 0;
}

G_END_DECLS
