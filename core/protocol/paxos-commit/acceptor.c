/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * An acceptor serves all instances of a transaction at once. They share a ballot, a
 * write and a message. Each answer is on disk before it is sent.
 *
 * Source: Gray and Lamport 2006, sections 4.1 and 4.2 (bundling).
 */

#include "protocol/paxos-commit/paxos-commit-private.h"

static void
write_then_answer (QuoNode                   *node,
                   QuoPaxosCommitState       *state,
                   QuoPaxosCommitTransaction *transaction,
                   QuoPaxosCommitWrite        write,
                   gint64                     ballot)
{
  Ballot answer = { .transaction = transaction->id, .ballot = ballot };

  g_assert (ballot >= transaction->promised);

  quo_node_sync_item (node, write, &answer, sizeof answer);
  if (quo_node_has_fault (node, FAULT_ANSWER_BEFORE_SYNC))
    quo_paxos_commit_acceptor_synced (node, state, write, &answer);
}

static void
promise (QuoNode                   *node,
         QuoPaxosCommitTransaction *transaction,
         gint64                     ballot)
{
  g_assert (ballot > transaction->promised);

  transaction->promised = ballot;
  quo_node_set_row (node, FIELD_PROMISED, transaction->id, (gint64[]) { ballot });
}

void
quo_paxos_commit_on_1a (QuoNode             *node,
                        QuoPaxosCommitState *state,
                        const QuoMessage    *message)
{
  const Ballot *m = quo_message_as (message, Ballot);
  QuoPaxosCommitTransaction *transaction = quo_commit_get (&state->site,
                                                           m->transaction);

  /* An acceptor promises only a ballot above all that it has promised (phase 1b). */
  if (m->ballot <= transaction->promised)
    {
      if (m->ballot < transaction->promised)
        quo_paxos_commit_post (node, state, message->from, MESSAGE_REJECT,
                               (Ballot) {
                                 .transaction = m->transaction, .ballot = transaction->promised
                               },
                               NULL, 0);
      return;
    }

  promise (node, transaction, m->ballot);
  if (message->from != quo_node_index (node))
    quo_paxos_commit_leader_yield (node, state, transaction, m->ballot);
  quo_paxos_commit_show (node, state, transaction);
  write_then_answer (node, state, transaction, WRITE_PROMISED, m->ballot);
}

static void
accept_value (QuoNode                   *node,
              QuoPaxosCommitState       *state,
              QuoPaxosCommitTransaction *transaction,
              gint64                     ballot,
              const Proposal            *row)
{
  const AcceptedRow columns = {
    .transaction = transaction->id, .manager = row->manager, .ballot = ballot,
    .value = row->value
  };

  g_assert (ballot >= transaction->promised
            && row->manager < quo_node_n_nodes (node));

  transaction->accepted[row->manager] =
    (QuoPaxosCommitAccepted) { ballot, row->value };
  quo_node_set_row (node, FIELD_ACCEPTED, ++state->n_accepted, &columns);
}

/* One write and one message cover the votes of all managers. A NO need not wait for the
 * other votes. */
static void
accept_vote (QuoNode                   *node,
             QuoPaxosCommitState       *state,
             QuoPaxosCommitTransaction *transaction,
             const Proposal            *row)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);

  if (transaction->is_bundled || transaction->accepted[row->manager].ballot >= 0)
    return;

  accept_value (node, state, transaction, 0, row);
  transaction->n_accepted++;
  if (transaction->n_accepted < quo_paxos_commit_n_managers (&layout)
      && row->value == VALUE_PREPARED)
    return;

  transaction->is_bundled = TRUE;
  write_then_answer (node, state, transaction, WRITE_ACCEPTED, 0);
}

void
quo_paxos_commit_on_2a (QuoNode             *node,
                        QuoPaxosCommitState *state,
                        const QuoMessage    *message)
{
  const Ballot *m = quo_message_as (message, Ballot);
  const Proposal *rows = quo_message_rows (message, Proposal);
  QuoPaxosCommitTransaction *transaction = quo_commit_get (&state->site,
                                                           m->transaction);

  /* An acceptor accepts unless it has promised a higher ballot (phase 2b). */
  if (m->ballot < transaction->promised)
    {
      if (m->ballot > 0)
        quo_paxos_commit_post (node, state, message->from, MESSAGE_REJECT,
                               (Ballot) {
                                 .transaction = m->transaction, .ballot = transaction->promised
                               },
                               NULL, 0);
      return;
    }

  if (transaction->accepted == NULL)
    transaction->accepted = quo_paxos_commit_accepted_new (quo_node_n_nodes (node));
  if (m->ballot == 0)
    {
      g_assert (message->n_rows == 1 && rows->manager == message->from);
      accept_vote (node, state, transaction, rows);
      return;
    }

  if (m->ballot > transaction->promised)
    promise (node, transaction, m->ballot);
  for (guint i = 0; i < message->n_rows; i++)
    accept_value (node, state, transaction, m->ballot, rows + i);
  write_then_answer (node, state, transaction, WRITE_ACCEPTED, m->ballot);
}

/* The acceptor reports its latest vote in each instance (phase 1b). */
static void
answer_1a (QuoNode                   *node,
           QuoPaxosCommitState       *state,
           QuoPaxosCommitTransaction *transaction,
           gint64                     ballot)
{
  guint n_nodes = quo_node_n_nodes (node);
  guint leader = (guint) (ballot % n_nodes);
  g_autofree Report *rows = g_new (Report, n_nodes);
  guint n = 0;

  g_assert (ballot > 0 && ballot == transaction->promised);

  for (guint i = 0; transaction->accepted != NULL && i < n_nodes; i++)
    if (transaction->accepted[i].ballot >= 0)
      rows[n++] = (Report) {
        .manager = i, .ballot = transaction->accepted[i].ballot,
        .value = transaction->accepted[i].value
      };

  quo_paxos_commit_post (node, state, leader, MESSAGE_PHASE_1B,
                         (Ballot) { .transaction = transaction->id, .ballot = ballot }, rows, n);
}

/* The acceptor tells the leader its votes (phase 2b). The faster variant tells every
 * manager in ballot 0, which saves the leader's COMMIT. */
static void
answer_2a (QuoNode                   *node,
           QuoPaxosCommitState       *state,
           QuoPaxosCommitTransaction *transaction,
           gint64                     ballot)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  guint n_nodes = layout.n_nodes;
  guint leader = ballot == 0 ? layout.leader : (guint) (ballot % n_nodes);
  gboolean is_to_all = ballot == 0
                       && quo_paxos_commit_options (node)->variant == VARIANT_FASTER;
  Ballot fields = { .transaction = transaction->id, .ballot = ballot };
  g_autofree Proposal *rows = g_new (Proposal, n_nodes);
  guint n = 0;

  g_assert (transaction->accepted != NULL && ballot >= transaction->promised);

  for (guint i = 0; i < n_nodes; i++)
    if (transaction->accepted[i].ballot == ballot)
      {
        gint64 value = transaction->accepted[i].value;

        rows[n++] = (Proposal) { .manager = i, .value = value };
        quo_node_tell (node, &(QuoCommitFact) {
          QUO_COMMIT_FACT_ACCEPTED, transaction->id, i, ballot, value
        });
      }

  for (guint i = 0; i < n_nodes; i++)
    {
      if (is_to_all ? !quo_paxos_commit_is_manager (&layout, i) : i != leader)
        continue;
      if (i != quo_node_index (node))
        quo_node_send_rows (node, i, MESSAGE_PHASE_2B, &fields, rows, n);
    }
  if (leader == quo_node_index (node)
      || (is_to_all && quo_paxos_commit_is_manager (&layout, quo_node_index (node))))
    quo_paxos_commit_post (node, state, quo_node_index (node), MESSAGE_PHASE_2B,
                           fields, rows, n);
}

/* Sends the answer that waited for the disk, unless a higher ballot has come since. */
void
quo_paxos_commit_acceptor_synced (QuoNode             *node,
                                  QuoPaxosCommitState *state,
                                  QuoPaxosCommitWrite  write,
                                  const Ballot        *answer)
{
  QuoPaxosCommitTransaction *transaction = quo_commit_find (&state->site,
                                                            answer->transaction);

  if (answer->ballot < transaction->promised)
    return;

  if (write == WRITE_PROMISED)
    answer_1a (node, state, transaction, answer->ballot);
  else
    answer_2a (node, state, transaction, answer->ballot);
}

/* Reads the promises and votes. Unsent votes of ballot 0 stay unsent, because a leader
 * will ask for them. */
void
quo_paxos_commit_acceptor_recover (QuoNode             *node,
                                   QuoPaxosCommitState *state)
{
  const QuoTable *accepted = quo_node_table (node, FIELD_ACCEPTED);
  guint n_nodes = quo_node_n_nodes (node);

  quo_each_row (gint64, ballot, id, quo_node_table (node, FIELD_PROMISED))
    {
      QuoPaxosCommitTransaction *transaction = quo_commit_get (&state->site, id);

      transaction->promised = *ballot;
    }

  state->n_accepted = quo_table_n_rows (accepted);
  quo_each_row (AcceptedRow, row, index, accepted)
    {
      QuoPaxosCommitTransaction *transaction = quo_commit_get (&state->site,
                                                               row->transaction);

      if (row->manager < 0 || row->manager >= n_nodes)
        continue;
      if (transaction->accepted == NULL)
        transaction->accepted = quo_paxos_commit_accepted_new (n_nodes);
      transaction->accepted[row->manager] =
        (QuoPaxosCommitAccepted) { row->ballot, row->value };
      transaction->is_bundled = TRUE;
    }
}
