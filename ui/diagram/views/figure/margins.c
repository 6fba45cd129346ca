/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What stands below the lanes of a figure: the time axis, the footnote and the legend. */

#include "diagram/views/figure/layout.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "cards/key-name.h"
#include "diagram/shared/captions/captions.h"
#include "diagram/views/figure/live.h"
#include "diagram/views/figure/overview.h"
#include "scene/capture.h"
#include "trace/annotations.h"

#include <math.h>

#define AXIS_HEIGHT 28.0
#define LEGEND_LINE 22.0

/* Times that begin no phase and end no pause are this far from the others. */
#define TICK_DISTANCE 110

/* The axis breaks at idle gaps above this share of the period. */
#define BREAK_SHARE 0.15

static gboolean
has_axis (const QuoFigureContent *self)
{
  return (self->hidden & QUO_FIGURE_AXIS) == 0 && quo_trace_step_length (self->trace) == 0;
}

double
quo_figure_axis_height (const QuoFigureContent *self)
{
  return has_axis (self) ? AXIS_HEIGHT : 2;
}

typedef struct
{
  QuoBox box;
  QuoTime time;
} Tick;

/* Writes the time of @moment, or the end of a range in which nothing happens, unless another time is equal or nearer than @distance. */
static void
draw_tick (const QuoFigureRow *self,
           const QuoNotation *notation,
           GArray *ticks,
           guint moment,
           float distance)
{
  QuoRun *run = self->figure->story->run;
  guint32 event = MIN (QUO_FIGURE_MOMENT (self, moment)->event, self->end - 1);
  gboolean is_empty
    = self->first >= self->end
      || (self->moments->len == 2
          && self->end == quo_trace_find (self->figure->trace, self->figure->until));
  Tick tick
    = { .time = is_empty ? self->figure->until : quo_trace_time (self->figure->trace, event) };
  g_autofree char *text = quo_mark_time (run, tick.time, 0);
  float width = quo_figure_text_size (self, QUO_FONT_BODY, text).x;
  double x = MIN (QUO_FIGURE_X (self, moment), self->size.x - QUO_FIGURE_INSET);
  double y = self->size.y - AXIS_HEIGHT + 7;

  if (self->omits_future && !quo_figure_is_past (self, moment))
    return;
  tick.box = quo_glyph_box (CLAMP (x - width / 2, 0, self->size.x - width), 0, width, 1);
  for (guint i = 0; i < ticks->len; i++)
    {
      const Tick *other = &g_array_index (ticks, Tick, i);

      if (quo_boxes_overlap (&other->box,
                             &(QuoBox){ tick.box.x - distance, 0, width + 2 * distance, 1 })
          || ABS (other->time - tick.time) <= MIN (QUO_MILLISECOND - 1, tick.time / 100))
        return;
    }
  g_array_append_val (ticks, tick);
  quo_scene_add_line (notation->scene, QUO_PEN (.style = QUO_STYLE_LINK), x, y, x, y + 4);
  quo_mark_text (notation, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED),
                 quo_glyph_point (tick.box.x, y + 13), text);
}

/* Whether most of the row's period passes after its last drawn event, as when retries are folded. */
static gboolean
has_long_tail (const QuoFigureRow *self)
{
  QuoTrace *trace = self->figure->trace;
  guint last = QUO_FIGURE_LAST (self);

  while (last > 0 && QUO_FIGURE_MOMENT (self, last)->is_border)
    last--;
  if (last == 0)
    return FALSE;

  QuoTime time = quo_trace_time (trace, QUO_FIGURE_MOMENT (self, last)->event);

  return quo_trace_time (trace, self->end - 1) - time
         > MAX (time - quo_trace_time (trace, self->first), QUO_SECOND);
}

static void
draw_other_ticks (const QuoFigureRow *self, const QuoNotation *notation, GArray *ticks)
{
  for (guint round = 0; round < 2; round++)
    for (guint m = 1; m < QUO_FIGURE_LAST (self); m++)
      if (!QUO_FIGURE_MOMENT (self, m)->is_border
          && (round > 0 || QUO_FIGURE_MOMENT (self, m - 1)->is_border))
        draw_tick (self, notation, ticks, m, round > 0 ? TICK_DISTANCE : 10);
}

/* Whether the axis breaks between a step and the next one, or the end of the row. */
gboolean
quo_figure_has_break (const QuoFigureRow *self, guint before, guint moment)
{
  const QuoFigureContent *figure = self->figure;
  gboolean is_short_tail = moment == QUO_FIGURE_LAST (self)
                           && QUO_FIGURE_X (self, moment) - QUO_FIGURE_X (self, before) < 40
                           && !has_long_tail (self);
  QuoTime period = quo_trace_time (figure->trace, figure->story->end - 1)
                   - quo_trace_time (figure->trace, figure->story->first);

  return !is_short_tail
         && (double) quo_figure_idle_time (self, before, moment) > BREAK_SHARE * (double) period;
}

/* Draws a button of the window over @box, which unfolds messages. */
static void
draw_unfolder (QuoScene *scene, QuoBox box, guint32 event, const char *title)
{
  QuoPen pen = { .style = QUO_STYLE_SELECTION,
                 .paint = QUO_PAINT_FILL,
                 .opacity = 0.1F,
                 .id = quo_thing_id (QUO_THING_QUIET, event),
                 .title = title };

  quo_scene_mark_controls (scene, quo_scene_add_rectangle (scene, &pen, box.x, box.y, box.width,
                                                           box.height, 4));
}

static void
draw_break (const QuoFigureRow *self,
            const QuoNotation *notation,
            const QuoFigureMoment *before,
            const QuoFigureMoment *after,
            double y)
{
  QuoTrace *trace = self->figure->trace;
  double x = (before->x + after->x) / 2;

  quo_mark_break (notation, y, x);
  if (!self->figure->is_live)
    return;

  guint32 event = quo_trace_find (trace, quo_trace_time (trace, before->event));

  while (event < after->event && !quo_figure_omits_message (self->figure->story, event))
    event++;
  if (event < after->event)
    draw_unfolder (notation->scene, quo_glyph_box (x - 10, y - 7, 20, 14), event,
                   _ ("Show the messages in this break"));
}

/* Times are written after the pauses, which break the axis, then where phases begin, and then wherever
 * there is much room. */
void
quo_figure_draw_axis (const QuoFigureRow *self, const QuoNotation *notation)
{
  g_autoptr (GArray) ticks = g_array_new (FALSE, FALSE, sizeof (Tick));
  double y = self->size.y - AXIS_HEIGHT + 7;
  const QuoFigureMoment *before = NULL;

  if (!has_axis (self->figure))
    return;
  quo_scene_add_line (notation->scene, QUO_PEN (.style = QUO_STYLE_LINK),
                      self->area.x + QUO_FIGURE_INSET, y, self->size.x - QUO_FIGURE_INSET, y);
  if (has_long_tail (self))
    draw_tick (self, notation, ticks, QUO_FIGURE_LAST (self), 8);
  for (guint m = 1; m < self->moments->len; m++)
    {
      const QuoFigureMoment *moment = QUO_FIGURE_MOMENT (self, m);

      if (moment->is_border && m < QUO_FIGURE_LAST (self))
        continue;
      if (before == NULL
          || quo_figure_has_break (self, (guint) (before - QUO_FIGURE_MOMENT (self, 0)), m))
        {
          if (before != NULL)
            draw_break (self, notation, before, moment, y);
          draw_tick (self, notation, ticks, m, 8);
        }
      before = moment;
    }
  draw_other_ticks (self, notation, ticks);
}

/* Returns the QuoLegendKey flags of the marks that need an explanation. */
guint
quo_figure_legend_keys (const QuoFigureRow *self)
{
  static const guint tips[QUO_TIP_NONE] = { [QUO_TIP_REFUSAL] = QUO_LEGEND_REFUSAL,
                                            [QUO_TIP_LOSS] = QUO_LEGEND_LOSS,
                                            [QUO_TIP_COPY] = QUO_LEGEND_COPY };
  static const guint chips[] = { [QUO_STORED_VALUE] = QUO_LEGEND_STORED,
                                 [QUO_STORED_PENDING] = QUO_LEGEND_PENDING,
                                 [QUO_STORED_LOSER] = QUO_LEGEND_LOSER };
  guint keys = 0;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, i);

      keys |= tips[arrow->mark.tip] | (arrow->mark.is_response ? QUO_LEGEND_RESPONSE : 0)
              | (arrow->is_context ? QUO_LEGEND_CONTEXT : 0);
    }
  for (guint i = 0; i < self->values->len; i++)
    keys |= chips[QUO_FIGURE_VALUE (self, i)->kind];
  if ((keys & (QUO_LEGEND_PENDING | QUO_LEGEND_LOSER)) == 0)
    keys &= ~(guint) QUO_LEGEND_STORED;
  return (self->figure->hidden & QUO_FIGURE_LEGEND) == 0 ? keys : 0;
}

static char *
footnote_text (const QuoFigureContent *self, QuoScene *scene)
{
  g_autofree char *counts = quo_caption_footnote (self->story);

  if ((self->hidden & QUO_FIGURE_COUNTS) != 0)
    {
      if (scene != NULL && *counts != '\0')
        quo_scene_add_omission (scene, counts);
      if (scene != NULL && self->hidden_text != NULL)
        quo_scene_add_omission (scene, self->hidden_text);
      return g_strdup ("");
    }

  GString *text = g_string_new (counts);

  quo_sentences_append (text, self->hidden_text);
  if (!self->shows_keys || self->omits_keys)
    {
      g_autofree char *keys = g_strjoinv (", ", self->keys);

      quo_sentences_append_printf (text,
                                   self->keys[1] == NULL ? _ ("Lanes show the key %s.")
                                                         : _ ("Lanes show the keys %s."),
                                   quo_cards_key_name (self->cards, keys));
    }
  if (quo_trace_step_length (self->trace) == 0)
    quo_sentences_append (text, _ ("Not to scale."));
  return g_strchug (g_string_free (text, FALSE));
}

/* Draws the legend from @top in lines that end at @width, and returns its height. */
static double
draw_legend (const QuoFigureContent *self, QuoScene *scene, guint keys, double width, double top)
{
  QuoNotation notation = self->notation;
  double y = top;

  notation.scene = scene;
  while (keys != 0)
    {
      guint line = quo_mark_legend_line (&self->notation, keys, width);
      double length = quo_mark_legend (&self->notation, line, (QuoPoint){ 0 });

      quo_mark_legend (&notation, line, quo_glyph_point (width - length, y + LEGEND_LINE / 2));
      keys &= ~line;
      y += LEGEND_LINE;
    }
  return y - top;
}

/* Draws the footnote and the legend below rows of the size @above, side by side if there is room.
 * Returns their height. Without @scene, they are only measured. */
static double
draw_footnote_and_legend (const QuoFigureContent *self, QuoScene *scene, guint keys, QuoPoint above)
{
  QuoNotation notation = self->notation;
  g_autofree char *text = footnote_text (self, scene);
  double legend = quo_mark_legend (&notation, keys, (QuoPoint){ 0 });
  double width = self->foot_width > 0 ? fminf (above.x, self->foot_width) : above.x;
  double beside = width - legend - 20;
  gboolean is_stacked
    = keys != 0 && quo_mark_text_size (&notation, QUO_FONT_BODY, text).x > 1.8 * beside;
  g_autofree char *lines
    = *text != '\0' ? quo_mark_wrap (&notation, QUO_FONT_BODY, text, is_stacked ? width : beside)
                    : NULL;
  double height = quo_mark_text_size (&notation, QUO_FONT_BODY, lines).y;
  double legend_height = draw_legend (self, NULL, keys, width, 0);
  double total = is_stacked ? height + legend_height : MAX (height + 2, legend_height);

  notation.scene = scene;
  if (scene == NULL)
    return total;
  draw_legend (self, scene, keys, width,
               above.y + (is_stacked ? 0 : (total - legend_height) / 2 + 1));

  double middle = above.y + (is_stacked ? total - height / 2 : total / 2 + 1);

  quo_mark_text (&notation, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED), quo_glyph_point (0, middle),
                 lines);
  if (self->is_live && lines != NULL
      && self->story->omitted.n_periodic + self->story->omitted.n_other > 0)
    draw_unfolder (scene,
                   quo_glyph_box (-4, middle - height / 2 - 1,
                                  quo_mark_text_size (&notation, QUO_FONT_BODY, lines).x + 8,
                                  height + 2),
                   self->story->end, _ ("Show more messages"));
  return total;
}

/* Likewise, with the overview between the rows and the footnote. */
double
quo_figure_draw_foot (const QuoFigureContent *self, QuoScene *scene, guint keys, QuoPoint above)
{
  float overview = self->has_overview ? QUO_OVERVIEW_HEIGHT : 0;

  if (self->has_overview && scene != NULL)
    quo_figure_draw_overview (self, scene, above);
  return overview
         + draw_footnote_and_legend (self, scene, keys, (QuoPoint){ above.x, above.y + overview });
}
