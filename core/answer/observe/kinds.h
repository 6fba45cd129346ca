/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The kinds of findings that can be harm. */

#include "answer/finding.h"

G_BEGIN_DECLS

extern const QuoFindingKind quo_kind_in_doubt;
extern const QuoFindingKind quo_kind_was_in_doubt;
extern const QuoFindingKind quo_kind_mixed_decisions;
extern const QuoFindingKind quo_kind_forgotten_lock;
extern const QuoFindingKind quo_kind_saga_stuck;
extern const QuoFindingKind quo_kind_saga_was_stuck;
extern const QuoFindingKind quo_kind_no_leader;
extern const QuoFindingKind quo_kind_no_quorum;
extern const QuoFindingKind quo_kind_was_without_leader;
extern const QuoFindingKind quo_kind_two_leaders;
extern const QuoFindingKind quo_kind_no_choice;
extern const QuoFindingKind quo_kind_two_choices;
extern const QuoFindingKind quo_kind_failure_undetected;
extern const QuoFindingKind quo_kind_wrongly_suspected;
extern const QuoFindingKind quo_kind_wrongly_declared_failed;
extern const QuoFindingKind quo_kind_starved;
extern const QuoFindingKind quo_kind_two_holders;
extern const QuoFindingKind quo_kind_no_service;
extern const QuoFindingKind quo_kind_was_without_service;
extern const QuoFindingKind quo_kind_no_convergence;
extern const QuoFindingKind quo_kind_lost_write;
extern const QuoFindingKind quo_kind_wrong_value;
extern const QuoFindingKind quo_kind_undelivered;
extern const QuoFindingKind quo_kind_unfinished_snapshot;
extern const QuoFindingKind quo_kind_later_harm; /* its subject is the id of another kind */
extern const QuoFindingKind quo_kind_lost_update;

/* The run ends with several leaders that would acknowledge writes. No data is wrong yet. */
extern const QuoFindingKind quo_kind_two_primaries;

/* A leader was replaced, and has not learned it or has done no harm. */
extern const QuoFindingKind quo_kind_deposed;
extern const QuoFindingKind quo_kind_was_without_quorum;

/* Some operations did not succeed. This one is only an outcome. */
extern const QuoFindingKind quo_kind_service_interrupted;

/* The replicas agree. That is only an outcome too, and the least that a protocol promises. */
extern const QuoFindingKind quo_kind_converged;

gboolean quo_finding_kind_harms_data (const QuoFindingKind *kind);
const QuoFindingKind *const *quo_harm_kinds (void);
gboolean quo_finding_kind_applies (const QuoFindingKind *kind, const QuoDeclaration *declaration);

G_END_DECLS
