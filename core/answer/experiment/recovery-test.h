/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides whether a system recovers, by itself or after a repair of every fault. */

#include "answer/experiment/recovery-trial.h"

G_BEGIN_DECLS

QuoRecovery *quo_run_test_recovery (QuoRun *run, const volatile gint *is_cancelled);
QuoRecovery *
quo_run_test_unaided_recovery (QuoRun *run, guint64 *cost, const volatile gint *is_cancelled);

G_END_DECLS
