/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the pointer's events into its state, and hands each drag to the part that it is for. */

#include "canvas/pointer/pointer.h"
#include "canvas/edits/edits.h"
#include "canvas/gestures/gesture.h"
#include "diagram/views/network/pin.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A button that moved less far is a click, px. */
#define CLICK_SLACK 4.0
/* The pointer has left the end of a drag once it is this far from it, px. */
#define DROP_SLACK 16.0

/* What is known since the button went down. */
typedef struct
{
  double x, y;
  double pan_x, pan_y; /* where the view stood */
  guint64 node;        /* that is held */
  double dx, dy;       /* from the pointer to its centre */
  QuoBox lasso;
  QuoPoint end; /* of the drag so far */
} Press;

QUO_DEFINE_PRIVATE_PART (Press, get_press, NULL, NULL)

static void
set_hovered (QuoCanvas *self, guint64 thing)
{
  if (quo_canvas_view (self)->interaction.hovered == thing)
    return;
  quo_canvas_edit_view (self)->interaction.hovered = thing;
  quo_canvas_invalidate (self);
}

void
quo_canvas_hover (QuoCanvas *self, double x, double y)
{
  QuoPointer *pointer = quo_canvas_pointer (self);

  pointer->x = x;
  pointer->y = y;
  if (pointer->state == QUO_POINTER_PANS || quo_pointer_has_node (self)
      || quo_pointer_has_handle (self) || quo_pointer_has_stroke (self))
    return;
  if (pointer->state == QUO_POINTER_HOVERS
      && quo_point_distance (get_press (self)->end, quo_glyph_point (x, y)) > DROP_SLACK)
    pointer->is_at_drop = FALSE;
  if (quo_canvas_point_at_faults (self, TRUE))
    {
      quo_gestures_hover (quo_canvas_gestures (self), FALSE, NULL);
      set_hovered (self, 0);
      quo_canvas_call (self, set_cursor, "pointer");
      return;
    }

  guint64 thing = quo_canvas_hit (self, x, y);
  const char *cursor = quo_gestures_hover (quo_canvas_gestures (self), TRUE, &thing);

  if (cursor == NULL)
    cursor = quo_touch_up_cursor (self, x, y);
  set_hovered (self, thing);
  quo_canvas_call (self, set_cursor, cursor == NULL && thing != 0 ? "pointer" : cursor);
}

void
quo_canvas_leave (QuoCanvas *self)
{
  if (!quo_pointer_has_node (self))
    set_hovered (self, 0);
  quo_canvas_point_at_faults (self, FALSE);
  quo_gestures_hover (quo_canvas_gestures (self), FALSE, NULL);
}

/**
 * quo_canvas_drag_to:
 * @thing: what is dragged
 * @x: where its middle goes, in view px
 *
 * Moves a thing in the picture. quo_canvas_drop() keeps it there.
 *
 * Returns: %FALSE when it cannot be dragged
 */
gboolean
quo_canvas_drag_to (QuoCanvas *self, guint64 thing, double x, double y)
{
  if (quo_canvas_peek_diagram (self) == NULL
      || !quo_diagram_drag (quo_canvas_peek_diagram (self), quo_canvas_view (self), thing, x, y, &x,
                            &y))
    return FALSE;
  get_press (self)->node = thing;
  quo_canvas_pointer (self)->state = QUO_POINTER_DRAGS_NODE;
  quo_canvas_invalidate (self);
  return TRUE;
}

/**
 * quo_canvas_drop:
 *
 * Lets go of what was dragged: its place becomes part of the scenario.
 */
void
quo_canvas_drop (QuoCanvas *self)
{
  if (quo_canvas_pointer (self)->state != QUO_POINTER_DRAGS_NODE)
    return;
  quo_canvas_pointer (self)->state = QUO_POINTER_HOVERS;

  guint64 thing = get_press (self)->node;
  QuoScenario *scenario = quo_canvas_scenario (self);
  guint participant = (guint) quo_thing_index (thing);

  /* A client has no place of its own: it stands beside its node. Only a scenario
   * stores positions. */
  if (scenario == NULL || quo_canvas_peek_diagram (self) == NULL
      || quo_thing_kind (thing) != QUO_THING_PARTICIPANT
      || participant >= quo_scenario_n_nodes (scenario))
    return;

  g_autofree char *label = quo_scenario_participant (scenario, participant);
  g_autofree char *name = g_strdup_printf (_ ("Move %s"), label);
  g_autoptr (QuoScenario) next
    = quo_network_store_drag (quo_canvas_peek_diagram (self), scenario, participant);

  if (next != NULL)
    quo_canvas_store_positions (self, next, name);
}

/* A node's badges and labels stick out on one side, so the bounds of all that it draws would not have
 * its centre. */
static gboolean
find_dragged_box (QuoCanvas *self, guint64 participant, QuoBox *ret_box)
{
  g_autoptr (GArray) boxes = quo_graph_edit_boxes (self, NULL);

  if (boxes == NULL || quo_thing_index (participant) >= boxes->len)
    return quo_scene_get_id_bounds (quo_canvas_peek_scene (self), participant, ret_box);
  *ret_box = g_array_index (boxes, QuoBox, quo_thing_index (participant));
  return TRUE;
}

/* Moves a node as a drag would, unless the pointer is busy. */
void
quo_canvas_nudge (QuoCanvas *self, guint64 thing, double dx, double dy)
{
  QuoBox box = { 0 };

  quo_canvas_ensure_scene (self);
  if (quo_canvas_pointer (self)->state == QUO_POINTER_HOVERS && find_dragged_box (self, thing, &box)
      && quo_canvas_drag_to (self, thing, box.x + box.width / 2 + dx, box.y + box.height / 2 + dy))
    quo_canvas_drop (self);
}

/* Returns what a press of the primary button on @thing begins. */
static QuoPointerState
take_hold (QuoCanvas *self, Press *press, guint64 thing)
{
  gboolean has_shift = (quo_canvas_pointer (self)->modifiers & QUO_MODIFIER_SHIFT) != 0;
  QuoBox box = { 0 };

  if (quo_gestures_press (quo_canvas_gestures (self), press->x, press->y))
    return QUO_POINTER_HOLDS_HANDLE;
  if (thing == 0 && quo_canvas_is_map (self) && has_shift)
    return QUO_POINTER_BEGINS_LASSO;
  if (quo_canvas_begin_fault (self, press->x, press->y))
    return QUO_POINTER_BEGINS_STROKE;
  if (quo_thing_kind (thing) != QUO_THING_PARTICIPANT || !quo_canvas_is_map (self)
      || !find_dragged_box (self, thing, &box))
    return QUO_POINTER_PRESSES;
  press->node = thing;
  press->dx = box.x + box.width / 2 - press->x;
  press->dy = box.y + box.height / 2 - press->y;
  return QUO_POINTER_HOLDS_NODE;
}

/* The primary or the middle button went down. @state is a set of #QuoModifier. */
void
quo_canvas_begin_drag (QuoCanvas *self, double x, double y, gboolean is_middle, guint state)
{
  QuoPointer *pointer = quo_canvas_pointer (self);
  Press *press = get_press (self);
  guint64 thing = quo_canvas_hit (self, x, y);

  if (quo_thing_is_edit_control (quo_canvas_focused (self)))
    quo_canvas_set_focused (self, 0);
  quo_canvas_call (self, grab_focus);
  quo_canvas_cancel_drag (self);
  *press = (Press){ .x = x, .y = y };
  pointer->modifiers = state;
  pointer->state = QUO_POINTER_PRESSES;
  if (!is_middle)
    pointer->state = take_hold (self, press, thing);
  press->pan_x = quo_canvas_view (self)->viewport.x;
  press->pan_y = quo_canvas_view (self)->viewport.y;
}

/* A press may slide anywhere within a switch or an edit button, as it may in a toolkit's own. */
static gboolean
is_still_click (QuoCanvas *self, const Press *press, double x, double y)
{
  if (hypot (x - press->x, y - press->y) < CLICK_SLACK)
    return TRUE;

  guint64 pressed = quo_canvas_hit (self, press->x, press->y);

  return quo_thing_is_edit_control (pressed) && quo_canvas_hit (self, x, y) == pressed;
}

/* Returns whether the press has become a drag, so that its release is no click. */
gboolean
quo_canvas_update_drag (QuoCanvas *self, double x, double y)
{
  QuoPointer *pointer = quo_canvas_pointer (self);
  Press *press = get_press (self);
  QuoPointerState state = pointer->state;
  double dx = x - press->x, dy = y - press->y;

  if (state < QUO_POINTER_PRESSES
      || (state < QUO_POINTER_PANS && is_still_click (self, press, x, y)))
    return FALSE;
  pointer->is_at_drop = TRUE;
  press->end = quo_glyph_point (x, y);
  if (state == QUO_POINTER_CANCELLED)
    return TRUE;
  if (quo_pointer_has_handle (self))
    quo_gestures_drag (quo_canvas_gestures (self), x, y);
  else if (quo_pointer_has_stroke (self))
    {
      pointer->state = QUO_POINTER_DRAWS_STROKE;
      quo_canvas_draw_stroke (self, quo_glyph_point (press->x, press->y), quo_glyph_point (x, y));
    }
  else if (state == QUO_POINTER_BEGINS_LASSO || state == QUO_POINTER_DRAWS_LASSO)
    {
      pointer->state = QUO_POINTER_DRAWS_LASSO;
      press->lasso = quo_glyph_box (MIN (press->x, x), MIN (press->y, y), fabs (dx), fabs (dy));
      quo_canvas_redraw (self);
    }
  else if (state != QUO_POINTER_PANS && quo_touch_up_drag (self, press->x, press->y, dx, dy))
    pointer->state = QUO_POINTER_DRAGS_NOTE;
  else if (!quo_pointer_has_node (self)
           || !quo_canvas_drag_to (self, press->node, x + press->dx, y + press->dy))
    {
      pointer->state = QUO_POINTER_PANS;
      quo_canvas_call (self, set_cursor, "grabbing");
      quo_canvas_scroll_to (self, press->pan_x - dx, press->pan_y - dy);
    }
  return TRUE;
}

/* Returns whether a lasso is being drawn. */
gboolean
quo_canvas_lasso (QuoCanvas *self, QuoBox *ret_box)
{
  *ret_box = get_press (self)->lasso;
  return quo_canvas_pointer (self)->state == QUO_POINTER_DRAWS_LASSO;
}

/* Returns a new array of the nodes (guint) whose middle is in @area. */
GArray *
quo_canvas_nodes_within (QuoCanvas *self, QuoBox area)
{
  GArray *nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoScenario *scenario = quo_canvas_scenario (self);
  guint n_nodes = scenario != NULL ? quo_scenario_n_nodes (scenario) : 0;
  QuoBox box = { 0 };

  quo_canvas_ensure_scene (self);
  for (guint i = 0; i < n_nodes; i++)
    if (quo_scene_get_id_bounds (quo_canvas_peek_scene (self),
                                 quo_thing_id (QUO_THING_PARTICIPANT, i), &box)
        && quo_boxes_overlap (&area, &(QuoBox){ box.x + box.width / 2, box.y + box.height / 2 }))
      g_array_append_val (nodes, i);
  return nodes;
}

static void
close_lasso (QuoCanvas *self, QuoBox lasso)
{
  g_autoptr (GArray) nodes = quo_canvas_nodes_within (self, lasso);

  if (nodes->len == 0 || quo_document_run (quo_canvas_document (self)) == NULL)
    return;

  g_autoptr (GMenuModel) model = quo_group_menu_new (quo_canvas_document (self), nodes);

  quo_canvas_call (self, show_menu, model,
                   (QuoBox){ lasso.x + lasso.width, lasso.y + lasso.height }, FALSE);
}

void
quo_canvas_end_drag (QuoCanvas *self)
{
  QuoPointerState state = quo_canvas_pointer (self)->state;

  if (state < QUO_POINTER_PRESSES)
    return;
  if (state == QUO_POINTER_DRAGS_HANDLE)
    quo_canvas_point_at_faults (self, FALSE);
  if (quo_pointer_has_handle (self))
    quo_gestures_release (quo_canvas_gestures (self));
  quo_canvas_drop (self);
  quo_canvas_pointer (self)->state = QUO_POINTER_HOVERS;
  if (state > QUO_POINTER_PANS)
    quo_canvas_redraw (self);
  if (state == QUO_POINTER_DRAGS_NOTE || state == QUO_POINTER_CANCELLED)
    quo_touch_up_end_drag (self, state == QUO_POINTER_DRAGS_NOTE);
  else if (state == QUO_POINTER_DRAWS_LASSO)
    close_lasso (self, get_press (self)->lasso);
  else if (state == QUO_POINTER_DRAWS_STROKE)
    quo_canvas_end_stroke (self, TRUE);
  else if (state == QUO_POINTER_PANS)
    quo_canvas_call (self, set_cursor, NULL);
}

/* Abandons the edit of a handle, a stroke or a note. quo_canvas_end_drag() still follows. */
void
quo_canvas_cancel_drag (QuoCanvas *self)
{
  QuoPointerState state = quo_canvas_pointer (self)->state;

  quo_gestures_cancel (quo_canvas_gestures (self));
  if (state == QUO_POINTER_DRAGS_NOTE)
    quo_touch_up_end_drag (self, FALSE);
  else if (state == QUO_POINTER_DRAWS_STROKE)
    quo_canvas_end_stroke (self, FALSE);
  else
    return;
  quo_canvas_pointer (self)->state = QUO_POINTER_CANCELLED;
}

void
quo_canvas_lose_focus (QuoCanvas *self)
{
  quo_gestures_cancel (quo_canvas_gestures (self));
}

/* Shift changes what a drag adds, even while the pointer rests. */
void
quo_canvas_set_modifiers (QuoCanvas *self, guint state)
{
  QuoPointer *pointer = quo_canvas_pointer (self);

  pointer->modifiers = state;
  if (pointer->state == QUO_POINTER_DRAGS_HANDLE)
    quo_gestures_drag (quo_canvas_gestures (self), pointer->x, pointer->y);
}

/* The labels of gestures then name neither a click nor a key. */
void
quo_canvas_set_finger (QuoCanvas *self, gboolean is_finger)
{
  quo_canvas_pointer (self)->is_finger = is_finger;
}

/* @n_press is 2 for the second click of a double click. */
void
quo_canvas_click (QuoCanvas *self, int n_press, double x, double y, guint state)
{
  QuoDocument *document = quo_canvas_document (self);
  guint64 thing = quo_canvas_hit (self, x, y);
  QuoBox button = { 0 };

  if (document == NULL || quo_gestures_click (quo_canvas_gestures (self), n_press, x, y))
    return;
  if (!quo_canvas_click_fault (self, x, y, &button) && !quo_touch_up_click (self, n_press, x, y))
    quo_canvas_click_thing (self, thing, n_press, state);
  else if (button.width > 0)
    quo_canvas_show_menu (self, quo_document_selection (document), button.x, button.y);
}

/* Also for a long press of a finger. */
void
quo_canvas_click_secondary (QuoCanvas *self, double x, double y)
{
  quo_gestures_cancel (quo_canvas_gestures (self));

  guint64 thing = quo_canvas_hit (self, x, y);

  quo_canvas_call (self, grab_focus);
  if (quo_thing_is_button (thing))
    thing = 0;
  quo_touch_up_point (self, x, y, &thing);
  if (thing != 0)
    quo_document_select (quo_canvas_document (self), thing);
  quo_canvas_show_menu (self, thing, x, y);
}
