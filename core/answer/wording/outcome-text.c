/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/outcome-text.h"

#include "answer/observe/forecasts.h"
#include "answer/observe/kinds.h"
#include "answer/wording/check-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

/* Whether the sentence of @outcome is extended by @wait. Either may be NULL. */
static gboolean
includes_wait (const QuoFinding *outcome, const QuoFinding *wait)
{
  return outcome != NULL && outcome->kind->is_fate && wait != NULL
         && wait->kind == &quo_kind_was_in_doubt;
}

/* Adds to the decisions of transactions how long a fault kept their participants in doubt. */
static char *
word_outcome (const QuoAnswer *self, const QuoFinding *outcome, QuoRun *run)
{
  const QuoFinding *doubt = self->subject.wait;

  if (!includes_wait (outcome, doubt))
    return g_strdup (outcome->sentence);

  g_autofree char *nodes = quo_finding_list_nodes (doubt, run);
  g_autofree char *shared = quo_time_format_short (doubt->duration, 4);
  g_autofree char *time
    = doubt->is_lower_bound ? g_strdup_printf (_ ("at least %s"), shared) : g_strdup (shared);

  gboolean is_of_deciders = quo_finding_has_nodes (outcome, doubt->nodes);

  if (doubt->informant != G_MAXUINT && !outcome->kind->is_tally)
    {
      char buffer[32];
      const char *informant = quo_trace_label (quo_run_trace (run), doubt->informant, buffer);

      if (is_of_deciders)
        /* Translators: a sentence such as “T1 committed at A and B”, a node, and a duration. */
        return g_strdup_printf (_ ("%s, which learned the decision from %s after %s in doubt"),
                                outcome->sentence, informant, time);
      /* Translators: a sentence such as “T1 committed at A and B”, nodes, a node, and a duration. */
      return g_strdup_printf (_ ("%s; %s learned the decision from %s after %s in doubt"),
                              outcome->sentence, nodes, informant, time);
    }
  if (is_of_deciders)
    /* Translators: a sentence such as “T1 committed at A and B”, and a duration. */
    return g_strdup_printf (_ ("%s after %s in doubt"), outcome->sentence, time);
  /* Translators: a sentence such as “T1 committed at A and B”, nodes, and a duration. */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s; %s was in doubt for %s",
                                       "%s; %s were in doubt for %s", doubt->nodes->len),
                          outcome->sentence, nodes, time);
}

/* Whether work was open at the end, and the continuation has finished all of it. */
static gboolean
settles_later (const QuoAnswer *self)
{
  if (self->recovery == NULL || self->recovery->state != QUO_RECOVERY_SETTLED)
    return FALSE;
  quo_each (const QuoWork, work, self->recovery->work)
    if (work->closed == QUO_TIME_NEVER)
      return FALSE;
  return self->recovery->work->len > 0;
}

static gboolean
is_unfinished (const QuoFinding *outcome)
{
  if (outcome->kind->rank == QUO_CLASS_LIVENESS)
    return outcome->until == QUO_TIME_NEVER;
  return g_str_equal (outcome->kind->id, "no-decision") || g_str_equal (outcome->kind->id, "sagas");
}

/* Says which replicas converge in the continuation. Returns NULL if @outcome is about something else,
 * or leaves nothing open. */
static char *
describe_later_convergence (const QuoAnswer *self, const QuoFinding *outcome, QuoRun *run)
{
  static const char *const about_copies[] = { "converged", "not-yet-converged", "spread", NULL };
  const char *key = NULL;
  gboolean has_several_keys = FALSE;

  quo_each (const QuoWork, work, self->recovery->work)
    if (work->kind == QUO_WORK_REPLICAS && work->key != NULL)
      {
        has_several_keys |= key != NULL && !g_str_equal (key, work->key);
        key = work->key;
      }

  gboolean has_reached_all = outcome->kind->is_fate && !has_several_keys
                             && g_strcmp0 (outcome->key, key) == 0
                             && outcome->count == quo_trace_n_nodes (quo_run_trace (run));

  if (key == NULL || has_reached_all || !g_strv_contains (about_copies, outcome->kind->id))
    return NULL;
  return has_several_keys
           ? g_strdup (_ ("The replicas of several keys converge if the run continues"))
           : g_strdup_printf (_ ("The replicas of key %s converge if the run continues"), key);
}

/* Unfinished work would sound like a failure without what the continuation found. That prospect
 * replaces every outcome but a fate. */
QuoOutcomeText
quo_answer_describe_outcome (const QuoAnswer *self, const QuoFinding *outcome, QuoRun *run)
{
  QuoOutcomeText text = { NULL };

  if (outcome == NULL)
    return text;
  if (outcome->kind->rank <= QUO_CLASS_SAFETY)
    return (QuoOutcomeText){ quo_finding_word (outcome, run) };

  const QuoFinding *later = quo_answer_find (self, &quo_kind_later_outcome);
  gboolean is_good = self->grade == QUO_GRADE_GOOD;
  g_autofree char *sentence = word_outcome (self, outcome, run);

  if (is_good && later != NULL)
    text.prospect = g_strdup (later->sentence);
  else if (is_good && settles_later (self) && is_unfinished (outcome))
    /* Translators: %s is a sentence, such as “There has been no leader since 300 ms”. */
    return (QuoOutcomeText){ g_strdup_printf (_ ("%s, but the system settles if the run continues"),
                                              sentence) };
  else if (is_good && settles_later (self))
    text.prospect = describe_later_convergence (self, outcome, run);
  if (text.prospect == NULL || outcome->kind->is_fate)
    text.sentence = g_steal_pointer (&sentence);
  return text;
}

void
quo_outcome_text_clear (QuoOutcomeText *self)
{
  g_clear_pointer (&self->sentence, g_free);
  g_clear_pointer (&self->prospect, g_free);
}

/* Returns NULL if the cost is no wait, or if the outcome's sentence has it. */
char *
quo_answer_describe_wait (const QuoAnswer *self, QuoRun *run)
{
  const QuoSubject *subject = &self->subject;
  QuoTrace *trace = quo_run_trace (run);
  QuoTraceCall call;
  QuoEvent invocation;
  char buffer[32];

  if (subject->wait != NULL)
    {
      gboolean is_told = subject->wait == subject->outcome || self->main == self->asked
                         || includes_wait (subject->outcome, subject->wait);

      return is_told ? NULL : g_strdup (subject->wait->sentence);
    }
  if (subject->cost == QUO_NO_EVENT || quo_answer_find (self, &quo_kind_service_interrupted) != NULL
      || !quo_trace_read_call (trace, subject->cost, &call))
    return NULL;

  g_autoptr (GString) operation = g_string_new (NULL);
  g_autofree char *time = quo_time_format_short (call.ended - call.began, 4);

  quo_trace_read (trace, call.call, &invocation);
  quo_describe_event (trace, &invocation, operation);
  /* Translators: a client, an operation such as “write x = 1”, and a duration. */
  return g_strdup_printf (_ ("%s's %s waited %s"), quo_trace_label (trace, call.client, buffer),
                          operation->str, time);
}

/* The sentence of a run in which nothing happened but its checks. */
const char *
quo_answer_describe_checks (const QuoAnswer *self)
{
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->is_expected)
      return _ ("The expectations are met");
  return _ ("No anomaly was found");
}
