/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Assembles a step from its events and its recorded decisions. */

#include "run/algorithm/step-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "contract/display-names.h"
#include "contract/label-list.h"
#include "sim/results/step-bounds.h"
#include "trace/annotations.h"
#include "trace/text/describe.h"

/* @index is a send or a delivery. */
static QuoStepMessage
read_message (QuoAlgorithmStep *self, QuoTrace *trace, guint32 index)
{
  g_autoptr (GString) head = g_string_new (NULL);
  g_autoptr (GString) detail = g_string_new (NULL);
  g_autoptr (GString) text = g_string_new (NULL);
  QuoEvent event, send;

  quo_trace_read (trace, index, &event);
  quo_trace_read (trace, event.kind == QUO_EVENT_SEND ? index : event.cause, &send);
  quo_describe_event (trace, &event, text);
  quo_describe_message_parts (trace, &send, head, detail);
  return (QuoStepMessage){
    .event = send.index,
    .peer = event.to,
    .label = g_string_chunk_insert (self->texts, head->str),
    .text = g_string_chunk_insert (self->texts, text->str),
    .is_reply = quo_declaration_message (quo_trace_declaration (trace), send.what)->is_reply,
    .is_refusal = quo_message_is_refusal (trace, &send),
  };
}

/* Returns the execution that reported last between the events @handler and @send, or NULL. */
static const QuoExecution *
find_sender (GPtrArray *executions, guint32 handler, guint32 send)
{
  const QuoExecution *sender = NULL;
  guint32 latest = handler;

  quo_each_pointer (const QuoExecution, execution, executions)
    quo_each (const QuoDecision, decision, execution->decisions)
      if (decision->event >= latest && decision->event < send)
        {
          sender = execution;
          latest = decision->event;
        }
  return sender;
}

static void
add_sent (QuoAlgorithmStep *self, QuoTrace *trace, GPtrArray *executions)
{
  guint32 handler = self->first;

  for (guint32 i = self->first; i <= self->last; i++)
    {
      if (quo_trace_kind (trace, i) == QUO_EVENT_SYNC)
        handler = i;
      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND)
        continue;
      if (self->sent->len == QUO_STEP_ITEMS_MAX)
        {
          self->n_more_sent++;
          continue;
        }

      QuoStepMessage message = read_message (self, trace, i);
      const QuoExecution *sender = find_sender (executions, handler, i);

      if (sender != NULL)
        message.why = quo_execution_sentence (sender, trace, self->texts).text;
      g_array_append_val (self->sent, message);
    }
}

/* Returns the execution that sent the first response to a client before the event @end, or NULL. */
static const QuoExecution *
find_responder (const QuoAlgorithmStep *self, QuoTrace *trace, GPtrArray *executions, guint32 end)
{
  QuoEvent event;

  for (guint32 i = self->first; i < end; i++)
    {
      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_SEND && event.to >= quo_trace_n_nodes (trace))
        return find_sender (executions, self->first, i);
    }
  return NULL;
}

/* Returns the first execution that a bug decided, or else one that has a sentence and belongs to
 * the step's own event: the one that responds to a client, or the first. That of an instant disk
 * write alone would not explain the step. */
static const QuoExecution *
choose_shown (const QuoAlgorithmStep *self, QuoTrace *trace, GPtrArray *executions)
{
  const QuoExecution *shown = NULL;
  guint32 sync = self->first + 1;

  while (sync <= self->last && quo_trace_kind (trace, sync) != QUO_EVENT_SYNC)
    sync++;

  const QuoExecution *responder = find_responder (self, trace, executions, sync);

  quo_each_pointer (const QuoExecution, execution, executions)
    {
      guint deciding = quo_execution_deciding (execution);

      if (quo_execution_decision (execution, deciding)->bug != NULL)
        return execution;
      if (deciding == 0 || quo_execution_decision (execution, 0)->event >= sync)
        continue;
      if (shown == NULL || execution == responder)
        shown = execution;
    }
  return shown;
}

static const char *
make_heading (QuoAlgorithmStep *self, QuoTrace *trace, const QuoExecution *shown)
{
  g_autoptr (GString) text = g_string_new (NULL);
  char node[32], sender[32];

  if (shown != NULL && shown->listing->heading != NULL && shown->origin == self->first)
    return quo_scope_fill (&(QuoRuleScope){ trace, shown, 0 }, _ (shown->listing->heading),
                           self->texts);

  if (self->kind == QUO_EVENT_DELIVER)
    /* Translators: a node, a message and its sender. */
    g_string_printf (text, _ ("%s receives “%s” from %s"),
                     quo_trace_label (trace, self->node, node), self->received.label,
                     quo_trace_label (trace, self->received.peer, sender));
  else
    quo_describe_with_node (trace, self->first, text);
  return g_string_chunk_insert (self->texts, text->str);
}

static const char *
join_sentences (QuoAlgorithmStep *self, const char *one, const char *other)
{
  return quo_wording_keep (self->texts, quo_join_sentences (one, other));
}

/* A restarted node cannot know what it has lost, so its own sentence does not say it. */
static void
add_losses (QuoAlgorithmStep *self, QuoReplay *replay)
{
  g_auto (QuoLabelList) losses = { 0 };

  quo_algorithm_step_add_losses (self, replay);
  if (self->changes->len == 0)
    return;
  quo_each (const QuoStepChange, change, self->changes)
    quo_label_list_take (&losses, g_strdup_printf ("%s (%s)", change->label, change->text));
  losses.n += self->n_more_changes;

  g_autofree char *list = quo_label_list_text (&losses);
  /* Translators: a list such as “term (1 → 0), voted for (A → none)”. */
  g_autofree char *text = g_strdup_printf (_ ("It has lost this state: %s."), list);

  self->sentence.reason = join_sentences (self, self->sentence.reason, text);
  self->sentence.text = join_sentences (self, self->sentence.text, text);
  self->has_losses = TRUE;
}

/* The node's reason may sound correct, so the harm comes first. */
static void
add_violation (QuoAlgorithmStep *self, QuoTrace *trace)
{
  guint32 index = self->first;
  QuoEvent event;

  while (index <= self->last && quo_trace_kind (trace, index) != QUO_EVENT_VIOLATION)
    index++;
  if (index > self->last)
    return;
  quo_trace_read (trace, index, &event);

  const char *name = quo_invariant_name (quo_trace_declaration (trace)->invariants[event.what].id);
  /* Translators: an invariant, and a clause that says how it is violated. */
  char *text = g_strdup_printf (_ ("This step violates “%s”: %s."), name,
                                quo_trace_violation_text (trace, &event));

  self->violation = quo_wording_keep (self->texts, text);
  if (self->sentence.text != NULL)
    self->sentence.text = join_sentences (self, self->violation, self->sentence.text);
}

static void
add_decisions (QuoAlgorithmStep *self, QuoReplay *replay, GPtrArray *executions)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoExecution *shown = choose_shown (self, trace, executions);
  guint32 fields = 0;

  self->heading = make_heading (self, trace, shown);
  quo_each_pointer (const QuoExecution, execution, executions)
    {
      QuoStepSentence sentence = quo_execution_sentence (execution, trace, self->texts);

      fields |= execution->listing->fields != 0 ? execution->listing->fields
                                                : ~execution->algorithm->internal_fields;
      if (execution == shown)
        self->sentence = sentence;
      else if (sentence.text != NULL)
        g_array_append_val (self->further, sentence);
    }
  if (shown != NULL)
    {
      self->origin = shown->origin;
      self->listing = quo_listing_new_executed (shown, 0, trace);
      quo_algorithm_step_add_logs (self, replay, shown);
    }
  if (self->node >= quo_trace_n_nodes (trace))
    return;
  if (shown != NULL && self->kind == QUO_EVENT_RESTART)
    add_losses (self, replay);
  quo_algorithm_step_add_changes (self, replay, shown != NULL ? fields : G_MAXUINT32);
}

QuoAlgorithmStep *
quo_algorithm_step_new (QuoSim *sim, QuoReplay *replay, guint32 event, GPtrArray *executions)
{
  QuoAlgorithmStep *self = g_new0 (QuoAlgorithmStep, 1);
  QuoTrace *trace = quo_sim_trace (sim);

  self->first = self->origin = quo_sim_step_first (sim, event);
  self->last = quo_sim_step_last (sim, event);
  self->previous = quo_sim_previous_step (sim, self->first);
  self->next = quo_sim_next_step (sim, self->last);
  self->kind = quo_trace_kind (trace, self->first);
  self->node = quo_trace_node (trace, self->first);
  self->time = quo_trace_time (trace, self->first);
  self->further = g_array_new (FALSE, FALSE, sizeof (QuoStepSentence));
  self->other_bugs = quo_unlisted_bugs (quo_sim_get_config (sim));
  self->changes = g_array_new (FALSE, FALSE, sizeof (QuoStepChange));
  self->sent = g_array_new (FALSE, FALSE, sizeof (QuoStepMessage));
  self->texts = g_string_chunk_new (1024);
  self->received.event = QUO_NO_EVENT;

  if (self->kind == QUO_EVENT_DELIVER)
    self->received = read_message (self, trace, self->first);
  add_decisions (self, replay, executions);
  add_violation (self, trace);
  add_sent (self, trace, executions);
  return self;
}

void
quo_algorithm_step_free (QuoAlgorithmStep *self)
{
  g_clear_pointer (&self->listing, quo_listing_free);
  g_array_unref (self->further);
  g_array_unref (self->other_bugs);
  g_array_unref (self->changes);
  g_array_unref (self->sent);
  g_string_chunk_free (self->texts);
  g_free (self);
}
