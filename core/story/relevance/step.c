/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The levels of a narration step. Its interval reaches from the previous step to its own time.
 *
 * The step's “focus” names its subject. Without one, the subject is chosen among the messages of
 * the interval that are from or to a participant that the step looks at.
 */

#include "answer/problems.h"
#include "base/language.h"
#include "run/narration.h"
#include "scenario/focus.h"
#include "scenario/lesson.h"
#include "story/relevance/relevance-private.h"
#include "trace/text/describe.h"

/* Whole exchanges are taken, the latest first, while they have at most this many arrows. A
 * fan-out counts as one, because its arrows share a label. */
#define ARROWS_MAX 8

/* A fan-out with more messages than this is not completed. */
#define FAN_OUT_MAX 8

enum
{
  CHOSEN = 1,
  CHOSEN_BY_NAME
};

typedef struct
{
  QuoRelevance *levels; /* the result */
  QuoMarks *marks;
  QuoTrace *trace;
  QuoNarration narration;
  GArray *spans; /* guint32, ascending: the sends and invocations that overlap the interval */
  QuoMap chosen; /* those sends that the rule proposes */
  gboolean is_complete;
} Step;

static void
step_clear (Step *self)
{
  quo_narration_clear (&self->narration);
  g_array_unref (self->spans);
  quo_map_clear (&self->chosen);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Step, step_clear)

static guint32
span_at (const Step *self, guint nth)
{
  return g_array_index (self->spans, guint32, nth);
}

static void
add_spans (Step *self, guint32 from, guint32 to)
{
  for (guint32 i = from; i < to; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);

      if ((kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE)
          && quo_trace_peer (self->trace, i) >= self->narration.first)
        g_array_append_val (self->spans, i);
    }
}

/* Of the time before the interval, only blocks with a message still in flight are read. */
static void
find_spans (Step *self)
{
  guint32 first = self->narration.first;

  for (guint64 i = 0; i < first; i += 1 << QUO_BLOCK_BITS)
    {
      const QuoMarkBlock *block = &self->marks->blocks[i >> QUO_BLOCK_BITS];

      if (block->n_open > 0 || block->last_end >= first)
        add_spans (self, (guint32) i, (guint32) MIN (i + (1 << QUO_BLOCK_BITS), first));
    }
  add_spans (self, first, self->narration.end);
}

static gboolean
is_send (const Step *self, guint32 event)
{
  return quo_trace_kind (self->trace, event) == QUO_EVENT_SEND;
}

static gboolean
is_looked_at (const Step *self, guint participant)
{
  return participant == G_MAXUINT || self->narration.is_looked_at[participant];
}

static gboolean
is_client_message (const Step *self, const QuoEvent *send)
{
  return send->node >= self->marks->n_nodes || send->to >= self->marks->n_nodes;
}

static QuoLevel
own_level (const Step *self, guint32 event)
{
  return quo_relevance_level (self->levels->own, event);
}

/* A client's message is shown with its operation. */
static void
raise_message (Step *self, guint32 send)
{
  guint32 root = self->marks->roots[send];
  QuoEvent message;

  quo_trace_read (self->trace, send, &message);
  quo_relevance_raise (self->levels, send, QUO_LEVEL_SUBJECT);
  if (is_client_message (self, &message) && quo_trace_kind (self->trace, root) == QUO_EVENT_INVOKE)
    quo_relevance_raise (self->levels, root, QUO_LEVEL_SUBJECT);
}

/* Faults, notes and the like keep their level where the step looks. */
static void
raise_other_events (Step *self)
{
  for (guint32 i = self->narration.first; i < self->narration.end; i++)
    if (quo_marks_owner (self->marks, i) == i && !is_send (self, i)
        && quo_trace_kind (self->trace, i) != QUO_EVENT_INVOKE
        && is_looked_at (self, quo_trace_node (self->trace, i))
        && own_level (self, i) == QUO_LEVEL_SUBJECT)
      quo_relevance_raise (self->levels, i, QUO_LEVEL_SUBJECT);
}

static gboolean
matches_any (GPtrArray *filters, guint32 event)
{
  for (guint i = 0; i < filters->len; i++)
    if (quo_find_matches (filters->pdata[i], event))
      return TRUE;
  return FALSE;
}

/* A message matches as it is sent. An operation brings its requests and responses. */
static void
apply_focus (Step *self, GPtrArray *filters)
{
  g_auto (QuoMap) operations = { 0 };

  for (guint i = 0; i < self->spans->len; i++)
    {
      guint32 span = span_at (self, i);
      guint32 end = quo_trace_peer (self->trace, span);
      QuoEvent event;

      quo_trace_read (self->trace, span, &event);
      if (event.kind == QUO_EVENT_SEND)
        {
          if (matches_any (filters, span)
              || (is_client_message (self, &event)
                  && quo_map_contains (&operations, self->marks->roots[span])))
            raise_message (self, span);
        }
      else if (matches_any (filters, span)
               || (end < self->narration.end && matches_any (filters, end)))
        {
          quo_map_set (&operations, span, TRUE);
          quo_relevance_raise (self->levels, span, QUO_LEVEL_SUBJECT);
        }
    }
  for (guint32 i = self->narration.first; i < self->narration.end; i++)
    if (quo_marks_owner (self->marks, i) == i && !is_send (self, i) && matches_any (filters, i))
      quo_relevance_raise (self->levels, i, QUO_LEVEL_SUBJECT);
}

/* Reads a span if it is a message that concerns the step. */
static gboolean
read_message (const Step *self, guint nth, QuoEvent *ret_send)
{
  if (!is_send (self, span_at (self, nth)))
    return FALSE;
  quo_trace_read (self->trace, span_at (self, nth), ret_send);
  return is_looked_at (self, ret_send->node) || is_looked_at (self, ret_send->to);
}

static gboolean
is_chosen (const Step *self, guint32 send)
{
  return send != QUO_NO_EVENT && quo_map_contains (&self->chosen, send);
}

static void
choose (Step *self, guint32 send)
{
  if (!is_chosen (self, send))
    quo_map_set (&self->chosen, send, CHOSEN);
}

static void
choose_run_subject (Step *self)
{
  QuoEvent send;

  for (guint i = 0; i < self->spans->len; i++)
    if (own_level (self, span_at (self, i)) == QUO_LEVEL_SUBJECT && read_message (self, i, &send))
      choose (self, send.index);
}

/* A workload client that the step names has its latest operation, if none is news. */
static void
choose_operations (Step *self)
{
  g_auto (QuoMap) latest = { 0 }; /* client to exchange; QUO_NO_EVENT: it has a subject */
  QuoEvent send;

  for (guint i = 0; i < self->spans->len; i++)
    if (read_message (self, i, &send) && is_client_message (self, &send))
      {
        guint client = MAX (send.node, send.to);

        if (is_looked_at (self, client) && quo_map_get (&latest, client) != QUO_NO_EVENT)
          quo_map_set (&latest, client,
                       is_chosen (self, send.index) ? QUO_NO_EVENT
                                                    : self->marks->roots[send.index]);
      }
  for (guint i = 0; latest.len > 0 && i < self->spans->len; i++)
    if (read_message (self, i, &send) && is_client_message (self, &send)
        && quo_map_get (&latest, MAX (send.node, send.to)) == self->marks->roots[send.index])
      choose (self, send.index);
}

/* Each kind that the text names has its latest message, if none is news. */
static void
choose_named_kinds (Step *self)
{
  guint32 latest[G_N_ELEMENTS (self->narration.is_kind_named)] = { 0 };
  QuoEvent send;

  for (guint i = 0; i < self->spans->len; i++)
    if (read_message (self, i, &send) && self->narration.is_kind_named[send.what]
        && (is_chosen (self, send.index) || !is_chosen (self, latest[send.what])))
      latest[send.what] = send.index;
  for (guint kind = 0; kind < G_N_ELEMENTS (latest); kind++)
    if (latest[kind] != 0)
      quo_map_set (&self->chosen, latest[kind], CHOSEN_BY_NAME);
}

/* Returns the step that set the timer whose expiry leads to the note @event, or QUO_NO_EVENT. */
static guint32
find_wait (const Step *self, guint32 event)
{
  guint32 step = quo_trace_step (self->trace, event);

  if (quo_trace_kind (self->trace, step) != QUO_EVENT_TIMEOUT
      || quo_trace_cause (self->trace, step) == QUO_NO_EVENT)
    return QUO_NO_EVENT;
  return quo_trace_step (self->trace, quo_trace_cause (self->trace, step));
}

/* A node that warns after a timeout has waited in vain. The step is also about the requests that it
 * made when it began to wait, and about those that other timers of that moment led to. */
static void
choose_unanswered (Step *self)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  guint32 wait = QUO_NO_EVENT, end = 0;
  QuoEvent event;

  for (guint32 i = self->narration.first; i < self->narration.end && wait == QUO_NO_EVENT; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_NOTE
        && own_level (self, i) == QUO_LEVEL_SUBJECT
        && is_looked_at (self, quo_trace_node (self->trace, i)))
      {
        quo_trace_read (self->trace, i, &event);
        wait = declaration->notes[event.what].tone >= QUO_TONE_WARN ? find_wait (self, i) : wait;
        end = quo_trace_step (self->trace, i);
      }
  for (guint i = 0, n = 0; wait != QUO_NO_EVENT && i < self->spans->len && n < FAN_OUT_MAX; i++)
    {
      guint32 span = span_at (self, i), root = self->marks->roots[span];

      if (!is_send (self, span)
          || (quo_trace_step (self->trace, span) != wait && find_wait (self, root) != wait))
        continue;
      quo_trace_read (self->trace, span, &event);
      if (root < end && !is_client_message (self, &event))
        {
          quo_map_set (&self->chosen, span, CHOSEN_BY_NAME);
          n++;
        }
    }
}

/* Of a kind that the text names, the first losses on each link say more than the latest message. */
static void
choose_named_losses (Step *self)
{
  QuoEvent send;

  for (guint i = 0; i < self->spans->len; i++)
    if (read_message (self, i, &send) && self->narration.is_kind_named[send.what]
        && send.peer < self->narration.end
        && quo_trace_kind (self->trace, send.peer) == QUO_EVENT_LOSE
        && own_level (self, send.index) >= QUO_LEVEL_CONTEXT
        && quo_relevance_is_periodic (self->levels, send.index))
      quo_map_set (&self->chosen, send.index, CHOSEN_BY_NAME);
}

/* Adds the rest of a small fan-out from a participant that the step looks at. */
static void
complete_fan_out (Step *self, const QuoEvent *send)
{
  guint32 step = quo_trace_step (self->trace, send->index);
  guint32 siblings[FAN_OUT_MAX];
  guint n = 0;

  for (guint32 i = step + 1; i < self->narration.end && quo_trace_step (self->trace, i) == step;
       i++)
    {
      QuoEvent other;

      quo_trace_read (self->trace, i, &other);
      if (other.kind != QUO_EVENT_SEND || other.what != send->what)
        continue;
      if (n == FAN_OUT_MAX)
        return;
      siblings[n++] = i;
    }
  for (guint i = 0; i < n; i++)
    choose (self, siblings[i]);
}

static void
complete_exchanges (Step *self)
{
  QuoEvent send;

  for (guint i = 0; i < self->spans->len; i++)
    if (is_chosen (self, span_at (self, i)) && read_message (self, i, &send)
        && is_looked_at (self, send.node))
      complete_fan_out (self, &send);
  /* Replies count between participants that the step looks at. */
  for (guint i = 0; i < self->spans->len; i++)
    if (read_message (self, i, &send) && (self->is_complete || is_looked_at (self, send.node))
        && is_looked_at (self, send.to) && !quo_relevance_is_periodic (self->levels, send.index)
        && is_chosen (self, quo_marks_trigger (self->marks, send.index)))
      choose (self, send.index);
}

/* Without news, the step is about the latest exchange that is at least context. */
static void
choose_context (Step *self)
{
  guint32 root = QUO_NO_EVENT;
  QuoEvent send;

  for (guint i = self->spans->len; i-- > 0;)
    if (own_level (self, span_at (self, i)) == QUO_LEVEL_CONTEXT && read_message (self, i, &send)
        && !quo_relevance_is_periodic (self->levels, send.index)
        && (root == QUO_NO_EVENT || root == self->marks->roots[send.index]))
      {
        root = self->marks->roots[send.index];
        choose (self, send.index);
      }
}

/* The chosen messages with one root. */
typedef struct
{
  guint n_arrows;
  guint32 last_end; /* when the last of them arrives */
  gboolean is_named;
  gboolean is_decided;
  gboolean is_taken;
} Exchange;

static void
measure_exchanges (const Step *self, QuoMap *exchanges)
{
  guint32 previous_step = QUO_NO_EVENT;

  for (guint i = 0; i < self->spans->len; i++)
    {
      QuoEvent send;

      if (!is_chosen (self, span_at (self, i)))
        continue;
      quo_trace_read (self->trace, span_at (self, i), &send);

      Exchange *exchange
        = quo_map_ensure (exchanges, self->marks->roots[send.index], sizeof (Exchange));
      guint32 step = quo_trace_step (self->trace, send.index);

      exchange->n_arrows += step != previous_step;
      exchange->last_end = MAX (exchange->last_end, send.peer);
      exchange->is_named |= quo_map_get (&self->chosen, send.index) == CHOSEN_BY_NAME;
      previous_step = step;
    }
}

/* Returns the last fault of the interval. Whatever was over by then led up to the step, but is
 * not what it is about. */
static guint32
find_last_fault (const Step *self)
{
  for (guint32 i = self->narration.end; i-- > self->narration.first;)
    if (quo_kind_is_in (quo_trace_kind (self->trace, i), QUO_KINDS_FAULT)
        && own_level (self, i) == QUO_LEVEL_SUBJECT)
      return i;
  return 0;
}

/* Takes the exchanges that the text names, and the latest ones while they fit. */
static void
take_exchanges (Step *self)
{
  guint32 since = find_last_fault (self);
  QuoMap exchanges = { 0 };
  gboolean is_full = FALSE;
  guint n_arrows = 0;

  measure_exchanges (self, &exchanges);
  for (guint i = self->spans->len; i-- > 0;)
    {
      guint32 send = span_at (self, i);
      Exchange *exchange = quo_map_lookup (&exchanges, self->marks->roots[send]);

      if (!is_chosen (self, send))
        continue;
      if (!exchange->is_decided)
        {
          is_full |= n_arrows > 0 && n_arrows + exchange->n_arrows > ARROWS_MAX;
          exchange->is_decided = TRUE;
          exchange->is_taken = exchange->is_named || (!is_full && exchange->last_end > since);
          n_arrows += exchange->is_taken ? exchange->n_arrows : 0;
        }
      if (exchange->is_taken)
        raise_message (self, send);
      else
        quo_relevance_raise (self->levels, send, QUO_LEVEL_CONTEXT);
    }
  quo_map_clear_full (&exchanges, g_free);
}

static void
apply_rule (Step *self)
{
  choose_run_subject (self);
  choose_operations (self);
  choose_named_losses (self);
  choose_named_kinds (self);
  if (self->is_complete)
    choose_unanswered (self);
  if (self->chosen.len == 0)
    choose_context (self);
  complete_exchanges (self);
  take_exchanges (self);
  /* An operation that still waits has no message in the interval. */
  for (guint i = 0; i < self->spans->len; i++)
    {
      guint32 span = span_at (self, i);

      if (!is_send (self, span) && quo_trace_peer (self->trace, span) >= self->narration.end
          && is_looked_at (self, quo_trace_node (self->trace, span))
          && own_level (self, span) == QUO_LEVEL_SUBJECT)
        quo_relevance_raise (self->levels, span, QUO_LEVEL_SUBJECT);
    }
}

/* Other nodes that send the same to the same node, in the same exchange, share the label. */
static void
raise_twins (Step *self)
{
  QUO_LANGUAGE_SCOPE (TRUE); /* A translation may give two messages the same label. */
  g_auto (QuoMap) exchanges = { 0 };
  g_auto (QuoMap) n_twins = { 0 };

  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < self->spans->len; i++)
      {
        guint32 span = span_at (self, i);
        gboolean is_subject = quo_relevance_level (self->levels, span) == QUO_LEVEL_SUBJECT;
        QuoEvent send;

        if (!is_send (self, span) || is_subject != (pass == 0)
            || (pass == 1 && !quo_map_contains (&exchanges, self->marks->roots[span])))
          continue;
        quo_map_set (&exchanges, self->marks->roots[span], TRUE);
        quo_trace_read (self->trace, span, &send);

        g_autoptr (GString) text = g_string_new (NULL);

        quo_describe_message (self->trace, &send, text);
        g_string_append_printf (text, " %u %u", send.to, self->marks->roots[span]);

        gint64 key = g_str_hash (text->str), n = quo_map_get (&n_twins, key);

        if (pass == 1 && (n == 0 || n >= FAN_OUT_MAX || is_client_message (self, &send)))
          continue;
        quo_map_set (&n_twins, key, n + 1);
        quo_relevance_raise (self->levels, span, QUO_LEVEL_SUBJECT);
      }
}

/* Raises an operation with its last request and its response. */
static void
raise_operation (Step *self, guint32 invoke)
{
  guint32 response = quo_marks_response (self->marks, invoke);
  guint32 end = MIN (quo_trace_peer (self->trace, invoke), self->narration.end);

  quo_relevance_raise (self->levels, invoke, QUO_LEVEL_SUBJECT);
  if (response < self->narration.end)
    quo_relevance_raise (self->levels, response, QUO_LEVEL_SUBJECT);
  for (guint32 i = end; i-- > invoke;)
    if (is_send (self, i)
        && quo_trace_node (self->trace, i) == quo_trace_node (self->trace, invoke))
      {
        quo_relevance_raise (self->levels, i, QUO_LEVEL_SUBJECT);
        return;
      }
}

/* Raises the latest match of @filter before the interval. A message brings the other matches of its
 * exchange. */
static void
recall_match (Step *self, QuoFind *filter)
{
  guint32 latest = quo_narration_find_match (&self->narration, self->trace, filter);

  if (latest == QUO_NO_EVENT || quo_narration_has (&self->narration, self->trace, latest))
    return;

  guint32 root = self->marks->roots[latest];
  QuoEventKind kind = quo_trace_kind (self->trace, latest);

  if (kind == QUO_EVENT_INVOKE || kind == QUO_EVENT_RETURN)
    raise_operation (self, quo_marks_owner (self->marks, latest));
  else if (kind != QUO_EVENT_SEND)
    quo_relevance_raise (self->levels, latest, QUO_LEVEL_SUBJECT);
  for (guint32 i = latest + 1, n = 0; kind == QUO_EVENT_SEND && n < FAN_OUT_MAX && i-- > root;)
    if (is_send (self, i) && self->marks->roots[i] == root && quo_find_matches (filter, i))
      {
        raise_message (self, i);
        n++;
      }
}

/* Whether the step has no message, operation or fault of its own to show. */
static gboolean
is_idle (const Step *self)
{
  for (guint i = 0; i < self->spans->len; i++)
    if (quo_relevance_level (self->levels, span_at (self, i)) == QUO_LEVEL_SUBJECT)
      return FALSE;
  return find_last_fault (self) == 0;
}

/* Whether @problem is an earlier wrong response to the latest operation of a looked-at client. */
static gboolean
is_recalled (const Step *self, const QuoProblem *problem)
{
  if (problem->is_warning || problem->invoke == QUO_NO_EVENT
      || problem->event >= self->narration.first)
    return FALSE;

  guint client = quo_trace_node (self->trace, problem->invoke);

  if (!is_looked_at (self, client))
    return FALSE;
  for (guint32 i = problem->invoke + 1; i < self->narration.end; i++)
    if (quo_trace_kind (self->trace, i) == QUO_EVENT_INVOKE
        && quo_trace_node (self->trace, i) == client)
      return FALSE;
  return TRUE;
}

/* A step that is about a wrong response is also about the operations that make it wrong. One that
 * @may_recall comments on an earlier response. */
static void
raise_violations (Step *self, QuoRun *run, gboolean may_recall)
{
  g_autoptr (QuoProblems) problems = quo_problems_new (run);

  for (guint i = 0; i < quo_problems_count (problems); i++)
    {
      const QuoProblem *problem = quo_problems_nth (problems, i);

      if (may_recall && is_recalled (self, problem))
        raise_operation (self, problem->invoke);
      else if (problem->event < self->narration.first || problem->event >= self->narration.end
               || quo_relevance_level (self->levels, problem->invoke) != QUO_LEVEL_SUBJECT)
        continue;
      for (guint k = 0; k < problem->related->len; k++)
        {
          guint32 event = g_array_index (problem->related, guint32, k);

          if (event < self->narration.end && event != problem->invoke
              && quo_trace_kind (self->trace, event) == QUO_EVENT_INVOKE)
            raise_operation (self, event);
        }
    }
}

/**
 * quo_relevance_new_for_step:
 * @run: a run of a scenario
 * @step: a narration step, from 0
 *
 * The subject is among the events since the previous step, and the messages and operations that
 * were in progress then. A violation adds its earlier operations, and a filter of the focus that
 * matches none of these adds its latest earlier match. The rest of the run's subject is
 * context. If the run has not reached the step, the set covers the events so far.
 *
 * Complexity: linear in the events of the step's interval; of the run, if it has a violation or recalls a match.
 *
 * Returns: (transfer full): the step's levels
 */
QuoRelevance *
quo_relevance_new_for_step (QuoRun *run, guint step)
{
  g_return_val_if_fail (run != NULL && step < quo_scenario_n_story (quo_run_scenario (run)), NULL);

  g_auto (QuoPassage) passage = { 0 };

  quo_passage_init (&passage, run, step);
  passage.is_complete = !quo_scenario_is_lesson (quo_run_scenario (run));
  return quo_relevance_new_for_passage (run, &passage);
}

/* As quo_relevance_new_for_step(), for any interval. */
QuoRelevance *
quo_relevance_new_for_passage (QuoRun *run, const QuoPassage *passage)
{
  QuoRelevance *levels = quo_relevance_derive (quo_run_relevance (run), QUO_LEVEL_CONTEXT);
  QuoTrace *trace = quo_run_trace (run);
  g_auto (Step) self = { .levels = levels,
                         .marks = levels->marks,
                         .trace = trace,
                         .is_complete = passage->is_complete,
                         .spans = g_array_new (FALSE, FALSE, sizeof (guint32)) };

  quo_narration_init_for_passage (&self.narration, run, passage);
  find_spans (&self);
  if (passage->focus != NULL)
    apply_focus (&self, passage->focus);
  else
    apply_rule (&self);
  for (guint i = 0; passage->focus != NULL && i < passage->focus->len; i++)
    recall_match (&self, passage->focus->pdata[i]);
  if (passage->is_complete && passage->focus == NULL)
    raise_twins (&self);
  raise_other_events (&self);
  raise_violations (&self, run,
                    passage->focus == NULL && passage->look_at[0] != NULL && is_idle (&self));

  return levels;
}
