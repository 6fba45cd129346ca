/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The times at the left of a sequence diagram. */

#include "diagram/sequence/sequence-private.h"

#include <math.h>
#include <string.h>

/* The least distance of two times, px: to scale, folded, and after a break. */
#define TICK_ROOM   72.0
#define MOMENT_ROOM 34.0
#define BREAK_ROOM  15.0

/* Moments that are further apart have a pause between them, in heights of a row. */
#define PAUSE_ROWS 1.25

/**
 * quo_sequence_draw_tick:
 * @step: how fine the times on this axis are
 *
 * Draws a time beside a faint line across.
 */
static void
draw_tick (QuoSequenceFrame *frame,
           double            y,
           QuoTime           time,
           QuoTime           step)
{
  char text[QUO_AXIS_TEXT];

  /* The time shown has its own label. */
  if (frame->view->hides_future && (y > frame->now - 9 || time > frame->view->time))
    return;
  frame->tick_step = step;
  quo_axis_format (time, step, quo_trace_end (frame->self->trace), text);
  if (quo_moment_is_step (frame->self->run))
    {
      const QuoEvidenceInfo *info = quo_run_evidence (frame->self->run);
      g_autofree char *name = quo_moment_text (frame->self->run, time, 0);

      /* The steps of a TLA+ behaviour have their state numbers in their labels. */
      if (time % info->step != 0 || info->options.format == QUO_EVIDENCE_TLC)
        return;
      g_strlcpy (text, name, sizeof text);
    }
  quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID),
                      0, y, frame->view->width - frame->margin, y);
  /* A picture cannot be scrolled to a time that the heads would cut. */
  if (frame->view->is_whole && (y - 14 < frame->head || y > frame->view->height))
    return;
  /* The same time is not written twice. */
  if (strcmp (text, frame->tick) == 0)
    return;
  g_strlcpy (frame->tick, text, sizeof frame->tick);
  /* The label of the time shown takes this place. It stays blocked, so that no label moves. */
  if (frame->view->is_whole || y <= frame->now - 11 || y >= frame->now + 26)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        8, y - 4, text);
  double right = 8 + quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text);
  QuoBox box = { 0, (float) y - 16, (float) MAX (right, frame->gutter - 8), 18 };
  quo_labeler_block (frame->self->labeler, &box);
}

/* Returns the coarsest step for the time of an event: a millisecond, up to six digits. It is
 * finer if rounding would move the event past the time at which a picture ends. */
static QuoTime
coarsest_step (const QuoView *view,
               QuoTime        time)
{
  QuoTime step = QUO_MILLISECOND;

  while (time / step >= 1000000)
    step *= 10;
  while (quo_view_ends_at_time (view) && time <= view->time && step > view->time / 100 &&
         (time + step / 2) / step * step > view->time)
    step /= 10;
  return step;
}

static QuoTime
draw_times (QuoSequenceFrame *frame,
            QuoTime           step,
            QuoTime           least,
            gboolean          is_drawn)
{
  QuoFold *fold = frame->rows.fold;
  guint32 first = quo_rows_row_at (&frame->rows, frame->view->y);
  double last = -G_MAXDOUBLE;
  gboolean is_first = TRUE;

  for (guint i = MAX (first, 1) - 1; i < quo_fold_n_rows (fold); i++)
    {
      const QuoFoldRow *row = quo_fold_row (fold, i);
      double y = quo_rows_row_y (&frame->rows, i) - frame->view->y;
      if (y > frame->view->height)
        break;
      if (row->kind != QUO_FOLD_MOMENT)
        {
          is_first = TRUE;
          continue;
        }
      is_first |= i > 0 && row->y - quo_fold_row (fold, i - 1)->y > PAUSE_ROWS;
      if (y < frame->head || y - last < (is_first ? BREAK_ROOM : MOMENT_ROOM))
        continue;
      last = y;
      is_first = FALSE;
      QuoTime time = quo_trace_time (frame->self->trace, row->event);
      if (is_drawn)
        draw_tick (frame, y, time, step);
      else
        step = quo_axis_refine (time, step, MIN (least, coarsest_step (frame->view, time)));
    }
  return step;
}

/* Draws exact times beside the moments. The first moment after a break always has one. */
static void
draw_moments (QuoSequenceFrame *frame)
{
  QuoTime least = quo_rows_resolution (&frame->rows);
  QuoTime step = QUO_SECOND;

  /* The first pass finds the precision, and the second draws. */
  for (guint pass = 0; pass < 2; pass++)
    step = draw_times (frame, step, least, pass == 1);
}

/* Even rows: a label each so many rows, whatever the time between them. */
static void
draw_row_ticks (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  guint32 every = (guint32) MAX (ceil (TICK_ROOM / 1.5 / frame->rows.row_height), 1);
  /* Fine enough that two labels hardly ever say the same. */
  double apart = (double) quo_trace_end (self->trace) * every
                 / MAX (quo_trace_index_n_rows (self->index), 1);
  QuoTime step = quo_axis_step (MIN (quo_trace_index_typical_flight (self->index) / 4.0,
                                     apart / 20), 1);
  /* Nobody reads more than six digits. */
  step = MAX (step, quo_axis_step (quo_trace_end (self->trace) / 1e6, 1));
  guint32 row = quo_rows_row_at (&frame->rows, frame->view->y);

  for (row -= row % every; row < quo_trace_index_n_rows (self->index); row += every)
    {
      double y = quo_rows_row_y (&frame->rows, row) - frame->view->y;
      if (y > frame->view->height)
        break;
      QuoTime time = quo_trace_time (self->trace,
                                     quo_trace_index_row_event (self->index, row));
      draw_tick (frame, y, time, MIN (step, coarsest_step (frame->view, time)));
    }
}

void
quo_sequence_draw_ticks (QuoSequenceFrame *frame)
{
  if (frame->rows.fold != NULL)
    {
      draw_moments (frame);
      return;
    }
  if (!frame->rows.is_to_scale)
    {
      draw_row_ticks (frame);
      return;
    }
  QuoTime step = quo_axis_step (frame->rows.ns_per_px, TICK_ROOM);
  QuoTime from = quo_rows_time_at (&frame->rows, frame->view->y);
  QuoTime end = quo_rows_time_at (&frame->rows, frame->view->y + frame->view->height + 20);
  for (QuoTime time = quo_axis_first (MAX (from, 0), step); time <= end; time += step)
    draw_tick (frame, quo_rows_time_y (&frame->rows, time) - frame->view->y,
               time, step);
}
