/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rows with the author's captions or the phases of the protocol. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "diagram/shared/wrap.h"
#include "scene/words.h"
#include "trace/moment.h"

#include <math.h>

/* Px. */
#define PADDING   3.0
#define APART     2.0 /* between the band and the rows */
#define WIDTH_MIN 160.0

#define LINES_MAX 100

/* The text begins beside the first lifeline, and clear of its operations. */
static double
measure_indent (const QuoSequenceFrame *frame)
{
  return frame->origin + 2.5 * QUO_SEQUENCE_STRIP;
}

/* A phase follows the arrival that causes it, or opens a time range that begins during it. A
 * caption precedes everything at its time, but does not part the start of an operation from its
 * request. */
static void
place (const QuoSequence *self, const QuoLaneHeading *heading, QuoStop *stop)
{
  guint32 step = quo_event_moment (self->trace, heading->event);
  QuoFlight flight;

  if (heading->step < 0 && step < self->key.first)
    {
      stop->at = self->key.content.from;
      stop->event = self->key.first;
      return;
    }
  stop->at = quo_trace_time (self->trace, step);
  stop->event = heading->step >= 0 ? quo_trace_find (self->trace, stop->at - 1) : step;
  if (quo_trace_kind (self->trace, stop->event) != QUO_EVENT_DELIVER)
    return;
  if (heading->step < 0
      || (quo_trace_flight (self->index, stop->event, &flight) && flight.is_request))
    stop->event = MAX (heading->event, stop->event + 1);
}

void
quo_sequence_add_headings (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  double width = self->key.width > 0 ? self->key.width : quo_sequence_width (self, frame->view);
  double room = width - frame->margin - measure_indent (frame) - 2 * PADDING;

  if (!self->key.has_headings)
    return;
  quo_each (const QuoLaneHeading, heading, self->explanation->headings)
    {
      QuoStop stop = { QUO_STOP_HEADING, .text = heading->text };

      place (self, heading, &stop);
      stop.id = heading->step >= 0 ? quo_thing_id (QUO_THING_STEP, (guint) heading->step) : 0;
      stop.lines = quo_wrap_text (self->metrics, frame->track.strong_font, heading->text,
                                  fmax (room, WIDTH_MIN), LINES_MAX, &stop.n_lines);
      stop.above = stop.below
        = stop.n_lines * quo_sequence_line_height (frame) / 2 + PADDING + APART;
      quo_sequence_add_stop (self, stop);
    }
}

static QuoBox
find_band (const QuoSequenceFrame *frame, const QuoStop *stop)
{
  return quo_glyph_box (frame->gutter, stop->y - frame->view->viewport.y - stop->above + APART,
                        frame->view->viewport.width - frame->margin - frame->gutter,
                        2 * (stop->above - APART));
}

/* Draws the backgrounds, which lie behind the lifelines. */
void
quo_sequence_draw_heading_bands (QuoSequenceFrame *frame)
{
  quo_each_pointer (const QuoStop, stop, frame->self->stops)
    if (stop->kind == QUO_STOP_HEADING && quo_sequence_sees_stop (frame, stop))
      quo_glyph_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                           find_band (frame, stop), 0);
}

/* Draws the text, which interrupts the lifelines that it crosses. */
void
quo_sequence_draw_heading (QuoSequenceFrame *frame, const QuoStop *stop)
{
  QuoPen pen = { .style = QUO_STYLE_TEXT, .font = frame->track.strong_font };
  QuoBox band = find_band (frame, stop);
  double baseline = band.y + PADDING + quo_metrics_get_ascent (frame->self->metrics, pen.font, 0);
  double width = 0;

  for (guint i = 0; i < stop->n_lines; i++)
    width = fmax (width, quo_glyph_width (frame->scene, pen.font, stop->lines[i]));

  double left
    = quo_sequence_clear_bends (frame, stop,
                                fmin (measure_indent (frame),
                                      fmax (band.x + band.width - width - PADDING, PADDING)),
                                width);
  guint first = quo_scene_get_n_items (frame->scene);

  quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD, stop->id, stop->text);
  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                           left - PADDING, band.y, width + 2 * PADDING, band.height, 0);
  for (guint i = 0; i < stop->n_lines; i++)
    quo_wrap_line (frame->scene, &pen, stop->lines[i],
                   quo_glyph_point (left, baseline + i * quo_sequence_line_height (frame)), width);
  quo_scene_end_group (frame->scene);
  quo_scene_set_landmark (frame->scene, first, QUO_LANDMARK_HEADING);
}

/* Returns the last heading above @top, which is in content px, if a slide keeps it in sight. */
static const QuoStop *
find_kept (QuoSequence *self, const QuoView *view, double top)
{
  const QuoStop *kept = NULL;

  quo_each_pointer (const QuoStop, stop, view->content.is_revealed ? self->stops : NULL)
    if (stop->kind == QUO_STOP_HEADING && stop->y < top)
      kept = stop;
  return kept;
}

static double
kept_height (QuoSequence *self)
{
  return ceil (quo_labels_height (self->labels, QUO_FONT_SMALL_STRONG) + 2 * PADDING);
}

/* Returns the height of the band below the names, if the rows begin at the content y @top. */
double
quo_sequence_kept_heading_height (QuoSequence *self, const QuoView *view, double top)
{
  return find_kept (self, view, top) != NULL ? kept_height (self) : 0;
}

/* Returns the height of the names and of a kept heading in @view. */
double
quo_sequence_fixed_height (QuoSequence *self, const QuoView *view)
{
  double top = view->viewport.y + self->head + kept_height (self);

  return self->head
         + (view->viewport.has_part_before ? quo_sequence_kept_heading_height (self, view, top)
                                           : 0);
}

/* Repeats the last heading that has scrolled out of sight, between the names and the rows. */
void
quo_sequence_draw_kept_heading (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  QuoBox band
    = quo_glyph_box (0, self->head, frame->view->viewport.width, frame->head - self->head);
  const QuoStop *kept = find_kept (self, frame->view, frame->view->viewport.y + frame->head);

  if (kept == NULL || band.height <= 0)
    return;

  g_autofree char *text = quo_metrics_fit (self->metrics, QUO_FONT_SMALL_STRONG, 0, kept->text,
                                           band.width - measure_indent (frame));
  guint first = quo_scene_get_n_items (frame->scene);

  quo_glyph_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                       band, 0);
  quo_glyph_text (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG),
                  measure_indent (frame), band.y + band.height / 2, text);
  quo_scene_set_landmark (frame->scene, first, QUO_LANDMARK_HEADING);
}
