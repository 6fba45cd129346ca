/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/explanation.h"
#include "run/verdicts.h"

G_BEGIN_DECLS

const QuoExplanation *quo_verdicts_explanation (QuoVerdicts *self, QuoModel model);

QuoVerdicts *quo_verdicts_new_with_progress (QuoRun *run,
                                             guint32 models,
                                             guint64 n_steps_max,
                                             const volatile gint *is_cancelled,
                                             volatile gint *progress);
QuoVerdicts *quo_run_verdicts_on (QuoRun *self, QuoModel model);

G_END_DECLS
