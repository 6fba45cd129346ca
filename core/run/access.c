/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a run consists of. Judges and measures read it through these functions. */

#include "run/run-private.h"
#include "scenario/origin.h"

#include "base/gettext.h"
#include "extern/extern.h"

/**
 * quo_run_scenario:
 * @self: a run
 *
 * Returns: (transfer none) (nullable): what was simulated
 */
QuoScenario *
quo_run_scenario (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->scenario;
}

/**
 * quo_run_trace:
 * @self: a run
 *
 * Returns: (transfer none) (nullable): what happened
 */
QuoTrace *
quo_run_trace (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->sim != NULL ? quo_sim_trace (self->sim) : NULL;
}

/**
 * quo_run_sim:
 * @self: a run
 *
 * Returns: (transfer none) (nullable): the engine where it stopped
 */
QuoSim *
quo_run_sim (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->sim;
}

/**
 * quo_run_status:
 * @self: a run
 *
 * Returns: why it stopped; %QUO_SIM_MORE when it can be extended
 */
QuoSimStatus
quo_run_status (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, QUO_SIM_CANCELLED);

  return self->status;
}

/**
 * quo_run_end:
 * @self: a run
 *
 * Returns: how far it got, ns
 */
QuoTime
quo_run_end (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->sim != NULL ? quo_trace_end (quo_sim_trace (self->sim)) : self->history_end;
}

/**
 * quo_run_program_warning:
 * @self: a run
 *
 * Returns: (transfer full) (nullable): as quo_extern_warning()
 */
char *
quo_run_program_warning (QuoRun *self)
{
  QuoExtern *programs = self->sim != NULL ? quo_sim_get_config (self->sim)->programs : NULL;

  return programs != NULL ? quo_extern_warning (programs) : NULL;
}

/**
 * quo_run_title:
 * @self: a run
 *
 * Returns: (transfer none): the title of its scenario, trace or history
 */
const char *
quo_run_title (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->scenario != NULL ? quo_scenario_title (self->scenario) : self->title;
}

/**
 * quo_run_summary:
 * @self: a run
 *
 * Returns: (transfer none): the scenario's summary, or else the kind of input, translated
 */
const char *
quo_run_summary (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  if (self->scenario != NULL)
    return quo_scenario_current_summary (self->scenario);

  return self->sim != NULL ? _(quo_trace_declaration (quo_run_trace (self))->title)
                           : _("A recorded history");
}

/**
 * quo_run_n_events:
 * @self: a run
 *
 * Returns: the length of its trace; 0 without a trace
 */
guint32
quo_run_n_events (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->sim != NULL ? quo_trace_length (quo_sim_trace (self->sim)) : 0;
}

/**
 * quo_run_evidence:
 * @self: a run
 *
 * Returns: (transfer none) (nullable): how its trace was read from a file
 */
const QuoEvidenceInfo *
quo_run_evidence (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->evidence != NULL ? quo_evidence_info (self->evidence) : NULL;
}

/**
 * quo_run_is_cut_short:
 * @self: a run
 *
 * Returns: whether it stopped at one of its limits, before its end
 */
gboolean
quo_run_is_cut_short (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, FALSE);

  return quo_sim_status_is_limit (self->status)
         || (self->status == QUO_SIM_DONE && self->scenario != NULL
             && self->scenario->time_limit < self->scenario->until);
}
