/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Why each operation of a violation would have to come before the next: arrows between
 * their bars, which close a cycle. */

#include "diagram/views/history/history-private.h"

#include "base/gettext.h"
#include "diagram/shared/glyphs.h"

#include <math.h>

#define EDGES_MAX   24
#define FACING      60.0 /* px of overlap that allow a straight arrow */
#define LEAST_BAR   14.0

static const char *
edge_text (QuoEdgeKind kind)
{
  static const char * const texts[] = {
    [QUO_EDGE_SESSION] = N_("same client"), [QUO_EDGE_REAL_TIME] = N_("ended before"),
    [QUO_EDGE_WR] = N_("read by"), [QUO_EDGE_WW] = N_("overwritten by"),
    [QUO_EDGE_RW] = N_("did not see"),
  };

  return _(texts[kind]);
}

/* An edge between transactions names its key, since they touch several: "x" or "key 3". */
static char *
name_edge (const QuoHistoryFrame *frame,
           const QuoEdge         *edge)
{
  GString *text = g_string_new (edge_text (edge->kind));

  if (frame->o->kind[edge->from] == QUO_OPERATION_TRANSACTION &&
      edge->kind >= QUO_EDGE_WR && edge->key != QUO_VALUE_NONE)
    {
      g_autofree char *key = quo_history_key_text (frame->self->history, edge->key);

      g_string_append_printf (text, ": %s", key);
    }
  return g_string_free (text, FALSE);
}

static void
set_straight (QuoPoint points[4],
              float    x1,
              float    y1,
              float    x2,
              float    y2)
{
  for (guint i = 0; i < 4; i++)
    points[i] = (QuoPoint) { x1 + (x2 - x1) * (float) i / 3, y1 + (y2 - y1) * (float) i / 3 };
}

/* Shapes an arrow between two bars. If one stands above the other, @part tells where in
 * their overlap the arrow runs, 0 to 1. */
static void
shape_edge (const QuoBox *from,
            const QuoBox *to,
            float         part,
            QuoPoint      points[4])
{
  gboolean is_forward = to->x >= from->x + from->width;
  float middle = from->y + from->height / 2, other = to->y + to->height / 2;
  float left = MAX (from->x, to->x), right = MIN (from->x + from->width, to->x + to->width);
  gboolean is_down = other > middle;

  if (middle == other)
    {
      /* Forward arrows run above the lane, backward arrows below it. */
      float side = is_forward ? from->y - 3 : from->y + from->height + 3;
      float bend = is_forward ? -20 : 20;
      points[0] = (QuoPoint) { from->x + from->width / 2, side };
      points[3] = (QuoPoint) { to->x + to->width / 2, side };
      points[1] = (QuoPoint) { points[0].x, side + bend };
      points[2] = (QuoPoint) { points[3].x, side + bend };
      return;
    }
  if (is_forward)
    {
      float bend = MAX ((to->x - from->x - from->width) / 2, 12);
      points[0] = (QuoPoint) { from->x + from->width + 2, middle };
      points[1] = (QuoPoint) { points[0].x + bend, middle };
      points[2] = (QuoPoint) { to->x - 4 - bend, other };
      points[3] = (QuoPoint) { to->x - 4, other };
      return;
    }
  if (right - left >= FACING)
    {
      float x = left + (right - left) * part;
      set_straight (points, x, is_down ? from->y + from->height + 3 : from->y - 3, x,
                    is_down ? to->y - 4 : to->y + to->height + 4);
      return;
    }
  /* Leaves and arrives on the sides that face each other. */
  float bend = is_down ? 34 : -34;
  points[0] = (QuoPoint) { from->x + from->width / 2,
                           is_down ? from->y + from->height + 4 : from->y - 4 };
  points[3] = (QuoPoint) { to->x + to->width / 2 + 8,
                           is_down ? to->y - 4 : to->y + to->height + 4 };
  points[1] = (QuoPoint) { points[0].x, points[0].y + bend };
  points[2] = (QuoPoint) { points[3].x, points[3].y - bend };
}

/**
 * quo_history_add_number:
 * @out: where the number of an operation to blame is added, as " ②"
 */
void
quo_history_add_number (const QuoHistoryFrame *frame,
                        guint32                operation,
                        GString               *out)
{
  int number = quo_history_number (frame, operation);

  if (number >= 1 && number <= 20)
    {
      g_string_append_c (out, ' ');
      g_string_append_unichar (out, 0x2460 + (gunichar) number - 1);
    }
}

/* Draws a real-time edge, from the end of one operation to the start of the other. */
static void
draw_gap (QuoHistoryFrame *frame,
          const QuoEdge   *edge,
          const QuoBox    *from,
          const QuoBox    *to)
{
  double y = from->y + from->height / 2, begin = from->x + from->width, end = to->x;
  double top = MIN (from->y, to->y), bottom = MAX (from->y, to->y) + from->height;
  g_autoptr(GString) number = g_string_new (NULL);
  g_autofree char *gap = quo_time_format_short (
    frame->o->called_at[edge->to] - frame->o->returned_at[edge->from], 3);
  g_autoptr(GString) sentence = g_string_new (NULL);

  /* The label may lie beside another operation, so it begins with the number of its own. */
  frame->cites_numbers = TRUE;
  quo_history_add_number (frame, edge->from, number);
  quo_history_add_number (frame, edge->to, sentence);
  g_string_append_c (sentence, ' ');
  if (frame->self->has_times)
    g_string_append_printf (sentence, _("began %s after%s had ended"), gap, number->str);
  else
    g_string_append_printf (sentence, _("began after%s had ended"), number->str);

  const char *text = sentence->str + 1;

  quo_scene_begin_group (frame->scene, QUO_STYLE_TEXT, 0, text);
  quo_glyph_shading (frame->scene,
                     QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .paint = QUO_PAINT_FILL,
                              .opacity = 0.12f),
                     MIN (begin, end - 2), top, MAX (end - begin, 2), bottom - top);
  if (end - begin > 16)
    quo_scene_add_line (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .width = 1.8f,
                                 .head = QUO_HEAD_FILLED), begin + 5, y, end - 1, y);
  quo_scene_end_group (frame->scene);

  QuoLabel label = { .text = text, .style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG };
  float width = (float) quo_labels_width (frame->self->labels, &label);
  float middle = (float) (begin + end - width) / 2, between = (float) (top + bottom) / 2 - 7;
  QuoLabelSpot spots[] = { { (float) end + 8, (float) y - 7 }, { middle, between },
                           { (float) end - width - 14, between }, { (float) end + 12, between },
                           { middle, (float) top - 20 }, { middle, (float) bottom + 6 } };
  gboolean is_level = from->y == to->y;
  quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_EDGE, &label, spots + 4 * is_level,
                  G_N_ELEMENTS (spots) - 4 * is_level, 0);
}

/* On the arrow, as near to its middle as there is room; or beside it. With @is_short, @text
 * replaces the last label if that finds no place. @first_side is 0 for on, 1 for right and 2 for
 * left. */
static void
label_edge (QuoHistoryFrame *frame,
            const QuoPoint   points[4],
            QuoStyle         style,
            const char      *text,
            guint            first_side,
            gboolean         is_short)
{
  static const float places[] = { 0.5f, 0.4f, 0.6f, 0.3f, 0.7f, 0.2f, 0.8f, 0.1f, 0.9f };
  QuoLabel label = { .text = text, .style = style, .font = QUO_FONT_SMALL };
  float width = (float) quo_labels_width (frame->self->labels, &label);
  float height = (float) quo_labels_height (frame->self->labels, label.font);
  QuoLabelSpot spots[3 * G_N_ELEMENTS (places)];

  for (guint i = 0; i < G_N_ELEMENTS (spots); i++)
    {
      QuoPoint point = quo_curve_point (points, places[i % G_N_ELEMENTS (places)]);
      guint side = (first_side + i / G_N_ELEMENTS (places)) % 3;
      float aside = side == 0 ? 0 : (width / 2 + (first_side == 0 ? 5 : 10)) * (side == 1 ? 1 : -1);

      spots[i] = (QuoLabelSpot) { point.x - width / 2 + aside, point.y - height / 2 };
    }
  if (is_short)
    quo_labels_add_short (frame->self->labels, text, spots, G_N_ELEMENTS (spots));
  else
    quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_EDGE, &label, spots,
                    G_N_ELEMENTS (spots), height);
}

static void
draw_edge (QuoHistoryFrame *frame,
           const QuoEdge   *edge,
           float            part)
{
  g_autofree char *text = name_edge (frame, edge);
  QuoStyle style = edge->kind == QUO_EDGE_RW ? frame->wrong : QUO_STYLE_TEXT_MUTED;
  QuoPoint points[4];
  QuoBox from, to;

  if (!quo_history_bar (frame, edge->from, &from) || !quo_history_bar (frame, edge->to, &to))
    return;
  from.y -= (float) frame->view->viewport.y;
  to.y -= (float) frame->view->viewport.y;
  from.width = MAX (from.width, LEAST_BAR);
  to.width = MAX (to.width, LEAST_BAR);
  if (edge->kind == QUO_EDGE_REAL_TIME)
    {
      draw_gap (frame, edge, &from, &to);
      return;
    }
  shape_edge (&from, &to, part, points);
  quo_scene_add_curve (frame->scene,
                       QUO_PEN (.style = style, .width = 1.8f, .title = text,
                                .dash = edge->kind == QUO_EDGE_RW ? QUO_DASH_DASHED
                                                                  : QUO_DASH_SOLID,
                                .head = QUO_HEAD_FILLED),
                       points);
  /* Labels avoid the arrowhead. */
  quo_labeler_block_line (frame->self->labeler, points[3].x, points[3].y, points[3].x,
                          points[3].y, 7);

  /* Two arrows between the same bars have their labels on the outer sides. */
  gboolean is_paired = frame->verdict->n_edges == 2 && points[0].x == points[3].x;
  guint side = !is_paired ? 0 : part > 0.5f ? 1 : 2;

  label_edge (frame, points, style, text, side, FALSE);
  if (!g_str_equal (text, edge_text (edge->kind)))
    label_edge (frame, points, style, edge_text (edge->kind), side, TRUE);
}

/* Draws why each operation of a violation would have to come before the next. That a read
 * did not see a write that had ended is said by the value on its bar. */
void
quo_history_draw_edges (QuoHistoryFrame *frame)
{
  const QuoVerdict *verdict = frame->verdict;
  gboolean has_gap = FALSE;

  if (verdict == NULL || verdict->n_edges == 0)
    return;
  for (guint32 i = 0; i < verdict->n_edges; i++)
    has_gap |= verdict->edges[i].kind == QUO_EDGE_REAL_TIME;
  for (guint32 i = 0; i < MIN (verdict->n_edges, EDGES_MAX); i++)
    if (verdict->n_edges > 2 || !has_gap || verdict->edges[i].kind != QUO_EDGE_RW)
      draw_edge (frame, &verdict->edges[i],
                 (float) (i + 1) / (float) (MIN (verdict->n_edges, EDGES_MAX) + 1));
}
