/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The actions that the canvas and its menus leave to their host. The page has no sidebar for the
 * selection, so it asks for an action in a popup. */

#include "simulation/parts.h"

#include "canvas/gestures/gesture.h"
#include "canvas/menus/thing-menu.h"
#include "document/addition.h"
#include "presenter/menu-edits.h"

static void
say_edit (QuoWebRun *self)
{
  quo_web_say (self->stage->update, quo_document_undo_name (self->document));
}

static void
add_action (QuoWebRun *self, JsonObject *action)
{
  g_autoptr (GError) error = NULL;

  if (quo_document_act (self->document, action, &error))
    say_edit (self);
  else
    quo_web_notify (self->stage, quo_scenario_error_words (error), TRUE);
}

static void
place_at_playhead (QuoWebRun *self, JsonObject *action)
{
  gboolean has_time
    = json_object_has_member (action, "at") || json_object_has_member (action, "message");

  if (!has_time && !self->is_play)
    quo_action_place_at_playhead (self->document, action);
}

static void
on_act (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  g_autoptr (JsonObject) action = quo_action_from_variant (target);

  g_return_if_fail (action != NULL);
  quo_action_complete_crash (self->document, action);
  place_at_playhead (self, action);
  add_action (self, action);
}

static void
ask (QuoWebRun *self, JsonObject *action, int nth)
{
  quo_player_pause (self->player);
  quo_web_popup_show_action (self->stage->popup, self->document, action, nth);
}

/* Without "do", it offers every kind of action. */
static void
on_ask (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  g_autoptr (JsonObject) action = quo_action_from_variant (target);

  g_return_if_fail (action != NULL);
  if (json_object_has_member (action, "do"))
    {
      place_at_playhead (self, action);
      ask (self, action, -1);
      return;
    }

  g_autoptr (GMenuModel) menu = quo_add_action_menu_new (self->document);

  quo_player_pause (self->player);
  quo_web_popup_show_menu (self->stage->popup, menu);
}

static void
on_act_on_message (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  const char *what = NULL;
  guint32 send = 0;

  g_variant_get (target, "(&su)", &what, &send);

  g_autoptr (JsonObject) action = quo_message_action_now (self->document, send, what);

  if (action != NULL && g_str_equal (what, "delay"))
    ask (self, action, -1);
  else if (action != NULL)
    add_action (self, action);
}

static gboolean
is_in_script (QuoWebRun *self, GVariant *nth)
{
  return g_variant_get_uint32 (nth)
         < quo_scenario_n_actions (quo_document_scenario (self->document));
}

static void
on_edit_action (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  guint nth = g_variant_get_uint32 (target);

  if (!is_in_script (self, target))
    return;

  g_autoptr (JsonObject) action
    = quo_scenario_action_json (quo_document_scenario (self->document), nth);

  ask (self, action, (int) nth);
}

static void
on_switch_action (gpointer screen, GVariant *nth, const char *unused)
{
  QuoWebRun *self = screen;

  if (is_in_script (self, nth)
      && quo_document_switch_action (self->document, g_variant_get_uint32 (nth)))
    say_edit (self);
}

static void
on_delete_action (gpointer screen, GVariant *nth, const char *unused)
{
  QuoWebRun *self = screen;

  quo_document_delete_action (self->document, g_variant_get_uint32 (nth));
  say_edit (self);
}

static void
on_add_client (gpointer screen, GVariant *unused, const char *value)
{
  quo_document_add_clients (((QuoWebRun *) screen)->document);
}

static void
on_fold_lifeline (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;

  if (quo_document_fold_lifeline (self->document, target))
    say_edit (self);
}

/* The "+" of a lane. */
static void
on_add_on_lane (gpointer screen, GVariant *target, const char *unused)
{
  QuoWebRun *self = screen;
  QuoWebPane *pane = self->stage->active;
  guint lane = 0;
  QuoLaneMoment moment = { 0 };
  QuoPoint at = { 0 };

  g_variant_get (target, "(uxu)", &lane, &moment.time, &moment.after);
  quo_player_pause (self->player);

  g_autoptr (GMenuModel) menu = quo_lane_menu_new (self->document, lane, moment);

  quo_web_popup_show_menu (self->stage->popup, menu);
  if (quo_gesture_lane_point (quo_web_pane_canvas (pane), lane, moment.time, &at))
    quo_web_pane_place_popup (pane, (QuoBox){ at.x, at.y });
}

const QuoWebAction quo_web_edit_actions[] = {
  { "win.act", "s", on_act },
  { "win.ask", "s", on_ask },
  { "win.act-on-message", "(su)", on_act_on_message },
  { "win.edit-action", "u", on_edit_action },
  { "win.switch-action", "u", on_switch_action },
  { "win.delete-action", "u", on_delete_action },
  { "win.add-client", NULL, on_add_client },
  { "win.fold-lifeline", "(sb)", on_fold_lifeline },
  { "edit.add-action", "(uxu)", on_add_on_lane },
  { NULL },
};
