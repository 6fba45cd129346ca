/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How far an update spreads, in one sentence. */

#include "run/run.h"

G_BEGIN_DECLS

char *quo_spread_outcome (QuoRun *run);

G_END_DECLS
