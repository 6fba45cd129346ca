/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A participant: votes, and from its YES on waits for the decision, which it may
 * not take by itself. A transaction's work comes with its PREPARE, so a node is
 * WORKING only while it makes its vote durable.
 *
 * Source: Gray 1978, section 5.8.3.3; Mohan, Lindsay and Obermarck 1986, sections
 * 2 and 3; Bernstein, Hadzilacos and Goodman 1987, section 7.4 (cooperative
 * termination).
 */

#include "protocol/two-phase-commit/two-phase-private.h"

#define QUESTIONS_MAX 256

/**
 * quo_2pc_participant_request:
 * @node: a participant
 * @state: its memory
 * @op: what a client asks for
 *
 * Answers a read, unless a transaction that may yet write the key holds its lock;
 * everything else is the coordinator's.
 */
void
quo_2pc_participant_request (QuoNode     *node,
                             Quo2pcState *state,
                             const QuoOp *op)
{
  if (op->kind == QUO_OP_READ)
    quo_guard_read (&state->guard, node, op);
  else
    quo_node_redirect (node, op->client, op->serial,
                       (int) quo_2pc_coordinator (node));
}

static gboolean
is_locked (Quo2pcState             *state,
           const Quo2pcTransaction *transaction)
{
  for (guint i = 0; i < transaction->changes->len; i++)
    if (quo_guard_holder (&state->guard,
                          g_array_index (transaction->changes, Quo2pcChange, i).key)
        != 0)
      return TRUE;

  return FALSE;
}

static void
lock (QuoNode                 *node,
      Quo2pcState             *state,
      const Quo2pcTransaction *transaction)
{
  for (guint i = 0; i < transaction->changes->len; i++)
    quo_guard_lock (&state->guard, node, transaction->id,
                    g_array_index (transaction->changes, Quo2pcChange, i).key);
}

/* Returns: whether there is an answer: nobody is in doubt about the keys. */
static gboolean
answer (QuoNode              *node,
        Quo2pcState          *state,
        const Quo2pcQuestion *question)
{
  const QuoTable *store = quo_node_table (node, FIELD_STORE);
  g_auto (GStrv) keys = g_strsplit (quo_node_text (node, question->keys), ", ", -1);
  g_autoptr (GString) values = g_string_new (NULL);
  gint64 fields[QUO_MAX_MESSAGE_FIELDS] = { question->transaction };

  for (guint i = 0; keys[i] != NULL; i++)
    {
      gint64 key = quo_node_intern (node, keys[i]);
      const gint64 *columns = quo_table_get (store, key);

      if (quo_guard_holder (&state->guard, key) != 0
          && !quo_node_has_fault (node, FAULT_READ_IN_DOUBT))
        return FALSE;
      quo_parts_add_answer (values, keys[i],
                            columns != NULL ? quo_node_text (node, columns[0]) : NULL);
    }
  fields[1] = quo_node_intern (node, values->str);
  quo_node_send (node, question->from, MESSAGE_VALUES, fields);

  return TRUE;
}

/* Who waits too long is given up by the coordinator, and asks no more. */
static void
receive_fetch (QuoNode          *node,
               Quo2pcState      *state,
               const QuoMessage *message)
{
  Quo2pcQuestion question = { message->from, message->fields[0], message->fields[1] };

  if (answer (node, state, &question))
    return;
  if (state->questions->len == QUESTIONS_MAX)
    g_array_remove_index (state->questions, 0);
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

/* The one point of no return: after its YES a node has given its word. */
static void
vote_yes (QuoNode           *node,
          Quo2pcState       *state,
          Quo2pcTransaction *transaction)
{
  quo_2pc_set_phase (node, state, transaction, PHASE_PREPARED);
  quo_2pc_add_fact (state, QUO_COMMIT_FACT_VOTED_YES, transaction->id);
  quo_2pc_send (node, quo_2pc_coordinator (node), MESSAGE_YES, transaction->id);
  quo_deadlines_add (&state->deadlines, node, TIMER_ASK,
                     quo_2pc_options (node)->ask_interval, transaction->id);
}

static void
vote_no (QuoNode           *node,
         Quo2pcState       *state,
         Quo2pcTransaction *transaction)
{
  transaction->owes_no = FALSE;
  quo_2pc_add_fact (state, QUO_COMMIT_FACT_VOTED_NO, transaction->id);
  quo_2pc_send (node, quo_2pc_coordinator (node), MESSAGE_NO, transaction->id);
}

/* The node aborts a transaction that it has not voted YES for. */
static void
abort_alone (QuoNode           *node,
             Quo2pcState       *state,
             Quo2pcTransaction *transaction,
             gboolean           is_forced)
{
  transaction->is_commit = FALSE;
  quo_2pc_set_phase (node, state, transaction, PHASE_PREPARING);
  quo_2pc_append (node, state, RECORD_ABORT, transaction);
  quo_2pc_set_phase (node, state, transaction, PHASE_ABORTED);
  quo_2pc_note (node, NOTE_ABORT, transaction->id);
  quo_node_sync (node, is_forced ? WRITE_ABORT : WRITE_LAZY_ABORT, transaction->id);
}

static void
refuse (QuoNode           *node,
        Quo2pcState       *state,
        Quo2pcTransaction *transaction)
{
  gboolean is_forced = quo_2pc_is_acknowledged (node, FALSE);

  quo_2pc_note (node, NOTE_REFUSE, transaction->id);
  transaction->owes_no = is_forced;
  abort_alone (node, state, transaction, is_forced);
  if (!is_forced)
    vote_no (node, state, transaction);
}

/* PREPARE came before: the vote may have been lost on its way. */
static void
vote_again (QuoNode           *node,
            Quo2pcTransaction *transaction)
{
  if (transaction->phase == PHASE_PREPARED)
    quo_2pc_send (node, quo_2pc_coordinator (node), MESSAGE_YES, transaction->id);
  else if (transaction->phase == PHASE_ABORTED && transaction->is_durable)
    quo_2pc_send (node, quo_2pc_coordinator (node), MESSAGE_NO, transaction->id);
}

static void
receive_prepare (QuoNode          *node,
                 Quo2pcState      *state,
                 const QuoMessage *message)
{
  const Quo2pcOptions *options = quo_2pc_options (node);
  gint64 id = message->fields[0];
  Quo2pcTransaction *transaction = quo_2pc_find (state, id);
  int self = (int) quo_node_index (node);

  if (transaction != NULL)
    {
      vote_again (node, transaction);
      return;
    }
  if (options->read_only == self)
    {
      quo_2pc_add_fact (state, QUO_COMMIT_FACT_VOTED_READ, id);
      quo_2pc_send (node, message->from, MESSAGE_READ, id);
      return;
    }

  transaction = quo_2pc_add (state, id);
  transaction->key = message->fields[1];
  transaction->value = message->fields[2];
  quo_2pc_set_changes (node, transaction);
  if (state->is_refusing || options->no_voter == self
      || is_locked (state, transaction))
    {
      state->is_refusing = FALSE;
      refuse (node, state, transaction);
      return;
    }

  lock (node, state, transaction);
  quo_2pc_append (node, state, RECORD_PREPARED, transaction);
  quo_guard_intend (&state->guard, node, id, transaction->key, transaction->value);
  quo_2pc_set_phase (node, state, transaction, PHASE_PREPARING);
  quo_node_sync (node, WRITE_PREPARED, id);
  if (quo_node_has_fault (node, FAULT_VOTE_BEFORE_SYNC))
    vote_yes (node, state, transaction);
}

/* All changes in one step: nobody reads some of them. */
static void
finish_changes (QuoNode                 *node,
                Quo2pcState             *state,
                const Quo2pcTransaction *transaction,
                gboolean                 is_commit)
{
  const Quo2pcChange *changes = (const Quo2pcChange *) transaction->changes->data;
  guint n = transaction->changes->len;

  for (guint i = 0; i + 1 < n; i++)
    {
      gint64 columns[QUO_MAX_COLUMNS] = { changes[i].value };

      quo_guard_release (&state->guard, node, transaction->id, changes[i].key);
      if (is_commit)
        quo_node_set_row (node, FIELD_STORE, changes[i].key, columns);
    }
  quo_guard_finish (&state->guard, node, transaction->id, changes[n - 1].key,
                    changes[n - 1].value, is_commit);
}

/* Does what was decided, here, and makes it durable as the variant says. */
static void
carry_out (QuoNode           *node,
           Quo2pcState       *state,
           Quo2pcTransaction *transaction,
           gboolean           is_commit)
{
  gboolean is_forced = quo_2pc_is_acknowledged (node, is_commit);

  transaction->is_commit = is_commit;
  quo_deadlines_drop (&state->deadlines, node, TIMER_ASK, transaction->id);
  finish_changes (node, state, transaction, is_commit);
  quo_2pc_append (node, state, is_commit ? RECORD_COMMIT : RECORD_ABORT, transaction);
  quo_2pc_set_phase (node, state, transaction,
                     is_commit ? PHASE_COMMITTED : PHASE_ABORTED);
  quo_2pc_add_fact (state,
                    is_commit ? QUO_COMMIT_FACT_COMMITTED : QUO_COMMIT_FACT_ABORTED,
                    transaction->id);
  quo_2pc_note (node, is_commit ? NOTE_COMMIT : NOTE_ABORT, transaction->id);

  if (is_commit)
    quo_node_sync (node, is_forced ? WRITE_COMMIT : WRITE_LAZY_COMMIT,
                   transaction->id);
  else
    quo_node_sync (node, is_forced ? WRITE_ABORT : WRITE_LAZY_ABORT, transaction->id);
  answer_questions (node, state);
}

static void
acknowledge (QuoNode *node,
             gint64   id)
{
  quo_2pc_send (node, quo_2pc_coordinator (node), MESSAGE_ACK, id);
}

/* A decision that came with COMMIT or ABORT is acknowledged, once it is durable;
 * one that was asked for too, which saves the coordinator a round. */
static void
receive_decision (QuoNode     *node,
                  Quo2pcState *state,
                  gint64       id,
                  gboolean     is_commit)
{
  Quo2pcTransaction *transaction = quo_2pc_find (state, id);
  gboolean is_acknowledged = quo_2pc_is_acknowledged (node, is_commit);
  gboolean is_reader = quo_2pc_options (node)->read_only
                       == (int) quo_node_index (node);

  if (transaction == NULL && (is_commit || is_reader))
    {
      if (is_acknowledged)
        acknowledge (node, id);
      return;
    }

  /* ABORT came before its PREPARE. It is remembered: a YES after it would be
   * taken for a transaction that the coordinator has forgotten. */
  if (transaction == NULL)
    {
      transaction = quo_2pc_add (state, id);
      quo_2pc_add_fact (state, QUO_COMMIT_FACT_ABORTED, id);
      abort_alone (node, state, transaction, is_acknowledged);
      return;
    }

  if (transaction->phase == PHASE_PREPARED || transaction->phase == PHASE_PREPARING)
    carry_out (node, state, transaction, is_commit);
  else if (transaction->is_durable && is_acknowledged)
    acknowledge (node, id);
}

static void
tell_decision (QuoNode                 *node,
               const Quo2pcTransaction *transaction,
               guint                    to)
{
  gint64 fields[QUO_MAX_MESSAGE_FIELDS] = {
    transaction->id, transaction->is_commit,
  };

  quo_node_send (node, to, MESSAGE_DECISION, fields);
}

/* Another participant is in doubt. Who has decided tells; who has not voted may
 * still abort, and does; who is in doubt too cannot help. A decision is told only
 * when it is durable, or a crash could make the node take it back. */
static void
receive_request (QuoNode     *node,
                 Quo2pcState *state,
                 guint        from,
                 gint64       id)
{
  Quo2pcTransaction *transaction = quo_2pc_find (state, id);

  if (transaction == NULL)
    {
      if (quo_2pc_options (node)->read_only == (int) quo_node_index (node))
        return;

      transaction = quo_2pc_add (state, id);
      transaction->asker = (int) from;
      abort_alone (node, state, transaction, TRUE);
      return;
    }

  if (transaction->phase != PHASE_COMMITTED && transaction->phase != PHASE_ABORTED)
    return;

  if (transaction->is_durable)
    tell_decision (node, transaction, from);
  else
    transaction->asker = (int) from;
}

/**
 * quo_2pc_participant_receive:
 * @node: a participant
 * @state: its memory
 * @message: from the coordinator, or from a participant in doubt
 */
void
quo_2pc_participant_receive (QuoNode          *node,
                             Quo2pcState      *state,
                             const QuoMessage *message)
{
  gint64 id = message->fields[0];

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
      receive_decision (node, state, id, message->fields[1] != 0);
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

  quo_2pc_send (node, quo_2pc_coordinator (node), MESSAGE_DECISION_REQUEST, id);
  if (quo_2pc_options (node)->is_cooperative)
    for (guint i = 0; i < n_nodes; i++)
      if (i != quo_node_index (node) && i != quo_2pc_coordinator (node))
        quo_2pc_send (node, i, MESSAGE_DECISION_REQUEST, id);

  quo_deadlines_add (&state->deadlines, node, TIMER_ASK,
                     quo_2pc_options (node)->ask_interval, id);
}

/**
 * quo_2pc_participant_timeout:
 * @node: a participant
 * @state: its memory
 * @timer: for the decision
 *
 * In doubt, a node may only ask, and ask again: others may have been told either
 * thing. To decide here is the mistake that two of the known faults make.
 */
void
quo_2pc_participant_timeout (QuoNode     *node,
                             Quo2pcState *state,
                             Quo2pcTimer  timer)
{
  gint64 id = quo_deadlines_pop (&state->deadlines, node, timer);
  Quo2pcTransaction *transaction = quo_2pc_find (state, id);

  if (transaction == NULL || transaction->phase != PHASE_PREPARED)
    return;

  if (quo_node_has_fault (node, FAULT_COMMIT_ON_TIMEOUT))
    {
      carry_out (node, state, transaction, TRUE);
      return;
    }
  if (quo_node_has_fault (node, FAULT_ABORT_ON_TIMEOUT))
    {
      carry_out (node, state, transaction, FALSE);
      return;
    }

  if (!transaction->has_asked)
    quo_2pc_note (node, NOTE_IN_DOUBT, id);
  transaction->has_asked = TRUE;
  ask (node, state, id);
}

/**
 * quo_2pc_participant_synced:
 * @node: a participant
 * @state: its memory
 * @write: what is on disk now
 * @id: of which transaction
 */
void
quo_2pc_participant_synced (QuoNode     *node,
                            Quo2pcState *state,
                            Quo2pcWrite  write,
                            gint64       id)
{
  Quo2pcTransaction *transaction = quo_2pc_find (state, id);

  if (transaction == NULL)
    return;

  if (write == WRITE_PREPARED)
    {
      if (transaction->phase == PHASE_PREPARING)
        vote_yes (node, state, transaction);
      return;
    }

  transaction->is_durable = TRUE;
  if (transaction->phase == PHASE_ABORTED)
    quo_2pc_add_fact (state, QUO_COMMIT_FACT_ABORTED, id);
  if (transaction->owes_no)
    vote_no (node, state, transaction);
  else if (quo_2pc_is_acknowledged (node, transaction->is_commit)
           && transaction->asker == QUO_NO_NODE)
    acknowledge (node, id);

  if (transaction->asker != QUO_NO_NODE)
    tell_decision (node, transaction, (guint) transaction->asker);
  transaction->asker = QUO_NO_NODE;
}

static void
read_record (QuoNode      *node,
             Quo2pcState  *state,
             const gint64 *columns,
             gboolean      is_recent,
             GArray       *ids)
{
  gint64 id = columns[1];
  Quo2pcTransaction *transaction = quo_2pc_find (state, id);

  if (transaction == NULL)
    {
      transaction = quo_2pc_add (state, id);
      g_array_append_val (ids, id);
    }

  if (columns[0] == RECORD_PREPARED)
    {
      transaction->phase = PHASE_PREPARED;
      return;
    }

  transaction->is_commit = columns[0] == RECORD_COMMIT;
  transaction->is_durable = TRUE;
  transaction->phase = transaction->is_commit ? PHASE_COMMITTED : PHASE_ABORTED;
  quo_2pc_add_fact (state,
                    transaction->is_commit
                    ? QUO_COMMIT_FACT_HAS_COMMITTED : QUO_COMMIT_FACT_HAS_ABORTED,
                    id);
  if (is_recent)
    quo_2pc_show (node, state, transaction);
}

/* PREPARED and nothing after it: the word given before the crash still binds. The
 * locks are taken again before anybody else can have them. */
static void
doubt_again (QuoNode           *node,
             Quo2pcState       *state,
             Quo2pcTransaction *transaction)
{
  quo_guard_recall (&state->guard, node, transaction->id, &transaction->key,
                    &transaction->value);
  quo_2pc_set_changes (node, transaction);
  if (!quo_node_has_fault (node, FAULT_FORGET_LOCKS))
    lock (node, state, transaction);

  state->n_in_doubt++;
  quo_node_set (node, FIELD_IN_DOUBT, state->n_in_doubt);
  quo_2pc_show (node, state, transaction);
  quo_2pc_add_fact (state, QUO_COMMIT_FACT_IN_DOUBT, transaction->id);
}

/**
 * quo_2pc_participant_recover:
 * @node: a participant, after a restart
 * @state: its memory, empty
 *
 * Reads the log: what was decided stays decided, what was prepared is in doubt and
 * is asked for, what has no record was never voted for.
 */
void
quo_2pc_participant_recover (QuoNode     *node,
                             Quo2pcState *state)
{
  const QuoTable *log = quo_node_table (node, FIELD_LOG);
  guint n_rows = quo_table_n_rows (log);
  g_autoptr (GArray) ids = g_array_new (FALSE, FALSE, sizeof (gint64));

  state->n_log = n_rows;
  for (guint i = 0; i < n_rows; i++)
    read_record (node, state, quo_table_nth (log, i, NULL),
                 i + QUO_2PC_RECENT >= n_rows, ids);

  /* All fields first, so that the restart itself shows what the node knows. */
  for (guint i = 0; i < ids->len; i++)
    {
      gint64 id = g_array_index (ids, gint64, i);
      Quo2pcTransaction *transaction = quo_2pc_find (state, id);

      if (transaction->phase == PHASE_PREPARED)
        doubt_again (node, state, transaction);
    }
  for (guint i = 0; i < ids->len; i++)
    {
      gint64 id = g_array_index (ids, gint64, i);

      if (quo_2pc_find (state, id)->phase != PHASE_PREPARED)
        continue;
      quo_2pc_note (node, NOTE_RECOVER, id);
      ask (node, state, id);
    }
}
