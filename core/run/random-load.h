/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether a scenario draws operations or faults at random. */

#include "run/run.h"

G_BEGIN_DECLS

gboolean quo_run_has_random_load (QuoRun *run);

G_END_DECLS
