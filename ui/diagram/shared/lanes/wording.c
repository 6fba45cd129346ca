/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/lanes/wording.h"

#include "base/each.h"
#include "contract/meaning.h"
#include "diagram/shared/axis/fold-outline.h"
#include "diagram/shared/lanes/message-words.h"
#include "diagram/shared/style/roles.h"
#include "story/figure/story.h"
#include "trace/lookup.h"
#include "trace/notes.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"

#include <string.h>

/* The events on either side of an event that are searched for the marks of its instant. */
#define INSTANT_REACH 32

/* A longer run is not searched for a second transaction, and its labels keep their numbers. */
#define SEARCHED_EVENTS_MAX 400

/* A picture keeps so many characters of an event's text in a log, and at least half of them if it
 * ends at a word. */
#define LOG_TEXT_MAX 32

/* Cuts the @text of an event in a log to its beginning, unless @view is a pane or draws
 * everything. */
void
quo_log_text_abridge (const QuoView *view, GString *text)
{
  if (!view->content.is_picture || view->content.lowest == QUO_LEVEL_ROUTINE
      || g_utf8_strlen (text->str, -1) <= LOG_TEXT_MAX + 2)
    return;

  const char *half = g_utf8_offset_to_pointer (text->str, LOG_TEXT_MAX / 2);
  const char *end = g_utf8_offset_to_pointer (half, LOG_TEXT_MAX / 2), *space = end;

  while (space > half && !g_ascii_isspace (*space))
    space--;
  end = g_ascii_isspace (*space) ? space : end;
  while (end > half && strchr (" ,;:(", end[-1]) != NULL)
    end--;
  g_string_truncate (text, (gsize) (end - text->str));
  g_string_append (text, " …");
}

/* The texts of an imported trace and of a program are their authors'. */
static gboolean
is_authored (QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  return declaration->has_free_text || declaration->has_programs;
}

/* Whether the event @note says nothing beyond the @marks of its node. */
gboolean
quo_note_restates (QuoTrace *trace, guint32 note, QuoInstantMarks marks)
{
  QuoNote decoded;
  QuoEvent event;

  if (is_authored (trace))
    return FALSE;
  quo_trace_read (trace, note, &event);
  g_assert (event.kind == QUO_EVENT_NOTE);
  switch ((int) quo_trace_note (trace, note, &decoded))
    {
    case QUO_MEANS_CANDIDATE:
    case QUO_MEANS_LEADER:
    case QUO_MEANS_IN_DOUBT:
    case QUO_MEANS_ABORTED:
    case QUO_MEANS_COMPENSATING:
    case QUO_MEANS_COMPENSATED:
      return marks.has_role;
    case QUO_MEANS_COMMITTED:
    case QUO_MEANS_SNAPSHOT_DONE:
      return marks.has_role || marks.has_value;
    case QUO_MEANS_WRITTEN:
    case QUO_MEANS_EXPIRED:
    case QUO_MEANS_DELIVERED:
    case QUO_MEANS_CHOSEN:
    case QUO_MEANS_SIBLINGS:
    case QUO_MEANS_RECORDED:
    case QUO_MEANS_IN_TRANSIT:
      return marks.has_value;
    case QUO_MEANS_SUSPECTED:
    case QUO_MEANS_DECLARED_FAILED:
    case QUO_MEANS_TRUSTED:
      return marks.has_value
             && quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_FAILURES);
    case QUO_MEANS_DURABLE:
      return marks.has_value || marks.has_message;
    case QUO_MEANS_REJECTED:
      return marks.has_loser;
    case QUO_MEANS_BEGUN:
    case QUO_MEANS_REPAIRED:
    case QUO_MEANS_STALE:
      return marks.has_message;
    case QUO_MEANS_VETO:
      /* No mark shows the key of a conflict. */
      return marks.has_message && decoded.key == 0;
    default:
      return quo_trace_declaration (trace)->notes[event.what].is_vote;
    }
}

/* The events of one time, as far as they are searched. */
typedef struct
{
  guint32 first, end;
} InstantRange;

static InstantRange
find_instant (QuoTrace *trace, guint32 event)
{
  QuoTime time = quo_trace_time (trace, event);
  guint32 first = quo_trace_find (trace, time - 1), end = quo_trace_find (trace, time);

  return (InstantRange){ event - MIN (event - first, INSTANT_REACH),
                         event + MIN (end - event, INSTANT_REACH) };
}

static guint
count_chips_before (const QuoChips *chips, guint32 event)
{
  return quo_count_before (chips->changes->data, chips->changes->len, sizeof (QuoLaneChip), event);
}

static QuoInstantMarks
find_marks (const QuoTrack *self, guint32 event)
{
  guint node = quo_trace_node (self->trace, event);
  InstantRange range = find_instant (self->trace, event);
  QuoRoleSpan before = quo_trace_index_span_at (self->index, node, range.first);
  QuoRoleSpan after = quo_trace_index_span_at (self->index, node, range.end);
  gboolean is_named
    = quo_palette_node_tint (self->palette, after.role, after.epoch) != QUO_TINT_NEUTRAL;
  QuoInstantMarks marks = { .has_role = self->roles != 0 && before.role != after.role && is_named };
  guint n_chips = self->has_chips ? count_chips_before (self->chips, range.end) : 0;

  for (guint i = count_chips_before (self->chips, range.first); i < n_chips; i++)
    {
      const QuoLaneChip *chip = &g_array_index (self->chips->changes, QuoLaneChip, i);

      if (chip->node != node || !quo_rows_shows (self->rows, chip->event))
        continue;
      marks.has_value |= chip->whole[0].kind < QUO_STORED_PENDING;
      marks.has_loser |= chip->whole[0].kind == QUO_STORED_LOSER;
    }
  for (guint32 i = range.first; i < range.end; i++)
    marks.has_message |= quo_trace_kind (self->trace, i) == QUO_EVENT_SEND
                         && quo_trace_node (self->trace, i) == node
                         && quo_rows_shows (self->rows, i);
  return marks;
}

/* A user who asks for everything, or for the matches of a filter, gets whole texts. */
gboolean
quo_track_is_concise (const QuoTrack *self)
{
  return self->rows->fold != NULL && !quo_view_is_filtered (self->view)
         && !is_authored (self->trace);
}

static gboolean
is_same_note (const QuoEvent *one, const QuoEvent *other)
{
  return one->what == other->what && one->n_values == other->n_values
         && memcmp (one->values, other->values, one->n_values * sizeof *one->values) == 0;
}

/* Whether @note only repeats the data of a note in the step that sent its message, and both of those
 * are drawn. A note with a meaning states a fact about its own node. */
static gboolean
repeats_sender (const QuoTrack *self, guint32 note)
{
  guint32 send = quo_event_trigger (self->trace, note);
  QuoEvent own, other;

  quo_trace_read (self->trace, note, &own);
  if (send == QUO_NO_EVENT || own.n_values == 0
      || self->palette->declaration->notes[own.what].fields[0].type != QUO_TYPE_NAME
      || quo_trace_note (self->trace, note, NULL) != QUO_MEANS_NOTHING
      || !quo_track_is_subject (self, send))
    return FALSE;
  for (guint32 i = quo_event_moment (self->trace, send); i < send; i++)
    {
      quo_trace_read (self->trace, i, &other);
      if (other.kind == QUO_EVENT_NOTE && is_same_note (&own, &other))
        return quo_track_is_subject (self, i);
    }
  return FALSE;
}

/* Returns a message of the step of @note that names the value which it broadcasts or delivers, or
 * else QUO_NO_EVENT. */
guint32
quo_note_find_carrier (QuoTrace *trace, guint32 note)
{
  QuoNote decoded;
  QuoMeaning meaning = quo_trace_note (trace, note, &decoded);
  gboolean is_delivery = meaning == QUO_MEANS_DELIVERED;

  if ((meaning != QUO_MEANS_WRITTEN && !is_delivery) || decoded.value == 0)
    return QUO_NO_EVENT;

  guint32 step = quo_event_moment (trace, note), end = find_instant (trace, note).end;
  guint32 trigger = quo_event_trigger (trace, note);

  /* A delivery that releases others keeps its note, since their order is the point. */
  for (guint32 i = note + 1; is_delivery && i < end; i++)
    if (quo_trace_node (trace, i) == decoded.node && quo_trace_note (trace, i, NULL) == meaning)
      return QUO_NO_EVENT;
  for (guint32 i = step; i < end; i++)
    if (quo_event_moment (trace, i) == step && quo_message_has_name (trace, i, decoded.value))
      return i;
  return is_delivery && quo_message_has_name (trace, trigger, decoded.value) ? trigger
                                                                             : QUO_NO_EVENT;
}

static gboolean
has_drawn_carrier (const QuoTrack *self, guint32 note)
{
  guint32 carrier = quo_note_find_carrier (self->trace, note);

  return carrier != QUO_NO_EVENT && quo_track_is_subject (self, carrier);
}

/* Whether @event is a note or a disk write that other marks already show. */
gboolean
quo_track_is_restated (const QuoTrack *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  if ((kind != QUO_EVENT_NOTE && kind != QUO_EVENT_SYNC) || !quo_track_is_concise (self)
      || quo_trace_node (self->trace, event) >= quo_trace_n_nodes (self->trace)
      || quo_fold_names_outcome (self->rows->fold, event))
    return FALSE;

  QuoInstantMarks marks = find_marks (self, event);

  if (kind == QUO_EVENT_NOTE)
    return quo_note_restates (self->trace, event, marks) || repeats_sender (self, event)
           || has_drawn_carrier (self, event);

  guint32 cause = MIN (quo_trace_cause (self->trace, event), event);

  /* Only a slow disk explains a delay. */
  return marks.has_role || marks.has_value
         || quo_trace_time (self->trace, event) - quo_trace_time (self->trace, cause)
              < quo_trace_index_typical_flight (self->index) / 2;
}

/* Whether the @delivery makes its node store @item at once, as the only value of its key. */
static gboolean
stores_item (const QuoChips *chips, guint32 delivery, const QuoCardItem *item)
{
  guint32 end = find_instant (chips->trace, delivery).end;

  quo_each (const QuoValueChange, change, chips->values)
    if (change->delivery == delivery && change->event < end
        && (change->effects & QUO_VALUE_STORED) != 0 && g_str_equal (change->now.key, item->key))
      return change->now.values.n == 1
             && g_strcmp0 (change->now.values.at[0].value, item->value) == 0;
  return FALSE;
}

/* Whether the chips at the @delivery of a message show all the data that it carries. */
gboolean
quo_chips_show_contents (const QuoChips *chips, guint32 delivery)
{
  QuoCargo cargo;

  if (chips->values->len == 0)
    return FALSE;
  quo_cards_cargo (chips->cards, quo_trace_cause (chips->trace, delivery), &cargo);
  for (guint i = 0; i < cargo.items.n; i++)
    if (!stores_item (chips, delivery, &cargo.items.at[i]))
      return FALSE;
  return cargo.items.n > 0;
}

/* The response to a read is "x → 1", and that to a write is only its status. */
static void
shorten_response (const QuoTrack *self, const QuoFlight *flight, GString *head, GString *detail)
{
  QuoTraceCall call;

  if (flight->status != QUO_STATUS_OK || !quo_trace_call (self->index, flight->operation, &call)
      || call.reply != flight->end)
    return;

  g_autoptr (GString) value = g_string_new (NULL);

  quo_describe_name (self->trace, flight->value, value);
  if (call.kind == QUO_OP_READ && value->len > 0)
    {
      quo_describe_name (self->trace, call.key, g_string_truncate (head, 0));
      g_string_append_printf (head, " → %s", value->str);
      g_string_truncate (detail, 0);
    }
  else if (call.kind == QUO_OP_WRITE)
    g_string_truncate (detail, 0);
}

static gboolean
has_one_transaction (const QuoTrack *self)
{
  return quo_roles_are_transactions (self->trace)
         && quo_trace_length (self->trace) <= SEARCHED_EVENTS_MAX
         && !quo_roles_are_ambiguous (self->trace, quo_trace_end (self->trace));
}

static gboolean
needs_detail (const QuoTrack *self, const QuoFlight *flight, const char *detail)
{
  gboolean has_arrived = flight->fate != QUO_FLIGHT_LOST && flight->end < self->n_known;
  QuoMessageSetting setting = {
    self->index,
    self->chips->cards,
    .has_value
    = self->has_chips && has_arrived && quo_chips_show_contents (self->chips, flight->end),
    .has_epoch = !flight->is_refusal
                 && quo_declaration_find_use (self->palette->declaration, QUO_USE_COMMIT) >= 0,
  };

  return quo_message_needs_detail (&setting, flight, detail);
}

/**
 * quo_track_shorten_label:
 * @head: (inout): see quo_describe_message_parts()
 * @detail: (inout): likewise
 *
 * Removes from the label of @flight what other marks show.
 *
 * Returns: whether the label has changed
 */
gboolean
quo_track_shorten_label (const QuoTrack *self,
                         const QuoFlight *flight,
                         GString *head,
                         GString *detail)
{
  /* The caption of a narration step may quote any part of a label. */
  gboolean is_step = self->view->content.is_picture && !self->view->content.is_whole
                     && quo_scenario_n_story (quo_run_scenario (self->run)) > 0;
  gsize length = detail->len;
  QuoEvent send;

  if (!quo_track_is_concise (self) || is_step || flight->is_request || length == 0)
    return FALSE;
  quo_trace_read (self->trace, flight->send, &send);

  if (flight->message == QUO_MESSAGE_REPLY)
    shorten_response (self, flight, head, detail);
  else if (has_one_transaction (self))
    quo_message_describe_briefly (self->trace, &send, g_string_truncate (head, 0),
                                  g_string_truncate (detail, 0));
  else if (!needs_detail (self, flight, detail->str))
    g_string_truncate (detail, 0);
  return detail->len != length;
}
