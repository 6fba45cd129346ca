/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The bar above an experiment or a recording. It also shows the progress of an experiment. */

#include "document/experiment-task.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_EXPERIMENT_BAR (quo_experiment_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoExperimentBar, quo_experiment_bar, QUO, EXPERIMENT_BAR, GtkBox)

QuoExperimentBar *quo_experiment_bar_new (QuoExperimentTask *task);
void quo_experiment_bar_show (QuoExperimentBar *self, const char *text, const char *try_label);
guint quo_experiment_bar_n_runs (QuoExperimentBar *self);
GtkWidget *quo_experiment_runs_field_new (void);

G_END_DECLS
