/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Shows the first decision that each disabled rule changes. */

#include "base/each.h"
#include "canvas/gestures/gesture.h"
#include "canvas/steps.h"
#include "diagram/shared/chip.h"
#include "document/stepping.h"
#include "sim/results/step-bounds.h"

#include <math.h>

/* An arrow ends at most this far from its lane, px. */
#define ARROW_GAP 16.0F

static GPtrArray *
get_effects (QuoCanvas *self)
{
  gboolean is_current = quo_canvas_document (self) != NULL && quo_canvas_peek_diagram (self) != NULL
                        && quo_canvas_run (self) == quo_document_run (quo_canvas_document (self));

  return is_current ? quo_document_rule_effects (quo_canvas_document (self)) : NULL;
}

/* At a first change, the events that lead on to the violation are not faded. */
static void
adopt_effects (QuoCanvas *self)
{
  GPtrArray *effects = get_effects (self);

  if (effects == NULL)
    return;

  QuoSim *sim = quo_run_sim (quo_canvas_run (self));

  if (quo_canvas_shows_steps (self))
    quo_algorithm_view_set_effects (quo_canvas_peek_diagram (self), effects);
  quo_each_pointer (const QuoBugEffect, effect, effects)
    if (effect->change_event != QUO_NO_EVENT && effect->harm_event != QUO_NO_EVENT)
      quo_canvas_edit_view (self)->interaction.shows_future
        |= quo_sim_step_first (sim, effect->change_event)
           == quo_document_shown_step (quo_canvas_document (self));
}

static void
on_changed (QuoCanvas *self)
{
  adopt_effects (self);
  quo_canvas_invalidate (self);
  quo_canvas_scroll_by (self, 0, 0);
  g_signal_emit_by_name (self, "content-changed");
}

static void
on_found (QuoCanvas *self, guint event)
{
  if (!quo_canvas_shows_steps (self))
    return;
  quo_playhead_go_to (quo_canvas_document (self), event);
  quo_canvas_scroll_to (self, 0, 0);
}

void
quo_canvas_watch_effects (QuoCanvas *self)
{
  QuoStepping *stepping = quo_document_stepping (quo_canvas_document (self));

  g_signal_connect_swapped (stepping, "changed", G_CALLBACK (on_changed), self);
  g_signal_connect_swapped (stepping, "found", G_CALLBACK (on_found), self);
}

/* Simultaneous events have separate rows, so a delivery is found by the head of its arrow. */
static void
move_to_arrow (QuoScene *scene, guint64 message, gboolean is_sideways, QuoPoint *at)
{
  QuoPoint tail, head;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      if (quo_scene_get_id (scene, i) != message || !quo_scene_get_ends (scene, i, &tail, &head))
        continue;
      if (is_sideways && fabsf (head.y - at->y) < ARROW_GAP)
        at->x = head.x;
      if (!is_sideways && fabsf (head.x - at->x) < ARROW_GAP)
        at->y = head.y;
    }
}

/* Returns FALSE unless the step of @event, which may be QUO_NO_EVENT, is on a visible lane. */
static gboolean
locate (QuoCanvas *self, const QuoLaneMap *map, guint32 event, QuoPoint *ret_at)
{
  if (event == QUO_NO_EVENT)
    return FALSE;

  QuoRun *run = quo_canvas_run (self);
  QuoTrace *trace = quo_run_trace (run);
  guint32 step = quo_sim_step_first (quo_run_sim (run), event);

  if (!quo_gesture_lane_point (self, quo_trace_node (trace, step), quo_trace_time (trace, step),
                               ret_at))
    return FALSE;
  move_to_arrow (quo_canvas_peek_scene (self), quo_playhead_step_thing (run, step),
                 map->is_sideways, ret_at);
  return quo_boxes_overlap (&map->area, &(QuoBox){ ret_at->x, ret_at->y, 1, 1 });
}

static void
mark_effect (QuoCanvas *self, const QuoLaneMap *map, const QuoBugEffect *effect)
{
  const QuoChip cross = { QUO_CHIP_BAD, .size = 14, .title = effect->harm };
  QuoPoint at;

  if (locate (self, map, effect->harm_event, &at))
    quo_chip_draw (&cross, quo_canvas_peek_scene (self),
                   at.x - quo_chip_width (&cross, quo_canvas_metrics (self)) / 2, at.y);
  if (locate (self, map, effect->change_event, &at))
    quo_draw_change_mark (quo_canvas_peek_scene (self), at.x, at.y);
}

/* Puts a diamond on the lane of each first change, and a cross on that of its violation. */
static void
mark_changes (QuoCanvas *self)
{
  const QuoView *view = quo_canvas_view (self);
  GPtrArray *effects = get_effects (self);

  if (effects == NULL || view->content.hides_future || view->viewport.width <= 0)
    return;

  g_autoptr (QuoLaneMap) map = quo_diagram_map_lanes (quo_canvas_peek_diagram (self), view);

  quo_scene_set_layer (quo_canvas_peek_scene (self), QUO_LAYER_OVERLAY);
  for (guint i = 0; map != NULL && i < effects->len; i++)
    mark_effect (self, map, effects->pdata[i]);
}

const QuoOverlay quo_changes_overlay = { .prepare = adopt_effects, .mark = mark_changes };
