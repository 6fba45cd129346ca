/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A scenario that was read from the data folder remembers that through all edits. Its title and
 * summary describe the bundled run. A saved copy is like any other file.
 */

#include "scenario/scenario.h"

G_BEGIN_DECLS

gboolean quo_scenario_is_edited_example (QuoScenario *self);
gboolean quo_scenario_has_outdated_title (QuoScenario *self);
gboolean quo_scenario_has_bundled_story (QuoScenario *self);
const char *quo_scenario_current_summary (QuoScenario *self);
QuoScenario *quo_scenario_without_starter_summary (QuoScenario *self);
QuoScenario *quo_scenario_without_starter_title (QuoScenario *self);

G_END_DECLS
