/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Makes room along the lanes for the chips that are drawn. */

#include "diagram/shared/lanes/chips.h"
#include "trace/lookup.h"

#include <math.h>

#define SEAM_ROOM 50.0 /* between places where a page can end, px */
#define CLEARANCE 10.0 /* between a chip and another event of its lane, px */

/* Returns where the first of the values that reappear before an event begins. @chip is one of
 * quo_chips_drawn(). */
static double
offset_before (const QuoChips *self, const QuoLaneChip *chip)
{
  const QuoLaneChip *end = &g_array_index (self->drawn, QuoLaneChip, self->drawn->len);
  double length = 0;
  guint32 event = chip->event;

  for (; chip < end && chip->event == event && chip->is_before; chip++)
    length += chip->length + QUO_CHIPS_GAP;
  if (chip < end && chip->event == event && self->offset == 0)
    return -length - chip->length / 2;
  return -length - fmax (self->offset, quo_mark_radius (&self->notation));
}

/* Returns where @chip begins, from its event. It follows the symbol of a fault. */
double
quo_chips_offset (const QuoChips *self, const QuoLaneChip *chip)
{
  QuoEventKind kind = quo_trace_kind (self->trace, chip->event);
  QuoTime time = quo_trace_time (self->trace, chip->event);
  QuoTraceIndex *index = quo_run_index (self->run);

  if (chip->is_before)
    return offset_before (self, chip);
  if (self->offset > 0 || (kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_RESUME)
      || quo_trace_index_span_at (index, chip->node, quo_trace_find (self->trace, time - 1)).life
           != QUO_LIFE_UP
      || quo_trace_index_span_at (index, chip->node, quo_trace_find (self->trace, time)).life
           != QUO_LIFE_UP)
    return MAX (self->offset, self->notation.size);
  if (chip->whole[0].kind == QUO_STORED_SKIPPED)
    return QUO_CHIPS_GAP;
  return chip->whole[0].kind >= QUO_STORED_PENDING ? 2 * QUO_CHIPS_GAP : -chip->length / 2;
}

/* Returns how far the chips of @node reach before (x) and after (y) the place where the events from
 * @from to before @to stand together, px. */
QuoPoint
quo_chips_room (QuoChips *self, const QuoRows *rows, guint node, guint32 from, guint32 to)
{
  const GArray *drawn = quo_chips_drawn (self, rows);
  const QuoLaneChip *chips = (gconstpointer) drawn->data;
  double start = 0, end = -G_MAXDOUBLE;

  for (guint i = quo_count_before (chips, drawn->len, sizeof *chips, from);
       i < drawn->len && chips[i].event < to; i++)
    if (chips[i].node == node)
      {
        end = fmax (end, quo_chips_offset (self, &chips[i]));
        start = fmin (start, end);
        end += chips[i].length + QUO_CHIPS_GAP;
      }
  return quo_glyph_point (-start, end > -G_MAXDOUBLE ? fmax (end, 1) : 0);
}

/* Returns a bit for each node with an event in @row. A count, gap, action or pause takes all. */
static guint
find_busy (const QuoChips *self, const QuoRows *rows, guint32 row)
{
  guint32 end = quo_rows_event_of (rows, row + 1);
  guint busy = 0;

  if (row == quo_rows_count (rows) || quo_rows_is_quiet (rows, row)
      || (row > 0
          && quo_fold_is_pause (rows->index, quo_rows_row_time (rows, row - 1),
                                quo_rows_row_time (rows, row))))
    return G_MAXUINT;
  for (guint i = 0; i < rows->n_gaps; i++)
    if (rows->gaps[i].row == row)
      return G_MAXUINT;
  for (guint32 i = quo_rows_event_of (rows, row); (i = quo_rows_next_shown (rows, i)) < end; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_ACTION
        || quo_trace_kind (self->trace, i) == QUO_EVENT_LINKS)
      busy = G_MAXUINT;
    else if (quo_trace_node (self->trace, i) < self->data->len)
      busy |= 1U << quo_trace_node (self->trace, i);
  return busy;
}

/* Where the latest events and chips stand, px. */
typedef struct
{
  double lasts[QUO_CHIPS_NODES_MAX];
  double ends[QUO_CHIPS_NODES_MAX];
  double reach; /* of all */
  double seam;  /* no chip crosses it */
} Front;

/* Returns the distance after which @row needs a seam, px. A seam just before a value that reappears
 * costs the whole length of its chip, so it is put off. */
static double
find_seam_room (QuoChips *self, const QuoRows *rows, guint32 row)
{
  guint32 from = quo_rows_event_of (rows, row), to = quo_rows_event_of (rows, row + 2);
  const GArray *drawn = quo_chips_drawn (self, rows);
  const QuoLaneChip *chips = (gconstpointer) drawn->data;

  for (guint i = quo_count_before (chips, drawn->len, sizeof *chips, from);
       i < drawn->len && chips[i].event < to; i++)
    if (chips[i].is_before)
      return 3 * SEAM_ROOM;
  return 2 * SEAM_ROOM;
}

/* Returns the place of @row, which is at least @at. */
static double
place_row (QuoChips *self, const QuoRows *rows, guint32 row, double at, double above, Front *front)
{
  guint32 from = quo_rows_event_of (rows, row), to = quo_rows_event_of (rows, row + 1);
  guint busy
    = at - front->seam > find_seam_room (self, rows, row) ? G_MAXUINT : find_busy (self, rows, row);
  QuoPoint rooms[QUO_CHIPS_NODES_MAX] = { { 0 } };
  /* A count has only "…" chips, at which no arrow or label ends. */
  double clearance = row > 0 && quo_rows_is_quiet (rows, row - 1) ? CLEARANCE / 2 : CLEARANCE;
  double half = 0;

  for (guint i = 0; i < self->data->len; i++)
    {
      rooms[i] = quo_chips_room (self, rows, i, from, to);
      busy |= rooms[i].y > 0 ? 1U << i : 0;
      half = MAX (half, rooms[i].x);
      if ((busy >> i & 1) != 0 && (rooms[i].y > 0 || front->ends[i] > front->lasts[i]))
        at = fmax (at, front->ends[i] + rooms[i].x + clearance + self->offset);
    }
  at = fmax (at, front->seam + half);
  if (busy == G_MAXUINT && (half > 0 || front->reach > above))
    at = fmax (at, front->reach + half + 1.6 * clearance);
  if (busy == G_MAXUINT)
    front->seam = at - half;
  double after = front->reach - above;
  double cut = after + fmin ((front->seam - front->reach) / 2, 0.75 * rows->row_height);

  g_array_index (self->seams, QuoSeam, row)
    = (QuoSeam){ after, half, busy == G_MAXUINT ? cut : -1 };
  front->reach = MAX (front->reach, at);
  for (guint i = 0; i < self->data->len; i++)
    if ((busy >> i & 1) != 0)
      {
        front->lasts[i] = at;
        front->ends[i] = at + rooms[i].y;
        front->reach = MAX (front->reach, front->ends[i]);
      }
  return at;
}

/* Moves @rows, whose positions are @offsets, apart until no chip covers another event. */
void
quo_chips_space (QuoChips *self, QuoRows *rows, double *offsets)
{
  guint32 n = quo_rows_count (rows);
  Front front = { .reach = 0 };
  double shift = 0, at = 0;

  g_array_set_size (g_array_set_size (self->seams, 0), n + 1);
  for (guint32 row = 0; row <= n && self->changes->len > 0; row++)
    {
      at = place_row (self, rows, row, offsets[row] * rows->row_height + shift, at, &front);
      shift = at - offsets[row] * rows->row_height;
      offsets[row] = at / rows->row_height;
    }
}
