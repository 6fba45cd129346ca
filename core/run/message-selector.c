/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/message-selector.h"

#include "run/event-selector.h"
#include "trace/trigger.h"
#include "json/members.h"

/* A selector, decoded for one trace. */
typedef struct
{
  QuoTrace *trace;
  const QuoJson *json;
  QuoTime trigger; /* or -1 */
  guint32 n_past;  /* a message that has ended within this many events does not count */
  gboolean has_origin;
  QuoMessageOrigin origin;
} MessageFilter;

static gint64
get_int (const QuoJson *object, const char *key, gint64 otherwise)
{
  quo_json_int (quo_json_get (object, key), &otherwise);
  return otherwise;
}

/* Actions precede all else that is due at their @time, so a message that ends then still counts. */
static MessageFilter
decode (QuoRun *run, const QuoJson *selector, QuoTime time)
{
  const QuoJson *origin = quo_json_get (selector, "origin");
  MessageFilter filter = { .trace = quo_run_trace (run),
                           .json = selector,
                           .trigger = quo_json_get_time (selector, "triggered-at", -1),
                           .has_origin = origin != NULL };

  if (origin == NULL)
    filter.n_past = quo_trace_find (filter.trace, time - 1);
  else
    filter.origin = quo_run_decode_origin (run, origin);
  return filter;
}

static gboolean
allows (const MessageFilter *self, const char *key, const char *name)
{
  const char *wanted = quo_json_get_text (self->json, key);

  return wanted == NULL || g_str_equal (wanted, name);
}

static gboolean
matches (const MessageFilter *self, guint32 event)
{
  QuoTrace *trace = self->trace;
  QuoEvent send;
  char buffer[32];

  if (quo_trace_kind (trace, event) != QUO_EVENT_SEND
      || quo_trace_peer (trace, event) < self->n_past)
    return FALSE;
  quo_trace_read (trace, event, &send);
  if (!allows (self, "kind", quo_declaration_message (quo_trace_declaration (trace), send.what)->id)
      || !allows (self, "from", quo_trace_label (trace, send.node, buffer))
      || !allows (self, "to", quo_trace_label (trace, send.to, buffer)))
    return FALSE;
  if (self->has_origin)
    return quo_trace_message_has_origin (trace, event, &self->origin);
  return self->trigger < 0 || quo_trace_trigger_time (trace, event) == self->trigger;
}

/* Returns the first matching message in the events from @from up to @end, or QUO_NO_EVENT. */
static guint32
next_match (const MessageFilter *self, guint32 from, guint32 end)
{
  guint32 first = quo_trace_find (self->trace, MAX (self->trigger, self->origin.time) - 1);

  for (guint32 i = MAX (from, first); i < end; i++)
    if (matches (self, i))
      return i;
  return QUO_NO_EVENT;
}

static guint
count_matches (QuoRun *run, const QuoJson *selector, QuoTime time, guint32 end)
{
  MessageFilter filter = decode (run, selector, time);
  guint n = 0;

  for (guint32 i = next_match (&filter, 0, end); i < end; i = next_match (&filter, i + 1, end))
    n++;
  return n;
}

/**
 * quo_selector_find:
 *
 * Returns: the one message of @run that @action applies to, or %QUO_NO_EVENT
 */
guint32
quo_selector_find (QuoRun *run, const QuoJson *action)
{
  const QuoJson *selector = quo_json_get (action, "message");

  if (selector == NULL || quo_json_kind (selector) != QUO_JSON_OBJECT)
    return QUO_NO_EVENT;

  QuoTime time = quo_json_get (action, "at") != NULL ? quo_json_get_time (action, "at", -1) : 0;

  if (time < 0 || quo_json_get (action, "every") != NULL)
    return QUO_NO_EVENT;

  MessageFilter filter = decode (run, selector, time);
  guint32 end = quo_run_n_events (run), send = next_match (&filter, 0, end);

  for (gint64 nth = get_int (selector, "nth", 1); nth > 1 && send != QUO_NO_EVENT; nth--)
    send = next_match (&filter, send + 1, end);
  return send;
}

static void
add_origin (QuoJson *selector, QuoRun *run, guint32 send)
{
  gint64 n_hops = 0;
  QuoJson *json = quo_run_encode_origin (run, send, &n_hops);

  if (json == NULL)
    return;
  quo_json_add (selector, "origin", json);
  /* A message that is the only one of its kind remains the same if its route changes. */
  if (count_matches (run, selector, 0, quo_run_n_events (run)) > 1)
    quo_json_add (json, "hops", quo_json_new_int (n_hops));
}

/**
 * quo_selector_new:
 * @time: of the action, at the latest that of the message's end
 *
 * Returns: (transfer full): a selector of the message @send, with an origin unless that is too remote
 */
QuoJson *
quo_selector_new (QuoRun *run, guint32 send, QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoJson *selector = quo_json_new_object ();
  QuoEvent event;
  char buffer[32];

  quo_trace_read (trace, send, &event);
  quo_json_add_text (selector, "kind",
                     quo_declaration_message (quo_trace_declaration (trace), event.what)->id);
  quo_json_add_text (selector, "from", quo_trace_label (trace, event.node, buffer));
  quo_json_add_text (selector, "to", quo_trace_label (trace, event.to, buffer));
  add_origin (selector, run, send);

  guint n_earlier = count_matches (run, selector, time, send);

  if (n_earlier > 0)
    quo_json_add (selector, "nth", quo_json_new_int (n_earlier + 1));
  return selector;
}
