/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A plan comes from the trace of the scenario's simulation. The simulator has already resolved
 * selectors, repetitions, random faults and workloads, so both runs perform the same steps.
 */

#include "base/each.h"
#include "base/gettext.h"
#include "experiment/plan-private.h"
#include "run/run.h"
#include "scenario/experiment.h"
#include "sim/sim.h"

/* Five servers with the default timers need about 50000 events for the longest script. */
#define EVENTS_MAX 1000000

static QuoPlanner *
planner_new (QuoScenario *scenario, GError **error)
{
  QuoPlanner *self = g_new0 (QuoPlanner, 1);

  self->plan.database = quo_experiment_database_of (scenario);
  self->plan.scenario = quo_scenario_ref (scenario);
  self->plan.n_nodes = quo_scenario_n_nodes (scenario);
  self->plan.until = quo_run_planned_end (scenario);
  self->plan.remarks = g_ptr_array_new_with_free_func (g_free);
  self->plan.simulated = quo_scenario_ref (scenario);
  self->plan.is_tested = TRUE;
  self->steps = g_array_new (FALSE, TRUE, sizeof (QuoExperimentStep));
  self->keys = g_ptr_array_new ();
  self->accesses = g_ptr_array_new_with_free_func (g_free);
  self->texts = g_string_chunk_new (1024);
  self->settings = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
  self->root = quo_scenario_json (scenario);
  self->error = error;
  quo_planner_read_settings (self);
  return self;
}

static void
add_participants (QuoPlanner *self)
{
  QuoExperimentPlan *plan = &self->plan;
  QuoExperimentClient *clients = g_new0 (QuoExperimentClient, self->config->n_clients);

  plan->nodes = g_new0 (const char *, plan->n_nodes + 1);
  for (guint i = 0; i < plan->n_nodes; i++)
    {
      g_autofree char *name = quo_scenario_participant (plan->scenario, i);

      plan->nodes[i] = quo_planner_intern (self, name);
    }
  for (guint i = 0; i < self->config->n_clients; i++)
    clients[i] = (QuoExperimentClient){ quo_planner_intern (self, self->config->client_labels[i]),
                                        self->config->clients[i].timeout };
  plan->n_clients = self->config->n_clients;
  plan->clients = clients;
}

/* The default end of a simulation is at least 10 s, but real servers need not idle until then. */
static QuoTime
find_end (const QuoPlanner *self)
{
  QuoTime end = 0;

  if (quo_json_get (self->root, "until") != NULL)
    return self->plan.until;
  quo_each (const QuoExperimentStep, step, self->steps)
    end = MAX (end, step->ended_at);
  return MIN (end + QUO_SECOND, self->plan.until);
}

static gboolean
simulate (QuoPlanner *self)
{
  self->config->until = self->plan.until;

  g_autoptr (QuoSim) sim = quo_sim_new (self->config);
  QuoSimStatus status = quo_sim_run (sim, self->plan.until, EVENTS_MAX, NULL);

  if (!quo_planner_add_steps (self, quo_sim_trace (sim)))
    return FALSE;
  if (status != QUO_SIM_DONE && status != QUO_SIM_QUIET)
    return quo_planner_refuse (self, quo_json_get (self->root, "limits"),
                               _ ("the simulation of an experiment must finish within its “limits” "
                                  "and within %u events"),
                               EVENTS_MAX);
  if (self->accesses->len == 0)
    return quo_planner_refuse (self, quo_json_get (self->root, "script"),
                               _ ("an experiment needs at least one client operation"));

  if (!quo_planner_check_promotions (self, sim))
    return FALSE;

  self->plan.until = find_end (self);
  quo_planner_assess (self, sim);
  return TRUE;
}

/**
 * quo_experiment_plan_new:
 * @scenario: an experiment
 * @error: a %QUO_SCENARIO_ERROR that names and locates what real servers cannot do
 *
 * Simulates @scenario and translates its operations and faults. No process is started.
 *
 * Returns: (transfer full) (nullable): the plan
 */
QuoExperimentPlan *
quo_experiment_plan_new (QuoScenario *scenario, GError **error)
{
  g_return_val_if_fail (scenario != NULL, NULL);

  if (quo_experiment_database_of (scenario) == NULL)
    {
      quo_experiment_refuse (scenario, quo_scenario_json (scenario),
                             _ ("the scenario is not an experiment: it has no “experiment” key"),
                             error);
      return NULL;
    }

  QuoPlanner *self = planner_new (scenario, error);
  g_autoptr (QuoExperimentPlan) plan = &self->plan;

  if (!quo_planner_check_size (self))
    return NULL;

  g_autoptr (QuoSimConfig) config = quo_planner_derive_options (self);

  add_participants (self);
  if (!quo_planner_check_features (self) || !simulate (self))
    return NULL;

  plan->n_keys = self->keys->len;
  g_ptr_array_add (self->keys, NULL);
  plan->keys = (const char **) self->keys->pdata;
  plan->n_steps = self->steps->len;
  plan->steps = &g_array_index (self->steps, QuoExperimentStep, 0);
  self->config = NULL;
  self->error = NULL;
  return g_steal_pointer (&plan);
}

void
quo_experiment_plan_free (QuoExperimentPlan *self)
{
  QuoPlanner *planner = (QuoPlanner *) self;

  if (self == NULL)
    return;
  quo_scenario_unref (self->scenario);
  g_free (self->nodes);
  g_free ((QuoExperimentClient *) self->clients);
  g_ptr_array_unref (self->remarks);
  quo_scenario_unref (self->simulated);
  g_array_unref (planner->steps);
  g_ptr_array_unref (planner->keys);
  g_ptr_array_unref (planner->accesses);
  g_string_chunk_free (planner->texts);
  g_hash_table_unref (planner->settings);
  g_free (planner);
}
