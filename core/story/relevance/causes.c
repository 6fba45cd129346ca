/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Makes an event the subject, together with the messages that caused it. */

#include "story/relevance/relevance-private.h"

/* A causal path is followed for at most this many messages. */
#define HOPS_MAX 64

/* The earlier replies of a quorum, and the requests of an operation, are looked for among this
 * many events. That keeps the rule linear without a table of open requests. */
#define SEARCHED_EVENTS_MAX 4096

/* In a sparse set, this bit of a key stands for QUO_MARK_FANNED. */
#define FANNED_KEY (G_GINT64_CONSTANT (1) << 32)

typedef struct
{
  guint from;
  guint to;
  guint kind;
} Hop;

typedef struct
{
  Hop hops[HOPS_MAX];
  guint n_hops;
  gboolean may_repeat;
} Path;

/* Returns the event that holds the level of @event: an arrival has its send's, and a return its
 * invocation's. */
guint32
quo_marks_owner (const QuoMarks *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  if (kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE)
    return quo_trace_cause (self->trace, event);
  return kind == QUO_EVENT_RETURN ? self->roots[event] : event;
}

/* Returns the message whose delivery led to @event, directly or through disk writes; or
 * QUO_NO_EVENT. */
guint32
quo_marks_trigger (const QuoMarks *self, guint32 event)
{
  const guint effects = QUO_KINDS (SEND) | QUO_KINDS (NOTE) | QUO_KINDS (VIOLATION)
                        | QUO_KINDS (SYNC) | QUO_KINDS (FALLBACK) | QUO_KINDS (RETURN);

  for (guint n = 0; event != QUO_NO_EVENT && n < HOPS_MAX; n++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, event);

      event = quo_trace_cause (self->trace, event);
      if (!quo_kind_is_in (kind, effects))
        return kind == QUO_EVENT_DELIVER ? event : QUO_NO_EVENT;
    }
  return QUO_NO_EVENT;
}

/* Returns the message that completed an operation, or QUO_NO_EVENT. */
guint32
quo_marks_response (const QuoMarks *self, guint32 invoke)
{
  guint32 end = quo_trace_peer (self->trace, invoke);

  return end < self->length ? quo_marks_trigger (self, end) : QUO_NO_EVENT;
}

static QuoLevel
get_level (const QuoLevels *self, guint32 event)
{
  if (self->sparse != NULL)
    return (QuoLevel) quo_map_get (self->sparse, event);
  return (QuoLevel) (self->marks->bits[event] & QUO_MARK_LEVEL);
}

/* @event is its own owner: see quo_marks_owner(). */
void
quo_levels_raise (const QuoLevels *self, guint32 event, QuoLevel level)
{
  if (get_level (self, event) >= level)
    return;
  if (self->sparse != NULL)
    quo_map_set (self->sparse, event, level);
  else
    self->marks->bits[event]
      = (guint8) ((self->marks->bits[event] & ~QUO_MARK_LEVEL) | (int) level);
}

/* Returns TRUE the first time for each step. */
static gboolean
mark_fanned (const QuoLevels *self, guint32 step)
{
  if (self->sparse != NULL)
    return quo_map_set (self->sparse, FANNED_KEY | step, TRUE);
  if (self->marks->bits[step] & QUO_MARK_FANNED)
    return FALSE;
  self->marks->bits[step] |= QUO_MARK_FANNED;
  return TRUE;
}

static gboolean
is_in_step (QuoTrace *trace, guint32 event, guint32 step)
{
  return event < quo_trace_length (trace) && quo_trace_step (trace, event) == step;
}

static void
raise_fan_out (const QuoLevels *self, guint32 step)
{
  QuoTrace *trace = self->marks->trace;

  if (step == QUO_NO_EVENT || !mark_fanned (self, step))
    return;
  for (guint32 i = step + 1; is_in_step (trace, i, step); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      quo_levels_raise (self, i, QUO_LEVEL_CONTEXT);
}

/* Whether the step that sent @send sent another message too. */
static gboolean
has_siblings (QuoTrace *trace, guint32 send)
{
  guint32 step = quo_trace_step (trace, send);

  for (guint32 i = step + 1; is_in_step (trace, i, step); i++)
    if (i != send && quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      return TRUE;
  return FALSE;
}

/* The cause of a decision is only the last reply of its quorum. This adds the replies to the same
 * fan-out that arrived earlier, and their requests. */
static void
raise_quorum (const QuoLevels *self, const QuoEvent *last)
{
  QuoTrace *trace = self->marks->trace;
  guint32 request = quo_marks_trigger (self->marks, last->index);

  if (request == QUO_NO_EVENT || last->peer >= self->marks->length
      || !has_siblings (trace, request))
    return;

  guint32 fan_out = quo_trace_step (trace, request);
  guint32 first = last->peer - MIN (last->peer - fan_out, SEARCHED_EVENTS_MAX);

  for (guint32 i = first; i < last->peer; i++)
    {
      QuoEvent reply;

      if (quo_trace_node (trace, i) != last->to || quo_trace_kind (trace, i) != QUO_EVENT_DELIVER)
        continue;
      quo_trace_read (trace, i, &reply);
      request = quo_marks_trigger (self->marks, reply.cause);
      if (reply.what != last->what || request == QUO_NO_EVENT
          || quo_trace_step (trace, request) != fan_out)
        continue;
      quo_levels_raise (self, reply.cause, QUO_LEVEL_SUBJECT);
      quo_levels_raise (self, request, QUO_LEVEL_SUBJECT);
    }
}

/* Returns FALSE if the path has the hop already, or is full. */
static gboolean
add_hop (Path *path, const QuoEvent *send)
{
  for (guint i = 0; !path->may_repeat && i < path->n_hops; i++)
    if (path->hops[i].from == send->node && path->hops[i].to == send->to
        && path->hops[i].kind == send->what)
      return FALSE;
  if (path->n_hops == HOPS_MAX)
    return FALSE;
  path->hops[path->n_hops++] = (Hop){ send->node, send->to, send->what };
  return TRUE;
}

/* A request is drawn with its operation and the response. The causes of that response are not
 * followed: under load they lead to the next operation, without end. */
static void
raise_operation_of (const QuoLevels *self, guint32 request)
{
  guint32 invoke = self->marks->roots[request];

  if (quo_trace_kind (self->marks->trace, invoke) != QUO_EVENT_INVOKE)
    return;

  guint32 response = quo_marks_response (self->marks, invoke);

  quo_levels_raise (self, invoke, QUO_LEVEL_SUBJECT);
  if (response != QUO_NO_EVENT)
    quo_levels_raise (self, response, QUO_LEVEL_SUBJECT);
}

/* Follows the messages that led to @send. The path ends at a client's request, and where it
 * repeats a hop, as the repair of a log does. */
static void
raise_path (const QuoLevels *self, guint32 send)
{
  QuoTrace *trace = self->marks->trace;
  guint32 effect = QUO_NO_EVENT;
  Path path;

  path.n_hops = 0;
  /* A program may ask one service many times, and any of the responses may be the wrong one. */
  path.may_repeat = self->sparse != NULL && quo_trace_declaration (trace)->has_programs;
  for (; send != QUO_NO_EVENT; effect = send, send = quo_marks_trigger (self->marks, send))
    {
      gboolean is_known = get_level (self, send) == QUO_LEVEL_SUBJECT;
      QuoEvent message;

      quo_trace_read (trace, send, &message);
      if (!add_hop (&path, &message))
        {
          /* A reply is not drawn without its request. */
          quo_levels_raise (self, send, QUO_LEVEL_CONTEXT);
          return;
        }
      quo_levels_raise (self, send, QUO_LEVEL_SUBJECT);
      /* A reply that only continues a dialogue with its sender completes no quorum. */
      if (path.n_hops == 1 || path.hops[path.n_hops - 2].to != message.node
          || has_siblings (trace, effect))
        raise_quorum (self, &message);
      if (message.node >= self->marks->n_nodes)
        raise_operation_of (self, send);
      if (is_known || message.node >= self->marks->n_nodes)
        return;
      raise_fan_out (self, message.cause);
    }
}

/* Raises the last request, and the response with its causes. */
static void
explain_operation (const QuoLevels *self, guint32 invoke)
{
  QuoTrace *trace = self->marks->trace;
  guint client = quo_trace_node (trace, invoke);
  guint32 end = MIN (quo_trace_peer (trace, invoke), self->marks->length);
  guint32 request = QUO_NO_EVENT;

  raise_path (self, quo_marks_response (self->marks, invoke));
  end = invoke + MIN (end - invoke, SEARCHED_EVENTS_MAX);
  for (guint32 i = invoke + 1; i < end; i++)
    if (quo_trace_node (trace, i) == client && quo_trace_kind (trace, i) == QUO_EVENT_SEND)
      {
        quo_levels_raise (self, i, QUO_LEVEL_CONTEXT);
        request = i;
      }
  if (request != QUO_NO_EVENT)
    quo_levels_raise (self, request, QUO_LEVEL_SUBJECT);
}

/* Makes an event and its causes the subject. The marks have to include the event. */
void
quo_levels_explain (const QuoLevels *self, guint32 event)
{
  guint32 owner = quo_marks_owner (self->marks, event);
  QuoEventKind kind = quo_trace_kind (self->marks->trace, owner);

  if (kind == QUO_EVENT_INVOKE)
    explain_operation (self, owner);
  else
    raise_path (self, kind == QUO_EVENT_SEND ? owner : quo_marks_trigger (self->marks, owner));
  quo_levels_raise (self, owner, QUO_LEVEL_SUBJECT);
}

/* Returns the entry in `rounds` of the node that began the exchange of @send, or NULL. */
guint32 *
quo_marks_rounds (const QuoMarks *self, guint32 send)
{
  guint32 root = self->roots[send];
  guint node = root != QUO_NO_EVENT ? quo_trace_node (self->trace, root) : G_MAXUINT;

  return node < self->n_nodes ? &self->rounds[node] : NULL;
}
