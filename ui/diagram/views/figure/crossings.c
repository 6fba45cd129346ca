/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Measures how arrows cross other marks, and moves the text of a band out of their way. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"

#include <math.h>

/* An arrow keeps this distance from the events of the lanes that it crosses. */
#define CLEARANCE 6.0F

#define SLIDE_STEP 6.0F
#define TEXT_PAD   5.0F

/* Returns how far @box would have to move sideways to clear a line; 0 if they do not touch. */
double
quo_figure_depth (QuoPoint from, QuoPoint to, const QuoBox *box)
{
  float top = MAX (box->y, MIN (from.y, to.y)),
        bottom = MIN (box->y + box->height, MAX (from.y, to.y));
  float one = from.x, other = to.x;

  if (top > bottom)
    return 0;
  if (from.y != to.y)
    {
      float slope = (to.x - from.x) / (to.y - from.y);

      one = from.x + slope * (top - from.y);
      other = from.x + slope * (bottom - from.y);
    }

  float left = box->x + box->width - MIN (one, other), right = MAX (one, other) - box->x;
  float depth = MIN (left, right);

  return MAX (depth, 0);
}

/* Whether @arrow ends in a no-entry sign or a second head that reaches into @box. */
static gboolean
has_sign_in (const QuoFigureArrow *arrow, const QuoBox *box)
{
  if (arrow->mark.tip != QUO_TIP_REFUSAL && arrow->mark.tip != QUO_TIP_COPY)
    return FALSE;

  QuoPoint a = arrow->mark.from, b = arrow->mark.to;
  float distance = arrow->mark.tip == QUO_TIP_COPY ? QUO_MARK_SECOND_HEAD : QUO_FIGURE_SIGN;
  float back = distance / fmaxf (hypotf (b.x - a.x, b.y - a.y), distance);
  QuoBox middle = { b.x + back * (a.x - b.x), b.y + back * (a.y - b.y) };
  QuoBox sign = quo_figure_grow (middle, QUO_FIGURE_SIGN, QUO_FIGURE_SIGN - 1);

  return quo_boxes_overlap (&sign, box);
}

/* Returns the cost of the arrows through @box. It falls as they approach an edge, which gives a
 * search its direction. An arrow may begin or end on the upper and lower edges. */
double
quo_figure_crossing_cost (const QuoFigureRow *self, QuoBox box)
{
  double cost = 0;

  box = quo_figure_grow (box, 2, -0.6F);
  quo_each (const QuoFigureArrow, arrow, self->arrows)
    {
      double depth = quo_boxes_overlap (&arrow->box, &box)
                       ? quo_figure_depth (arrow->mark.from, arrow->mark.to, &box)
                       : 0;

      cost += depth > 0 || has_sign_in (arrow, &box) ? QUO_FIGURE_CROSSING + depth : 0;
    }
  return cost;
}

/* Returns the cost of the arrows of other moments that pass so close to the event at @point that they
 * seem to belong to it. */
double
quo_figure_crowding_cost (const QuoFigureRow *self, guint moment, QuoPoint point)
{
  double cost = 0;

  quo_each (const QuoFigureArrow, arrow, self->arrows)
    {
      QuoPoint a = arrow->mark.from, b = arrow->mark.to;

      if (arrow->start >= moment || moment >= arrow->end || (a.y - point.y) * (b.y - point.y) >= 0)
        continue;

      float dx = b.x - a.x, dy = b.y - a.y;
      float distance
        = fabsf ((point.x - a.x) * dy - (point.y - a.y) * dx) / sqrtf (dx * dx + dy * dy);

      if (distance < CLEARANCE)
        cost += QUO_FIGURE_FLAW * (2 - distance / CLEARANCE);
    }
  return cost;
}

static gboolean
is_taken (const QuoFigureRow *self, const QuoFigureBand *band, QuoBox text)
{
  text = quo_figure_grow (text, TEXT_PAD - 1, 0);
  quo_each (const QuoFigureTag, tag, self->tags)
    if (tag->lane == band->lane)
      {
        QuoBox box = quo_figure_tag_box (self, tag);

        if (quo_boxes_overlap (&box, &text))
          return TRUE;
      }
  quo_each (const QuoFigureBand, other, self->bands)
    if (other != band && other->mark.kind >= QUO_LANE_ROLE
        && quo_boxes_overlap (&other->box, &text))
      return TRUE;
  return FALSE;
}

/* Puts the text of an operation at the nearest place that the fewest arrows cross. The name of a role
 * stays at the start of its bar. */
void
quo_figure_slide_text (const QuoFigureRow *self, QuoFigureBand *band)
{
  guint form = band->sizes[0].x > band->box.width ? 1 : 0;
  gboolean is_centered = band->mark.kind >= QUO_LANE_COMPLETED;
  QuoPoint size = band->text_sizes[form];
  float slack = (band->box.width - band->sizes[form].x) / (is_centered ? 2.0F : 1.0F);
  QuoBox home = { band->box.x + band->box.width - slack - TEXT_PAD - size.x,
                  band->box.y + (band->box.height - size.y) / 2, size.x, size.y };

  if (band->mark.text == NULL || band->mark.kind < QUO_LANE_ROLE)
    return;
  band->text_box = home;
  band->cost = quo_figure_crossing_cost (self, home);
  for (guint i = 1; is_centered && band->cost > 0 && (float) (i - 1) * SLIDE_STEP < slack; i++)
    for (int side = 1; side >= -1; side -= 2)
      {
        QuoBox box = home;

        box.x += (float) side * MIN ((float) i * SLIDE_STEP, slack);

        double cost = quo_figure_crossing_cost (self, box);

        if (cost < band->cost && !is_taken (self, band, box))
          {
            band->cost = cost;
            band->text_box = box;
          }
      }
  band->mark.text_shift = band->text_box.x - home.x;
}
