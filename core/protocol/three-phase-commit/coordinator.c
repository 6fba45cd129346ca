/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The coordinator asks for votes, makes all participants precommit, and commits when
 * they have acknowledged that. So every running node knows that all voted YES before
 * any node commits.
 *
 * Source: Skeen 1981 (the three-phase protocol, central site);
 * Bernstein, Hadzilacos and Goodman 1987, section 7.5.
 */

#include "protocol/three-phase-commit/three-phase-private.h"

/* The decision is durable, so it cannot change any more. */
static void
announce (QuoNode           *node,
          Quo3pcState       *state,
          Quo3pcTransaction *transaction)
{
  gboolean is_commit = transaction->is_commit;

  transaction->is_durable = TRUE;
  quo_commit_conclude (node, state, &transaction->base, is_commit);
  quo_commit_answer (node, state, &transaction->base, is_commit);
  quo_3pc_coordinator_resend (node, state, transaction);
}

/* The coordinator votes last, without a message. If all vote YES, it precommits instead
 * of committing (Skeen 1981). */
static void
count_votes (QuoNode           *node,
             Quo3pcState       *state,
             Quo3pcTransaction *transaction)
{
  g_assert (transaction->duty == DUTY_VOTES);
  g_assert (transaction->heard.n_marked < quo_node_n_nodes (node));

  if (transaction->heard.n_marked < quo_node_n_nodes (node) - 1)
    return;

  if (quo_commit_refuses (node, state, transaction->id, 0))
    quo_3pc_decide (node, state, transaction, FALSE);
  else if (quo_node_has_fault (node, FAULT_SKIP_PRECOMMIT))
    quo_3pc_decide (node, state, transaction, TRUE);
  else
    {
      quo_commit_find_owed (node, &transaction->heard, &transaction->owed);
      quo_3pc_set_duty (node, state, transaction, DUTY_OWN_PRECOMMIT);
      quo_3pc_precommit (node, state, transaction);
    }
}

void
quo_3pc_begin (QuoNode              *node,
               gpointer              state,
               gint64                id,
               const QuoCommitBegin *begin)
{
  Quo3pcTransaction *transaction = quo_commit_add (state, id, begin);
  QuoCommitWrite write = { .transaction = id, .key = begin->key, .value = begin->value };

  quo_3pc_show (node, state, transaction);
  quo_commit_tell (node, QUO_COMMIT_FACT_BEGAN, id);
  quo_node_note (node, NOTE_BEGIN, &write);

  quo_3pc_set_duty (node, state, transaction, DUTY_VOTES);
  quo_commit_set_phase (node, state, &transaction->base, PHASE_WAIT);
  quo_node_send_others (node, MESSAGE_PREPARE, &write);
  quo_commit_show_votes (node, id, &transaction->heard, 0, 0);
  count_votes (node, state, transaction);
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

  quo_commit_show_votes (node, transaction->id, &transaction->heard, 0, 0);
  if (vote == QUO_COMMIT_VOTE_NO && !quo_node_has_fault (node, FAULT_IGNORE_NO_VOTE))
    quo_3pc_decide (node, state, transaction, FALSE);
  else
    count_votes (node, state, transaction);
}

static void
receive_done (QuoNode           *node,
              Quo3pcState       *state,
              Quo3pcTransaction *transaction,
              guint              from)
{
  if (!transaction->is_durable || !quo_commit_mark_of (&transaction->owed, from))
    return;

  g_assert (transaction->owed.n_marked > 0);
  transaction->owed.marks[from] = 0;
  if (--transaction->owed.n_marked == 0)
    quo_3pc_end (node, state, transaction);
}

/* A node that was away asks. Without a record nothing was precommitted, or everybody
 * knows the outcome already, so the answer is abort. */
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

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  gint64 id = quo_commit_id_of (message);
  Quo3pcTransaction *transaction = quo_commit_find (state, id);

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
                              quo_message_as (message, State)->state);
      break;
    case MESSAGE_DECISION:
      if (!quo_3pc_is_decided (transaction) && transaction->duty == DUTY_NONE)
        quo_3pc_decide (node, state, transaction,
                        quo_message_as (message, Decision)->outcome != 0);
      break;
    default:
      break;
    }
}

/* A missing vote counts as NO. A missing acknowledgement means that the node is down,
 * and the coordinator commits without it (Bernstein et al. 1987). */
static void
timeout (QuoNode  *node,
         gpointer  state,
         gpointer  data,
         guint     timer)
{
  Quo3pcTransaction *transaction = data;

  if (timer == TIMER_ASK)
    quo_3pc_ask (node, state, transaction);
  else if (timer == TIMER_RESEND)
    quo_3pc_coordinator_resend (node, state, transaction);
  else if (transaction->duty == DUTY_VOTES)
    quo_3pc_decide (node, state, transaction, FALSE);
  else
    quo_3pc_answers_missing (node, state, transaction);
}

static void
synced (QuoNode  *node,
        gpointer  state,
        gpointer  data,
        guint     write)
{
  Quo3pcTransaction *transaction = data;

  /* Such a write is from when the node took part in a transaction of this number. */
  if (transaction->duty == DUTY_VOTES)
    return;

  if (write == WRITE_PRECOMMIT)
    quo_3pc_own_precommit (node, state, transaction);
  else if (write == WRITE_COMMIT || write == WRITE_ABORT)
    announce (node, state, transaction);
}

const QuoCommitSide quo_3pc_coordinator_side = { receive, timeout, synced };
