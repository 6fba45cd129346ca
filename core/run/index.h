/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"
#include "trace/flights.h"

G_BEGIN_DECLS

/* The run's own index, which grows with it and which any thread may read. NULL without a trace. */
QuoTraceIndex *quo_run_index (QuoRun *self);

G_END_DECLS
