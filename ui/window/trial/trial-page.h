/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The page that shows the result of a trial, or why there is none. */

#include "document/trial.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_TRIAL_PAGE (quo_trial_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoTrialPage, quo_trial_page, QUO, TRIAL_PAGE, GtkBox)

QuoTrialPage *quo_trial_page_new (QuoLabTrial *trial);
void quo_trial_page_set_theme (QuoTrialPage *self, QuoThemeKind theme);
const char *quo_lab_trial_outcome (QuoLabTrial *trial);

G_END_DECLS
