/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Derives the boxes of marks and the ends of arrows from the positions of moments and lanes. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"

#include <math.h>

#define CROSS_GAP 8.0F

/* A lost message ends this far before its receiver, as a share of the space between two lanes. */
#define LOSS_SHARE 0.25

QuoBox
quo_figure_tag_box (const QuoFigureRow *self, const QuoFigureTag *tag)
{
  return quo_glyph_box (QUO_FIGURE_X (self, tag->moment) + tag->box.x,
                        QUO_FIGURE_Y (self, tag->lane) + tag->box.y, tag->box.width,
                        tag->box.height);
}

QuoBox
quo_figure_band_box (const QuoFigureRow *self, const QuoFigureBand *band)
{
  double left
    = MAX (QUO_FIGURE_X (self, band->start) + band->offset, self->area.x + QUO_FIGURE_INSET);
  double right = QUO_FIGURE_X (self, band->end) + (band->mark.kind >= QUO_LANE_COMPLETED ? 3 : 0);
  double y = band->mark.kind == QUO_LANE_CUT ? quo_figure_gap_y (self, band->lane)
                                             : QUO_FIGURE_Y (self, band->lane);
  float width = (float) fmax (MIN (right, self->size.x - QUO_FIGURE_INSET) - left, 2);

  /* A frozen axis makes no room for the text of an operation. */
  if (self->frozen_axis != NULL && band->mark.kind >= QUO_LANE_COMPLETED)
    width = fmaxf (width, band->sizes[1].x);

  double height = band->sizes[band->sizes[0].x > width ? 1 : 0].y;

  return quo_glyph_box (left, y - height / 2, width, height);
}

/* Returns the distance from the middle of a lane to the edge of what stands on it at @moment. */
double
quo_figure_reach (const QuoFigureRow *self, guint lane, guint moment)
{
  double reach = QUO_FIGURE_THIN, x = QUO_FIGURE_X (self, moment);

  quo_each (const QuoFigureBand, band, self->bands)
    if (band->lane == lane && band->start <= moment && moment <= band->end)
      reach = MAX (reach, band->box.height / 2);
  quo_each (const QuoFigureTag, tag, self->tags)
    {
      if (tag->lane != lane)
        continue;

      double left = QUO_FIGURE_X (self, tag->moment) + tag->box.x;

      if (x > left - 6 && x < left + tag->box.width + 4)
        reach = fmax (reach, MAX (-tag->box.y, tag->box.y + tag->box.height));
    }
  return reach;
}

/* Returns the middle of the space between @lane and the next. */
double
quo_figure_gap_y (const QuoFigureRow *self, guint lane)
{
  const QuoFigureLane *above = QUO_FIGURE_LANE (self, lane);

  return (above->y + above->reach + above[1].y - above[1].reach) / 2;
}

/* A lost message ends at the first partition in its way, or else short of its receiver. */
static double
lost_y (const QuoFigureRow *self, const QuoFigureArrow *arrow, double from)
{
  const QuoFigureLane *receiver = QUO_FIGURE_LANE (self, arrow->to);
  gboolean is_down = arrow->to > arrow->from;
  double middle = quo_figure_gap_y (self, arrow->to - (is_down ? 1 : 0));
  double half = fabs (receiver->y - middle) - receiver->reach;
  double beyond = arrow->is_lost && arrow->start > 0
                    ? fmax (half - fmax (2 * LOSS_SHARE * half, CROSS_GAP), 0)
                    : 0;
  double y = middle + (is_down ? beyond : -beyond);

  for (guint i = 0; arrow->flight.loss == QUO_LOSS_CUT && i < self->bands->len; i++)
    {
      const QuoFigureBand *cut = QUO_FIGURE_BAND (self, i);

      if (cut->mark.kind == QUO_LANE_CUT && cut->start <= arrow->end && arrow->end <= cut->end
          && (quo_figure_gap_y (self, cut->lane) - from) * (quo_figure_gap_y (self, cut->lane) - y)
               <= 0)
        y = quo_figure_gap_y (self, cut->lane);
    }
  return y;
}

/* Each lost message has its own cross, if possible left of the others. */
static void
separate_cross (const QuoFigureRow *self, QuoFigureArrow *arrow)
{
  float step = -CROSS_GAP;

  for (guint i = 0; arrow->is_lost && QUO_FIGURE_ARROW (self, i) < arrow;)
    {
      const QuoFigureArrow *other = QUO_FIGURE_ARROW (self, i++);

      if (other->is_lost && other->mark.to.y == arrow->mark.to.y
          && fabsf (other->mark.to.x - arrow->mark.to.x) < CROSS_GAP - 1)
        {
          step = other->mark.to.x + step < arrow->mark.from.x ? CROSS_GAP : step;
          arrow->mark.to.x = other->mark.to.x + step;
          i = 0;
        }
    }
}

static void
aim (const QuoFigureRow *self, QuoFigureArrow *arrow)
{
  double sign = arrow->to >= arrow->from ? 1 : -1;
  double from
    = QUO_FIGURE_Y (self, arrow->from) + sign * quo_figure_reach (self, arrow->from, arrow->start);
  double to
    = QUO_FIGURE_Y (self, arrow->to) - sign * quo_figure_reach (self, arrow->to, arrow->end);

  /* A message to oneself runs just below the lane. */
  if (arrow->from == arrow->to)
    to = from = from + 5;
  else
    {
      /* A message that crosses an edge of the row does so before the last lane on its way. */
      gboolean is_lost = arrow->flight.fate == QUO_FLIGHT_LOST;
      double stop = lost_y (self, arrow, from),
             edge = stop - sign * (is_lost ? 5 : 2.0 * (arrow->from % 5) - 4);

      to = arrow->is_open ? edge : is_lost ? stop : to;
      /* No earlier row tells who sent a message from before the story, so it enters beside its sender. */
      if (arrow->start == 0)
        from = arrow->flight.send < self->figure->story->first
                 ? QUO_FIGURE_Y (self, arrow->from)
                     + sign * (QUO_FIGURE_LANE (self, arrow->from)->reach + 3)
                 : edge;
    }
  arrow->mark.from = quo_glyph_point (QUO_FIGURE_X (self, arrow->start), from);
  arrow->mark.to = quo_glyph_point (QUO_FIGURE_X (self, arrow->end), to);
  /* The sign or the second head of a shallow arrow would lie half over a bar. */
  if ((arrow->mark.tip == QUO_TIP_REFUSAL || arrow->mark.tip == QUO_TIP_COPY) && from != to)
    arrow->mark.to.y
      -= (float) (sign * QUO_FIGURE_SIGN
                  * (1
                     - fabs (to - from)
                         / hypot (to - from, arrow->mark.to.x - arrow->mark.from.x)));
  separate_cross (self, arrow);
}

/* Returns the box around the line of the stale interval that @label names. */
QuoBox
quo_figure_stale_box (const QuoFigureRow *self, const QuoFigureLabel *label)
{
  const QuoFigureLane *lane = QUO_FIGURE_LANE (self, label->lane);
  double left = fmax (QUO_FIGURE_X (self, label->moment), self->area.x + QUO_FIGURE_INSET);
  double right = fmin (QUO_FIGURE_X (self, label->last), self->size.x - QUO_FIGURE_INSET);

  return quo_glyph_box (left, lane->y + lane->reach + QUO_FIGURE_STALE_ROOM / 2 - 2, right - left,
                        6);
}

/* Updates the bands and the arrows after moments or lanes have moved. */
void
quo_figure_locate (QuoFigureRow *self)
{
  quo_each (QuoFigureBand, band, self->bands)
    {
      band->box = quo_figure_band_box (self, band);
      if (band->texts[0] != NULL)
        band->mark.text = band->texts[band->sizes[0].x > band->box.width ? 1 : 0];
    }
  quo_each (QuoFigureArrow, arrow, self->arrows)
    {
      aim (self, arrow);

      QuoPoint a = arrow->mark.from, b = arrow->mark.to;

      arrow->box = (QuoBox){ MIN (a.x, b.x), MIN (a.y, b.y), fabsf (b.x - a.x), fabsf (b.y - a.y) };
    }
  self->n_tests += (guint64) (self->arrows->len + 8) * (self->bands->len + self->tags->len + 16);
}
