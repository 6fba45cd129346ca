/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A participant locks its data for the transactions that may yet write it. */

#include "contract/commands.h"
#include "protocol/atomic-commit/rules.h"
#include "protocol/atomic-commit/site.h"

typedef struct { gint64 key, value; } Intent;

/**
 * quo_commit_holder:
 * @key: an interned key; 0 is none
 *
 * Returns: the transaction that holds the key's lock, or 0
 */
gint64
quo_commit_holder (const QuoCommitSite *self,
                   gint64               key)
{
  return quo_map_get (&self->holders, key);
}

/**
 * quo_commit_lock:
 * @id: the transaction that takes the lock
 * @key: an interned key; 0 is none
 */
void
quo_commit_lock (QuoNode       *node,
                 QuoCommitSite *self,
                 gint64         id,
                 gint64         key)
{
  if (key == 0)
    return;

  quo_map_set (&self->holders, key, id);
  quo_node_set_row (node, self->rules->locks_field, key, &id);
}

/**
 * quo_commit_unlock:
 * @transaction: a decided transaction
 * @key: an interned key; 0 is none
 * @value: is written to @key if the transaction commits
 *
 * Gives the key's lock back, if the transaction holds it.
 */
void
quo_commit_unlock (QuoNode                    *node,
                   QuoCommitSite              *self,
                   const QuoCommitTransaction *transaction,
                   gint64                      key,
                   gint64                      value)
{
  if (key == 0)
    return;

  if (quo_commit_holder (self, key) == transaction->id)
    {
      quo_map_remove (&self->holders, key);
      quo_node_remove_row (node, self->rules->locks_field, key);
    }
  if (transaction->is_commit)
    quo_node_set_row (node, self->rules->store_field, key, &value);
}

/**
 * quo_commit_intend:
 * @transaction: a transaction that the node votes YES for
 *
 * Records what the transaction will write, so that a restarted node knows it.
 */
void
quo_commit_intend (QuoNode                    *node,
                   QuoCommitSite              *self,
                   const QuoCommitTransaction *transaction)
{
  quo_node_set_row (node, self->rules->intents_field, transaction->id,
                    &(Intent) { transaction->key, transaction->value });
}

/**
 * quo_commit_recall:
 * @transaction: a transaction that is in doubt after a restart
 *
 * Reads back what the transaction will write, and tells the monitor.
 */
void
quo_commit_recall (QuoNode              *node,
                   QuoCommitSite        *self,
                   QuoCommitTransaction *transaction)
{
  const QuoTable *intents = quo_node_table (node, self->rules->intents_field);
  const Intent *intent = (gconstpointer) quo_table_get (intents, transaction->id);

  transaction->key = intent != NULL ? intent->key : 0;
  transaction->value = intent != NULL ? intent->value : 0;
  quo_commit_tell (node, QUO_COMMIT_FACT_IN_DOUBT, transaction->id);
}

/**
 * quo_commit_finish:
 * @transaction: a decided transaction whose keys are unlocked
 *
 * Drops its intent and appends the decision to the log.
 */
void
quo_commit_finish (QuoNode                    *node,
                   QuoCommitSite              *self,
                   const QuoCommitTransaction *transaction)
{
  const QuoCommitRules *rules = self->rules;

  g_assert (quo_commit_find (self, transaction->id) == transaction);

  quo_node_remove_row (node, rules->intents_field, transaction->id);
  quo_commit_append (node, self,
                     transaction->is_commit
                     ? rules->commit.record : rules->abort.record,
                     transaction);
}

/**
 * quo_commit_read:
 * @op: a read; it is turned away while a transaction holds the key's lock
 */
void
quo_commit_read (QuoNode       *node,
                 QuoCommitSite *self,
                 const QuoOp   *op)
{
  gint64 holder = quo_commit_holder (self, op->key);

  if (QUO_CHECK (node, RULE_READ_LOCKED, holder != 0, holder))
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
      return;
    }

  QUO_DID (node, RULE_READ_VALUE);
  quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK,
                  quo_node_cell (node, self->rules->store_field, op->key, 0));
}

/**
 * quo_commit_refuses:
 * @id: the transaction that the node votes on
 * @holder: another transaction that holds one of its keys, or 0
 *
 * Returns: whether the node votes NO, which is then noted
 */
gboolean
quo_commit_refuses (QuoNode       *node,
                    QuoCommitSite *self,
                    gint64         id,
                    gint64         holder)
{
  const QuoCommitOptions *options = quo_node_options (node);

  if (holder == 0 && !self->is_refusing
      && options->no_voter != (int) quo_node_index (node))
    return FALSE;

  QUO_ANSWERED (node, RULE_KEY_LOCKED, holder != 0, holder);
  self->is_refusing = FALSE;
  quo_node_settle_command (node, quo_node_index (node), QUO_MISS_NONE);
  quo_commit_note (node, self->rules->refuse_note, id);

  return TRUE;
}
