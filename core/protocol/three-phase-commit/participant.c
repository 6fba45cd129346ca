/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A participant: votes, precommits when it is told that all voted YES, commits when
 * it is told that all precommitted.
 *
 * Source: Skeen 1981, section 5; Bernstein, Hadzilacos and Goodman 1987,
 * section 7.5.
 */

#include "protocol/three-phase-commit/three-phase-private.h"

/**
 * quo_3pc_participant_request:
 * @node: a participant
 * @state: its memory
 * @op: what a client asks for
 *
 * Answers a read; everything else is the coordinator's.
 */
void
quo_3pc_participant_request (QuoNode     *node,
                             Quo3pcState *state,
                             const QuoOp *op)
{
  if (op->kind == QUO_OP_READ)
    quo_guard_read (&state->guard, node, op);
  else
    quo_node_redirect (node, op->client, op->serial,
                       (int) quo_3pc_coordinator (node));
}

/**
 * quo_3pc_participant_decide:
 * @node: a participant
 * @state: its memory
 * @transaction: not decided yet
 * @is_commit: the decision
 *
 * Does here what was decided and forces it; whoever waits for it is told then.
 */
void
quo_3pc_participant_decide (QuoNode           *node,
                            Quo3pcState       *state,
                            Quo3pcTransaction *transaction,
                            gboolean           is_commit)
{
  gint64 id = transaction->id;

  transaction->is_commit = is_commit;
  quo_3pc_set_duty (node, state, transaction, DUTY_NONE);
  quo_deadlines_drop (&state->deadlines, node, TIMER_SILENCE, id);
  quo_deadlines_drop (&state->deadlines, node, TIMER_ASK, id);
  quo_guard_finish (&state->guard, node, id, transaction->key,
                    transaction->value, is_commit);
  quo_3pc_append (node, state, is_commit ? RECORD_COMMIT : RECORD_ABORT, transaction);
  quo_3pc_set_phase (node, state, transaction,
                     is_commit ? PHASE_COMMITTED : PHASE_ABORTED);
  quo_3pc_note (node, is_commit ? NOTE_COMMIT : NOTE_ABORT, id);

  /* A NO, or what a backup came to, is a decision once it is in the log: a crash
   * before that undoes all of it, and nobody was told. */
  if (!transaction->owes_no && !transaction->is_announced)
    quo_3pc_add_fact (state,
                      is_commit ? QUO_COMMIT_FACT_COMMITTED : QUO_COMMIT_FACT_ABORTED,
                      id);
  quo_node_sync (node, is_commit ? WRITE_COMMIT : WRITE_ABORT, id);
}

/* The one point of no return: after its YES a node has given its word. */
static void
vote_yes (QuoNode           *node,
          Quo3pcState       *state,
          Quo3pcTransaction *transaction)
{
  quo_3pc_set_phase (node, state, transaction, PHASE_WAIT);
  quo_3pc_add_fact (state, QUO_COMMIT_FACT_VOTED_YES, transaction->id);
  quo_3pc_send (node, quo_3pc_coordinator (node), MESSAGE_YES, transaction->id, 0);
  quo_3pc_wait_silence (node, state, transaction);
}

static void
receive_prepare (QuoNode          *node,
                 Quo3pcState      *state,
                 const QuoMessage *message)
{
  gint64 id = message->fields[0];
  gint64 key = message->fields[1];
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);
  int self = (int) quo_node_index (node);

  if (transaction != NULL)
    return;

  transaction = quo_3pc_add (state, id);
  transaction->key = key;
  transaction->value = message->fields[2];
  quo_3pc_show (node, state, transaction);
  if (state->is_refusing || quo_3pc_options (node)->no_voter == self
      || quo_guard_holder (&state->guard, key) != 0)
    {
      state->is_refusing = FALSE;
      transaction->owes_no = TRUE;
      quo_3pc_note (node, NOTE_REFUSE, id);
      quo_3pc_participant_decide (node, state, transaction, FALSE);
      return;
    }

  quo_guard_lock (&state->guard, node, id, key);
  quo_guard_intend (&state->guard, node, id, key, transaction->value);
  quo_3pc_append (node, state, RECORD_PREPARED, transaction);
  quo_node_sync (node, WRITE_PREPARED, id);
  if (quo_node_has_fault (node, FAULT_VOTE_BEFORE_SYNC))
    vote_yes (node, state, transaction);
}

/* Who was away when others went on may not take part again: it knows neither who
 * coordinates nor who is still there. */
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
    {
      quo_3pc_send (node, quo_3pc_leader (node, attempt), MESSAGE_ACK,
                    transaction->id, attempt);
    }
  else if (transaction->phase == PHASE_WAIT)
    {
      quo_3pc_append (node, state, RECORD_PRECOMMIT, transaction);
      quo_3pc_set_phase (node, state, transaction, PHASE_PRECOMMITTING);
      quo_node_sync (node, WRITE_PRECOMMIT, transaction->id);
    }
}

static void
say_done (QuoNode *node,
          gint64   id)
{
  if (quo_3pc_options (node)->has_final_ack)
    quo_3pc_send (node, quo_3pc_coordinator (node), MESSAGE_DONE, id, 0);
}

static void
receive_decision (QuoNode     *node,
                  Quo3pcState *state,
                  gint64       id,
                  gboolean     is_commit)
{
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);

  /* ABORT came before its PREPARE: remembered, so that no vote follows. */
  if (transaction == NULL && is_commit)
    return;
  if (transaction == NULL)
    {
      transaction = quo_3pc_add (state, id);
      quo_3pc_show (node, state, transaction);
    }

  if (!quo_3pc_is_decided (transaction))
    quo_3pc_participant_decide (node, state, transaction, is_commit);
  else if (transaction->is_durable)
    say_done (node, id);
}

/* Somebody asks, or elects this node, for a transaction that it has not voted for:
 * it may still abort, and does. Whoever has decided tells the decision, once it is
 * durable. FALSE when this node does not know it either. */
static gboolean
is_settled (QuoNode            *node,
            Quo3pcState        *state,
            Quo3pcTransaction **transaction,
            const QuoMessage   *message)
{
  Quo3pcTransaction *self = *transaction;

  if (self == NULL)
    {
      self = *transaction = quo_3pc_add (state, message->fields[0]);
      quo_3pc_show (node, state, self);
    }
  if (self->phase == PHASE_VOTING)
    quo_3pc_participant_decide (node, state, self, FALSE);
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
  gint64 attempt = message->fields[1];

  if (is_settled (node, state, &transaction, message)
      || transaction->is_recovered || attempt < transaction->attempt)
    return;

  quo_3pc_follow (node, state, transaction, attempt);
  if (transaction->phase == PHASE_PRECOMMITTING)
    transaction->owes_state = TRUE;
  else
    quo_3pc_report (node, transaction, message->from);
}

/**
 * quo_3pc_participant_receive:
 * @node: a participant
 * @state: its memory
 * @message: from the coordinator, or from another participant
 */
void
quo_3pc_participant_receive (QuoNode          *node,
                             Quo3pcState      *state,
                             const QuoMessage *message)
{
  gint64 id = message->fields[0];
  gint64 attempt = message->fields[1];
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);

  switch ((Quo3pcMessage) message->kind)
    {
    case MESSAGE_PREPARE:
      receive_prepare (node, state, message);
      break;
    case MESSAGE_PRECOMMIT:
      if (transaction != NULL)
        receive_precommit (node, state, transaction, attempt);
      break;
    case MESSAGE_COMMIT:
    case MESSAGE_ABORT:
      receive_decision (node, state, id, message->kind == MESSAGE_COMMIT);
      break;
    case MESSAGE_DECISION:
      receive_decision (node, state, id, message->fields[1] != 0);
      break;
    case MESSAGE_ELECTED:
      if (!is_settled (node, state, &transaction, message)
          && !transaction->is_recovered && attempt > transaction->attempt)
        {
          transaction->attempt = attempt;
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

/**
 * quo_3pc_participant_timeout:
 * @node: a participant
 * @state: its memory
 * @timer: which one ran out
 */
void
quo_3pc_participant_timeout (QuoNode     *node,
                             Quo3pcState *state,
                             Quo3pcTimer  timer)
{
  gint64 id = quo_deadlines_pop (&state->deadlines, node, timer);
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);

  if (transaction == NULL || quo_3pc_is_decided (transaction))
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

  quo_3pc_add_fact (state, QUO_COMMIT_FACT_PRECOMMITTED, transaction->id);
  if (transaction->duty != DUTY_NONE)
    {
      quo_3pc_own_precommit (node, state, transaction);
      return;
    }

  quo_3pc_set_phase (node, state, transaction, PHASE_PRECOMMIT);
  if (transaction->owes_state)
    quo_3pc_report (node, transaction, leader);
  else
    quo_3pc_send (node, leader, MESSAGE_ACK, transaction->id, transaction->attempt);
  transaction->owes_state = FALSE;
}

/* The decision is on disk: from here on it may be told. */
static void
announce (QuoNode           *node,
          Quo3pcState       *state,
          Quo3pcTransaction *transaction)
{
  gint64 id = transaction->id;
  guint n_nodes = quo_node_n_nodes (node);
  guint coordinator = quo_3pc_coordinator (node);

  transaction->is_durable = TRUE;
  if (transaction->owes_no)
    {
      quo_3pc_add_fact (state, QUO_COMMIT_FACT_ABORTED, id);
      quo_3pc_add_fact (state, QUO_COMMIT_FACT_VOTED_NO, id);
      quo_3pc_send (node, coordinator, MESSAGE_NO, id, 0);
    }
  else if (!transaction->is_announced)
    {
      say_done (node, id);
    }

  if (transaction->is_announced)
    quo_3pc_add_fact (state,
                      transaction->is_commit
                      ? QUO_COMMIT_FACT_COMMITTED : QUO_COMMIT_FACT_ABORTED,
                      id);
  for (guint i = 0; transaction->is_announced && i < n_nodes; i++)
    if (i != quo_node_index (node) && i != coordinator)
      quo_3pc_send (node, i, transaction->is_commit ? MESSAGE_COMMIT : MESSAGE_ABORT,
                    id, transaction->attempt);
  if (transaction->asker != QUO_NO_NODE)
    quo_3pc_send_decision (node, (guint) transaction->asker, transaction);
  transaction->asker = QUO_NO_NODE;
  transaction->owes_no = FALSE;
}

/**
 * quo_3pc_participant_synced:
 * @node: a participant
 * @state: its memory
 * @write: what is on disk now
 * @id: of which transaction
 */
void
quo_3pc_participant_synced (QuoNode     *node,
                            Quo3pcState *state,
                            Quo3pcWrite  write,
                            gint64       id)
{
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);

  if (transaction == NULL)
    return;

  if (write == WRITE_PRECOMMIT)
    precommitted (node, state, transaction);
  else if (write != WRITE_PREPARED)
    announce (node, state, transaction);
  else if (transaction->phase == PHASE_VOTING)
    vote_yes (node, state, transaction);
}
