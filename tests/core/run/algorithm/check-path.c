/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Interprets a listing as a program, with the recorded answers. It must visit the recorded lines. */

#include "checks.h"

typedef struct
{
  const QuoExecution *execution;
  guint next;         /* decision */
  const char *missed; /* a line that should have been reported */
} Walk;

static QuoRuleFlow walk_block (Walk *self, guint first, guint end);

/* Returns the next report of a numbered line. */
static const QuoDecision *
peek (Walk *self)
{
  for (; self->next < self->execution->decisions->len; self->next++)
    {
      const QuoDecision *decision = quo_execution_decision (self->execution, self->next);

      if (decision->bug == NULL && self->execution->algorithm->rules[decision->rule].parent == 0)
        return decision;
    }
  return NULL;
}

static const QuoDecision *
take (Walk *self, guint rule)
{
  const QuoDecision *decision = peek (self);

  if (decision == NULL || decision->rule != rule || decision->is_resumption)
    return NULL;
  self->next++;
  return decision;
}

static gboolean
has_bug (const QuoExecution *execution, guint rule)
{
  for (const QuoBugSpec *bug = execution->algorithm->bugs; bug != NULL && bug->rule != 0; bug++)
    if (bug->rule == rule && (execution->config->faults >> bug->fault & 1))
      return TRUE;
  return FALSE;
}

/* A line with an injected bug may lead anywhere, so the walk follows the next report. */
static gboolean
follow_bug (Walk *self, guint position, guint end, guint *ret_next)
{
  const QuoListingSpec *listing = self->execution->listing;
  const QuoDecision *decision = peek (self);

  for (guint i = position + 1; i < end && decision != NULL && !decision->is_resumption; i++)
    if (quo_listing_rule (listing, i) == decision->rule)
      {
        *ret_next = i;
        return TRUE;
      }
  return FALSE;
}

/* Runs what follows a yes, an action or the start of an iteration. */
static QuoRuleFlow
walk_body (Walk *self, guint position)
{
  const QuoListingSpec *listing = self->execution->listing;
  guint index = quo_listing_rule (listing, position);
  const QuoRuleSpec *rule = &self->execution->algorithm->rules[index];
  guint end = quo_listing_block_end (listing, position);

  /* A wait postpones its own block, or else the rest of the block that it is in. */
  if (rule->waits_for != 0)
    return end > position + 1 ? rule->then : QUO_THEN_LEAVE;

  do
    if (walk_block (self, position + 1, end) == QUO_THEN_STOP)
      return QUO_THEN_STOP;
  while (rule->kind == QUO_RULE_LOOP && take (self, index) != NULL);
  return rule->then;
}

static QuoRuleFlow
walk_block (Walk *self, guint first, guint end)
{
  const QuoListingSpec *listing = self->execution->listing;
  gboolean is_taken = FALSE; /* a branch of the current if and else */

  for (guint i = first, next = 0; i < end; i = next)
    {
      guint index = quo_listing_rule (listing, i);
      const QuoRuleSpec *rule = &self->execution->algorithm->rules[index];

      next = quo_listing_block_end (listing, i);
      if (rule->is_else && is_taken)
        continue;

      const QuoDecision *decision = take (self, index);
      gboolean is_repeating = rule->kind == QUO_RULE_LOOP && decision != NULL;

      is_taken = decision != NULL && !decision->answer != !rule->is_negated;
      if (!is_repeating && has_bug (self->execution, index))
        {
          is_taken = FALSE;
          if (follow_bug (self, i, end, &next))
            continue;
          return peek (self) == NULL || peek (self)->is_resumption ? QUO_THEN_STOP : QUO_THEN_LEAVE;
        }

      gboolean is_optional = rule->is_rare || rule->kind == QUO_RULE_LOOP;

      if (decision == NULL && !is_optional && quo_execution_meets (self->execution, rule->needs))
        {
          self->missed = rule->line;
          return QUO_THEN_STOP;
        }

      QuoRuleFlow flow = is_taken ? walk_body (self, i) : QUO_THEN_NEXT;

      if (flow != QUO_THEN_NEXT)
        return flow;
    }
  return QUO_THEN_NEXT;
}

/* Runs the lines that the wait at @position has postponed. */
static void
resume (Walk *self, guint position)
{
  const QuoListingSpec *listing = self->execution->listing;
  guint end = quo_listing_block_end (listing, position);

  if (end == position + 1)
    while (listing->lines[end] != 0
           && quo_listing_depth (listing, end) >= quo_listing_depth (listing, position))
      end++;
  self->next++;
  walk_block (self, position + 1, end);
}

char *
check_path (const QuoExecution *execution)
{
  Walk self = { execution, 1 };
  guint n_lines = 0;

  while (execution->listing->lines[n_lines] != 0)
    n_lines++;
  walk_block (&self, 0, n_lines);
  while (self.missed == NULL && peek (&self) != NULL && peek (&self)->is_resumption)
    resume (&self,
            quo_algorithm_position (execution->algorithm, execution->listing, peek (&self)->rule));

  if (self.missed != NULL)
    return g_strdup_printf ("%s skips “%s”", execution->listing->id, self.missed);
  if (peek (&self) != NULL)
    return g_strdup_printf ("%s cannot reach “%s”", execution->listing->id,
                            execution->algorithm->rules[peek (&self)->rule].line);
  return NULL;
}
