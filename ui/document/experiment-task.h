/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs an experiment on real servers, or reads a recording, in the background. */

#include "experiment/summary.h"

#include <gio/gio.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_EXPERIMENT_TASK_EMPTY,
  QUO_EXPERIMENT_TASK_RECORDING,
  QUO_EXPERIMENT_TASK_READING,
  QUO_EXPERIMENT_TASK_DONE,
  QUO_EXPERIMENT_TASK_FAILED,
  QUO_EXPERIMENT_TASK_CANCELLED
} QuoExperimentTaskState;

/* The pointers are NULL while they do not apply. */
typedef struct
{
  QuoExperimentTaskState state;
  QuoScenario *scenario;
  gboolean is_new; /* the recording was made by this experiment, not read from a file */
  guint n_runs;    /* as requested; 0 unless @is_new */

  double fraction;
  char *activity; /* "Starting 3 servers" */
  gboolean is_cancelling;

  GBytes *recording;
  char *path;         /* of the recording */
  GError *save_error; /* why a new recording has no path */
  QuoExperimentSummary *summary;
  GError *error; /* With a summary, this explains why the experiment stopped early. */
} QuoExperimentTaskStatus;

#define QUO_TYPE_EXPERIMENT_TASK (quo_experiment_task_get_type ())
G_DECLARE_FINAL_TYPE (QuoExperimentTask, quo_experiment_task, QUO, EXPERIMENT_TASK, GObject)

/* Signals: "changed", when the state or the path changes; "progress". */

QuoExperimentTask *quo_experiment_task_new (void);
const QuoExperimentTaskStatus *quo_experiment_task_status (QuoExperimentTask *self);
gboolean quo_experiment_task_is_busy (QuoExperimentTask *self);
void quo_experiment_task_record (QuoExperimentTask *self, QuoScenario *scenario, guint n_runs);
void quo_experiment_task_read (QuoExperimentTask *self, const char *path, QuoScenario *scenario);
void quo_experiment_task_cancel (QuoExperimentTask *self);
gboolean quo_experiment_task_save (QuoExperimentTask *self, const char *path, GError **error);

G_END_DECLS
