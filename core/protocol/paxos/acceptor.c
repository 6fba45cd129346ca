/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/paxos/synod-private.h"

/* Makes a promise or a vote known. The node's own proposer needs no message. */
void
quo_synod_answer (QuoNode      *node,
                  guint         write,
                  const Answer *answer)
{
  gint64 ballot = answer->promise.ballot;

  g_assert (write == WRITE_PROMISE || write == WRITE_VOTE);
  quo_node_tell (node, &(QuoTallyFact) {
    write == WRITE_VOTE ? QUO_TALLY_VOTED : QUO_TALLY_PROMISED, ballot
  });
  if (answer->to == quo_node_index (node))
    return;

  if (write == WRITE_VOTE)
    quo_node_send (node, answer->to, MESSAGE_ACCEPTED, &(Ballot) { .ballot = ballot });
  else
    quo_node_send (node, answer->to, MESSAGE_PROMISE, &answer->promise);
}

/* An answer is on disk before it is sent (section 2.5). */
static void
store (QuoNode      *node,
       guint         write,
       const Answer *answer)
{
  if (quo_node_has_fault (node, FAULT_SKIP_SYNC) && answer->to != quo_node_index (node))
    quo_synod_answer (node, write, answer);
  else
    quo_node_sync_item (node, write, answer, sizeof *answer);
}

/* Safety needs no Reject. It only saves the proposer a timeout (section 2.2). */
static gboolean
rejects (QuoNode *node,
         guint    from,
         gint64   ballot)
{
  gint64 promised = quo_node_get (node, FIELD_PROMISED);

  if (ballot < promised && from != quo_node_index (node))
    quo_node_send (node, from, MESSAGE_REJECT, &(Ballot) { .ballot = promised });

  return ballot < promised;
}

/* Phase 1b: the acceptor shuts out lower ballots and reports its last vote. */
void
quo_synod_on_prepare (QuoNode *node,
                      guint    from,
                      gint64   ballot)
{
  Promise promise = {
    .ballot = ballot,
    .accepted_in = quo_node_get (node, FIELD_ACCEPTED_IN),
    .value = quo_node_get (node, FIELD_ACCEPTED),
  };

  if (rejects (node, from, ballot))
    return;

  g_assert (ballot > 0 && (ballot - 1) % quo_node_n_nodes (node) == from);
  quo_node_set (node, FIELD_PROMISED, ballot);
  store (node, WRITE_PROMISE, &(Answer) { from, promise });
}

/* Phase 2b: the acceptor votes unless it has promised a higher ballot. */
void
quo_synod_on_accept (QuoNode        *node,
                     guint           from,
                     const Proposal *proposal)
{
  g_assert (proposal->ballot > 0 && proposal->value != 0);

  if (!quo_node_has_fault (node, FAULT_BREAK_PROMISE)
      && rejects (node, from, proposal->ballot))
    return;

  /* The Prepare may not have come. A lower ballot must still not replace this vote. */
  if (proposal->ballot > quo_node_get (node, FIELD_PROMISED)
      && !quo_node_has_fault (node, FAULT_VOTE_WITHOUT_PROMISE))
    quo_node_set (node, FIELD_PROMISED, proposal->ballot);
  quo_node_set (node, FIELD_ACCEPTED_IN, proposal->ballot);
  quo_node_set (node, FIELD_ACCEPTED, proposal->value);
  store (node, WRITE_VOTE, &(Answer) { from, { .ballot = proposal->ballot } });
}
