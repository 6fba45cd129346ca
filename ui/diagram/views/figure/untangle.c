/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Removes crossings by a local search. It moves the moments and lanes around each flaw, and keeps a
 * move that lowers the cost of the whole row. The size of the row and the order of events stay. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"

#include <math.h>
#include <string.h>

/* The comparisons of two shapes that a search with the effort 1 may make. */
#define TESTS_MAX 14e6

/* The weights of a change to the distances between moments, and between lanes. Widths stand for
 * latencies, and lanes would become uneven if they gave way instead. */
#define MOMENT_STIFFNESS 8.0
#define LANE_STIFFNESS   48.0

/* An arrow behind a chip seems to start there, which is worse than a crossed label. */
#define CHIP_WEIGHT 2.0

/* The name of a role cannot make way for an arrow, so the moments have to. */
#define NAME_WEIGHT 4.0

/* A move must lower the cost by this much. */
#define GAIN_MIN 2.0

/* The lengths of the moves, in the order in which they are tried, px. */
static const double distances[] = { 20, 48, 100, 8, 190, 32 };

/* Something that arrows should avoid: a label, a tag, the text of a band, or an end of an arrow. */
typedef struct
{
  double cost;
  QuoBox box;
  guint moments[2];
} Spot;

/* What a move changes. Everything else is derived from it. */
typedef struct
{
  GArray *moments, *lanes, *labels;
} Positions;

typedef struct
{
  QuoFigureRow *row;
  Positions even; /* before the search */
  Positions best;
  double cost;               /* of @best */
  double *earliest, *latest; /* by moment */
  guint64 n_tests_max;
  gboolean ignores_labels;
} Untangler;

static void
copy_elements (GArray *to, GArray *from)
{
  g_assert (to->len == from->len);
  if (from->len > 0)
    memcpy (to->data, from->data, (gsize) from->len * g_array_get_element_size (from));
}

static void
copy_positions (Positions to, Positions from)
{
  copy_elements (to.moments, from.moments);
  copy_elements (to.lanes, from.lanes);
  copy_elements (to.labels, from.labels);
}

static Positions
positions_of (const QuoFigureRow *row)
{
  return (Positions){ row->moments, row->lanes, row->labels };
}

static guint
count_spots (const QuoFigureRow *row)
{
  return 2 * row->labels->len + row->tags->len + row->bands->len + 2 * row->arrows->len;
}

static Spot
event_spot (const QuoFigureRow *row, guint moment, QuoPoint at)
{
  return (Spot){ quo_figure_crowding_cost (row, moment, at),
                 { at.x - 3, at.y - 3, 6, 6 },
                 { moment, moment } };
}

static Spot
label_spot (const QuoFigureRow *row, const QuoFigureLabel *label)
{
  Spot spot = { label->cost, label->box, { label->moment, label->last } };

  if (label->is_placed && (label->note == NULL || label->cost >= QUO_FIGURE_CROSSING))
    return spot;
  spot.box
    = label->anchor == QUO_ANCHOR_ARROWS
        ? QUO_FIGURE_ARROW (row, label->arrow)->box
        : quo_glyph_box (QUO_FIGURE_X (row, label->moment),
                         QUO_FIGURE_Y (row, label->lane) - QUO_FIGURE_LINE, 0, 2 * QUO_FIGURE_LINE);
  spot.box = quo_figure_grow (spot.box, label->sizes[1].x / 2, 0);
  return spot;
}

/* A crossed crown or padlock and a wrapped text are lesser flaws than a crossed text. */
static Spot
band_spot (const QuoFigureRow *row, QuoFigureBand *band)
{
  quo_figure_slide_text (row, band);

  Spot spot = { (quo_figure_is_state (band) ? NAME_WEIGHT : 1) * band->cost,
                band->text_box,
                { band->start, band->end } };
  QuoBox emblem = { band->box.x + 5, band->box.y + 3, 8, band->box.height - 6 };

  if (band->texts[0] != NULL && band->mark.text != band->texts[0])
    spot.cost += QUO_FIGURE_FLAW;
  if (band->mark.kind == QUO_LANE_LEADER || band->mark.kind == QUO_LANE_LOCK)
    {
      spot.cost += quo_figure_crossing_cost (row, emblem) / 4;
      spot.box = band->cost > 0 ? spot.box : emblem;
    }
  return spot;
}

/* The spots are numbered: labels, their dots, tags, bands, and then the ends of arrows. */
static Spot
measure_spot (QuoFigureRow *row, guint n)
{
  if (n < row->labels->len)
    return label_spot (row, QUO_FIGURE_LABEL (row, n));
  row->n_tests += row->arrows->len;
  n -= row->labels->len;
  if (n < row->labels->len)
    {
      const QuoFigureLabel *label = QUO_FIGURE_LABEL (row, n);

      return !label->has_dot ? (Spot){ 0 }
                             : event_spot (row, label->moment,
                                           quo_glyph_point (QUO_FIGURE_X (row, label->moment),
                                                            QUO_FIGURE_Y (row, label->lane)));
    }
  n -= row->labels->len;
  if (n < row->tags->len)
    {
      const QuoFigureTag *tag = QUO_FIGURE_TAG (row, n);
      QuoBox box = quo_figure_tag_box (row, tag);

      return (Spot){ CHIP_WEIGHT * quo_figure_crossing_cost (row, box),
                     box,
                     { tag->moment, tag->moment } };
    }
  n -= row->tags->len;
  if (n < row->bands->len)
    return band_spot (row, QUO_FIGURE_BAND (row, n));
  n -= row->bands->len;

  const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (row, n / 2);

  return n % 2 == 0 ? event_spot (row, arrow->start, arrow->mark.from)
                    : event_spot (row, arrow->end, arrow->mark.to);
}

static double
strain (double length, double even)
{
  return (length - even) * (length - even) / (length + even);
}

/* Returns the cost of the located row, or at least @limit. */
static double
measure_row (const Untangler *self, double limit)
{
  QuoFigureRow *row = self->row;
  const QuoFigureMoment *moments = &g_array_index (self->even.moments, QuoFigureMoment, 0);
  const QuoFigureLane *lanes = &g_array_index (self->even.lanes, QuoFigureLane, 0);
  double cost = 0;

  for (guint m = 1; m < row->moments->len; m++)
    cost += MOMENT_STIFFNESS
            * strain (QUO_FIGURE_X (row, m) - QUO_FIGURE_X (row, m - 1),
                      moments[m].x - moments[m - 1].x);
  for (guint i = 1; i < row->lanes->len; i++)
    cost
      += LANE_STIFFNESS
         * strain (QUO_FIGURE_Y (row, i) - QUO_FIGURE_Y (row, i - 1), lanes[i].y - lanes[i - 1].y);
  for (guint n = row->labels->len; n < count_spots (row) && cost < limit; n++)
    cost += measure_spot (row, n).cost;
  return cost < limit && !self->ignores_labels ? cost + quo_figure_place_labels (row, limit - cost)
                                               : cost;
}

static gboolean
is_exhausted (const Untangler *self)
{
  return self->row->n_tests >= self->n_tests_max;
}

/* Keeps the latest move if it improves both the spot @n, which cost @before, and the row. Otherwise
 * it is undone. */
static gboolean
judge_move (Untangler *self, guint n, double before)
{
  QuoFigureRow *row = self->row;

  quo_figure_locate (row);

  double own = n < row->labels->len ? quo_figure_place_alone (row, n, before - GAIN_MIN)
                                    : measure_spot (row, n).cost;
  double cost = own < before - GAIN_MIN ? measure_row (self, self->cost - GAIN_MIN) : INFINITY;

  if (cost >= self->cost - GAIN_MIN || quo_figure_place_brackets (row) > row->tracks)
    {
      copy_positions (positions_of (row), self->best);
      return FALSE;
    }
  self->cost = cost;
  copy_positions (self->best, positions_of (row));
  return TRUE;
}

/* Moves @moment by up to @distance. It pushes its neighbours, or all moments on that side give way
 * in proportion. Returns FALSE if it can hardly move. */
static gboolean
move_moment (const Untangler *self, guint moment, double distance, gboolean is_proportional)
{
  QuoFigureRow *row = self->row;
  const double *bounds = distance > 0 ? self->latest : self->earliest;
  double spare = fabs (bounds[moment] - QUO_FIGURE_X (row, moment));

  if (spare < fabs (distance) / 2)
    return FALSE;

  double share = fmin (fabs (distance) / spare, 1);

  if (!is_proportional)
    quo_figure_move_moment (row, moment,
                            QUO_FIGURE_X (row, moment) + copysign (share * spare, distance));
  for (guint m = 1; is_proportional && m < QUO_FIGURE_LAST (row); m++)
    if (distance > 0 ? m >= moment : m <= moment)
      QUO_FIGURE_X (row, m) += share * (bounds[m] - QUO_FIGURE_X (row, m));
  return TRUE;
}

/* Returns by moment whether it belongs to @spot or to an arrow that comes near it. */
static gboolean *
find_involved (const QuoFigureRow *row, const Spot *spot)
{
  gboolean *is_involved = g_new0 (gboolean, row->moments->len);
  QuoBox near = quo_figure_grow (spot->box, 12, 3);

  is_involved[spot->moments[0]] = is_involved[spot->moments[1]] = TRUE;
  quo_each (const QuoFigureArrow, arrow, row->arrows)
    if (quo_figure_depth (arrow->mark.from, arrow->mark.to, &near) > 0)
      is_involved[arrow->start] = is_involved[arrow->end] = TRUE;
  return is_involved;
}

/* Tries to move the lanes next to @spot away from it. */
static gboolean
try_lanes (Untangler *self, guint n, const Spot *spot, double distance)
{
  QuoFigureRow *row = self->row;

  for (guint lane = 0; lane < row->lanes->len; lane++)
    {
      gboolean is_above
        = lane == 0 || QUO_FIGURE_Y (row, lane - 1) < spot->box.y + spot->box.height;
      gboolean is_below = lane + 1 == row->lanes->len || QUO_FIGURE_Y (row, lane + 1) > spot->box.y;

      for (int side = -1; is_above && is_below && side <= 1; side += 2)
        if (quo_figure_move_lane (row, lane, side * distance) && judge_move (self, n, spot->cost))
          return TRUE;
    }
  return FALSE;
}

/* Returns whether a move of @distance has improved the spot @n. */
static gboolean
improve (Untangler *self, guint n, const Spot *spot, double distance)
{
  g_autofree gboolean *is_involved = find_involved (self->row, spot);

  for (guint way = 0; way < 2; way++)
    for (guint m = 1; m < QUO_FIGURE_LAST (self->row) && !is_exhausted (self); m++)
      for (int side = -1; is_involved[m] && side <= 1; side += 2)
        if (move_moment (self, m, side * distance, way == 0) && judge_move (self, n, spot->cost))
          return TRUE;
  if (try_lanes (self, n, spot, distance / 3))
    return TRUE;
  quo_figure_locate (self->row);
  return FALSE;
}

/* Improves the spots that cost at least @least, until no move helps. */
static void
descend (Untangler *self, double least)
{
  for (guint pass = 0, n_idle = 0; n_idle < G_N_ELEMENTS (distances) && !is_exhausted (self);
       pass++)
    {
      n_idle++;
      for (guint n = self->ignores_labels ? self->row->labels->len : 0;
           n < count_spots (self->row) && !is_exhausted (self); n++)
        {
          Spot spot = measure_spot (self->row, n);

          if (spot.cost >= least
              && improve (self, n, &spot, distances[pass % G_N_ELEMENTS (distances)]))
            n_idle = 0;
        }
    }
}

/* Takes the present positions as the best. */
static void
restart (Untangler *self, gboolean ignores_labels, double n_tests)
{
  self->ignores_labels = ignores_labels;
  self->n_tests_max = self->row->n_tests + (guint64) n_tests;
  quo_figure_locate (self->row);
  self->cost = measure_row (self, INFINITY);
  copy_positions (self->best, positions_of (self->row));
}

static guint
count_crossed (QuoFigureRow *row)
{
  guint n_crossed = 0;

  for (guint n = row->labels->len; n < count_spots (row); n++)
    n_crossed += measure_spot (row, n).cost >= QUO_FIGURE_CROSSING;
  return n_crossed;
}

/* A phase begins at its first step, as far as its heading allows. */
static void
align_borders (QuoFigureRow *row)
{
  for (guint i = row->phases->len; i-- > 1;)
    {
      guint border = QUO_FIGURE_PHASE (row, i)->start;
      double x = QUO_FIGURE_X (row, border + 1) - QUO_FIGURE_MOMENT (row, border + 1)->gap;

      quo_each (const QuoFigurePair, pair, row->pairs)
        if (pair->from == border)
          x = fmin (x, QUO_FIGURE_X (row, pair->to) - pair->distance);
      QUO_FIGURE_X (row, border) = fmax (x, QUO_FIGURE_X (row, border));
    }
}

/* Untangles a spaced row, and places its labels and the texts of its bands. The rows of one figure
 * share an @effort of about 1. */
void
quo_figure_untangle (QuoFigureRow *self, double effort)
{
  g_autoptr (GArray) even_moments = g_array_copy (self->moments),
                     even_lanes = g_array_copy (self->lanes);
  g_autoptr (GArray) moments = g_array_copy (self->moments), lanes = g_array_copy (self->lanes);
  g_autoptr (GArray) labels = g_array_copy (self->labels);
  g_autofree double *earliest = g_new0 (double, self->moments->len);
  g_autofree double *latest = g_new0 (double, self->moments->len);
  Untangler search = {
    .row = self,
    .even = { even_moments, even_lanes },
    .best = { moments, lanes, labels },
    .earliest = earliest,
    .latest = latest,
  };

  quo_figure_find_bounds (self, earliest, latest);
  /* Chips and bands come first: that search is cheap, and labels have more places to go. It is undone
   * if it clears none, or leaves a label without a place. */
  restart (&search, TRUE, 0.2 * effort * TESTS_MAX);

  guint n_crossed = count_crossed (self);

  descend (&search, QUO_FIGURE_CROSSING);
  restart (&search, FALSE, 0.8 * effort * TESTS_MAX);
  if (search.cost >= QUO_FIGURE_NO_PLACE || (n_crossed > 0 && count_crossed (self) >= n_crossed))
    {
      copy_elements (self->moments, even_moments);
      copy_elements (self->lanes, even_lanes);
      restart (&search, FALSE, 0.8 * effort * TESTS_MAX);
      descend (&search, QUO_FIGURE_NO_PLACE);
    }
  descend (&search, QUO_FIGURE_CROSSING);
  descend (&search, QUO_FIGURE_FLAW);
  align_borders (self);
  quo_figure_place_brackets (self);
  quo_each (QuoFigureBand, band, self->bands)
    quo_figure_slide_text (self, band);
}
