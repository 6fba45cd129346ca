/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Runs that are not simulated. */

#include "run/run-private.h"
#include "run/traits.h"
#include "sim/sim.h"

/**
 * quo_run_new_from_evidence:
 * @evidence: (transfer full) (nullable): another tool's trace
 *
 * Returns: (transfer full) (nullable): a run with a trace and a history; %NULL if
 *   @evidence is %NULL
 */
QuoRun *
quo_run_new_from_evidence (QuoEvidence *evidence)
{
  if (evidence == NULL)
    return NULL;

  g_autoptr (QuoSimConfig) config = quo_evidence_config (evidence);
  QuoRun *self = quo_run_alloc ();

  self->evidence = evidence;
  self->title = g_strdup (quo_evidence_info (evidence)->title);
  config->until = quo_evidence_info (evidence)->end;
  self->sim = quo_sim_new (config);
  quo_evidence_play (evidence, self->sim);
  quo_sim_finish (self->sim);
  /* The monitor of polled replicas adds names to the trace, so it cannot wait for a reader. */
  if (quo_run_has_polled_roles (self))
    quo_run_monitor (self);

  return self;
}

/**
 * quo_run_new_from_history:
 * @history: (transfer none): a recorded history
 * @title: what to call it
 *
 * Returns: (transfer full): a run without a trace or a scenario
 */
QuoRun *
quo_run_new_from_history (QuoHistory *history, const char *title)
{
  g_return_val_if_fail (history != NULL && title != NULL, NULL);

  const QuoOperations *o = quo_history_operations (history);
  QuoRun *self = quo_run_alloc ();

  self->history.value = quo_history_ref (history);
  self->title = g_strdup (title);
  self->history_end = 1;
  for (guint32 i = 0; i < o->n; i++)
    {
      self->history_end = MAX (self->history_end, o->called_at[i]);
      if (o->end[i] != QUO_RANK_NEVER)
        self->history_end = MAX (self->history_end, o->returned_at[i]);
    }

  return self;
}

/* Gives a new run of a typed history the comment that its text begins with, which may be NULL. */
void
quo_run_take_question (QuoRun *self, char *question)
{
  g_return_if_fail (self != NULL && self->question == NULL);

  self->question = question;
}

/* Returns the question of a typed history, or NULL. */
const char *
quo_run_question (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->question;
}
