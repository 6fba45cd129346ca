/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides which of several harms leads an answer. */

#include "answer/finding.h"

G_BEGIN_DECLS

/* Moves the worst harm to the front of ranked findings, unless the scenario asks for the first. */
void quo_findings_lead_with_worst_harm (GArray *findings, QuoRun *run);

G_END_DECLS
