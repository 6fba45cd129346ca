/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Support for the code that runs an experiment on a real database. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

const QuoKey *quo_experiment_settings (const char *database);
gboolean quo_experiment_refuse (QuoScenario *scenario,
                                const QuoJson *value,
                                const char *reason,
                                GError **error);

G_END_DECLS
