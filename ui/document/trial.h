/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs an experiment on real servers, or reads a recording, in the background. */

#include "lab/summary.h"

#include <gio/gio.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_LAB_TRIAL_EMPTY,
  QUO_LAB_TRIAL_RECORDING,
  QUO_LAB_TRIAL_READING,
  QUO_LAB_TRIAL_DONE,
  QUO_LAB_TRIAL_FAILED,
  QUO_LAB_TRIAL_CANCELLED
} QuoLabTrialState;

/* The pointers are NULL while they do not apply. */
typedef struct
{
  QuoLabTrialState state;
  QuoScenario *scenario;
  gboolean is_new; /* the recording was made by this trial, not read from a file */
  guint n_runs;    /* as requested; 0 unless @is_new */

  double fraction;
  char *activity; /* "Starting 3 servers" */
  gboolean is_cancelling;

  GBytes *recording;
  char *path;         /* of the recording */
  GError *save_error; /* why a new recording has no path */
  QuoLabSummary *summary;
  GError *error; /* With a summary, this explains why the experiment stopped early. */
} QuoLabTrialStatus;

#define QUO_TYPE_LAB_TRIAL (quo_lab_trial_get_type ())
G_DECLARE_FINAL_TYPE (QuoLabTrial, quo_lab_trial, QUO, LAB_TRIAL, GObject)

/* Signals: "changed", when the state or the path changes; "progress". */

QuoLabTrial *quo_lab_trial_new (void);
const QuoLabTrialStatus *quo_lab_trial_status (QuoLabTrial *self);
gboolean quo_lab_trial_is_busy (QuoLabTrial *self);
void quo_lab_trial_record (QuoLabTrial *self, QuoScenario *scenario, guint n_runs);
void quo_lab_trial_read (QuoLabTrial *self, const char *path, QuoScenario *scenario);
void quo_lab_trial_cancel (QuoLabTrial *self);
gboolean quo_lab_trial_save (QuoLabTrial *self, const char *path, GError **error);

G_END_DECLS
