/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/vector-clocks/clocks-private.h"
#include "protocol/vector-clocks/rules.h"

static gboolean
only_counts (const QuoSimConfig *config)
{
  return !quo_clocks_write_values (config);
}

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_SIBLINGS,
    N_ ("No writer had read the others' values, so {node} keeps all"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_BLIND, N_ ("The writer has read nothing, so it replaces nothing") },
  { QUO_BRIEF_OBSTACLE, RULE_HALT, N_ ("{node} has lost its clocks, so it halts"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_OVERWRITTEN,
    N_ ("{node} drops “{value}”, because {other} has seen it but no longer holds it"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_COUNT,
    N_ ("{node} takes the maximum of both clocks, and adds 1 to its own entry"),
    .unless = quo_clocks_write_values },
  /* Where values have versions, figures and slides show those instead of the clocks. */
  { QUO_BRIEF_DETAIL, RULE_SEND, N_ ("{node} sends what it holds to {to}"), .is_aside = TRUE,
    .has_conclusion = TRUE, .unless = only_counts },
  { QUO_BRIEF_DETAIL, RULE_STAMP, N_ ("{node} has a local event"), .is_aside = TRUE,
    .has_conclusion = TRUE, .unless = only_counts },
  { 0 },
};

static const char *const data_invariants[] = { "siblings", NULL };

const QuoCommentary quo_vector_clocks_commentary = { briefs, .data_invariants = data_invariants };
