/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the events of a story into the arrows, bars and dots of a row, with their labels. */

#include "diagram/views/figure/layout.h"
#include "trace/notes.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "diagram/shared/lanes/choice.h"
#include "diagram/shared/lanes/wording.h"
#include "story/moments/sentences.h"

#include <string.h>

#define SHORT_BAR_MAX 100.0
#define NOTE_WRAP     130.0

/* A wait is notable if it lasts as long as this many typical messages. */
#define LONG_WAIT_FLIGHTS 20

/* Adds the numbers by which the nodes know the attempts at @call, as in " (T1, retried as T101)".
 * A single attempt needs none where the headings name the transactions. */
static void
number_transactions (const QuoFigureContent *figure, const QuoTraceCall *call, GString *text)
{
  gsize length = text->len;
  guint n_attempts = 0;
  QuoFlight request;
  QuoNote note;

  for (guint32 i = call->call; figure->begun->len > 1 && i < MIN (call->end, figure->story->end);
       i++)
    if (quo_trace_note (figure->trace, i, &note) == QUO_MEANS_BEGUN
        && quo_trace_flight (figure->index, quo_trace_trigger (figure->trace, i), &request)
        && request.operation == call->call)
      /* Translators: it stands between two transactions, as in “T1, retried as T2”. */
      g_string_append_printf (text, "%sT%" G_GINT64_FORMAT,
                              n_attempts++ > 0 ? _ (", retried as ") : " (", note.number);
  if (n_attempts == 1 && figure->captions->len > 0 && !figure->story->is_narrated)
    g_string_truncate (text, length);
  else if (n_attempts > 0)
    g_string_append_c (text, ')');
}

static const QuoProblem *
find_problem (const QuoFigureContent *figure, guint32 event, gboolean is_wrong)
{
  return is_wrong ? quo_problems_answer (figure->story->problems, event) : NULL;
}

static QuoBandMark
make_bar (const QuoFigureRow *self, const QuoTraceCall *call, gboolean is_wrong)
{
  const QuoFigureContent *figure = self->figure;
  QuoBandMark mark = quo_choose_call (figure->writers, call, self->end,
                                      find_problem (figure, call->call, is_wrong));

  mark.ink.id = quo_figure_id (figure, call->call);
  mark.ink.is_strong = quo_figure_is_strong (figure, call->call);
  return mark;
}

/* An excerpt is not to scale, so its slowest success states its duration if that is long. */
static void
state_wait (const QuoFigureContent *figure, const QuoTraceCall *call, GString *text)
{
  QuoTime wait = call->ended - call->began;
  QuoTraceCall other;

  if (figure->story->is_short || figure->story->faults->len == 0 || call->status != QUO_STATUS_OK
      || wait < LONG_WAIT_FLIGHTS * quo_trace_index_typical_flight (figure->index))
    return;
  quo_each (const QuoStoryEvent, told, figure->story->events)
    if (quo_trace_call (figure->index, told->event, &other) && other.status == QUO_STATUS_OK
        && other.ended - other.began > wait)
      return;

  g_autofree char *time = quo_time_format_short (wait, 3);

  /* Translators: this follows an operation, as in “read x → 1 (waited 1.02 s)”. */
  g_string_append_printf (text, _ (" (waited %s)"), time);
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
  if (call->end < self->end && !is_wrong && !figure->story->is_narrated)
    state_wait (figure, call, text);

  QuoFont font = quo_mark_font (band.mark.ink);
  const char *line = quo_figure_wrap (self, font, text->str, G_MAXINT);

  /* A bar that spans many moments is long anyway. */
  band.mark.text = quo_figure_wrap (self, font, text->str,
                                    MAX (self->form.wrap, 24.0 * (band.end - band.start)));
  if (band.start == band.end || band.start < lane->moment
      || (self->form.has_short_bars && !is_wrong && band.end - band.start < 4
          && quo_mark_band_length (&figure->notation, &band.mark) > SHORT_BAR_MAX))
    {
      quo_figure_add_label (self, (QuoFigureLabel){ QUO_ANCHOR_LANE, band.lane, band.start,
                                                    band.end, band.mark.text, .ink = band.mark.ink,
                                                    .line = line, .font = font });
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

/* Whether a note is about the step that receives @flight, or that replies with it. */
static gboolean
is_noted (const QuoFigureContent *figure, const QuoFlight *flight)
{
  guint32 sender = flight->is_reply ? quo_event_origin (figure->trace, flight->send) : QUO_NO_EVENT;

  quo_each (const QuoStoryReason, reason, figure->reasons)
    if (reason->event == flight->end || reason->event == sender)
      return TRUE;
  return FALSE;
}

static void
add_arrow (QuoFigureRow *self, const QuoFlight *flight, const QuoStoryEvent *told)
{
  const QuoFigureContent *figure = self->figure;
  QuoFigureArrow arrow = {
    .flight = *flight,
    .from = quo_figure_lane (figure, flight->from),
    .to = quo_figure_lane (figure, flight->to),
    .start = quo_figure_moment (self, flight->send),
    .end = quo_figure_moment (self, flight->end),
    .label = QUO_FIGURE_NONE,
    .is_lost = flight->end < self->end && flight->fate == QUO_FLIGHT_LOST,
    .is_open = flight->end >= self->end,
  };

  if (flight->send >= self->end || flight->end < self->first
      || MAX (arrow.from, arrow.to) == QUO_FIGURE_NONE)
    return;
  arrow.mark = quo_choose_message (figure->writers, flight, self->end,
                                   find_problem (figure, told->event, told->is_wrong));
  arrow.mark.tip = arrow.mark.tip == QUO_TIP_FLIGHT ? QUO_TIP_HEAD : arrow.mark.tip;
  arrow.mark.ink.id = quo_figure_id (figure, told->event);
  arrow.mark.ink.is_strong = quo_figure_is_strong (figure, told->event);
  arrow.is_context
    = told->level < QUO_LEVEL_SUBJECT && !arrow.mark.ink.is_strong && !is_noted (figure, flight);
  arrow.mark.ink.opacity = arrow.is_context ? QUO_MARK_CONTEXT : 1;
  if (!arrow.is_context)
    quo_figure_label_arrow (self, &arrow);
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

/* Whether a note says why the step of @told happens. It then replaces the label of a timer, that
 * of a change which a chip shows, and a @text that it rewords or contains. */
static gboolean
is_explained (const QuoFigureContent *figure, const QuoStoryEvent *told, const char *text)
{
  QuoEventKind kind = quo_trace_kind (figure->trace, told->event);
  guint32 step = quo_event_origin (figure->trace, told->event);
  const QuoStoryReason *why = NULL;

  quo_each (const QuoStoryReason, reason, figure->reasons)
    if (quo_event_origin (figure->trace, reason->event) == step)
      why = reason;
  if (why == NULL || (figure->hidden & QUO_FIGURE_NARRATION) != 0)
    return FALSE;
  quo_each (const QuoValueChange, change, figure->changes)
    if (kind == QUO_EVENT_NOTE && quo_event_origin (figure->trace, change->event) == step)
      return TRUE;
  return kind == QUO_EVENT_TIMEOUT || why->note == told->event
         || (kind == QUO_EVENT_NOTE && strstr (why->text, text) != NULL);
}

/* The notes of one step share a label, and so do its violations. Returns FALSE if @label is the first. */
static gboolean
join_dot (QuoFigureRow *self, const QuoFigureLabel *label)
{
  for (guint i = 0; i < self->labels->len; i++)
    {
      const QuoFigureLabel *first = QUO_FIGURE_LABEL (self, i);

      if (!first->has_dot || first->n_values > 0 || first->lane != label->lane
          || first->moment != label->moment
          || (first->ink.style == QUO_STYLE_BAD) != (label->ink.style == QUO_STYLE_BAD))
        continue;

      QuoFigureLabel both = *first;

      both.head = quo_figure_keep (self, g_strconcat (first->head, ",\n", label->head, NULL));
      both.line = quo_figure_keep (self, g_strconcat (first->line, ",\n", label->line, NULL));
      both.ink.style = MAX (first->ink.style, label->ink.style);
      both.font = label->font == QUO_FONT_STRONG ? label->font : first->font;
      quo_figure_add_label (self, both);
      g_array_remove_index_fast (self->labels, i);
      return TRUE;
    }
  return FALSE;
}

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
    .font = told->is_wrong || quo_figure_is_strong (figure, told->event) ? QUO_FONT_STRONG
                                                                         : QUO_FONT_BODY,
    .has_dot = TRUE,
  };

  /* Lanes and brackets name the other faults. */
  if (label.lane == QUO_FIGURE_NONE || (fault != NULL && fault->kind != QUO_FAULT_DISK_LOSS))
    return;

  g_autofree char *text = quo_figure_describe (figure, told->event);
  gboolean is_on_arrow
    = kind == QUO_EVENT_NOTE && label.font == QUO_FONT_BODY
      && quo_story_lookup (figure->story, quo_note_find_carrier (figure->trace, told->event))
           != NULL;

  if (is_on_arrow || is_explained (figure, told, text))
    return;
  label.line = quo_figure_wrap (self, label.font, text, G_MAXINT);
  label.head = quo_figure_wrap (self, label.font, text, NOTE_WRAP);
  if ((kind != QUO_EVENT_NOTE && kind != QUO_EVENT_VIOLATION) || !join_dot (self, &label))
    quo_figure_add_label (self, label);
}

/* Labels the two events that the subtitle calls concurrent. */
static void
add_concurrent_pair (QuoFigureRow *self)
{
  const QuoFigureContent *figure = self->figure;

  for (guint32 step = self->first; step < self->end; step++)
    {
      if (!quo_emphasis_is_concurrent (figure->emphasis, step))
        continue;

      const char *text = quo_figure_wrap (self, QUO_FONT_STRONG, _ ("concurrent"), G_MAXINT);
      QuoFigureLabel label = {
        .lane = quo_figure_lane (figure, quo_trace_node (figure->trace, step)),
        .moment = quo_figure_moment (self, step),
        .head = text,
        .line = text,
        .ink = { .style = QUO_STYLE_TEXT_STRONG, .id = quo_figure_id (figure, step) },
        .font = QUO_FONT_STRONG,
        .has_dot = TRUE,
      };

      if (label.lane != QUO_FIGURE_NONE && !join_dot (self, &label))
        quo_figure_add_label (self, label);
    }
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
  add_concurrent_pair (self);
}
