/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Identifies the marks of a row for touch-ups, and applies those that only a row can. A mark that
 * continues from before the row is identified by the step at which it began. */

#include "diagram/views/figure/touch-ups.h"

#include "base/each.h"

/* The opacity of a highlight. */
#define SHADE 0.12F

static guint32
event_of (guint64 id)
{
  return quo_thing_kind (id) == QUO_THING_EVENT ? (guint32) quo_thing_index (id) : QUO_NO_EVENT;
}

/* Identifies the value that @node holds before the event @first. @key may be NULL for any. */
QuoMarkRef
quo_figure_start_mark (QuoFigureContent *self, guint node, const char *key, guint32 first)
{
  QuoMarkRef mark = { QUO_TOUCH_VALUE, QUO_NO_EVENT, node, key };

  if (self->all_changes == NULL)
    self->all_changes = quo_cards_changes (self->cards, (const char *const *) self->keys, 0,
                                           self->story->end, G_MAXUINT);
  quo_each (const QuoValueChange, change, self->all_changes)
    if (change->event < first && change->node == node && (change->effects & QUO_VALUE_STORED) != 0
        && (key == NULL || g_str_equal (key, change->now.key)))
      mark.event = change->event;
  return mark;
}

/* Identifies the role or the outage of @node after @n_events. */
QuoMarkRef
quo_figure_state_mark (const QuoFigureContent *self, guint node, guint32 n_events)
{
  guint32 event = quo_trace_index_span_at (self->index, node, n_events).event;
  guint32 step = event < n_events ? quo_event_moment (self->trace, event) : QUO_NO_EVENT;
  gboolean is_first = step == QUO_NO_EVENT || quo_trace_kind (self->trace, step) == QUO_EVENT_START;

  return (QuoMarkRef){ QUO_TOUCH_STATE, is_first ? QUO_NO_EVENT : step, node };
}

/* Identifies the value that @step stores, or with QUO_NO_EVENT the one with which the row begins. */
QuoMarkRef
quo_figure_value_mark (const QuoFigureRow *self, guint node, const char *key, guint32 step)
{
  key = g_strcmp0 (key, "") != 0 ? key : NULL;
  if (step == QUO_NO_EVENT)
    return quo_figure_start_mark (self->figure, node, key, self->first);
  return (QuoMarkRef){ QUO_TOUCH_VALUE, step, node, key };
}

static QuoMarkRef
state_at (const QuoFigureRow *self, guint lane, guint moment)
{
  guint32 n_events = moment > 0
                       ? QUO_FIGURE_MOMENT (self, MIN (moment + 1, QUO_FIGURE_LAST (self)))->event
                       : self->first;

  return quo_figure_state_mark (self->figure, QUO_FIGURE_WHO (self, lane), n_events);
}

QuoMarkRef
quo_figure_band_mark (const QuoFigureRow *self, const QuoFigureBand *band)
{
  QuoLaneKind kind = band->mark.kind;

  if (kind == QUO_LANE_CUT || kind >= QUO_LANE_COMPLETED)
    return *QUO_MARK_OF_EVENT (event_of (band->mark.ink.id));
  if (kind == QUO_LANE_IDLE || kind == QUO_LANE_THIN)
    return *QUO_MARK_OF_LANE (QUO_FIGURE_WHO (self, band->lane));
  return state_at (self, band->lane, band->start);
}

QuoMarkRef
quo_figure_tag_mark (const QuoFigureRow *self, const QuoFigureTag *tag)
{
  if (tag->n_values == 0)
    return state_at (self, tag->lane, tag->moment);
  return quo_figure_value_mark (self, QUO_FIGURE_WHO (self, tag->lane), tag->key,
                                event_of (QUO_FIGURE_VALUE (self, tag->first_value)->ink.id));
}

QuoMarkRef
quo_figure_bracket_mark (const QuoFigureRow *self, const QuoFigureBracket *bracket)
{
  if (bracket->id != 0)
    return *QUO_MARK_OF_EVENT (event_of (bracket->id));
  return (QuoMarkRef){ QUO_TOUCH_INTERVAL, QUO_FIGURE_MOMENT (self, bracket->start)->event,
                       QUO_NO_LANE };
}

QuoMarkRef
quo_figure_label_mark (const QuoFigureRow *self, const QuoFigureLabel *label)
{
  guint node = QUO_FIGURE_WHO (self, label->lane);

  if (label->note != NULL)
    return label->note->mark;
  if (label->anchor == QUO_ANCHOR_STALE)
    return (QuoMarkRef){ QUO_TOUCH_INTERVAL, self->figure->stale->first, node };
  if (label->n_values > 0)
    return (QuoMarkRef){ QUO_TOUCH_VALUE, event_of (label->ink.id), node };
  return *QUO_MARK_OF_EVENT (event_of (label->ink.id));
}

static void
touch_up_band (const QuoFigureRow *self, QuoFigureBand *band)
{
  const QuoTouchUps *all = self->figure->touch_ups;
  QuoMarkRef mark = quo_figure_band_mark (self, band);

  if (mark.kind == QUO_TOUCH_STATE && quo_touch_ups_hide (all, &mark))
    *band = (QuoFigureBand){ { .kind = QUO_LANE_IDLE }, band->lane, band->start, band->end };
  band->mark.ink.is_strong = quo_touch_ups_emphasize (all, &mark, band->mark.ink.is_strong);
}

static void
touch_up_tags (QuoFigureRow *self)
{
  for (guint i = self->tags->len; i-- > 0;)
    {
      QuoFigureTag *tag = QUO_FIGURE_TAG (self, i);

      if (tag->n_values > 0)
        continue;

      QuoMarkRef mark = quo_figure_tag_mark (self, tag);

      tag->ink.is_strong
        = quo_touch_ups_emphasize (self->figure->touch_ups, &mark, tag->ink.is_strong);
      if (quo_touch_ups_hide (self->figure->touch_ups, &mark))
        g_array_remove_index (self->tags, i);
    }
}

/* Hides and emphasizes the states and the brackets of a row that is not measured yet. */
void
quo_figure_touch_up_row (QuoFigureRow *self)
{
  if (self->figure->touch_ups->items->len == 0)
    return;
  quo_each (QuoFigureBand, band, self->bands)
    touch_up_band (self, band);
  touch_up_tags (self);
  quo_each (QuoFigureLabel, label, self->labels)
    if (label->note == NULL && label->anchor != QUO_ANCHOR_ARROWS)
      {
        QuoMarkRef mark = quo_figure_label_mark (self, label);

        label->ink.is_strong
          = quo_touch_ups_emphasize (self->figure->touch_ups, &mark, label->ink.is_strong);
      }
  for (guint i = self->brackets->len; i-- > 0;)
    {
      QuoFigureBracket *bracket = QUO_FIGURE_BRACKET (self, i);
      QuoMarkRef mark = quo_figure_bracket_mark (self, bracket);

      bracket->is_strong
        = quo_touch_ups_emphasize (self->figure->touch_ups, &mark, bracket->is_strong);
      if (quo_touch_ups_hide (self->figure->touch_ups, &mark))
        g_array_remove_index (self->brackets, i);
    }
}

static void
highlight (const QuoFigureRow *self, QuoScene *scene, QuoMarkRef mark, QuoBox box)
{
  if (quo_touch_ups_emphasize (self->figure->touch_ups, &mark, FALSE))
    quo_glyph_rectangle (scene,
                         QUO_PEN (.style = QUO_STYLE_TEXT, .paint = QUO_PAINT_FILL,
                                  .opacity = SHADE),
                         box, 6);
}

/* An arrow or a bar that is heavy anyway is shaded too if the author emphasizes it. */
static void
highlight_strong_marks (const QuoFigureRow *self, QuoScene *scene)
{
  const QuoFigureContent *figure = self->figure;

  quo_each (const QuoFigureArrow, arrow, self->arrows)
    if (quo_emphasis_has_event (figure->emphasis, arrow->flight.send)
        && quo_touch_ups_emphasize (figure->touch_ups, QUO_MARK_OF_EVENT (arrow->flight.send),
                                    FALSE))
      quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .width = 11, .opacity = SHADE),
                          arrow->mark.from.x, arrow->mark.from.y, arrow->mark.to.x,
                          arrow->mark.to.y);
  quo_each (const QuoFigureBand, bar, self->bands)
    if (bar->mark.kind >= QUO_LANE_COMPLETED
        && quo_emphasis_has_event (figure->emphasis, event_of (bar->mark.ink.id)))
      highlight (self, scene, quo_figure_band_mark (self, bar), quo_figure_grow (bar->box, 5, 5));
}

/* Lanes, outages, symbols and labels have no heavy form, so emphasis shades their background. */
void
quo_figure_draw_highlights (const QuoFigureRow *self, QuoScene *scene)
{
  if (self->figure->touch_ups->items->len == 0)
    return;
  highlight_strong_marks (self, scene);
  for (guint i = 0; i < self->lanes->len; i++)
    highlight (self, scene, *QUO_MARK_OF_LANE (QUO_FIGURE_WHO (self, i)),
               quo_glyph_box (0, QUO_FIGURE_Y (self, i) - QUO_FIGURE_LINE, self->size.x,
                              2 * QUO_FIGURE_LINE));
  quo_each (const QuoFigureBand, band, self->bands)
    if (band->mark.kind < QUO_LANE_ROLE && quo_figure_band_mark (self, band).kind != QUO_TOUCH_LANE)
      highlight (self, scene, quo_figure_band_mark (self, band), quo_figure_grow (band->box, 0, 5));
  quo_each (const QuoFigureTag, tag, self->tags)
    if (tag->n_values == 0)
      highlight (self, scene, quo_figure_tag_mark (self, tag),
                 quo_figure_grow (quo_figure_tag_box (self, tag), 4, 4));
  quo_each (const QuoFigureLabel, label, self->labels)
    if (label->is_placed && label->note == NULL && label->anchor == QUO_ANCHOR_LANE)
      highlight (self, scene, quo_figure_label_mark (self, label),
                 quo_figure_grow (label->box, 3, 2));
}
