/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs edited copies of a run's scenario. They share a budget (see sim/results/cost.h), so an experiment ends at
 * the same point on every machine. */

#include "answer/experiment/investigate.h"

G_BEGIN_DECLS

typedef struct _QuoReruns QuoReruns;

gboolean quo_run_can_rerun (QuoRun *run, QuoEffort effort);

QuoReruns *quo_reruns_new (QuoRun *run, QuoEffort effort, const volatile gint *is_cancelled);
void quo_reruns_free (QuoReruns *self);
QuoRun *quo_reruns_run (QuoReruns *self, QuoScenario *scenario, QuoAnswerDepth depth);
void quo_reruns_test_recovery (QuoReruns *self, QuoRun *rerun);

gboolean quo_answer_knows_recovery (const QuoAnswer *answer);
guint quo_answer_count_failures (const QuoAnswer *answer);
gboolean quo_rerun_is_undecided (QuoRun *rerun, const QuoFinding *finding);
QuoScenario *quo_scenario_with_other_seed (QuoScenario *scenario, guint nth);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoReruns, quo_reruns_free)

G_END_DECLS
