/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The page that shows the result of an experiment, or why there is none. */

#include "document/experiment-task.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_EXPERIMENT_PAGE (quo_experiment_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoExperimentPage, quo_experiment_page, QUO, EXPERIMENT_PAGE, GtkBox)

QuoExperimentPage *quo_experiment_page_new (QuoExperimentTask *task);
void quo_experiment_page_set_theme (QuoExperimentPage *self, QuoThemeKind theme);
const char *quo_experiment_task_outcome (QuoExperimentTask *task);

G_END_DECLS
