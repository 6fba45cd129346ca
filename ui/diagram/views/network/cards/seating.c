/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The size of the cards. In a pane that can be edited, the centres are fixed first, and the cards
 * take the most complete form that fits around them. A lesson or a picture spaces its arrangement
 * for the cards that it has. */

#include "diagram/views/network/cards/deck-private.h"

#include <math.h>
#include <string.h>

/* In units. */
#define GAP_MIN     1.1
#define CELL        ((QuoPoint){ 22, 12 }) /* the room for a card of unknown content */
#define NARROW_CELL ((QuoPoint){ 22, 8.4F })
#define CELL_GROWTH 6 /* in height, where the pane has room */
#define NARROW_CARD 12.0
#define SMALL_CELL  ((QuoPoint){ 12, 5 })
#define LEAST_CARD  ((QuoPoint){ 6, 2.6F })

#define AISLE      36 /* px */
#define CELL_STEPS 40 /* in which a cell shrinks */
#define PEOPLE_FEW 3  /* cards are abridged to make room for this many */

typedef struct
{
  guint level;
  gboolean is_whole;
} CardForm;

/* From the most complete to the briefest. */
static const CardForm forms[] = { { 0, TRUE }, { 1, TRUE },  { 0, FALSE }, { 1, FALSE },
                                  { 2, TRUE }, { 2, FALSE }, { 3, FALSE } };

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
  return quo_glyph_point (ceil (QUO_UNIT_LESSON * (columns * (card_width (self, 0, TRUE) + 5) - 3)),
                          ceil (QUO_UNIT_LESSON
                                * (columns * (height + 5) + (self->n_people > 0 ? 9 : 0))));
}

static QuoPoint
to_pixels (QuoPoint size, double unit)
{
  return quo_glyph_point (size.x * unit, size.y * unit);
}

/* Moves the cards that overlap or leave the pane, except @fixed. Returns whether all are apart. */
static gboolean
separate_cards (const QuoDeck *self, QuoSeating *seating, guint fixed)
{
  gboolean has_moved = TRUE;

  for (guint round = 0; round < 60 && has_moved; round++)
    {
      for (QuoBox *box = seating->boxes; box < seating->boxes + self->n_nodes; box++)
        {
          box->x = (float) MAX (MIN (box->x, self->seated.width - 4 - box->width), 4);
          box->y = (float) MAX (MIN (box->y, self->seated.height - 4 - box->height), 4);
          if (!quo_deck_contains (self, *box))
            return FALSE;
        }
      has_moved = push_all (self, seating, fixed, round >= 16 && round % 8 == 0);
    }
  for (guint i = 0; i < self->n_nodes; i++)
    seating->centers[i] = quo_box_center (seating->boxes[i]);
  return !has_moved;
}

/* Puts the sized cards at their pinned places. Returns whether they could be separated. */
static gboolean
put_pinned (const QuoDeck *self, QuoSeating *seating, guint fixed)
{
  for (guint i = 0; i < self->n_nodes; i++)
    seating->boxes[i]
      = quo_box_around (quo_glyph_point (seating->places[i].x * self->seated.width,
                                         seating->places[i].y * self->seated.height),
                        seating->boxes[i].width, seating->boxes[i].height);
  return separate_cards (self, seating, fixed);
}

/* Returns the room for arrows between cards that stand side by side or above each other, px. */
static QuoPoint
find_gap (const QuoDeck *self, const QuoSeating *seating)
{
  double ease = quo_deck_ease (self, seating->unit);
  gboolean has_arrows
    = !self->surveyed.is_topology && (self->surveyed.parts & QUO_CARD_QUORUM) == 0;

  /* push_apart() tolerates 1 px, and a scenario rounds its positions. */
  if (seating->is_pinned || seating->is_cramped)
    return quo_glyph_point (GAP_MIN * seating->unit - 2, GAP_MIN * seating->unit - 2);
  if (self->surveyed.is_narrow)
    return to_pixels (quo_glyph_point (4, 0.7 + 4 * ease), seating->unit);
  if (!has_arrows)
    return to_pixels ((QuoPoint){ 2.5F, 2.5F }, seating->unit);
  /* A panel cannot be zoomed or played, so each arrow needs its label. */
  if (self->view->viewport.n_panels > 1)
    ease = fmax (ease, 0.25);
  return to_pixels (quo_glyph_point (4 + 8 * ease, 2.5 + 3.5 * ease), seating->unit);
}

/* In a narrow pane, only a drag puts a card into the bands or the aisle. */
static gboolean
is_in_bounds (const QuoDeck *self, const QuoSeating *seating, QuoBox box)
{
  QuoBox area = quo_box_grow (quo_deck_narrow_area (self), 2);

  if (!self->surveyed.is_narrow || seating->is_pinned)
    return quo_deck_contains (self, box);
  if (quo_deck_has_aisle (self, seating)
      && fabs (quo_box_center (box).x - self->seated.width / 2) < (box.width + AISLE) / 2)
    return FALSE;
  return box.y >= QUO_DECK_BAND - 2 && box.y + box.height <= area.y + area.height && box.x >= area.x
         && box.x + box.width <= area.x + area.width;
}

/* Whether the boxes of the nodes are in the pane and leave room for the arrows between them. */
static gboolean
has_room (const QuoDeck *self, const QuoSeating *seating)
{
  QuoPoint wide = find_gap (self, seating);
  float least = (float) (GAP_MIN * seating->unit - 2);

  for (guint i = 0; i < self->n_nodes; i++)
    {
      if (!is_in_bounds (self, seating, seating->boxes[i]))
        return FALSE;
      for (guint k = 0; k < i; k++)
        {
          const QuoBox *a = &seating->boxes[i], *b = &seating->boxes[k];
          gboolean is_silent = self->is_lesson && (self->talks[i] >> k & 1) == 0;
          QuoPoint gap = is_silent ? (QuoPoint){ least, least } : wide;

          if (fmaxf (a->x - b->x - b->width, b->x - a->x - a->width) < gap.x
              && fmaxf (a->y - b->y - b->height, b->y - a->y - a->height) < gap.y)
            return FALSE;
        }
    }
  return TRUE;
}

/* Spreads equal cells, whose size is in units. Returns whether they have room. */
static gboolean
put_cells (const QuoDeck *self, QuoSeating *seating, double width, double height)
{
  QuoPoint size = to_pixels (quo_glyph_point (width, height), seating->unit);

  if (!quo_deck_spread (self, seating, size))
    return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    seating->boxes[i] = quo_box_around (seating->centers[i], size.x, size.y);
  return has_room (self, seating);
}

/* Fixes the centres for the largest cells that the pane holds. Returns FALSE if those are too small
 * for any card. */
static gboolean
fix_centers (const QuoDeck *self, QuoSeating *seating)
{
  QuoPoint cell = self->surveyed.is_narrow ? NARROW_CELL : CELL;
  double dx = (cell.x - LEAST_CARD.x) / CELL_STEPS, dy = (cell.y - LEAST_CARD.y) / CELL_STEPS;
  guint narrower = 0;

  for (int unit = (int) self->seated.unit_max; unit >= QUO_UNIT_MIN; unit--)
    {
      seating->unit = unit;
      for (int extra = self->surveyed.is_narrow ? 0 : CELL_GROWTH; extra >= 0; extra--)
        if (put_cells (self, seating, cell.x, (double) cell.y + extra))
          return TRUE;
    }
  while (!put_cells (self, seating, cell.x - narrower * dx, cell.y - narrower * dy))
    if (++narrower > CELL_STEPS)
      return FALSE;

  /* Usually only one of the two axes is short of room. */
  guint lower = 0;

  while (!put_cells (self, seating, cell.x - narrower * dx, cell.y - lower * dy))
    lower++;
  narrower = 0;
  while (!put_cells (self, seating, cell.x - narrower * dx, cell.y - lower * dy))
    narrower++;
  return TRUE;
}

/* Pins cells of @size units. Returns how far that has displaced them in px, or infinity if they
 * have no room. */
static double
pin_cells (const QuoDeck *self, QuoSeating *seating, QuoPoint size)
{
  double displacement = 0;

  *seating = (QuoSeating){ .unit = QUO_UNIT_MIN, .is_pinned = TRUE };
  for (guint i = 0; i < self->n_nodes; i++)
    {
      seating->places[i] = quo_glyph_point (self->seated.x[i], self->seated.y[i]);
      seating->boxes[i] = quo_glyph_box (0, 0, size.x * QUO_UNIT_MIN, size.y * QUO_UNIT_MIN);
    }
  if (!put_pinned (self, seating, G_MAXUINT))
    return INFINITY;
  for (guint i = 0; i < self->n_nodes; i++)
    displacement += hypot (seating->centers[i].x - self->seated.x[i] * self->seated.width,
                           seating->centers[i].y - self->seated.y[i] * self->seated.height);
  return displacement;
}

/* Fixes the centres where the user has put them. If a node has no place of its own, the others make
 * room for it. Returns FALSE if the positions are meant for a larger pane. */
static gboolean
pin_centers (const QuoDeck *self, QuoSeating *seating)
{
  return (!self->network->lacks_positions && pin_cells (self, seating, LEAST_CARD) < 2)
         || isfinite (pin_cells (self, seating, NARROW_CELL))
         || isfinite (pin_cells (self, seating, SMALL_CELL));
}

/* Gives the cards a @width in units. Returns whether they have room. */
static gboolean
put_cards (const QuoDeck *self, QuoSeating *seating, double width)
{
  QuoPoint size = quo_glyph_point (round (width * seating->unit), 0);

  for (guint i = 0; i < self->n_nodes; i++)
    {
      seating->boxes[i]
        = quo_glyph_box (0, 0, size.x,
                         round (quo_deck_card_height (self, seating->level, i) * seating->unit));
      size.y = fmaxf (size.y, seating->boxes[i].height);
    }
  if (!quo_deck_is_editable (self)
      && !(seating->is_pinned ? put_pinned (self, seating, G_MAXUINT)
                              : quo_deck_spread (self, seating, size)))
    return FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    seating->boxes[i] = quo_box_around (seating->centers[i], size.x, seating->boxes[i].height);
  return has_room (self, seating);
}

/* Seats the clients around cards of @width units. Large text must leave them room for arrows. */
static gboolean
put_all (const QuoDeck *self, QuoSeating *seating, double width)
{
  guint n_seated = 0;

  if (!put_cards (self, seating, width))
    return FALSE;

  gboolean is_roomy = quo_deck_seat_people (self, seating);

  for (guint who = self->n_nodes; who < self->n_seats; who++)
    n_seated += seating->boxes[who].width > 0;
  return n_seated >= MIN (self->n_people, PEOPLE_FEW)
         && (is_roomy || seating->is_pinned || quo_deck_ease (self, seating->unit) <= 0);
}

/* Abridged cards take the spare width. */
static void
widen (const QuoDeck *self, QuoSeating *seating)
{
  double own = seating->boxes[0].width / seating->unit, wanted = card_width (self, 0, TRUE);
  QuoSeating wider = *seating;

  wider.is_cramped = FALSE;
  for (guint i = 0; wanted - i > own + 0.1; i++)
    if (put_all (self, &wider, wanted - i))
      {
        *seating = wider;
        return;
      }
}

/* Takes the largest text, from @most down to @least px, at which cards of @form fit. */
static gboolean
fit_form (const QuoDeck *self, QuoSeating *seating, CardForm form, double most, double least)
{
  double width = card_width (self, form.level, form.is_whole);

  /* A narrow pane cuts texts before it drops rows. */
  if (self->surveyed.is_narrow && !form.is_whole)
    width = fmin (width, NARROW_CARD);
  seating->level = form.level;
  seating->is_whole = form.is_whole;
  seating->is_cramped = FALSE;
  for (int unit = (int) most; unit >= least; unit--)
    {
      seating->unit = unit;
      if (put_all (self, seating, width))
        return TRUE;
    }
  /* Arrows give way before a row is lost. In a still picture, they do so only for the last row. */
  seating->unit = least;
  seating->is_cramped = TRUE;
  return form.level > 0 && !(self->surveyed.is_narrow && form.is_whole)
         && (self->surveyed.still < 0 || (form.level >= 2 && !form.is_whole))
         && put_all (self, seating, width);
}

/* Takes the first form that fits, with text of at most @most px. */
static gboolean
fit_cards (const QuoDeck *self, QuoSeating *seating, double most)
{
  for (const CardForm *form = forms; self->is_lesson && form->level < 2; form++)
    if (fit_form (self, seating, *form, form == forms ? most : QUO_UNIT_LESSON, QUO_UNIT_LESSON))
      return TRUE;
  for (const CardForm *form = forms; form < forms + G_N_ELEMENTS (forms); form++)
    if (fit_form (self, seating, *form, form == forms ? most : fmin (most, QUO_UNIT_MIN + 1),
                  QUO_UNIT_MIN))
      return TRUE;
  if (!quo_deck_is_editable (self) || !put_cards (self, seating, LEAST_CARD.x))
    return FALSE;
  quo_deck_seat_people (self, seating);
  return TRUE;
}

/* Puts the cards in one column if they keep their rows there, with text of at least @least px.
 * Returns whether so. */
static gboolean
stack_cards (const QuoDeck *self, QuoSeating *seating, double least)
{
  QuoSeating column = { 0 };

  for (guint i = 0; i < self->n_nodes; i++)
    column.places[i] = quo_glyph_point (0.5, i / fmax (self->n_nodes - 1, 1));
  if (!fit_cards (self, &column, self->seated.unit_max) || column.level >= 2 || column.unit < least)
    return FALSE;
  *seating = column;
  return TRUE;
}

/* Finds the seating for self->seated. Its unit is 0 if the cards do not fit. With @keeps_size, the
 * size of the text stays if it can. */
void
quo_deck_seat (QuoDeck *self, gboolean keeps_size)
{
  QuoSeating *seating = &self->seating, pinned;

  if (keeps_size
      && put_cards (self, seating,
                    fmax (card_width (self, seating->level, seating->is_whole),
                          seating->boxes[0].width / seating->unit)))
    return;
  *seating = (QuoSeating){ .unit = QUO_UNIT_MIN };
  quo_deck_choose_places (self, seating->places);

  gboolean fits = (!quo_deck_is_editable (self) || fix_centers (self, seating))
                  && fit_cards (self, seating, self->seated.unit_max);

  /* The rows of a lesson matter more than its shape, and so does the size of its text on a phone. */
  if (self->is_lesson && (!fits || seating->level >= 2))
    fits |= stack_cards (self, seating, 0);
  else if (quo_deck_is_upright (self) && seating->unit < QUO_UNIT_LESSON)
    stack_cards (self, seating, QUO_UNIT_LESSON);
  /* Pinned cards are no larger than in the standard arrangement, so that a drag keeps their size. */
  if (self->seated.is_pinned && pin_centers (self, &pinned)
      && fit_cards (self, &pinned, fits ? seating->unit : QUO_UNIT_MIN))
    {
      *seating = pinned;
      fits = TRUE;
    }
  /* Discs can stand where the user has put the nodes, however small the pane is. */
  else if (self->seated.is_pinned && quo_deck_is_editable (self) && !self->surveyed.is_narrow)
    fits = FALSE;
  if (fits)
    widen (self, seating);
  else
    seating->unit = 0;
}

/* Moves one card and keeps the size, so that the others only make way. */
void
quo_deck_move (QuoDeck *self, guint node, QuoPoint place)
{
  QuoSeating seating = self->seating;

  g_assert (seating.is_pinned);
  seating.places[node] = place;
  if (!put_pinned (self, &seating, node) && !put_pinned (self, &seating, G_MAXUINT))
    return;
  quo_deck_seat_people (self, &seating);
  self->seating = seating;
  memset (self->routes, 0, sizeof *self->routes);
}
