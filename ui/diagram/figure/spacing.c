/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Gives the moments of a figure their horizontal positions, and the arrows their ends. */

#include "diagram/figure/layout.h"

#include <math.h>

/* The least distances, px: after a phase's border, between steps on one lane and on different
 * lanes, and across a pause. */
#define BORDER_GAP 12.0
#define LANE_GAP   7.0
#define STEP_GAP   2.5
#define PAUSE_GAP  14.0

/* This leaves room for a time on the axis. */
#define LEAP_GAP 36.0

/* Simultaneous steps look aligned, but can still make room for what lies between them. */
#define TIED_GAP 0.01

/* An arrow keeps this distance from the events of the lanes that it crosses. */
#define CLEARANCE 5.0

#define FLIGHT_GIVE 0.4

typedef struct
{
  guint from;
  guint to;
  double distance;
} Pair;

static void
require (GArray *pairs, guint from, guint to, double distance)
{
  Pair pair = { from, to, distance };

  if (from < to)
    g_array_append_val (pairs, pair);
}

static int
compare_pairs (gconstpointer a, gconstpointer b)
{
  const Pair *one = a, *other = b;

  return (int) (one->to - one->from) - (int) (other->to - other->from);
}

static double
least_gap (const QuoFigureLayout *self, guint moment)
{
  QuoTrace *trace = self->story->trace;
  guint32 before = QUO_FIGURE_MOMENT (self, moment - 1)->event;
  guint32 event = QUO_FIGURE_MOMENT (self, moment)->event;

  if (before == QUO_NO_EVENT || event == QUO_NO_EVENT)
    return BORDER_GAP;
  if (QUO_FIGURE_MOMENT (self, moment)->is_tied)
    return TIED_GAP;
  if (quo_figure_is_leap (self, before, event))
    return LEAP_GAP;
  if (quo_trace_time (trace, event) - quo_trace_time (trace, before)
      > 4 * quo_trace_index_typical_flight (self->story->index))
    return PAUSE_GAP;
  /* Two steps that no message connects must not look simultaneous if they are not. */
  if (quo_trace_time (trace, event) > quo_trace_time (trace, before)
      && quo_trace_kind (trace, before) != QUO_EVENT_DELIVER
      && quo_trace_kind (trace, event) != QUO_EVENT_DELIVER)
    return PAUSE_GAP;
  return quo_trace_node (trace, before) == quo_trace_node (trace, event) ? LANE_GAP : STEP_GAP;
}

static double
arrow_length (const QuoFigureLayout *self, const QuoFigureArrow *arrow)
{
  guint n_lanes = MAX (arrow->from, arrow->to) - MIN (arrow->from, arrow->to);

  if (arrow->is_lost || arrow->is_open)
    return 16;
  return (arrow->label == QUO_FIGURE_NONE && !arrow->is_context ? 5 : 18) + 4.0 * n_lanes;
}

/* The message that replaces a value does not arrive on the tag of the old one. */
static guint
find_last_arrival (const QuoFigureLayout *self, const QuoFigureBand *band)
{
  guint last = band->start;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, i);

      if (arrow->to == band->lane && !arrow->is_lost && !arrow->is_reply && arrow->end <= band->end)
        last = MAX (last, arrow->end);
    }
  return last;
}

static GArray *
find_pairs (QuoFigureLayout *self)
{
  GArray *pairs = g_array_new (FALSE, FALSE, sizeof (Pair));

  for (guint i = 0; i < self->arrows->len; i++)
    require (pairs, QUO_FIGURE_ARROW (self, i)->start, QUO_FIGURE_ARROW (self, i)->end,
             arrow_length (self, QUO_FIGURE_ARROW (self, i)));
  for (guint i = 0; i < self->bands->len; i++)
    {
      const QuoFigureBand *band = QUO_FIGURE_BAND (self, i);

      require (pairs, band->start, band->end, band->width);
      if (self->shows_values && band->is_tag && band->end + 1 < self->moments->len)
        require (pairs, band->start, find_last_arrival (self, band), band->width);
      /* No dot or upright line strikes through the word beside a crash. */
      for (guint j = 0; band->kind == QUO_BAND_DOWN && j < self->labels->len; j++)
        {
          const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, j);

          if ((label->anchor == QUO_ANCHOR_EVENT || label->n_lanes > 0) && label->lane <= band->lane
              && band->lane <= label->lane + label->n_lanes)
            require (pairs, band->start, label->moment, band->width);
        }
      /* The bars of one client do not touch. */
      for (guint j = 0; band->kind == QUO_BAND_OPERATION && j < i; j++)
        if (QUO_FIGURE_BAND (self, j)->lane == band->lane)
          require (pairs, QUO_FIGURE_BAND (self, j)->end, band->start, 14);
    }
  for (guint i = 0; i < self->phases->len; i++)
    require (pairs, QUO_FIGURE_PHASE (self, i)->start, QUO_FIGURE_PHASE (self, i)->stop,
             quo_figure_caption_width (self, QUO_FIGURE_PHASE (self, i)));
  if (self->vacancy.text != NULL)
    require (pairs, self->vacancy.start, self->vacancy.end, self->vacancy.width);
  g_array_sort (pairs, compare_pairs);
  return pairs;
}

/* Further room goes to the gaps between exchanges, so that arrows stay steep. */
static void
find_give (QuoFigureLayout *self)
{
  for (guint m = 1; m < self->moments->len; m++)
    QUO_FIGURE_MOMENT (self, m)->give = m == 1 || m + 1 == self->moments->len ? FLIGHT_GIVE / 2 : 1;
  for (guint i = 0; i < self->arrows->len; i++)
    for (guint m = QUO_FIGURE_ARROW (self, i)->start + 1; m <= QUO_FIGURE_ARROW (self, i)->end; m++)
      if (QUO_FIGURE_ARROW (self, i)->label != QUO_FIGURE_NONE)
        QUO_FIGURE_MOMENT (self, m)->give = FLIGHT_GIVE;
}

/* Finds the least distances between moments, and returns their sum. Short stretches are widened
 * first, so that the longer ones around them profit. */
double
quo_figure_measure (QuoFigureLayout *self)
{
  g_autoptr (GArray) pairs = find_pairs (self);
  double total = 0;

  find_give (self);
  for (guint i = 1; i < self->moments->len; i++)
    QUO_FIGURE_MOMENT (self, i)->gap = least_gap (self, i);
  for (guint i = 0; i < pairs->len; i++)
    {
      const Pair *pair = &g_array_index (pairs, Pair, i);
      double lack = pair->distance, give = 0;

      for (guint m = pair->from + 1; m <= pair->to; m++)
        {
          lack -= QUO_FIGURE_MOMENT (self, m)->gap;
          give += QUO_FIGURE_MOMENT (self, m)->gap * QUO_FIGURE_MOMENT (self, m)->give;
        }
      for (guint m = pair->from + 1; lack > 0 && m <= pair->to; m++)
        QUO_FIGURE_MOMENT (self, m)->gap *= 1 + lack * QUO_FIGURE_MOMENT (self, m)->give / give;
    }
  for (guint i = 1; i < self->moments->len; i++)
    total += QUO_FIGURE_MOMENT (self, i)->gap;
  return total;
}

/* A lost message ends at the first partition in its way, or else short of its receiver. */
static double
lost_y (const QuoFigureLayout *self, const QuoFigureArrow *arrow, double from, double to)
{
  double y = to - copysign (MIN (fabs (to - from) * 0.4, 13), to - from);
  QuoEvent loss;

  quo_trace_read (self->story->trace, quo_trace_peer (self->story->trace, arrow->send), &loss);
  /* Other messages still reach the receiver of a dropped one, and the cross keeps clear of them. */
  if (loss.what == QUO_LOSS_DROPPED && arrow->from != arrow->to)
    y = quo_figure_gap_y (self, arrow->to - (arrow->to > arrow->from ? 1 : 0));
  for (guint i = 0; loss.what == QUO_LOSS_CUT && i < self->cuts->len; i++)
    {
      const QuoFigureCut *cut = QUO_FIGURE_CUT (self, i);
      double line = quo_figure_gap_y (self, cut->lane);

      if (cut->start <= arrow->end && arrow->end <= cut->end && (line - from) * (line - y) <= 0)
        y = line;
    }
  return y;
}

/* A message in flight ends part of the way, and short of a partition that will stop it. */
static double
open_y (const QuoFigureLayout *self, const QuoFigureArrow *arrow, double from, double to)
{
  guint32 end = quo_trace_peer (self->story->trace, arrow->send);
  gboolean is_lost
    = end != QUO_NO_EVENT && quo_trace_kind (self->story->trace, end) == QUO_EVENT_LOSE;

  return from + 0.6 * ((is_lost ? lost_y (self, arrow, from, to) : to) - from);
}

static void
aim (const QuoFigureLayout *self, QuoFigureArrow *arrow)
{
  double sign = arrow->to >= arrow->from ? 1 : -1;
  double from
    = QUO_FIGURE_Y (self, arrow->from) + sign * quo_figure_reach (self, arrow->from, arrow->start);
  double to
    = QUO_FIGURE_Y (self, arrow->to) - sign * quo_figure_reach (self, arrow->to, arrow->end);

  /* A message to oneself runs just below the lane. */
  if (arrow->from == arrow->to)
    to = from = from + 5;
  else if (arrow->is_open)
    to = open_y (self, arrow, from, to);
  else if (arrow->is_lost)
    to = lost_y (self, arrow, from, to);
  arrow->tail = (QuoPoint){ (float) QUO_FIGURE_X (self, arrow->start), (float) from };
  arrow->head = (QuoPoint){ (float) QUO_FIGURE_X (self, arrow->end), (float) to };
  /* The copies of a message that one partition stops would be a smudge of crosses. */
  for (const QuoFigureArrow *other = QUO_FIGURE_ARROW (self, 0); arrow->is_lost && other < arrow;
       other++)
    if (other->is_lost && other->start == arrow->start && other->label == arrow->label
        && other->head.y == arrow->head.y)
      arrow->head = other->head;
}

/* Returns by how much the arrows of other moments pass too close to a point. */
static double
measure_crowding (const QuoFigureLayout *self, guint moment, double x, double y)
{
  double sum = 0;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, i);
      double dx = arrow->head.x - arrow->tail.x, dy = arrow->head.y - arrow->tail.y;

      if (arrow->start != moment && arrow->end != moment
          && (arrow->tail.y - y) * (arrow->head.y - y) < 0)
        sum += MAX (CLEARANCE
                      - fabs ((x - arrow->tail.x) * dy - (y - arrow->tail.y) * dx) / hypot (dx, dy),
                    0);
    }
  return sum;
}

/* Returns the height of the event at @moment, or a negative number if it has none. */
static double
moment_y (const QuoFigureLayout *self, guint moment)
{
  guint32 event = QUO_FIGURE_MOMENT (self, moment)->event;
  guint lane = event != QUO_NO_EVENT
                 ? quo_figure_lane (self, quo_trace_node (self->story->trace, event))
                 : QUO_FIGURE_NONE;

  for (guint i = 0; i < self->arrows->len; i++)
    if (QUO_FIGURE_ARROW (self, i)->end == moment && QUO_FIGURE_ARROW (self, i)->is_lost)
      return QUO_FIGURE_ARROW (self, i)->head.y;
  return lane != QUO_FIGURE_NONE ? QUO_FIGURE_Y (self, lane) : -1;
}

/* As measure_crowding(), but also for the edges of a band, where dots and arrows end. */
static double
event_crowding (const QuoFigureLayout *self, guint moment, double x, double y)
{
  double middle = measure_crowding (self, moment, x, y);

  return !self->clears_events ? middle
                              : 4 * middle + measure_crowding (self, moment, x, y - QUO_FIGURE_BAR)
                                  + measure_crowding (self, moment, x, y + QUO_FIGURE_BAR);
}

/* Whether @moment can move to @x without passing or covering a neighbour, or squeezing a name. */
static gboolean
may_move (const QuoFigureLayout *self, guint moment, double x)
{
  for (guint i = 0; i < self->bands->len; i++)
    {
      const QuoFigureBand *band = QUO_FIGURE_BAND (self, i);

      if ((band->start == moment && QUO_FIGURE_X (self, band->end) - x < band->width - 4)
          || (band->end == moment && x - QUO_FIGURE_X (self, band->start) < band->width - 4))
        return FALSE;
    }
  for (guint other = moment - 1; other <= moment + 1; other += 2)
    if (moment_y (self, other) == moment_y (self, moment)
        && fabs (x - QUO_FIGURE_X (self, other)) < LANE_GAP)
      return FALSE;
  return !QUO_FIGURE_MOMENT (self, moment)->is_tied
         && !QUO_FIGURE_MOMENT (self, moment + 1)->is_tied && x >= QUO_FIGURE_X (self, moment - 1)
         && x <= QUO_FIGURE_X (self, moment + 1);
}

/* Moves each step a little, within its neighbours, where an arrow would pass through it. */
static void
dodge_arrows (QuoFigureLayout *self)
{
  for (guint m = 1; m + 1 < self->moments->len; m++)
    {
      QuoFigureMoment *moment = QUO_FIGURE_MOMENT (self, m);
      double start = moment->x, y = moment_y (self, m);
      double least = event_crowding (self, m, start, y);

      for (int step = 1; step <= 24 && least > 0; step++)
        {
          double x = start + (step % 2 != 0 ? 0.75 : -0.75) * step;
          double crowding = event_crowding (self, m, x, y);

          if (crowding < least && may_move (self, m, x))
            {
              least = crowding;
              moment->x = x;
            }
        }
      for (guint i = 0; moment->x != start && i < self->arrows->len; i++)
        if (QUO_FIGURE_ARROW (self, i)->start == m || QUO_FIGURE_ARROW (self, i)->end == m
            || QUO_FIGURE_ARROW (self, i)->is_lost)
          aim (self, QUO_FIGURE_ARROW (self, i));
    }
}

/* Returns the share of the spare room that goes to the gap before @nth. */
static double
spare_share (const QuoFigureLayout *self, guint nth)
{
  const QuoFigureMoment *moment = QUO_FIGURE_MOMENT (self, nth);
  QuoTrace *trace = self->story->trace;

  if (!self->evens_gaps || moment->is_tied)
    return moment->gap + moment->extra;
  if (moment->event == QUO_NO_EVENT || moment[-1].event == QUO_NO_EVENT)
    return BORDER_GAP;
  if (quo_trace_time (trace, moment->event) == quo_trace_time (trace, moment[-1].event))
    return STEP_GAP;
  return MIN (moment->gap, LEAP_GAP) + LANE_GAP;
}

/* Spreads the moments over the figure's width. Returns FALSE if they had to be squeezed. */
gboolean
quo_figure_stretch (QuoFigureLayout *self)
{
  double total = 0, shares = 0;

  for (guint i = 1; i < self->moments->len; i++)
    {
      total += QUO_FIGURE_MOMENT (self, i)->gap + QUO_FIGURE_MOMENT (self, i)->extra;
      shares += spare_share (self, i);
    }
  QUO_FIGURE_X (self, 0) = self->area.x;
  for (guint i = 1; i < self->moments->len; i++)
    QUO_FIGURE_X (self, i)
      = QUO_FIGURE_X (self, i - 1)
        + (QUO_FIGURE_MOMENT (self, i)->gap + QUO_FIGURE_MOMENT (self, i)->extra)
            * MIN (self->area.width / total, 1)
        + MAX (self->area.width - total, 0) * spare_share (self, i) / shares;
  for (guint i = 0; i < self->arrows->len; i++)
    aim (self, QUO_FIGURE_ARROW (self, i));
  dodge_arrows (self);
  dodge_arrows (self);
  return total <= self->area.width;
}

static double
sum_crowding (const QuoFigureLayout *self)
{
  double sum = 0;

  for (guint m = 1; m + 1 < self->moments->len; m++)
    sum += event_crowding (self, m, QUO_FIGURE_X (self, m), moment_y (self, m));
  return sum;
}

/* Adds room on one side of each step that an arrow still passes through. */
void
quo_figure_clear_events (QuoFigureLayout *self)
{
  double least = sum_crowding (self);

  for (guint m = 1; m + 1 < self->moments->len; m++)
    for (guint i = 0;
         i < 6 && event_crowding (self, m, QUO_FIGURE_X (self, m), moment_y (self, m)) > 1; i++)
      {
        QuoFigureMoment *moment = QUO_FIGURE_MOMENT (self, m + i % 2);
        double room = 12 << i / 2;

        moment->extra += room;
        if (quo_figure_stretch (self) && sum_crowding (self) < least - 1)
          least = sum_crowding (self);
        else
          moment->extra -= room;
        quo_figure_stretch (self);
      }
}
