/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/open-work.h"

#include "answer/observe/control/control-private.h"
#include "answer/observe/finders.h"
#include "sim/pending-events.h"

/* @findings receives what the finders of work report. */
GArray *
quo_run_work (QuoRun *run, GArray *findings)
{
  g_auto (QuoSurvey) survey = { NULL };

  quo_survey_init (&survey, run, findings);
  survey.work = quo_work_array_new ();
  quo_survey_find_work (&survey);
  return survey.work;
}

/* Adds to @work each transaction about which stopped nodes are in doubt. Nobody waits for them. */
void
quo_run_collect_stopped_work (QuoRun *run, GArray *work)
{
  g_auto (QuoSurvey) survey = { NULL };

  quo_survey_init (&survey, run, NULL);
  survey.stopped_work = work;
  if (survey.n_events > 0 && quo_declaration_is_about (survey.declaration, QUO_ABOUT_COMMIT))
    quo_control_commits (&survey);
}

/* If every running node is behind, their reads agree although all of them miss an update. */
gboolean
quo_run_has_current_node (QuoRun *run, const QuoWork *work)
{
  guint n_running = 0;

  for (guint i = 0; i < quo_trace_n_nodes (quo_run_trace (run)) && n_running <= work->nodes->len;
       i++)
    n_running += quo_sim_is_running (quo_run_sim (run), i) ? 1 : 0;
  return n_running > work->nodes->len;
}
