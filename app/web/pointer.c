/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "pointer.h"

#include "canvas/input.h"
#include "command.h"

#include <math.h>

#define LONG_PRESS_MS   500
#define DOUBLE_CLICK_MS 400
/* A finger that has moved less far is at rest, px. Two clicks this close are a double click. */
#define FINGER_SLACK 10.0
/* The wheel zooms by the factor e while it would scroll this far, px. */
#define WHEEL_PX_PER_E 450.0

#define MIDDLE_BUTTON 1

typedef struct
{
  gboolean is_down;
  double id; /* the browser's */
  QuoPoint at;
} Contact;

struct _QuoWebPointer
{
  QuoCanvas *canvas;
  Contact first;
  Contact second; /* of a pinch */
  gboolean is_touch;
  gboolean is_held; /* the canvas has begun a drag, and not yet ended it */
  gboolean has_moved;
  gboolean may_click;
  gboolean is_hovering;
  QuoPoint start;
  guint long_press; /* source */

  QuoPoint click; /* the latest */
  double click_ms;
  int n_clicks;
};

QuoWebPointer *
quo_web_pointer_new (QuoCanvas *canvas)
{
  QuoWebPointer *self = g_new0 (QuoWebPointer, 1);

  self->canvas = canvas;
  return self;
}

void
quo_web_pointer_free (QuoWebPointer *self)
{
  g_clear_handle_id (&self->long_press, g_source_remove);
  g_free (self);
}

gboolean
quo_web_pointer_is_pressed (QuoWebPointer *self)
{
  return self->is_held;
}

static double
measure (QuoPoint one, QuoPoint other)
{
  return hypotf (one.x - other.x, one.y - other.y);
}

static void
let_go (QuoWebPointer *self, gboolean is_cancelled)
{
  g_clear_handle_id (&self->long_press, g_source_remove);
  if (!self->is_held)
    return;
  self->is_held = FALSE;
  if (is_cancelled)
    quo_canvas_cancel_drag (self->canvas);
  quo_canvas_end_drag (self->canvas);
}

/* The menu takes the release of the button or the finger. */
static void
open_menu (QuoWebPointer *self, QuoPoint at)
{
  let_go (self, TRUE);
  self->first.is_down = FALSE;
  quo_canvas_click_secondary (self->canvas, at.x, at.y);
  if (self->is_touch)
    quo_canvas_leave (self->canvas);
}

static gboolean
on_long_press (gpointer data)
{
  QuoWebPointer *self = data;

  self->long_press = 0;
  open_menu (self, self->start);
  return G_SOURCE_REMOVE;
}

static void
press (QuoWebPointer *self, Contact contact, const QuoJson *command)
{
  gboolean is_middle = quo_web_command_number (command, "button") == MIDDLE_BUTTON;

  let_go (self, TRUE);
  self->is_touch = quo_web_command_has (command, "touch");
  if (self->is_touch && self->first.is_down && self->first.id != contact.id)
    {
      self->second = contact;
      return;
    }
  self->first = contact;
  self->second.is_down = self->has_moved = FALSE;
  self->start = contact.at;
  self->may_click = !is_middle;
  if (quo_canvas_keeps_picture (self->canvas))
    quo_canvas_await_layout (self->canvas);
  /* A finger has not hovered on its way. */
  quo_canvas_hover (self->canvas, contact.at.x, contact.at.y);
  quo_canvas_note_click (self->canvas);
  quo_canvas_begin_drag (self->canvas, contact.at.x, contact.at.y, is_middle,
                         quo_web_command_modifiers (command));
  self->is_held = TRUE;
  if (self->is_touch)
    self->long_press = g_timeout_add (LONG_PRESS_MS, on_long_press, self);
}

/* The picture follows the finger @moved, and turns about the other. */
static void
pinch (QuoWebPointer *self, Contact *moved, QuoPoint to, QuoPoint other)
{
  double before = measure (moved->at, other), after = measure (to, other);
  QuoPoint middle = { (to.x + other.x) / 2, (to.y + other.y) / 2 };

  quo_canvas_scroll_by (self->canvas, (moved->at.x - to.x) / 2, (moved->at.y - to.y) / 2);
  if (MIN (before, after) > FINGER_SLACK)
    quo_canvas_zoom_at (self->canvas, after / before, middle.x, middle.y);
  moved->at = to;
}

static void
move (QuoWebPointer *self, Contact contact, const QuoJson *command)
{
  gboolean is_first = contact.id == self->first.id;

  if (self->first.is_down && self->second.is_down)
    {
      pinch (self, is_first ? &self->first : &self->second, contact.at,
             is_first ? self->second.at : self->first.at);
      return;
    }
  if (self->first.is_down && !is_first)
    return;
  self->first.at = contact.at;
  self->is_hovering = !quo_web_command_has (command, "touch");
  self->has_moved |= !self->is_touch || measure (contact.at, self->start) >= FINGER_SLACK;
  if (self->is_held && !self->has_moved)
    return;
  g_clear_handle_id (&self->long_press, g_source_remove);
  quo_canvas_hover (self->canvas, contact.at.x, contact.at.y);
  if (self->is_held && quo_canvas_update_drag (self->canvas, contact.at.x, contact.at.y))
    self->may_click = FALSE;
}

static void
release (QuoWebPointer *self, const QuoJson *command)
{
  gboolean is_click = self->is_held && self->may_click;
  double now_ms = quo_web_command_number (command, "time");
  gboolean follows = now_ms - self->click_ms < DOUBLE_CLICK_MS
                     && measure (self->start, self->click) < FINGER_SLACK;

  self->first.is_down = self->second.is_down = FALSE;
  let_go (self, FALSE);
  self->n_clicks = !is_click ? 0 : follows ? self->n_clicks + 1 : 1;
  self->click = self->start;
  self->click_ms = now_ms;
  if (is_click)
    quo_canvas_click (self->canvas, self->n_clicks, self->start.x, self->start.y,
                      quo_web_command_modifiers (command));
}

static void
turn_wheel (QuoWebPointer *self, QuoPoint at, const QuoJson *command)
{
  double dx = quo_web_command_number (command, "dx"), dy = quo_web_command_number (command, "dy");

  if (quo_web_command_has (command, "primary") || quo_canvas_zooms_by_wheel (self->canvas))
    quo_canvas_zoom_at (self->canvas, exp (-dy / WHEEL_PX_PER_E), at.x, at.y);
  else
    quo_canvas_scroll_by (self->canvas, dx, dy);
}

/* What a tap has revealed stays, because a finger leaves after every touch. */
static void
leave (QuoWebPointer *self, const QuoJson *command)
{
  self->is_hovering = FALSE;
  if (!quo_web_command_has (command, "touch"))
    quo_canvas_leave (self->canvas);
}

void
quo_web_pointer_perform (QuoWebPointer *self, const QuoJson *command)
{
  QuoPoint at = { (float) quo_web_command_number (command, "x"),
                  (float) quo_web_command_number (command, "y") };
  Contact contact = { TRUE, quo_web_command_number (command, "pointer"), at };

  if (quo_web_command_is (command, "pointerdown"))
    press (self, contact, command);
  else if (quo_web_command_is (command, "pointermove"))
    move (self, contact, command);
  else if (quo_web_command_is (command, "pointerup"))
    release (self, command);
  else if (quo_web_command_is (command, "pointerleave"))
    leave (self, command);
  else if (quo_web_command_is (command, "wheel"))
    turn_wheel (self, at, command);
  else if (quo_web_command_is (command, "contextmenu") && !(self->is_touch && self->first.is_down))
    open_menu (self, at);
  else if (quo_web_command_is (command, "pointercancel"))
    {
      self->first.is_down = self->second.is_down = FALSE;
      let_go (self, TRUE);
    }
}

/* Returns the tooltip under a resting mouse, or NULL. */
char *
quo_web_pointer_tip (QuoWebPointer *self)
{
  QuoTooltip tip = { 0 };

  if (!self->is_hovering || self->is_held || quo_canvas_is_laying_out (self->canvas)
      || !quo_canvas_tooltip (self->canvas, self->first.at, FALSE, &tip))
    return NULL;
  /* Only What If uses markup. */
  g_assert (!tip.is_markup);
  return tip.text;
}
