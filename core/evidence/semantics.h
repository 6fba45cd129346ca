/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What is needed besides a trace to derive its history. Exported traces carry it as JSON. */

#include "contract/result.h"
#include "evidence/evidence.h"
#include "sim/results/initial.h"

G_BEGIN_DECLS

typedef struct
{
  QuoResultSyntax syntax;
  gboolean is_declared; /* FALSE: the syntax is only a default */
  gboolean has_hidden_writes;
  GArray *initial; /* QuoInitialValue; those of commands come last, by time */
  QuoBounds bounds;
  QuoJson *source; /* (nullable): owns the texts of an imported syntax */
} QuoOpSemantics;

void quo_semantics_init (QuoOpSemantics *self, QuoSim *sim, const QuoEvidence *evidence);
void quo_semantics_clear (QuoOpSemantics *self);
char *quo_semantics_to_json (const QuoOpSemantics *self, QuoHistory *history);
void quo_semantics_restore_assumptions (const QuoOpSemantics *self, QuoHistory *history);
gboolean quo_semantics_is_valid (const char *json);
gboolean quo_is_single_write (QuoTrace *trace, const QuoEvent *call);
char *quo_show_controls (const char *text);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoOpSemantics, quo_semantics_clear)

G_END_DECLS
