/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How the views of a run open, and which of them a menu lists. */

#include "diagram/diagram.h"
#include "scenario/starter.h"

G_BEGIN_DECLS

gboolean quo_views_have_lamport (QuoScenario *scenario, const QuoJson *views);
const char *quo_views_find_narrated (QuoScenario *scenario);
gboolean quo_view_is_listed (const QuoDiagramClass *klass, QuoRun *run);
gboolean quo_run_opens_to_scale (QuoRun *run);

G_END_DECLS
