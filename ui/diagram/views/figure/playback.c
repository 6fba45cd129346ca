/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What moves with the playhead of a figure: the veil over the future, and the arrows in flight.
 * draw.c puts what has already happened above them. */

#include "diagram/views/figure/timeline.h"

#include "base/each.h"

#include <math.h>

static void
draw_veil (QuoScene *scene, double left, double top, double right, double bottom)
{
  if (left < right)
    quo_scene_add_rectangle (scene,
                             QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH,
                                      .opacity = 1 - QUO_MARK_FUTURE),
                             left, top, right - left, bottom - top, 0);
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
  draw_veil (scene, now, self->area.y, self->size.x,
             self->size.y - quo_figure_axis_height (self->figure));
  /* The heading of the current phase stays readable. */
  quo_each (const QuoFigurePhase, phase, self->phases)
    if (!quo_figure_is_past (self, phase->start))
      draw_veil (scene, QUO_FIGURE_X (self, phase->start), 0, QUO_FIGURE_X (self, phase->end),
                 self->area.y);
  quo_each (const QuoFigureArrow, arrow, self->arrows)
    if (quo_figure_is_past (self, arrow->start) && !quo_figure_is_past (self, arrow->end))
      draw_in_flight (&notation, arrow, now);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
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
