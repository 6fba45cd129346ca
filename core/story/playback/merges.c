/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/playback/merges.h"

#include "contract/meaning.h"
#include "trace/scan.h"

/* Later arrivals are not searched. */
#define EVENTS_MAX 20000

/* A diagram writes the clocks of more nodes as text. */
#define NODES_MAX 8

static gboolean
merges_vector (QuoTrace *trace, const QuoEvent *arrival)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  QuoChangeReader reader;
  QuoChange change;

  if (quo_declaration_message (declaration, arrival->what)->row_use != QUO_USE_STAMP)
    return FALSE;
  quo_trace_changes (trace, arrival->index, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (declaration->fields[change.field].use == QUO_USE_STAMP)
      return TRUE;
  return FALSE;
}

/* Only a protocol whose subject is the order of events has any. */
QuoPlayedMerges
quo_trace_find_played_merges (QuoTrace *trace)
{
  QuoPlayedMerges self = { 0 };

  if (quo_trace_n_nodes (trace) > NODES_MAX
      || !quo_declaration_is_about (quo_trace_declaration (trace),
                                    QUO_ABOUT_CLOCKS | QUO_ABOUT_BROADCAST))
    return self;
  quo_each_event (arrival, trace, QUO_EVENT_DELIVER, 0, MIN (quo_trace_length (trace), EVENTS_MAX))
    {
      gboolean has_room = self.n == 0 || arrival.time >= self.times[self.n - 1] + QUO_MERGE_TIME;

      if (self.n < QUO_MERGES_MAX && has_room && merges_vector (trace, &arrival))
        self.times[self.n++] = arrival.time;
    }
  return self;
}

/* Returns how far the merge at @time has come, from 0 to below 1; or -1 if none is played then. */
double
quo_played_merges_share (const QuoPlayedMerges *self, QuoTime time)
{
  for (guint i = 0; i < self->n; i++)
    if (time >= self->times[i] && time < self->times[i] + QUO_MERGE_TIME)
      return (double) (time - self->times[i]) / QUO_MERGE_TIME;
  return -1;
}
