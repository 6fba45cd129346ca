/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/brief.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/algorithm/stepper.h"
#include "run/algorithm/wording.h"
#include "run/index.h"
#include "sim/describe.h"
#include "sim/flights.h"
#include "sim/meaning.h"
#include "sim/moment.h"
#include "sim/scan.h"
#include "sim/step-bounds.h"
#include "sim/trace-annotations.h"

/* A decision is read by simulating the run again up to its step, so later ones cost too much. */
#define RERUN_EVENTS_MAX 250000

struct _QuoBriefReader
{
  QuoRun *run; /* kept alive by the stepper */
  QuoTrace *trace;
  QuoStepper *stepper;
  GStringChunk *texts;
};

/* What a brief must explain. */
typedef struct
{
  const char *key; /* a decision about another key does not count; or NULL */
  /* One of several notes of its kind in the step, or QUO_NO_EVENT. Only what is known to be about
   * this one counts. */
  guint32 note;
} BriefTopic;

/* @run has a scenario. Steps are read fastest in ascending order. */
QuoBriefReader *
quo_brief_reader_new (QuoRun *run)
{
  g_assert (quo_run_scenario (run) != NULL);

  QuoBriefReader *self = g_new (QuoBriefReader, 1);

  *self
    = (QuoBriefReader){ run, quo_run_trace (run), quo_stepper_new (run), g_string_chunk_new (512) };
  return self;
}

void
quo_brief_reader_free (QuoBriefReader *self)
{
  quo_stepper_free (self->stepper);
  g_string_chunk_free (self->texts);
  g_free (self);
}

static gboolean
has_applied (const QuoExecution *execution, guint rule)
{
  quo_each (const QuoDecision, decision, execution->decisions)
    if (decision->rule == rule && decision->answer)
      return TRUE;
  return FALSE;
}

static gboolean
is_on_topic (const QuoRuleScope *scope, const BriefTopic *topic)
{
  gint64 key = 0, value = 0;
  gboolean has_key = quo_scope_number (scope, "key", &key);
  QuoNote note;

  if (topic->note == QUO_NO_EVENT)
    return topic->key == NULL || !has_key
           || g_str_equal (quo_trace_name (scope->trace, key), topic->key);
  quo_trace_note (scope->trace, topic->note, &note);
  return has_key && key == note.key && quo_scope_number (scope, "value", &value)
         && value == note.value;
}

static gboolean
matches (const QuoBriefSpec *spec, const QuoRuleScope *scope, const BriefTopic *topic)
{
  const QuoDecision *decision = quo_execution_decision (scope->execution, scope->at);

  if (spec->note != NULL || spec->timer != NULL || spec->message != NULL
      || decision->rule != spec->rule || decision->is_resumption
      || (decision->answer != FALSE) == spec->after_no)
    return FALSE;
  if ((spec->with != 0 && !has_applied (scope->execution, spec->with))
      || (spec->without != 0 && has_applied (scope->execution, spec->without)))
    return FALSE;
  return is_on_topic (scope, topic);
}

static gboolean
fits_history (QuoBriefReader *self, const QuoBriefSpec *spec, const QuoRuleScope *scope)
{
  gint64 key = 0;

  return spec->holds == NULL
         || (quo_scope_number (scope, "key", &key)
             && spec->holds (self->trace, scope->execution->step, key,
                             quo_scope_fill (scope, "{value}", self->texts)));
}

/* Replaces @brief if @execution has a decision that comes earlier in the table. The handlers of a
 * step all belong to one algorithm. */
static void
read_decisions (QuoBriefReader *self,
                const QuoExecution *execution,
                const BriefTopic *topic,
                QuoBrief *brief)
{
  const QuoBriefSpec *spec
    = quo_algorithm_briefs (execution->algorithm, quo_trace_declaration (self->trace));
  QuoRuleScope scope = { self->trace, execution };

  for (; spec->says != NULL && spec != brief->spec; spec++)
    for (scope.at = execution->n_earlier; scope.at < execution->decisions->len; scope.at++)
      if (matches (spec, &scope, topic) && fits_history (self, spec, &scope))
        {
          brief->spec = spec;
          brief->text = quo_scope_fill (&scope, _ (spec->says), self->texts);
          return;
        }
}

/* A bug can make the reasons for the step's other decisions false, so it replaces them. */
static void
read_bug (QuoBriefReader *self, const QuoExecution *execution, QuoBrief *brief)
{
  static const QuoBriefSpec of_bug = { QUO_BRIEF_BUG };
  char buffer[32];

  for (guint i = execution->n_earlier; i < execution->decisions->len; i++)
    {
      const QuoBugSpec *bug = quo_execution_decision (execution, i)->bug;

      if (bug == NULL)
        continue;

      const char *node
        = quo_trace_label (self->trace, quo_trace_node (self->trace, brief->step), buffer);
      /* Translators: a node, and the name of a rule such as “Compare logs”. */
      char *text = g_strdup_printf (_ ("%s breaks the rule “%s”"), node, _ (bug->name));

      brief->spec = &of_bug;
      brief->text = quo_wording_keep (self->texts, text);
      return;
    }
}

/* An unknown placeholder stays in the text, where tests find it. */
static void
describe_field (QuoTrace *trace, const QuoEvent *event, const char *id, GString *out)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoColumn *fields = event->kind == QUO_EVENT_NOTE
                              ? declaration->notes[event->what].fields
                              : quo_declaration_message (declaration, event->what)->fields;
  guint nth = 0;

  while (nth < event->n_values && g_strcmp0 (fields[nth].id, id) != 0)
    nth++;
  if (nth < event->n_values)
    quo_describe_label (trace, &fields[nth], event->values[nth], out);
  else if (g_str_equal (id, "node"))
    quo_describe_participant (trace, event->node, out);
  else
    g_string_append_printf (out, "{?%s}", id);
}

static const char *
fill_from_event (QuoBriefReader *self, const char *template, const QuoEvent *event)
{
  g_auto (GStrv) parts = g_strsplit_set (template, "{}", -1);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; parts[i] != NULL; i++)
    if (i % 2 == 0)
      g_string_append (text, parts[i]);
    else
      describe_field (self->trace, event, parts[i], text);
  return g_string_chunk_insert (self->texts, text->str);
}

static gboolean
is_injected (const QuoBriefReader *self, const char *bug)
{
  int nth = quo_declaration_find_fault (quo_trace_declaration (self->trace), bug);

  return nth >= 0 && (quo_sim_get_config (quo_run_sim (self->run))->faults >> nth & 1) != 0;
}

static void
read_note (QuoBriefReader *self, guint32 event, QuoBrief *brief)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  const QuoBriefSpec *spec = quo_commentary_of (declaration)->briefs;
  QuoEvent note;

  quo_trace_read (self->trace, event, &note);
  for (; spec->says != NULL && spec != brief->spec; spec++)
    if (spec->note != NULL && g_str_equal (spec->note, declaration->notes[note.what].id)
        && (spec->bug == NULL || is_injected (self, spec->bug)))
      {
        *brief
          = (QuoBrief){ spec, brief->step, event, fill_from_event (self, _ (spec->says), &note) };
        return;
      }
}

static void
read_send (QuoBriefReader *self, guint32 event, QuoBrief *brief)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  const QuoBriefSpec *spec = quo_commentary_of (declaration)->briefs;
  QuoEvent send;

  quo_trace_read (self->trace, event, &send);
  for (; spec->says != NULL && spec != brief->spec; spec++)
    if (g_strcmp0 (spec->message, quo_declaration_message (declaration, send.what)->id) == 0)
      {
        *brief = (QuoBrief){ spec, brief->step, QUO_NO_EVENT,
                             fill_from_event (self, _ (spec->says), &send) };
        return;
      }
}

static void
read_timeout (QuoBriefReader *self, guint32 event, QuoBrief *brief)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  QuoEvent timeout;
  char buffer[32];

  quo_trace_read (self->trace, event, &timeout);
  if (timeout.node >= quo_trace_n_nodes (self->trace))
    return;

  int role = quo_trace_index_span_at (quo_run_index (self->run), timeout.node, event).role;

  for (const QuoBriefSpec *spec = quo_commentary_of (declaration)->briefs; spec->says != NULL;
       spec++)
    if (spec->timer != NULL && g_str_equal (spec->timer, declaration->timers[timeout.what].id)
        && g_str_equal (spec->role, declaration->roles[role].id))
      {
        g_autoptr (GString) text = g_string_new (_ (spec->says));

        g_string_replace (text, "{node}", quo_trace_label (self->trace, timeout.node, buffer), 0);
        brief->spec = spec;
        brief->text = g_string_chunk_insert (self->texts, text->str);
        return;
      }
}

static gboolean
read_step (QuoBriefReader *self, guint32 event, const BriefTopic *topic, QuoBrief *ret_brief)
{
  QuoSim *sim = quo_run_sim (self->run);
  QuoBrief brief = { NULL, quo_sim_step_first (sim, event), QUO_NO_EVENT };
  guint32 last = quo_sim_step_last (sim, event);
  g_autoptr (GPtrArray) executions
    = event < RERUN_EVENTS_MAX ? quo_stepper_executions (self->stepper, event, NULL) : NULL;

  for (guint32 i = brief.step; i <= last; i++)
    {
      if (quo_trace_is_void (self->trace, i) || (topic->note != QUO_NO_EVENT && i != topic->note))
        continue;
      if (quo_trace_kind (self->trace, i) == QUO_EVENT_TIMEOUT)
        read_timeout (self, i, &brief);
      else if (quo_trace_kind (self->trace, i) == QUO_EVENT_NOTE)
        read_note (self, i, &brief);
      else if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND)
        read_send (self, i, &brief);
    }
  quo_each_pointer (const QuoExecution, execution, executions)
    read_decisions (self, execution, topic, &brief);
  quo_each_pointer (const QuoExecution, execution, executions)
    read_bug (self, execution, &brief);
  if (brief.spec == NULL)
    return FALSE;
  brief.text = quo_wording_keep (self->texts, quo_end_sentence (brief.text));
  *ret_brief = brief;
  return TRUE;
}

/**
 * quo_brief_of_step:
 * @event: any event of the step
 * @key: (nullable): a decision about another key does not count
 *
 * Returns: whether the protocol gives a reason for the step
 */
gboolean
quo_brief_of_step (QuoBriefReader *self, guint32 event, const char *key, QuoBrief *ret_brief)
{
  return read_step (self, event, &(BriefTopic){ key, QUO_NO_EVENT }, ret_brief);
}

/* Whether the step of the note @event has another note of the same kind. */
static gboolean
has_twin (QuoBriefReader *self, guint32 event)
{
  QuoSim *sim = quo_run_sim (self->run);
  guint32 first = quo_sim_step_first (sim, event), end = quo_sim_step_last (sim, event) + 1;
  QuoEvent note;

  quo_trace_read (self->trace, event, &note);
  quo_each_event (other, self->trace, QUO_EVENT_NOTE, first, end)
    if (other.index != event && other.what == note.what)
      return TRUE;
  return FALSE;
}

/* Returns whether the protocol gives a reason for the note @event. It may be in the step that has
 * waited for the disk. A reason for another key or value of that step does not count. */
gboolean
quo_brief_of_note (QuoBriefReader *self, guint32 event, QuoBrief *ret_brief)
{
  g_assert (quo_trace_kind (self->trace, event) == QUO_EVENT_NOTE);

  QuoNote note;

  quo_trace_note (self->trace, event, &note);

  BriefTopic topic = { note.key != 0 ? quo_trace_name (self->trace, note.key) : NULL,
                       has_twin (self, event) ? event : QUO_NO_EVENT };

  return read_step (self, event, &topic, ret_brief)
         || read_step (self, quo_event_origin (self->trace, event), &topic, ret_brief);
}

/* Whether the node that gets a request of @call at the event @arrival sends a reply during @call. */
static gboolean
is_answered (QuoBriefReader *self, const QuoTraceCall *call, guint32 arrival)
{
  QuoFlight reply;

  quo_each_event (send, self->trace, QUO_EVENT_SEND, arrival, call->end)
    {
      gboolean is_back
        = send.to == call->client && send.node == quo_trace_node (self->trace, arrival);

      if (is_back && quo_trace_flight (quo_run_index (self->run), send.index, &reply)
          && reply.operation == call->call)
        return TRUE;
    }
  return FALSE;
}

/**
 * quo_brief_of_operation:
 * @event: the call or the return of an operation
 *
 * Finds the last step with a reason among those that lead to the operation's end. For an operation
 * without a reply, the steps that receive its requests count too.
 *
 * Returns: whether there is such a step
 */
gboolean
quo_brief_of_operation (QuoBriefReader *self, guint32 event, QuoBrief *ret_brief)
{
  QuoTraceCall call;

  if (!quo_trace_call (quo_run_index (self->run), event, &call))
    return FALSE;
  for (guint32 i = call.end; i != QUO_NO_EVENT && i >= call.call;
       i = quo_trace_cause (self->trace, i))
    if (quo_brief_of_step (self, i, NULL, ret_brief))
      return TRUE;
  if (call.reply != QUO_NO_EVENT)
    return FALSE;

  g_autoptr (GArray) requests = quo_trace_requests (quo_run_index (self->run), &call);

  for (guint i = requests->len; i-- > 0;)
    {
      guint32 arrival = quo_trace_peer (self->trace, g_array_index (requests, guint32, i));
      QuoBrief brief;

      /* A node that has sent a reply does not explain why none arrived. */
      if (arrival < call.end && quo_brief_of_step (self, arrival, NULL, &brief)
          && !is_answered (self, &call, arrival))
        {
          *ret_brief = brief;
          return TRUE;
        }
    }
  return FALSE;
}
