/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Compares a run with a rerun that has a remedy. The problem of a run is its main finding if that is
 * bad, and otherwise the operations that did not succeed.
 */

#include "answer/answer.h"

G_BEGIN_DECLS

/* No answer has this finding. It is the problem that a wrong verdict of a detector never ends. */
extern const QuoFindingKind quo_kind_split_group;

gboolean quo_finding_is_outage (const QuoFinding *finding);
guint quo_answer_to_prevent (const QuoAnswer *answer);
gboolean quo_rerun_has_problem (QuoRun *rerun, const QuoAnswer *before);
const QuoFinding *quo_rerun_find_prevented (QuoRun *rerun, const QuoAnswer *before, guint prevents);
gboolean quo_rerun_adds_harm (QuoRun *rerun, const QuoAnswer *control, const QuoAnswer *problem);
gboolean quo_rerun_hides_problem (QuoRun *rerun, const QuoAnswer *before);

G_END_DECLS
