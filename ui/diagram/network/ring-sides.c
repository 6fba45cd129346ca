/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The straight line between the two sides of a partition, with the size of each. Where no such line
 * exists, the ring has the borders that cards have. */

#include "diagram/network/ring-private.h"

#include "base/gettext.h"
#include "scene/words.h"

#define OVERHANG 14.0 /* of the line beyond the discs */
#define EDGE     6.0  /* of the stage, which the line keeps clear of */

/* The side of the first node has the points whose product with @normal is less than @place. */
typedef struct
{
  QuoPoint normal;
  double place;
  double gap; /* between the sides */
} Divider;

static guint
side_of (const QuoRing *self, guint who)
{
  return quo_replay_group (self->network->replay, who);
}

/* Returns a seat on the other side than the first node, or 0 unless there are exactly two sides. */
static guint
find_opponent (const QuoRing *self)
{
  guint opponent = 0;

  for (guint who = 1; who < self->deck->n_seats; who++)
    {
      if (!quo_deck_has_seat (self->deck, who) || side_of (self, who) == side_of (self, 0))
        continue;
      if (opponent > 0 && side_of (self, who) != side_of (self, opponent))
        return 0;
      opponent = opponent > 0 ? opponent : who;
    }
  return opponent;
}

static double
project (QuoPoint at, QuoPoint onto)
{
  return (double) at.x * onto.x + (double) at.y * onto.y;
}

/* Keeps the line across @normal in @best if it leaves a wider gap. */
static void
try_normal (const QuoRing *self, QuoPoint normal, Divider *best)
{
  double inside = -G_MAXFLOAT, outside = G_MAXFLOAT;

  for (guint who = 0; who < self->deck->n_seats; who++)
    {
      QuoBox box = self->deck->seating.boxes[who];
      double at = project (quo_box_center (box), normal);
      double reach = who < self->n_nodes
                       ? quo_ring_reach (self, who)
                       : (fabsf (normal.x) * box.width + fabsf (normal.y) * box.height) / 2;

      if (!quo_deck_has_seat (self->deck, who))
        continue;
      if (side_of (self, who) == side_of (self, 0))
        inside = fmax (inside, at + reach);
      else
        outside = fmin (outside, at - reach);
    }
  if (outside - inside > best->gap + 1e-3)
    *best = (Divider){ normal, (inside + outside) / 2, outside - inside };
}

/* Narrows the range of t for which @start + t * @step is on an axis of @length. */
static void
clip_range (double start, double step, double length, double range[2])
{
  if (fabs (step) < 1e-6)
    return;

  double one = (EDGE - start) / step, other = (length - EDGE - start) / step;

  range[0] = fmax (range[0], fmin (one, other));
  range[1] = fmin (range[1], fmax (one, other));
}

/* The first end is the upper one. */
static void
find_ends (const QuoRing *self, const Divider *line, QuoPoint ret_ends[2])
{
  float down = line->normal.x >= 0 ? 1 : -1;
  QuoPoint along = { -down * line->normal.y, down * line->normal.x };
  QuoPoint foot = quo_glyph_point (line->place * line->normal.x, line->place * line->normal.y);
  double range[] = { G_MAXFLOAT, -G_MAXFLOAT };

  for (guint node = 0; node < self->n_nodes; node++)
    {
      double at = project (self->deck->seating.centers[node], along);

      range[0] = fmin (range[0], at - quo_ring_reach (self, node) - OVERHANG);
      range[1] = fmax (range[1], at + quo_ring_reach (self, node) + OVERHANG);
    }
  clip_range (foot.x, along.x, self->stage.size.x, range);
  clip_range (foot.y, along.y, self->stage.size.y, range);
  for (guint i = 0; i < 2; i++)
    ret_ends[i] = quo_glyph_point (foot.x + range[i] * along.x, foot.y + range[i] * along.y);
}

/* Draws the line with the widest gap, and makes it the deck's only wall. Returns FALSE if there is
 * no partition, or no such line. */
static gboolean
draw_divider (QuoRing *self)
{
  QuoDeck *deck = self->deck;
  guint opponent = quo_replay_has_cuts (self->network->replay) ? find_opponent (self) : 0;
  Divider line = { .gap = 4 };

  for (guint i = 0; i < 180 && opponent > 0; i++)
    try_normal (self, quo_ring_direction (i, 180), &line);
  if (line.gap <= 4)
    return FALSE;

  g_autofree char *title = quo_network_describe_cuts (deck->frame, TRUE);

  find_ends (self, &line, deck->walls[0]);
  deck->beside[0][0] = 0;
  deck->beside[0][1] = opponent;
  deck->n_walls = 1;
  quo_scene_add_polyline (self->scene,
                          QUO_PEN (.style = QUO_STYLE_LINK_CUT, .width = 2, .title = title),
                          deck->walls[0], 2);
  return TRUE;
}

/* Returns the box of @text beside the line, at @share of its length and on the side of @who. */
static QuoBox
find_spot (const QuoRing *self, const char *text, double share, guint who)
{
  QuoPoint a = self->deck->walls[0][0], b = self->deck->walls[0][1];
  QuoPoint own = self->deck->seating.centers[who];
  double length = fmax (quo_ring_distance (a, b), 1);
  double nx = (a.y - b.y) / length, ny = (b.x - a.x) / length;
  double width = quo_glyph_width (self->scene, QUO_FONT_SMALL_STRONG, text);
  double away = copysign ((fabs (nx) * width + fabs (ny) * QUO_RING_LINE) / 2 + 3,
                          (own.x - a.x) * nx + (own.y - a.y) * ny);

  return quo_box_around (quo_glyph_point (a.x + share * (b.x - a.x) + away * nx,
                                          a.y + share * (b.y - a.y) + away * ny),
                         width, QUO_RING_LINE);
}

static void
write_beside (QuoRing *self, const char *text, QuoBox box)
{
  quo_labeler_block (self->network->labeler, &box);
  quo_glyph_text (self->scene, QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG),
                  box.x, quo_box_center (box).y, text);
}

/* Counts the members on the side of @who, as "2 of 5". */
static const char *
count_side (QuoRing *self, guint who)
{
  guint n = 0, n_members = 0;

  for (guint node = 0; node < self->n_nodes; node++)
    if (quo_replay_is_member (self->network->replay, node))
      {
        n_members++;
        n += side_of (self, node) == side_of (self, who);
      }
  return quo_deck_printf (self->deck, _ ("%u of %u"), n, n_members);
}

/* The sizes stand near the lower end of the line, and the word near the upper one. */
static void
label_divider (QuoRing *self)
{
  const guint *sides = self->deck->beside[0];
  const char *counts[] = { count_side (self, sides[0]), count_side (self, sides[1]) };
  QuoLabeler *labeler = self->network->labeler;

  for (guint i = 0; i < 34 && sides[1] < self->n_nodes; i++)
    {
      double share = i < 26 ? 1 - 0.03 * i : 0.03 * (i - 26);
      QuoBox one = find_spot (self, counts[0], share, sides[0]);
      QuoBox other = find_spot (self, counts[1], share, sides[1]);

      if (!quo_labeler_is_free (labeler, &one) || !quo_labeler_is_free (labeler, &other))
        continue;
      write_beside (self, counts[0], one);
      write_beside (self, counts[1], other);
      break;
    }
  for (guint i = 0; i < 2 * 25; i++)
    {
      guint first = quo_scene_get_n_items (self->scene), step = i / 2;
      double share = step < 3 ? 0.04 * step : 1 - 0.04 * (step - 3);
      QuoBox box = find_spot (self, _ ("partition"), share, sides[i % 2]);

      if (!quo_labeler_is_free (labeler, &box))
        continue;
      write_beside (self, _ ("partition"), box);
      quo_scene_set_landmark (self->scene, first, QUO_LANDMARK_PARTITION);
      return;
    }
}

/* Calls @function without the clients, unless a side has only clients. The others stand nearest to
 * a node of their side, and would only make the borders jagged. */
static void
call_for_nodes (QuoRing *self, void (*function) (QuoDeck *deck))
{
  QuoDeck *deck = self->deck;
  guint n_seats = deck->n_seats;
  gboolean needs_clients = FALSE;

  for (guint who = self->n_nodes; who < n_seats; who++)
    needs_clients |= side_of (self, who) != side_of (self, deck->anchors[who]);
  deck->n_seats = needs_clients ? n_seats : self->n_nodes;
  function (deck);
  deck->n_seats = n_seats;
}

void
quo_ring_draw_partition (QuoRing *self)
{
  self->has_divider = draw_divider (self);
  if (!self->has_divider)
    call_for_nodes (self, quo_deck_draw_walls);
}

void
quo_ring_label_partition (QuoRing *self)
{
  if (self->has_divider)
    label_divider (self);
  else
    call_for_nodes (self, quo_deck_label_walls);
}
