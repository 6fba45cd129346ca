/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/ruling.h"

#include "base/each.h"
#include "run/algorithm/step-private.h"
#include "sim/step-bounds.h"

/* Of the lines that are indented below a rule. */
#define BLOCK_LINES_MAX 2U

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

static const QuoListingLine *
line_at (const QuoListing *listing, guint position)
{
  return &g_array_index (listing->lines, QuoListingLine, position);
}

/* Appends the line at @position and its executed sub-tests to @lines. Returns whether they have
 * values. */
static gboolean
add_line (GPtrArray *lines, const QuoListing *listing, guint position)
{
  gboolean has_values = FALSE;

  for (guint i = position; i < listing->lines->len; i++)
    {
      const QuoListingLine *line = line_at (listing, i);

      if (i > position && line->number > 0)
        break;
      if (i == position || line->is_executed)
        g_ptr_array_add (lines, (gpointer) line);
      quo_each (const QuoLineResult, result, line->results)
        has_values |= result->n_values > 0;
    }
  return has_values;
}

/* Returns the position of the test or loop that decides whether the line at @position runs, or -1. */
static int
find_governing (const QuoListing *listing, const QuoAlgorithm *algorithm, guint position)
{
  const QuoListingLine *line = line_at (listing, position);
  guint depth_end = line->depth + (algorithm->rules[line->rule].is_else ? 1 : 0);

  for (guint i = position; i-- > 0;)
    if (line_at (listing, i)->number > 0 && line_at (listing, i)->depth < depth_end)
      return (int) i;
  return -1;
}

/* A line that ends in a colon has its consequence in the lines below it. */
static gboolean
add_block (GPtrArray *lines, const QuoListing *listing, guint position)
{
  const QuoListingLine *head = line_at (listing, position);
  gboolean has_values = FALSE;

  if (head->kind == QUO_RULE_TEST && head->text[head->consequence] != '\0')
    return FALSE;
  for (guint i = position + 1, n = 0; i < listing->lines->len && n < BLOCK_LINES_MAX; i++)
    {
      const QuoListingLine *line = line_at (listing, i);

      if (line->depth <= head->depth)
        break;
      if (line->number == 0 || !line->is_executed)
        continue;
      has_values |= add_line (lines, listing, i);
      n++;
    }
  return has_values;
}

static int
compare_lines (gconstpointer a, gconstpointer b)
{
  const QuoListingLine *one = *(QuoListingLine *const *) a, *other = *(QuoListingLine *const *) b;

  return (one > other) - (one < other);
}

/* After a no, the “else” of the test at @position says what happens instead. */
static gboolean
add_alternative (GPtrArray *lines,
                 const QuoListing *listing,
                 const QuoAlgorithm *algorithm,
                 guint position)
{
  guint depth = line_at (listing, position)->depth, next = position + 1;

  while (next < listing->lines->len && line_at (listing, next)->depth > depth)
    next++;
  if (next == listing->lines->len)
    return FALSE;

  const QuoListingLine *line = line_at (listing, next);
  gboolean is_alternative
    = line->depth == depth && algorithm->rules[line->rule].is_else && line->kind == QUO_RULE_ACTION;

  return is_alternative && line->is_executed && add_line (lines, listing, next);
}

/* Without the tests before it, an “else if” takes the keyword of the first of them. */
static void
open_with_plain_test (QuoListing *listing, const QuoAlgorithm *algorithm, QuoListingLine *line)
{
  int position = (int) (line - line_at (listing, 0));

  while (position >= 0 && algorithm->rules[line_at (listing, (guint) position)->rule].is_else)
    position = find_governing (listing, algorithm, (guint) position);
  if (position < 0 || line->kind != QUO_RULE_TEST || line->keyword_length == 0)
    return;

  const QuoListingLine *first = line_at (listing, (guint) position);
  gsize length = first->keyword_length;

  if (length == 0 || first->depth != line->depth)
    return;
  line->text
    = quo_wording_keep (listing->texts, g_strdup_printf ("%.*s%s", (int) length, first->text,
                                                         line->text + line->keyword_length));
  line->consequence = line->consequence + length - line->keyword_length;
  line->keyword_length = length;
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

/* A plain “else” needs its test, and so does a line without values. */
static void
choose_lines (QuoRuling *self, const QuoAlgorithm *algorithm, guint rule)
{
  QuoListing *listing = self->listing;
  guint position = 0;

  while (position < listing->lines->len && line_at (listing, position)->rule != rule)
    position++;
  if (position == listing->lines->len)
    return;

  gboolean is_plain_else
    = algorithm->rules[rule].is_else && algorithm->rules[rule].kind != QUO_RULE_TEST;
  gboolean has_values = add_line (self->lines, listing, position);
  int governing = find_governing (listing, algorithm, position);

  has_values |= add_block (self->lines, listing, position);
  has_values |= add_alternative (self->lines, listing, algorithm, position);
  if (governing >= 0 && (!has_values || is_plain_else))
    add_line (self->lines, listing, (guint) governing);
  g_ptr_array_sort (self->lines, compare_lines);
  open_with_plain_test (listing, algorithm, self->lines->pdata[0]);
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

static QuoRuling *
make_ruling (QuoTrace *trace, const QuoExecution *execution, guint decision)
{
  QuoRuling *self = g_new0 (QuoRuling, 1);
  guint own = find_own_sentence (execution, decision);
  const QuoRuleScope scope
    = { trace, execution, own != 0 ? own : quo_execution_deciding (execution) };

  self->time = quo_trace_time (trace, execution->step);
  self->listing = quo_listing_new_executed (execution, decision, trace);
  self->sentence = quo_scope_sentence (&scope, self->listing->texts);
  self->lines = g_ptr_array_new ();
  choose_lines (self, execution->algorithm, line_of (execution, decision));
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
    = make_ruling (quo_run_trace (run), executions->pdata[best.execution], best.decision);

  return self->lines->len > 0 ? g_steal_pointer (&self) : NULL;
}

void
quo_ruling_free (QuoRuling *self)
{
  g_ptr_array_unref (self->lines);
  quo_listing_free (self->listing);
  g_free (self);
}
