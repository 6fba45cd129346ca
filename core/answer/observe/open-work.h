/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The work of a protocol on running nodes, as the finders detect it. Heartbeats never count. */

#include "answer/observe/work.h"

G_BEGIN_DECLS

/* Returns the QuoWork of a simulation at the end of its trace, in an array that owns it. Work that
 * has recurred, such as an election, may have several closed items, but at most one that is open.
 * The run's expectations need not have been judged. */
GArray *quo_run_work (QuoRun *run, GArray *findings);
void quo_run_collect_stopped_work (QuoRun *run, GArray *work);
gboolean quo_run_has_current_node (QuoRun *run, const QuoWork *work);

G_END_DECLS
