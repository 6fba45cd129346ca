/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Who wrote a scenario's texts. The user's own captions apply after any edit. Supplied narration,
 * which is bundled or was written by a search, describes only its original run.
 */

#include "scenario/scenario.h"

G_BEGIN_DECLS

gboolean *quo_scenario_own_steps (QuoScenario *self);
guint quo_scenario_n_own_steps (QuoScenario *self);
gboolean quo_scenario_has_supplied_texts (QuoScenario *self);
gboolean quo_scenario_has_preset_title (QuoScenario *self);
QuoScenario *quo_scenario_without_supplied_texts (QuoScenario *self);
const char *quo_scenario_current_summary (QuoScenario *self);
QuoScenario *quo_scenario_without_starter_summary (QuoScenario *self);
QuoScenario *quo_scenario_without_starter_title (QuoScenario *self);

G_END_DECLS
