/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/chip.h"

#include "diagram/shared/glyphs.h"

#include <math.h>

/* Lengths in units of the font size. */
#define SIGN     1.3
#define SIGN_GAP 0.4

/**
 * quo_chip_height:
 * @size: of the font, px
 *
 * Returns: the height of a chip, px
 */
double
quo_chip_height (double size)
{
  return round (1.2 * size + MIN (0.55 * size, 10));
}

/**
 * quo_chip_baseline:
 * @size: of the font, px
 *
 * Returns: the baseline of a text that is aligned with chips centred on @middle
 */
double
quo_chip_baseline (double size, double middle)
{
  return round (middle + 0.35 * size);
}

static gboolean
is_boxed (const QuoChip *chip)
{
  return chip->kind == QUO_CHIP_VALUE || chip->kind == QUO_CHIP_NODE
         || chip->kind == QUO_CHIP_MESSAGE || chip->kind == QUO_CHIP_CELL;
}

static QuoFont
get_font (const QuoChip *chip)
{
  return chip->kind >= QUO_CHIP_TEXT ? QUO_FONT_BODY : QUO_FONT_STRONG;
}

static double
stamp_width (const QuoChip *chip, QuoMetrics *metrics)
{
  if (chip->stamp == NULL)
    return 0;
  return ceil (quo_metrics_get_width (metrics, QUO_FONT_STRONG, chip->size, chip->stamp)
               + 0.9 * chip->size);
}

/* Returns the width of all but the text and the timestamp. */
static double
frame_width (const QuoChip *chip)
{
  if (chip->kind == QUO_CHIP_GOOD || chip->kind == QUO_CHIP_BAD)
    return chip->size * (chip->text != NULL ? SIGN + SIGN_GAP : SIGN);
  if (!is_boxed (chip))
    return 0;
  return chip->size * (chip->kind == QUO_CHIP_MESSAGE ? 1.4 : 0.95);
}

static double
natural_width (const QuoChip *chip, QuoMetrics *metrics)
{
  double width = frame_width (chip);

  if (chip->text != NULL)
    width += quo_metrics_get_width (metrics, get_font (chip), chip->size, chip->text);
  if (is_boxed (chip))
    width = MAX (width, 0.92 * quo_chip_height (chip->size));
  return ceil (width) + stamp_width (chip, metrics);
}

/**
 * quo_chip_width:
 *
 * Returns: the width that quo_chip_draw() takes, px
 */
double
quo_chip_width (const QuoChip *chip, QuoMetrics *metrics)
{
  double width = natural_width (chip, metrics);

  if (chip->width_max <= 0 || width <= chip->width_max)
    return width;
  /* One letter and the ellipsis always remain. */
  return CLAMP (frame_width (chip) + stamp_width (chip, metrics) + 1.8 * chip->size,
                chip->width_max, width);
}

/* Draws the box of a chip, and gives @text the colour that suits it. */
static void
draw_box (const QuoChip *chip, QuoScene *scene, QuoBox box, double stamp, QuoPen *text)
{
  double radius = chip->kind == QUO_CHIP_MESSAGE ? box.height / 2 : 0.3 * chip->size;
  QuoPen pen = { .style = QUO_STYLE_SOLID,
                 .tint = chip->tint,
                 .paint = QUO_PAINT_FILL,
                 .width = chip->size < 14 ? 1 : 1.6F,
                 .opacity = chip->opacity,
                 .id = chip->id,
                 .title = chip->title,
                 .dash = chip->is_dashed ? QUO_DASH_DASHED : QUO_DASH_SOLID };
  gboolean is_filled = !chip->is_dashed && chip->kind != QUO_CHIP_NODE
                       && (chip->tint != 0 || chip->kind == QUO_CHIP_MESSAGE);

  /* A faint chip must still hide the arrow behind it. */
  if (stamp > 0 || (chip->opacity > 0 && chip->opacity < 1))
    quo_glyph_rectangle (scene,
                         QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH,
                                  .id = chip->id),
                         box, radius);
  if (is_filled)
    {
      text->style = QUO_STYLE_INVERSE;
      text->tint = 0;
      text->opacity = 1; /* on a faint box, faint text could not be read */
    }
  else
    {
      gboolean is_initial = chip->kind == QUO_CHIP_VALUE && !chip->is_dashed;

      pen.style = is_initial ? QUO_STYLE_HEAD : QUO_STYLE_NODE;
      pen.paint = QUO_PAINT_AUTO;
    }
  quo_glyph_rectangle (scene, &pen, quo_glyph_box (box.x, box.y, box.width - stamp, box.height),
                       radius);
  if (stamp <= 0)
    return;
  if (is_filled && (chip->opacity <= 0 || chip->opacity >= 1))
    quo_scene_add_rectangle (scene, &pen, box.x + box.width - stamp - radius, box.y, radius,
                             box.height, 0);
  pen.paint = QUO_PAINT_STROKE;
  quo_glyph_rectangle (scene, &pen, box, radius);
  quo_scene_add_text (scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .tint = chip->tint, .id = chip->id,
                               .font = QUO_FONT_STRONG, .size = text->size,
                               .align = QUO_ALIGN_MIDDLE, .opacity = chip->opacity),
                      box.x + box.width - stamp / 2,
                      quo_chip_baseline (chip->size, box.y + box.height / 2), chip->stamp);
}

static void
draw_sign (const QuoChip *chip, QuoScene *scene, double left, double middle, QuoPen *text)
{
  double radius = SIGN * chip->size / 2;
  gboolean is_bad = chip->kind == QUO_CHIP_BAD;

  text->style = is_bad ? QUO_STYLE_BAD : QUO_STYLE_GOOD;
  text->tint = 0;
  quo_scene_add_ellipse (scene,
                         QUO_PEN (.style = text->style, .paint = QUO_PAINT_FILL, .id = chip->id,
                                  .opacity = chip->opacity, .title = chip->title),
                         left + radius, middle, radius, radius);
  quo_scene_add_mark (scene,
                      QUO_PEN (.style = QUO_STYLE_INVERSE, .width = (float) (radius / 4.5),
                               .id = chip->id),
                      is_bad ? QUO_MARK_CROSS : QUO_MARK_TICK, left + radius, middle, radius, 0);
}

/**
 * quo_chip_draw:
 * @left: its left edge
 * @middle: its vertical centre
 *
 * Returns: its width, px
 */
double
quo_chip_draw (const QuoChip *chip, QuoScene *scene, double left, double middle)
{
  QuoMetrics *metrics = quo_scene_get_metrics (scene);
  double width = quo_chip_width (chip, metrics), height = quo_chip_height (chip->size);
  double stamp = stamp_width (chip, metrics), x = left;
  g_autofree char *fitted = NULL;
  QuoPen pen = { .style = chip->kind == QUO_CHIP_MUTED ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
                 .tint = chip->tint,
                 .font = get_font (chip),
                 .size = (float) chip->size,
                 .opacity = chip->opacity,
                 .id = chip->id,
                 .title = chip->title };

  if (is_boxed (chip))
    {
      draw_box (chip, scene, quo_glyph_box (left, middle - height / 2, width, height), stamp, &pen);
      pen.align = QUO_ALIGN_MIDDLE;
      x += (width - stamp) / 2;
    }
  else if (chip->kind == QUO_CHIP_GOOD || chip->kind == QUO_CHIP_BAD)
    {
      draw_sign (chip, scene, left, middle, &pen);
      x += frame_width (chip);
    }
  if (chip->text == NULL)
    return width;
  if (chip->width_max > 0 && width < natural_width (chip, metrics))
    fitted = quo_metrics_fit (metrics, pen.font, chip->size, chip->text,
                              width - stamp - frame_width (chip));
  quo_scene_add_text (scene, &pen, x, quo_chip_baseline (chip->size, middle),
                      fitted != NULL ? fitted : chip->text);
  return width;
}

/**
 * quo_chip_draw_person:
 * @pen: its tint, opacity, id and title are used
 *
 * Draws a client as a head and shoulders in a circle.
 */
void
quo_chip_draw_person (QuoScene *scene, const QuoPen *pen, QuoPoint center, double radius)
{
  QuoPen part = { .style = QUO_STYLE_CLIENT,
                  .tint = pen->tint,
                  .paint = QUO_PAINT_SOFT,
                  .width = (float) MAX (radius / 14, 1),
                  .opacity = pen->opacity,
                  .id = pen->id,
                  .title = pen->title };
  QuoPoint shoulders[13];

  quo_scene_add_ellipse (scene, &part, center.x, center.y, radius, radius);
  part.paint = QUO_PAINT_FILL;
  quo_scene_add_ellipse (scene, &part, center.x, center.y - 0.26 * radius, 0.28 * radius,
                         0.28 * radius);
  for (guint i = 0; i < G_N_ELEMENTS (shoulders); i++)
    shoulders[i] = quo_glyph_point (center.x + 0.52 * radius * cos (i * G_PI / 12),
                                    center.y + radius * (0.58 - 0.48 * sin (i * G_PI / 12)));
  quo_scene_add_polygon (scene, &part, shoulders, G_N_ELEMENTS (shoulders));
}
