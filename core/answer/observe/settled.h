/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When a simulation settled. The test of recovery and the automatic duration both ask this. */

#include "answer/observe/work.h"

G_BEGIN_DECLS

#define QUO_NOT_IN_TRACE ((QuoTime) -1)

/* Each member is the last such time in the trace, or QUO_NOT_IN_TRACE. */
typedef struct
{
  QuoTime closed;       /* work closed */
  QuoTime log_repaired; /* a message changed a replicated log after that */
  QuoTime repaired;     /* one of these, or a node learned the epoch of the latest leader */
  QuoTime finished;     /* one of these, or an operation that waited for a fault ended */
  QuoTime calm;         /* a fault began or ended */
} QuoSettledTimes;

QuoTime quo_run_watch_period (QuoRun *run);
QuoTime quo_find_end_of_watch (QuoTime start, QuoTime period);
QuoSettledTimes quo_run_find_settled_times (QuoRun *run, GArray *all);
QuoTime quo_recovery_settling_time (const QuoRecovery *recovery);

G_END_DECLS
