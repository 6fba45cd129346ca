/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/brief.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "check/search/stale-reads.h"
#include "contract/meaning.h"
#include "run/algorithm/stepper.h"
#include "run/algorithm/wording.h"
#include "run/index.h"
#include "sim/results/step-bounds.h"
#include "trace/annotations.h"
#include "trace/flights.h"
#include "trace/moment.h"
#include "trace/notes.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

/* A decision is read by simulating the run again up to its step, so later ones cost too much. */
#define RERUN_EVENTS_MAX 250000

/* A step's sentence is told whole if its untranslated templates have at most so many words. */
#define STEP_WORDS_MAX 20

struct _QuoBriefReader
{
  QuoRun *run; /* kept alive by the stepper */
  QuoTrace *trace;
  QuoStepper *stepper;
  GStringChunk *texts;
  QuoTime *read_ages; /* by operation of the history; NULL until a brief needs them */
};

/* What a brief must explain. */
typedef struct
{
  const char *key; /* a decision about another key does not count; or NULL */
  /* One of several notes of its kind in the step, or QUO_NO_EVENT. Only what is known to be about
   * this one counts. */
  guint32 note;
  gint64 transaction;    /* a decision about another does not count; or 0 */
  gboolean is_operation; /* a side effect does not count */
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
  g_free (self->read_ages);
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
  gint64 key = 0, value = 0, transaction = 0;
  gboolean has_key = quo_scope_number (scope, "key", &key);
  QuoNote note;

  if (topic->transaction != 0 && quo_scope_number (scope, "id", &transaction)
      && transaction != topic->transaction)
    return FALSE;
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
  return !(spec->is_aside && topic->is_operation) && is_on_topic (scope, topic);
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

/* Returns the row in the history of the operation that begins at the event @call, or G_MAXUINT32. */
static guint32
find_row (QuoBriefReader *self, guint32 call)
{
  const QuoOperations *operations = quo_history_operations (quo_run_history (self->run));

  for (guint32 i = 0; i < operations->n; i++)
    if (operations->call_event[i] == call)
      return i;
  return G_MAXUINT32;
}

/* @row may be G_MAXUINT32. */
static QuoTime
find_age (QuoBriefReader *self, guint32 row)
{
  if (row == G_MAXUINT32)
    return QUO_AGE_NONE;
  if (self->read_ages == NULL)
    self->read_ages = quo_register_read_ages (quo_run_history (self->run));
  return self->read_ages[row];
}

/* Returns the call of the operation that gets its result from @step, or QUO_NO_EVENT. */
static guint32
find_answered (QuoBriefReader *self, guint32 step)
{
  QuoTraceIndex *index = quo_run_index (self->run);
  guint32 end = quo_sim_step_last (quo_run_sim (self->run), step) + 1;
  QuoFlight reply;
  QuoTraceCall call;

  quo_each_event (send, self->trace, QUO_EVENT_SEND, step, end)
    if (quo_trace_flight (index, send.index, &reply) && reply.end != QUO_NO_EVENT
        && quo_trace_call (index, reply.operation, &call) && call.reply == reply.end)
      return call.call;
  return QUO_NO_EVENT;
}

/* Whether the value that @read returns had been acknowledged to its writer when @read began. */
static gboolean
returns_acknowledged (const QuoOperations *operations, guint32 read)
{
  for (guint32 i = read; i-- > 0;)
    if (operations->kind[i] == QUO_OPERATION_WRITE && operations->key[i] == operations->key[read]
        && operations->argument[i] == operations->result[read])
      return operations->outcome[i] == QUO_OUTCOME_OK
             && operations->end[i] < operations->call[read];
  return FALSE;
}

/* Whether the read that @step answers has the result that @spec explains. */
static gboolean
fits_result (QuoBriefReader *self, const QuoBriefSpec *spec, guint32 step)
{
  if (spec->read == QUO_BRIEF_ANY_RESULT)
    return TRUE;

  guint32 call = find_answered (self, step);
  guint32 read = call != QUO_NO_EVENT ? find_row (self, call) : G_MAXUINT32;

  if (spec->read == QUO_BRIEF_STALE_READ)
    return find_age (self, read) >= QUO_AGE_MIN;
  return find_age (self, read) == QUO_AGE_FRESH
         && returns_acknowledged (quo_history_operations (quo_run_history (self->run)), read);
}

static gboolean
fits_scenario (QuoBriefReader *self, const QuoBriefSpec *spec)
{
  return spec->unless == NULL || !spec->unless (quo_sim_get_config (quo_run_sim (self->run)));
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
      if (matches (spec, &scope, topic) && fits_history (self, spec, &scope)
          && fits_scenario (self, spec) && fits_result (self, spec, execution->step))
        {
          brief->spec = spec;
          brief->note = QUO_NO_EVENT;
          brief->text = quo_scope_fill (&scope, _ (spec->says), self->texts);
          brief->gist = quo_scope_gist (&scope, spec->says);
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

      guint node = quo_trace_node (self->trace, brief->step);
      /* Translators: a node, and the name of a rule such as “Compare logs”. */
      char *text = g_strdup_printf (_ ("%s breaks the rule “%s”"),
                                    quo_trace_label (self->trace, node, buffer), _ (bug->name));

      brief->spec = &of_bug;
      brief->note = QUO_NO_EVENT;
      brief->gist = quo_gist_of_template (self->trace, node, "{node} breaks the rule");
      quo_gist_add_id (&brief->gist, bug->name);
      brief->text = quo_wording_keep (self->texts, text);
      return;
    }
}

/* Finds the placeholder @id of a note, a send or a timeout. Returns its column, or NULL. */
static const QuoColumn *
find_field (QuoTrace *trace, const QuoEvent *event, const char *id, gint64 *ret_value)
{
  static const QuoColumn sender = { "from", QUO_TYPE_NODE };
  const QuoColumn *fields = quo_event_columns (trace, event);
  guint32 trigger = quo_event_trigger (trace, event->index);

  for (guint i = 0; fields != NULL && i < event->n_values; i++)
    if (g_strcmp0 (fields[i].id, id) == 0)
      {
        *ret_value = event->values[i];
        return &fields[i];
      }
  if (!g_str_equal (id, sender.id) || trigger == QUO_NO_EVENT)
    return NULL;
  *ret_value = quo_trace_node (trace, trigger);
  return &sender;
}

/* An unknown placeholder stays in the text, where tests find it. */
static const char *
fill_from_event (QuoBriefReader *self, const char *template, const QuoEvent *event)
{
  g_auto (GStrv) parts = g_strsplit_set (template, "{}", -1);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; parts[i] != NULL; i++)
    {
      gboolean is_placeholder = i % 2 == 1;
      gint64 value = 0;
      const QuoColumn *column
        = is_placeholder ? find_field (self->trace, event, parts[i], &value) : NULL;

      if (!is_placeholder)
        g_string_append (text, parts[i]);
      else if (column != NULL)
        quo_describe_label (self->trace, column, value, text);
      else if (g_str_equal (parts[i], "node"))
        quo_describe_participant (self->trace, event->node, text);
      else
        g_string_append_printf (text, "{?%s}", parts[i]);
    }
  return g_string_chunk_insert (self->texts, text->str);
}

static QuoGist
make_gist (QuoTrace *trace, const char *template, const QuoEvent *event)
{
  g_auto (GStrv) parts = g_strsplit_set (template, "{}", -1);
  QuoGist gist = quo_gist_of_template (trace, event->node, template);

  for (guint i = 1; i < g_strv_length (parts); i += 2)
    {
      gint64 value = 0;
      const QuoColumn *column = find_field (trace, event, parts[i], &value);

      if (column != NULL)
        quo_gist_add_value (&gist, trace, column->type, value);
    }
  return gist;
}

static gboolean
is_injected (const QuoBriefReader *self, const char *bug)
{
  int nth = quo_declaration_find_fault (quo_trace_declaration (self->trace), bug);

  return nth >= 0 && (quo_sim_get_config (quo_run_sim (self->run))->faults >> nth & 1) != 0;
}

/* Whether the message @id leads to @event. */
static gboolean
is_triggered_by (QuoTrace *trace, guint32 event, const char *id)
{
  guint32 trigger = quo_event_trigger (trace, event);
  QuoEvent send;

  if (trigger == QUO_NO_EVENT)
    return FALSE;
  quo_trace_read (trace, trigger, &send);
  return g_str_equal (quo_declaration_message (quo_trace_declaration (trace), send.what)->id, id);
}

static gboolean
matches_note (QuoBriefReader *self, const QuoBriefSpec *spec, const QuoEvent *event)
{
  QuoNote note;

  if (g_strcmp0 (spec->note, quo_trace_declaration (self->trace)->notes[event->what].id) != 0
      || (spec->bug != NULL && !is_injected (self, spec->bug))
      || (spec->received != NULL && !is_triggered_by (self->trace, event->index, spec->received)))
    return FALSE;
  quo_trace_note (self->trace, event->index, &note);
  return spec->holds == NULL
         || spec->holds (self->trace, event->index, note.key,
                         quo_trace_name (self->trace, note.value));
}

static gboolean
matches_timeout (QuoBriefReader *self, const QuoBriefSpec *spec, const QuoEvent *timeout)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);

  if (spec->timer == NULL || timeout->node >= quo_trace_n_nodes (self->trace))
    return FALSE;

  int role
    = quo_trace_index_span_at (quo_run_index (self->run), timeout->node, timeout->index).role;

  return g_str_equal (spec->timer, declaration->timers[timeout->what].id)
         && g_str_equal (spec->role, declaration->roles[role].id);
}

static gboolean
matches_event (QuoBriefReader *self, const QuoBriefSpec *spec, const QuoEvent *event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);

  if (event->kind == QUO_EVENT_NOTE)
    return matches_note (self, spec, event);
  if (event->kind == QUO_EVENT_TIMEOUT)
    return matches_timeout (self, spec, event);
  return g_strcmp0 (spec->message, quo_declaration_message (declaration, event->what)->id) == 0
         && (spec->holds == NULL || spec->holds (self->trace, event->index, 0, ""));
}

/* Replaces @brief if a note, a send or a timeout at @index has an earlier entry in @table. */
static void
read_event (QuoBriefReader *self, const QuoBriefSpec *table, guint32 index, QuoBrief *brief)
{
  QuoEventKind kind = quo_trace_kind (self->trace, index);
  QuoEvent event;

  if ((kind != QUO_EVENT_NOTE && kind != QUO_EVENT_SEND && kind != QUO_EVENT_TIMEOUT)
      || quo_trace_is_void (self->trace, index))
    return;
  quo_trace_read (self->trace, index, &event);
  for (const QuoBriefSpec *spec = table; spec->says != NULL && spec != brief->spec; spec++)
    if (matches_event (self, spec, &event))
      {
        brief->spec = spec;
        brief->note = event.kind == QUO_EVENT_NOTE ? index : QUO_NO_EVENT;
        brief->text = fill_from_event (self, _ (spec->says), &event);
        brief->gist = make_gist (self->trace, spec->says, &event);
        return;
      }
}

/* Returns whether @brief has been found. */
static gboolean
finish_brief (QuoBriefReader *self, QuoBrief brief, QuoBrief *ret_brief)
{
  if (brief.spec == NULL)
    return FALSE;
  brief.text = quo_wording_keep (self->texts, quo_end_sentence (brief.text));
  *ret_brief = brief;
  return TRUE;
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
    if (topic->note == QUO_NO_EVENT || i == topic->note)
      read_event (self, quo_commentary_of (quo_trace_declaration (self->trace))->briefs, i, &brief);
  quo_each_pointer (const QuoExecution, execution, executions)
    read_decisions (self, execution, topic, &brief);
  quo_each_pointer (const QuoExecution, execution, executions)
    read_bug (self, execution, &brief);
  return finish_brief (self, brief, ret_brief);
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
  QuoMeaning meaning = quo_trace_note (self->trace, event, &note);
  gboolean is_decision = meaning == QUO_MEANS_COMMITTED || meaning == QUO_MEANS_ABORTED;
  BriefTopic topic
    = { note.key != 0 ? quo_trace_name (self->trace, note.key) : NULL,
        has_twin (self, event) ? event : QUO_NO_EVENT, is_decision ? note.number : 0 };

  return read_step (self, event, &topic, ret_brief)
         || read_step (self, quo_event_origin (self->trace, event), &topic, ret_brief);
}

/* Returns whether @event is a note or a send that the protocol lists among its milestones. */
gboolean
quo_brief_of_milestone (QuoBriefReader *self, guint32 event, QuoBrief *ret_brief)
{
  const QuoBriefSpec *table = quo_commentary_of (quo_trace_declaration (self->trace))->milestones;

  if (table == NULL)
    return FALSE;

  QuoBrief brief = { NULL, quo_sim_step_first (quo_run_sim (self->run), event), QUO_NO_EVENT };

  read_event (self, table, event, &brief);
  return finish_brief (self, brief, ret_brief);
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

/* Looks for a reason among the steps that lead to the end of @call, back to its last request. */
static gboolean
read_last_attempt (QuoBriefReader *self, const QuoTraceCall *call, QuoBrief *ret_brief)
{
  const BriefTopic topic = { NULL, QUO_NO_EVENT, .is_operation = TRUE };

  for (guint32 i = call->end; i != QUO_NO_EVENT && i >= call->call;
       i = quo_trace_cause (self->trace, i))
    {
      if (read_step (self, i, &topic, ret_brief))
        return TRUE;
      if (quo_trace_kind (self->trace, i) == QUO_EVENT_SEND
          && quo_trace_node (self->trace, i) == call->client)
        break;
    }
  return FALSE;
}

/* The rules by which an operation succeeds do not say why it fails, and a quorum does not say why a
 * read is stale. */
static gboolean
fits_status (QuoBriefReader *self, const QuoBrief *brief, const QuoTraceCall *call)
{
  if (call->status != QUO_STATUS_OK)
    return brief->spec->kind != QUO_BRIEF_QUORUM && brief->spec->kind != QUO_BRIEF_RULE;
  return brief->spec->kind != QUO_BRIEF_QUORUM || call->kind != QUO_OP_READ
         || find_age (self, find_row (self, call->call)) < QUO_AGE_MIN;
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
  if (read_last_attempt (self, &call, ret_brief))
    return fits_status (self, ret_brief, &call);
  if (call.reply != QUO_NO_EVENT)
    return FALSE;

  g_autoptr (GArray) requests = quo_trace_requests (quo_run_index (self->run), &call);

  for (guint i = requests->len; i-- > 0;)
    {
      guint32 arrival = quo_trace_peer (self->trace, g_array_index (requests, guint32, i));
      QuoBrief brief;

      /* A node that has sent a reply does not explain why none arrived. */
      if (arrival < call.end && quo_brief_of_step (self, arrival, NULL, &brief)
          && fits_status (self, &brief, &call) && !is_answered (self, &call, arrival))
        {
          *ret_brief = brief;
          return TRUE;
        }
    }
  return FALSE;
}

/* Whether @brief says all that a caption needs. With several handlers, the step's sentence and the
 * brief may be about different ones. */
static gboolean
is_brief_enough (const QuoBrief *brief, const QuoAlgorithmStep *step)
{
  gboolean is_catching_up = brief->spec->kind == QUO_BRIEF_RECOVERY || brief->spec->is_aside;

  return brief->note != QUO_NO_EVENT || brief->spec->kind == QUO_BRIEF_BUG
         || (is_catching_up && brief->spec->has_conclusion) || step->further->len > 0;
}

/* A detail alone, such as a new candidate's first tally, would hide what the step's note says. */
static gboolean
hides_note (QuoBriefReader *self, const QuoBrief *brief)
{
  return brief->spec->kind == QUO_BRIEF_DETAIL && brief->note == QUO_NO_EVENT
         && !brief->spec->has_conclusion
         && quo_event_first_note (self->trace, brief->step) != QUO_NO_EVENT;
}

/* Returns the sentence of the step of @event if that is short, or else its conclusion and its brief.
 * Returns NULL if the protocol gives neither, or if @self is NULL. */
char *
quo_brief_caption (QuoBriefReader *self, guint32 event, QuoGist *ret_gist)
{
  if (self == NULL)
    return NULL;

  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (self->stepper, event, NULL);
  const QuoStepSentence *sentence = &step->sentence;
  QuoBrief brief = { NULL };
  gboolean has_brief = quo_brief_of_step (self, event, NULL, &brief);
  gboolean is_short
    = step->violation == NULL && !step->has_losses && sentence->gist.n_words <= STEP_WORDS_MAX;

  *ret_gist = brief.gist;
  if (sentence->conclusion == NULL || (has_brief && is_brief_enough (&brief, step)))
    return has_brief && !hides_note (self, &brief) ? g_strdup (brief.text) : NULL;
  if (!is_short && has_brief && brief.spec->has_conclusion)
    return g_strdup (brief.text);
  *ret_gist = is_short ? sentence->gist : sentence->conclusion_gist;
  if (is_short)
    return g_strdup (sentence->text);
  if (!has_brief)
    return quo_end_sentence (sentence->conclusion);
  quo_gist_append (ret_gist, &brief.gist);
  return quo_join_sentences (sentence->conclusion, brief.text);
}
