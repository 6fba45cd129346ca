/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Handing leadership over: section 3.10 of the dissertation. */

#include "raft-private.h"

/* The message may arrive at any time from now on, also long after this leader has
 * given up, and whoever gets it is elected without regard to a lease. So there is
 * none in this term any more (section 6.4.1). */
static void
order_election (QuoNode *node,
                QuoRaft *self)
{
  gint64 fields[] = { self->term };

  self->has_ordered_election =
    !quo_node_has_fault (node, FAULT_LEASE_OUTLIVES_TRANSFER);
  self->lease_until = 0;
  quo_node_send (node, (guint) self->transfer_to, MESSAGE_TIMEOUT_NOW, fields);
}

static void
refuse_transfer (QuoNode          *node,
                 QuoRaftObjection  objection)
{
  gint64 note[QUO_MAX_COLUMNS] = { objection };

  quo_node_note (node, NOTE_REFUSES_TRANSFER, note);
}

/**
 * quo_raft_transfer_end:
 * @node: the leader
 * @self: its memory
 * @reason: why the hand-over is over although this server leads
 *
 * Requests are taken again.
 */
void
quo_raft_transfer_end (QuoNode               *node,
                       QuoRaft               *self,
                       QuoRaftTransferReason  reason)
{
  gint64 note[QUO_MAX_COLUMNS] = { reason };

  if (self->transfer_to == QUO_NO_NODE)
    return;

  self->transfer_to = QUO_NO_NODE;
  quo_node_cancel_timer (node, TIMER_TRANSFER);
  quo_node_note (node, NOTE_LEADS_ON, note);
}

/**
 * quo_raft_transfer:
 * @node: the server told to
 * @self: its memory
 * @to: who shall lead; this server itself takes a hand-over back
 *
 * Takes no more requests and brings @to up to date; its lease ends first. After an
 * election timeout without success it goes on leading, however often it is asked
 * meanwhile: to ask again must not keep clients waiting for longer.
 */
void
quo_raft_transfer (QuoNode *node,
                   QuoRaft *self,
                   int      to)
{
  gint64 note[QUO_MAX_COLUMNS] = { to };

  if (self->role != QUO_RAFT_LEADER)
    {
      refuse_transfer (node, QUO_RAFT_NOT_LEADER);
      return;
    }
  if (to == (int) self->index)
    {
      quo_raft_transfer_end (node, self, QUO_RAFT_TAKEN_BACK);
      return;
    }
  if (to < 0 || (guint) to >= self->n_nodes
      || !quo_raft_is_voter (&self->config, (guint) to))
    {
      refuse_transfer (node, QUO_RAFT_NO_SUCH_VOTER);
      return;
    }
  if (to == self->transfer_to)
    return;

  if (self->transfer_to == QUO_NO_NODE)
    quo_node_set_timer (node, TIMER_TRANSFER,
                        quo_raft_options (node)->election_timeout.high);
  self->transfer_to = to;
  self->lease_until = 0;
  quo_node_note (node, NOTE_TRANSFER, note);

  if (self->peers[to].match == self->log.length)
    order_election (node, self);
  else
    quo_raft_broadcast (node, self);
}

/**
 * quo_raft_transfer_progress:
 * @node: the leader
 * @self: its memory
 * @server: has more of the log than it had
 *
 * Tells it to stand, when it shall lead and lacks nothing any more.
 */
void
quo_raft_transfer_progress (QuoNode *node,
                            QuoRaft *self,
                            guint    server)
{
  if (self->transfer_to == (int) server
      && self->peers[server].match == self->log.length)
    order_election (node, self);
}

/**
 * quo_raft_on_timeout_now:
 * @node: the server that shall lead
 * @self: its memory
 * @message: TimeoutNow
 *
 * Stands at once, without asking whether it would win; unless it does not vote any
 * more, for the message may be an old one.
 */
void
quo_raft_on_timeout_now (QuoNode          *node,
                         QuoRaft          *self,
                         const QuoMessage *message)
{
  if (message->fields[0] != self->term || self->role == QUO_RAFT_LEADER)
    return;

  quo_raft_stand (node, self, TRUE);
}
