/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "pointer.h"

#include "canvas/input.h"
#include "canvas/parts.h"
#include "command.h"

#include <math.h>

#define LONG_PRESS_MS   500
#define DOUBLE_CLICK_MS 400
/* A finger that has rested this long holds what is under it, and no longer scrolls. */
#define HOLD_MS 300
/* A finger that has moved less far is at rest, px. Two clicks this close are a double click. */
#define FINGER_SLACK 10.0
/* The wheel zooms by the factor e while it would scroll this far, px. */
#define WHEEL_PX_PER_E 450.0
/* A browser reports a pinch on a touchpad as a wheel that turns this far for that factor. */
#define PINCH_PX_PER_E 100.0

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
  QuoWebPopup *popup;
  Contact first;
  Contact second; /* of a pinch */
  gboolean is_touch;
  gboolean is_held; /* the canvas has begun a drag, and not yet ended it */
  gboolean has_moved;
  gboolean is_swiping;
  gboolean has_menu; /* the finger that has opened it is still down */
  gboolean may_click;
  gboolean is_hovering;
  QuoPoint start;
  double start_ms;
  char *note;       /* the tooltip of what a finger has tapped, or NULL */
  guint long_press; /* source */

  QuoPoint click; /* the latest */
  double click_ms;
  int n_clicks;
};

QuoWebPointer *
quo_web_pointer_new (QuoCanvas *canvas, QuoWebPopup *popup)
{
  QuoWebPointer *self = g_new0 (QuoWebPointer, 1);

  self->canvas = canvas;
  self->popup = popup;
  return self;
}

void
quo_web_pointer_free (QuoWebPointer *self)
{
  g_clear_handle_id (&self->long_press, g_source_remove);
  g_free (self->note);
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
  quo_canvas_click_secondary (self->canvas, at.x, at.y);
}

/* Only a run has menus. In an exercise, a long press stands for a click with Shift. */
static gboolean
on_long_press (gpointer data)
{
  QuoWebPointer *self = data;

  self->long_press = 0;
  if (quo_canvas_scenario (self->canvas) != NULL)
    {
      open_menu (self, self->start);
      self->has_menu = TRUE;
    }
  else
    {
      let_go (self, TRUE);
      quo_canvas_click (self->canvas, 1, self->start.x, self->start.y, QUO_MODIFIER_SHIFT);
    }
  quo_canvas_leave (self->canvas);
  return G_SOURCE_REMOVE;
}

static void
take_hold (QuoWebPointer *self, gboolean is_middle, guint modifiers)
{
  if (quo_canvas_keeps_picture (self->canvas))
    quo_canvas_await_layout (self->canvas);
  /* A finger has not hovered on its way. */
  quo_canvas_hover (self->canvas, self->start.x, self->start.y);
  quo_canvas_note_click (self->canvas);
  quo_canvas_begin_drag (self->canvas, self->start.x, self->start.y, is_middle, modifiers);
  self->is_held = TRUE;
}

static void
press (QuoWebPointer *self, Contact contact, const QuoJson *command)
{
  gboolean is_middle = quo_web_command_number (command, "button") == MIDDLE_BUTTON;

  let_go (self, TRUE);
  g_clear_pointer (&self->note, g_free);
  self->is_touch = quo_web_command_has (command, "touch");
  quo_canvas_set_finger (self->canvas, self->is_touch);
  if (self->is_touch && self->first.is_down && !self->has_menu && self->first.id != contact.id)
    {
      self->second = contact;
      return;
    }
  self->first = contact;
  self->second.is_down = self->has_moved = self->is_swiping = self->has_menu = FALSE;
  self->start = contact.at;
  self->start_ms = quo_web_command_number (command, "time");
  self->may_click = !is_middle;
  take_hold (self, is_middle, quo_web_command_modifiers (command));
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

/* A finger that moves at once scrolls, so that scrolling never edits. Only a graph that is wholly in
 * sight takes such a stroke. One that has rested drags, even if its menu has opened meanwhile. */
static void
begin_motion (QuoWebPointer *self, const QuoJson *command, gboolean can_scroll)
{
  gboolean has_rested = quo_web_command_number (command, "time") - self->start_ms >= HOLD_MS;
  gboolean takes_strokes = quo_canvas_is_map (self->canvas) && !can_scroll;

  self->has_moved = TRUE;
  g_clear_handle_id (&self->long_press, g_source_remove);
  if (self->has_menu)
    quo_web_popup_close (self->popup);
  self->is_swiping = !has_rested && !takes_strokes;
  if (self->is_swiping)
    {
      let_go (self, TRUE);
      quo_canvas_leave (self->canvas);
    }
  else if (self->has_menu)
    {
      quo_canvas_set_has_menu (self->canvas, FALSE);
      take_hold (self, FALSE, 0);
    }
  self->has_menu = FALSE;
}

static void
move (QuoWebPointer *self, Contact contact, const QuoJson *command, gboolean can_scroll)
{
  gboolean is_first = contact.id == self->first.id;
  gboolean is_touch = quo_web_command_has (command, "touch");
  QuoPoint from = self->first.at;

  if (self->first.is_down && self->second.is_down)
    {
      pinch (self, is_first ? &self->first : &self->second, contact.at,
             is_first ? self->second.at : self->first.at);
      return;
    }
  if (self->first.is_down && !is_first)
    return;
  if (is_touch && self->first.is_down && !self->has_moved)
    {
      if (measure (contact.at, self->start) < FINGER_SLACK)
        return;
      begin_motion (self, command, can_scroll);
    }
  self->first.at = contact.at;
  self->is_hovering = !is_touch;
  if (self->is_swiping)
    {
      quo_canvas_scroll_by (self->canvas, from.x - contact.at.x, from.y - contact.at.y);
      return;
    }
  quo_canvas_hover (self->canvas, contact.at.x, contact.at.y);
  if (self->is_held && quo_canvas_update_drag (self->canvas, contact.at.x, contact.at.y))
    self->may_click = FALSE;
}

static void
lift (QuoWebPointer *self, gboolean is_cancelled)
{
  self->first.is_down = self->second.is_down = self->is_swiping = self->has_menu = FALSE;
  let_go (self, is_cancelled);
}

static char *
find_tip (QuoWebPointer *self)
{
  QuoTooltip tip = { 0 };

  if (quo_canvas_is_laying_out (self->canvas)
      || !quo_canvas_tooltip (self->canvas, self->first.at, FALSE, &tip))
    return NULL;
  /* Only What If uses markup. */
  g_assert (!tip.is_markup);
  return tip.text;
}

static void
release (QuoWebPointer *self, const QuoJson *command)
{
  gboolean is_click = self->is_held && self->may_click;
  double now_ms = quo_web_command_number (command, "time");
  gboolean follows = now_ms - self->click_ms < DOUBLE_CLICK_MS
                     && measure (self->start, self->click) < FINGER_SLACK;

  lift (self, FALSE);
  self->n_clicks = !is_click ? 0 : follows ? self->n_clicks + 1 : 1;
  self->click = self->start;
  self->click_ms = now_ms;
  if (is_click && self->is_touch)
    self->note = find_tip (self);
  if (is_click)
    quo_canvas_click (self->canvas, self->n_clicks, self->start.x, self->start.y,
                      quo_web_command_modifiers (command));
}

/* A mouse with Control looks like a pinch if the page has missed the key, but turns farther. */
static void
turn_wheel (QuoWebPointer *self, QuoPoint at, const QuoJson *command)
{
  double dx = quo_web_command_number (command, "dx"), dy = quo_web_command_number (command, "dy");
  gboolean is_pinch = quo_web_command_has (command, "pinch") && fabs (dy) < PINCH_PX_PER_E;

  if (quo_web_command_has (command, "primary") || quo_canvas_zooms_by_wheel (self->canvas))
    quo_canvas_zoom_at (self->canvas, exp (-dy / (is_pinch ? PINCH_PX_PER_E : WHEEL_PX_PER_E)),
                        at.x, at.y);
  else
    quo_canvas_scroll_by (self->canvas, dx, dy);
}

/* A finger leaves after every touch. In a graph, the handle that its tap has revealed stays. */
static void
leave (QuoWebPointer *self)
{
  gboolean has_tapped = !self->is_hovering && self->is_touch && self->n_clicks > 0;

  self->is_hovering = FALSE;
  if (!has_tapped || !quo_canvas_is_map (self->canvas))
    quo_canvas_leave (self->canvas);
}

/* @can_scroll is whether the diagram is larger than its pane. */
void
quo_web_pointer_perform (QuoWebPointer *self, const QuoJson *command, gboolean can_scroll)
{
  QuoPoint at = { (float) quo_web_command_number (command, "x"),
                  (float) quo_web_command_number (command, "y") };
  Contact contact = { TRUE, quo_web_command_number (command, "pointer"), at };

  if (quo_web_command_is (command, "pointerdown"))
    press (self, contact, command);
  else if (quo_web_command_is (command, "pointermove"))
    move (self, contact, command, can_scroll);
  else if (quo_web_command_is (command, "pointerup"))
    release (self, command);
  else if (quo_web_command_is (command, "pointercancel"))
    lift (self, TRUE);
  else if (quo_web_command_is (command, "wheel"))
    turn_wheel (self, at, command);
  else if (quo_web_command_is (command, "pointerleave"))
    leave (self);
  else if (quo_web_command_is (command, "contextmenu") && !(self->is_touch && self->first.is_down))
    {
      self->first.is_down = FALSE;
      open_menu (self, at);
    }
}

/* Returns the tooltip under a resting mouse, or NULL. */
char *
quo_web_pointer_tip (QuoWebPointer *self)
{
  return self->is_hovering && !self->is_held ? find_tip (self) : NULL;
}

/* A finger cannot hover, so it gets the tooltip of what it has tapped. Returns that, or NULL. */
const char *
quo_web_pointer_note (QuoWebPointer *self, QuoPoint *ret_at)
{
  *ret_at = self->click;
  return self->note;
}

/* To be called when the note may no longer be true. */
void
quo_web_pointer_drop_note (QuoWebPointer *self)
{
  g_clear_pointer (&self->note, g_free);
}
