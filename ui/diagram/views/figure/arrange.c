/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Spreads a row over its room, and makes more room where a label has no place. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"

#include <math.h>

/* After so many failures, a label may enlarge the page. */
#define GROWTH_FAILURES 5
#define ROUNDS_MAX      60

/* The height that the ends of an arrow take above and below its label, and that a note's pointer takes. */
#define ENDS_ROOM 15.0

/* Returns the number of arrows that pass below @lane just before @moment. */
static guint
count_passing (const QuoFigureRow *self, guint lane, guint moment)
{
  guint n = 0;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, i);

      n += arrow->start < moment && moment <= arrow->end && MIN (arrow->from, arrow->to) <= lane
           && lane < MAX (arrow->from, arrow->to);
    }
  return n;
}

/* Raises the least distance @length to @wanted, or as far as the row keeps its size. */
static void
raise_within (QuoFigureRow *self, double *length, double wanted, gboolean may_grow)
{
  double before = *length;

  *length = MAX (before, wanted);

  QuoPoint size = quo_figure_least_size (self);
  double excess = MAX (size.x - self->size.x, size.y - self->size.y);

  if (excess > 0 && !may_grow)
    *length = MAX (before, wanted - excess - 1);
}

static gboolean
is_stale (const QuoFigureRow *self, guint lane)
{
  quo_each (const QuoFigureLabel, label, self->labels)
    if (label->anchor == QUO_ANCHOR_STALE && label->lane == lane)
      return TRUE;
  return FALSE;
}

/* Returns the lane below which @label needs room: that with the most room among those it can use. A
 * message that is lost, or that crosses an edge of the row, passes only some of the lanes between its
 * sender and its receiver. */
static guint
find_gap (const QuoFigureRow *self, const QuoFigureLabel *label)
{
  const QuoFigureLane *all = QUO_FIGURE_LANE (self, 0);
  guint best = label->lane;

  if (label->anchor == QUO_ANCHOR_LANE && best > 0 && label->n_failures <= GROWTH_FAILURES)
    return all[best - 1].extra > all[best].extra || is_stale (self, best) ? best - 1 : best;
  if (label->anchor != QUO_ANCHOR_ARROWS)
    return best;

  const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, label->arrow);
  QuoBox box
    = label->note != NULL && arrow->is_lost ? (QuoBox){ .y = arrow->mark.to.y } : arrow->box;

  best = 0;
  while (best + 1 < self->lanes->len && all[best + 1].y < box.y)
    best++;
  for (guint lane = best + 1; lane < self->lanes->len && all[lane].y < box.y + box.height; lane++)
    best = all[lane].extra > all[best].extra ? lane : best;
  return best;
}

/* Returns the extra room below @lane in which a label of @height fits. */
static double
find_extra (const QuoFigureRow *self, const QuoFigureLabel *label, guint lane, double height)
{
  gboolean is_halved = FALSE;

  height += label->anchor == QUO_ANCHOR_ARROWS || label->note != NULL ? ENDS_ROOM : 6;
  quo_each (const QuoFigureBand, cut, self->bands)
    is_halved |= cut->mark.kind == QUO_LANE_CUT && cut->lane == lane && cut->start <= label->last
                 && label->moment <= cut->end;
  return (is_halved ? 2 * height - 6 : height)
         - (lane + 1 < self->lanes->len ? QUO_FIGURE_LANE_ROOM : 5);
}

/* Reserves room for a label below @lane, and after further failures beside what it names: first on the
 * side with fewer arrows. Each failure reserves more. */
static void
make_room (QuoFigureRow *self, QuoFigureLabel *label, guint lane, gboolean has_grown)
{
  guint before = MAX (label->moment, 1), after = MIN (label->last + 1, QUO_FIGURE_LAST (self));
  gboolean is_before = count_passing (self, lane, before) < count_passing (self, lane, after);
  guint n = ++label->n_failures;
  QuoFigureMoment *moment = QUO_FIGURE_MOMENT (self, is_before == (n % 2 == 0) ? before : after);
  QuoPoint size = label->sizes[1];
  double share = 1 + 0.5 * MAX ((int) n - GROWTH_FAILURES, 0);
  gboolean may_grow = n >= GROWTH_FAILURES || has_grown;

  raise_within (self, &QUO_FIGURE_LANE (self, lane)->extra,
                find_extra (self, label, lane, share * size.y), may_grow);
  if (n > 1 && (label->note == NULL || n > GROWTH_FAILURES))
    raise_within (self, &moment->gap, share * (size.x + 12) / 2, may_grow && n != GROWTH_FAILURES);
  /* A note or a broadcast may take all places below an event, however much room there is. */
  if (n > GROWTH_FAILURES + 1 && label->anchor == QUO_ANCHOR_LANE)
    raise_within (self,
                  label->lane > 0 ? &QUO_FIGURE_LANE (self, label->lane - 1)->extra
                                  : &self->headroom,
                  size.y + ENDS_ROOM, TRUE);
  /* A tall chip may fill all of that distance, so a label at a dot needs room in addition to it. */
  if (n > GROWTH_FAILURES + 2 && label->has_dot)
    moment->gap = fmax (moment->gap, moment->x - moment[-1].x + size.x / 2 + 6);
}

/* Returns one more than the most failures of a label without a place, or 0 if all have one. */
static guint
count_failures (const QuoFigureRow *self)
{
  guint n = 0;

  quo_each (const QuoFigureLabel, label, self->labels)
    if (!label->is_placed)
      n = MAX (n, label->n_failures + 1);
  return n;
}

/* Spreads the row over @room, and enlarges it until every label has a place. Before that, it tries to
 * untangle the row with @effort. */
void
quo_figure_arrange (QuoFigureRow *self, QuoPoint room, double effort)
{
  gboolean has_grown = self->size.x > room.x || self->size.y > room.y;
  g_autofree guint *gaps = g_new0 (guint, self->labels->len + 1);

  for (guint round = 1;; round++)
    {
      quo_figure_space (self, room);
      quo_figure_place_labels (self, INFINITY);
      if (count_failures (self) == GROWTH_FAILURES && effort > 0 && !has_grown)
        {
          quo_figure_untangle (self, effort);
          effort = 0;
        }
      if ((count_failures (self) == 0 && round > 1) || round == ROUNDS_MAX)
        return;
      /* Making room moves the lanes, so all gaps are found first. */
      for (guint i = 0; i < self->labels->len; i++)
        gaps[i] = find_gap (self, QUO_FIGURE_LABEL (self, i));
      for (guint i = 0; i < self->labels->len; i++)
        {
          QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);

          /* A flawed place earns more height once, but never a larger page. */
          if (!label->is_placed || (round == 1 && label->cost >= QUO_FIGURE_FLAW))
            make_room (self, label, gaps[i], has_grown && !label->is_placed);
        }
    }
}
