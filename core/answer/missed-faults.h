/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A run says nothing about the faults of its script if none of them happened. */

#include "answer/finding.h"

G_BEGIN_DECLS

extern const QuoFindingKind quo_kind_no_fault;

void quo_findings_add_missed_faults (GArray *findings, QuoRun *run);

G_END_DECLS
