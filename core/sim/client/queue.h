/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Operations that wait behind an earlier one of their client, and so are not in the trace yet. */

#include "sim/results/results.h"

G_BEGIN_DECLS

guint32 quo_sim_first_queued_action (QuoSim *self);
guint quo_sim_n_queued (QuoSim *self);
guint quo_sim_n_abandoned (QuoSim *self);
QuoTime quo_sim_queue_time (QuoSim *self, guint participant, gint64 serial);

G_END_DECLS
