/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scenario/scenario.h"

G_BEGIN_DECLS

QuoJson *quo_scenario_migrate_filters (QuoScenario *self, const QuoJson *root);

G_END_DECLS
