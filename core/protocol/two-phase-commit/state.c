/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/two-phase-commit/two-phase-private.h"

/* Rows of the field "transactions": older ones are no longer shown. */
#define SHOWN_MAX 16

static void
transaction_free (gpointer data)
{
  Quo2pcTransaction *self = data;

  g_free (self->votes);
  g_free (self->is_owed);
  g_clear_pointer (&self->parts, g_ptr_array_unref);
  g_clear_pointer (&self->changes, g_array_unref);
  g_free (self);
}

/**
 * quo_2pc_state_init:
 * @self: zeroed memory
 *
 * Makes the node's volatile memory ready, with nothing in it.
 */
void
quo_2pc_state_init (Quo2pcState *self)
{
  self->transactions = g_hash_table_new_full (g_int64_hash, g_int64_equal,
                                              NULL, transaction_free);
  quo_commit_intake_init (&self->intake, FIELD_RESERVED, WRITE_RESERVE);
  quo_guard_init (&self->guard,
                  (QuoGuardFields) { FIELD_STORE, FIELD_LOCKS, FIELD_INTENTS });
  quo_deadlines_init (&self->deadlines, N_TIMERS, FIELD_DEADLINE);
  self->facts = g_array_new (FALSE, FALSE, sizeof (QuoCommitFact));
  self->waiting = g_array_new (FALSE, FALSE, sizeof (gint64));
  self->changes = g_hash_table_new (NULL, NULL);
  self->questions = g_array_new (FALSE, FALSE, sizeof (Quo2pcQuestion));
  self->locks = g_array_new (FALSE, FALSE, sizeof (Quo2pcLock));
}

/**
 * quo_2pc_state_clear:
 * @state: a #Quo2pcState
 *
 * Frees what the state owns.
 */
void
quo_2pc_state_clear (gpointer state)
{
  Quo2pcState *self = state;

  g_clear_pointer (&self->transactions, g_hash_table_unref);
  quo_commit_intake_clear (&self->intake);
  quo_guard_clear (&self->guard);
  quo_deadlines_clear (&self->deadlines);
  g_clear_pointer (&self->facts, g_array_unref);
  g_clear_pointer (&self->locks, g_array_unref);
  g_clear_pointer (&self->waiting, g_array_unref);
  g_clear_pointer (&self->changes, g_hash_table_unref);
  g_clear_pointer (&self->questions, g_array_unref);
}

/**
 * quo_2pc_begin_step:
 * @self: a node's memory
 *
 * Drops the facts of the step before: the monitor has seen them.
 */
void
quo_2pc_begin_step (Quo2pcState *self)
{
  g_array_set_size (self->facts, 0);
}

/**
 * quo_2pc_add_fact:
 * @self: a node's memory
 * @kind: what happened in this step
 * @transaction: to which transaction
 *
 * Tells the monitor. The protocol itself never reads facts.
 */
void
quo_2pc_add_fact (Quo2pcState       *self,
                  QuoCommitFactKind  kind,
                  gint64             transaction)
{
  QuoCommitFact fact = { kind, transaction };

  g_array_append_val (self->facts, fact);
}

/**
 * quo_2pc_options:
 * @node: a node
 *
 * Returns: (transfer none): the scenario's options
 */
const Quo2pcOptions *
quo_2pc_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/**
 * quo_2pc_coordinator:
 * @node: any node
 *
 * Returns: the index of the coordinator: the option, or node 0
 */
guint
quo_2pc_coordinator (const QuoNode *node)
{
  int coordinator = quo_2pc_options (node)->coordinator;

  if (coordinator < 0 || (guint) coordinator >= quo_node_n_nodes (node))
    return 0;

  return (guint) coordinator;
}

/**
 * quo_2pc_is_coordinator:
 * @node: a node
 *
 * Returns: whether this node coordinates; all others take part
 */
gboolean
quo_2pc_is_coordinator (const QuoNode *node)
{
  return quo_node_index (node) == quo_2pc_coordinator (node);
}

/**
 * quo_2pc_n_participants:
 * @node: any node
 *
 * Returns: how many nodes vote
 */
guint
quo_2pc_n_participants (const QuoNode *node)
{
  return quo_node_n_nodes (node) - 1;
}

/**
 * quo_2pc_is_acknowledged:
 * @node: any node
 * @is_commit: the decision
 *
 * Whether a decision is forced by those who took part and then acknowledged.
 * What a variant presumes needs neither: whoever asks after it was forgotten
 * gets the right answer.
 *
 * Returns: %TRUE if it is forced and acknowledged
 */
gboolean
quo_2pc_is_acknowledged (const QuoNode *node,
                         gboolean       is_commit)
{
  switch ((Quo2pcVariant) quo_2pc_options (node)->variant)
    {
    case PRESUMED_ABORT:
      return is_commit;
    case PRESUMED_COMMIT:
      return !is_commit;
    case BASIC:
    default:
      return TRUE;
    }
}

/**
 * quo_2pc_find:
 * @self: a node's memory
 * @id: number of a transaction
 *
 * Returns: (transfer none) (nullable): what the node knows of it
 */
Quo2pcTransaction *
quo_2pc_find (Quo2pcState *self,
              gint64       id)
{
  return g_hash_table_lookup (self->transactions, &id);
}

/**
 * quo_2pc_add:
 * @self: a node's memory
 * @id: number of a transaction that the node does not know
 *
 * Returns: (transfer none): its new entry
 */
Quo2pcTransaction *
quo_2pc_add (Quo2pcState *self,
             gint64       id)
{
  Quo2pcTransaction *transaction = g_new0 (Quo2pcTransaction, 1);

  transaction->id = id;
  transaction->asker = QUO_NO_NODE;
  transaction->client = QUO_NO_NODE;
  g_hash_table_replace (self->transactions, &transaction->id, transaction);

  return transaction;
}

/**
 * quo_2pc_forget:
 * @self: a node's memory
 * @id: number of a transaction
 *
 * Drops what the node knows of it; its entry is gone.
 */
void
quo_2pc_forget (Quo2pcState *self,
                gint64       id)
{
  g_hash_table_remove (self->transactions, &id);
}

/**
 * quo_2pc_set_changes:
 * @node: a participant
 * @transaction: one whose key and value are known
 *
 * A transaction of several writes names its keys as "x, y" and its values alike; what
 * does not go up is one key whose name has a comma.
 */
void
quo_2pc_set_changes (QuoNode           *node,
                     Quo2pcTransaction *transaction)
{
  Quo2pcChange whole = { transaction->key, transaction->value };
  g_auto (GStrv) keys = g_strsplit (quo_node_text (node, whole.key), ", ", -1);
  g_auto (GStrv) values = g_strsplit (quo_node_text (node, whole.value), ", ", -1);
  guint n = g_strv_length (keys);

  g_clear_pointer (&transaction->changes, g_array_unref);
  transaction->changes = g_array_new (FALSE, FALSE, sizeof (Quo2pcChange));
  if (n < 2 || n != g_strv_length (values))
    {
      g_array_append_val (transaction->changes, whole);
      return;
    }
  for (guint i = 0; i < n; i++)
    {
      Quo2pcChange change = {
        quo_node_intern (node, keys[i]), quo_node_intern (node, values[i])
      };

      g_array_append_val (transaction->changes, change);
    }
}

static Quo2pcRole
role_of_phase (Quo2pcPhase phase)
{
  switch (phase)
    {
    case PHASE_COLLECTING:
    case PHASE_WAITING:
    case PHASE_DECIDING:
    case PHASE_EXECUTING:
      return ROLE_WAIT;
    case PHASE_PREPARED:
      return ROLE_PREPARED;
    case PHASE_COMMITTED:
      return ROLE_COMMITTED;
    case PHASE_ABORTED:
      return ROLE_ABORTED;
    case PHASE_PREPARING:
    default:
      return ROLE_WORKING;
    }
}

/**
 * quo_2pc_show:
 * @node: a node
 * @self: its memory
 * @transaction: one of its transactions
 *
 * Writes what others may see of the transaction: its row, and the role when it is
 * the latest one.
 */
void
quo_2pc_show (QuoNode           *node,
              Quo2pcState       *self,
              Quo2pcTransaction *transaction)
{
  gint64 columns[QUO_MAX_COLUMNS] = {
    transaction->phase, transaction->n_votes, transaction->n_acks,
  };

  if (transaction->id > self->latest)
    {
      for (gint64 id = MAX (1, self->latest - SHOWN_MAX + 1);
           id <= MIN (self->latest, transaction->id - SHOWN_MAX); id++)
        quo_node_remove_row (node, FIELD_TRANSACTIONS, id);
      self->latest = transaction->id;
      quo_node_set (node, FIELD_TRANSACTION, transaction->id);
    }

  if (transaction->id > self->latest - SHOWN_MAX)
    quo_node_set_row (node, FIELD_TRANSACTIONS, transaction->id, columns);

  if (transaction->id == self->latest)
    {
      Quo2pcRole role = role_of_phase (transaction->phase);

      if (quo_node_get (node, FIELD_ROLE) != role)
        quo_node_set (node, FIELD_ROLE, role);
    }
}

/**
 * quo_2pc_set_phase:
 * @node: a node
 * @self: its memory
 * @transaction: one of its transactions
 * @phase: how far it is now
 *
 * Moves the transaction on, keeps count of those in doubt, and shows it.
 */
void
quo_2pc_set_phase (QuoNode           *node,
                   Quo2pcState       *self,
                   Quo2pcTransaction *transaction,
                   Quo2pcPhase        phase)
{
  gboolean was_in_doubt = transaction->phase == PHASE_PREPARED;
  gboolean is_in_doubt = phase == PHASE_PREPARED;

  transaction->phase = phase;
  if (is_in_doubt != was_in_doubt)
    {
      self->n_in_doubt += is_in_doubt ? 1 : -1;
      quo_node_set (node, FIELD_IN_DOUBT, self->n_in_doubt);
    }

  quo_2pc_show (node, self, transaction);
}

/**
 * quo_2pc_append:
 * @node: a node
 * @self: its memory
 * @record: what the row says
 * @transaction: of which transaction
 *
 * Appends a row to the log. It is on disk only after quo_node_sync() has done its
 * work: what waits for it waits for that.
 */
void
quo_2pc_append (QuoNode                 *node,
                Quo2pcState             *self,
                Quo2pcRecord             record,
                const Quo2pcTransaction *transaction)
{
  gint64 columns[QUO_MAX_COLUMNS] = {
    record, transaction->id, transaction->client, transaction->serial,
  };

  quo_node_set_row (node, FIELD_LOG, ++self->n_log, columns);
}

/**
 * quo_2pc_send:
 * @node: a node
 * @to: another node
 * @message: a message whose only field is the transaction
 * @transaction: number of the transaction
 */
void
quo_2pc_send (QuoNode       *node,
              guint          to,
              Quo2pcMessage  message,
              gint64         transaction)
{
  gint64 fields[QUO_MAX_MESSAGE_FIELDS] = { transaction };

  quo_node_send (node, to, message, fields);
}

/**
 * quo_2pc_note:
 * @node: a node
 * @note: a note whose only field is the transaction
 * @transaction: number of the transaction
 */
void
quo_2pc_note (QuoNode    *node,
              Quo2pcNote  note,
              gint64      transaction)
{
  gint64 fields[QUO_MAX_COLUMNS] = { transaction };

  quo_node_note (node, note, fields);
}
