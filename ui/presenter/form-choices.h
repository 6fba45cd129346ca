/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The values that a form offers, and the options that it shows first. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

char **quo_form_choices (QuoScenario *scenario, const char *key);
GPtrArray *quo_scenario_leading_options (QuoScenario *scenario);
char *quo_option_title (const QuoDeclaration *declaration, const QuoOptionSpec *option);
GStrv quo_option_list_value_titles (const QuoOptionSpec *option);

G_END_DECLS
