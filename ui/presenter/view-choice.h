/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The views in which a run opens, and those that a menu lists. */

#include "diagram/diagram.h"
#include "scenario/starter.h"

G_BEGIN_DECLS

const char *quo_views_choose_first (const QuoTabs *tabs, QuoScenario *scenario, QuoRun *run);
const char *quo_views_default_companion (const QuoTabs *tabs, const char *first);
void quo_views_read (const QuoJson *views, const char **ret_front, const char **ret_other);
const char *quo_views_read_one (const QuoJson *views, const char *key);
gboolean quo_views_have_lamport (QuoScenario *scenario, const QuoJson *views);
const char *quo_views_find_narrated (QuoScenario *scenario);
gboolean quo_view_is_listed (const QuoDiagramClass *klass, QuoRun *run);
gboolean quo_run_opens_to_scale (QuoRun *run);

G_END_DECLS
