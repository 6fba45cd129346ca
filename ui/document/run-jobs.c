/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The work that a document gives to threads: simulating and judging. */

#include "document/document-private.h"

#include "answer/experiment/investigate.h"
#include "run/index.h"
#include "run/steps.h"

typedef struct
{
  QuoScenario *scenario;
  QuoTime until;
  guint32 n_answered_max; /* events; a longer run comes without its answer */
  gboolean is_lesson;
  gboolean is_narrated;
} Simulation;

static void
simulation_free (gpointer data)
{
  Simulation *self = data;

  quo_scenario_unref (self->scenario);
  g_free (self);
}

static void
on_progress (QuoTime done, QuoTime total, gpointer job)
{
  quo_job_report_fraction (total > 0 ? (double) done / (double) total : 0, job);
}

static void
investigate_lesson (QuoRun *run, const volatile gint *is_cancelled)
{
  if (quo_run_status (run) == QUO_SIM_MORE || quo_run_n_events (run) > QUO_ANSWERED_AT_ONCE)
    return;
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, is_cancelled);
  for (guint i = 0; i < quo_scenario_n_story (quo_run_scenario (run)); i++)
    quo_run_investigate (quo_run_of_step (run, i, is_cancelled), QUO_DEPTH_CAUSE,
                         QUO_EFFORT_DEFAULT, is_cancelled);
}

static gpointer
simulate (QuoJob *job, gpointer input, GError **error)
{
  const Simulation *self = input;
  QuoRun *run
    = quo_run_new (self->scenario, self->until, quo_job_cancel_flag (job), on_progress, job);

  if (run == NULL || quo_job_is_cancelled (job))
    return run;
  /* Otherwise the first seek and the marks on the time line would hold up a frame. */
  quo_run_prepare_replay (run, quo_job_cancel_flag (job));
  quo_run_index (run);
  quo_run_relevance (run);
  quo_run_monitor (run);
  for (guint i = 0; i < quo_scenario_n_story (self->scenario); i++)
    quo_run_story (quo_run_of_step (run, i, quo_job_cancel_flag (job)), i);
  /* A run of usual size is shown together with its verdicts. */
  if (!quo_job_is_cancelled (job))
    quo_run_preview_verdicts (run);
  if (!quo_job_is_cancelled (job) && quo_run_n_events (run) <= self->n_answered_max)
    quo_run_prepare_answer (run);
  if (!quo_job_is_cancelled (job) && self->is_lesson)
    investigate_lesson (run, quo_job_cancel_flag (job));
  if (!quo_job_is_cancelled (job) && self->is_narrated)
    quo_run_narrate (run, quo_job_cancel_flag (job));
  return run;
}

static QuoJob *
start (Simulation simulation, QuoJobDone done, gpointer user_data)
{
  quo_scenario_ref (simulation.scenario);
  return quo_job_start (simulate, g_memdup2 (&simulation, sizeof simulation), simulation_free,
                        (GDestroyNotify) quo_run_unref, done, user_data);
}

/* Simulates up to @until ns, or to the scenario's end. @done gets a QuoRun or NULL. */
QuoJob *
quo_simulation_start (QuoScenario *scenario, QuoTime until, QuoJobDone done, gpointer user_data)
{
  return start ((Simulation){ scenario, until, QUO_ANSWERED_AT_ONCE }, done, user_data);
}

/* As quo_simulation_start(), but prepares the answer of a run of any length. */
QuoJob *
quo_simulation_start_answered (QuoScenario *scenario,
                               QuoTime until,
                               QuoJobDone done,
                               gpointer user_data)
{
  return start ((Simulation){ scenario, until, G_MAXUINT32 }, done, user_data);
}

/* As quo_simulation_start(), but also finds the cause, so that a lesson does not change on screen. */
QuoJob *
quo_simulation_start_lesson (QuoScenario *scenario,
                             QuoTime until,
                             QuoJobDone done,
                             gpointer user_data)
{
  return start ((Simulation){ scenario, until, QUO_ANSWERED_AT_ONCE, TRUE }, done, user_data);
}

/* As quo_simulation_start_answered(), but also finds the moments, so that playback keeps its
 * sentence. */
QuoJob *
quo_simulation_start_narrated (QuoScenario *scenario,
                               QuoTime until,
                               QuoJobDone done,
                               gpointer user_data)
{
  return start ((Simulation){ scenario, until, G_MAXUINT32, .is_narrated = TRUE }, done, user_data);
}

typedef struct
{
  QuoRun *run;
  QuoVerdicts *known;
  QuoModel model;
} Judging;

static void
judging_free (gpointer data)
{
  Judging *self = data;

  g_clear_pointer (&self->known, quo_verdicts_unref);
  quo_run_release (self->run);
  g_free (self);
}

static gpointer
judge (QuoJob *job, gpointer input, GError **error)
{
  const Judging *self = input;
  const volatile gint *is_cancelled = quo_job_cancel_flag (job);

  if (self->known == NULL)
    return quo_run_check_all (self->run, is_cancelled, quo_job_stage (job));
  return quo_verdicts_find_violations (self->known, self->run, self->model, is_cancelled);
}

/* Judges what the clients saw. With @known verdicts, it looks for all answers that break
 * @model instead. @done gets the QuoVerdicts. */
QuoJob *
quo_judging_start (QuoRun *run,
                   QuoVerdicts *known,
                   QuoModel model,
                   QuoJobDone done,
                   gpointer user_data)
{
  Judging *self = g_new (Judging, 1);

  self->run = quo_run_hold (run);
  self->known = known != NULL ? quo_verdicts_ref (known) : NULL;
  self->model = model;
  return quo_job_start (judge, self, judging_free, (GDestroyNotify) quo_verdicts_unref, done,
                        user_data);
}
