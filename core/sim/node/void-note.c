/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/void-note.h"

#include "sim/sim-private.h"
#include "trace/annotations.h"

/**
 * quo_node_void_note:
 * @self: a node
 * @note: a kind of note that it has made in this step
 *
 * Marks the latest such note as no longer true, which selects its label case with `if_void`.
 * The digest of the run does not change.
 */
void
quo_node_void_note (QuoNode *self, guint note)
{
  QuoTrace *trace = self->sim->trace;

  for (guint32 i = quo_trace_length (trace); i-- > self->sim->step;)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_NOTE && event.what == note)
        {
          quo_trace_mark_void (trace, i);
          return;
        }
    }
}
