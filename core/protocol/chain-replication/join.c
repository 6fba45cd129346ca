/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A spare joins at the end of the chain. It copies the tail's history while the chain
 * goes on. Then the master puts it behind the tail. The new tail serves once it has
 * also copied the updates that were committed meanwhile.
 *
 * Source: van Renesse and Schneider 2004, section 3, "Extending a Chain".
 */

#include "protocol/chain-replication/chain-private.h"

/* A message has at most this many updates. The receiver then asks for more. */
#define COPY_MAX 256

/* The server has copied all that was acknowledged. A spare tells the master at once;
 * a new tail first writes its place to disk. */
static void
complete (QuoNode  *node,
          QuoChain *self)
{
  if (quo_node_role (node) == ROLE_SPARE)
    {
      self->is_complete = TRUE;
      quo_chain_beat (node, self);
      return;
    }

  self->since = self->place;
  quo_node_set (node, FIELD_SINCE, self->since);
  quo_chain_save (node, self, WRITE_PLACE);
}

void
quo_chain_serve (QuoNode  *node,
                 QuoChain *self)
{
  if (quo_node_role (node) == ROLE_SPARE || self->is_complete
      || self->since != self->place)
    return;

  self->is_complete = TRUE;
  quo_node_tell (node, &(QuoChainFact) { FACT_CONFIGURED });
  quo_chain_beat (node, self);
}

/* Asks for missing updates: a spare asks the tail, a member its predecessor. */
static void
join (QuoNode  *node,
      QuoChain *self)
{
  int from = quo_node_role (node) == ROLE_SPARE ? self->tail : self->predecessor;
  const Join fields = { .epoch = self->epoch, .index = quo_chain_length (self) };

  g_assert (self->is_placed && !self->is_complete);

  if (quo_node_has_fault (node, FAULT_JOIN_EMPTY))
    complete (node, self);
  else if (from != QUO_NO_NODE && from != (int) self->index)
    quo_node_send (node, (guint) from, MESSAGE_JOIN, &fields);
}

/* A successor gets all that is on disk. A spare gets what is committed, and only from
 * the tail. A server that lacks updates itself does not answer. */
void
quo_chain_on_join (QuoNode          *node,
                   QuoChain         *self,
                   const QuoMessage *message)
{
  const Join *m = quo_message_as (message, Join);
  gboolean is_successor = self->successor == (int) message->from;
  gint64 last = is_successor ? self->synced : self->commit;
  gint64 first = m->index + 1;
  gint64 end = MIN (last, first + COPY_MAX - 1);
  const History fields = { .epoch = self->epoch, .first = first, .last = last };

  if (m->epoch != self->epoch || !self->is_complete
      || (!is_successor
          && (self->tail != (int) self->index || !quo_chain_is_serving (node, self))))
    return;

  g_assert (first >= 1 && last <= quo_chain_length (self));
  g_autofree HistoryRow *rows = g_new0 (HistoryRow, COPY_MAX);
  for (gint64 i = first; i <= end; i++)
    {
      const QuoChainUpdate *update = quo_chain_update (self, i);

      rows[i - first] =
        (HistoryRow) {
          .key = update->key, .value = update->value, .client = update->client,
          .serial = update->serial
        };
    }
  quo_node_send_rows (node, message->from, MESSAGE_HISTORY, &fields, rows,
                      (guint) MAX (0, end - first + 1));
}

void
quo_chain_on_history (QuoNode          *node,
                      QuoChain         *self,
                      const QuoMessage *message)
{
  const History *m = quo_message_as (message, History);
  gboolean is_spare = quo_node_role (node) == ROLE_SPARE;
  gint64 length = quo_chain_length (self);

  if (m->epoch != self->epoch || self->is_complete
      || (int) message->from != (is_spare ? self->tail : self->predecessor))
    return;

  for (guint i = 0; i < message->n_rows; i++)
    if (m->first + i == quo_chain_length (self) + 1)
      quo_chain_append (node, self, &quo_message_rows (message, HistoryRow)[i]);
  if (is_spare)
    quo_chain_commit (node, self, quo_chain_length (self));
  if (quo_chain_length (self) < m->last)
    {
      /* A doubled answer must not double the next question. */
      if (quo_chain_length (self) > length)
        join (node, self);
      return;
    }

  complete (node, self);
}

void
quo_chain_send_update (QuoNode  *node,
                       QuoChain *self,
                       gint64    index)
{
  const QuoChainUpdate *update = quo_chain_update (self, index);
  const Update fields = {
    .epoch = self->epoch, .index = index, .key = update->key, .value = update->value,
    .client = update->client, .serial = update->serial
  };

  g_assert (index <= self->synced);
  g_assert (self->successor != QUO_NO_NODE);

  quo_node_send (node, (guint) self->successor, MESSAGE_UPDATE, &fields);
}

/* Asks for the next lease, repeats unacknowledged updates, and asks for missing
 * ones. */
void
quo_chain_beat (QuoNode  *node,
                QuoChain *self)
{
  QuoTime now = quo_node_now (node);
  gboolean is_known = self->is_placed ? self->is_complete
                                      : self->is_new || self->since > 0;
  gint64 last = MIN (self->last_length, self->commit + RESEND_MAX);

  quo_node_send (node, quo_chain_master_of (quo_chain_options (node), self->n_nodes),
                 MESSAGE_HEARTBEAT, &(Heartbeat) {
    .epoch = self->is_placed ? self->epoch : 0, .sent_at = now, .complete = is_known
  });
  if (self->successor != QUO_NO_NODE && self->commit == self->last_commit)
    for (gint64 i = self->commit + 1; i <= last; i++)
      quo_chain_send_update (node, self, i);
  if (self->is_placed && !self->is_complete)
    join (node, self);
  self->last_commit = self->commit;
  self->last_length = self->synced;
  quo_node_set_timer (node, TIMER_HEARTBEAT,
                      quo_chain_options (node)->heartbeat_interval);
}
