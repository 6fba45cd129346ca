/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The marks on the lifelines of a sequence diagram, and the selection. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/fold-outline.h"
#include "diagram/shared/lanes/wording.h"
#include "scene/words.h"
#include "trace/text/contents.h"

/* At most this many causes of a selected event are highlighted. */
#define CHAIN_MAX 4096

/* Whether @text only lists values that the chips of @event show. */
static gboolean
is_said_by_chips (const QuoTrack *track,
                  guint32         event,
                  const char     *text)
{
  if (!track->has_chips || strchr (text, '=') == NULL)
    return FALSE;
  g_autoptr(GString) rest = g_string_new (text);

  quo_each (const QuoLaneChip, chip, track->chips->changes)
    if (chip->event == event)
      {
        g_autoptr(GString) shown = g_string_new (chip->whole[0].text);

        g_string_replace (shown, " = ", "=", 1);
        g_string_replace (rest, shown->str, "", 1);
      }
  return strspn (rest->str, ", ") == rest->len;
}

/* Whether a timer or a disk write caused another event. */
static gboolean
has_effect (QuoTrace *trace,
            guint32   event)
{
  return event + 1 < quo_trace_length (trace) && quo_trace_cause (trace, event + 1) == event;
}

/* Whether a note of @command, or its only message, says as much as its own label would. */
static gboolean
is_named_by_step (QuoSequenceFrame *frame,
                  const QuoEvent   *command)
{
  QuoTrace *trace = frame->self->trace;
  guint n_sent = 0;
  gboolean is_sent = FALSE;

  for (guint32 i = command->index + 1;
       i < frame->n_past && quo_trace_time (trace, i) == command->time &&
       quo_trace_node (trace, i) == command->node && quo_trace_kind (trace, i) != command->kind;
       i++)
    {
      QuoEvent effect;

      quo_trace_read (trace, i, &effect);
      n_sent += effect.kind == QUO_EVENT_SEND;
      if ((effect.kind != QUO_EVENT_NOTE && (effect.kind != QUO_EVENT_SEND || n_sent > 1)) ||
          !quo_track_is_subject (&frame->track, i))
        continue;
      if (effect.kind == QUO_EVENT_SEND)
        is_sent = quo_command_is_echoed (trace, command, &effect);
      else if (quo_command_is_echoed (trace, command, &effect))
        return TRUE;
    }
  return is_sent && n_sent == 1;
}

/* Whether the node of @note takes another role at that time, in a protocol with elections. */
static gboolean
is_role_change (QuoSequence    *self,
                const QuoEvent *note)
{
  if (quo_trace_index_palette (self->index)->epoch < 0
      || note->node >= quo_trace_n_nodes (self->trace))
    return FALSE;

  guint32 before = quo_trace_find (self->trace, note->time - 1);
  guint32 after = quo_trace_find (self->trace, note->time);

  return quo_trace_index_span_at (self->index, note->node, before).role
         != quo_trace_index_span_at (self->index, note->node, after).role;
}

/* Whether the dot of an arrow stands for @timer, which has no label. */
static gboolean
is_start_of_arrow (QuoSequenceFrame *frame,
                   const QuoEvent   *timer)
{
  QuoTrace *trace = frame->self->trace;

  if (frame->rows.fold == NULL || timer->node >= quo_trace_n_nodes (trace) ||
      quo_trace_is_notable (trace, timer->index))
    return FALSE;
  for (guint32 i = timer->index + 1; i < frame->n_past && quo_trace_step (trace, i) == timer->index; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_rows_shows (&frame->rows, i))
      return TRUE;
  return FALSE;
}

/* Whether @event is a note that the reason for its step replaces. */
static gboolean
is_explained (QuoSequenceFrame *frame,
              const QuoEvent   *event)
{
  QuoSequence *self = frame->self;

  if (event->kind != QUO_EVENT_NOTE || self->explanation == NULL || frame->rows.fold == NULL ||
      !quo_sequence_explains (frame->view) ||
      quo_fold_names_outcome (frame->rows.fold, event->index))
    return FALSE;
  quo_each (const QuoStoryReason, reason, self->explanation->reasons)
    if (reason->event == quo_event_moment (self->trace, event->index))
      return reason->note == event->index || !quo_trace_declaration (self->trace)->has_programs;
  return FALSE;
}

static QuoEventMark
choose_mark (QuoSequenceFrame *frame,
             const QuoEvent   *event)
{
  QuoTrace *trace = frame->self->trace;
  const QuoDeclaration *d = quo_trace_declaration (trace);
  guint32 index = event->index;

  switch (event->kind)
    {
    case QUO_EVENT_NOTE:
      {
        const QuoNoteSpec *spec = &d->notes[event->what];
        QuoStyle style = quo_palette_tone_style (spec->tone);
        return (QuoEventMark) { QUO_MARK_DOT, style == QUO_STYLE_BAD ? QUO_STYLE_WARN : style, 6,
                                !spec->is_notable                     ? QUO_PRIORITY_DETAIL
                                : is_role_change (frame->self, event) ? QUO_PRIORITY_ROLE
                                                                      : QUO_PRIORITY_NOTABLE };
      }
    case QUO_EVENT_SEND:
      /* An event that sends several messages is labelled once. */
      if (index == 0 || quo_trace_kind (trace, index - 1) != QUO_EVENT_SEND
          || quo_trace_node (trace, index - 1) != event->node
          || quo_trace_time (trace, index - 1) != event->time)
        return (QuoEventMark) { QUO_MARK_DOT, QUO_STYLE_TEXT, 6, QUO_PRIORITY_NOTABLE };
      break;
    case QUO_EVENT_TIMEOUT:
      if (has_effect (trace, index) && !is_start_of_arrow (frame, event))
        return (QuoEventMark) { QUO_MARK_DOT, QUO_STYLE_TEXT_MUTED, 5,
                                quo_trace_is_notable (trace, index) ? QUO_PRIORITY_SHORTENED
                                : event->node >= quo_trace_n_nodes (trace) || frame->rows.list != NULL
                                  ? QUO_PRIORITY_DETAIL : 0 };
      break;
    case QUO_EVENT_SYNC:
      if (!frame->view->content.hides_future)
        return (QuoEventMark) { QUO_MARK_SQUARE, QUO_STYLE_TEXT_MUTED, 5,
                                has_effect (trace, index)
                                && quo_trace_kind (trace, index + 1) == QUO_EVENT_NOTE
                                && quo_rows_shows (&frame->rows, index + 1) ? 0 : QUO_PRIORITY_DISK };
      break;
    case QUO_EVENT_COMMAND:
      return (QuoEventMark) { QUO_MARK_DIAMOND, QUO_STYLE_INFO, 10,
                              is_named_by_step (frame, event) ? 0 : QUO_PRIORITY_NOTABLE };
    case QUO_EVENT_BREAKER:
      return (QuoEventMark) { QUO_MARK_DIAMOND,
                              event->what == QUO_BREAKER_CLOSES ? QUO_STYLE_GOOD : QUO_STYLE_WARN,
                              10, QUO_PRIORITY_FAULT };
    /* An imported operation may have no request and no answer that name it. */
    case QUO_EVENT_INVOKE:
    case QUO_EVENT_RETURN:
      if (d->has_free_text)
        return (QuoEventMark) { QUO_MARK_DOT, QUO_STYLE_TEXT, 4, QUO_PRIORITY_DETAIL };
      break;
    case QUO_EVENT_VIOLATION:
      if (quo_view_shows (frame->view, QUO_FIGURE_VERDICT))
        return (QuoEventMark) { QUO_MARK_DIAMOND, QUO_STYLE_BAD, 12, 0 };
      break;
    default:
      break;
    }
  return (QuoEventMark) { 0 };
}

QuoEventMark
quo_sequence_event_mark (QuoSequenceFrame *frame,
                         guint32           index)
{
  QuoEventKind kind = quo_trace_kind (frame->self->trace, index);
  QuoEvent event;

  if (kind == QUO_EVENT_DELIVER || !quo_rows_shows (&frame->rows, index)
      || (kind == QUO_EVENT_SEND && !quo_sequence_labels_senders (frame->self)))
    return (QuoEventMark) { 0 };
  quo_trace_read (frame->self->trace, index, &event);
  if (quo_track_is_restated (&frame->track, index) || is_explained (frame, &event))
    return (QuoEventMark) { 0 };

  QuoEventMark mark = choose_mark (frame, &event);

  if (!frame->has_labels || quo_track_is_faint (&frame->track, index))
    mark.priority = 0;
  return mark;
}

/* Returns FALSE if the mark of the event @index has no label. The track owns the text. */
gboolean
quo_sequence_event_label (QuoSequenceFrame *frame,
                          guint32           index,
                          QuoLabel         *ret_label)
{
  QuoEventMark mark = quo_sequence_event_mark (frame, index);
  gboolean is_notable = mark.priority >= QUO_PRIORITY_NOTABLE;
  QuoEvent event;

  if (mark.priority == 0)
    return FALSE;
  quo_trace_read (frame->self->trace, index, &event);

  g_autoptr(GString) text = quo_sequence_event_text (frame->self, &event);

  /* Every event of a log has a text, so none of them stands out. */
  gboolean is_logged = quo_sequence_labels_senders (frame->self);

  if (is_logged && event.kind != QUO_EVENT_INVOKE && event.kind != QUO_EVENT_RETURN)
    quo_log_text_abridge (frame->view, text);
  *ret_label = (QuoLabel) {
    .text = g_string_chunk_insert_const (frame->track.texts, text->str),
    .style = mark.style,
    .font = is_notable && !is_logged ? frame->track.strong_font : frame->track.font,
    .id = quo_thing_id (QUO_THING_EVENT, index),
    .is_optional = (!is_notable && event.kind != QUO_EVENT_NOTE)
                   || !quo_track_is_subject (&frame->track, index),
  };
  return !is_said_by_chips (&frame->track, index, text->str)
         && !quo_sequence_is_said_by_arrow (frame->self, &event, text->str);
}

static void
draw_event (QuoSequenceFrame *frame,
            guint32           index,
            QuoEventMark      mark)
{
  QuoSequence *self = frame->self;
  double y = quo_sequence_y (frame, index);
  char buffer[32];
  QuoEvent event;
  QuoLabel label;

  quo_trace_read (self->trace, index, &event);
  /* A mark that the heads cover must not leave its label in the picture. */
  if (!quo_track_sees (&frame->track, event.node) || index < self->key.first
      || quo_track_is_in_other_part (&frame->track, y)
      || (event.time < frame->view->content.from && y < frame->head))
    return;

  double x = quo_track_across (&frame->track, event.node);
  g_autoptr(GString) text = quo_sequence_event_text (self, &event);
  g_autofree char *time = quo_moment_text (self->run, event.time, 7);
  g_autofree char *title = g_strconcat (time, ", ", quo_trace_label (self->trace, event.node, buffer),
                                        C_ ("after a name", ": "), text->str, NULL);
  guint first = quo_scene_get_n_items (frame->scene);

  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = mark.style, .paint = QUO_PAINT_FILL, .title = title,
                               .id = quo_thing_id (QUO_THING_EVENT, index),
                               .opacity = quo_track_is_faint (&frame->track, index)
                                            ? QUO_MARK_CONTEXT : 1),
                      mark.shape, x, y, mark.size, 0);
  quo_scene_set_landmark (frame->scene, first, QUO_LANDMARK_EVENT);
  if (!self->key.is_slanted || !quo_sequence_event_label (frame, index, &label))
    return;

  QuoBox box = quo_glyph_box (x - mark.size / 2, y - mark.size / 2, mark.size, mark.size);

  quo_labeler_block (self->labeler, &box);
  quo_track_label (&frame->track,
                   label.is_optional ? MIN (mark.priority, QUO_PRIORITY_SHORTENED - 1)
                                     : MAX (mark.priority, QUO_PRIORITY_CRAMPED + 1),
                   label, quo_glyph_point (x, y),
                   MAX (quo_track_reach (&frame->track, event.node, index, y), 4) + 5);
  /* One label explains all disk writes of a kind. */
  if (event.kind == QUO_EVENT_SYNC)
    quo_labeler_group (self->labeler, quo_track_group (&frame->track, "disk %u", event.what), 0);
}

/* Draws what happens on the lifelines: notes, timers, writes, violations. */
void
quo_sequence_draw_events (QuoSequenceFrame *frame)
{
  for (guint32 i = quo_sequence_next (frame, frame->from); i < frame->to;
       i = quo_sequence_next (frame, i + 1))
    {
      QuoEventMark mark = quo_sequence_event_mark (frame, i);

      if (mark.size > 0)
        draw_event (frame, i, mark);
    }
}

/* A message without a row is slanted, from the time of its send to that of its arrival. */
static void
light_arrow (QuoSequenceFrame *frame,
             guint32           send,
             QuoPen            pen)
{
  guint32 row = frame->rows.list != NULL ? quo_sequence_find_arrow (frame->self, send) : QUO_NO_ROW;
  QuoRowArrow route;
  const QuoMessageMark *mark = &route.arrow.mark;

  if (row != QUO_NO_ROW)
    quo_sequence_route (frame, row, send, &route);
  else if (!quo_track_arrow (&frame->track, send, &route.arrow) || mark->loop != 0)
    return;
  if (mark->to.y < 0 || mark->from.y > frame->view->viewport.height)
    return;
  pen.head = mark->tip == QUO_TIP_LOSS ? QUO_HEAD_CROSS : QUO_HEAD_FILLED;
  if (mark->path != NULL)
    quo_scene_add_polyline (frame->scene, &pen, mark->path, mark->n_points);
  else
    quo_scene_add_line (frame->scene, &pen, mark->from.x, mark->from.y, mark->to.x, mark->to.y);
}

static void
light_event (QuoSequenceFrame *frame,
             guint32           event,
             QuoStyle          style,
             float             width)
{
  QuoSequence *self = frame->self;
  guint64 id = quo_thing_id (QUO_THING_EVENT, event);

  /* A cause that is only counted has no place among the rows. */
  if (style == QUO_STYLE_PAST && !quo_rows_shows (&frame->rows, event))
    return;
  if (quo_trace_kind (self->trace, event) == QUO_EVENT_SEND)
    {
      light_arrow (frame, event, (QuoPen) { .style = style, .width = width, .id = id });
      return;
    }
  if (!quo_track_sees (&frame->track, quo_trace_node (self->trace, event)))
    return;
  double y = quo_sequence_y (frame, event);
  if (y < frame->head - 10 || y > frame->view->viewport.height + 10)
    return;
  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = style, .width = width, .id = id),
                      QUO_MARK_RING,
                      quo_track_across (&frame->track, quo_trace_node (self->trace, event)),
                      y, 7 + 2 * width, 0);
}

static void
light_participant (QuoSequenceFrame *frame,
                   guint             participant,
                   gboolean          is_emphasis)
{
  if (!quo_track_sees (&frame->track, participant))
    return;
  double width = MIN (frame->spacing - 4, is_emphasis ? 22 : 44);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = is_emphasis ? QUO_STYLE_ACCENT : QUO_STYLE_SELECTION,
                                    .opacity = is_emphasis ? 0.1f : 0.14f, .paint = QUO_PAINT_FILL),
                           quo_track_across (&frame->track, participant) - width / 2, frame->head,
                           width, MAX ((is_emphasis ? frame->bottom : frame->view->viewport.height)
                                       - frame->head, 1), 4);
}

void
quo_sequence_light (gpointer data,
                    guint64  thing,
                    QuoStyle style)
{
  QuoSequenceFrame *frame = data;
  QuoTrace *trace = frame->self->trace;
  guint64 index = quo_thing_index (thing);

  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT)
    light_participant (frame, (guint) MIN (index, G_MAXUINT), style == QUO_STYLE_ACCENT);
  if (quo_thing_kind (thing) != QUO_THING_EVENT || index >= frame->n_past)
    return;
  guint32 event = (guint32) index;
  /* Highlight the chain of causes until it is far above the view. */
  guint32 cause = quo_trace_cause (trace, event);
  gboolean has_past = style == QUO_STYLE_SELECTION;
  for (guint i = 0; has_past && cause != QUO_NO_EVENT && i < CHAIN_MAX; i++)
    {
      light_event (frame, cause, QUO_STYLE_PAST, 1.8f);
      if (cause < frame->from && frame->from - cause > QUO_SEQUENCE_EVENTS_MAX)
        break;
      cause = quo_trace_cause (trace, cause);
    }
  light_event (frame, event, style, 3);
}
