/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/algorithm/ruling.h"
#include "sim/results/decision-log.h"

G_BEGIN_DECLS

QuoRuling *quo_ruling_new (QuoTrace *trace, const QuoExecution *execution, guint decision);
gboolean quo_ruling_choose_line (QuoRuling *self, const QuoAlgorithm *algorithm, guint rule);

G_END_DECLS
