/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Room for the names and labels of imported traces, which are much longer than a protocol's. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/gettext.h"
#include "trace/scan.h"

#define WORDY_COLUMNS_MAX 12
#define SPACING_MIN       200.0
#define SPACING_MAX       460.0
#define CROWDED_MIN       116.0 /* with more columns */
#define CROWDED_MAX       280.0
#define EVENTS_MEASURED   2000
#define PADDING           30.0

/* In a log, a send is an event like any other, and its text stands beside the sender. */
gboolean
quo_sequence_labels_senders (const QuoSequence *self)
{
  const QuoEvidenceInfo *info = quo_run_evidence (self->run);

  return info != NULL && info->options.format == QUO_EVIDENCE_SHIVIZ;
}

static gboolean
changes_field (QuoTrace *trace, guint32 first, guint32 end, int field)
{
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = first; i < end; i++)
    {
      quo_trace_changes (trace, i, &reader);
      if (quo_change_reader_next_of (&reader, quo_field_bit (field), &change))
        return TRUE;
    }
  return FALSE;
}

/* Returns "clock [2, 0, 1]" if the events from @first to before @end advance the vector clock of a
 * log's host, or else NULL. The entries are in the order of the lifelines. */
char *
quo_sequence_describe_clock (QuoSequence *self, guint32 first, guint32 end)
{
  int field = quo_trace_index_palette (self->index)->stamp;
  guint node = quo_trace_node (self->trace, first);

  if (!quo_sequence_labels_senders (self) || field < 0 || self->n > WORDY_COLUMNS_MAX
      || node >= quo_trace_n_nodes (self->trace) || !changes_field (self->trace, first, end, field))
    return NULL;
  quo_replay_seek (self->replay, end);

  const QuoTable *clock = quo_replay_table (self->replay, node, (guint) field);
  g_autoptr (GString) entries = g_string_new (NULL);

  for (guint i = 0; i < self->n; i++)
    {
      const gint64 *entry = quo_table_get (clock, self->participant_at[i]);

      if (self->participant_at[i] < quo_trace_n_nodes (self->trace))
        g_string_append_printf (entries, "%s%" G_GINT64_FORMAT, entries->len > 0 ? ", " : "",
                                entry != NULL ? entry[0] : 0);
    }
  /* Translators: a vector clock, as in “clock [2, 0, 1]”. */
  return g_strdup_printf (_ ("clock [%s]"), entries->str);
}

/* Returns: (transfer full): the label of an event on its lifeline */
GString *
quo_sequence_event_text (const QuoSequence *self, const QuoEvent *event)
{
  GString *text = g_string_new (NULL);

  if (event->kind == QUO_EVENT_SEND)
    quo_describe_message (self->trace, event, text);
  else
    quo_describe_event (self->trace, event, text);

  return text;
}

/* Whether the note @event is neutral, and ends a call at the moment at which its reply arrives. */
static gboolean
ends_call (const QuoSequence *self, const QuoEvent *event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  QuoEvent before;

  if (self->sketch != NULL || declaration->notes[event->what].tone != QUO_TONE_NEUTRAL)
    return FALSE;
  quo_trace_read (self->trace, event->index - 1, &before);
  return before.kind == QUO_EVENT_DELIVER && before.node == event->node
         && before.time == event->time && declaration->messages[before.what].is_reply;
}

/* Whether an arrow at the note @event says as much as its @text: a message with the same text that
 * leaves at that moment, or the reply of the call that it ends. */
gboolean
quo_sequence_is_said_by_arrow (const QuoSequence *self, const QuoEvent *event, const char *text)
{
  if (event->kind != QUO_EVENT_NOTE || quo_run_evidence (self->run) == NULL
      || event->index + 1 >= quo_trace_length (self->trace) || quo_sequence_labels_senders (self))
    return FALSE;
  if (ends_call (self, event))
    return TRUE;

  QuoEvent send;

  quo_trace_read (self->trace, event->index + 1, &send);
  if (send.kind != QUO_EVENT_SEND || send.node != event->node || send.time != event->time)
    return FALSE;

  g_autoptr (GString) label = quo_sequence_event_text (self, &send);

  return g_str_equal (label->str, text);
}

static double
measure_events (const QuoSequence *self)
{
  double spacing = 0;

  for (guint32 i = 0; i < MIN (quo_trace_length (self->trace), EVENTS_MEASURED); i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      gboolean is_on_arrow = kind == QUO_EVENT_SEND && !quo_sequence_labels_senders (self);
      g_autoptr (GString) text = NULL;
      QuoEvent event;
      double width;

      if (kind != QUO_EVENT_SEND && kind != QUO_EVENT_NOTE)
        continue;
      quo_trace_read (self->trace, i, &event);
      text = quo_sequence_event_text (self, &event);
      width = quo_metrics_get_width (self->metrics,
                                     is_on_arrow ? QUO_FONT_SMALL : QUO_FONT_SMALL_STRONG, 0,
                                     text->str);
      spacing = MAX (spacing, width + PADDING);
    }

  return spacing;
}

/* Returns: the distance between the lifelines of a picture, px */
double
quo_sequence_wordy_spacing (QuoSequence *self)
{
  double spacing = 0;
  char buffer[32];

  if (self->wordy_spacing > 0)
    return self->wordy_spacing;
  /* A name may take two lines, which do not break evenly. */
  for (guint i = 0; i < self->n; i++)
    {
      const char *name = quo_trace_label (self->trace, self->participant_at[i], buffer);

      spacing = MAX (spacing, 0.7 * quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, name)
                                + PADDING);
    }
  self->wordy_spacing
    = self->n > WORDY_COLUMNS_MAX
        ? CLAMP (spacing, CROWDED_MIN, CROWDED_MAX)
        : MIN (MAX (MAX (spacing, SPACING_MIN), measure_events (self)), SPACING_MAX);

  return self->wordy_spacing;
}
