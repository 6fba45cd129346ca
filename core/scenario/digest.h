/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "json/json.h"

G_BEGIN_DECLS

char *quo_scenario_tree_digest (const QuoJson *root);
gboolean quo_scenario_trees_run_alike (const QuoJson *one, const QuoJson *other);

G_END_DECLS
