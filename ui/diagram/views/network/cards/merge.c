/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The callout of a merge: its rule, the data that arrived, the data that was stored, and the
 * outcome. */

#include "diagram/views/network/cards/deck-private.h"

#include "base/gettext.h"

#include <math.h>

#define LOOK_BACK 2000 /* events */

/* In units. */
#define PAD   0.9
#define PITCH 2.15
#define TIP   0.8

/* Moves @box, which has its size, to a side of a card where it covers no card or person. */
static gboolean
find_callout (const QuoDeck *self, const QuoSeating *seating, guint node, QuoBox *box)
{
  QuoBox card = seating->boxes[node];
  QuoPoint middle = quo_box_center (card);
  double gap = (TIP + 0.3) * seating->unit;

  for (guint i = 0; i < 12; i++)
    {
      double sign = i / 3 % 2 == 0 ? 1 : -1, slide = i % 3 == 2 ? -1 : (double) (i % 3);
      double x = i < 6 ? slide * fabsf (box->width - card.width) / 2
                       : sign * ((card.width + box->width) / 2 + gap);
      double y = i < 6 ? sign * ((card.height + box->height) / 2 + gap)
                       : slide * fabsf (box->height - card.height) / 2;
      QuoBox tried
        = quo_box_around (quo_glyph_point (middle.x + x, middle.y + y), box->width, box->height);
      gboolean is_free = tried.x >= 2 && tried.y >= 2
                         && tried.x + tried.width <= self->seated.width - 2
                         && tried.y + tried.height <= self->seated.height - 2;

      for (guint k = 0; k < self->n_seats && is_free; k++)
        {
          is_free = seating->boxes[k].width <= 0 || !quo_boxes_overlap (&tried, &seating->boxes[k]);
          if (is_free && (self->talks[node] >> k & 1) != 0 && seating->boxes[k].width > 0)
            is_free = !quo_segment_hits (middle, seating->centers[k], tried);
        }
      if (is_free)
        {
          *box = tried;
          return TRUE;
        }
    }
  return FALSE;
}

/* Whether all of its values lose. */
static gboolean
has_loser (const QuoDatum *datum)
{
  for (guint i = 0; i < datum->values.n; i++)
    if (!datum->values.at[i].is_loser)
      return FALSE;
  return datum->values.n > 0;
}

/* Finds the merge to explain: the selected one, or one of the step's subject. The latest that
 * has changed something is preferred, at a node that the step is about. */
static guint32
find_merge (QuoDeck *self, QuoMerge *ret_merge)
{
  QuoTrace *trace = self->network->trace;
  guint32 found = QUO_NO_EVENT;
  guint32 first = self->has_step ? self->first : 0;
  const char *key = self->shown_keys->len == 1 ? self->shown_keys->pdata[0] : NULL;
  int best = 0;
  QuoMerge merge;

  for (guint32 i = self->now; i > first && self->now - i < LOOK_BACK && best < 8;)
    {
      guint32 send = quo_trace_cause (trace, --i);

      if (quo_trace_kind (trace, i) != QUO_EVENT_DELIVER
          || !(self->view->interaction.selected == quo_thing_id (QUO_THING_EVENT, send)
               || ((self->parts & QUO_CARD_MERGE) != 0
                   && quo_relevance_level (self->levels, send) == QUO_LEVEL_SUBJECT))
          || !quo_cards_merge (self->cards, i, key, &merge)
          || !quo_deck_has_seat (self, merge.node))
        continue;

      int rank = 1 + 4 * quo_view_emphasizes (self->view, merge.node) + 2 * !!merge.has_changed
                 + (has_loser (&merge.stored) || has_loser (&merge.arrived));

      if (rank > best)
        {
          best = rank;
          found = send;
          *ret_merge = merge;
          /* Values that travel with a vector clock are compared by it. */
          if (self->has_vectors && quo_cards_merge (self->cards, i, "", &merge))
            {
              ret_merge->arrived.cells = merge.arrived.cells;
              ret_merge->stored.cells = merge.stored.cells;
              ret_merge->result.cells = merge.result.cells;
            }
        }
    }
  return found;
}

/* Whether the write of the loser began after that of the winner had ended. */
static gboolean
is_lost_write (QuoDeck *self, const QuoDatum *loser, const QuoDatum *winner)
{
  guint32 lost = quo_deck_find_write (self, &loser->values.at[0]);
  guint32 kept = quo_deck_find_write (self, &winner->values.at[0]);

  return lost != QUO_NO_EVENT && kept != QUO_NO_EVENT
         && quo_trace_peer (self->network->trace, kept) < lost
         && quo_view_shows (self->view, QUO_FIGURE_VERDICT);
}

/* Returns whether one side wins, which makes the third row, the result, needless. */
static gboolean
build_rows (QuoDeck *self, const QuoMerge *merge, QuoPhrase rows[3])
{
  const QuoDatum *data[] = { &merge->arrived, &merge->stored, &merge->result };
  gboolean has_cells = merge->result.cells.n > 0
                       && ((self->parts & QUO_CARD_CELLS) != 0 || merge->result.values.n == 0);
  gboolean has_winner = merge->result.values.n == 1 && has_loser (data[0]) != has_loser (data[1])
                        && data[has_loser (data[0]) ? 1 : 0]->values.n == 1;
  double unit = self->seating.unit;

  for (guint i = 0; i < 3; i++)
    {
      rows[i] = (QuoPhrase){ 0 };
      if ((data[i]->values.n > 0 && self->has_vectors) || !has_cells)
        quo_deck_add_values (self, &rows[i], &data[i]->values, unit);
      if (has_cells)
        quo_deck_add_cells (self, &rows[i], &data[i]->cells, rows[i].n == 0, unit);
      quo_phrase_fit (&rows[i], self->network->metrics, 16 * unit, FALSE);
      if (!has_winner)
        continue;

      gboolean is_lost = has_loser (data[i]) && is_lost_write (self, data[i], &merge->result);

      quo_phrase_add (&rows[i], QUO_CHIP_MUTED, " ", unit);
      quo_phrase_add (&rows[i], is_lost ? QUO_CHIP_BAD : QUO_CHIP_PERSON,
                      is_lost               ? C_ ("stored value", "lost")
                      : has_loser (data[i]) ? C_ ("stored value", "discarded")
                                            : C_ ("stored value", "kept"),
                      unit);
    }
  return has_winner;
}

static void
draw_frame (QuoDeck *self, QuoBox box, QuoBox card)
{
  double tip = TIP * self->seating.unit;
  QuoPoint to = quo_box_center (card);
  QuoPoint base = quo_glyph_point (CLAMP (to.x, box.x + 1, box.x + box.width - 1),
                                   CLAMP (to.y, box.y + 1, box.y + box.height - 1));
  gboolean is_beside = box.y < card.y + card.height && card.y < box.y + box.height;
  double dx = is_beside ? copysign (tip, to.x - base.x) : 0;
  double dy = is_beside ? 0 : copysign (tip, to.y - base.y);
  QuoPoint corners[]
    = { quo_glyph_point (base.x - dy, base.y - dx), quo_glyph_point (base.x + dx, base.y + dy),
        quo_glyph_point (base.x + dy, base.y + dx) };

  quo_glyph_rectangle (self->scene, QUO_PEN (.style = QUO_STYLE_PANEL, .width = 1.6F), box, tip);
  quo_scene_add_polygon (self->scene, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH),
                         corners, 3);
  quo_scene_add_polyline (self->scene, QUO_PEN (.style = QUO_STYLE_PANEL, .width = 1.6F), corners,
                          3);
}

void
quo_deck_draw_merge (QuoDeck *self)
{
  const char *labels[]
    = { C_ ("stored value", "arrived"), C_ ("stored value", "stored"), _ ("result") };
  QuoMetrics *metrics = self->network->metrics;
  double unit = self->seating.unit, indent = 0;
  QuoPhrase rows[3];
  QuoMerge merge = { 0 };

  if (((self->parts & QUO_CARD_MERGE) == 0
       && (self->is_lesson || self->view->interaction.selected == 0))
      || !quo_view_shows (self->view, QUO_FIGURE_CARDS))
    return;

  guint32 send = find_merge (self, &merge);

  if (send == QUO_NO_EVENT)
    return;

  guint n = build_rows (self, &merge, rows) ? 2 : 3;
  QuoChip title = { .kind = QUO_CHIP_PERSON,
                    .size = quo_deck_small (self),
                    .text = quo_deck_printf (self, _ ("Merge: %s"), merge.rule) };
  double width = quo_chip_width (&title, metrics);

  for (guint i = 0; i < n; i++)
    indent = MAX (indent, quo_metrics_get_width (metrics, QUO_FONT_BODY, unit, labels[i]) + unit);
  for (guint i = 0; i < n; i++)
    width = MAX (width, indent + quo_phrase_width (&rows[i], metrics));

  QuoBox box = quo_glyph_box (0, 0, width + 2 * PAD * unit, (2.7 + n * PITCH) * unit);

  if (!find_callout (self, &self->seating, merge.node, &box))
    {
      quo_network_omit (self->frame, _ ("There is no room to explain the merge."));
      return;
    }
  quo_labeler_block (self->network->labeler, &box);
  quo_scene_begin_group (self->scene, QUO_STYLE_PANEL, quo_thing_id (QUO_THING_EVENT, send),
                         title.text);
  draw_frame (self, box, self->seating.boxes[merge.node]);
  quo_chip_draw (&title, self->scene, box.x + PAD * unit, box.y + 1.3 * unit);
  for (guint i = 0; i < n; i++)
    {
      double y = box.y + (2.3 + (i + 0.5) * PITCH) * unit;

      quo_chip_draw (QUO_CHIP (.kind = QUO_CHIP_MUTED, .text = labels[i], .size = unit),
                     self->scene, box.x + PAD * unit, y);
      quo_phrase_draw (&rows[i], self->scene, quo_glyph_point (box.x + PAD * unit + indent, y), 1);
    }
  quo_scene_end_group (self->scene);
}
