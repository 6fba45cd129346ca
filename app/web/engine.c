/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "engine.h"

#include "base/threads.h"
#include "canvas/input.h"
#include "command.h"
#include "pane.h"
#include "session.h"
#include "json/scan.h"

#include <string.h>

/* A turn starts no more work after this time, so that input is not kept waiting. */
#define WORK_US (6 * G_TIME_SPAN_MILLISECOND)

struct _QuoWebEngine
{
  QuoWebSession session;
  char *link; /* of the previous turn, or NULL */
};

QuoWebEngine *
quo_web_engine_new (void)
{
  QuoWebEngine *self = g_new0 (QuoWebEngine, 1);

  quo_threads_forbid ();
  quo_web_session_init (&self->session);
  return self;
}

void
quo_web_engine_free (QuoWebEngine *self)
{
  quo_web_session_clear (&self->session);
  while (g_main_context_iteration (NULL, FALSE))
    continue;
  g_free (self->link);
  g_free (self);
}

/* Commands */

static void
interrupt (QuoWebSession *session, QuoWebInput input)
{
  if (session->klass != NULL && session->klass->interrupt != NULL)
    session->klass->interrupt (session->screen, input);
}

static QuoWebInput
classify_action (const char *name)
{
  return g_str_has_prefix (name, "time.") ? QUO_WEB_INPUT_TRANSPORT : QUO_WEB_INPUT_PRESS;
}

/* The tap on a button also applies the field that is being typed in. If that is refused, the reason
 * must outlast the command that would share or save the run without it. */
static gboolean
keeps_notice (QuoWebSession *session, const char *action)
{
  static const char *const sharing[]
    = { "page.menu", "page.save", "page.copy-link", "page.link-copied", "page.link-refused", NULL };

  return g_str_equal (action, "address")
         || (session->stage.is_problem && g_strv_contains (sharing, action));
}

/* An item closes its menu before it acts, because it may open another popup. */
static void
activate (QuoWebSession *session, const char *id, const char *value)
{
  QuoWebStage *stage = &session->stage;
  g_autofree char *name = NULL;
  g_autoptr (GVariant) target = NULL;

  if (!g_action_parse_detailed_name (id, &name, &target, NULL))
    return;
  if (g_str_has_prefix (name, "popup."))
    {
      quo_web_popup_activate (stage->popup, name, target, value);
      return;
    }
  if (!keeps_notice (session, name))
    quo_web_session_dismiss (session);
  quo_web_popup_close (stage->popup);
  interrupt (session, classify_action (name));
  stage->activate (stage, name, target, value);
}

/* Returns the detailed action of a key that no canvas has taken, or NULL. */
static const char *
find_shortcut (guint keyval, guint modifiers)
{
  static const struct
  {
    guint keyval;
    guint modifiers;
    const char *action;
  } shortcuts[] = {
    { ' ', 0, "time.play" },
    { QUO_KEYVAL_LEFT, 0, "time.step(-1)" },
    { QUO_KEYVAL_RIGHT, 0, "time.step(1)" },
    { '+', 0, "views.zoom(1)" },
    { '+', QUO_MODIFIER_SHIFT, "views.zoom(1)" },
    { '-', 0, "views.zoom(-1)" },
    { '0', 0, "win.fit" },
    { 'k', QUO_MODIFIER_PRIMARY, "win.ask('{}')" },
    { 's', QUO_MODIFIER_PRIMARY, "page.save" },
    { 'y', QUO_MODIFIER_PRIMARY, "page.redo" },
    { 'z', QUO_MODIFIER_PRIMARY, "page.undo" },
    { 'z', QUO_MODIFIER_PRIMARY | QUO_MODIFIER_SHIFT, "page.redo" },
  };
  guint lower = keyval <= G_MAXINT8 ? (guint) g_ascii_tolower ((char) keyval) : keyval;

  for (guint i = 0; i < G_N_ELEMENTS (shortcuts); i++)
    if (shortcuts[i].keyval == lower && shortcuts[i].modifiers == modifiers)
      return shortcuts[i].action;
  return NULL;
}

/* @pane has the focus, or is NULL. The page moves the focus if a Tab is returned to it. */
static void
press_key (QuoWebSession *session, QuoWebPane *pane, const QuoJson *command)
{
  guint keyval = quo_web_command_keyval (command), modifiers = quo_web_command_modifiers (command);
  const char *shortcut = find_shortcut (keyval, modifiers);
  gboolean is_transport = shortcut != NULL && classify_action (shortcut) == QUO_WEB_INPUT_TRANSPORT;

  if (keyval == 0 || quo_web_popup_is_open (session->stage.popup))
    return;
  if (!is_transport)
    interrupt (session, QUO_WEB_INPUT_PRESS);
  if (session->klass != NULL && session->klass->press_key != NULL
      && session->klass->press_key (session->screen, quo_web_command_text (command, "control"),
                                    keyval, modifiers))
    return;
  if (pane != NULL && quo_web_pane_is_shown (pane))
    {
      QuoCanvas *canvas = quo_web_pane_canvas (pane);

      if (quo_canvas_keeps_picture (canvas))
        quo_canvas_await_layout (canvas);
      if (quo_canvas_press_key (canvas, keyval, modifiers))
        return;
    }
  if (shortcut != NULL)
    activate (session, shortcut, "");
  else if (keyval == QUO_KEYVAL_TAB)
    quo_web_set_event (session->stage.update, "tab",
                       quo_json_new_int ((modifiers & QUO_MODIFIER_SHIFT) != 0 ? -1 : 1));
}

static QuoWebPane *
find_pane (QuoWebSession *session, const QuoJson *command)
{
  double nth = quo_web_command_number (command, "pane");

  if (quo_json_get (command, "pane") == NULL || nth < 0 || nth >= QUO_WEB_N_PANES)
    return NULL;
  return session->stage.panes[(guint) nth];
}

static void
perform_in_pane (QuoWebSession *session, QuoWebPane *pane, const QuoJson *command)
{
  gboolean is_press
    = quo_web_command_is (command, "pointerdown") || quo_web_command_is (command, "contextmenu");

  if (is_press && quo_web_popup_is_open (session->stage.popup))
    return;
  if (is_press)
    quo_web_session_dismiss (session);
  if (is_press || quo_web_command_is (command, "focus"))
    session->stage.active = pane;
  if (is_press || quo_web_command_is (command, "wheel"))
    interrupt (session, is_press ? QUO_WEB_INPUT_PRESS : QUO_WEB_INPUT_GLANCE);
  quo_web_pane_perform (pane, command);
}

static void
perform_on_ticks (QuoWebSession *session, const QuoJson *command)
{
  if (session->klass == NULL || session->klass->point == NULL)
    return;
  if (quo_web_command_is (command, "pointerdown"))
    {
      quo_web_session_dismiss (session);
      interrupt (session, QUO_WEB_INPUT_TRANSPORT);
    }
  session->klass->point (session->screen, command);
}

static void
adapt (QuoWebSession *session, const QuoJson *command)
{
  QuoWebStage *stage = &session->stage;
  const QuoWebStage before = *stage;

  quo_web_stage_set_size (stage, quo_web_command_number (command, "width"),
                          quo_web_command_number (command, "height"));
  stage->has_finger = quo_web_command_has (command, "finger");

  gboolean has_changed = stage->layout != before.layout || stage->has_finger != before.has_finger;

  if (has_changed && session->klass != NULL && session->klass->adapt != NULL)
    session->klass->adapt (session->screen);
}

static void
perform (QuoWebSession *session, const QuoJson *command)
{
  QuoWebPane *pane = find_pane (session, command);

  if (quo_web_command_is (command, "key"))
    press_key (session, pane, command);
  else if (pane != NULL)
    perform_in_pane (session, pane, command);
  else if (quo_web_command_has (command, "ticks"))
    perform_on_ticks (session, command);
  else if (quo_web_command_is (command, "device"))
    adapt (session, command);
  else if (quo_web_command_is (command, "activate"))
    activate (session, quo_web_command_text (command, "id"),
              quo_web_command_text (command, "value"));
  else if (quo_web_command_is (command, "open-link"))
    quo_web_session_open_link (session, command);
  else if (quo_web_command_is (command, "open-file"))
    quo_web_session_open_file (session, command);
  else if (quo_web_command_is (command, "motion"))
    session->stage.animates = !quo_web_command_has (command, "reduced");
}

/* Work */

/* Returns whether the link differs from that of the previous turn. */
static gboolean
update_link (QuoWebEngine *self)
{
  const char *link = quo_web_session_link (&self->session);

  if (g_strcmp0 (link, self->link) == 0)
    return FALSE;
  g_free (self->link);
  self->link = g_strdup (link);
  return TRUE;
}

static void
work (void)
{
  gint64 deadline = g_get_monotonic_time () + WORK_US;

  while (g_main_context_iteration (NULL, FALSE) && g_get_monotonic_time () < deadline)
    continue;
}

/* Returns whether anything needs another frame. */
static gboolean
advance (QuoWebSession *session)
{
  gint64 now_us = g_get_monotonic_time ();
  gboolean is_moving = session->klass != NULL && session->klass->advance != NULL
                       && session->klass->advance (session->screen, now_us);

  for (guint i = 0; i < QUO_WEB_N_PANES; i++)
    is_moving |= quo_web_pane_advance (session->stage.panes[i], now_us);
  return is_moving;
}

/* Returns the milliseconds until more work is due, or -1 if there is none. */
static int
find_delay (void)
{
  GMainContext *context = g_main_context_default ();
  int priority = 0, delay_ms = -1;
  gboolean is_acquired = g_main_context_acquire (context);

  g_assert (is_acquired);
  g_main_context_prepare (context, &priority);
  g_main_context_query (context, priority, &delay_ms, NULL, 0);
  g_main_context_release (context);
  return delay_ms;
}

/* @commands is a JSON array, and the result is a JSON object. An edit reaches the address before it
 * is simulated, so that it survives a failure of the engine. */
char *
quo_web_engine_turn (QuoWebEngine *self, const char *commands)
{
  QuoWebSession *session = &self->session;
  QuoWebUpdate *update = session->stage.update;
  g_autoptr (QuoJson) list = quo_json_scan ("", commands, strlen (commands), NULL);

  for (guint i = 0; list != NULL && i < quo_json_length (list); i++)
    perform (session, quo_json_nth (list, i));
  if (!update_link (self))
    work ();

  gboolean is_moving = advance (session);

  /* A link has the digest of its run, so it is complete only when that has been simulated. */
  if (find_delay () != 0)
    quo_web_session_hand_over_link (session);
  quo_web_session_write (session);
  update_link (self);
  quo_web_set_event (update, "moves", quo_json_new_bool (is_moving));
  quo_web_set_event (update, "delay", quo_json_new_int (find_delay ()));
  return quo_web_update_finish (update);
}
