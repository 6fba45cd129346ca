/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/multi-paxos/multi-paxos-private.h"

void
quo_multi_paxos_clear (gpointer state)
{
  Leader *self = state;

  quo_map_clear_full (&self->reported, g_free);
  quo_map_clear (&self->voters);
  quo_map_clear (&self->missing);
  quo_map_clear (&self->waiting);
  *self = (Leader) { 0 };
}

/* Moves on to a ballot that the node does not lead, or not yet. */
void
quo_multi_paxos_join (QuoNode *node,
                      Leader  *self,
                      guint    role,
                      gint64   ballot,
                      int      leader)
{
  const Options *options = quo_node_options (node);

  g_assert (role != ROLE_LEADER && ballot >= quo_node_get (node, FIELD_BALLOT));
  quo_multi_paxos_clear (self);
  quo_node_set (node, FIELD_ROLE, role);
  quo_node_set (node, FIELD_BALLOT, ballot);
  quo_node_set (node, FIELD_LEADER, leader);
  quo_node_cancel_timer (node, TIMER_HEARTBEAT);
  quo_ballot_wait (node, TIMER_ELECTION, FIELD_DEADLINE, options->election_timeout);
}

/* Returns a new array with the Vote of each slot from @first on. */
GArray *
quo_multi_paxos_votes (QuoNode *node,
                       gint64   first)
{
  const QuoTable *log = quo_node_table (node, FIELD_LOG);
  GArray *votes = g_array_new (FALSE, FALSE, sizeof (Vote));

  for (guint i = quo_table_position (log, first); i < quo_table_n_rows (log); i++)
    {
      Vote vote;

      vote.entry = *(const Entry *) quo_table_nth (log, i, &vote.slot);
      vote.ballot = quo_node_cell (node, FIELD_ACCEPTED_IN, vote.slot, 0);
      g_array_append_val (votes, vote);
    }

  return votes;
}

/* One promise covers all slots, and reports the votes in the open ones (section 3). */
static void
send_promise (QuoNode      *node,
              const Answer *answer)
{
  g_autoptr (GArray) votes = quo_multi_paxos_votes (node, answer->slots.first);
  Ballot promise = { .ballot = answer->slots.ballot };

  g_assert (answer->to != quo_node_index (node) && answer->slots.first > 0);

  quo_node_tell (node, &(QuoTallyFact) { QUO_TALLY_PROMISED, promise.ballot });
  quo_node_send_rows (node, answer->to, MESSAGE_PROMISE, &promise,
                      (const Vote *) votes->data, votes->len);
}

/* Makes a promise or votes known. A leader's own votes need no message. */
void
quo_multi_paxos_answer (QuoNode      *node,
                        guint         write,
                        const Answer *answer)
{
  const Accepted *slots = &answer->slots;

  if (write == WRITE_PROMISE)
    {
      /* The log may hold votes of a higher ballot by now. */
      if (slots->ballot == quo_node_get (node, FIELD_BALLOT))
        send_promise (node, answer);
      return;
    }

  for (gint64 i = 0; i < slots->count; i++)
    quo_node_tell (node, &(QuoTallyFact) {
      QUO_TALLY_VOTED, slots->ballot, .slot = slots->first + i
    });
  if (answer->to != quo_node_index (node))
    quo_node_send (node, answer->to, MESSAGE_ACCEPTED, slots);
}

/* An answer is on disk before it is sent (section 2.5). A heartbeat needs no write. */
static void
store (QuoNode      *node,
       guint         write,
       const Answer *answer)
{
  if ((write == WRITE_VOTE && answer->slots.count == 0)
      || quo_node_has_fault (node, FAULT_SKIP_SYNC))
    quo_multi_paxos_answer (node, write, answer);
  else
    quo_node_sync_item (node, write, answer, sizeof *answer);
}

/* Phase 1b: the acceptor shuts out lower ballots. */
void
quo_multi_paxos_on_prepare (QuoNode       *node,
                            Leader        *self,
                            guint          from,
                            const Prepare *prepare)
{
  Ballot promised = { .ballot = quo_node_get (node, FIELD_BALLOT) };

  if (prepare->ballot < promised.ballot)
    {
      quo_node_send (node, from, MESSAGE_REJECT, &promised);
      return;
    }

  if (prepare->ballot > promised.ballot)
    quo_multi_paxos_join (node, self, ROLE_FOLLOWER, prepare->ballot, QUO_NO_NODE);
  store (node, WRITE_PROMISE,
         &(Answer) { from, { .ballot = prepare->ballot, .first = prepare->first } });
}

void
quo_multi_paxos_vote (QuoNode    *node,
                      const Vote *vote)
{
  Replayed *replayed = quo_node_recovery_cache (node);

  g_assert (vote->slot > 0 && vote->ballot <= quo_node_get (node, FIELD_BALLOT));
  /* Only a lost disk elsewhere or an injected bug can replace a chosen entry. */
  if (vote->slot <= replayed->n_slots
      && memcmp (quo_multi_paxos_entry (node, vote->slot), &vote->entry, sizeof (Entry)) != 0)
    quo_multi_paxos_forget_replay (replayed);
  quo_node_set_row (node, FIELD_LOG, vote->slot, &vote->entry);
  quo_node_set_row (node, FIELD_ACCEPTED_IN, vote->slot, &vote->ballot);
}

/* The leader says which slots are chosen, but not their values. An entry is the chosen
 * one if it came from that leader's ballot. Returns the first slot without such an
 * entry, or 0. */
static gint64
learn_from (QuoNode      *node,
            const Accept *accept)
{
  gint64 first = quo_node_get (node, FIELD_COMMIT) + 1;

  for (gint64 slot = first; slot <= accept->commit; slot++)
    {
      if (quo_multi_paxos_entry (node, slot) == NULL
          || (quo_node_cell (node, FIELD_ACCEPTED_IN, slot, 0) != accept->ballot
              && !quo_node_has_fault (node, FAULT_LEARN_ANY_BALLOT)))
        return slot;
      quo_multi_paxos_learn (node, slot);
    }

  return 0;
}

/* Phase 2b: the acceptor votes unless it has promised a higher ballot. Slots are
 * independent, so its log may have gaps. */
void
quo_multi_paxos_on_accept (QuoNode          *node,
                           Leader           *self,
                           const QuoMessage *message)
{
  const Accept *accept = quo_message_as (message, Accept);
  const Entry *entries = quo_message_rows (message, Entry);
  Ballot promised = { .ballot = quo_node_get (node, FIELD_BALLOT) };
  Answer answer = {
    message->from, { .ballot = accept->ballot, .first = accept->first, .count = message->n_rows }
  };
  gboolean is_careless = quo_node_has_fault (node, FAULT_BREAK_PROMISE)
                         && quo_node_role (node) != ROLE_LEADER;

  g_assert ((accept->ballot - 1) % quo_node_n_nodes (node) == message->from);

  if (accept->ballot < promised.ballot && !is_careless)
    {
      quo_node_send (node, message->from, MESSAGE_REJECT, &promised);
      return;
    }

  if (accept->ballot >= promised.ballot)
    quo_multi_paxos_join (node, self, ROLE_FOLLOWER, accept->ballot, (int) message->from);
  for (guint i = 0; i < message->n_rows; i++)
    quo_multi_paxos_vote (node,
                          &(Vote) {
                            .slot = accept->first + i, .ballot = accept->ballot,
                            .entry = entries[i]
                          });
  answer.slots.missing = learn_from (node, accept);
  store (node, WRITE_VOTE, &answer);
}
