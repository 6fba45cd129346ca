/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Messages that brought a write to a replica just before a read or a fault depended on it. */

#include "run/run.h"
#include "trace/flights.h"

G_BEGIN_DECLS

typedef struct
{
  QuoFlight flight;
  QuoTime margin;            /* at most the time for which the message was in flight */
  const QuoFaultSpan *fault; /* that would have stopped it; NULL for a read at its receiver */
} QuoCloseCall;

GArray *quo_run_close_calls (QuoRun *run, guint n_max);

G_END_DECLS
