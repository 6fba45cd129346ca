/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What could still happen after the end of a simulation's trace. */

#include "sim/results/results.h"

G_BEGIN_DECLS

typedef struct
{
  GArray *sends;        /* guint32, unordered: messages that are on their way to a node */
  gboolean has_work;    /* a node waits for its disk, or has requests queued */
  gboolean has_script;  /* an action, the end of a fault or the ending is due */
  gboolean has_updates; /* a client has an update pending, or a workload that will issue one */
  gboolean can_repair;  /* see QuoDataSemantics */
} QuoPendingEvents;

void quo_pending_events_init (QuoPendingEvents *self, QuoSim *sim);
void quo_pending_events_clear (QuoPendingEvents *self);
gboolean quo_sim_is_running (QuoSim *self, guint node);
gboolean quo_sim_is_quorum (QuoSim *self, guint leader, const guint8 *nodes);
gboolean quo_sim_would_acknowledge (QuoSim *self, guint leader, const guint8 *nodes);
GArray *quo_trace_message_names (QuoTrace *self, guint32 send);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoPendingEvents, quo_pending_events_clear)

G_END_DECLS
