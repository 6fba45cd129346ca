/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The times above the lanes. A trace without timestamps has step numbers instead. */

#include "diagram/space-time/space-time-private.h"

#include "base/each.h"
#include "diagram/shared/moment.h"
#include "sim/trace-annotations.h"

#include <math.h>
#include <string.h>

#define TICK_ROOM  86.0
#define TICK_LEAST 52.0 /* px between the times of two moments */
#define DIGITS_MAX 9

/* The shorter an excerpt is for its time, the more digits its times need. */
static int
find_digits (const QuoSpaceFrame *frame)
{
  QuoTime last = quo_trace_time (frame->self->trace, MAX (frame->to, 1) - 1);
  QuoTime first = quo_trace_time (frame->self->trace, MIN (frame->from, MAX (frame->to, 1) - 1));
  int digits = 3;

  for (QuoTime span = MAX (last - first, 1); span < last / 10 && digits < DIGITS_MAX; span *= 10)
    digits++;
  return digits;
}

static void
draw_tick (QuoSpaceFrame *frame, double x, QuoTime time, QuoTime step)
{
  const QuoView *view = frame->view;
  char text[QUO_AXIS_TEXT];

  if (step == 0 || quo_moment_is_step (frame->self->run))
    {
      g_autofree char *moment = quo_moment_text (frame->self->run, time, find_digits (frame));

      g_strlcpy (text, moment, sizeof text);
    }
  else
    quo_axis_format (time, step, quo_trace_end (frame->self->trace), text);
  double half = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text) / 2;
  if (x > frame->now + 0.5)
    return;
  if (x > frame->lanes->gutter && x < view->width && !frame->has_colors && frame->excerpt == NULL)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), x, frame->head, x,
                        view->height - frame->foot);
  /* The same time is not written twice. */
  if (x - half <= (frame->excerpt != NULL ? 0 : frame->lanes->gutter + 2)
      || x + half >= view->width - 2
      || x - half < frame->tick_end + (frame->excerpt != NULL ? 24 : 4)
      || strcmp (text, frame->tick) == 0)
    return;
  frame->tick_end = x + half;
  g_strlcpy (frame->tick, text, sizeof frame->tick);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                               .align = QUO_ALIGN_MIDDLE),
                      x, 18, text);
  if (frame->excerpt != NULL)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_AXIS), x, frame->head - 5, x,
                        frame->head);
}

/* Writes the times of as many moments as fit. The first pass finds the precision. */
static void
draw_row_ticks (QuoSpaceFrame *frame)
{
  const QuoRows *rows = &frame->rows;
  guint32 n = quo_rows_count (rows), first = quo_rows_row_at (rows, frame->view->x);
  QuoTime least = quo_rows_resolution (rows);
  QuoTime step = QUO_SECOND;
  double end = frame->view->x + frame->view->width, last = -G_MAXDOUBLE;

  for (guint pass = 0; pass < 2; pass++)
    for (guint32 row = first; row < n; row++)
      {
        double x = quo_rows_row_y (rows, row);

        if (row == first)
          last = -G_MAXDOUBLE;
        if (x > end)
          break;
        if (x - last < TICK_LEAST || quo_rows_is_quiet (rows, row))
          continue;
        last = x;
        if (pass == 0)
          step = quo_axis_refine (quo_rows_row_time (rows, row), step, least);
        else
          draw_tick (frame, x - frame->view->x, quo_rows_row_time (rows, row), step);
      }
}

void
quo_space_draw_axis (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;

  if (frame->head == 0)
    return;
  if (!view->is_picture)
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH), 0, 0,
                             view->width, frame->head, 0);
  quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD),
                      view->is_picture ? frame->lanes->gutter : 0, frame->head, view->width,
                      frame->head);
  if (frame->excerpt != NULL)
    {
      quo_each (const QuoSpaceColumn, column, frame->excerpt->columns)
        if (!quo_space_is_faint (frame, column->event))
          draw_tick (frame, column->x, quo_trace_time (frame->self->trace, column->event), 0);
      return;
    }
  if (!frame->rows.is_to_scale)
    {
      draw_row_ticks (frame);
      return;
    }
  QuoTime step = MAX (quo_axis_step (frame->rows.ns_per_px, TICK_ROOM),
                      quo_trace_step_length (frame->self->trace));
  QuoTime from = quo_rows_time_at (&frame->rows, view->x);
  QuoTime end = quo_rows_time_at (&frame->rows, view->x + view->width + 20);
  for (QuoTime time = quo_axis_first (MAX (from, 0), step); time <= end; time += step)
    draw_tick (frame, quo_rows_time_y (&frame->rows, time) - view->x, time, step);
}
