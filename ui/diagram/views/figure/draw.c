/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws the rows of a figure with the shared marks. During playback, the future has no texts, and
 * what has happened but reaches beyond the playhead is in the moving layer, above the veil. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/lanes/choice.h"
#include "diagram/views/figure/timeline.h"
#include "diagram/views/figure/touch-ups.h"
#include "diagram/views/figure/what-if.h"
#include "scene/finish.h"
#include "scene/words.h"
#include "story/moments/sentences.h"
#include "trace/text/describe.h"

#include <math.h>

#define ROW_GAP 12

void
quo_figure_draw_names (const QuoFigureRow *self, QuoScene *scene)
{
  QuoNotation small = self->figure->notation;
  QuoNotation large
    = { scene, small.metrics, TRUE, quo_metrics_get_size (small.metrics, QUO_FONT_STRONG) };

  small.scene = scene;
  for (guint i = 0; i < self->lanes->len; i++)
    {
      const QuoFigureLane *lane = QUO_FIGURE_LANE (self, i);
      double below = quo_mark_text_size (&large, QUO_FONT_STRONG, lane->name).y / 2;

      quo_mark_text (&large,
                     QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                              .align = QUO_ALIGN_END,
                              .id = quo_thing_id (QUO_THING_PARTICIPANT, QUO_FIGURE_WHO (self, i))),
                     quo_glyph_point (self->area.x - 9,
                                      lane->y - (lane->note != NULL ? QUO_FIGURE_LINE / 2 : 0)),
                     lane->name);
      quo_mark_text (&small, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .align = QUO_ALIGN_END),
                     quo_glyph_point (self->area.x - 9, lane->y + below), lane->note);
    }
}

/* In the window, a state is a part of its lane, on which actions can be added. */
static QuoBandMark
make_band_mark (const QuoFigureRow *self, const QuoFigureBand *band, QuoBox box)
{
  QuoBandMark mark = band->mark;

  mark.across = box.y + box.height / 2;
  mark.from = box.x;
  mark.to = box.x + box.width;
  if (self->figure->is_live && quo_figure_is_state (band) && mark.ink.id != 0)
    mark.ink.id = quo_thing_id (QUO_THING_PARTICIPANT, QUO_FIGURE_WHO (self, band->lane));
  return mark;
}

/* A thin band leaves a gap for each word on it. */
static void
draw_band (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureBand *band)
{
  QuoBox box = quo_figure_band_box (self, band);
  QuoBandMark mark = make_band_mark (self, band, box);

  if (!quo_figure_is_past (self, quo_figure_is_state (band) ? band->start : band->end))
    {
      mark.thickness = quo_mark_band_thickness (notation, &mark);
      mark.text = NULL;
    }
  for (guint i = 0; mark.kind < QUO_LANE_CUT && i < self->tags->len; i++)
    {
      QuoBox word = quo_figure_tag_box (self, QUO_FIGURE_TAG (self, i));

      if (QUO_FIGURE_TAG (self, i)->word == NULL || !quo_boxes_overlap (&word, &box))
        continue;
      mark.to = word.x - 3;
      quo_mark_band (notation, &mark);
      mark.from = word.x + word.width + 3;
    }
  mark.to = box.x + box.width;
  quo_mark_band (notation, &mark);
}

static gboolean
crosses_band_text (const QuoFigureRow *self, const QuoFigureArrow *arrow, guint lane)
{
  quo_each (const QuoFigureBand, band, self->bands)
    if (band->lane == lane && band->cost > 0
        && quo_figure_depth (arrow->mark.from, arrow->mark.to, &band->text_box) > 0)
      return TRUE;
  return FALSE;
}

/* Draws a band whose text an arrow crosses over the arrows. Those that miss the text are then drawn
 * across it again, or they would seem to end there. */
static void
draw_crossed_band (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureBand *band)
{
  QuoBox text = quo_figure_grow (band->text_box, 1, 0);
  double y = band->box.y + band->box.height / 2, reach = band->box.height / 2 + 0.6;

  quo_figure_draw_plate (self, notation->scene, text);
  draw_band (self, notation, band);
  quo_each (const QuoFigureArrow, arrow, self->arrows)
    {
      QuoMessageMark mark = arrow->mark;
      gboolean is_withheld = self->n_revealed > 0 && arrow->flight.end >= self->n_revealed;

      if (is_withheld || (mark.from.y - y) * (mark.to.y - y) >= 0
          || quo_figure_depth (mark.from, mark.to, &band->box) == 0
          || crosses_band_text (self, arrow, band->lane))
        continue;

      double slope = (mark.to.x - mark.from.x) / (mark.to.y - mark.from.y);
      double x = mark.from.x + slope * (y - mark.from.y);

      /* On a slide, it recedes with its arrow. */
      mark.ink.id = self->n_revealed > 0 ? mark.ink.id : 0;
      mark.tip = QUO_TIP_NONE;
      mark.from = quo_glyph_point (x - slope * reach, y - reach);
      mark.to = quo_glyph_point (x + slope * reach, y + reach);
      quo_mark_message (notation, &mark);
    }
}

static void
draw_tag (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureTag *tag)
{
  QuoBox box = quo_figure_tag_box (self, tag);
  QuoPoint middle = { box.x + box.width / 2, box.y + box.height / 2 };

  if (tag->word != NULL)
    quo_mark_text (notation,
                   QUO_PEN (.style
                            = tag->ink.is_strong ? QUO_STYLE_TEXT_STRONG : QUO_STYLE_TEXT_MUTED,
                            .font = quo_mark_font (tag->ink), .tint = tag->ink.tint,
                            .id = tag->ink.id, .align = QUO_ALIGN_MIDDLE),
                   middle, tag->word);
  else if (tag->n_values == 0)
    quo_mark_symbol (notation, tag->symbol, tag->ink, middle);
  else
    {
      /* A rim sets a chip off from the band behind it. */
      quo_scene_add_rectangle (notation->scene,
                               QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                               box.x - 1, box.y, box.width + 2, box.height, 3);
      quo_mark_values (notation, QUO_FIGURE_VALUE (self, tag->first_value), tag->n_values,
                       (QuoPoint){ box.x, box.y });
    }
}

/* Whether an arrow crosses @box, or the text of the band behind it. */
static gboolean
is_crossed (const QuoFigureRow *self, QuoBox box)
{
  quo_each (const QuoFigureBand, band, self->bands)
    if (band->cost > 0 && quo_boxes_overlap (&band->box, &box))
      return TRUE;
  return quo_figure_crossing_cost (self, box) > 0;
}

/* Draws either the tags that arrows cross, or the others. */
static void
draw_tags (const QuoFigureRow *self, const QuoNotation *notation, gboolean are_crossed)
{
  quo_each (const QuoFigureTag, tag, self->tags)
    {
      QuoBox box = quo_figure_tag_box (self, tag);
      gboolean has_text = tag->word != NULL || tag->n_values > 0;

      if (is_crossed (self, box) != are_crossed
          || ((has_text || self->omits_future) && !quo_figure_is_past (self, tag->moment)))
        continue;
      if (are_crossed && tag->word != NULL)
        quo_figure_draw_plate (self, notation->scene, box);
      draw_tag (self, notation, tag);
    }
}

static void
draw_arrow (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureArrow *arrow)
{
  QuoMessageMark mark = arrow->mark;
  QuoEvent send;

  quo_trace_read (self->figure->trace, arrow->flight.send, &send);

  g_autofree char *title = quo_describe_send (self->figure->trace, &send, arrow->flight.end);

  mark.ink.title = title;
  mark.hides_dot = arrow->start == 0;
  quo_mark_message (notation, &mark);
}

/* Returns where the dot or the partition of @label is nearest to @x. Other marks pass through their
 * labels. */
static double
find_mark_x (const QuoFigureRow *self, const QuoFigureLabel *label, double x)
{
  if (label->anchor == QUO_ANCHOR_GAP)
    return CLAMP (x, QUO_FIGURE_X (self, label->moment), QUO_FIGURE_X (self, label->last));
  return label->anchor == QUO_ANCHOR_LANE ? QUO_FIGURE_X (self, label->moment) : x;
}

/* Draws the plate, the leader line and the dot of @label. */
static void
draw_label_shapes (const QuoFigureRow *self,
                   const QuoNotation *notation,
                   const QuoFigureLabel *label)
{
  QuoBox box = label->box;
  QuoPen pen = quo_mark_label_pen (label->ink);
  /* On a chip or a band, a dot moves to the edge, clear of the text. */
  double reach = quo_figure_reach (self, label->lane, label->moment),
         y = QUO_FIGURE_Y (self, label->lane);
  QuoPoint dot
    = quo_glyph_point (QUO_FIGURE_X (self, label->moment),
                       y + (reach > QUO_FIGURE_THIN ? copysign (reach + 0.8, box.y - y) : 0));
  QuoPoint target = label->anchor == QUO_ANCHOR_LANE ? dot : label->target;

  if (label->anchor == QUO_ANCHOR_STALE || quo_figure_crossing_cost (self, box) > 0)
    quo_figure_draw_plate (self, notation->scene, quo_figure_grow (box, 2, 0));
  if (label->has_leader)
    quo_scene_add_line (notation->scene, QUO_PEN (.style = QUO_STYLE_LINK, .dash = QUO_DASH_DOTTED),
                        CLAMP (target.x, box.x - 1, box.x + box.width + 1),
                        CLAMP (target.y, box.y, box.y + box.height), target.x, target.y);
  if (label->has_dot)
    quo_scene_add_ellipse (notation->scene,
                           QUO_PEN (.style = pen.style, .paint = QUO_PAINT_FILL, .id = pen.id),
                           dot.x, dot.y, 2.6, 2.6);
}

static void
draw_label (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureLabel *label)
{
  QuoBox box = label->box;
  const char *text = label->is_stacked ? label->head : label->line;
  float height = quo_figure_text_size (self, label->font, text).y;
  QuoPoint at = { box.x + box.width / 2, box.y + height / 2 - 0.5F };
  QuoPen pen = quo_mark_label_pen (label->ink);

  pen.font = label->font;
  if (label->n_values > 0)
    {
      const QuoValueMark *values = QUO_FIGURE_VALUE (self, label->first_value);
      QuoPoint size = quo_mark_values_size (notation, values, label->n_values);

      quo_mark_values (notation, values, label->n_values, (QuoPoint){ at.x - size.x / 2, box.y });
      at.y += size.y;
    }

  /* The lines are aligned towards the mark, so that a short one reaches it too. */
  float aside = (float) find_mark_x (self, label, at.x) - at.x;

  if (fabsf (aside) > 1)
    {
      pen.align = aside < 0 ? QUO_ALIGN_START : QUO_ALIGN_END;
      at.x += copysignf (box.width / 2, aside);
    }

  guint first = quo_scene_get_n_items (notation->scene);

  quo_mark_text (notation, &pen, at, text);
  pen.font = QUO_FONT_BODY;
  if (label->is_stacked)
    quo_mark_text (notation, &pen, (QuoPoint){ at.x, box.y + (height + box.height) / 2 },
                   label->detail);
  quo_scene_set_landmark (notation->scene, first,
                          label->anchor == QUO_ANCHOR_ARROWS ? QUO_LANDMARK_MESSAGE_LABEL
                                                             : QUO_LANDMARK_LABEL);
}

static void
draw_stale_line (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureLabel *label)
{
  QuoBox box = quo_figure_stale_box (self, label);

  quo_mark_interval (notation,
                     &(QuoIntervalMark){ label->ink, box.y + box.height / 2, box.x,
                                         box.x + box.width, .is_open_before = label->moment == 0,
                                         .is_open_after = label->last == QUO_FIGURE_LAST (self) });
}

static void
draw_note (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureLabel *label)
{
  QuoNoteMark mark = { label->ink,
                       label->is_stacked ? label->head : label->line,
                       { label->box.x, label->box.y },
                       label->target };
  float y = (float) QUO_FIGURE_Y (self, label->lane);

  /* The author may have moved the note to the other side of its lane. */
  if (label->anchor == QUO_ANCHOR_LANE)
    mark.target.y = y + copysignf (mark.target.y - y, label->box.y + label->box.height / 2 - y);
  quo_mark_note (notation, &mark);
}

/* A note, and the label of an operation, may tell how their subject ends. */
static gboolean
is_label_due (const QuoFigureRow *self, const QuoFigureLabel *label)
{
  gboolean tells_end = label->note != NULL || label->anchor == QUO_ANCHOR_LANE;

  if (label->anchor == QUO_ANCHOR_STALE && quo_figure_withholds_end (self, label->last))
    return FALSE;
  /* Until it arrives, a message has a token instead. */
  if (label->anchor == QUO_ANCHOR_ARROWS)
    return quo_figure_is_past (self, MIN (QUO_FIGURE_ARROW (self, label->arrow)->end,
                                          QUO_FIGURE_LAST (self) - 1));
  return quo_figure_is_past (self, tells_end ? MIN (label->last, QUO_FIGURE_LAST (self) - 1)
                                             : label->moment);
}

/* The texts of labels come last, so that no pointer, plate or dot covers them. */
static void
draw_labels (const QuoFigureRow *self, const QuoNotation *notation)
{
  quo_each (const QuoFigureLabel, label, self->labels)
    {
      if (!is_label_due (self, label))
        continue;
      if (label->anchor == QUO_ANCHOR_STALE)
        draw_stale_line (self, notation, label);
      if (!label->is_placed)
        quo_scene_add_omission (notation->scene, _ ("some labels do not fit"));
      else if (label->note != NULL)
        draw_note (self, notation, label);
    }
  quo_each (const QuoFigureLabel, label, self->labels)
    if (label->is_placed && label->note == NULL && is_label_due (self, label))
      draw_label_shapes (self, notation, label);
  quo_each (const QuoFigureLabel, label, self->labels)
    if (label->is_placed && label->note == NULL && is_label_due (self, label))
      draw_label (self, notation, label);
}

/* An end of a bracket that lies outside the row has no tick. */
static void
draw_bracket (const QuoFigureRow *self,
              const QuoNotation *notation,
              const QuoFigureBracket *bracket)
{
  QuoBox box = bracket->box;
  QuoPen pen = { .style = QUO_STYLE_WARN,
                 .font = QUO_FONT_STRONG,
                 .id = bracket->id,
                 .width = bracket->is_strong ? 3 : 0 };
  double left = QUO_FIGURE_X (self, bracket->start), right = QUO_FIGURE_X (self, bracket->end);
  double y = self->area.y + self->area.height + box.y + box.height / 2;

  quo_mark_text (notation, &pen, quo_glyph_point (box.x, y), bracket->text);

  gboolean covers_end
    = (box.x < left && left < box.x + box.width) || (box.x < right && right < box.x + box.width);

  if (covers_end)
    y += box.height / 2 + 4;
  if (bracket->start > 0)
    quo_scene_add_line (notation->scene, &pen, left, y - 4, left, y + 4);
  if (bracket->end < QUO_FIGURE_LAST (self))
    quo_scene_add_line (notation->scene, &pen, right, y - 4, right, y + 4);
  if (covers_end)
    {
      quo_scene_add_line (notation->scene, &pen, left, y, right, y);
      return;
    }
  if (left < box.x - 4)
    quo_scene_add_line (notation->scene, &pen, left, y, MIN (right, box.x - 4), y);
  if (right > box.x + box.width + 4)
    quo_scene_add_line (notation->scene, &pen, MAX (left, box.x + box.width + 4), y, right, y);
}

/* Marks the end of the fault that begins with the thing @id, so that it can be dragged. */
static void
draw_fault_end (const QuoFigureRow *self, QuoScene *scene, guint64 id, guint moment, double y)
{
  const QuoFaultSpan *fault
    = id != 0 ? quo_trace_fault_of (self->figure->index, (guint32) quo_thing_index (id)) : NULL;
  double x = QUO_FIGURE_X (self, moment);

  if (fault != NULL && fault->end < self->end && fault->end != fault->begin)
    quo_scene_add_line (scene,
                        QUO_PEN (.style = QUO_STYLE_WARN, .width = 2,
                                 .id = quo_figure_id (self->figure, fault->end)),
                        x, y - 5, x, y + 5);
}

static void
draw_fault_ends (const QuoFigureRow *self, QuoScene *scene)
{
  quo_each (const QuoFigureBand, band, self->bands)
    if (band->mark.kind == QUO_LANE_CUT && quo_figure_is_past (self, band->end))
      draw_fault_end (self, scene, band->mark.ink.id, band->end,
                      quo_figure_gap_y (self, band->lane));
  quo_each (const QuoFigureBracket, bracket, self->brackets)
    if (quo_figure_is_past (self, bracket->end))
      draw_fault_end (self, scene, bracket->id, bracket->end,
                      self->area.y + self->area.height + bracket->box.y + bracket->box.height / 2);
}

/* The bar was sized for the finished operation, so it may have no room for "(pending)". */
static char *
wrap_pending (const QuoFigureContent *figure, const QuoNotation *notation, guint32 call, QuoBox bar)
{
  g_autofree char *line = quo_figure_operation_label (figure->index, call, QUO_NO_EVENT);
  g_autofree char *text = quo_mark_wrap (notation, QUO_FONT_BODY, line, bar.width - 8);

  if (quo_mark_text_size (notation, QUO_FONT_BODY, text).y <= bar.height)
    return g_steal_pointer (&text);

  g_autofree char *request = quo_figure_event_label (figure->trace, call);

  return quo_mark_wrap (notation, QUO_FONT_BODY, request, bar.width - 8);
}

/* Makes @band that of an operation in progress, without its result. Returns its new text, which the
 * caller frees after drawing, or NULL. */
char *
quo_figure_make_pending (const QuoFigureContent *figure, QuoFigureBand *band)
{
  QuoBandMark *mark = &band->mark;
  guint64 id = mark->ink.id;
  QuoTraceCall call;

  if (id == 0 || !quo_trace_call (figure->index, (guint32) quo_thing_index (id), &call))
    return NULL;

  QuoBandMark pending = quo_choose_call (figure->writers, &call, call.call + 1, NULL);
  char *text = wrap_pending (figure, &figure->notation, call.call, band->box);

  mark->ink = pending.ink;
  mark->ink.id = id;
  mark->kind = pending.kind;
  mark->thickness = band->box.height;
  mark->text = mark->text != NULL ? text : NULL;
  /* The shift suits only the width of the finished text. */
  mark->text_shift = 0;
  return text;
}

static void
draw_pending (const QuoFigureRow *self, const QuoNotation *notation, QuoFigureBand band)
{
  g_autofree char *text = quo_figure_make_pending (self->figure, &band);
  QuoBandMark mark = make_band_mark (self, &band, band.box);

  if (text == NULL)
    return;
  quo_figure_draw_plate (self, notation->scene, quo_figure_grow (band.box, 1.5F, 1.5F));
  quo_mark_band (notation, &mark);
}

/* Draws a role again, as far as its text reaches. */
static void
draw_role_text (const QuoFigureRow *self, const QuoNotation *notation, const QuoFigureBand *band)
{
  QuoBandMark mark = make_band_mark (self, band, band->box);
  QuoBox box = band->box;

  mark.to = fmin (mark.to, mark.from + quo_mark_band_length (notation, &mark) + mark.text_shift);
  box.width = (float) (mark.to - mark.from);
  quo_figure_draw_plate (self, notation->scene, box);
  quo_mark_band (notation, &mark);
}

/* Draws again what has begun, and what the veil would partly cover before the next moment. */
static void
draw_present (const QuoFigureRow *self, const QuoNotation *notation)
{
  double now = QUO_FIGURE_X (self, self->n_past - 1);

  quo_each (const QuoFigureBand, band, self->bands)
    {
      gboolean is_current
        = quo_figure_is_past (self, band->start) && !quo_figure_is_past (self, band->end);

      if (is_current && band->mark.kind >= QUO_LANE_COMPLETED)
        draw_pending (self, notation, *band);
      else if (is_current && band->mark.kind >= QUO_LANE_ROLE && band->mark.text != NULL
               && band->text_box.x + band->text_box.width > now)
        draw_role_text (self, notation, band);
    }
  quo_each (const QuoFigureTag, tag, self->tags)
    {
      QuoBox box = quo_figure_tag_box (self, tag);

      if (!quo_figure_is_past (self, tag->moment) || box.x + box.width <= now)
        continue;
      if (tag->word != NULL)
        quo_figure_draw_plate (self, notation->scene, box);
      draw_tag (self, notation, tag);
    }
}

static gboolean
is_omitted (const QuoFigureRow *self, guint moment)
{
  return self->omits_future && !quo_figure_is_past (self, moment);
}

static void
draw_row (const QuoFigureRow *self, QuoScene *scene)
{
  QuoNotation notation = self->figure->notation;

  notation.scene = scene;
  quo_figure_draw_phases (self, scene);
  quo_figure_draw_highlights (self, scene);
  quo_figure_draw_names (self, scene);
  for (guint is_wide = 0; is_wide < 2; is_wide++)
    quo_each (const QuoFigureBand, band, self->bands)
      if ((band->mark.kind >= QUO_LANE_ROLE) == is_wide && band->cost == 0
          && !is_omitted (self, band->start))
        draw_band (self, &notation, band);
  draw_tags (self, &notation, FALSE);
  for (guint i = 0; i < self->arrows->len; i++)
    if (!is_omitted (self, QUO_FIGURE_ARROW (self, i)->end))
      draw_arrow (self, &notation, QUO_FIGURE_ARROW (self, i));
  quo_each (const QuoFigureBand, band, self->bands)
    if (band->cost > 0 && !is_omitted (self, band->start))
      draw_crossed_band (self, &notation, band);
  draw_tags (self, &notation, TRUE);
  if (self->n_past > 0)
    {
      quo_scene_set_layer (scene, QUO_LAYER_MOVING);
      draw_present (self, &notation);
    }
  draw_labels (self, &notation);
  quo_each (const QuoFigureBracket, bracket, self->brackets)
    if (quo_figure_is_past (self, bracket->start) && !quo_figure_withholds_end (self, bracket->end))
      draw_bracket (self, &notation, bracket);
  if (self->figure->is_editable)
    draw_fault_ends (self, scene);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
  if (self->frozen_axis != NULL)
    quo_scene_append (scene, self->frozen_axis, 0, 0);
  else
    quo_figure_draw_axis (self, &notation);
}

static void
draw_what_if (const QuoFigureRow *self, QuoScene *scene)
{
  g_autoptr (GArray) spots = g_array_new (FALSE, FALSE, sizeof (QuoFigureSpot));

  quo_figure_add_spots (self, spots);

  g_autoptr (QuoWhatIfOverlay) overlay
    = quo_what_if_overlay_new (self->figure->what_if, quo_figure_map_row (self), spots, 1);

  quo_what_if_overlay_draw (overlay, scene);
}

/* Returns a scene with @n arranged rows and the foot, which has their size. */
QuoScene *
quo_figure_draw (QuoFigureRow *const *rows, guint n)
{
  const QuoFigureContent *figure = rows[0]->figure;
  QuoScene *scene = quo_scene_new (figure->notation.metrics);
  QuoPoint size = { 0, -ROW_GAP };
  guint keys = 0;

  for (guint i = 0; i < n; i++)
    {
      g_autoptr (QuoScene) part = quo_scene_new (figure->notation.metrics);

      draw_row (rows[i], part);
      if (figure->what_if != NULL)
        draw_what_if (rows[i], part);
      quo_scene_append (scene, part, 0, size.y + ROW_GAP);
      size = (QuoPoint){ MAX (size.x, rows[i]->size.x), size.y + ROW_GAP + rows[i]->size.y };
      keys |= quo_figure_legend_keys (rows[i]);
    }
  quo_scene_set_size (scene, size.x, size.y + quo_figure_draw_foot (figure, scene, keys, size));
  return scene;
}
