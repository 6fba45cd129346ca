/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/check.h"
#include "check/readings.h"

G_BEGIN_DECLS

/* The id of a warning that only the counterexample, and not the verdict, depends on an assumption. */
#define QUO_OTHER_VIOLATION_ID "other-violation"

void quo_confirm_holding (QuoHistory *history,
                          QuoHistory *file,
                          const QuoCheckOptions *options,
                          QuoVerdict *verdicts[QUO_N_MODELS]);
void quo_check_sensitivity (QuoHistory *history,
                            const QuoCheckOptions *options,
                            QuoVerdict *verdicts[QUO_N_MODELS]);
void quo_check_initial (QuoHistory *history,
                        const QuoCheckOptions *options,
                        QuoVerdict *verdicts[QUO_N_MODELS]);

G_END_DECLS
