/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Playback, and the timeline. Its sliders count steps. */

#include "simulation/parts.h"

#include "canvas/clock-text.h"
#include "canvas/steps.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/axis/playhead.h"
#include "document/fit.h"
#include "document/onward.h"
#include "page-limits.h"
#include "presenter/playback-text.h"
#include "run/index.h"

#include <glib/gi18n-lib.h>

/* The timeline has at most about so many steps, each of a round time. */
#define N_STEPS 500

#define NORMAL_TEMPO 1

QuoTime
quo_web_timeline_end (QuoWebRun *self)
{
  if (self->grip.is_held)
    return self->grip.end;
  return MAX (self->is_playground ? self->reach : quo_document_timeline_end (self->document), 1);
}

QuoTime
quo_web_timeline_step (QuoWebRun *self)
{
  return MAX (quo_axis_step ((double) quo_web_timeline_end (self) / N_STEPS, 1), 1);
}

QuoTime
quo_web_timeline_read (QuoWebRun *self, const char *value)
{
  gint64 n_steps = CLAMP (g_ascii_strtoll (value, NULL, 10), 0, G_MAXINT16);

  return MIN (n_steps * quo_web_timeline_step (self), quo_web_timeline_end (self));
}

/* Playback */

static double
pace_playground (gpointer screen, double step_ns)
{
  QuoWebRun *self = screen;

  return step_ns / quo_playground_slowdown (self->document, self->player, self->flight);
}

static QuoTime
find_last_action (QuoScenario *scenario)
{
  QuoTime last = 0;

  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    last = MAX (last, quo_scenario_action_time (scenario, i));
  return last;
}

/* To be called with the first run. An edited playground goes on from its last action. */
void
quo_web_timeline_begin (QuoWebRun *self)
{
  if (self->is_playground)
    {
      self->flight
        = quo_trace_index_typical_flight (quo_run_index (quo_document_run (self->document)));
      quo_player_set_speed (self->player, quo_playground_speed (self->flight));
      quo_player_set_pace (self->player, pace_playground, self);
      if (self->name == NULL)
        quo_document_set_time (self->document,
                               find_last_action (quo_document_scenario (self->document)));
    }
  else
    quo_player_set_tempo (self->player, NORMAL_TEMPO);
  if (self->plays)
    quo_player_play (self->player);
  else if (!self->is_play && !quo_is_empty_page (self->name))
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
  if (!quo_canvas_holds_time (quo_web_run_canvas (self, 0))
      && !quo_canvas_holds_time (quo_web_run_canvas (self, 1)))
    quo_player_frame (self->player, now_us);
  return quo_player_is_playing (self->player);
}

static void
on_play (gpointer screen, GVariant *unused, const char *value)
{
  QuoWebRun *self = screen;

  quo_player_set_animated (self->player, self->stage->animates);
  if (quo_player_is_playing (self->player))
    quo_player_pause (self->player);
  else
    (self->is_play ? quo_player_play : quo_player_play_on) (self->player);
}

static void
on_replay (gpointer screen, GVariant *unused, const char *value)
{
  QuoWebRun *self = screen;

  quo_player_set_animated (self->player, self->stage->animates);
  quo_player_replay (self->player);
}

static gboolean
may_step_on (QuoWebRun *self)
{
  return !self->is_play && quo_document_can_go_on (self->document)
         && quo_document_time (self->document) >= quo_document_timeline_end (self->document);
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
  else if (direction > 0 && may_step_on (self))
    quo_document_step_on (self->document);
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
  seek (screen, quo_web_timeline_read (screen, value));
}

static void
on_start (gpointer screen, GVariant *unused, const char *value)
{
  seek (screen, 0);
}

static void
on_end (gpointer screen, GVariant *unused, const char *value)
{
  seek (screen, quo_web_timeline_end (screen));
}

const QuoWebAction quo_web_timeline_actions[] = {
  { "time.play", NULL, on_play },      { "time.replay", NULL, on_replay },
  { "time.speed", NULL, on_speed },    { "time.step", "i", on_step },
  { "time.slide", NULL, on_slide },    { "win.pause", NULL, on_pause },
  { "win.seek", "x", on_seek },        { "win.start-of-time", NULL, on_start },
  { "win.end-of-time", NULL, on_end }, { NULL },
};

/* Controls */

QuoJson *
quo_web_timeline_add_slider (QuoWebRun *self, const char *id, const char *label, QuoTime time)
{
  QuoJson *slider = quo_web_add_control (self->stage->update, "timeline", "slider", id, label);
  QuoTime step = quo_web_timeline_step (self),
          n_steps = (quo_web_timeline_end (self) + step - 1) / step;
  QuoTime position = time >= quo_web_timeline_end (self) ? n_steps : (time + step / 2) / step;
  g_autofree char *value = g_strdup_printf ("%" G_GINT64_FORMAT, position);
  g_autofree char *reading = quo_clock_text_in (self->document, time);

  quo_json_add (slider, "maximum", quo_json_new_int (n_steps));
  quo_json_add_text (slider, "value", value);
  quo_json_add_text (slider, "detail", reading);
  return slider;
}

static void
write_speed (QuoWebRun *self, const char *region)
{
  QuoJson *choice
    = quo_web_add_control (self->stage->update, region, "choice", "time.speed", _ ("Speed"));
  guint current = quo_speed_find (self->player);
  g_autofree char *value = g_strdup_printf ("%u", current);

  quo_json_add_text (choice, "value", value);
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

/* A phone has no room beside the timeline, so three of its controls are among the options. */
void
quo_web_timeline_write (QuoWebRun *self)
{
  QuoTime time = quo_document_time (self->document);
  gboolean is_playing = quo_player_is_playing (self->player);
  gboolean is_phone = self->stage->layout == QUO_WEB_LAYOUT_PHONE;
  const char *region = is_phone ? "options" : "clock";
  g_autofree char *clock = quo_clock_text_running (quo_document_run (self->document), time, FALSE);

  self->reach = MAX (self->reach, time);
  if (!is_phone)
    add_symbol (self, "time.replay", "symbol replay", _ ("Play from the Start"));
  add_symbol (self, "time.step(-1)", "symbol previous", _ ("Step Back"));
  add_symbol (self, "time.play", is_playing ? "symbol pause" : "symbol play",
              is_playing ? C_ ("animation", "Pause") : C_ ("animation", "Play"));
  add_symbol (self, "time.step(1)", "symbol next", _ ("Step Forward"));
  quo_web_timeline_add_slider (self, "time.slide", _ ("Playback position"), time);
  quo_web_add_text (self->stage->update, "clock", "reading", clock);
  if (is_phone && !quo_web_options_are_shown (self))
    return;
  if (is_phone)
    quo_web_add_button (self->stage->update, region, "time.replay", _ ("Play from the Start"));
  write_speed (self, region);
  quo_web_add_button (self->stage->update, region, "win.ask('{}')", _ ("Add Action"));
}
