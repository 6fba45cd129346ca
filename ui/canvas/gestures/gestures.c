/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/each.h"
#include "canvas/edits/edits.h"
#include "canvas/gestures/gesture.h"
#include "canvas/pointer/pointer.h"
#include "canvas/viewport/viewport.h"
#include "document/solving.h"
#include "scenario/attempt.h"
#include "scenario/lesson.h"

#include <math.h>

#define SCROLL_MS  30
#define SCROLL_MAX 24.0 /* px in each step */

extern const QuoGestureClass quo_arrival_gesture, quo_lifeline_gesture, quo_action_gesture,
  quo_add_gesture, quo_append_gesture, quo_range_gesture, quo_link_gesture, quo_client_gesture,
  quo_what_if_gesture;

/* In order of precedence. */
static const QuoGestureClass *const classes[] = {
  &quo_range_gesture,    /* the time axis, and a bar that covers the lanes */
  &quo_what_if_gesture,  /* a mark of What If */
  &quo_arrival_gesture,  /* an arrowhead */
  &quo_link_gesture,     /* the handle of a node */
  &quo_client_gesture,   /* a client on the graph */
  &quo_lifeline_gesture, /* the name of a lifeline */
  &quo_append_gesture,   /* the end of a lane */
  &quo_action_gesture,   /* an operation, an event or a fault */
  &quo_add_gesture,      /* a free part of a lane */
  NULL,
};

struct _QuoGestures
{
  QuoCanvas *canvas;
  QuoMetrics *metrics; /* the view's may be in use on a layout thread */
  gboolean has_pointer;
  gboolean has_handle; /* under the pointer */

  QuoGesture held; /* has no class unless a handle is held; owns its scenario and run */
  QuoPoint scroll; /* the scroll position that its points refer to */
  guint scroll_source;
  QuoTrial trial;
  gboolean is_released; /* but the edit still waits for the trial */
  GArray *targets;      /* of QuoPoint, in content px */
  guint target;
};

static void
clear_result (QuoGesture *gesture)
{
  g_clear_pointer (&gesture->edited, quo_scenario_unref);
  g_clear_pointer (&gesture->name, g_free);
  g_clear_pointer (&gesture->label, g_free);
  g_clear_pointer (&gesture->targets, g_array_unref);
  g_clear_error (&gesture->error);
  gesture->target = 0;
  gesture->target_time = 0;
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoGesture, clear_result)

static void
clear_refusal (QuoGestures *self)
{
  quo_gesture_set_refusal (self->canvas, NULL, (QuoPoint){ 0 });
}

/* Applies the edit of a drag, a click or a key, or shows its error. Returns TRUE. */
static gboolean
conclude (QuoGesture *self)
{
  if (self->error != NULL)
    quo_gesture_refuse (self->canvas, quo_scenario_error_words (self->error));
  else if (self->edited != NULL)
    quo_gesture_apply (self->canvas, self->edited, self->name);
  if ((self->edited != NULL || self->is_dragging) && self->klass->end != NULL)
    self->klass->end (self);
  return TRUE;
}

/* An exercise that is solved by dragging offers only the gestures that it asks for. No exercise has
 * the “+” of a lane, which adds the work of a node or a client. */
static gboolean
is_allowed (QuoCanvas *canvas, const QuoGestureClass *klass)
{
  QuoScenario *scenario = quo_canvas_scenario (canvas);

  if (!quo_document_is_solving (quo_canvas_document (canvas)))
    return TRUE;
  if (quo_scenario_task_view (scenario) == NULL)
    return klass != &quo_add_gesture && klass != &quo_append_gesture;
  return klass == &quo_arrival_gesture
         || (klass == &quo_action_gesture && quo_scenario_task_allows_moves (scenario));
}

/* Resets @gesture for @klass, and returns whether the view offers that class. */
static gboolean
prepare (QuoCanvas *canvas, const QuoGestureClass *klass, QuoGesture *gesture)
{
  clear_result (gesture);
  if (quo_canvas_document (canvas) == NULL || quo_canvas_peek_diagram (canvas) == NULL
      || !is_allowed (canvas, klass) || (!klass->is_read_only && !quo_gesture_can_edit (canvas)))
    return FALSE;
  quo_canvas_ensure_scene (canvas);
  *gesture = (QuoGesture){ klass, canvas, quo_canvas_scenario (canvas), quo_canvas_run (canvas),
                           .pointer = { (float) quo_canvas_pointer (canvas)->x,
                                        (float) quo_canvas_pointer (canvas)->y } };
  return TRUE;
}

/* A note of the figure covers the handles that edit the run. */
static gboolean
find (QuoGestures *self, QuoGesture *gesture)
{
  QuoCanvas *canvas = self->canvas;
  gboolean is_covered
    = quo_touch_up_cursor (canvas, quo_canvas_pointer (canvas)->x, quo_canvas_pointer (canvas)->y)
      != NULL;

  for (const QuoGestureClass *const *klass = classes; *klass != NULL; klass++)
    if ((*klass)->find != NULL && (!is_covered || (*klass)->is_read_only)
        && prepare (self->canvas, *klass, gesture) && (*klass)->find (gesture))
      return TRUE;
  return FALSE;
}

/* A button for a fault covers any handle. */
static gboolean
find_at (QuoGestures *self, double x, double y, QuoGesture *gesture)
{
  quo_canvas_pointer (self->canvas)->x = x;
  quo_canvas_pointer (self->canvas)->y = y;
  return !quo_canvas_point_at_faults (self->canvas, TRUE) && find (self, gesture);
}

/* Returns the cursor for the handle under the pointer, or NULL. Sets @ret_thing only with one. */
const char *
quo_gestures_hover (QuoGestures *self, gboolean has_pointer, guint64 *ret_thing)
{
  g_auto (QuoGesture) gesture = { 0 };
  gboolean had_handle = self->has_handle;

  self->has_pointer = has_pointer;
  self->has_handle = has_pointer && self->held.klass == NULL && find (self, &gesture);
  if (had_handle || self->has_handle)
    quo_canvas_redraw (self->canvas);
  if (!has_pointer || !self->has_handle)
    return NULL;
  *ret_thing = gesture.thing;
  return gesture.klass->cursor != NULL ? gesture.klass->cursor : "grab";
}

static void
hold (QuoGestures *self, QuoGesture *gesture)
{
  clear_result (gesture);
  self->held = *gesture;
  self->held.trial = &self->trial;
  self->scroll = (QuoPoint){ (float) quo_canvas_view (self->canvas)->viewport.x,
                             (float) quo_canvas_view (self->canvas)->viewport.y };
  quo_run_ref (gesture->run);
  if (gesture->scenario != NULL)
    quo_scenario_ref (gesture->scenario);
  if (gesture->klass->is_live)
    quo_document_begin_preview (quo_canvas_document (self->canvas));
}

gboolean
quo_gestures_press (QuoGestures *self, double x, double y)
{
  g_auto (QuoGesture) gesture = { 0 };

  quo_gestures_cancel (self);
  clear_refusal (self);
  for (const QuoOverlay *const *each = quo_canvas_overlays (self->canvas); *each != NULL; each++)
    if ((*each)->press != NULL)
      (*each)->press (self->canvas, x, y);
  if (!find_at (self, x, y, &gesture) || gesture.klass->move == NULL)
    return FALSE;
  hold (self, &gesture);
  return TRUE;
}

static void
move (QuoGestures *self)
{
  QuoGesture *held = &self->held;
  QuoPointer *pointer = quo_canvas_pointer (self->canvas);
  QuoPoint scroll = { (float) quo_canvas_view (self->canvas)->viewport.x,
                      (float) quo_canvas_view (self->canvas)->viewport.y };
  float dx = self->scroll.x - scroll.x, dy = self->scroll.y - scroll.y;

  if (!held->is_dragging && held->klass->is_live && held->thing != 0 && !held->is_keyboard
      && quo_freeze_map (self->canvas) != NULL)
    quo_lane_map_merge_rows (quo_freeze_map (self->canvas), held->handle.x + self->scroll.x,
                             held->handle.y + self->scroll.y);
  self->scroll = scroll;
  held->handle = (QuoPoint){ held->handle.x + dx, held->handle.y + dy };
  held->anchor = (QuoPoint){ held->anchor.x + dx, held->anchor.y + dy };
  held->is_dragging = TRUE;
  if (pointer->state == QUO_POINTER_HOLDS_HANDLE)
    pointer->state = QUO_POINTER_DRAGS_HANDLE;
  else if (pointer->state == QUO_POINTER_HOVERS && held->is_keyboard)
    pointer->state = QUO_POINTER_FOLLOWS_KEYS;
  clear_result (held);
  clear_refusal (self);
  held->klass->move (held);
  if (held->klass->is_live && quo_freeze_map (self->canvas) != NULL)
    quo_freeze_map (self->canvas)->dragged_to = held->target_time;
  if (held->error != NULL)
    quo_gesture_set_refusal (self->canvas, quo_scenario_error_words (held->error), held->pointer);
  if (held->is_keyboard && self->trial.job == NULL && (held->error != NULL || held->label != NULL))
    quo_canvas_say (self->canvas, held->error != NULL
                                    ? quo_gesture_refusal (self->canvas, &(QuoPoint){ 0 })
                                    : held->label);
  if (held->klass->is_live && self->trial.job == NULL)
    quo_document_preview (quo_canvas_document (self->canvas), held->edited);
}

/* Scrolls while the pointer is beyond an edge. The wheel may have scrolled too. */
static gboolean
on_scroll (gpointer data)
{
  QuoGestures *self = data;
  QuoPointer *pointer = quo_canvas_pointer (self->canvas);
  const QuoView *view = quo_canvas_view (self->canvas);
  double dx = (pointer->x - CLAMP (pointer->x, 0, view->viewport.width)) / 2;
  double dy = (pointer->y - CLAMP (pointer->y, 0, view->viewport.height)) / 2;

  if (dx != 0 || dy != 0)
    quo_canvas_scroll_to (self->canvas, view->viewport.x + CLAMP (dx, -SCROLL_MAX, SCROLL_MAX),
                          view->viewport.y + CLAMP (dy, -SCROLL_MAX, SCROLL_MAX));
  if ((float) view->viewport.x != self->scroll.x || (float) view->viewport.y != self->scroll.y)
    move (self);
  return G_SOURCE_CONTINUE;
}

void
quo_gestures_drag (QuoGestures *self, double x, double y)
{
  QuoCanvas *canvas = self->canvas;

  if (self->held.klass == NULL)
    return;
  quo_canvas_pointer (canvas)->x = x;
  quo_canvas_pointer (canvas)->y = y;
  self->held.pointer
    = (QuoPoint){ (float) CLAMP (x, 0, quo_canvas_view (canvas)->viewport.width),
                  (float) CLAMP (y, 0, quo_canvas_view (canvas)->viewport.height) };
  if (self->scroll_source == 0)
    self->scroll_source = g_timeout_add (SCROLL_MS, on_scroll, self);
  move (self);
}

static void
finish (QuoGestures *self, gboolean is_cancelled)
{
  if (self->held.klass == NULL)
    return;

  QuoCanvas *canvas = self->canvas;
  QuoPointer *pointer = quo_canvas_pointer (canvas);
  g_auto (QuoGesture) gesture = self->held;
  QuoLaneSpot spot;

  self->held = (QuoGesture){ 0 };
  self->is_released = FALSE;
  if (pointer->state == QUO_POINTER_DRAGS_HANDLE)
    pointer->state = QUO_POINTER_HOLDS_HANDLE;
  else if (pointer->state == QUO_POINTER_FOLLOWS_KEYS)
    pointer->state = QUO_POINTER_HOVERS;
  quo_trial_clear (&self->trial);
  g_clear_handle_id (&self->scroll_source, g_source_remove);
  clear_refusal (self);
  if (gesture.klass->is_live && (is_cancelled || gesture.edited == NULL))
    quo_document_end_preview (quo_canvas_document (canvas), NULL, NULL);
  else if (gesture.klass->is_live && quo_gesture_lane_at (canvas, gesture.pointer, &spot))
    quo_freeze_set_anchor (canvas, gesture.target_time > 0 ? gesture.target_time : spot.time);
  if (!is_cancelled)
    conclude (&gesture);
  g_clear_pointer (&gesture.scenario, quo_scenario_unref);
  quo_run_unref (gesture.run);
}

void
quo_gestures_release (QuoGestures *self)
{
  g_clear_handle_id (&self->scroll_source, g_source_remove);
  self->is_released = self->trial.job != NULL;
  /* An edit from elsewhere may not have been simulated yet. */
  if (self->held.klass != NULL && !self->is_released)
    finish (self, self->held.scenario != quo_canvas_scenario (self->canvas));
}

static void
on_tried (gpointer data)
{
  QuoGestures *self = data;

  move (self);
  if (self->is_released)
    quo_gestures_release (self);
}

void
quo_gestures_cancel (QuoGestures *self)
{
  finish (self, TRUE);
}

gboolean
quo_gestures_click (QuoGestures *self, int n_press, double x, double y)
{
  g_auto (QuoGesture) gesture = { 0 };

  quo_gestures_cancel (self);
  return find_at (self, x, y, &gesture) && gesture.klass->click != NULL
         && gesture.klass->click (&gesture, n_press) && conclude (&gesture);
}

static void
go_to_target (QuoGestures *self, guint nth)
{
  const QuoView *view = quo_canvas_view (self->canvas);
  QuoPoint point = g_array_index (self->targets, QuoPoint, nth % self->targets->len);
  double margin = 2 * QUO_GESTURE_REACH;

  self->target = nth % self->targets->len;
  quo_canvas_scroll_to (self->canvas,
                        CLAMP (view->viewport.x, point.x + margin - view->viewport.width,
                               point.x - margin),
                        CLAMP (view->viewport.y, point.y + margin - view->viewport.height,
                               point.y - margin));
  self->held.pointer
    = (QuoPoint){ point.x - (float) view->viewport.x, point.y - (float) view->viewport.y };
  move (self);
}

/* Starts a drag in which the arrow keys choose among the targets of @gesture. */
static void
choose_target (QuoGestures *self, QuoGesture *gesture)
{
  g_clear_pointer (&self->targets, g_array_unref);
  self->targets = g_steal_pointer (&gesture->targets);
  hold (self, gesture);
  quo_each (QuoPoint, target, self->targets)
    *target = (QuoPoint){ target->x + self->scroll.x, target->y + self->scroll.y };
  go_to_target (self, 0);
}

static void
press_key_in_drag (QuoGestures *self, guint key, guint state)
{
  if (key == QUO_KEYVAL_ESCAPE || (key == QUO_KEYVAL_TAB && (state & QUO_MODIFIER_SHIFT) == 0))
    quo_gestures_cancel (self);
  else if (!self->held.is_keyboard || self->is_released)
    return;
  else if (key == QUO_KEYVAL_ENTER)
    quo_gestures_release (self);
  else if (key == QUO_KEYVAL_RIGHT || key == QUO_KEYVAL_DOWN)
    go_to_target (self, self->target + 1);
  else if (key == QUO_KEYVAL_LEFT || key == QUO_KEYVAL_UP)
    go_to_target (self, self->target + self->targets->len - 1);
}

gboolean
quo_gestures_key (QuoGestures *self, guint key, guint state)
{
  g_auto (QuoGesture) gesture = { 0 };

  if (self->held.klass != NULL)
    {
      press_key_in_drag (self, key, state);
      return TRUE;
    }
  clear_refusal (self);
  /* Keys also bubble up from the view's popovers. */
  for (const QuoGestureClass *const *klass = classes;
       *klass != NULL && !quo_canvas_has_menu (self->canvas); klass++)
    if ((*klass)->key != NULL && prepare (self->canvas, *klass, &gesture))
      {
        gesture.is_keyboard = TRUE;
        gesture.thing = quo_canvas_selected (self->canvas);
        gesture.time = quo_canvas_view (self->canvas)->interaction.time;
        if (!(*klass)->key (&gesture, quo_keyval_to_lower (key), state))
          continue;
        if (gesture.targets != NULL && gesture.targets->len > 0)
          choose_target (self, &gesture);
        return conclude (&gesture);
      }
  return FALSE;
}

gboolean
quo_gestures_are_held (QuoGestures *self)
{
  return self->held.klass != NULL;
}

/* Whether a tooltip would cover a handle, a label or a drag. */
gboolean
quo_gestures_are_shown (QuoGestures *self)
{
  g_auto (QuoGesture) gesture = { 0 };

  return self->held.klass != NULL || quo_gesture_refusal (self->canvas, &(QuoPoint){ 0 }) != NULL
         || (self->has_handle && find (self, &gesture) && gesture.label != NULL);
}

static void
draw_resting (QuoCanvas *canvas, const QuoGesture *hovered, QuoScene *scene)
{
  g_auto (QuoGesture) gesture = { 0 };

  for (const QuoGestureClass *const *klass = classes; *klass != NULL; klass++)
    if ((*klass)->draw_resting != NULL && prepare (canvas, *klass, &gesture))
      (*klass)->draw_resting (&gesture, hovered, scene);
}

/* Returns the handles, ghosts and labels that lie above the diagram. */
QuoScene *
quo_canvas_gesture_scene (QuoCanvas *self)
{
  const QuoView *view = quo_canvas_view (self);
  QuoGestures *gestures = quo_canvas_gestures (self);
  QuoScene *scene = quo_scene_new (gestures->metrics);
  g_auto (QuoGesture) idle = { 0 }, hovered = { 0 };
  const QuoGesture *shown = gestures->held.klass != NULL ? &gestures->held : NULL;
  gboolean is_idle = shown == NULL && !quo_pointer_is_editing (self)
                     && quo_canvas_pointer (self)->state != QUO_POINTER_PANS;

  quo_scene_set_size (scene, view->viewport.width, view->viewport.height);
  if (is_idle && gestures->has_pointer && !quo_canvas_has_menu (self) && find (gestures, &hovered))
    shown = &hovered;
  if (is_idle && quo_gesture_shows_resting (self))
    draw_resting (self, shown, scene);
  for (const QuoOverlay *const *each = quo_canvas_overlays (self); *each != NULL; each++)
    if ((*each)->draw != NULL && (is_idle || quo_pointer_has_stroke (self)))
      (*each)->draw (self, scene);
  for (const QuoGestureClass *const *klass = classes; is_idle && *klass != NULL; klass++)
    if ((*klass)->draw_idle != NULL && prepare (self, *klass, &idle))
      {
        idle.thing = quo_canvas_selected (self);
        idle.time = view->interaction.time;
        (*klass)->draw_idle (&idle, scene);
      }
  if (shown != NULL && shown->klass->draw != NULL)
    shown->klass->draw (shown, scene);

  QuoPoint at;
  const char *refusal = quo_gesture_refusal (self, &at);

  if (refusal != NULL)
    quo_gesture_draw_label (scene, QUO_STYLE_WARN, at, refusal);
  else if (shown != NULL && shown->label != NULL)
    quo_gesture_draw_label (scene, QUO_STYLE_TEXT_STRONG, shown->pointer, shown->label);
  return scene;
}

static void
init (gpointer part, QuoCanvas *canvas)
{
  *(QuoGestures *) part = (QuoGestures){ .canvas = canvas,
                                         .metrics = quo_canvas_host (canvas)->new_metrics (),
                                         .trial = { .retry = on_tried, .user_data = part } };
}

static void
clear (gpointer part)
{
  g_clear_pointer (&((QuoGestures *) part)->targets, g_array_unref);
  quo_metrics_unref (((QuoGestures *) part)->metrics);
}

QUO_DEFINE_PART (QuoGestures, quo_canvas_gestures, init, clear)
