/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "input/english.h"

#include "base/gettext.h"
#include "run/language.h"
#include "scenario/program.h"

/* A pipe cannot be read again. */
static gboolean
is_stored (const char *path)
{
  return path != NULL && g_file_test (path, G_FILE_TEST_IS_REGULAR | G_FILE_TEST_IS_DIR);
}

/**
 * quo_run_can_be_english:
 * @history_path: (nullable): the file that a run without a trace was read from
 *
 * A user's programs are not started again, because they might behave differently.
 *
 * Returns: whether @run has another language, and quo_run_new_in_english() can make it again
 */
gboolean
quo_run_can_be_english (QuoRun *run, const char *history_path)
{
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  if (!quo_language_has_catalog () || quo_run_is_english (run))
    return FALSE;
  if (quo_run_scenario (run) != NULL)
    return !quo_scenario_has_programs (quo_run_scenario (run));
  if (info == NULL)
    return is_stored (history_path);
  return info->text != NULL || info->recording != NULL || is_stored (info->path);
}

static QuoRun *
read_file (const char *path, const QuoEvidenceOptions *options, GError **error)
{
  g_autoptr (QuoLoader) loader = quo_loader_open (path, options, error);

  if (loader == NULL || !quo_loader_require (loader, QUO_INPUT_TRACE | QUO_INPUT_HISTORY, error))
    return NULL;

  g_autoptr (QuoLoaded) loaded = quo_loader_read (loader, options, error);

  return loaded != NULL ? quo_run_ref (loaded->run) : NULL;
}

static QuoRun *
read_again (QuoRun *run, const char *history_path, const QuoReadingOptions *reading, GError **error)
{
  QUO_LANGUAGE_SCOPE (TRUE);
  const QuoEvidenceInfo *info = quo_run_evidence (run);

  if (info == NULL)
    return read_file (history_path, &(QuoEvidenceOptions){ .reading = *reading }, error);

  QuoEvidenceOptions options = info->options;

  options.reading = *reading;
  if (info->recording != NULL)
    return quo_run_new_from_evidence (quo_evidence_read_run (info, options.section, error));
  if (info->text != NULL)
    return quo_run_new_from_evidence (
      quo_evidence_read (info->name, info->text, strlen (info->text), &options, error));
  return read_file (info->path, &options, error);
}

/* The events and operations that a caller has selected must still exist. */
static gboolean
has_same_size (QuoRun *one, QuoRun *other)
{
  return quo_run_n_events (one) == quo_run_n_events (other)
         && quo_history_operations (quo_run_history (one))->n
              == quo_history_operations (quo_run_history (other))->n;
}

/**
 * quo_run_new_in_english:
 * @run: one for which quo_run_can_be_english() is true
 * @history_path: (nullable): as for that function
 * @reading: the conventions of that file, and a flag that cancels the work
 *
 * Returns: (transfer full) (nullable): a run with the same events; %NULL with @error set. After a
 *   cancellation, the run may be incomplete.
 */
QuoRun *
quo_run_new_in_english (QuoRun *run,
                        const char *history_path,
                        const QuoReadingOptions *reading,
                        GError **error)
{
  if (quo_run_scenario (run) != NULL)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_in_english (quo_run_scenario (run));
      QuoTime until = quo_run_status (run) == QUO_SIM_MORE ? quo_run_end (run) : QUO_TIME_NEVER;

      return quo_run_new (scenario, until, reading->is_cancelled, NULL, NULL);
    }

  g_autoptr (QuoRun) english = read_again (run, history_path, reading, error);

  if (english == NULL || has_same_size (run, english))
    return g_steal_pointer (&english);
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                       _ ("The file has changed since it was opened; open it again"));
  return NULL;
}
