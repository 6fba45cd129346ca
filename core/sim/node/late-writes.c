/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/late-writes.h"

#include "sim/sim-private.h"
#include "trace/trace-private.h"

/**
 * quo_cluster_add_late_write:
 * @write: a write of the step that has just ended; its member `step` is ignored
 */
void
quo_cluster_add_late_write (QuoCluster *self, QuoLateWrite write)
{
  QuoTrace *trace = self->sim->trace;

  if (trace->late_writes == NULL)
    trace->late_writes = g_array_new (FALSE, FALSE, sizeof write);
  write.step = self->sim->step;
  g_array_append_val (trace->late_writes, write);
}
