/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The periods without a leader, as the answer counts them. A paused or deposed node is no leader. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 lost, regained; /* events */
  guint successor;
} QuoLeaderlessPeriod;

/* Of QuoLeaderlessPeriod, in order: those between two leaders. It is valid until the run is extended. */
const GArray *quo_run_vacancies (QuoRun *run);

G_END_DECLS
