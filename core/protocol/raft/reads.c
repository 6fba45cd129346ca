/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads that do not go through the log: section 6.4 of the dissertation. */

#include "raft-private.h"

static void
tell_fate (QuoRaft         *self,
           QuoRaftReadFate  fate,
           gint64           number)
{
  QuoRaftReadFact fact = { fate, number, self->applied };

  if (self->read_facts == NULL)
    self->read_facts = g_array_new (FALSE, FALSE, sizeof (QuoRaftReadFact));
  g_array_append_val (self->read_facts, fact);
}

/**
 * quo_raft_reads_begin_step:
 * @self: a server's memory
 *
 * Forgets what the invariants were told of the step before.
 */
void
quo_raft_reads_begin_step (QuoRaft *self)
{
  if (self->read_facts != NULL)
    g_array_set_size (self->read_facts, 0);
}

static void
answer_read (QuoNode *node,
             QuoRaft *self,
             guint    client,
             gint64   serial,
             gint64   key)
{
  gint64 value = 0;

  quo_raft_map_get (&self->store, key, &value);
  quo_node_reply (node, client, serial, QUO_STATUS_OK, value);
}

/* A server's own copy: not behind what it has shown before a crash, and on its disk, so
 * that it will not be after the next. */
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

  if (has_caught_up (self))
    {
      answer_read (node, self, op->client, op->serial, op->key);
      return;
    }

  if (self->local_reads == NULL)
    self->local_reads = g_array_new (FALSE, FALSE, sizeof (QuoRaftRead));
  g_array_append_val (self->local_reads, read);
}

/**
 * quo_raft_local_reads_progress:
 * @node: any server
 * @self: its memory
 *
 * To be called when something was executed or written to the disk.
 */
void
quo_raft_local_reads_progress (QuoNode *node,
                               QuoRaft *self)
{
  if (self->local_reads == NULL || !has_caught_up (self))
    return;

  for (guint i = 0; i < self->local_reads->len; i++)
    {
      const QuoRaftRead *read = &g_array_index (self->local_reads, QuoRaftRead, i);

      answer_read (node, self, read->client, read->serial, read->key);
    }
  g_array_set_size (self->local_reads, 0);
}

/* A leader knows what is committed once an entry of its own term is. */
static gboolean
knows_commit (QuoNode       *node,
              const QuoRaft *self)
{
  return self->commit > 0
         && (quo_raft_log_term (&self->log, self->commit) == self->term
             || quo_node_has_fault (node, FAULT_READ_BEFORE_OWN_ENTRY));
}

/**
 * quo_raft_lease_length:
 * @node: the leader
 *
 * Returns: how long a lease lasts from the beginning of a round on; a voter's clock may
 *   run faster
 */
QuoTime
quo_raft_lease_length (QuoNode *node)
{
  const QuoRaftOptions *options = quo_raft_options (node);

  return (QuoTime) ((double) options->election_timeout.low /
                    (1.0 + options->lease_drift));
}

/* Somebody may change the timeouts while the lease lasts. The others wait as long as they
 * did when they heard the round, or as they do now: the shorter time counts. */
static gboolean
has_lease (QuoNode       *node,
           const QuoRaft *self)
{
  QuoTime now = quo_node_now (node);

  return now < self->lease_until
         && (now < self->lease_from + quo_raft_lease_length (node)
             || quo_node_has_fault (node, FAULT_LONG_LEASE));
}

static void
read_under_lease (QuoNode     *node,
                  QuoRaft     *self,
                  const QuoOp *op)
{
  if (!knows_commit (node, self) || !has_lease (node, self))
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
      return;
    }

  self->n_reads++;
  tell_fate (self, QUO_RAFT_READ_BEGAN, self->n_reads);
  tell_fate (self, QUO_RAFT_READ_ANSWERED, self->n_reads);
  answer_read (node, self, op->client, op->serial, op->key);
}

/**
 * quo_raft_read:
 * @node: the leader; any server when reads are local
 * @self: its memory
 * @op: a read
 *
 * Answers at once from its own copy (local, or while the lease lasts), or when a
 * majority has confirmed by a round begun after the request that it still leads. After
 * a restart local reads wait until the copy is not older than what it has shown.
 */
void
quo_raft_read (QuoNode     *node,
               QuoRaft     *self,
               const QuoOp *op)
{
  switch (quo_raft_options (node)->reads)
    {
    case QUO_RAFT_READS_LOCAL:
      read_own_copy (node, self, op);
      return;

    case QUO_RAFT_READS_LEASE:
      /* Section 6.4.1: a leader that has told another to stand has no lease again
       * in its term. It asks a majority before each read instead. */
      if (self->has_ordered_election)
        break;
      read_under_lease (node, self, op);
      return;

    default:
      break;
    }

  /* Section 6.4: with an entry of this term committed, everything committed before
   * is known. Until then the read waits for its commit index. */
  QuoRaftRead read = {
    .number = ++self->n_reads,
    .client = op->client,
    .serial = op->serial,
    .key = op->key,
    .index = knows_commit (node, self) ? self->commit : 0,
    .round = quo_node_has_fault (node, FAULT_READ_WITHOUT_ROUND) ? 0
                                                                 : self->round + 1,
  };

  if (self->reads == NULL)
    self->reads = g_array_new (FALSE, FALSE, sizeof (QuoRaftRead));
  g_array_append_val (self->reads, read);
  tell_fate (self, QUO_RAFT_READ_BEGAN, read.number);
  quo_raft_broadcast (node, self);
  quo_raft_reads_progress (node, self);
}

/* The latest round that a majority has answered. */
static gint64
confirmed_round (QuoNode *node,
                 QuoRaft *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    self->scratch[i] = i == self->index ? self->round : self->peers[i].round;

  return quo_raft_agreed_value (node, self, self->scratch);
}

/* Section 6.4.1: the lease counts from when the confirmed round was begun, for the
 * voters may have heard it right then. */
static void
extend_lease (QuoNode *node,
              QuoRaft *self,
              gint64   round)
{
  if (round < 1 || self->round - round >= QUO_RAFT_ROUNDS
      || self->transfer_to != QUO_NO_NODE || self->has_ordered_election)
    return;

  QuoTime from = self->round_starts[round % QUO_RAFT_ROUNDS];

  /* An older round: a change of members can make one the latest confirmed. */
  if (from < self->lease_from)
    return;

  self->lease_from = from;
  self->lease_until = self->round_leases[round % QUO_RAFT_ROUNDS];
  if (quo_node_has_fault (node, FAULT_LONG_LEASE))
    self->lease_until = quo_node_now (node) +
                        quo_raft_options (node)->election_timeout.high;
}

/**
 * quo_raft_reads_progress:
 * @node: the leader
 * @self: its memory
 *
 * To be called when a round was answered or something was committed.
 */
void
quo_raft_reads_progress (QuoNode *node,
                         QuoRaft *self)
{
  const QuoRaftOptions *options = quo_raft_options (node);
  guint n_kept = 0;

  if (options->reads == QUO_RAFT_READS_LEASE)
    extend_lease (node, self, confirmed_round (node, self));

  if (self->reads == NULL || self->reads->len == 0)
    return;

  gint64 round = confirmed_round (node, self);
  gboolean is_known = knows_commit (node, self);

  for (guint i = 0; i < self->reads->len; i++)
    {
      QuoRaftRead *read = &g_array_index (self->reads, QuoRaftRead, i);

      if (read->index == 0 && is_known)
        read->index = self->commit;

      if (read->index > 0 && read->round <= round && self->applied >= read->index)
        {
          tell_fate (self, QUO_RAFT_READ_ANSWERED, read->number);
          answer_read (node, self, read->client, read->serial, read->key);
        }
      else
        g_array_index (self->reads, QuoRaftRead, n_kept++) = *read;
    }

  g_array_set_size (self->reads, n_kept);
}

/**
 * quo_raft_reads_fail:
 * @node: a leader that steps down
 * @self: its memory
 *
 * Sends the reads that wait away.
 */
void
quo_raft_reads_fail (QuoNode *node,
                     QuoRaft *self)
{
  if (self->reads == NULL)
    return;

  for (guint i = 0; i < self->reads->len; i++)
    {
      const QuoRaftRead *read = &g_array_index (self->reads, QuoRaftRead, i);

      tell_fate (self, QUO_RAFT_READ_REFUSED, read->number);
      quo_raft_refuse (node, self, read->client, read->serial);
    }
  g_array_set_size (self->reads, 0);
}
