/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Each check returns a description of the first mistake that it finds, or NULL. */

#include "base/each.h"
#include "run/algorithm/ruling-private.h"
#include "run/algorithm/wording.h"

#include <string.h>

char *check_declaration (const QuoAlgorithm *algorithm, const QuoDeclaration *declaration);
char *check_card (const QuoRuling *ruling);
char *check_display (const QuoExecution *execution, QuoTrace *trace);
char *check_path (const QuoExecution *execution);
char *check_fields (const QuoExecution *execution, QuoReplay *replay);
char *check_answers (const QuoExecution *execution, GHashTable *known);

static inline const char *
rule_text (const QuoRuleSpec *rule)
{
  const char *texts[] = { rule->line, rule->says, rule->otherwise, rule->also };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    if (texts[i] != NULL)
      return texts[i];
  return "";
}
