/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "canvas/gestures/gesture.h"
#include "canvas/overlays/overlays.h"
#include "canvas/pointer/pointer.h"
#include "diagram/views/network/graph/boxes.h"
#include "document/chain.h"
#include "document/selector.h"
#include "json/members.h"

#include <math.h>

/* All in px. */
#define RADIUS   12.0F
#define HALO     7.0F
#define OVERHANG 12.0F /* of a partition's line beyond the nodes */

QUO_DEFINE_PRIVATE_PART (const QuoSuggestion *, get_suggestion, NULL, NULL)

/* @suggestion is NULL for none, and must otherwise be for the view's scenario. */
void
quo_canvas_set_suggestion (QuoCanvas *self, const QuoSuggestion *suggestion)
{
  *get_suggestion (self) = suggestion;
  quo_canvas_redraw (self);
}

static guint
find_participant (QuoCanvas *canvas, const char *name)
{
  int participant = quo_scenario_find (quo_canvas_scenario (canvas), name);

  g_assert (participant >= 0);
  return (guint) participant;
}

static gboolean
measure_node (QuoCanvas *canvas, const char *name, QuoBox *ret_box)
{
  guint64 thing = quo_thing_id (QUO_THING_PARTICIPANT, find_participant (canvas, name));

  return quo_scene_get_id_bounds (quo_canvas_peek_scene (canvas), thing, ret_box);
}

/* Extends the corners of a box by the nodes of @names. Returns FALSE unless all are drawn. */
static gboolean
measure_group (QuoCanvas *canvas, const QuoJson *names, QuoPoint *low, QuoPoint *high)
{
  for (guint i = 0; i < quo_json_length (names); i++)
    {
      QuoBox box;

      if (!measure_node (canvas, quo_json_text (quo_json_nth (names, i)), &box))
        return FALSE;
      *low = (QuoPoint){ fminf (low->x, box.x), fminf (low->y, box.y) };
      *high = (QuoPoint){ fmaxf (high->x, box.x + box.width), fmaxf (high->y, box.y + box.height) };
    }
  return TRUE;
}

/* A starter places the first of the two @groups to the left of the second. */
static gboolean
mark_partition (QuoCanvas *canvas, const QuoJson *groups, QuoSuggestionMark *mark)
{
  QuoPoint low[] = { { INFINITY, INFINITY }, { INFINITY, INFINITY } };
  QuoPoint high[] = { { -INFINITY, -INFINITY }, { -INFINITY, -INFINITY } };

  g_assert (quo_json_length (groups) == 2);
  if (!quo_canvas_takes_faults (canvas)
      || !measure_group (canvas, quo_json_nth (groups, 0), &low[0], &high[0])
      || !measure_group (canvas, quo_json_nth (groups, 1), &low[1], &high[1]))
    return FALSE;

  float x = roundf ((high[0].x + low[1].x) / 2);

  mark->from = (QuoPoint){ x, fmaxf (fminf (low[0].y, low[1].y) - OVERHANG, RADIUS + HALO) };
  mark->to = (QuoPoint){ x, fmaxf (high[0].y, high[1].y) + OVERHANG };
  mark->is_drag = TRUE;
  return TRUE;
}

/* Without lanes, a fault happens at the current time. */
static gboolean
mark_node (QuoCanvas *canvas, const char *name, QuoTime time, QuoSuggestionMark *mark)
{
  if (quo_canvas_diagram_class (canvas)->map_lanes != NULL)
    {
      mark->lane = quo_thing_id (QUO_THING_PARTICIPANT, find_participant (canvas, name));
      return quo_gesture_lane_point (canvas, find_participant (canvas, name), time, &mark->from);
    }
  if (time != quo_canvas_view (canvas)->interaction.time
      || !measure_node (canvas, name, &mark->node))
    return FALSE;
  mark->from = quo_box_center (mark->node);
  return TRUE;
}

static gboolean
find_arrow (QuoScene *scene, guint32 send, QuoPoint *ret_tail, QuoPoint *ret_head)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_EVENT, send)
        && quo_scene_get_ends (scene, i, ret_tail, ret_head))
      return TRUE;
  return FALSE;
}

/* A delay is a drag of the arrowhead. Any other action is in the menu of the arrow. */
static gboolean
mark_message (QuoCanvas *canvas, const QuoJson *action, QuoSuggestionMark *mark)
{
  QuoRun *run = quo_canvas_run (canvas);
  QuoTime delay = quo_json_get_time (action, "by", 0);
  QuoPoint tail, head;
  QuoFlight flight;

  if (!quo_trace_flight (quo_run_index (run), quo_selector_find (run, action), &flight)
      || !find_arrow (quo_canvas_peek_scene (canvas), flight.send, &tail, &head))
    return FALSE;
  mark->is_drag = delay > 0;
  mark->from = mark->is_drag ? head : (QuoPoint){ (tail.x + head.x) / 2, (tail.y + head.y) / 2 };
  return quo_gesture_lane_point (canvas, flight.to, flight.ended + delay, &mark->to);
}

/* A message between nodes is drawn from one lane to the other. */
static gboolean
mark_new_action (QuoCanvas *canvas, QuoSuggestionMark *mark)
{
  g_autoptr (QuoJson) action = quo_suggestion_read_action ((*get_suggestion (canvas))->actions[0]);
  const char *client = quo_json_get_text (action, "client");
  const char *name = client != NULL ? client : quo_json_get_text (action, "node");
  QuoTime time = quo_json_get_time (action, "at", quo_document_end (quo_canvas_document (canvas)));

  if (quo_json_get (action, "groups") != NULL)
    return mark_partition (canvas, quo_json_get (action, "groups"), mark);
  if (quo_json_get (action, "message") != NULL)
    return mark_message (canvas, action, mark);
  if (name == NULL || !mark_node (canvas, name, time, mark))
    return FALSE;

  const char *receiver = quo_json_get_text (action, "to");
  QuoTime flight = quo_trace_index_typical_flight (quo_run_index (quo_canvas_run (canvas)));

  mark->is_drag = receiver != NULL
                  && quo_gesture_lane_point (canvas, find_participant (canvas, receiver),
                                             time + flight, &mark->to);
  return TRUE;
}

static gboolean
mark_moved_action (QuoCanvas *canvas, QuoSuggestionMark *mark)
{
  QuoRun *run = quo_canvas_run (canvas);
  int nth = quo_suggestion_find_moved (*get_suggestion (canvas), quo_run_scenario (run));
  guint32 event = nth >= 0 ? quo_run_find_action_subject (run, (guint) nth) : QUO_NO_EVENT;

  if (event == QUO_NO_EVENT)
    return FALSE;

  g_autoptr (QuoJson) moved = quo_suggestion_read_action ((*get_suggestion (canvas))->moved);
  QuoTrace *trace = quo_run_trace (run);
  guint lane = quo_trace_node (trace, event);
  QuoTime time = quo_json_get_time (moved, "at", 0), past = (*get_suggestion (canvas))->past;
  QuoLaneSpot spot;

  /* Where a diagram compresses idle time, a drag cannot hit the destination. */
  mark->is_drag = TRUE;
  return quo_gesture_lane_point (canvas, lane, quo_trace_time (trace, event), &mark->from)
         && quo_gesture_lane_point (canvas, lane, time, &mark->to)
         && quo_gesture_lane_at (canvas, mark->to, &spot) && (spot.time > past) == (time > past);
}

/* The mark may be out of sight. */
static gboolean
locate (QuoCanvas *canvas, QuoSuggestionMark *ret_mark)
{
  if (*get_suggestion (canvas) == NULL || !quo_gesture_can_edit (canvas))
    return FALSE;
  quo_canvas_ensure_scene (canvas);
  *ret_mark = (QuoSuggestionMark){ 0 };
  return (*get_suggestion (canvas))->actions[0] != NULL ? mark_new_action (canvas, ret_mark)
                                                        : mark_moved_action (canvas, ret_mark);
}

static gboolean
is_among_lanes (QuoCanvas *canvas, QuoPoint point)
{
  QuoLaneSpot spot;

  return !quo_gesture_lane_at (canvas, point, &spot) || spot.is_inside;
}

/* Returns FALSE if nothing is suggested, or if @canvas does not show the target. */
gboolean
quo_suggestion_mark_find (QuoCanvas *canvas, QuoSuggestionMark *ret_mark)
{
  return locate (canvas, ret_mark) && is_among_lanes (canvas, ret_mark->from);
}

/* Returns the participant on whose lane the ring lies, if (@x, @y) is in that ring; or else 0. */
guint64
quo_suggestion_mark_hit (QuoCanvas *canvas, double x, double y)
{
  QuoSuggestionMark mark;
  gboolean is_in_ring = quo_suggestion_mark_find (canvas, &mark)
                        && hypot (x - mark.from.x, y - mark.from.y) <= RADIUS;

  return is_in_ring ? mark.lane : 0;
}

/* Scrolls the suggestion's ring to the middle, unless all of it is in sight. */
void
quo_canvas_reveal_suggestion (QuoCanvas *self)
{
  const QuoViewport *viewport = &quo_canvas_view (self)->viewport;
  QuoBox sight = { 0, 0, (float) viewport->width, (float) viewport->height };
  QuoSuggestionMark mark;

  if (!locate (self, &mark))
    return;
  quo_gesture_lanes_box (self, &sight);

  QuoBox inner = quo_box_grow (sight, -RADIUS);
  QuoPoint middle = quo_box_center (sight);
  gboolean fits_x = mark.from.x >= inner.x && mark.from.x <= inner.x + inner.width;
  gboolean fits_y = mark.from.y >= inner.y && mark.from.y <= inner.y + inner.height;

  if (!fits_x || !fits_y)
    quo_canvas_scroll_by (self, fits_x ? 0 : mark.from.x - middle.x,
                          fits_y ? 0 : mark.from.y - middle.y);
}

/* Without lanes, an action happens at the playhead. So a press on the ring at (@x, @y) first moves
 * that to the suggested time. */
static void
press (QuoCanvas *canvas, double x, double y)
{
  QuoSuggestionMark mark;

  if (quo_canvas_diagram_class (canvas)->map_lanes != NULL
      || !quo_suggestion_mark_find (canvas, &mark))
    return;

  QuoTime time = quo_suggestion_time (*get_suggestion (canvas));

  if (time != QUO_TIME_NEVER && hypot (x - mark.from.x, y - mark.from.y) <= RADIUS + HALO)
    quo_document_set_time (quo_canvas_document (canvas), time);
}

static void
draw_ring (QuoScene *scene, QuoBox box)
{
  QuoPen pen = { .style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_STROKE, .width = 2.5F };
  gboolean is_disc = fabsf (box.width - box.height) < 1;
  float radius = is_disc ? box.width / 2 : RADIUS;

  quo_scene_add_rectangle (scene, &pen, box.x, box.y, box.width, box.height, radius);
  box = quo_box_grow (box, HALO / 2);
  pen.width = HALO;
  pen.opacity = 0.22F;
  quo_scene_add_rectangle (scene, &pen, box.x, box.y, box.width, box.height, radius + HALO / 2);
}

/* Along a lane, the arrow is a bow, because a straight one would strike through the labels. */
static void
draw_arrow (QuoCanvas *canvas, QuoScene *scene, QuoPoint from, QuoPoint to)
{
  QuoPen pen = {
    .style = QUO_STYLE_SELECTION, .dash = QUO_DASH_DOTTED, .head = QUO_HEAD_FILLED, .width = 2.5F
  };
  QuoLaneSpot spot, end;

  if (!quo_gesture_lane_at (canvas, from, &spot)
      || (quo_gesture_lane_at (canvas, to, &end) && end.participant != spot.participant))
    {
      quo_scene_add_line (scene, &pen, from.x, from.y + RADIUS, to.x, to.y);
      return;
    }

  float dx = spot.is_sideways ? 0 : -RADIUS, dy = spot.is_sideways ? -RADIUS : 0;
  QuoPoint bow[] = { { from.x + dx, from.y + dy },
                     { from.x + 4 * dx, from.y + 4 * dy },
                     { to.x + 4 * dx, to.y + 4 * dy },
                     { to.x + dx / 2, to.y + dy / 2 } };

  quo_scene_add_curve (scene, &pen, bow);
}

static void
draw (QuoCanvas *canvas, QuoScene *scene)
{
  QuoSuggestionMark mark;

  if (!quo_suggestion_mark_find (canvas, &mark))
    return;
  if (mark.is_drag)
    draw_arrow (canvas, scene, mark.from, mark.to);
  if (mark.node.width > 0)
    draw_ring (scene, quo_box_grow (mark.node, HALO / 2));
  else
    draw_ring (scene, quo_box_grow ((QuoBox){ mark.from.x, mark.from.y, 0, 0 }, RADIUS));
}

const QuoOverlay quo_suggestion_overlay = { .draw = draw, .press = press };
