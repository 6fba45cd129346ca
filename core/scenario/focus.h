/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The “focus” of a narration step: filters that name the events that the step is about. */

#include "find/find.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

GPtrArray *quo_scenario_focus (QuoScenario *self, guint step, QuoTrace *trace);
const char *quo_scenario_untranslated_step (QuoScenario *self, guint step);
QuoJson *
quo_scenario_without_outdated_focus (QuoScenario *self, const QuoJson *root, const GError *refusal);
char *quo_focus_rename (const char *filter,
                        const QuoDeclaration *declaration,
                        const char *old_name,
                        const char *new_name);

G_END_DECLS
