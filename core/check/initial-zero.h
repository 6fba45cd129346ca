/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/check.h"

G_BEGIN_DECLS

/* The id of the assumption on a model that holds only because unstated initial values are 0. */
#define QUO_INITIAL_ZERO_ID "initial-zero"

void quo_check_from_best_start (QuoHistory *history,
                                guint32 models,
                                const QuoCheckOptions *options,
                                QuoVerdict *ret_verdicts[QUO_N_MODELS]);
char *quo_describe_initial_zero (guint32 models);

G_END_DECLS
