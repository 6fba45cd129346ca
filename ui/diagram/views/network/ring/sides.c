/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The labels of one straight wall across the ring. Other walls have the labels that they have between
 * cards. */

#include "diagram/views/network/ring/ring-private.h"

#include "base/gettext.h"
#include "scene/words.h"

#define LABEL_GAP 3.0 /* from the wall */

/* Returns the box of @text at @share of the wall's length, on its @nth_side. */
static QuoBox
find_spot (const QuoRing *self, const char *text, double share, guint nth_side)
{
  double width = quo_glyph_width (self->scene, QUO_FONT_SMALL_STRONG, text);

  return quo_wall_spot (&self->deck->frame->walls.at[0], nth_side, share,
                        quo_glyph_box (0, 0, width, QUO_RING_LINE), LABEL_GAP);
}

static void
write_beside (QuoRing *self, const char *text, QuoBox box)
{
  quo_labeler_block (self->network->labeler, &box);
  quo_glyph_text (self->scene, QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG),
                  box.x, quo_box_center (box).y, text);
}

/* The sizes stand near the lower end of the wall. */
static void
label_sides (QuoRing *self, const QuoWall *wall)
{
  QuoLabeler *labeler = self->network->labeler;
  const char *sizes[2];

  if (!quo_deck_size_sides (self->deck, wall, sizes))
    return;
  for (guint i = 0; i < 34; i++)
    {
      double share = i < 26 ? 1 - 0.03 * i : 0.03 * (i - 26);
      QuoBox one = find_spot (self, sizes[0], share, 0);
      QuoBox other = find_spot (self, sizes[1], share, 1);

      if (!quo_labeler_is_free (labeler, &one) || !quo_labeler_is_free (labeler, &other))
        continue;
      write_beside (self, sizes[0], one);
      write_beside (self, sizes[1], other);
      return;
    }
}

/* The word stands near the upper end. */
static void
label_wall (QuoRing *self)
{
  for (guint i = 0; i < 2 * 25; i++)
    {
      guint first = quo_scene_get_n_items (self->scene), step = i / 2;
      double share = step < 3 ? 0.04 * step : 1 - 0.04 * (step - 3);
      QuoBox box = find_spot (self, _ ("partition"), share, i % 2);

      if (!quo_labeler_is_free (self->network->labeler, &box))
        continue;
      write_beside (self, _ ("partition"), box);
      quo_scene_set_landmark (self->scene, first, QUO_LANDMARK_PARTITION);
      return;
    }
}

/* The walls follow the clients only if a side has no node. Other clients stand nearest to a node of
 * their side, and would only make the walls jagged. */
void
quo_ring_draw_partition (QuoRing *self)
{
  QuoDeck *deck = self->deck;
  QuoReplay *replay = deck->frame->replay;
  gboolean needs_clients = FALSE;

  for (guint who = self->n_nodes; who < deck->n_seats; who++)
    needs_clients
      |= quo_replay_group (replay, who) != quo_replay_group (replay, deck->anchors[who]);
  quo_deck_draw_walls (deck, needs_clients ? deck->n_seats : self->n_nodes, TRUE);
}

void
quo_ring_label_partition (QuoRing *self)
{
  const QuoWalls *walls = &self->deck->frame->walls;
  const guint *beside = walls->at[0].beside;

  if (!walls->is_straight || walls->n > 1)
    {
      quo_deck_label_walls (self->deck);
      return;
    }
  if (MAX (beside[0], beside[1]) < self->n_nodes)
    label_sides (self, &walls->at[0]);
  label_wall (self);
}
