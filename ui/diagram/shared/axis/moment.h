/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Names a point in a run. An imported trace without timestamps has steps instead of times. */

#include "run/run.h"

G_BEGIN_DECLS

QuoTime quo_moment_step_length (QuoRun *run);
QuoTime quo_moment_step_time (QuoRun *run, guint step);
gboolean quo_moment_is_step (QuoRun *run);
char *quo_moment_text (QuoRun *run, QuoTime time, int n_digits);

G_END_DECLS
