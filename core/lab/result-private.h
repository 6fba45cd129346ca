/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides whether one run shows the anomaly of its experiment. */

#include "lab/databases.h"
#include "lab/summary.h"

G_BEGIN_DECLS

QuoLabResult *quo_lab_result_new (QuoRun *run,
                                  gboolean is_interrupted,
                                  QuoRun *simulation,
                                  const QuoLabExperiment *experiment);
void quo_lab_result_free (QuoLabResult *self);

G_END_DECLS
