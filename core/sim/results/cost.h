/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The measure in which settling, recovery and reruns are budgeted. It is the same on every machine. */

#include "sim/results/results.h"

G_BEGIN_DECLS

/* What one experiment may cost. */
#define QUO_COST_BUDGET 1600000

guint64 quo_sim_cost (QuoSim *self);
guint64 quo_sim_trial_cost (QuoSim *self);

G_END_DECLS
