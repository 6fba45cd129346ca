/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/axis/row-list.h"

#include "trace/lookup.h"

#include <math.h>

/* Returns the row of @event, or else the last row before it, or else 0. */
guint32
quo_row_list_find (const QuoRowList *self, guint32 event)
{
  guint n = quo_count_before (self->at, self->n, sizeof *self->at, (guint64) event + 1);

  return n > 0 ? n - 1 : 0;
}

/* Returns the number of rows up to and including @time. */
guint32
quo_row_list_count_until (const QuoRowList *self, QuoTime time)
{
  guint32 low = 0, high = self->n;

  while (low < high)
    {
      guint32 middle = low + (high - low) / 2;

      if (self->at[middle].time <= time)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* Returns the middle of the space above @row. */
double
quo_row_list_edge (const QuoRowList *self, guint32 row)
{
  g_assert (row <= self->n);

  const QuoRow *own = &self->at[row];

  return row == 0 ? self->top : (own[-1].y + own[-1].below + own->y - own->above) / 2;
}

/* Time passes evenly from the last row of one instant to the first row of the next. */
double
quo_row_list_time_y (const QuoRowList *self, QuoTime time)
{
  guint32 next = quo_row_list_count_until (self, time), n = next;

  while (n > 0 && !self->at[n - 1].is_timed)
    n--;
  while (!self->at[next].is_timed)
    next++;

  QuoRow from = n > 0 ? self->at[n - 1] : (QuoRow){ .y = self->top }, to = self->at[next];
  double share = (double) (time - from.time) / (double) MAX (to.time - from.time, 1);

  return from.y + CLAMP (share, 0, 1) * (to.y - from.y);
}

/* An event without a row stands between its neighbours in the trace, at its time. */
double
quo_row_list_event_y (const QuoRowList *self, guint32 event)
{
  const QuoRow *row = &self->at[quo_row_list_find (self, event)];
  QuoTime time = quo_trace_time (self->trace, event);

  if (event >= self->at[self->n].event)
    return self->at[self->n].y;
  if (event < row->event)
    return self->top;
  if (time == row->time)
    return row->y;
  return fmax (fmin (quo_row_list_time_y (self, time), row[1].y - row[1].above), row->y);
}

/* Returns the last place up to @to at which a page may end. @row is the first at or below @to.
 * Attached rows are parted only if the page would otherwise end above @from. */
double
quo_row_list_cut (const QuoRowList *self, guint32 row, double from, double to)
{
  /* The end alone would leave an empty page. */
  while (row > 0 && (row >= self->n || quo_row_list_edge (self, row) > to))
    row--;
  for (guint32 i = row; i > 0 && quo_row_list_edge (self, i) >= from; i--)
    if (!self->at[i].is_attached)
      return quo_row_list_edge (self, i);
  return row > 0 ? quo_row_list_edge (self, row) : to;
}
