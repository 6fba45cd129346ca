/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/three-phase-commit/three-phase-private.h"

#include <string.h>

/* Rows of the field "transactions": older ones are no longer shown. */
#define SHOWN_MAX 16

static void
transaction_free (gpointer data)
{
  Quo3pcTransaction *self = data;

  g_free (self->heard);
  g_free (self->is_owed);
  g_free (self);
}

/**
 * quo_3pc_state_init:
 * @self: zeroed memory
 *
 * Makes the node's volatile memory ready, with nothing in it.
 */
void
quo_3pc_state_init (Quo3pcState *self)
{
  self->transactions = g_hash_table_new_full (g_int64_hash, g_int64_equal,
                                              NULL, transaction_free);
  quo_commit_intake_init (&self->intake, FIELD_RESERVED, WRITE_RESERVE);
  quo_guard_init (&self->guard,
                  (QuoGuardFields) { FIELD_STORE, FIELD_LOCKS, FIELD_INTENTS });
  quo_deadlines_init (&self->deadlines, N_TIMERS, FIELD_DEADLINE);
  self->facts = g_array_new (FALSE, FALSE, sizeof (QuoCommitFact));
}

/**
 * quo_3pc_state_clear:
 * @state: a #Quo3pcState
 *
 * Frees what the state owns.
 */
void
quo_3pc_state_clear (gpointer state)
{
  Quo3pcState *self = state;

  g_clear_pointer (&self->transactions, g_hash_table_unref);
  quo_commit_intake_clear (&self->intake);
  quo_guard_clear (&self->guard);
  quo_deadlines_clear (&self->deadlines);
  g_clear_pointer (&self->facts, g_array_unref);
}

/**
 * quo_3pc_add_fact:
 * @self: a node's memory
 * @kind: what happened in this step
 * @transaction: to which transaction
 *
 * Tells the monitor. The protocol itself never reads facts.
 */
void
quo_3pc_add_fact (Quo3pcState       *self,
                  QuoCommitFactKind  kind,
                  gint64             transaction)
{
  QuoCommitFact fact = { kind, transaction };

  g_array_append_val (self->facts, fact);
}

/**
 * quo_3pc_options:
 * @node: a node
 *
 * Returns: (transfer none): the scenario's options
 */
const Quo3pcOptions *
quo_3pc_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/**
 * quo_3pc_coordinator:
 * @node: any node
 *
 * Returns: the index of the coordinator: the option, or node 0
 */
guint
quo_3pc_coordinator (const QuoNode *node)
{
  int coordinator = quo_3pc_options (node)->coordinator;

  if (coordinator < 0 || (guint) coordinator >= quo_node_n_nodes (node))
    return 0;

  return (guint) coordinator;
}

/**
 * quo_3pc_is_coordinator:
 * @node: a node
 *
 * Returns: whether this node coordinates; all others take part
 */
gboolean
quo_3pc_is_coordinator (const QuoNode *node)
{
  return quo_node_index (node) == quo_3pc_coordinator (node);
}

/**
 * quo_3pc_leader:
 * @node: any node
 * @attempt: 0 for the coordinator's own, then one more for each that went silent
 *
 * The election's order: participants by their index, and round again.
 *
 * Returns: the node whose turn it is
 */
guint
quo_3pc_leader (const QuoNode *node,
                gint64         attempt)
{
  guint coordinator = quo_3pc_coordinator (node);
  guint n_participants = quo_node_n_nodes (node) - 1;
  guint nth;

  if (attempt == 0 || n_participants == 0)
    return coordinator;

  nth = (guint) ((attempt - 1) % n_participants);

  return nth < coordinator ? nth : nth + 1;
}

/**
 * quo_3pc_find:
 * @self: a node's memory
 * @id: number of a transaction
 *
 * Returns: (transfer none) (nullable): what the node knows of it
 */
Quo3pcTransaction *
quo_3pc_find (Quo3pcState *self,
              gint64       id)
{
  return g_hash_table_lookup (self->transactions, &id);
}

/**
 * quo_3pc_add:
 * @self: a node's memory
 * @id: number of a transaction that the node does not know
 *
 * Returns: (transfer none): its new entry
 */
Quo3pcTransaction *
quo_3pc_add (Quo3pcState *self,
             gint64       id)
{
  Quo3pcTransaction *transaction = g_new0 (Quo3pcTransaction, 1);

  transaction->id = id;
  transaction->asker = QUO_NO_NODE;
  transaction->client = QUO_NO_NODE;
  g_hash_table_replace (self->transactions, &transaction->id, transaction);

  return transaction;
}

/**
 * quo_3pc_forget:
 * @self: a node's memory
 * @id: number of a transaction
 *
 * Drops what the node knows of it; its entry is gone.
 */
void
quo_3pc_forget (Quo3pcState *self,
                gint64       id)
{
  g_hash_table_remove (self->transactions, &id);
}

/**
 * quo_3pc_is_decided:
 * @self: a transaction
 *
 * Returns: whether this node has decided it
 */
gboolean
quo_3pc_is_decided (const Quo3pcTransaction *self)
{
  return self->phase == PHASE_COMMITTED || self->phase == PHASE_ABORTED;
}

/**
 * quo_3pc_is_precommitted:
 * @self: a transaction
 *
 * Returns: whether this node has it in state p, or is about to
 */
gboolean
quo_3pc_is_precommitted (const Quo3pcTransaction *self)
{
  return self->phase == PHASE_PRECOMMIT || self->phase == PHASE_PRECOMMITTING;
}

static Quo3pcRole
role_of (const QuoNode           *node,
         const Quo3pcTransaction *transaction)
{
  gboolean is_undecided = !quo_3pc_is_decided (transaction);

  if (transaction->is_recovered && is_undecided)
    return ROLE_RECOVERING;
  if (transaction->duty != DUTY_NONE && is_undecided
      && !quo_3pc_is_coordinator (node))
    return ROLE_BACKUP;

  switch (transaction->phase)
    {
    case PHASE_WAIT:
    case PHASE_PRECOMMITTING:
      return ROLE_WAIT;
    case PHASE_PRECOMMIT:
      return ROLE_PRECOMMIT;
    case PHASE_COMMITTED:
      return ROLE_COMMITTED;
    case PHASE_ABORTED:
      return ROLE_ABORTED;
    case PHASE_VOTING:
    default:
      return ROLE_INITIAL;
    }
}

/**
 * quo_3pc_show:
 * @node: a node
 * @state: its memory
 * @transaction: one of its transactions
 *
 * Writes what others may see of the transaction: its row, and the role when it is
 * the latest one.
 */
void
quo_3pc_show (QuoNode           *node,
              Quo3pcState       *state,
              Quo3pcTransaction *transaction)
{
  gint64 columns[QUO_MAX_COLUMNS] = {
    transaction->phase, transaction->attempt, transaction->n_heard,
  };
  Quo3pcRole role = role_of (node, transaction);

  if (transaction->id > state->latest)
    {
      for (gint64 id = MAX (1, state->latest - SHOWN_MAX + 1);
           id <= MIN (state->latest, transaction->id - SHOWN_MAX); id++)
        quo_node_remove_row (node, FIELD_TRANSACTIONS, id);
      state->latest = transaction->id;
      quo_node_set (node, FIELD_TRANSACTION, transaction->id);
    }

  if (transaction->id > state->latest - SHOWN_MAX)
    quo_node_set_row (node, FIELD_TRANSACTIONS, transaction->id, columns);

  if (transaction->id != state->latest)
    return;
  if (quo_node_get (node, FIELD_ROLE) != role)
    quo_node_set (node, FIELD_ROLE, role);
  if (quo_node_get (node, FIELD_ATTEMPT) != transaction->attempt)
    quo_node_set (node, FIELD_ATTEMPT, transaction->attempt);
}

/**
 * quo_3pc_set_phase:
 * @node: a node
 * @state: its memory
 * @transaction: one of its transactions
 * @phase: how far it is now
 *
 * Moves the transaction on and shows it.
 */
void
quo_3pc_set_phase (QuoNode           *node,
                   Quo3pcState       *state,
                   Quo3pcTransaction *transaction,
                   Quo3pcPhase        phase)
{
  transaction->phase = phase;
  quo_3pc_show (node, state, transaction);
}

/**
 * quo_3pc_set_duty:
 * @node: whoever coordinates
 * @state: its memory
 * @transaction: one of its transactions
 * @duty: what is waited for from here on
 *
 * Nothing has been heard of the new matter yet, and only so long is it waited for.
 */
void
quo_3pc_set_duty (QuoNode           *node,
                  Quo3pcState       *state,
                  Quo3pcTransaction *transaction,
                  Quo3pcDuty         duty)
{
  transaction->duty = duty;
  transaction->n_heard = 0;
  if (transaction->heard != NULL)
    memset (transaction->heard, 0, quo_node_n_nodes (node));

  quo_deadlines_drop (&state->deadlines, node, TIMER_ANSWERS, transaction->id);
  if (duty == DUTY_VOTES || duty == DUTY_STATES || duty == DUTY_ACKS)
    quo_deadlines_add (&state->deadlines, node, TIMER_ANSWERS,
                       quo_3pc_options (node)->answer_timeout, transaction->id);
}

/**
 * quo_3pc_hear:
 * @node: a node
 * @state: its memory
 * @transaction: one of its transactions
 * @from: who has answered
 * @what: what it said
 *
 * Returns: whether it is this node's first answer to the matter
 */
gboolean
quo_3pc_hear (QuoNode           *node,
              Quo3pcState       *state,
              Quo3pcTransaction *transaction,
              guint              from,
              guint              what)
{
  if (transaction->heard == NULL)
    transaction->heard = g_new0 (guint8, quo_node_n_nodes (node));
  if (transaction->heard[from] != 0)
    return FALSE;

  transaction->heard[from] = (guint8) (what + 1);
  transaction->n_heard++;
  quo_3pc_show (node, state, transaction);

  return TRUE;
}

/**
 * quo_3pc_append:
 * @node: a node
 * @state: its memory
 * @record: what the row says
 * @transaction: of which transaction
 *
 * Appends a row to the log. It is on disk only after quo_node_sync() has done its
 * work: what waits for it waits for that.
 */
void
quo_3pc_append (QuoNode                 *node,
                Quo3pcState             *state,
                Quo3pcRecord             record,
                const Quo3pcTransaction *transaction)
{
  gint64 columns[QUO_MAX_COLUMNS] = {
    record, transaction->id, transaction->client, transaction->serial,
  };

  quo_node_set_row (node, FIELD_LOG, ++state->n_log, columns);
}

/**
 * quo_3pc_wait_silence:
 * @node: a participant
 * @state: its memory
 * @transaction: one that it has voted YES for
 *
 * Whoever coordinates has just been heard: the wait begins anew.
 */
void
quo_3pc_wait_silence (QuoNode           *node,
                      Quo3pcState       *state,
                      Quo3pcTransaction *transaction)
{
  quo_deadlines_drop (&state->deadlines, node, TIMER_SILENCE, transaction->id);
  quo_deadlines_add (&state->deadlines, node, TIMER_SILENCE,
                     quo_3pc_options (node)->silence_timeout, transaction->id);
}

/**
 * quo_3pc_send:
 * @node: a node
 * @to: another node
 * @message: a message whose fields are the transaction and perhaps the attempt
 * @transaction: number of the transaction
 * @attempt: whose turn it is to coordinate
 */
void
quo_3pc_send (QuoNode       *node,
              guint          to,
              Quo3pcMessage  message,
              gint64         transaction,
              gint64         attempt)
{
  gint64 fields[QUO_MAX_MESSAGE_FIELDS] = { transaction, attempt };

  quo_node_send (node, to, message, fields);
}

/**
 * quo_3pc_send_decision:
 * @node: a node
 * @to: one who asked
 * @transaction: decided, and durably so: a crash could make the node take back
 *   anything else
 */
void
quo_3pc_send_decision (QuoNode                 *node,
                       guint                    to,
                       const Quo3pcTransaction *transaction)
{
  quo_3pc_send (node, to, MESSAGE_DECISION, transaction->id, transaction->is_commit);
}

/**
 * quo_3pc_note:
 * @node: a node
 * @note: a note whose only field is the transaction
 * @transaction: number of the transaction
 */
void
quo_3pc_note (QuoNode    *node,
              Quo3pcNote  note,
              gint64      transaction)
{
  gint64 fields[QUO_MAX_COLUMNS] = { transaction };

  quo_node_note (node, note, fields);
}
