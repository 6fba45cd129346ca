/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/ruling-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "run/algorithm/step-private.h"
#include "sim/step-bounds.h"

/* Of the other iterations of a loop, so many conclusions are told. */
#define REPETITIONS_MAX 2U

/* Each outweighs all those before it. */
enum
{
  MERIT_YES = 1 << 0,
  MERIT_DECIDING = 1 << 1,
  MERIT_RATING = 1 << 2,
};

typedef struct
{
  guint32 step;    /* its first event; QUO_NO_EVENT: there is no match */
  guint execution; /* among those of the step */
  guint decision;
  guint merit;
} RuleMatch;

/* Returns the numbered line that the decision @nth is, or is part of. */
static guint
line_of (const QuoExecution *execution, guint nth)
{
  guint rule = quo_execution_decision (execution, nth)->rule;
  guint parent = execution->algorithm->rules[rule].parent;

  return parent != 0 ? parent : rule;
}

static gboolean
matches (const QuoNamedRule *rule, const QuoDecision *decision)
{
  gboolean is_test = decision->bug == NULL && !decision->is_resumption;
  gboolean is_hidden = rule->algorithm->rules[rule->index].is_rare && is_test && !decision->answer;

  return decision->rule == rule->index && !is_hidden
         && (!rule->has_answer || (is_test && !decision->answer == !rule->answer));
}

/* @match has the step, the execution and their merit. A later match wins a tie. */
static void
search_execution (const QuoExecution *execution,
                  const QuoNamedRule *rule,
                  RuleMatch match,
                  RuleMatch *best)
{
  guint deciding = quo_execution_deciding (execution), merit = match.merit;

  for (guint i = MAX (execution->n_earlier, 1); i < execution->decisions->len; i++)
    {
      const QuoDecision *decision = quo_execution_decision (execution, i);

      if (!matches (rule, decision))
        continue;
      match.decision = i;
      match.merit
        = merit | (decision->answer ? MERIT_YES : 0U)
          | (line_of (execution, i) == line_of (execution, deciding) ? MERIT_DECIDING : 0U);
      if (match.merit >= best->merit)
        *best = match;
    }
}

static RuleMatch
search (QuoRun *run, QuoStepper *stepper, const QuoRulingQuery *query)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 end = quo_trace_find (trace, query->until);
  RuleMatch best = { QUO_NO_EVENT };

  for (guint32 first = 0, last; first < end; first = last + 1)
    {
      int wanted = query->rule.participant;

      last = quo_sim_step_last (quo_run_sim (run), first);
      if (wanted >= 0 && quo_trace_node (trace, first) != (guint) wanted)
        continue;

      g_autoptr (GPtrArray) executions = quo_stepper_executions (stepper, first, NULL);
      guint rating = query->rate != NULL ? query->rate (first, last, query->rate_data) : 0;

      for (guint i = 0; i < executions->len; i++)
        {
          const QuoExecution *execution = executions->pdata[i];

          if (execution->algorithm == query->rule.algorithm)
            search_execution (execution, &query->rule,
                              (RuleMatch){ first, i, .merit = rating * MERIT_RATING }, &best);
        }
    }
  return best;
}

/* Returns the decision that words the same pass through a line as the decision @nth, or 0. */
static guint
find_own_sentence (const QuoExecution *execution, guint nth)
{
  guint first = nth, end = nth + 1, line = line_of (execution, nth);

  while (first > MAX (execution->n_earlier, 1) && line_of (execution, first - 1) == line)
    first--;
  while (end < execution->decisions->len && line_of (execution, end) == line)
    end++;
  return quo_execution_deciding_among (execution, first, end);
}

/* Returns the distinct conclusions that other iterations reach by the same rule and answer as
 * @scope. They belong to @texts. */
static GPtrArray *
find_repetitions (const QuoRuleScope *scope, const char *conclusion, GStringChunk *texts)
{
  const QuoExecution *execution = scope->execution;
  const QuoDecision *own = quo_execution_decision (execution, scope->at);
  GPtrArray *found = g_ptr_array_new ();
  QuoRuleScope other = *scope;

  for (other.at = MAX (execution->n_earlier, 1); other.at < execution->decisions->len; other.at++)
    {
      const QuoDecision *decision = quo_execution_decision (execution, other.at);

      if (decision->rule != own->rule || decision->answer != own->answer
          || decision->bug != own->bug || decision->is_resumption)
        continue;

      const char *text = quo_scope_sentence (&other, texts).conclusion;

      if (!g_str_equal (text, conclusion)
          && !g_ptr_array_find_with_equal_func (found, text, g_str_equal, NULL))
        g_ptr_array_add (found, (gpointer) text);
    }
  return found;
}

static const char *
join_clauses (const char *one, const char *other, GStringChunk *texts)
{
  return quo_wording_keep (texts, g_strdup_printf (C_ ("two clauses", "%s; %s"), one, other));
}

/* A card has the values of one iteration, but its sentence begins with what the others did. */
static void
add_repetitions (QuoStepSentence *sentence, const QuoRuleScope *scope, GStringChunk *texts)
{
  g_autoptr (GPtrArray) others = find_repetitions (scope, sentence->conclusion, texts);

  if (others->len > REPETITIONS_MAX)
    {
      guint n_more = others->len - 1;
      char *more = g_strdup_printf (ngettext ("and %u more", "and %u more", n_more), n_more);

      g_ptr_array_set_size (others, 1);
      g_ptr_array_add (others, (gpointer) quo_wording_keep (texts, more));
    }
  for (guint i = others->len; i-- > 0;)
    {
      sentence->conclusion = join_clauses (others->pdata[i], sentence->conclusion, texts);
      sentence->text = join_clauses (others->pdata[i], sentence->text, texts);
    }
}

/* An action that is part of a line does not depend on the tests beside it. */
static void
omit_tests_beside (GPtrArray *lines, const QuoAlgorithm *algorithm, guint rule)
{
  const QuoRuleSpec *spec = &algorithm->rules[rule];

  if (spec->parent == 0 || spec->kind != QUO_RULE_ACTION)
    return;
  for (guint i = lines->len; i-- > 0;)
    {
      const QuoListingLine *line = lines->pdata[i];

      if (algorithm->rules[line->rule].parent == spec->parent && line->kind == QUO_RULE_TEST)
        g_ptr_array_remove_index (lines, i);
    }
}

static char *
make_text (const QuoRuling *self)
{
  GString *out = g_string_new (self->sentence.text);

  quo_each_pointer (const QuoListingLine, line, self->lines)
    {
      g_string_append_printf (out, "%s%s", out->len > 0 ? "\n" : "", line->text);
      quo_each (const QuoLineResult, result, line->results)
        {
          g_autofree char *values = quo_line_result_to_text (result);

          if (*values != '\0')
            g_string_append_printf (out, " — %s", values);
        }
    }
  return g_string_free (out, FALSE);
}

/* A listing that begins later in the step of a delivery is about something else. */
static guint32
find_delivery (QuoTrace *trace, const QuoExecution *execution)
{
  guint32 event = quo_execution_decision (execution, 0)->event;

  return quo_trace_kind (trace, event) == QUO_EVENT_DELIVER ? event : QUO_NO_EVENT;
}

/* Returns the card of the decision at index @decision. It has no lines if the listing hides the rule. */
QuoRuling *
quo_ruling_new (QuoTrace *trace, const QuoExecution *execution, guint decision)
{
  QuoRuling *self = g_new0 (QuoRuling, 1);
  guint own = find_own_sentence (execution, decision);
  const QuoRuleScope scope
    = { trace, execution, own != 0 ? own : quo_execution_deciding (execution) };

  self->delivery = find_delivery (trace, execution);
  self->time = quo_trace_time (trace, execution->step);
  self->listing = quo_listing_new_executed (execution, decision, trace);
  self->sentence = quo_scope_sentence (&scope, self->listing->texts);
  if (own != 0)
    add_repetitions (&self->sentence, &scope, self->listing->texts);
  self->lines
    = quo_listing_excerpt (self->listing, execution->algorithm, line_of (execution, decision));
  omit_tests_beside (self->lines, execution->algorithm,
                     quo_execution_decision (execution, decision)->rule);
  self->text = quo_wording_keep (self->listing->texts, make_text (self));
  return self;
}

/**
 * quo_ruling_find:
 * @stepper: of @run
 *
 * Among equally rated steps, it prefers one that the rule decided, then a test that answered yes,
 * and then the latest. A rare line counts only where its listing shows it.
 *
 * Returns: (transfer full) (nullable): the best decision that matches @query
 */
QuoRuling *
quo_ruling_find (QuoRun *run, QuoStepper *stepper, const QuoRulingQuery *query)
{
  RuleMatch best = search (run, stepper, query);

  if (best.step == QUO_NO_EVENT)
    return NULL;

  g_autoptr (GPtrArray) executions = quo_stepper_executions (stepper, best.step, NULL);
  g_autoptr (QuoRuling) self
    = quo_ruling_new (quo_run_trace (run), executions->pdata[best.execution], best.decision);

  return self->lines->len > 0 ? g_steal_pointer (&self) : NULL;
}

void
quo_ruling_free (QuoRuling *self)
{
  g_ptr_array_unref (self->lines);
  quo_listing_free (self->listing);
  g_free (self);
}
