/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws the phases, lanes, arrows and labels of a figure. */

#include "diagram/figure/layout.h"

#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"
#include "sim/describe.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The space between two phases, and between a phase's edge and the ends of the lanes, px. */
#define SEAM  3.0
#define INSET 4.0

#define CONTEXT_OPACITY 0.35f

static void
draw_phase (QuoFigureLayout *self, QuoScene *scene, guint nth)
{
  const QuoFigurePhase *phase = QUO_FIGURE_PHASE (self, nth);
  double left = QUO_FIGURE_X (self, phase->start), right = QUO_FIGURE_X (self, phase->stop);
  QuoStyle style = phase->is_wrong ? quo_problem_style (self->story->problem) : QUO_STYLE_TEXT;
  double width = right - left - QUO_FIGURE_INDENT - 9;
  double line = self->font == QUO_FONT_BODY ? 16.5 : 14;
  g_autofree char *number = g_strdup_printf ("%u", nth + 1);
  g_auto (GStrv) lines = quo_figure_wrap_caption (self, phase, width);
  guint n = MIN (g_strv_length (lines), self->n_lines);

  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = phase->is_wrong ? style : QUO_STYLE_HEAD,
                                    .paint = QUO_PAINT_WASH, .opacity = 0.5f),
                           left, 0, right - left - (nth + 1 < self->phases->len ? SEAM : 0),
                           self->story->view->height - quo_figure_foot_height (self->story->view),
                           7);
  if (lines[n] != NULL)
    quo_scene_add_omission (scene, _ ("a caption is cut off"));
  quo_scene_add_ellipse (scene, QUO_PEN (.style = style, .paint = QUO_PAINT_FILL), left + 15, 16, 9,
                         9);
  quo_glyph_text (scene,
                  QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                           .align = QUO_ALIGN_MIDDLE),
                  left + 15, 16, number);
  for (guint i = 0; i < n; i++)
    quo_wrap_line (scene, QUO_PEN (.style = style, .font = self->font), lines[i],
                   quo_glyph_point (left + QUO_FIGURE_INDENT, 20.4 + i * line), width);
}

static double
lane_x (const QuoFigureLayout *self, guint moment)
{
  return CLAMP (QUO_FIGURE_X (self, moment), self->area.x + INSET,
                self->area.x + self->area.width - INSET);
}

static void
draw_lanes (QuoFigureLayout *self, QuoScene *scene)
{
  QuoTrace *trace = self->story->trace;

  for (guint lane = 0; lane < self->participants->len; lane++)
    {
      guint participant = g_array_index (self->participants, guint, lane);
      double y = QUO_FIGURE_Y (self, lane);
      const char *kind = quo_figure_lane_kind (self, lane);
      char buffer[32];

      quo_glyph_fit (scene,
                     QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                              .align = QUO_ALIGN_END,
                              .id = quo_thing_id (QUO_THING_PARTICIPANT, participant)),
                     self->area.x - 9, y - (kind != NULL ? 6 : 0),
                     quo_trace_label (trace, participant, buffer), self->area.x - 9);
      if (kind != NULL)
        quo_glyph_text (scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                 .align = QUO_ALIGN_END),
                        self->area.x - 9, y + 8, kind);
      if (participant >= quo_trace_n_nodes (trace))
        quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_AXIS, .width = 1.5f),
                            lane_x (self, 0), y, lane_x (self, self->moments->len - 1), y);
    }
}

static gboolean
is_crossed (const QuoFigureLayout *self, double left, double right, double y)
{
  for (guint i = 0; i < self->arrows->len; i++)
    {
      QuoPoint tail = QUO_FIGURE_ARROW (self, i)->tail, head = QUO_FIGURE_ARROW (self, i)->head;

      if ((tail.y - y) * (head.y - y) < 0)
        {
          double x = tail.x + (head.x - tail.x) * (y - tail.y) / (head.y - tail.y);

          if (x > left - 4 && x < right - 12)
            return TRUE;
        }
    }
  return FALSE;
}

static void
draw_outage (QuoFigureLayout *self, QuoScene *scene, const QuoFigureBand *band)
{
  double left = lane_x (self, band->start), right = lane_x (self, band->end);
  double y = QUO_FIGURE_Y (self, band->lane), x = left;

  if (band->start > 0)
    {
      quo_scene_add_ellipse (scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 1.2f), left, y, 9, 9);
      quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 1.8f), QUO_MARK_CROSS,
                          left, y, 8, 0);
      x += 14;
    }
  if (right - left >= band->width - 14)
    x += 4
         + quo_glyph_text (scene,
                           QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                    .plate = is_crossed (self, x, left + band->width, y)),
                           x, y, band->text);
  if (x < right)
    quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_NODE_DOWN, .width = 1.1f), x, y, right,
                        y);
}

static QuoPen
band_pen (const QuoFigureLayout *self, const QuoFigureBand *band)
{
  QuoPen pen = { .style = QUO_STYLE_CLIENT, .tint = band->tint, .width = 1.2f };

  switch (band->kind)
    {
    case QUO_BAND_LEADING:
      pen.style = QUO_STYLE_SOLID;
      pen.paint = QUO_PAINT_FILL;
      break;
    case QUO_BAND_PAUSED:
      pen.style = QUO_STYLE_NODE_PAUSED;
      break;
    case QUO_BAND_OPERATION:
      pen.style = band->is_wrong ? quo_problem_style (self->story->problem) : QUO_STYLE_CLIENT;
      pen.tint = band->is_wrong ? QUO_TINT_NEUTRAL : band->tint;
      pen.dash = band->is_uncertain ? QUO_DASH_DASHED : QUO_DASH_SOLID;
      pen.id = quo_thing_id (QUO_THING_EVENT, band->event);
      break;
    case QUO_BAND_PLAIN:
    case QUO_BAND_NAMED:
    case QUO_BAND_DOWN:
    default:
      break;
    }
  return pen;
}

static void
draw_thin_band (QuoFigureLayout *self, QuoScene *scene, const QuoFigureBand *band)
{
  double left = lane_x (self, band->start);

  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = QUO_STYLE_STRIP, .tint = band->line_tint,
                                    .paint = QUO_PAINT_FILL,
                                    .opacity = band->line_tint != QUO_TINT_NEUTRAL ? 0.45f : 0.35f),
                           left, QUO_FIGURE_Y (self, band->lane) - QUO_FIGURE_THIN,
                           lane_x (self, band->end) - left, 2 * QUO_FIGURE_THIN, 0);
}

static QuoPen
arrow_pen (const QuoFigureLayout *self, const QuoFigureArrow *arrow)
{
  return (QuoPen){
    .style = arrow->is_wrong     ? quo_problem_style (self->story->problem)
             : arrow->is_refusal ? QUO_STYLE_WARN
                                 : QUO_STYLE_MESSAGE,
    .tint = arrow->is_wrong ? QUO_TINT_NEUTRAL : arrow->tint,
    .dash = arrow->is_refusal ? QUO_DASH_DOTTED
            : arrow->is_reply ? QUO_DASH_DASHED
                              : QUO_DASH_SOLID,
    .width = arrow->is_context                      ? 0.9f
             : arrow->is_wrong || arrow->is_refusal ? 1.8f
             : arrow->is_reply                      ? 1.15f
                                                    : 1.4f,
    .opacity = arrow->is_context ? CONTEXT_OPACITY : 1,
  };
}

/* An arrow that crosses the thick part of @band is drawn over it, or it would seem to end there.
 * It passes behind only the name, which begins at @name. */
static void
draw_crossings (QuoFigureLayout *self, QuoScene *scene, const QuoFigureBand *band, double name)
{
  double y = QUO_FIGURE_Y (self, band->lane), reach = QUO_FIGURE_BAR + 0.6;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, i);
      QuoPoint tail = arrow->tail, head = arrow->head;

      if ((tail.y - y) * (head.y - y) >= 0)
        continue;

      double slope = (head.x - tail.x) / (head.y - tail.y), x = tail.x + slope * (y - tail.y);
      double side = fabs (slope) * reach;
      QuoPen pen = arrow_pen (self, arrow);

      if (x + side < lane_x (self, band->start) || x - side > quo_figure_thick_end (self, band)
          || (x + side > name && x - side < name + band->width - 8))
        continue;
      if (band->kind == QUO_BAND_LEADING)
        {
          pen.style = QUO_STYLE_INVERSE;
          pen.tint = QUO_TINT_NEUTRAL;
        }
      quo_scene_add_line (scene, &pen, x - slope * reach, y - reach, x + slope * reach, y + reach);
    }
}

/* Whether an arrow or the upright line of a change of links crosses a part of @lane. */
static gboolean
is_struck (const QuoFigureLayout *self, guint lane, double left, double right)
{
  for (guint i = 0; i < self->labels->len; i++)
    {
      const QuoFigureLabel *label = QUO_FIGURE_LABEL (self, i);

      if (label->lane < lane && lane < label->lane + label->n_lanes
          && lane_x (self, label->moment) > left && lane_x (self, label->moment) < right)
        return TRUE;
    }
  for (int side = -1; side <= 1; side++)
    if (is_crossed (self, left + 4, right + 12, QUO_FIGURE_Y (self, lane) + side * QUO_FIGURE_BAR))
      return TRUE;
  return FALSE;
}

/* Returns the middle of a band's name: that of the band, or the nearest place that is clear. */
static double
place_name (const QuoFigureLayout *self, const QuoFigureBand *band, double left, double right)
{
  for (int step = 0; 4 * step <= (right - left - band->width) / 2; step++)
    for (int side = -1; side <= 1; side += 2)
      {
        double x = (left + right) / 2 + 4 * step * side;

        if (!is_struck (self, band->lane, x - band->width / 2 + 2, x + band->width / 2 - 2))
          return x;
      }
  return (left + right) / 2;
}

static void
draw_band (QuoFigureLayout *self, QuoScene *scene, const QuoFigureBand *band)
{
  gboolean is_operation = band->kind == QUO_BAND_OPERATION;
  double left = lane_x (self, band->start) - (is_operation ? 3 : 0);
  double right
    = MIN (quo_figure_thick_end (self, band), lane_x (self, band->end)) + (is_operation ? 3 : 0);
  double y = QUO_FIGURE_Y (self, band->lane), middle = place_name (self, band, left, right);
  QuoPen pen = band_pen (self, band);
  QuoPen text
    = { .style = pen.style, .tint = pen.tint, .font = QUO_FONT_SMALL_STRONG, .id = pen.id };

  quo_scene_add_rectangle (scene, &pen, left, y - QUO_FIGURE_BAR, right - left, 2 * QUO_FIGURE_BAR,
                           is_operation ? 4 : 0);
  draw_crossings (self, scene, band,
                  band->kind == QUO_BAND_LEADING ? left + 4 : middle - band->width / 2 + 4);
  if (right - left < band->width - 12)
    quo_scene_add_omission (scene, _ ("short-lived roles are not named"));
  else if (band->kind == QUO_BAND_LEADING)
    {
      text.style = QUO_STYLE_INVERSE;
      text.tint = QUO_TINT_NEUTRAL;
      quo_glyph_crown (scene, QUO_STYLE_INVERSE, 0, quo_glyph_point (left + 11, y), 12);
      quo_glyph_text (scene, &text, left + 21, y, band->text);
    }
  else
    {
      text.align = QUO_ALIGN_MIDDLE;
      quo_glyph_text (scene, &text, middle, y, band->text);
    }
}

static void
draw_arrow (QuoFigureLayout *self, QuoScene *scene, const QuoFigureArrow *arrow)
{
  QuoEvent send;

  quo_trace_read (self->story->trace, arrow->send, &send);

  g_autofree char *title = quo_describe_send (self->story->trace, &send, send.peer);
  QuoPen pen = arrow_pen (self, arrow);

  pen.head = arrow->is_lost ? QUO_HEAD_CROSS : arrow->is_open ? QUO_HEAD_OPEN : QUO_HEAD_FILLED;
  pen.id = quo_thing_id (QUO_THING_EVENT, arrow->send);
  pen.title = title;
  quo_scene_add_line (scene, &pen, arrow->tail.x, arrow->tail.y, arrow->head.x, arrow->head.y);
}

/* A change of links has an upright line. */
static void
draw_link_change (QuoFigureLayout *self, QuoScene *scene, const QuoFigureLabel *label)
{
  if (label->is_placed && label->n_lanes > 0)
    quo_scene_add_line (scene,
                        QUO_PEN (.style = QUO_STYLE_WARN, .dash = QUO_DASH_DOTTED, .width = 1.5f),
                        lane_x (self, label->moment),
                        QUO_FIGURE_Y (self, label->lane)
                          + quo_figure_reach (self, label->lane, label->moment),
                        lane_x (self, label->moment),
                        QUO_FIGURE_Y (self, label->lane + label->n_lanes)
                          - quo_figure_reach (self, label->lane + label->n_lanes, label->moment));
}

static void
draw_label (QuoFigureLayout *self, QuoScene *scene, const QuoFigureLabel *label)
{
  double x = label->box.x + label->box.width / 2, y = label->box.y + QUO_FIGURE_LINE / 2;
  QuoPen pen = {
    .style = label->is_inverse ? QUO_STYLE_INVERSE : label->style,
    .tint = label->is_inverse ? QUO_TINT_NEUTRAL : label->tint,
    .font = label->is_strong ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL,
    .align = QUO_ALIGN_MIDDLE,
    .plate = label->has_plate,
    .id = quo_thing_id (QUO_THING_EVENT, label->event),
  };

  /* Picks have passed the filter already, and the other labels tell the true state. */
  if (quo_view_is_filtered (self->story->view)
      && !quo_find_matches_whole (self->story->view->find, label->event))
    pen.id = 0;
  if (label->has_leader)
    quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_LINK, .dash = QUO_DASH_DOTTED),
                        CLAMP (label->target.x, label->box.x - 1,
                               label->box.x + label->box.width + 1),
                        CLAMP (label->target.y, label->box.y, label->box.y + label->box.height),
                        label->target.x, label->target.y);
  if (label->anchor == QUO_ANCHOR_EVENT)
    {
      double at = QUO_FIGURE_X (self, label->moment), lane = QUO_FIGURE_Y (self, label->lane);

      /* On a named band, the dot moves to the edge, clear of the name. */
      if (!label->is_inverse
          && quo_figure_reach (self, label->lane, label->moment) > QUO_FIGURE_THIN)
        lane += y < lane ? -QUO_FIGURE_BAR : QUO_FIGURE_BAR;
      quo_scene_add_ellipse (scene, QUO_PEN (.style = pen.style, .paint = QUO_PAINT_FILL), at, lane,
                             3, 3);
    }
  quo_glyph_text (scene, &pen, x, y,
                  label->is_stacked || label->is_brief ? label->head : label->line);
  if (label->anchor == QUO_ANCHOR_ARROWS)
    pen.font = QUO_FONT_SMALL;
  if (label->is_stacked)
    quo_glyph_text (scene, &pen, x, y + QUO_FIGURE_LINE, label->detail);
}

static void
draw_vacancy (QuoFigureLayout *self, QuoScene *scene)
{
  double ends[]
    = { QUO_FIGURE_X (self, self->vacancy.start), QUO_FIGURE_X (self, self->vacancy.end) };
  double y = self->area.y + self->area.height + QUO_FIGURE_VACANCY / 2 - 2,
         middle = (ends[0] + ends[1]) / 2;
  QuoPen pen
    = { .style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG, .align = QUO_ALIGN_MIDDLE };
  double reach = quo_glyph_text (scene, &pen, middle, y, self->vacancy.text) / 2 + 4;

  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      quo_scene_add_line (scene, &pen, ends[i], y - 4, ends[i], y + 4);
      quo_scene_add_line (scene, &pen, ends[i], y, middle + (i == 0 ? -reach : reach), y);
    }
}

static void
report_omissions (QuoFigureLayout *self, QuoScene *scene)
{
  g_autofree char *unplaced
    = g_strdup_printf (ngettext ("%u label does not fit", "%u labels do not fit", self->n_unplaced),
                       self->n_unplaced);

  if (self->n_unplaced > 0)
    quo_scene_add_omission (scene, unplaced);
  else if (!self->fits)
    quo_scene_add_omission (scene, _ ("the figure is too small for the run"));
  if (quo_figure_lacks_operation (self))
    quo_scene_add_omission (scene, _ ("some operations of the violation do not fit"));
  if (self->lacks_matches)
    quo_scene_add_omission (scene, _ ("Only a part of the diagram fits at this text size."));
  if (self->is_shortened)
    quo_scene_add_omission (scene, _ ("some captions have only their first sentence"));
}

void
quo_figure_draw (QuoFigureLayout *self, QuoScene *scene)
{
  for (guint i = 0; i < self->phases->len; i++)
    draw_phase (self, scene, i);
  draw_lanes (self, scene);
  for (guint i = 0; i < self->cuts->len; i++)
    {
      const QuoFigureCut *cut = QUO_FIGURE_CUT (self, i);
      double y = quo_figure_gap_y (self, cut->lane);

      quo_scene_add_line (scene,
                          QUO_PEN (.style = QUO_STYLE_WARN,
                                   .dash = cut->is_loss ? QUO_DASH_DOTTED : QUO_DASH_DASHED,
                                   .width = 1.5f),
                          lane_x (self, cut->start), y, lane_x (self, cut->end), y);
    }
  for (guint i = 0; i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->kind <= QUO_BAND_NAMED)
      draw_thin_band (self, scene, QUO_FIGURE_BAND (self, i));
  for (guint i = 0; i < self->labels->len; i++)
    draw_link_change (self, scene, QUO_FIGURE_LABEL (self, i));
  for (guint i = 0; i < self->arrows->len; i++)
    draw_arrow (self, scene, QUO_FIGURE_ARROW (self, i));
  for (guint i = 0; i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->kind != QUO_BAND_DOWN && QUO_FIGURE_BAND (self, i)->text != NULL)
      draw_band (self, scene, QUO_FIGURE_BAND (self, i));
  for (guint i = 0; i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->kind == QUO_BAND_DOWN)
      draw_outage (self, scene, QUO_FIGURE_BAND (self, i));
  for (guint i = 0; i < self->labels->len; i++)
    if (QUO_FIGURE_LABEL (self, i)->is_placed)
      draw_label (self, scene, QUO_FIGURE_LABEL (self, i));
  if (self->vacancy.text != NULL)
    draw_vacancy (self, scene);
  quo_figure_draw_margins (self, scene);
  report_omissions (self, scene);
}
