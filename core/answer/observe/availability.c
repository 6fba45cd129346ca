/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/availability.h"

#include "answer/observe/control/control-private.h"
#include "answer/observe/waits.h"

QuoServiceCount
quo_run_count_service (QuoRun *run)
{
  g_auto (QuoSurvey) survey = { NULL };

  quo_survey_init (&survey, run, NULL);
  if (survey.n_events == 0)
    return (QuoServiceCount){ 0 };
  if (quo_declaration_is_about (survey.declaration, QUO_ABOUT_COMMIT))
    quo_control_commits (&survey);
  if (quo_declaration_is_about (survey.declaration, QUO_ABOUT_SAGAS))
    quo_control_sagas (&survey);

  QuoClientWaits waits = quo_survey_measure_waits (&survey);

  g_array_unref (waits.open);
  return waits.count;
}

/* Counts the operations of a program or an imported trace. Their traces do not show whether the
 * data asked for a failure, such as a missing key or a conflict, so nothing is counted if one may
 * have. */
QuoServiceCount
quo_run_count_foreign_service (QuoRun *run)
{
  quo_each_call (call, quo_run_trace (run), 0)
    if (call.client < quo_trace_n_nodes (quo_run_trace (run))
        || (call.status == QUO_STATUS_FAILED && call.kind != QUO_OP_WRITE))
      return (QuoServiceCount){ 0 };
  return quo_run_count_service (run);
}
