/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws a board, from the back: lanes, bands, guides, bars, the proof, and points. */

#include "diagram/views/checker/board-private.h"

#include "base/gettext.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/lanes/choice.h"
#include "run/language.h"
#include "trace/thing.h"

#include <math.h>

typedef struct
{
  QuoBoard *board;
  QuoScene *scene;
  QuoJudgement judgement;
  const QuoVerdict *proof; /* or NULL */
  QuoBox notes[2 * QUO_PUZZLE_OPERATIONS_MAX];
  guint n_notes;
} Drawing;

static guint
client_tint (const Drawing *self, guint32 operation)
{
  return quo_writers_client_tint (self->board->writers, self->board->o->process[operation]);
}

static gboolean
is_in_proof (const Drawing *self, guint32 operation)
{
  for (guint32 i = 0; self->proof != NULL && i < self->proof->n_operations; i++)
    if (self->proof->operations[i] == operation)
      return TRUE;
  return FALSE;
}

static float
opacity_of (const Drawing *self, guint32 operation)
{
  QuoBoard *board = self->board;

  if (self->proof != NULL)
    return is_in_proof (self, operation) ? 1 : QUO_CHIP_CONTEXT;
  return board->order.is_left_out[operation] ? 0.55F : 1;
}

/* Points and their guides recede behind the arrows of a longer cycle. */
static float
point_opacity (const Drawing *self, guint32 operation)
{
  return self->proof != NULL && self->proof->n_edges > 2 && operation != self->board->selected
           ? 0.25F
           : opacity_of (self, operation);
}

static void
draw_name (const Drawing *self, QuoChipKind kind, const char *name, guint tint, double y)
{
  QuoBoard *board = self->board;
  QuoChip chip = {
    .kind = kind, .text = name, .tint = tint, .size = board->size, .width_max = board->left - 8
  };

  quo_chip_draw (&chip, self->scene, (board->left - quo_chip_width (&chip, board->metrics)) / 2, y);
}

static void
draw_lanes (const Drawing *self)
{
  QuoBoard *board = self->board;
  double radius = MIN (28, (board->lane_height - 2 * board->size) / 2);

  for (guint32 i = 0; i < board->o->n; i++)
    {
      if (board->bars[i].next != QUO_NO_OPERATION)
        continue;

      g_autofree char *name = quo_history_process_text (board->history, board->o->process[i]);
      double y = board->bars[i].box.y + board->bar_height / 2;
      guint tint = client_tint (self, i);

      quo_scene_add_line (self->scene, QUO_PEN (.style = QUO_STYLE_AXIS), board->left, y,
                          board->right, y);
      if (radius >= 16)
        quo_chip_draw_person (self->scene, QUO_PEN (.tint = tint, .title = name),
                              quo_glyph_point (board->left / 2, y - 8), radius);
      draw_name (self, QUO_CHIP_PERSON, name, tint,
                 radius >= 16 ? y - 6 + radius + 0.9 * board->size : y);
    }
}

static void
draw_axis (const Drawing *self)
{
  QuoBoard *board = self->board;
  const QuoBoardKnot *first = board->knots;
  double y = quo_board_band_y (board, board->n_keys);
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .size = 14, .align = QUO_ALIGN_MIDDLE };

  if (board->scale == 0 || !board->is_real_time)
    {
      pen.align = QUO_ALIGN_END;
      quo_scene_add_text (self->scene, &pen, board->right, y + 22,
                          board->is_real_time ? _ ("time, not to scale →")
                                              : _ ("order of the points →"));
      return;
    }

  QuoTime step = quo_axis_step (1 / board->scale, 130);
  QuoTime end = first->time + (QuoTime) ((board->right - 10 - first->x) / board->scale);

  for (QuoTime time = quo_axis_first (first->time, step); time <= end; time += step)
    {
      double x = first->x + board->scale * (double) (time - first->time);
      g_autofree char *text = quo_mark_time (board->run, time, step);

      quo_scene_add_line (self->scene, QUO_PEN (.style = QUO_STYLE_LINK), x, y, x, y + 6);
      quo_scene_add_text (self->scene, &pen, x, y + 23, text);
    }
}

static void
draw_stretch (const Drawing *self, guint band, QuoValue value, double from, double to)
{
  QuoBoard *board = self->board;
  g_autofree char *text = quo_board_value_text (board, value);
  double y = quo_board_band_y (board, band);
  guint tint = (value & QUO_VALUE_LIST) == 0
                 ? quo_writers_history_tint (board->writers, board->keys[band], value)
                 : 0;
  QuoChip chip = { .kind = QUO_CHIP_VALUE, .text = text, .tint = tint, .size = board->size };
  double width = quo_chip_width (&chip, board->metrics);

  quo_scene_add_rectangle (self->scene,
                           QUO_PEN (.style = QUO_STYLE_SOLID, .tint = tint, .paint = QUO_PAINT_FILL,
                                    .opacity = 0.12F, .title = text),
                           from, y, to - from, board->band_height, 0);
  quo_scene_add_line (self->scene, QUO_PEN (.style = QUO_STYLE_SOLID, .tint = tint, .width = 3),
                      from, y, to, y);
  if (width + 6 > to - from)
    {
      chip.size = MIN (chip.size, MIN (board->label_size, 14));
      width = quo_chip_width (&chip, board->metrics);
    }
  if (width + 6 <= to - from)
    quo_chip_draw (&chip, self->scene, (from + to - width) / 2,
                   y + board->band_height / 2 + (board->band_height > 50 ? 6 : 1));
}

static void
draw_band (const Drawing *self, guint band)
{
  QuoBoard *board = self->board;
  const QuoOperations *o = board->o;
  g_autofree char *name = board->keys[band] == QUO_VALUE_NONE
                            ? g_strdup (_ ("register"))
                            : quo_history_key_text (board->history, board->keys[band]);
  QuoValue value = quo_history_initial (board->history, board->keys[band]);
  double from = board->left;

  draw_name (self, QUO_CHIP_MUTED, name, 0,
             quo_board_band_y (board, band) + board->band_height / 2);
  for (guint at = 0; at < board->order.n; at++)
    {
      guint32 i = board->order.operations[at];

      if (board->bars[i].band != band || !self->judgement.effects[i].writes)
        continue;
      draw_stretch (self, band, self->judgement.effects[i].found, from, board->x[i]);
      from = board->x[i];
      value = o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i];
    }
  draw_stretch (self, band, value, from, board->right);
}

static void
draw_guide (const Drawing *self, guint32 i)
{
  QuoBoard *board = self->board;
  const QuoEffect *effect = &self->judgement.effects[i];
  QuoPoint point = quo_board_point (board, i);

  if (board->order.is_left_out[i])
    return;
  quo_scene_add_line (self->scene,
                      QUO_PEN (.style = effect->is_wrong ? QUO_STYLE_BAD : QUO_STYLE_SOLID,
                               .tint = effect->is_wrong ? 0 : client_tint (self, i), .width = 2.4F,
                               .dash = effect->writes ? QUO_DASH_SOLID : QUO_DASH_DOTTED,
                               .opacity = point_opacity (self, i)),
                      point.x, point.y, point.x,
                      quo_board_band_y (board, board->bars[i].band)
                        + (effect->writes ? board->band_height : 0));
}

/* Draws parts of a label centred in its bar. Returns FALSE if they had to be ellipsized. */
static gboolean
draw_parts (const Drawing *self, guint32 i, guint from, guint to, double y)
{
  QuoBoard *board = self->board;
  const QuoBoardBar *bar = &board->bars[i];
  double width = quo_board_parts_width (board, bar, from, to), room = bar->box.width - 4;
  double x = bar->box.x + 2 + MAX (room - width, 0) / 2, share = MIN (room / MAX (width, 1), 1);

  for (guint part = from; part < to; part++)
    {
      QuoChip chip = bar->parts[part];
      double own = quo_board_parts_width (board, bar, part, part + 1);

      chip.size = board->label_size;
      chip.opacity = opacity_of (self, i);
      chip.width_max = share < 1 ? MAX (own * share, 1) : 0;
      quo_chip_draw (&chip, self->scene, x, y);
      x += (own + 0.4 * chip.size) * share;
    }
  return share >= 1;
}

static void
draw_bar (const Drawing *self, guint32 i)
{
  QuoBoard *board = self->board;
  const QuoBoardBar *bar = &board->bars[i];
  gboolean is_culprit = self->proof != NULL && self->proof->culprit == i;
  double radius = MIN (10, board->bar_height / 4), line = quo_chip_height (board->label_size);
  double y = bar->box.y + board->bar_height / 2 - (bar->has_rail ? 0 : board->radius / 4);
  QuoOperationFacts facts = { board->o->outcome[i], .wrong = is_culprit ? QUO_STYLE_BAD : 0 };
  QuoBandMark mark = { { client_tint (self, i), .opacity = opacity_of (self, i) },
                       quo_choose_operation (facts).kind,
                       bar->box.y + bar->box.height / 2,
                       bar->box.x,
                       bar->box.x + bar->box.width,
                       .thickness = bar->box.height };
  gboolean is_whole;

  quo_glyph_rectangle (self->scene,
                       QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH), bar->box,
                       radius);
  quo_mark_band (&(QuoNotation){ self->scene, board->metrics, TRUE, board->size }, &mark);
  if (board->is_stacked && bar->n_parts > 1)
    is_whole = draw_parts (self, i, 0, 1, y - line / 2)
               & draw_parts (self, i, 1, bar->n_parts, y + line / 2 - 2);
  else
    is_whole = draw_parts (self, i, 0, bar->n_parts, y);
  if (!is_whole)
    quo_scene_add_omission (self->scene, _ ("the labels of some operations are shortened"));
  if (is_culprit)
    quo_chip_draw (QUO_CHIP (.kind = QUO_CHIP_BAD, .size = board->size), self->scene,
                   bar->box.x + bar->box.width - board->size, bar->box.y + 2);
}

/* Draws a text at the first of the places that is free, if any. */
static gboolean
draw_note (Drawing *self, QuoStyle style, const char *text, const QuoPoint *middles, guint n)
{
  QuoBoard *board = self->board;
  double size = MIN (board->size, 16);
  double width = quo_metrics_get_width (board->metrics, QUO_FONT_STRONG, size, text);

  for (const QuoPoint *middle = middles; middle < middles + n; middle++)
    {
      QuoBox box = quo_glyph_box (middle->x - width / 2 - 2, middle->y - size / 2, width + 4, size);
      gboolean is_free = box.x >= board->left && box.x + box.width <= board->width;

      for (guint i = 0; i < self->n_notes; i++)
        is_free &= !quo_boxes_overlap (&box, &self->notes[i]);
      for (guint32 i = 0; i < board->o->n; i++)
        is_free &= !quo_boxes_overlap (&box, &board->bars[i].box);
      if (!is_free || self->n_notes == G_N_ELEMENTS (self->notes))
        continue;
      self->notes[self->n_notes++] = box;
      quo_scene_add_text (self->scene,
                          QUO_PEN (.style = style, .font = QUO_FONT_STRONG, .size = (float) size,
                                   .align = QUO_ALIGN_MIDDLE, .plate = TRUE),
                          middle->x, quo_chip_baseline (size, middle->y), text);
      return TRUE;
    }
  return FALSE;
}

/* Counts the guides that run down to @band or through it, between @from and @to. */
static guint
count_guides (QuoBoard *board, guint band, double from, double to)
{
  guint n = 0;

  for (guint32 i = 0; i < board->o->n; i++)
    if (!board->order.is_left_out[i] && board->bars[i].band >= band && board->x[i] > from
        && board->x[i] < to)
      n++;
  return n;
}

/* The tick or cross on the band, and the reason for a cross. */
static void
draw_result (Drawing *self, guint32 i)
{
  QuoBoard *board = self->board;
  const QuoEffect *effect = &self->judgement.effects[i];
  double y = quo_board_band_y (board, board->bars[i].band), x = board->x[i];
  QuoChip sign = { .kind = effect->is_wrong ? QUO_CHIP_BAD : QUO_CHIP_GOOD,
                   .size = board->size,
                   .opacity = point_opacity (self, i) };

  if (!effect->has_result)
    return;
  quo_chip_draw (&sign, self->scene, x - quo_chip_width (&sign, board->metrics) / 2, y);
  if (!effect->is_wrong || sign.opacity < 1)
    return;

  g_autofree char *text = quo_board_mistake (board, i, effect->found);
  double aside
    = quo_metrics_get_width (board->metrics, QUO_FONT_STRONG, MIN (board->size, 16), text) / 2
      + 0.8 * board->size;
  double above = y - MIN (0.6 * board->note_height, 30);
  guint left = count_guides (board, board->bars[i].band, x - 2 * aside, x);
  guint right = count_guides (board, board->bars[i].band, x, x + 2 * aside);
  double side = left < right ? -aside : aside;

  /* The side with fewer guides comes first, even if the note has to move up there. */
  draw_note (self, QUO_STYLE_BAD, text,
             (QuoPoint[]){ quo_glyph_point (x + side, above),
                           quo_glyph_point (x + side, above - (left != right ? 22 : 0)),
                           quo_glyph_point (x - side, above) },
             3);
}

/* An arrow runs along the lane to the next bar, arches over others, or crosses between lanes. */
static void
shape_edge (QuoBoard *board, const QuoEdge *edge, QuoPoint curve[4])
{
  const QuoBox *from = &board->bars[edge->from].box, *to = &board->bars[edge->to].box;
  double side = to->x > from->x ? 1 : -1;
  double x1 = from->x + from->width * (0.5 + 0.25 * side),
         x2 = to->x + to->width * (0.5 - 0.1 * side);
  double y1 = from->y + (to->y > from->y ? from->height + 2 : -2);
  double y2 = to->y + (to->y < from->y ? to->height + 3 : -3), bend = (y2 - y1) * 0.6;
  gboolean is_level = from->y == to->y;

  if (is_level && side < 0)
    y1 = y2 = from->y + from->height + 3;
  if (is_level)
    bend = side < 0 ? 26 : -MIN (26, from->y - 6);
  if (board->bars[edge->from].next == edge->to && to->x - from->x - from->width >= 30)
    {
      x1 = from->x + from->width + 2;
      x2 = to->x - 3;
      y1 = y2 = from->y + from->height / 2;
      bend = 0;
    }
  curve[0] = quo_glyph_point (x1, y1);
  curve[1] = quo_glyph_point (x1 + (x2 - x1) / 5, y1 + bend);
  curve[2] = quo_glyph_point (x2 - (x2 - x1) / 5, is_level ? y2 + bend : y2 - bend);
  curve[3] = quo_glyph_point (x2, y2);

  /* An arrow back to a missed write enters its free side, away from the arrows that leave it. */
  guint32 next = board->bars[edge->to].next;

  if (edge->kind == QUO_EDGE_RW && !is_level && x1 > to->x + to->width + 30
      && (next == QUO_NO_OPERATION || board->bars[next].box.x > x1))
    {
      curve[3] = quo_glyph_point (to->x + to->width + 3, to->y + to->height / 2);
      curve[1] = quo_glyph_point (x1, curve[3].y);
      curve[2] = quo_glyph_point ((x1 + curve[3].x) / 2, curve[3].y);
    }
}

/* Draws the arrow from an operation to one that must come later, or else its label. */
static void
draw_edge (Drawing *self, const QuoEdge *edge, gboolean is_label)
{
  static const char *const texts[] = {
    [QUO_EDGE_SESSION] = N_ ("same client"), [QUO_EDGE_REAL_TIME] = N_ ("ended before"),
    [QUO_EDGE_WR] = N_ ("read by"),          [QUO_EDGE_WW] = N_ ("overwritten by"),
    [QUO_EDGE_RW] = N_ ("did not see"),
  };
  const QuoBox *from = &self->board->bars[edge->from].box, *to = &self->board->bars[edge->to].box;
  QuoStyle style = edge->kind == QUO_EDGE_RW ? QUO_STYLE_BAD : QUO_STYLE_TEXT;
  QuoPoint curve[4], middles[8];

  shape_edge (self->board, edge, curve);
  if (is_label)
    {
      for (guint i = 0; i < G_N_ELEMENTS (middles); i++)
        middles[i] = quo_curve_point (curve, 0.5 + 0.05 * i * (i % 2 == 0 ? 1 : -1));
      draw_note (self, style, _ (texts[edge->kind]), middles, G_N_ELEMENTS (middles));
      return;
    }
  if (edge->kind == QUO_EDGE_REAL_TIME)
    quo_glyph_shading (self->scene,
                       QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .paint = QUO_PAINT_FILL,
                                .opacity = 0.1F),
                       from->x + from->width, MIN (from->y, to->y),
                       MAX (to->x - from->x - from->width, 2),
                       fabs ((double) to->y - from->y) + to->height);
  quo_scene_add_curve (self->scene,
                       QUO_PEN (.style = style, .width = 2, .head = QUO_HEAD_FILLED,
                                .dash
                                = edge->kind == QUO_EDGE_RW ? QUO_DASH_DASHED : QUO_DASH_SOLID,
                                .title = _ (texts[edge->kind])),
                       curve);
}

/* With a write that ended before a read, the cross on the band says that the read missed it. */
static void
draw_proof (Drawing *self)
{
  const QuoVerdict *proof = self->proof;
  gboolean is_stale
    = proof->n_edges == 2
      && (proof->edges[0].kind == QUO_EDGE_REAL_TIME || proof->edges[1].kind == QUO_EDGE_REAL_TIME);

  for (guint pass = 0; pass < 2; pass++)
    for (guint32 i = 0; i < proof->n_edges; i++)
      if (!is_stale || proof->edges[i].kind != QUO_EDGE_RW)
        draw_edge (self, &proof->edges[i], pass == 1);
}

static void
draw_arrows (const Drawing *self, const QuoPen *pen, QuoPoint point)
{
  double radius = self->board->radius, y = point.y + 1.2 * radius;

  for (int side = -1; side <= 1; side += 2)
    {
      double x = point.x + side * 2.4 * radius;
      QuoPoint corners[]
        = { quo_glyph_point (x, y - radius / 2), quo_glyph_point (x + side * radius / 2, y),
            quo_glyph_point (x, y + radius / 2) };

      quo_scene_add_polyline (self->scene,
                              QUO_PEN (.style = pen->style, .tint = pen->tint, .width = 2), corners,
                              G_N_ELEMENTS (corners));
    }
}

static void
draw_point (const Drawing *self, guint32 i)
{
  QuoBoard *board = self->board;
  const QuoBoardBar *bar = &board->bars[i];
  QuoPoint point = quo_board_point (board, i);
  double radius = board->radius, inset = MIN (10, bar->box.width / 2);
  QuoPen pen = { .style = QUO_STYLE_NODE,
                 .tint = client_tint (self, i),
                 .width = 1.6F,
                 .opacity = point_opacity (self, i) };

  if (bar->has_rail)
    {
      double x = CLAMP (point.x, bar->box.x + inset, bar->box.x + bar->box.width - inset);
      double y = bar->box.y + bar->box.height;

      quo_scene_add_curve (self->scene, &pen,
                           (QuoPoint[]){ quo_glyph_point (x, y), quo_glyph_point (x, point.y),
                                         quo_glyph_point ((x + point.x) / 2, point.y), point });
    }
  if (i == board->selected)
    {
      quo_scene_add_ellipse (self->scene,
                             QUO_PEN (.style = pen.style, .tint = pen.tint, .paint = QUO_PAINT_FILL,
                                      .opacity = 0.22F),
                             point.x, point.y, 1.9 * radius, 1.9 * radius);
      draw_arrows (self, &pen, point);
    }
  pen.width = (float) radius / 3;
  if (board->order.is_left_out[i])
    {
      pen.width = 1.5F;
      pen.dash = QUO_DASH_DASHED;
      pen.opacity = 1;
    }
  quo_scene_add_ellipse (self->scene, &pen, point.x, point.y, radius, radius);
}

static void
begin_operation (const Drawing *self, guint32 i)
{
  QuoBoard *board = self->board;
  g_autofree char *title = quo_board_describe (board, i);
  guint32 event = board->o->call_event[i];

  quo_scene_begin_group (self->scene, QUO_STYLE_CLIENT,
                         quo_run_trace (board->run) == NULL || event == QUO_NO_EVENT
                           ? quo_thing_id (QUO_THING_OPERATION, i)
                           : quo_thing_id (QUO_THING_EVENT, event),
                         title);
}

/* Adds the board to @scene, at the size that quo_board_resize() set. */
void
quo_board_draw (QuoBoard *self, QuoScene *scene)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  Drawing drawing = { .board = self, .scene = scene };
  const QuoOperationOrder *order = &self->order;

  quo_puzzle_judge (self->puzzle, order, &drawing.judgement);
  if (self->state == QUO_BOARD_REFUTED)
    drawing.proof = quo_puzzle_verdict (self->puzzle);
  quo_scene_set_size (scene, self->width, self->height);
  quo_scene_set_title (scene, _ ("Order of operations"));
  draw_lanes (&drawing);
  draw_axis (&drawing);
  for (guint at = 0; at < order->n; at++)
    draw_guide (&drawing, order->operations[at]);
  for (guint band = 0; band < self->n_keys; band++)
    draw_band (&drawing, band);
  for (guint32 i = 0; i < self->o->n; i++)
    {
      begin_operation (&drawing, i);
      draw_bar (&drawing, i);
      quo_scene_end_group (scene);
    }
  /* The selected operation is the first to get room for its note. */
  if (self->selected != QUO_NO_OPERATION)
    draw_result (&drawing, self->selected);
  for (guint at = 0; at < order->n; at++)
    {
      guint32 i = order->operations[at];

      begin_operation (&drawing, i);
      if (i != self->selected)
        draw_result (&drawing, i);
      draw_point (&drawing, i);
      quo_scene_end_group (scene);
    }
  if (drawing.proof != NULL)
    draw_proof (&drawing);
}
