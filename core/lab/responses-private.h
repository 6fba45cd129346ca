/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Compares the responses of a real run with those of the simulation. */

#include "history/history.h"
#include "run/run.h"

G_BEGIN_DECLS

GPtrArray *quo_lab_responses_new (QuoHistory *real, QuoTrace *trace, QuoHistory *simulated);
QuoTime quo_lab_find_delay (QuoHistory *real, QuoHistory *simulated);
char *quo_lab_find_shortfall (QuoHistory *real, QuoHistory *simulated);
char *quo_lab_describe_failures (QuoHistory *const *histories, guint n_histories);

G_END_DECLS
