/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows a real run and the simulation of the same experiment in the same view. */

#include "experiment/summary.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_RUN_PAIR (quo_run_pair_get_type ())
G_DECLARE_FINAL_TYPE (QuoRunPair, quo_run_pair, QUO, RUN_PAIR, GtkBox)

void quo_run_pair_show (QuoRunPair *self, const QuoExperimentSummary *summary, guint nth);
void quo_run_pair_set_theme (QuoRunPair *self, QuoThemeKind theme);

G_END_DECLS
