/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the events of a story into the arrows, bars and dots of a row, with their labels. */

#include "diagram/figure/layout.h"

#include "diagram/captions/sentences.h"
#include "sim/describe.h"
#include "sim/meaning.h"

#include <glib/gi18n-lib.h>

/* A message that takes so many times as long as its twin has a label of its own. */
#define FAR_FLIGHTS 5

/* So many earlier arrows are searched for a label to share. */
#define LOOK_BACK 48

#define SHORT_BAR_MAX 100.0
#define NOTE_WRAP     130.0

/* Adds the numbers by which the nodes know the attempts at @call, as in " (T1, retried as T101)". */
static void
number_transactions (const QuoFigureContent *figure, const QuoTraceCall *call, GString *text)
{
  gsize length = text->len;
  QuoFlight request;
  QuoNote note;

  for (guint32 i = call->call; figure->replay != NULL && i < MIN (call->end, figure->story->end);
       i++)
    if (quo_trace_note (figure->trace, i, &note) == QUO_MEANS_BEGUN
        && quo_trace_flight (figure->index, quo_trace_trigger (figure->trace, i), &request)
        && request.operation == call->call)
      /* Translators: it stands between two transactions, as in “T1, retried as T2”. */
      g_string_append_printf (text, "%sT%" G_GINT64_FORMAT,
                              text->len > length ? _ (", retried as ") : " (", note.number);
  if (text->len > length)
    g_string_append_c (text, ')');
}

static QuoBandMark
make_bar (const QuoFigureRow *self, const QuoTraceCall *call, gboolean is_wrong)
{
  const QuoFigureContent *figure = self->figure;
  QuoBandMark mark = { .ink.id = quo_figure_id (figure, call->call) };

  if (call->kind != QUO_OP_READ || call->end < self->end)
    mark.ink.tint = quo_writers_call_tint (figure->writers, call);
  mark.kind = call->end >= self->end               ? QUO_LANE_PENDING
              : is_wrong                           ? QUO_LANE_WRONG
              : call->status == QUO_STATUS_OK      ? QUO_LANE_COMPLETED
              : call->status == QUO_STATUS_UNKNOWN ? QUO_LANE_UNKNOWN
                                                   : QUO_LANE_FAILED;
  if (mark.kind == QUO_LANE_WRONG)
    mark.ink.style = quo_figure_wrong_style (figure);
  return mark;
}

static void
add_operation (QuoFigureRow *self, const QuoTraceCall *call, gboolean is_wrong)
{
  const QuoFigureContent *figure = self->figure;
  QuoFigureBand band
    = { make_bar (self, call, is_wrong), quo_figure_lane (figure, call->client),
        quo_figure_moment (self, call->call), quo_figure_moment (self, call->end) };

  if (band.lane == QUO_FIGURE_NONE || call->call >= self->end || call->end < self->first)
    return;

  QuoFigureLane *lane = QUO_FIGURE_LANE (self, band.lane);
  g_autofree char *plain
    = quo_figure_operation_label (figure->index, call->call,
                                  call->end < self->end ? call->end : QUO_NO_EVENT);
  g_autoptr (GString) text = g_string_new (band.mark.kind == QUO_LANE_WRONG ? "✗ " : "");

  number_transactions (figure, call, g_string_append (text, plain));

  const char *line = quo_figure_wrap (self, QUO_FONT_STRONG, text->str, G_MAXINT);

  /* A bar that spans many moments is long anyway. */
  band.mark.text = quo_figure_wrap (self, QUO_FONT_STRONG, text->str,
                                    MAX (self->form.wrap, 24.0 * (band.end - band.start)));
  if (band.start == band.end || band.start < lane->moment
      || (self->form.has_short_bars && !is_wrong && band.end - band.start < 4
          && quo_mark_band_length (&figure->notation, &band.mark) > SHORT_BAR_MAX))
    {
      quo_figure_add_label (self, (QuoFigureLabel){ QUO_ANCHOR_LANE, band.lane, band.start,
                                                    band.end, band.mark.text, .ink = band.mark.ink,
                                                    .line = line, .font = QUO_FONT_STRONG });
      band.mark.text = NULL;
    }
  band.texts[0] = band.mark.text != NULL ? line : NULL;
  band.texts[1] = band.mark.text;
  /* A bar is a little longer than its operation, unless the next one begins in the same step. */
  band.offset
    = quo_figure_reserve (self, band.lane, band.start,
                          quo_glyph_box (-3, 0, 0,
                                         quo_mark_band_thickness (&figure->notation, &band.mark)));
  quo_figure_reserve (self, band.lane, band.end, (QuoBox){ .width = 3 });
  g_array_append_val (self->bands, band);
}

/* Whether the bar of an operation says what @flight carries. */
static gboolean
belongs_to_bar (const QuoFigureContent *figure, const QuoFlight *flight, const QuoTraceCall *call)
{
  guint32 step = quo_event_moment (figure->trace, flight->send);
  QuoFlight redirect;

  if (!flight->is_request)
    return flight->end == call->reply && call->end < figure->story->end;
  return step == quo_event_moment (figure->trace, call->call)
         || (quo_trace_flight (figure->index, step, &redirect)
             && redirect.status == QUO_STATUS_REDIRECT);
}

/* Whether a border or a pause lies between two moments. */
static gboolean
is_divided (const QuoFigureRow *self, guint one, guint other)
{
  for (guint m = MIN (one, other); m < MAX (one, other); m++)
    if (QUO_FIGURE_MOMENT (self, m + 1)->is_border
        || quo_figure_is_pause (self, QUO_FIGURE_MOMENT (self, m)->event,
                                QUO_FIGURE_MOMENT (self, m + 1)->event))
      return TRUE;
  return FALSE;
}

/* Identical arrows share a label: those under way together from or to one node, those of a relay, and
 * direct repetitions. */
static gboolean
may_share_label (const QuoFigureRow *self,
                 const QuoFigureArrow *arrow,
                 const QuoFigureArrow *other,
                 gboolean is_next)
{
  QuoTime one = arrow->flight.ended - arrow->flight.sent,
          two = other->flight.ended - other->flight.sent;

  if (!arrow->is_lost && !other->is_lost && MAX (one, two) / FAR_FLIGHTS > MIN (one, two)
      && (arrow->start != other->start || self->phases->len == 0
          || is_divided (self, arrow->end, other->end)))
    return FALSE;
  if (other->from == arrow->from
      && (other->start == arrow->start
          || (other->to == arrow->to && is_next && arrow->start <= other->end + 1)))
    return TRUE;
  return arrow->start <= other->end + 2 && other->is_lost == arrow->is_lost
         && (other->to == arrow->from
             || (arrow->start <= other->end
                 && (other->to == arrow->to) != (other->from == arrow->from)));
}

static guint
find_shared_label (const QuoFigureRow *self,
                   const QuoFigureArrow *arrow,
                   const QuoFigureLabel *label)
{
  for (guint i = self->arrows->len; i-- > 0 && i + LOOK_BACK > self->arrows->len;)
    {
      const QuoFigureArrow *other = QUO_FIGURE_ARROW (self, i);

      if (other->label != QUO_FIGURE_NONE
          && QUO_FIGURE_LABEL (self, other->label)->whole == label->whole
          && QUO_FIGURE_LABEL (self, other->label)->ink.style == label->ink.style
          && may_share_label (self, arrow, other, i + 1 == self->arrows->len))
        return other->label;
    }
  return QUO_FIGURE_NONE;
}

/* Whether the details of a message are the chip at its head, hidden vectors, the number of the only
 * transaction, or the term and index of the request that it acknowledges. */
static gboolean
is_brief (const QuoFigureContent *figure, const QuoFlight *flight)
{
  QuoEvent send;
  const QuoDeclaration *declaration = figure->palette.declaration;
  const QuoMessageSpec *spec = quo_declaration_message (declaration, flight->message);

  quo_trace_read (figure->trace, flight->send, &send);
  for (guint i = 0; flight->end < figure->story->end && i < figure->changes->len; i++)
    if (QUO_FIGURE_CHANGE (figure, i)->delivery == flight->end && !flight->is_request)
      return TRUE;
  if (spec->row_use == QUO_USE_STAMP && (figure->hidden & QUO_FIGURE_VECTORS) != 0)
    return TRUE;
  if (flight->is_request || flight->to >= quo_trace_n_nodes (figure->trace) || send.n_rows > 0)
    return FALSE;

  QuoCargo cargo;
  gboolean has_state = FALSE;

  quo_cards_cargo (figure->cards, flight->send, &cargo);
  for (guint i = 0; i < send.n_values; i++)
    has_state |= spec->fields[i].type == QUO_TYPE_ENUM || spec->fields[i].type == QUO_TYPE_NODE;
  if (figure->has_one_transaction)
    return cargo.items.n == 0 && !has_state;
  return cargo.items.n == 0 && flight->is_reply && !flight->is_refusal && spec->epoch != NULL
         && quo_declaration_find_use (declaration, QUO_USE_COMMIT) >= 0;
}

/* Returns FALSE if the arrow needs no label. */
static gboolean
describe_flight (const QuoFigureContent *figure,
                 const QuoFlight *flight,
                 GString *head,
                 GString *detail)
{
  const QuoFaultSpan *obstacle = quo_trace_obstacle (figure->index, flight);
  gboolean is_delayed = obstacle != NULL && obstacle->kind == QUO_FAULT_DELAY;
  QuoTraceCall call;
  QuoEvent send;
  gboolean has_bar = quo_trace_call (figure->index, flight->operation, &call)
                     && quo_story_lookup (figure->story, call.call) != NULL;

  quo_trace_read (figure->trace, flight->send, &send);
  if (flight->is_copy)
    g_string_assign (head, C_ ("arrow", "copy"));
  else if (has_bar && belongs_to_bar (figure, flight, &call))
    g_string_truncate (head, 0);
  else if (has_bar && flight->is_request)
    g_string_assign (head, call.fallback == QUO_FALLBACK_HEDGE
                             ? quo_declared_name (quo_fallback_names[QUO_FALLBACK_HEDGE])
                             /* Translators: a noun; a client sends its request again. */
                             : C_ ("arrow", "retry"));
  else
    quo_describe_message_parts (figure->trace, &send, head, detail);
  if (is_delayed)
    g_string_append_printf (head, head->len > 0 ? ", %s" : "%s", _ ("delayed"));
  return head->len > 0;
}

/* If the loss of @flight is the cause of the main finding, its label names the write that it carries. */
static gboolean
describe_missed_write (const QuoFigureContent *figure, const QuoFlight *flight, GString *head)
{
  const QuoFinding *finding = figure->story->finding;
  char buffer[32];
  QuoCargo cargo;

  if (finding == NULL || flight->fate != QUO_FLIGHT_LOST
      || (finding->cause_event != flight->send && finding->cause_event != flight->end))
    return FALSE;
  quo_cards_cargo (figure->cards, flight->send, &cargo);

  const QuoItem *item = NULL;

  for (guint i = 0; i < cargo.items.n; i++)
    if (finding->key == NULL || g_str_equal (finding->key, cargo.items.at[i].key))
      item = &cargo.items.at[i];
  if (item == NULL || *item->key == '\0' || *item->value == '\0')
    return FALSE;
  /* Translators: a key, its value, and a node. */
  g_string_printf (head, _ ("%s = %s does not reach %s"), item->key, item->value,
                   quo_trace_label (figure->trace, flight->to, buffer));
  return TRUE;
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

static void
label_arrow (QuoFigureRow *self, QuoFigureArrow *arrow)
{
  g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);
  QuoFigureLabel label = {
    QUO_ANCHOR_ARROWS,
    MIN (arrow->from, arrow->to),
    arrow->start,
    arrow->end,
    .ink = arrow->mark.ink,
    .font = arrow->flight.is_reply && !arrow->flight.is_refusal ? QUO_FONT_BODY : QUO_FONT_STRONG,
  };

  if (!describe_flight (self->figure, &arrow->flight, head, detail))
    return;
  label.whole = quo_figure_keep (self, g_strdup_printf ("%s (%s)", head->str, detail->str));

  gboolean is_missed = describe_missed_write (self->figure, &arrow->flight, head);

  label.ink.style = is_missed ? QUO_STYLE_WARN : label.ink.style;
  label.head = quo_figure_wrap (self, label.font, head->str, 1.3 * self->form.wrap);
  label.line = quo_figure_wrap (self, label.font, head->str, G_MAXINT);
  if (detail->len > 0 && !is_missed && !is_brief (self->figure, &arrow->flight))
    {
      label.detail = quo_figure_wrap (self, QUO_FONT_BODY, detail->str, 1.3 * self->form.wrap);
      label.line = quo_figure_wrap (self, label.font, label.whole, G_MAXINT);
    }
  arrow->label = is_missed ? QUO_FIGURE_NONE : find_shared_label (self, arrow, &label);
  if (arrow->label != QUO_FIGURE_NONE)
    {
      QuoFigureLabel *shared = QUO_FIGURE_LABEL (self, arrow->label);

      shared->last = MAX (shared->last, arrow->end);
      return;
    }
  if (join_burst (self, arrow, label))
    return;
  arrow->label = self->labels->len;
  quo_figure_add_label (self, label);
}

static void
add_arrow (QuoFigureRow *self, const QuoFlight *flight, const QuoStoryEvent *told)
{
  const QuoFigureContent *figure = self->figure;
  QuoFigureArrow arrow = {
    .flight = *flight,
    .mark = { .ink.id = quo_figure_id (figure, told->event), .is_response = flight->is_reply },
    .from = quo_figure_lane (figure, flight->from),
    .to = quo_figure_lane (figure, flight->to),
    .start = quo_figure_moment (self, flight->send),
    .end = quo_figure_moment (self, flight->end),
    .label = QUO_FIGURE_NONE,
    .is_context = told->level < QUO_LEVEL_SUBJECT,
    .is_lost = flight->end < self->end && flight->fate == QUO_FLIGHT_LOST,
    .is_open = flight->end >= self->end,
  };

  if (flight->send >= self->end || flight->end < self->first
      || MAX (arrow.from, arrow.to) == QUO_FIGURE_NONE)
    return;
  arrow.mark.ink.tint = quo_writers_flight_tint (figure->writers, flight);
  arrow.mark.ink.style = told->is_wrong ? quo_figure_wrong_style (figure) : 0;
  arrow.mark.ink.opacity = arrow.is_context ? QUO_MARK_CONTEXT : 1;
  arrow.mark.tip = arrow.is_lost                          ? QUO_TIP_LOSS
                   : flight->is_copy                      ? QUO_TIP_COPY
                   : flight->is_refusal && !arrow.is_open ? QUO_TIP_REFUSAL
                                                          : QUO_TIP_HEAD;
  if (!arrow.is_context)
    label_arrow (self, &arrow);
  g_array_append_val (self->arrows, arrow);
}

static QuoStyle
dot_style (const QuoFigureContent *figure, const QuoStoryEvent *told)
{
  QuoEvent event;

  quo_trace_read (figure->trace, told->event, &event);
  if (told->is_wrong)
    return quo_figure_wrong_style (figure);
  if (event.kind == QUO_EVENT_NOTE)
    return figure->palette.declaration->notes[event.what].tone >= QUO_TONE_WARN
             ? QUO_STYLE_WARN
             : QUO_STYLE_TEXT_MUTED;
  return quo_trace_fault_of (figure->index, told->event) != NULL ? QUO_STYLE_WARN
                                                                 : QUO_STYLE_TEXT_MUTED;
}

/* The notes of one step share a label. */
static void
add_dot (QuoFigureRow *self, const QuoStoryEvent *told)
{
  const QuoFigureContent *figure = self->figure;
  QuoEventKind kind = quo_trace_kind (figure->trace, told->event);
  const QuoFaultSpan *fault = quo_trace_fault_of (figure->index, told->event);
  QuoFigureLabel label = {
    .lane = quo_figure_lane (figure, quo_trace_node (figure->trace, told->event)),
    .moment = quo_figure_moment (self, told->event),
    .ink = { .style = dot_style (figure, told), .id = quo_figure_id (figure, told->event) },
    .font = told->is_wrong ? QUO_FONT_STRONG : QUO_FONT_BODY,
    .has_dot = kind != QUO_EVENT_RESTART,
  };

  /* Lanes and brackets name the other faults. */
  if (label.lane == QUO_FIGURE_NONE
      || (fault != NULL && kind != QUO_EVENT_RESTART && kind != QUO_EVENT_DISK_LOST))
    return;

  g_autofree char *text = quo_figure_describe (figure, told->event);
  QuoFigureLabel *last
    = self->labels->len > 0 ? QUO_FIGURE_LABEL (self, self->labels->len - 1) : NULL;

  label.line = quo_figure_wrap (self, label.font, text, G_MAXINT);
  label.head = quo_figure_wrap (self, label.font, text, NOTE_WRAP);
  if (last != NULL && last->anchor == QUO_ANCHOR_LANE && last->n_values == 0
      && last->lane == label.lane && last->moment == label.moment && last->font == label.font
      && kind == QUO_EVENT_NOTE)
    {
      last->head = quo_figure_keep (self, g_strconcat (last->head, ",\n", label.head, NULL));
      last->line = quo_figure_keep (self, g_strconcat (last->line, ",\n", label.line, NULL));
      last->ink.style = MAX (last->ink.style, label.ink.style);
      label = *last;
      g_array_set_size (self->labels, self->labels->len - 1);
    }
  quo_figure_add_label (self, label);
}

void
quo_figure_add_items (QuoFigureRow *self)
{
  const QuoFigureContent *figure = self->figure;

  for (guint i = 0; i < figure->story->events->len; i++)
    {
      const QuoStoryEvent *told = QUO_STORY_EVENT (figure->story, i);
      QuoTraceCall call;
      QuoFlight flight;

      if (quo_trace_flight (figure->index, told->event, &flight))
        add_arrow (self, &flight, told);
      else if (quo_trace_call (figure->index, told->event, &call) && call.call == told->event)
        add_operation (self, &call, told->is_wrong);
      else if (told->event >= self->first && told->event < self->end)
        add_dot (self, told);
    }
}
