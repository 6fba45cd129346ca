/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* All rules build on these changes of a server's state. */

#include "contract/commands.h"
#include "protocol/raft/raft-private.h"

#include "base/random.h"

#define PURPOSE_ELECTION_TIMEOUT 0

const char * const quo_raft_role_names[] = {
  "follower", "pre-candidate", "candidate", "leader", NULL
};

/* Returns the slot for the reply to an operation, which may still hold an older
 * reply. Returns NULL for an entry that no client asked for. */
QuoRaftReply *
quo_raft_session (QuoRaft *self,
                  gint64   client,
                  gint64   serial)
{
  gint64 nth = client - self->n_nodes;

  if (nth < 0 || nth >= QUO_RAFT_CLIENTS_MAX || serial < 1)
    return NULL;

  if (nth >= self->n_sessions)
    {
      guint n_new = MAX ((guint) nth + 1, 2 * self->n_sessions);

      self->sessions = g_renew (QuoRaftSession *, self->sessions, n_new);
      for (guint i = self->n_sessions; i < n_new; i++)
        self->sessions[i] = NULL;
      self->n_sessions = n_new;
    }
  if (self->sessions[nth] == NULL)
    self->sessions[nth] = g_new0 (QuoRaftSession, 1);

  return &self->sessions[nth]->replies[serial % QUO_RAFT_WINDOW];
}

/* Sends a client to the leader, or away when none is known. */
void
quo_raft_refuse (QuoNode *node,
                 QuoRaft *self,
                 guint    client,
                 gint64   serial)
{
  if (self->leader != QUO_NO_NODE && self->leader != (int) self->index)
    {
      QUO_DID (node, RULE_LEADER_KNOWN);
      quo_node_redirect (node, client, serial, self->leader);
    }
  else
    quo_node_reply (node, client, serial, QUO_STATUS_BUSY, 0);
}

void
quo_raft_set_leader (QuoNode *node,
                     QuoRaft *self,
                     int      leader)
{
  self->leader = leader;
  quo_node_set (node, FIELD_LEADER, leader);
}

/* Term and vote change in one step, or a server could vote twice in a term. A new term
 * makes the server forget what the old leader told it. */
void
quo_raft_set_term (QuoNode *node,
                   QuoRaft *self,
                   gint64   term,
                   int      voted_for)
{
  g_assert (term >= self->term);
  g_assert (term > self->term || self->voted_for == QUO_NO_NODE
            || quo_node_has_fault (node, FAULT_VOTE_TWICE));

  if (self->term != term)
    {
      self->term = term;
      quo_node_set (node, FIELD_TERM, term);
      self->verified = 0;
      self->seen_round = 0;
    }
  self->voted_for = voted_for;
  quo_node_set (node, FIELD_VOTED_FOR, voted_for);
  self->is_vote_synced = FALSE;
}

/* The timer restarts when a server votes, hears its leader or stands (figure 2). A
 * refused request does not restart it, so a hopeless candidate cannot hold others
 * back. */
void
quo_raft_reset_election_timer (QuoNode *node,
                               QuoRaft *self)
{
  g_assert (quo_node_role (node) != ROLE_LEADER);

  if (!quo_raft_may_stand (node, self))
    {
      quo_node_cancel_timer (node, TIMER_ELECTION);
      quo_node_set (node, FIELD_DEADLINE, QUO_TIME_NEVER);
      return;
    }

  QuoTime delay = quo_node_random_time (node, PURPOSE_ELECTION_TIMEOUT,
                                        quo_raft_options (node)->election_timeout);

  quo_node_set_timer (node, TIMER_ELECTION, delay);
  quo_node_set (node, FIELD_DEADLINE, quo_node_deadline (node, delay));
}

/* Refuses the reads that wait. */
static void
reads_fail (QuoNode *node,
            QuoRaft *self)
{
  quo_each (const QuoRaftRead, read, self->reads)
    {
      quo_node_tell (node, &(QuoRaftFact) { FACT_READ_REFUSED, read->number });
      quo_raft_refuse (node, self, read->client, read->serial);
    }
  g_array_set_size (self->reads, 0);
}

/* The server keeps its term. A former leader starts its election timer, and a former
 * candidate's timer runs on. */
void
quo_raft_become_follower (QuoNode       *node,
                          QuoRaft       *self,
                          QuoRaftReason  reason)
{
  QuoRaftRole old_role = quo_node_role (node);

  if (old_role == ROLE_FOLLOWER)
    return;

  quo_node_set (node, FIELD_ROLE, ROLE_FOLLOWER);
  if (old_role != ROLE_LEADER)
    return;

  quo_node_note (node, NOTE_STEPS_DOWN,
                 &(StepsDownNote) { .term = self->term, .reason = reason });
  quo_node_cancel_timer (node, TIMER_HEARTBEAT);
  quo_node_cancel_timer (node, TIMER_TRANSFER);
  quo_node_clear_rows (node, FIELD_NEXT_INDEX);
  quo_node_clear_rows (node, FIELD_MATCH_INDEX);
  self->transfer_to = QUO_NO_NODE;
  self->lease_until = 0;
  quo_raft_set_leader (node, self, QUO_NO_NODE);
  quo_raft_reset_election_timer (node, self);
  reads_fail (node, self);
}

/* A higher term makes any server a follower (figure 2, all servers). The term goes to
 * disk with the next write; until then nothing is promised in it. */
void
quo_raft_see_term (QuoNode *node,
                   QuoRaft *self,
                   gint64   term)
{
  if (!QUO_TEST (node, RULE_HIGHER_TERM, term, >, self->term))
    return;
  if (quo_node_role (node) == ROLE_LEADER && QUO_BUG (node, RULE_HIGHER_TERM, FAULT_NO_STEP_DOWN))
    {
      quo_raft_set_term (node, self, term, QUO_NO_NODE);
      return;
    }

  if (quo_node_role (node) == ROLE_LEADER)
    QUO_DID (node, RULE_DEPOSED);
  else if (quo_node_role (node) == ROLE_CANDIDATE)
    QUO_DID (node, RULE_OUTRUN);
  quo_raft_become_follower (node, self, QUO_RAFT_HIGHER_TERM);
  quo_raft_set_term (node, self, term, QUO_NO_NODE);
  quo_raft_set_leader (node, self, QUO_NO_NODE);
}

/* A server follows the leader of its term (figure 2, candidates and followers). */
void
quo_raft_hear_leader (QuoNode *node,
                      QuoRaft *self,
                      guint    leader,
                      gint64   round)
{
  g_assert (leader != self->index);

  QUO_DID (node, RULE_FOLLOW);
  if (quo_node_role (node) == ROLE_CANDIDATE)
    QUO_DID (node, RULE_CONCEDE);
  quo_raft_become_follower (node, self, QUO_RAFT_LEADER_HEARD);
  quo_raft_set_leader (node, self, (int) leader);
  quo_raft_reset_election_timer (node, self);
  self->has_heard = TRUE;
  self->heard_at = quo_node_now (node);
  self->seen_round = MAX (self->seen_round, round);
}

/* Forgets all about a peer. Its silence counts from @now, by the server's own clock. */
void
quo_raft_forget_peer (QuoRaftPeer *self,
                      QuoTime      now)
{
  GArray *in_flight = self->in_flight;

  *self = (QuoRaftPeer) { .heard_at = now, .in_flight = in_flight };
  if (in_flight != NULL)
    g_array_set_size (in_flight, 0);
}

/* Ends a hand-over that did not succeed. The leader takes requests again. */
void
quo_raft_transfer_end (QuoNode               *node,
                       QuoRaft               *self,
                       QuoRaftTransferReason  reason)
{
  if (self->transfer_to == QUO_NO_NODE)
    return;

  g_assert (quo_node_role (node) == ROLE_LEADER);
  /* A successor that has caught up may still get its TimeoutNow. */
  if (self->peers[self->transfer_to].match < self->log.length)
    quo_node_settle_command (node, (guint) self->transfer_to, QUO_MISS_NOT_PROMOTED);
  self->transfer_to = QUO_NO_NODE;
  quo_node_cancel_timer (node, TIMER_TRANSFER);
  quo_node_note (node, NOTE_LEADS_ON, &(LeadsOnNote) { .reason = reason });
}

void
quo_raft_set_next (QuoNode *node,
                   QuoRaft *self,
                   guint    peer,
                   gint64   next)
{
  g_assert (next >= 1 && peer != self->index);

  if (self->peers[peer].next == next)
    return;

  self->peers[peer].next = next;
  quo_node_set_row (node, FIELD_NEXT_INDEX, peer, &next);
}

/* A leader begins to send to new members, and forgets removed ones. */
static void
update_peers (QuoNode      *node,
              QuoRaft      *self,
              const guint8 *old_flags)
{
  gint64 next = MAX (self->log.length, 1);

  for (guint i = 0; i < self->n_nodes; i++)
    {
      gboolean was_peer = old_flags[i] != 0;
      gboolean is_peer = self->config.flags[i] != 0;

      if (i == self->index || was_peer == is_peer)
        continue;

      quo_raft_forget_peer (&self->peers[i], quo_node_now (node));
      if (is_peer)
        {
          self->peers[i].is_probing = TRUE;
          quo_raft_set_next (node, self, i, next);
        }
      else
        {
          quo_node_remove_row (node, FIELD_NEXT_INDEX, i);
          quo_node_remove_row (node, FIELD_MATCH_INDEX, i);
        }
    }
}

static void
enter (QuoNode *node,
       QuoRaft *self,
       gint64   index,
       gint64   name)
{
  g_autofree guint8 *old_flags = g_memdup2 (self->config.flags, self->n_nodes);

  quo_raft_read_members (node, name, &self->config);
  self->config.index = index;
  if (quo_node_role (node) == ROLE_LEADER)
    update_peers (node, self, old_flags);
  if (self->transfer_to != QUO_NO_NODE
      && !quo_raft_is_voter (&self->config, (guint) self->transfer_to))
    quo_raft_transfer_end (node, self, QUO_RAFT_TARGET_GONE);

  if (index > 0 || !self->config.is_whole)
    quo_node_set (node, FIELD_MEMBERS,
                  quo_raft_configuration_name (node, &self->config));
  else
    quo_node_set (node, FIELD_MEMBERS, 0);
}

/* A server uses the latest configuration in its log, committed or not (section 4.1). */
void
quo_raft_adopt (QuoNode *node,
                QuoRaft *self,
                gint64   index)
{
  gint64 name = quo_raft_log_row (&self->log, index)->command;

  g_assert (index == self->log.length);

  enter (node, self, index, name);
  quo_raft_count (node, MEASURE_CONFIGURATIONS, 1);
  quo_node_note (node, NOTE_CONFIGURATION, &(ConfigurationNote) { .members = name });

  /* A server that was outside until now has no timer yet. */
  if (quo_node_role (node) != ROLE_LEADER
      && quo_node_timer_left (node, TIMER_ELECTION) == QUO_TIME_NEVER)
    quo_raft_reset_election_timer (node, self);
}

/* Uses the last configuration of the log after a start, a truncation or a snapshot. */
void
quo_raft_adopt_latest (QuoNode *node,
                       QuoRaft *self)
{
  gint64 index = quo_raft_find_change (node, self, self->log.length);
  gint64 name = quo_raft_members_at (node, self, self->log.length);

  if (index == 0 && name > 0)
    index = self->log.base;
  enter (node, self, index, name);
}

static guint64
hash_pair (gint64 key,
           gint64 value)
{
  return quo_mix64 (quo_mix64 ((guint64) key) ^ (guint64) value);
}

void
quo_raft_store (QuoNode *node,
                QuoRaft *self,
                gint64   key,
                gint64   value)
{
  if (quo_raft_options (node)->snapshot_entries > 0)
    {
      const gint64 *old = quo_table_get (quo_node_table (node, FIELD_STORE), key);

      if (old != NULL)
        self->state_hash -= hash_pair (key, *old);
      self->state_hash += hash_pair (key, value);
    }
  quo_node_set_row (node, FIELD_STORE, key, &value);
}

void
quo_raft_clear (gpointer state)
{
  QuoRaft *self = state;

  g_free (self->log.rows);
  g_free (self->log.hashes);
  g_free (self->config.flags);
  for (guint i = 0; i < self->n_sessions; i++)
    g_free (self->sessions[i]);
  g_free (self->sessions);
  g_free (self->votes);
  for (guint i = 0; self->peers != NULL && i < self->n_nodes; i++)
    g_clear_pointer (&self->peers[i].in_flight, g_array_unref);
  g_free (self->peers);
  g_free (self->scratch);
  g_clear_pointer (&self->reads, g_array_unref);
  g_clear_pointer (&self->local_reads, g_array_unref);
}
