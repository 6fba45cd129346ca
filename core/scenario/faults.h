/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which actions of a script are faults. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

const char *quo_scenario_fault_name (QuoScenario *self, guint nth);
guint quo_scenario_n_interventions (QuoScenario *self);

G_END_DECLS
