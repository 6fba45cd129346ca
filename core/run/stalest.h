/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Chooses the worst of several stale reads as the counterexample of a model. */

#include "check/check.h"
#include "run/run.h"

G_BEGIN_DECLS

void quo_run_prefer_stalest (QuoRun *self,
                             QuoHistory *part,
                             const QuoCheckOptions *options,
                             QuoVerdict **verdict);

G_END_DECLS
