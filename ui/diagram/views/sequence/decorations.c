/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws the lifelines, activations, symbols, boxes and highlighted regions of a Mermaid diagram. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"

#include <math.h>
#include <pango/pango.h>
#include <string.h>

#define SYMBOL_HEIGHT 22.0

/* Returns the hue in degrees, or -1 for a grey. Components are from 0 to 255. */
static double
find_hue (double red, double green, double blue)
{
  double x = 2 * red - green - blue, y = sqrt (3) * (green - blue);

  return hypot (x, y) < 12 ? -1 : fmod (atan2 (y, x) * 180 / G_PI + 360, 360);
}

/* Returns what follows the CSS colour with which @text may begin. */
static const char *
read_colour (const char *text, double *ret_hue)
{
  gsize length = strspn (text, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_");
  g_autofree char *word = g_ascii_strdown (text, (gssize) length);
  const char *rest = text + length + strspn (text + length, " "), *close = strchr (rest, ')');
  PangoColor named = { 0 };
  double parts[3];

  if (*rest == '(' && close != NULL
      && g_strv_contains ((const char *[]){ "rgb", "rgba", "hsl", "hsla", NULL }, word))
    {
      for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
        parts[i] = g_ascii_strtod (rest + strcspn (rest, G_CSET_DIGITS ".)"), (char **) &rest);
      *ret_hue = word[0] == 'r' ? find_hue (parts[0], parts[1], parts[2])
                 : parts[1] > 0 ? fmod (parts[0], 360)
                                : -1;
      return close + 1 + strspn (close + 1, " ");
    }
  /* Pango also knows the numbered colours of X11. */
  gboolean is_named = strpbrk (word, G_CSET_DIGITS) == NULL && pango_color_parse (&named, word);

  *ret_hue = find_hue (named.red / 257.0, named.green / 257.0, named.blue / 257.0);
  return is_named || g_str_equal (word, "transparent") ? rest : text;
}

/* The theme's colour of a similar hue keeps the text legible in every theme. */
static void
draw_region (QuoScene *scene, const QuoDecoration *region, QuoBox box)
{
  static const guint tints[] = { 0, 1, 9, 4, 4, 4, 10, 10, 8, 3, 7, 7, 0 }; /* every 30° from red */
  double hue = -1;

  read_colour (region->text, &hue);
  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = hue >= 0 && tints[lround (hue / 30)] == 0
                                               ? QUO_STYLE_BAD
                                               : QUO_STYLE_STRIP,
                                    .tint = hue >= 0 ? tints[lround (hue / 30)] : 0,
                                    .paint = QUO_PAINT_FILL, .opacity = 0.1F),
                           box.x, box.y, box.width, box.height, 0);
}

static QuoBox
box_area (const QuoSequenceFrame *frame, const QuoDecoration *box, double top, double bottom)
{
  return quo_glyph_box (frame->gutter - frame->view->viewport.x + box->first * frame->spacing + 2,
                        top, fmax ((box->last - box->first + 1) * frame->spacing - 4, 1),
                        fmax (bottom - top, 0));
}

/* Returns where the first @n statements end for @column, view px. */
static double
end_y (const QuoSequenceFrame *frame, guint n, guint column)
{
  const QuoSketch *sketch = frame->self->sketch;

  if (n == 0 || n > sketch->n_pieces)
    return n == 0 ? frame->head - frame->view->viewport.y : frame->bottom;
  const QuoPiece *piece = &sketch->pieces[n - 1];
  gboolean waits
    = !piece->is_delayed || frame->self->column_of[piece->statement->ends[1]] == column;

  return quo_rows_row_y (&frame->rows, waits ? piece->arrival_row : piece->row)
         - frame->view->viewport.y;
}

static void
draw_rect (QuoSequenceFrame *frame, const QuoDecoration *rect)
{
  const QuoSketch *sketch = frame->self->sketch;
  const QuoPiece *first = &sketch->pieces[rect->from];
  double scale = frame->spacing / sketch->spacing, pad = scale * fmax (6.0 - rect->depth, 2);
  double top = quo_rows_row_y (&frame->rows, first->row) - frame->view->viewport.y
               - first->height * scale - pad + 1;
  double bottom = fmin (end_y (frame, rect->to, G_MAXUINT) + pad, frame->bottom);
  double left = first->left, right = first->right;

  if (first->event >= frame->n_past || bottom < fmax (top, 0))
    return;
  for (guint i = rect->from; i < rect->to; i++)
    {
      left = fmin (left, sketch->pieces[i].left);
      right = fmax (right, sketch->pieces[i].right);
    }
  draw_region (frame->scene, rect,
               quo_glyph_box (frame->gutter - frame->view->viewport.x + left * scale - pad, top,
                              (right - left) * scale + 2 * pad, bottom - top));
}

/* The names stay at the top, so a dotted line leads to where a participant is created. */
static void
draw_lifeline (QuoSequenceFrame *frame, guint column)
{
  const QuoSketchLane *lane = &frame->self->sketch->lanes[column];
  double x = quo_track_across (&frame->track, frame->self->participant_at[column]);
  double created = end_y (frame, lane->from, column),
         destroyed = end_y (frame, lane->to, column) + 8;
  double from = CLAMP (created, frame->head, frame->bottom), to = fmin (destroyed, frame->bottom);

  if (from > frame->head)
    quo_scene_add_line (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_LIFELINE, .dash = QUO_DASH_DOTTED,
                                 .opacity = 0.5F),
                        x, frame->head, x, from);
  if (to > from)
    quo_scene_add_line (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_LIFELINE,
                                 .tail = from > frame->head ? QUO_HEAD_DOT : QUO_HEAD_NONE),
                        x, from, x, to);
  if (destroyed <= frame->bottom + 1 && destroyed > frame->head)
    quo_scene_add_mark (frame->scene, QUO_PEN (.style = QUO_STYLE_NODE), QUO_MARK_CROSS, x, to, 14,
                        0);
}

static void
draw_activation (QuoSequenceFrame *frame, const QuoDecoration *bar)
{
  double x = quo_track_across (&frame->track, frame->self->participant_at[bar->first]);
  double top = end_y (frame, bar->from, bar->first);
  double bottom = fmin (fmax (end_y (frame, bar->to, bar->first), top + 8), frame->bottom);

  top = fmax (top, 0);
  if (bottom > top)
    quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_STRIP),
                             x + (bar->depth - 1.0) * QUO_SKETCH_BAR, top, 2 * QUO_SKETCH_BAR,
                             bottom - top, 0);
}

/* Draws what lies behind the statements. */
void
quo_sequence_draw_decorations (QuoSequenceFrame *frame)
{
  const QuoSketch *sketch = frame->self->sketch;

  quo_each (const QuoDecoration, each, sketch->decorations)
    if (each->kind == QUO_DECORATION_BOX && each->first <= each->last)
      draw_region (frame->scene, each, box_area (frame, each, frame->head, frame->bottom));
    else if (each->kind == QUO_DECORATION_RECT && each->from < each->to
             && each->to <= sketch->n_pieces)
      draw_rect (frame, each);
  for (guint column = frame->column_from; column < frame->column_to; column++)
    draw_lifeline (frame, column);
  quo_each (const QuoDecoration, each, sketch->decorations)
    if (each->kind == QUO_DECORATION_ACTIVATION)
      draw_activation (frame, each);
}

/* Draws the symbol of a participant's @type below (@x, @y). */
static void
draw_symbol (QuoScene *scene, const char *type, double x, double y)
{
  /* A line has two points, an ellipse has a centre and radii, and a rectangle a corner and sides. */
  enum
  {
    LINE,
    ELLIPSE,
    RECTANGLE
  };
  static const struct
  {
    const char *type;
    int shape;
    double x, y, u, v;
  } parts[] = {
    { "actor", LINE, 0, 8, 0, 18 },
    { "actor", LINE, -7, 13, 7, 13 },
    { "actor", LINE, 0, 18, -6, 25 },
    { "actor", LINE, 0, 18, 6, 25 },
    { "actor", ELLIPSE, 0, 7, 3.5, 3.5 },
    { "boundary", LINE, -13, 7, -13, 23 },
    { "boundary", LINE, -13, 15, 0, 15 },
    { "boundary", ELLIPSE, 2, 15, 8, 8 },
    { "control", ELLIPSE, 0, 15, 8, 8 },
    { "control", LINE, -2, 7, 3, 3 },
    { "control", LINE, -2, 7, 3, 11 },
    { "entity", ELLIPSE, 0, 15, 8, 8 },
    { "entity", LINE, -9, 23, 9, 23 },
    { "database", ELLIPSE, 0, 21, 9, 3 },
    { "database", LINE, -9, 8, -9, 21 },
    { "database", LINE, 9, 8, 9, 21 },
    { "database", ELLIPSE, 0, 8, 9, 3 },
    { "queue", ELLIPSE, -10, 16, 3, 7 },
    { "queue", LINE, -10, 9, 10, 9 },
    { "queue", LINE, -10, 23, 10, 23 },
    { "queue", ELLIPSE, 10, 16, 3, 7 },
    { "collections", RECTANGLE, -7, 6, 18, 13 },
    { "collections", RECTANGLE, -11, 10, 18, 13 },
  };
  QuoPen pen = { .style = QUO_STYLE_NODE, .width = 1.3F, .title = type };

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (g_strcmp0 (parts[i].type, type) != 0)
      continue;
    else if (parts[i].shape == LINE)
      quo_scene_add_line (scene, &pen, x + parts[i].x, y + parts[i].y, x + parts[i].u,
                          y + parts[i].v);
    else if (parts[i].shape == ELLIPSE)
      quo_scene_add_ellipse (scene, &pen, x + parts[i].x, y + parts[i].y, parts[i].u, parts[i].v);
    else
      quo_scene_add_rectangle (scene, &pen, x + parts[i].x, y + parts[i].y, parts[i].u, parts[i].v,
                               0);
}

/* Returns the height of the box titles and symbols above the names. Without a @frame, it only
 * measures them. */
double
quo_sequence_decorate_heads (QuoSequence *self, double spacing, QuoSequenceFrame *frame)
{
  QuoNotation notation = { frame != NULL ? frame->scene : NULL, self->metrics, .size = 13 };
  double height = 0, hue = 0;

  quo_each (const QuoDecoration, box, self->sketch->decorations)
    {
      if (box->kind != QUO_DECORATION_BOX || box->first > box->last)
        continue;
      g_autofree char *title
        = quo_mark_wrap (&notation, QUO_FONT_BODY, read_colour (box->text, &hue),
                         (box->last - box->first + 1) * spacing - 12);
      double own = *title != '\0' ? quo_mark_text_size (&notation, QUO_FONT_BODY, title).y + 4 : 0;

      height = fmax (height, own);
      if (frame == NULL)
        continue;
      QuoBox area = box_area (frame, box, 0, frame->head);

      draw_region (frame->scene, box, area);
      quo_mark_text (&notation, QUO_PEN (.style = QUO_STYLE_TEXT, .align = QUO_ALIGN_MIDDLE),
                     quo_glyph_point (area.x + area.width / 2, own / 2 + 2), title);
    }
  for (guint c = 0; frame != NULL && c < frame->column_to; c++)
    draw_symbol (frame->scene, self->sketch->lanes[c].type,
                 quo_track_across (&frame->track, self->participant_at[c]), height);
  return height + (self->sketch->has_symbols ? SYMBOL_HEIGHT : 0);
}
