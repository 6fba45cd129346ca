/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/paxos-commit/paxos-commit-private.h"

/* With "co-located" every node is a manager, and 2F+1 nodes from the first leader on
 * are acceptors too. Otherwise the last 2F+1 nodes are only acceptors. F is lowered if
 * there are too few nodes. */
QuoPaxosCommitLayout
quo_paxos_commit_layout (const QuoPaxosCommitOptions *options,
                         guint                        n_nodes)
{
  QuoPaxosCommitLayout self = { n_nodes, 0, 0, options->is_colocated || n_nodes < 2 };
  guint n_faults_max = self.is_colocated ? (n_nodes - 1) / 2
                                         : (n_nodes - 2) / 2;

  self.n_faults = MIN ((guint) options->n_faults, n_faults_max);
  self.leader = quo_commit_coordinator_of (&options->commit,
                                           quo_paxos_commit_n_managers (&self));

  return self;
}

/* Returns the node of an acceptor. While nothing fails, the first F+1 are enough. */
guint
quo_paxos_commit_nth_acceptor (const QuoPaxosCommitLayout *layout,
                               guint                       nth)
{
  g_assert (nth <= 2 * layout->n_faults);

  if (!layout->is_colocated)
    return quo_paxos_commit_n_managers (layout) + nth;

  return (layout->leader + nth) % layout->n_nodes;
}

QuoPaxosCommitLayout
quo_paxos_commit_node_layout (const QuoNode *node)
{
  return quo_paxos_commit_layout (quo_paxos_commit_options (node),
                                  quo_node_n_nodes (node));
}

/* Returns an empty entry for each node. The caller frees the array. */
QuoPaxosCommitAccepted *
quo_paxos_commit_accepted_new (guint n_nodes)
{
  QuoPaxosCommitAccepted *self = g_new (QuoPaxosCommitAccepted, n_nodes);

  for (guint i = 0; i < n_nodes; i++)
    self[i] = (QuoPaxosCommitAccepted) { -1, VALUE_ABORTED };

  return self;
}

const guint8 quo_paxos_commit_role_of_phase[] = {
  [PHASE_WORKING] = ROLE_WORKING,
  [PHASE_VOTING] = ROLE_WORKING,
  [PHASE_PREPARED] = ROLE_PREPARED,
  [PHASE_COMMITTED] = ROLE_COMMITTED,
  [PHASE_ABORTED] = ROLE_ABORTED,
};

static QuoPaxosCommitRole
role_of (const QuoPaxosCommitTransaction *transaction)
{
  if (transaction->stage != STAGE_NONE && !transaction->is_learned)
    return ROLE_LEADING;

  return quo_paxos_commit_role_of_phase[transaction->phase];
}

void
quo_paxos_commit_show (QuoNode  *node,
                       gpointer  state,
                       gpointer  data)
{
  QuoPaxosCommitTransaction *transaction = data;
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  gint64 ballot = MAX (transaction->ballot, transaction->promised);
  gint64 columns[QUO_MAX_COLUMNS] = {
    transaction->phase, ballot,
    transaction->stage != STAGE_NONE
    ? transaction->heard.n_marked : transaction->heard_zero.n_marked
  };
  QuoPaxosCommitRole role = role_of (transaction);

  if (!quo_commit_show_row (node, state, transaction->id, columns))
    return;
  if (quo_paxos_commit_is_manager (&layout, quo_node_index (node)))
    quo_node_set (node, FIELD_ROLE, role);
  quo_node_set (node, FIELD_BALLOT, ballot);
}

/* The wait for the outcome begins anew. Its length is random, or two nodes would take
 * over in step for ever. */
void
quo_paxos_commit_wait (QuoNode                   *node,
                       QuoPaxosCommitState       *state,
                       QuoPaxosCommitTransaction *transaction)
{
  QuoTime timeout = quo_paxos_commit_options (node)->takeover_timeout;
  QuoTime delay = timeout + (QuoTime) ((double) timeout * quo_node_random_unit (node, 0));

  quo_commit_stop_waiting (node, &state->site, TIMER_TAKEOVER, transaction->id);
  if (transaction->ballot > 0)
    quo_commit_retry (node, &state->site, TIMER_TAKEOVER, delay, transaction->id);
  else
    quo_commit_wait (node, &state->site, TIMER_TAKEOVER, delay, transaction->id);
}

/* Managers, acceptors and leaders speak to each other in messages. One node may play
 * several parts: a message to itself costs nothing and is received at once (Gray and
 * Lamport 2006, section 4.3). */
void
quo_paxos_commit_post (QuoNode               *node,
                       QuoPaxosCommitState   *state,
                       guint                  to,
                       QuoPaxosCommitMessage  kind,
                       Ballot                 ballot,
                       gconstpointer          rows,
                       guint                  n_rows)
{
  gsize row_size = kind == MESSAGE_PHASE_1B ? sizeof (Report) : sizeof (Proposal);
  QuoMessage own = {
    .kind = kind, .from = to, .n_fields = 2,
    .n_columns = row_size / sizeof (gint64), .n_rows = n_rows, .rows = rows
  };

  g_assert (kind != MESSAGE_PHASE_2A || n_rows > 0);

  memcpy (own.fields, &ballot, sizeof ballot);
  if (to == quo_node_index (node))
    state->receive (node, state, &own);
  else if (kind == MESSAGE_PHASE_1B)
    quo_node_send_rows (node, to, kind, &ballot, (const Report *) rows, n_rows);
  else
    quo_node_send_rows (node, to, kind, &ballot, (const Proposal *) rows, n_rows);
}
