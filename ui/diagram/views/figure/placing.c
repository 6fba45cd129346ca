/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the best place for each label and note of a row whose marks have their positions. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"

#include <math.h>

/* A label should keep this distance from other arrows, px. */
#define FAR 7.0F

/* Likewise from the marks above and below it, so that its arrow shows on both sides. */
#define AIR 14.0F

/* The costs of a label near another mark, beside its own instead of on it, and away from its mark. */
#define FOREIGN_COST 12.0
#define BESIDE_COST  70.0
#define LEADER_COST  1500.0

/* After so many failures, a label may stand beside its arrow, and then at the end of a leader line. */
#define BESIDE_FAILURES 1
#define LEADER_FAILURES 12

/* Between the places that are tried along a line, px. */
#define STRIDE      5.0
#define STRIDES_MAX 14

/* The usual and the greatest length of a note's pointer, px. */
#define POINTER_MIN 9.0
#define POINTER_MAX 100.0

/* Half the base of a pointer, and the least distance of its middle from a corner, px. */
#define POINTER_HALF  5.0F
#define POINTER_INSET 8.6F

typedef struct
{
  QuoFigureRow *row;
  GArray *boxes; /* of QuoBox, which no label may cover */
  GArray *near_boxes;
  GPtrArray *near_arrows;
  const QuoBox
    *obstacle; /* the near box that was last in the way, and probably still is; or NULL */

  guint index;
  QuoFigureLabel *label;
  const QuoFigureArrow *arrow; /* on which it is being tried, or NULL */
  gboolean is_stacked;
  double width;
  double height;
  double cost; /* of the best place so far */
} Placer;

static QuoPoint
point_on (const QuoFigureArrow *arrow, double share)
{
  QuoPoint a = arrow->mark.from, b = arrow->mark.to;

  return quo_glyph_point (a.x + share * (b.x - a.x), a.y + share * (b.y - a.y));
}

/* Selects what a label that touches @box could collide with. */
static void
look_around (Placer *self, QuoBox box)
{
  box = quo_figure_grow (box, (float) self->width + 3 * FAR, (float) self->height + AIR);
  g_array_set_size (self->near_boxes, self->boxes->len);
  g_ptr_array_set_size (self->near_arrows, 0);
  self->obstacle = NULL;

  guint n = 0;

  quo_each (const QuoBox, other, self->boxes)
    if (quo_boxes_overlap (other, &box))
      g_array_index (self->near_boxes, QuoBox, n++) = *other;
  g_array_set_size (self->near_boxes, n);
  quo_each (QuoFigureArrow, arrow, self->row->arrows)
    if (quo_boxes_overlap (&arrow->box, &box))
      g_ptr_array_add (self->near_arrows, arrow);
  self->row->n_tests += self->boxes->len + self->row->arrows->len;
}

/* Whether the label may interrupt @arrow too, as a part of the same broadcast or of equal replies. */
static gboolean
is_own (const Placer *self, const QuoFigureArrow *arrow)
{
  const QuoFigureArrow *named = self->arrow;

  if (named == NULL || arrow->flight.message != named->flight.message)
    return FALSE;
  if (arrow->start == named->start && arrow->from == named->from)
    return arrow->label == self->index || arrow->is_context;
  return arrow->label == self->index && arrow->to == named->to;
}

/* Returns the cost of the arrows at @box, or at least @limit. */
static double
arrow_cost (const Placer *self, QuoBox box, double limit)
{
  QuoBox tight = quo_figure_grow (box, 2, 0.5F), wide = quo_figure_grow (box, FAR, 3);
  double cost = 0;

  quo_each_pointer (const QuoFigureArrow, arrow, self->near_arrows)
    {
      if (arrow == self->arrow || !quo_boxes_overlap (&arrow->box, &wide)
          || quo_figure_depth (arrow->mark.from, arrow->mark.to, &wide) == 0)
        continue;

      double depth = quo_figure_depth (arrow->mark.from, arrow->mark.to, &tight);

      if (self->arrow != NULL && is_own (self, arrow))
        cost += arrow->from != self->arrow->from || arrow->start != self->arrow->start
                  ? FOREIGN_COST
                  : 0;
      else
        cost += depth > 0 ? QUO_FIGURE_CROSSING + 2 * depth : FOREIGN_COST;
      if (cost > limit)
        break;
    }
  self->row->n_tests += 3 * (guint64) self->near_arrows->len;
  return cost;
}

/* Whether the label of a violation would seem to belong to another phase at @x. */
static gboolean
leaves_phase (const Placer *self, double x)
{
  const QuoFigureRow *row = self->row;

  for (guint i = 0; self->label->ink.style == QUO_STYLE_BAD && i < row->phases->len; i++)
    {
      const QuoFigurePhase *phase = QUO_FIGURE_PHASE (row, i);

      if (phase->start < self->label->moment && self->label->moment < phase->end)
        return x < QUO_FIGURE_X (row, phase->start) || x > QUO_FIGURE_X (row, phase->end);
    }
  return FALSE;
}

/* Whether the arrow passes a line of the stacked label in @box, and not merely an empty corner. */
static gboolean
passes_text (const Placer *self, QuoBox box)
{
  const char *const parts[] = { self->label->head, self->label->detail };
  QuoPoint from = self->arrow->mark.from, to = self->arrow->mark.to;
  float middle = box.x + box.width / 2, y = box.y;

  if (quo_figure_depth (from, to, &(QuoBox){ middle - FAR, y, 2 * FAR, box.height }) > 0)
    return TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (parts) && parts[i] != NULL; i++)
    {
      g_auto (GStrv) lines = g_strsplit (parts[i], "\n", -1);

      for (char **line = lines; *line != NULL; line++)
        {
          QuoPoint size
            = quo_figure_text_size (self->row, i == 0 ? self->label->font : QUO_FONT_BODY, *line);
          QuoBox near
            = quo_figure_grow ((QuoBox){ middle - size.x / 2, y, size.x, size.y }, FAR, FAR - 1);

          if (quo_figure_depth (from, to, &near) > 0)
            return TRUE;
          y += size.y;
        }
    }
  return FALSE;
}

/* Tries the top left corner (@x, @y), and returns whether it is the best so far. */
static gboolean
try_at (Placer *self, double x, double y, double cost)
{
  const QuoBox *area = &self->row->area;

  if (cost >= self->cost || x < area->x + 2 || x + self->width > area->x + area->width - 2
      || y < area->y || y + self->height > area->y + area->height)
    return FALSE;

  QuoBox box = quo_glyph_box (x, y, self->width, self->height),
         padded = quo_figure_grow (box, 2, self->label->note != NULL ? 3 : 0);
  QuoBox airy = self->arrow != NULL ? quo_figure_grow (padded, FAR, AIR) : padded;
  float air = AIR;

  self->row->n_tests += self->near_boxes->len + 8;
  if (self->obstacle != NULL && quo_boxes_overlap (&padded, self->obstacle))
    return FALSE;
  quo_each (const QuoBox, other, self->near_boxes)
    if (quo_boxes_overlap (&airy, other))
      {
        if (quo_boxes_overlap (&padded, other))
          {
            self->obstacle = other;
            return FALSE;
          }
        air = fminf (air, MAX (other->y - box.y - box.height, box.y - other->y - other->height));
      }
  cost += arrow_cost (self, box, self->cost) + FOREIGN_COST * (1 - MAX (air, 0) / AIR);
  if (self->label->anchor == QUO_ANCHOR_LANE && leaves_phase (self, x + self->width / 2))
    cost += QUO_FIGURE_FLAW;
  if (cost >= self->cost)
    return FALSE;

  gboolean has_lines = self->is_stacked && self->height > 1.5 * QUO_FIGURE_LINE;

  if (self->arrow != NULL && has_lines && !passes_text (self, box))
    return FALSE;
  self->cost = cost;
  self->label->box = box;
  self->label->is_stacked = self->is_stacked;
  self->label->has_leader = FALSE;
  if (self->arrow != NULL)
    self->label->ink.id = self->arrow->mark.ink.id;
  return TRUE;
}

/* Tries the places where the arrow passes through the label at @at, and those where it only passes
 * a corner. */
static void
try_across (Placer *self, const QuoFigureArrow *arrow, QuoPoint at, double cost)
{
  double x = at.x - self->width / 2, y = at.y - self->height / 2;
  gboolean is_steep = arrow->box.height * self->width > arrow->box.width * self->height;

  try_at (self, x, y, cost);
  for (int side = 1; side >= -1; side -= 2)
    {
      if (is_steep)
        {
          try_at (self, x + side * 0.22 * self->width, y, cost + 9);
          try_at (self, x + side * (self->width / 2 - 5), y, cost + 20);
        }
      if (self->label->n_failures < BESIDE_FAILURES)
        continue;
      if (is_steep)
        try_at (self, x + side * (self->width / 2 + 5.5), y, cost + BESIDE_COST);
      else
        try_at (self, x, y + side * (self->height / 2 + 4.5), cost + BESIDE_COST);
    }
}

/* Tries the places on @arrow from its middle outwards. */
static void
try_arrow (Placer *self, const QuoFigureArrow *arrow, double cost)
{
  int n = (int) fmin (ceil (hypotf (arrow->box.width, arrow->box.height) / 2 / STRIDE) + 1,
                      STRIDES_MAX);

  self->arrow = arrow;
  look_around (self, arrow->box);
  for (int i = 0; i < n && cost + 16.0 * i / n < self->cost; i++)
    for (int side = -1; side <= (i > 0 ? 1 : 0); side += 2)
      try_across (self, arrow, point_on (arrow, 0.5 + 0.5 * side * i / n), cost + 16.0 * i / n);
}

static void
try_arrows (Placer *self)
{
  const QuoFigureArrow *first = NULL;
  gboolean has_arrival = FALSE;

  quo_each (const QuoFigureArrow, arrow, self->row->arrows)
    has_arrival |= arrow->label == self->index && !arrow->is_lost;
  quo_each (const QuoFigureArrow, arrow, self->row->arrows)
    {
      if (arrow->label != self->index)
        continue;
      first = first != NULL ? first : arrow;

      /* A reader looks for the name of a relayed message where it is first sent. A label at a cross
       * would say that all its arrows are lost. */
      gboolean is_relayed = arrow->from != first->from && !arrow->flight.is_reply;
      gboolean is_second_choice = self->label->ink.is_strong
                                    ? !arrow->mark.ink.is_strong
                                    : is_relayed || (arrow->is_lost && has_arrival);
      double cost
        = (is_second_choice ? QUO_FIGURE_FLAW : 0) + (self->width - self->label->sizes[1].x) / 8;

      if (cost < self->cost)
        try_arrow (self, arrow, cost);
    }
}

/* Tries a place for the label of a dot, which should not reach another dot of its lane. */
static void
try_at_dot (Placer *self, double x, double y, double cost)
{
  double own = QUO_FIGURE_X (self->row, self->label->moment), middle = x + self->width / 2;

  for (guint i = 0; i < self->row->labels->len; i++)
    {
      const QuoFigureLabel *other = QUO_FIGURE_LABEL (self->row, i);
      double at = QUO_FIGURE_X (self->row, other->moment);

      if (!other->has_dot || other->lane != self->label->lane
          || other->moment == self->label->moment || at <= x - FAR || at >= x + self->width + FAR)
        continue;
      /* A reader takes the dot that is nearest to the middle of a label. */
      if (fabs (at - middle) + FAR < fabs (own - middle))
        cost += BESIDE_COST;
      cost += FOREIGN_COST;
    }
  try_at (self, x, y, cost);
}

/* Returns the number of labels and notes at the event of @label. */
static guint
count_at_event (const QuoFigureRow *row, const QuoFigureLabel *label)
{
  guint n = 0;

  quo_each (const QuoFigureLabel, other, row->labels)
    n += other->anchor == QUO_ANCHOR_LANE && other->lane == label->lane
         && other->moment == label->moment;
  return n;
}

static void
try_event (Placer *self)
{
  const QuoFigureLabel *label = self->label;
  gboolean is_shared = count_at_event (self->row, label) > 2;
  double reach = quo_figure_reach (self->row, label->lane, label->moment);
  double x = QUO_FIGURE_X (self->row, label->moment);

  look_around (self,
               quo_figure_grow (quo_glyph_box (x, QUO_FIGURE_Y (self->row, label->lane), 0, 0), 0,
                                (float) QUO_FIGURE_LANE (self->row, label->lane)->reach));
  /* The second two places clear a chip of one line. */
  for (guint side = 0; side < 4; side++)
    {
      double distance = side < 2 ? reach + 2.5 : fmax (reach + 5, 0.69 * QUO_FIGURE_LINE);
      double y
        = QUO_FIGURE_Y (self->row, label->lane)
          + ((side % 2 == 0) == (label->n_values == 0) ? -distance - self->height : distance);

      try_at_dot (self, x + 6, y, 6.0 + side);
      try_at_dot (self, x - 6 - self->width, y, 8.0 + side);
      /* More than two labels each take a corner. */
      if (is_shared)
        continue;
      try_at_dot (self, x - 4, y, side);
      try_at_dot (self, x - self->width / 2, y, 2.0 + side);
      try_at_dot (self, x + 4 - self->width, y, 4.0 + side);
    }
}

/* The name of a partition may slide along its line. */
static void
try_cut (Placer *self)
{
  const QuoFigureLabel *label = self->label;
  double x = QUO_FIGURE_X (self->row, label->moment),
         length = QUO_FIGURE_X (self->row, label->last) - x;
  double y = quo_figure_gap_y (self->row, label->lane);

  look_around (self, quo_glyph_box (x, y, length, 0));
  for (int shift = 0; shift < length - FAR; shift += 8)
    {
      double cost = 16 * shift / length + (shift + self->width > length ? 10 : 0);

      try_at (self, x + shift, y - 2 - self->height, cost);
      try_at (self, x + shift, y + 2, cost + 2);
    }
  try_at (self, x - 4 - self->width, y - self->height / 2, 20);
  try_at (self, x + length + 4, y - self->height / 2, 24);
}

static void
try_stale (Placer *self)
{
  QuoBox line = quo_figure_stale_box (self->row, self->label);
  double slack = fmax ((line.width - self->width) / 2 - FAR, 1);

  look_around (self, line);
  for (int shift = 0; shift < slack; shift += 6)
    for (int side = -1; side <= 1; side += 2)
      try_at (self, line.x + (line.width - self->width) / 2 + side * shift,
              line.y + (line.height - self->height) / 2, 10 * shift / slack);
}

/* Returns the point that a note or a leader line points at from above (@side is -1) or below (1). */
static QuoPoint
find_target (const Placer *self, int side)
{
  const QuoFigureRow *row = self->row;
  const QuoFigureLabel *label = self->label;
  double x = fmax (QUO_FIGURE_X (row, label->moment), row->area.x + 3 * QUO_FIGURE_INSET);

  if (label->anchor == QUO_ANCHOR_GAP)
    return quo_glyph_point (x, quo_figure_gap_y (row, label->lane) + side);
  if (label->anchor != QUO_ANCHOR_ARROWS)
    return quo_glyph_point (x,
                            QUO_FIGURE_Y (row, label->lane)
                              + side * (quo_figure_reach (row, label->lane, label->moment) + 1.5));

  const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (row, label->arrow);

  return arrow->is_lost ? quo_glyph_point (arrow->mark.to.x, arrow->mark.to.y + 5.0 * side)
                        : point_on (arrow, (side < 0) == (arrow->to < arrow->from) ? 0.8 : 0.2);
}

/* Returns the point of @box that is nearest to @target. */
static QuoPoint
pointer_base (QuoBox box, QuoPoint target)
{
  return (QuoPoint){ CLAMP (target.x, box.x, box.x + box.width),
                     CLAMP (target.y, box.y, box.y + box.height) };
}

/* Finds the two points of @box between which a pointer to @target leaves it. */
static void
find_pointer (QuoBox box, QuoPoint target, QuoPoint ret_corners[2])
{
  QuoPoint base = pointer_base (box, target);
  QuoPoint inner = pointer_base (quo_figure_grow (box, -POINTER_INSET, -POINTER_INSET), target);
  gboolean is_upright = fabsf (base.y - target.y) >= fabsf (base.x - target.x);

  for (guint i = 0; i < 2; i++)
    {
      float aside = i == 0 ? -POINTER_HALF : POINTER_HALF;

      ret_corners[i] = is_upright ? (QuoPoint){ inner.x + aside, base.y }
                                  : (QuoPoint){ base.x, inner.y + aside };
    }
}

/* A pointer may pass over a line, but not over anything as high as a text. */
static double
pointer_cost (const Placer *self, QuoBox note, QuoPoint target)
{
  QuoPoint corners[2];
  double cost = 0;

  find_pointer (note, target, corners);
  quo_each (const QuoBox, box, self->near_boxes)
    {
      if (quo_figure_depth (corners[0], target, box) == 0
          && quo_figure_depth (corners[1], target, box) == 0)
        continue;
      if (box->height >= QUO_FIGURE_LINE - 1 && self->label->n_failures < LEADER_FAILURES)
        return QUO_FIGURE_NO_PLACE;
      cost += box->width > 2 * FAR ? QUO_FIGURE_FLAW : FOREIGN_COST / 2;
    }
  self->row->n_tests += 4 * (guint64) self->near_boxes->len;
  return cost;
}

static void
try_pointing (Placer *self, double x, double y, QuoPoint target, double cost)
{
  QuoPoint base = pointer_base (quo_glyph_box (x, y, self->width, self->height), target);
  float dx = base.x - target.x, dy = base.y - target.y;
  double length = sqrtf (dx * dx + dy * dy), best = self->cost;

  cost += 1.2 * (length - POINTER_MIN);
  if (length < POINTER_MIN - 3 || cost >= best)
    return;

  QuoFigureLabel before = *self->label;

  if (!try_at (self, x, y, cost))
    return;
  self->cost += pointer_cost (self, self->label->box, target);
  self->label->target = target;
  self->label->has_leader = self->label->note == NULL;
  if (self->cost >= best)
    {
      self->cost = best;
      *self->label = before;
    }
}

/* Tries the places around the target of the label, from the nearest on. */
static void
try_around (Placer *self, double cost)
{
  static const double heights[] = { POINTER_MIN, 4, 14, 21, 30, 42, 56, 74, POINTER_MAX };
  const double shifts[]
    = { -self->width / 2, -self->width / 4, -12, 0, 7, 15, 26, 42, 66, POINTER_MAX };
  const QuoPoint targets[] = { find_target (self, -1), find_target (self, 1) };

  self->arrow = NULL;
  look_around (self, quo_figure_grow ((QuoBox){ MIN (targets[0].x, targets[1].x),
                                                MIN (targets[0].y, targets[1].y),
                                                fabsf (targets[1].x - targets[0].x),
                                                fabsf (targets[1].y - targets[0].y) },
                                      POINTER_MAX, POINTER_MAX));
  for (guint i = 0; i < 2 * G_N_ELEMENTS (heights) + 1; i++)
    {
      QuoPoint target = targets[i % 2];
      double y = target.y - self->height / 2;

      if (i < 2 * G_N_ELEMENTS (heights))
        y += (i % 2 == 0 ? -1 : 1) * (heights[i / 2] + self->height / 2);
      for (guint j = 0; j < G_N_ELEMENTS (shifts); j++)
        {
          try_pointing (self, target.x - shifts[j] - self->width, y, target, cost + j + i % 2);
          try_pointing (self, target.x + shifts[j], y, target, cost + j + i % 2);
        }
    }
}

static void
add_box (Placer *self, QuoBox box)
{
  g_array_append_val (self->boxes, box);
}

static void
add_point (Placer *self, QuoPoint point, float x, float y)
{
  add_box (self, (QuoBox){ point.x - x, point.y - y, 2 * x, 2 * y });
}

/* Both ends of an arrow stay visible. */
static void
add_ends (Placer *self, const QuoFigureArrow *arrow)
{
  double length = fmax (hypotf (arrow->box.width, arrow->box.height), 6);

  add_point (self, point_on (arrow, 1 / length), 2, 3);
  if (arrow->mark.tip == QUO_TIP_LOSS)
    add_point (self, arrow->mark.to, 3, 4.5F);
  else if (arrow->mark.tip == QUO_TIP_HEAD)
    add_point (self, point_on (arrow, 1 - 4 / length), 3, 4);
  else
    add_point (self, point_on (arrow, 1 - 6 / length), 6, 6);
}

static Placer
placer_begin (QuoFigureRow *row)
{
  guint n = row->bands->len + row->tags->len + 2 * row->arrows->len + row->labels->len;
  Placer self = { row, g_array_sized_new (FALSE, FALSE, sizeof (QuoBox), n),
                  g_array_sized_new (FALSE, FALSE, sizeof (QuoBox), n),
                  g_ptr_array_sized_new (row->arrows->len) };

  quo_each (const QuoFigureBand, band, row->bands)
    add_box (&self, band->box);
  /* A word has no frame that would keep the plate of a label off its letters. */
  quo_each (const QuoFigureTag, tag, row->tags)
    add_box (&self, quo_figure_grow (quo_figure_tag_box (row, tag), tag->word != NULL ? 1 : 0, 0));
  quo_each (const QuoFigureArrow, arrow, row->arrows)
    add_ends (&self, arrow);
  quo_each (const QuoFigureLabel, label, row->labels)
    if (label->has_dot)
      add_point (&self,
                 quo_glyph_point (QUO_FIGURE_X (row, label->moment),
                                  QUO_FIGURE_Y (row, label->lane)),
                 2, (float) quo_figure_reach (row, label->lane, label->moment) + 1.4F);
  row->n_tests += 8 * (guint64) n;
  return self;
}

static void
placer_clear (Placer *self)
{
  g_array_unref (self->boxes);
  g_array_unref (self->near_boxes);
  g_ptr_array_unref (self->near_arrows);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Placer, placer_clear)

/* Keeps later labels off @label and its line or pointer. */
static void
occupy (Placer *self, const QuoFigureLabel *label)
{
  if (label->anchor == QUO_ANCHOR_STALE)
    add_box (self, quo_figure_stale_box (self->row, label));
  if (!label->is_placed)
    return;
  add_box (self, quo_figure_grow (label->box, 4, 2));
  if (label->note == NULL)
    return;

  QuoPoint corners[2];

  /* The pointer is covered in pieces, because it may be long and slanted. */
  find_pointer (label->box, label->target, corners);

  float dx = (corners[0].x + corners[1].x) / 2 - label->target.x,
        dy = (corners[0].y + corners[1].y) / 2 - label->target.y;
  int n = 1 + (int) (hypotf (dx, dy) / FAR);

  for (int i = 1; i <= n; i++)
    add_point (self,
               (QuoPoint){ label->target.x + dx * (float) i / (float) n,
                           label->target.y + dy * (float) i / (float) n },
               4, 4);
}

/* Gives a label the best place that costs less than @limit, if there is one. Returns its cost. */
static double
place (Placer *self, guint index, double limit)
{
  static void (*const tries[QUO_N_ANCHORS]) (Placer *) = {
    [QUO_ANCHOR_LANE] = try_event,
    [QUO_ANCHOR_ARROWS] = try_arrows,
    [QUO_ANCHOR_GAP] = try_cut,
    [QUO_ANCHOR_STALE] = try_stale,
  };
  QuoFigureLabel *label = QUO_FIGURE_LABEL (self->row, index);

  self->index = index;
  self->label = label;
  self->arrow = NULL;
  self->cost = limit = fmin (limit, QUO_FIGURE_NO_PLACE);
  for (int form = 1; form >= (label->line != NULL && label->line != label->head ? 0 : 1); form--)
    {
      self->is_stacked = form == 1;
      self->width = label->sizes[form].x;
      self->height = label->sizes[form].y - (label->note != NULL ? 0.0 : 1.0);
      if (label->note != NULL)
        try_around (self, self->is_stacked ? 0 : QUO_FIGURE_FLAW);
      else
        tries[label->anchor](self);
      if (label->n_failures >= LEADER_FAILURES && self->cost == limit)
        try_around (self, LEADER_COST);
    }
  label->is_placed = self->cost < limit;
  label->cost = label->is_placed ? self->cost : QUO_FIGURE_NO_PLACE;
  occupy (self, label);
  return label->cost;
}

typedef enum
{
  TURN_STALE,
  TURN_FAILED_NOTE,
  TURN_FAILED,
  TURN_DOT,
  TURN_NOTE,
  TURN_ARROW,
  TURN_CUT,
  N_TURNS
} Turn;

/* The labels with the fewest places go first. */
static Turn
find_turn (const QuoFigureLabel *label)
{
  static const Turn turns[QUO_N_ANCHORS] = { TURN_DOT, TURN_ARROW, TURN_CUT, TURN_STALE };

  if (label->note != NULL)
    return label->n_failures > 1 ? TURN_FAILED_NOTE : TURN_NOTE;
  return label->n_failures > 1 && label->anchor != QUO_ANCHOR_STALE ? TURN_FAILED
                                                                    : turns[label->anchor];
}

/* Places all labels and returns their cost. It gives up once that reaches @limit. */
double
quo_figure_place_labels (QuoFigureRow *self, double limit)
{
  g_auto (Placer) placer = placer_begin (self);
  double cost = 0;

  for (Turn turn = 0; turn < N_TURNS; turn++)
    for (guint i = 0; i < self->labels->len && cost < limit; i++)
      if (find_turn (QUO_FIGURE_LABEL (self, i)) == turn)
        cost += place (&placer, i, limit - cost);
  return cost;
}

/* Returns what @label would cost without the other labels, if that is less than @limit. */
double
quo_figure_place_alone (QuoFigureRow *self, guint label, double limit)
{
  g_auto (Placer) placer = placer_begin (self);

  return place (&placer, label, limit);
}

/* Gives the label @index another place, if it finds one among all the others. */
static void
displace (QuoFigureRow *self, guint index)
{
  g_auto (Placer) placer = placer_begin (self);

  for (guint i = 0; i < self->labels->len; i++)
    if (i != index)
      occupy (&placer, QUO_FIGURE_LABEL (self, i));
  place (&placer, index, INFINITY);
  QUO_FIGURE_LABEL (self, index)->is_placed = TRUE;
}

static gboolean
is_moved (const QuoFigureLabel *label)
{
  return label->note != NULL && label->note->has_offset;
}

/* Puts notes where the author has moved them. This comes last, so that no mark moves with them. */
void
quo_figure_move_notes (QuoFigureRow *self)
{
  quo_each (QuoFigureLabel, moved, self->labels)
    if (is_moved (moved))
      {
        moved->box.x
          = fmaxf (fminf (moved->target.x + moved->note->offset.x, self->size.x - moved->box.width),
                   0);
        moved->box.y = fmaxf (fminf (moved->target.y + moved->note->offset.y,
                                     self->size.y - moved->box.height),
                              0);
      }
  quo_each (const QuoFigureLabel, moved, self->labels)
    for (guint i = 0; is_moved (moved) && i < self->labels->len; i++)
      {
        const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);

        if (label->is_placed && !is_moved (label) && quo_boxes_overlap (&label->box, &moved->box))
          displace (self, i);
      }
}
