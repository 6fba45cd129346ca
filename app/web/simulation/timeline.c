/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Playback, and the timeline with a tick for each action of the script. Its sliders count steps. */

#include "simulation/parts.h"

#include "canvas/clock-text.h"
#include "canvas/menus/thing-menu.h"
#include "canvas/steps.h"
#include "diagram/shared/axis.h"
#include "diagram/shared/playhead.h"
#include "document/fit.h"
#include "document/preview.h"
#include "document/script.h"
#include "page-limits.h"
#include "presenter/playback-text.h"
#include "run/index.h"

#include <glib/gi18n-lib.h>

/* The timeline has at most about so many steps, each of a round time. */
#define N_STEPS 500
/* More ticks could not be told apart. */
#define TICKS_MAX 100

#define NORMAL_TEMPO 1

static QuoTime
get_end (QuoWebRun *self)
{
  if (self->held_end > 0)
    return self->held_end;
  return MAX (self->is_playground ? self->reach : quo_document_timeline_end (self->document), 1);
}

static QuoTime
get_step (QuoWebRun *self)
{
  return MAX (quo_axis_step ((double) get_end (self) / N_STEPS, 1), 1);
}

static QuoTime
read_slider (QuoWebRun *self, const char *value)
{
  gint64 n_steps = CLAMP (g_ascii_strtoll (value, NULL, 10), 0, G_MAXINT16);

  return MIN (n_steps * get_step (self), get_end (self));
}

/* Playback */

static double
pace_playground (gpointer screen, double step_ns)
{
  QuoWebRun *self = screen;

  return step_ns / quo_playground_slowdown (self->document, self->player, self->flight);
}

/* To be called with the first run. */
void
quo_web_timeline_begin (QuoWebRun *self)
{
  if (self->is_playground)
    {
      self->flight
        = quo_trace_index_typical_flight (quo_run_index (quo_document_run (self->document)));
      quo_player_set_speed (self->player, quo_playground_speed (self->flight));
      quo_player_set_pace (self->player, pace_playground, self);
    }
  else
    quo_player_set_tempo (self->player, NORMAL_TEMPO);
  if (self->plays)
    quo_player_play (self->player);
  else if (!self->is_playground && !quo_is_empty_page (self->name))
    quo_document_set_time (self->document, quo_document_timeline_end (self->document));
}

/* A run without an end stops at the page's limit. */
gboolean
quo_web_timeline_advance (gpointer screen, gint64 now_us)
{
  QuoWebRun *self = screen;
  QuoRun *run = quo_document_run (self->document);
  g_autoptr (GError) error = NULL;

  if (run == NULL || !quo_player_is_playing (self->player))
    return FALSE;
  if (quo_trace_find (quo_run_trace (run), quo_document_time (self->document)) > QUO_WEB_EVENTS_MAX)
    {
      quo_player_pause (self->player);
      quo_web_refuse_events (&error);
      quo_web_notify (self->stage, error->message, TRUE);
    }
  quo_player_frame (self->player, now_us);
  return quo_player_is_playing (self->player);
}

static void
on_play (gpointer screen, GVariant *unused, const char *value)
{
  QuoPlayer *player = ((QuoWebRun *) screen)->player;

  (quo_player_is_playing (player) ? quo_player_pause : quo_player_play) (player);
}

static void
on_pause (gpointer screen, GVariant *unused, const char *value)
{
  quo_player_pause (((QuoWebRun *) screen)->player);
}

static void
on_speed (gpointer screen, GVariant *unused, const char *nth)
{
  quo_speed_choose (((QuoWebRun *) screen)->player, (guint) g_ascii_strtoull (nth, NULL, 10));
}

static void
on_step (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  const QuoView *view = quo_canvas_view (quo_web_pane_canvas (self->stage->active));
  int direction = g_variant_get_int32 (target);

  quo_player_pause (self->player);
  if (quo_view_is_stepping (view))
    quo_playhead_move (self->document, direction);
  else
    quo_document_step (self->document, direction, MIN (view->content.lowest, QUO_LEVEL_CONTEXT),
                       view->content.focus);
}

static void
seek (QuoWebRun *self, QuoTime time)
{
  quo_player_pause (self->player);
  quo_document_set_time (self->document, time);
}

static void
on_seek (gpointer screen, GVariant *time, const char *unused)
{
  seek (screen, g_variant_get_int64 (time));
}

static void
on_slide (gpointer screen, GVariant *unused, const char *value)
{
  seek (screen, read_slider (screen, value));
}

static void
on_start (gpointer screen, GVariant *unused, const char *value)
{
  seek (screen, 0);
}

static void
on_end (gpointer screen, GVariant *unused, const char *value)
{
  seek (screen, get_end (screen));
}

/* Ticks */

/* Returns NULL if the action stays where it is. */
static QuoScenario *
with_action_at (QuoWebRun *self, guint nth, QuoTime time, GError **error)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoRun *run
    = quo_document_is_running (self->document) ? NULL : quo_document_original_run (self->document);

  g_return_val_if_fail (nth < quo_scenario_n_actions (scenario), NULL);
  return quo_script_with_shift (scenario, run, nth, time - quo_scenario_action_time (scenario, nth),
                                error);
}

static void
on_drag_tick (gpointer screen, GVariant *nth, const char *value)
{
  QuoWebRun *self = screen;

  self->held_end = get_end (self);
  self->held = g_variant_get_uint32 (nth);
  self->held_time = read_slider (self, value);

  g_autoptr (QuoScenario) next = with_action_at (self, self->held, self->held_time, NULL);

  quo_document_begin_preview (self->document);
  quo_document_preview (self->document, next);
  seek (self, self->held_time);
}

static void
on_drop_tick (gpointer screen, GVariant *target, const char *value)
{
  QuoWebRun *self = screen;
  guint nth = g_variant_get_uint32 (target);
  QuoTime time = read_slider (self, value);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) next = with_action_at (self, nth, time, &error);
  g_autofree char *name
    = next != NULL ? quo_script_name_move (quo_document_scenario (self->document), nth, time)
                   : NULL;

  self->held_end = 0;
  quo_document_end_preview (self->document, next, name);
  quo_web_say (self->stage->update, name);
  if (error != NULL)
    quo_web_notify (self->stage, quo_scenario_error_words (error), TRUE);
}

/* A tick that was dragged back to its place is released without a change. */
static void
on_tick_menu (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  g_autoptr (GMenuModel) menu = NULL;

  self->held_end = 0;
  quo_document_end_preview (self->document, NULL, NULL);
  quo_player_pause (self->player);
  menu = quo_thing_menu_new (self->document,
                             quo_thing_id (QUO_THING_ACTION, g_variant_get_uint32 (target)));
  quo_web_popup_show_menu (self->stage->popup, menu);
}

const QuoWebAction quo_web_timeline_actions[] = {
  { "time.play", NULL, on_play },
  { "time.speed", NULL, on_speed },
  { "time.step", "i", on_step },
  { "time.slide", NULL, on_slide },
  { "time.drag-tick", "u", on_drag_tick },
  { "time.drop-tick", "u", on_drop_tick },
  { "time.tick-menu", "u", on_tick_menu },
  { "win.pause", NULL, on_pause },
  { "win.seek", "x", on_seek },
  { "win.start-of-time", NULL, on_start },
  { "win.end-of-time", NULL, on_end },
  { NULL },
};

/* Controls */

static QuoJson *
add_slider (QuoWebRun *self, const char *id, const char *label, QuoTime time)
{
  QuoJson *slider = quo_web_add_control (self->stage->update, "timeline", "slider", id, label);
  QuoTime step = get_step (self), n_steps = (get_end (self) + step - 1) / step;
  QuoTime position = time >= get_end (self) ? n_steps : (time + step / 2) / step;
  g_autofree char *value = g_strdup_printf ("%" G_GINT64_FORMAT, position);
  g_autofree char *reading = quo_clock_text_in (self->document, time);

  quo_json_add (slider, "maximum", quo_json_new_int (n_steps));
  quo_json_add_text (slider, "value", value);
  quo_json_add_text (slider, "detail", reading);
  return slider;
}

static void
write_tick (QuoWebRun *self, QuoScenario *scenario, guint nth)
{
  gboolean is_held = self->held_end > 0 && nth == self->held;
  QuoTime time = is_held ? self->held_time : quo_scenario_action_time (scenario, nth);

  if (time > get_end (self))
    return;

  g_autofree char *label = quo_scenario_action_text (scenario, nth);
  g_autofree char *drag = g_strdup_printf ("time.drag-tick(uint32 %u)", nth);
  g_autofree char *drop = g_strdup_printf ("time.drop-tick(uint32 %u)", nth);
  g_autofree char *menu = g_strdup_printf ("time.tick-menu(uint32 %u)", nth);
  QuoJson *tick = add_slider (self, drag, label, time);

  quo_json_add_text (tick, "look",
                     quo_scenario_action_is_off (scenario, nth) ? "tick off" : "tick");
  quo_json_add_text (tick, "tip", label);
  quo_json_add_text (tick, "drop", drop);
  quo_json_add_text (tick, "menu", menu);
}

static void
write_speed (QuoWebRun *self)
{
  QuoJson *choice
    = quo_web_add_control (self->stage->update, "clock", "choice", "time.speed", _ ("Speed"));
  guint current = quo_speed_find (self->player);
  g_autofree char *value = g_strdup_printf ("%u", current);

  quo_json_add_text (choice, "value", value);
  quo_json_add_text (choice, "look", "bare");
  for (guint i = 0; i < QUO_N_TEMPOS; i++)
    {
      g_autofree char *nth = g_strdup_printf ("%u", i);

      quo_web_control_offer (choice, nth, quo_tempo_title (i));
    }
  if (current < QUO_N_TEMPOS)
    return;

  g_autofree char *ratio = quo_speed_ratio_text (current);

  quo_web_control_offer (choice, value, ratio);
}

static void
add_symbol (QuoWebRun *self, const char *id, const char *look, const char *label)
{
  QuoJson *button = quo_web_add_button (self->stage->update, "transport", id, label);

  quo_json_add_text (button, "look", look);
  quo_json_add_text (button, "tip", label);
}

void
quo_web_timeline_write (QuoWebRun *self)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  QuoTime time = quo_document_time (self->document);
  gboolean is_playing = quo_player_is_playing (self->player);
  guint n_actions = quo_scenario_n_actions (scenario);
  g_autofree char *clock = quo_clock_text_running (quo_document_run (self->document), time, FALSE);

  self->reach = MAX (self->reach, time);
  add_symbol (self, "time.step(-1)", "symbol previous", _ ("Step Back"));
  add_symbol (self, "time.play", is_playing ? "symbol pause" : "symbol play",
              is_playing ? C_ ("animation", "Pause") : C_ ("animation", "Play"));
  add_symbol (self, "time.step(1)", "symbol next", _ ("Step Forward"));
  add_slider (self, "time.slide", _ ("Playback position"), time);
  for (guint i = 0; !self->is_playground && n_actions <= TICKS_MAX && i < n_actions; i++)
    write_tick (self, scenario, i);
  quo_web_add_text (self->stage->update, "clock", "reading", clock);
  write_speed (self);
  quo_web_add_button (self->stage->update, "clock", "win.ask('{}')", _ ("Add Action"));
}
