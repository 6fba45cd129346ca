/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What moves with the playhead of a figure: the veil over the future, and the arrows in flight.
 * draw.c puts what has already happened above them. */

#include "diagram/views/figure/timeline.h"

#include "base/each.h"
#include "diagram/shared/lanes/motion.h"

#include <math.h>

static void
draw_veil (const QuoFigureRow *self, QuoScene *scene, QuoBox box)
{
  if (box.width > 0)
    quo_scene_add_rectangle (scene,
                             QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH,
                                      .opacity = self->omits_future ? 1 : 1 - QUO_MARK_FUTURE),
                             box.x, box.y, box.width, box.height, 0);
}

static void
draw_empty_lanes (const QuoFigureRow *self, const QuoNotation *notation, double from)
{
  for (guint lane = 0; lane < self->lanes->len; lane++)
    quo_mark_band (notation, &(QuoBandMark){ { .opacity = QUO_MARK_CONTEXT },
                                             QUO_LANE_IDLE,
                                             QUO_FIGURE_Y (self, lane),
                                             from,
                                             self->size.x - QUO_FIGURE_INSET });
}

static QuoPoint
find_flight (const QuoMessageMark *mark, double now)
{
  double share = fmin ((now - mark->from.x) / fmax (mark->to.x - mark->from.x, 1e-3), 1);

  return quo_glyph_point (mark->from.x + share * (mark->to.x - mark->from.x),
                          mark->from.y + share * (mark->to.y - mark->from.y));
}

static void
draw_in_flight (const QuoNotation *notation, const QuoFigureArrow *arrow, double now)
{
  QuoMessageMark mark = arrow->mark;

  if (now <= mark.from.x)
    return;
  mark.to = find_flight (&mark, now);
  mark.tip = QUO_TIP_FLIGHT;
  mark.ink.id = 0;
  mark.hides_dot = arrow->start == 0;
  quo_mark_message (notation, &mark);
}

/* Draws the moving layer of a row that has a future, with the playhead at @now. */
void
quo_figure_draw_playback (const QuoFigureRow *self, QuoScene *scene, double now)
{
  QuoNotation notation = self->figure->notation;

  g_assert (self->n_past > 0);
  notation.scene = scene;
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  draw_veil (self, scene,
             quo_glyph_box (now, self->area.y, self->size.x - now,
                            self->size.y - quo_figure_axis_height (self->figure) - self->area.y));
  if (self->omits_future && now < self->size.x - QUO_FIGURE_INSET)
    draw_empty_lanes (self, &notation, now);
  /* The heading of the current phase stays readable. */
  quo_each (const QuoFigurePhase, phase, self->phases)
    if (!quo_figure_is_past (self, phase->start))
      draw_veil (self, scene,
                 quo_glyph_box (QUO_FIGURE_X (self, phase->start), 0,
                                QUO_FIGURE_X (self, phase->end) - QUO_FIGURE_X (self, phase->start),
                                self->area.y));
  quo_each (const QuoFigureArrow, arrow, self->arrows)
    if (quo_figure_is_past (self, arrow->start) && !quo_figure_is_past (self, arrow->end))
      draw_in_flight (&notation, arrow, now);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}

/* Draws the tokens of the messages that are in flight after @n_events, with the playhead at @now. */
void
quo_figure_draw_tokens (const QuoFigureRow *self, QuoScene *scene, guint32 n_events, double now)
{
  QuoMessageTokens tokens = { self->figure->notation, self->figure->trace, self->area };

  tokens.notation.scene = scene;
  quo_each (const QuoFigureArrow, arrow, self->arrows)
    {
      const QuoFlight *flight = &arrow->flight;

      if (flight->send < n_events && flight->end >= n_events && flight->end < self->end)
        quo_message_tokens_draw (&tokens, flight->send, &arrow->mark,
                                 find_flight (&arrow->mark, fmax (now, arrow->mark.from.x)));
    }
}

/* Marks the messages in flight of a row that is fully drawn. */
void
quo_figure_draw_flights (const QuoFigureRow *self, QuoScene *scene, double now)
{
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  quo_each (const QuoFigureArrow, arrow, self->arrows)
    if (arrow->mark.from.x < now && now < arrow->mark.to.x)
      quo_mark_flight (scene, 0, find_flight (&arrow->mark, now));
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}
