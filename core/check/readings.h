/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/verdict.h"

G_BEGIN_DECLS

/* Checks another reading of a file. Sets the verdict of each of @models, and NULL for the others.
 * With @explains, a violation has its operations and its sentence. */
typedef void (*QuoRecheckFunc) (QuoHistory *reading,
                                guint32 models,
                                gboolean explains,
                                gconstpointer user_data,
                                QuoVerdict *ret_verdicts[QUO_N_MODELS]);

void quo_confirm_verdicts (QuoHistory *history,
                           QuoHistory *file,
                           QuoRecheckFunc recheck,
                           gconstpointer user_data,
                           QuoVerdict *verdicts[QUO_N_MODELS]);
gboolean quo_verdict_needs_confirmation (const QuoVerdict *self, QuoHistory *history);

G_END_DECLS
