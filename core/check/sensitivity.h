/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/check.h"
#include "history/origin.h"

G_BEGIN_DECLS

/* The id of the assumption on a verdict that the other choice of a convention would reverse. */
#define QUO_SENSITIVE_ID "sensitive"

/* The id of a warning that only the counterexample, and not the verdict, depends on an assumption. */
#define QUO_OTHER_VIOLATION_ID "other-violation"

guint32 quo_models_with_verdict (QuoVerdict *verdicts[QUO_N_MODELS], QuoVerdictKind kind);
guint32
quo_find_assumed_operation (QuoHistory *history, const QuoVerdict *violation, QuoAssumed assumed);
void quo_warn_of_convention (QuoHistory *history,
                             QuoAssumed assumed,
                             QuoVerdict *verdict,
                             const QuoVerdict *other);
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
