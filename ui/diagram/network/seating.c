/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where cards and people stand, and how large they are. Each combination of size, arrangement and
 * margins has a cost, and the cheapest one wins. */

#include "diagram/network/deck-private.h"

#include "diagram/shared/graph-layout.h"

#include <math.h>
#include <string.h>

#define UNIT_MIN    11.0 /* px */
#define UNIT_LESSON 14.0 /* a lesson avoids smaller text */
#define UPRIGHT_MAX 600.0
#define IMPOSSIBLE  1e9
#define GRID_COST   14.0
#define TURN_FREE   (G_PI / 6)

/* In units. */
#define EDGE        1.0
#define GAP_MIN     1.1
#define NAME_CUT    8.0 /* the width of a name that has no room */
#define CARGO_PAD   4.0 /* of an arrow, beyond the text of its label */
#define STRETCH_MAX 20.0
#define AMPLE       15  /* the margin for a person with ample arrows */
#define NAME        1.9 /* the height of a person's name */

/* The room for the arrows between a person and a card: from ample to minimal, and its cost. */
static const double arms[2][4] = { { 10.5, 8.4, 6.5, 2.5 }, { 5.5, 4.4, 3.4, 1.2 } };
static const double arm_costs[] = { 0, 2, 9, 30 };

/* Room to leave at the left, right, top and bottom for people or a callout. */
static const float margins[][4] = {
  { 0, 0, 0, 0 },
  { AMPLE, AMPLE, 0, 0 },
  { AMPLE, 0, 0, 0 },
  { 0, AMPLE, 0, 0 },
  { 12.4F, 12.4F, 0, 0 },
  { 11, 11, 0, 0 },
  { 11, 0, 0, 0 },
  { 0, 11, 0, 0 },
  { 0, 0, 0, 9 },
  { 0, 0, 11, 0 },
  { 0, 0, 9, 0 },
  { 0, 0, 9, 9 },
  { 0, 0, 6.8F, 0 },
  { 0, 0, 6.8F, 6.8F },
  { 0, 0, 0, 11.5F },
  { AMPLE, AMPLE, 0, 9 },
  { AMPLE, AMPLE, 0, 11.5F },
  { 12.4F, 12.4F, 0, 9 },
  { 12.4F, 12.4F, 0, 11.5F },
  { 11, 11, 0, 9 },
  { 11, 11, 0, 11.5F },
};

/* Returns how much longer than ample the arrows of people must be for their labels, in units. */
static double
stretch (const QuoDeck *self)
{
  return self->cargo > arms[0][1] ? MIN (self->cargo + CARGO_PAD - arms[0][0], STRETCH_MAX) : 0;
}

/* A lesson on a phone. It departs from the scenario's positions, which are meant for a wide pane. */
static gboolean
is_upright (const QuoDeck *self)
{
  return self->is_lesson && self->seated.width < UPRIGHT_MAX;
}

/* The weight of the size and places of pinned cards against the room for arrows. A card that the
 * user drops beside another must not shrink them all. */
static double
firmness (const QuoDeck *self, gboolean is_pinned)
{
  return is_pinned && !self->is_lesson && self->surveyed.still < 0 ? 10 : 1;
}

/* The cost of each unit by which a card is pushed from its place. */
static double
push_cost (const QuoDeck *self, const QuoSeating *seating)
{
  return seating->is_pinned ? 30 * firmness (self, TRUE) : 6;
}

static gboolean
is_inside (const QuoDeck *self, QuoBox box)
{
  return box.x >= 3 && box.y >= 3 && box.x + box.width <= self->seated.width - 3
         && box.y + box.height <= self->seated.height - 3;
}

/* Pushes two cards apart along the shorter way, or the longer one if @is_stuck. Returns
 * whether they were too close. */
static gboolean
push_apart (QuoBox *a, QuoBox *b, double gap, float share_of_a, gboolean is_stuck)
{
  QuoPoint one = quo_box_center (*a), other = quo_box_center (*b);
  float dx = (float) ((a->width + b->width) / 2 + gap) - fabsf (one.x - other.x);
  float dy = (float) ((a->height + b->height) / 2 + gap) - fabsf (one.y - other.y);

  if (dx <= 1 || dy <= 1)
    return FALSE;
  dx = (dx < dy) != is_stuck ? copysignf (dx, other.x - one.x) : 0;
  dy = dx == 0 ? copysignf (dy, other.y - one.y) : 0;
  a->x -= dx * share_of_a;
  a->y -= dy * share_of_a;
  b->x += dx * (1 - share_of_a);
  b->y += dy * (1 - share_of_a);
  return TRUE;
}

static gboolean
push_all (const QuoDeck *self, QuoSeating *seating, guint fixed, gboolean is_stuck)
{
  gboolean has_moved = FALSE;

  for (guint i = 0; i < self->n_nodes; i++)
    for (guint k = 0; k < i; k++)
      has_moved |= push_apart (&seating->boxes[k], &seating->boxes[i], GAP_MIN * seating->unit,
                               k == fixed   ? 0
                               : i == fixed ? 1
                                            : 0.5F,
                               is_stuck);
  return has_moved;
}

/* Returns the width of a card, in units. */
static double
card_width (const QuoDeck *self, guint level, gboolean is_whole)
{
  const QuoNeeds *needs = &self->needs[level];
  double inner
    = fmax (fmax (needs->head, needs->label + 0.7 + needs->content), is_whole ? needs->whole : 0);

  if (self->seated.is_flat)
    inner = needs->head
            + (needs->content > 0
                 ? fmax (needs->label + 0.7 + needs->content, is_whole ? needs->whole_row : 0) + 0.9
                 : 0);
  return fmax (inner + 1.9, level > 0 || self->surveyed.is_topology ? 6 : 10.5);
}

/* Returns the size of a page that has room for a grid of whole cards, px. */
QuoPoint
quo_deck_size (QuoDeck *self, const QuoView *view)
{
  double columns = ceil (sqrt (self->n_nodes)), height = 0;

  self->view = view;
  if (quo_deck_survey (self, view))
    self->seated.width = 0;
  for (guint i = 0; i < self->n_nodes; i++)
    height = fmax (height, quo_deck_card_height (self, 0, i));
  return quo_glyph_point (ceil (UNIT_LESSON * (columns * (card_width (self, 0, TRUE) + 5) - 3)),
                          ceil (UNIT_LESSON
                                * (columns * (height + 5) + (self->n_people > 0 ? 9 : 0))));
}

static void
size_cards (const QuoDeck *self, QuoSeating *seating)
{
  double unit = seating->unit, width = card_width (self, seating->level, seating->is_whole);

  for (guint i = 0; i < self->n_nodes; i++)
    seating->boxes[i]
      = quo_glyph_box (0, 0, round (width * unit),
                       round (quo_deck_card_height (self, seating->level, i) * unit));
}

/* Returns FALSE if no arrangement can keep cards of this size apart: none is denser than a grid. */
static gboolean
may_fit (const QuoDeck *self, const QuoSeating *seating)
{
  /* push_apart() tolerates 1 px, and the rest allows for rounding. */
  double gap = GAP_MIN * seating->unit - 1.1, lowest = G_MAXDOUBLE;

  for (guint i = 0; i < self->n_nodes; i++)
    lowest = MIN (lowest, seating->boxes[i].height);

  double n_columns = floor ((self->seated.width - 6 + gap) / (seating->boxes[0].width + gap));
  double n_rows = floor ((self->seated.height - 6 + gap) / (lowest + gap));

  return n_columns * n_rows >= self->n_nodes;
}

/* Puts the sized cards at their places, and then moves those that overlap, except @fixed. Returns
 * whether all are apart. */
static gboolean
put_cards (const QuoDeck *self, QuoSeating *seating, guint fixed)
{
  gboolean has_moved = TRUE;

  for (guint i = 0; i < self->n_nodes; i++)
    seating->boxes[i]
      = quo_box_around ((QuoPoint){ seating->map.x + seating->places[i].x * seating->map.width,
                                    seating->map.y + seating->places[i].y * seating->map.height },
                        seating->boxes[i].width, seating->boxes[i].height);
  for (guint round = 0; round < (fixed < self->n_nodes ? 60U : 16U) && has_moved; round++)
    {
      for (QuoBox *box = seating->boxes; box < seating->boxes + self->n_nodes; box++)
        {
          box->x = (float) MAX (MIN (box->x, self->seated.width - 4 - box->width), 4);
          box->y = (float) MAX (MIN (box->y, self->seated.height - 4 - box->height), 4);
          if (!is_inside (self, *box))
            return FALSE;
        }
      has_moved = push_all (self, seating, fixed, round >= 16 && round % 8 == 0);
    }
  for (guint i = 0; i < self->n_nodes; i++)
    seating->centers[i] = quo_box_center (seating->boxes[i]);
  return !has_moved;
}

/* Stretches the places over the pane within @margin, but keeps neighbours within reach. */
static gboolean
find_map (const QuoDeck *self, QuoSeating *seating, const float margin[4])
{
  const double pane[2] = { self->seated.width, self->seated.height },
               reach[2]
               = { self->surveyed.still >= 0 ? fmax (20, pane[0] / 2 / seating->unit) : 20, 12 };
  double unit = seating->unit, size[2] = { seating->boxes[0].width, 0 }, origin[2], scale[2];

  seating->map = quo_glyph_box (0, 0, pane[0], pane[1]);
  if (seating->is_pinned)
    return TRUE;
  for (guint i = 0; i < self->n_nodes; i++)
    size[1] = MAX (size[1], seating->boxes[i].height);
  for (gsize axis = 0; axis < 2; axis++)
    {
      double low = 1, high = 0, nearest = 0,
             edge = self->is_lesson && axis == 0 ? 1.7 * EDGE : EDGE;
      double start = (margin[2 * axis] + edge) * unit + size[axis] / 2;
      double room = pane[axis] - start - (margin[2 * axis + 1] + edge) * unit - size[axis] / 2;

      for (const QuoPoint *a = seating->places; a < seating->places + self->n_nodes; a++)
        {
          low = MIN (low, axis == 0 ? a->x : a->y);
          high = MAX (high, axis == 0 ? a->x : a->y);
          for (const QuoPoint *b = seating->places; b < a; b++)
            {
              double apart[2] = { fabsf (a->x - b->x), fabsf (a->y - b->y) };

              if (apart[axis] >= apart[1 - axis] && (nearest <= 0 || apart[axis] < nearest))
                nearest = apart[axis];
            }
        }
      if (room < -1.2 * edge * unit)
        return FALSE;
      scale[axis] = high - low > 0.02 ? MAX (room, 1) / (high - low) : pane[axis];
      scale[axis] = MIN (scale[axis], nearest > 0 ? (size[axis] + reach[axis] * unit) / nearest
                                                  : 1.5 * pane[axis]);
      origin[axis] = start + room / 2 - scale[axis] * (low + high) / 2;
    }
  seating->map = quo_glyph_box (origin[0], origin[1], scale[0], scale[1]);
  return TRUE;
}

static guint
count_obstacles (const QuoSeating *seating, guint n, guint from, guint to)
{
  guint count = 0;

  for (guint i = 0; i < n; i++)
    count += i != from && i != to && seating->boxes[i].width > 0
             && quo_segment_hits (seating->centers[from], seating->centers[to], seating->boxes[i]);
  return count;
}

/* Whether two cards of one region have a card of another between them, although their
 * positions do not ask for that. A partition between the regions would then need several lines. */
static gboolean
splits_region (const QuoDeck *self, const QuoSeating *seating)
{
  QuoScenario *scenario = quo_run_scenario (self->network->run);
  const QuoJson *nodes
    = scenario != NULL ? quo_json_get (quo_scenario_json (scenario), "nodes") : NULL;
  const char *regions[QUO_DECK_NODES];
  const double *x = self->seated.x, *y = self->seated.y;

  if (nodes == NULL || quo_json_kind (nodes) != QUO_JSON_ARRAY)
    return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    if ((regions[i] = quo_json_text (quo_json_get (quo_json_nth (nodes, i), "region"))) == NULL)
      return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    for (guint k = 0; k < i; k++)
      {
        const QuoBox *a = &seating->boxes[i], *b = &seating->boxes[k];
        QuoBox both = { MIN (a->x, b->x), MIN (a->y, b->y), 0, 0 };

        both.width = MAX (a->x + a->width, b->x + b->width) - both.x;
        both.height = MAX (a->y + a->height, b->y + b->height) - both.y;
        for (guint m = 0; m < self->n_nodes && g_str_equal (regions[i], regions[k]); m++)
          if (!g_str_equal (regions[m], regions[i]) && quo_boxes_overlap (&both, &seating->boxes[m])
              && ((x[m] - x[i]) * (x[m] - x[k]) > 0 || (y[m] - y[i]) * (y[m] - y[k]) > 0))
            return TRUE;
      }
  return FALSE;
}

/* Returns how far the cards have lost the shape of their places, from 0 to 1. It is the mean, over
 * all pairs, of the angle by which their direction has turned more than TURN_FREE. */
static double
measure_distortion (const QuoDeck *self, const QuoSeating *seating)
{
  const QuoPoint *places = seating->places, *centers = seating->centers;
  double sum = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    for (guint k = 0; k < i; k++)
      {
        double wanted = atan2 ((places[i].y - places[k].y) * self->seated.height,
                               (places[i].x - places[k].x) * self->seated.width);
        double actual = atan2f (centers[i].y - centers[k].y, centers[i].x - centers[k].x);

        sum += MAX (fabs (remainder (actual - wanted, 2 * G_PI)) - TURN_FREE, 0) / G_PI;
      }
  return 2 * sum / MAX (self->n_nodes * (self->n_nodes - 1), 1);
}

/* The cost of too little room for arrows, and of arrows that must bend around a card. A lesson and
 * pinned cards also pay for being pushed from their places, and others for losing their shape. */
static double
rate_cards (const QuoDeck *self, const QuoSeating *seating)
{
  gboolean has_bands = (self->surveyed.parts & QUO_CARD_QUORUM) != 0;
  gboolean keeps_places = self->is_lesson || self->surveyed.is_topology || seating->is_pinned;
  double worst = 0, sum = 0, pushed = 0, wide = self->is_lesson ? 14 : 12;
  double obstacle_cost = self->surveyed.still >= 0 ? 2 : 0.5;

  for (guint i = 0; keeps_places && i < self->n_nodes; i++)
    pushed
      += hypotf (seating->centers[i].x - seating->map.x - seating->places[i].x * seating->map.width,
                 seating->centers[i].y - seating->map.y
                   - seating->places[i].y * seating->map.height)
         / seating->unit;
  for (guint i = 0; i < self->n_nodes; i++)
    for (guint k = 0; k < i; k++)
      {
        const QuoBox *a = &seating->boxes[i], *b = &seating->boxes[k];
        double dx = MAX (a->x - b->x - b->width, b->x - a->x - a->width) / seating->unit;
        double dy = MAX (a->y - b->y - b->height, b->y - a->y - a->height) / seating->unit;
        double shortage = MAX (1 - MAX (dx / wide, dy / 6), 0);

        if (self->surveyed.is_topology)
          shortage = MAX (1 - MAX (dx, dy) / 3, 0) / 2;
        else if ((self->talks[i] >> k & 1) == 0 || has_bands)
          shortage = self->is_lesson ? MAX (1 - MAX (dx, dy) / 3, 0) / 2 : shortage / 2;
        else if (count_obstacles (seating, self->n_nodes, i, k) > 0)
          sum += obstacle_cost;
        worst = MAX (worst, shortage);
        sum += shortage * shortage;
      }
  /* In a still picture, cards that leave no room for an arrow cost more than their rows. */
  if (self->surveyed.still >= 0 && !self->is_lesson && worst > 0.7)
    worst *= 2;
  return 80 * worst * worst + 25 * sum / self->n_nodes + push_cost (self, seating) * pushed
         + (splits_region (self, seating) ? 200 : 0)
         + (keeps_places ? 0 : 2500 * measure_distortion (self, seating));
}

/* The cost of what a person's box and arrows are in the way of. */
static double
rate_person (const QuoDeck *self, const QuoSeating *seating, guint who)
{
  QuoBox box = quo_box_grow (seating->boxes[who], 0.4 * seating->unit);
  double cost = 0;

  if (!is_inside (self, seating->boxes[who]))
    return IMPOSSIBLE;
  if (self->is_lesson
      && (box.x < seating->unit || box.x + box.width > self->seated.width - seating->unit))
    cost += 5;
  for (guint i = 0; i < who; i++)
    if (seating->boxes[i].width > 0 && quo_boxes_overlap (&box, &seating->boxes[i]))
      return IMPOSSIBLE;
  for (guint i = 0; i < who; i++)
    {
      if (i == self->anchors[who] || (self->talks[who] >> i & 1) != 0)
        cost += count_obstacles (seating, who, who, i) * (i == self->anchors[who] ? 40 : 3);
      for (guint k = 0; k < MIN (i, self->n_nodes) && seating->boxes[i].width > 0; k++)
        if ((self->talks[i] >> k & 1) != 0
            && quo_segment_hits (seating->centers[i], seating->centers[k], box))
          cost += 16;
    }
  return cost;
}

/* Puts a person on a @side of their card: left, right, top or bottom. */
static void
put_person (const QuoDeck *self,
            QuoSeating *seating,
            guint who,
            guint side,
            double arm,
            double slide,
            double width)
{
  QuoBox card = seating->boxes[self->anchors[who]];
  QuoPoint at = quo_box_center (card);
  double unit = seating->unit, radius = QUO_PERSON_RADIUS * unit, sign = side % 2 == 0 ? -1 : 1;
  double height = 2 * radius + NAME * unit;

  if (side < 2)
    at = quo_glyph_point (at.x + sign * (card.width / 2 + arm * unit + width / 2),
                          at.y + slide * (height + unit));
  else
    at = quo_glyph_point (at.x + slide * (width + 5 * unit),
                          at.y + sign * (card.height / 2 + arm * unit + radius));
  seating->centers[who] = at;
  seating->boxes[who]
    = quo_glyph_box (at.x - width / 2, at.y - radius - (side == 2 ? NAME * unit : 0), width,
                     height);
}

/* The cost of a side and of the length of the arrows. @outwards is how far the card is right of
 * the middle, or below it, in units. */
static double
rate_side (const QuoDeck *self, guint who, guint side, guint arm, double outwards)
{
  double upright = self->is_lesson ? 20 : 4, inside = self->is_lesson ? 30 : 12;
  gboolean is_outside = (side % 2 == 0 ? -outwards : outwards) >= -1;

  /* A topology has no arrows, and must show everybody. */
  if (self->surveyed.is_topology)
    return (arm == (side < 2 ? 3U : 2U) ? 0 : 5) + (is_outside ? 0 : 12);
  /* The band of a write opens upwards, and that of a read downwards. */
  if ((self->surveyed.parts & QUO_CARD_QUORUM) != 0)
    return (side == ((self->writers >> who & 1) != 0 ? 2U : 3U) ? 0 : 40) + (arm == 2 ? 0 : 8);
  /* Beside a card, a label must fit along its arrow. */
  double cramped = arm > 0 && stretch (self) > 0 ? 20 : 0;

  return (side < 2 ? cramped : upright) + arm_costs[arm] + (is_outside ? 0 : inside);
}

/* Returns the cost of the best seat for a person, who gets none if there is no room. */
static double
seat_person (const QuoDeck *self, QuoSeating *seating, guint who)
{
  static const double slides[] = { 0, -0.5, 0.5, -1, 1, -1.5, 1.5 };
  char buffer[32];
  double unit = seating->unit, best = 30 + 150.0 / (self->n_seats - self->n_nodes);
  double name = quo_metrics_get_width (self->network->metrics, QUO_FONT_STRONG, 1.1 * unit,
                                       quo_trace_label (self->network->trace, who, buffer));
  double width
    = CLAMP (name + 2, 2 * QUO_PERSON_RADIUS * unit, MAX (self->seated.width / 2, NAME_CUT * unit));
  QuoPoint home = seating->centers[self->anchors[who]], mean = { 0, 0 }, center = { 0, 0 };
  QuoBox box = { 0 };

  for (guint i = 0; i < self->n_nodes; i++)
    mean = (QuoPoint){ mean.x + seating->centers[i].x / (float) self->n_nodes,
                       mean.y + seating->centers[i].y / (float) self->n_nodes };
  for (guint i = 0; i < 16 * G_N_ELEMENTS (slides); i++)
    {
      guint side = i % 4, arm = i / 4 % 4;
      double length = arms[side / 2][arm] + (side < 2 && arm == 0 ? stretch (self) : 0);
      double slide = slides[i / 16], outwards = side < 2 ? home.x - mean.x : home.y - mean.y;
      double cost = (self->surveyed.is_topology ? 16 : 4) * fabs (slide)
                    + rate_side (self, who, side, arm, outwards / unit);

      if (cost >= best)
        continue;
      put_person (self, seating, who, side, length, slide, width);

      double hindrance = rate_person (self, seating, who);

      if (hindrance >= IMPOSSIBLE && !seating->is_whole && width > NAME_CUT * unit)
        {
          put_person (self, seating, who, side, length, slide, NAME_CUT * unit);
          hindrance = 20 + rate_person (self, seating, who);
        }
      cost += hindrance;
      if (cost >= best)
        continue;
      best = cost;
      box = seating->boxes[who];
      center = seating->centers[who];
    }
  seating->boxes[who] = box;
  seating->centers[who] = center;
  return box.width > 0
           ? best
           : (self->surveyed.is_topology ? 10 : 2) * best * firmness (self, seating->is_pinned);
}

static double
rate_callouts (const QuoDeck *self, const QuoSeating *seating)
{
  double cost = 0, height = (self->surveyed.parts & QUO_CARD_STAMP) != 0 ? 7.4 : 9.8;

  for (guint i = 0;
       self->is_lesson && (self->surveyed.parts & QUO_CARD_MERGE) != 0 && i < self->n_nodes; i++)
    {
      QuoBox box = quo_glyph_box (0, 0, 21 * seating->unit, height * seating->unit);

      cost += quo_deck_find_callout (self, seating, i, &box) ? 0 : 70.0 / self->n_nodes;
    }
  return cost;
}

/* Arrangement 0 has the positions of the scenario or the graph layout, with the axes exchanged in
 * an upright pane. The others are grids with that many rows, which run around the pane so that
 * neighbours stay together. */
static void
arrange (const QuoDeck *self, QuoSeating *seating, guint n_rows)
{
  guint n = self->n_nodes, n_columns = (n + MAX (n_rows, 1) - 1) / MAX (n_rows, 1);

  for (guint i = 0; i < n; i++)
    {
      guint rank = self->network->ranks != NULL ? self->network->ranks[i] : i;
      guint row = rank / n_columns, n_here = MIN (n_columns, n - row * n_columns);
      double x = (rank % n_columns + 0.5 + (n_columns - n_here) / 2.0) / n_columns;

      seating->places[i] = n_rows == 0
                             ? quo_glyph_point (self->seated.x[i], self->seated.y[i])
                             : quo_glyph_point (row % 2 == 0 ? x : 1 - x, (row + 0.5) / n_rows);
      if (n_rows == 0 && is_upright (self))
        seating->places[i] = (QuoPoint){ seating->places[i].y, seating->places[i].x };
    }
}

static void
try_margins (QuoDeck *self, QuoSeating *seating, double base, double *best)
{
  gboolean has_callout = self->is_lesson && (self->surveyed.parts & QUO_CARD_MERGE) != 0;
  guint n = has_callout ? G_N_ELEMENTS (margins) : self->n_seats > self->n_nodes ? 14 : 1;

  size_cards (self, seating);
  if (!may_fit (self, seating))
    return;
  for (guint i = 0; i < (seating->is_pinned ? 1 : n); i++)
    {
      float margin[4];

      for (guint k = 0; k < 4; k++)
        margin[k] = margins[i][k] + (margins[i][k] == AMPLE ? (float) stretch (self) : 0);
      if (!find_map (self, seating, margin) || !put_cards (self, seating, G_MAXUINT))
        continue;

      double cost = base + rate_cards (self, seating) + (has_callout ? margins[i][2] / 2 : 0);

      for (guint who = self->n_nodes; who < self->n_seats && cost < *best; who++)
        cost += seat_person (self, seating, who);
      if (cost >= *best || (cost += rate_callouts (self, seating)) >= *best)
        continue;
      *best = cost;
      self->seating = *seating;
    }
}

/* The cost of a grid instead of the positions of the scenario or the graph layout. */
static double
rate_grid (const QuoDeck *self)
{
  QuoScenario *scenario = quo_run_scenario (self->network->run);
  double x = 0, y = 0;

  if (is_upright (self) && (self->surveyed.parts & QUO_CARD_QUORUM) == 0)
    return 10;
  for (guint i = 0; scenario != NULL && i < self->n_nodes; i++)
    if (quo_scenario_position (scenario, i, &x, &y))
      return 150;
  /* The graph layout puts two nodes above each other. */
  if (self->n_nodes == 2 && fabs (self->seated.x[0] - self->seated.x[1]) < 0.01)
    return -10;
  return self->network->apart > 0 ? 50 : GRID_COST;
}

/* The cost of small text and of brevity. A lesson's parts and keys are its point. */
static double
rate_size (const QuoDeck *self, guint level, double unit)
{
  gboolean drops_rows
    = memcmp (self->needs[0].n_rows, self->needs[level].n_rows, sizeof self->needs[0].n_rows) != 0;
  double cost = 100 * (1 - unit / self->seated.unit_max) + (level == 2 ? 110 : 22.0 * level);

  /* A topology is about its shape. */
  if (self->surveyed.is_topology)
    return cost / 4;
  return self->is_lesson ? cost + (unit < UNIT_LESSON ? 45 : 0) + (drops_rows ? 60 : 0)
                         : cost + (drops_rows && self->surveyed.still >= 0 ? 60 : 0);
}

/* No size is larger than @most. @regridding is the cost of a grid. */
static void
try_sizes (QuoDeck *self, gboolean is_pinned, double regridding, const QuoSeating *most)
{
  double best = IMPOSSIBLE, weight = firmness (self, is_pinned);
  double cutting = weight * (self->surveyed.still >= 0 ? 150 : 100);
  QuoSeating seating = { .is_pinned = is_pinned };

  self->seating = seating;
  for (seating.level = most->level; seating.level < QUO_DECK_LEVELS; seating.level++)
    for (int unit = (int) most->unit; unit >= UNIT_MIN; unit--)
      for (guint n_rows = 0; n_rows <= (is_pinned ? 0 : MIN (self->n_nodes, 5)); n_rows++)
        {
          double base
            = weight * rate_size (self, seating.level, unit) + (n_rows > 0 ? regridding : 0);

          if (base >= best)
            continue;
          seating.unit = unit;
          arrange (self, &seating, n_rows);
          seating.is_whole = TRUE;
          try_margins (self, &seating, base, &best);
          seating.is_whole = FALSE;
          if (base + cutting < best)
            try_margins (self, &seating, base + cutting, &best);
        }
}

/* Finds the seating for self->seated. Its unit is 0 if the cards do not fit. */
void
quo_deck_seat (QuoDeck *self, gboolean keeps_places)
{
  const QuoSeatingKey key = self->seated;
  QuoSeating any = { .unit = key.unit_max, .level = key.is_flat ? QUO_DECK_LEVELS - 1 : 0 },
             most = any;

  if (keeps_places)
    size_cards (self, &self->seating);
  if (keeps_places && put_cards (self, &self->seating, G_MAXUINT))
    return;
  self->seating.unit = 0;
  /* Pinned cards have the size that suits an even arrangement, wherever they stand. */
  if (firmness (self, key.is_pinned) > 1)
    {
      quo_graph_layout_circle (self->n_nodes, self->seated.x, self->seated.y);
      try_sizes (self, FALSE, GRID_COST, &any);
      most = self->seating.unit > 0 ? self->seating : any;
      self->seated = key;
    }
  if (key.is_pinned && !is_upright (self))
    try_sizes (self, TRUE, 0, &most);
  if (self->seating.unit <= 0)
    try_sizes (self, FALSE, rate_grid (self), &any);
}

/* Moves one card and keeps the size and the map, so that the others only make way. */
void
quo_deck_move (QuoDeck *self, guint node, QuoPoint place)
{
  QuoSeating seating = self->seating;

  seating.places[node] = place;
  if (!put_cards (self, &seating, node) && !put_cards (self, &seating, G_MAXUINT))
    return;
  for (guint who = self->n_nodes; who < self->n_seats; who++)
    seat_person (self, &seating, who);
  self->seating = seating;
  memset (self->routes, 0, sizeof *self->routes);
}
