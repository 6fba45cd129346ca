/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/multi-paxos/multi-paxos-private.h"

/* An Accept has at most this many entries. */
#define BATCH_MAX 64

static gboolean
is_in (QuoNode *node,
       guint    role,
       gint64   ballot)
{
  return quo_node_role (node) == role
         && quo_node_get (node, FIELD_BALLOT) == ballot;
}

/* The leader asks for votes (phase 2a). An empty range of slots makes a heartbeat. */
static void
send_accept (QuoNode *node,
             guint    to,
             gint64   first,
             gint64   last)
{
  Accept accept = {
    .ballot = quo_node_get (node, FIELD_BALLOT),
    .first = first,
    .commit = quo_node_get (node, FIELD_COMMIT),
  };
  Entry entries[BATCH_MAX];
  guint n = 0;

  g_assert (quo_node_role (node) == ROLE_LEADER && first > 0);

  for (gint64 slot = first; slot <= last && n < BATCH_MAX; slot++)
    {
      const Entry *entry = quo_multi_paxos_entry (node, slot);

      /* A leader's own log has no gaps. */
      g_assert (entry != NULL);
      quo_multi_paxos_tell (node, QUO_TALLY_PROPOSED, slot, entry);
      entries[n++] = *entry;
    }
  quo_node_send_rows (node, to, MESSAGE_ACCEPT, &accept, entries, n);
}

static void
propose (QuoNode     *node,
         gint64       slot,
         const Entry *entry)
{
  g_assert (quo_node_role (node) == ROLE_LEADER);
  g_assert (slot > quo_node_get (node, FIELD_COMMIT));
  quo_multi_paxos_tell (node, QUO_TALLY_PROPOSED, slot, entry);
  quo_multi_paxos_vote (node,
                        &(Vote) {
                          .slot = slot, .ballot = quo_node_get (node, FIELD_BALLOT),
                          .entry = *entry
                        });
}

/* The leader writes its own votes while the others are asked for theirs. */
static void
ask_for_votes (QuoNode *node,
               gint64   first,
               gint64   last)
{
  Answer own = {
    quo_node_index (node),
    { .ballot = quo_node_get (node, FIELD_BALLOT), .first = first, .count = last - first + 1 }
  };

  g_assert (own.slots.count >= 0);

  if (own.slots.count > 0)
    quo_node_sync_item (node, WRITE_VOTE, &own, sizeof own);
  for (guint i = 0; i < quo_node_n_nodes (node); i++)
    if (i != own.to)
      send_accept (node, i, first, last);
}

/* A new leader proposes again what may be chosen. It fills the gaps between with
 * commands that do nothing, so that later slots can be applied (section 3). */
static void
lead (QuoNode *node,
      Leader  *self)
{
  const Options *options = quo_node_options (node);
  Entry no_op = { .command = quo_node_intern (node, "no-op"), .client = QUO_NO_NODE, .serial = 0 };
  gint64 first = quo_node_get (node, FIELD_COMMIT) + 1;

  g_assert (quo_node_role (node) == ROLE_CANDIDATE && self->voters.len == 0);

  quo_node_set (node, FIELD_ROLE, ROLE_LEADER);
  quo_node_set (node, FIELD_LEADER, quo_node_index (node));
  quo_node_set (node, FIELD_DEADLINE, QUO_TIME_NEVER);
  quo_node_cancel_timer (node, TIMER_ELECTION);
  quo_node_set_timer (node, TIMER_HEARTBEAT, options->heartbeat_interval);
  quo_node_tell (node, &(QuoTallyFact) { FACT_ELECTED });

  self->last = MAX (self->last, first - 1);
  for (gint64 slot = first; slot <= self->last; slot++)
    {
      const Vote *vote = quo_map_lookup (&self->reported, slot);
      const Entry *entry = vote != NULL ? &vote->entry : &no_op;

      propose (node, slot, entry);
      quo_node_note (node, vote != NULL ? NOTE_ADOPTED : NOTE_FILLED,
                     &(SlotNote) { slot, entry->command });
    }
  quo_map_clear_full (&self->reported, g_free);
  ask_for_votes (node, first, self->last);
}

/* In each slot the vote with the highest ballot counts (section 2.2). */
void
quo_multi_paxos_on_promise (QuoNode    *node,
                            Leader     *self,
                            guint       from,
                            gint64      ballot,
                            const Vote *votes,
                            guint       n_votes)
{
  const Options *options = quo_node_options (node);

  if (!is_in (node, ROLE_CANDIDATE, ballot))
    return;

  if (quo_node_has_fault (node, FAULT_IGNORE_ACCEPTED) && from != quo_node_index (node))
    n_votes = 0;
  for (guint i = 0; i < n_votes; i++)
    {
      Vote *highest = quo_map_ensure (&self->reported, votes[i].slot, sizeof *highest);

      if (highest->slot == 0
          || (votes[i].ballot > highest->ballot
              && !quo_node_has_fault (node, FAULT_FIRST_ACCEPTED)))
        *highest = votes[i];
      self->last = MAX (self->last, votes[i].slot);
    }
  self->promisers |= QUO_BALLOT_VOTER (from);
  if (quo_ballot_is_quorum (self->promisers, options->prepare_quorum,
                            quo_node_n_nodes (node)))
    lead (node, self);
}

/* Any node may stand, however short its log is. The ballot is on disk before it is
 * used, so it is never used twice (section 2.5). */
void
quo_multi_paxos_stand (QuoNode *node,
                       Leader  *self)
{
  gint64 ballot = quo_ballot_above (node, quo_node_get (node, FIELD_BALLOT));

  /* A scenario can begin with a ballot so high that there is no higher one. */
  if (ballot <= quo_node_get (node, FIELD_BALLOT))
    return;

  quo_multi_paxos_join (node, self, ROLE_CANDIDATE, ballot, QUO_NO_NODE);
  quo_node_sync_item (node, WRITE_BALLOT, &ballot, sizeof ballot);
}

/* Phase 1a: one Prepare covers all slots that the candidate has not learned. */
void
quo_multi_paxos_prepare (QuoNode *node,
                         Leader  *self,
                         gint64   ballot)
{
  Prepare prepare = { .ballot = ballot, .first = quo_node_get (node, FIELD_COMMIT) + 1 };
  g_autoptr (GArray) own = NULL;

  if (!is_in (node, ROLE_CANDIDATE, ballot))
    return;

  quo_node_send_others (node, MESSAGE_PREPARE, &prepare);
  own = quo_multi_paxos_votes (node, prepare.first);
  quo_node_tell (node, &(QuoTallyFact) { QUO_TALLY_PROMISED, ballot });
  quo_multi_paxos_on_promise (node, self, quo_node_index (node), ballot,
                              (const Vote *) own->data, own->len);
}

static guint64
voters_of (const Leader *self,
           gint64        slot)
{
  return (guint64) quo_map_get (&self->voters, slot);
}

static void
commit (QuoNode *node,
        Leader  *self,
        gint64   slot)
{
  const Entry *entry = quo_multi_paxos_entry (node, slot);

  g_assert (slot <= self->last);

  quo_multi_paxos_learn (node, slot);
  quo_map_remove (&self->voters, slot);
  quo_node_note (node, NOTE_COMMIT, &(SlotNote) { slot, entry->command });
  if (entry->serial > 0 && quo_map_get (&self->waiting, entry->client) == entry->serial)
    quo_multi_paxos_reply (node, (guint) entry->client, entry->serial);
}

/* A slot is chosen when a quorum has voted for it in one ballot (section 2.3). */
void
quo_multi_paxos_on_accepted (QuoNode        *node,
                             Leader         *self,
                             guint           from,
                             const Accepted *accepted)
{
  const Options *options = quo_node_options (node);
  gint64 next = quo_node_get (node, FIELD_COMMIT) + 1;
  gint64 last = MIN (accepted->first + accepted->count - 1, self->last);

  if (!is_in (node, ROLE_LEADER, accepted->ballot))
    return;

  quo_map_set (&self->missing, from, accepted->missing);
  for (gint64 slot = MAX (accepted->first, next); slot <= last; slot++)
    quo_map_set (&self->voters, slot,
                 (gint64) (voters_of (self, slot) | QUO_BALLOT_VOTER (from)));
  while (quo_ballot_is_quorum (voters_of (self, next), options->accept_quorum,
                               quo_node_n_nodes (node)))
    commit (node, self, next++);
}

/* A heartbeat repeats the chosen slots that an acceptor misses, or else the open slots
 * whose votes are overdue. */
void
quo_multi_paxos_heartbeat (QuoNode *node,
                           Leader  *self)
{
  const Options *options = quo_node_options (node);

  g_assert (self->overdue <= self->last);
  for (guint i = 0; i < quo_node_n_nodes (node); i++)
    {
      gint64 missing = quo_map_get (&self->missing, i);
      gint64 first = quo_node_get (node, FIELD_COMMIT) + 1;

      if (i == quo_node_index (node))
        continue;
      while ((voters_of (self, first) & QUO_BALLOT_VOTER (i)) != 0)
        first++;
      if (missing > 0)
        send_accept (node, i, missing, self->last);
      else
        send_accept (node, i, first, self->overdue);
    }
  quo_map_clear (&self->missing);
  self->overdue = self->last;
  quo_node_set_timer (node, TIMER_HEARTBEAT, options->heartbeat_interval);
}

/* A command needs only phase 2. The leader may run a window ahead of the slots that
 * are chosen (section 3). */
void
quo_multi_paxos_submit (QuoNode     *node,
                        Leader      *self,
                        const QuoOp *op)
{
  const Options *options = quo_node_options (node);

  g_assert (self->last >= quo_node_get (node, FIELD_COMMIT));

  if (quo_multi_paxos_reply (node, op->client, op->serial)
      || op->serial <= quo_map_get (&self->waiting, op->client))
    return;
  if (self->last - quo_node_get (node, FIELD_COMMIT) >= options->window)
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
      return;
    }

  quo_map_set (&self->waiting, op->client, op->serial);
  propose (node, ++self->last,
           &(Entry) {
             .command = quo_multi_paxos_encode (node, op), .client = op->client,
             .serial = op->serial
           });
  ask_for_votes (node, self->last, self->last);
}
