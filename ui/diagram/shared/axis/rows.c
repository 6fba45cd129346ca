/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/axis/rows.h"

#include "base/gettext.h"

#include <math.h>

/* A lane map has this many rows before and after those in sight. */
#define MAPPED_ROWS 300
/* On a frozen scale, further rows of one time share a position. */
#define SIMULTANEOUS_MAX 64

/* Whether @view draws only some events of @trace. Its time is then not to scale. */
gboolean
quo_rows_are_folded (QuoTrace      *trace,
                     const QuoView *view)
{
  return view->content.lowest != QUO_LEVEL_ROUTINE && view->content.focus != NULL &&
         !(view->content.is_picture && view->content.is_to_scale && quo_view_is_filtered (view)) &&
         (view->content.is_whole || quo_trace_length (trace) <= QUO_ROWS_FOLDED_MAX);
}

/**
 * quo_rows_make:
 * @fold: (inout): the diagram's fold. It is made when a view first needs it.
 * @view: without a focus, everything is drawn. A picture has counts only if some are expanded.
 * @row_px: the height of a row at zoom 1
 * @flight_px: the length of a typical message at zoom 1, when time is to scale
 *
 * Lays out the rows that @view asks for. They start at 0 and have no gaps.
 */
void
quo_rows_make (QuoRows        *self,
               QuoTraceIndex  *index,
               QuoFold       **fold,
               const QuoFoldSteps *steps,
               const QuoView  *view,
               double          row_px,
               double          flight_px)
{
  double zoom = quo_view_zoom (view);

  *self = (QuoRows) {
    .trace = quo_trace_index_trace (index),
    .index = index,
    .relevance = view->content.focus,
    .is_to_scale = view->content.is_to_scale,
    .ns_per_px = quo_trace_index_typical_flight (index) / (flight_px * zoom),
    .row_height = row_px * zoom,
    .until = quo_view_ends_at_time (view) ? view->interaction.time : 0,
  };
  if (!quo_rows_are_folded (self->trace, view))
    return;

  QuoFoldOptions options = {
    .relevance = view->content.focus,
    .lowest = view->content.lowest,
    .from = view->content.from,
    .to = view->content.to,
    .is_filter = quo_view_is_filtered (view),
    .has_counts = !quo_view_is_filtered (view) && quo_view_shows (view, QUO_FIGURE_COUNTS)
                  && (!view->content.is_picture
                      || (view->content.expanded != NULL && view->content.expanded->len > 0)),
    .split = view->content.split,
    .expanded = view->content.expanded,
    .steps = steps,
    .is_told = view->content.hides_future,
  };

  if (*fold == NULL)
    *fold = quo_fold_new (index, &options);
  quo_fold_update (*fold, &options);
  self->fold = *fold;
  self->is_to_scale = FALSE;
}

/* Whether @event is drawn, and not only counted. */
gboolean
quo_rows_shows (const QuoRows *self,
                guint32        event)
{
  return self->fold == NULL || quo_fold_shows (self->fold, event);
}

/* Returns how strongly @event is drawn. Without levels, everything is subject. */
QuoLevel
quo_rows_level (const QuoRows *self,
                guint32        event)
{
  if (self->fold != NULL)
    return quo_fold_level (self->fold, event);
  return self->relevance != NULL ? quo_relevance_level (self->relevance, event) : QUO_LEVEL_SUBJECT;
}

/* Returns the first drawn event from @event on, or a number beyond the trace. */
guint32
quo_rows_next_shown (const QuoRows *self,
                     guint32        event)
{
  return self->fold != NULL ? quo_fold_next_shown (self->fold, event) : event;
}

/* Whether @row has no time of its own, like a count. */
gboolean
quo_rows_is_quiet (const QuoRows *self,
                   guint32        row)
{
  if (self->list != NULL)
    return !self->list->at[row].is_timed;
  return self->fold != NULL && quo_fold_row (self->fold, row)->kind != QUO_FOLD_MOMENT;
}

/**
 * quo_rows_count:
 *
 * Returns: how many rows there are
 */
guint32
quo_rows_count (const QuoRows *self)
{
  if (self->list != NULL)
    return self->list->n;
  return self->fold != NULL ? quo_fold_n_rows (self->fold)
                            : quo_trace_index_n_rows (self->index);
}

/**
 * quo_rows_of_event:
 *
 * Returns: the row where @event stands, or that it is folded into
 */
guint32
quo_rows_of_event (const QuoRows *self,
                   guint32        event)
{
  if (self->list != NULL)
    return quo_row_list_find (self->list, event);
  return self->fold != NULL ? quo_fold_row_of (self->fold, event)
                            : quo_trace_index_row (self->index, event);
}

/**
 * quo_rows_event_of:
 *
 * Returns: the event that began @row; the trace's length past the last row
 */
guint32
quo_rows_event_of (const QuoRows *self,
                   guint32        row)
{
  if (self->list != NULL)
    return self->list->at[MIN (row, self->list->n)].event;
  if (self->fold == NULL)
    return quo_trace_index_row_event (self->index, row);
  return row < quo_fold_n_rows (self->fold) ? quo_fold_row (self->fold, row)->event
                                            : quo_trace_length (self->trace);
}

/**
 * quo_rows_row_time:
 *
 * Returns: when what stands in @row begins; the trace's end past the last row
 */
QuoTime
quo_rows_row_time (const QuoRows *self,
                   guint32        row)
{
  if (self->list != NULL)
    return self->list->at[MIN (row, self->list->n)].time;
  if (row >= quo_rows_count (self))
    return quo_trace_end (self->trace);
  if (self->fold != NULL && quo_fold_row (self->fold, row)->kind != QUO_FOLD_MOMENT)
    return quo_fold_quiet (self->fold, quo_fold_row (self->fold, row))->from;
  return quo_trace_time (self->trace, quo_rows_event_of (self, row));
}

/* The first row of what happens from @event on. */
static guint32
row_from (const QuoRows *self,
          guint32        event)
{
  if (self->fold == NULL)
    return event == 0 ? 0 : quo_trace_index_row (self->index, event - 1) + 1;

  guint32 row = quo_fold_row_of (self->fold, event), n = quo_fold_n_rows (self->fold);
  while (row < n && (quo_fold_row (self->fold, row)->event < event ||
                     quo_fold_row (self->fold, row)->kind != QUO_FOLD_MOMENT))
    row++;
  return row;
}

/**
 * quo_rows_prepare:
 * @gaps: (array length=n_gaps) (inout): by time; their rows are looked up
 */
void
quo_rows_prepare (const QuoRows *self,
                  QuoGap        *gaps,
                  guint          n_gaps)
{
  double before = 0;

  for (guint i = 0; i < n_gaps; i++)
    {
      /* The events before this moment fill the rows before the gap. */
      guint32 row = row_from (self, quo_trace_find (self->trace, gaps[i].at - 1));
      gaps[i].row = MIN (row, quo_rows_count (self));
      gaps[i].before = before;
      before += gaps[i].size;
    }
}

/* Room of all gaps up to @row. */
static double
gaps_until (const QuoRows *self,
            guint32        row)
{
  guint low = 0, high = self->n_gaps;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;
      if (self->gaps[middle].row <= row)
        low = middle + 1;
      else
        high = middle;
    }
  return low == 0 ? 0 : self->gaps[low - 1].before + self->gaps[low - 1].size;
}

/* Where @row would stand without gaps, in heights of a row. */
static double
offset (const QuoRows *self,
        guint32        row)
{
  if (self->offsets != NULL)
    return self->offsets[MIN (row, quo_rows_count (self))];
  if (self->fold == NULL)
    return row;
  guint n = quo_fold_n_rows (self->fold);
  if (n == 0)
    return 0;
  return row < n ? quo_fold_row (self->fold, row)->y
                 : quo_fold_row (self->fold, n - 1)->y + 1;
}

static double
frozen_moment_y (const QuoRows *self,
                 guint32        row)
{
  QuoTime time = quo_rows_row_time (self, row);
  guint nth = 0;

  while (row-- > 0 && nth < SIMULTANEOUS_MAX && quo_rows_row_time (self, row) == time)
    nth += !quo_rows_is_quiet (self, row);
  return quo_lane_map_place (self->frozen, time, nth);
}

/* Counts have no time of their own, so they stand above the next moment. */
static double
frozen_row_y (const QuoRows *self,
              guint32        row)
{
  guint32 n = quo_rows_count (self), first = MIN (row, n), next = first;

  if (row < n && !quo_rows_is_quiet (self, row))
    return frozen_moment_y (self, row);
  while (first > 0 && quo_rows_is_quiet (self, first - 1))
    first--;
  while (next < n && quo_rows_is_quiet (self, next))
    next++;

  double top = first > 0 ? frozen_moment_y (self, first - 1) : self->frozen->start;
  double bottom = next < n ? frozen_moment_y (self, next)
                           : fmax (self->frozen->end, top + self->row_height);

  first -= first > 0;
  if (row >= n)
    return bottom;
  return bottom - (next - row) * CLAMP ((bottom - top) / (next - first), 0, self->row_height);
}

/**
 * quo_rows_row_y:
 *
 * Returns: the middle of @row, content px; the first row stands at the start
 */
double
quo_rows_row_y (const QuoRows *self,
                guint32        row)
{
  if (self->list != NULL)
    return self->list->at[MIN (row, self->list->n)].y;

  double y = self->start + offset (self, row) * self->row_height + gaps_until (self, row);

  return self->frozen == NULL ? y : self->thaw * y + (1 - self->thaw) * frozen_row_y (self, row);
}

static QuoSeam
seam_at (const QuoRows *self,
         guint32        row)
{
  return self->seams != NULL && self->offsets != NULL && row < self->seams->len
         ? g_array_index (self->seams, QuoSeam, row) : (QuoSeam) { 0 };
}

/**
 * quo_rows_gap_y:
 *
 * Returns: the top of @gap, content px
 */
double
quo_rows_gap_y (const QuoRows *self,
                const QuoGap  *gap)
{
  if (self->is_to_scale)
    return quo_rows_time_y (self, gap->at);
  /* Halfway to the row before, which may be a taller count, but clear of the chips of both. */
  double above = gap->row > 0 ? offset (self, gap->row) - offset (self, gap->row - 1) : 1;
  double rise = (self->fold == NULL ? 0.5 : MIN (above / 2, 0.8)) * self->row_height;
  QuoSeam seam = seam_at (self, gap->row);

  rise = fmax (fmin (rise, above * self->row_height - seam.after), seam.before);
  return quo_rows_row_y (self, gap->row) - rise - gaps_until (self, gap->row) + gap->before;
}

/**
 * quo_rows_event_y:
 *
 * Returns: where @event stands, content px
 */
double
quo_rows_event_y (const QuoRows *self,
                  guint32        event)
{
  if (self->list != NULL)
    return quo_row_list_event_y (self->list, event);
  if (self->is_to_scale)
    return self->start + quo_trace_time (self->trace, event) / self->ns_per_px;

  guint32 row = quo_rows_of_event (self, event);
  QuoTime time = quo_trace_time (self->trace, event);

  /* An event without a row stands between the rows, at its time. */
  if (self->fold != NULL && (row >= quo_rows_count (self) || quo_rows_is_quiet (self, row) ||
                             quo_rows_row_time (self, row) != time))
    return quo_rows_time_y (self, time);
  return quo_rows_row_y (self, row);
}

/* A stretch of the time axis, in which y grows in proportion. */
typedef struct
{
  QuoTime from, to;
  double  top, bottom;
} Stretch;

/* Narrows the stretch around the count in @row to the side of the split that @time is on. */
static void
narrow_to_split (const QuoRows *self,
                 guint32        row,
                 QuoTime        time,
                 Stretch       *stretch)
{
  const QuoQuiet *quiet = quo_fold_quiet (self->fold, quo_fold_row (self->fold, row));
  gboolean is_above = quiet->to < stretch->to;
  QuoTime split = is_above ? quiet->to : quiet->from;

  if (split <= stretch->from || split >= stretch->to || (!is_above && row == 0))
    return;

  double y = (quo_rows_row_y (self, row) + quo_rows_row_y (self, is_above ? row + 1 : row - 1)) / 2;

  *stretch = time < split ? (Stretch) { stretch->from, split, stretch->top, y }
                          : (Stretch) { split, stretch->to, y, stretch->bottom };
}

/* In a folded diagram, time runs evenly from one drawn moment to the next. */
static double
folded_time_y (const QuoRows *self,
               QuoTime        time)
{
  guint32 n = quo_trace_find (self->trace, time), count = quo_rows_count (self);
  guint32 row = n == 0 ? 0 : quo_fold_row_of (self->fold, n - 1);

  while (row > 0 && quo_fold_row (self->fold, row)->kind != QUO_FOLD_MOMENT)
    row--;
  if (count == 0)
    return self->start;
  guint32 next = row + 1;
  while (next < count && quo_fold_row (self->fold, next)->kind != QUO_FOLD_MOMENT)
    next++;
  gboolean is_first = quo_fold_row (self->fold, row)->kind != QUO_FOLD_MOMENT;
  QuoTime from = is_first ? 0 : quo_trace_time (self->trace, quo_rows_event_of (self, row));
  QuoTime to = next < count ? quo_trace_time (self->trace, quo_rows_event_of (self, next))
                            : quo_trace_end (self->trace);
  double y = quo_rows_row_y (self, row);
  /* What was before the first moment is above it. */
  if (row == 0 && !is_first && time < from)
    return y - 0.8 * self->row_height * (double) (from - MAX (time, 0)) / (double) from;
  if (time <= from || to <= from)
    return y;

  Stretch stretch = { from, to, y, quo_rows_row_y (self, next) };

  for (guint32 i = is_first ? row : row + 1; i < next; i++)
    narrow_to_split (self, i, time, &stretch);

  double length = (double) (stretch.to - stretch.from);
  double part = MIN ((double) (time - stretch.from) / length, 1);
  /* The end of a picture keeps clear of the last row, which would seem to happen then. The times
   * before it spread out with it. */
  if (time <= self->until && self->until <= stretch.to && self->until > stretch.from)
    part = MAX ((double) (self->until - stretch.from) / length, next < count ? 0.4 : 1)
           * (double) (time - stretch.from) / (double) (self->until - stretch.from);
  else if (time == self->until)
    part = MAX (part, next < count ? 0.4 : 1);
  return stretch.top + part * (stretch.bottom - stretch.top);
}

/**
 * quo_rows_time_y:
 *
 * Returns: where @time stands, content px; between two rows in proportion
 */
double
quo_rows_time_y (const QuoRows *self,
                 QuoTime        time)
{
  if (self->list != NULL)
    return quo_row_list_time_y (self->list, time);
  if (self->is_to_scale)
    return self->start + time / self->ns_per_px;
  if (self->frozen != NULL && self->thaw == 0)
    return fmin (quo_lane_map_place (self->frozen, time, G_MAXUINT),
                 frozen_row_y (self, quo_rows_count (self)));
  if (self->fold != NULL)
    return folded_time_y (self, time);

  guint32 n = quo_trace_find (self->trace, time);
  if (n == 0)
    return self->start;
  guint32 row = quo_trace_index_row (self->index, n - 1);
  guint32 next = quo_trace_index_row_event (self->index, row + 1);
  double y = quo_rows_row_y (self, row);
  QuoTime from = quo_trace_time (self->trace, quo_trace_index_row_event (self->index, row));
  QuoTime to = next < quo_trace_length (self->trace)
                 ? quo_trace_time (self->trace, next)
                 : quo_trace_end (self->trace);
  if (to <= from || time <= from)
    return y;
  double part = MIN ((double) (time - from) / (double) (to - from), 1);
  return y + part * (quo_rows_row_y (self, row + 1) - y);
}

/**
 * quo_rows_end_y:
 *
 * Returns: where the trace ends, content px
 */
double
quo_rows_end_y (const QuoRows *self)
{
  if (self->is_to_scale)
    return quo_rows_time_y (self, quo_trace_end (self->trace));
  return quo_rows_row_y (self, quo_rows_count (self));
}

static guint32
folded_row_at (const QuoRows *self,
               double         y)
{
  guint32 low = 0, high = quo_rows_count (self);

  while (low < high)
    {
      guint32 middle = low + (high - low) / 2;
      if (quo_rows_row_y (self, middle) < y)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/**
 * quo_rows_row_at:
 *
 * Returns: the first row whose middle is at @y or below
 */
guint32
quo_rows_row_at (const QuoRows *self,
                 double         y)
{
  guint low = 0, high = self->n_gaps;

  if (self->list != NULL || self->fold != NULL || self->offsets != NULL || self->frozen != NULL)
    return folded_row_at (self, y);
  /* The last gap whose rows begin above @y. */
  while (low < high)
    {
      guint middle = low + (high - low) / 2;
      if (quo_rows_row_y (self, self->gaps[middle].row) <= y)
        low = middle + 1;
      else
        high = middle;
    }
  const QuoGap *gap = low > 0 ? &self->gaps[low - 1] : NULL;
  double room = gap != NULL ? gap->before + gap->size : 0;
  double row = ceil ((y - room - self->start) / self->row_height);
  row = MAX (row, gap != NULL ? gap->row : 0);
  if (low < self->n_gaps)
    row = MIN (row, self->gaps[low].row);
  return (guint32) CLAMP (row, 0, quo_trace_index_n_rows (self->index));
}

/**
 * quo_rows_time_at:
 *
 * Returns: the moment that stands at @y, as well as it can be told
 */
QuoTime
quo_rows_time_at (const QuoRows *self,
                  double         y)
{
  if (self->is_to_scale)
    return (QuoTime) CLAMP ((y - self->start) * self->ns_per_px,
                            -(double) QUO_TIME_MAX, (double) QUO_TIME_MAX);
  guint32 event = quo_rows_event_at (self, y);
  if (event >= quo_trace_length (self->trace))
    return quo_trace_end (self->trace);
  return quo_trace_time (self->trace, event);
}

/**
 * quo_rows_event_at:
 *
 * Returns: the first event that stands at @y or below; the trace's length when none
 *   does
 */
guint32
quo_rows_event_at (const QuoRows *self,
                   double         y)
{
  if (self->is_to_scale)
    return quo_trace_find (self->trace, quo_rows_time_at (self, y) - 1);
  return quo_rows_event_of (self, quo_rows_row_at (self, y));
}

/**
 * quo_rows_measure:
 * @y: content px
 *
 * Returns: the row there, and how much of the way to the next one it is; before the first
 *   and after the last row px; with time to scale the time
 */
double
quo_rows_measure (const QuoRows *self,
                  double         y)
{
  if (self->is_to_scale)
    return (double) quo_rows_time_at (self, y);

  guint32 row = quo_rows_row_at (self, y), n = quo_rows_count (self);
  double end = quo_rows_end_y (self);

  if (n == 0 || y < quo_rows_row_y (self, 0))
    return n == 0 ? 0 : y - quo_rows_row_y (self, 0);
  if (y >= end)
    return n + y - end;
  for (row = MIN (row, n - 1); row > 0 && quo_rows_row_y (self, row) > y; row--)
    ;
  double above = quo_rows_row_y (self, row);
  double below = row + 1 < n ? quo_rows_row_y (self, row + 1) : end;
  return row + MIN ((y - above) / MAX (below - above, 1e-6), 1);
}

/**
 * quo_rows_place:
 * @row: as quo_rows_measure() gives it, also of rows at other distances
 *
 * Returns: where that is, content px
 */
double
quo_rows_place (const QuoRows *self,
                double         row)
{
  if (self->is_to_scale)
    return quo_rows_time_y (self, (QuoTime) row);

  guint32 n = quo_rows_count (self);
  double end = quo_rows_end_y (self);

  if (n == 0 || row >= n)
    return end + row - n;
  if (row < 0)
    return quo_rows_row_y (self, 0) + row;
  guint32 whole = (guint32) row;
  double above = quo_rows_row_y (self, whole);
  double below = whole + 1 < n ? quo_rows_row_y (self, whole + 1) : end;
  return above + (row - whole) * (below - above);
}

/**
 * quo_rows_cut:
 * @from: content px
 * @to: content px
 *
 * Returns: the quietest place between the two, just after a row: where the most time
 *   passes before something happens again
 */
double
quo_rows_cut (const QuoRows *self,
              double         from,
              double         to)
{
  double best = to, most = -1;
  /* All longer waits count the same, so that the later cut wins and fills the page. */
  double enough = 20.0 * (double) quo_trace_index_typical_flight (self->index);

  if (self->is_to_scale)
    return to;
  if (self->list != NULL)
    return quo_row_list_cut (self->list, quo_rows_row_at (self, to), from, to);
  /* Values do not stretch, so a page that has them must be fuller. */
  if (self->seams != NULL)
    from += 0.4 * (to - from);
  for (guint32 row = MAX (quo_rows_row_at (self, from), 1); row < quo_rows_count (self); row++)
    {
      double above = quo_rows_row_y (self, row - 1), y = quo_rows_row_y (self, row);
      if (y > to)
        break;
      QuoTime wait = quo_rows_row_time (self, row) - quo_rows_row_time (self, row - 1);
      double worth = MIN ((double) wait, enough) * (0.2 + (y - from) / MAX (to - from, 1));
      double clearance = seam_at (self, row).cut;

      if (worth < most || clearance < 0)
        continue;
      most = worth;
      /* An action above a row stays on the page of that row. */
      best = above + (clearance > 0 ? clearance : MIN ((y - above) / 2, 0.75 * self->row_height));
    }
  /* A shorter page is better than one that ends within a value. */
  for (guint32 row = quo_rows_row_at (self, from);
       most < 0 && self->seams != NULL && row > 1 &&
       quo_rows_row_y (self, row - 1) > from - 4 * (to - from); row--)
    if (seam_at (self, row).cut > 0 &&
        quo_rows_row_y (self, row - 1) + seam_at (self, row).cut <= to)
      return quo_rows_row_y (self, row - 1) + seam_at (self, row).cut;
  return best;
}

/* Returns the first event of the period that a picture draws. Of earlier events, it shows only the
 * state that they leave. */
guint32
quo_rows_first_event (const QuoRows *self,
                      const QuoView *view)
{
  if (!view->content.is_picture || view->content.from <= 0)
    return 0;
  return quo_trace_find (self->trace, view->content.from - 1);
}

/* Returns the first event whose time stands at @y or below, even if it has no row. */
static guint32
find_by_time (const QuoRows *self,
              double         y)
{
  guint32 low = 0, high = quo_trace_length (self->trace);

  while (low < high)
    {
      guint32 middle = low + (high - low) / 2;
      if (quo_rows_time_y (self, quo_trace_time (self->trace, middle)) < y)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* Whether the first moment from @row on in @direction, which is 1 or -1, is in the time range. */
static gboolean
is_next_moment_within (const QuoRows *self,
                       guint32        row,
                       int            direction)
{
  while (row < quo_rows_count (self) && quo_rows_is_quiet (self, row))
    row += (guint32) direction;
  return row < quo_rows_count (self) && quo_fold_is_within (self->fold, quo_rows_event_of (self, row));
}

/* Counts the hidden messages from @from to before @to that are lost before the event @now. */
static guint
count_lost (const QuoRows *self,
            guint32        from,
            guint32        to,
            guint32        now)
{
  guint n = 0;

  for (guint32 i = from; i < MIN (to, now); i++)
    n += quo_trace_kind (self->trace, i) == QUO_EVENT_SEND && !quo_fold_shows (self->fold, i)
         && quo_fold_is_within (self->fold, i) && quo_trace_peer (self->trace, i) < now
         && quo_trace_kind (self->trace, quo_trace_peer (self->trace, i)) == QUO_EVENT_LOSE;
  return n;
}

/**
 * quo_rows_tally:
 * @view: a picture that hides the future does not count it
 * @from: content px
 * @to: content px
 *
 * Returns: (transfer full) (nullable): a footnote that counts the messages between the two
 *   that are not drawn; %NULL when all are
 */
char *
quo_rows_tally (const QuoRows *self,
                const QuoView *view,
                double         from,
                double         to)
{
  QuoOmitted omitted;

  if (self->fold == NULL)
    return NULL;
  guint32 first = quo_rows_row_at (self, from), end = quo_rows_row_at (self, to);
  guint32 n_rows = quo_rows_count (self);
  /* A time range is counted whole, unless this is one of its pages. */
  if (!is_next_moment_within (self, first - 1, -1))
    first = 0;
  if (!is_next_moment_within (self, end, 1) && quo_fold_is_limited (self->fold))
    end = n_rows;
  /* What is counted before the first row belongs to the beginning. */
  guint32 begin = first == 0 ? 0 : quo_rows_event_of (self, first);
  guint32 last = quo_rows_event_of (self, end);
  /* The edges of a picture of one moment may lie between two rows. */
  if (view->content.is_picture && !view->content.is_whole)
    {
      begin = MIN (begin, find_by_time (self, from));
      last = MIN (last, find_by_time (self, to));
    }
  if (view->content.is_picture && view->content.hides_future)
    last = MIN (last, quo_trace_find (self->trace, view->interaction.time));
  guint n = quo_fold_count (self->fold, begin, last, &omitted);
  if (view->content.hides_future || quo_view_ends_at_time (view))
    omitted.n_lost
      = count_lost (self, begin, last, quo_trace_find (self->trace, view->interaction.time));
  guint n_omitted = omitted.n_periodic + omitted.n_other;
  if (quo_fold_is_only (self->fold))
    return g_strdup_printf (_("Messages matching the filter: %u of %u."), n - n_omitted, n);
  return n_omitted > 0 ? quo_omitted_text (&omitted) : NULL;
}

/* Keeps the moments before @from and after @to out of @strip. */
static void
exclude_neighbours (const QuoRows *self,
                    QuoTime        from,
                    QuoTime        to,
                    QuoStrip      *strip)
{
  QuoStrip inner = *strip;

  for (guint32 row = 0; row < quo_rows_count (self); row++)
    if (quo_rows_is_quiet (self, row))
      continue;
    else if (quo_rows_row_time (self, row) < from)
      inner.from = MAX (inner.from, quo_rows_row_y (self, row) + 0.6 * self->row_height);
    else if (quo_rows_row_time (self, row) > to)
      inner.to = MIN (inner.to, quo_rows_row_y (self, row) - 0.6 * self->row_height);
  if (inner.to - inner.from >= self->row_height)
    *strip = inner;
}

/* Narrows the strip of a whole run to the times from @from to @to, with @margin px
 * on both sides. */
void
quo_rows_narrow (const QuoRows *self,
                 QuoTime        from,
                 QuoTime        to,
                 double         margin,
                 QuoStrip      *strip)
{
  if (from > 0)
    strip->from = MIN (quo_rows_time_y (self, from) - margin, strip->to - 2 * margin);
  if (to < quo_trace_end (self->trace))
    strip->to = MAX (quo_rows_time_y (self, to) + margin, strip->from + 2 * margin);
  if (self->fold != NULL && quo_fold_is_limited (self->fold))
    exclude_neighbours (self, from, to, strip);
}

/* Moves finished rows to the frozen scale of @view, if it has one. */
void
quo_rows_freeze (QuoRows       *self,
                 const QuoView *view)
{
  self->frozen = view->interaction.frozen;
  self->thaw = view->interaction.thaw;
  if (view->interaction.frozen != NULL && self->is_to_scale)
    self->ns_per_px = view->interaction.thaw * self->ns_per_px
                      + (1 - view->interaction.thaw) * view->interaction.frozen->ns_per_px;
}

/* Returns a map of the times around the @length px at @from. The caller adds the lanes. */
QuoLaneMap *
quo_rows_map (const QuoRows *self,
              double         from,
              double         length,
              QuoTime        now)
{
  QuoLaneMap *map = g_new (QuoLaneMap, 1);
  guint32 first = MAX (quo_rows_row_at (self, from), MAPPED_ROWS) - MAPPED_ROWS;
  guint32 end = MIN (quo_rows_row_at (self, from + length) + MAPPED_ROWS, quo_rows_count (self));
  QuoKnot last = { 0, self->start };

  *map = (QuoLaneMap) { g_array_new (FALSE, FALSE, sizeof (QuoKnot)), self->ns_per_px, self->start,
                        quo_rows_end_y (self), g_array_new (FALSE, FALSE, sizeof (guint)) };
  for (guint32 row = first; row < end && !self->is_to_scale; row++)
    if (!quo_rows_is_quiet (self, row))
      {
        last = (QuoKnot) { quo_rows_row_time (self, row), quo_rows_row_y (self, row) };
        g_array_append_val (map->knots, last);
      }
  if (map->knots->len == 0 || g_array_index (map->knots, QuoKnot, 0).time > 0)
    g_array_prepend_vals (map->knots, &(QuoKnot) { 0, quo_rows_time_y (self, 0) }, 1);
  /* After the last row, the axis shows only the current time. Then time passes at its mean rate. */
  if (!self->is_to_scale && now > last.time && quo_rows_time_y (self, now) > last.place)
    g_array_append_vals (map->knots, &(QuoKnot) { now, quo_rows_time_y (self, now) }, 1);
  if (!self->is_to_scale)
    map->ns_per_px = fmax (1, last.time > 0
                                ? (double) last.time / fmax (last.place - self->start, length / 4)
                                : (double) quo_trace_end (self->trace) / length);
  return map;
}
