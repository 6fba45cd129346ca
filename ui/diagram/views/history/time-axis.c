/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The time axis above the lanes. */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"
#include "history/classroom/classroom.h"

#define TICK_ROOM           86.0
#define KNOT_ROOM           70.0
#define LEAP_FACTOR         4.0
#define IDLE_OPERATIONS_MAX 500
#define NOTE_LINE           14.0
#define NOTE_LINES_MAX      6

/* Finds the longest pause between operations. If it dominates, the axis shortens it. */
void
quo_history_find_idle (QuoHistoryAxis *axis,
                       const QuoOperations *o,
                       const guint32 *operations, /* NULL: all */
                       guint32 n)
{
  QuoTime busy = axis->from, longest = 0;

  axis->idle_cut = 0;
  for (guint32 nth = 0; nth < n && n <= IDLE_OPERATIONS_MAX; nth++)
    {
      guint32 i = operations != NULL ? operations[nth] : nth;

      if (o->called_at[i] - busy > longest)
        {
          longest = o->called_at[i] - busy;
          axis->idle_from = busy;
          axis->idle_to = o->called_at[i];
        }
      busy = MAX (busy, o->end[i] != QUO_RANK_NEVER ? o->returned_at[i] : o->called_at[i]);
    }
  /* If the operations take no time, the pause is all that separates them. */
  if (longest > (axis->to - axis->from) / 2 && longest < axis->to - axis->from)
    axis->idle_cut = longest - (axis->to - axis->from - longest) / 4;
}

/* Tells how long the shortened idle time is. Returns the box of that text, or an empty one. */
static QuoBox
draw_idle (QuoHistoryFrame *frame)
{
  if (frame->axis.idle_cut == 0)
    return (QuoBox){ 0 };

  g_autofree char *idle = quo_time_format_short (frame->axis.idle_to - frame->axis.idle_from, 2);
  g_autofree char *label = g_strdup_printf (_ ("… %s …"), idle);
  double from = MAX (quo_history_x (frame, frame->axis.idle_from), 0);
  double to = MIN (quo_history_x (frame, frame->axis.idle_to), frame->view->viewport.width);
  double half = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, label) / 2 + 1;

  if (to <= from)
    return (QuoBox){ 0 };

  const QuoPen *pen
    = QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL, .align = QUO_ALIGN_MIDDLE);
  guint text
    = quo_scene_add_text (frame->scene, pen,
                          MIN (MAX ((from + to) / 2, half), frame->view->viewport.width - half),
                          frame->axis_y + 18 - frame->view->viewport.y, label);

  return quo_scene_get_bounds (frame->scene, text);
}

static void
draw_scale (QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;
  QuoScene *scene = frame->scene;
  double top = frame->axis_y - frame->view->viewport.y,
         bottom = frame->lanes_end - frame->view->viewport.y;
  QuoTime step = quo_axis_step (1 / frame->scale, TICK_ROOM);
  QuoBox idle = draw_idle (frame);

  QuoTime scrolled
    = (QuoTime) (MAX (frame->view->viewport.x - QUO_HISTORY_MARGIN, 0) / frame->scale);
  for (QuoTime time = quo_axis_first (frame->axis.from + scrolled, step); time <= frame->axis.to;
       time += step)
    {
      double x = quo_history_x (frame, time);
      /* The idle time may hold billions of ticks. */
      if (frame->axis.idle_cut > 0 && time > frame->axis.idle_from && time < frame->axis.idle_to)
        {
          time = quo_axis_first (frame->axis.idle_to, step) - step;
          continue;
        }
      if (x < frame->gutter)
        continue;
      if (x > frame->view->viewport.width)
        break;
      g_autofree char *text = quo_mark_time (self->run, time, step);
      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_GRID), x, top + QUO_HISTORY_AXIS, x,
                          bottom);
      double half = quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, text) / 2 + 3;
      if (x + half < frame->view->viewport.width
          && (x + half < idle.x || x - half > idle.x + idle.width))
        quo_scene_add_text (scene,
                            QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                     .align = QUO_ALIGN_MIDDLE),
                            x, top + 18, text);
    }
}

/* Returns the power of ten that tells the times of @ticks apart. */
static QuoTime
find_precision (const GPtrArray *ticks)
{
  QuoTime step = QUO_SECOND;

  for (guint i = 1; i < ticks->len; i++)
    {
      const QuoExcerptKnot *one = ticks->pdata[i - 1], *other = ticks->pdata[i];

      while (step > other->time - one->time)
        step /= 10;
    }
  return step;
}

/* Whether time passes much faster between two neighbouring knots than on the whole axis. */
static gboolean
is_leap (const QuoExcerpt *excerpt, const QuoExcerptKnot *before, const QuoExcerptKnot *knot)
{
  const QuoExcerptKnot *first = (gconstpointer) excerpt->knots->data;
  const QuoExcerptKnot *last = first + excerpt->knots->len - 1;

  return (double) (knot->time - before->time) * (last->x - first->x)
         > LEAP_FACTOR * (double) (last->time - first->time) * (knot->x - before->x);
}

static void
draw_break (QuoHistoryFrame *frame, double at)
{
  double x = frame->gutter + QUO_HISTORY_MARGIN + at - frame->view->viewport.x;
  double y = frame->axis_y - frame->view->viewport.y + QUO_HISTORY_AXIS - 1;

  if (x > frame->gutter && x < frame->view->viewport.width)
    quo_mark_break (&(QuoNotation){ frame->scene, .is_sideways = TRUE }, y, x);
}

/* An excerpt need not be to scale, so its ticks stand where operations begin and end. A tick just
 * before a leap would seem to give the time after it, so it gives way. */
static void
draw_knots (QuoHistoryFrame *frame)
{
  g_autoptr (GPtrArray) ticks = g_ptr_array_new ();
  const QuoExcerptKnot *last = NULL, *before = NULL;
  double top = frame->axis_y - frame->view->viewport.y, covered = 0;

  quo_each (QuoExcerptKnot, knot, frame->excerpt->knots)
    {
      if (knot->is_open)
        continue;

      gboolean leaps = before != NULL && is_leap (frame->excerpt, before, knot);
      gboolean is_near = last != NULL && knot->x - last->x < KNOT_ROOM;

      if (leaps)
        draw_break (frame, (before->x + knot->x) / 2);
      if (leaps && is_near)
        g_ptr_array_remove_index (ticks, ticks->len - 1);
      if (last == NULL || leaps || (!is_near && knot->time > last->time))
        {
          g_ptr_array_add (ticks, knot);
          last = knot;
        }
      before = knot;
    }

  QuoTime step = find_precision (ticks);

  for (guint i = 0; i < ticks->len; i++)
    {
      const QuoExcerptKnot *knot = ticks->pdata[i];
      g_autofree char *text = quo_mark_time (frame->self->run, knot->time, step);
      double x = frame->gutter + QUO_HISTORY_MARGIN + knot->x - frame->view->viewport.x;
      double width = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text);
      double left = MIN (x - width / 2, frame->view->viewport.width - width - 2);

      if (x < frame->gutter || x > frame->view->viewport.width || left < covered)
        continue;
      covered = left + width + 8;
      quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), x,
                          top + QUO_HISTORY_AXIS - 4, x,
                          frame->lanes_end - frame->view->viewport.y);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), left,
                          top + 18, text);
    }
}

/* A text in place of the times, wrapped to its column. */
typedef struct
{
  GStrv lines;
  guint n_lines;
  double x;
  double end; /* of its widest line */
} AxisNote;

static void
axis_note_clear (AxisNote *self)
{
  g_clear_pointer (&self->lines, g_strfreev);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (AxisNote, axis_note_clear)

static AxisNote
wrap_note (const QuoHistoryFrame *frame, const char *text, double x, double room)
{
  QuoMetrics *metrics = frame->self->metrics;
  AxisNote note = { .x = x, .end = x };

  note.lines
    = quo_wrap_text (metrics, QUO_FONT_SMALL, text, MAX (room, 0), NOTE_LINES_MAX, &note.n_lines);
  for (guint i = 0; i < note.n_lines; i++)
    note.end
      = MAX (note.end, x + quo_metrics_get_width (metrics, QUO_FONT_SMALL, 0, note.lines[i]));
  return note;
}

/* A worksheet has no card, and cannot be solved without the initial values. */
static AxisNote
find_initial_note (const QuoHistoryFrame *frame)
{
  double x = frame->gutter + QUO_HISTORY_MARGIN;
  gboolean is_worksheet = quo_history_is_classroom (frame->self->history)
                          && frame->view->content.is_picture && frame->card_height == 0;
  g_autofree char *text = is_worksheet ? quo_history_initial_text (frame->self->history) : NULL;

  return wrap_note (frame, text != NULL ? text : "", x,
                    (frame->width - QUO_HISTORY_MARGIN - x) / 2);
}

/* A history without timestamps has only an order. */
static AxisNote
find_order_note (const QuoHistoryFrame *frame, const AxisNote *initial)
{
  double x = initial->end + (initial->n_lines > 0 ? 2 * QUO_HISTORY_MARGIN : 0);
  const char *text = _ ("in event order; the file has no timestamps");

  if (quo_history_is_untimed (frame->self->history))
    text = _ ("in the order of each process; spacing carries no time");
  else if (quo_history_assumes (frame->self->history, QUO_ASSUME_CLASSROOM))
    text = _ ("real time, in the order of the bars’ columns");
  return wrap_note (frame, text, x, frame->width - QUO_HISTORY_MARGIN - x);
}

double
quo_history_axis_height (const QuoHistoryFrame *frame)
{
  if (!quo_view_shows (frame->view, QUO_FIGURE_AXIS))
    return 0;
  if (frame->self->has_times)
    return QUO_HISTORY_AXIS;

  g_auto (AxisNote) initial = find_initial_note (frame);
  g_auto (AxisNote) order = find_order_note (frame, &initial);

  return MAX (QUO_HISTORY_AXIS, MAX (initial.n_lines, order.n_lines) * NOTE_LINE);
}

static void
draw_note (QuoHistoryFrame *frame, const AxisNote *note, QuoStyle style, double middle)
{
  double first = middle - (note->n_lines - 1.0) * NOTE_LINE / 2;

  for (guint i = 0; i < note->n_lines; i++)
    quo_glyph_text (frame->scene, QUO_PEN (.style = style, .font = QUO_FONT_SMALL), note->x,
                    first + i * NOTE_LINE, note->lines[i]);
}

static void
draw_direction (QuoHistoryFrame *frame)
{
  g_auto (AxisNote) initial = find_initial_note (frame);
  g_auto (AxisNote) order = find_order_note (frame, &initial);
  double x = order.end + 8, right = frame->width - QUO_HISTORY_MARGIN;
  double y = frame->axis_y + frame->axis_height / 2 - frame->view->viewport.y;

  draw_note (frame, &initial, QUO_STYLE_TEXT, y);
  draw_note (frame, &order, QUO_STYLE_TEXT_MUTED, y);
  if (right - x > 2 * QUO_HISTORY_MARGIN)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_LINK, .head = QUO_HEAD_FILLED), x,
                        y, right, y);
}

void
quo_history_draw_axis (QuoHistoryFrame *frame)
{
  if (frame->axis_height == 0)
    return;
  if (!frame->self->has_times)
    draw_direction (frame);
  else if (frame->excerpt != NULL)
    draw_knots (frame);
  else
    draw_scale (frame);
}
