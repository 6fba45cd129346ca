/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How the events of a trace relate to each other. */

#include "story/figure/echo.h"
#include "story/figure/story-private.h"

/* Whether the fields of the message @send only repeat those of the message that it answers. */
gboolean
quo_event_is_echo (QuoTrace *trace, guint32 send)
{
  guint32 trigger = quo_event_trigger (trace, send);
  QuoEvent reply, request;

  if (trigger == QUO_NO_EVENT)
    return FALSE;
  quo_trace_read (trace, send, &reply);
  quo_trace_read (trace, trigger, &request);

  const QuoMessageSpec *answer
    = quo_declaration_message (quo_trace_declaration (trace), reply.what);
  const QuoMessageSpec *question
    = quo_declaration_message (quo_trace_declaration (trace), request.what);
  guint n_echoed = 0;

  for (guint i = 0; i < reply.n_values; i++)
    for (guint j = 0; j < request.n_values; j++)
      n_echoed += reply.values[i] == request.values[j]
                  && g_str_equal (answer->fields[i].id, question->fields[j].id);
  return reply.n_rows == 0 && n_echoed == reply.n_values;
}

/* Whether @event is an operation, a command or a timeout that the script asks for. */
gboolean
quo_story_builder_is_scripted (const QuoStoryBuilder *self, guint32 event)
{
  return quo_story_builder_is (self, event,
                               QUO_KINDS (INVOKE) | QUO_KINDS (COMMAND) | QUO_KINDS (TIMEOUT))
         && quo_story_builder_is (self, quo_trace_cause (self->trace, event), QUO_KINDS (ACTION));
}

gboolean
quo_story_builder_is_warning (const QuoStoryBuilder *self, guint32 event)
{
  QuoEvent note;

  if (!quo_story_builder_is (self, event, QUO_KINDS (NOTE)))
    return FALSE;
  quo_trace_read (self->trace, event, &note);
  return self->declaration->notes[note.what].tone >= QUO_TONE_WARN;
}

/* Whether the change of role, epoch or life that begins @span has no band of its own. */
gboolean
quo_story_is_folded (const QuoStory *self, const QuoRoleSpan *span)
{
  return quo_map_contains (&self->folded, span->event);
}

/* Whether the lanes omit the changes of values that @step makes. */
gboolean
quo_story_skips_change (const QuoStory *self, guint32 step)
{
  return quo_map_contains (&self->skipped, step);
}

/* Whether the lane of @event shows another role after that step than before its origin. */
gboolean
quo_story_builder_changes_role (const QuoStoryBuilder *self, guint32 event)
{
  guint node = quo_trace_node (self->trace, event);
  guint32 step = quo_event_moment (self->trace, event), end = event + 1;

  while (end < self->end && quo_event_moment (self->trace, end) == step)
    end++;

  QuoRoleSpan before
    = quo_trace_index_span_at (self->index, node, quo_event_origin (self->trace, event));
  QuoRoleSpan after = quo_trace_index_span_at (self->index, node, end);

  return before.role != after.role && !quo_story_is_folded (self->story, &after);
}

/* Returns the request that the send @reply answers at once, or QUO_NO_EVENT. */
guint32
quo_story_builder_request_of (const QuoStoryBuilder *self, guint32 reply)
{
  QuoEvent send;

  if (!quo_story_builder_is (self, reply, QUO_KINDS (SEND)))
    return QUO_NO_EVENT;
  quo_trace_read (self->trace, reply, &send);

  guint32 request = quo_event_trigger (self->trace, reply);

  return request != QUO_NO_EVENT && quo_declaration_message (self->declaration, send.what)->is_reply
             && quo_trace_node (self->trace, request) == send.to
           ? request
           : QUO_NO_EVENT;
}

/* Returns the end of a message or an operation if that is in the range, and otherwise @event. */
guint32
quo_story_builder_completion (const QuoStoryBuilder *self, guint32 event)
{
  guint32 peer = quo_trace_peer (self->trace, event);

  return quo_story_builder_is (self, event, QUO_KINDS (SEND) | QUO_KINDS (INVOKE))
             && peer < self->end
           ? peer
           : event;
}

/* Whether @event follows from an operation or a command that is not drawn, and no drawn message
 * leads to it. The timeout of a transaction is part of it, unlike that of an election. */
gboolean
quo_story_builder_is_omitted_work (const QuoStoryBuilder *self, guint32 event)
{
  guint32 root = quo_relevance_exchange (self->levels, event);

  if (quo_declaration_is_about (self->declaration, QUO_ABOUT_COMMIT | QUO_ABOUT_SAGAS)
      && quo_story_builder_is (self, root, QUO_KINDS (TIMEOUT))
      && quo_trace_cause (self->trace, root) != QUO_NO_EVENT)
    root = quo_relevance_exchange (self->levels, quo_trace_cause (self->trace, root));
  return quo_story_builder_is (self, root, QUO_KINDS (INVOKE) | QUO_KINDS (COMMAND))
         && !quo_map_contains (&self->picks, root)
         && !quo_map_contains (&self->picks, quo_event_trigger (self->trace, event));
}

/* Whether @event belongs to an initial election that is only counted, or to its announcement. */
gboolean
quo_story_builder_is_initial_election (const QuoStoryBuilder *self, guint32 event)
{
  guint32 root = quo_relevance_exchange (self->levels, event);

  return root < self->election_end && !quo_story_builder_is (self, root, QUO_KINDS (INVOKE));
}

gboolean
quo_events_contain (GArray *events, guint32 event)
{
  for (guint i = 0; i < events->len; i++)
    if (QUO_EVENT_AT (events, i) == event)
      return TRUE;
  return FALSE;
}

/* Returns how @event is drawn, or NULL if it is not. */
const QuoStoryEvent *
quo_story_lookup (const QuoStory *self, guint32 event)
{
  guint nth
    = quo_count_before (self->events->data, self->events->len, sizeof (QuoStoryEvent), event);

  return nth < self->events->len && QUO_STORY_EVENT (self, nth)->event == event
           ? QUO_STORY_EVENT (self, nth)
           : NULL;
}
