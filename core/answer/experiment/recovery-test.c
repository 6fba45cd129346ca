/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/recovery-test.h"

#include "answer/experiment/recovery-fork.h"
#include "answer/observe/grades.h"
#include "answer/observe/settled.h"
#include "answer/recovery-private.h"
#include "base/each.h"
#include "run/index.h"
#include "run/run-private.h"
#include "run/scripted-delivery.h"
#include "scenario/program.h"
#include "sim/results/cost.h"
#include "sim/sim.h"
#include "trace/fault-spans.h"

/* Each stopped node costs one more trial, so only a small run is searched for needless repairs. */
#define SPARING_FAULTS_MAX 6
#define SPARING_EVENTS_MAX 20000

/* A protocol's state cannot be copied, but the same scenario gives the same run. The copy's
 * expectations are not judged. */
static QuoRecovery *
try_on_rerun (QuoRun *run, const GArray *spared, guint64 *cost, const volatile gint *is_cancelled)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (run->scenario);
  g_autoptr (QuoRun) copy = quo_run_alloc ();

  config->until = quo_sim_get_config (run->sim)->until;
  copy->scenario = quo_scenario_ref (run->scenario);
  copy->sim = quo_sim_new (config);
  copy->status = quo_sim_run (copy->sim, quo_run_end (run), 0, is_cancelled);
  if (copy->status == QUO_SIM_CANCELLED || quo_sim_status_is_limit (copy->status))
    return quo_recovery_new ();

  QuoRecovery *self = quo_recovery_try (copy, spared, is_cancelled);

  *cost += quo_sim_trial_cost (copy->sim);
  return self;
}

static QuoRecovery *
try_on_copy (QuoRun *run, const GArray *spared, const volatile gint *is_cancelled)
{
  QuoRecovery *result = quo_recovery_try_in_child (run, spared, is_cancelled);
  guint64 cost = 0;

  return result != NULL ? result : try_on_rerun (run, spared, &cost, is_cancelled);
}

static gboolean
is_impaired (const QuoRecovery *self)
{
  quo_each (const QuoWork, work, self->work)
    if (work->closed == QUO_TIME_NEVER)
      return TRUE;
  return self->n_reads_served < self->n_reads || self->n_writes_served < self->n_writes;
}

static gboolean
is_testable (QuoRun *run)
{
  return run->scenario != NULL && !quo_scenario_has_programs (run->scenario)
         && run->status != QUO_SIM_CANCELLED;
}

/* The run and its copy share the memory limit. */
static gboolean
cannot_continue (QuoRun *run)
{
  return quo_run_is_cut_short (run) || quo_run_has_scripted_delivery (run)
         || quo_sim_bytes (run->sim) >= quo_sim_get_config (run->sim)->max_bytes / 2;
}

static QuoTime
measure_repair (const QuoRecovery *self, const QuoRecovery *repaired)
{
  QuoTime settled = quo_recovery_settling_time (repaired);

  return settled != QUO_TIME_NEVER ? MAX (settled - self->watched_until, 0) : 0;
}

static gboolean
has_recovered (const QuoRecovery *self)
{
  return self->state == QUO_RECOVERY_SETTLED && !quo_recovery_has_failed (self);
}

/* Leaves out each restart that the system does not need, the latest first. One repair remains. */
static void
spare_nodes (QuoRecovery *self, QuoRun *run, const volatile gint *is_cancelled)
{
  g_autoptr (GArray) spared = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = self->faults->len; i-- > 0 && spared->len + 1 < self->faults->len;)
    {
      const QuoFaultSpan *span
        = quo_trace_fault_of (quo_run_index (run), g_array_index (self->faults, guint32, i));

      if (span == NULL || (span->kind & QUO_FAULTS_STOPPING) == 0)
        continue;
      g_array_prepend_val (spared, span->node);

      g_autoptr (QuoRecovery) trial = try_on_copy (run, spared, is_cancelled);

      if (has_recovered (trial))
        self->spared_repair_time = measure_repair (self, trial);
      else
        g_array_remove_index (spared, 0);
    }
  if (spared->len > 0)
    self->spared = g_steal_pointer (&spared);
}

/* Like quo_run_test_recovery(), but tries no repair. Adds the cost of the copy to @cost. */
QuoRecovery *
quo_run_test_unaided_recovery (QuoRun *run, guint64 *cost, const volatile gint *is_cancelled)
{
  if (!is_testable (run))
    return NULL;
  return cannot_continue (run) ? quo_recovery_new () : try_on_rerun (run, NULL, cost, is_cancelled);
}

/**
 * quo_run_test_recovery:
 * @is_cancelled: (nullable): the result is incomplete if another thread sets this flag
 *
 * Returns: (transfer full) (nullable): %NULL unless @run simulates a built-in protocol
 */
QuoRecovery *
quo_run_test_recovery (QuoRun *run, const volatile gint *is_cancelled)
{
  if (!is_testable (run))
    return NULL;
  if (cannot_continue (run))
    return quo_recovery_new ();

  QuoRecovery *self = try_on_copy (run, NULL, is_cancelled);

  if (!is_impaired (self))
    g_array_set_size (self->faults, 0);
  if (self->faults->len == 0)
    return self;

  /* The probes have changed the first copy: reads repair replicas, and writes open new work. */
  g_autoptr (GArray) nobody = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoRecovery *repaired = try_on_copy (run, nobody, is_cancelled);

  quo_recovery_details (self)->repaired = repaired;
  self->after_repair = repaired->state;
  self->repair_time = measure_repair (self, repaired);

  gboolean is_small
    = self->faults->len <= SPARING_FAULTS_MAX && quo_run_n_events (run) <= SPARING_EVENTS_MAX;

  if (is_small && quo_recovery_has_failed (self) && has_recovered (repaired))
    spare_nodes (self, run, is_cancelled);
  return self;
}
