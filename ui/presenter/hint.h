/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Says how to begin a scenario that has no actions and no workload. */

#include "answer/answer.h"
#include "diagram/diagram.h"

G_BEGIN_DECLS

gboolean quo_hint_replaces_answer (QuoRun *run, const QuoAnswer *answer);
const char *quo_hint_choose (QuoRun *run,
                             const QuoAnswer *answer,
                             const QuoDiagramClass *view,
                             gboolean has_finger);

G_END_DECLS
