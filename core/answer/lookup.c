/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Searches the ranked findings of an answer, which may still be unfinished. */

#include "answer/answer.h"

#include "base/each.h"
#include "base/sentences.h"

/* Returns: (transfer none) (nullable): the most important finding of @kind */
const QuoFinding *
quo_answer_find (const QuoAnswer *self, const QuoFindingKind *kind)
{
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind == kind)
      return finding;
  return NULL;
}

/* Returns: (transfer none) (nullable): the most important one, which worse harm may precede */
const QuoFinding *
quo_answer_find_broken_invariant (const QuoAnswer *self)
{
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind == &quo_kind_invariant && finding->standing == QUO_STANDING_VIOLATED)
      return finding;
  return NULL;
}

gboolean
quo_answer_has_clause (const QuoAnswer *self, QuoClauseRole role)
{
  quo_each (const QuoClause, clause, self->clauses)
    if (clause->role == role)
      return TRUE;
  return FALSE;
}

/* Whether a clause of the headline states @finding. */
gboolean
quo_answer_states (const QuoAnswer *self, const QuoFinding *finding)
{
  quo_each (const QuoClause, clause, self->clauses)
    if (clause->finding == finding)
      return TRUE;
  return FALSE;
}

/**
 * quo_answer_join_clauses:
 * @omitted_roles: a QUO_CLAUSE_BIT() for each role that is left out
 *
 * Returns: (transfer full) (nullable): the other clauses, or %NULL if there are none
 */
char *
quo_answer_join_clauses (const QuoAnswer *self, guint omitted_roles)
{
  GString *text = g_string_new (NULL);

  quo_each (const QuoClause, clause, self->clauses)
    if ((omitted_roles & QUO_CLAUSE_BIT (clause->role)) == 0)
      quo_sentences_append (text, clause->text);
  return g_string_free (text, text->len == 0);
}

/* Returns NULL if the run has no disturbance, or has something worse to explain. */
const QuoFinding *
quo_answer_find_disturbance (const QuoAnswer *self)
{
  if (quo_finding_is_bad (self->main)
      || self->facts[QUO_ASPECT_AVAILABILITY].grade >= QUO_GRADE_IMPAIRED)
    return NULL;
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind->is_disturbance)
      return finding;
  return NULL;
}
