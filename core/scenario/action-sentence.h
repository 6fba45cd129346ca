/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Actions and times as a form shows them. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

char *quo_scenario_action_sentence (QuoScenario *self, guint nth);
char *quo_time_format_rounded (QuoTime time);

G_END_DECLS
