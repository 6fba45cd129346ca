/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The options that a form shows first, and the names and limits that it gives them. */

#include "contract/appearance.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

#define QUO_MAIN_OPTIONS_MAX 4

/* main-options.c */
const QuoMainOption *quo_main_option_find (const QuoDeclaration *declaration, const char *option);
char *quo_main_option_title (const QuoMainOption *self, const QuoDeclaration *declaration);
const char *quo_option_value_title (const QuoOptionSpec *option, const char *value);
GPtrArray *quo_scenario_main_options (QuoScenario *scenario);
gint64 quo_scenario_integer_option (QuoScenario *scenario, const char *option);
gint64 quo_scenario_option_in_effect (QuoScenario *scenario, const QuoMainOption *option);
guint quo_scenario_n_missing_nodes (QuoScenario *scenario, const QuoMainOption *option);

/* edit/option.c */
QuoScenario *
quo_scenario_with_option (QuoScenario *self, const char *option, const char *text, GError **error);

G_END_DECLS
