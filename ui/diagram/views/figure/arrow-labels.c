/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which parts of its label an arrow has, and which arrows share one. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"
#include "diagram/shared/lanes/message-words.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

/* A message that takes so many times as long as its twin has a label of its own. */
#define FAR_FLIGHTS 5

/* So many earlier arrows are searched for a label to share. */
#define LOOK_BACK 48

/* A wider label takes several lines, so that it fits between other arrows. */
#define LABEL_WRAP 150.0

static gboolean
is_same_broadcast (const QuoFigureArrow *arrow, const QuoFigureArrow *other)
{
  return arrow->from == other->from && arrow->start == other->start;
}

/* Whether two replies answer the requests of one step. */
static gboolean
answers_same_step (const QuoFigureRow *self, const QuoFlight *one, const QuoFlight *other)
{
  QuoTrace *trace = self->figure->trace;
  guint32 first = quo_event_trigger (trace, one->send),
          second = quo_event_trigger (trace, other->send);

  return one->is_reply && one->to == other->to && MAX (first, second) != QUO_NO_EVENT
         && quo_event_moment (trace, first) == quo_event_moment (trace, second);
}

/* Whether the drawn replies to one step include both a refusal and an acceptance. */
static gboolean
has_mixed_replies (const QuoFigureRow *self, const QuoFlight *reply)
{
  QuoFlight other;

  quo_each (const QuoStoryEvent, told, self->figure->story->events)
    if (quo_trace_flight (self->figure->index, told->event, &other)
        && other.is_refusal != reply->is_refusal && answers_same_step (self, reply, &other))
      return TRUE;
  return FALSE;
}

/* Equal arrows share a label: those of a broadcast, the replies to one, those under way together from
 * or to one node, those of a relay, and direct repetitions. */
static gboolean
may_share_label (const QuoFigureRow *self,
                 const QuoFigureArrow *arrow,
                 const QuoFigureArrow *other,
                 gboolean is_next)
{
  QuoTime one = arrow->flight.ended - arrow->flight.sent,
          two = other->flight.ended - other->flight.sent;

  if (is_same_broadcast (arrow, other))
    return TRUE;
  if (arrow->is_lost == other->is_lost && answers_same_step (self, &arrow->flight, &other->flight))
    return !has_mixed_replies (self, &arrow->flight);
  if (!arrow->is_lost && !other->is_lost && MAX (one, two) / FAR_FLIGHTS > MIN (one, two))
    return FALSE;
  if (other->from == arrow->from && other->to == arrow->to)
    return is_next && arrow->start <= other->end + 1;
  if (other->is_lost != arrow->is_lost || other->mark.ink.tint != arrow->mark.ink.tint)
    return FALSE;
  if (other->to == arrow->from)
    return arrow->start <= other->end + 2
           && quo_event_trigger (self->figure->trace, arrow->flight.send) == other->flight.send;
  return arrow->start <= other->end && (other->to == arrow->to || other->from == arrow->from);
}

/* Whether @other can do with the text of @label. The requests of two senders must also agree in the
 * details that a label omits, or competing rounds would pass for one. */
static gboolean
has_same_text (const QuoFigureRow *self,
               const QuoFigureArrow *arrow,
               const QuoFigureLabel *label,
               const QuoFigureArrow *other)
{
  const QuoFigureLabel *shared = QUO_FIGURE_LABEL (self, other->label);
  gboolean may_compete
    = !arrow->flight.is_reply && other->from != arrow->from && other->to == arrow->to;

  return shared->whole == label->whole || (shared->line == label->line && !may_compete);
}

static guint
find_shared_label (const QuoFigureRow *self,
                   const QuoFigureArrow *arrow,
                   const QuoFigureLabel *label)
{
  for (guint i = self->arrows->len; i-- > 0 && i + LOOK_BACK > self->arrows->len;)
    {
      const QuoFigureArrow *other = QUO_FIGURE_ARROW (self, i);

      if (other->label != QUO_FIGURE_NONE && has_same_text (self, arrow, label, other)
          && QUO_FIGURE_LABEL (self, other->label)->ink.style == label->ink.style
          && may_share_label (self, arrow, other, i + 1 == self->arrows->len))
        return other->label;
    }
  return QUO_FIGURE_NONE;
}

/* Whether @detail says something that no other mark or note does. */
static gboolean
needs_detail (const QuoFigureContent *figure, const QuoFlight *flight, const GString *detail)
{
  QuoMessageSetting setting = {
    figure->index,
    figure->cards,
    .only_key = figure->keys[0] != NULL && figure->keys[1] == NULL ? figure->keys[0] : NULL,
    .has_request
    = quo_story_lookup (figure->story, quo_event_trigger (figure->trace, flight->send)) != NULL,
    .has_epoch = figure->story->has_roles && figure->palette.epoch >= 0,
    .has_transaction = figure->story->has_roles && figure->begun->len > 0,
    .has_one_transaction = figure->begun->len < 2,
    .hides_vectors = (figure->hidden & QUO_FIGURE_VECTORS) != 0,
  };

  quo_each (const QuoStoryReason, reason, figure->reasons)
    if ((reason->kind == QUO_WHY_CAUSE || flight->is_refusal) && reason->event == flight->end
        && (figure->hidden & QUO_FIGURE_NARRATION) == 0)
      return FALSE;
  quo_each (const QuoValueChange, change, figure->changes)
    setting.has_value |= change->delivery == flight->end && flight->end < figure->story->end;
  return quo_message_needs_detail (&setting, flight, detail->str);
}

/* Whether the bar of an operation says what @flight carries. */
static gboolean
belongs_to_bar (const QuoFigureContent *figure, const QuoFlight *flight)
{
  QuoTraceCall call;

  if (!quo_trace_call (figure->index, flight->operation, &call)
      || quo_story_lookup (figure->story, call.call) == NULL)
    return FALSE;
  return flight->is_request || (flight->end == call.reply && call.end < figure->story->end);
}

/* Returns FALSE if the arrow needs no label. A duplicate leaves with its original, which has the name. */
static gboolean
describe_flight (const QuoFigureContent *figure,
                 const QuoFlight *flight,
                 GString *head,
                 GString *detail)
{
  g_autofree char *fate = quo_message_fate (figure->index, flight, FALSE);
  QuoEvent send;

  quo_trace_read (figure->trace, flight->send, &send);
  if (!flight->is_copy && !belongs_to_bar (figure, flight))
    quo_describe_message_parts (figure->trace, &send, head, detail);
  quo_message_add_fate (head, fate);
  return head->len > 0;
}

/* The messages of one kind that a step sends on one link share a label, which lists their details.
 * Returns FALSE unless @arrow continues such a burst. */
static gboolean
join_burst (QuoFigureRow *self, QuoFigureArrow *arrow, QuoFigureLabel label)
{
  const QuoFigureArrow *other
    = self->arrows->len > 0 ? QUO_FIGURE_ARROW (self, self->arrows->len - 1) : arrow;

  if (other->label == QUO_FIGURE_NONE || other->label + 1 != self->labels->len
      || other->start != arrow->start || other->from != arrow->from || other->to != arrow->to
      || other->is_lost != arrow->is_lost)
    return FALSE;

  QuoFigureLabel list = *QUO_FIGURE_LABEL (self, other->label);

  if (list.head != label.head || list.detail == NULL || label.detail == NULL)
    return FALSE;
  list.detail = quo_figure_keep (self, g_strconcat (list.detail, ";\n", label.detail, NULL));
  list.line = list.whole = NULL;
  list.last = MAX (list.last, label.last);
  arrow->label = other->label;
  g_array_set_size (self->labels, arrow->label);
  quo_figure_add_label (self, list);
  return TRUE;
}

/* Gives @arrow, which is the next of the row, a label of its own or a shared one. */
void
quo_figure_label_arrow (QuoFigureRow *self, QuoFigureArrow *arrow)
{
  g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);
  QuoFigureLabel label = {
    QUO_ANCHOR_ARROWS,
    MIN (arrow->from, arrow->to),
    arrow->start,
    arrow->end,
    .ink = arrow->mark.ink,
    .font = quo_mark_font (arrow->mark.ink),
    .arrow = self->arrows->len,
  };

  if (!describe_flight (self->figure, &arrow->flight, head, detail))
    return;
  label.whole = quo_figure_keep (self, g_strdup_printf ("%s (%s)", head->str, detail->str));
  label.head
    = quo_figure_wrap (self, label.font, head->str, MIN (1.3 * self->form.wrap, LABEL_WRAP));
  if (needs_detail (self->figure, &arrow->flight, detail))
    {
      label.detail = quo_figure_wrap (self, QUO_FONT_BODY, detail->str,
                                      MIN (1.3 * self->form.wrap, LABEL_WRAP));
      g_string_append_printf (head, " (%s)", detail->str);
    }
  label.line = quo_figure_wrap (self, label.font, head->str, G_MAXINT);
  arrow->label = find_shared_label (self, arrow, &label);
  if (arrow->label == QUO_FIGURE_NONE)
    {
      if (join_burst (self, arrow, label))
        return;
      arrow->label = self->labels->len;
      quo_figure_add_label (self, label);
      return;
    }

  QuoFigureLabel *shared = QUO_FIGURE_LABEL (self, arrow->label);

  shared->last = MAX (shared->last, arrow->end);
  /* An emphasised arrow takes the label of its group. */
  if (label.ink.is_strong && !shared->ink.is_strong)
    {
      quo_figure_add_label (self, label);
      g_array_remove_index_fast (self->labels, arrow->label);
    }
}
