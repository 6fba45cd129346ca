/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The notes that say why, and the bracket of a stale interval. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "diagram/shared/axis/fold-outline.h"
#include "diagram/shared/lanes/text.h"
#include "diagram/shared/style/harm-style.h"
#include "story/moments/sentences.h"

#include <math.h>

/* Px. */
#define POINTER     6.0
#define OVERHANG    20.0 /* of a note beyond its pointer */
#define CLEARANCE   4.0
#define POINTER_MAX 70.0  /* from a lifeline to a note beyond the bent arrows, if possible */
#define GAP_MIN     120.0 /* in which a note stays at its lifeline */
#define WIDTH_MIN   180.0
#define WIDTH_MAX   460.0
#define BRACKET_GAP 16.0 /* from its lifeline */

static const QuoStaleInterval *
find_stale_interval (const QuoSequenceFrame *frame)
{
  const QuoEmphasis *emphasis = quo_sequence_emphasis (frame->self);
  const QuoStaleInterval *stale = emphasis != NULL ? quo_emphasis_stale_interval (emphasis) : NULL;

  return stale != NULL && frame->track.has_labels && quo_track_sees (&frame->track, stale->node)
           ? stale
           : NULL;
}

/* Returns the limits of a note at the lifeline of @event. It stays clear of the clients' bars if
 * there is room between them. */
static QuoRowGap
find_limits (const QuoSequenceFrame *frame, guint32 event)
{
  QuoSequence *self = frame->self;
  guint own = self->column_of[quo_trace_node (self->trace, event)];
  QuoRowGap all = { frame->gutter + CLEARANCE,
                    quo_sequence_width (self, frame->view) - frame->margin - CLEARANCE };
  QuoRowGap clear = all;

  for (guint i = 0; i < self->n; i++)
    {
      double x = frame->origin + i * frame->spacing, away = QUO_SEQUENCE_STRIP + CLEARANCE;

      if (self->participant_at[i] < quo_trace_n_nodes (self->trace) || i == own)
        continue;
      if (i < own)
        clear.left = x + away;
      else
        clear.right = fmin (clear.right, x - away);
    }
  return quo_row_gap_width (clear) >= WIDTH_MIN ? clear : all;
}

static void
add_reason (QuoSequenceFrame *frame, const QuoStoryReason *reason)
{
  QuoSequence *self = frame->self;
  QuoStop stop = { QUO_STOP_REASON,
                   reason->event,
                   TRUE,
                   quo_trace_time (self->trace, reason->event),
                   quo_thing_id (QUO_THING_EVENT, reason->event),
                   .style = QUO_STYLE_TEXT,
                   .text = reason->text };

  if (!quo_track_sees (&frame->track, quo_trace_node (self->trace, reason->event))
      || !quo_fold_shows_step (frame->rows.fold, quo_event_moment (self->trace, reason->event)))
    return;
  if (self->key.is_slanted)
    quo_sequence_add_box (self, stop);
  else
    quo_sequence_add_stop (self, stop);
}

void
quo_sequence_add_reasons (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoStaleInterval *stale = find_stale_interval (frame);

  if (quo_sequence_has_reasons (self, frame->view))
    quo_each (const QuoStoryReason, reason, self->explanation->reasons)
      add_reason (frame, reason);
  if (stale != NULL && stale->last >= self->key.first)
    quo_sequence_add_stop (self, (QuoStop){ QUO_STOP_STALE, stale->first, TRUE,
                                            MAX (quo_trace_time (self->trace, stale->first),
                                                 self->key.content.from),
                                            .below = quo_sequence_line_height (frame) });
}

/* A note points up at its lifeline, or at the cross of a lost message. */
static double
find_target (const QuoSequenceFrame *frame, const QuoStop *stop)
{
  guint32 row = quo_row_list_find (&frame->self->list, stop->event);
  QuoArrow arrow;

  if (!quo_row_has_arrow (&frame->self->items[row]))
    return quo_track_across (&frame->track, quo_trace_node (frame->self->trace, stop->event));
  quo_sequence_level_arrow (frame, row, &arrow);
  return arrow.mark.to.x;
}

/* Returns the gap between the bent arrows for the note @text. It covers them only if it would break
 * a plain word in every gap. */
static QuoRowGap
find_room (const QuoSequenceFrame *frame, const QuoStop *stop, const char *text, double x)
{
  const QuoNotation *notation = &frame->track.notation;
  double least = quo_mark_note_size (notation, "").x
                 + quo_mark_measure_plain_words (notation, QUO_FONT_BODY, text);
  QuoRowGapRequest request = { find_limits (frame, stop->event), x, POINTER_MAX,
                               fmin (quo_mark_note_size (notation, text).x, GAP_MIN) };
  QuoRowGap gap = quo_sequence_find_gap (frame, stop->row, &request);

  request.reach = INFINITY;
  if (quo_row_gap_width (gap) < least)
    gap = quo_sequence_find_gap (frame, stop->row, &request);
  return quo_row_gap_width (gap) >= least ? gap : request.limits;
}

/* Wraps the note of @stop, and gives it its place in its row. @frame is for the layout. */
void
quo_sequence_place_reason (QuoSequenceFrame *frame, QuoStop *stop)
{
  const QuoNotation *notation = &frame->track.notation;
  g_autofree char *bound = quo_figure_bind_values (stop->text);
  double x = find_target (frame, stop), padding = quo_mark_note_size (notation, "").x;
  QuoRowGap gap = find_room (frame, stop, bound, x);
  g_autofree char *text = quo_mark_wrap (notation, QUO_FONT_BODY, bound,
                                         fmin (quo_row_gap_width (gap), WIDTH_MAX) - padding);
  QuoPoint size = quo_mark_note_size (notation, text);

  g_assert (stop->lines == NULL);
  stop->lines = g_strsplit (text, "\n", -1);
  stop->left = fmax (fmin (x - OVERHANG, gap.right - size.x), gap.left);
  stop->below = POINTER + size.y + 1;
}

void
quo_sequence_draw_reason (QuoSequenceFrame *frame, const QuoStop *stop)
{
  g_autofree char *text = g_strjoinv ("\n", stop->lines);
  double left = stop->left - frame->view->viewport.x, y = stop->y - frame->view->viewport.y;

  if (stop->event < frame->track.n_past)
    quo_mark_note (&frame->track.notation,
                   &(QuoNoteMark){ { .id = stop->id },
                                   text,
                                   quo_glyph_point (left, y + POINTER),
                                   quo_glyph_point (find_target (frame, stop), y - 1) });
}

void
quo_sequence_draw_stale_label (QuoSequenceFrame *frame, const QuoStop *stop)
{
  const QuoStaleInterval *stale = find_stale_interval (frame);
  QuoTrack *track = &frame->track;

  /* Its length is unknown until it ends. */
  if (stale == NULL || MIN (stale->last, track->n_known - 1) >= track->n_past)
    return;

  QuoLabel label = { .text = stale->text,
                     .style = quo_story_harm_style (frame->self->explanation->story),
                     .font = track->font,
                     .is_optional = TRUE };
  double x = quo_track_across (track, stale->node) + BRACKET_GAP,
         y = stop->y - frame->view->viewport.y;
  double width = quo_labels_width (frame->self->labels, &label);
  gboolean fits = x + CLEARANCE + width <= frame->view->viewport.width - frame->margin;

  if (frame->self->key.is_slanted)
    quo_track_label (track, QUO_PRIORITY_SHORTENED, label, quo_glyph_point (x, y + stop->below),
                     CLEARANCE);
  else
    quo_sequence_draw_label (frame, &label,
                             quo_glyph_box (fits ? x + CLEARANCE : x - CLEARANCE - width, y, width,
                                            stop->below));
}

void
quo_sequence_draw_stale_interval (QuoSequenceFrame *frame)
{
  const QuoStaleInterval *stale = find_stale_interval (frame);
  QuoTrack *track = &frame->track;

  if (stale == NULL)
    return;

  double from = stale->first >= track->first ? quo_sequence_y (frame, stale->first) : -INFINITY;
  double to = stale->last < track->n_known ? quo_sequence_y (frame, stale->last) : INFINITY;
  double end = fmin (frame->bottom, track->stop);
  QuoIntervalMark mark = { .ink.style = quo_story_harm_style (frame->self->explanation->story),
                           .across = quo_track_across (track, stale->node) + BRACKET_GAP,
                           .from = fmax (from, track->start),
                           .to = fmin (to, end),
                           .is_open_before = track->start > from,
                           .is_open_after = to > end };

  if (mark.to > mark.from && stale->last >= track->first)
    quo_mark_interval (&track->notation, &mark);
}
