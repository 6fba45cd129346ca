/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The background of a picture: paper, or none.
 *
 * Plates and masks hide lines by painting the background's colour over them. Without a
 * background they would show as patches, so they are removed, and the lines get gaps instead.
 */

#include "scene/background-private.h"

#include "scene/finish.h"
#include "scene/scene-private.h"

#define PLATE_PAD      2.0f
#define CURVE_SEGMENTS 32
/* A rectangle that is no thicker than this counts as a line, px. */
#define BAR_WIDTH_MAX 10.0f

/* A plate or a mask. */
typedef struct
{
  QuoQuad quad;
  QuoBox box;
  guint64 order; /* in which it is painted */
  float start;   /* along the scene's longer side */
} Cover;

/* A part of a polyline. Point i is at i. */
typedef struct
{
  double from;
  double to;
} Span;

typedef struct
{
  QuoScene *scene;
  GArray *covers; /* by start */
  float reach;    /* the greatest length of a cover along the scene's longer side */
  GArray *path;   /* of QuoPoint: the line that is being cut */
  GArray *gaps;   /* of Span, in that line */
  GArray *items;  /* the result */
} Cutter;

/**
 * quo_scene_use_paper:
 *
 * Makes the background white in the light themes, where the window's is grey.
 */
void
quo_scene_use_paper (QuoScene *self)
{
  g_return_if_fail (self != NULL);

  self->is_paper = TRUE;
}

/**
 * quo_scene_get_background:
 *
 * Returns: the colour behind the scene, which its plates and masks also have
 */
QuoColor
quo_scene_get_background (QuoScene *self, const QuoTheme *theme)
{
  gboolean is_white = self->is_paper && !quo_theme_is_dark (theme);

  return quo_theme_get_rule (theme, is_white ? QUO_STYLE_PANEL : QUO_STYLE_BACKGROUND)->wash;
}

/* Returns the plate of @text before it is rotated. */
QuoBox
quo_scene_plate_box (QuoScene *self, const QuoItem *text)
{
  QuoBox box = quo_scene_text_box (self, text);

  return (QuoBox){ box.x - PLATE_PAD, box.y, box.width + 2 * PLATE_PAD, box.height };
}

QuoColor
quo_scene_get_wash (QuoScene *self, const QuoTheme *theme, QuoStyle style)
{
  return style == QUO_STYLE_BACKGROUND ? quo_scene_get_background (self, theme)
                                       : quo_theme_get_rule (theme, style)->wash;
}

/**
 * quo_scene_is_transparent:
 *
 * Returns: whether quo_scene_remove_background() was called
 */
gboolean
quo_scene_is_transparent (QuoScene *self)
{
  return self->is_transparent;
}

static gboolean
is_mask (const QuoItem *item)
{
  return item->style == QUO_STYLE_BACKGROUND && item->paint == QUO_PAINT_WASH
         && item->primitive == QUO_PRIMITIVE_RECTANGLE;
}

static guint64
paint_order (const QuoItem *item, guint index)
{
  return (guint64) item->layer << 32 | index;
}

static gboolean
is_wide (const QuoScene *scene)
{
  return scene->width > scene->height;
}

static int
compare_covers (gconstpointer a, gconstpointer b)
{
  const Cover *one = a, *other = b;

  return (one->start > other->start) - (one->start < other->start);
}

static int
compare_spans (gconstpointer a, gconstpointer b)
{
  const Span *one = a, *other = b;

  return (one->from > other->from) - (one->from < other->from);
}

static void
find_covers (Cutter *self)
{
  QuoScene *scene = self->scene;

  for (guint i = 0; i < scene->items->len; i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      const QuoPoint *p = quo_scene_points (scene, item);
      Cover cover = { .order = paint_order (item, i) };
      QuoBox box;

      if (item->primitive == QUO_PRIMITIVE_TEXT && item->plate)
        box = quo_scene_plate_box (scene, item);
      else if (is_mask (item))
        box = (QuoBox){ p[0].x, p[0].y, p[1].x, p[1].y };
      else
        continue;
      cover.quad = quo_quad_from_box (box, p[0], item->turns);
      cover.box = quo_quad_bounds (&cover.quad);
      cover.start = is_wide (scene) ? cover.box.x : cover.box.y;
      self->reach = MAX (self->reach, is_wide (scene) ? cover.box.width : cover.box.height);
      if (box.width > 0 && box.height > 0)
        g_array_append_val (self->covers, cover);
    }
  g_array_sort (self->covers, compare_covers);
}

/* Returns the part of the segment from @a to @b that is inside @quad, by clipping it at each
 * side. It is empty if it does not end after its start. */
static Span
clip_segment (const QuoQuad *quad, QuoPoint a, QuoPoint b)
{
  Span span = { 0, 1 };

  for (guint i = 0; i < 4; i++)
    {
      QuoPoint p = quad->corners[i], q = quad->corners[(i + 1) % 4];
      double depth_a = (double) (q.x - p.x) * (a.y - p.y) - (double) (q.y - p.y) * (a.x - p.x);
      double depth_b = (double) (q.x - p.x) * (b.y - p.y) - (double) (q.y - p.y) * (b.x - p.x);

      if (depth_a < 0 && depth_b < 0)
        return (Span){ 0, 0 };
      if (depth_a < 0)
        span.from = MAX (span.from, depth_a / (depth_a - depth_b));
      else if (depth_b < 0)
        span.to = MIN (span.to, depth_a / (depth_a - depth_b));
    }
  return span;
}

/* Sets the path to the middle line of @item. It stays empty for anything that is not a line. */
static void
trace_path (Cutter *self, const QuoItem *item)
{
  const QuoPoint *p = quo_scene_points (self->scene, item);

  g_array_set_size (self->path, 0);
  if (item->primitive == QUO_PRIMITIVE_LINE || item->primitive == QUO_PRIMITIVE_POLYLINE)
    g_array_append_vals (self->path, p, item->n_points);
  for (guint i = 0; item->primitive == QUO_PRIMITIVE_CURVE && i <= CURVE_SEGMENTS; i++)
    {
      QuoPoint point = quo_curve_point (p, (double) i / CURVE_SEGMENTS);

      g_array_append_val (self->path, point);
    }
  if (item->primitive == QUO_PRIMITIVE_RECTANGLE && MIN (p[1].x, p[1].y) <= BAR_WIDTH_MAX)
    {
      float across_x = p[1].x < p[1].y ? p[1].x / 2 : 0;
      float across_y = p[1].x < p[1].y ? 0 : p[1].y / 2;
      QuoPoint ends[] = { { p[0].x + across_x, p[0].y + across_y },
                          { p[0].x + p[1].x - across_x, p[0].y + p[1].y - across_y } };

      g_array_append_vals (self->path, ends, 2);
    }
}

static guint
first_cover_from (const Cutter *self, float start)
{
  guint low = 0, high = self->covers->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (g_array_index (self->covers, Cover, middle).start < start)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

static void
find_gaps (Cutter *self, const QuoItem *item, guint64 order)
{
  QuoBox box = { item->left, item->top, item->right - item->left, item->bottom - item->top };
  float start = is_wide (self->scene) ? item->left : item->top;
  float end = is_wide (self->scene) ? item->right : item->bottom;

  g_array_set_size (self->gaps, 0);
  if (self->path->len == 0)
    return;
  for (guint i = first_cover_from (self, start - self->reach); i < self->covers->len; i++)
    {
      const Cover *cover = &g_array_index (self->covers, Cover, i);

      if (cover->start > end)
        break;
      if (cover->order < order || !quo_boxes_overlap (&box, &cover->box))
        continue;
      for (guint k = 0; k + 1 < self->path->len; k++)
        {
          Span span = clip_segment (&cover->quad, g_array_index (self->path, QuoPoint, k),
                                    g_array_index (self->path, QuoPoint, k + 1));
          Span gap = { k + span.from, k + span.to };

          if (span.from < span.to)
            g_array_append_val (self->gaps, gap);
        }
    }
  g_array_sort (self->gaps, compare_spans);
}

static QuoPoint
point_at (const Cutter *self, double place)
{
  guint k = MIN ((guint) place, self->path->len - 2);
  QuoPoint a = g_array_index (self->path, QuoPoint, k);
  QuoPoint b = g_array_index (self->path, QuoPoint, k + 1);
  float t = (float) (place - k);

  return (QuoPoint){ a.x + t * (b.x - a.x), a.y + t * (b.y - a.y) };
}

static void
add_piece (Cutter *self, QuoItem item, Span span)
{
  GArray *points = self->scene->points;
  QuoPoint a = point_at (self, span.from), b = point_at (self, span.to);
  guint32 first = points->len;

  if (item.primitive == QUO_PRIMITIVE_RECTANGLE)
    {
      const QuoPoint *p = quo_scene_points (self->scene, &item);
      QuoPoint bar[3] = { { a.x, p[0].y }, { b.x - a.x, p[1].y } };

      if (p[1].x < p[1].y)
        {
          bar[0] = (QuoPoint){ p[0].x, a.y };
          bar[1] = (QuoPoint){ p[1].x, b.y - a.y };
        }
      g_array_append_vals (points, bar, 3);
    }
  else
    {
      g_array_append_val (points, a);
      for (guint k = (guint) span.from + 1; k < span.to; k++)
        g_array_append_val (points, g_array_index (self->path, QuoPoint, k));
      g_array_append_val (points, b);
      item.primitive = points->len - first == 2 ? QUO_PRIMITIVE_LINE : QUO_PRIMITIVE_POLYLINE;
    }
  item.first_point = first;
  item.n_points = points->len - first;
  item.tail = span.from > 0 ? (guint8) QUO_HEAD_NONE : item.tail;
  item.head = span.to < self->path->len - 1 ? (guint8) QUO_HEAD_NONE : item.head;
  g_array_append_val (self->items, item);
}

static void
add_pieces (Cutter *self, const QuoItem *item)
{
  double from = 0, end = self->path->len - 1;

  for (guint i = 0; i < self->gaps->len; i++)
    {
      Span gap = g_array_index (self->gaps, Span, i);

      /* An arrow keeps its head. */
      if (gap.to >= end && item->head != QUO_HEAD_NONE)
        break;
      if (gap.from > from)
        add_piece (self, *item, (Span){ from, gap.from });
      from = MAX (from, gap.to);
    }
  if (from < end)
    add_piece (self, *item, (Span){ from, end });
}

/**
 * quo_scene_remove_background:
 *
 * Makes a finished scene transparent. Lines get gaps where plates and masks hid them.
 */
void
quo_scene_remove_background (QuoScene *self)
{
  g_return_if_fail (self != NULL);

  g_autoptr (GArray) covers = g_array_new (FALSE, FALSE, sizeof (Cover));
  g_autoptr (GArray) path = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
  g_autoptr (GArray) gaps = g_array_new (FALSE, FALSE, sizeof (Span));
  GArray *items = g_array_sized_new (FALSE, FALSE, sizeof (QuoItem), self->items->len);
  Cutter cutter = { .scene = self, .covers = covers, .path = path, .gaps = gaps, .items = items };

  find_covers (&cutter);
  for (guint i = 0; i < self->items->len; i++)
    {
      QuoItem item = *quo_scene_item (self, i);

      if (is_mask (&item))
        continue;
      item.plate = FALSE;
      trace_path (&cutter, &item);
      find_gaps (&cutter, &item, paint_order (&item, i));
      if (gaps->len > 0)
        add_pieces (&cutter, &item);
      else
        g_array_append_val (items, item);
    }
  g_array_unref (self->items);
  self->items = items;
  self->is_transparent = TRUE;
}
