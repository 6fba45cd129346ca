/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/ruling-private.h"

#include "run/algorithm/step-private.h"
#include "sim/results/step-bounds.h"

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

static char *
make_text (const QuoRuling *self)
{
  g_autofree char *result = quo_line_result_to_text (&self->result);
  const char *parts[] = { result, self->replacement };
  GString *out = g_string_new (NULL);

  g_string_printf (out, "%s: %s", self->participant, self->line->text);
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (parts[i] != NULL && *parts[i] != '\0')
      g_string_append_printf (out, " — %s", parts[i]);
  return g_string_free (out, FALSE);
}

/* A listing that begins later in the step of a delivery is about something else. */
static guint32
find_delivery (QuoTrace *trace, const QuoExecution *execution)
{
  guint32 event = quo_execution_decision (execution, 0)->event;

  return quo_trace_kind (trace, event) == QUO_EVENT_DELIVER ? event : QUO_NO_EVENT;
}

/* Returns the card of the decision at index @decision, or NULL if the listing hides its rule. */
QuoRuling *
quo_ruling_new (QuoTrace *trace, const QuoExecution *execution, guint decision)
{
  g_autoptr (QuoRuling) self = g_new0 (QuoRuling, 1);
  char label[32];

  self->step = execution->step;
  self->delivery = find_delivery (trace, execution);
  self->time = quo_trace_time (trace, execution->step);
  self->listing = quo_listing_new_executed (execution, decision, trace);
  self->participant
    = g_string_chunk_insert (self->listing->texts,
                             quo_trace_label (trace, quo_trace_node (trace, self->step), label));
  if (!quo_ruling_choose_line (self, execution->algorithm,
                               quo_execution_decision (execution, decision)->rule))
    return NULL;
  self->text = quo_wording_keep (self->listing->texts, make_text (self));
  return g_steal_pointer (&self);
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

  return quo_ruling_new (quo_run_trace (run), executions->pdata[best.execution], best.decision);
}

void
quo_ruling_free (QuoRuling *self)
{
  quo_listing_free (self->listing);
  g_free (self);
}
