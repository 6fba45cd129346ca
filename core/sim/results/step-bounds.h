/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Divides a trace into steps: an event, followed by its immediate effects and instant disk writes.
 *
 * Stepping stops at deliveries, timeouts, commands, restarts and the ends of slow disk writes. It
 * passes over other steps, such as a start, a crash or a loss.
 */

#include "sim/results/results.h"

G_BEGIN_DECLS

gboolean quo_sim_continues_step (QuoSim *self, guint32 event);
gboolean quo_sim_is_stop (QuoSim *self, guint32 event);
guint32 quo_sim_step_first (QuoSim *self, guint32 event);
guint32 quo_sim_step_last (QuoSim *self, guint32 event);
guint32 quo_sim_step_at (QuoSim *self, guint32 event, QuoTime time);
guint32 quo_sim_previous_step (QuoSim *self, guint32 event);
guint32 quo_sim_next_step (QuoSim *self, guint32 event);

G_END_DECLS
