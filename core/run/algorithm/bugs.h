/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The names of injectable bugs, and the stored runs in which they do harm. */

#include "run/run.h"

G_BEGIN_DECLS

const char *quo_bug_rule_name (const QuoDeclaration *declaration, guint fault);
char **quo_scenario_bug_ids (QuoScenario *scenario);
gboolean quo_scenarios_share_bugs (QuoScenario *const *scenarios, guint n);
char *quo_scenario_bug_notice (QuoScenario *scenario);
char *quo_lesson_bug_notice (QuoScenario *scenario);
char *quo_run_trigger_text (QuoRun *run, guint transition);
QuoScenario *quo_bug_prepare_search (QuoScenario *scenario, guint fault);
QuoRun *quo_rerun_with_bugs (QuoRun *run, guint64 faults, const volatile gint *is_cancelled);
gboolean quo_bug_has_example (const QuoDeclaration *declaration, guint fault);
QuoScenario *quo_bug_load_example (const QuoDeclaration *declaration, guint fault, GError **error);

G_END_DECLS
