/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The fixed arrangements of cards. The number of nodes, their positions in the scenario and the
 * shape of the pane select one. Nothing here reads the run. */

#include "diagram/views/network/cards/deck-private.h"

#include <math.h>

/* In px. */
#define PHONE_WIDTH 600.0
#define ROW_HEIGHT  200.0 /* a lower pane has one row */
#define RING_HEIGHT 460.0 /* a lower one has two if it is wide */
#define SMALL_CARD  ((QuoPoint){ 112, 56 })

#define WIDE_RATIO 2.2
#define SAME_ROW   0.25 /* the largest difference between places in one row */

/* In units. */
#define EDGE      1.0
#define ROW_PITCH 19.0 /* a card and its arrows */
#define ROW_ENDS  20.0 /* a client at each end of a row */

enum
{
  LEFT,
  RIGHT,
  TOP,
  BOTTOM
};

/* By the number of nodes, clockwise, in percent. */
static const guint8 rings[QUO_DECK_NODES][2][QUO_DECK_NODES] = {
  { { 50 }, { 50 } },
  { { 0, 100 }, { 50, 50 } },
  { { 50, 100, 0 }, { 0, 100, 100 } },
  { { 0, 100, 100, 0 }, { 0, 0, 100, 100 } },
  { { 50, 100, 88, 12, 0 }, { 0, 50, 100, 100, 50 } },
  { { 12, 88, 100, 88, 12, 0 }, { 0, 0, 50, 100, 100, 50 } },
  { { 20, 80, 100, 100, 50, 0, 0 }, { 0, 0, 50, 100, 100, 100, 50 } },
  { { 0, 50, 100, 100, 100, 50, 0, 0 }, { 0, 0, 0, 50, 100, 100, 100, 50 } },
  { { 0, 50, 100, 100, 100, 80, 20, 0, 0 }, { 0, 0, 0, 33, 67, 100, 100, 67, 33 } },
};

/* Whether a lesson turns its arrangement for a phone. The bands of quorums need theirs in a row. */
gboolean
quo_deck_is_upright (const QuoDeck *self)
{
  return self->is_lesson && self->seated.width < PHONE_WIDTH
         && (self->surveyed.parts & QUO_CARD_QUORUM) == 0;
}

static gboolean
is_low (const QuoDeck *self)
{
  return self->seated.height < RING_HEIGHT && self->seated.width > WIDE_RATIO * self->seated.height;
}

static QuoPoint
transpose (QuoPoint point)
{
  return (QuoPoint){ point.y, point.x };
}

/* The second row runs backwards, so that neighbours stay together. */
static QuoPoint
place_in_two_rows (guint rank, guint n)
{
  guint n_first = n / 2;

  if (rank < n_first)
    return quo_glyph_point (rank + 0.5 * (n % 2), 0);
  return quo_glyph_point (n - 1 - rank, 1);
}

static QuoPoint
standard_place (const QuoDeck *self, guint rank)
{
  guint n = self->n_nodes;

  g_assert (rank < n && n <= QUO_DECK_NODES);
  if (self->surveyed.is_narrow && n <= 2)
    return quo_glyph_point (0, rank);
  if (quo_deck_needs_columns (self) || quo_deck_is_upright (self))
    return transpose (place_in_two_rows (rank, n));
  if (self->seated.height < ROW_HEIGHT)
    return quo_glyph_point (rank, 0);
  if (n > 4 && is_low (self))
    return place_in_two_rows (rank, n);
  return quo_glyph_point (rings[n - 1][0][rank], rings[n - 1][1][rank]);
}

/* Stretches the places so that they reach from 0 to 1 on both axes. */
static void
normalize (QuoPoint *places, guint n)
{
  QuoPoint low = places[0], high = places[0];

  for (guint i = 1; i < n; i++)
    {
      low = (QuoPoint){ fminf (low.x, places[i].x), fminf (low.y, places[i].y) };
      high = (QuoPoint){ fmaxf (high.x, places[i].x), fmaxf (high.y, places[i].y) };
    }
  for (guint i = 0; i < n; i++)
    {
      places[i].x = high.x - low.x > 0.02F ? (places[i].x - low.x) / (high.x - low.x) : 0.5F;
      places[i].y = high.y - low.y > 0.02F ? (places[i].y - low.y) / (high.y - low.y) : 0.5F;
    }
}

static gboolean
holds_small_cards (const QuoDeck *self, const QuoPoint *places)
{
  double width = self->seated.width - SMALL_CARD.x, height = self->seated.height - SMALL_CARD.y;

  for (guint i = 0; i < self->n_nodes; i++)
    for (guint k = 0; k < i; k++)
      if (fabsf (places[i].x - places[k].x) * width < 1.25 * SMALL_CARD.x
          && fabsf (places[i].y - places[k].y) * height < 1.6 * SMALL_CARD.y)
        return FALSE;
  return TRUE;
}

/* Gives each node its place, from 0 to 1. The layout of a sparse graph applies unless the pane is too
 * small for it, and so do the scenario's positions in a lesson, a picture or a narrow pane. */
void
quo_deck_choose_places (const QuoDeck *self, QuoPoint ret_places[QUO_DECK_NODES])
{
  const QuoNetworkView *network = self->network;
  gboolean has_shape = network->is_placed || (network->apart > 0 && self->n_nodes > 2);
  gboolean must_stay
    = network->is_placed && !network->lacks_positions && quo_deck_is_editable (self);

  g_assert (self->n_nodes > 0);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      QuoPoint place = quo_glyph_point (self->seated.x[i], self->seated.y[i]);

      ret_places[i] = quo_deck_is_upright (self) ? transpose (place) : place;
    }
  normalize (ret_places, self->n_nodes);
  if (has_shape && !self->seated.is_pinned && !quo_deck_needs_columns (self)
      && (must_stay || holds_small_cards (self, ret_places)))
    return;
  for (guint i = 0; i < self->n_nodes; i++)
    ret_places[i] = standard_place (self, network->ranks != NULL ? network->ranks[i] : i);
  normalize (ret_places, self->n_nodes);
}

/* Returns a bit for the edge of the pane at which a client of @node needs room, or 0. */
static guint
find_client_edge (const QuoDeck *self, const QuoPoint *places, guint node)
{
  QuoPoint own = places[node];
  guint n_left = 0, n_right = 0, n_above = 0, n_in_line = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    n_in_line += places[i].x == own.x;
  /* A column needs all the height. */
  if (self->n_nodes > 1 && n_in_line == self->n_nodes)
    return 1U << LEFT;
  for (guint i = 0; i < self->n_nodes; i++)
    if (i != node && fabsf (places[i].y - own.y) < SAME_ROW)
      *(places[i].x < own.x ? &n_left : &n_right) += 1;

  for (guint i = 0; i < self->n_nodes; i++)
    n_above += places[i].y <= own.y - SAME_ROW;

  double row = (ROW_PITCH * (n_left + n_right + 1) + ROW_ENDS) * QUO_UNIT_LESSON;
  gboolean is_wide = self->seated.width >= fmin (row, 2.6 * self->seated.height)
                     && self->seated.width > self->seated.height;

  /* A single card at the top leaves the corners free. */
  if (!is_wide && n_above == 1 && own.y <= 0.5F)
    return 0;
  if (!is_wide || (n_left > 0 && n_right > 0))
    return 1U << (own.y <= 0.5F ? TOP : BOTTOM);
  if (own.x < 0.15F)
    return 1U << LEFT;
  return own.x > 0.85F ? 1U << RIGHT : 0;
}

/* Where clients can be added and dragged, every node has room for one. */
static guint
find_client_edges (const QuoDeck *self, const QuoPoint *places)
{
  guint edges = 0;

  /* A panel is too small for margins, so its clients stand between the cards. */
  if (self->view->viewport.n_panels > 1)
    return 0;
  if (quo_deck_is_editable (self))
    for (guint node = 0; node < self->n_nodes; node++)
      edges |= find_client_edge (self, places, node);
  else if ((self->surveyed.parts & QUO_CARD_QUORUM) != 0)
    edges = 1U << TOP | 1U << BOTTOM;
  else
    for (guint who = self->n_nodes; who < self->n_seats; who++)
      edges |= find_client_edge (self, places, self->anchors[who]);
  return edges;
}

/* Returns the part of the pane that is not reserved for clients, arrows, a callout or the legend. */
static QuoBox
find_area (const QuoDeck *self, const QuoSeating *seating)
{
  double unit = seating->unit, ease = quo_deck_ease (self, unit), margins[4];
  guint edges = find_client_edges (self, seating->places);

  for (guint side = LEFT; side <= BOTTOM; side++)
    {
      double client = side < TOP ? 8 + 7 * ease : 7.2 + 2.2 * ease;

      margins[side] = (EDGE + ((edges >> side & 1) != 0 ? client : 0)) * unit;
    }
  if (self->is_lesson && (self->surveyed.parts & QUO_CARD_MERGE) != 0 && !seating->is_cramped)
    margins[BOTTOM] = ((self->surveyed.parts & QUO_CARD_STAMP) != 0 ? 10 : 12.5) * unit;
  return quo_glyph_box (margins[LEFT], margins[TOP],
                        self->seated.width - margins[LEFT] - margins[RIGHT],
                        self->seated.height - margins[TOP] - margins[BOTTOM]);
}

/* Returns the part of a narrow pane that is for cards. */
QuoBox
quo_deck_narrow_area (const QuoDeck *self)
{
  double top = QUO_DECK_BAND + (self->n_nodes <= 3 ? 20 : 0);

  return quo_glyph_box (8, top, self->seated.width - 16, self->seated.height - top - QUO_DECK_BAND);
}

/* Sets the centres, so that cells of @size px fill the pane but neighbours stay within reach.
 * Returns FALSE if not even one cell has room. */
gboolean
quo_deck_spread (const QuoDeck *self, QuoSeating *seating, QuoPoint size)
{
  QuoBox area = self->surveyed.is_narrow ? quo_deck_narrow_area (self) : find_area (self, seating);
  QuoPoint middle = quo_box_center (area), nearest = { 1, 1 };
  const QuoPoint *places = seating->places;
  double reach = fmax (20 * seating->unit, self->surveyed.still >= 0 ? self->seated.width / 2 : 0);

  for (guint i = 0; i < self->n_nodes; i++)
    for (guint k = 0; k < i; k++)
      {
        float dx = fabsf (places[i].x - places[k].x), dy = fabsf (places[i].y - places[k].y);

        if (dx >= dy)
          nearest.x = fminf (nearest.x, dx);
        else
          nearest.y = fminf (nearest.y, dy);
      }

  double width = fmin (area.width - size.x, (size.x + reach) / nearest.x);
  double height = fmin (area.height - size.y, (size.y + 12 * seating->unit) / nearest.y);

  for (guint i = 0; i < self->n_nodes; i++)
    seating->centers[i] = quo_glyph_point (round (middle.x + (places[i].x - 0.5) * width),
                                           round (middle.y + (places[i].y - 0.5) * height));
  return width >= 0 && height >= 0;
}
