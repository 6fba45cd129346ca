/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Elections follow figure 2 (RequestVote, candidates). Pre-votes follow section 9.6.
 */

#include "contract/card-spec.h"
#include "protocol/raft/log-order.h"
#include "protocol/raft/raft-private.h"
#include "protocol/raft/voters.h"

/* A server has one vote in each term (figure 2, RequestVote, 2). */
static gboolean
has_voted_for_another (const QuoRaft *self,
                       gint64         term,
                       int            candidate)
{
  return term == self->term && self->voted_for != QUO_NO_NODE
         && self->voted_for != candidate;
}

static gboolean
is_behind (QuoNode       *node,
           const QuoRaft *self,
           gint64         last_index,
           gint64         last_term)
{
  QuoRaftLogEnd own = { quo_raft_log_term (&self->log, self->log.length), self->log.length };
  QuoRaftLogOrder order = quo_raft_compare_logs ((QuoRaftLogEnd) { last_term, last_index }, own);

  QUO_RECORD (node, RULE_OLDER_LOG, order == QUO_RAFT_LOG_OLDER, "<",
              last_term, own.term, own.index);
  if (last_term == own.term)
    QUO_RECORD (node, RULE_SHORTER_LOG, order == QUO_RAFT_LOG_SHORTER, "<", last_index, own.index);
  if (own.index == 0)
    QUO_DID (node, RULE_EMPTY_LOG);

  return order != QUO_RAFT_LOG_UP_TO_DATE;
}

/* A leader is alive if it was heard within the minimum timeout, or is this server. */
static gboolean
is_leader_alive (QuoNode       *node,
                 const QuoRaft *self)
{
  QuoTime low = quo_raft_options (node)->election_timeout.low;

  if (quo_node_role (node) == ROLE_LEADER)
    return TRUE;

  QuoTime since = quo_node_now (node) - self->heard_at;

  /* A clock that was set back must not keep a server from voting for as long. */
  return self->has_heard && since >= 0 && since < low;
}

static void
ask_for_votes (QuoNode *node,
               QuoRaft *self,
               guint    kind,
               gint64   term)
{
  gint64 last_term = quo_raft_log_term (&self->log, self->log.length);

  g_assert (term == (kind == MESSAGE_PRE_VOTE ? self->term + 1 : self->term));
  g_assert (kind == MESSAGE_PRE_VOTE || self->is_vote_synced);

  for (guint i = 0; i < self->n_nodes; i++)
    {
      if (i == self->index || !quo_raft_is_voter (&self->config, i))
        continue;
      if (kind == MESSAGE_PRE_VOTE)
        quo_node_send (node, i, MESSAGE_PRE_VOTE, &(PreVote) {
          .term = term, .last_index = self->log.length, .last_term = last_term
        });
      else
        quo_node_send (node, i, MESSAGE_REQUEST_VOTE, &(RequestVote) {
          .term = term, .last_index = self->log.length, .last_term = last_term,
          .transfer = self->is_transfer
        });
    }
}

static void
forget_votes (QuoRaft *self)
{
  memset (self->votes, 0, self->n_nodes);
  self->n_votes = 0;
}

/* A joint configuration needs two majorities, which one tally cannot show. */
static void
show_votes (QuoNode *node, const QuoRaft *self, guint32 yes, guint32 no)
{
  QuoPoll poll = { .id = self->term, .yes = yes, .no = no };

  for (guint i = 0; i < MIN (self->n_nodes, QUO_POLL_NODES_MAX) && !self->config.is_joint; i++)
    if (quo_raft_is_voter (&self->config, i))
      poll.voters |= quo_poll_bit (i);
  poll.needed = (guint) __builtin_popcount (poll.voters) / 2 + 1;
  quo_node_show_poll (node, &poll);
}

static void
count_vote (QuoNode *node,
            QuoRaft *self,
            guint    voter)
{
  g_assert (quo_node_role (node) == ROLE_CANDIDATE
            || quo_node_role (node) == ROLE_PRE_CANDIDATE);

  self->votes[voter] = TRUE;
  self->n_votes++;
}

/* Votes from a majority make a leader (figure 2, candidates). */
static gboolean
has_enough_votes (QuoNode *node,
                  QuoRaft *self)
{
  if (!self->config.is_whole)
    return quo_raft_members_elect (node, self);

  QUO_DID (node, RULE_TALLY, self->n_votes, quo_raft_majority (self), self->n_nodes);

  return QUO_TEST (node, RULE_MAJORITY, self->n_votes, >=, quo_raft_majority (self));
}

static gboolean
is_elected (QuoNode *node,
            QuoRaft *self)
{
  return has_enough_votes (node, self)
         || QUO_BUG (node, RULE_MAJORITY, FAULT_LEAD_WITHOUT_MAJORITY);
}

/* A candidate raises its term and votes for itself (figure 2, candidates). The vote
 * is on disk before it asks others, or it could vote again after a crash. */
static void
start_election (QuoNode  *node,
                QuoRaft  *self,
                gboolean  is_transfer)
{
  gint64 term = self->term + 1;

  g_assert (quo_node_role (node) != ROLE_LEADER);

  quo_node_note (node, NOTE_ELECTION, &(ElectionNote) { .term = term });
  quo_node_set (node, FIELD_ROLE, ROLE_CANDIDATE);
  quo_raft_set_term (node, self, term, (int) self->index);
  quo_raft_set_leader (node, self, QUO_NO_NODE);
  forget_votes (self);
  show_votes (node, self, 0, 0);
  self->is_transfer = is_transfer;
  quo_raft_count (node, MEASURE_ELECTIONS, 1);
  quo_raft_reset_election_timer (node, self);
  QUO_DID (node, RULE_STAND, term);

  QUO_DID (node, RULE_SAVE_CANDIDACY);
  quo_node_sync (node, WRITE_REQUEST_VOTE, term);
}

/* A server raises its term only if a majority would vote for it (section 9.6). */
static void
start_pre_vote (QuoNode *node,
                QuoRaft *self)
{
  quo_node_note (node, NOTE_PRE_VOTE, &(PreVoteNote) { .term = self->term + 1 });
  quo_node_set (node, FIELD_ROLE, ROLE_PRE_CANDIDATE);
  quo_raft_set_leader (node, self, QUO_NO_NODE);
  forget_votes (self);
  self->is_transfer = FALSE;
  quo_raft_reset_election_timer (node, self);

  count_vote (node, self, self->index);
  if (QUO_CHECK (node, RULE_PRE_VOTE, !quo_raft_has_majority (node, self), self->term))
    ask_for_votes (node, self, MESSAGE_PRE_VOTE, self->term + 1);
  else
    start_election (node, self, FALSE);
}

/* Every election begins here. @is_transfer says that the leader ordered it. */
void
quo_raft_stand (QuoNode  *node,
                QuoRaft  *self,
                gboolean  is_transfer)
{
  if (QUO_CHECK (node, RULE_NO_VOTER, !quo_raft_may_stand (node, self)))
    {
      quo_node_set (node, FIELD_DEADLINE, QUO_TIME_NEVER);
      return;
    }

  if (quo_raft_options (node)->has_pre_vote && !is_transfer)
    start_pre_vote (node, self);
  else
    start_election (node, self, is_transfer);
}

static void
promise_vote (QuoRaft *self)
{
  g_assert (self->voted_for != QUO_NO_NODE);

  self->is_vote_synced = TRUE;
  self->promised_vote_term = self->term;
  self->promised_vote = self->voted_for;
}

/* The candidate's own vote counts once it is on disk. Then the candidate asks for the
 * other votes (figure 2, candidates). */
void
quo_raft_candidacy_synced (QuoNode *node,
                           QuoRaft *self,
                           gint64   term)
{
  QuoRaftRole role = quo_node_role (node);

  if (QUO_CHECK (node, RULE_CANDIDACY_OVER, role != ROLE_CANDIDATE || self->term != term,
                 term, self->term, role))
    return;

  promise_vote (self);
  show_votes (node, self, quo_poll_bit (self->index), 0);

  count_vote (node, self, self->index);
  if (is_elected (node, self))
    {
      quo_raft_become_leader (node, self);
      return;
    }

  QUO_DID (node, RULE_ASK_FOR_VOTES);
  ask_for_votes (node, self, MESSAGE_REQUEST_VOTE, term);
}

static void
answer (QuoNode  *node,
        guint     to,
        gint64    term,
        gboolean  is_granted)
{
  quo_node_send (node, to, MESSAGE_REQUEST_VOTE_REPLY,
                 &(RequestVoteReply) { .term = term, .granted = is_granted });
}

static void
refuse_vote (QuoNode        *node,
             guint           candidate,
             gint64          term,
             QuoRaftRefusal  reason)
{
  quo_node_note (node, NOTE_REFUSES, &(RefusesNote) {
    .candidate = candidate, .term = term, .reason = reason
  });
}

static QuoRaftRefusal
find_refusal (QuoNode           *node,
              QuoRaft           *self,
              guint              candidate,
              const RequestVote *m)
{
  /* A request of an older term is refused (figure 2, RequestVote, 1). */
  if (QUO_TEST (node, RULE_STALE_CANDIDATE, m->term, <, self->term))
    return QUO_RAFT_STALE_TERM;
  if (QUO_CHECK (node, RULE_VOTED, has_voted_for_another (self, m->term, (int) candidate),
                 self->voted_for, candidate)
      && !QUO_BUG (node, RULE_VOTED, FAULT_VOTE_TWICE))
    return QUO_RAFT_VOTE_GIVEN;
  if (QUO_CHECK (node, RULE_LOG_BEHIND, is_behind (node, self, m->last_index, m->last_term))
      && !QUO_BUG (node, RULE_LOG_BEHIND, FAULT_VOTE_FOR_SHORT_LOG))
    return QUO_RAFT_LOG_BEHIND;

  return QUO_RAFT_NOT_REFUSED;
}

void
quo_raft_on_request_vote (QuoNode          *node,
                          QuoRaft          *self,
                          const QuoMessage *message)
{
  const RequestVote *m = quo_message_as (message, RequestVote);
  int candidate = (int) message->from;

  QUO_BEGIN (node, LISTING_REQUEST_VOTE);

  /* A server that still hears a leader ignores the request and its term. Otherwise a
   * server that was cut off could depose a working leader (section 4.2.3). */
  if (quo_raft_options (node)->has_check_quorum
      && QUO_CHECK (node, RULE_LEADER_ALIVE, !m->transfer && is_leader_alive (node, self)))
    {
      refuse_vote (node, message->from, m->term, QUO_RAFT_LEADER_ALIVE);
      return;
    }

  gboolean is_disrupted = quo_node_role (node) == ROLE_LEADER && m->term > self->term
                          && self->config.flags[candidate] == 0;

  quo_raft_see_term (node, self, m->term);
  if (is_disrupted)
    QUO_DID (node, RULE_DISRUPTED);

  QuoRaftRefusal refusal = find_refusal (node, self, message->from, m);
  if (refusal != QUO_RAFT_NOT_REFUSED)
    {
      refuse_vote (node, message->from, m->term, refusal);
      answer (node, message->from, self->term, FALSE);
      if (quo_node_role (node) != ROLE_LEADER
          && QUO_BUG (node, RULE_STALE_CANDIDATE, FAULT_RESTART_TIMER_ON_REFUSAL))
        quo_raft_reset_election_timer (node, self);
      return;
    }

  /* A server that has voted for itself keeps its role if a bug lets it vote again. */
  gboolean is_rival = quo_node_role (node) == ROLE_CANDIDATE || quo_node_role (node) == ROLE_LEADER;

  g_assert (m->term == self->term);
  g_assert (!is_rival || quo_node_has_fault (node, FAULT_VOTE_TWICE)
            || quo_node_has_fault (node, FAULT_NO_STEP_DOWN));
  if (QUO_TEST (node, RULE_SAME_VOTE, self->voted_for, ==, candidate))
    {
      /* The request came twice. While the vote is on its way to the disk, the
       * answer is on its way too. */
      if (self->is_vote_synced)
        answer (node, message->from, m->term, TRUE);
      return;
    }

  QUO_DID (node, RULE_VOTE);
  if (!is_rival)
    quo_raft_become_follower (node, self, QUO_RAFT_HIGHER_TERM);
  quo_raft_set_term (node, self, m->term, candidate);
  quo_node_note (node, NOTE_VOTE,
                 &(VoteNote) { .candidate = candidate, .term = m->term });
  if (quo_node_role (node) != ROLE_LEADER)
    quo_raft_reset_election_timer (node, self);

  if (QUO_BUG (node, RULE_SAVE_VOTE, FAULT_FORGET_VOTE))
    {
      quo_raft_vote_synced (node, self, m->term);
      return;
    }

  QUO_DID (node, RULE_SAVE_VOTE);
  quo_node_sync (node, WRITE_VOTE, m->term);
}

/* A vote is sent once it is on disk (figure 2, persistent state). A vote of an earlier
 * term is of no use any more. */
void
quo_raft_vote_synced (QuoNode *node,
                      QuoRaft *self,
                      gint64   term)
{
  if (!QUO_TEST (node, RULE_SEND_VOTE, term, ==, self->term, self->voted_for))
    return;

  promise_vote (self);
  answer (node, (guint) self->voted_for, term, TRUE);
}

/* A vote counts once, however often the network delivers it. */
void
quo_raft_on_vote (QuoNode          *node,
                  QuoRaft          *self,
                  const QuoMessage *message)
{
  const RequestVoteReply *m = quo_message_as (message, RequestVoteReply);
  guint32 voter = quo_poll_bit (message->from);

  QUO_BEGIN (node, LISTING_VOTE);
  quo_raft_see_term (node, self, m->term);

  if (m->term == self->term && self->voted_for == (int) self->index)
    show_votes (node, self, m->granted ? voter : 0, m->granted ? 0 : voter);
  if (QUO_TEST (node, RULE_OLD_REPLY, m->term, <, self->term)
      && !QUO_BUG (node, RULE_OLD_REPLY, FAULT_COUNT_OLD_VOTE))
    return;
  if (quo_raft_is_not (node, RULE_NOT_CANDIDATE, ROLE_CANDIDATE)
      || QUO_CHECK (node, RULE_VOTE_REFUSED, !m->granted, m->granted, self->n_votes))
    return;

  if (QUO_CHECK (node, RULE_COUNTED, self->votes[message->from])
      && !QUO_BUG (node, RULE_COUNTED, FAULT_COUNT_DUPLICATE_VOTE))
    return;

  count_vote (node, self, message->from);
  if (is_elected (node, self))
    quo_raft_become_leader (node, self);
}

/* A server says whether it would vote in that term, and changes nothing (section
 * 9.6). */
void
quo_raft_on_pre_vote (QuoNode          *node,
                      QuoRaft          *self,
                      const QuoMessage *message)
{
  const PreVote *m = quo_message_as (message, PreVote);
  gboolean is_granted = FALSE;

  if (m->term < self->term)
    refuse_vote (node, message->from, m->term, QUO_RAFT_STALE_TERM);
  else if (is_leader_alive (node, self))
    refuse_vote (node, message->from, m->term, QUO_RAFT_LEADER_ALIVE);
  else if (has_voted_for_another (self, m->term, (int) message->from))
    refuse_vote (node, message->from, m->term, QUO_RAFT_VOTE_GIVEN);
  else if (is_behind (node, self, m->last_index, m->last_term))
    refuse_vote (node, message->from, m->term, QUO_RAFT_LOG_BEHIND);
  else
    is_granted = TRUE;

  quo_node_send (node, message->from, MESSAGE_PRE_VOTE_REPLY, &(PreVoteReply) {
    .term = is_granted ? m->term : self->term, .granted = is_granted
  });
}

void
quo_raft_on_pre_vote_reply (QuoNode          *node,
                            QuoRaft          *self,
                            const QuoMessage *message)
{
  const PreVoteReply *m = quo_message_as (message, PreVoteReply);

  if (!m->granted)
    {
      quo_raft_see_term (node, self, m->term);
      return;
    }

  if (quo_node_role (node) != ROLE_PRE_CANDIDATE || m->term != self->term + 1
      || self->votes[message->from])
    return;

  count_vote (node, self, message->from);
  if (quo_raft_has_majority (node, self))
    start_election (node, self, FALSE);
}
