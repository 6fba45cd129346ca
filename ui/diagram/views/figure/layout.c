/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Fits a figure into a room: its texts become more compact, then it grows, and then it takes several
 * rows. Its content never changes. */

#include "diagram/views/figure/layout.h"

#include <math.h>

/* A figure takes several rows rather than becoming wider than its room by a factor between these.
 * It is greater if the rows would be high. */
#define GROWTH_MIN 1.35
#define GROWTH_MAX 1.75

/* Labels usually add this much height to each lane. */
#define LABEL_ROOM 16.0F

/* Labels are placed for at most so many forms. */
#define ARRANGED_MAX 4

/* From the roomiest to the most compact. */
static const QuoFigureForm forms[] = {
  { QUO_FONT_BODY, 1, 260 },  { QUO_FONT_BODY, 2, 260 },       { QUO_FONT_BODY, 3, 260 },
  { QUO_FONT_SMALL, 3, 260 }, { QUO_FONT_SMALL, 4, 260 },      { QUO_FONT_SMALL, 3, 125 },
  { QUO_FONT_SMALL, 5, 125 }, { QUO_FONT_SMALL, 4, 90 },       { QUO_FONT_SMALL, 6, 160 },
  { QUO_FONT_SMALL, 7, 90 },  { QUO_FONT_SMALL, 7, 90, TRUE },
};

/* The form of a figure that is far from fitting. */
static const QuoFigureForm long_form = { QUO_FONT_BODY, 5, 180 };

static float
foot_height (const QuoFigureRow *row, float width)
{
  return (float) quo_figure_draw_foot (row->figure, NULL, quo_figure_legend_keys (row),
                                       (QuoPoint){ width, 0 });
}

static double
share (const QuoFigureRow *row, QuoPoint room)
{
  return MAX (row->size.x / room.x, row->size.y / room.y);
}

static double
overflow (const QuoFigureRow *row, QuoPoint room)
{
  return fmax (share (row, room), 1);
}

/* A row that is too wide anyway gets the height that keeps its labels near their arrows. */
static void
arrange (QuoFigureRow *row, QuoPoint room)
{
  if (row->size.x > room.x)
    room.y = MAX (room.y, MIN (row->size.y + LABEL_ROOM * (float) row->lanes->len,
                               room.y * row->size.x / room.x));
  quo_figure_arrange (row, room, 0.3 / ARRANGED_MAX);
}

static QuoFigureRow *
finish (QuoFigureRow *row, double effort)
{
  quo_figure_untangle (row, effort);
  quo_figure_move_notes (row);
  return row;
}

/* Returns the row in the roomiest form that fits @room together with the foot, or else in the one that
 * exceeds it least. It has its final size, but cannot be drawn before quo_figure_finish_row(). */
QuoFigureRow *
quo_figure_choose_form (QuoFigureContent *figure, guint32 first, guint32 end, QuoPoint room)
{
  QuoFigureRow *best = quo_figure_row_new (figure, first, end, long_form);
  g_autoptr (GPtrArray) rows
    = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_figure_row_free);
  guint chosen = 0, tightest = 0;
  double least = INFINITY, costs[G_N_ELEMENTS (forms)];

  room.y = MAX (room.y - foot_height (best, room.x), 1);
  if (overflow (best, room) > 2)
    {
      arrange (best, room);
      return best;
    }
  /* A form that leaves room for the labels is tried before one that barely fits. */
  for (guint i = 0; i < G_N_ELEMENTS (forms); i++)
    {
      QuoFigureRow *row = quo_figure_row_new (figure, first, end, forms[i]);

      costs[i] = 0.003 * i + 0.012 * forms[i].n_lines + 0.4 * overflow (row, room)
                 + (overflow (row, room) > 1 ? 1 : 0)
                 + 0.15 * overflow (row, (QuoPoint){ 0.8F * room.x, 0.7F * room.y });
      g_ptr_array_add (rows, row);
      if (share (row, room) < share (rows->pdata[tightest], room) - 0.01)
        tightest = i;
    }
  quo_figure_row_free (best);

  for (guint n = 0; n < ARRANGED_MAX && least > 1; n++)
    {
      guint next = 0;

      for (guint i = 1; i < G_N_ELEMENTS (forms); i++)
        next = costs[i] < costs[next] ? i : next;
      /* The last attempt is the form that needs the least room. */
      next = n + 1 == ARRANGED_MAX && costs[tightest] < INFINITY ? tightest : next;
      costs[next] = INFINITY;
      if (n > 0 && overflow (rows->pdata[next], room) > 1)
        continue;
      arrange (rows->pdata[next], room);
      chosen = overflow (rows->pdata[next], room) < least ? next : chosen;
      least = overflow (rows->pdata[chosen], room);
    }
  return g_ptr_array_steal_index (rows, chosen);
}

void
quo_figure_finish_row (QuoFigureRow *self)
{
  finish (self, 1);
}

/* Returns the finished row with the events from @first to before @end. */
QuoFigureRow *
quo_figure_fit_row (QuoFigureContent *figure, guint32 first, guint32 end, QuoPoint room)
{
  return finish (quo_figure_choose_form (figure, first, end, room), 1);
}

/* Returns about the size of the figure in one row. */
static QuoPoint
estimate_size (QuoFigureContent *figure)
{
  g_autoptr (QuoFigureRow) row
    = quo_figure_row_new (figure, figure->story->first, figure->story->end, long_form);

  return row->size;
}

/* Returns by moment how much harm a cut before it does, as a share of a row's width. */
static double *
weigh_cuts (const QuoFigureRow *row)
{
  double *costs = g_new0 (double, row->moments->len);

  for (guint i = 0; i < row->arrows->len; i++)
    for (guint m = QUO_FIGURE_ARROW (row, i)->start + 1; m <= QUO_FIGURE_ARROW (row, i)->end; m++)
      costs[m] += 0.08;
  for (guint i = 0; i < row->bands->len; i++)
    for (guint m = QUO_FIGURE_BAND (row, i)->start + 1;
         QUO_FIGURE_BAND (row, i)->mark.kind >= QUO_LANE_COMPLETED
         && m <= QUO_FIGURE_BAND (row, i)->end;
         m++)
      costs[m] += 0.05;
  for (guint m = 0; m < row->moments->len; m++)
    costs[m] += QUO_FIGURE_MOMENT (row, m)->is_border ? 0 : 0.3;
  return costs;
}

/* Divides the story into parts of about @width or less, between phases or where little is under way.
 * Returns their first events (guint32), and the end of the last. */
GArray *
quo_figure_divide (QuoFigureContent *figure, double width)
{
  g_autoptr (QuoFigureRow) row
    = quo_figure_row_new (figure, figure->story->first, figure->story->end, long_form);
  g_autofree double *costs = weigh_cuts (row);
  GArray *cuts = g_array_new (FALSE, FALSE, sizeof (guint32));
  double length = MAX (width - row->area.x, 200);

  for (guint start = 0, best = 0; start < QUO_FIGURE_LAST (row); start = best)
    {
      double rest = row->size.x - QUO_FIGURE_X (row, start), least = INFINITY;
      double even = QUO_FIGURE_X (row, start) + rest / ceil (rest / length);

      g_array_append_val (cuts, QUO_FIGURE_MOMENT (row, start)->event);
      best = QUO_FIGURE_LAST (row);
      for (guint m = start + 1; rest > length && m < QUO_FIGURE_LAST (row); m++)
        {
          const QuoFigureMoment *moment = QUO_FIGURE_MOMENT (row, m);
          double cost = costs[m]
                        + (fabs (moment->x - even)
                           + 2 * fmax (moment->x - QUO_FIGURE_X (row, start) - length, 0))
                            / length;

          if (cost < least && !moment[-1].is_border && moment->event < row->end)
            {
              least = cost;
              best = m;
            }
        }
    }
  g_array_append_val (cuts, row->end);
  return cuts;
}

/* Returns the rows of the whole figure. Together they have about the proportions of @room, as long as
 * one stays short enough to read. */
GPtrArray *
quo_figure_fit_rows (QuoFigureContent *figure, QuoPoint room)
{
  GPtrArray *rows = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_figure_row_free);
  QuoPoint size = estimate_size (figure);
  double height = size.y + LABEL_ROOM * (float) figure->participants->len;

  if (size.x <= 2.2 * room.x)
    {
      QuoFigureRow *row
        = quo_figure_choose_form (figure, figure->story->first, figure->story->end, room);

      if (row->size.x / room.x <= CLAMP (2 * height / room.y, GROWTH_MIN, GROWTH_MAX))
        {
          g_ptr_array_add (rows, finish (row, 1));
          return rows;
        }
      quo_figure_row_free (row);
    }

  double n = fmax (round (sqrt (size.x / height * room.y / room.x)), 2);
  g_autoptr (GArray) cuts
    = quo_figure_divide (figure, fmin (1.3 * size.x / n, GROWTH_MAX * room.x));

  for (guint i = 0; i + 1 < cuts->len; i++)
    {
      QuoFigureRow *row = quo_figure_row_new (figure, g_array_index (cuts, guint32, i),
                                              g_array_index (cuts, guint32, i + 1), long_form);

      row->size.y += LABEL_ROOM * (float) row->lanes->len;
      room.x = MAX (room.x, ceilf (1.08F * row->size.x));
      g_ptr_array_add (rows, row);
    }
  /* The second round stretches all rows to the widest. */
  for (guint i = 0; i < 2 * rows->len; i++)
    {
      QuoFigureRow *row = rows->pdata[i < rows->len ? i : i - rows->len];

      if (i < rows->len || row->size.x < room.x)
        quo_figure_arrange (row, (QuoPoint){ room.x, row->size.y }, 0);
      room.x = MAX (room.x, row->size.x);
    }
  for (guint i = 0; i < rows->len; i++)
    finish (rows->pdata[i], 1.0 / rows->len);
  return rows;
}
