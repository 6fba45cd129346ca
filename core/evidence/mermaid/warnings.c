/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Warns of what the pictures of a Mermaid diagram omit. */

#include "evidence/mermaid/mermaid-private.h"

#include "base/each.h"
#include "base/gettext.h"

void
quo_mermaid_ignore (QuoEvidence *evidence, guint line, const char *word)
{
  if (evidence->n_cosmetic < QUO_MERMAID_IGNORED_MAX)
    quo_evidence_remark (evidence, _ ("Warning: line %u: pictures ignore “%s”."), line, word);
  if (evidence->n_cosmetic++ == QUO_MERMAID_IGNORED_MAX)
    quo_evidence_remark (evidence, _ ("Warning: more is ignored from line %u on."), line);
}

/* Finds the participants that are destroyed, and warns of what has nothing to be drawn on. */
void
quo_mermaid_finish_decorations (QuoEvidence *evidence)
{
  quo_each (QuoDecoration, each, evidence->decorations)
    {
      if (each->kind == QUO_DECORATION_DESTROY)
        each->first = (guint) quo_evidence_find_lane (evidence, each->text);
      if (each->kind == QUO_DECORATION_RECT ? each->from == each->to : each->first == G_MAXUINT)
        quo_mermaid_ignore (evidence, each->line, each->word);
    }
  if (evidence->info.statements->len > QUO_MERMAID_STATEMENTS_MAX)
    quo_evidence_remark (evidence,
                         _ ("Warning: with more than %u statements, only plain messages "
                            "and notes are drawn."),
                         QUO_MERMAID_STATEMENTS_MAX);
  evidence->n_cosmetic = evidence->info.remarks->len;
}
