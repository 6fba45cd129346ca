/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Counts what clients got. run/service.h defines whether one operation was served. */

#include "answer/recovery.h"
#include "trace/flights.h"

G_BEGIN_DECLS

/* A transaction or saga that no client asked for counts as an operation. */
QuoServiceCount quo_run_count_service (QuoRun *run);
QuoServiceCount quo_run_count_foreign_service (QuoRun *run);

G_END_DECLS
