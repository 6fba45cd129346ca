/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Drags on the graph: a node's handle to another node or to empty space, and a client to a node. */

#include "scenario/graph.h"
#include "canvas/edits/edits.h"
#include "canvas/gestures/gesture.h"
#include "canvas/pointer/pointer.h"
#include "diagram/views/network/pin.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* In px. */
#define OFFSET      9.0F  /* of the handle from its node */
#define BUTTON_ROOM 32.0F /* that the fault buttons need below a node */
#define GAP         20.0  /* around a new node */

/* Returns the point @by outside a node that faces @towards. */
static QuoPoint
find_rim (QuoBox box, gboolean is_disc, QuoPoint towards, float by)
{
  QuoPoint center = quo_box_center (box);
  float dy = towards.y - center.y, dx = towards.x - center.x;

  dx = hypotf (dx, dy) < 2 ? 100 : dx;

  float x = fabsf (dx) / (box.width / 2 + by), y = fabsf (dy) / (box.height / 2 + by);
  float reach = is_disc ? hypotf (x, y) : fmaxf (x, y);

  return (QuoPoint){ center.x + dx / reach, center.y + dy / reach };
}

/* Returns the node within @margin of the pointer, as a thing, or 0. */
static guint64
node_at (const QuoGesture *self, float margin)
{
  gboolean are_discs = FALSE;
  g_autoptr (GArray) boxes = quo_graph_edit_boxes (self->canvas, &are_discs);
  guint64 node = 0;
  double least = 1;

  for (guint i = 0; boxes != NULL && i < boxes->len; i++)
    {
      QuoBox box = quo_box_grow (g_array_index (boxes, QuoBox, i), margin);
      double x = fabsf (2 * (self->pointer.x - box.x) / box.width - 1);
      double y = fabsf (2 * (self->pointer.y - box.y) / box.height - 1);
      double away = are_discs ? hypot (x, y) : fmax (x, y);

      node = away < least ? quo_thing_id (QUO_THING_PARTICIPANT, i) : node;
      least = MIN (least, away);
    }
  return node;
}

/* Returns whether @thing is a node of an editable graph. */
static gboolean
find_box (const QuoGesture *self, guint64 thing, QuoBox *ret_box, gboolean *ret_is_disc)
{
  g_autoptr (GArray) boxes = quo_thing_kind (thing) == QUO_THING_PARTICIPANT
                               ? quo_graph_edit_boxes (self->canvas, ret_is_disc)
                               : NULL;

  if (boxes == NULL || quo_thing_index (thing) >= boxes->len)
    return FALSE;
  *ret_box = g_array_index (boxes, QuoBox, quo_thing_index (thing));
  return TRUE;
}

/* The handle faces the pointer, but moves to the side to stay clear of the fault buttons. */
static gboolean
place_handle (const QuoGesture *self, guint64 node, QuoPoint *ret_point)
{
  QuoBox box = { 0 };
  gboolean is_disc = FALSE;

  if (!find_box (self, node, &box, &is_disc))
    return FALSE;

  QuoPoint at = find_rim (box, is_disc, self->pointer, OFFSET);
  gboolean are_below
    = box.y + box.height + BUTTON_ROOM < quo_canvas_view (self->canvas)->viewport.height;

  if (at.y < 0 || (are_below ? box.y + box.height - at.y : at.y - box.y) < QUO_GESTURE_REACH)
    at = find_rim (box, is_disc, (QuoPoint){ at.x, quo_box_center (box).y }, OFFSET);
  *ret_point = at;
  return TRUE;
}

/* Only a node that is hovered has a handle, so a stroke can begin near the others. */
static gboolean
find_handle (QuoGesture *self)
{
  guint64 node = quo_canvas_view (self->canvas)->interaction.hovered;

  if (!place_handle (self, node, &self->handle) || node_at (self, 0) != 0
      || hypotf (self->pointer.x - self->handle.x, self->pointer.y - self->handle.y)
           > QUO_GESTURE_REACH)
    return FALSE;
  self->thing = node;
  self->label = g_strdup (quo_scenario_protocol (self->scenario)->declaration.uses_topology
                              && !quo_scenario_is_full_mesh (self->scenario)
                            ? _ ("Drag to add a link or a node")
                            : _ ("Drag to add a node"));
  return TRUE;
}

static void
draw_idle (const QuoGesture *self, QuoScene *scene)
{
  QuoPoint at;

  if (place_handle (self, quo_canvas_view (self->canvas)->interaction.hovered, &at))
    quo_gesture_draw_handle (scene, QUO_HANDLE_DOT, at);
}

/* Draws a line from the node or client to the target, the new node or the pointer. */
static void
draw_drag (const QuoGesture *self, QuoScene *scene)
{
  QuoPen pen = { .style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_STROKE, .width = 2.5F };
  QuoBox source = quo_box_around (self->handle, 0, 0),
         target = quo_box_around (self->pointer, 0, 0);
  gboolean is_disc = FALSE;

  if (!self->is_dragging)
    return;

  gboolean is_node = find_box (self, self->thing, &source, &is_disc);
  g_autofree char *name
    = is_node ? quo_scenario_next_node_name (self->scenario)
              : quo_scenario_participant (self->scenario, (guint) quo_thing_index (self->thing));
  QuoBox ghost
    = quo_box_around (self->pointer, quo_glyph_width (scene, QUO_FONT_STRONG, name) + 28, 30);

  if (self->edited != NULL && find_box (self, self->target, &target, &is_disc))
    quo_glyph_rectangle (scene, &pen, quo_box_grow (target, 5),
                         is_disc ? target.width / 2 + 5 : 14);
  else if (self->edited != NULL)
    target = ghost = quo_graph_edit_find_room (self->canvas, (guint) quo_thing_index (self->thing),
                                               self->pointer, GAP);

  QuoPoint from = find_rim (source, is_disc, quo_box_center (target), is_node ? OFFSET : 24);
  QuoPoint to = is_node ? find_rim (target, is_disc, from, 2) : self->pointer;

  pen.dash = is_node && self->edited != NULL ? QUO_DASH_SOLID : QUO_DASH_DOTTED;
  quo_scene_add_line (scene, &pen, from.x, from.y, to.x, to.y);
  if (is_node)
    quo_gesture_draw_handle (scene, QUO_HANDLE_DOT, from);
  if (is_node && (self->target != 0 || self->edited == NULL))
    return;

  double radius = is_disc || !is_node ? ghost.height / 2 : 10;

  pen.dash = QUO_DASH_DASHED;
  pen.width = 1.6F;
  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_NODE, .width = 0.1F), ghost, radius);
  quo_glyph_rectangle (scene, &pen, ghost, radius);
  quo_glyph_text (scene,
                  QUO_PEN (.style = QUO_STYLE_ACCENT, .font = QUO_FONT_STRONG,
                           .align = QUO_ALIGN_MIDDLE),
                  quo_box_center (ghost).x, quo_box_center (ghost).y, name);
}

/* A release outside the view, or back on the node, changes nothing. */
static void
move (QuoGesture *self)
{
  QuoPointer *pointer = quo_canvas_pointer (self->canvas);
  const QuoView *view = quo_canvas_view (self->canvas);
  g_autoptr (GArray) boxes = quo_graph_edit_boxes (self->canvas, NULL);

  self->target = node_at (self, OFFSET);
  if (boxes == NULL || node_at (self, 2 * OFFSET) == self->thing
      || (!self->is_keyboard
          && hypot (pointer->x - self->pointer.x, pointer->y - self->pointer.y) > 1))
    return;

  guint from = (guint) quo_thing_index (self->thing), to = (guint) quo_thing_index (self->target);
  g_autofree char *one = quo_scenario_participant (self->scenario, from);
  g_autofree char *other = quo_scenario_participant (self->scenario, to);

  if (from < boxes->len && self->target == 0)
    self->edited
      = quo_graph_edit_add_node (self->canvas, from,
                                 quo_graph_edit_find_room (self->canvas, from, self->pointer, GAP),
                                 &self->name, &self->error);
  else if (from < boxes->len)
    {
      g_autoptr (QuoScenario) pinned
        = quo_network_pin (self->scenario, view, &g_array_index (boxes, QuoBox, 0));

      self->edited = quo_scenario_with_link (pinned, from, to, TRUE, &self->error);
      self->name = g_strdup_printf (_ ("Link %s and %s"), one, other);
    }
  else if (self->target != 0)
    {
      self->edited = quo_scenario_with_home (self->scenario, from, to, &self->error);
      self->name = g_strdup_printf (_ ("Attach %s to %s"), one, other);
    }
  self->label = g_strdup (self->name != NULL ? self->name : _ ("Drop on a node"));
}

/* Begins a drag at the participant self->thing. Returns the boxes of the nodes, or NULL. */
static GArray *
pick_up (QuoGesture *self)
{
  QuoBox box = { 0 };

  if (quo_thing_kind (self->thing) != QUO_THING_PARTICIPANT
      || !quo_scene_get_id_bounds (quo_canvas_scene (self->canvas), self->thing, &box))
    return NULL;
  self->handle = quo_box_center (box);
  return quo_graph_edit_boxes (self->canvas, NULL);
}

static gboolean
find_client (QuoGesture *self)
{
  self->thing = quo_canvas_diagram_class (self->canvas)->drag != NULL
                  ? quo_canvas_hit (self->canvas, self->pointer.x, self->pointer.y)
                  : 0;

  g_autoptr (GArray) boxes = pick_up (self);

  return boxes != NULL && quo_thing_index (self->thing) >= boxes->len;
}

static gboolean
press_key (QuoGesture *self, guint key, guint modifiers)
{
  const char *addition = key == 'a' ? "add-node" : "add-client";

  /* Without a selected node, the addition is attached to the first one. */
  if (modifiers == QUO_MODIFIER_SHIFT && (key == 'a' || key == 'n'))
    return quo_graph_edit_activate (self->canvas, addition, self->thing)
           || quo_graph_edit_activate (self->canvas, addition,
                                       quo_thing_id (QUO_THING_PARTICIPANT, 0));
  if (modifiers == 0 && (key == QUO_KEYVAL_F2 || key == QUO_KEYVAL_DELETE))
    return quo_graph_edit_activate (self->canvas, key == QUO_KEYVAL_F2 ? "rename" : "delete",
                                    self->thing);

  g_autoptr (GArray) boxes = modifiers == 0 && key == 's' ? pick_up (self) : NULL;

  self->targets = g_array_new (FALSE, FALSE, sizeof (QuoPoint));
  for (guint i = 0; boxes != NULL && i < boxes->len; i++)
    if (i != quo_thing_index (self->thing))
      g_array_append_vals (self->targets,
                           (QuoPoint[]){ quo_box_center (g_array_index (boxes, QuoBox, i)) }, 1);
  return self->targets->len > 0;
}

const QuoGestureClass quo_link_gesture = {
  .cursor = "crosshair",
  .find = find_handle,
  .draw = draw_drag,
  .draw_idle = draw_idle,
  .move = move,
  .key = press_key,
};

const QuoGestureClass quo_client_gesture = { .find = find_client, .draw = draw_drag, .move = move };
