/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What joins cards: links, and the bands of quorums. */

#include "diagram/views/network/cards/deck-private.h"

#include "base/gettext.h"

#define OPERATIONS_MAX 32 /* that are searched for quorums */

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
