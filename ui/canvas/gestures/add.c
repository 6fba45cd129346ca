/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The "+" on a lane: a click adds an action, and a drag to another lane sends a message, or a
 * client's request. The gesture's detail is the lane's participant, and the flag WRITES. */

#include "base/each.h"
#include "canvas/clock-text.h"
#include "canvas/gestures/gesture.h"
#include "canvas/pointer/pointer.h"
#include "document/addition.h"
#include "document/selected-action.h"
#include "run/index.h"
#include "trace/flights.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A request was begun with Shift and a key. */
#define WRITES (G_GUINT64_CONSTANT (1) << 32)

static gboolean
is_client (const QuoGesture *self)
{
  return (guint) self->detail >= quo_scenario_n_nodes (self->scenario);
}

static gboolean
offers_actions (QuoGesture *self)
{
  return !is_client (self) || quo_scenario_protocol (self->scenario)->declaration.ops != 0;
}

static gboolean
take_spot (QuoGesture *self, const QuoLaneSpot *spot)
{
  g_autofree char *time = quo_clock_text_in (quo_canvas_document (self->canvas), spot->time);

  self->handle = spot->point;
  self->detail = spot->participant;
  self->time = spot->time;
  self->label = g_strdup_printf (quo_lane_adds_local_event (self->scenario, spot->participant)
                                   ? _ ("Add a local event at %s")
                                   : _ ("Add at %s"),
                                 time);
  return offers_actions (self);
}

static gboolean
find (QuoGesture *self)
{
  QuoLaneSpot spot;

  if (!quo_gesture_lane_at (self->canvas, self->pointer, &spot) || !spot.is_inside
      || spot.distance > QUO_GESTURE_REACH)
    return FALSE;

  QuoThing hit = quo_thing_kind (quo_canvas_hit (self->canvas, self->pointer.x, self->pointer.y));

  return (hit == QUO_THING_NONE || hit == QUO_THING_PARTICIPANT || hit == QUO_THING_ACTION)
         && take_spot (self, &spot);
}

/* The "+" at the end of a lane covers whatever lasts until then. */
static gboolean
find_resting (QuoGesture *self)
{
  if (!quo_gesture_shows_resting (self->canvas))
    return FALSE;

  g_autoptr (GArray) ends = quo_gesture_lane_ends (self->canvas);

  quo_each (const QuoLaneSpot, spot, ends)
    if (hypotf (spot->point.x - self->pointer.x, spot->point.y - self->pointer.y)
        < QUO_GESTURE_REACH)
      return take_spot (self, spot);
  return FALSE;
}

/* The "+" of the lane under the pointer has left its end. */
static void
draw_resting (const QuoGesture *self, const QuoGesture *hovered, QuoScene *scene)
{
  g_autoptr (GArray) ends = quo_gesture_lane_ends (self->canvas);
  gboolean is_adding = hovered != NULL && hovered->klass->click == self->klass->click;
  QuoGesture lane = *self;

  quo_each (const QuoLaneSpot, spot, ends)
    {
      lane.detail = spot->participant;
      if (offers_actions (&lane) && !(is_adding && hovered->detail == lane.detail))
        quo_gesture_draw_resting (scene, QUO_HANDLE_PLUS, spot->point);
    }
}

static void
draw (const QuoGesture *self, QuoScene *scene)
{
  QuoPoint head = self->pointer;

  if (self->is_dragging && self->edited != NULL
      && quo_gesture_lane_point (self->canvas, (guint) self->target, self->target_time, &head))
    quo_gesture_draw_handle (scene, QUO_HANDLE_RING, head);
  if (self->is_dragging
      && (is_client (self) || quo_lane_send_command (self->scenario, (guint) self->detail) != NULL))
    quo_scene_add_line (scene,
                        QUO_PEN (.style = QUO_STYLE_SELECTION, .width = 2, .head = QUO_HEAD_FILLED),
                        self->handle.x, self->handle.y, head.x, head.y);
  quo_gesture_draw_handle (scene, QUO_HANDLE_PLUS, self->handle);
}

/* A link that keeps the order of its messages may deliver this one later than it was drawn. */
static void
finish_drawn_message (QuoGesture *self, QuoAddition *added, const char *to)
{
  QuoFlight flight;

  if (quo_trace_flight (quo_run_index (added->run), added->send, &flight)
      && flight.fate == QUO_FLIGHT_DELIVERED)
    self->target_time = flight.arrived;

  g_autofree char *latency = quo_time_format_short (self->target_time - self->time, 4);

  self->edited = self->target_time > quo_scenario_until (added->scenario)
                   ? quo_script_with_room (added->scenario, self->target_time, FALSE)
                   : g_steal_pointer (&added->scenario);
  /* Translators: a node, and the latency of the message. */
  self->label = g_strdup_printf (_ ("Send to %s, %s"), to, latency);
}

/* With the keyboard, the link sets the latency. */
static void
send_message (QuoGesture *self, const char *command)
{
  QuoDocument *document = quo_canvas_document (self->canvas);
  g_autoptr (JsonObject) action
    = quo_lane_action_new (document, (guint) self->detail, self->time, command);
  g_autofree char *to = quo_scenario_participant (self->scenario, (guint) self->target);
  g_auto (QuoAddition) added = { 0 };

  json_object_set_string_member (action, "to", to);
  if (!self->is_keyboard)
    {
      g_autofree char *latency = quo_time_format (self->target_time - self->time);

      json_object_set_string_member (action, "latency", latency);
    }
  if (!quo_addition_init (&added, self->scenario, self->run, action, self->trial, &self->error)
      || added.run == NULL)
    return;
  self->name = g_steal_pointer (&added.name);
  if (added.send == QUO_NO_EVENT)
    quo_gesture_fail (self, _ ("The node has nothing to send at this time"));
  else if (self->is_keyboard)
    {
      self->edited = g_steal_pointer (&added.scenario);
      self->target_time = added.settled;
      self->label = g_strdup_printf (_ ("Send to %s"), to);
    }
  else
    finish_drawn_message (self, &added, to);
}

/* A protocol that takes only reads or only writes leaves no choice. */
static gboolean
requests_write (QuoGesture *self, gboolean *ret_has_choice)
{
  guint ops = quo_scenario_protocol (self->scenario)->declaration.ops;

  *ret_has_choice = (ops & QUO_TAKES (QUO_OP_READ)) != 0 && (ops & QUO_TAKES (QUO_OP_WRITE)) != 0;
  if (!*ret_has_choice)
    return (ops & QUO_TAKES (QUO_OP_WRITE)) != 0;
  if (self->is_keyboard)
    return (self->detail & WRITES) != 0;
  return (quo_canvas_pointer (self->canvas)->modifiers & QUO_MODIFIER_SHIFT) != 0;
}

static gboolean
is_cut_off (QuoRun *run, guint32 send)
{
  QuoFlight flight;

  return quo_trace_flight (quo_run_index (run), send, &flight) && flight.fate == QUO_FLIGHT_LOST
         && flight.loss == QUO_LOSS_CUT;
}

/* The link sets the latency, so a rough stroke adds no delay. */
static void
send_request (QuoGesture *self)
{
  gboolean has_choice = FALSE, writes = requests_write (self, &has_choice);
  g_autoptr (JsonObject) action
    = quo_lane_request_new (quo_canvas_document (self->canvas), (guint) self->detail,
                            (guint) self->target, self->time, writes);
  g_autofree char *to = quo_scenario_participant (self->scenario, (guint) self->target);
  g_auto (QuoAddition) added = { 0 };

  if (!quo_addition_init (&added, self->scenario, self->run, action, self->trial, &self->error))
    return;

  QuoTrace *trace = added.send != QUO_NO_EVENT ? quo_run_trace (added.run) : NULL;
  guint32 arrival = trace != NULL ? quo_trace_peer (trace, added.send) : QUO_NO_EVENT;

  self->target_time = arrival != QUO_NO_EVENT ? quo_trace_time (trace, arrival) : self->time;
  self->edited = g_steal_pointer (&added.scenario);
  self->name = g_steal_pointer (&added.name);
  if (trace != NULL && is_cut_off (added.run, added.send))
    self->label = g_strdup_printf (_ ("This client cannot reach %s"), to);
  else if (writes)
    self->label = g_strdup_printf (_ ("Write to %s"), to);
  else if (has_choice && !self->is_keyboard && !quo_canvas_pointer (self->canvas)->is_finger)
    self->label = g_strdup_printf (_ ("Read from %s; hold Shift to write"), to);
  else
    self->label = g_strdup_printf (_ ("Read from %s"), to);
}

static void
move (QuoGesture *self)
{
  const char *command = quo_lane_send_command (self->scenario, (guint) self->detail);
  QuoLaneSpot spot;

  if (!quo_gesture_lane_at (self->canvas, self->pointer, &spot)
      || spot.participant == (guint) self->detail)
    return;
  self->target = spot.participant;
  self->target_time = spot.time;
  if (command == NULL && !is_client (self))
    quo_gesture_fail (self,
                      quo_canvas_pointer (self->canvas)->is_finger
                        ? _ ("Only the protocol sends from this lane; tap + to add an action")
                        : _ ("Only the protocol sends from this lane; click + to add an action"));
  else if (spot.participant >= quo_scenario_n_nodes (self->scenario))
    quo_gesture_fail (self, _ ("Only a node can receive this message"));
  else if (is_client (self))
    send_request (self);
  else if (spot.time < self->time && !self->is_keyboard)
    quo_gesture_fail (self, _ ("A message cannot arrive before it is sent"));
  else
    send_message (self, command);
}

static void
end (QuoGesture *self)
{
  if (self->edited != NULL)
    quo_document_reveal (quo_canvas_document (self->canvas), self->target_time);
  if (self->edited != NULL && is_client (self))
    quo_document_select_added (quo_canvas_document (self->canvas), self->scenario);
}

static gboolean
click (QuoGesture *self, int n_press)
{
  QuoCanvas *canvas = self->canvas;
  QuoDocument *document = quo_canvas_document (canvas);
  guint lane = (guint) self->detail;

  if (!quo_lane_adds_local_event (self->scenario, lane))
    {
      QuoLaneMoment moment = !self->is_keyboard ? quo_gesture_moment_at (canvas, self->handle)
                                                : (QuoLaneMoment){ self->time, QUO_NO_EVENT };

      return quo_canvas_send_action (canvas, "edit.add-action", "(uxu)", lane, moment.time,
                                     moment.after);
    }

  g_autoptr (JsonObject) action = quo_lane_action_new (document, lane, self->time, "local");

  if (n_press == 1 && quo_document_add (document, action, &self->error))
    quo_canvas_say (canvas, quo_document_undo_name (document));
  return TRUE;
}

static void
choose_receiver (QuoGesture *self)
{
  g_autoptr (GArray) targets = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
  QuoPoint point;

  for (guint i = 0; i < quo_scenario_n_nodes (self->scenario); i++)
    if (i != (guint) self->detail && quo_gesture_lane_point (self->canvas, i, self->time, &point))
      g_array_append_val (targets, point);
  self->targets = g_steal_pointer (&targets);
}

/* A selected event stands for its lane. */
static gboolean
press_key (QuoGesture *self, guint key, guint modifiers)
{
  QuoThing kind = quo_thing_kind (self->thing);
  guint index = (guint) quo_thing_index (self->thing);
  guint lane = kind == QUO_THING_EVENT ? quo_trace_node (quo_run_trace (self->run), index) : index;
  gboolean sends = key == 's' && (modifiers == 0 || modifiers == QUO_MODIFIER_SHIFT)
                   && quo_canvas_diagram_class (self->canvas)->map_lanes != NULL;

  if (!sends && (key != 'a' || modifiers != 0))
    return FALSE;
  self->detail = lane | (modifiers == QUO_MODIFIER_SHIFT ? WRITES : 0);
  if (lane == G_MAXUINT || (kind != QUO_THING_EVENT && kind != QUO_THING_PARTICIPANT))
    quo_gesture_fail (self, _ ("Select a node or a client first"));
  else if (key == 'a')
    return offers_actions (self) && click (self, 1);
  else if (quo_gesture_lane_point (self->canvas, lane, self->time, &self->handle))
    choose_receiver (self);
  return TRUE;
}

const QuoGestureClass quo_add_gesture = {
  .cursor = "pointer",
  .is_live = TRUE,
  .find = find,
  .draw = draw,
  .move = move,
  .end = end,
  .click = click,
  .key = press_key,
};

const QuoGestureClass quo_append_gesture = {
  .cursor = "pointer",
  .is_live = TRUE,
  .find = find_resting,
  .draw = draw,
  .draw_resting = draw_resting,
  .move = move,
  .end = end,
  .click = click,
};
