/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The key “rule” of a narration step, an answer or an outcome. It does not affect the run. */

#include "contract/algorithm.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

typedef struct
{
  const QuoAlgorithm *algorithm; /* of the protocol, or of its clients */
  guint index;                   /* among the algorithm's rules */
  int participant;               /* that applies the rule; -1: any */
  gboolean has_answer, answer;   /* the result that its test must have */
} QuoNamedRule;

gboolean quo_scenario_named_rule (QuoScenario *self, const QuoJson *value, QuoNamedRule *ret_rule);

G_END_DECLS
