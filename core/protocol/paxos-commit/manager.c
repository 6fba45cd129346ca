/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Each resource manager proposes its vote in ballot 0 of its own instance of Paxos. The
 * vote counts only if the acceptors choose it.
 *
 * Source: Gray and Lamport 2006, section 4.
 */

#include "protocol/paxos-commit/paxos-commit-private.h"

/* The vote goes to F+1 acceptors, which is enough while none fails (section 4.3). */
static void
propose (QuoNode                   *node,
         QuoPaxosCommitState       *state,
         QuoPaxosCommitTransaction *transaction,
         QuoPaxosCommitValue        value)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  Proposal vote = { .manager = quo_node_index (node), .value = value };

  g_assert (transaction->phase
            == (value == VALUE_PREPARED ? PHASE_PREPARED : PHASE_ABORTED));

  for (guint i = 0; i <= layout.n_faults; i++)
    quo_paxos_commit_post (node, state, quo_paxos_commit_nth_acceptor (&layout, i),
                           MESSAGE_PHASE_2A, (Ballot) {
                             .transaction = transaction->id, .ballot = 0
                           }, &vote,
                           1);
}

void
quo_paxos_commit_manager_voted (QuoNode             *node,
                                QuoPaxosCommitState *state,
                                QuoPaxosCommitWrite  write,
                                gint64               id)
{
  QuoPaxosCommitTransaction *transaction = quo_commit_find (&state->site, id);

  if (transaction == NULL)
    return;

  if (write == WRITE_REFUSED)
    {
      quo_commit_tell (node, QUO_COMMIT_FACT_ABORTED, id);
      quo_commit_tell (node, QUO_COMMIT_FACT_VOTED_NO, id);
      propose (node, state, transaction, VALUE_ABORTED);
      return;
    }
  if (transaction->phase != PHASE_VOTING)
    return;

  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_PREPARED);
  quo_commit_tell (node, QUO_COMMIT_FACT_VOTED_YES, id);
  if (quo_paxos_commit_node_layout (node).leader != quo_node_index (node))
    quo_paxos_commit_wait (node, state, transaction);
  propose (node, state, transaction, VALUE_PREPARED);
}

/* A manager votes once, because two votes would be two proposals in ballot 0. So a NO
 * is forced to disk as well. */
void
quo_paxos_commit_manager_prepare (QuoNode              *node,
                                  QuoPaxosCommitState  *state,
                                  const QuoCommitWrite *m)
{
  gint64 id = m->transaction;
  QuoPaxosCommitTransaction *transaction = quo_commit_get (&state->site, id);

  if (transaction->phase != PHASE_WORKING)
    return;

  transaction->key = m->key;
  transaction->value = m->value;
  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_VOTING);
  if (quo_commit_refuses (node, &state->site, id, quo_commit_holder (&state->site, m->key)))
    {
      quo_commit_append (node, &state->site, RECORD_ABORT, &transaction->base);
      quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_ABORTED);
      quo_node_sync (node, WRITE_REFUSED, id);
      return;
    }

  quo_commit_lock (node, &state->site, id, m->key);
  quo_commit_intend (node, &state->site, &transaction->base);
  quo_commit_append (node, &state->site, RECORD_PREPARED, &transaction->base);
  quo_node_sync (node, WRITE_PREPARED, id);
  if (quo_node_has_fault (node, FAULT_VOTE_BEFORE_SYNC))
    quo_paxos_commit_manager_voted (node, state, WRITE_PREPARED, id);
}

/* Carries out the outcome. Nobody waits for this record: the acceptors keep the
 * decision. */
void
quo_paxos_commit_manager_finish (QuoNode                   *node,
                                 QuoPaxosCommitState       *state,
                                 QuoPaxosCommitTransaction *transaction,
                                 gboolean                   is_commit)
{
  gint64 id = transaction->id;

  g_assert (transaction->is_learned);

  if (transaction->phase == PHASE_COMMITTED || transaction->phase == PHASE_ABORTED)
    return;

  transaction->is_commit = is_commit;
  quo_commit_unlock (node, &state->site, &transaction->base, transaction->key,
                     transaction->value);
  quo_commit_finish (node, &state->site, &transaction->base);
  quo_commit_conclude (node, &state->site, &transaction->base, is_commit);
  quo_node_sync (node, WRITE_OUTCOME, id);
}

static gboolean
read_record (QuoCommitSite         *site,
             gpointer               data,
             const QuoCommitRecord *row)
{
  static const QuoCommitOutcome outcomes[] = {
    [RECORD_PREPARED] = QUO_COMMIT_OUTCOME_PENDING,
    [RECORD_COMMIT] = QUO_COMMIT_OUTCOME_COMMITTED,
    [RECORD_ABORT] = QUO_COMMIT_OUTCOME_ABORTED
  };
  QuoPaxosCommitTransaction *transaction = data;

  transaction->client = (int) row->client;
  transaction->serial = row->serial;
  quo_commit_remember (site, data, outcomes[row->record]);
  if (row->record == RECORD_PREPARED)
    transaction->phase = PHASE_PREPARED;
  else
    transaction->is_learned = TRUE;

  return row->record != RECORD_PREPARED;
}

/* Reads the log. The manager takes over each undecided transaction after a while, and
 * so learns its outcome. */
void
quo_paxos_commit_manager_recover (QuoNode             *node,
                                  QuoPaxosCommitState *state)
{
  g_autoptr (GPtrArray) logged = quo_commit_read_log (node, &state->site, read_record);

  /* All fields are set first, so that the restart itself shows what the node knows. */
  quo_each_pointer (QuoPaxosCommitTransaction, transaction, logged)
    if (transaction->phase == PHASE_PREPARED)
      {
        quo_commit_recall (node, &state->site, &transaction->base);
        quo_commit_lock (node, &state->site, transaction->id, transaction->key);
        quo_paxos_commit_show (node, state, transaction);
      }
  quo_each_pointer (QuoPaxosCommitTransaction, transaction, logged)
    if (transaction->phase == PHASE_PREPARED)
      {
        quo_commit_note (node, NOTE_RECOVER, transaction->id);
        quo_paxos_commit_wait (node, state, transaction);
      }
}
