/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/algorithm.h"

#include "base/each.h"
#include "contract/meaning.h"

/* Returns NULL for a protocol without listings. */
const QuoAlgorithm *
quo_algorithm_of (const QuoDeclaration *declaration)
{
  return quo_semantics_of (declaration)->algorithm;
}

/* Returns the position in @listing of the line that @rule is, or is part of; or -1. */
int
quo_algorithm_position (const QuoAlgorithm *self, const QuoListingSpec *listing, guint rule)
{
  g_assert (rule < self->n_rules);

  guint line = self->rules[rule].parent != 0 ? self->rules[rule].parent : rule;

  for (guint i = 0; listing->lines[i] != 0; i++)
    if (quo_listing_rule (listing, i) == line)
      return (int) i;
  return -1;
}

/* Returns the switch of @fault on @rule, or its first switch if @rule is 0; or NULL. */
const QuoBugSpec *
quo_algorithm_find_bug (const QuoAlgorithm *self, guint rule, guint fault)
{
  for (const QuoBugSpec *bug = self->bugs; bug != NULL && bug->rule != 0; bug++)
    if (bug->fault == fault && (rule == 0 || bug->rule == rule))
      return bug;
  return NULL;
}

/* Returns the position after the lines that are indented below @position. */
guint
quo_listing_block_end (const QuoListingSpec *self, guint position)
{
  guint end = position + 1;

  while (quo_listing_depth (self, end) > quo_listing_depth (self, position))
    end++;
  return end;
}

/* A helper for a QuoFeatureTest. @commands has 1 << command for each one that counts. */
gboolean
quo_script_has_command (const QuoSimConfig *config, guint32 commands)
{
  quo_each (const QuoAction, action, config->actions)
    if (action->kind == QUO_ACTION_COMMAND && !action->is_off && (commands >> action->what & 1))
      return TRUE;
  return FALSE;
}
