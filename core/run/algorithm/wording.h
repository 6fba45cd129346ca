/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Fills the templates of contract/algorithm.h with recorded values. */

#include "run/algorithm/step.h"
#include "sim/results/decision-log.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTrace *trace;
  const QuoExecution *execution;
  guint at;      /* the decision whose template is filled */
  QuoGist *gist; /* private: it collects the values and clauses that are filled in; or NULL */
} QuoRuleScope;

gboolean quo_scope_number (const QuoRuleScope *self, const char *id, gint64 *ret_number);
const char *quo_scope_fill (const QuoRuleScope *self, const char *template, GStringChunk *texts);
QuoGist quo_scope_gist (const QuoRuleScope *self, const char *template);
const char *quo_scope_operand (const QuoRuleScope *self, guint nth, GStringChunk *texts);

guint quo_execution_deciding (const QuoExecution *self);
guint quo_execution_deciding_among (const QuoExecution *self, guint first, guint end);
QuoStepSentence quo_scope_sentence (const QuoRuleScope *self, GStringChunk *texts);
QuoStepSentence
quo_execution_sentence (const QuoExecution *self, QuoTrace *trace, GStringChunk *texts);

const char *quo_wording_colon (const char *text, const char **ret_rest);
const char *quo_wording_keep (GStringChunk *texts, char *text);

G_END_DECLS
