/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws the texts, notes and frames of a Mermaid diagram. */

#include "diagram/views/sequence/sequence-private.h"

#include <math.h>

#define PAD QUO_SKETCH_PAD

#define BARB       10.0 /* px */
#define BARB_ANGLE 0.5

/* From a lifeline to the text of a message, px. */
#define INDENT 20.0

/* Draws one piece. Its coordinates are px of the sketch, with y from the piece's top. */
typedef struct
{
  QuoSequenceFrame *frame;
  const QuoPiece   *piece;
  double            scale;
  double            left; /* of the sketch, view px */
  double            top;  /* of the piece, view px */
  guint64           id;
} Brush;

static QuoPoint
point (const Brush *brush,
       double       x,
       double       y)
{
  return (QuoPoint) { (float) (brush->left + x * brush->scale),
                      (float) (brush->top + y * brush->scale) };
}

static void
draw_text (const Brush *brush,
           QuoPen       pen,
           QuoPoint     top,
           const char  *text)
{
  QuoSequenceFrame *frame = brush->frame;
  QuoMetrics *metrics = frame->self->metrics;

  if (!frame->has_labels)
    return;
  pen.style = QUO_STYLE_TEXT;
  pen.id = brush->id;
  if (brush->scale < 1)
    pen.size = (float) (quo_metrics_get_size (metrics, pen.font) * brush->scale);
  quo_scene_add_text (frame->scene, &pen, top.x,
                      top.y + quo_metrics_get_ascent (metrics, pen.font, pen.size), text);
}

static void
draw_lines (const Brush *brush,
            QuoPen       pen,
            double       x,
            double       y)
{
  for (guint i = 0; brush->piece->lines[i] != NULL; i++)
    draw_text (brush, pen, point (brush, x, y + i * brush->frame->self->sketch->line_height),
               brush->piece->lines[i]);
}

static const QuoMermaidArrow *
find_shape (const QuoSequence *self,
            guint32            row,
            const QuoPiece   **ret_piece)
{
  const QuoEvidenceInfo *info = quo_run_evidence (self->run);
  guint nth = self->items[row].index;

  *ret_piece = &self->sketch->pieces[nth];
  return quo_mermaid_arrow (info, nth);
}

/* Ends @arrow at the activations. A level two-way arrow is two halves, so its dashes stay apart. */
void
quo_sequence_shape_statement (const QuoSequenceFrame *frame,
                              guint32                 row,
                              QuoArrow               *arrow)
{
  const QuoPiece *piece;
  const QuoMermaidArrow *shape = find_shape (frame->self, row, &piece);
  QuoMessageMark *mark = &arrow->mark;
  gboolean is_back = arrow->flight.send != piece->event;
  gboolean is_on_right[] = { mark->to.x >= mark->from.x, mark->to.x <= mark->from.x };

  for (guint i = 0; i < 2; i++)
    {
      guint n = shape->n_active[i ^ (guint) is_back];
      double gap = i == 1 && mark->tip == QUO_TIP_LOSS ? PAD : 0;

      *(i == 0 ? &mark->from.x : &mark->to.x) +=
        (float) (is_on_right[i] ? MAX (n, 1) * QUO_SKETCH_BAR + gap : -QUO_SKETCH_BAR - gap);
    }
  if (shape->is_two_way && piece->row == row)
    mark->from.x = (mark->from.x + mark->to.x) / 2;
  if (mark->tip == QUO_TIP_HEAD && shape->barbs != QUO_BARB_ALL)
    mark->tip = QUO_TIP_NONE;
  mark->hides_dot = TRUE;
}

/* Draws the heads and the central connections that only Mermaid has. */
void
quo_sequence_draw_barbs (QuoSequenceFrame  *frame,
                         guint32            row,
                         const QuoRowArrow *route)
{
  const QuoPiece *piece;
  const QuoMermaidArrow *shape = find_shape (frame->self, row, &piece);
  const QuoMessageMark *mark = &route->arrow.mark;
  QuoPen pen = { .style = mark->ink.style != 0 ? mark->ink.style : QUO_STYLE_MESSAGE,
                 .tint = mark->ink.tint, .id = mark->ink.id, .paint = QUO_PAINT_FILL };
  QuoPoint tip = mark->to;

  if (mark->tip != QUO_TIP_NONE && !shape->is_central[0] && !shape->is_central[1])
    return;

  double back = route->points[route->n_points - 2].x > tip.x ? 0 : G_PI;

  for (guint i = 0; i < 2; i++)
    {
      double angle = back + ((i == 0) == (cos (back) < 0) ? BARB_ANGLE : -BARB_ANGLE);
      QuoPoint barb[] = { tip, quo_glyph_point (tip.x + BARB * cos (angle), tip.y + BARB * sin (angle)),
                          quo_glyph_point (tip.x + BARB * cos (BARB_ANGLE) * cos (back),
                                           tip.y + BARB * cos (BARB_ANGLE) * sin (back)) };

      pen.paint = QUO_PAINT_FILL;
      if (shape->is_central[i])
        quo_scene_add_ellipse (frame->scene, &pen,
                               quo_track_across (&frame->track, piece->statement->ends[i]),
                               i == 0 ? mark->from.y : tip.y, QUO_SKETCH_BAR, QUO_SKETCH_BAR);
      if (mark->tip != QUO_TIP_NONE || (shape->barbs & (i == 0 ? QUO_BARB_TOP : QUO_BARB_BOTTOM)) == 0)
        continue;
      if ((shape->barbs & QUO_BARB_FILLED) != 0)
        quo_scene_add_polygon (frame->scene, &pen, barb, 3);
      pen.paint = QUO_PAINT_STROKE;
      quo_scene_add_polyline (frame->scene, &pen, barb, 2);
    }
}

/* The text stands beside the sender, or beside the receiver of a level response. That of a loop
 * is centred. */
static void
draw_message (const Brush *brush)
{
  QuoSequence *self = brush->frame->self;
  const QuoPiece *piece = brush->piece;
  double spacing = self->sketch->spacing, x = (piece->left + piece->right) / 2;
  double indent = MIN (INDENT, ((piece->last - piece->first) * spacing - piece->width) / 2);
  QuoPen pen = { .align = QUO_ALIGN_MIDDLE, .plate = TRUE };
  QuoFlight flight;

  if (piece->first != piece->last && quo_trace_flight (self->index, piece->event, &flight))
    {
      gboolean is_answer = flight.is_reply && flight.fate == QUO_FLIGHT_DELIVERED &&
                           !piece->is_delayed;
      guint column = self->column_of[is_answer ? flight.to : flight.from];

      x = (column + 0.5) * spacing + (column == piece->first ? indent : -indent);
      pen.align = column == piece->first ? QUO_ALIGN_START : QUO_ALIGN_END;
      pen.plate = indent + piece->width + PAD > spacing || self->bent->len > 0;
    }
  draw_lines (brush, pen, x, 0);
}

static void
draw_note (const Brush *brush,
           const char  *title)
{
  const QuoPiece *piece = brush->piece;
  QuoPoint from = point (brush, piece->left, 0), to = point (brush, piece->right, piece->height);
  QuoBox box = { from.x, from.y, to.x - from.x, to.y - from.y };

  quo_scene_add_rectangle (brush->frame->scene,
                           QUO_PEN (.style = QUO_STYLE_NOTE, .id = brush->id, .title = title),
                           box.x, box.y, box.width, box.height, 3);
  draw_lines (brush, (QuoPen) { .align = QUO_ALIGN_MIDDLE }, (piece->left + piece->right) / 2,
              PAD);
}

/* The keyword and the condition of a block or of one of its branches. */
static void
draw_heading (const Brush    *brush,
              const QuoPiece *block,
              const char     *title)
{
  QuoScene *scene = brush->frame->scene;
  double x = block->left + block->tab, y = brush->frame->self->sketch->line_height + PAD;
  QuoPen pen = { .style = QUO_STYLE_INFO, .width = 1, .id = brush->id, .title = title };
  QuoPoint tab[] = { point (brush, block->left, 0), point (brush, x, 0),
                     point (brush, x, y - PAD), point (brush, x - PAD, y),
                     point (brush, block->left, y) };

  quo_scene_add_polygon (scene, &pen, tab, G_N_ELEMENTS (tab));
  pen.dash = QUO_DASH_DASHED;
  if (block != brush->piece)
    quo_scene_add_line (scene, &pen, tab[1].x, tab[1].y, point (brush, block->right, 0).x,
                        tab[1].y);
  draw_text (brush, (QuoPen) { .font = QUO_FONT_STRONG },
             point (brush, block->left + PAD, PAD / 2), brush->piece->statement->word);
  draw_lines (brush, (QuoPen) { .plate = TRUE }, x + PAD, PAD / 2);
}

/* The outline stands for no event, so that the pointer finds what is inside it. */
static void
draw_outline (const Brush *brush,
              double       bottom)
{
  const QuoPiece *piece = brush->piece;

  quo_scene_add_rectangle (brush->frame->scene,
                           QUO_PEN (.style = QUO_STYLE_INFO, .paint = QUO_PAINT_STROKE,
                                    .width = 1),
                           point (brush, piece->left, 0).x, brush->top,
                           (piece->right - piece->left) * brush->scale, bottom - brush->top, 0);
}

static void
draw_piece (const Brush *brush,
            double       bottom)
{
  const QuoStatement *statement = brush->piece->statement;
  QuoTrace *trace = brush->frame->self->trace;
  QuoEvent event;

  if (statement->kind == QUO_STATEMENT_MESSAGE)
    {
      draw_message (brush);
      return;
    }

  g_autoptr(GString) title = g_string_new (NULL);

  quo_trace_read (trace, brush->piece->event, &event);
  quo_describe_event (trace, &event, title);
  if (statement->word == NULL)
    draw_note (brush, title->str);
  else if (statement->kind == QUO_STATEMENT_BRANCH)
    draw_heading (brush, brush->piece->block, title->str);
  else if (statement->kind == QUO_STATEMENT_BEGIN)
    {
      draw_outline (brush, bottom);
      draw_heading (brush, brush->piece, title->str);
    }
}

void
quo_sequence_draw_statements (QuoSequenceFrame *frame)
{
  const QuoSketch *sketch = frame->self->sketch;
  double scale = frame->spacing / sketch->spacing;

  for (const QuoPiece *piece = sketch->pieces; piece < sketch->pieces + sketch->n_pieces; piece++)
    {
      const QuoPiece *end = piece->end != NULL ? piece->end : piece;
      double top = quo_rows_row_y (&frame->rows, piece->row) - piece->height * scale;
      double bottom = quo_rows_row_y (&frame->rows, end->row) - frame->view->viewport.y;
      Brush brush = { frame,
                      piece,
                      scale,
                      frame->gutter - frame->view->viewport.x,
                      top - frame->view->viewport.y,
                      quo_thing_id (QUO_THING_EVENT, piece->event) };

      if (brush.top > frame->view->viewport.height || piece->event >= frame->n_past)
        break;
      if (bottom >= frame->head)
        draw_piece (&brush, bottom);
    }
}

/* Finds the top left corner of the note that stands for @event, view px. Without such a note, the
 * outputs are untouched. */
void
quo_sequence_find_note (QuoSequenceFrame *frame,
                        guint32           event,
                        double           *ret_x,
                        double           *ret_y)
{
  const QuoSketch *sketch = frame->self->sketch;
  double scale = frame->spacing / sketch->spacing;

  for (const QuoPiece *piece = sketch->pieces; piece < sketch->pieces + sketch->n_pieces; piece++)
    if (piece->statement->kind != QUO_STATEMENT_MESSAGE && piece->statement->word == NULL &&
        piece->statement->time == quo_trace_time (frame->self->trace, event))
      {
        *ret_x = frame->gutter - frame->view->viewport.x + piece->left * scale - PAD / 2;
        *ret_y = quo_rows_row_y (&frame->rows, piece->row) - piece->height * scale
                 - frame->view->viewport.y;
      }
}
