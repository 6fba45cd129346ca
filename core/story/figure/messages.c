/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The messages that the drawn events imply, once the period and the lanes are fixed. */

#include "story/figure/story-private.h"

#include "base/each.h"
#include "trace/lookup.h"
#include "trace/votes.h"

/* Among more nodes, any figure counts the replies to a broadcast that decide nothing. */
#define REPLIES_NODES_MAX 5

/* Adds the message that causes each change of a value. A request of the script comes with its operation. */
static void
add_value_causes (QuoStoryBuilder *self)
{
  for (guint i = 0; i < self->changes->len; i++)
    {
      guint32 delivery = QUO_CHANGE (self, i)->delivery;
      guint32 send = delivery != QUO_NO_EVENT ? quo_trace_cause (self->trace, delivery) : delivery;

      if (send != QUO_NO_EVENT && quo_trace_node (self->trace, send) >= self->n_nodes)
        {
          if (self->story->is_short
              || quo_story_builder_is_scripted (self, quo_relevance_exchange (self->levels, send)))
            quo_group_add_whole (self, send);
        }
      else if (!quo_map_contains (&self->picks, send))
        quo_group_add (self, send,
                       send < self->story->first ? QUO_LEVEL_CONTEXT : QUO_LEVEL_SUBJECT);
    }
}

/* Takes the messages on whose arrival a lane shows a new role. A reply comes with its quorum. */
static void
take_role_causes (QuoStoryBuilder *self, guint node)
{
  const QuoStory *story = self->story;
  QuoFlight flight;
  guint n;
  const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, story->end, &n);

  for (guint i = quo_count_before (spans, n, sizeof *spans, story->first);
       i < n && spans[i].event < story->end; i++)
    {
      guint32 event = spans[i].event, send = quo_event_trigger (self->trace, event);

      if (send == QUO_NO_EVENT || quo_trace_node (self->trace, send) >= self->n_nodes
          || !quo_story_builder_changes_role (self, event)
          || quo_story_builder_is_initial_election (self, event)
          || quo_story_builder_is_omitted_work (self, event)
          || quo_map_contains (&self->picks, send))
        continue;
      if (quo_trace_flight (self->index, send, &flight) && flight.is_reply && !flight.is_refusal
          && !quo_relevance_is_periodic (self->levels, send))
        quo_group_add_causes (self, send);
      quo_story_builder_take (self, QUO_PAGE_EVENTS);
      quo_group_add (self, send, QUO_LEVEL_CONTEXT);
      quo_story_builder_take (self, QUO_ANY_EVENTS);
    }
}

/* Adds the requests with which nodes take a new role by themselves. A candidate that loses would
 * otherwise seem to stay silent. */
static void
add_announcements (QuoStoryBuilder *self)
{
  QuoFlight flight;

  for (guint32 i = self->story->first; i < self->story->end; i++)
    if (quo_story_builder_is (self, i, QUO_KINDS (SEND))
        && !quo_relevance_is_periodic (self->levels, i)
        && quo_event_trigger (self->trace, i) == QUO_NO_EVENT
        && !quo_story_builder_is_initial_election (self, i)
        && quo_trace_flight (self->index, i, &flight)
        && MAX (flight.from, flight.to) < self->n_nodes && quo_story_builder_changes_role (self, i))
      quo_group_add (self, i, QUO_LEVEL_CONTEXT);
}

/* Whether only the author's steps explain the roles: in a range, and for a failure detector, where
 * every rumour changes the role of every node twice. */
static gboolean
are_roles_narrated (const QuoStoryBuilder *self)
{
  quo_each (const QuoTurn, turn, self->turns)
    if (turn->claim.kind == QUO_CLAIM_STEP)
      return self->has_range || quo_declaration_is_about (self->declaration, QUO_ABOUT_FAILURES);
  return FALSE;
}

/* Takes the messages and writes behind what the lanes show. */
void
quo_story_builder_take_change_messages (QuoStoryBuilder *self)
{
  const QuoStory *story = self->story;
  gboolean has_bands
    = story->has_roles && self->n_nodes <= QUO_SHORT_NODES && !are_roles_narrated (self);

  add_value_causes (self);
  quo_story_builder_take (self, QUO_ANY_EVENTS);
  for (guint node = 0; has_bands && node < self->n_nodes; node++)
    take_role_causes (self, node);
  if (!story->is_narrated)
    {
      if (story->skipped.len == 0)
        quo_group_add_writes_stored (self);
      quo_story_builder_take (self, QUO_PAGE_EVENTS);
      quo_group_add_writes_read (self);
      quo_story_builder_take (self, QUO_ANY_EVENTS);
    }
  quo_group_add_carriers (self);
  quo_story_builder_take (self, QUO_ANY_EVENTS);
  if (has_bands && story->is_short)
    add_announcements (self);
  quo_story_builder_take (self, QUO_SLIDE_EVENTS);
}

/* Returns the partition, isolation or cut in which the first copy of @send is lost, or NULL. */
static const QuoFaultSpan *
find_blocker (const QuoStoryBuilder *self, guint32 send, QuoFlight *ret_flight)
{
  if (!quo_story_builder_is (self, send, QUO_KINDS (SEND))
      || !quo_trace_flight (self->index, send, ret_flight) || ret_flight->fate != QUO_FLIGHT_LOST
      || ret_flight->loss != QUO_LOSS_CUT || ret_flight->end >= self->story->end)
    return NULL;
  return quo_trace_obstacle (self->index, ret_flight);
}

/* A partition that no drawn message runs into would seem to block nothing. Takes the first message
 * that it blocks, and the first one in the opposite direction. */
void
quo_story_builder_take_blocked_messages (QuoStoryBuilder *self)
{
  g_auto (QuoMap) shown = { 0 };   /* the events that begin faults with a drawn loss */
  g_auto (QuoMap) awaited = { 0 }; /* from those of the others to the opposite link */
  QuoFlight flight;
  gint64 event, level;

  for (guint at = 0; quo_map_next (&self->picks, &at, &event, &level);)
    {
      const QuoFaultSpan *fault = find_blocker (self, (guint32) event, &flight);

      if (fault != NULL)
        quo_map_set (&shown, fault->begin, TRUE);
    }
  for (guint32 i = self->story->first; i < self->story->end; i++)
    {
      const QuoFaultSpan *fault = find_blocker (self, i, &flight);

      if (fault == NULL || quo_map_contains (&shown, fault->begin)
          || MAX (flight.from, flight.to) >= self->n_nodes)
        continue;
      if (!quo_map_contains (&awaited, fault->begin))
        quo_map_set (&awaited, fault->begin, quo_map_pair (flight.to, flight.from));
      else if (quo_map_get (&awaited, fault->begin) == quo_map_pair (flight.from, flight.to))
        quo_map_set (&shown, fault->begin, TRUE);
      else
        continue;
      quo_group_add_whole (self, i);
      quo_story_builder_take (self, QUO_PAGE_EVENTS);
    }
}

/* Whether the step of @request sends that kind of message to another node too. */
static gboolean
is_broadcast (const QuoStoryBuilder *self, guint32 request)
{
  guint32 step = quo_trace_step (self->trace, request);
  QuoEvent send, other;

  quo_trace_read (self->trace, request, &send);
  for (guint32 i = step + 1; i < self->end && quo_trace_step (self->trace, i) == step; i++)
    {
      quo_trace_read (self->trace, i, &other);
      if (other.kind == QUO_EVENT_SEND && other.what == send.what && other.to != send.to)
        return TRUE;
    }
  return FALSE;
}

/* Adds the replies to drawn requests. Without @has_all, an excerpt or a large cluster omits those
 * that accept a broadcast. */
void
quo_group_add_replies (QuoStoryBuilder *self, gboolean has_all)
{
  const QuoStory *story = self->story;
  guint32 end = story->end + MIN (self->end - story->end, QUO_SEARCH_MAX);
  QuoFlight reply;

  has_all |= story->is_short && self->n_nodes <= REPLIES_NODES_MAX;
  for (guint32 i = story->first; i < end; i++)
    {
      if (!quo_story_builder_is (self, i, QUO_KINDS (SEND)))
        continue;

      guint32 request = quo_event_trigger (self->trace, i);
      QuoLevel level = (QuoLevel) quo_map_get (&self->picks, request);

      if (level == QUO_LEVEL_ROUTINE || quo_story_builder_request_of (self, i) != request
          || !quo_trace_flight (self->index, i, &reply))
        continue;
      if (reply.is_refusal)
        quo_group_add (self, i, level);
      else if (has_all || !is_broadcast (self, request))
        quo_group_add (self, i, QUO_LEVEL_CONTEXT);
    }
}

static void
add_votes (QuoStoryBuilder *self, guint32 request, QuoLevel level)
{
  g_autoptr (GArray) sends
    = quo_trace_list_deciding_votes (self->index, request, self->end, level == QUO_LEVEL_SUBJECT);

  quo_each (const guint32, send, sends)
    if (!quo_map_contains (&self->picks, *send))
      quo_group_add (self, *send, level);
}

/* Takes the votes that decided each election of which a request is drawn. */
void
quo_story_builder_take_votes (QuoStoryBuilder *self)
{
  const QuoFieldUses *uses = quo_trace_index_uses (self->index);
  g_auto (QuoMap) steps = { 0 };
  gint64 event, level;

  if (!quo_declaration_is_about (self->declaration, QUO_ABOUT_LEADER) || uses->epoch < 0
      || uses->role < 0)
    return;
  for (guint at = 0; quo_map_next (&self->picks, &at, &event, &level);)
    if (quo_trace_requested_term (self->index, (guint32) event) >= 0
        && quo_map_set (&steps, quo_map_pair (quo_trace_step (self->trace, (guint32) event), level),
                        TRUE))
      add_votes (self, (guint32) event, (QuoLevel) level);
  quo_story_builder_take (self,
                          self->n_nodes <= QUO_SHORT_NODES ? QUO_ANY_EVENTS : QUO_PAGE_EVENTS);
}

/* Without narration, nothing else would say what a kind of faint arrow is, so its first is labelled. */
static void
label_each_kind (QuoStoryBuilder *self)
{
  g_auto (QuoMap) labelled = { 0 };
  QuoEvent send;

  for (int level = QUO_LEVEL_SUBJECT; level >= QUO_LEVEL_CONTEXT; level--)
    for (guint32 i = self->story->first; i < self->story->end; i++)
      {
        if (quo_map_get (&self->picks, i) != level)
          continue;
        quo_trace_read (self->trace, i, &send);
        if (send.kind == QUO_EVENT_SEND && MAX (send.node, send.to) < self->n_nodes
            && !quo_declaration_message (self->declaration, send.what)->is_relay
            && quo_map_set (&labelled, send.what, TRUE))
          quo_map_set (&self->picks, i, QUO_LEVEL_SUBJECT);
      }
}

/* Adds the steps at which a lane shows a new role to @steps. */
static void
add_role_steps (const QuoStoryBuilder *self, QuoMap *steps)
{
  const QuoStory *story = self->story;

  for (guint node = 0; story->has_roles && node < self->n_nodes; node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, story->end, &n);

      for (guint i = quo_count_before (spans, n, sizeof *spans, story->first);
           i < n && spans[i].event < story->end; i++)
        if (!quo_story_is_folded (story, &spans[i]))
          quo_map_set (steps, quo_event_moment (self->trace, spans[i].event), TRUE);
    }
}

/* A change is not skipped if its message, or anything else of its step, is drawn after all. It
 * then needs the message from another node that caused it. */
static void
restore_changes (QuoStoryBuilder *self)
{
  g_auto (QuoMap) skipped = self->story->skipped;
  g_auto (QuoMap) drawn = { 0 };
  gint64 event, step, value;

  for (guint at = 0; quo_map_next (&self->picks, &at, &event, &value);)
    quo_map_set (&drawn, quo_event_moment (self->trace, (guint32) event), TRUE);
  add_role_steps (self, &drawn);
  self->story->skipped = (QuoMap){ 0 };
  for (guint at = 0; quo_map_next (&skipped, &at, &step, &value);)
    {
      guint32 send = quo_event_trigger (self->trace, (guint32) step);

      if (quo_map_contains (&self->picks, send))
        continue;
      if (!quo_map_contains (&drawn, quo_event_moment (self->trace, (guint32) step)))
        quo_map_set (&self->story->skipped, step, TRUE);
      else if (send != QUO_NO_EVENT && quo_trace_node (self->trace, send) < self->n_nodes)
        quo_group_add (self, send, QUO_LEVEL_CONTEXT);
    }
  quo_story_builder_take (self, QUO_ANY_EVENTS);
}

/* Takes replies, requests and connections until none is missing. */
void
quo_story_builder_complete_messages (QuoStoryBuilder *self)
{
  gint64 event, level;

  g_assert (self->is_period_fixed);
  for (guint n = G_MAXUINT; n != self->picks.len;)
    {
      n = self->picks.len;
      for (guint at = 0; quo_map_next (&self->picks, &at, &event, &level);)
        quo_group_add (self, quo_story_builder_request_of (self, (guint32) event),
                       QUO_LEVEL_CONTEXT);
      quo_group_add_replies (self, FALSE);
      quo_story_builder_take (self, QUO_ANY_EVENTS);
      quo_story_builder_take_votes (self);
      quo_group_add_connections (self);
      quo_story_builder_take (self, QUO_ANY_EVENTS);
      if (n == self->picks.len)
        restore_changes (self);
    }
  if (!self->story->is_narrated)
    label_each_kind (self);
}
