/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A participant votes. After a YES it must wait for the decision. A transaction's work
 * comes with PREPARE, so a node is WORKING only while it forces its vote to disk.
 *
 * Source: Gray 1978, section 5.8.3.3; Mohan, Lindsay and Obermarck 1986, sections
 * 2 and 3; Bernstein, Hadzilacos and Goodman 1987, section 7.4 (cooperative
 * termination).
 */

#include "protocol/two-phase-commit/two-phase-private.h"

static gboolean
is_reader (const QuoNode *node)
{
  return quo_2pc_options (node)->read_only == (int) quo_node_index (node);
}

static void
send_coordinator (QuoNode       *node,
                  Quo2pcMessage  message,
                  gint64         id)
{
  quo_2pc_send (node, quo_commit_coordinator (node), message, id);
}

static gint64
find_holder (Quo2pcState             *state,
             const Quo2pcTransaction *transaction)
{
  quo_each (Quo2pcChange, change, transaction->changes)
    if (quo_commit_holder (&state->site, change->key) != 0)
      return quo_commit_holder (&state->site, change->key);

  return 0;
}

static void
lock (QuoNode                 *node,
      Quo2pcState             *state,
      const Quo2pcTransaction *transaction)
{
  quo_each (Quo2pcChange, change, transaction->changes)
    quo_commit_lock (node, &state->site, transaction->id, change->key);
}

/* Answers and returns TRUE, unless a transaction in doubt holds one of the keys. */
static gboolean
answer (QuoNode              *node,
        Quo2pcState          *state,
        const Quo2pcQuestion *question)
{
  const QuoTable *store = quo_node_table (node, FIELD_STORE);
  g_auto (GStrv) keys = quo_result_split (quo_node_text (node, question->keys), ", ");
  g_autoptr (GString) values = g_string_new (NULL);
  Values fields = { .transaction = question->transaction };

  for (guint i = 0; keys[i] != NULL; i++)
    {
      gint64 key = quo_node_intern (node, keys[i]);
      const gint64 *value = quo_table_get (store, key);
      gint64 holder = quo_commit_holder (&state->site, key);

      QUO_DID (node, RULE_EACH_KEY, key);
      if (QUO_CHECK (node, RULE_KEY_IN_DOUBT, holder != 0, holder)
          && !QUO_BUG (node, RULE_KEY_IN_DOUBT, FAULT_READ_IN_DOUBT))
        return FALSE;
      quo_parts_add_answer (values, keys[i],
                            value != NULL ? quo_node_text (node, *value) : NULL);
    }
  QUO_DID (node, RULE_SEND_VALUES);
  fields.values = quo_node_intern (node, values->str);
  quo_node_send (node, question->from, MESSAGE_VALUES, &fields);

  return TRUE;
}

/* The oldest question makes room: the coordinator has given it up by now. */
static void
receive_fetch (QuoNode          *node,
               Quo2pcState      *state,
               const QuoMessage *message)
{
  const Fetch *m = quo_message_as (message, Fetch);
  Quo2pcQuestion question = { message->from, m->transaction, m->keys };

  QUO_BEGIN (node, LISTING_FETCH, m->transaction);
  if (answer (node, state, &question))
    return;
  if (state->questions->len == QUESTIONS_MAX)
    {
      quo_node_reach_cap (node, CAP_QUESTIONS);
      g_array_remove_index (state->questions, 0);
    }
  g_array_append_val (state->questions, question);
}

static void
answer_questions (QuoNode     *node,
                  Quo2pcState *state)
{
  guint i = 0;

  while (i < state->questions->len)
    if (answer (node, state, &g_array_index (state->questions, Quo2pcQuestion, i)))
      g_array_remove_index (state->questions, i);
    else
      i++;
}

/* A participant that has voted YES may no longer decide alone (Gray 1978). */
static void
vote_yes (QuoNode           *node,
          Quo2pcState       *state,
          Quo2pcTransaction *transaction)
{
  g_assert (transaction->phase == PHASE_PREPARING);

  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_PREPARED);
  quo_commit_tell (node, QUO_COMMIT_FACT_VOTED_YES, transaction->id);
  send_coordinator (node, MESSAGE_YES, transaction->id);
  quo_commit_wait (node, &state->site, TIMER_ASK,
                   quo_2pc_options (node)->ask_interval, transaction->id);
}

static void
vote_no (QuoNode           *node,
         Quo2pcTransaction *transaction)
{
  g_assert (transaction->phase == PHASE_ABORTED);

  transaction->owes_no = FALSE;
  quo_commit_tell (node, QUO_COMMIT_FACT_VOTED_NO, transaction->id);
  send_coordinator (node, MESSAGE_NO, transaction->id);
}

/* The node aborts a transaction that it has not voted YES for. */
static void
abort_alone (QuoNode           *node,
             Quo2pcState       *state,
             Quo2pcTransaction *transaction,
             gboolean           is_forced)
{
  g_assert (transaction->phase != PHASE_PREPARED
            && transaction->phase != PHASE_COMMITTED);

  transaction->is_commit = FALSE;
  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_PREPARING);
  quo_commit_append (node, &state->site, RECORD_ABORT, &transaction->base);
  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_ABORTED);
  quo_commit_note (node, NOTE_ABORT, transaction->id);
  quo_node_sync (node, is_forced ? WRITE_ABORT : WRITE_LAZY_ABORT, transaction->id);
}

static void
refuse (QuoNode           *node,
        Quo2pcState       *state,
        Quo2pcTransaction *transaction)
{
  gboolean is_forced = quo_2pc_is_acknowledged (node, FALSE);

  transaction->owes_no = is_forced;
  abort_alone (node, state, transaction, is_forced);
  if (!is_forced)
    {
      QUO_DID (node, RULE_NO_AT_ONCE);
      vote_no (node, transaction);
    }
  QUO_DID (node, RULE_SAVE_OUTCOME);
}

/* PREPARE has come again, so the vote may have been lost. */
static void
vote_again (QuoNode           *node,
            Quo2pcTransaction *transaction)
{
  if (transaction->phase == PHASE_PREPARED)
    send_coordinator (node, MESSAGE_YES, transaction->id);
  else if (transaction->phase == PHASE_ABORTED && transaction->is_durable)
    send_coordinator (node, MESSAGE_NO, transaction->id);
}

static void
receive_prepare (QuoNode          *node,
                 Quo2pcState      *state,
                 const QuoMessage *message)
{
  const QuoCommitWrite *m = quo_message_as (message, QuoCommitWrite);
  gint64 id = m->transaction;
  Quo2pcTransaction *transaction = quo_commit_find (&state->site, id);

  QUO_BEGIN (node, LISTING_PREPARE, id);
  if (QUO_CHECK (node, RULE_SEEN, transaction != NULL))
    {
      vote_again (node, transaction);
      return;
    }
  /* A node that only read logs nothing and skips phase 2 (Mohan et al. 1986). */
  if (QUO_CHECK (node, RULE_READER, is_reader (node)))
    {
      quo_commit_tell (node, QUO_COMMIT_FACT_VOTED_READ, id);
      quo_2pc_send (node, message->from, MESSAGE_READ, id);
      return;
    }

  transaction = quo_commit_get (&state->site, id);
  transaction->key = m->key;
  transaction->value = m->value;
  quo_2pc_set_changes (node, transaction);
  if (QUO_CHECK (node, RULE_OBJECTS,
                 quo_commit_refuses (node, &state->site, id, find_holder (state, transaction))))
    {
      refuse (node, state, transaction);
      return;
    }

  /* PREPARED is forced to disk before YES is sent (Gray 1978). */
  QUO_DID (node, RULE_LOCK);
  lock (node, state, transaction);
  quo_commit_append (node, &state->site, RECORD_PREPARED, &transaction->base);
  quo_commit_intend (node, &state->site, &transaction->base);
  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_PREPARING);
  quo_node_sync (node, WRITE_PREPARED, id);
  if (QUO_BUG (node, RULE_SAVE_VOTE, FAULT_VOTE_BEFORE_SYNC))
    vote_yes (node, state, transaction);
  else
    QUO_DID (node, RULE_SAVE_VOTE);
}

static gboolean
is_undecided (const Quo2pcTransaction *transaction)
{
  return transaction->phase == PHASE_PREPARED || transaction->phase == PHASE_PREPARING;
}

/* Carries out the decision. The variant says whether its record is forced. */
static void
carry_out (QuoNode           *node,
           Quo2pcState       *state,
           Quo2pcTransaction *transaction,
           gboolean           is_commit)
{
  gboolean is_forced = quo_2pc_is_acknowledged (node, is_commit);

  g_assert (is_undecided (transaction));
  g_assert (transaction->changes != NULL);

  transaction->is_commit = is_commit;
  quo_commit_stop_waiting (node, &state->site, TIMER_ASK, transaction->id);
  /* All changes are made in one step, so nobody reads only some of them. */
  quo_each (const Quo2pcChange, change, transaction->changes)
    quo_commit_unlock (node, &state->site, &transaction->base, change->key,
                       change->value);
  quo_commit_finish (node, &state->site, &transaction->base);
  quo_commit_conclude (node, &state->site, &transaction->base, is_commit);

  if (is_commit)
    quo_node_sync (node, is_forced ? WRITE_COMMIT : WRITE_LAZY_COMMIT,
                   transaction->id);
  else
    quo_node_sync (node, is_forced ? WRITE_ABORT : WRITE_LAZY_ABORT, transaction->id);
  answer_questions (node, state);
}

/* A decision is acknowledged once it is durable. This includes a decision that the node
 * asked for, which saves the coordinator a round. */
static void
receive_decision (QuoNode     *node,
                  Quo2pcState *state,
                  gint64       id,
                  gboolean     is_commit)
{
  Quo2pcTransaction *transaction = quo_commit_find (&state->site, id);
  gboolean is_acknowledged = quo_2pc_is_acknowledged (node, is_commit);

  QUO_BEGIN (node, LISTING_DECISION, id);
  if (QUO_CHECK (node, RULE_NO_WORK, transaction == NULL && (is_commit || is_reader (node))))
    {
      if (is_acknowledged)
        send_coordinator (node, MESSAGE_ACK, id);
      return;
    }
  if (QUO_CHECK (node, RULE_FINISHED, transaction != NULL && !is_undecided (transaction)))
    {
      if (transaction->is_durable && is_acknowledged)
        send_coordinator (node, MESSAGE_ACK, id);
      return;
    }

  /* ABORT has overtaken PREPARE. The node remembers the abort, or it could vote YES for
   * a transaction that the coordinator has forgotten. */
  if (QUO_CHECK (node, RULE_EARLY_ABORT, transaction == NULL))
    {
      transaction = quo_commit_get (&state->site, id);
      quo_commit_tell (node, QUO_COMMIT_FACT_ABORTED, id);
      abort_alone (node, state, transaction, is_acknowledged);
    }
  else
    {
      QUO_DID (node, RULE_CARRY_OUT, is_commit);
      carry_out (node, state, transaction, is_commit);
    }
  QUO_DID (node, RULE_SAVE_OUTCOME);
}

static void
tell_decision (QuoNode                 *node,
               const Quo2pcTransaction *transaction,
               guint                    to)
{
  g_assert (transaction->is_durable);

  QUO_DID (node, RULE_SENT_ANSWER, to);
  quo_node_send (node, to, MESSAGE_DECISION, &(Decision) {
    .transaction = transaction->id, .outcome = transaction->is_commit
  });
}

/* Another participant is in doubt. A node that has decided tells it, but only once
 * that is durable. One that has not voted aborts. One in doubt cannot help (Bernstein
 * et al. 1987, section 7.4). */
static void
receive_request (QuoNode     *node,
                 Quo2pcState *state,
                 guint        from,
                 gint64       id)
{
  Quo2pcTransaction *transaction = quo_commit_find (&state->site, id);

  QUO_BEGIN (node, LISTING_PARTICIPANT_ASKED, id);
  if (QUO_CHECK (node, RULE_READER_ASKED, transaction == NULL && is_reader (node)))
    return;

  if (QUO_CHECK (node, RULE_NOT_VOTED, transaction == NULL))
    {
      transaction = quo_commit_get (&state->site, id);
      transaction->asker = (int) from;
      abort_alone (node, state, transaction, TRUE);
      QUO_DID (node, RULE_SAVE_OUTCOME);
      return;
    }

  gboolean knows = transaction->phase == PHASE_COMMITTED || transaction->phase == PHASE_ABORTED;

  if (QUO_CHECK (node, RULE_ALSO_IN_DOUBT, !knows, transaction->phase))
    return;

  QUO_DID (node, RULE_SHARE, transaction->is_commit);
  if (transaction->is_durable)
    tell_decision (node, transaction, from);
  else
    transaction->asker = (int) from;
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  gint64 id = quo_commit_id_of (message);

  switch ((Quo2pcMessage) message->kind)
    {
    case MESSAGE_PREPARE:
      receive_prepare (node, state, message);
      break;
    case MESSAGE_FETCH:
      receive_fetch (node, state, message);
      break;
    case MESSAGE_COMMIT:
      receive_decision (node, state, id, TRUE);
      break;
    case MESSAGE_ABORT:
      receive_decision (node, state, id, FALSE);
      break;
    case MESSAGE_DECISION:
      receive_decision (node, state, id,
                        quo_message_as (message, Decision)->outcome != 0);
      break;
    case MESSAGE_DECISION_REQUEST:
      receive_request (node, state, message->from, id);
      break;
    default:
      break;
    }
}

static void
ask (QuoNode     *node,
     Quo2pcState *state,
     gint64       id)
{
  guint n_nodes = quo_node_n_nodes (node);

  QUO_DID (node, RULE_ASK_COORDINATOR);
  send_coordinator (node, MESSAGE_DECISION_REQUEST, id);
  if (QUO_CHECK (node, RULE_ASK_PEERS, quo_2pc_options (node)->is_cooperative))
    for (guint i = 0; i < n_nodes; i++)
      if (i != quo_node_index (node) && i != quo_commit_coordinator (node))
        quo_2pc_send (node, i, MESSAGE_DECISION_REQUEST, id);
  QUO_DID (node, RULE_ASK_LATER);
  quo_commit_retry (node, &state->site, TIMER_ASK, quo_2pc_options (node)->ask_interval, id);
}

/* A node in doubt may only ask, because others may have been told either decision
 * (Bernstein et al. 1987). Two deliberate faults decide here. */
static void
timeout (QuoNode  *node,
         gpointer  state,
         gpointer  data,
         guint     timer)
{
  Quo2pcTransaction *transaction = data;

  QUO_BEGIN (node, LISTING_DECISION_TIMEOUT, transaction->id);
  if (QUO_CHECK (node, RULE_NOT_PREPARED, transaction->phase != PHASE_PREPARED, transaction->phase))
    return;

  gboolean commits = QUO_BUG (node, RULE_STAY_IN_DOUBT, FAULT_COMMIT_ON_TIMEOUT);

  if (commits || QUO_BUG (node, RULE_STAY_IN_DOUBT, FAULT_ABORT_ON_TIMEOUT))
    {
      carry_out (node, state, transaction, commits);
      return;
    }

  QUO_DID (node, RULE_STAY_IN_DOUBT, transaction->phase);
  if (!transaction->has_asked)
    quo_commit_note (node, NOTE_IN_DOUBT, transaction->id);
  transaction->has_asked = TRUE;
  ask (node, state, transaction->id);
}

static void
synced (QuoNode  *node,
        gpointer  state,
        gpointer  data,
        guint     write)
{
  Quo2pcTransaction *transaction = data;

  if (write == WRITE_PREPARED)
    {
      if (QUO_CHECK (node, RULE_VOTE_YES, transaction->phase == PHASE_PREPARING))
        vote_yes (node, state, transaction);
      return;
    }

  /* A node that was coordinator meanwhile may have used the number again. */
  if (transaction->phase == PHASE_WAITING || transaction->phase == PHASE_COLLECTING
      || transaction->phase == PHASE_EXECUTING)
    return;

  QUO_DID (node, RULE_CONFIRM);
  transaction->is_durable = TRUE;
  if (transaction->phase == PHASE_ABORTED)
    quo_commit_tell (node, QUO_COMMIT_FACT_ABORTED, transaction->id);
  if (transaction->owes_no)
    {
      QUO_DID (node, RULE_SENT_NO);
      vote_no (node, transaction);
    }
  else if (quo_2pc_is_acknowledged (node, transaction->is_commit)
           && transaction->asker == QUO_NO_NODE)
    {
      QUO_DID (node, RULE_SENT_ACK);
      send_coordinator (node, MESSAGE_ACK, transaction->id);
    }

  if (transaction->asker != QUO_NO_NODE)
    tell_decision (node, transaction, (guint) transaction->asker);
  transaction->asker = QUO_NO_NODE;
}

static gboolean
read_record (QuoCommitSite         *site,
             gpointer               data,
             const QuoCommitRecord *row)
{
  Quo2pcTransaction *transaction = data;

  if (row->record == RECORD_PREPARED)
    transaction->phase = PHASE_PREPARED;

  return row->record != RECORD_PREPARED;
}

/* A YES from before the crash still binds. The node takes its locks again before
 * another transaction can (Mohan et al. 1986). */
static void
doubt_again (QuoNode           *node,
             Quo2pcState       *state,
             Quo2pcTransaction *transaction)
{
  QUO_DID (node, RULE_EACH_PREPARED, transaction->id);
  quo_commit_recall (node, &state->site, &transaction->base);
  quo_2pc_set_changes (node, transaction);
  QUO_DID (node, RULE_RELOCK);
  if (!QUO_BUG (node, RULE_RELOCK, FAULT_FORGET_LOCKS))
    lock (node, state, transaction);

  quo_2pc_show (node, state, transaction);
}

/* Decided transactions stay decided, and the node asks about prepared ones. It never
 * voted for a transaction without a record. */
void
quo_2pc_participant_recover (QuoNode     *node,
                             Quo2pcState *state)
{
  g_autoptr (GPtrArray) logged = quo_commit_read_log (node, &state->site, read_record);

  QUO_BEGIN (node, LISTING_PARTICIPANT_RESTART);
  QUO_DID (node, RULE_READ_VOTES);

  /* All fields are set first, so that the restart itself shows what the node knows. */
  quo_each_pointer (Quo2pcTransaction, transaction, logged)
    if (transaction->phase == PHASE_PREPARED)
      doubt_again (node, state, transaction);
  QUO_DID (node, RULE_ASK_AGAIN);
  quo_each_pointer (Quo2pcTransaction, transaction, logged)
    if (transaction->phase == PHASE_PREPARED)
      {
        quo_commit_note (node, NOTE_RECOVER, transaction->id);
        ask (node, state, transaction->id);
      }
}

const QuoCommitSide quo_2pc_participant_side = { receive, timeout, synced };
