/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a scenario's narration is about: the “conclusion” of the run, and the “focus” of a step,
 * whose filters name the step's events. */

#include "find/find.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

const char *quo_scenario_conclusion (QuoScenario *self);
gboolean quo_scenario_equal_but_for_narration (QuoScenario *self, QuoScenario *other);
GPtrArray *quo_scenario_focus (QuoScenario *self, guint step, QuoTrace *trace);
const char *quo_scenario_untranslated_step (QuoScenario *self, guint step);
QuoJson *
quo_scenario_without_outdated_focus (QuoScenario *self, const QuoJson *root, const GError *refusal);
char *quo_focus_rename (const char *filter,
                        const QuoDeclaration *declaration,
                        const char *old_name,
                        const char *new_name);
char *quo_focus_rename_key (const char *filter, const char *old_name, const char *new_name);

G_END_DECLS
