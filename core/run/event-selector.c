/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/event-selector.h"

#include "base/gettext.h"
#include "find/names.h"
#include "scenario/message-origin.h"
#include "trace/text/describe.h"
#include "json/members.h"

enum
{
  NAME_KIND,
  NAME_FROM,
  NAME_TO,
  NAME_NODE,
  N_NAMES
};

static const char *const name_keys[N_NAMES] = { "kind", "from", "to", "node" };

typedef struct
{
  const char *at[N_NAMES]; /* NULL where the event has none */
  char buffers[2][32];
} EventNames;

static const QuoJson *
script_of (QuoRun *run)
{
  return quo_json_get (quo_scenario_json (quo_run_scenario (run)), "script");
}

static gint64
get_int (const QuoJson *object, const char *key, gint64 otherwise)
{
  quo_json_int (quo_json_get (object, key), &otherwise);
  return otherwise;
}

/* Returns the valid "origin" @json in terms of the participants and the script of @run. */
QuoMessageOrigin
quo_run_decode_origin (QuoRun *run, const QuoJson *json)
{
  return (QuoMessageOrigin){
    .time = quo_json_get_time (json, "at", 0),
    .node = (guint) quo_scenario_find (quo_run_scenario (run), quo_json_get_text (json, "node")),
    .action = quo_origin_action (script_of (run), json),
    .n_timeouts = (guint) get_int (json, "timeouts", 0),
    .last_timeout = quo_json_get_time (json, "last-timeout", -1),
    .n_hops = get_int (json, "hops", QUO_ORIGIN_ANY),
  };
}

/**
 * quo_run_encode_origin:
 * @ret_n_hops: (out): the value for "hops", which is needed only if several events match
 *
 * Returns: (transfer full) (nullable): the "origin" of @event, unless that is too remote
 */
QuoJson *
quo_run_encode_origin (QuoRun *run, guint32 event, gint64 *ret_n_hops)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoMessageOrigin origin;
  char buffer[32];

  /* Late in a long run, the chain begins at the latest timeout. */
  if (!quo_trace_message_origin (trace, event, G_MAXUINT, &origin)
      && !quo_trace_message_origin (trace, event, 0, &origin))
    return NULL;

  const char *node = quo_trace_label (trace, origin.node, buffer);
  QuoJson *json = quo_json_new_object ();
  guint rank = 0;

  if (origin.action != QUO_ORIGIN_ANY && origin.action < quo_json_length (script_of (run)))
    rank = quo_origin_rank (script_of (run), (guint) origin.action, origin.time, node);
  quo_json_add (json, "at", quo_json_new_time (origin.time));
  quo_json_add_text (json, "node", node);
  if (rank > 0)
    quo_json_add (json, "action", quo_json_new_int (rank));
  if (origin.n_timeouts > 0)
    {
      quo_json_add (json, "timeouts", quo_json_new_int (origin.n_timeouts));
      quo_json_add (json, "last-timeout", quo_json_new_time (origin.last_timeout));
    }
  *ret_n_hops = origin.n_hops;
  return json;
}

static void
read_names (QuoRun *run, guint32 index, EventNames *ret_names)
{
  static const char *const link_changes[]
    = { "partition", "cut", "restore", "heal", "loss", "node-loss" };
  QuoTrace *trace = quo_run_trace (run);
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  *ret_names = (EventNames){ .at[NAME_KIND] = quo_event_declared_id (trace, &event) };
  if (event.kind == QUO_EVENT_LINKS && event.what < G_N_ELEMENTS (link_changes))
    ret_names->at[NAME_KIND] = link_changes[event.what];
  if (event.kind == QUO_EVENT_ACTION && event.what < quo_json_length (script_of (run)))
    ret_names->at[NAME_KIND] = quo_scenario_action_id (quo_run_scenario (run), event.what);
  if (event.node != G_MAXUINT)
    ret_names->at[NAME_NODE] = quo_trace_label (trace, event.node, ret_names->buffers[0]);

  gboolean is_send = event.kind == QUO_EVENT_SEND;

  if (is_send || event.kind == QUO_EVENT_DELIVER || event.kind == QUO_EVENT_LOSE)
    {
      ret_names->at[is_send ? NAME_FROM : NAME_TO] = ret_names->at[NAME_NODE];
      ret_names->at[is_send ? NAME_TO : NAME_FROM]
        = quo_trace_label (trace, event.to, ret_names->buffers[1]);
    }
}

static gboolean
has_names (QuoRun *run, guint32 event, const QuoJson *selector)
{
  EventNames names;

  read_names (run, event, &names);
  for (guint i = 0; i < N_NAMES; i++)
    {
      const char *wanted = quo_json_get_text (selector, name_keys[i]);

      if (wanted != NULL && g_strcmp0 (wanted, names.at[i]) != 0)
        return FALSE;
    }
  return TRUE;
}

/* Returns QUO_N_EVENT_KINDS for an unknown type. */
static QuoEventKind
read_type (const QuoJson *selector)
{
  const char *id = quo_json_get_text (selector, "type");
  QuoEventKind type = 0;

  if (id == NULL)
    return QUO_EVENT_SEND;
  while (type < QUO_N_EVENT_KINDS && g_ascii_strcasecmp (id, quo_event_kind_id (type)) != 0)
    type++;
  return type;
}

/* An event of the network has no participant, so the node in its origin is only a placeholder. */
static gboolean
has_origin (QuoTrace *trace, guint32 event, QuoMessageOrigin origin)
{
  QuoMessageOrigin own;

  if (quo_trace_node (trace, event) == G_MAXUINT
      && quo_trace_message_origin (trace, event, origin.n_timeouts, &own))
    origin.node = own.node;
  return quo_trace_message_has_origin (trace, event, &origin);
}

/* Returns the events (guint32) that match all of @selector but "nth" and "of". */
static GArray *
find_matches (QuoRun *run, const QuoJson *selector)
{
  QuoTrace *trace = quo_run_trace (run);
  GArray *matches = g_array_new (FALSE, FALSE, sizeof (guint32));
  const QuoJson *json = quo_json_get (selector, "origin");
  QuoMessageOrigin origin
    = json != NULL ? quo_run_decode_origin (run, json) : (QuoMessageOrigin){ 0 };
  QuoEventKind type = read_type (selector);
  QuoTime time = quo_json_get_time (selector, "at", -1);
  guint32 end = time >= 0 ? quo_trace_find (trace, time) : quo_trace_length (trace);

  for (guint32 i = quo_trace_find (trace, MAX (time, origin.time) - 1); i < end; i++)
    if (quo_trace_kind (trace, i) == type && has_names (run, i, selector)
        && (json == NULL || has_origin (trace, i, origin)))
      g_array_append_val (matches, i);
  return matches;
}

/* Returns a new selector that finds @event in @run. */
QuoJson *
quo_event_selector_new (QuoRun *run, guint32 event)
{
  g_return_val_if_fail (event < quo_run_n_events (run), NULL);

  QuoTrace *trace = quo_run_trace (run);
  gint64 n_hops = 0;
  QuoJson *selector = quo_json_new_object (), *origin = quo_run_encode_origin (run, event, &n_hops);
  EventNames names;

  read_names (run, event, &names);
  if (quo_trace_kind (trace, event) != QUO_EVENT_SEND)
    quo_json_add_text (selector, "type", quo_event_kind_id (quo_trace_kind (trace, event)));
  for (guint i = 0; i < N_NAMES; i++)
    if (names.at[i] != NULL && (i != NAME_NODE || names.at[NAME_FROM] == NULL))
      quo_json_add_text (selector, name_keys[i], names.at[i]);
  if (origin != NULL)
    quo_json_add (selector, "origin", origin);
  else
    quo_json_add (selector, "at", quo_json_new_time (quo_trace_time (trace, event)));

  g_autoptr (GArray) matches = find_matches (run, selector);

  if (matches->len > 1 && n_hops > 0)
    {
      quo_json_add (origin, "hops", quo_json_new_int (n_hops));
      g_array_unref (matches);
      matches = find_matches (run, selector);
    }
  for (guint i = 0; matches->len > 1 && i < matches->len; i++)
    if (g_array_index (matches, guint32, i) == event)
      {
        quo_json_add (selector, "nth", quo_json_new_int (i + 1));
        quo_json_add (selector, "of", quo_json_new_int (matches->len));
      }
  return selector;
}

/**
 * quo_event_selector_find:
 * @ret_n_matches: (out): how many events match, apart from their order
 *
 * If the number of matches has changed, their order no longer says which one was meant.
 *
 * Returns: the event, or %QUO_NO_EVENT
 */
guint32
quo_event_selector_find (QuoRun *run, const QuoJson *selector, guint *ret_n_matches)
{
  g_autoptr (GArray) matches = find_matches (run, selector);
  gint64 nth = get_int (selector, "nth", 1);
  gint64 n = get_int (selector, "of", quo_json_get (selector, "nth") != NULL ? matches->len : 1);

  *ret_n_matches = matches->len;
  return n == matches->len && nth <= n ? g_array_index (matches, guint32, nth - 1) : QUO_NO_EVENT;
}

/* Returns a text such as "FETCH redis → postgres, caused at 200 ms". */
char *
quo_event_selector_describe (const QuoJson *selector)
{
  static const char *const parts[][2]
    = { { "type", " " }, { "kind", " " }, { "from", " " }, { "to", " → " } };
  const char *node = quo_json_get_text (selector, "node");
  QuoTime time = quo_json_get_time (quo_json_get (selector, "origin"), "at", -1);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (quo_json_get (selector, parts[i][0]) != NULL)
      g_string_append_printf (text, "%s%s", parts[i][1], quo_json_get_text (selector, parts[i][0]));
  if (node != NULL)
    /* Translators: follows an event; %s is a node or a client. */
    g_string_append_printf (text, _ (" at %s"), node);
  if (time > 0)
    {
      g_autofree char *when = quo_time_format_short (time, 4);

      /* Translators: follows an event; %s is a time. */
      g_string_append_printf (text, _ (", caused at %s"), when);
    }
  return g_strchug (g_string_free (text, FALSE));
}
