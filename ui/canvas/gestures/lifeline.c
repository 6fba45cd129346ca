/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reorders the lifelines of a sequence diagram or a figure, and collapses those of the former. */

#include "canvas/gestures/gesture.h"
#include "story/figure/lifelines.h"

#include <glib/gi18n-lib.h>

static gboolean
find (QuoGesture *self)
{
  QuoLaneSpot spot;

  if (!quo_canvas_diagram_class (self->canvas)->has_lifelines)
    return FALSE;
  self->thing = quo_canvas_hit (self->canvas, self->pointer.x, self->pointer.y);
  return quo_thing_kind (self->thing) == QUO_THING_PARTICIPANT
         && quo_gesture_lane_at (self->canvas, self->pointer, &spot) && !spot.is_inside;
}

static void
move_to (QuoGesture *self, guint other)
{
  guint participant = (guint) quo_thing_index (self->thing);
  char buffer[32];

  self->edited = quo_lifelines_with_moved (self->scenario, self->run, participant, other);
  self->label = g_strdup (quo_trace_label (quo_run_trace (self->run), participant, buffer));
  self->name = g_strdup_printf (_ ("Move the lifeline of %s"), self->label);
}

static void
move (QuoGesture *self)
{
  QuoLaneSpot spot;

  if (!quo_gesture_lane_at (self->canvas, self->pointer, &spot))
    return;
  self->handle = spot.point;
  move_to (self, spot.participant);
}

static void
draw (const QuoGesture *self, QuoScene *scene)
{
  const QuoPen pen = { .style = QUO_STYLE_ACCENT, .width = 2.5F };
  QuoPoint at = self->handle;
  QuoLaneSpot spot;

  if (!self->is_dragging || !quo_gesture_lane_at (self->canvas, self->pointer, &spot))
    return;
  if (spot.is_sideways)
    quo_scene_add_line (scene, &pen, 0, at.y, quo_scene_get_width (scene), at.y);
  else
    quo_scene_add_line (scene, &pen, at.x, 0, at.x, quo_scene_get_height (scene));
}

static void
end (QuoGesture *self)
{
  if (self->edited != NULL && quo_scenario_n_story (self->edited) > 0)
    quo_draft_excuse_edit (QUO_DRAFT (quo_canvas_document (self->canvas)));
}

static gboolean
press_key (QuoGesture *self, guint key, guint modifiers)
{
  if (modifiers != QUO_MODIFIER_PRIMARY || !quo_canvas_diagram_class (self->canvas)->has_lifelines
      || quo_thing_kind (self->thing) != QUO_THING_PARTICIPANT)
    return FALSE;

  g_autoptr (QuoLaneMap) map = quo_diagram_map_lanes (quo_canvas_peek_diagram (self->canvas),
                                                      quo_canvas_view (self->canvas));

  if (map == NULL)
    return FALSE;

  const guint *lanes = &g_array_index (map->lanes, guint, 0);
  gboolean is_back = key == (map->is_sideways ? QUO_KEYVAL_UP : QUO_KEYVAL_LEFT);

  if (!is_back && key != (map->is_sideways ? QUO_KEYVAL_DOWN : QUO_KEYVAL_RIGHT))
    return FALSE;
  for (guint i = 1; i < map->lanes->len; i++)
    if (lanes[is_back ? i : i - 1] == quo_thing_index (self->thing))
      move_to (self, lanes[is_back ? i - 1 : i]);
  return TRUE;
}

const QuoGestureClass quo_lifeline_gesture = {
  .find = find,
  .draw = draw,
  .move = move,
  .end = end,
  .key = press_key,
};

/* Adds to the menu of @thing what folds its lifeline away, and what brings others back. A
 * figure hides a lane with a touch-up instead. */
void
quo_canvas_offer_folding (QuoCanvas *self, GMenu *menu, guint64 thing)
{
  if (!quo_gesture_can_edit (self) || !quo_canvas_diagram_class (self)->has_lifelines
      || quo_canvas_diagram_class (self)->rows == NULL || quo_thing_kind (thing) == QUO_THING_EVENT)
    return;

  g_autoptr (GArray) folded = quo_lifelines_folded (quo_canvas_scenario (self));
  g_autoptr (GMenu) section = g_menu_new ();
  QuoTrace *trace = quo_canvas_trace (self);
  char buffer[32];

  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT)
    quo_menu_add_item (section, _ ("Coll_apse Lifeline"), "win.fold-lifeline",
                       g_variant_new ("(sb)",
                                      quo_trace_label (trace, (guint) quo_thing_index (thing),
                                                       buffer),
                                      TRUE));
  for (guint i = 0; i < folded->len; i++)
    {
      const char *who = quo_trace_label (trace, g_array_index (folded, guint, i), buffer);
      g_autoptr (GString) label = g_string_new (NULL);

      g_string_printf (label, _ ("Show the lifeline of %s"), who);
      g_string_replace (label, "_", "__", 0);
      quo_menu_add_item (section, label->str, "win.fold-lifeline",
                         g_variant_new ("(sb)", who, FALSE));
    }
  g_menu_append_section (menu, NULL, G_MENU_MODEL (section));
}
