/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides whether one run shows the anomaly of its experiment. */

#include "experiment/databases.h"
#include "experiment/summary.h"

G_BEGIN_DECLS

QuoExperimentResult *quo_experiment_result_new (QuoRun *run,
                                                gboolean is_interrupted,
                                                QuoRun *simulation,
                                                const QuoExperiment *experiment);
void quo_experiment_result_free (QuoExperimentResult *self);

G_END_DECLS
