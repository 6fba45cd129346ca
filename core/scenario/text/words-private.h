/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scenario/scenario.h"

G_BEGIN_DECLS

char *quo_scenario_word_action (QuoScenario *self, const QuoJson *action, const char *clause);

G_END_DECLS
