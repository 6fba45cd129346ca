/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scenario/scenario.h"

G_BEGIN_DECLS

gboolean quo_scenario_is_saved_before (QuoScenario *self, guint minor);
QuoScenario *quo_scenario_migrate (QuoScenario *self, GError **error);

G_END_DECLS
