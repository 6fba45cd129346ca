/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The engine: a scenario's run, step by step. */

#include "sim/results/results.h"

G_BEGIN_DECLS

QuoSim           *quo_sim_new         (QuoSimConfig   *config);
void              quo_sim_free        (QuoSim         *self);
QuoSimStatus      quo_sim_run         (QuoSim         *self,
                                       QuoTime         until,
                                       guint64         n_events_max,
                                       const volatile gint *is_cancelled);
void              quo_sim_finish      (QuoSim         *self);
void              quo_sim_finish_early (QuoSim        *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoSim, quo_sim_free)

G_END_DECLS
