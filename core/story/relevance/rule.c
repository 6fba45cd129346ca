/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The rule that gives each event its level, in one pass over the trace.
 *
 * An outcome is a fault, a client's response, a violation, a notable note, or a change of role,
 * term, log, store, vector clock or gossiped value. A turning point is the first occurrence of a
 * script action, a fault, or a node's gain or loss of leadership. An outcome is news if it is the
 * first of its kind at its participant since the last turning point.
 *
 * News and its causes are the subject, as are the first refusal of each kind, and on each link the
 * first loss and the first message that the script delays. So is the first round of each retry. The
 * first message of each kind on each link is context, unless it is periodic.
 *
 * The rule looks no further ahead than the current step, so a run that is extended in pieces gets
 * the same levels as one that is judged at once. It reads only the trace and the protocol's
 * declaration, and stores five bytes per event.
 *
 * A program's state is unknown, so every request that it receives is an outcome. All workload clients
 * count as one. Every event is the subject in a trace from another tool, and in a protocol that gives
 * each event a Lamport timestamp.
 */

#include "base/random.h"
#include "contract/label.h"
#include "run/traits.h"
#include "story/relevance/relevance-private.h"
#include "story/relevance/retries.h"
#include "trace/annotations.h"
#include "trace/links.h"
#include "trace/outline.h"
#include "trace/text/describe.h"

#include <string.h>

/* Between two turning points, this many changes to the rows of one node's field are news. */
#define KEYS_MAX 16

/* A recording has no script. A client with at most this many operations counts as scripted. */
#define SCRIPTED_OPERATIONS_MAX 16

/* The least time between the sampled operations of a run without an end. */
#define SAMPLE_INTERVAL (400 * QUO_MILLISECOND)

/* Events that are outlined at once. */
#define BATCH_EVENTS 256

/* The kinds of news. */
typedef enum
{
  NEWS_MESSAGE,
  NEWS_REFUSAL,
  NEWS_ARRIVAL,
  NEWS_RESPONSE,
  NEWS_EVENT,
  NEWS_ROLE,
  NEWS_FIELD,
  NEWS_KEY_COUNT
} News;

/* A client has one operation at a time. */
typedef struct
{
  guint32 invoke; /* its latest operation, or QUO_NO_EVENT */
  guint op;
  gint64 serial;
  gboolean is_scripted; /* all its operations are */
} Client;

/* A kind of message. */
typedef struct
{
  QuoRoutine routine;
  gboolean may_refuse;
  gboolean has_accepted;
  guint64 accepted; /* the signature of the last one that was no refusal */
} MessageKind;

struct _QuoRule
{
  QuoMarks marks;
  QuoLevels levels;
  const QuoDeclaration *declaration;
  guint32 last_round;
  gboolean has_delays;
  gboolean is_authored;  /* every event is the subject */
  QuoOutlineQuery query; /* its fields are those whose changes are outcomes */
  MessageKind kinds[256];
  Client *clients;
  gint64 *roles; /* by node */

  QuoMap turns;         /* the turning points of the whole run */
  QuoMap seen;          /* outcomes since the last turning point */
  QuoMap seen_workload; /* those of the workload; a scripted operation does not renew them */
  QuoMap unrepaired;    /* nodes, or G_MAXUINT for the network, whose last fault was news */
  QuoMap lost;          /* links that lost a message since the last fault */
  QuoRetries *retries;
  guint32 workload_since;
  QuoTime next_sample; /* QUO_TIME_NEVER if the run has an end */
};

static inline gint64
mix (gint64 key, gint64 part)
{
  return (gint64) (quo_mix64 ((guint64) key * 31 + (guint64) part) >> 1);
}

/* Participants are below 2^24, and kinds below 2^12. */
static inline gint64
make_key (News news, guint first, guint second, guint kind)
{
  return (gint64) news << 60 | (gint64) (kind & 0xfff) << 48 | (gint64) (first & 0xffffff) << 24
         | (second & 0xffffff);
}

static gint64
mix_values (gint64 key, const gint64 *values, gsize n)
{
  for (gsize i = 0; i < n; i++)
    key = mix (key, values[i]);
  return key;
}

static inline gboolean
has_mark (const QuoRule *self, guint32 event, guint mark)
{
  return (self->marks.bits[event] & mark) != 0;
}

static inline gboolean
is_subject (const QuoRule *self, guint32 event)
{
  return (self->marks.bits[event] & QUO_MARK_LEVEL) == QUO_LEVEL_SUBJECT;
}

static inline gboolean
add (QuoMap *set, gint64 key)
{
  return !quo_map_contains (set, key) && quo_map_set (set, key, TRUE);
}

/* Each scripted exchange has a memory of its own. */
static inline gint64
scope_key (const QuoRule *self, guint32 event, gint64 key)
{
  return has_mark (self, event, QUO_MARK_SCRIPTED) ? mix (key, self->marks.roots[event]) : key;
}

static inline gboolean
is_news (QuoRule *self, guint32 event, gint64 key)
{
  if (has_mark (self, event, QUO_MARK_WORKLOAD))
    return add (&self->seen_workload, key);
  return add (&self->seen, scope_key (self, event, key));
}

/* An operation of the workload that was in progress at a turning point says nothing about it. */
static inline gboolean
is_left_over (const QuoRule *self, guint32 event)
{
  return has_mark (self, event, QUO_MARK_WORKLOAD)
         && self->marks.roots[event] < self->workload_since;
}

/* All the clients of a workload count as one participant. */
static inline guint
who (const QuoRule *self, guint32 event, guint participant)
{
  return has_mark (self, event, QUO_MARK_SCRIPTED) ? participant
                                                   : MIN (participant, self->marks.n_nodes);
}

static void
turn (QuoRule *self, guint32 event, gboolean renews_workload)
{
  GArray *points = self->marks.turning_points;

  if (points->len == 0 || g_array_index (points, guint32, points->len - 1) < event)
    g_array_append_val (points, event);
  quo_map_clear (&self->seen);
  if (!renews_workload)
    return;
  quo_map_clear (&self->seen_workload);
  self->workload_since = event;
}

static Client *
find_client (const QuoRule *self, guint participant)
{
  if (participant < self->marks.n_nodes || participant == G_MAXUINT)
    return NULL;
  return &self->clients[participant - self->marks.n_nodes];
}

static inline void
join_exchange (QuoRule *self, guint32 event, guint32 other)
{
  const guint8 inherited = QUO_MARK_SCRIPTED | QUO_MARK_WORKLOAD | QUO_MARK_PERIODIC;
  guint8 *bits = self->marks.bits;

  self->marks.roots[event] = self->marks.roots[other];
  bits[event] = (guint8) ((bits[event] & ~inherited) | (bits[other] & inherited));
}

static inline void
begin_exchange (QuoRule *self, guint32 event, guint32 cause)
{
  self->marks.roots[event] = event;
  self->marks.bits[event] |= QUO_MARK_PERIODIC;
  if (cause != QUO_NO_EVENT && has_mark (self, cause, QUO_MARK_SCRIPTED)
      && quo_trace_kind (self->marks.trace, cause) == QUO_EVENT_ACTION)
    self->marks.bits[event] |= QUO_MARK_SCRIPTED;
}

static inline void
open_span (QuoRule *self, guint32 event)
{
  self->marks.blocks[event >> QUO_BLOCK_BITS].n_open++;
}

static inline void
close_span (QuoRule *self, guint32 begin, guint32 end)
{
  QuoMarkBlock *block = &self->marks.blocks[begin >> QUO_BLOCK_BITS];

  block->n_open -= !has_mark (self, begin, QUO_MARK_ENDED);
  self->marks.bits[begin] |= QUO_MARK_ENDED;
  block->last_end = end;
}

/* A repeating action counts as workload after its first occurrence. The turning point is the
 * action's first effect, if it has one at once. */
static void
judge_action (QuoRule *self, guint32 event)
{
  QuoTrace *trace = self->marks.trace;
  gboolean has_effect
    = event + 1 < quo_trace_length (trace) && quo_trace_cause (trace, event + 1) == event;
  QuoEvent action;

  quo_trace_read (trace, event, &action);
  if (!add (&self->turns, mix (NEWS_EVENT, action.what)))
    return;
  self->marks.bits[event] |= QUO_MARK_SCRIPTED;
  quo_levels_raise (&self->levels, event, QUO_LEVEL_SUBJECT);
  turn (self, has_effect ? event + 1 : event,
        !has_effect || quo_trace_kind (trace, event + 1) != QUO_EVENT_INVOKE);
}

static gboolean
is_repair (QuoTrace *trace, const QuoEvent *fault)
{
  if (fault->kind != QUO_EVENT_LINKS)
    return fault->kind == QUO_EVENT_RESTART || fault->kind == QUO_EVENT_RESUME;

  return fault->what > QUO_LINKS_HEAL ? fault->values[0] == 0 : quo_links_is_repair (trace, fault);
}

/* A fault that the script lists again is news. One that repeats by itself is context, but the
 * repair that follows news is news too. */
static void
judge_fault (QuoRule *self, guint32 event)
{
  QuoEvent fault;

  if (quo_trace_is_void (self->marks.trace, event))
    return;
  quo_trace_read (self->marks.trace, event, &fault);

  gboolean is_onset = !is_repair (self->marks.trace, &fault);
  gboolean is_awaited = !is_onset && quo_map_remove (&self->unrepaired, fault.node);
  g_autofree gint64 *rows = quo_event_rows (&fault);
  gint64 key = make_key (NEWS_EVENT, fault.node, fault.what, fault.kind);

  key = mix_values (key, fault.values, fault.n_values);
  key = mix_values (key, rows, (gsize) fault.n_rows * fault.row_width);
  if (add (&self->turns, key))
    turn (self, event, TRUE);
  if (!add (&self->seen, key) && !is_awaited)
    {
      quo_levels_raise (&self->levels, event, QUO_LEVEL_CONTEXT);
      return;
    }
  if (is_onset)
    add (&self->unrepaired, fault.node);
  quo_levels_raise (&self->levels, event, QUO_LEVEL_SUBJECT);
  quo_map_clear (&self->lost);
}

static void
judge_invoke (QuoRule *self, guint32 event)
{
  QuoEvent invoke;

  quo_trace_read (self->marks.trace, event, &invoke);

  Client *client = find_client (self, invoke.node);

  open_span (self, event);
  if (client == NULL)
    return;
  *client = (Client){ event, invoke.what, invoke.values[0], client->is_scripted };
  if (client->is_scripted)
    {
      self->marks.bits[event] |= QUO_MARK_SCRIPTED;
      turn (self, event, FALSE);
    }
  if (has_mark (self, event, QUO_MARK_SCRIPTED))
    quo_levels_raise (&self->levels, event, QUO_LEVEL_SUBJECT);
  else
    self->marks.bits[event] |= QUO_MARK_WORKLOAD;
}

static void
judge_return (QuoRule *self, guint32 event)
{
  const Client *client = find_client (self, quo_trace_node (self->marks.trace, event));
  QuoEvent end;

  if (client == NULL || client->invoke == QUO_NO_EVENT)
    {
      self->marks.roots[event] = event;
      return;
    }
  join_exchange (self, event, client->invoke);
  close_span (self, client->invoke, event);
  quo_trace_read (self->marks.trace, event, &end);
  if (end.time >= self->next_sample && has_mark (self, event, QUO_MARK_WORKLOAD))
    {
      quo_levels_explain (&(QuoLevels){ &self->marks, &self->marks.samples }, event);
      self->next_sample = end.time + SAMPLE_INTERVAL;
    }
  if ((end.what != QUO_STATUS_OK || !is_left_over (self, event))
      && is_news (self, event, make_key (NEWS_RESPONSE, client->op, end.what, 0)))
    quo_levels_explain (&self->levels, event);
  else if (is_subject (self, client->invoke))
    {
      guint32 response = quo_marks_response (&self->marks, client->invoke);

      if (response != QUO_NO_EVENT)
        quo_levels_raise (&self->levels, response, QUO_LEVEL_SUBJECT);
    }
}

/* Until it is judged, a send has the mark of the message that it answers. */
static inline gboolean
is_periodic (const QuoRule *self, guint32 event, const QuoEventOutline *send)
{
  QuoRoutine routine = self->kinds[send->what].routine;

  return routine != QUO_ROUTINE_NEVER && !((routine & QUO_ROUTINE_EMPTY) && send->has_rows)
         && (!(routine & QUO_ROUTINE_ANSWER) || has_mark (self, event, QUO_MARK_PERIODIC));
}

/* Adds a message's kind to a key. The messages of a program name their kind in a field. */
static gint64
with_kind (const QuoRule *self, const QuoEvent *message, gint64 key)
{
  if (!self->declaration->has_programs)
    return key;

  const QuoColumn *fields = quo_declaration_message (self->declaration, message->what)->fields;

  for (guint i = 0; i < message->n_values; i++)
    if (g_str_equal (fields[i].id, "type"))
      return mix (key, message->values[i]);
  return key;
}

static gboolean
is_redirect (const QuoEvent *send)
{
  return send->what == QUO_MESSAGE_REPLY && send->values[0] == QUO_STATUS_REDIRECT;
}

/* Clients are redirected after every change of leader, so only the first redirect is news. */
static void
judge_refusal (QuoRule *self, guint32 event, const QuoEventOutline *outline)
{
  MessageKind *kind = &self->kinds[outline->what];
  QuoEvent send;

  quo_trace_read (self->marks.trace, event, &send);
  if (!quo_message_is_refusal (self->marks.trace, &send))
    {
      kind->has_accepted = TRUE;
      kind->accepted = outline->signature;
      return;
    }

  guint status = send.what == QUO_MESSAGE_REPLY ? (guint) send.values[0] : 0;
  gint64 key = with_kind (self, &send, make_key (NEWS_REFUSAL, status, 0, send.what));

  if (add (is_redirect (&send) ? &self->turns : &self->seen, key))
    quo_levels_explain (&self->levels, event);
}

/* A response belongs to its operation, even if another exchange completed that. */
static void
join_operation (QuoRule *self, guint32 event)
{
  QuoEvent reply;

  quo_trace_read (self->marks.trace, event, &reply);

  const Client *client = find_client (self, reply.to);

  if (client != NULL && client->invoke != QUO_NO_EVENT && client->serial == reply.values[1])
    join_exchange (self, event, client->invoke);
}

/* In a scripted exchange, messages of one kind with different contents count apart. */
static void
judge_first_on_link (QuoRule *self, guint32 event, const QuoEventOutline *outline)
{
  gboolean is_scripted = has_mark (self, event, QUO_MARK_SCRIPTED);
  gint64 key = make_key (NEWS_MESSAGE, who (self, event, outline->node),
                         who (self, event, outline->to), outline->what);

  if (is_scripted || self->declaration->has_programs)
    {
      QuoEvent send;

      quo_trace_read (self->marks.trace, event, &send);
      key
        = is_scripted ? mix_values (key, send.values, send.n_values) : with_kind (self, &send, key);
    }
  if (is_news (self, event, key))
    quo_levels_raise (&self->levels, event, QUO_LEVEL_CONTEXT);
  /* The script sends this message itself. */
  if (is_scripted && outline->cause != QUO_NO_EVENT
      && quo_trace_kind (self->marks.trace, outline->cause) == QUO_EVENT_COMMAND)
    quo_levels_raise (&self->levels, event, QUO_LEVEL_SUBJECT);
}

/* Whether @send is made by the timer of a first retry, or answers such a message. */
static inline gboolean
is_first_retry (const QuoRule *self, const QuoEventOutline *send)
{
  if (send->cause == QUO_NO_EVENT || !has_mark (self, send->cause, QUO_MARK_RETRY))
    return FALSE;
  return quo_trace_kind (self->marks.trace, send->cause) == QUO_EVENT_TIMEOUT
         || quo_declaration_message (self->declaration, send->what)->is_reply;
}

static inline void
judge_send (QuoRule *self, guint32 event, const QuoEventOutline *send)
{
  const MessageKind *kind = &self->kinds[send->what];

  open_span (self, event);
  if (send->what == QUO_MESSAGE_REPLY)
    join_operation (self, event);
  if (is_first_retry (self, send))
    {
      self->marks.bits[event] |= QUO_MARK_RETRY;
      quo_levels_raise (&self->levels, event, QUO_LEVEL_SUBJECT);
    }
  if (kind->may_refuse && !(kind->has_accepted && kind->accepted == send->signature))
    judge_refusal (self, event, send);
  if (is_periodic (self, event, send))
    {
      guint32 round = self->marks.roots[event] + 1;
      guint32 *rounds = round != self->last_round ? quo_marks_rounds (&self->marks, event) : NULL;

      self->last_round = round;
      if (rounds != NULL)
        *rounds = *rounds == 0 || *rounds == round ? round : QUO_MANY_ROUNDS;
      self->marks.bits[event] |= QUO_MARK_PERIODIC;
      return;
    }
  self->marks.bits[event] &= (guint8) ~QUO_MARK_PERIODIC;
  judge_first_on_link (self, event, send);
}

static void
judge_loss (QuoRule *self, guint32 event, guint32 send)
{
  QuoTrace *trace = self->marks.trace;
  gboolean is_routine = has_mark (self, send, QUO_MARK_PERIODIC);
  gint64 key = make_key (NEWS_MESSAGE, who (self, event, quo_trace_node (trace, send)),
                         who (self, event, quo_trace_node (trace, event)), is_routine ? 1 : 0);

  if (!add (&self->lost, scope_key (self, event, key)))
    return;
  if (is_routine)
    quo_levels_raise (&self->levels, send, QUO_LEVEL_CONTEXT);
  else
    quo_levels_explain (&self->levels, send);
}

static void
judge_delay (QuoRule *self, guint32 send)
{
  QuoEvent late;

  quo_trace_read (self->marks.trace, send, &late);
  if (add (&self->seen, mix (make_key (NEWS_ARRIVAL, late.node, late.to, late.what), 1)))
    quo_levels_raise (&self->levels, send, QUO_LEVEL_SUBJECT);
}

static gboolean
is_redirected (const QuoRule *self, guint32 delivery)
{
  QuoTrace *trace = self->marks.trace;
  QuoEvent next;

  if (delivery + 1 >= quo_trace_length (trace))
    return FALSE;
  quo_trace_read (trace, delivery + 1, &next);
  return next.kind == QUO_EVENT_SEND && next.cause == delivery && is_redirect (&next);
}

/* Two kinds of delivery are outcomes in themselves. A scripted operation matters even if it never
 * returns. And the state of a program is unknown, so any request to it may have changed it. */
static void
judge_delivery (QuoRule *self, guint32 event)
{
  QuoEvent delivery;

  quo_trace_read (self->marks.trace, event, &delivery);

  gint64 key = make_key (NEWS_ARRIVAL, delivery.node, 0, delivery.what);
  gboolean is_outcome
    = delivery.what == QUO_MESSAGE_REQUEST
        ? has_mark (self, event, QUO_MARK_SCRIPTED) && !is_redirected (self, event)
        : self->declaration->has_programs && !is_left_over (self, event)
            && !quo_declaration_message (self->declaration, delivery.what)->is_reply;

  if (is_outcome && is_news (self, event, with_kind (self, &delivery, key)))
    quo_levels_explain (&self->levels, event);
}

static void
judge_occurrence (QuoRule *self, guint32 event)
{
  QuoEvent e;

  quo_trace_read (self->marks.trace, event, &e);
  if (e.kind == QUO_EVENT_NOTE
      && (!self->declaration->notes[e.what].is_notable || is_left_over (self, event)))
    return;
  if (is_news (self, event, make_key (NEWS_EVENT, who (self, event, e.node), e.what, e.kind)))
    quo_levels_explain (&self->levels, event);
}

static gboolean
is_new_role (QuoRule *self, guint32 event, guint node, gint64 role)
{
  const QuoRoleSpec *roles = self->declaration->roles;
  gint64 key = make_key (NEWS_ROLE, node, (guint) role, 0);

  if (roles[self->roles[node]].is_leading != roles[role].is_leading && add (&self->turns, key))
    turn (self, event, TRUE);
  self->roles[node] = role;
  return add (&self->seen, scope_key (self, event, key));
}

/* Outside an operation, as in gossip, each key has its own news, and in a store so has each value. */
static gboolean
is_new_value (QuoRule *self, guint32 event, guint node, const QuoChange *change)
{
  QuoUse use = self->declaration->fields[change->field].use;
  gint64 key = make_key (NEWS_FIELD, node, 0, change->field);

  if (use != QUO_USE_EPOCH && is_left_over (self, event))
    return FALSE;
  if (change->kind != QUO_CHANGE_ROW || use == QUO_USE_LOG
      || has_mark (self, event, QUO_MARK_WORKLOAD | QUO_MARK_SCRIPTED))
    return is_news (self, event, key);

  gint64 counter = make_key (NEWS_KEY_COUNT, node, 0, change->field);
  gint64 n_keys = quo_map_get (&self->seen, counter);

  key = mix (mix (key, change->key), use == QUO_USE_STORE ? change->columns[0] : 0);
  if (n_keys == KEYS_MAX || !is_news (self, event, key))
    return FALSE;
  quo_map_set (&self->seen, counter, n_keys + 1);
  return TRUE;
}

/* The changes of a step are spread over the step, its messages and its notes. */
static void
judge_changes (QuoRule *self, guint32 event)
{
  QuoTrace *trace = self->marks.trace;
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    {
      if (!(self->query.changed_fields >> change.field & 1))
        continue;

      guint node = quo_trace_node (trace, event);
      gboolean is_role = self->declaration->fields[change.field].use == QUO_USE_ROLE;
      guint32 step = quo_trace_step (trace, event);

      if (node >= self->marks.n_nodes)
        continue;
      if (quo_trace_kind (trace, step) == QUO_EVENT_START)
        self->roles[node] = is_role ? change.value : self->roles[node];
      else if (is_role ? is_new_role (self, event, node, change.value)
                       : is_new_value (self, event, node, &change))
        quo_levels_explain (&self->levels, step);
    }
}

static gboolean
begins_exchange (const QuoRule *self, const QuoEventOutline *outline)
{
  if (outline->cause == QUO_NO_EVENT || outline->kind == QUO_EVENT_INVOKE)
    return TRUE;
  /* A client's retry belongs to its operation. */
  if (outline->kind == QUO_EVENT_TIMEOUT)
    return outline->node < self->marks.n_nodes;
  return quo_trace_kind (self->marks.trace, outline->cause) == QUO_EVENT_ACTION;
}

/* Each scripted operation has a retry of its own, and those of the workload share one. */
static void
judge_timeout (QuoRule *self, guint32 event)
{
  guint32 operation = has_mark (self, event, QUO_MARK_SCRIPTED) ? self->marks.roots[event] : 0;

  if (quo_retries_add (self->retries, event, operation))
    self->marks.bits[event] |= QUO_MARK_RETRY;
}

static void
judge_other (QuoRule *self, guint32 event, const QuoEventOutline *outline)
{
  const guint occurrences = QUO_KINDS (NOTE) | QUO_KINDS (VIOLATION) | QUO_KINDS (COMMAND)
                            | QUO_KINDS (PROGRESS) | QUO_KINDS (BREAKER) | QUO_KINDS (FALLBACK);
  QuoEventKind kind = (QuoEventKind) outline->kind;

  if (kind == QUO_EVENT_LOSE)
    {
      close_span (self, outline->cause, event);
      judge_loss (self, event, outline->cause);
    }
  else if (kind == QUO_EVENT_ACTION)
    judge_action (self, event);
  else if (kind == QUO_EVENT_TIMEOUT)
    judge_timeout (self, event);
  else if (kind == QUO_EVENT_INVOKE)
    judge_invoke (self, event);
  else if (kind == QUO_EVENT_RETURN)
    judge_return (self, event);
  else if (quo_kind_is_in (kind, QUO_KINDS_FAULT))
    judge_fault (self, event);
  else if (quo_kind_is_in (kind, occurrences))
    judge_occurrence (self, event);
}

/* Most events are sends and deliveries, so they take the shortest way. */
static inline void
judge (QuoRule *self, guint32 event, const QuoEventOutline *outline)
{
  gboolean is_message = outline->kind == QUO_EVENT_SEND || outline->kind == QUO_EVENT_DELIVER;

  if (is_message ? outline->cause == QUO_NO_EVENT : begins_exchange (self, outline))
    begin_exchange (self, event, outline->cause);
  else
    join_exchange (self, event, outline->cause);

  if (outline->kind == QUO_EVENT_SEND)
    judge_send (self, event, outline);
  else if (outline->kind != QUO_EVENT_DELIVER)
    judge_other (self, event, outline);
  else
    {
      close_span (self, outline->cause, event);
      self->marks.bits[event] |= self->marks.bits[outline->cause] & QUO_MARK_RETRY;
      if (self->has_delays && quo_trace_is_delayed (self->marks.trace, outline->cause))
        judge_delay (self, outline->cause);
      if (has_mark (self, event, QUO_MARK_SCRIPTED) || self->declaration->has_programs)
        judge_delivery (self, event);
    }
  if (outline->may_change)
    judge_changes (self, event);
}

/* Memory doubles, so that many small extensions take linear time. */
static void
reserve (QuoMarks *self, guint32 length)
{
  gsize old = self->capacity;
  gsize n_old_blocks = self->blocks != NULL ? (old >> QUO_BLOCK_BITS) + 1 : 0;

  if (length <= old)
    return;
  self->capacity = (guint32) MIN (MAX (length, 2 * old), G_MAXUINT32);

  gsize n_blocks = (self->capacity >> QUO_BLOCK_BITS) + 1;

  self->bits = g_renew (guint8, self->bits, self->capacity);
  self->roots = g_renew (guint32, self->roots, self->capacity);
  self->blocks = g_renew (QuoMarkBlock, self->blocks, n_blocks);
  memset (self->blocks + n_old_blocks, 0, (n_blocks - n_old_blocks) * sizeof (QuoMarkBlock));
}

/* Judges the events that the trace has gained. */
void
quo_rule_extend (QuoRule *self)
{
  guint32 first = self->marks.length;
  guint32 length = quo_trace_length (self->marks.trace);

  if (length == first)
    return;
  self->has_delays = quo_trace_has_delays (self->marks.trace);
  reserve (&self->marks, length);
  memset (self->marks.bits + first, self->is_authored ? QUO_LEVEL_SUBJECT : 0, length - first);
  while (first < length)
    {
      QuoEventOutline outlines[BATCH_EVENTS];
      guint n = MIN (length - first, BATCH_EVENTS);

      quo_trace_outline (self->marks.trace, &self->query, first, n, outlines);
      for (guint i = 0; i < n; i++)
        {
          self->marks.length = first + i + 1;
          judge (self, first + i, &outlines[i]);
        }
      first += n;
    }
}

/* At the end of a run, a scripted operation matters even if its request never arrived. */
void
quo_rule_explain_pending (QuoRule *self, const QuoLevels *levels)
{
  for (guint i = 0; i < quo_trace_n_clients (self->marks.trace); i++)
    {
      guint32 invoke = self->clients[i].invoke;

      if (invoke != QUO_NO_EVENT && has_mark (self, invoke, QUO_MARK_SCRIPTED)
          && !has_mark (self, invoke, QUO_MARK_ENDED))
        quo_levels_explain (levels, invoke);
    }
}

static guint32
find_outcome_fields (const QuoDeclaration *declaration)
{
  /* A store follows its log, so its changes add nothing. */
  QuoUse data
    = quo_declaration_find_use (declaration, QUO_USE_LOG) >= 0 ? QUO_USE_LOG : QUO_USE_STORE;
  guint32 fields = 0;

  for (guint i = 0; i < quo_declaration_n_fields (declaration); i++)
    {
      QuoUse use = declaration->fields[i].use;

      if (use == data || use == QUO_USE_ROLE || use == QUO_USE_EPOCH || use == QUO_USE_KNOWS
          || use == QUO_USE_STAMP)
        fields |= 1U << i;
    }
  return fields;
}

/* Whether a message refuses depends only on the values that the cases of its label test. */
static void
prepare_kind (QuoRule *self, guint what)
{
  const QuoMessageSpec *spec = quo_declaration_message (self->declaration, what);
  guint n_columns = quo_columns_count (spec->fields, QUO_MAX_MESSAGE_FIELDS);
  guint tested = 0;

  self->kinds[what] = (MessageKind){ .routine = spec->routine, .may_refuse = spec->is_refusal };
  for (const QuoLabelCase *each = spec->cases; each != NULL && each->when != NULL; each++)
    {
      for (guint i = 0; i < n_columns; i++)
        if (strstr (each->when, spec->fields[i].id) != NULL)
          tested |= 1U << i;
      if (!each->is_refusal)
        continue;
      self->kinds[what].may_refuse = TRUE;
      self->query.signed_columns[what] = (guint16) tested;
    }
}

static void
find_scripted_clients (QuoRule *self)
{
  QuoTrace *trace = self->marks.trace;
  g_autofree guint *n_operations
    = g_new0 (guint, self->marks.n_nodes + quo_trace_n_clients (trace));

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_INVOKE)
      n_operations[quo_trace_node (trace, i)]++;
  for (guint i = 0; i < quo_trace_n_clients (trace); i++)
    self->clients[i].is_scripted = n_operations[self->marks.n_nodes + i] <= SCRIPTED_OPERATIONS_MAX;
}

/* @run has a trace. No event is judged before quo_rule_extend(). */
QuoRule *
quo_rule_new (QuoRun *run)
{
  QuoRule *self = g_new0 (QuoRule, 1);
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  self->marks.trace = quo_trace_ref (trace);
  self->marks.n_nodes = quo_trace_n_nodes (trace);
  self->marks.rounds = g_new0 (guint32, self->marks.n_nodes);
  self->marks.turning_points = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->levels.marks = &self->marks;
  self->declaration = declaration;
  self->retries = quo_retries_new (run);
  /* The outcomes of another tool's trace are unknown. And where every event has a logical
   * timestamp, the events themselves are what the run shows. */
  self->is_authored = quo_run_is_foreign_trace (run)
                      || quo_declaration_find_use (declaration, QUO_USE_LAMPORT) >= 0;
  self->query.changed_fields = find_outcome_fields (declaration);
  for (guint i = 0; i < quo_declaration_n_messages (declaration); i++)
    prepare_kind (self, i);
  prepare_kind (self, QUO_MESSAGE_REQUEST);
  prepare_kind (self, QUO_MESSAGE_REPLY);
  self->roles = g_new (gint64, self->marks.n_nodes);
  for (guint i = 0; i < self->marks.n_nodes; i++)
    self->roles[i] = role >= 0 ? declaration->fields[role].initial : 0;
  self->clients = g_new0 (Client, quo_trace_n_clients (trace));
  for (guint i = 0; i < quo_trace_n_clients (trace); i++)
    self->clients[i].invoke = QUO_NO_EVENT;
  if (quo_run_scenario (run) == NULL)
    find_scripted_clients (self);
  if (quo_run_scenario (run) == NULL
      || quo_scenario_until (quo_run_scenario (run)) != QUO_TIME_NEVER)
    self->next_sample = QUO_TIME_NEVER;

  return self;
}

void
quo_rule_free (QuoRule *self)
{
  quo_trace_unref (self->marks.trace);
  g_free (self->marks.bits);
  g_free (self->marks.roots);
  g_free (self->marks.rounds);
  g_free (self->marks.blocks);
  g_array_unref (self->marks.turning_points);
  quo_retries_free (self->retries);
  g_free (self->clients);
  g_free (self->roles);
  quo_map_clear (&self->marks.samples);
  quo_map_clear (&self->turns);
  quo_map_clear (&self->seen);
  quo_map_clear (&self->seen_workload);
  quo_map_clear (&self->lost);
  quo_map_clear (&self->unrepaired);
  g_free (self);
}

QuoMarks *
quo_rule_marks (QuoRule *self)
{
  return &self->marks;
}
