/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "sim/results/results.h"

G_BEGIN_DECLS

gboolean quo_sim_departs_from_former_faults (const QuoSim *self);

G_END_DECLS
