/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Compares the responses of a real run with those of the simulation. */

#include "history/history.h"
#include "run/run.h"

G_BEGIN_DECLS

GPtrArray *quo_experiment_responses_new (QuoHistory *real, QuoTrace *trace, QuoHistory *simulated);
QuoTime quo_experiment_find_delay (QuoHistory *real, QuoHistory *simulated);
char *quo_experiment_find_shortfall (QuoHistory *real, QuoHistory *simulated);
char *quo_experiment_describe_failures (QuoHistory *const *histories, guint n_histories);

G_END_DECLS
