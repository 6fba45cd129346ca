/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What is known about a run. Callers ask these questions instead of asking for its format. */

#include "run/run.h"

G_BEGIN_DECLS

gboolean quo_run_has_unobserved_messages (QuoRun *self);
gboolean quo_run_has_polled_roles (QuoRun *self);
gboolean quo_run_has_unscripted_faults (QuoRun *self);
gboolean quo_run_is_foreign_trace (QuoRun *self);
gboolean quo_run_is_interrupted (QuoRun *self);
guint quo_run_n_repetitions (QuoRun *self);
const char *quo_run_database (QuoRun *self, const char **ret_version);
const char *quo_run_recorded_scenario (QuoRun *self);

G_END_DECLS
