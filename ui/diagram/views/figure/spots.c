/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lists what an author can point at in a row. */

#include "diagram/views/figure/touch-ups.h"

#include "base/each.h"

#include <math.h>

/* How far beside a spot the pointer may be, px. */
#define TOLERANCE 6.0

static void
add (GArray *spots, QuoFigureSpot spot)
{
  /* A filter leaves some marks without an identity. */
  if (spot.mark.kind != QUO_TOUCH_EVENT || spot.mark.event != QUO_NO_EVENT)
    g_array_append_val (spots, spot);
}

static void
add_lanes (const QuoFigureRow *self, GArray *spots)
{
  for (guint i = 0; i < self->lanes->len; i++)
    {
      const QuoFigureLane *lane = QUO_FIGURE_LANE (self, i);
      const QuoMarkRef *mark = QUO_MARK_OF_LANE (QUO_FIGURE_WHO (self, i));

      add (spots, (QuoFigureSpot){
                    .mark = *mark,
                    .box = quo_glyph_box (0, lane->y - QUO_FIGURE_LINE, self->area.x - 6,
                                          2 * QUO_FIGURE_LINE),
                    .text = lane->name,
                    .is_strong = quo_touch_ups_emphasize (self->figure->touch_ups, mark, FALSE),
                    .has_line = TRUE,
                    .from = quo_glyph_point (self->area.x, lane->y),
                    .to = quo_glyph_point (self->size.x, lane->y),
                  });
    }
}

static void
add_marks_on_lanes (const QuoFigureRow *self, GArray *spots)
{
  quo_each (const QuoFigureBand, band, self->bands)
    if (quo_figure_band_mark (self, band).kind != QUO_TOUCH_LANE)
      add (spots,
           (QuoFigureSpot){ QUO_SPOT_MARK, quo_figure_band_mark (self, band), band->box,
                            band->mark.text, band->mark.ink.is_strong,
                            .is_state = self->figure->is_live && quo_figure_is_state (band) });
  quo_each (const QuoFigureTag, tag, self->tags)
    {
      const QuoValueMark *chip
        = tag->n_values > 0 ? QUO_FIGURE_VALUE (self, tag->first_value) : NULL;

      if (chip != NULL ? chip->kind != QUO_STORED_SKIPPED && chip->ink.id != 0 : tag->ink.id != 0)
        add (spots,
             (QuoFigureSpot){ QUO_SPOT_MARK, quo_figure_tag_mark (self, tag),
                              quo_figure_tag_box (self, tag), chip != NULL ? chip->text : tag->word,
                              chip != NULL ? chip->ink.is_strong : tag->ink.is_strong,
                              .reappears = tag->reappears });
    }
}

static void
add_arrows (const QuoFigureRow *self, GArray *spots)
{
  quo_each (const QuoFigureArrow, arrow, self->arrows)
    {
      QuoPoint from = arrow->mark.from, to = arrow->mark.to;
      guint32 event = arrow->flight.is_copy ? arrow->flight.end : arrow->flight.send;

      add (spots, (QuoFigureSpot){ QUO_SPOT_MARK, *QUO_MARK_OF_EVENT (event),
                                   (QuoBox){ (from.x + to.x) / 2, (from.y + to.y) / 2, 0, 0 }, NULL,
                                   arrow->mark.ink.is_strong, TRUE, from, to });
    }
}

static double
distance_to_line (const QuoFigureSpot *spot, QuoPoint point)
{
  double dx = spot->to.x - spot->from.x, dy = spot->to.y - spot->from.y;
  double x = point.x - spot->from.x, y = point.y - spot->from.y;
  double share = CLAMP ((x * dx + y * dy) / fmax (dx * dx + dy * dy, 1), 0, 1);

  return hypot (x - share * dx, y - share * dy);
}

/* A shared label belongs to the arrow that it interrupts. */
static void
attach_label (const QuoFigureRow *self, guint label, QuoFigureSpot *arrows)
{
  QuoBox box = QUO_FIGURE_LABEL (self, label)->box;
  QuoPoint middle = { box.x + box.width / 2, box.y + box.height / 2 };
  QuoFigureSpot *nearest = NULL;

  for (guint i = 0; i < self->arrows->len; i++)
    if (QUO_FIGURE_ARROW (self, i)->label == label
        && (nearest == NULL
            || distance_to_line (&arrows[i], middle) < distance_to_line (nearest, middle)))
      nearest = &arrows[i];
  if (nearest != NULL)
    nearest->box = box;
}

static void
add_labels (const QuoFigureRow *self, GArray *spots)
{
  for (guint i = 0; i < self->labels->len; i++)
    {
      const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);
      QuoMarkRef mark = quo_figure_label_mark (self, label);

      if (!label->is_placed)
        continue;
      if (label->note != NULL)
        add (spots, (QuoFigureSpot){ QUO_SPOT_NOTE, mark, label->box, label->note->text,
                                     .to = label->target });
      else if (label->anchor == QUO_ANCHOR_ARROWS)
        attach_label (self, i, &g_array_index (spots, QuoFigureSpot, 0));
      else
        add (spots,
             (QuoFigureSpot){ QUO_SPOT_MARK, mark, label->box, label->head, label->ink.is_strong });
    }
}

static int
compare_spots (gconstpointer a, gconstpointer b)
{
  float one = ((const QuoFigureSpot *) a)->box.x, other = ((const QuoFigureSpot *) b)->box.x;

  return (one > other) - (one < other);
}

/* Adds the spots of an arranged row to the empty @spots, from left to right. */
void
quo_figure_add_spots (const QuoFigureRow *self, GArray *spots)
{
  g_assert (spots->len == 0);

  add_arrows (self, spots);
  add_labels (self, spots);
  add_lanes (self, spots);
  add_marks_on_lanes (self, spots);
  quo_each (const QuoFigureBracket, bracket, self->brackets)
    {
      QuoBox box = bracket->box;

      box.y += self->area.y + self->area.height;
      add (spots, (QuoFigureSpot){ QUO_SPOT_MARK, quo_figure_bracket_mark (self, bracket), box,
                                   bracket->text, bracket->is_strong });
    }
  quo_each (const QuoFigurePhase, phase, self->phases)
    {
      const char *text = self->figure->captions->pdata[phase->beat];

      if (*text != '\0')
        add (spots,
             (QuoFigureSpot){ QUO_SPOT_TEXT,
                              g_array_index (self->figure->headings, QuoMarkRef, phase->beat),
                              quo_figure_heading_box (self, phase), text });
    }
  g_array_sort (spots, compare_spots);
}

/* A lower rank wins: a note, the smallest box around @point, the nearest mark, and last a lane. */
static double
rank (const QuoFigureSpot *spot, QuoPoint point)
{
  QuoBox box = spot->box;
  double distance = hypotf (point.x - CLAMP (point.x, box.x, box.x + box.width),
                            point.y - CLAMP (point.y, box.y, box.y + box.height));
  gboolean is_lane = spot->mark.kind == QUO_TOUCH_LANE;

  if (distance <= 0)
    return spot->kind == QUO_SPOT_NOTE || is_lane ? -2 : -1 / (1 + box.width * box.height);
  if (spot->has_line)
    distance = fmin (distance, distance_to_line (spot, point));
  if (distance > TOLERANCE)
    return INFINITY;
  return is_lane ? distance + TOLERANCE : distance;
}

/* Returns the one of @spots at @point, or NULL. */
const QuoFigureSpot *
quo_figure_spots_hit (GArray *spots, QuoPoint point)
{
  const QuoFigureSpot *best = NULL;
  double least = INFINITY;

  quo_each (const QuoFigureSpot, spot, spots)
    if (rank (spot, point) < least)
      {
        least = rank (spot, point);
        best = spot;
      }
  return best;
}
