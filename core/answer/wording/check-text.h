/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a check found, in names and values instead of ids. */

#include "answer/answer.h"

G_BEGIN_DECLS

char *quo_finding_word (const QuoFinding *self, QuoRun *run);
const char *quo_finding_anomaly_name (const QuoFinding *self, QuoRun *run);
const char *quo_invariant_statement (QuoRun *run, const char *id);
char *quo_answer_describe_open_check (const QuoAnswer *self, QuoRun *run);

G_END_DECLS
