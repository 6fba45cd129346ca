/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The window's actions that change the script. Investigate edits an action in its sidebar, and Learn
 * asks for it in a popover. */

#include "canvas/menus/thing-menu.h"
#include "document/addition.h"
#include "document/onward.h"
#include "document/script.h"
#include "document/selected-action.h"
#include "presenter/menu-edits.h"
#include "widget/common/names.h"
#include "widget/common/pending-tick.h"
#include "window/selection/selection-panel.h"
#include "window/window-handlers.h"
#include "window/window-private.h"

#include <glib/gi18n-lib.h>

/* Returns FALSE if the selection has no value that could take the focus. */
static gboolean
edit_selection (QuoWindow *self)
{
  quo_player_pause (self->player);
  quo_run_page_show_sidebar (self->page, QUO_SIDEBAR_SELECTION);
  return quo_selection_panel_focus_value (
    quo_sidebar_panel (quo_run_page_sidebar (self->page), QUO_SIDEBAR_SELECTION));
}

static gboolean
add_action (QuoWindow *self, JsonObject *action)
{
  g_autoptr (GError) error = NULL;

  if (!quo_document_act (self->document, action, &error))
    {
      quo_window_show_error (self, quo_scenario_error_words (error));
      return FALSE;
    }
  quo_say (GTK_WIDGET (self), quo_document_undo_name (self->document));
  return TRUE;
}

static gboolean
add_and_select (QuoWindow *self, JsonObject *action)
{
  g_autoptr (QuoScenario) before = quo_scenario_ref (quo_document_scenario (self->document));

  if (!add_action (self, action))
    return FALSE;
  quo_document_select_added (self->document, before);
  return TRUE;
}

/* A lesson, an exercise and a playground control time and playback themselves. */
static void
place_at_playhead (QuoWindow *self, JsonObject *action)
{
  if (quo_run_page_has_tabs (self->page))
    quo_action_place_at_playhead (self->document, action);
}

/* Without "do" in @action, offers every kind of action. */
static void
ask (QuoWindow *self, JsonObject *action)
{
  gboolean lacks_time
    = !json_object_has_member (action, "at") && !json_object_has_member (action, "message");
  gboolean is_living = quo_document_is_going_on (self->document);

  /* A cluster that lives on only waits for the form. */
  if (!is_living)
    quo_player_pause (self->player);
  quo_lesson_player_set_automatic (quo_run_page_lesson (self->page), FALSE);
  if (is_living && lacks_time)
    place_at_playhead (self, action);
  if (is_living || !quo_run_page_can_use_sidebar (self->page)
      || !json_object_has_member (action, "do"))
    {
      quo_timeline_bar_ask (quo_run_page_transport (self->page), action, -1);
      return;
    }
  if (lacks_time)
    place_at_playhead (self, action);
  quo_action_complete (self->document, action);
  if (add_and_select (self, action))
    edit_selection (self);
}

/* An action on a lane has its own time, and becomes selected. Any other leaves its node or link
 * selected, so that the same key or button can end it. */
void
quo_window_on_act (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (JsonObject) what = quo_action_from_variant (parameter);

  g_return_if_fail (what != NULL);
  quo_action_complete_crash (self->document, what);

  gboolean has_time = json_object_has_member (what, "at");

  if (!has_time)
    place_at_playhead (self, what);
  if (has_time && quo_run_page_can_use_sidebar (self->page))
    add_and_select (self, what);
  else
    add_action (self, what);
}

static gboolean
ask_once_laid_out (GtkWidget *bar, GdkFrameClock *clock, gpointer parameter)
{
  if (gtk_widget_get_mapped (bar) && gtk_widget_get_width (bar) == 0)
    return G_SOURCE_CONTINUE;
  if (gtk_widget_get_mapped (bar))
    gtk_widget_activate_action_variant (bar, "win.ask", parameter);
  return G_SOURCE_REMOVE;
}

/* A lesson has neither a timeline nor a diagram that could hold the menu. */
static void
ask_in_investigate (QuoWindow *self, GVariant *parameter)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "win.layout", "s", "investigate");
  quo_pending_add_tick (GTK_WIDGET (quo_run_page_transport (self->page)), ask_once_laid_out,
                        g_variant_ref (parameter), (GDestroyNotify) g_variant_unref);
}

/* Without "do", a selected message is delayed. */
void
quo_window_on_ask (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (JsonObject) what = quo_action_from_variant (parameter);

  g_return_if_fail (what != NULL);
  if (quo_run_page_shown_lesson (self->page) != NULL && self->presentation == NULL)
    {
      ask_in_investigate (self, parameter);
      return;
    }

  gboolean delays = !json_object_has_member (what, "do")
                    && quo_document_selected_message (self->document) != QUO_NO_EVENT;

  if (delays && !quo_run_page_can_use_sidebar (self->page))
    json_object_set_string_member (what, "do", "delay");
  else if (delays && edit_selection (self))
    return;
  ask (self, what);
}

void
quo_window_on_act_on_message (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  const char *what = NULL;
  guint32 send = 0;

  g_variant_get (parameter, "(&su)", &what, &send);

  g_autoptr (JsonObject) made = quo_message_action_now (self->document, send, what);

  if (made == NULL)
    return;
  if (!g_str_equal (what, "delay"))
    {
      add_action (self, made);
      return;
    }
  quo_document_select (self->document, quo_thing_id (QUO_THING_EVENT, send));
  if (!quo_run_page_can_use_sidebar (self->page) || !edit_selection (self))
    ask (self, made);
}

void
quo_window_on_edit_action (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  QuoScenario *scenario = quo_document_scenario (self->document);
  guint nth = g_variant_get_uint32 (parameter);

  if (scenario == NULL || nth >= quo_scenario_n_actions (scenario))
    return;
  if (quo_run_page_can_use_sidebar (self->page))
    {
      if (quo_document_selected_action (self->document) != (int) nth)
        quo_document_select_action (self->document, nth);
      edit_selection (self);
      return;
    }

  g_autoptr (JsonObject) what = quo_scenario_action_json (scenario, nth);

  quo_player_pause (self->player);
  quo_timeline_bar_ask (quo_run_page_transport (self->page), what, (int) nth);
}

void
quo_window_on_switch_action (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  QuoScenario *scenario = quo_document_scenario (self->document);
  guint nth = g_variant_get_uint32 (parameter);

  if (scenario != NULL && nth < quo_scenario_n_actions (scenario)
      && quo_document_switch_action (self->document, nth))
    quo_say (GTK_WIDGET (self), quo_document_undo_name (self->document));
}

void
quo_window_on_delete_action (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  quo_document_delete_action (QUO_WINDOW (user_data)->document, g_variant_get_uint32 (parameter));
}
