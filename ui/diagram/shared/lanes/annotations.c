/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The words that explain other marks: notes, the labels of arrows, and named intervals. */

#include "diagram/shared/lanes/marks.h"

#include "scene/words.h"

#include <math.h>

/* In font sizes. */
#define NOTE_PAD_X 0.7
#define NOTE_PAD_Y 0.4
#define ROUNDING   0.36
#define POINTER    0.42 /* half of its base */
#define TICK       0.36 /* half of its length */

/* Returns the size of the box around the wrapped @text, which is set in QUO_FONT_BODY. */
QuoPoint
quo_mark_note_size (const QuoNotation *lanes, const char *text)
{
  QuoPoint size = quo_mark_text_size (lanes, QUO_FONT_BODY, text);

  return quo_glyph_point (size.x + 2 * round (NOTE_PAD_X * lanes->size),
                          size.y + 2 * round (NOTE_PAD_Y * lanes->size));
}

/* Returns the place on a side that is nearest to @target and at least @margin from both ends. */
static double
place_on_side (double target, double start, double length, double margin)
{
  margin = fmin (margin, length / 2);
  return fmax (start + margin, fmin (target, start + length - margin));
}

/* The pointer leaves the side of @box that faces @target, and opens the outline there. */
static void
draw_pointer (const QuoNotation *lanes, QuoPen pen, QuoBox box, QuoPoint target)
{
  float dx = target.x - CLAMP (target.x, box.x, box.x + box.width);
  float dy = target.y - CLAMP (target.y, box.y, box.y + box.height);
  double half = POINTER * lanes->size, margin = half + ROUNDING * lanes->size;
  QuoPoint base, side = { 0, 0 }, inward = { 0, 0 };

  if (dx == 0 && dy == 0)
    return;
  if (fabsf (dy) >= fabsf (dx))
    {
      base = quo_glyph_point (place_on_side (target.x, box.x, box.width, margin), target.y - dy);
      side.x = (float) half;
      inward.y = -copysignf (pen.width, dy);
    }
  else
    {
      base = quo_glyph_point (target.x - dx, place_on_side (target.y, box.y, box.height, margin));
      side.y = (float) half;
      inward.x = -copysignf (pen.width, dx);
    }

  QuoPoint a = { base.x - side.x, base.y - side.y }, b = { base.x + side.x, base.y + side.y };
  QuoPoint points[]
    = { a, target, b, { b.x + inward.x, b.y + inward.y }, { a.x + inward.x, a.y + inward.y } };

  pen.paint = QUO_PAINT_WASH;
  quo_scene_add_polygon (lanes->scene, &pen, points, G_N_ELEMENTS (points));
  pen.paint = QUO_PAINT_AUTO;
  quo_scene_add_polyline (lanes->scene, &pen, points, 3);
}

void
quo_mark_note (const QuoNotation *lanes, const QuoNoteMark *mark)
{
  QuoPoint size = quo_mark_note_size (lanes, mark->text);
  QuoBox box = { mark->corner.x, mark->corner.y, size.x, size.y };
  QuoPen pen = { .style = mark->ink.style != 0 ? mark->ink.style : QUO_STYLE_TEXT,
                 .width = mark->ink.is_strong ? 1.8F : 0.8F,
                 .opacity = mark->ink.opacity,
                 .id = mark->ink.id,
                 .title = mark->ink.title };
  guint first = quo_scene_get_n_items (lanes->scene);

  quo_glyph_rectangle (lanes->scene, &pen, box, ROUNDING * lanes->size);
  draw_pointer (lanes, pen, box, mark->target);
  pen.width = 0;
  quo_mark_text (lanes, &pen,
                 quo_glyph_point (box.x + round (NOTE_PAD_X * lanes->size), box.y + size.y / 2),
                 mark->text);
  quo_scene_set_landmark (lanes->scene, first, QUO_LANDMARK_NOTE);
}

/* Returns the pen for the centred label of a mark that has @ink. */
QuoPen
quo_mark_label_pen (QuoInk ink)
{
  QuoStyle plain = ink.is_strong ? QUO_STYLE_TEXT : QUO_STYLE_TEXT_MUTED;

  return (QuoPen){ .style = ink.style != 0 ? ink.style : plain,
                   .tint = ink.style != 0 ? 0 : ink.tint,
                   .font = quo_mark_font (ink),
                   .align = QUO_ALIGN_MIDDLE,
                   .opacity = ink.opacity,
                   .id = ink.id,
                   .title = ink.title };
}

/* Returns the least length at which an interval has room for @text, px. */
double
quo_mark_interval_length (const QuoNotation *lanes, const char *text)
{
  QuoPoint size = quo_mark_text_size (lanes, QUO_FONT_BODY, text);

  return (lanes->is_sideways ? size.x : size.y) + 4 * TICK * lanes->size;
}

static void
draw_segment (const QuoNotation *lanes, const QuoPen *pen, QuoPoint from, QuoPoint to)
{
  quo_scene_add_line (lanes->scene, pen, from.x, from.y, to.x, to.y);
}

/* Draws an interval. Returns whether its text was drawn. */
gboolean
quo_mark_interval (const QuoNotation *lanes, const QuoIntervalMark *mark)
{
  QuoPen text = quo_mark_label_pen (mark->ink), pen = text;
  double tick = TICK * lanes->size, middle = (mark->from + mark->to) / 2;
  double needed = quo_mark_interval_length (lanes, mark->text);
  gboolean has_text = mark->text != NULL && mark->to - mark->from >= needed - 0.5;
  double gap = has_text ? needed / 2 - tick : 0;
  guint first = quo_scene_get_n_items (lanes->scene);

  pen.width = mark->ink.is_strong ? 2 : 1.2F;
  for (int side = -1; side <= 1; side += 2)
    {
      double end = side < 0 ? mark->from : mark->to;

      draw_segment (lanes, &pen, quo_mark_point (lanes, mark->across, end),
                    quo_mark_point (lanes, mark->across, middle + side * gap));
      if (!(side < 0 ? mark->is_open_before : mark->is_open_after))
        draw_segment (lanes, &pen, quo_mark_point (lanes, mark->across - tick, end),
                      quo_mark_point (lanes, mark->across + tick, end));
    }
  text.font = QUO_FONT_BODY;
  text.plate = !lanes->is_sideways;
  if (has_text)
    quo_mark_text (lanes, &text, quo_mark_point (lanes, mark->across, middle), mark->text);
  quo_scene_set_landmark (lanes->scene, first, QUO_LANDMARK_INTERVAL);
  return has_text;
}
