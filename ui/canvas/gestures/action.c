/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Dragging an operation, an event or a fault changes the time of its action. Dragging the end of a
 * fault changes its duration. The anchor is where the button went down. */

#include "canvas/gestures/gesture.h"
#include "document/script.h"
#include "document/selector.h"
#include "document/solving.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* The room that a grip takes at the start of a bar, px. */
#define GRIP_WIDTH  11.0F
#define GRIP_HEIGHT 14.0F

typedef struct
{
  guint nth;         /* in the script */
  guint participant; /* G_MAXUINT for a change of the network */
  QuoTime time;
  QuoTime duration; /* 0 unless this is the end of a fault */
} Mark;

/* Returns the step of @event. A command is drawn as what follows its disk write, if it has one. */
static guint32
get_step (QuoTrace *trace, guint32 event)
{
  guint32 step = quo_trace_step (trace, event), cause = quo_trace_cause (trace, step);

  return quo_trace_kind (trace, step) == QUO_EVENT_SYNC && cause != QUO_NO_EVENT
             && quo_trace_kind (trace, cause) == QUO_EVENT_COMMAND
           ? cause
           : step;
}

/* Returns whether the gesture's thing stands for an action that may be moved. */
static gboolean
get_mark (const QuoGesture *self, Mark *ret_mark)
{
  QuoTrace *trace = quo_run_trace (self->run);
  guint32 index = (guint32) quo_thing_index (self->thing);
  gboolean is_event = quo_thing_kind (self->thing) == QUO_THING_EVENT;
  guint nth = is_event ? (guint) quo_script_action_of (trace, get_step (trace, index)) : index;

  if (quo_canvas_diagram_class (self->canvas)->map_lanes == NULL
      || nth >= quo_scenario_n_actions (self->scenario)
      || (!is_event && quo_thing_kind (self->thing) != QUO_THING_ACTION)
      || !quo_document_may_move (quo_canvas_document (self->canvas), nth))
    return FALSE;
  *ret_mark = (Mark){ nth, G_MAXUINT, quo_scenario_action_time (self->scenario, nth), 0 };
  if (!is_event)
    return TRUE;

  g_autoptr (JsonObject) action = quo_scenario_action_json (self->scenario, nth);
  QuoTime start = quo_trace_time (trace, quo_trace_cause (trace, get_step (trace, index)));

  ret_mark->participant = quo_trace_node (trace, index);
  /* An operation may have waited for its client. */
  ret_mark->time = json_object_has_member (action, "lasts") ? quo_trace_time (trace, index) : start;
  ret_mark->duration = ret_mark->time - start;
  return TRUE;
}

/* Where an arrow leaves its lane, it covers the mark of its cause. Elsewhere it is no handle. */
static gboolean
find (QuoGesture *self)
{
  QuoTrace *trace = quo_run_trace (self->run);
  QuoLaneSpot spot;
  Mark mark;

  self->thing = quo_canvas_hit (self->canvas, self->pointer.x, self->pointer.y);
  if (!get_mark (self, &mark) || !quo_gesture_lane_at (self->canvas, self->pointer, &spot)
      || !spot.is_inside)
    return FALSE;
  self->handle = self->anchor = self->pointer;
  self->time = mark.time;
  /* A line across all lanes leaves the lanes themselves to the "+". */
  if (mark.participant == G_MAXUINT)
    return quo_thing_kind (self->thing) != QUO_THING_ACTION || spot.distance > QUO_GESTURE_REACH;

  guint32 event = (guint32) quo_thing_index (self->thing);

  self->thing = quo_thing_id (QUO_THING_EVENT, get_step (trace, event));
  self->time = quo_trace_time (trace, event);
  return quo_gesture_lane_point (self->canvas, mark.participant, self->time, &self->handle)
         && (quo_trace_kind (trace, event) != QUO_EVENT_SEND
             || (spot.participant == mark.participant && spot.distance <= QUO_GESTURE_REACH));
}

static void
move_to (QuoGesture *self, const Mark *mark, QuoTime time)
{
  QuoTime duration = time == QUO_TIME_NEVER ? time : mark->duration + time - mark->time;
  g_autofree char *text = quo_scenario_action_text (self->scenario, mark->nth);
  g_autofree char *length = quo_time_format_short (duration, 4);

  self->target_time = time;
  if (mark->duration > 0)
    {
      g_autoptr (QuoScenario) bound = quo_selectors_bind (self->scenario, self->run);

      self->edited = quo_script_with_duration (bound, mark->nth, duration, &self->error);
      self->name = g_strdup_printf (_ ("Change the duration of “%s”"), text);
      /* Translators: how long a fault lasts. */
      self->label = g_strdup_printf (_ ("for %s"), length);
      return;
    }
  self->edited
    = quo_script_with_shift (self->scenario, self->run, mark->nth, time - mark->time, &self->error);
  self->name = quo_script_name_move (self->scenario, mark->nth, time);
  self->label = quo_time_format_short (time, 5);
}

/* Returns @point, moved along the lanes as far as the pointer has. */
static QuoPoint
carry (const QuoGesture *self, QuoPoint point, gboolean is_sideways)
{
  return is_sideways ? (QuoPoint){ point.x + self->pointer.x - self->anchor.x, point.y }
                     : (QuoPoint){ point.x, point.y + self->pointer.y - self->anchor.y };
}

static void
move (QuoGesture *self)
{
  QuoLaneSpot spot;
  QuoPoint from;
  Mark mark;

  if (!get_mark (self, &mark) || !quo_gesture_lane_at (self->canvas, self->pointer, &spot)
      || !quo_gesture_lane_point (self->canvas, spot.participant, self->time, &from))
    return;

  QuoPoint to = carry (self, from, spot.is_sideways);

  if (hypotf (to.x - from.x, to.y - from.y) >= QUO_GESTURE_SNAP
      && quo_gesture_lane_at (self->canvas, to, &spot))
    move_to (self, &mark, spot.time);
}

static void
draw (const QuoGesture *self, QuoScene *scene)
{
  QuoPoint at = self->handle;
  QuoLaneSpot spot;

  if (self->edited != NULL && quo_gesture_lane_at (self->canvas, self->pointer, &spot))
    {
      quo_scene_add_ellipse (scene,
                             QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .paint = QUO_PAINT_STROKE,
                                      .width = 1.5F, .opacity = 0.6F),
                             at.x, at.y, 6, 6);
      at = carry (self, at, spot.is_sideways);
    }
  quo_gesture_draw_handle (scene, QUO_HANDLE_RING, at);
}

/* Draws the grip of @bar in a colour that suits its text, unless that text is in the way. */
static void
draw_grip (QuoScene *drawn, QuoBox bar, QuoScene *scene)
{
  QuoBox grip = { bar.x + 3, bar.y + bar.height / 2 - 1, GRIP_WIDTH - 3, 2 };
  QuoStyle style = QUO_STYLE_TEXT_MUTED;

  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      if (quo_scene_get_primitive (drawn, i) != QUO_PRIMITIVE_TEXT)
        continue;

      QuoBox text = quo_scene_get_bounds (drawn, i);

      if (quo_boxes_overlap (&text, &grip))
        return;
      if (quo_boxes_overlap (&text, &bar) && quo_scene_get_style (drawn, i) == QUO_STYLE_INVERSE)
        style = QUO_STYLE_INVERSE;
    }
  quo_gesture_draw_grip (scene, style, (QuoPoint){ grip.x + grip.width / 2, grip.y + 1 });
}

static void
draw_grips (const QuoGesture *self, const QuoGesture *hovered, QuoScene *scene)
{
  QuoScene *drawn = quo_canvas_peek_scene (self->canvas);
  QuoGesture probe = *self;
  guint64 gripped = 0;
  QuoBox area;
  Mark mark;

  if (!quo_gesture_lanes_box (self->canvas, &area))
    return;
  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      probe.thing = quo_scene_get_id (drawn, i);
      if (quo_scene_get_primitive (drawn, i) != QUO_PRIMITIVE_RECTANGLE
          || quo_thing_kind (probe.thing) != QUO_THING_EVENT || probe.thing == gripped)
        continue;

      QuoBox bar = quo_scene_get_bounds (drawn, i);
      gboolean has_room = bar.width >= GRIP_WIDTH && bar.height >= GRIP_HEIGHT
                          && quo_boxes_overlap (&area, &(QuoBox){ bar.x, bar.y + bar.height / 2 });

      if (!has_room
          || quo_trace_kind (quo_run_trace (self->run), (guint32) probe.thing) != QUO_EVENT_INVOKE
          || !get_mark (&probe, &mark))
        continue;
      gripped = probe.thing;
      draw_grip (drawn, bar, scene);
    }
}

/* Delete on a message drops it instead. */
static gboolean
press_key (QuoGesture *self, guint key, guint modifiers)
{
  QuoTime step = quo_gesture_key_step (self, key, modifiers);
  Mark mark;

  if ((step == 0 && (key != QUO_KEYVAL_DELETE || modifiers != 0)) || !get_mark (self, &mark)
      || quo_document_selected_message (quo_canvas_document (self->canvas)) != QUO_NO_EVENT)
    return FALSE;
  /* Only the step itself stays selected when it moves. */
  if (quo_thing_kind (self->thing) == QUO_THING_EVENT)
    quo_document_select (quo_canvas_document (self->canvas),
                         quo_thing_id (QUO_THING_EVENT, get_step (quo_run_trace (self->run),
                                                                  (guint32) self->thing)));
  if (step == 0 && mark.duration == 0)
    {
      g_autofree char *text = quo_scenario_action_text (self->scenario, mark.nth);

      self->edited = quo_script_without_action (self->scenario, self->run, mark.nth);
      self->name = g_strdup_printf (_ ("Delete “%s”"), text);
    }
  else
    move_to (self, &mark, step != 0 ? MAX (mark.time + step, 0) : QUO_TIME_NEVER);
  return TRUE;
}

const QuoGestureClass quo_action_gesture = {
  .is_live = TRUE,
  .find = find,
  .draw = draw,
  .draw_resting = draw_grips,
  .move = move,
  .key = press_key,
};
