/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A transaction commits when every manager's instance has chosen Prepared. The first
 * leader only listens to the acceptors. If it is silent, any manager in doubt takes
 * over with a higher ballot. No vote is lost with a leader, because the acceptors keep
 * them.
 *
 * Source: Gray and Lamport 2006, sections 4.1 to 4.3; Lamport, Paxos made simple,
 * 2001.
 */

#include "protocol/paxos-commit/paxos-commit-private.h"

/* The acceptors have chosen an outcome. With @is_announced the managers are told. */
void
quo_paxos_commit_learn (QuoNode             *node,
                        QuoPaxosCommitState *state,
                        gint64               id,
                        gboolean             is_commit,
                        gboolean             is_announced)
{
  QuoPaxosCommitTransaction *transaction = quo_commit_get (&state->site, id);
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);

  if (transaction->is_learned)
    return;

  if (id > quo_node_get (node, FIELD_TRANSACTION))
    quo_paxos_commit_show (node, state, transaction);
  transaction->is_learned = TRUE;
  transaction->stage = STAGE_NONE;
  quo_commit_stop_waiting (node, &state->site, TIMER_TAKEOVER, id);
  quo_paxos_commit_manager_finish (node, state, transaction, is_commit);
  quo_paxos_commit_show (node, state, transaction);
  quo_commit_answer (node, &state->site, &transaction->base, is_commit);

  for (guint i = 0; is_announced && i < quo_paxos_commit_n_managers (&layout); i++)
    if (i != quo_node_index (node))
      quo_node_send (node, i, is_commit ? MESSAGE_COMMIT : MESSAGE_ABORT,
                     &(QuoCommitAbout) { .transaction = id });
}

void
quo_paxos_commit_begin (QuoNode              *node,
                        gpointer              state,
                        gint64                id,
                        const QuoCommitBegin *begin)
{
  QuoPaxosCommitTransaction *transaction = quo_commit_get (state, id);
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  QuoCommitWrite prepare = {
    .transaction = id, .key = begin->key, .value = begin->value
  };

  transaction->client = begin->client;
  transaction->serial = begin->serial;
  quo_commit_tell (node, QUO_COMMIT_FACT_BEGAN, id);
  quo_node_note (node, NOTE_BEGIN, &prepare);
  quo_commit_stop_waiting (node, state, TIMER_TAKEOVER, id);
  quo_commit_wait (node, state, TIMER_TAKEOVER,
                   quo_paxos_commit_options (node)->leader_timeout, id);

  for (guint i = 0; i < quo_paxos_commit_n_managers (&layout); i++)
    if (i != quo_node_index (node))
      quo_node_send (node, i, MESSAGE_PREPARE, &prepare);
  quo_paxos_commit_manager_prepare (node, state, &prepare);
}

/* A node owns the ballots that equal its index modulo the number of nodes. */
static gint64
next_ballot (const QuoNode                   *node,
             const QuoPaxosCommitTransaction *transaction)
{
  gint64 n_nodes = quo_node_n_nodes (node);
  gint64 highest = MAX (transaction->ballot, transaction->promised);

  return (highest / n_nodes + 1) * n_nodes + quo_node_index (node);
}

/* A new leader asks all acceptors for a promise (phase 1a). */
static void
take_over (QuoNode                   *node,
           QuoPaxosCommitState       *state,
           QuoPaxosCommitTransaction *transaction)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  gint64 id = transaction->id;
  gint64 ballot = next_ballot (node, transaction);
  const TakeoverNote fields = { .transaction = id, .ballot = ballot };

  g_assert (!transaction->is_learned);
  g_assert (ballot > transaction->promised
            && ballot % layout.n_nodes == quo_node_index (node));

  transaction->ballot = ballot;
  g_free (transaction->best);
  transaction->best = quo_paxos_commit_accepted_new (layout.n_nodes);
  transaction->stage = STAGE_1;
  quo_commit_roll_clear (&transaction->heard);
  quo_paxos_commit_show (node, state, transaction);
  quo_node_note (node, NOTE_TAKEOVER, &fields);
  quo_paxos_commit_wait (node, state, transaction);

  for (guint i = 0; i <= 2 * layout.n_faults; i++)
    quo_paxos_commit_post (node, state, quo_paxos_commit_nth_acceptor (&layout, i),
                           MESSAGE_PHASE_1A, (Ballot) {
                             .transaction = id, .ballot = ballot
                           }, NULL, 0);
}

/* No outcome has come. The node may not decide, but it may ask the acceptors. */
void
quo_paxos_commit_leader_timeout (QuoNode  *node,
                                 gpointer  state,
                                 guint     timer,
                                 gint64    arg)
{
  QuoPaxosCommitTransaction *transaction = quo_commit_next_due (node, state,
                                                                TIMER_TAKEOVER);

  if (transaction == NULL || transaction->is_learned)
    return;

  if (quo_node_has_fault (node, FAULT_ABORT_ON_TIMEOUT))
    quo_paxos_commit_learn (node, state, transaction->id, FALSE, TRUE);
  else
    take_over (node, state, transaction);
}

/* A quorum is F+1 of the 2F+1 acceptors, so any two quorums share one. */
static guint
quorum (const QuoNode *node)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);

  g_assert (2 * layout.n_faults + 1 <= layout.n_nodes);

  if (quo_node_has_fault (node, FAULT_SMALL_QUORUM))
    return MAX (1, layout.n_faults);

  return layout.n_faults + 1;
}

static gboolean
hear (QuoNode                   *node,
      QuoPaxosCommitTransaction *transaction,
      guint                      from,
      QuoPaxosCommitStage        stage,
      gint64                     ballot)
{
  return transaction != NULL && transaction->stage == stage
         && transaction->ballot == ballot
         && quo_commit_mark (node, &transaction->heard, from, TRUE);
}

/* The leader proposes the reported value with the highest ballot in each instance, or
 * Aborted if none was reported (phase 2a). */
static void
propose (QuoNode                   *node,
         QuoPaxosCommitState       *state,
         QuoPaxosCommitTransaction *transaction)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  guint n_managers = quo_paxos_commit_n_managers (&layout);
  gint64 ballot = transaction->ballot;
  g_autofree Proposal *rows = g_new (Proposal, n_managers);
  gboolean is_free_prepared = quo_node_has_fault (node, FAULT_FREE_IS_PREPARED);
  gboolean is_ignoring = quo_node_has_fault (node, FAULT_IGNORE_ACCEPTED);

  g_assert (transaction->stage == STAGE_1
            && transaction->heard.n_marked >= quorum (node));

  for (guint i = 0; i < n_managers; i++)
    {
      QuoPaxosCommitAccepted *best = &transaction->best[i];

      if (best->ballot < 0)
        {
          quo_node_note (node, NOTE_FREE, &(FreeNote) {
            .transaction = transaction->id, .manager = i
          });
          best->value = is_free_prepared ? VALUE_PREPARED : VALUE_ABORTED;
        }
      else if (is_ignoring)
        best->value = VALUE_ABORTED;
      best->ballot = ballot;
      rows[i] = (Proposal) { .manager = i, .value = best->value };
    }

  transaction->stage = STAGE_2;
  quo_commit_roll_clear (&transaction->heard);
  quo_paxos_commit_show (node, state, transaction);
  for (guint i = 0; i <= 2 * layout.n_faults; i++)
    quo_paxos_commit_post (node, state, quo_paxos_commit_nth_acceptor (&layout, i),
                           MESSAGE_PHASE_2A, (Ballot) {
                             .transaction = transaction->id, .ballot = ballot
                           },
                           rows, n_managers);
}

void
quo_paxos_commit_on_1b (QuoNode             *node,
                        QuoPaxosCommitState *state,
                        const QuoMessage    *message)
{
  const Ballot *m = quo_message_as (message, Ballot);
  QuoPaxosCommitTransaction *transaction = quo_commit_find (&state->site,
                                                            m->transaction);

  if (!hear (node, transaction, message->from, STAGE_1, m->ballot))
    return;

  quo_each_item (Report, row, message)
    {
      QuoPaxosCommitAccepted *best = &transaction->best[row->manager];

      g_assert (row->manager >= 0 && row->manager < quo_node_n_nodes (node));
      if (row->ballot > best->ballot)
        *best = (QuoPaxosCommitAccepted) { row->ballot, row->value };
    }
  quo_paxos_commit_show (node, state, transaction);
  if (transaction->heard.n_marked >= quorum (node))
    propose (node, state, transaction);
}

/* In ballot 0 only a manager itself proposes, so an Aborted accepted by one
 * acceptor already means that Prepared can never be chosen. */
static void
hear_votes (QuoNode                   *node,
            QuoPaxosCommitState       *state,
            QuoPaxosCommitTransaction *transaction,
            const QuoMessage          *message)
{
  gboolean is_announced = quo_paxos_commit_options (node)->variant == VARIANT_BASIC;

  quo_each_item (Proposal, row, message)
    if (row->value == VALUE_ABORTED)
      {
        quo_paxos_commit_learn (node, state, transaction->id, FALSE, is_announced);
        return;
      }

  if (!quo_commit_mark (node, &transaction->heard_zero, message->from, TRUE))
    return;

  quo_paxos_commit_show (node, state, transaction);
  if (transaction->heard_zero.n_marked >= quorum (node))
    quo_paxos_commit_learn (node, state, transaction->id, TRUE, is_announced);
}

void
quo_paxos_commit_on_2b (QuoNode             *node,
                        QuoPaxosCommitState *state,
                        const QuoMessage    *message)
{
  const Ballot *m = quo_message_as (message, Ballot);
  QuoPaxosCommitTransaction *transaction = quo_commit_get (&state->site,
                                                           m->transaction);
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  gboolean is_commit = TRUE;

  if (transaction->is_learned)
    return;
  if (m->ballot == 0)
    {
      hear_votes (node, state, transaction, message);
      return;
    }
  if (!hear (node, transaction, message->from, STAGE_2, m->ballot))
    return;

  quo_paxos_commit_show (node, state, transaction);
  if (transaction->heard.n_marked < quorum (node))
    return;
  g_assert (transaction->best != NULL);
  for (guint i = 0; i < quo_paxos_commit_n_managers (&layout); i++)
    if (transaction->best[i].value != VALUE_PREPARED)
      is_commit = FALSE;
  quo_paxos_commit_learn (node, state, m->transaction, is_commit, TRUE);
}

/* Another node leads a higher ballot. This one steps back and gives it time. */
void
quo_paxos_commit_leader_yield (QuoNode                   *node,
                               QuoPaxosCommitState       *state,
                               QuoPaxosCommitTransaction *transaction,
                               gint64                     ballot)
{
  gboolean is_waiting = transaction->phase == PHASE_PREPARED
                        || transaction->stage != STAGE_NONE;

  transaction->ballot = MAX (transaction->ballot, ballot);
  if (transaction->is_learned || !is_waiting)
    return;

  transaction->stage = STAGE_NONE;
  quo_paxos_commit_show (node, state, transaction);
  quo_paxos_commit_wait (node, state, transaction);
}

void
quo_paxos_commit_on_reject (QuoNode             *node,
                            QuoPaxosCommitState *state,
                            const QuoMessage    *message)
{
  const Ballot *m = quo_message_as (message, Ballot);
  QuoPaxosCommitTransaction *transaction = quo_commit_find (&state->site,
                                                            m->transaction);

  if (transaction != NULL && m->ballot > transaction->ballot)
    quo_paxos_commit_leader_yield (node, state, transaction, m->ballot);
}
