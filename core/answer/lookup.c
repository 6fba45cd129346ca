/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Searches the ranked findings of an answer, which may still be unfinished. */

#include "answer/answer.h"

#include "base/each.h"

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
