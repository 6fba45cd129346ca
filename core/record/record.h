/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A saved file records the version of Quorate and a digest of its run, so that a
 * version that runs it differently can say so. Each caption records the run that it was
 * written for: see scenario/captions.h.
 */

#include "run/run.h"

G_BEGIN_DECLS

QuoScenario *quo_record_add (QuoScenario *scenario, QuoRun *run);
char *quo_record_check (QuoRun *run);
char *quo_record_warning (QuoRun *run);
QuoScenario *quo_record_edit (QuoScenario *edited, QuoScenario *before, QuoRun *run);
QuoScenario *quo_record_migrate (QuoScenario *scenario);
const QuoJson *quo_record_views (QuoScenario *scenario);
QuoScenario *quo_record_with_views (QuoScenario *scenario, const QuoJson *views);

G_END_DECLS
