/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The counts of routine messages in the time gutter. A click expands or collapses one. */

#include "diagram/sequence/sequence-private.h"

#include "base/gettext.h"
#include "diagram/shared/fold-outline.h"
#include "scene/capture.h"

#include <math.h>

/* Px. */
#define HEIGHT  20.0 /* with the largest font */
#define CHEVRON 14.0 /* the room before the text */
#define PADDING 5.0
#define INSET   3.0

static double
measure_height (const QuoSequenceFrame *frame)
{
  return fmin (round (1.5 * frame->track.notation.size), HEIGHT);
}

static gboolean
has_count (const QuoSequenceFrame *frame, guint32 row)
{
  QuoFold *fold = frame->rows.fold;

  return frame->has_labels && row < quo_rows_count (&frame->rows)
         && quo_rows_is_quiet (&frame->rows, row)
         && quo_fold_quiet (fold, quo_fold_row (fold, row))->first < frame->n_past;
}

/* Whether a count is within @reach of @y, view px. */
gboolean
quo_sequence_is_at_count (const QuoSequenceFrame *frame, double y, double reach)
{
  double at = y + frame->view->y, half = reach + measure_height (frame) / 2;

  if (frame->rows.fold == NULL)
    return FALSE;
  for (guint32 row = quo_rows_row_at (&frame->rows, at - half);
       row < quo_rows_count (&frame->rows) && quo_rows_row_y (&frame->rows, row) < at + half; row++)
    if (has_count (frame, row))
      return TRUE;
  return FALSE;
}

static char *
format_count (const QuoSequenceFrame *frame, guint n, double room)
{
  /* Translators: a number of messages that are not drawn. There is room for about 8 characters. */
  g_autofree char *text = g_strdup_printf (ngettext ("%u more", "%u more", n), n);

  if (quo_glyph_width (frame->scene, frame->track.font, text) <= room)
    return g_steal_pointer (&text);
  return g_strdup_printf ("+%u", n);
}

static void
draw_count (QuoSequenceFrame *frame, const QuoFoldRow *row, QuoBox box)
{
  QuoFold *fold = frame->rows.fold;
  gboolean is_button = !frame->view->is_picture;
  guint64 id = quo_thing_id (QUO_THING_QUIET, row->event);
  QuoStyle style = frame->view->hovered == id ? QUO_STYLE_TEXT : QUO_STYLE_TEXT_MUTED;
  float x = box.x + 9, y = box.y + box.height / 2;
  QuoPoint right[] = { { x - 2, y - 4 }, { x + 2, y }, { x - 2, y + 4 } };
  QuoPoint down[] = { { x - 4, y - 2 }, { x, y + 2 }, { x + 4, y - 2 } };
  g_autofree char *title = quo_fold_quiet_text (fold, row, frame->n_past);
  g_autofree char *text = format_count (frame, quo_fold_quiet_size (fold, row, frame->n_past),
                                        box.width - PADDING - (is_button ? CHEVRON : INSET));

  quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD, id, title);
  quo_glyph_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                       box, box.height / 2);
  if (is_button)
    {
      quo_scene_add_polyline (frame->scene, QUO_PEN (.style = style, .width = 1.5F),
                              quo_fold_quiet (fold, row)->is_open ? down : right, 3);
      quo_scene_mark_controls (frame->scene, quo_scene_get_n_items (frame->scene) - 1);
    }
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = style, .font = frame->track.font, .align = QUO_ALIGN_END),
                  box.x + box.width - PADDING, y, text);
  quo_scene_end_group (frame->scene);
}

/* Returns how far the messages that leave at the end of a picture reach, content px; 0 if there are
 * none. They need a slope, and have more room if no row is above theirs. */
static double
departures_end (const QuoRows *rows, const QuoView *view)
{
  QuoTime time = view->time;
  guint32 first = quo_trace_find (rows->trace, time - 1), end = quo_trace_find (rows->trace, time);

  for (guint32 i = end; i-- > first;)
    if (quo_trace_kind (rows->trace, i) == QUO_EVENT_SEND && quo_rows_shows (rows, i)
        && quo_trace_peer (rows->trace, i) >= end)
      return quo_rows_event_y (rows, i)
             + MIN (rows->row_height * (quo_rows_next_shown (rows, 0) >= first ? 8 : 2),
                    view->height / 3);
  return 0;
}

/* Returns the y of the line of the current time, content px. While the future is hidden, the line
 * is below every count that has begun. */
double
quo_sequence_cursor_y (const QuoRows *rows, const QuoView *view)
{
  double y = quo_rows_cursor_y (rows, view->time);

  if (quo_view_ends_at_time (view) && !rows->is_to_scale && !rows->is_sketch)
    y = MAX (y, departures_end (rows, view));
  if (rows->fold == NULL || !view->hides_future)
    return y;

  guint32 n_past = quo_trace_find (rows->trace, view->time);
  guint last = quo_fold_row_of (rows->fold, n_past > 0 ? n_past - 1 : 0);

  if (last >= quo_fold_n_rows (rows->fold))
    return y;

  const QuoFoldRow *row = quo_fold_row (rows->fold, last);

  if (row->kind != QUO_FOLD_QUIET || quo_fold_quiet (rows->fold, row)->first >= n_past)
    return y;
  return MAX (y, quo_rows_row_y (rows, last) + HEIGHT);
}

void
quo_sequence_draw_counts (QuoSequenceFrame *frame)
{
  const QuoView *view = frame->view;
  double height = measure_height (frame);

  if (frame->rows.fold == NULL || frame->gutter <= QUO_SEQUENCE_RIGHT_ROOM)
    return;
  for (guint32 row = quo_rows_row_at (&frame->rows, view->y + frame->head);
       row < quo_rows_count (&frame->rows); row++)
    {
      double middle = quo_rows_row_y (&frame->rows, row) - view->y, top = middle - height / 2;

      if (middle >= view->height)
        break;
      if (view->is_picture)
        top = fmax (fmin (top, view->height - height), frame->head);
      if (has_count (frame, row))
        draw_count (frame, quo_fold_row (frame->rows.fold, row),
                    quo_glyph_box (INSET, top, frame->gutter - 2 * INSET, height));
    }
}
