/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/outage.h"

#include "answer/observe/survey.h"
#include "sim/fault-log.h"

/* Every pair of nodes is examined, so a larger cluster is not judged. */
#define NODES_MAX 64

typedef struct
{
  QuoTraceIndex *index;
  guint32 event;
  guint n_nodes;
  guint8 is_running[NODES_MAX];
} Instant;

/* Returns a node whose final state tells the quorums of the whole run, or QUO_ANYBODY. A command may
 * have changed them, and a node outside the cluster knows none. */
static guint
find_member (QuoRun *run, guint n_nodes)
{
  guint8 all[NODES_MAX];
  guint n_commands = 0;

  memset (all, TRUE, sizeof all);
  quo_trace_index_marks (quo_run_index (run), QUO_EVENT_COMMAND, &n_commands);
  for (guint i = 0; i < n_nodes && n_commands == 0; i++)
    if (quo_sim_is_running (quo_run_sim (run), i) && quo_sim_is_quorum (quo_run_sim (run), i, all))
      return i;
  return QUO_ANYBODY;
}

/* Marks and counts the nodes that can answer @node, including itself. */
static guint
mark_reached (const Instant *self, guint node, guint8 *ret_reached)
{
  guint n = 0;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      ret_reached[i] = self->is_running[node] && self->is_running[i]
                       && (i == node
                           || (quo_trace_cut_at (self->index, node, i, self->event) == NULL
                               && quo_trace_cut_at (self->index, i, node, self->event) == NULL));
      n += ret_reached[i];
    }
  return n;
}

/* Returns a sentence on why the cluster is stopped at @time, or NULL if it is not known to be. */
char *
quo_run_describe_outage (QuoRun *run, QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 position = quo_trace_find (trace, time);
  Instant now = { quo_run_index (run), position - 1, quo_trace_n_nodes (trace) };
  guint8 leads[NODES_MAX] = { 0 }, reached[NODES_MAX] = { 0 };
  guint n_running = 0, most = 0;
  gboolean has_quorum = FALSE;

  if (position == 0 || now.n_nodes > NODES_MAX || quo_run_scenario (run) == NULL)
    return NULL;
  for (guint i = 0; i < now.n_nodes; i++)
    {
      QuoRoleSpan span = quo_trace_index_span_at (now.index, i, position);

      now.is_running[i] = span.life == QUO_LIFE_UP;
      leads[i] = span.role >= 0 && declaration->roles[span.role].meaning == QUO_MEANS_LEADER;
      n_running += now.is_running[i];
    }
  if (n_running == 0)
    return g_strdup (_ ("The cluster has stopped: no node is running."));
  if (!quo_declaration_is_about (declaration, QUO_ABOUT_LEADER))
    return NULL;
  for (guint i = 0, member = find_member (run, now.n_nodes); i < now.n_nodes; i++)
    {
      guint n = mark_reached (&now, i, reached);

      most = MAX (most, n);
      if (n == 0
          || (member != QUO_ANYBODY && !quo_sim_is_quorum (quo_run_sim (run), member, reached)))
        continue;
      if (leads[i])
        return NULL;
      has_quorum = TRUE;
    }
  if (has_quorum)
    return g_strdup (_ ("The cluster is waiting for a leader."));
  return g_strdup_printf (
    most == n_running
      ? g_dngettext (GETTEXT_PACKAGE,
                     "The cluster has stopped: it has no quorum with %u of %u node running.",
                     "The cluster has stopped: it has no quorum with %u of %u nodes running.",
                     now.n_nodes)
      : g_dngettext (
        GETTEXT_PACKAGE,
        "The cluster has stopped: it has no quorum with at most %u of %u node connected.",
        "The cluster has stopped: it has no quorum with at most %u of %u nodes connected.",
        now.n_nodes),
    most, now.n_nodes);
}
