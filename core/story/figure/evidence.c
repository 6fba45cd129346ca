/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a story must show of the answer: a finding's evidence, its cause, and an excerpt's parts. */

#include "story/figure/story-private.h"

#include "answer/observe/kinds.h"
#include "base/each.h"

/* An excerpt shows at most so many events of a finding's evidence, and members of its cause. */
#define EVIDENCE_MAX 12
#define MEMBERS_MAX  6

static void
add_evidence (QuoStoryBuilder *self, guint32 event)
{
  if (event >= self->first && event < self->end && !quo_events_contain (self->evidence, event))
    g_array_append_val (self->evidence, event);
}

/* Returns the most important finding that has an event in the range. A narration tells of outcomes
 * and harm in its own way, so it is held only to a violated model or invariant. */
static const QuoFinding *
choose_finding (const QuoStoryBuilder *self, const QuoAnswer *answer)
{
  for (guint i = 0; i < answer->findings->len; i++)
    {
      const QuoFinding *finding = &g_array_index (answer->findings, QuoFinding, i);
      gboolean is_violation
        = finding->standing == QUO_STANDING_VIOLATED && finding->kind != &quo_kind_expectation;

      if (finding->event >= self->first && finding->event < self->end
          && (answer->asked == NULL || finding == answer->asked)
          && (is_violation || !self->story->is_narrated))
        return finding;
    }
  return NULL;
}

/* Beside a fault, an excerpt has room only for harm and for the outcome that its caption states. */
static gboolean
is_outside_shape (const QuoStoryBuilder *self, const QuoFinding *finding)
{
  return !quo_finding_is_bad (finding) && self->shape.fault != QUO_NO_EVENT
         && finding != self->story->answer->subject.outcome;
}

/* Whether the starting state replaces a piece of evidence: what precedes the fault in an outcome,
 * and an earlier write of the value that a wrong read returns. */
static gboolean
is_setup (const QuoStoryBuilder *self, const QuoFinding *finding, guint32 event)
{
  QuoTraceCall write, read;

  if (!quo_finding_is_bad (finding) && event < self->election_end)
    return TRUE;
  if (self->shape.fault == QUO_NO_EVENT || event >= self->shape.fault || self->has_range)
    return FALSE;
  if (!quo_finding_is_bad (finding))
    return self->shape.victim != QUO_NO_EVENT;
  if (!quo_trace_call (self->index, event, &write) || write.kind != QUO_OP_WRITE
      || !quo_trace_call (self->index, self->shape.victim, &read) || read.kind != QUO_OP_READ
      || quo_declaration_find_use (self->declaration, QUO_USE_STORE) < 0)
    return FALSE;
  quo_each (const guint32, other, finding->evidence)
    if (*other < self->shape.fault && *other != event)
      return FALSE;
  return write.end < self->shape.fault && write.key == read.key && write.argument == read.result;
}

static void
add_finding (QuoStoryBuilder *self, const QuoFinding *finding)
{
  QuoStory *story = self->story;
  guint32 root = quo_relevance_exchange (self->levels, finding->event);

  self->climax = finding->event;
  story->is_warning = finding->standing == QUO_STANDING_HARM
                      && quo_answer_find_broken_invariant (story->answer) == NULL;
  if (quo_finding_is_bad (finding))
    self->problems = quo_problems_ref (story->problems);
  if (self->problems != NULL || finding->event >= self->election_end)
    add_evidence (self, finding->event);
  add_evidence (self, finding->cause_event);
  if (!story->is_narrated && quo_story_builder_is (self, root, QUO_KINDS (INVOKE)))
    add_evidence (self, root);
  for (guint i = 0; self->problems != NULL && i < quo_problems_count (self->problems); i++)
    if (quo_problems_nth (self->problems, i)->event == finding->event)
      add_evidence (self, quo_problems_nth (self->problems, i)->invoke);
  quo_each (const guint32, event, finding->evidence)
    if ((story->is_short || self->evidence->len < EVIDENCE_MAX)
        && !is_setup (self, finding, *event))
      add_evidence (self, *event);
}

/* Chooses the finding and its evidence, and with @has_shape the parts of an excerpt. */
void
quo_story_builder_find_evidence (QuoStoryBuilder *self, gboolean has_shape)
{
  QuoStory *story = self->story;
  int model = (int) self->request->model - 1;

  story->answer = quo_answer_new (story->run, model, self->request->verdicts);
  /* The answer to an imported run has checked its model in full, however long the history is. */
  if (model < 0 && quo_run_scenario (story->run) == NULL && story->answer->main->verdict != NULL)
    model = (int) story->answer->main->verdict->model;
  story->problems = quo_problems_new_for_model (story->run, self->request->verdicts, model);
  story->finding = choose_finding (self, story->answer);
  self->shape = has_shape ? quo_shape_find (story, self->first, self->end) : QUO_NO_SHAPE;
  if (story->finding != NULL && is_outside_shape (self, story->finding))
    story->finding = NULL;
  if (story->finding != NULL)
    add_finding (self, story->finding);
}

/* A rumour dies because each node stops spreading it, so the replies that make them stop are shown. */
static void
add_ends_of_spreading (QuoStoryBuilder *self)
{
  guint32 spreading = quo_declaration_roles_meaning (self->declaration, QUO_MEANS_SPREADING);

  for (guint node = 0; spreading != 0 && node < self->n_nodes; node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, self->end, &n);

      if (n > 1 && (spreading >> spans[n - 2].role & 1) != 0)
        add_evidence (self, quo_event_trigger (self->trace, spans[n - 1].event));
    }
}

/* Adds the excerpt's parts, the cause and the deciding step. They do not choose the lanes' keys. */
void
quo_story_builder_complete_evidence (QuoStoryBuilder *self)
{
  const QuoAnswerCause *cause = quo_shape_cause (self->story);
  const QuoFinding *unserved = quo_answer_find (self->story->answer, &quo_kind_service_interrupted);

  add_evidence (self, self->shape.fault);
  add_evidence (self, self->shape.victim);
  add_evidence (self, self->shape.repair);
  add_evidence (self, self->shape.success);
  add_evidence (self, self->shape.rival);
  add_evidence (self, self->shape.merge);
  if (self->story->is_short && self->story->answer->main->kind == &quo_kind_no_convergence)
    add_ends_of_spreading (self);
  /* Without harm, the answer names a single request that was not served. */
  if (unserved != NULL && unserved->count == 1 && self->problems == NULL
      && !self->story->is_narrated)
    add_evidence (self, unserved->event);
  if (cause == NULL || (self->has_range && self->story->is_narrated))
    return;
  add_evidence (self, cause->decision);
  if (cause->decision != QUO_NO_EVENT)
    add_evidence (self, quo_event_trigger (self->trace, cause->decision));
  for (guint i = cause->members->len; i-- > 0 && cause->members->len - i <= MEMBERS_MAX;)
    add_evidence (self, g_array_index (cause->members, QuoCauseMember, i).event);
}
