/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The time range to export or copy. A drag along the axis selects it: the gesture's time is the end
 * that stays, and its target time the one that moves. */

#include "canvas/clock-text.h"
#include "canvas/gestures/gesture.h"
#include "diagram/shared/axis/moment.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Of the bar and of the tags at the ends, px. */
#define BUTTON_HEIGHT 30
#define TAG_HEIGHT    20
#define PAD           6

/* The gesture's detail. The parts of the bar come first. */
enum
{
  PART_LENGTH,
  PART_EXPORT,
  PART_COPY,
  PART_END,
  PART_AXIS
};

/* All in view px. */
typedef struct
{
  QuoStrip strip;
  double axis_start; /* across the lanes; 0 if the axis comes before them */
  QuoTime times[2];
  double places[2]; /* along the axis */
  char labels[PART_END][96];
  QuoBox parts[PART_END];
  QuoBox bar;
} Range;

typedef struct
{
  QuoTime from; /* what a picture of the whole run shows of it; */
  QuoTime to;   /* 0: up to the end */
} Stretch;

QUO_DEFINE_PRIVATE_PART (Stretch, stretch_of, NULL, NULL)

static gboolean
has_range (QuoCanvas *canvas)
{
  return stretch_of (canvas)->from > 0 || stretch_of (canvas)->to > 0;
}

static void
place_bar (Range *self, QuoCanvas *canvas)
{
  g_autofree char *length = quo_time_format_short (self->times[1] - self->times[0], 4);
  gboolean has_steps = quo_moment_is_step (quo_canvas_run (canvas));
  const char *labels[] = { has_steps ? _ ("Range") : length, _ ("Export…"), _ ("Copy") };
  double width = PAD, height = BUTTON_HEIGHT + 2 * PAD;

  for (guint i = 0; i < PART_END; i++)
    {
      double text
        = quo_metrics_get_width (quo_canvas_metrics (canvas), QUO_FONT_STRONG, 0, labels[i]);

      g_strlcpy (self->labels[i], labels[i], sizeof self->labels[i]);
      self->parts[i] = quo_glyph_box (width, PAD, ceil (text) + 4 * PAD, BUTTON_HEIGHT);
      width += self->parts[i].width + PAD;
    }

  double along = self->places[1] + 2 * PAD;
  double across = self->axis_start > 0 ? self->axis_start - height - PAD : self->strip.axis + 3 * PAD;
  double x = self->strip.is_sideways ? along : across, y = self->strip.is_sideways ? across : along;

  self->bar
    = quo_glyph_box (CLAMP (x, PAD, quo_canvas_view (canvas)->viewport.width - width - 3 * PAD),
                     CLAMP (y, PAD, quo_canvas_view (canvas)->viewport.height - height - 3 * PAD),
                     width, height);
  for (guint i = 0; i < PART_END; i++)
    {
      self->parts[i].x += self->bar.x;
      self->parts[i].y += self->bar.y;
    }
}

/* A figure has no strip, but its lane map locates its axis. */
static gboolean
find_axis (Range *self, QuoCanvas *canvas, QuoTime from, QuoTime to)
{
  QuoBox box;

  if (quo_diagram_strip (quo_canvas_peek_diagram (canvas), quo_canvas_view (canvas), from, to,
                         &self->strip))
    return TRUE;
  if (!quo_gesture_axis_box (canvas, &box))
    return FALSE;
  self->strip = (QuoStrip){ .head = box.x, .axis = box.height, .is_sideways = TRUE };
  self->axis_start = box.y;
  return TRUE;
}

/* Returns FALSE if the view has no time axis. */
static gboolean
lay_out (Range *self, QuoCanvas *canvas, QuoTime from, QuoTime to)
{
  *self = (Range){
    .times = { from, to > 0 ? to : MAX (quo_document_end (quo_canvas_document (canvas)), from) }
  };
  if (quo_canvas_peek_diagram (canvas) == NULL || !find_axis (self, canvas, from, to))
    return FALSE;
  for (guint i = 0; i < 2; i++)
    {
      double edge = i == 0 ? self->strip.from : self->strip.to;
      QuoLaneSpot spot;
      QuoPoint point;

      if (!quo_gesture_lane_at (canvas, (QuoPoint){ 0 }, &spot)
          || !quo_gesture_lane_point (canvas, spot.participant, self->times[i], &point))
        point = quo_glyph_point (edge - quo_canvas_view (canvas)->viewport.x,
                                 edge - quo_canvas_view (canvas)->viewport.y);
      self->places[i] = self->strip.is_sideways ? point.x : point.y;
    }
  place_bar (self, canvas);
  return TRUE;
}

/* Shades the view from @from to @to along the axis, except for the names of the lanes. */
static void
shade (const Range *self, QuoScene *scene, const QuoView *view, double from, double to, float opacity)
{
  from = MAX (from, self->strip.head);
  to = MIN (to, self->strip.is_sideways ? view->viewport.width : view->viewport.height);
  if (from < to)
    quo_glyph_rectangle (
      scene, QUO_PEN (.style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_FILL, .opacity = opacity),
      self->strip.is_sideways ? quo_glyph_box (from, 0, to - from, view->viewport.height)
                              : quo_glyph_box (0, from, view->viewport.width, to - from), 0);
}

static void
draw_centred (QuoScene *scene, QuoBox box, QuoStyle style, QuoFont font, const char *text)
{
  quo_glyph_text (scene, QUO_PEN (.style = style, .font = font, .align = QUO_ALIGN_MIDDLE),
                  box.x + box.width / 2, box.y + box.height / 2, text);
}

/* Erases the labels of the axis that @tag would partly cover. */
static void
clear_axis (const Range *self, QuoScene *diagram, QuoScene *scene, QuoBox tag)
{
  for (guint i = 0; i < quo_scene_get_n_items (diagram); i++)
    {
      QuoBox box = quo_scene_get_bounds (diagram, i);

      if (quo_scene_get_style (diagram, i) == QUO_STYLE_TEXT_MUTED && quo_boxes_overlap (&box, &tag)
          && (self->strip.is_sideways ? box.y + box.height : box.x + box.width)
               < self->axis_start + self->strip.axis + (self->axis_start > 0 ? PAD : 0))
        quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                             box, 0);
    }
}

/* The tags of a short range move apart. */
static void
draw_range (const Range *self, QuoCanvas *canvas, QuoScene *scene)
{
  double middle = (self->places[0] + self->places[1]) / 2;

  for (guint i = 0; i < 2; i++)
    {
      g_autofree char *time = quo_clock_text_in (quo_canvas_document (canvas), self->times[i]);
      double width = quo_glyph_width (scene, QUO_FONT_SMALL_STRONG, time) + 2 * PAD;
      double place = self->places[i], half = (self->strip.is_sideways ? width : TAG_HEIGHT) / 2;
      double start = (i == 0 ? fmin (place, middle - half) : fmax (place, middle + half)) - half;
      QuoBox tag = self->strip.is_sideways ? quo_glyph_box (start, self->axis_start + 4, width, TAG_HEIGHT)
                                           : quo_glyph_box (4, start, width, TAG_HEIGHT);

      if (place < self->strip.head)
        continue;
      clear_axis (self, quo_canvas_peek_scene (canvas), scene, tag);
      quo_scene_set_layer (scene, QUO_LAYER_MOVING);
      shade (self, scene, quo_canvas_view (canvas), place - 0.5, place + 0.5, 1);
      quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), tag, 4);
      quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_SELECTION, .width = 1.5f,
                                           .paint = QUO_PAINT_STROKE), tag, 4);
      draw_centred (scene, tag, QUO_STYLE_ACCENT, QUO_FONT_SMALL_STRONG, time);
      quo_scene_set_layer (scene, QUO_LAYER_STILL);
    }
  shade (self, scene, quo_canvas_view (canvas), self->places[0], self->places[1], 0.14f);
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
}

static void
draw_idle (const QuoGesture *self, QuoScene *scene)
{
  QuoCanvas *canvas = self->canvas;
  Range range;

  if (!has_range (canvas)
      || !lay_out (&range, canvas, stretch_of (canvas)->from, stretch_of (canvas)->to))
    return;
  draw_range (&range, canvas, scene);
  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), range.bar, 9);
  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL), range.parts[PART_COPY], 6);
  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_FILL),
                       range.parts[PART_EXPORT], 6);
  for (guint i = 0; i < PART_END; i++)
    draw_centred (scene, range.parts[i], i == PART_EXPORT ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                  i == PART_COPY ? QUO_FONT_BODY : QUO_FONT_STRONG, range.labels[i]);
}

static gboolean
spans_time (const QuoGesture *self)
{
  return self->detail >= PART_END && self->time != self->target_time;
}

static void
draw (const QuoGesture *self, QuoScene *scene)
{
  Range range;

  if (self->is_dragging && spans_time (self)
      && lay_out (&range, self->canvas, MIN (self->time, self->target_time),
                  MAX (self->time, self->target_time)))
    draw_range (&range, self->canvas, scene);
}

/* Returns -1 in a view without lanes. */
static QuoTime
time_at_pointer (QuoGesture *self)
{
  QuoLaneSpot spot;

  if (!quo_gesture_lane_at (self->canvas, self->pointer, &spot))
    return -1;
  return MIN (spot.time, quo_document_end (quo_canvas_document (self->canvas)));
}

static gboolean
find (QuoGesture *self)
{
  QuoCanvas *canvas = self->canvas;
  QuoBox pointer = { self->pointer.x, self->pointer.y, 1, 1 };
  Range range;

  if (!lay_out (&range, canvas, stretch_of (canvas)->from, stretch_of (canvas)->to))
    return FALSE;
  for (self->detail = 0; has_range (canvas) && self->detail < PART_END; self->detail++)
    if (quo_boxes_overlap (&pointer, &range.parts[self->detail]))
      return TRUE;

  double along = range.strip.is_sideways ? pointer.x : pointer.y;
  double across = (range.strip.is_sideways ? pointer.y : pointer.x) - range.axis_start;
  guint nearer = 2 * along > range.places[0] + range.places[1] ? 1 : 0;
  gboolean is_end = has_range (canvas) && fabs (along - range.places[nearer])
                                          <= QUO_GESTURE_REACH * (range.strip.is_sideways ? 2 : 1);

  if (across < 0 || across >= range.strip.axis || along < range.strip.head
      || time_at_pointer (self) < 0)
    return FALSE;
  /* A count among the times is a button. */
  if (!is_end && quo_thing_kind (quo_canvas_hit (canvas, pointer.x, pointer.y)) == QUO_THING_QUIET)
    return FALSE;
  self->detail = is_end ? PART_END : PART_AXIS;
  self->time = is_end ? range.times[1 - nearer] : time_at_pointer (self);
  self->label = has_range (canvas) ? NULL : g_strdup (_ ("Drag to select a range"));
  return TRUE;
}

static void
move (QuoGesture *self)
{
  self->target_time = time_at_pointer (self);
}

static void
end (QuoGesture *self)
{
  if (spans_time (self))
    quo_canvas_set_stretch (self->canvas, MIN (self->time, self->target_time),
                            MAX (self->time, self->target_time));
}

static gboolean
click (QuoGesture *self, int n_press)
{
  if (self->detail == PART_EXPORT)
    quo_canvas_send_action (self->canvas, "win.export", "s", "");
  else if (self->detail == PART_COPY)
    quo_canvas_send_action (self->canvas, "win.copy-picture", NULL);
  else if (self->detail == PART_AXIS)
    quo_canvas_set_stretch (self->canvas, 0, 0);
  return TRUE;
}

/* Esc goes on to clear the selection. */
static gboolean
press_key (QuoGesture *self, guint key, guint modifiers)
{
  if (key == QUO_KEYVAL_ESCAPE)
    quo_canvas_set_stretch (self->canvas, 0, 0);
  return FALSE;
}

const QuoGestureClass quo_range_gesture = {
  .cursor = "pointer",
  .is_read_only = TRUE,
  .find = find,
  .draw = draw,
  .draw_idle = draw_idle,
  .move = move,
  .end = end,
  .click = click,
  .key = press_key,
};

/* Sets one end of the exported stretch to the time shown, or clears it if it is there. */
void
quo_canvas_bound_stretch (QuoCanvas *self, gboolean is_end)
{
  QuoTime time = quo_document_time (quo_canvas_document (self));
  QuoTime from = stretch_of (self)->from;
  QuoTime to = stretch_of (self)->to;

  if (is_end)
    to = time == to ? 0 : time;
  else
    from = time == from ? 0 : time;
  if (to > 0 && from >= to)
    {
      from = is_end ? 0 : from;
      to = is_end ? to : 0;
    }
  quo_canvas_set_stretch (self, from, to);
}

/**
 * quo_canvas_set_stretch:
 * @from: a time of the run
 * @to: a later one; 0: the end
 *
 * Chooses the part of the run that pictures of it show.
 */
void
quo_canvas_set_stretch (QuoCanvas *self, QuoTime from, QuoTime to)
{
  stretch_of (self)->from = from;
  stretch_of (self)->to = to;
  quo_canvas_redraw (self);
  g_signal_emit_by_name (self, "range-changed");
}

/**
 * quo_canvas_get_stretch:
 * @ret_from: (out): where pictures of the run begin
 * @ret_to: (out): where they end; 0: at the end of the run
 */
void
quo_canvas_get_stretch (QuoCanvas *self,
                              QuoTime *ret_from,
                              QuoTime *ret_to)
{
  *ret_from = stretch_of (self)->from;
  *ret_to = stretch_of (self)->to;
}
