/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A scenario has one language. It is English if the scenario was read by a thread that writes
 * English, or if it has a bundled text without a translation. Edits keep the language. */

#include "base/language.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

gboolean quo_scenario_is_english (QuoScenario *self);
const char *quo_scenario_translate (QuoScenario *self, const char *text);
QuoScenario *quo_scenario_in_english (QuoScenario *self);

#define QUO_IN_SCENARIO_LANGUAGE(scenario) QUO_LANGUAGE_SCOPE (quo_scenario_is_english (scenario))

G_END_DECLS
