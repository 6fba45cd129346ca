/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "election.h"

#include <glib/gi18n.h>

#define ELECTION_SECONDS 60

/* Twice the longest latency that any link has during the run. The servers' timeouts must be
 * longer than this, or a slow link would act like a partition. */
guint
quo_election_round_trip_ms (const QuoExperimentPlan *plan)
{
  QuoTime longest = 0;

  for (guint i = 0; i < plan->n_steps; i++)
    if (plan->steps[i].kind == QUO_EXPERIMENT_LATENCY)
      for (guint from = 0; from < plan->n_nodes; from++)
        for (guint to = 0; to < plan->n_nodes; to++)
          longest = MAX (longest, plan->steps[i].latency[from][to]);
  return (guint) (2 * MIN (longest, QUO_EXPERIMENT_TIME_MAX) / QUO_MILLISECOND);
}

/* Whether the node is up, and forms a majority with the running nodes that it can reach. */
gboolean
quo_election_reaches_majority (QuoExperimentCluster *cluster, guint node)
{
  guint n_nodes = quo_experiment_cluster_plan (cluster)->n_nodes;
  guint n_votes = 0;

  for (guint other = 0; other < n_nodes; other++)
    if (quo_experiment_cluster_is_up (cluster, other)
        && (other == node || quo_experiment_cluster_is_linked (cluster, node, other)))
      n_votes++;
  return quo_experiment_cluster_is_up (cluster, node) && n_votes > n_nodes / 2;
}

/* Calls campaign, with the node as its data, until it reports that the node leads. Fails at once
 * if the node cannot win an election. */
gboolean
quo_election_await_leader (QuoExperimentCluster *cluster,
                           guint node,
                           QuoExperimentCondition campaign,
                           GError **error)
{
  const QuoExperimentPlan *plan = quo_experiment_cluster_plan (cluster);
  g_autofree char *what = NULL;

  if (!quo_election_reaches_majority (cluster, node))
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                   _ ("%s cannot promote %s, because that node is down or cannot reach a majority"),
                   plan->database->name, plan->nodes[node]);
      return FALSE;
    }

  what = g_strdup_printf (_ ("the election of %s"), plan->nodes[node]);
  return quo_experiment_cluster_wait (cluster, campaign, GUINT_TO_POINTER (node), ELECTION_SECONDS,
                                      what, error);
}
