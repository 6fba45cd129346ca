/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs an experiment on real servers, or reads a recording, in the background. */

#include "lab/summary.h"

#include <gio/gio.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_TRIAL_EMPTY,
  QUO_TRIAL_RECORDING,
  QUO_TRIAL_READING,
  QUO_TRIAL_DONE,
  QUO_TRIAL_FAILED,
  QUO_TRIAL_CANCELLED
} QuoTrialState;

/* The pointers are NULL while they do not apply. */
typedef struct
{
  QuoTrialState state;
  QuoScenario *scenario;
  gboolean is_new; /* the recording was made by this trial, not read from a file */

  double fraction;
  char *activity; /* "Starting 3 servers" */
  gboolean is_cancelling;

  GBytes *recording;
  char *path;         /* of the recording */
  GError *save_error; /* why a new recording has no path */
  QuoLabSummary *summary;
  GError *error;
} QuoTrialStatus;

#define QUO_TYPE_TRIAL (quo_trial_get_type ())
G_DECLARE_FINAL_TYPE (QuoTrial, quo_trial, QUO, TRIAL, GObject)

/* Signals: "changed", when the state or the path changes; "progress". */

QuoTrial *quo_trial_new (void);
const QuoTrialStatus *quo_trial_status (QuoTrial *self);
gboolean quo_trial_is_busy (QuoTrial *self);
void quo_trial_record (QuoTrial *self, QuoScenario *scenario, guint n_runs);
void quo_trial_read (QuoTrial *self, const char *path, QuoScenario *scenario);
void quo_trial_cancel (QuoTrial *self);
gboolean quo_trial_save (QuoTrial *self, const char *path, GError **error);

G_END_DECLS
