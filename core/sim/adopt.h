/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "sim/results/results.h"

G_BEGIN_DECLS

void quo_sim_adopt_trace (QuoSim *self);

G_END_DECLS
