/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scene/magnify.h"

#include "scene/scene-private.h"

#include <math.h>

static void
magnify_item (QuoScene *self, QuoItem *item, float factor)
{
  QuoPoint *points = quo_scene_points (self, item);
  gboolean has_turns
    = item->primitive == QUO_PRIMITIVE_ARC || item->primitive == QUO_PRIMITIVE_MARK;

  for (guint i = 0; i < (has_turns ? 1 : item->n_points); i++)
    points[i] = (QuoPoint){ points[i].x * factor, points[i].y * factor };
  if (has_turns)
    points[1].x *= factor;
  if (item->primitive == QUO_PRIMITIVE_TEXT && item->size == 0)
    item->size = (float) quo_metrics_get_size (self->metrics, item->font);
  item->size *= factor;
  item->width *= factor;
  item->left *= factor;
  item->top *= factor;
  item->right *= factor;
  item->bottom *= factor;
}

/**
 * quo_scene_magnify:
 * @factor: above 0
 *
 * Enlarges everything that was added so far about the origin, with its fonts. Strokes without a
 * width of their own, and the size of the scene, stay as they are.
 */
void
quo_scene_magnify (QuoScene *self, double factor)
{
  g_return_if_fail (self != NULL && factor > 0);

  float by = (float) factor;

  for (guint i = 0; i < self->items->len; i++)
    magnify_item (self, quo_scene_item (self, i), by);
  for (guint i = 1; i <= self->clips->len; i++)
    {
      QuoBox *clip = quo_scene_clip (self, i);

      *clip = (QuoBox){ clip->x * by, clip->y * by, clip->width * by, clip->height * by };
    }
}

static void
mirror_item (QuoScene *self, QuoItem *item, float width)
{
  QuoPoint *points = quo_scene_points (self, item);
  gboolean is_path = item->primitive == QUO_PRIMITIVE_LINE || item->primitive == QUO_PRIMITIVE_CURVE
                     || item->primitive == QUO_PRIMITIVE_POLYLINE
                     || item->primitive == QUO_PRIMITIVE_POLYGON;
  float left = item->left;

  for (guint i = 0; i < (is_path ? item->n_points : 1); i++)
    points[i].x = width - points[i].x;
  if (item->primitive == QUO_PRIMITIVE_RECTANGLE)
    points[0].x -= points[1].x;
  if (item->primitive == QUO_PRIMITIVE_TEXT && item->align != QUO_ALIGN_MIDDLE)
    item->align = item->align == QUO_ALIGN_START ? QUO_ALIGN_END : QUO_ALIGN_START;
  if (isnan (item->right))
    return;
  item->left = width - item->right;
  item->right = width - left;
}

/**
 * quo_scene_mirror:
 *
 * Exchanges left and right within the scene's width, for everything that was added so far. Texts,
 * marks and arcs move, but keep their orientation.
 */
void
quo_scene_mirror (QuoScene *self)
{
  g_return_if_fail (self != NULL);

  float width = (float) self->width;

  for (guint i = 0; i < self->items->len; i++)
    mirror_item (self, quo_scene_item (self, i), width);
  for (guint i = 1; i <= self->clips->len; i++)
    {
      QuoBox *clip = quo_scene_clip (self, i);

      clip->x = width - clip->x - clip->width;
    }
}

static int
compare_layers (gconstpointer a, gconstpointer b)
{
  return ((const QuoItem *) a)->layer - ((const QuoItem *) b)->layer;
}

/* Moves all items into the lowest layer, in the order in which they are painted. */
void
quo_scene_flatten (QuoScene *self)
{
  g_array_sort (self->items, compare_layers);
  for (guint i = 0; i < self->items->len; i++)
    quo_scene_item (self, i)->layer = QUO_LAYER_STILL;
}
