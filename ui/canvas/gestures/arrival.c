/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Dragging an arrowhead changes when its message arrives. The handle is the head, and the anchor is
 * the tail. */

#include "canvas/gestures/gesture.h"
#include "document/script.h"
#include "document/solving.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Among more arrows, a ring shows only under the pointer. */
#define RINGED_ARROWS_MAX 20
/* A ring rests this far beyond the tip of its arrow, px. */
#define RING_OFFSET 1.0F

static gboolean
get_flight (const QuoGesture *self, guint64 thing, QuoFlight *ret_flight)
{
  return quo_canvas_diagram_class (self->canvas)->map_lanes != NULL
         && quo_thing_kind (thing) == QUO_THING_EVENT
         && quo_trace_flight (quo_run_index (self->run), (guint32) quo_thing_index (thing),
                              ret_flight)
         && !ret_flight->is_copy;
}

/* Returns whether the scene's @item is an arrow that may end near the pointer. */
static gboolean
get_arrow (const QuoGesture *self, guint item, QuoPoint *ret_tail, QuoPoint *ret_head)
{
  QuoScene *scene = quo_canvas_peek_scene (self->canvas);
  QuoBox bounds = quo_scene_get_bounds (scene, item);
  guint64 thing = quo_scene_get_id (scene, item);
  QuoFlight flight;

  if (!quo_boxes_overlap (&bounds,
                          &(QuoBox){ self->pointer.x - 128, self->pointer.y - 128, 256, 256 })
      || !get_flight (self, thing, &flight) || flight.send != quo_thing_index (thing))
    return FALSE;
  return quo_scene_get_ends (scene, item, ret_tail, ret_head)
         || (quo_scene_get_primitive (scene, item) == QUO_PRIMITIVE_CURVE
             && flight.end != QUO_NO_EVENT
             && quo_gesture_lane_point (self->canvas, flight.from, flight.sent, ret_tail)
             && quo_gesture_lane_point (self->canvas, flight.to, flight.ended, ret_head));
}

/* The mark of a delivery, or of the value that it stores, is a part of its arrowhead. */
static gboolean
find (QuoGesture *self)
{
  double nearest = QUO_GESTURE_REACH;
  QuoPoint tail, head;
  QuoLaneSpot spot;
  QuoFlight hit;

  if (!quo_gesture_lane_at (self->canvas, self->pointer, &spot) || !spot.is_inside)
    return FALSE;

  guint64 mark = quo_canvas_hit (self->canvas, self->pointer.x, self->pointer.y);
  QuoTrace *trace = quo_run_trace (self->run);

  if (quo_thing_kind (mark) == QUO_THING_EVENT
      && quo_trace_kind (trace, (guint32) mark) == QUO_EVENT_SYNC)
    mark = quo_thing_id (QUO_THING_EVENT, quo_trace_cause (trace, (guint32) mark));

  gboolean is_delivery = get_flight (self, mark, &hit) && hit.end == quo_thing_index (mark);

  for (guint i = 0; i < quo_scene_get_n_items (quo_canvas_peek_scene (self->canvas)); i++)
    if (get_arrow (self, i, &tail, &head))
      {
        guint64 thing = quo_scene_get_id (quo_canvas_peek_scene (self->canvas), i);
        double distance = hypotf (head.x - self->pointer.x, head.y - self->pointer.y);

        if (is_delivery && hit.send == quo_thing_index (thing))
          distance = fmin (distance, QUO_GESTURE_REACH - 1);
        if (distance >= nearest)
          continue;
        nearest = distance;
        self->thing = thing;
        self->handle = head;
        self->anchor = tail;
      }
  return self->thing != 0;
}

static void
move_to (QuoGesture *self, const QuoFlight *flight, QuoTime time)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (self->run));
  g_autofree char *when = quo_time_format_short (time, 4);
  g_autofree char *shift = quo_time_format_short (ABS (time - flight->ended), 3);
  g_autoptr (QuoScenario) scenario
    = quo_document_with_given (quo_canvas_document (self->canvas), self->scenario);

  self->target_time = time;
  self->edited
    = quo_script_with_arrival (scenario, self->run, flight->send, time, self->trial, &self->error);
  /* Translators: a kind of message, and a time. */
  self->name = g_strdup_printf (_ ("%s arrives at %s"),
                                quo_declaration_message (declaration, flight->message)->id, when);
  self->label = flight->end == QUO_NO_EVENT
                  ? g_strdup_printf (_ ("released at %s"), when)
                  : g_strconcat (time < flight->ended ? "−" : "+", shift, NULL);
}

/* The script states a delay as a duration, which is therefore what should be as round as @time. */
static QuoTime
round_delay (const QuoGesture *self, const QuoFlight *flight, QuoTime time)
{
  QuoTime step = QUO_MILLISECOND;

  if (flight->end == QUO_NO_EVENT || time <= flight->sent
      || (time < flight->arrived && quo_trace_obstacle (quo_run_index (self->run), flight) == NULL))
    return time;
  /* Neighbouring rows may be less than a step apart, and a move must not be rounded away. */
  while (time % step != 0 || (step > 1 && step > ABS (time - flight->arrived)))
    step /= 10;
  time = flight->arrived + llround ((double) (time - flight->arrived) / (double) step) * step;
  return MAX (time, flight->sent);
}

static void
move (QuoGesture *self)
{
  QuoFlight flight;
  QuoLaneSpot spot;

  if (get_flight (self, self->thing, &flight)
      && quo_gesture_lane_at (self->canvas, self->pointer, &spot)
      && fabsf (spot.is_sideways ? self->pointer.x - self->handle.x
                                 : self->pointer.y - self->handle.y)
           >= QUO_GESTURE_SNAP)
    move_to (self, &flight, round_delay (self, &flight, spot.time));
}

/* Whether each message has a row, and so an arrow that ends level. */
static gboolean
has_rows (const QuoGesture *self)
{
  return quo_canvas_view (self->canvas)->interaction.frozen != NULL
         && quo_canvas_view (self->canvas)->interaction.frozen->rows != NULL;
}

static void
draw_ghost (const QuoGesture *self, const QuoFlight *flight, QuoScene *scene)
{
  QuoPoint tail = self->anchor, head = self->handle;
  QuoPen pen
    = { .style = QUO_STYLE_TEXT_MUTED, .head = QUO_HEAD_FILLED, .width = 1.5F, .opacity = 0.4F };
  g_autofree char *latency = quo_time_format_short (flight->ended - flight->sent, 3);

  quo_scene_add_line (scene, &pen, tail.x, has_rows (self) ? head.y : tail.y, head.x, head.y);
  if (flight->end != QUO_NO_EVENT)
    quo_scene_add_printf (scene,
                          QUO_PEN (.style = pen.style,
                                   .align = head.x < tail.x ? QUO_ALIGN_END : QUO_ALIGN_START,
                                   .plate = TRUE),
                          head.x + copysignf (8, head.x - tail.x), head.y + 4,
                          /* Translators: how long a message took before it was dragged. */
                          _ ("was %s"), latency);
}

/* Returns the end of the previewed arrow if that has reached @head in time, or else @head. A value
 * on the lane may shorten the arrow. */
static QuoPoint
align_head (const QuoGesture *self, QuoPoint head, gboolean is_sideways)
{
  QuoPoint from, to;

  for (guint i = 0; i < quo_scene_get_n_items (quo_canvas_peek_scene (self->canvas)); i++)
    if (quo_scene_get_ends (quo_canvas_peek_scene (self->canvas), i, &from, &to)
        && hypotf (from.x - self->anchor.x, has_rows (self) ? 0 : from.y - self->anchor.y)
             < QUO_GESTURE_REACH
        && hypotf (to.x - head.x, to.y - head.y) < 4 * QUO_GESTURE_REACH
        && fabsf (is_sideways ? to.x - head.x : to.y - head.y) < 2 * QUO_GESTURE_SNAP)
      return to;
  return head;
}

static void
draw (const QuoGesture *self, QuoScene *scene)
{
  QuoPoint head = self->handle;
  QuoFlight flight;
  QuoLaneSpot spot;

  if (self->edited != NULL && get_flight (self, self->thing, &flight)
      && quo_gesture_lane_at (self->canvas, self->pointer, &spot))
    {
      head = spot.is_sideways ? (QuoPoint){ spot.point.x, head.y }
                              : (QuoPoint){ head.x, spot.point.y };
      head = align_head (self, head, spot.is_sideways);
      draw_ghost (self, &flight, scene);
      quo_scene_add_line (scene,
                          QUO_PEN (.style = QUO_STYLE_ACCENT, .width = 3, .head = QUO_HEAD_FILLED),
                          self->anchor.x, has_rows (self) ? head.y : self->anchor.y, head.x,
                          head.y);
    }
  quo_gesture_draw_handle (scene, QUO_HANDLE_RING, head);
}

/* Simultaneous arrivals may have separate rows, so the drawn arrow says where @flight ends. */
static gboolean
find_arrival (const QuoGesture *self, const QuoFlight *flight, QuoPoint *ret_point)
{
  QuoScene *drawn = quo_canvas_peek_scene (self->canvas);
  QuoPoint tail, head;
  QuoLaneSpot spot;
  guint item = 0;

  if (!quo_gesture_lane_point (self->canvas, flight->to, flight->ended, ret_point)
      || !quo_gesture_lane_at (self->canvas, *ret_point, &spot))
    return FALSE;
  if (!spot.is_sideways
      && quo_scene_find_by_id (drawn, quo_thing_id (QUO_THING_EVENT, flight->send), &item)
      && quo_scene_get_ends (drawn, item, &tail, &head))
    ret_point->y = head.y;
  return TRUE;
}

static void
draw_selection (const QuoGesture *self, QuoScene *scene)
{
  QuoFlight flight;
  QuoLaneSpot spot;
  QuoPoint head;

  if (get_flight (self, self->thing, &flight) && flight.end != QUO_NO_EVENT
      && flight.fate != QUO_FLIGHT_LOST && !quo_canvas_view (self->canvas)->content.hides_future
      && find_arrival (self, &flight, &head) && quo_gesture_lane_at (self->canvas, head, &spot)
      && spot.is_inside)
    quo_gesture_draw_handle (scene, QUO_HANDLE_RING, head);
}

/* A client's arrows end at its operation, which has a grip, so only those between nodes have rings. */
static void
draw_rings (const QuoGesture *self, const QuoGesture *hovered, QuoScene *scene)
{
  QuoScene *drawn = quo_canvas_peek_scene (self->canvas);
  g_autoptr (GHashTable) sends = g_hash_table_new (NULL, NULL);
  QuoPoint rings[RINGED_ARROWS_MAX], tail, head;
  guint n_rings = 0;
  QuoFlight flight;
  QuoBox area;

  if (!quo_gesture_lanes_box (self->canvas, &area))
    return;
  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      guint64 thing = quo_scene_get_id (drawn, i);
      gboolean is_arrow = quo_scene_get_ends (drawn, i, &tail, &head)
                          && get_flight (self, thing, &flight)
                          && flight.send == quo_thing_index (thing);

      if (!is_arrow || !g_hash_table_add (sends, GUINT_TO_POINTER (flight.send)))
        continue;
      if (g_hash_table_size (sends) > RINGED_ARROWS_MAX)
        return;

      float share = RING_OFFSET / fmaxf (hypotf (head.x - tail.x, head.y - tail.y), 1);

      if (flight.fate == QUO_FLIGHT_DELIVERED
          && MAX (flight.from, flight.to) < quo_scenario_n_nodes (self->scenario)
          && quo_boxes_overlap (&area, &(QuoBox){ head.x, head.y, 0, 0 }))
        rings[n_rings++]
          = (QuoPoint){ head.x + share * (head.x - tail.x), head.y + share * (head.y - tail.y) };
    }
  for (guint i = 0; i < n_rings; i++)
    quo_gesture_draw_resting (scene, QUO_HANDLE_RING, rings[i]);
}

static gboolean
press_key (QuoGesture *self, guint key, guint modifiers)
{
  QuoTime step = quo_gesture_key_step (self, key, modifiers);
  QuoFlight flight;

  if (step == 0 || !get_flight (self, self->thing, &flight))
    return FALSE;
  quo_document_select (quo_canvas_document (self->canvas),
                       quo_thing_id (QUO_THING_EVENT, flight.send));
  move_to (self, &flight, (flight.end != QUO_NO_EVENT ? flight.ended : self->time) + step);
  return TRUE;
}

const QuoGestureClass quo_arrival_gesture = {
  .is_live = TRUE,
  .find = find,
  .draw = draw,
  .draw_idle = draw_selection,
  .draw_resting = draw_rings,
  .move = move,
  .key = press_key,
};
