/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/traits.h"

static const QuoRecordingInfo *
recording_of (QuoRun *self)
{
  const QuoEvidenceInfo *info = self != NULL ? quo_run_evidence (self) : NULL;

  return info != NULL ? info->recording : NULL;
}

/**
 * quo_run_has_unobserved_messages:
 * @self: (nullable): a run
 *
 * Returns: whether nodes exchanged messages that the trace lacks, so that it cannot show that two
 *   events are concurrent
 */
gboolean
quo_run_has_unobserved_messages (QuoRun *self)
{
  return recording_of (self) != NULL;
}

/**
 * quo_run_has_polled_roles:
 * @self: (nullable): a run
 *
 * Returns: whether roles were learned by polling, so that a note names each change
 */
gboolean
quo_run_has_polled_roles (QuoRun *self)
{
  return recording_of (self) != NULL;
}

/**
 * quo_run_has_unscripted_faults:
 * @self: (nullable): a run
 *
 * Returns: whether faults were injected that only the trace lists, because there is no script
 */
gboolean
quo_run_has_unscripted_faults (QuoRun *self)
{
  return recording_of (self) != NULL;
}

/**
 * quo_run_is_foreign_trace:
 * @self: (nullable): a run
 *
 * Returns: whether another tool wrote the trace, which need not have clients
 */
gboolean
quo_run_is_foreign_trace (QuoRun *self)
{
  return self != NULL && quo_run_evidence (self) != NULL && recording_of (self) == NULL;
}

/**
 * quo_run_is_interrupted:
 * @self: (nullable): a run
 *
 * Returns: whether its observation ended before the run did
 */
gboolean
quo_run_is_interrupted (QuoRun *self)
{
  return recording_of (self) != NULL && recording_of (self)->is_interrupted;
}

/**
 * quo_run_n_repetitions:
 * @self: (nullable): a run
 *
 * Returns: how many runs of the same scenario its file holds; 0 if the file's sections are not
 *   repetitions
 */
guint
quo_run_n_repetitions (QuoRun *self)
{
  return recording_of (self) != NULL ? quo_run_evidence (self)->sections->len : 0;
}

/**
 * quo_run_database:
 * @self: (nullable): a run
 * @ret_version: (out) (optional): the version of the server
 *
 * Returns: (nullable): the name of the real database that it ran on
 */
const char *
quo_run_database (QuoRun *self, const char **ret_version)
{
  const QuoRecordingInfo *recording = recording_of (self);

  if (ret_version != NULL)
    *ret_version = recording != NULL ? recording->version : NULL;
  return recording != NULL ? recording->name : NULL;
}

/**
 * quo_run_recorded_scenario:
 * @self: (nullable): a run
 *
 * Returns: (nullable): the JSON of the scenario that real servers ran
 */
const char *
quo_run_recorded_scenario (QuoRun *self)
{
  return recording_of (self) != NULL ? recording_of (self)->scenario : NULL;
}
