/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Converts between points of a view, and participants and times. */

#include "canvas/gestures/gesture.h"
#include "diagram/shared/axis/axis.h"

#include <math.h>

/* Returns the frozen map, or a new one that @ret_owned gets too, or NULL without lanes. */
static const QuoLaneMap *
get_map (QuoCanvas *canvas, QuoLaneMap **ret_owned)
{
  const QuoView *view = quo_canvas_view (canvas);

  if (view->interaction.frozen != NULL && view->interaction.thaw == 0)
    return view->interaction.frozen;
  if (quo_canvas_peek_diagram (canvas) != NULL && view->viewport.width > 0)
    *ret_owned = quo_diagram_map_lanes (quo_canvas_peek_diagram (canvas), view);
  return *ret_owned;
}

static QuoPoint
make_point (const QuoView *view, const QuoLaneMap *map, guint lane, double along)
{
  double across = quo_lane_map_across (map, lane);

  return (QuoPoint){ (float) ((map->is_sideways ? along : across) - view->viewport.x),
                     (float) ((map->is_sideways ? across : along) - view->viewport.y) };
}

/* Returns FALSE if the view has no lanes. */
gboolean
quo_gesture_lane_at (QuoCanvas *canvas, QuoPoint point, QuoLaneSpot *ret_spot)
{
  const QuoView *view = quo_canvas_view (canvas);
  g_autoptr (QuoLaneMap) owned = NULL;
  const QuoLaneMap *map = get_map (canvas, &owned);

  if (map == NULL || map->lanes->len == 0)
    return FALSE;

  double x = point.x + view->viewport.x, y = point.y + view->viewport.y;
  double across = map->is_sideways ? y : x, along = map->is_sideways ? x : y;
  guint lane = quo_lane_map_nearest (map, across);

  *ret_spot = (QuoLaneSpot){
    .participant = g_array_index (map->lanes, guint, lane),
    .time = quo_lane_map_time (map, along),
    .point = make_point (view, map, lane, along),
    .distance = fabs (across - quo_lane_map_across (map, lane)),
    .is_inside = quo_boxes_overlap (&map->area, &(QuoBox){ point.x, point.y, 0, 0 }),
    .is_sideways = map->is_sideways,
  };
  return TRUE;
}

/* Returns the step that the scene's @item draws, or QUO_NO_EVENT. That of an arrow is its end. */
static guint32
find_drawn_step (QuoCanvas *canvas, guint item, QuoPoint *ret_point)
{
  QuoScene *drawn = quo_canvas_peek_scene (canvas);
  QuoTrace *trace = quo_canvas_trace (canvas);
  guint64 thing = quo_scene_get_id (drawn, item);
  guint32 event = (guint32) quo_thing_index (thing);
  QuoBox box = quo_scene_get_bounds (drawn, item);
  QuoPoint tail;

  if (quo_thing_kind (thing) != QUO_THING_EVENT || event >= quo_trace_length (trace))
    return QUO_NO_EVENT;
  if (quo_trace_kind (trace, event) == QUO_EVENT_SEND)
    return quo_scene_get_ends (drawn, item, &tail, ret_point) ? quo_trace_peer (trace, event)
                                                              : QUO_NO_EVENT;
  *ret_point = (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
  return quo_scene_get_primitive (drawn, item) != QUO_PRIMITIVE_TEXT ? quo_trace_step (trace, event)
                                                                     : QUO_NO_EVENT;
}

/* Returns where an action at @point belongs. An action precedes the other events of its instant, but
 * the diagram may draw some of them before the point. The view must have lanes. */
QuoLaneMoment
quo_gesture_moment_at (QuoCanvas *canvas, QuoPoint point)
{
  QuoTrace *trace = quo_canvas_trace (canvas);
  QuoLaneSpot spot = { 0 };
  gint64 last_end = -1, last_own = -1;

  quo_gesture_lane_at (canvas, point, &spot);
  for (guint i = 0; i < quo_scene_get_n_items (quo_canvas_ensure_scene (canvas)); i++)
    {
      QuoPoint at = { 0 };
      guint32 step = find_drawn_step (canvas, i, &at);
      gboolean is_earlier = spot.is_sideways ? at.x < point.x : at.y < point.y;

      if (step == QUO_NO_EVENT || !is_earlier || quo_trace_time (trace, step) != spot.time)
        continue;

      QuoEventKind kind = quo_trace_kind (trace, step);
      gboolean is_local = kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_SYNC;

      if (kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE)
        last_end = MAX (last_end, step);
      else if (is_local && quo_trace_node (trace, step) == spot.participant)
        last_own = MAX (last_own, step);
    }
  /* Only a later time can follow the node's own timeout or disk write. */
  if (last_own > last_end)
    return (QuoLaneMoment){ spot.time + QUO_MICROSECOND, QUO_NO_EVENT };
  return (QuoLaneMoment){ spot.time, last_end >= 0 ? (guint32) last_end : QUO_NO_EVENT };
}

/* Returns FALSE if @participant has no lane. The point may be out of sight. */
gboolean
quo_gesture_lane_point (QuoCanvas *canvas, guint participant, QuoTime time, QuoPoint *ret_point)
{
  g_autoptr (QuoLaneMap) owned = NULL;
  const QuoLaneMap *map = get_map (canvas, &owned);

  for (guint i = 0; map != NULL && i < map->lanes->len; i++)
    if (g_array_index (map->lanes, guint, i) == participant)
      {
        *ret_point
          = make_point (quo_canvas_view (canvas), map, i, quo_lane_map_place (map, time, 0));
        return TRUE;
      }
  return FALSE;
}

/* Returns the QuoLaneSpot at the end of each lane, as far as they are in sight. */
GArray *
quo_gesture_lane_ends (QuoCanvas *canvas)
{
  const QuoView *view = quo_canvas_view (canvas);
  g_autoptr (QuoLaneMap) owned = NULL;
  const QuoLaneMap *map = get_map (canvas, &owned);
  GArray *ends = g_array_new (FALSE, FALSE, sizeof (QuoLaneSpot));

  if (map == NULL)
    return ends;

  double edge = map->is_sideways ? view->viewport.x + map->area.x + map->area.width
                                 : view->viewport.y + map->area.y + map->area.height;
  double along = round (fmin (map->end + QUO_GESTURE_REACH, edge - QUO_GESTURE_REACH));

  for (guint i = 0; map->end <= edge + 1 && i < map->lanes->len; i++)
    {
      QuoLaneSpot spot = { .participant = g_array_index (map->lanes, guint, i),
                           .time = quo_lane_map_time (map, along),
                           .point = make_point (view, map, i, along),
                           .is_inside = TRUE,
                           .is_sideways = map->is_sideways };

      if (quo_boxes_overlap (&map->area, &(QuoBox){ spot.point.x, spot.point.y, 0, 0 }))
        g_array_append_val (ends, spot);
    }
  return ends;
}

/* Returns the visible part of the lanes, or FALSE if the view has none. */
gboolean
quo_gesture_lanes_box (QuoCanvas *canvas, QuoBox *ret_box)
{
  g_autoptr (QuoLaneMap) owned = NULL;
  const QuoLaneMap *map = get_map (canvas, &owned);

  if (map != NULL)
    *ret_box = map->area;
  return map != NULL;
}

/* Returns the box of the time axis, or FALSE unless the view's map has it. */
gboolean
quo_gesture_axis_box (QuoCanvas *canvas, QuoBox *ret_box)
{
  g_autoptr (QuoLaneMap) owned = NULL;
  const QuoLaneMap *map = get_map (canvas, &owned);

  if (map == NULL || map->axis.height <= 0)
    return FALSE;
  *ret_box = map->axis;
  return TRUE;
}

/* Returns how far a key moves the selection in time, or 0. Shift makes the step ten times larger. */
QuoTime
quo_gesture_key_step (const QuoGesture *self, guint key, guint modifiers)
{
  QuoTime step = quo_axis_step ((double) quo_run_end (self->run) / 200, 1);
  QuoLaneSpot spot;

  if ((modifiers & (QUO_MODIFIER_PRIMARY | QUO_MODIFIER_ALT)) != QUO_MODIFIER_PRIMARY
      || !quo_gesture_lane_at (self->canvas, self->pointer, &spot))
    return 0;
  step *= (modifiers & QUO_MODIFIER_SHIFT) != 0 ? 10 : 1;
  if (key == QUO_KEYVAL_UP || (key == QUO_KEYVAL_LEFT && spot.is_sideways))
    return -step;
  return key == QUO_KEYVAL_DOWN || (key == QUO_KEYVAL_RIGHT && spot.is_sideways) ? step : 0;
}
