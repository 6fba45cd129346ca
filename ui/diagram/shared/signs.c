/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/signs.h"

#include "diagram/shared/glyphs.h"

#include <math.h>

#define GAP        16.0
#define SIGN_WIDTH 19.0
#define RAMP_STEPS 6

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
  return shape == QUO_SIGN_NONE ? 0 : shape == QUO_SIGN_RAMP ? 8 * RAMP_STEPS + 5 : SIGN_WIDTH;
}

static double
sign_width (const QuoSign *sign, QuoMetrics *metrics)
{
  return shape_width (sign->shape)
         + ceil (quo_metrics_get_width (metrics, QUO_FONT_SMALL, 0, sign->text));
}

/* Returns the end of the line that begins with the sign @first. It has at least that sign. */
static guint
break_line (const QuoSigns *self, QuoMetrics *metrics, guint first, double room, double *ret_width)
{
  guint end = first + 1;

  *ret_width = sign_width (&self->signs[first], metrics);
  while (end < self->n && *ret_width + GAP + sign_width (&self->signs[end], metrics) <= room)
    *ret_width += GAP + sign_width (&self->signs[end++], metrics);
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
    case QUO_SIGN_RAMP:
      for (guint i = 0; i < RAMP_STEPS; i++)
        {
          pen.tint = 1 + i * (QUO_N_SHADES - 1) / (RAMP_STEPS - 1);
          quo_scene_add_rectangle (scene, &pen, x + 8 * i, y - 5, 8, 10, 0);
        }
      break;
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
          quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                         x + indent, y, sign->text, box.width - indent);
          x += sign_width (sign, metrics) + GAP;
        }
    }
  return self->n - next;
}
