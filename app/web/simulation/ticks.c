/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The timeline's tick for each action that may be moved. Each is a slider for the keyboard and for screen
 * readers. A pointer acts on their common strip instead, and gets the nearest tick. */

#include "simulation/parts.h"

#include "canvas/input.h"
#include "canvas/menus/thing-menu.h"
#include "command.h"
#include "diagram/shared/axis/axis.h"
#include "document/preview.h"
#include "document/script.h"
#include "document/solving.h"

#include <math.h>

/* More ticks could not be told apart. */
#define TICKS_MAX 100

/* How near to a tick a pointer must be, px. */
#define MOUSE_REACH  10.0
#define FINGER_REACH 22.0
/* A pointer that has moved less far has clicked its tick, px. */
#define CLICK_SLACK 3.0

/* So many presses of a key move a tick along the whole timeline. */
#define N_KEY_STEPS 200

#define MOVE_ACTION "time.move-tick"

static QuoScenario *
get_scenario (QuoWebRun *self)
{
  return quo_document_scenario (self->document);
}

static guint
count_ticks (QuoWebRun *self)
{
  guint n = quo_scenario_n_actions (get_scenario (self));

  return n <= TICKS_MAX ? n : 0;
}

static QuoTime
get_time (QuoWebRun *self, guint nth)
{
  return quo_scenario_action_time (get_scenario (self), nth);
}

static gboolean
has_tick (QuoWebRun *self, guint nth, QuoTime time)
{
  return time <= quo_web_timeline_end (self) && quo_document_may_move (self->document, nth);
}

/* Returns the id of a tick's slider. */
static char *
name_tick (guint nth)
{
  return g_strdup_printf (MOVE_ACTION "(uint32 %u)", nth);
}

/* Edits */

/* Returns NULL if the action stays where it is. */
static QuoScenario *
with_action_at (QuoWebRun *self, guint nth, QuoTime time, GError **error)
{
  QuoRun *run
    = quo_document_is_running (self->document) ? NULL : quo_document_original_run (self->document);

  return quo_script_with_shift (get_scenario (self), run, nth, time - get_time (self, nth), error);
}

static void
seek (QuoWebRun *self, QuoTime time)
{
  quo_player_pause (self->player);
  quo_document_set_time (self->document, time);
}

/* It ends the preview of a drag, if there is one. */
static void
move_action (QuoWebRun *self, guint nth, QuoTime time)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next = with_action_at (self, nth, time, &error);
  g_autofree char *name
    = next != NULL ? quo_script_name_move (get_scenario (self), nth, time) : NULL;

  quo_document_begin_preview (self->document);
  seek (self, time);
  quo_document_end_preview (self->document, next, name);
  quo_web_say (self->stage->update, name);
  if (error != NULL)
    quo_web_notify (self->stage, quo_scenario_error_words (error), TRUE);
}

static void
show_menu (QuoWebRun *self, guint nth)
{
  quo_player_pause (self->player);

  g_autoptr (GMenuModel) menu
    = quo_thing_menu_new (self->document, quo_thing_id (QUO_THING_ACTION, nth));

  quo_web_popup_show_menu (self->stage->popup, menu);
}

static void
on_move (gpointer screen, GVariant *nth, const char *value)
{
  if (g_variant_get_uint32 (nth) < count_ticks (screen))
    move_action (screen, g_variant_get_uint32 (nth), quo_web_timeline_read (screen, value));
}

const QuoWebAction quo_web_tick_actions[] = {
  { MOVE_ACTION, "u", on_move },
  { NULL },
};

/* The pointer */

/* Returns the time that one px of the strip stands for. */
static double
measure_px (QuoWebRun *self, const QuoJson *command)
{
  return (double) quo_web_timeline_end (self) / MAX (quo_web_command_number (command, "width"), 1);
}

/* Returns the index of the nearest tick within reach, or -1. */
static int
find_tick (QuoWebRun *self, const QuoJson *command)
{
  double x = quo_web_command_number (command, "x");
  double nearest = quo_web_command_has (command, "touch") ? FINGER_REACH : MOUSE_REACH;
  int found = -1;

  for (guint i = 0; i < count_ticks (self); i++)
    {
      double distance = fabs ((double) get_time (self, i) / measure_px (self, command) - x);

      if (distance > nearest || !has_tick (self, i, get_time (self, i)))
        continue;
      nearest = distance;
      found = (int) i;
    }
  return found;
}

static void
cancel_drag (QuoWebRun *self)
{
  if (self->grip.has_moved)
    quo_document_end_preview (self->document, NULL, NULL);
  self->grip = (QuoWebGrip){ 0 };
}

/* The tick moves as far as the pointer has, wherever that has gripped it. */
static void
drag (QuoWebRun *self, const QuoJson *command)
{
  QuoWebGrip *grip = &self->grip;
  double dx = quo_web_command_number (command, "x") - grip->x;
  QuoTime step = quo_web_timeline_step (self);

  grip->has_moved |= fabs (dx) >= CLICK_SLACK;
  if (!grip->has_moved)
    return;

  double time = (double) get_time (self, grip->nth) + dx * measure_px (self, command);

  grip->time = CLAMP (llround (time / (double) step) * step, 0, grip->end);
  if (fabs (dx) < 1)
    grip->time = get_time (self, grip->nth);

  g_autoptr (QuoScenario) next = with_action_at (self, grip->nth, grip->time, NULL);

  quo_document_begin_preview (self->document);
  quo_document_preview (self->document, next);
  seek (self, grip->time);
}

static void
release (QuoWebRun *self)
{
  const QuoWebGrip grip = self->grip;

  self->grip = (QuoWebGrip){ 0 };
  if (grip.has_moved)
    move_action (self, grip.nth, grip.time);
  else
    show_menu (self, grip.nth);
}

/* The command has the "width" between the ends of the timeline, and an "x" from the first. */
void
quo_web_ticks_point (gpointer screen, const QuoJson *command)
{
  QuoWebRun *self = screen;
  gboolean is_press = quo_web_command_is (command, "pointerdown");
  gboolean is_move = quo_web_command_is (command, "pointermove");
  int nth = self->has_begun ? find_tick (self, command) : -1;

  /* A key may have undone the action meanwhile. */
  if (is_press || quo_web_command_is (command, "pointercancel")
      || self->grip.nth >= count_ticks (self))
    cancel_drag (self);
  self->hovered_tick = is_move ? nth : -1;
  if (is_press && nth >= 0)
    self->grip = (QuoWebGrip){ .is_held = TRUE,
                               .nth = (guint) nth,
                               .x = quo_web_command_number (command, "x"),
                               .time = get_time (self, (guint) nth),
                               .end = quo_web_timeline_end (self) };
  else if (self->grip.is_held && is_move)
    drag (self, command);
  else if (self->grip.is_held && quo_web_command_is (command, "pointerup"))
    release (self);
}

/* The keyboard */

/* Returns the index of the tick whose slider is @control, or -1. */
static int
find_slider (QuoWebRun *self, const char *control)
{
  for (guint i = 0; i < count_ticks (self); i++)
    {
      g_autofree char *id = name_tick (i);

      if (g_str_equal (id, control))
        return (int) i;
    }
  return -1;
}

/* Returns the action of a key without a modifier, or NULL. */
static const char *
find_action (guint keyval)
{
  if (keyval == QUO_KEYVAL_ENTER || keyval == QUO_KEYVAL_F2)
    return "win.edit-action";
  if (keyval == QUO_KEYVAL_DELETE)
    return "win.delete-action";
  return keyval == 'o' || keyval == 'O' ? "win.switch-action" : NULL;
}

static gboolean
press_tick_key (QuoWebRun *self, guint nth, guint keyval, guint modifiers)
{
  QuoTime end = quo_web_timeline_end (self), step = quo_axis_step ((double) end / N_KEY_STEPS, 1);
  gboolean is_arrow = keyval == QUO_KEYVAL_LEFT || keyval == QUO_KEYVAL_RIGHT;
  g_autoptr (GVariant) target = g_variant_ref_sink (g_variant_new_uint32 (nth));

  if (is_arrow && modifiers == QUO_MODIFIER_PRIMARY)
    {
      QuoTime time = get_time (self, nth) + (keyval == QUO_KEYVAL_LEFT ? -step : step);

      move_action (self, nth, CLAMP (time, 0, end));
    }
  else if (keyval == QUO_KEYVAL_MENU
           || (keyval == QUO_KEYVAL_F10 && modifiers == QUO_MODIFIER_SHIFT))
    show_menu (self, nth);
  else if (modifiers == 0 && find_action (keyval) != NULL)
    self->stage->activate (self->stage, find_action (keyval), target, "");
  else
    return FALSE;
  return TRUE;
}

/* A tick has the keys that it has in the window. During a drag, only Esc has an effect. */
gboolean
quo_web_ticks_press_key (gpointer screen, const char *control, guint keyval, guint modifiers)
{
  QuoWebRun *self = screen;
  int nth = find_slider (self, control);

  if (!self->grip.is_held)
    return nth >= 0 && press_tick_key (self, (guint) nth, keyval, modifiers);
  if (keyval == QUO_KEYVAL_ESCAPE)
    cancel_drag (self);
  return TRUE;
}

/* Controls */

static void
write_tick (QuoWebRun *self, guint nth)
{
  gboolean is_held = self->grip.is_held && nth == self->grip.nth;
  QuoTime time = is_held ? self->grip.time : get_time (self, nth);

  if (!has_tick (self, nth, time))
    return;

  g_autofree char *label = quo_scenario_action_text (get_scenario (self), nth);
  g_autofree char *id = name_tick (nth);
  QuoJson *tick = quo_web_timeline_add_slider (self, id, label, time);

  quo_json_add_text (tick, "look",
                     quo_scenario_action_is_off (get_scenario (self), nth) ? "tick off" : "tick");
  quo_web_control_set (tick, "focused", is_held);
}

void
quo_web_ticks_write (QuoWebRun *self)
{
  QuoJson *strip = quo_web_add_control (self->stage->update, "timeline", "strip", "ticks", "");

  for (guint i = 0; i < count_ticks (self); i++)
    write_tick (self, i);
  if (self->hovered_tick < 0 || (guint) self->hovered_tick >= count_ticks (self))
    return;

  g_autofree char *tip = quo_scenario_action_text (get_scenario (self), (guint) self->hovered_tick);

  quo_json_add_text (strip, "tip", tip);
  quo_json_add_text (strip, "look", "over-tick");
}
