/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/outage.h"

#include "answer/observe/survey.h"
#include "sim/pending-events.h"
#include "trace/consensus.h"

/* Every pair of nodes is examined, so a larger cluster is not judged. */
#define NODES_MAX 64

/* A protocol without a configuration of members has its own size of a quorum, or needs none. It
 * does not read the state of @node, which may be down at the end of the run. */
static gboolean
reaches_quorum (QuoRun *run, const QuoVoters *voters, guint node)
{
  guint8 side[NODES_MAX] = { 0 };

  if (quo_declaration_find_members (quo_trace_declaration (quo_run_trace (run))) >= 0)
    return quo_voters_side_has_majority (voters, node);
  quo_voters_mark_side (voters, node, side);
  return side[node] && quo_sim_is_quorum (quo_run_sim (run), node, side);
}

static char *
describe_lost_quorum (const QuoVoters *voters, guint n_nodes)
{
  guint n = voters->n;

  if (n == 0)
    return g_strdup (_ ("The cluster has stopped: it has no quorum."));

  guint largest = quo_voters_count_largest_side (voters);

  if (n < n_nodes)
    return g_strdup_printf (
      ngettext ("The cluster has stopped: it has no quorum with at most %u of %u voter connected.",
                "The cluster has stopped: it has no quorum with at most %u of %u voters connected.",
                n),
      largest, n);
  return g_strdup_printf (
    largest == quo_voters_count_running (voters)
      ? ngettext ("The cluster has stopped: it has no quorum with %u of %u node running.",
                  "The cluster has stopped: it has no quorum with %u of %u nodes running.", n)
      : ngettext (
        "The cluster has stopped: it has no quorum with at most %u of %u node connected.",
        "The cluster has stopped: it has no quorum with at most %u of %u nodes connected.", n),
    largest, n);
}

/* Returns a sentence on why the cluster is stopped at @time, or NULL if it is not known to be. */
char *
quo_run_describe_outage (QuoRun *run, QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 position = quo_trace_find (trace, time);
  guint n_nodes = quo_trace_n_nodes (trace), n_running = 0;
  guint8 leads[NODES_MAX] = { 0 };
  gboolean has_quorum = FALSE;

  if (position == 0 || n_nodes > NODES_MAX || quo_run_scenario (run) == NULL)
    return NULL;
  for (guint i = 0; i < n_nodes; i++)
    {
      QuoRoleSpan span = quo_trace_index_span_at (quo_run_index (run), i, position);

      leads[i] = span.role >= 0 && declaration->roles[span.role].meaning == QUO_MEANS_LEADER;
      n_running += span.life == QUO_LIFE_UP ? 1 : 0;
    }
  if (n_running == 0)
    return g_strdup (_ ("The cluster has stopped: no node is running."));
  if (!quo_declaration_is_about (declaration, QUO_ABOUT_LEADER))
    return NULL;

  QuoVoters voters = quo_voters_at (quo_run_index (run), position);

  for (guint i = 0; i < n_nodes; i++)
    {
      if (!reaches_quorum (run, &voters, i))
        continue;
      if (leads[i])
        return NULL;
      has_quorum = TRUE;
    }
  if (has_quorum)
    return g_strdup (_ ("The cluster is waiting for a leader."));
  return describe_lost_quorum (&voters, n_nodes);
}
