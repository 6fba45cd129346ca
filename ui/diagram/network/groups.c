/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What joins and parts cards: links, the line of a partition, and the bands of quorums. */

#include "diagram/network/deck-private.h"

#include "base/gettext.h"
#include "diagram/network/borders.h"
#include "scene/words.h"

#include <math.h>

#define ANGLES         36 /* at which a straight line is sought */
#define OPERATIONS_MAX 32 /* that are searched for quorums */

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

/* Adds the part of a line that is in @range and near the cards. Between seats of one side, it
 * joins their areas instead. */
static void
add_wall (QuoDeck *self, guint one, guint other, QuoPoint at, QuoPoint step, double range[2])
{
  double unit = self->seating.unit, top = G_MAXFLOAT, bottom = 0;

  for (guint i = 0; i < self->n_seats; i++)
    if (self->seating.boxes[i].width > 0)
      {
        top = MIN (top, self->seating.boxes[i].y - 3 * unit);
        bottom = MAX (bottom, self->seating.boxes[i].y + self->seating.boxes[i].height + 3 * unit);
      }
  quo_border_limit (-at.x, -step.x, -unit, range);
  quo_border_limit (at.x, step.x, self->seated.width - unit, range);
  quo_border_limit (-at.y, -step.y, -MAX (top, 2 * unit), range);
  quo_border_limit (at.y, step.y, MIN (bottom, self->seated.height - 0.5 * unit), range);
  if (group_of (self, one) == group_of (self, other))
    {
      guint32 both = self->areas[one] | self->areas[other];

      for (guint i = 0; i < self->n_seats; i++)
        if ((both >> i & 1) != 0 && (range[1] - range[0]) * hypotf (step.x, step.y) > unit)
          self->areas[i] = both;
      return;
    }
  if (range[1] - range[0] < 1e-3 || self->n_walls == QUO_WALLS_MAX)
    return;
  for (guint i = 0; i < 2; i++)
    self->walls[self->n_walls][i]
      = quo_glyph_point (at.x + range[i] * step.x, at.y + range[i] * step.y);
  self->beside[self->n_walls][0] = one;
  self->beside[self->n_walls++][1] = other;
}

/* Parts the group of the first node from all others with a straight line, upright if possible. */
static gboolean
find_straight_wall (QuoDeck *self)
{
  double best = 0, best_angle = 0, place = 0;
  guint other = 1;

  for (guint s = 0; s < ANGLES; s++)
    {
      double angle = 2 * G_PI * s / ANGLES, c = cos (angle), d = sin (angle);
      double inside = -G_MAXDOUBLE, outside = G_MAXDOUBLE;

      for (guint i = 0; i < self->n_seats; i++)
        {
          QuoBox box = self->seating.boxes[i];
          double at = quo_box_center (box).x * c + quo_box_center (box).y * d;
          double reach = (fabs (c) * box.width + fabs (d) * box.height) / 2;

          if (box.width > 0 && group_of (self, i) == group_of (self, 0))
            inside = MAX (inside, at + reach);
          else if (box.width > 0)
            outside = MIN (outside, at - reach);
        }

      double worth
        = (outside - inside - 0.8 * self->seating.unit) * (s % (ANGLES / 4) == 0 ? 8 : 1);

      if (worth > best)
        {
          best = worth;
          best_angle = angle;
          place = (inside + outside) / 2;
        }
    }
  while (self->seating.boxes[other].width <= 0 || group_of (self, other) == group_of (self, 0))
    other++;
  if (best > 0)
    add_wall (self, 0, other, quo_glyph_point (place * cos (best_angle), place * sin (best_angle)),
              quo_glyph_point (-sin (best_angle), cos (best_angle)),
              (double[]){ -G_MAXFLOAT, G_MAXFLOAT });
  return best > 0;
}

/* Adds the edge of the Voronoi diagram between two seats. Heights are stretched until a card is
 * square, so that the edge runs between the cards. */
static void
add_border (QuoDeck *self, guint one, guint other)
{
  const QuoPoint *at = self->seating.centers;
  double k = pow (self->seating.boxes[0].width / self->seating.boxes[0].height, 2);
  QuoPoint middle = { (at[one].x + at[other].x) / 2, (at[one].y + at[other].y) / 2 };
  QuoPoint step = quo_glyph_point (k * (at[one].y - at[other].y), at[other].x - at[one].x);
  double range[] = { -G_MAXFLOAT, G_MAXFLOAT };

  for (guint i = 0; i < self->n_seats; i++)
    {
      double nx = at[i].x - at[one].x, ny = k * (at[i].y - at[one].y);

      if (i != one && i != other && self->seating.boxes[i].width > 0)
        quo_border_limit (middle.x * nx + middle.y * ny, step.x * nx + step.y * ny,
                          ((at[i].x + at[one].x) * nx + (at[i].y + at[one].y) * ny) / 2, range);
    }
  add_wall (self, one, other, middle, step, range);
}

/* Returns the number of groups that have a seat. */
static guint
count_groups (QuoDeck *self)
{
  guint n = 0;

  for (guint i = 0; i < self->n_seats; i++)
    {
      guint k = 0;

      while (k < i
             && (self->seating.boxes[k].width <= 0 || group_of (self, k) != group_of (self, i)))
        k++;
      n += k == i && self->seating.boxes[i].width > 0;
    }
  return n;
}

/* Returns whether the borders divide a side into several areas. */
static gboolean
add_borders (QuoDeck *self)
{
  guint n_areas = 0;

  for (guint i = 0; i < self->n_seats; i++)
    self->areas[i] = self->seating.boxes[i].width > 0 ? 1U << i : 0;
  for (guint i = 0; i < self->n_seats; i++)
    for (guint k = 0; k < i; k++)
      if (self->areas[i] != 0 && self->areas[k] != 0)
        add_border (self, i, k);
  for (guint i = 0; i < self->n_seats; i++)
    n_areas += g_bit_nth_lsf (self->areas[i], -1) == (int) i;
  return n_areas > count_groups (self);
}

void
quo_deck_draw_walls (QuoDeck *self)
{
  gboolean has_cuts = quo_replay_has_cuts (self->frame->replay);

  self->is_healed = self->is_lesson && self->was_parted && !has_cuts;

  guint n_groups = has_cuts || self->is_healed ? count_groups (self) : 1;

  if (n_groups < 2)
    return;
  self->is_scattered = (n_groups > 2 || !find_straight_wall (self)) && add_borders (self);

  g_autofree char *title = has_cuts ? quo_network_describe_cuts (self->frame, TRUE) : NULL;

  for (guint i = 0; i < self->n_walls; i++)
    quo_scene_add_polyline (self->scene,
                            QUO_PEN (.style = QUO_STYLE_LINK_CUT,
                                     .width = (float) self->seating.unit / 6, .title = title,
                                     .opacity = has_cuts ? 1 : QUO_MARK_FUTURE),
                            self->walls[i], 2);
}

/* Keeps the labels that follow off the line of a partition. */
void
quo_deck_block_walls (QuoDeck *self)
{
  for (guint i = 0; i < self->n_walls && !self->is_healed; i++)
    {
      QuoPoint a = self->walls[i][0], b = self->walls[i][1];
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

/* Writes the size of each group on its side of a segment, if there is room. */
static gboolean
label_sides (QuoDeck *self, guint wall)
{
  QuoPoint a = self->walls[wall][0], b = self->walls[wall][1];
  QuoPoint first = self->seating.centers[self->beside[wall][0]];
  double length = hypotf (b.x - a.x, b.y - a.y), nx = (a.y - b.y) / length,
         ny = (b.x - a.x) / length;
  double sign = (first.x - a.x) * nx + (first.y - a.y) * ny > 0 ? 1 : -1;
  QuoPhrase phrases[2] = { { .n = 0 }, { .n = 0 } };
  guint n[2] = { 0, 0 };

  for (guint i = 0; i < 2 * self->n_nodes; i++)
    n[i % 2] += group_of (self, i / 2) == group_of (self, self->beside[wall][i % 2]);
  for (guint k = 0; k < 2; k++)
    quo_phrase_add (&phrases[k], QUO_CHIP_MUTED,
                    quo_deck_printf (self, _ ("%u of %u"), n[k], self->n_nodes),
                    quo_deck_small (self));
  for (int i = 0; i < 23; i++)
    {
      int step = (i + 1) / 2;
      double t = 0.5 + (i % 2 == 0 ? -step : step) * 0.045;
      QuoBox boxes[2];

      for (guint k = 0; k < 2; k++)
        {
          QuoBox size = quo_deck_phrase_box (self, &phrases[k]);
          double away
            = (k == 0 ? sign : -sign)
              * ((fabs (nx) * size.width + fabs (ny) * size.height) / 2 + 0.7 * self->seating.unit);

          boxes[k] = quo_box_around (quo_glyph_point (a.x + t * (b.x - a.x) + nx * away,
                                                      a.y + t * (b.y - a.y) + ny * away),
                                     size.width, size.height);
        }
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
  QuoPhrase phrase = { .n = 0 };
  guint top = 0, first = quo_scene_get_n_items (self->scene);
  float up = self->is_healed ? 1 : -1;
  gboolean is_labelled = FALSE;

  if (self->n_walls == 0)
    return;
  quo_phrase_add (&phrase, QUO_CHIP_PERSON,
                  self->is_healed ? _ ("partition healed") : _ ("partition"),
                  quo_deck_small (self));
  for (guint i = 0; i < 2 * self->n_walls; i++)
    top = up * (self->walls[i / 2][i % 2].y - self->walls[top / 2][top % 2].y) > 0 ? i : top;
  for (guint i = top; i < top + 2 * self->n_walls && !is_labelled; i++)
    {
      const QuoPoint *ends = self->walls[i / 2 % self->n_walls];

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
  if (self->is_scattered || self->is_healed || self->n_nodes <= 2 || count_groups (self) != 2)
    return;
  for (guint i = 0; i < self->n_walls; i++)
    if (label_sides (self, i))
      break;
}

static gboolean
are_neighbours (const QuoDeck *self, guint a, guint b)
{
  const QuoNetworkConfig *network = &self->network->config->network;

  if (network->neighbour_start == NULL || self->network->config->n_nodes != self->n_nodes)
    return b < self->n_nodes;
  for (guint i = network->neighbour_start[a]; i < network->neighbour_start[a + 1]; i++)
    if (network->neighbours[i] == b)
      return TRUE;
  return FALSE;
}

/* Where there is room, the label keeps clear of the crosses of messages that end at the break. */
static gboolean
put_beside_cut (QuoDeck *self, const QuoPhrase *phrase, QuoPoint at)
{
  double size = 3.2 * self->seating.unit;
  QuoPoint up = { 0, -1 };

  return quo_deck_put_beside (self, phrase, quo_box_around (at, 1.5 * size, size), up, 1)
         || quo_deck_put_beside (self, phrase, quo_box_around (at, size, size), up, 1);
}

/* The arrow of a one-way cut may be covered by messages, so its label has the direction too. */
static void
label_cut (QuoDeck *self, guint from, guint to, QuoPoint at)
{
  QuoTrace *trace = self->network->trace;
  QuoPhrase plain = { .n = 0 };
  char one[32], other[32];

  quo_phrase_add (&plain, QUO_CHIP_PERSON, _ ("link cut"), quo_deck_small (self));
  if (!quo_replay_is_cut (self->frame->replay, to, from))
    {
      QuoPhrase directed = plain;

      quo_phrase_add (&directed, QUO_CHIP_PERSON,
                      quo_deck_printf (self, "%s → %s", quo_trace_label (trace, from, one),
                                       quo_trace_label (trace, to, other)),
                      quo_deck_small (self));
      if (put_beside_cut (self, &directed, at))
        return;
    }
  put_beside_cut (self, &plain, at);
}

/* A cut link has a break in its middle. If only one direction is cut, an arrow points that way. */
static void
draw_cut (QuoDeck *self, QuoPen pen, guint a, guint b)
{
  const QuoRoute *route = quo_deck_route (self, a, b, FALSE);
  double unit = self->seating.unit;
  QuoPoint right, at = quo_route_point (route, 0.5, &right);
  gboolean is_cut_from_a = quo_replay_is_cut (self->frame->replay, a, b);

  pen.style = QUO_STYLE_LINK_CUT;
  pen.opacity = 1;
  pen.head = quo_replay_is_cut (self->frame->replay, b, a) ? QUO_HEAD_NONE : QUO_HEAD_OPEN;
  pen.tail = is_cut_from_a ? QUO_HEAD_NONE : QUO_HEAD_OPEN;
  quo_route_draw (route, self->scene, &pen, 0, 1);
  quo_scene_add_line (self->scene,
                      QUO_PEN (.style = QUO_STYLE_WARN, .width = (float) unit / 6, .id = pen.id),
                      at.x - unit * right.x, at.y - unit * right.y, at.x + unit * right.x,
                      at.y + unit * right.y);
  if (self->n_nodes <= 3)
    label_cut (self, is_cut_from_a ? a : b, is_cut_from_a ? b : a, at);
}

/* A step has only cut links, unless the graph is sparse. In a full mesh, the line of a partition
 * stands for the links that it cuts. */
void
quo_deck_draw_links (QuoDeck *self)
{
  QuoReplay *replay = self->frame->replay;
  QuoTrace *trace = self->network->trace;
  gboolean is_sparse = self->network->config->network.neighbour_start != NULL;
  float width = is_sparse && self->is_lesson ? 2 : 0;
  char one[32], other[32];

  for (guint a = 0; a < self->n_nodes; a++)
    for (guint b = a + 1; b < self->n_seats; b++)
      {
        gboolean is_parted = quo_replay_group (replay, a) != quo_replay_group (replay, b);
        gboolean is_cut = quo_replay_is_cut (replay, a, b) || quo_replay_is_cut (replay, b, a);

        if (!quo_deck_has_seat (self, a) || !quo_deck_has_seat (self, b)
            || (is_parted && (!is_sparse || b >= self->n_nodes))
            || !(are_neighbours (self, a, b)
                 || (is_cut && b >= self->n_nodes && self->anchors[b] == a))
            || (!is_cut && !is_sparse && self->has_step && !self->keeps_links))
          continue;

        QuoPen pen = { .style = QUO_STYLE_LINK,
                       .opacity = is_sparse ? 0.9F : 0.3F,
                       .dash = is_parted ? QUO_DASH_DOTTED : QUO_DASH_DEFAULT,
                       .width = width,
                       .id = quo_thing_id (QUO_THING_LINK, (guint64) a << 28 | b),
                       .title = quo_deck_printf (self, "%s – %s", quo_trace_label (trace, a, one),
                                                 quo_trace_label (trace, b, other)) };

        if (is_cut && !is_parted)
          draw_cut (self, pen, a, b);
        else
          quo_route_draw (quo_deck_route (self, a, b, FALSE), self->scene, &pen, 0, 1);
      }
}

/* Extends @band by a seat, unless it would then reach a card that is not among @members. */
static gboolean
extend_band (const QuoDeck *self, guint32 members, guint who, QuoBox *band)
{
  QuoBox box = self->seating.boxes[who];
  float left = MIN (band->x, box.x), top = MIN (band->y, box.y);
  QuoBox both = { left, top, MAX (band->x + band->width, box.x + box.width) - left,
                  MAX (band->y + band->height, box.y + box.height) - top };

  for (guint i = 0; i < self->n_nodes; i++)
    if ((members >> i & 1) == 0 && quo_boxes_overlap (&both, &self->seating.boxes[i]))
      return FALSE;
  *band = both;
  return TRUE;
}

static QuoBox
pad_band (const QuoDeck *self, QuoBox band, gboolean is_write)
{
  band = quo_box_grow (band, (is_write ? 0.55 : 0.85) * self->seating.unit);
  if (self->is_lesson)
    band.height = MIN (band.height, (float) self->view->viewport.height - 2 - band.y);
  return band;
}

/* Each run of adjacent members has a band. It opens towards the person. */
static void
draw_band (QuoDeck *self, const QuoCardQuorum *quorum, guint32 members, guint32 invoke)
{
  double unit = self->seating.unit;
  guint tint = quo_writers_client_tint (self->network->writers, quorum->client - self->n_nodes);
  QuoPhrase title = { .n = 0 };
  guint32 left = members;

  quo_phrase_add (&title, QUO_CHIP_PERSON,
                  quorum->is_write ? _ ("write quorum") : _ ("read quorum"), quo_deck_small (self))
    ->chip.tint
    = tint;
  quo_scene_begin_group (self->scene, QUO_STYLE_PANEL, quo_thing_id (QUO_THING_EVENT, invoke),
                         title.at[0].chip.text);
  while (left != 0)
    {
      QuoBox band = self->seating.boxes[g_bit_nth_lsf (left, -1)],
             size = quo_deck_phrase_box (self, &title);
      guint32 before = left;

      left &= left - 1;
      for (guint i = 0; i < self->n_nodes; i++)
        if ((left >> i & 1) != 0 && extend_band (self, members, i, &band))
          left &= ~(1U << i);
      if (!(((before & ~left) >> self->anchors[quorum->client] & 1) != 0
            && extend_band (self, members, quorum->client, &band)))
        {
          band.y -= quorum->is_write ? (float) (2.2 * unit) : 0;
          band.height += (float) (2.2 * unit);
        }
      band = pad_band (self, band, quorum->is_write);
      quo_glyph_rectangle (self->scene,
                           QUO_PEN (.style = QUO_STYLE_CLIENT, .tint = tint,
                                    .paint = QUO_PAINT_FILL, .opacity = 0.12F),
                           band, unit);
      quo_glyph_rectangle (self->scene,
                           QUO_PEN (.style = QUO_STYLE_CLIENT, .tint = tint,
                                    .paint = QUO_PAINT_STROKE, .width = 2),
                           band, unit);
      size.y = (float) (quorum->is_write ? band.y + 0.5 * unit
                                         : band.y + band.height - size.height - 0.5 * unit);
      size.x = (float) (self->seating.centers[quorum->client].x < quo_box_center (band).x
                          ? band.x + band.width - size.width - unit
                          : band.x + unit);
      if (size.width + 2 * unit <= band.width
          && band.width > (before & ~left & (1U << self->anchors[quorum->client]) ? 22 * unit : 0))
        quo_deck_put (self, &title, size, 1);
    }
  quo_scene_end_group (self->scene);
}

/* Draws the complete quorums of the latest write and, if it is later, of the latest read. */
void
quo_deck_draw_bands (QuoDeck *self)
{
  guint n_all = 0, n = quo_trace_index_marks_until (self->network->index, QUO_EVENT_INVOKE,
                                                    self->view->interaction.time);
  const guint32 *invokes = quo_trace_index_marks (self->network->index, QUO_EVENT_INVOKE, &n_all);
  guint32 members[2] = { 0, 0 };
  gboolean has_read = FALSE, is_under_way = FALSE;
  QuoCardQuorum quorum;

  for (guint i = n; (self->parts & QUO_CARD_QUORUM) != 0 && i > 0 && n - i < OPERATIONS_MAX; i--)
    {
      if (!quo_cards_quorum (self->cards, invokes[i - 1], &quorum) || (has_read && !quorum.is_write)
          || !quo_deck_has_seat (self, quorum.client))
        continue;
      has_read = TRUE;
      is_under_way |= quo_trace_peer (self->network->trace, invokes[i - 1]) >= self->now;
      for (guint k = 0; quorum.is_complete && k < quorum.n; k++)
        members[!!quorum.is_write] |= 1U << quorum.members[k];
      self->banded |= quorum.is_complete ? 1U << quorum.client : 0;
      draw_band (self, &quorum, members[!!quorum.is_write], invokes[i - 1]);
      if (quorum.is_write)
        break;
    }
  self->in_both = members[0] & members[1];
  self->involved |= members[0] | members[1] | self->banded;
  self->hides_arrows = self->banded != 0 && !is_under_way;
}
