/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The bar above an experiment or a recording. It also shows the progress of a trial. */

#include "document/trial.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_TRIAL_BAR (quo_trial_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoTrialBar, quo_trial_bar, QUO, TRIAL_BAR, GtkBox)

QuoTrialBar *quo_trial_bar_new (QuoLabTrial *trial);
void quo_trial_bar_show (QuoTrialBar *self, const char *text, const char *try_label);
guint quo_trial_bar_n_runs (QuoTrialBar *self);

G_END_DECLS
