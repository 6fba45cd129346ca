/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/signs.h"

#include "diagram/shared/glyphs.h"

#include <math.h>

#define GAP        16.0
#define SIGN_WIDTH 19.0
#define STEP_INSET 4.0

void
quo_signs_add (QuoSigns *self, QuoSignShape shape, const QuoPen *pen, const char *text)
{
  g_return_if_fail (self->n < QUO_SIGNS_MAX);

  self->signs[self->n++] = (QuoSign){ shape, *pen, g_strdup (text) };
}

void
quo_signs_clear (QuoSigns *self)
{
  while (self->n > 0)
    g_free (self->signs[--self->n].text);
}

static double
shape_width (QuoSignShape shape)
{
  return shape == QUO_SIGN_NONE ? 0 : shape == QUO_SIGN_SHADE ? 2 * STEP_INSET : SIGN_WIDTH;
}

static double
sign_width (const QuoSign *sign, QuoMetrics *metrics)
{
  return shape_width (sign->shape)
         + ceil (quo_metrics_get_width (metrics, QUO_FONT_SMALL, 0, sign->text));
}

/* Returns the gap before the sign @nth, which is not the first. */
static double
gap_before (const QuoSigns *self, guint nth)
{
  if (nth == self->n || self->signs[nth].shape != QUO_SIGN_SHADE)
    return GAP;
  return self->signs[nth - 1].shape == QUO_SIGN_SHADE ? 0 : STEP_INSET;
}

/* Returns the end of the line that begins with the sign @first. It has at least that sign. */
static guint
break_line (const QuoSigns *self, QuoMetrics *metrics, guint first, double room, double *ret_width)
{
  guint end = first + 1;

  *ret_width = sign_width (&self->signs[first], metrics);
  for (; end < self->n; end++)
    {
      double step = gap_before (self, end) + sign_width (&self->signs[end], metrics);

      if (*ret_width + step > room)
        break;
      *ret_width += step;
    }
  return end;
}

/* Returns the number of lines that all signs need in @width px. */
guint
quo_signs_count_lines (const QuoSigns *self, QuoMetrics *metrics, double width)
{
  guint n_lines = 0;
  double used = 0;

  for (guint first = 0; first < self->n; n_lines++)
    first = break_line (self, metrics, first, width, &used);
  return n_lines;
}

static void
draw_cell (QuoScene *scene, QuoPen pen, double x, double y)
{
  quo_scene_add_rectangle (scene, &pen, x + 1, y - 6, 12, 12, 3);
  if (pen.paint != QUO_PAINT_FILL || pen.opacity <= 0)
    return;
  pen.paint = QUO_PAINT_STROKE;
  pen.opacity = 0;
  quo_scene_add_rectangle (scene, &pen, x + 1, y - 6, 12, 12, 3);
}

static void
draw_marked_disc (QuoScene *scene, const QuoSign *sign, double x, double y)
{
  QuoPen pen = sign->pen;

  if (sign->shape == QUO_SIGN_REPLACED)
    {
      quo_scene_add_ellipse (scene, QUO_PEN (pen.style, 2, QUO_PAINT_FILL), x + 1, y + 1, 6, 6);
      quo_scene_add_ellipse (scene, QUO_PEN (pen.style, 1, QUO_PAINT_FILL), x - 4, y - 4, 3, 3);
      return;
    }
  quo_scene_add_ellipse (scene, &pen, x, y, 4.2, 4.2);
  pen.opacity = 0.3F;
  if (sign->shape == QUO_SIGN_ORIGIN)
    pen = (QuoPen){ .style = QUO_STYLE_TEXT, .paint = QUO_PAINT_STROKE, .width = 1.2F };
  quo_scene_add_ellipse (scene, &pen, x, y, 6.8, 6.8);
}

/* The pen of the sign has the style of its text, and the tint of its shade. */
static void
draw_step (QuoScene *scene, const QuoSign *sign, double x, double y)
{
  double width = sign_width (sign, quo_scene_get_metrics (scene));

  quo_scene_add_rectangle (scene, QUO_PEN (QUO_STYLE_ROUND, sign->pen.tint, QUO_PAINT_FILL), x,
                           y - 7.5, width, 15, 0);
  quo_glyph_text (scene,
                  QUO_PEN (sign->pen.style, .font = QUO_FONT_SMALL, .align = QUO_ALIGN_MIDDLE),
                  x + width / 2, y, sign->text);
}

static void
draw_shape (QuoScene *scene, const QuoSign *sign, double x, double y)
{
  QuoPen pen = sign->pen;

  switch (sign->shape)
    {
    case QUO_SIGN_DOT:
      quo_scene_add_mark (scene, &pen, pen.paint == QUO_PAINT_FILL ? QUO_MARK_DOT : QUO_MARK_RING,
                          x + 8, y, 10, 0);
      break;
    case QUO_SIGN_RING:
      quo_scene_add_arc (scene, &pen, x + 7, y, 5.5, 0, 0.7);
      break;
    case QUO_SIGN_CELL:
      draw_cell (scene, pen, x, y);
      break;
    case QUO_SIGN_CORNER:
      quo_scene_add_rectangle (scene,
                               QUO_PEN (.style = pen.style, .paint = QUO_PAINT_STROKE, .width = 1),
                               x + 1, y - 6, 12, 12, 2);
      quo_scene_add_polygon (scene, &pen,
                             (QuoPoint[]){ quo_glyph_point (x + 1, y - 6),
                                           quo_glyph_point (x + 9, y - 6),
                                           quo_glyph_point (x + 1, y + 2) },
                             3);
      break;
    case QUO_SIGN_CROWN:
      quo_glyph_crown (scene, pen.style, 0, quo_glyph_point (x + 7, y), 14);
      break;
    case QUO_SIGN_DIAMOND:
      quo_scene_add_mark (scene, &pen, QUO_MARK_DIAMOND, x + 8, y, 10, 0);
      break;
    case QUO_SIGN_TRIANGLE:
      quo_scene_add_mark (scene, &pen, QUO_MARK_TRIANGLE, x + 8, y, 8, 0);
      break;
    case QUO_SIGN_TAG:
      quo_scene_add_mark (scene, &pen, QUO_MARK_TAG, x + 7, y, 13, 0);
      break;
    case QUO_SIGN_LINE:
      quo_scene_add_line (scene, &pen, x, y, x + 15, y);
      break;
    case QUO_SIGN_UPRIGHT:
      quo_scene_add_line (scene, &pen, x + 10, y - 7, x + 10, y + 7);
      break;
    case QUO_SIGN_ORIGIN:
    case QUO_SIGN_HALO:
    case QUO_SIGN_REPLACED:
      draw_marked_disc (scene, sign, x + 8, y);
      break;
    case QUO_SIGN_SHADE:
    case QUO_SIGN_NONE:
    default:
      break;
    }
}

/* Draws as many lines as @box has room for, and returns the number of signs left out. */
guint
quo_signs_draw (const QuoSigns *self, QuoScene *scene, QuoBox box)
{
  QuoMetrics *metrics = quo_scene_get_metrics (scene);
  guint next = 0;

  for (guint line = 0; next < self->n && (line + 1) * QUO_SIGNS_LINE <= box.height + 0.5; line++)
    {
      double width = 0;
      guint end = break_line (self, metrics, next, box.width, &width);
      double x = box.x + MAX (box.width - width, 0) / 2, y = box.y + (line + 0.5) * QUO_SIGNS_LINE;

      for (; next < end; next++)
        {
          const QuoSign *sign = &self->signs[next];
          double indent = shape_width (sign->shape);

          draw_shape (scene, sign, x, y);
          if (sign->shape == QUO_SIGN_SHADE)
            draw_step (scene, sign, x, y);
          else
            quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                           x + indent, y, sign->text, box.width - indent);
          x += sign_width (sign, metrics) + gap_before (self, next + 1);
        }
    }
  return self->n - next;
}

/* Draws all signs from the top of @scene, and returns their height. */
double
quo_signs_draw_all (const QuoSigns *self, QuoScene *scene, double width)
{
  double height
    = quo_signs_count_lines (self, quo_scene_get_metrics (scene), width) * QUO_SIGNS_LINE;

  quo_signs_draw (self, scene, quo_glyph_box (0, 0, width, height));
  return height;
}
