/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The borders between the sides of a partition that no straight lines part. They are the edges of the
 * Voronoi diagram between nodes of different sides. */

#include "diagram/network/borders.h"

#include <math.h>

#define OVERHANG 20.0 /* beyond the outermost discs, px */

/* Narrows the range of t for which @start + t * @step is at most @limit. */
void
quo_border_limit (double start, double step, double limit, double range[2])
{
  if (fabs (step) < 1e-9)
    range[1] = start > limit ? -G_MAXFLOAT : range[1];
  else if (step > 0)
    range[1] = MIN (range[1], (limit - start) / step);
  else
    range[0] = MAX (range[0], (limit - start) / step);
}

/* Appends the two ends of the edge between @one and @other, if they have one in @area. */
static void
add_edge (const QuoPoint *at, guint n, guint one, guint other, QuoBox area, GArray *ends)
{
  QuoPoint middle = { (at[one].x + at[other].x) / 2, (at[one].y + at[other].y) / 2 };
  QuoPoint step = { at[one].y - at[other].y, at[other].x - at[one].x };
  double range[] = { -G_MAXFLOAT, G_MAXFLOAT };

  if (step.x == 0 && step.y == 0)
    return;
  quo_border_limit (-middle.x, -step.x, -area.x, range);
  quo_border_limit (middle.x, step.x, area.x + area.width, range);
  quo_border_limit (-middle.y, -step.y, -area.y, range);
  quo_border_limit (middle.y, step.y, area.y + area.height, range);
  for (guint i = 0; i < n && range[0] < range[1]; i++)
    {
      double nx = at[i].x - at[one].x, ny = at[i].y - at[one].y;

      if (i != one && i != other)
        quo_border_limit (middle.x * nx + middle.y * ny, step.x * nx + step.y * ny,
                          ((at[i].x + at[one].x) * nx + (at[i].y + at[one].y) * ny) / 2, range);
    }
  for (guint i = 0; i < 2 && range[1] - range[0] > 1e-3; i++)
    {
      QuoPoint end = quo_glyph_point (middle.x + range[i] * step.x, middle.y + range[i] * step.y);

      g_array_append_val (ends, end);
    }
}

/* Returns the box around the @n discs, as far as it is in the view and above the legend. */
static QuoBox
find_area (const QuoNetworkFrame *frame, const QuoPoint *at, guint n)
{
  double reach = frame->radius + OVERHANG;
  double left = G_MAXFLOAT, top = G_MAXFLOAT, right = -G_MAXFLOAT, bottom = -G_MAXFLOAT;

  for (guint i = 0; i < n; i++)
    {
      left = fmin (left, at[i].x - reach);
      top = fmin (top, at[i].y - reach);
      right = fmax (right, at[i].x + reach);
      bottom = fmax (bottom, at[i].y + reach);
    }
  left = fmax (left, 0);
  top = fmax (top, 0);
  right = fmin (right, frame->view->viewport.width);
  bottom = fmin (bottom, frame->view->viewport.height - quo_network_foot (frame));
  return quo_glyph_box (left, top, right - left, bottom - top);
}

/* A border through n nodes has about 2 √n edges. Sides that are mingled would need many more, and such
 * a maze is not drawn. */
void
quo_network_draw_borders (QuoNetworkFrame *frame, const QuoPen *pen)
{
  guint n = frame->self->n_nodes, n_edges_max = 12 + (guint) (4 * sqrt (n));
  g_autofree QuoPoint *at = g_new (QuoPoint, n);
  g_autoptr (GArray) ends = g_array_new (FALSE, FALSE, sizeof (QuoPoint));

  for (guint i = 0; i < n; i++)
    {
      double x = 0, y = 0;

      quo_network_node_at (frame, i, &x, &y);
      at[i] = quo_glyph_point (x, y);
    }

  QuoBox area = find_area (frame, at, n);

  for (guint one = 0; one < n && ends->len <= 2 * n_edges_max; one++)
    for (guint other = 0; other < one; other++)
      if (quo_replay_group (frame->replay, one) != quo_replay_group (frame->replay, other))
        add_edge (at, n, one, other, area, ends);
  for (guint i = 0; i < ends->len && ends->len <= 2 * n_edges_max; i += 2)
    quo_scene_add_polyline (frame->scene, pen, &g_array_index (ends, QuoPoint, i), 2);
}
