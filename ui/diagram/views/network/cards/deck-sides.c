/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The walls of a partition between the seats of a deck, and their labels. */

#include "diagram/views/network/cards/deck-private.h"

#include "base/gettext.h"
#include "scene/words.h"
#include "trace/consensus.h"

/* In units. */
#define EDGE          0.5 /* of the pane, which the walls keep clear of */
#define CARD_HEADROOM 1.5 /* more at the top, for their label */
#define CARD_OVERHANG 3.0
#define CARD_GAP      0.8
#define DISC_OVERHANG 1.3
#define DISC_GAP      0.4

static guint
group_of (const QuoDeck *self, guint who)
{
  return self->is_healed ? self->groups[who] : quo_replay_group (self->frame->replay, who);
}

void
quo_deck_remember_groups (QuoDeck *self, QuoTime time)
{
  QuoReplay *replay = self->frame->replay;

  quo_replay_seek_time (replay, time);
  self->was_parted = quo_replay_has_cuts (replay);
  for (guint i = 0; i < self->n_seats; i++)
    self->groups[i] = quo_replay_group (replay, i);
  quo_replay_seek (replay, self->now);
}

/* Joins the seats that no wall parts into areas. Returns the number of these. */
static guint
find_areas (QuoDeck *self, const QuoFloorPlan *plan)
{
  guint n_areas = 0;

  for (guint i = 0; i < self->n_seats; i++)
    self->areas[i] = i < plan->n_shaping && plan->occupants[i].box.width > 0 ? 1U << i : 0;
  for (guint one = 0; one < plan->n_shaping; one++)
    for (guint other = 0; other < one; other++)
      {
        guint32 both = self->areas[one] | self->areas[other];

        if (group_of (self, one) != group_of (self, other)
            || !quo_floor_plan_are_adjacent (plan, one, other))
          continue;
        for (guint i = 0; i < self->n_seats; i++)
          if ((both >> i & 1) != 0)
            self->areas[i] = both;
      }
  for (guint i = 0; i < self->n_seats; i++)
    n_areas += g_bit_nth_lsf (self->areas[i], -1) == (int) i;
  return n_areas;
}

/* Gives the frame its walls, which follow the first @n_shaping seats. The nodes are discs if
 * @are_round, and otherwise cards. */
void
quo_deck_draw_walls (QuoDeck *self, guint n_shaping, gboolean are_round)
{
  gboolean has_cuts = quo_replay_has_cuts (self->frame->replay);
  double unit = self->seating.unit, top = are_round ? 0 : CARD_HEADROOM * unit;
  QuoBox pane = quo_glyph_box (0, top, self->seated.width, self->seated.height - top);
  QuoWalls *walls = &self->frame->walls;
  QuoOccupant seats[QUO_DECK_SEATS];
  QuoFloorPlan plan = { .occupants = seats,
                        .n = self->n_seats,
                        .n_shaping = n_shaping,
                        .area = quo_box_grow (pane, -EDGE * unit),
                        .overhang = (are_round ? DISC_OVERHANG : CARD_OVERHANG) * unit,
                        .gap = (are_round ? DISC_GAP : CARD_GAP) * unit };

  self->is_healed = self->is_lesson && self->was_parted && !has_cuts;
  if (!has_cuts && !self->is_healed)
    return;
  for (guint who = 0; who < self->n_seats; who++)
    seats[who] = (QuoOccupant){ self->seating.boxes[who], are_round && who < self->n_nodes,
                                group_of (self, who) };
  quo_walls_find (walls, &plan);
  if (walls->n == 0)
    return;
  self->is_scattered = !walls->is_straight && find_areas (self, &plan) > walls->n_sides;

  g_autofree char *title = has_cuts ? quo_network_describe_cuts (self->frame, TRUE) : NULL;

  quo_walls_draw (walls, self->scene,
                  QUO_PEN (.style = QUO_STYLE_LINK_CUT, .width = (float) fmax (unit / 6, 2),
                           .title = title, .opacity = has_cuts ? 1 : QUO_MARK_FUTURE));
}

/* Keeps the labels that follow off the line of a partition. */
void
quo_deck_block_walls (QuoDeck *self)
{
  const QuoWalls *walls = &self->frame->walls;

  for (guint i = 0; i < walls->n && !self->is_healed; i++)
    {
      QuoPoint a = walls->at[i].ends[0], b = walls->at[i].ends[1];
      guint n = (guint) (hypotf (b.x - a.x, b.y - a.y) / self->seating.unit);

      for (guint k = 1; k < n; k++)
        {
          double t = (double) k / n;
          QuoBox spot
            = quo_box_around (quo_glyph_point (a.x + t * (b.x - a.x), a.y + t * (b.y - a.y)), 2, 2);

          quo_labeler_block (self->network->labeler, &spot);
        }
    }
}

/* Returns "3 of 5" for the side of the participant @who. Crashed voters belong to their side, but
 * are named, because it may lack a majority without them. */
static const char *
size_side (QuoDeck *self, const QuoVoters *voters, guint who)
{
  QuoReplay *replay = self->frame->replay;
  guint n = 0, n_crashed = 0;

  for (guint node = 0; node < self->n_nodes; node++)
    if (quo_replay_group (replay, node) == quo_replay_group (replay, who)
        && quo_voters_contain (voters, node))
      {
        n++;
        n_crashed += quo_replay_life (replay, node) == QUO_LIFE_DOWN ? 1 : 0;
      }
  if (n_crashed == 0)
    return quo_deck_printf (self, _ ("%u of %u"), n, voters->n);
  /* Translators: one side of a partition has 3 of 5 servers, and 1 of these 3 has crashed. */
  return quo_deck_printf (self,
                          ngettext ("%u of %u (%u crashed)", "%u of %u (%u crashed)", n_crashed), n,
                          voters->n, n_crashed);
}

/* Words the sizes of the sides of @wall, for this frame. Returns FALSE if they have none. */
gboolean
quo_deck_size_sides (QuoDeck *self, const QuoWall *wall, const char *ret_sizes[2])
{
  QuoVoters voters
    = quo_voters_at (quo_run_index (self->network->run), quo_replay_position (self->frame->replay));

  if (voters.n == 0)
    return FALSE;
  for (guint i = 0; i < 2; i++)
    ret_sizes[i] = size_side (self, &voters, wall->beside[i]);
  return TRUE;
}

/* Writes the size of each side beside @wall, if there is room. */
static gboolean
label_sides (QuoDeck *self, const QuoWall *wall)
{
  QuoPhrase phrases[2] = { { .n = 0 }, { .n = 0 } };
  const char *sizes[2];

  if (!quo_deck_size_sides (self, wall, sizes))
    return FALSE;
  for (guint k = 0; k < 2; k++)
    quo_phrase_add (&phrases[k], QUO_CHIP_MUTED, sizes[k], quo_deck_small (self));
  for (int i = 0; i < 23; i++)
    {
      int step = (i + 1) / 2;
      double t = 0.5 + (i % 2 == 0 ? -step : step) * 0.045;
      QuoBox boxes[2];

      for (guint k = 0; k < 2; k++)
        boxes[k] = quo_wall_spot (wall, k, t, quo_deck_phrase_box (self, &phrases[k]),
                                  0.7 * self->seating.unit);
      if (!quo_deck_covers_line (self, boxes[0], TRUE)
          && !quo_deck_covers_line (self, boxes[1], TRUE)
          && quo_labeler_is_free (self->network->labeler, &boxes[1])
          && quo_deck_put (self, &phrases[0], boxes[0], 1))
        {
          quo_deck_put (self, &phrases[1], boxes[1], 1);
          return TRUE;
        }
    }
  return FALSE;
}

/* Names the side of the area of @first. The label touches a seat and no line, so it is inside. */
static gboolean
label_area (QuoDeck *self, guint first)
{
  static const float spots[][2] = { { 0, -1 },    { 0, 1 },    { -0.5F, -1 }, { 0.5F, -1 },
                                    { -0.5F, 1 }, { 0.5F, 1 }, { -1, 0 },     { 1, 0 } };
  QuoPhrase phrase = { .n = 0 };
  guint lowest = G_MAXUINT;

  for (guint i = 0; i < self->n_seats; i++)
    lowest = MIN (lowest, group_of (self, i));
  /* Translators: one side of a network partition. */
  const char *text = quo_deck_printf (self, _ ("side %u"), group_of (self, first) - lowest + 1);

  quo_phrase_add (&phrase, QUO_CHIP_PERSON, text, quo_deck_small (self));

  QuoBox size = quo_deck_phrase_box (self, &phrase);

  for (guint pass = 0; pass < 2; pass++)
    for (guint who = first; who < self->n_seats; who++)
      for (guint i = 0; (self->areas[first] >> who & 1) != 0 && i < G_N_ELEMENTS (spots); i++)
        {
          QuoBox seat = quo_box_grow (self->seating.boxes[who], 4);
          QuoBox box = quo_box_around (quo_box_center (seat), size.width, size.height);

          box.x += spots[i][0] * (seat.width + size.width) / 2;
          box.y += spots[i][1] * (seat.height + size.height) / 2;
          if (!quo_deck_covers_line (self, box, pass == 0) && quo_deck_put (self, &phrase, box, 1))
            return TRUE;
        }
  return FALSE;
}

/* Draws @phrase in a free place along the top or the bottom, at the size of the cards' text. */
static gboolean
put_at_edge (QuoDeck *self, const QuoPhrase *phrase)
{
  QuoBox box = quo_deck_phrase_box (self, phrase);
  double spare = self->seated.width - box.width - 24;

  for (guint line = 0; spare >= 0 && line < 6; line++)
    for (guint i = 0; i < 6; i++)
      {
        double inset = 6 + line * (double) box.height;

        box.x = (float) (12 + spare * (i % 3) / 2);
        box.y = (float) (i < 3 ? inset : self->seated.height - box.height - inset);
        if (quo_deck_put (self, phrase, box, 1))
          return TRUE;
      }
  return FALSE;
}

/* Names the partition at the highest end of its line that has room. Once it has healed, arrows may
 * arch over that end, so the lowest comes first. */
void
quo_deck_label_walls (QuoDeck *self)
{
  const QuoWalls *walls = &self->frame->walls;
  QuoPhrase phrase = { .n = 0 };
  guint top = 0, first = quo_scene_get_n_items (self->scene);
  float up = self->is_healed ? 1 : -1;
  gboolean is_labelled = FALSE;

  if (walls->n == 0)
    return;
  quo_phrase_add (&phrase, QUO_CHIP_PERSON,
                  self->is_healed ? _ ("partition healed") : _ ("partition"),
                  quo_deck_small (self));
  for (guint i = 0; i < 2 * walls->n; i++)
    if (up * (walls->at[i / 2].ends[i % 2].y - walls->at[top / 2].ends[top % 2].y) > 0)
      top = i;
  for (guint i = top; i < top + 2 * walls->n && !is_labelled; i++)
    {
      const QuoPoint *ends = walls->at[i / 2 % walls->n].ends;

      is_labelled = quo_deck_put_beside (self, &phrase, quo_box_around (ends[i % 2], 1, 1),
                                         (QuoPoint){ 0, up }, 1);
    }
  if (!is_labelled && !put_at_edge (self, &phrase))
    quo_network_write_note (self->frame, QUO_STYLE_WARN, phrase.at[0].chip.text);
  if (!self->is_healed)
    quo_scene_set_landmark (self->scene, first, QUO_LANDMARK_PARTITION);
  for (guint i = 0; self->is_scattered && !self->is_healed && i < self->n_seats; i++)
    if (g_bit_nth_lsf (self->areas[i], -1) == (int) i && !label_area (self, i))
      quo_network_omit (self->frame, _ ("There is no room for the label of the partition."));
  if (self->is_scattered || self->is_healed || self->n_nodes <= 2 || walls->n_sides != 2)
    return;
  for (guint i = 0; i < walls->n; i++)
    if (label_sides (self, &walls->at[i]))
      break;
}
