/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The coordinator: asks for votes, makes everybody precommit, and commits when all
 * have acknowledged that. It never commits while somebody who can still act does
 * not know yet that all have voted YES.
 *
 * Source: Skeen 1981, section 5 (the three-phase protocol, central site);
 * Bernstein, Hadzilacos and Goodman 1987, section 7.5.
 */

#include "protocol/three-phase-commit/three-phase-private.h"

static void
send_owed (QuoNode           *node,
           Quo3pcTransaction *transaction)
{
  guint n_nodes = quo_node_n_nodes (node);

  for (guint i = 0; i < n_nodes; i++)
    if (transaction->is_owed[i])
      quo_3pc_send (node, i, transaction->is_commit ? MESSAGE_COMMIT : MESSAGE_ABORT,
                    transaction->id, transaction->attempt);
}

/* Everybody has said DONE: nobody will ask any more. */
static void
end (QuoNode           *node,
     Quo3pcState       *state,
     Quo3pcTransaction *transaction)
{
  quo_3pc_append (node, state, RECORD_END, transaction);
  quo_node_sync (node, WRITE_END, transaction->id);
  quo_3pc_note (node, NOTE_END, transaction->id);
  quo_deadlines_drop (&state->deadlines, node, TIMER_RESEND, transaction->id);
  quo_3pc_forget (state, transaction->id);
}

/* Everybody is told but those who said NO: they have aborted already. */
static void
find_owed (QuoNode           *node,
           Quo3pcTransaction *transaction)
{
  guint n_nodes = quo_node_n_nodes (node);
  gboolean has_votes = transaction->duty == DUTY_VOTES && transaction->heard != NULL;

  transaction->n_owed = 0;
  g_free (transaction->is_owed);
  transaction->is_owed = g_new0 (guint8, n_nodes);
  for (guint i = 0; i < n_nodes; i++)
    {
      if (i == quo_node_index (node)
          || (has_votes && transaction->heard[i] == QUO_COMMIT_VOTE_NO + 1))
        continue;

      transaction->is_owed[i] = TRUE;
      transaction->n_owed++;
    }
}

/**
 * quo_3pc_coordinator_resend:
 * @node: the coordinator
 * @state: its memory
 * @transaction: decided, and durably so
 *
 * Tells the decision to whoever has not said DONE. Without that last
 * acknowledgement once is enough: who misses it asks.
 */
void
quo_3pc_coordinator_resend (QuoNode           *node,
                            Quo3pcState       *state,
                            Quo3pcTransaction *transaction)
{
  if (transaction->is_owed == NULL)
    find_owed (node, transaction);
  send_owed (node, transaction);
  if (!quo_3pc_options (node)->has_final_ack)
    return;

  if (transaction->n_owed == 0)
    end (node, state, transaction);
  else
    quo_deadlines_add (&state->deadlines, node, TIMER_RESEND,
                       quo_3pc_options (node)->ask_interval, transaction->id);
}

/* The decision is durable: from here on it cannot change. */
static void
announce (QuoNode           *node,
          Quo3pcState       *state,
          Quo3pcTransaction *transaction)
{
  gboolean is_commit = transaction->is_commit;

  transaction->is_durable = TRUE;
  quo_3pc_set_phase (node, state, transaction,
                     is_commit ? PHASE_COMMITTED : PHASE_ABORTED);
  quo_3pc_add_fact (state,
                    is_commit ? QUO_COMMIT_FACT_COMMITTED : QUO_COMMIT_FACT_ABORTED,
                    transaction->id);
  quo_3pc_note (node, is_commit ? NOTE_COMMIT : NOTE_ABORT, transaction->id);
  quo_commit_intake_answer (&state->intake, node, transaction->client,
                            transaction->serial, is_commit);
  quo_3pc_coordinator_resend (node, state, transaction);
}

/**
 * quo_3pc_coordinator_decide:
 * @node: the coordinator
 * @state: its memory
 * @transaction: not decided yet
 * @is_commit: the decision
 *
 * Forces the decision; it is told when it is on disk.
 */
void
quo_3pc_coordinator_decide (QuoNode           *node,
                            Quo3pcState       *state,
                            Quo3pcTransaction *transaction,
                            gboolean           is_commit)
{
  transaction->is_commit = is_commit;
  find_owed (node, transaction);
  quo_3pc_set_duty (node, state, transaction, DUTY_DECISION);
  quo_deadlines_drop (&state->deadlines, node, TIMER_ASK, transaction->id);
  quo_3pc_append (node, state, is_commit ? RECORD_COMMIT : RECORD_ABORT, transaction);
  quo_node_sync (node, is_commit ? WRITE_COMMIT : WRITE_ABORT, transaction->id);
}

/* All have voted. The coordinator's own word counts like a vote, but travels
 * nowhere. */
static void
count_votes (QuoNode           *node,
             Quo3pcState       *state,
             Quo3pcTransaction *transaction)
{
  gboolean is_refused;

  if (transaction->n_heard < quo_node_n_nodes (node) - 1)
    return;

  is_refused = state->is_refusing
               || quo_3pc_options (node)->no_voter == (int) quo_node_index (node);
  state->is_refusing = FALSE;
  if (is_refused)
    {
      quo_3pc_note (node, NOTE_REFUSE, transaction->id);
      quo_3pc_coordinator_decide (node, state, transaction, FALSE);
      return;
    }
  if (quo_node_has_fault (node, FAULT_SKIP_PRECOMMIT))
    {
      quo_3pc_coordinator_decide (node, state, transaction, TRUE);
      return;
    }

  find_owed (node, transaction);
  quo_3pc_set_duty (node, state, transaction, DUTY_OWN_PRECOMMIT);
  quo_3pc_append (node, state, RECORD_PRECOMMIT, transaction);
  quo_3pc_set_phase (node, state, transaction, PHASE_PRECOMMITTING);
  quo_node_sync (node, WRITE_PRECOMMIT, transaction->id);
}

static void
begin_numbered (QuoNode              *node,
                Quo3pcState          *state,
                gint64                id,
                const QuoCommitBegin *begin)
{
  Quo3pcTransaction *transaction = quo_3pc_add (state, id);
  gint64 fields[QUO_MAX_MESSAGE_FIELDS] = { id, begin->key, begin->value };
  guint n_nodes = quo_node_n_nodes (node);

  transaction->key = begin->key;
  transaction->value = begin->value;
  transaction->client = begin->client;
  transaction->serial = begin->serial;
  quo_3pc_show (node, state, transaction);
  quo_3pc_add_fact (state, QUO_COMMIT_FACT_BEGAN, id);
  quo_node_note (node, NOTE_BEGIN, fields);

  quo_3pc_set_duty (node, state, transaction, DUTY_VOTES);
  quo_3pc_set_phase (node, state, transaction, PHASE_WAIT);
  for (guint i = 0; i < n_nodes; i++)
    if (i != quo_node_index (node))
      quo_node_send (node, i, MESSAGE_PREPARE, fields);
  count_votes (node, state, transaction);
}

/**
 * quo_3pc_coordinator_begin:
 * @node: the coordinator
 * @state: its memory
 * @begin: what is to be done, and for whom
 *
 * Begins a transaction, or puts it off until there are fresh numbers.
 */
void
quo_3pc_coordinator_begin (QuoNode              *node,
                           Quo3pcState          *state,
                           const QuoCommitBegin *begin)
{
  gint64 id = quo_commit_intake_number (&state->intake, node, begin);

  if (id != 0)
    begin_numbered (node, state, id, begin);
}

/**
 * quo_3pc_coordinator_request:
 * @node: the coordinator
 * @state: its memory
 * @op: what a client asks for
 *
 * A write or a transaction begins a transaction. The coordinator has no data of
 * its own: a read is sent on to a participant.
 */
void
quo_3pc_coordinator_request (QuoNode     *node,
                             Quo3pcState *state,
                             const QuoOp *op)
{
  QuoCommitBegin begin = { op->key, op->value, op->serial, (int) op->client };
  guint n_nodes = quo_node_n_nodes (node);

  if (op->kind == QUO_OP_READ && n_nodes > 1)
    quo_node_redirect (node, op->client, op->serial,
                       (int) ((quo_node_index (node) + 1) % n_nodes));
  else if (op->kind != QUO_OP_WRITE && op->kind != QUO_OP_TRANSACTION)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
  else if (quo_commit_intake_accept (&state->intake, node, op))
    quo_3pc_coordinator_begin (node, state, &begin);
}

static void
receive_vote (QuoNode           *node,
              Quo3pcState       *state,
              Quo3pcTransaction *transaction,
              guint              from,
              QuoCommitVote      vote)
{
  /* A vote that comes late or twice changes nothing. */
  if (transaction->duty != DUTY_VOTES
      || !quo_3pc_hear (node, state, transaction, from, vote))
    return;

  if (vote == QUO_COMMIT_VOTE_NO && !quo_node_has_fault (node, FAULT_IGNORE_NO_VOTE))
    quo_3pc_coordinator_decide (node, state, transaction, FALSE);
  else
    count_votes (node, state, transaction);
}

static void
receive_done (QuoNode           *node,
              Quo3pcState       *state,
              Quo3pcTransaction *transaction,
              guint              from)
{
  if (!transaction->is_durable || transaction->is_owed == NULL
      || !transaction->is_owed[from])
    return;

  transaction->is_owed[from] = FALSE;
  if (--transaction->n_owed == 0)
    end (node, state, transaction);
}

/* Somebody was away and asks. Without a record nothing was precommitted, or it is
 * forgotten because everybody knows: so it was not committed by anyone who asks. */
static void
receive_request (QuoNode           *node,
                 Quo3pcTransaction *transaction,
                 guint              from,
                 gint64             id)
{
  Quo3pcTransaction none = { .id = id, .is_commit = FALSE };

  if (transaction == NULL)
    quo_3pc_send_decision (node, from, &none);
  else if (transaction->is_durable)
    quo_3pc_send_decision (node, from, transaction);
  else if (transaction->is_recovered)
    quo_3pc_report (node, transaction, from);
}

/**
 * quo_3pc_coordinator_receive:
 * @node: the coordinator
 * @state: its memory
 * @message: from a participant
 */
void
quo_3pc_coordinator_receive (QuoNode          *node,
                             Quo3pcState      *state,
                             const QuoMessage *message)
{
  gint64 id = message->fields[0];
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);

  if (message->kind == MESSAGE_DECISION_REQUEST)
    {
      receive_request (node, transaction, message->from, id);
      return;
    }
  if (transaction == NULL)
    return;

  switch ((Quo3pcMessage) message->kind)
    {
    case MESSAGE_YES:
      receive_vote (node, state, transaction, message->from,
                    QUO_COMMIT_VOTE_YES);
      break;
    case MESSAGE_NO:
      receive_vote (node, state, transaction, message->from,
                    QUO_COMMIT_VOTE_NO);
      break;
    case MESSAGE_ACK:
      quo_3pc_receive_ack (node, state, transaction, message);
      break;
    case MESSAGE_DONE:
      receive_done (node, state, transaction, message->from);
      break;
    case MESSAGE_STATE:
      quo_3pc_hear_recovered (node, state, transaction, message->from,
                              message->fields[2]);
      break;
    case MESSAGE_DECISION:
      if (!quo_3pc_is_decided (transaction) && transaction->duty == DUTY_NONE)
        quo_3pc_coordinator_decide (node, state, transaction,
                                    message->fields[1] != 0);
      break;
    default:
      break;
    }
}

/**
 * quo_3pc_coordinator_timeout:
 * @node: the coordinator
 * @state: its memory
 * @timer: which one ran out
 *
 * A vote that does not come counts as a NO. An acknowledgement that does not come
 * means that the node is down: it will ask when it is back, and no longer counts.
 */
void
quo_3pc_coordinator_timeout (QuoNode     *node,
                             Quo3pcState *state,
                             Quo3pcTimer  timer)
{
  gint64 id = quo_deadlines_pop (&state->deadlines, node, timer);
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);

  if (transaction == NULL)
    return;

  if (timer == TIMER_ASK)
    quo_3pc_ask (node, state, transaction);
  else if (timer == TIMER_RESEND)
    quo_3pc_coordinator_resend (node, state, transaction);
  else if (transaction->duty == DUTY_VOTES)
    quo_3pc_coordinator_decide (node, state, transaction, FALSE);
  else
    quo_3pc_answers_missing (node, state, transaction);
}

static void
begin_queued (QuoNode     *node,
              Quo3pcState *state)
{
  QuoCommitBegin begin;
  gint64 id;

  quo_commit_intake_reserved (&state->intake);
  while ((id = quo_commit_intake_pop (&state->intake, node, &begin)) != 0)
    begin_numbered (node, state, id, &begin);
}

/**
 * quo_3pc_coordinator_synced:
 * @node: the coordinator
 * @state: its memory
 * @write: what is on disk now
 * @id: of which transaction
 */
void
quo_3pc_coordinator_synced (QuoNode     *node,
                            Quo3pcState *state,
                            Quo3pcWrite  write,
                            gint64       id)
{
  Quo3pcTransaction *transaction = quo_3pc_find (state, id);

  if (write == WRITE_RESERVE)
    begin_queued (node, state);
  else if (transaction == NULL)
    return;
  else if (write == WRITE_PRECOMMIT)
    quo_3pc_own_precommit (node, state, transaction);
  else if (write == WRITE_COMMIT || write == WRITE_ABORT)
    announce (node, state, transaction);
}
