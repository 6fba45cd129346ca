/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/script.h"

#include "base/gettext.h"
#include "document/document-private.h"
#include "document/selector.h"
#include "json/members.h"
#include "scenario/attempt.h"
#include "scenario/graph.h"
#include "scenario/json-glib.h"
#include "scenario/message-origin.h"
#include "trace/flights.h"
#include "trace/trigger.h"
#include "run/index.h"

/* Returns -1 if @key is missing, or is not a fixed time. */
static QuoTime
get_time (JsonObject *object, const char *key)
{
  JsonNode *node = json_object_get_member (object, key);
  QuoTime time = -1;

  return node != NULL && json_node_get_value_type (node) == G_TYPE_STRING
             && quo_time_parse (json_node_get_string (node), &time, NULL) ? time : -1;
}

static void
set_time (JsonObject *action, const char *key, QuoTime time)
{
  g_autofree char *text = quo_time_format (time);

  json_object_set_string_member (action, key, text);
}

/* Returns the participant that the member @key of @action names, or -1 if it names none or several. */
int
quo_action_find_named (QuoScenario *scenario, JsonObject *action, const char *key)
{
  JsonNode *name = json_object_get_member (action, key);
  gboolean is_name = name != NULL && json_node_get_value_type (name) == G_TYPE_STRING;

  return is_name ? quo_scenario_find (scenario, json_node_get_string (name)) : -1;
}

/* Returns the index of the action that @after has in addition to those of @before. A new action follows
 * the others of its time. */
guint
quo_script_find_added (QuoScenario *before, QuoScenario *after)
{
  guint nth = 0;

  g_assert (quo_scenario_n_actions (after) > quo_scenario_n_actions (before));
  while (nth < quo_scenario_n_actions (before)
         && quo_scenario_action_time (before, nth) == quo_scenario_action_time (after, nth))
    nth++;
  return nth;
}

static const QuoJson *
action_at (QuoScenario *scenario, guint nth)
{
  return quo_json_nth (quo_json_get (quo_scenario_json (scenario), "script"), nth);
}

static gboolean
has_origin (JsonObject *action)
{
  JsonNode *selector = json_object_get_member (action, "message");

  return selector != NULL && JSON_NODE_HOLDS_OBJECT (selector)
         && json_object_has_member (json_node_get_object (selector), "origin");
}

/**
 * quo_message_action:
 * @send: a message of @run
 * @what: "drop", "delay", "duplicate", "hold" or "deliver"
 * @time: from the message's sending to its end, ns
 *
 * Returns: (transfer full): an action at @time that hits this message and no other
 */
JsonObject *
quo_message_action (QuoRun *run, guint32 send, const char *what, QuoTime time)
{
  g_autoptr (QuoJson) selector = quo_selector_new (run, send, time);
  JsonObject *action = json_object_new ();

  set_time (action, "at", time);
  json_object_set_string_member (action, "do", what);
  json_object_set_member (action, "message", quo_json_to_glib (selector));
  return action;
}

static void
read_ended_message (QuoTrace *trace, guint32 end, QuoEvent *ret_send)
{
  quo_trace_read (trace, quo_trace_cause (trace, end), ret_send);
  g_assert (ret_send->kind == QUO_EVENT_SEND);
}

/* Counts the messages like that of the delivery or loss @end that end at its time, up to itself. */
static guint
rank_ended_message (QuoTrace *trace, guint32 end)
{
  QuoEvent send, other;
  guint nth = 0;

  read_ended_message (trace, end, &send);
  for (guint32 i = quo_trace_find (trace, quo_trace_time (trace, end) - 1); i <= end; i++)
    {
      if (quo_trace_kind (trace, i) != QUO_EVENT_DELIVER && quo_trace_kind (trace, i) != QUO_EVENT_LOSE)
        continue;
      read_ended_message (trace, i, &other);
      nth += other.what == send.what && other.node == send.node && other.to == send.to ? 1 : 0;
    }
  return nth;
}

/* Makes @action, which is on a node, come directly after the delivery or loss @end of @run. */
void
quo_action_place_after (JsonObject *action, QuoRun *run, guint32 end)
{
  QuoTrace *trace = quo_run_trace (run);
  JsonObject *after = json_object_new ();
  guint nth = rank_ended_message (trace, end);
  QuoEvent send;

  read_ended_message (trace, end, &send);

  g_autofree char *from = quo_scenario_participant (quo_run_scenario (run), send.node);
  g_autofree char *to = quo_scenario_participant (quo_run_scenario (run), send.to);

  json_object_set_string_member (after, "kind",
                                 quo_declaration_message (quo_trace_declaration (trace), send.what)->id);
  json_object_set_string_member (after, "from", from);
  json_object_set_string_member (after, "to", to);
  if (nth > 1)
    json_object_set_int_member (after, "nth", nth);
  set_time (action, "at", quo_trace_time (trace, end));
  json_object_set_object_member (action, "after", after);
}

/* Returns @scenario with the new client that quo_action_choose_sender() has named in @action, if it
 * has. That client is attached to the action's node, so every partition puts it on that side. It
 * retries only there, and waits as long as the first client. */
QuoScenario *
quo_script_with_sender (QuoScenario *scenario, JsonObject *action, GError **error)
{
  g_autofree char *name = quo_scenario_next_client_name (scenario);
  int node = quo_action_find_named (scenario, action, "node");

  if (node < 0
      || g_strcmp0 (json_object_get_string_member_with_default (action, "client", NULL), name) != 0)
    return quo_scenario_ref (scenario);

  g_autoptr (QuoScenario) added = quo_scenario_with_client (scenario, (guint) node, error);

  if (added == NULL)
    return NULL;

  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (added));
  const QuoJson *clients = quo_json_get (root, "clients");
  const QuoJson *timeout = quo_json_get (quo_json_nth (clients, 0), "timeout");
  guint last = quo_json_length (clients) - 1;
  QuoJson *client = quo_json_ref (quo_json_nth (clients, last));

  quo_json_replace (&client, "timeout", timeout != NULL ? quo_json_ref (timeout) : NULL);
  quo_json_replace (&client, "staying", quo_json_new_bool (TRUE));
  quo_json_replace (&root, "clients", quo_json_with_nth (clients, last, client));
  return quo_scenario_with_json (added, root, error);
}

/* Replaces the action @nth. The actions on messages stay with those of @run, which may be NULL. */
static QuoScenario *
with_action_at (QuoScenario *scenario, QuoRun *run, guint nth, JsonObject *action, GError **error)
{
  /* At another time, it no longer follows its message. */
  if (get_time (action, "at") != quo_json_get_time (action_at (scenario, nth), "at", -1))
    json_object_remove_member (action, "after");

  g_autoptr (QuoScenario) bound = quo_selectors_bind (scenario, run);
  g_autoptr (QuoScenario) with_sender = quo_script_with_sender (bound, action, error);
  g_autoptr (QuoScenario) next
    = with_sender != NULL ? quo_scenario_with_action_at (with_sender, nth, action, error) : NULL;

  return next != NULL ? quo_scenario_with_origins_updated (next, bound, nth) : NULL;
}

/* Returns NULL while the visible run is out of date. */
static QuoRun *
current_run (QuoDocument *self)
{
  return quo_document_is_running (self) ? NULL : quo_document_run (self);
}

static gboolean
replace (QuoDocument *self, guint nth, JsonObject *action, const char *name, GError **error)
{
  g_autoptr (QuoScenario) next
    = with_action_at (quo_document_scenario (self), current_run (self), nth, action, error);

  if (next == NULL || !quo_document_check_attempt (self, next, error))
    return FALSE;
  quo_document_edit (self, next, name, TRUE);
  return TRUE;
}

static QuoScenario *
refuse (GError **error, const char *reason)
{
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT, reason);
  return NULL;
}

/* Takes @scenario, which may be NULL, and extends it if it ends before @time. */
static QuoScenario *
reach (QuoScenario *scenario, QuoTime time)
{
  g_autoptr (QuoScenario) old = scenario;

  return old != NULL && time > quo_scenario_until (old) ? quo_script_with_room (old, time, FALSE) : g_steal_pointer (&old);
}

/* Returns the script action that directly caused @event or its step, or -1. */
int
quo_script_action_of (QuoTrace *trace, guint32 event)
{
  guint32 cause = quo_trace_cause (trace, quo_trace_step (trace, event));
  QuoEvent action;

  if (cause == QUO_NO_EVENT || quo_trace_kind (trace, cause) != QUO_EVENT_ACTION)
    return -1;
  quo_trace_read (trace, cause, &action);
  return (int) action.what;
}

/* Whether the action @nth, at @time, is among the causes of @event, which may be QUO_NO_EVENT. */
static gboolean
follows_from (QuoTrace *trace, guint32 event, guint nth, QuoTime time)
{
  for (; event != QUO_NO_EVENT && quo_trace_time (trace, event) >= time; event = quo_trace_cause (trace, event))
    if (quo_script_action_of (trace, event) == (int) nth)
      return TRUE;
  return FALSE;
}

/* Returns @scenario without the actions that decide when @send arrives. Changes @arrival to match,
 * or to QUO_TIME_NEVER if the trace does not tell. The given actions of an attempt stay. */
static QuoScenario *
without_timing (QuoScenario *scenario, QuoRun *run, guint32 send, QuoTime *arrival)
{
  static const char *const timing[] = { "delay", "hold", "deliver", NULL };

  scenario = quo_selectors_bind (scenario, run);
  for (guint i = quo_scenario_n_actions (scenario); i-- > 0;)
    {
      if (!g_strv_contains (timing, quo_scenario_action_id (scenario, i))
          || quo_scenario_action_is_off (scenario, i) || quo_scenario_action_is_given (scenario, i)
          || quo_selector_find (run, action_at (scenario, i)) != send)
        continue;

      g_autoptr (QuoScenario) old = scenario;
      QuoTime delay = quo_selector_delay (run, i);

      *arrival = delay > 0 && *arrival != QUO_TIME_NEVER ? *arrival - delay : QUO_TIME_NEVER;
      scenario = quo_scenario_without_action (old, i);
    }
  return scenario;
}

/* Whether the message is lost whenever it would arrive. */
static gboolean
is_lost_on_the_way (QuoRun *run, const QuoFlight *flight)
{
  return flight->fate == QUO_FLIGHT_LOST && flight->loss != QUO_LOSS_DOWN
         && (flight->loss != QUO_LOSS_CUT
             || quo_trace_fault_at (quo_run_index (run), QUO_FAULTS_BLOCKING, flight->from, flight->to, flight->send) != NULL);
}

/* Returns when the message @send of @run arrives in @other, or QUO_TIME_NEVER. */
static QuoTime
arrival_in (QuoRun *other, QuoRun *run, guint32 send)
{
  QuoTime sent = quo_trace_time (quo_run_trace (run), send);
  g_autoptr (QuoJson) action = quo_json_new_object ();
  QuoFlight flight;

  quo_json_add (action, "at", quo_json_new_time (sent));
  quo_json_add (action, "message", quo_selector_new (run, send, sent));
  return quo_trace_flight (quo_run_index (other), quo_selector_find (other, action), &flight)
           ? flight.arrived : QUO_TIME_NEVER;
}

/* Returns the script action that directly causes @event, or does so through disk writes; or -1. */
static int
find_sender (QuoTrace *trace, guint32 event)
{
  while (event != QUO_NO_EVENT && quo_trace_kind (trace, quo_trace_step (trace, event)) == QUO_EVENT_SYNC)
    event = quo_trace_cause (trace, event);
  return event != QUO_NO_EVENT ? quo_script_action_of (trace, event) : -1;
}

/* A drawn message has its latency in its command. Returns @scenario in which it is @latency, or NULL
 * if @send was not drawn, or if an attempt was given its command. */
static QuoScenario *
with_drawn_latency (QuoScenario *scenario, QuoRun *run, guint32 send, QuoTime latency)
{
  int nth = find_sender (quo_run_trace (run), send);
  const QuoJson *command = nth >= 0 ? action_at (scenario, (guint) nth) : NULL;

  if (quo_json_get (command, "latency") == NULL || quo_json_get (command, "every") != NULL
      || quo_scenario_action_is_given (scenario, (guint) nth))
    return NULL;

  g_autofree char *path = g_strdup_printf ("/script/%d/latency", nth), *text = quo_time_format (latency);
  g_autoptr (QuoScenario) changed = quo_scenario_with_value (scenario, path, text, NULL);
  QuoTime unused = QUO_TIME_NEVER;

  return changed != NULL ? without_timing (changed, run, send, &unused) : NULL;
}

/* Makes the message @send of @run arrive at @time, replacing any action that has moved it. */
QuoScenario *
quo_script_with_arrival (QuoScenario *scenario, QuoRun *run, guint32 send, QuoTime time,
                         QuoTrial *trial, GError **error)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoFlight flight;

  if (!quo_trace_flight (quo_run_index (run), send, &flight) || time == flight.ended)
    return NULL;
  if (is_lost_on_the_way (run, &flight))
    return refuse (error, _ ("This message is lost on its way, so it has no arrival to move"));
  if (time < flight.sent)
    return refuse (error, _ ("A message cannot arrive before it is sent"));

  QuoScenario *redrawn = with_drawn_latency (scenario, run, send, time - flight.sent);

  if (redrawn != NULL)
    return reach (redrawn, time);

  QuoTime due = flight.arrived, trigger = quo_trace_trigger_time (trace, send);
  g_autoptr (QuoScenario) plain = without_timing (scenario, run, send, &due);
  g_autoptr (JsonObject) hold = quo_message_action (run, send, "hold", trigger >= 0 ? trigger : flight.sent);
  g_autoptr (QuoRun) tried = due == QUO_TIME_NEVER ? quo_trial_run (trial, plain, run, 0) : NULL;

  if (tried != NULL)
    due = arrival_in (tried, run, send);
  if (time == due)
    return g_steal_pointer (&plain);
  if (time > due)
    {
      json_object_set_string_member (hold, "do", "delay");
      set_time (hold, "by", time - due);
      if (has_origin (hold))
        set_time (hold, "arrives", time);
      return reach (quo_scenario_with_action (plain, hold, error), time);
    }

  g_autoptr (JsonObject) deliver = quo_message_action (run, send, "deliver", time);
  g_autoptr (QuoScenario) held = due == QUO_TIME_NEVER ? quo_scenario_with_action (plain, hold, error) : quo_scenario_ref (plain);

  return held != NULL ? reach (quo_scenario_with_action (held, deliver, error), time) : NULL;
}

/* A time before @from moves only as far as it must to remain before it. */
static void
shift_time (JsonObject *object, const char *key, QuoTime from, QuoTime shift)
{
  QuoTime time = get_time (object, key);

  if (time >= 0)
    set_time (object, key, time >= from ? time + shift : MIN (time, from + shift));
}

/* Moves the action @nth, but not before time 0. The actions on the messages that it causes in @run
 * move with it. All actions keep their indices. */
QuoScenario *
quo_script_with_shift (QuoScenario *scenario, QuoRun *run, guint nth, QuoTime shift, GError **error)
{
  QuoTrace *trace = run != NULL ? quo_run_trace (run) : NULL;
  g_autoptr (JsonObject) moved = quo_scenario_action_json (scenario, nth);
  QuoTime from = quo_scenario_action_time (scenario, nth);

  if (json_object_has_member (moved, "at") && get_time (moved, "at") < 0)
    return refuse (error, _ ("This action has a random time. Edit it in the script."));
  shift = MAX (shift, -from);
  if (shift == 0)
    return NULL;
  set_time (moved, "at", from + shift);
  shift_time (moved, "until", from, shift);

  QuoScenario *next = with_action_at (scenario, run, nth, moved, error);

  /* Those with an origin have already moved. */
  for (guint i = 0; trace != NULL && next != NULL && i < quo_scenario_n_actions (scenario); i++)
    {
      g_autoptr (JsonObject) action = quo_scenario_action_json (next, i);

      if (i == nth || has_origin (action)
          || !follows_from (trace, quo_selector_find (run, action_at (scenario, i)), nth, from))
        continue;

      g_autoptr (QuoScenario) old = next;

      shift_time (action, "at", from, shift);
      shift_time (json_object_get_object_member (action, "message"), "triggered-at", from, shift);
      next = quo_scenario_with_action_at (old, i, action, error);
    }
  return reach (next, from + shift);
}

/* Removes the action @nth, and the actions on the messages that it sends itself in @run. */
QuoScenario *
quo_script_without_action (QuoScenario *scenario, QuoRun *run, guint nth)
{
  QuoTrace *trace = run != NULL ? quo_run_trace (run) : NULL;
  g_autoptr (QuoScenario) bound = quo_selectors_bind (scenario, run);

  scenario = quo_scenario_ref (bound);
  for (guint i = quo_scenario_n_actions (bound); i-- > 0;)
    {
      guint32 event = trace != NULL ? quo_selector_find (run, action_at (bound, i)) : QUO_NO_EVENT;

      if (i != nth && find_sender (trace, event) != (int) nth)
        continue;

      g_autoptr (QuoScenario) old = scenario;
      g_autoptr (QuoScenario) fewer = quo_scenario_without_action (old, i);

      scenario = quo_scenario_with_origins_updated (fewer, old, i);
    }
  return scenario;
}

/* Sets how long the fault @nth lasts. With QUO_TIME_NEVER, it has no end. */
QuoScenario *
quo_script_with_duration (QuoScenario *scenario, guint nth, QuoTime duration, GError **error)
{
  g_autoptr (JsonObject) action = quo_scenario_action_json (scenario, nth);
  QuoTime end = duration != QUO_TIME_NEVER ? quo_scenario_action_time (scenario, nth) + duration : 0;

  if (duration <= 0)
    return refuse (error, _ ("A fault must end after it begins"));
  if (duration == get_time (action, "lasts"))
    return NULL;
  if (duration == QUO_TIME_NEVER)
    json_object_remove_member (action, "lasts");
  else
    set_time (action, "lasts", duration);
  return reach (quo_scenario_with_action_at (scenario, nth, action, error), end);
}

/* Returns the name of the undo step. */
char *
quo_script_name_move (QuoScenario *scenario, guint nth, QuoTime time)
{
  g_autofree char *text = quo_scenario_action_text (scenario, nth);
  g_autofree char *when = quo_time_format_short (time, 6);

  /* Translators: an action of the script, and a time. */
  return g_strdup_printf (_ ("Move “%s” to %s"), text, when);
}

/**
 * quo_document_switch_action:
 * @nth: an action of the script
 *
 * Switches the action off, or on again.
 *
 * Returns: whether the script was changed
 */
gboolean
quo_document_switch_action (QuoDocument *self, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (self);
  gboolean is_off = quo_scenario_action_is_off (scenario, nth);
  g_autoptr (JsonObject) action = quo_scenario_action_json (scenario, nth);
  g_autofree char *text = quo_scenario_action_text (scenario, nth);
  g_autofree char *name
    = g_strdup_printf (is_off ? _ ("Enable “%s”") : _ ("Disable “%s”"), text);

  if (is_off)
    json_object_remove_member (action, "off");
  else
    json_object_set_boolean_member (action, "off", TRUE);
  return replace (self, nth, action, name, NULL);
}

/* Replaces the nth action of the script. @error is a %QUO_SCENARIO_ERROR. */
gboolean
quo_document_change_action (QuoDocument *self, guint nth, JsonObject *action, GError **error)
{
  QuoScenario *scenario = quo_document_scenario (self);
  g_autofree char *text = quo_scenario_action_text (scenario, nth);
  g_autofree char *name = g_strdup_printf (_ ("Edit “%s”"), text);

  return replace (self, nth, action, name, error);
}
