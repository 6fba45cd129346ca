/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/explanation.h"

G_BEGIN_DECLS

void quo_verdict_blame_first_conflict (QuoVerdict *verdict,
                                       QuoHistory *history,
                                       const QuoCheckOptions *options);
void quo_explanation_abridge (QuoExplanation *self,
                              QuoHistory *history,
                              const QuoVerdict *verdict,
                              const QuoCheckOptions *options);
gboolean quo_violation_is_local (QuoHistory *history,
                                 const QuoVerdict *verdict,
                                 const QuoCheckOptions *options);

G_END_DECLS
