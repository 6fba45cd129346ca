/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/experiment-task.h"

#include "base/file.h"
#include "base/gettext.h"
#include "document/job.h"
#include "experiment/session.h"

#include <errno.h>

#define PROGRESS_INTERVAL_MS 100

struct _QuoExperimentTask
{
  GObject parent_instance;

  QuoExperimentTaskStatus status;
  QuoJob *job;               /* NULL unless the experiment is busy */
  GApplication *application; /* held while the experiment is busy */
};

G_DEFINE_FINAL_TYPE (QuoExperimentTask, quo_experiment_task, G_TYPE_OBJECT)

static void
status_clear (QuoExperimentTaskStatus *status)
{
  g_clear_pointer (&status->scenario, quo_scenario_unref);
  g_clear_pointer (&status->recording, g_bytes_unref);
  g_clear_pointer (&status->summary, quo_experiment_summary_free);
  g_clear_error (&status->save_error);
  g_clear_error (&status->error);
  g_free (status->activity);
  g_free (status->path);
  *status = (QuoExperimentTaskStatus){ 0 };
}

static void
status_free (gpointer status)
{
  status_clear (status);
  g_free (status);
}

static gboolean
write_recording (GBytes *recording, const char *path, GError **error)
{
  if (quo_file_replace (path, g_bytes_get_data (recording, NULL), g_bytes_get_size (recording),
                        error))
    return TRUE;
  g_prefix_error (error, "%s: ", path);
  return FALSE;
}

/* A real run cannot be reproduced, so every recording is saved at once. Returns its path. */
static char *
keep_recording (GBytes *recording, const char *database, GError **error)
{
  g_autofree char *folder
    = g_build_filename (g_get_user_data_dir (), "quorate", "recordings", NULL);
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *date = g_date_time_format (now, "%F");
  g_autofree char *path = NULL;

  if (g_mkdir_with_parents (folder, 0700) != 0)
    {
      int code = errno;

      g_set_error (error, G_IO_ERROR, (int) g_io_error_from_errno (code), "%s: %s", folder,
                   g_strerror (code));
      return NULL;
    }
  for (guint i = 1; path == NULL || g_file_test (path, G_FILE_TEST_EXISTS); i++)
    {
      g_free (path);
      path = g_strdup_printf ("%s" G_DIR_SEPARATOR_S "%s-%s-%u" QUO_EXPERIMENT_RECORDING_SUFFIX,
                              folder, database, date, i);
    }
  return write_recording (recording, path, error) ? g_steal_pointer (&path) : NULL;
}

/* Fills in the status @input, and returns it. */
static gpointer
work (QuoJob *job, gpointer input, GError **unused)
{
  QuoExperimentTaskStatus *status = input;
  GCancellable *cancellable = quo_job_cancellable (job);

  if (status->is_new)
    {
      quo_experiment_record (status->scenario, status->n_runs, quo_job_report, job, cancellable,
                             &status->recording, &status->error);
      if (status->recording != NULL)
        status->path
          = keep_recording (status->recording, quo_experiment_database_of (status->scenario)->id,
                            &status->save_error);
    }
  else
    {
      g_autoptr (GFile) file = g_file_new_for_path (status->path);

      status->recording = g_file_load_bytes (file, cancellable, NULL, &status->error);
    }
  if (status->recording != NULL)
    {
      GError *error = NULL;

      quo_job_report (1, _ ("Checking the runs…"), job);
      status->summary
        = quo_experiment_summary_new (status->path != NULL ? status->path : _ ("Recording"),
                                      status->recording, &error);
      if (error != NULL)
        {
          g_clear_error (&status->error);
          status->error = error;
        }
    }
  return status;
}

static void
on_done (gpointer result, const GError *unused, gpointer user_data)
{
  g_autoptr (QuoExperimentTask) self = user_data;
  QuoExperimentTaskStatus *status = &self->status;
  QuoExperimentTaskStatus *finished = result;

  status_clear (status);
  *status = *finished;
  *finished = (QuoExperimentTaskStatus){ 0 };
  g_clear_pointer (&self->job, quo_job_stop);

  if (status->summary != NULL)
    status->state = QUO_EXPERIMENT_TASK_DONE;
  else if (g_error_matches (status->error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    status->state = QUO_EXPERIMENT_TASK_CANCELLED;
  else
    status->state = QUO_EXPERIMENT_TASK_FAILED;
  if (status->scenario == NULL && status->summary != NULL)
    status->scenario = quo_scenario_ref (status->summary->scenario);
  if (self->application != NULL)
    g_application_release (g_steal_pointer (&self->application));
  g_signal_emit_by_name (self, "changed");
}

static void
on_progress (const QuoProgress *progress, gpointer user_data)
{
  QuoExperimentTask *self = user_data;

  self->status.fraction = progress->fraction;
  g_free (self->status.activity);
  self->status.activity = g_strdup (progress->text);
  g_signal_emit_by_name (self, "progress");
}

/* Reads @path, or records @scenario if @path is NULL. Either may belong to the old status. */
static void
start (QuoExperimentTask *self, QuoScenario *scenario, const char *path, guint n_runs)
{
  QuoExperimentTaskStatus *input = g_new0 (QuoExperimentTaskStatus, 1);

  input->n_runs = n_runs;
  input->is_new = path == NULL;
  input->path = g_strdup (path);
  input->scenario = scenario != NULL ? quo_scenario_ref (scenario) : NULL;

  status_clear (&self->status);
  self->status.is_new = input->is_new;
  self->status.state = input->is_new ? QUO_EXPERIMENT_TASK_RECORDING : QUO_EXPERIMENT_TASK_READING;
  self->status.scenario = scenario != NULL ? quo_scenario_ref (scenario) : NULL;
  /* The finished runs must be saved even if the last window closes. */
  self->application = g_application_get_default ();
  if (self->application != NULL)
    g_application_hold (self->application);
  self->job = quo_job_start (work, input, status_free, NULL, on_done, g_object_ref (self));
  quo_job_watch (self->job, PROGRESS_INTERVAL_MS, on_progress);
  g_signal_emit_by_name (self, "changed");
}

static void
quo_experiment_task_finalize (GObject *object)
{
  status_clear (&QUO_EXPERIMENT_TASK (object)->status);
  G_OBJECT_CLASS (quo_experiment_task_parent_class)->finalize (object);
}

static void
quo_experiment_task_class_init (QuoExperimentTaskClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_experiment_task_finalize;
  g_signal_new ("changed", QUO_TYPE_EXPERIMENT_TASK, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  g_signal_new ("progress", QUO_TYPE_EXPERIMENT_TASK, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
}

static void
quo_experiment_task_init (QuoExperimentTask *self)
{
}

/**
 * quo_experiment_task_new:
 *
 * Returns: (transfer full): an empty experiment. A busy experiment keeps itself alive, so its owner must
 *   cancel it.
 */
QuoExperimentTask *
quo_experiment_task_new (void)
{
  return g_object_new (QUO_TYPE_EXPERIMENT_TASK, NULL);
}

/**
 * quo_experiment_task_status:
 *
 * Returns: (transfer none): the status, whose members are valid until the next signal
 */
const QuoExperimentTaskStatus *
quo_experiment_task_status (QuoExperimentTask *self)
{
  return &self->status;
}

/**
 * quo_experiment_task_is_busy:
 *
 * Returns: whether the experiment is recording or reading. A cancelled experiment is busy until its servers
 *   have stopped.
 */
gboolean
quo_experiment_task_is_busy (QuoExperimentTask *self)
{
  return self->job != NULL;
}

/**
 * quo_experiment_task_record:
 * @self: must not be busy
 * @scenario: an experiment
 * @n_runs: from 1 to %QUO_EXPERIMENT_RUNS_MAX
 *
 * Runs @scenario on real servers, and saves the recording under a new name in the folder
 * "quorate/recordings" of the user's data directory.
 */
void
quo_experiment_task_record (QuoExperimentTask *self, QuoScenario *scenario, guint n_runs)
{
  g_return_if_fail (!quo_experiment_task_is_busy (self));
  g_return_if_fail (quo_experiment_database_of (scenario) != NULL);

  start (self, scenario, NULL, n_runs);
}

/**
 * quo_experiment_task_read:
 * @self: must not be busy
 * @path: a recording
 * @scenario: (nullable): the recorded experiment, if the caller knows it
 *
 * Summarizes a recording. This starts no server.
 */
void
quo_experiment_task_read (QuoExperimentTask *self, const char *path, QuoScenario *scenario)
{
  g_return_if_fail (!quo_experiment_task_is_busy (self));
  g_return_if_fail (path != NULL);

  start (self, scenario, path, 0);
}

/**
 * quo_experiment_task_cancel:
 *
 * Asks a busy experiment to stop. The runs that have finished are kept and summarized.
 */
void
quo_experiment_task_cancel (QuoExperimentTask *self)
{
  if (self->job == NULL)
    return;
  self->status.is_cancelling = TRUE;
  quo_job_cancel (self->job);
  g_signal_emit_by_name (self, "progress");
}

/**
 * quo_experiment_task_save:
 * @self: must have a recording
 * @path: the file to replace
 *
 * Writes a copy of the recording. If the recording had no file, @path becomes its file.
 */
gboolean
quo_experiment_task_save (QuoExperimentTask *self, const char *path, GError **error)
{
  g_return_val_if_fail (self->status.recording != NULL, FALSE);

  if (!write_recording (self->status.recording, path, error))
    return FALSE;
  if (self->status.path == NULL)
    {
      self->status.path = g_strdup (path);
      g_clear_error (&self->status.save_error);
      g_signal_emit_by_name (self, "changed");
    }
  return TRUE;
}
