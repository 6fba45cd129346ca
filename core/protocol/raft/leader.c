/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A leader sends entries, heartbeats and snapshots (figure 2, leaders). */

#include "contract/commands.h"
#include "protocol/raft/raft-private.h"

/* An unanswered snapshot is sent again after this many heartbeats. */
#define PATIENCE 4

/* Returns how long a lease lasts after its round began. The lease is shorter than the
 * election timeout, because a voter's clock may run faster (section 6.4.1). */
QuoTime
quo_raft_lease_length (QuoNode *node)
{
  const QuoRaftOptions *options = quo_raft_options (node);

  return (QuoTime) ((double) options->election_timeout.low /
                    (1.0 + options->lease_drift));
}

static gboolean
is_due (QuoNode           *node,
        const QuoRaftPeer *peer)
{
  const QuoRaftOptions *options = quo_raft_options (node);
  QuoTime now = quo_node_now (node);

  if (now - peer->heard_at > options->election_timeout.high)
    return FALSE;

  return peer->installing == 0 || now - peer->installing_since >=
                                    PATIENCE * options->heartbeat_interval;
}

/* Sends the snapshot, unless one may still be on its way or nothing was heard of the
 * server for an election timeout. */
static void
snapshot_send (QuoNode *node,
               QuoRaft *self,
               guint    to)
{
  QuoRaftPeer *peer = &self->peers[to];
  const QuoTable *table = quo_node_table (node, FIELD_SNAPSHOT);

  g_assert (self->log.base > 0);

  peer->is_probing = TRUE;
  peer->is_awaited = TRUE;
  if (!is_due (node, peer))
    {
      /* A server that waits for a snapshot still needs heartbeats to answer. */
      quo_node_send (node, to, MESSAGE_APPEND_ENTRIES, &(AppendEntries) {
        .term = self->term, .commit = self->commit, .round = self->round
      });
      return;
    }

  const InstallSnapshot fields = {
    .term = self->term, .last_index = self->log.base,
    .last_term = self->log.base_term,
    .members = quo_node_get (node, FIELD_SNAPSHOT_MEMBERS),
    .digest = (gint64) self->log.base_hash, .round = self->round
  };

  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (SnapshotRow));
  for (guint i = 0; i < quo_table_n_rows (table); i++)
    g_array_append_vals (rows, quo_table_nth (table, i, NULL), 1);

  peer->installing = self->log.base;
  peer->installing_since = quo_node_now (node);
  quo_node_send_rows (node, to, MESSAGE_INSTALL_SNAPSHOT, &fields,
                      (SnapshotRow *) rows->data, rows->len);
}

/* A leader may send entries before earlier ones are answered (section 10.2.2). The
 * limit stops this for a server that does not answer. */
static gboolean
is_pipe_full (const QuoRaftOptions *options,
              const QuoRaftPeer    *peer)
{
  return options->is_pipelined && !peer->is_probing && peer->in_flight != NULL
         && peer->in_flight->len >= options->in_flight;
}

static void
note_in_flight (QuoRaftPeer *peer,
                gint64       last)
{
  if (peer->in_flight == NULL)
    peer->in_flight = g_array_new (FALSE, FALSE, sizeof (gint64));
  g_assert (peer->in_flight->len == 0
            || last > g_array_index (peer->in_flight, gint64, peer->in_flight->len - 1));
  g_array_append_val (peer->in_flight, last);
}

void
quo_raft_send_append (QuoNode *node,
                      QuoRaft *self,
                      guint    to)
{
  const QuoRaftOptions *options = quo_raft_options (node);
  QuoRaftPeer *peer = &self->peers[to];
  gint64 prev = peer->next - 1;

  g_assert (quo_raft_is_peer (self, to) && peer->next > peer->match);

  /* A server gets the snapshot if its next entry is compacted (figure 13). */
  if (prev < self->log.base)
    {
      snapshot_send (node, self, to);
      return;
    }

  gint64 n_rows = is_pipe_full (options, peer)
                    ? 0 : MIN (self->log.length - prev, options->batch);
  const AppendEntries fields = {
    .term = self->term, .prev_index = prev,
    .prev_term = quo_raft_log_term (&self->log, prev), .commit = self->commit,
    .round = self->round
  };

  if (n_rows <= 0)
    {
      quo_node_send (node, to, MESSAGE_APPEND_ENTRIES, &fields);
      return;
    }

  quo_node_send_rows (node, to, MESSAGE_APPEND_ENTRIES, &fields,
                      quo_raft_log_row (&self->log, prev + 1), (guint) n_rows);
  peer->is_awaited = TRUE;
  if (options->is_pipelined && !peer->is_probing)
    {
      quo_raft_set_next (node, self, to, prev + 1 + n_rows);
      note_in_flight (peer, prev + n_rows);
    }
}

/* Sends what a server lacks, unless an answer has to come first. */
void
quo_raft_send_rest (QuoNode *node,
                    QuoRaft *self,
                    guint    to)
{
  const QuoRaftOptions *options = quo_raft_options (node);
  QuoRaftPeer *peer = &self->peers[to];

  while (peer->next <= self->log.length)
    {
      if (is_pipe_full (options, peer)
          || (peer->is_awaited && (peer->is_probing || !options->is_pipelined)))
        break;
      quo_raft_send_append (node, self, to);
    }
}

/* Begins a round. Each peer gets the entries that it lacks, or else a heartbeat. This
 * also repeats messages that were not answered. */
void
quo_raft_broadcast (QuoNode *node,
                    QuoRaft *self)
{
  QuoTime now = quo_node_now (node);

  g_assert (quo_node_role (node) == ROLE_LEADER);

  self->round++;
  self->round_starts[self->round % QUO_RAFT_ROUNDS] = now;
  self->round_leases[self->round % QUO_RAFT_ROUNDS] = now + quo_raft_lease_length (node);

  for (guint i = 0; i < self->n_nodes; i++)
    if (quo_raft_is_peer (self, i))
      quo_raft_send_append (node, self, i);
}

/* A leader steps down if no majority answers, so that its clients go elsewhere (section
 * 6.2). */
static gboolean
has_quorum (QuoNode *node,
            QuoRaft *self)
{
  QuoTime limit = quo_raft_options (node)->election_timeout.high;
  QuoTime now = quo_node_now (node);

  for (guint i = 0; i < self->n_nodes; i++)
    self->scratch[i] = i == self->index || now - self->peers[i].heard_at <= limit;

  return quo_raft_agreed_value (node, self, self->scratch, RULE_NO_QUORUM) == 1;
}

void
quo_raft_heartbeat (QuoNode *node,
                    QuoRaft *self)
{
  const QuoRaftOptions *options = quo_raft_options (node);

  if (options->has_check_quorum && QUO_CHECK (node, RULE_NO_QUORUM, !has_quorum (node, self)))
    {
      quo_raft_become_follower (node, self, QUO_RAFT_QUORUM_LOST);
      return;
    }

  QUO_DID (node, RULE_HEARTBEAT, self->term, options->heartbeat_interval);
  quo_node_set_timer (node, TIMER_HEARTBEAT, options->heartbeat_interval);
  quo_raft_broadcast (node, self);
}

/* The leader sends a new entry while it writes that entry to disk. Its own copy counts
 * when the write is done (section 10.2.1). */
void
quo_raft_leader_append (QuoNode *node,
                        QuoRaft *self,
                        gint64   command,
                        int      client,
                        gint64   serial)
{
  const LogRow row = {
    .term = self->term, .command = command, .client = client, .serial = serial
  };

  g_assert (quo_node_role (node) == ROLE_LEADER);

  quo_raft_log_append (node, &self->log, &row);
  if (quo_raft_is_change (node, &row))
    quo_raft_adopt (node, self, self->log.length);
  quo_raft_sync_log (node, self, WRITE_APPEND);

  for (guint i = 0; i < self->n_nodes; i++)
    if (quo_raft_is_peer (self, i))
      quo_raft_send_rest (node, self, i);
}

/* A new leader sends heartbeats at once (figure 2, leaders). Its entry without a
 * command lets it commit what earlier terms left behind (section 6.4). */
void
quo_raft_become_leader (QuoNode *node,
                        QuoRaft *self)
{
  const QuoRaftOptions *options = quo_raft_options (node);
  const LeaderNote note = { .term = self->term };
  gint64 next = self->log.length + 1;
  QuoTime now = quo_node_now (node);

  g_assert (quo_raft_has_majority (node, self)
            || quo_node_has_fault (node, FAULT_LEAD_WITHOUT_MAJORITY));
  g_assert (self->reads->len == 0 && self->transfer_to == QUO_NO_NODE);
  g_assert (quo_node_role (node) == ROLE_CANDIDATE);
  g_assert (self->voted_for == (int) self->index || quo_node_has_fault (node, FAULT_VOTE_TWICE));

  quo_node_set (node, FIELD_ROLE, ROLE_LEADER);
  quo_node_settle_command (node, self->index, QUO_MISS_NONE);
  quo_raft_set_leader (node, self, (int) self->index);
  quo_node_note (node, NOTE_LEADER, &note);
  quo_node_cancel_timer (node, TIMER_ELECTION);
  quo_node_set (node, FIELD_DEADLINE, QUO_TIME_NEVER);

  self->term_start = next;
  self->round = 0;
  self->lease_from = 0;
  self->lease_until = 0;
  self->transfer_to = QUO_NO_NODE;
  self->has_ordered_election = FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      quo_raft_forget_peer (&self->peers[i], now);
      self->peers[i].is_probing = TRUE;
      self->peers[i].is_awaited = TRUE;
      if (quo_raft_is_peer (self, i))
        quo_raft_set_next (node, self, i, next);
    }

  QUO_DID (node, RULE_RESET_NEXT, next);
  if (options->has_no_op)
    {
      QUO_DID (node, RULE_NO_OP);
      quo_raft_leader_append (node, self, quo_node_intern (node, "no-op"), QUO_NO_NODE, 0);
    }
  QUO_DID (node, RULE_FIRST_HEARTBEAT);
  quo_raft_broadcast (node, self);
  quo_node_set_timer (node, TIMER_HEARTBEAT, options->heartbeat_interval);
}
