/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The expectations with "scope": "seed", which describe one run. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

void quo_scenario_skip_facts (QuoScenario *self);

G_END_DECLS
