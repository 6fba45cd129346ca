/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/node/caps.h"

#include "base/gettext.h"
#include "contract/conditions.h"
#include "contract/exercise.h"
#include "sim/sim-private.h"

/**
 * quo_cluster_reach_cap:
 * @self: a cluster
 * @node: index of the node at which the cap took effect
 * @cap: index of a declared cap
 *
 * Records the first time that the cap takes effect. The invariants that the cap names are not
 * checked afterwards.
 */
void
quo_cluster_reach_cap (QuoCluster *self, guint node, guint cap)
{
  g_return_if_fail (cap < QUO_CAPS_MAX && self->sim->declaration->caps != NULL);

  if (self->caps.reached[cap].is_reached)
    return;
  self->caps.reached[cap] = (QuoReachedCap){ TRUE, node, self->sim->now };
  self->sim->violated |= self->sim->declaration->caps[cap].invariants;
}

/**
 * quo_node_reach_cap:
 * @self: a node
 * @cap: index of a declared cap
 *
 * See quo_cluster_reach_cap().
 */
void
quo_node_reach_cap (QuoNode *self, guint cap)
{
  quo_cluster_reach_cap (&self->sim->cluster, self->index, cap);
}

/**
 * quo_cluster_skip_check:
 * @self: a cluster
 * @invariant: index of a declared invariant
 * @reason: a static clause marked with N_()
 *
 * Records that the monitor cannot make a check that is due. The invariant is then undecided,
 * unless another check finds a violation.
 */
void
quo_cluster_skip_check (QuoCluster *self, guint invariant, const char *reason)
{
  g_return_if_fail (invariant < QUO_INVARIANTS_MAX && reason != NULL);

  if (self->caps.skipped[invariant].reason == NULL)
    self->caps.skipped[invariant] = (QuoSkippedCheck){ reason, self->sim->now };
}

/**
 * quo_cluster_exercise:
 * @self: a cluster
 * @invariant: index of a declared invariant
 *
 * Records that an event of the kind that the invariant constrains has occurred, such as a write or
 * an election. Without one, the invariant holds vacuously.
 */
void
quo_cluster_exercise (QuoCluster *self, guint invariant)
{
  g_return_if_fail (invariant < QUO_INVARIANTS_MAX);

  self->caps.exercised |= 1U << invariant;
}

/* Says where and when a cap first took effect. */
static char *
explain_cap (QuoSim *self, guint cap)
{
  const QuoReachedCap *reached = &self->cluster.caps.reached[cap];
  const QuoCapSpec *spec = &self->declaration->caps[cap];
  g_autofree char *time = quo_time_format_short (reached->time, 4);
  g_autofree char *value = g_strdup_printf ("%" G_GUINT64_FORMAT, spec->value);

  /* Translators: a node, the ID and value of a limit, a time, and a clause with the effect. */
  return g_strdup_printf (_ ("%s reached the built-in limit “%s” (%s) at %s, so %s"),
                          quo_sim_label (self, reached->node), spec->id, value, time,
                          _ (spec->effect));
}

static gboolean
is_violated (QuoSim *self, guint invariant)
{
  for (guint i = 0; i < quo_sim_n_violations (self); i++)
    if (quo_sim_violation (self, i)->invariant == invariant)
      return TRUE;

  return FALSE;
}

/**
 * quo_sim_is_exercised:
 * @self: a simulation
 * @invariant: index of a declared invariant
 *
 * Returns: whether the run gave the invariant anything to check. The run of a program has its own
 *   rules, and an imported trace does not tell, so this is %TRUE for both.
 */
gboolean
quo_sim_is_exercised (QuoSim *self, guint invariant)
{
  g_return_val_if_fail (invariant < QUO_INVARIANTS_MAX, FALSE);

  return (self->cluster.caps.exercised >> invariant & 1) != 0 || is_violated (self, invariant)
         || self->declaration->has_programs || !self->is_started;
}

/* Returns the index of a cap that has ended the checks of @invariant, or -1. */
static int
find_stopping_cap (QuoSim *self, guint invariant)
{
  const QuoCapSpec *caps = self->declaration->caps;

  for (int i = 0; caps != NULL && caps[i].id != NULL; i++)
    if (self->cluster.caps.reached[i].is_reached && (caps[i].invariants >> invariant & 1) != 0)
      return i;

  return -1;
}

/**
 * quo_sim_explain_undecided:
 * @self: a simulation
 * @invariant: index of a declared invariant
 *
 * Returns: (transfer full) (nullable): why the invariant was not checked throughout the run,
 *   translated; %NULL if it was, if it is violated, or if the options disable it
 */
char *
quo_sim_explain_undecided (QuoSim *self, guint invariant)
{
  g_return_val_if_fail (invariant < QUO_INVARIANTS_MAX, NULL);

  const QuoSkippedCheck *skipped = &self->cluster.caps.skipped[invariant];
  int cap = find_stopping_cap (self, invariant);

  if ((cap < 0 && skipped->reason == NULL) || is_violated (self, invariant))
    return NULL;

  g_autofree char *disabled = quo_invariant_unmet_condition (self->config, invariant);

  if (disabled != NULL)
    return NULL;
  if (skipped->reason == NULL)
    return explain_cap (self, (guint) cap);

  g_autofree char *time = quo_time_format_short (skipped->time, 4);

  /* Translators: a time, then a clause with the reason. */
  return g_strdup_printf (_ ("a check was skipped at %s, because %s"), time, _ (skipped->reason));
}

/**
 * quo_sim_describe_undecided:
 * @self: (nullable): a simulation
 * @invariants: 1 << index for each invariant of interest, or %QUO_ALL_INVARIANTS
 *
 * Returns: (transfer full) (nullable): the first of them that is undecided, with the reason,
 *   translated; %NULL if there is none
 */
char *
quo_sim_describe_undecided (QuoSim *self, guint64 invariants)
{
  const QuoInvariantSpec *specs = self != NULL ? self->declaration->invariants : NULL;

  for (guint i = 0; specs != NULL && specs[i].id != NULL; i++)
    {
      g_autofree char *reason
        = (invariants >> i & 1) != 0 ? quo_sim_explain_undecided (self, i) : NULL;

      if (reason != NULL)
        /* Translators: an invariant, then the reason. */
        return g_strdup_printf (_ ("%s is undecided: %s"), specs[i].id, reason);
    }

  return NULL;
}

/**
 * quo_sim_describe_caps:
 * @self: a simulation
 *
 * Returns: (transfer full) (nullable): every cap that took effect and every undecided invariant,
 *   translated; %NULL if there is none
 */
char *
quo_sim_describe_caps (QuoSim *self)
{
  const QuoCapSpec *caps = self->declaration->caps;
  const QuoInvariantSpec *invariants = self->declaration->invariants;
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; caps != NULL && caps[i].id != NULL; i++)
    if (self->cluster.caps.reached[i].is_reached)
      g_ptr_array_add (parts, explain_cap (self, i));
  for (guint i = 0; invariants != NULL && invariants[i].id != NULL; i++)
    {
      g_autofree char *reason = quo_sim_explain_undecided (self, i);

      if (reason == NULL)
        continue;
      g_ptr_array_add (parts, self->cluster.caps.skipped[i].reason != NULL
                                ? quo_sim_describe_undecided (self, G_GUINT64_CONSTANT (1) << i)
                                : g_strdup_printf (_ ("%s is undecided"), invariants[i].id));
    }
  if (parts->len == 0)
    return NULL;
  g_ptr_array_add (parts, NULL);

  return g_strjoinv ("; ", (char **) parts->pdata);
}
