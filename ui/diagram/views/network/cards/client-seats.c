/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Puts each client on a free side of its node's card. No card moves for a client. */

#include "diagram/views/network/cards/deck-private.h"

#include <math.h>

#define IMPOSSIBLE 1e9
#define BAND_SEATS 4
#define GRID       16 /* steps across the pane, for a client without a free side */

/* In units. */
#define NAME_CUT    8.0 /* the width of a name that has no room */
#define CARGO_PAD   4.0 /* of an arrow, beyond the text of its label */
#define STRETCH_MAX 20.0
#define NAME        1.9 /* the height of a person's name */

/* The room for the arrows between a person and a card: from ample to minimal, and its cost. */
static const double arms[2][4] = { { 10.5, 8.4, 6.5, 2.5 }, { 5.5, 4.4, 3.4, 2.2 } };
static const double arm_costs[] = { 0, 2, 9, 30 };

/* Returns how much longer than ample the arrows of people must be for their labels, in units. */
static double
stretch (const QuoDeck *self)
{
  return self->cargo > arms[0][1] ? MIN (self->cargo + CARGO_PAD - arms[0][0], STRETCH_MAX) : 0;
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

/* Whether @box is in the pane, and clear of the seats before that of @who. */
static gboolean
is_free (const QuoDeck *self, const QuoSeating *seating, guint who, QuoBox box)
{
  QuoBox padded = quo_box_grow (box, 0.4 * seating->unit);

  for (guint i = 0; i < who; i++)
    if (seating->boxes[i].width > 0 && quo_boxes_overlap (&padded, &seating->boxes[i]))
      return FALSE;
  return quo_deck_contains (self, box);
}

/* The cost of what a person's box and arrows are in the way of. */
static double
rate_person (const QuoDeck *self, const QuoSeating *seating, guint who)
{
  QuoBox box = quo_box_grow (seating->boxes[who], 0.4 * seating->unit);
  double cost = 0;

  if (!is_free (self, seating, who, seating->boxes[who]))
    return IMPOSSIBLE;
  if (self->is_lesson
      && (box.x < seating->unit || box.x + box.width > self->seated.width - seating->unit))
    cost += 5;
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
  double upright = self->is_lesson ? 20 : 4, inside = 34;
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

static double
name_width (const QuoDeck *self, guint who, double unit)
{
  char buffer[32];

  return 2
         + quo_metrics_get_width (self->network->metrics, QUO_FONT_STRONG, 1.1 * unit,
                                  quo_trace_label (self->network->trace, who, buffer));
}

/* Takes the best free side of the card, if there is one. Returns whether a label fits on the arrows. */
static gboolean
seat_beside (const QuoDeck *self, QuoSeating *seating, guint who, double width)
{
  static const double slides[] = { 0, -0.5, 0.5, -1, 1, -1.5, 1.5 };
  QuoPoint home = seating->centers[self->anchors[who]], mean = { 0, 0 }, center = { 0, 0 };
  double best = IMPOSSIBLE;
  gboolean is_roomy = FALSE;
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
                    + rate_side (self, who, side, arm, outwards / seating->unit);

      if (cost >= best)
        continue;
      put_person (self, seating, who, side, length, slide, width);
      cost += rate_person (self, seating, who);
      if (cost >= best)
        continue;
      best = cost;
      box = seating->boxes[who];
      center = seating->centers[who];
      is_roomy = arm < 3 || self->surveyed.is_topology;
    }
  seating->boxes[who] = box;
  seating->centers[who] = center;
  return is_roomy;
}

/* Takes the free place that is nearest to the card, if there is one. */
static void
seat_nearby (const QuoDeck *self, QuoSeating *seating, guint who, double width)
{
  double radius = QUO_PERSON_RADIUS * seating->unit, height = 2 * radius + NAME * seating->unit;
  QuoPoint home = seating->centers[self->anchors[who]];
  double nearest = IMPOSSIBLE;
  QuoBox best = { 0 };

  for (guint row = 0; row <= GRID; row++)
    for (guint column = 0; column <= GRID; column++)
      {
        QuoBox box
          = quo_glyph_box (4 + (self->seated.width - 8 - width) * column / GRID,
                           4 + (self->seated.height - 8 - height) * row / GRID, width, height);
        QuoPoint at = quo_box_center (box);
        double distance = hypotf (at.x - home.x, at.y - home.y);

        if (distance >= nearest || !is_free (self, seating, who, box))
          continue;
        nearest = distance;
        best = box;
      }
  seating->boxes[who] = best;
  seating->centers[who] = quo_glyph_point (best.x + width / 2, best.y + radius);
}

static gboolean
stands_above (const QuoDeck *self, const QuoSeating *seating, guint who)
{
  return self->n_nodes == 1 || seating->centers[self->anchors[who]].y < 0.45 * self->seated.height;
}

/* In a narrow pane, clients stand in the band that is nearer to their node, with their names on their left. */
static void
seat_in_band (const QuoDeck *self, QuoSeating *seating, guint who)
{
  gboolean is_above = stands_above (self, seating, who);
  guint n = 1, nth = 0;

  for (guint other = self->n_nodes; other < self->n_seats; other++)
    if (other != who && stands_above (self, seating, other) == is_above)
      {
        n = MIN (n + 1, BAND_SEATS);
        nth += other < who;
      }

  double share = (self->seated.width - 8) / n, diameter = 2 * QUO_BAND_RADIUS;
  double width = fmin (name_width (self, who, seating->unit) + 4 + diameter, share - 8);
  double left = 6 + nth * share;

  if (n == 1)
    left = fmax (quo_box_center (quo_deck_narrow_area (self)).x + QUO_BAND_RADIUS - width, left);

  QuoBox box
    = quo_glyph_box (left, is_above ? 3 : self->seated.height - 3 - diameter, width, diameter);

  if (nth >= n || !is_free (self, seating, who, box))
    return;
  seating->boxes[who] = box;
  seating->centers[who] = quo_glyph_point (left + width - QUO_BAND_RADIUS, box.y + QUO_BAND_RADIUS);
}

/* A client for whom there is no room gets no seat. Returns whether all have room for their arrows. */
gboolean
quo_deck_seat_people (const QuoDeck *self, QuoSeating *seating)
{
  double unit = seating->unit;
  gboolean is_roomy = TRUE;

  for (guint who = self->n_nodes; who < self->n_seats; who++)
    {
      double width = CLAMP (name_width (self, who, unit), 2 * QUO_PERSON_RADIUS * unit,
                            fmax (self->seated.width / 2, NAME_CUT * unit));
      QuoBox *box = &seating->boxes[who];

      *box = (QuoBox){ 0 };
      if (self->surveyed.is_narrow)
        seat_in_band (self, seating, who);
      if (box->width <= 0)
        is_roomy &= seat_beside (self, seating, who, width);
      if (box->width <= 0)
        seat_nearby (self, seating, who, width);
      if (box->width <= 0 && !seating->is_whole)
        seat_nearby (self, seating, who, fmin (width, NAME_CUT * unit));
    }
  return is_roomy;
}
