/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The log is replicated as in figure 2 (AppendEntries, leaders). */

#include "protocol/raft/raft-private.h"

static void
reply_append (QuoNode  *node,
              QuoRaft  *self,
              guint     to,
              gboolean  is_success,
              gint64    index,
              gint64    hint)
{
  const AppendEntriesReply fields = {
    .term = self->term, .success = is_success, .index = index, .hint = hint,
    .hint_term = quo_raft_log_term (&self->log, hint), .round = self->seen_round
  };

  if (is_success)
    {
      self->acked_index = self->acked_term == self->term
                            ? MAX (self->acked_index, index) : index;
      self->acked_term = self->term;
    }

  quo_node_send (node, to, MESSAGE_APPEND_ENTRIES_REPLY, &fields);
}

/* Acknowledges the entries that match the leader's log and are on disk. */
static void
acknowledge (QuoNode *node,
             QuoRaft *self)
{
  gint64 index = self->verified;

  g_assert (self->leader != QUO_NO_NODE && self->leader != (int) self->index);

  if (!quo_node_has_fault (node, FAULT_ACK_BEFORE_SYNC))
    index = MIN (index, self->synced_index);

  reply_append (node, self, (guint) self->leader, TRUE, index, 0);
}

static void
drop_log (QuoNode *node,
          QuoRaft *self,
          gint64   index)
{
  ReplacesNote note = { .index = index, .count = self->log.length - index + 1 };

  g_assert (quo_node_role (node) == ROLE_FOLLOWER);

  quo_raft_count (node, MEASURE_REPLACED, note.count);
  quo_raft_log_truncate (node, &self->log, index);
  self->synced_index = MIN (self->synced_index, index - 1);
  self->truncations++;
  /* Reads see only committed entries, so no read has seen these. */
  self->shown_before = MIN (self->shown_before, index - 1);
  quo_node_note (node, NOTE_REPLACES, &note);

  /* A server that loses a configuration's entry uses the one before (section 4.1). */
  if (self->config.index > self->log.length
      && !QUO_BUG (node, RULE_APPEND, FAULT_FORGET_CONFIG_ON_TRUNCATE))
    quo_raft_adopt_latest (node, self);
}

static gboolean
has_entry (QuoNode       *node,
           const QuoRaft *self,
           gint64         index,
           gint64         term)
{
  /* An entry in the snapshot is committed, so it is the same. */
  if (index <= self->log.base)
    return TRUE;

  return index <= self->log.length
         && !QUO_TEST (node, RULE_CONFLICT, term, !=, quo_raft_log_term (&self->log, index));
}

/* A conflict removes the entry and all after it, and new entries are appended (figure
 * 2, AppendEntries, 3 and 4). A late message must not remove anything else. */
static gboolean
take_entries (QuoNode          *node,
              QuoRaft          *self,
              const QuoMessage *message)
{
  const AppendEntries *m = quo_message_as (message, AppendEntries);
  gint64 index = m->prev_index;
  gboolean has_new = FALSE;

  quo_each_item (LogRow, row, message)
    {
      index++;
      QUO_DID (node, RULE_EACH_ENTRY, index, row->term);
      if (QUO_CHECK (node, RULE_HAS_ENTRY, has_entry (node, self, index, row->term)))
        continue;

      QUO_DID (node, RULE_APPEND);
      if (index <= self->log.length)
        drop_log (node, self, index);
      g_assert (index == self->log.length + 1);
      quo_raft_log_append (node, &self->log, row);
      if (quo_raft_is_change (node, row))
        quo_raft_adopt (node, self, index);
      has_new = TRUE;
    }

  if (QUO_TEST (node, RULE_KEEP_REST, self->log.length, >, index) && index >= self->log.base
      && QUO_BUG (node, RULE_KEEP_REST, FAULT_TRUNCATE_WITHOUT_CONFLICT))
    drop_log (node, self, index + 1);

  return has_new;
}

/* The hint saves the leader from going back one entry for each rejection. It is the
 * last entry whose term is not later than @prev_term (section 3.5). */
static gint64
find_hint (const QuoRaft *self,
           gint64         prev_index,
           gint64         prev_term)
{
  gint64 hint = MIN (prev_index - 1, self->log.length);

  g_assert (prev_index >= self->log.base);

  while (hint > 0 && quo_raft_log_term (&self->log, hint) > prev_term)
    hint--;

  return MAX (hint, self->log.base);
}

static gboolean
lacks_previous (QuoNode             *node,
                const QuoRaft       *self,
                const AppendEntries *m)
{
  if (QUO_TEST (node, RULE_GAP, m->prev_index, >, self->log.length))
    return TRUE;
  if (QUO_CHECK (node, RULE_FROM_START, m->prev_index == 0, m->prev_index)
      || m->prev_index < self->log.base)
    return FALSE;

  return QUO_TEST (node, RULE_OTHER_TERM,
                   m->prev_term, !=, quo_raft_log_term (&self->log, m->prev_index));
}

/* The commit index follows the leader's, but not past the last new entry (figure 2,
 * AppendEntries, 5). */
static void
follow_commit (QuoNode *node,
               QuoRaft *self,
               gint64   leader_commit,
               gint64   last_new)
{
  gint64 verified = MIN (leader_commit, last_new);
  gint64 stored = MIN (leader_commit, self->log.length);

  if (QUO_TEST (node, RULE_FOLLOW_COMMIT, verified, >, self->commit))
    quo_raft_commit_to (node, self, verified);
  if (stored <= self->commit)
    return;

  if (QUO_BUG (node, RULE_FOLLOW_COMMIT, FAULT_COMMIT_UNVERIFIED, stored))
    quo_raft_commit_to (node, self, stored);
  else
    QUO_DID (node, RULE_UNVERIFIED);
}

void
quo_raft_on_append (QuoNode          *node,
                    QuoRaft          *self,
                    const QuoMessage *message)
{
  const AppendEntries *m = quo_message_as (message, AppendEntries);
  gint64 last_new = m->prev_index + message->n_rows;

  QUO_BEGIN (node, LISTING_APPEND_ENTRIES);
  quo_raft_see_term (node, self, m->term);
  /* A leader of an older term is refused (figure 2, AppendEntries, 1). */
  if (QUO_TEST (node, RULE_STALE_LEADER, m->term, <, self->term)
      && !QUO_BUG (node, RULE_STALE_LEADER, FAULT_ACCEPT_STALE_LEADER))
    {
      reply_append (node, self, message->from, FALSE, m->prev_index, 0);
      return;
    }
  /* Only a deliberate fault makes two leaders in one term. The invariants report it. */
  if (quo_raft_is (node, RULE_RIVAL, ROLE_LEADER))
    return;

  quo_raft_hear_leader (node, self, message->from, m->round);

  /* The log must have the entry before the new ones (figure 2, AppendEntries, 2). Even
   * with the bug, a log cannot have a gap. */
  if (QUO_CHECK (node, RULE_MISMATCH, lacks_previous (node, self, m))
      && (m->prev_index > self->log.length
          || !QUO_BUG (node, RULE_MISMATCH, FAULT_SKIP_PREVIOUS_TERM)))
    {
      quo_raft_count (node, MEASURE_REJECTIONS, 1);
      reply_append (node, self, message->from, FALSE, m->prev_index,
                    find_hint (self, m->prev_index, m->prev_term));
      return;
    }

  gboolean has_new = take_entries (node, self, message);
  guint storing = quo_raft_options (node)->flush_interval == 0 ? RULE_SAVE_ENTRIES
                                                               : RULE_BUFFER_ENTRIES;

  self->verified = MAX (self->verified, last_new);
  if (has_new)
    quo_raft_sync_log (node, self, WRITE_APPEND);
  if (QUO_CHECK (node, RULE_NOTHING_NEW, !has_new)
      || QUO_BUG (node, storing, FAULT_ACK_BEFORE_SYNC))
    acknowledge (node, self);

  follow_commit (node, self, m->commit, last_new);
  quo_raft_local_reads_progress (node, self);
  if (storing == RULE_BUFFER_ENTRIES || !quo_node_has_fault (node, FAULT_ACK_BEFORE_SYNC))
    QUO_ANSWERED (node, storing, has_new);
}

/* The log is on disk as it was when the sync began. */
void
quo_raft_log_synced (QuoNode              *node,
                     QuoRaft              *self,
                     guint                 write,
                     const QuoRaftWritten *written)
{
  /* If the log was truncated during this write, the new entries have a write of their
   * own. */
  gboolean is_outdated = written->truncations != self->truncations;
  gboolean is_leader = quo_node_role (node) == ROLE_LEADER;
  gboolean owes_reply = QUO_CHECK (node, RULE_ACKNOWLEDGE,
                                   !is_outdated && !is_leader && self->leader != QUO_NO_NODE);

  if (is_leader)
    QUO_BEGIN (node, LISTING_LOG_SAVED);
  if (QUO_CHECK (node, RULE_OUTDATED_WRITE, is_outdated))
    return;

  self->synced_index = MAX (self->synced_index, written->length);
  QUO_DID (node, RULE_OWN_COPY, self->synced_index);
  QUO_DID (node, RULE_OWN_COPY_BUFFERED);
  quo_raft_execute (node, self);
  quo_raft_local_reads_progress (node, self);
  if (is_leader)
    quo_raft_advance_commit (node, self);
  else if (owes_reply && write == WRITE_SNAPSHOT)
    quo_raft_snapshot_synced (node, self);
  else if (QUO_CHECK (node, RULE_ACKNOWLEDGE_BUFFERED, owes_reply)
           && !QUO_BUG (node, RULE_ACKNOWLEDGE_BUFFERED, FAULT_ACK_BEFORE_SYNC))
    acknowledge (node, self);
}

/* A reply answers all messages up to its index. */
static void
note_arrived (QuoRaftPeer *peer,
              gint64       index)
{
  guint n = 0;

  if (peer->in_flight == NULL)
    return;

  while (n < peer->in_flight->len
         && g_array_index (peer->in_flight, gint64, n) <= index)
    n++;
  if (n > 0)
    g_array_remove_range (peer->in_flight, 0, n);
}

/* The server @from has the leader's log on disk up to @index, so its next and match
 * index move on (figure 2, leaders). */
static void
match (QuoNode *node,
       QuoRaft *self,
       guint    from,
       gint64   index)
{
  QuoRaftPeer *peer = &self->peers[from];

  QUO_DID (node, RULE_MATCH, index);

  /* This only answers a heartbeat. The snapshot is still on its way. */
  if (QUO_TEST (node, RULE_INSTALLING, peer->installing, >, index))
    return;
  peer->installing = 0;

  /* An old or doubled reply must not trigger the next message, or messages would
   * multiply for ever on a network that doubles them. */
  if (peer->is_probing && index >= peer->next - 1)
    {
      peer->is_probing = FALSE;
      peer->is_awaited = FALSE;
    }
  if (index >= peer->next)
    peer->is_awaited = FALSE;
  note_arrived (peer, index);

  if (index > peer->match)
    {
      peer->match = index;
      quo_node_set_row (node, FIELD_MATCH_INDEX, from, &index);
      quo_raft_transfer_progress (node, self, from);
    }
  if (index >= peer->next)
    quo_raft_set_next (node, self, from, index + 1);

  quo_raft_advance_commit (node, self);
  /* The commit may have removed either server from the configuration. */
  if (quo_node_role (node) == ROLE_LEADER && quo_raft_is_peer (self, from))
    quo_raft_send_rest (node, self, from);
}

static gboolean
is_late (QuoNode           *node,
         const QuoRaftPeer *peer,
         gint64             rejected)
{
  if (QUO_TEST (node, RULE_KNOWN_MATCH, rejected, <=, peer->match, peer->next)
      || QUO_CHECK (node, RULE_AWAITS_SNAPSHOT, peer->installing > 0))
    return TRUE;

  return peer->is_probing && QUO_TEST (node, RULE_OTHER_PROBE, rejected, !=, peer->next - 1);
}

/* After a rejection the leader tries an earlier entry (figure 2, leaders). Only the
 * reply to the latest probe counts. Pipelined entries may all be rejected, so then
 * the leader goes back to the first of them (section 10.2.2). */
static void
on_rejection (QuoNode                  *node,
              QuoRaft                  *self,
              guint                     from,
              const AppendEntriesReply *m)
{
  QuoRaftPeer *peer = &self->peers[from];
  gint64 rejected = m->index;
  gint64 next = rejected;

  if (QUO_CHECK (node, RULE_LATE_REFUSAL, is_late (node, peer, rejected)))
    return;

  if (quo_raft_options (node)->back_up == BACK_UP_HINT)
    {
      /* Entries of a later term than the hint's cannot match. */
      next = MIN (next, m->hint + 1);
      while (next > peer->match + 1
             && quo_raft_log_term (&self->log, next - 1) > m->hint_term)
        next--;
    }
  else if (!peer->is_probing)
    next = peer->match + 1;

  peer->is_probing = TRUE;
  peer->is_awaited = TRUE;
  note_arrived (peer, G_MAXINT64);
  quo_raft_set_next (node, self, from, MAX (next, peer->match + 1));
  QUO_DID (node, RULE_BACK_UP, peer->next);
  quo_raft_send_append (node, self, from);
}

/* Returns whether a reply counts: this server leads the reply's term and replicates
 * to its sender. */
static gboolean
hear_peer (QuoNode *node,
           QuoRaft *self,
           guint    from,
           gint64   term,
           gint64   round)
{
  quo_raft_see_term (node, self, term);
  if (QUO_TEST (node, RULE_OLD_REPLY, term, <, self->term)
      || quo_raft_is_not (node, RULE_NOT_LEADING, ROLE_LEADER)
      || QUO_CHECK (node, RULE_NO_MEMBER, !quo_raft_is_peer (self, from)))
    return FALSE;

  self->peers[from].heard_at = quo_node_now (node);
  self->peers[from].round = MAX (self->peers[from].round, round);

  return TRUE;
}

void
quo_raft_on_append_reply (QuoNode          *node,
                          QuoRaft          *self,
                          const QuoMessage *message)
{
  const AppendEntriesReply *m = quo_message_as (message, AppendEntriesReply);

  QUO_BEGIN (node, LISTING_APPEND_REPLY);
  if (!hear_peer (node, self, message->from, m->term, m->round))
    return;

  if (QUO_CHECK (node, RULE_APPEND_REFUSED, !m->success, m->success))
    on_rejection (node, self, message->from, m);
  else
    match (node, self, message->from, m->index);

  QUO_DID (node, RULE_SERVE_READS, self->applied);
  if (quo_node_role (node) == ROLE_LEADER)
    quo_raft_reads_progress (node, self);
}

void
quo_raft_on_install_reply (QuoNode          *node,
                           QuoRaft          *self,
                           const QuoMessage *message)
{
  const InstallSnapshotReply *m = quo_message_as (message, InstallSnapshotReply);

  if (!hear_peer (node, self, message->from, m->term, m->round))
    return;

  match (node, self, message->from, m->index);

  if (quo_node_role (node) == ROLE_LEADER)
    quo_raft_reads_progress (node, self);
}
