/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/axis/cursor.h"

/* The line keeps this far from a text, px. */
#define CLEARANCE 2

/* The code below is written for a vertical line. A horizontal one swaps x and y. */
static QuoBox
turn (QuoBox   box,
      gboolean is_vertical)
{
  return is_vertical ? box : (QuoBox) { box.y, box.x, box.height, box.width };
}

static QuoPoint
point (double   x,
       double   y,
       gboolean is_vertical)
{
  return (QuoPoint) { (float) (is_vertical ? x : y), (float) (is_vertical ? y : x) };
}

static int
compare_tops (gconstpointer a,
              gconstpointer b)
{
  const QuoBox *one = a, *other = b;

  return (one->y > other->y) - (one->y < other->y);
}

/* Draws the line in pieces, between the texts that it would strike through. */
static void
draw_line (QuoScene     *scene,
           const QuoBox *area,
           float         x,
           gboolean      is_vertical)
{
  g_autoptr(GArray) gaps = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  QuoBox line = { x, area->y, 0, area->height };
  QuoBox end = { .y = area->y + area->height + CLEARANCE };
  double y = area->y;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT)
      {
        QuoBox text = turn (quo_scene_get_bounds (scene, i), is_vertical);

        if (quo_boxes_overlap (&text, &line))
          g_array_append_val (gaps, text);
      }
  g_array_sort (gaps, compare_tops);
  g_array_append_val (gaps, end);
  for (guint i = 0; i < gaps->len; i++)
    {
      const QuoBox *gap = &g_array_index (gaps, QuoBox, i);
      QuoPoint from = point (x, y, is_vertical);
      QuoPoint to = point (x, gap->y - CLEARANCE, is_vertical);

      if (gap->y - CLEARANCE > y)
        quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_TIME_LINE), from.x, from.y,
                            to.x, to.y);
      y = MAX (y, gap->y + gap->height + CLEARANCE);
    }
}

/**
 * quo_cursor_draw:
 * @scene: has the texts already that the line should spare
 * @area: the part of the view that has a time axis
 * @place: where the time shown stands, view px; may be outside @area
 * @is_vertical: whether the line is vertical, so that time runs to the right
 *
 * Returns: whether the line is in sight. A view of the whole run has none.
 */
gboolean
quo_cursor_draw (QuoScene      *scene,
                 const QuoView *view,
                 QuoBox         area,
                 double         place,
                 gboolean       is_vertical)
{
  if (view->content.is_whole)
    return FALSE;

  area = turn (area, is_vertical);
  float left = MAX ((float) place, area.x), right = area.x + area.width;
  QuoBox veil = turn ((QuoBox) { left, area.y, right - left, area.height }, is_vertical);
  gboolean is_in_sight = place >= area.x - 0.5 && place <= right + 0.5;
  QuoPoint flag[] = { point (place - 5, area.y, is_vertical),
                      point (place + 5, area.y, is_vertical),
                      point (place, area.y + 7, is_vertical) };

  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  if (left < right && !view->content.hides_future)
    quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_VEIL, .paint = QUO_PAINT_FILL),
                             veil.x, veil.y, veil.width, veil.height, 0);
  if (is_in_sight)
    {
      draw_line (scene, &area, (float) place, is_vertical);
      quo_scene_add_polygon (scene,
                             QUO_PEN (.style = QUO_STYLE_TIME_LINE, .paint = QUO_PAINT_FILL),
                             flag, G_N_ELEMENTS (flag));
    }
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
  return is_in_sight;
}
