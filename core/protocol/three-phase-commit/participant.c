/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A participant votes. It precommits when it hears that all voted YES, and commits when
 * it hears that all precommitted.
 *
 * Source: Skeen 1981; Bernstein, Hadzilacos and Goodman 1987, section 7.5.
 */

#include "protocol/three-phase-commit/three-phase-private.h"

/* A participant that has voted YES may no longer decide alone. */
static void
vote_yes (QuoNode           *node,
          Quo3pcState       *state,
          Quo3pcTransaction *transaction)
{
  g_assert (transaction->phase == PHASE_VOTING);

  quo_commit_set_phase (node, state, &transaction->base, PHASE_WAIT);
  quo_commit_tell (node, QUO_COMMIT_FACT_VOTED_YES, transaction->id);
  quo_node_send (node, quo_commit_coordinator (node), MESSAGE_YES,
                 &(QuoCommitAbout) { .transaction = transaction->id });
  quo_3pc_wait_silence (node, state, transaction);
}

static void
receive_prepare (QuoNode          *node,
                 Quo3pcState      *state,
                 const QuoMessage *message)
{
  const QuoCommitWrite *m = quo_message_as (message, QuoCommitWrite);
  gint64 id = m->transaction;
  Quo3pcTransaction *transaction = quo_commit_find (state, id);

  if (transaction != NULL)
    return;

  transaction = quo_commit_get (state, id);
  transaction->key = m->key;
  transaction->value = m->value;
  quo_3pc_show (node, state, transaction);
  if (quo_commit_refuses (node, state, id, quo_commit_holder (state, m->key)))
    {
      transaction->owes_no = TRUE;
      quo_3pc_decide (node, state, transaction, FALSE);
      return;
    }

  quo_commit_lock (node, state, id, m->key);
  quo_commit_intend (node, state, &transaction->base);
  quo_commit_append (node, state, RECORD_PREPARED, &transaction->base);
  quo_node_sync (node, WRITE_PREPARED, id);
  if (quo_node_has_fault (node, FAULT_VOTE_BEFORE_SYNC))
    vote_yes (node, state, transaction);
}

/* A restarted node takes no part, because it knows neither who coordinates nor who is
 * up. An earlier attempt's coordinator is ignored (Bernstein et al. 1987). */
static void
receive_precommit (QuoNode           *node,
                   Quo3pcState       *state,
                   Quo3pcTransaction *transaction,
                   gint64             attempt)
{
  if (quo_3pc_is_decided (transaction) || transaction->is_recovered
      || attempt < transaction->attempt)
    return;

  quo_3pc_follow (node, state, transaction, attempt);
  if (transaction->phase == PHASE_PRECOMMIT)
    quo_3pc_send (node, quo_3pc_leader (node, attempt), MESSAGE_ACK, transaction);
  else if (transaction->phase == PHASE_WAIT)
    quo_3pc_precommit (node, state, transaction);
}

static void
say_done (QuoNode *node,
          gint64   id)
{
  if (quo_3pc_options (node)->has_final_ack)
    quo_node_send (node, quo_commit_coordinator (node), MESSAGE_DONE,
                   &(QuoCommitAbout) { .transaction = id });
}

static void
receive_decision (QuoNode     *node,
                  Quo3pcState *state,
                  gint64       id,
                  gboolean     is_commit)
{
  Quo3pcTransaction *transaction = quo_commit_find (state, id);

  /* An ABORT that overtakes its PREPARE is remembered, so that no vote follows. */
  if (transaction == NULL && is_commit)
    return;
  if (transaction == NULL)
    {
      transaction = quo_commit_get (state, id);
      quo_3pc_show (node, state, transaction);
    }

  if (!quo_3pc_is_decided (transaction))
    quo_3pc_decide (node, state, transaction, is_commit);
  else if (transaction->is_durable)
    say_done (node, id);
}

/* A node that is asked about a transaction before it has voted aborts it. A decision
 * is told once it is durable. Returns FALSE if this node is undecided too. */
static gboolean
is_settled (QuoNode            *node,
            Quo3pcState        *state,
            Quo3pcTransaction **transaction,
            const QuoMessage   *message)
{
  Quo3pcTransaction *self = *transaction;

  if (self == NULL)
    {
      self = *transaction = quo_commit_get (state, quo_commit_id_of (message));
      quo_3pc_show (node, state, self);
    }
  if (self->phase == PHASE_VOTING)
    quo_3pc_decide (node, state, self, FALSE);
  if (!quo_3pc_is_decided (self))
    return FALSE;

  if (self->is_durable)
    quo_3pc_send_decision (node, message->from, self);
  else
    self->asker = (int) message->from;

  return TRUE;
}

static void
receive_state_request (QuoNode           *node,
                       Quo3pcState       *state,
                       Quo3pcTransaction *transaction,
                       const QuoMessage  *message)
{
  gint64 attempt = quo_message_as (message, Attempt)->attempt;

  if (is_settled (node, state, &transaction, message)
      || transaction->is_recovered || attempt < transaction->attempt)
    return;

  quo_3pc_follow (node, state, transaction, attempt);
  if (transaction->phase == PHASE_PRECOMMITTING)
    transaction->owes_state = TRUE;
  else
    quo_3pc_report (node, transaction, message->from);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  gint64 id = quo_commit_id_of (message);
  Quo3pcTransaction *transaction = quo_commit_find (state, id);

  switch ((Quo3pcMessage) message->kind)
    {
    case MESSAGE_PREPARE:
      receive_prepare (node, state, message);
      break;
    case MESSAGE_PRECOMMIT:
      if (transaction != NULL)
        receive_precommit (node, state, transaction,
                           quo_message_as (message, Attempt)->attempt);
      break;
    case MESSAGE_COMMIT:
    case MESSAGE_ABORT:
      receive_decision (node, state, id, message->kind == MESSAGE_COMMIT);
      break;
    case MESSAGE_DECISION:
      receive_decision (node, state, id,
                        quo_message_as (message, Decision)->outcome != 0);
      break;
    case MESSAGE_ELECTED:
      if (!is_settled (node, state, &transaction, message)
          && !transaction->is_recovered
          && quo_message_as (message, Attempt)->attempt > transaction->attempt)
        {
          transaction->attempt = quo_message_as (message, Attempt)->attempt;
          quo_3pc_lead (node, state, transaction);
        }
      break;
    case MESSAGE_STATE_REQUEST:
      receive_state_request (node, state, transaction, message);
      break;
    case MESSAGE_DECISION_REQUEST:
      if (!is_settled (node, state, &transaction, message)
          && transaction->is_recovered)
        quo_3pc_report (node, transaction, message->from);
      break;
    case MESSAGE_STATE:
      if (transaction != NULL)
        quo_3pc_receive_state (node, state, transaction, message);
      break;
    case MESSAGE_ACK:
      if (transaction != NULL)
        quo_3pc_receive_ack (node, state, transaction, message);
      break;
    default:
      break;
    }
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         gpointer  data,
         guint     timer)
{
  Quo3pcTransaction *transaction = data;

  if (quo_3pc_is_decided (transaction))
    return;

  if (timer == TIMER_SILENCE)
    quo_3pc_silence (node, state, transaction);
  else if (timer == TIMER_ASK)
    quo_3pc_ask (node, state, transaction);
  else
    quo_3pc_answers_missing (node, state, transaction);
}

static void
precommitted (QuoNode           *node,
              Quo3pcState       *state,
              Quo3pcTransaction *transaction)
{
  guint leader = quo_3pc_leader (node, transaction->attempt);

  if (transaction->phase != PHASE_PRECOMMITTING)
    return;

  quo_commit_tell (node, QUO_COMMIT_FACT_PRECOMMITTED, transaction->id);
  if (transaction->duty != DUTY_NONE)
    {
      quo_3pc_own_precommit (node, state, transaction);
      return;
    }

  quo_commit_set_phase (node, state, &transaction->base, PHASE_PRECOMMIT);
  if (transaction->owes_state)
    quo_3pc_report (node, transaction, leader);
  else
    quo_3pc_send (node, leader, MESSAGE_ACK, transaction);
  transaction->owes_state = FALSE;
}

/* The decision is on disk, so it may be sent. */
static void
announce (QuoNode           *node,
          Quo3pcTransaction *transaction)
{
  gint64 id = transaction->id;
  guint n_nodes = quo_node_n_nodes (node);
  guint coordinator = quo_commit_coordinator (node);

  transaction->is_durable = TRUE;
  if (transaction->owes_no)
    {
      quo_commit_tell (node, QUO_COMMIT_FACT_ABORTED, id);
      quo_commit_tell (node, QUO_COMMIT_FACT_VOTED_NO, id);
      quo_node_send (node, coordinator, MESSAGE_NO,
                     &(QuoCommitAbout) { .transaction = id });
    }
  else if (!transaction->is_announced)
    say_done (node, id);

  if (transaction->is_announced)
    quo_commit_tell (node,
                     transaction->is_commit
                     ? QUO_COMMIT_FACT_COMMITTED : QUO_COMMIT_FACT_ABORTED,
                     id);
  for (guint i = 0; transaction->is_announced && i < n_nodes; i++)
    if (i != quo_node_index (node) && i != coordinator)
      quo_3pc_send (node, i, transaction->is_commit ? MESSAGE_COMMIT : MESSAGE_ABORT,
                    transaction);
  if (transaction->asker != QUO_NO_NODE)
    quo_3pc_send_decision (node, (guint) transaction->asker, transaction);
  transaction->asker = QUO_NO_NODE;
  transaction->owes_no = FALSE;
}

static void
synced (QuoNode  *node,
        gpointer  state,
        gpointer  data,
        guint     write)
{
  Quo3pcTransaction *transaction = data;

  if (write == WRITE_PRECOMMIT)
    precommitted (node, state, transaction);
  else if (write != WRITE_PREPARED)
    announce (node, transaction);
  else if (transaction->phase == PHASE_VOTING)
    vote_yes (node, state, transaction);
}

const QuoCommitSide quo_3pc_participant_side = { receive, timeout, synced };
