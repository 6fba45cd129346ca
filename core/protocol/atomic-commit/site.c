/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A site keeps its transactions and its log, and shows the latest transactions. */

#include "protocol/atomic-commit/site.h"

#include "contract/card-spec.h"

/* Only this many of the latest transactions are shown. */
#define SHOWN_MAX 16

/* A restarted node shows the decisions in this many rows at the end of its log. */
#define RECENT 48

/**
 * quo_commit_site_init:
 * @self: a zeroed site
 * @rules: (transfer none): static data of the protocol
 */
void
quo_commit_site_init (QuoCommitSite        *self,
                      const QuoCommitRules *rules)
{
  g_assert (self->rules == NULL
            && rules->transaction_size >= sizeof (QuoCommitTransaction));

  self->rules = rules;
  self->next = 1;
  self->queued = g_array_new (FALSE, FALSE, sizeof (QuoCommitBegin));
  for (guint i = 0; i < QUO_DEADLINES_MAX; i++)
    self->due[i] = g_array_new (FALSE, FALSE, sizeof (QuoCommitDue));
}

/**
 * quo_commit_site_clear:
 * @site: a site, which may still be zeroed
 *
 * Frees what the site owns.
 */
void
quo_commit_site_clear (gpointer site)
{
  QuoCommitSite *self = site;

  if (self->rules == NULL)
    return;

  quo_map_clear_full (&self->transactions, self->rules->free_transaction);
  quo_map_clear (&self->holders);
  quo_map_clear (&self->answered);
  quo_map_clear (&self->doubted);
  g_array_unref (self->queued);
  for (guint i = 0; i < QUO_DEADLINES_MAX; i++)
    {
      g_array_unref (self->due[i]);
      g_queue_clear_full (&self->backlog[i].ids, g_free);
      quo_map_clear (&self->backlog[i].delays);
    }
}

/**
 * quo_commit_site_size:
 * @site: a site, which may still be zeroed
 *
 * Returns: the bytes that its transactions take
 */
gsize
quo_commit_site_size (gconstpointer site)
{
  const QuoCommitSite *self = site;

  if (self->rules == NULL)
    return 0;

  gsize bytes = quo_map_blocks_bytes (&self->transactions,
                                      self->rules->transaction_size + QUO_CONTAINER_BYTES);

  for (guint i = 0; i < QUO_DEADLINES_MAX; i++)
    bytes += quo_array_bytes (self->due[i]) + quo_map_bytes (&self->backlog[i].delays)
             + self->backlog[i].ids.length * (sizeof (GList) + sizeof (gint64));

  return bytes + quo_map_bytes (&self->holders) + quo_map_bytes (&self->answered);
}

/**
 * quo_commit_get:
 * @id: number of a transaction
 *
 * Returns: (transfer none): the transaction, which is added if it is unknown
 */
gpointer
quo_commit_get (QuoCommitSite *self,
                gint64         id)
{
  QuoCommitTransaction *transaction = quo_commit_find (self, id);

  if (transaction != NULL)
    return transaction;

  transaction = quo_map_ensure (&self->transactions, id,
                                self->rules->transaction_size);
  transaction->id = id;
  transaction->client = QUO_NO_NODE;
  transaction->asker = QUO_NO_NODE;

  return transaction;
}

/**
 * quo_commit_forget:
 * @id: a transaction of this site; it is freed
 */
void
quo_commit_forget (QuoCommitSite *self,
                   gint64         id)
{
  g_return_if_fail (quo_map_contains (&self->transactions, id));

  self->rules->free_transaction (quo_map_steal (&self->transactions, id));
}

/**
 * quo_commit_add:
 * @id: number of a transaction
 * @begin: what the transaction writes, and for whom
 *
 * A node that is made coordinator amid a run may know the number from before.
 *
 * Returns: (transfer none): a new transaction, in place of any with that number
 */
gpointer
quo_commit_add (QuoCommitSite        *self,
                gint64                id,
                const QuoCommitBegin *begin)
{
  if (quo_map_contains (&self->transactions, id))
    quo_commit_forget (self, id);

  QuoCommitTransaction *transaction = quo_commit_get (self, id);

  transaction->key = begin->key;
  transaction->value = begin->value;
  transaction->client = begin->client;
  transaction->serial = begin->serial;

  return transaction;
}

/**
 * quo_commit_show_row:
 * @id: number of a transaction
 * @columns: its row, of three values
 *
 * Shows the row if the transaction is a recent one, and drops older rows.
 *
 * Returns: whether it is the latest transaction, which the node's role is about
 */
gboolean
quo_commit_show_row (QuoNode       *node,
                     QuoCommitSite *self,
                     gint64         id,
                     const gint64  *columns)
{
  guint field = self->rules->transactions_field;
  gint64 latest = quo_node_get (node, self->rules->latest_field);

  for (gint64 old = MAX (1, latest - SHOWN_MAX + 1);
       old <= latest && old + SHOWN_MAX <= id; old++)
    quo_node_remove_row (node, field, old);
  quo_node_set (node, self->rules->latest_field, MAX (latest, id));
  if (id > latest - SHOWN_MAX)
    quo_node_set_row_counted (node, field, id, columns, 3);

  return id >= latest;
}

/**
 * quo_commit_set_phase:
 * @transaction: a transaction of this site
 * @phase: one of the protocol's phases; it is shown
 */
void
quo_commit_set_phase (QuoNode              *node,
                      QuoCommitSite        *self,
                      QuoCommitTransaction *transaction,
                      guint                 phase)
{
  transaction->phase = phase;
  self->rules->show (node, self, transaction);
}

/**
 * quo_commit_append:
 * @record: one of the protocol's kinds of records
 * @transaction: a transaction of this site
 *
 * Appends a row to the log. It is on disk only after the node's next write.
 */
void
quo_commit_append (QuoNode                    *node,
                   QuoCommitSite              *self,
                   guint                       record,
                   const QuoCommitTransaction *transaction)
{
  quo_node_set_row (node, self->rules->log_field, ++self->n_log, &(QuoCommitRecord) {
    record, transaction->id, transaction->client, transaction->serial
  });
}

/**
 * quo_commit_conclude:
 * @transaction: a transaction of this site
 * @is_commit: the decision
 *
 * Moves the transaction to its last phase, notes that and tells the monitor.
 */
void
quo_commit_conclude (QuoNode              *node,
                     QuoCommitSite        *self,
                     QuoCommitTransaction *transaction,
                     gboolean              is_commit)
{
  const QuoCommitEnding *ending = is_commit
                                  ? &self->rules->commit : &self->rules->abort;

  g_assert (transaction->is_commit == is_commit);

  quo_commit_set_phase (node, self, transaction, ending->phase);
  quo_commit_tell (node,
                   is_commit ? QUO_COMMIT_FACT_COMMITTED : QUO_COMMIT_FACT_ABORTED,
                   transaction->id);
  quo_commit_note (node, ending->note, transaction->id);
}

/**
 * quo_commit_read_log:
 * @take: is called for each record, the oldest first; it may forget the transaction
 *
 * Rebuilds the transactions from the log. The last record of each counts.
 *
 * Returns: (transfer container): the transactions, in the log's order
 */
GPtrArray *
quo_commit_read_log (QuoNode             *node,
                     QuoCommitSite       *self,
                     QuoCommitRecordFunc  take)
{
  const QuoCommitRules *rules = self->rules;
  const QuoTable *log = quo_node_table (node, rules->log_field);
  GPtrArray *transactions = g_ptr_array_new ();
  g_autoptr (GArray) ids = g_array_new (FALSE, FALSE, sizeof (gint64));
  g_auto (QuoMap) seen = { NULL };

  g_assert (self->n_log == 0 && self->holders.len == 0);

  self->n_log = quo_table_n_rows (log);
  self->highest = quo_node_get (node, rules->reserved_field);
  for (guint i = 0; i < self->n_log; i++)
    {
      const QuoCommitRecord *row = (gconstpointer) quo_table_nth (log, i, NULL);
      QuoCommitTransaction *transaction = quo_commit_get (self, row->transaction);
      gboolean is_commit = row->record == rules->commit.record;

      /* A scenario's log may have any number. There must be room to count on. */
      self->highest = MAX (self->highest, MIN (row->transaction, G_MAXINT64 / 2));
      if (quo_map_set (&seen, row->transaction, TRUE))
        g_array_append_val (ids, row->transaction);
      if (!take (self, transaction, row))
        continue;

      transaction->is_commit = is_commit;
      transaction->is_durable = TRUE;
      transaction->phase = is_commit ? rules->commit.phase : rules->abort.phase;
      quo_commit_tell (node,
                       is_commit
                       ? QUO_COMMIT_FACT_HAS_COMMITTED : QUO_COMMIT_FACT_HAS_ABORTED,
                       transaction->id);
      if (i + RECENT >= self->n_log)
        rules->show (node, self, transaction);
    }

  quo_each (const gint64, id, ids)
    if (quo_commit_find (self, *id) != NULL)
      g_ptr_array_add (transactions, quo_commit_find (self, *id));

  return transactions;
}

/**
 * quo_commit_show_votes:
 * @id: a transaction that the node coordinates
 * @vote: a QuoCommitVote that has just arrived from @from, even if too late to count; or 0
 *
 * Shows the tally on the node's card.
 */
void
quo_commit_show_votes (QuoNode *node, gint64 id, const QuoCommitRoll *votes, guint from, guint vote)
{
  QuoPoll poll = { .id = id, .needed = quo_node_n_nodes (node) - 1 };

  for (guint i = 0; i < MIN (quo_node_n_nodes (node), QUO_POLL_NODES_MAX); i++)
    {
      guint mark = quo_commit_mark_of (votes, i);

      if (mark == 0 && i == from)
        mark = vote;
      poll.voters |= i != quo_node_index (node) ? quo_poll_bit (i) : 0;
      if (mark != 0)
        *(mark == QUO_COMMIT_VOTE_NO ? &poll.no : &poll.yes) |= quo_poll_bit (i);
    }
  quo_node_show_poll (node, &poll);
}
