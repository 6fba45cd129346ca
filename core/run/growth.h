/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* quo_run_extend() is called for each small slice, so it judges the expectations only at the end of
 * the scenario. Its caller decides when to judge them before that. */

#include "run/run.h"

G_BEGIN_DECLS

gboolean quo_run_has_old_outcomes (QuoRun *self);
void quo_run_update_outcomes (QuoRun *self);

G_END_DECLS
