/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The coordinator asks for votes, decides, and forces the decision to disk. It repeats
 * the decision until all have acknowledged it, and then forgets the transaction.
 *
 * Source: Gray 1978, section 5.8.3.3; Mohan, Lindsay and Obermarck 1986, sections
 * 2 and 3.
 */

#include "protocol/two-phase-commit/two-phase-private.h"

/* The coordinator may forget a transaction when all have acknowledged the decision, or
 * when the decision is the presumed one (Mohan et al. 1986). The row is still shown. */
static void
end (QuoNode           *node,
     Quo2pcState       *state,
     Quo2pcTransaction *transaction)
{
  g_assert (transaction->owed.n_marked == 0
            || !quo_2pc_is_acknowledged (node, transaction->is_commit));

  if (quo_2pc_is_acknowledged (node, transaction->is_commit))
    {
      quo_commit_append (node, &state->site, RECORD_END, &transaction->base);
      quo_node_sync (node, WRITE_END, transaction->id);
      quo_commit_note (node, NOTE_END, transaction->id);
    }

  quo_commit_stop_waiting (node, &state->site, TIMER_RESEND, transaction->id);
  quo_commit_forget (&state->site, transaction->id);
}

static void
send_decision (QuoNode           *node,
               Quo2pcTransaction *transaction)
{
  guint n_nodes = quo_node_n_nodes (node);

  for (guint i = 0; i < n_nodes; i++)
    if (quo_commit_mark_of (&transaction->owed, i))
      quo_2pc_send (node, i, transaction->is_commit ? MESSAGE_COMMIT : MESSAGE_ABORT,
                    transaction->id);
}

/* The decision is sent until all have acknowledged it, or once if it is the presumed
 * one (Mohan et al. 1986). */
static void
repeat_decision (QuoNode           *node,
                 Quo2pcState       *state,
                 Quo2pcTransaction *transaction)
{
  g_assert (transaction->is_durable);

  send_decision (node, transaction);
  if (transaction->owed.n_marked == 0
      || !quo_2pc_is_acknowledged (node, transaction->is_commit))
    end (node, state, transaction);
  else
    quo_commit_wait (node, &state->site, TIMER_RESEND,
                     quo_2pc_options (node)->resend_interval, transaction->id);
}

/* The decision is durable or needs no record, so it cannot change any more. */
static void
announce (QuoNode           *node,
          Quo2pcState       *state,
          Quo2pcTransaction *transaction)
{
  gboolean is_commit = transaction->is_commit;
  gint64 id = transaction->id;

  g_assert (transaction->phase == PHASE_DECIDING);

  transaction->is_durable = TRUE;
  quo_commit_conclude (node, &state->site, &transaction->base, is_commit);
  quo_2pc_execute_answer (node, state, transaction, is_commit);

  repeat_decision (node, state, transaction);
  quo_2pc_execute_release (node, state, id);
}

static void
decide (QuoNode           *node,
        Quo2pcState       *state,
        Quo2pcTransaction *transaction,
        gboolean           is_commit)
{
  gboolean is_presumed = !is_commit
                         && quo_2pc_options (node)->variant == VARIANT_PRESUMED_ABORT;

  g_assert (!is_commit || transaction->votes.n_marked == quo_2pc_n_participants (node)
            || quo_node_has_fault (node, FAULT_COMMIT_ON_FIRST_VOTE));
  g_assert (!transaction->is_durable);

  transaction->is_commit = is_commit;
  quo_commit_find_owed (node, &transaction->votes, &transaction->owed);
  quo_commit_stop_waiting (node, &state->site, TIMER_VOTES, transaction->id);
  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_DECIDING);

  /* An abort needs no record under presumed abort (Mohan et al. 1986). */
  if (QUO_CHECK (node, RULE_PRESUMED, is_presumed)
      || QUO_BUG (node, RULE_SAVE_DECISION, FAULT_FORGET_DECISION))
    {
      announce (node, state, transaction);
      return;
    }

  quo_commit_append (node, &state->site, is_commit ? RECORD_COMMIT : RECORD_ABORT,
                     &transaction->base);
  QUO_DID (node, RULE_SAVE_DECISION);
  quo_node_sync (node, is_commit ? WRITE_COMMIT : WRITE_ABORT, transaction->id);
}

/* The coordinator votes last. Its vote needs no message. */
static void
count_votes (QuoNode           *node,
             Quo2pcState       *state,
             Quo2pcTransaction *transaction)
{
  g_assert (transaction->votes.n_marked <= quo_2pc_n_participants (node));

  if (QUO_TEST (node, RULE_VOTES_MISSING,
                transaction->votes.n_marked, <, quo_2pc_n_participants (node))
      && (transaction->votes.n_marked == 0
          || !QUO_BUG (node, RULE_VOTES_MISSING, FAULT_COMMIT_ON_FIRST_VOTE)))
    {
      QUO_DID (node, RULE_KEEP_WAITING);
      return;
    }

  gboolean objects = quo_commit_refuses (node, &state->site, transaction->id, 0);

  if (!QUO_CHECK (node, RULE_OWN_VETO, objects))
    QUO_DID (node, RULE_UNANIMOUS);
  decide (node, state, transaction, !objects);
}

static void
ask_for_votes (QuoNode           *node,
               Quo2pcState       *state,
               Quo2pcTransaction *transaction)
{
  const QuoCommitWrite fields = {
    .transaction = transaction->id, .key = transaction->key,
    .value = transaction->value
  };

  g_assert (transaction->phase == PHASE_COLLECTING
            || transaction->phase == PHASE_EXECUTING);
  g_assert (transaction->votes.n_marked == 0);

  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_WAITING);
  QUO_DID (node, RULE_ASK_FOR_VOTES, quo_2pc_n_participants (node));
  if (quo_2pc_n_participants (node) == 0)
    QUO_DID (node, RULE_NOBODY_TO_ASK);
  quo_node_send_others (node, MESSAGE_PREPARE, &fields);
  quo_commit_show_votes (node, transaction->id, &transaction->votes, 0, 0);

  quo_commit_wait (node, &state->site, TIMER_VOTES,
                   quo_2pc_options (node)->vote_timeout, transaction->id);
  count_votes (node, state, transaction);
}

/* Begins to commit a transaction whose writes are known. */
void
quo_2pc_coordinator_prepare (QuoNode           *node,
                             gpointer           state,
                             Quo2pcTransaction *transaction)
{
  quo_commit_tell (node, QUO_COMMIT_FACT_BEGAN, transaction->id);
  if (quo_2pc_options (node)->variant != VARIANT_PRESUMED_COMMIT)
    {
      ask_for_votes (node, state, transaction);
      return;
    }

  /* Presumed commit first forces COLLECTING (Mohan et al. 1986). Without that record a
   * crash before the decision would look like a commit. */
  quo_commit_set_phase (node, state, &transaction->base, PHASE_COLLECTING);
  quo_commit_append (node, state, RECORD_COLLECTING, &transaction->base);
  QUO_DID (node, RULE_COLLECT);
  quo_node_sync (node, WRITE_COLLECTING, transaction->id);
}

/* Reads need a participant that keeps data. */
static gboolean
can_execute (const QuoNode *node)
{
  return quo_2pc_n_participants (node)
         > (quo_2pc_options (node)->read_only != QUO_NO_NODE ? 1u : 0u);
}

void
quo_2pc_begin (QuoNode              *node,
               gpointer              state,
               gint64                id,
               const QuoCommitBegin *begin)
{
  const QuoCommitWrite fields = {
    .transaction = id, .key = begin->key, .value = begin->value
  };

  /* A single write must wait while another transaction relies on its key. */
  if (!begin->is_list && begin->client != QUO_NO_NODE
      && QUO_CHECK (node, RULE_KEY_BUSY, quo_2pc_execute_is_locked (state, begin->key)))
    {
      quo_commit_turn_away (node, state, begin);
      return;
    }

  Quo2pcTransaction *transaction = quo_commit_add (state, id, begin);

  if (begin->is_list && can_execute (node))
    transaction->parts = quo_parts_parse (quo_node_text (node, begin->value));
  if (quo_2pc_execute_begin (node, state, transaction))
    return;

  quo_node_note (node, NOTE_BEGIN, &fields);
  quo_2pc_coordinator_prepare (node, state, transaction);
}

static void
receive_vote (QuoNode       *node,
              Quo2pcState   *state,
              guint          from,
              gint64         id,
              QuoCommitVote  vote)
{
  Quo2pcTransaction *transaction = quo_commit_find (&state->site, id);

  QUO_BEGIN (node, LISTING_VOTE, id);
  if (transaction != NULL)
    quo_commit_show_votes (node, transaction->id, &transaction->votes, from, vote);

  /* A vote that comes late or twice changes nothing. */
  if (QUO_CHECK (node, RULE_LATE_VOTE, transaction == NULL || transaction->phase != PHASE_WAITING)
      || QUO_CHECK (node, RULE_COUNTED, !quo_commit_mark (node, &transaction->votes, from, vote)))
    return;

  quo_2pc_show (node, state, transaction);

  /* One NO aborts; to commit takes every vote (Gray 1978, section 5.8.3.3). */
  if (QUO_CHECK (node, RULE_VETO, vote == QUO_COMMIT_VOTE_NO, vote)
      && !QUO_BUG (node, RULE_VETO, FAULT_IGNORE_NO_VOTE))
    decide (node, state, transaction, FALSE);
  else
    count_votes (node, state, transaction);
}

static void
receive_ack (QuoNode     *node,
             Quo2pcState *state,
             guint        from,
             gint64       id)
{
  Quo2pcTransaction *transaction = quo_commit_find (&state->site, id);

  QUO_BEGIN (node, LISTING_ACK, id);
  if (QUO_CHECK (node, RULE_UNEXPECTED_ACK,
                 transaction == NULL || !quo_commit_mark_of (&transaction->owed, from)))
    return;

  g_assert (transaction->owed.n_marked > 0);
  transaction->owed.marks[from] = 0;
  transaction->n_acks++;
  quo_2pc_show (node, state, transaction);

  guint n_missing = --transaction->owed.n_marked;

  if (QUO_CHECK (node, RULE_ACKS_MISSING, n_missing > 0, n_missing))
    return;

  QUO_DID (node, RULE_END);
  end (node, state, transaction);
}

/* An undecided transaction gets no answer yet. For an unknown one the answer is what
 * the variant presumes (Mohan et al. 1986). */
static void
receive_request (QuoNode     *node,
                 Quo2pcState *state,
                 guint        from,
                 gint64       id)
{
  Quo2pcTransaction *transaction = quo_commit_find (&state->site, id);
  gboolean is_commit = quo_2pc_options (node)->variant == VARIANT_PRESUMED_COMMIT;

  QUO_BEGIN (node, LISTING_COORDINATOR_ASKED, id);
  if (QUO_CHECK (node, RULE_UNDECIDED, transaction != NULL && !transaction->is_durable))
    return;

  if (QUO_CHECK (node, RULE_REMEMBERED, transaction != NULL))
    is_commit = transaction->is_commit;
  else if (QUO_BUG (node, RULE_PRESUME, FAULT_WRONG_PRESUMPTION, is_commit))
    is_commit = !is_commit;
  else
    QUO_DID (node, RULE_PRESUME, is_commit);

  quo_node_send (node, from, MESSAGE_DECISION,
                 &(Decision) { .transaction = id, .outcome = is_commit });
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  gint64 id = quo_commit_id_of (message);

  switch ((Quo2pcMessage) message->kind)
    {
    case MESSAGE_YES:
      receive_vote (node, state, message->from, id, QUO_COMMIT_VOTE_YES);
      break;
    case MESSAGE_NO:
      receive_vote (node, state, message->from, id, QUO_COMMIT_VOTE_NO);
      break;
    case MESSAGE_READ:
      receive_vote (node, state, message->from, id, QUO_COMMIT_VOTE_READ);
      break;
    case MESSAGE_ACK:
      receive_ack (node, state, message->from, id);
      break;
    case MESSAGE_DECISION_REQUEST:
      receive_request (node, state, message->from, id);
      break;
    case MESSAGE_VALUES:
      quo_2pc_execute_receive (node, state, id,
                               quo_message_as (message, Values)->values);
      break;
    default:
      break;
    }
}

static void
stop_waiting (QuoNode           *node,
              Quo2pcState       *state,
              Quo2pcTransaction *transaction)
{
  QUO_BEGIN (node, LISTING_VOTE_TIMEOUT, transaction->id);
  if (QUO_CHECK (node, RULE_READ_OVERDUE, transaction->phase == PHASE_EXECUTING))
    {
      quo_2pc_give_up (node, state, transaction);
      return;
    }

  QUO_DID (node, RULE_VOTES_OVERDUE, transaction->votes.n_marked, quo_2pc_n_participants (node));
  decide (node, state, transaction, FALSE);
}

/* A vote that does not come counts as a NO; a decision that is not acknowledged is
 * sent again, for ever. */
static void
timeout (QuoNode  *node,
         gpointer  state,
         gpointer  data,
         guint     timer)
{
  Quo2pcTransaction *transaction = data;

  if (transaction->phase == PHASE_EXECUTING || timer == TIMER_VOTES)
    stop_waiting (node, state, transaction);
  else if (transaction->owed.marks != NULL)
    {
      /* A deadline from the node's time as a participant has no roll, and is
       * ignored. */
      QUO_BEGIN (node, LISTING_ACK_TIMEOUT, transaction->id);
      QUO_DID (node, RULE_RESEND, transaction->is_commit, transaction->owed.n_marked);
      send_decision (node, transaction);
      quo_commit_retry (node, state, TIMER_RESEND,
                        quo_2pc_options (node)->resend_interval, transaction->id);
    }
}

static void
synced (QuoNode  *node,
        gpointer  state,
        gpointer  data,
        guint     write)
{
  Quo2pcTransaction *transaction = data;

  if (write == WRITE_COLLECTING && transaction->phase == PHASE_COLLECTING)
    ask_for_votes (node, state, transaction);
  else if ((write == WRITE_COMMIT || write == WRITE_ABORT)
           && transaction->phase == PHASE_DECIDING)
    {
      QUO_DID (node, RULE_ANNOUNCE, transaction->is_commit);
      announce (node, state, transaction);
    }
}

static gboolean
read_record (QuoCommitSite         *site,
             gpointer               data,
             const QuoCommitRecord *row)
{
  Quo2pcTransaction *transaction = data;

  transaction->client = (int) row->client;
  transaction->serial = row->serial;
  if (row->record == RECORD_END)
    quo_commit_forget (site, row->transaction);
  if (row->record == RECORD_END || row->record == RECORD_COLLECTING)
    return FALSE;

  quo_commit_remember (site, data,
                       row->record == RECORD_COMMIT
                       ? QUO_COMMIT_OUTCOME_COMMITTED : QUO_COMMIT_OUTCOME_ABORTED);

  return TRUE;
}

/* A decision without END is sent again. A transaction that was only collecting cannot
 * have been decided, so it is aborted. */
static void
take_up (QuoNode           *node,
         Quo2pcState       *state,
         Quo2pcTransaction *transaction)
{
  QUO_DID (node, RULE_EACH_UNFINISHED, transaction->id);
  quo_commit_note (node, NOTE_RECOVER, transaction->id);
  if (QUO_CHECK (node, RULE_NEVER_DECIDED, !transaction->is_durable))
    {
      (void) QUO_BUG (node, RULE_NEVER_DECIDED, FAULT_FORGET_DECISION);
      decide (node, state, transaction, FALSE);
      return;
    }
  if (QUO_CHECK (node, RULE_NEEDS_NO_ACK, !quo_2pc_is_acknowledged (node, transaction->is_commit)))
    {
      quo_commit_forget (&state->site, transaction->id);
      return;
    }

  quo_commit_find_owed (node, &transaction->votes, &transaction->owed);
  QUO_DID (node, RULE_TELL_AGAIN, transaction->is_commit);
  repeat_decision (node, state, transaction);
}

/* Resumes the unfinished transactions of the log. A transaction without a record has
 * the presumed outcome. */
void
quo_2pc_coordinator_recover (QuoNode     *node,
                             Quo2pcState *state)
{
  g_autoptr (GPtrArray) logged = quo_commit_read_log (node, &state->site, read_record);

  QUO_BEGIN (node, LISTING_COORDINATOR_RESTART);
  QUO_DID (node, RULE_READ_DECISIONS);
  quo_commit_count_on (node, &state->site);
  quo_each_pointer (Quo2pcTransaction, transaction, logged)
    take_up (node, state, transaction);
  quo_commit_reserve (node, &state->site);
}

const QuoCommitSide quo_2pc_coordinator_side = { receive, timeout, synced };
