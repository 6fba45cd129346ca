/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a timer was still waiting for when it fired. */

#include "run/run.h"

G_BEGIN_DECLS

GArray *quo_run_list_outstanding (QuoRun *run, guint32 timeout);

G_END_DECLS
