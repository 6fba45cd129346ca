/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/investigate.h"

#include "answer/answer-private.h"
#include "answer/experiment/cause-search.h"
#include "answer/experiment/recovery-test.h"
#include "answer/experiment/remedies.h"
#include "run/language.h"

static gboolean
is_set (const volatile gint *flag)
{
  return flag != NULL && g_atomic_int_get (flag);
}

/* Returns FALSE if it is cancelled. */
static gboolean
add_recovery (QuoRun *run, const volatile gint *is_cancelled)
{
  if (quo_run_answer_depth (run) >= QUO_DEPTH_RECOVERY)
    return TRUE;

  g_autoptr (QuoRecovery) recovery = quo_run_test_recovery (run, is_cancelled);

  if (is_set (is_cancelled))
    return FALSE;
  quo_run_add_recovery (run, g_steal_pointer (&recovery), (GDestroyNotify) quo_recovery_free);
  return TRUE;
}

/* Returns FALSE if it is cancelled. */
static gboolean
add_cause (QuoRun *run, QuoEffort effort, const volatile gint *is_cancelled)
{
  if (quo_run_answer_depth (run) >= QUO_DEPTH_CAUSE
      && (effort == QUO_EFFORT_DEFAULT || quo_run_answer (run)->cause != NULL))
    return TRUE;

  g_autoptr (QuoAnswerCause) causes = quo_run_find_causes (run, effort, is_cancelled);

  if (is_set (is_cancelled))
    return FALSE;
  quo_run_add_cause (run, g_steal_pointer (&causes), (GDestroyNotify) quo_answer_cause_free);
  return TRUE;
}

static void
add_remedies (QuoRun *run, QuoEffort effort, const volatile gint *is_cancelled)
{
  if (quo_run_answer_depth (run) >= QUO_DEPTH_REMEDIES
      && (effort == QUO_EFFORT_DEFAULT || quo_run_answer (run)->remedies != NULL))
    return;

  g_autoptr (GPtrArray) remedies = quo_run_find_remedies (run, effort, is_cancelled);

  if (!is_set (is_cancelled))
    quo_run_add_remedies (run, g_steal_pointer (&remedies));
}

/**
 * quo_run_investigate:
 * @is_cancelled: (nullable): a flag that another thread may set
 *
 * Does the experiments up to @depth that apply to @run and have not been done. Any thread may call
 * it. From then on, every new answer of the run includes their results.
 *
 * Returns: (transfer none): the run's answer, which is less deep if the work was cancelled
 */
const QuoAnswer *
quo_run_investigate (QuoRun *run,
                     QuoAnswerDepth depth,
                     QuoEffort effort,
                     const volatile gint *is_cancelled)
{
  QUO_IN_RUN_LANGUAGE (run);

  if (depth >= QUO_DEPTH_RECOVERY && !add_recovery (run, is_cancelled))
    return quo_run_answer (run);

  if (depth >= QUO_DEPTH_CAUSE && !add_cause (run, effort, is_cancelled))
    return quo_run_answer (run);

  if (depth >= QUO_DEPTH_REMEDIES)
    add_remedies (run, effort, is_cancelled);

  return quo_run_answer (run);
}
