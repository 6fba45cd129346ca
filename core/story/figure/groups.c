/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Events that belong together, because one would mislead without the others. */

#include "story/figure/story-private.h"

#include "trace/notes.h"

/* A larger fan-out is not completed. */
#define FAN_OUT_MAX 8

/* Of an operation with more requests, only the first and the last are drawn. */
#define REQUESTS_MAX 3

/* Widens a period to the events of the group. */
static void
cover_group (const QuoStoryBuilder *self, guint32 *first, guint32 *end)
{
  gint64 event, level;

  for (guint at = 0; !self->is_period_fixed && quo_map_next (&self->group, &at, &event, &level);)
    {
      /* An operation may stay open, unless a turn tells of its end. */
      guint32 last = quo_story_builder_is (self, (guint32) event, QUO_KINDS (SEND))
                       ? quo_story_builder_completion (self, (guint32) event)
                       : (guint32) event;

      *first = MIN (*first, MAX (quo_event_moment (self->trace, (guint32) event), self->first));
      *end = MAX (*end, last + 1);
    }
}

/* Adds the group to the picks if that makes at most @n_max events, and begins a new group. */
gboolean
quo_story_builder_take (QuoStoryBuilder *self, guint n_max)
{
  guint n_new = 0;
  gint64 event, level;

  for (guint at = 0; quo_map_next (&self->group, &at, &event, &level);)
    n_new += !quo_map_contains (&self->picks, event);

  gboolean is_taken = n_new == 0 || self->picks.len + n_new <= n_max;

  if (is_taken)
    cover_group (self, &self->story->first, &self->story->end);
  for (guint at = 0; is_taken && quo_map_next (&self->group, &at, &event, &level);)
    quo_map_set (&self->picks, event, level);
  quo_map_clear (&self->group);
  return is_taken;
}

/* Adds one event, unless the request excludes it. */
void
quo_group_add (QuoStoryBuilder *self, guint32 event, QuoLevel level)
{
  const guint unmarked = QUO_KINDS (START) | QUO_KINDS (SYNC) | QUO_KINDS (PROGRESS)
                         | QUO_KINDS (FALLBACK) | QUO_KINDS (RETURN);
  guint32 first = self->is_period_fixed ? self->story->first : self->first;
  guint32 end = self->is_period_fixed ? self->story->end : self->end;

  if (event >= end || quo_story_builder_is (self, event, unmarked)
      || (quo_story_builder_is (self, event, QUO_KINDS (TIMEOUT))
          && quo_trace_node (self->trace, event) >= self->n_nodes)
      || quo_map_get (&self->picks, event) >= level || quo_map_get (&self->group, event) >= level)
    return;

  guint32 last = quo_story_builder_is (self, event, QUO_KINDS (INVOKE))
                   ? quo_trace_peer (self->trace, event)
                   : quo_story_builder_completion (self, event);

  if (last >= first
      && (self->request->filter == NULL || quo_find_matches_whole (self->request->filter, event)))
    quo_map_set (&self->group, event, level);
}

/* Whether @flight belongs to a scripted read of a short run, and its node stores the key. If that node
 * redirects the read, the figure must show why its value is not the result. */
static gboolean
is_read_at_replica (const QuoStoryBuilder *self, const QuoFlight *flight)
{
  QuoTraceCall call;

  return self->story->is_short && quo_trace_call (self->index, flight->operation, &call)
         && call.kind == QUO_OP_READ && call.action != QUO_NO_EVENT
         && quo_cards_node_has_key (self->cards, MIN (flight->from, flight->to),
                                    quo_trace_name (self->trace, call.key));
}

/* Whether the message @send is a redirect, or a request that gets one, and is only counted. It is drawn
 * if it is lost, is evidence or is asked for, or if its operation fails or is a read at a replica. */
static gboolean
is_detour (const QuoStoryBuilder *self, guint32 send)
{
  QuoFlight flight, reply;
  QuoTraceCall call;

  if (self->is_literal || self->has_range || !quo_trace_flight (self->index, send, &flight)
      || flight.fate != QUO_FLIGHT_DELIVERED || MAX (flight.from, flight.to) < self->n_nodes
      || quo_events_contain (self->evidence, send) || is_read_at_replica (self, &flight))
    return FALSE;
  if (!quo_trace_call (self->index, flight.operation, &call) || call.status != QUO_STATUS_OK)
    return FALSE;
  if (!flight.is_request)
    return flight.status == QUO_STATUS_REDIRECT;
  for (guint32 i = flight.end; i < self->end && quo_event_moment (self->trace, i) == flight.end;
       i++)
    if (quo_story_builder_request_of (self, i) == send && quo_trace_flight (self->index, i, &reply))
      return reply.status == QUO_STATUS_REDIRECT && reply.fate == QUO_FLIGHT_DELIVERED;
  return FALSE;
}

/* A request that is redirected is only context, except for a read at a replica. */
static void
add_request (QuoStoryBuilder *self, guint32 request)
{
  guint32 arrival = quo_trace_peer (self->trace, request);
  QuoLevel level = QUO_LEVEL_SUBJECT;
  QuoFlight reply;

  for (guint32 i = arrival; i < self->end && quo_event_moment (self->trace, i) == arrival; i++)
    if (quo_story_builder_request_of (self, i) == request
        && quo_trace_flight (self->index, i, &reply) && reply.status != QUO_STATUS_OK)
      {
        if (reply.status == QUO_STATUS_REDIRECT && !is_read_at_replica (self, &reply))
          level = QUO_LEVEL_CONTEXT;
        quo_group_add (self, i, level);
      }
  quo_group_add (self, request, level);
}

static void
add_operation (QuoStoryBuilder *self, guint32 event)
{
  QuoTraceCall call;

  if (quo_map_contains (&self->group, event) || quo_map_contains (&self->picks, event)
      || !quo_trace_call (self->index, event, &call))
    return;

  g_autoptr (GArray) requests = quo_trace_requests (self->index, &call);

  quo_group_add (self, call.call, QUO_LEVEL_SUBJECT);
  for (guint i = MAX (requests->len, 1) - 1; i-- > 0;)
    if (is_detour (self, QUO_EVENT_AT (requests, i)))
      g_array_remove_index (requests, i);
  for (guint i = 0; i < requests->len; i++)
    if (requests->len <= REQUESTS_MAX || i == 0 || i + 1 == requests->len)
      add_request (self, QUO_EVENT_AT (requests, i));
  if (call.reply != QUO_NO_EVENT)
    quo_group_add (self, quo_trace_cause (self->trace, call.reply), QUO_LEVEL_SUBJECT);
}

/* Whether a periodic message is drawn only for its own effect. */
static gboolean
is_heartbeat (const QuoStoryBuilder *self, guint32 send)
{
  return quo_relevance_is_periodic (self->levels, send) && !self->is_literal && !self->has_range;
}

/* A broadcast that is drawn to only some of its receivers would look like a different one. */
static void
add_fan_out (QuoStoryBuilder *self, const QuoEvent *send)
{
  guint32 step = quo_trace_step (self->trace, send->index);
  QuoEvent copies[FAN_OUT_MAX];
  guint n = 0;

  for (guint32 i = step + 1; i < self->end && quo_trace_step (self->trace, i) == step; i++)
    {
      quo_trace_read (self->trace, i, &copies[n]);
      if (copies[n].kind == QUO_EVENT_SEND && copies[n].what == send->what
          && copies[n].to != send->to && ++n == FAN_OUT_MAX)
        return;
    }
  for (guint i = 0; i < n; i++)
    if (!is_heartbeat (self, copies[i].index))
      quo_group_add (self, copies[i].index,
                     copies[i].n_rows == send->n_rows ? QUO_LEVEL_SUBJECT : QUO_LEVEL_CONTEXT);
}

/* Adds an event as a subject. An operation comes with its requests and its response, and a message
 * with its operation or its fan-out. */
void
quo_group_add_whole (QuoStoryBuilder *self, guint32 event)
{
  QuoFlight flight;
  QuoEvent send;

  if (event == QUO_NO_EVENT)
    return;
  event = quo_marks_owner (self->levels->marks, event);
  add_operation (self, event);
  if (!quo_trace_flight (self->index, event, &flight))
    {
      quo_group_add (self, event, QUO_LEVEL_SUBJECT);
      return;
    }
  quo_trace_read (self->trace, event, &send);

  gboolean has_client = MAX (flight.from, flight.to) >= self->n_nodes;
  QuoTraceCall call;
  /* A relay only repeats what the operation's bar says, unless that has several parts. */
  gboolean is_relay = quo_declaration_message (self->declaration, send.what)->is_relay
                      && quo_trace_call (self->index, flight.operation, &call)
                      && call.kind != QUO_OP_TRANSACTION && !flight.is_refusal;

  if (has_client && flight.operation != QUO_NO_EVENT)
    add_operation (self, flight.operation);
  if (is_detour (self, event))
    return;
  if (flight.is_request)
    add_request (self, event);
  else if (is_relay || (has_client && flight.status == QUO_STATUS_REDIRECT))
    quo_group_add (self, event, QUO_LEVEL_CONTEXT);
  else
    quo_group_add (self, event, QUO_LEVEL_SUBJECT);

  /* A lost message that is to blame stands for itself, and so does a heartbeat. */
  gboolean is_blamed = flight.fate == QUO_FLIGHT_LOST && self->problems != NULL
                       && quo_events_contain (self->evidence, event);

  if (!has_client && !is_relay && !is_blamed && !is_heartbeat (self, event))
    add_fan_out (self, &send);
}

/* Returns the step that set the timer whose expiry is @event, or QUO_NO_EVENT. */
static guint32
find_wait (const QuoStoryBuilder *self, guint32 event)
{
  guint32 setter = quo_trace_cause (self->trace, event);

  return quo_story_builder_is (self, event, QUO_KINDS (TIMEOUT)) && setter != QUO_NO_EVENT
           ? quo_event_moment (self->trace, setter)
           : QUO_NO_EVENT;
}

/* Adds the last message from @peer before @note, and the first that is lost after it. */
static void
add_silence (QuoStoryBuilder *self, guint32 note, guint peer)
{
  guint32 lost = QUO_NO_EVENT;

  for (guint32 i = note; i-- > self->first && note - i < QUO_SEARCH_MAX;)
    {
      guint32 send = quo_trace_cause (self->trace, i);

      if (quo_trace_node (self->trace, i) != quo_trace_node (self->trace, note)
          || !quo_story_builder_is (self, i, QUO_KINDS (DELIVER) | QUO_KINDS (LOSE))
          || quo_trace_node (self->trace, send) != peer)
        continue;
      if (quo_story_builder_is (self, i, QUO_KINDS (DELIVER)))
        {
          quo_group_add (self, send, QUO_LEVEL_SUBJECT);
          break;
        }
      lost = send;
    }
  quo_group_add (self, lost, QUO_LEVEL_SUBJECT);
}

/* In a protocol without replies, a node waits for its peers' messages, not for answers to its own. */
static gboolean
has_replies (const QuoDeclaration *declaration)
{
  for (const QuoMessageSpec *spec = declaration->messages; spec->id != NULL; spec++)
    if (spec->is_reply)
      return TRUE;
  return FALSE;
}

/* A warning or a new role after a timeout is explained by the requests that began the wait, including those of other
 * timers that were set then; or else by the silence of the node that it names. */
static void
add_wait (QuoStoryBuilder *self, guint32 event)
{
  guint32 timeout = quo_event_origin (self->trace, event), start = find_wait (self, timeout);
  gboolean has_request = FALSE;
  QuoNote note;
  QuoMeaning meaning = quo_trace_note (self->trace, event, &note);
  gboolean may_have_asked = meaning != QUO_MEANS_SUSPECTED || has_replies (self->declaration);

  for (guint32 i = start; may_have_asked && i < timeout && i - start < QUO_SEARCH_MAX; i++)
    {
      QuoFlight flight;

      if (!quo_story_builder_is (self, i, QUO_KINDS (SEND))
          || (quo_event_origin (self->trace, i) != start
              && quo_relevance_exchange (self->levels, i) != start
              && find_wait (self, quo_relevance_exchange (self->levels, i)) != start)
          || !quo_trace_flight (self->index, i, &flight))
        continue;
      has_request |= note.peer == QUO_NO_NODE || (int) flight.to == note.peer;
      if (has_request)
        quo_group_add_whole (self, i);
    }
  if (start != QUO_NO_EVENT && !has_request && meaning == QUO_MEANS_SUSPECTED)
    add_silence (self, event, (guint) note.peer);
}

/* Adds the messages that lead to @event; for an operation, those that its response waits for. */
void
quo_group_add_causes (QuoStoryBuilder *self, guint32 event)
{
  g_auto (QuoMap) causes = { 0 };
  gint64 cause, level;

  quo_levels_explain (&(QuoLevels){ self->levels->marks, &causes }, event);
  for (guint at = 0; quo_map_next (&causes, &at, &cause, &level);)
    if (cause < self->end && level == QUO_LEVEL_SUBJECT
        && quo_story_builder_is (self, (guint32) cause, QUO_KINDS (SEND)))
      quo_group_add_whole (self, (guint32) cause);
  if (quo_story_builder_is_warning (self, event) || quo_story_builder_changes_role (self, event))
    add_wait (self, event);

  guint32 origin = quo_event_origin (self->trace, event);
  QuoNote note;
  QuoMeaning meaning = quo_trace_note (self->trace, event, &note);

  /* An indirect probe follows a direct one that has failed. */
  if (meaning == QUO_MEANS_TRUSTED)
    {
      add_wait (self, quo_relevance_exchange (self->levels, event));
      quo_group_add_exchange (self, event);
    }
  /* A decision that no message causes has its timeout. */
  if ((meaning == QUO_MEANS_COMMITTED || meaning == QUO_MEANS_ABORTED)
      && quo_story_builder_is (self, origin, QUO_KINDS (TIMEOUT)))
    quo_group_add (self, origin, QUO_LEVEL_SUBJECT);
}

/* Adds what the nodes send along with the response to an operation. For one that does not succeed,
 * also adds the first message of each kind that it causes on each link. */
void
quo_group_add_work (QuoStoryBuilder *self, guint32 invoke)
{
  g_auto (QuoMap) seen = { 0 };
  QuoTraceCall call;
  QuoEvent send;

  if (!quo_trace_call (self->index, invoke, &call))
    return;

  guint32 decision = call.reply != QUO_NO_EVENT
                       ? quo_event_origin (self->trace, quo_trace_cause (self->trace, call.reply))
                       : QUO_NO_EVENT;

  for (guint32 i = invoke; i < MIN (call.end, self->end) && i - invoke < QUO_SEARCH_MAX; i++)
    {
      gboolean is_own
        = quo_event_origin (self->trace, i) == decision
          || (call.status != QUO_STATUS_OK && quo_relevance_exchange (self->levels, i) == invoke);

      if (!is_own || !quo_story_builder_is (self, i, QUO_KINDS (SEND))
          || quo_relevance_is_periodic (self->levels, i))
        continue;
      quo_trace_read (self->trace, i, &send);
      if (MAX (send.node, send.to) < self->n_nodes
          && quo_map_set (&seen, quo_map_pair (send.what * self->n_nodes + send.node, send.to),
                          TRUE))
        quo_group_add_whole (self, i);
    }
}

/* Adds the messages that matter in the exchange of @event. All of a periodic round do, and so do all of a failure detector's probe. */
void
quo_group_add_exchange (QuoStoryBuilder *self, guint32 event)
{
  guint32 root = quo_relevance_exchange (self->levels, event);
  gboolean is_probe
    = !self->story->is_narrated && quo_declaration_is_about (self->declaration, QUO_ABOUT_FAILURES);
  gboolean is_round = is_probe
                      || (quo_story_builder_is (self, event, QUO_KINDS (SEND))
                          && quo_relevance_is_periodic (self->levels, event));

  for (guint32 i = MAX (root, self->first);
       i < self->end && i - root < QUO_SEARCH_MAX && self->group.len <= QUO_PAGE_EVENTS; i++)
    if (quo_relevance_exchange (self->levels, i) == root
        && quo_story_builder_is (self, i, QUO_KINDS (SEND))
        && (quo_relevance_is_periodic (self->levels, i)
              ? is_round
              : quo_relevance_level (self->levels, i) == QUO_LEVEL_SUBJECT))
      quo_group_add_whole (self, i);
}

/* Collects the steps at which the figure shows something. */
static void
find_drawn_steps (const QuoStoryBuilder *self, QuoMap *steps)
{
  gint64 event, level;

  for (guint at = 0; quo_map_next (&self->picks, &at, &event, &level);)
    quo_map_set (steps, quo_event_origin (self->trace, (guint32) event), TRUE);
  for (guint i = 0; i < self->changes->len; i++)
    quo_map_set (steps, quo_event_origin (self->trace, QUO_CHANGE (self, i)->event), TRUE);
}

static gboolean
is_drawn_step (const QuoStoryBuilder *self, const QuoMap *steps, guint32 event)
{
  return quo_map_contains (steps, quo_event_origin (self->trace, event))
         || (self->story->has_roles && self->n_nodes <= QUO_SHORT_NODES
             && event >= self->story->first && !quo_story_builder_is_initial_election (self, event)
             && !quo_story_builder_is_omitted_work (self, event)
             && quo_story_builder_changes_role (self, event));
}

/* Adds each message that connects two drawn steps, and the further copies of drawn messages. */
void
quo_group_add_connections (QuoStoryBuilder *self)
{
  g_auto (QuoMap) steps = { 0 };

  find_drawn_steps (self, &steps);
  for (guint32 i = self->story->first; i < self->story->end; i++)
    {
      if (!quo_story_builder_is (self, i, QUO_KINDS (DELIVER) | QUO_KINDS (LOSE)))
        continue;

      guint32 send = quo_trace_cause (self->trace, i);

      if (is_drawn_step (self, &steps, i) && is_drawn_step (self, &steps, send))
        quo_group_add (self, send, QUO_LEVEL_CONTEXT);

      gint64 level = MAX (quo_map_get (&self->picks, send), quo_map_get (&self->group, send));

      if (level == QUO_LEVEL_ROUTINE)
        continue;
      quo_map_set (&steps, i, TRUE);
      if (quo_is_duplicate (self->trace, i))
        quo_group_add (self, i, (QuoLevel) level);
    }
}
