/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* These reads do not go through the log (section 6.4). */

#include "protocol/raft/raft-private.h"

static void
tell_fate (QuoNode         *node,
           QuoRaft         *self,
           QuoRaftFactKind  fate,
           gint64           number)
{
  quo_node_tell (node, &(QuoRaftFact) { fate, number, self->applied });
}

static void
answer_read (QuoNode *node,
             guint    client,
             gint64   serial,
             gint64   key)
{
  quo_node_reply (node, client, serial, QUO_STATUS_OK,
                  quo_node_cell (node, FIELD_STORE, key, 0));
}

/* A server may read its own copy if the copy is on disk and not older than what the
 * server showed before a crash. */
static gboolean
has_caught_up (const QuoRaft *self)
{
  return self->applied >= self->shown_before && self->applied <= self->synced_index;
}

static void
read_own_copy (QuoNode     *node,
               QuoRaft     *self,
               const QuoOp *op)
{
  QuoRaftRead read = { .client = op->client, .serial = op->serial, .key = op->key };

  QUO_BEGIN (node, LISTING_LOCAL_READ);
  if (QUO_CHECK (node, RULE_CATCHING_UP, !has_caught_up (self),
                 self->applied, self->shown_before, self->synced_index))
    {
      g_array_append_val (self->local_reads, read);
      return;
    }

  QUO_DID (node, RULE_READ_COPY);
  answer_read (node, op->client, op->serial, op->key);
}

/* Answers waiting local reads, after entries were applied or written to disk. */
void
quo_raft_local_reads_progress (QuoNode *node,
                               QuoRaft *self)
{
  if (self->local_reads->len == 0 || !has_caught_up (self))
    return;

  quo_each (const QuoRaftRead, read, self->local_reads)
    answer_read (node, read->client, read->serial, read->key);
  g_array_set_size (self->local_reads, 0);
}

/* A leader knows the commit index once an entry of its own term is committed (section
 * 6.4). */
static gboolean
knows_commit (QuoNode       *node,
              const QuoRaft *self)
{
  gint64 commit_term = quo_raft_log_term (&self->log, self->commit);

  if (!QUO_TEST (node, RULE_COMMIT_UNKNOWN, commit_term, !=, self->term))
    return TRUE;

  return self->commit > 0 && QUO_BUG (node, RULE_COMMIT_UNKNOWN, FAULT_READ_BEFORE_OWN_ENTRY);
}

/* A script may change the timeout during a lease. Voters may go by the old timeout or
 * by the new one, so the shorter one counts. */
static gboolean
has_lease (QuoNode       *node,
           const QuoRaft *self)
{
  QuoTime now = quo_node_now (node);

  return now < self->lease_until
         && (now < self->lease_from + quo_raft_lease_length (node)
             || QUO_BUG (node, RULE_NO_LEASE, FAULT_LONG_LEASE));
}

static void
read_under_lease (QuoNode     *node,
                  QuoRaft     *self,
                  const QuoOp *op,
                  gboolean     is_commit_known)
{
  g_assert (quo_node_role (node) == ROLE_LEADER && self->transfer_to == QUO_NO_NODE);

  if (QUO_CHECK (node, RULE_NO_LEASE, !is_commit_known || !has_lease (node, self)))
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
      return;
    }

  QUO_DID (node, RULE_READ_LEASED, quo_node_now (node), self->lease_until);
  self->n_reads++;
  tell_fate (node, self, FACT_READ_BEGAN, self->n_reads);
  tell_fate (node, self, FACT_READ_ANSWERED, self->n_reads);
  answer_read (node, op->client, op->serial, op->key);
}

/* Returns the latest round that a majority has answered. */
static gint64
confirmed_round (QuoNode *node,
                 QuoRaft *self)
{
  g_assert (quo_node_role (node) == ROLE_LEADER);

  for (guint i = 0; i < self->n_nodes; i++)
    self->scratch[i] = i == self->index ? self->round : self->peers[i].round;

  return quo_raft_agreed_value (node, self, self->scratch, RULE_SERVE_READS);
}

/* A lease counts from the beginning of its round, because the voters may have heard the
 * round right then (section 6.4.1). */
static void
extend_lease (QuoNode *node,
              QuoRaft *self,
              gint64   round)
{
  if (round < 1 || self->round - round >= QUO_RAFT_ROUNDS
      || self->transfer_to != QUO_NO_NODE)
    return;
  if (self->has_ordered_election && !quo_node_has_fault (node, FAULT_LEASE_OUTLIVES_TRANSFER))
    return;

  QuoTime from = self->round_starts[round % QUO_RAFT_ROUNDS];

  /* A change of members can make an older round the latest confirmed one. */
  if (from < self->lease_from)
    return;

  self->lease_from = from;
  self->lease_until = self->round_leases[round % QUO_RAFT_ROUNDS];
  if (quo_node_has_fault (node, FAULT_LONG_LEASE))
    self->lease_until = quo_node_now (node) +
                        quo_raft_options (node)->election_timeout.high;
}

static void
serve_reads (QuoNode  *node,
             QuoRaft  *self,
             gboolean  is_commit_known)
{
  guint n_kept = 0;

  if (quo_raft_options (node)->reads == READS_LEASE)
    extend_lease (node, self, confirmed_round (node, self));

  if (self->reads->len == 0)
    return;

  gint64 round = confirmed_round (node, self);

  quo_each (QuoRaftRead, read, self->reads)
    {
      if (read->index == 0 && is_commit_known)
        read->index = self->commit;

      if (read->index > 0 && read->round <= round && self->applied >= read->index)
        {
          if (!QUO_BUG (node, RULE_SERVE_READS, FAULT_READ_WITHOUT_ROUND))
            QUO_DID (node, RULE_READ_CONFIRMED, read->client, read->index);
          tell_fate (node, self, FACT_READ_ANSWERED, read->number);
          answer_read (node, read->client, read->serial, read->key);
        }
      else
        g_array_index (self->reads, QuoRaftRead, n_kept++) = *read;
    }

  g_array_set_size (self->reads, n_kept);
}

/* A local read or a read under a lease needs no message. Any other read waits until a
 * majority answers a round that began after the request (section 6.4). */
void
quo_raft_read (QuoNode     *node,
               QuoRaft     *self,
               const QuoOp *op)
{
  QuoRaftReads reads = quo_raft_options (node)->reads;

  if (reads == READS_LOCAL)
    {
      read_own_copy (node, self, op);
      return;
    }

  gboolean is_commit_known = knows_commit (node, self);

  /* A hand-over ends the lease (section 6.4.1). After TimeoutNow the leader asks a
   * majority before each read, for the rest of its term. */
  if (reads == READS_LEASE
      && (QUO_CHECK (node, RULE_USE_LEASE, !self->has_ordered_election)
          || QUO_BUG (node, RULE_USE_LEASE, FAULT_LEASE_OUTLIVES_TRANSFER)))
    {
      read_under_lease (node, self, op, is_commit_known);
      return;
    }

  /* The read must see the present commit index. A new leader learns that index
   * later. */
  QuoRaftRead read = {
    .number = ++self->n_reads,
    .client = op->client,
    .serial = op->serial,
    .key = op->key,
    .index = is_commit_known ? self->commit : 0,
    .round = self->round + 1,
  };

  QUO_DID (node, RULE_CONFIRM, read.round);
  if (QUO_BUG (node, RULE_CONFIRM, FAULT_READ_WITHOUT_ROUND))
    read.round = 0;
  g_array_append_val (self->reads, read);
  tell_fate (node, self, FACT_READ_BEGAN, read.number);
  quo_raft_broadcast (node, self);
  QUO_DID (node, RULE_SERVE_READS, self->applied);
  serve_reads (node, self, is_commit_known);
}

/* Answers waiting reads, after a round was answered or an entry committed. */
void
quo_raft_reads_progress (QuoNode *node,
                         QuoRaft *self)
{
  serve_reads (node, self, self->reads->len > 0 && knows_commit (node, self));
}
