/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Divides a pane between the ring, the table and the legend. Nothing here reads the run. */

#include "diagram/views/network/ring/ring-private.h"

/* A larger pane than these is magnified, and a smaller one than the last is shrunk. A tall pane
 * keeps at least the width that it has on a laptop, so that magnifying it costs no log entry. */
#define WIDE_PANE  ((QuoPoint){ 940, 470 })
#define TALL_PANE  ((QuoPoint){ 356, 520 })
#define LEAST_PANE ((QuoPoint){ 240, 170 })
#define SCALE_MAX  2.0

#define BESIDE_MIN  500.0 /* the width of a pane whose table can stand beside the ring */
#define STAGE_SHARE 0.57
#define STAGE_RATIO 1.3   /* of its width to its height, at most */
#define STAGE_AMPLE 280.0 /* a lower stage makes the rows above it give way */
#define STAGE_MIN   190.0
#define TABLE_MAX   800.0 /* the width that a picture grows for */
#define MARGIN      8.0
#define STRETCH     1.25 /* of one axis of the ring against the other */
#define RADIUS_MAX  42.0
#define RADIUS_MIN  12.0

/* The distances between rows of cells with two lines of text, and with one. */
#define ROW_MAX    50.0
#define ROW_DOUBLE (QUO_LOGS_TWO_LINES + 5)
#define ROW_SINGLE 24.0
#define ROW_MIN    18.0

/* Two nodes stand side by side. */
QuoPoint
quo_ring_node_direction (guint rank, guint n_nodes)
{
  g_assert (rank < n_nodes);
  if (n_nodes == 1)
    return (QuoPoint){ 0, 0 };
  return n_nodes == 2 ? quo_point_on_circle (3 + 2 * rank, 4) : quo_point_on_circle (rank, n_nodes);
}

/* Returns the box around evenly spaced nodes on the unit circle. */
static QuoBox
measure_polygon (guint n_nodes)
{
  QuoPoint last = { 0, 0 };

  if (n_nodes < 3)
    return (QuoBox){ -1, -1, 2, 2 };
  for (guint rank = 0; rank < n_nodes; rank++)
    {
      QuoPoint at = quo_ring_node_direction (rank, n_nodes);

      last = (QuoPoint){ fmaxf (last.x, at.x), fmaxf (last.y, at.y) };
    }
  return (QuoBox){ -last.x, -1, 2 * last.x, 1 + last.y };
}

static QuoPoint
scale_to_ring (QuoBox ring, QuoBox unit, QuoPoint direction)
{
  return (QuoPoint){ roundf (ring.x + (direction.x - unit.x) / unit.width * ring.width),
                     roundf (ring.y + (direction.y - unit.y) / unit.height * ring.height) };
}

/* Returns the point of the ring that lies in @direction. */
QuoPoint
quo_ring_slot (const QuoRingStage *stage, guint n_nodes, QuoPoint direction)
{
  return scale_to_ring (stage->ring, measure_polygon (n_nodes), direction);
}

/* Sizes the ring for discs of stage->radius. Roles stand above and below it, and clients in the
 * corners. */
static void
fit_ring (QuoRingStage *stage, guint n_nodes, QuoBox unit)
{
  double reach = stage->radius + QUO_RING_TIMER;
  double side = reach + (n_nodes > 5 && stage->size.x > 400 ? 0.1 : 0.07) * stage->size.x;
  double top = reach + QUO_RING_LINE + (n_nodes > 4 ? 0.015 : 0.04) * stage->size.y + 3;
  double across = fmax (stage->size.x - 2 * side, 1) / unit.width;
  double down = fmax (stage->size.y - 2 * top, 1) / unit.height;

  stage->ring = quo_box_around (quo_glyph_point (stage->size.x / 2, stage->size.y / 2),
                                fmin (across, STRETCH * down) * unit.width,
                                fmin (down, across) * unit.height);
}

/* Takes the largest discs that leave room for a message between neighbours. */
static void
fit_discs (QuoRingStage *stage, guint n_nodes)
{
  double most = CLAMP (0.095 * fminf (stage->size.x, stage->size.y), 22, RADIUS_MAX);
  QuoBox unit = measure_polygon (n_nodes);

  for (int radius = (int) most; radius >= RADIUS_MIN; radius--)
    {
      double nearest = G_MAXDOUBLE;

      stage->radius = radius;
      fit_ring (stage, n_nodes, unit);
      for (guint rank = 1; rank < n_nodes; rank++)
        {
          QuoPoint one = quo_ring_node_direction (rank - 1, n_nodes);
          QuoPoint other = quo_ring_node_direction (rank, n_nodes);

          nearest = fmin (nearest, quo_point_distance (scale_to_ring (stage->ring, unit, one),
                                                       scale_to_ring (stage->ring, unit, other)));
        }
      if (nearest >= 4.9 * radius - 34 && nearest >= 2 * (radius + QUO_RING_TIMER) + 8)
        return;
    }
}

static void
put_table_beside (QuoRingStage *stage, QuoPoint pane, guint n_nodes, gboolean has_legend)
{
  double left = round (fmin (STAGE_SHARE * pane.x, STAGE_RATIO * pane.y));
  double width = pane.x - left - 2 * MARGIN;
  double legend = has_legend ? (width < 290 ? 3 : 2) * QUO_SIGNS_LINE : 0;
  double height = pane.y - 2 * MARGIN - legend;

  stage->row = fmin (floor ((height - QUO_RING_HEAD) / n_nodes), ROW_MAX);
  if (stage->row < ROW_MIN)
    return;
  if (stage->row < ROW_DOUBLE)
    stage->row = fmin (stage->row, ROW_SINGLE + 4);
  stage->size.x = (float) left;
  stage->table = quo_box_around (quo_glyph_point (left + MARGIN + width / 2, MARGIN + height / 2),
                                 width, QUO_RING_HEAD + n_nodes * stage->row);
  stage->legend = quo_glyph_box (left + MARGIN, MARGIN + height, width, legend);
}

/* In the window and in Present, only a pane with height to spare has a legend. */
static void
put_table_beneath (QuoRingStage *stage, const QuoView *view, guint n_nodes, gboolean has_legend)
{
  QuoPoint pane = stage->size;
  double ample = n_nodes > 5 ? STAGE_AMPLE + 40 : STAGE_AMPLE, legend = 2 * QUO_SIGNS_LINE;
  double height = pane.y - QUO_RING_HEAD - MARGIN / 2;
  gboolean is_live = !view->content.is_picture || view->content.is_presented;

  if (!has_legend || (is_live && height - legend - n_nodes * ROW_DOUBLE < pane.x))
    legend = 0;
  height -= legend;
  if (height - n_nodes * ROW_DOUBLE >= ample)
    stage->row = CLAMP (floor ((height - 1.1 * pane.x) / n_nodes), ROW_DOUBLE, ROW_MAX - 4);
  else
    stage->row = CLAMP (floor ((height - ample) / n_nodes), ROW_MIN, ROW_SINGLE);
  if (height - n_nodes * stage->row < STAGE_MIN + 6 * n_nodes)
    return;
  stage->size.y = (float) floor (height - n_nodes * stage->row);
  stage->table = quo_glyph_box (MARGIN, stage->size.y, pane.x - 2 * MARGIN,
                                QUO_RING_HEAD + n_nodes * stage->row);
  stage->legend = quo_glyph_box (MARGIN, pane.y - legend - 2, pane.x - 2 * MARGIN, legend);
}

/* Text grows by whole px. */
static double
find_scale (QuoPoint size, gboolean is_wide)
{
  QuoPoint usual = is_wide ? WIDE_PANE : TALL_PANE;
  double ample = fminf (size.x / usual.x, size.y / usual.y);

  if (ample >= 1)
    return floor (QUO_RING_TEXT * fmin (ample, SCALE_MAX)) / QUO_RING_TEXT;
  return fmin (fminf (size.x / LEAST_PANE.x, size.y / LEAST_PANE.y), 1);
}

QuoRingStage
quo_ring_divide_pane (const QuoView *view, guint n_nodes)
{
  QuoPoint size = quo_glyph_point (fmax (view->viewport.width, 1), fmax (view->viewport.height, 1));
  gboolean is_wide = size.x >= size.y && size.x >= BESIDE_MIN,
           is_panel = view->viewport.n_panels > 1;
  gboolean has_legend = quo_view_shows (view, QUO_FIGURE_LEGEND) && !is_panel;
  gboolean has_table = quo_view_shows (view, QUO_FIGURE_CARDS) || is_panel;
  double scale = find_scale (size, is_wide);
  QuoRingStage stage
    = { scale * quo_view_zoom (view), quo_glyph_point (size.x / scale, size.y / scale) };

  g_assert (n_nodes >= 1 && n_nodes <= QUO_DECK_NODES);
  if (has_table && is_wide)
    put_table_beside (&stage, stage.size, n_nodes, has_legend);
  else if (has_table)
    put_table_beneath (&stage, view, n_nodes, has_legend);
  if (stage.table.height <= 0 && has_legend && view->content.is_picture)
    {
      stage.size.y -= (float) QUO_SIGNS_LINE;
      stage.legend = quo_glyph_box (0, stage.size.y, stage.size.x, QUO_SIGNS_LINE);
    }
  fit_discs (&stage, n_nodes);
  return stage;
}

/* Returns the size of a picture whose table needs @table_width. */
QuoPoint
quo_ring_size_pane (const QuoView *view, guint n_nodes, double table_width)
{
  double height = n_nodes > 5 ? 600 : 520, scale = 12 / QUO_RING_TEXT;
  double width = STAGE_RATIO * height + scale * (fmin (table_width, TABLE_MAX) + 2 * MARGIN);

  if (view->viewport.n_panels > 1)
    return quo_glyph_point (380, STAGE_AMPLE + 50 + n_nodes * ROW_SINGLE);
  if (!quo_view_shows (view, QUO_FIGURE_CARDS))
    return quo_glyph_point (STAGE_RATIO * height, height);
  return quo_glyph_point (ceil (fmax (width, 1120)), height);
}

/* Returns the part of the view that has the ring, in view px. */
QuoBox
quo_ring_stage_box (const QuoRing *self, const QuoView *view)
{
  QuoRingStage stage = quo_ring_divide_pane (view, self->n_nodes);

  return quo_glyph_box (-view->viewport.x, -view->viewport.y, stage.size.x * stage.scale,
                        stage.size.y * stage.scale);
}
