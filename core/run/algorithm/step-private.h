/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/algorithm/wording.h"
#include "sim/results/results.h"
#include "trace/replay.h"

G_BEGIN_DECLS

/* excerpt.c */

/* listing.c */
QuoListing *quo_listing_new_executed (const QuoExecution *execution, guint chosen, QuoTrace *trace);
GArray *quo_unlisted_bugs (const QuoSimConfig *config);

/* state.c */
void quo_algorithm_step_add_changes (QuoAlgorithmStep *self, QuoReplay *replay, guint32 fields);
void quo_algorithm_step_add_losses (QuoAlgorithmStep *self, QuoReplay *replay);
void quo_algorithm_step_add_logs (QuoAlgorithmStep *self,
                                  QuoReplay *replay,
                                  const QuoExecution *execution);

/* step.c */
QuoAlgorithmStep *
quo_algorithm_step_new (QuoSim *sim, QuoReplay *replay, guint32 event, GPtrArray *executions);

G_END_DECLS
