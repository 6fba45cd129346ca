/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds a place for each label of a figure, and widens the figure where a label has none. */

#include "diagram/figure/layout.h"

#include "diagram/shared/glyphs.h"

#include <math.h>

#define NO_PLACE G_MAXDOUBLE

/* The distance of a label from its arrow, and the least distance from other arrows, px. */
#define NEAR 4.0
#define FAR  9.0

#define FOREIGN_COST  34.0
#define GOOD_COST     40.0
#define LEADER_COST   100.0
#define WIDENINGS_MAX 14

typedef struct
{
  QuoFigureLayout *figure;
  GArray *boxes;     /* of QuoBox, which no label may cover */
  gboolean is_final; /* poor places are better than none */
  guint index;
  QuoFigureLabel *label;
  gboolean is_stacked;
  double width;
  double height;
  double cost; /* of the best place so far */
} Search;

static QuoBox
grow (QuoBox box, double x, double y)
{
  return quo_glyph_box (box.x - x, box.y - y, box.width + 2 * x, box.height + 2 * y);
}

static double
x_at (const QuoFigureArrow *arrow, double y)
{
  double share = (y - arrow->tail.y) / (arrow->head.y - arrow->tail.y);

  return arrow->tail.x + CLAMP (share, 0, 1) * (arrow->head.x - arrow->tail.x);
}

static gboolean
touches (const QuoFigureArrow *arrow, const QuoBox *box)
{
  double top = box->y, bottom = box->y + box->height;

  if (arrow->head.x < box->x || arrow->tail.x > box->x + box->width
      || MAX (arrow->tail.y, arrow->head.y) < top || MIN (arrow->tail.y, arrow->head.y) > bottom)
    return FALSE;
  if (arrow->tail.y == arrow->head.y)
    return TRUE;

  double one = x_at (arrow, top), other = x_at (arrow, bottom);

  return MAX (one, other) >= box->x && MIN (one, other) <= box->x + box->width;
}

/* A note may hide a piece of a faint arrow. A label should be nearer to its own than to others. */
static double
arrow_cost (const Search *self, QuoBox box, gboolean *ret_has_plate)
{
  QuoBox tight = grow (box, 1.5, 0), wide = grow (box, FAR, 3), wider = grow (box, FAR, 8);
  double cost = 0;

  for (guint i = 0; i < self->figure->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self->figure, i);

      if (!touches (arrow, arrow->is_lost ? &wider : &wide))
        continue;
      if (touches (arrow, &tight))
        {
          /* A message's label would seem to name the arrow that it lies on. */
          if (!arrow->is_context || self->label->anchor == QUO_ANCHOR_ARROWS)
            return NO_PLACE;
          *ret_has_plate = TRUE;
          cost += 30;
        }
      else if (arrow->label != self->index && !arrow->is_context
               && self->label->anchor == QUO_ANCHOR_ARROWS)
        cost += FOREIGN_COST;
    }
  return cost;
}

/* Whether the label of a violation would seem to belong to another phase at @x. */
static gboolean
leaves_phase (const Search *self, double x)
{
  const QuoFigureLayout *figure = self->figure;

  for (guint i = 0;
       figure->confines_mark && self->label->style == QUO_STYLE_BAD && i < figure->phases->len; i++)
    {
      const QuoFigurePhase *phase = QUO_FIGURE_PHASE (figure, i);

      if (phase->start < self->label->moment && self->label->moment < phase->stop)
        return x < QUO_FIGURE_X (figure, phase->start) || x > QUO_FIGURE_X (figure, phase->stop);
    }
  return FALSE;
}

static void
try_at (Search *self, double x, double y, double cost)
{
  const QuoBox *area = &self->figure->area;
  QuoBox box = quo_glyph_box (x, y, self->width, self->height), padded = grow (box, 3, 0);
  gboolean has_plate = FALSE;

  /* The far end of a wide label is near other things. */
  cost += self->width / 14;
  if (cost >= self->cost || x < area->x + 2 || x + self->width > area->x + area->width - 2
      || y < area->y || y + self->height > area->y + area->height
      || leaves_phase (self, x + self->width / 2))
    return;
  for (guint i = 0; i < self->boxes->len; i++)
    if (quo_boxes_overlap (&padded, &g_array_index (self->boxes, QuoBox, i)))
      return;

  double nearness = arrow_cost (self, box, &has_plate);

  cost += nearness;
  if (cost >= self->cost)
    return;
  self->label->is_ambiguous = nearness >= FOREIGN_COST && !has_plate;
  self->cost = cost;
  self->label->box = box;
  self->label->is_stacked = self->is_stacked;
  self->label->is_inverse = FALSE;
  self->label->has_plate = has_plate;
  self->label->has_leader = FALSE;
}

static void
try_beside (Search *self, const QuoFigureArrow *arrow, double y, double cost)
{
  double middle = y + self->height / 2;
  double one = x_at (arrow, y), other = x_at (arrow, y + self->height);

  if (middle < MIN (arrow->tail.y, arrow->head.y) - 2
      || middle > MAX (arrow->tail.y, arrow->head.y) + 2)
    return;
  /* Beside a shallow arrow, only a corner of the label is near it. */
  cost += fabs (one - other) / 8;
  try_at (self, MAX (one, other) + NEAR, y, cost);
  try_at (self, MIN (one, other) - NEAR - self->width, y, cost + 1);
}

/* Tries the space between two lanes: its middle, its top and its bottom. */
static void
try_gap (Search *self, const QuoFigureArrow *arrow, guint lane)
{
  double top = QUO_FIGURE_Y (self->figure, lane);
  double bottom = QUO_FIGURE_Y (self->figure, lane + 1) - self->height;

  try_beside (self, arrow, (top + bottom) / 2, 0);
  for (guint i = 0; 3.5 + 6.5 * i < (bottom - top) / 2; i++)
    {
      double inset = 3.5 + 6.5 * i;

      try_beside (self, arrow, top + inset, 2);
      try_beside (self, arrow, bottom - inset, 2);
    }
}

/* Tries the far side of the lane at one end of an arrow. */
static void
try_beyond (Search *self, guint lane, guint moment, gboolean is_below, double cost)
{
  double reach = quo_figure_reach (self->figure, lane, moment) + 2.5;
  double x = QUO_FIGURE_X (self->figure, moment), y = QUO_FIGURE_Y (self->figure, lane);

  y = is_below ? y + reach : y - reach - self->height;
  try_at (self, x - self->width / 2, y, cost);
  try_at (self, x - 8, y, cost + 3);
  try_at (self, x + 8 - self->width, y, cost + 3);
}

/* Tries the places around the cross of a lost message, on both sides of a partition's line. */
static void
try_cross (Search *self, const QuoFigureArrow *arrow)
{
  QuoPoint at = arrow->head;

  try_at (self, at.x + 9, at.y - self->height / 2, 3);
  for (guint side = 0; side < 2; side++)
    {
      double y = side == 0 ? at.y - 1.5 - self->height : at.y + 1.5;

      try_at (self, at.x + 8, y, 4);
      try_at (self, at.x - 8 - self->width, y, 5);
    }
}

/* Whether another message with a label of its own leaves the same step in the same direction. */
static gboolean
has_rival (const QuoFigureLayout *figure, const QuoFigureArrow *arrow)
{
  for (guint i = 0; i < figure->arrows->len; i++)
    {
      const QuoFigureArrow *other = QUO_FIGURE_ARROW (figure, i);

      if (other->start == arrow->start && other->label != arrow->label
          && other->label != QUO_FIGURE_NONE && other->is_reply == arrow->is_reply
          && (other->to > other->from) == (arrow->to > arrow->from))
        return TRUE;
    }
  return FALSE;
}

static void
try_arrow (Search *self, const QuoFigureArrow *arrow)
{
  /* At the root of a fan, a label would seem to name every arrow. */
  gboolean is_in_fan = has_rival (self->figure, arrow);

  for (guint lane = MIN (arrow->from, arrow->to); lane < MAX (arrow->from, arrow->to); lane++)
    if (!is_in_fan || lane == arrow->to || lane + 1 == arrow->to || arrow->is_open
        || (arrow->is_lost && self->is_final && self->cost == NO_PLACE))
      try_gap (self, arrow, lane);
  if (arrow->from == arrow->to)
    try_at (self, (arrow->tail.x + arrow->head.x - self->width) / 2, arrow->tail.y + 5, 0);
  else if (arrow->is_lost)
    try_cross (self, arrow);
  else if (!arrow->is_open)
    try_beyond (self, arrow->to, arrow->end, arrow->to > arrow->from, arrow->is_reply ? 50 : 16);
  if (!is_in_fan
      && (self->is_final || quo_figure_band_at (self->figure, arrow->from, arrow->start) == NULL))
    try_beyond (self, arrow->from, arrow->start, arrow->to < arrow->from, 70);
}

static void
try_arrows (Search *self)
{
  const QuoFigureArrow *first = NULL;
  gboolean has_arrival = FALSE;

  /* A label beside a cross would say that all its arrows are lost. */
  for (guint i = 0; i < self->figure->arrows->len; i++)
    has_arrival |= QUO_FIGURE_ARROW (self->figure, i)->label == self->index
                   && !QUO_FIGURE_ARROW (self->figure, i)->is_lost;
  for (guint i = 0; i < self->figure->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self->figure, i);

      if (arrow->label != self->index || (arrow->is_lost && has_arrival))
        continue;
      /* A reader looks for the name of a relayed message where it is first sent. */
      if (first != NULL && arrow->from != first->from && !arrow->is_reply && self->cost < GOOD_COST)
        return;
      first = first != NULL ? first : arrow;
      try_arrow (self, arrow);
    }
}

/* A wide band has room for a label after its own name. */
static void
try_inside (Search *self)
{
  QuoFigureLayout *figure = self->figure;
  const QuoFigureBand *band = quo_figure_band_at (figure, self->label->lane, self->label->moment);
  double x = QUO_FIGURE_X (figure, self->label->moment) + 7;
  QuoBox box = quo_glyph_box (x, QUO_FIGURE_Y (figure, self->label->lane) - self->height / 2,
                              self->width, self->height);

  if (band == NULL || band->kind != QUO_BAND_LEADING || self->label->style == QUO_STYLE_BAD
      || x - 8 < QUO_FIGURE_X (figure, band->start) + band->width
      || x + self->width + 6 > QUO_FIGURE_X (figure, band->end))
    return;
  for (guint i = 0; i < figure->labels->len; i++)
    {
      QuoBox other = grow (QUO_FIGURE_LABEL (figure, i)->box, 14, 0);

      if (QUO_FIGURE_LABEL (figure, i)->is_placed && quo_boxes_overlap (&box, &other))
        return;
    }
  for (guint i = 0; i < figure->arrows->len; i++)
    if (touches (QUO_FIGURE_ARROW (figure, i), &box))
      return;
  self->cost = -1;
  self->label->box = box;
  self->label->is_inverse = TRUE;
  self->label->is_stacked = self->label->has_plate = self->label->has_leader = FALSE;
}

/* Tries a place for the label of a dot, which should not reach another dot of its lane. */
static void
try_at_dot (Search *self, double x, double y, double cost)
{
  double own = QUO_FIGURE_X (self->figure, self->label->moment), middle = x + self->width / 2;

  for (guint i = 0; i < self->figure->labels->len; i++)
    {
      const QuoFigureLabel *other = QUO_FIGURE_LABEL (self->figure, i);
      double at = QUO_FIGURE_X (self->figure, other->moment);

      if (other->anchor != QUO_ANCHOR_EVENT || other->lane != self->label->lane
          || other->moment == self->label->moment || at <= x - FAR || at >= x + self->width + FAR)
        continue;
      /* A reader takes the dot that is nearest to the middle of a label. */
      if (fabs (at - middle) + FAR < fabs (own - middle))
        return;
      cost += FOREIGN_COST / 2;
    }
  try_at (self, x, y, cost);
}

static void
try_event (Search *self)
{
  const QuoFigureLabel *label = self->label;
  double reach = quo_figure_reach (self->figure, label->lane, label->moment);
  double x = QUO_FIGURE_X (self->figure, label->moment);

  if (!self->is_stacked)
    try_inside (self);
  for (guint side = 0; side < 2; side++)
    {
      double y = QUO_FIGURE_Y (self->figure, label->lane)
                 + (side == 0 ? -reach - 2.5 - self->height : reach + 2.5);

      try_at_dot (self, x - 4, y, side);
      try_at_dot (self, x - self->width / 2, y, 2.0 + side);
      try_at_dot (self, x + 4 - self->width, y, 4.0 + side);
      try_at_dot (self, x + 9, y, 6.0 + side);
      try_at_dot (self, x - 9 - self->width, y, 8.0 + side);
    }
}

/* The name of a partition may slide along its line. */
static void
try_line (Search *self)
{
  const QuoFigureLabel *label = self->label;
  double x = QUO_FIGURE_X (self->figure, label->moment) + 3, end = x + 24;
  double y = quo_figure_gap_y (self->figure, label->lane);

  for (guint i = 0; i < self->figure->cuts->len; i++)
    if (QUO_FIGURE_CUT (self->figure, i)->start == label->moment)
      end = MAX (end,
                 QUO_FIGURE_X (self->figure, QUO_FIGURE_CUT (self->figure, i)->end) - self->width);
  try_at (self, x - 8 - self->width, y - self->height / 2, 12);
  if (label->n_lanes > 0)
    {
      try_beyond (self, label->lane + label->n_lanes, label->moment, TRUE, 20);
      try_beyond (self, label->lane, label->moment, FALSE, 22);
    }
  for (guint shift = 0; x + shift <= end; shift += 8)
    {
      try_at (self, x + shift + 3, y - self->height / 2, shift / 2.0);
      try_at (self, x + shift, y - 1.5 - self->height, shift / 2.0 + 1);
      try_at (self, x + shift, y + 1.5, shift / 2.0 + 2);
    }
}

/* Tries places farther from @point, from which a thin line leads to it. */
static void
try_with_leader (Search *self, QuoPoint point)
{
  for (int row = -6; row <= 6; row++)
    for (int column = -10; column <= 10; column++)
      {
        double dx = column * 9.0, dy = row * 6.5, before = self->cost;

        try_at (self,
                point.x + dx
                  - (dx < 0    ? self->width
                     : dx == 0 ? self->width / 2
                               : 0),
                point.y + dy - self->height / 2, LEADER_COST + hypot (dx, 1.5 * dy));
        if (self->cost < before)
          {
            self->label->has_leader = TRUE;
            self->label->target = point;
          }
      }
}

static void
try_leaders (Search *self)
{
  const QuoFigureLayout *figure = self->figure;
  const QuoFigureLabel *label = self->label;

  if (label->anchor != QUO_ANCHOR_ARROWS)
    try_with_leader (self, quo_glyph_point (QUO_FIGURE_X (figure, label->moment),
                                            label->anchor == QUO_ANCHOR_GAP
                                              ? quo_figure_gap_y (figure, label->lane)
                                              : QUO_FIGURE_Y (figure, label->lane)));
  for (guint i = 0; i < figure->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (figure, i);

      if (arrow->label == self->index)
        try_with_leader (self, quo_glyph_point (0.4 * arrow->tail.x + 0.6 * arrow->head.x,
                                                0.4 * arrow->tail.y + 0.6 * arrow->head.y));
    }
}

static void
block (GArray *boxes, double left, double right, double y, double reach)
{
  QuoBox box = quo_glyph_box (left, y - reach, right - left, 2 * reach);

  g_array_append_val (boxes, box);
}

static GArray *
find_obstacles (const QuoFigureLayout *self)
{
  GArray *boxes = g_array_new (FALSE, FALSE, sizeof (QuoBox));

  for (guint lane = 0; lane < self->ys->len; lane++)
    block (boxes, self->area.x, self->area.x + self->area.width, QUO_FIGURE_Y (self, lane), 2.5);
  for (guint i = 0; i < self->bands->len; i++)
    {
      const QuoFigureBand *band = QUO_FIGURE_BAND (self, i);
      double left = QUO_FIGURE_X (self, band->start);

      if (band->kind == QUO_BAND_DOWN)
        block (boxes, left - 9, left + band->width, QUO_FIGURE_Y (self, band->lane),
               QUO_FIGURE_BAR);
      else if (band->kind != QUO_BAND_PLAIN)
        block (boxes, left - 3, quo_figure_thick_end (self, band) + 3,
               QUO_FIGURE_Y (self, band->lane), QUO_FIGURE_BAR + 0.5);
    }
  for (guint i = 0; i < self->cuts->len; i++)
    block (boxes, QUO_FIGURE_X (self, QUO_FIGURE_CUT (self, i)->start),
           QUO_FIGURE_X (self, QUO_FIGURE_CUT (self, i)->end),
           quo_figure_gap_y (self, QUO_FIGURE_CUT (self, i)->lane), 1);
  for (guint i = 0; i < self->labels->len; i++)
    {
      const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);
      double x = QUO_FIGURE_X (self, label->moment), top = QUO_FIGURE_Y (self, label->lane);
      double reach = (QUO_FIGURE_Y (self, label->lane + label->n_lanes) - top) / 2;

      if (label->n_lanes > 0)
        block (boxes, x, x + 1, top + reach, reach);
    }
  for (guint i = 0; i < self->arrows->len; i++)
    {
      QuoPoint head = QUO_FIGURE_ARROW (self, i)->head;

      if (QUO_FIGURE_ARROW (self, i)->is_lost)
        block (boxes, head.x - 4, head.x + 4, head.y, 4);
    }
  return boxes;
}

static void
place (Search *self, guint index)
{
  QuoFigureLabel *label = QUO_FIGURE_LABEL (self->figure, index);

  self->index = index;
  self->label = label;
  self->cost = NO_PLACE;
  for (int form = label->detail != NULL ? 1 : 0; form >= 0; form--)
    {
      self->is_stacked = form == 1;
      self->width = label->widths[form];
      self->height = (form + 1) * QUO_FIGURE_LINE;
      if (label->anchor == QUO_ANCHOR_ARROWS)
        try_arrows (self);
      else if (label->anchor == QUO_ANCHOR_EVENT)
        try_event (self);
      else
        try_line (self);
      if (self->is_final && !label->is_optional && self->cost > LEADER_COST)
        try_leaders (self);
    }
  label->is_placed = self->cost != NO_PLACE;
  if (label->is_placed)
    {
      QuoBox taken = grow (label->box, 3, 2.5);

      g_array_append_val (self->boxes, taken);
    }
}

/* Returns the first label that has no place, or QUO_FIGURE_NONE. Only the final round has
 * optional labels and leader lines. */
static guint
place_all (QuoFigureLayout *self, gboolean is_final)
{
  g_autoptr (GArray) boxes = find_obstacles (self);
  Search search = { .figure = self, .boxes = boxes, .is_final = is_final };
  guint unplaced = QUO_FIGURE_NONE;

  self->n_unplaced = 0;
  for (guint i = 0; i < self->labels->len; i++)
    QUO_FIGURE_LABEL (self, i)->is_placed = QUO_FIGURE_LABEL (self, i)->is_ambiguous = FALSE;
  /* Labels of events have the fewest places, and those of partitions the most. */
  for (guint turn = 0; turn < (is_final ? 4u : 3u); turn++)
    for (guint i = 0; i < self->labels->len; i++)
      {
        const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);

        if (turn
            != (label->is_optional                   ? 3
                : label->anchor == QUO_ANCHOR_EVENT  ? 0
                : label->anchor == QUO_ANCHOR_ARROWS ? 1
                                                     : 2))
          continue;
        place (&search, i);
        if (!label->is_placed && !label->is_optional && self->n_unplaced++ == 0)
          unplaced = i;
      }
  return unplaced;
}

/* Returns the first and the last moment that a label belongs to. */
static void
find_span (const QuoFigureLayout *self, guint index, guint span[2])
{
  const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, index);

  span[0] = label->anchor == QUO_ANCHOR_ARROWS ? QUO_FIGURE_NONE : label->moment;
  span[1] = label->anchor == QUO_ANCHOR_ARROWS ? 0 : label->moment;
  for (guint i = 0; i < self->arrows->len; i++)
    if (QUO_FIGURE_ARROW (self, i)->label == index)
      {
        span[0] = MIN (span[0], QUO_FIGURE_ARROW (self, i)->start);
        span[1] = MAX (span[1], QUO_FIGURE_ARROW (self, i)->end);
      }
}

/* Adds room before or after one end of what a label belongs to. Returns FALSE if that helps
 * nowhere. */
static gboolean
widen (QuoFigureLayout *self, guint index)
{
  guint n_before = self->n_unplaced, span[2];

  find_span (self, index, span);

  const guint moments[] = { span[1] + 1, span[0], span[0] + 1, span[1] };

  for (guint size = 1; size <= 3; size++)
    for (guint i = 0; i < G_N_ELEMENTS (moments); i++)
      {
        double room = (QUO_FIGURE_LABEL (self, index)->widths[1] + 12) * size / 3;

        if (moments[i] == 0 || moments[i] >= self->moments->len
            || QUO_FIGURE_MOMENT (self, moments[i])->is_tied)
          continue;
        QUO_FIGURE_MOMENT (self, moments[i])->extra += room;
        if (quo_figure_stretch (self))
          {
            place_all (self, FALSE);
            if (self->n_unplaced <= n_before && QUO_FIGURE_LABEL (self, index)->is_placed)
              return TRUE;
          }
        QUO_FIGURE_MOMENT (self, moments[i])->extra -= room;
      }
  return FALSE;
}

/* Widens the figure for the optional labels too, as far as there is room. */
static void
place_optional (QuoFigureLayout *self)
{
  place_all (self, TRUE);
  for (guint i = 0; i < self->labels->len; i++)
    {
      QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);

      if (!label->is_optional || label->is_placed)
        continue;
      label->is_optional = FALSE;
      place_all (self, FALSE);
      if (self->n_unplaced > 0)
        {
          self->n_unplaced = 0;
          label->is_optional = !widen (self, i);
        }
      quo_figure_stretch (self);
      place_all (self, TRUE);
    }
}

void
quo_figure_place_labels (QuoFigureLayout *self)
{
  for (guint round = 0; round < WIDENINGS_MAX; round++)
    {
      quo_figure_stretch (self);

      guint unplaced = place_all (self, FALSE);

      if (unplaced == QUO_FIGURE_NONE || !widen (self, unplaced))
        break;
    }
  quo_figure_stretch (self);
  if (self->places_notes)
    place_optional (self);
  if (self->clears_events)
    quo_figure_clear_events (self);
  place_all (self, TRUE);
}
