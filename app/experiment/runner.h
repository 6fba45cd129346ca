/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "adapter.h"

G_BEGIN_DECLS

void quo_experiment_run (const QuoExperimentAdapter *adapter,
                         const QuoExperimentPlan *plan,
                         const char *directory,
                         guint number);

G_END_DECLS
