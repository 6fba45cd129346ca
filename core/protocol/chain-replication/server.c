/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Updates travel towards the tail, and acknowledgements towards the head. */

#include "contract/void-note.h"
#include "protocol/chain-replication/chain-private.h"

static void
send_ack (QuoNode  *node,
          QuoChain *self)
{
  if (self->predecessor != QUO_NO_NODE)
    quo_node_send (node, (guint) self->predecessor, MESSAGE_ACK,
                   &(Ack) { .epoch = self->epoch, .index = self->commit });
}

/* Every server has what the tail has. So the tail commits and answers the client (van
 * Renesse and Schneider 2004, section 3). */
void
quo_chain_commit_as_tail (QuoNode  *node,
                          QuoChain *self)
{
  gint64 first = self->commit + 1;

  if (self->tail != (int) self->index || first > self->synced
      || !quo_chain_is_serving (node, self))
    return;

  quo_chain_commit (node, self, self->synced);
  for (gint64 i = first; i <= self->commit; i++)
    {
      const QuoChainUpdate *update = quo_chain_update (self, i);

      quo_node_note (node, NOTE_COMMIT, &(CommitNote) {
        .index = i, .key = update->key, .value = update->value
      });
      quo_node_tell (node, &(QuoChainFact) { FACT_ACKNOWLEDGED, i });
      /* An update of the initial history may have no client. */
      if (update->client >= self->n_nodes)
        quo_node_reply (node, (guint) update->client, update->serial, QUO_STATUS_OK, 0);
    }
  send_ack (node, self);
}

static void
append (QuoNode      *node,
        QuoChain     *self,
        const Update *m)
{
  quo_chain_append (node, self, &(HistoryRow) {
    .key = m->key, .value = m->value, .client = m->client, .serial = m->serial
  });
}

void
quo_chain_on_update (QuoNode          *node,
                     QuoChain         *self,
                     const QuoMessage *message)
{
  const Update *m = quo_message_as (message, Update);
  gint64 index = m->index;

  if (m->epoch != self->epoch || (int) message->from != self->predecessor)
    return;

  if (quo_node_has_fault (node, FAULT_SKIP_RESEND))
    index = MAX (quo_chain_length (self) + 1, index);
  if (index <= quo_chain_length (self))
    {
      /* The update came again, so its acknowledgement may have been lost. */
      if (index <= self->commit)
        send_ack (node, self);
      return;
    }
  if (index > quo_chain_length (self) + 1
      && !quo_node_has_fault (node, FAULT_SKIP_RESEND))
    {
      if (self->early.len < EARLY_MAX)
        *(Update *) quo_map_ensure (&self->early, index, sizeof *m) = *m;
      else
        quo_node_reach_cap (node, CAP_EARLY);
      return;
    }

  append (node, self, m);
  while (quo_map_contains (&self->early, quo_chain_length (self) + 1))
    {
      g_autofree Update *early = quo_map_steal (&self->early,
                                                quo_chain_length (self) + 1);

      append (node, self, early);
    }
  quo_chain_save (node, self, WRITE_HISTORY);
}

void
quo_chain_on_ack (QuoNode          *node,
                  QuoChain         *self,
                  const QuoMessage *message)
{
  const Ack *m = quo_message_as (message, Ack);

  if (m->epoch != self->epoch || (int) message->from != self->successor
      || m->index <= self->commit)
    return;

  quo_chain_commit (node, self, m->index);
  send_ack (node, self);
}

/* A server sends the updates that its new successor lacks (van Renesse and Schneider
 * 2004, figure 3). */
void
quo_chain_on_resume (QuoNode          *node,
                     QuoChain         *self,
                     const QuoMessage *message)
{
  const Resume *m = quo_message_as (message, Resume);
  gint64 first = m->index + 1;
  gint64 last = MIN (self->synced, first + RESEND_MAX - 1);

  if (m->epoch != self->epoch || (int) message->from != self->successor
      || quo_node_has_fault (node, FAULT_SKIP_RESEND))
    return;

  for (gint64 i = first; i <= last; i++)
    quo_chain_send_update (node, self, i);
}

static QuoChainRole
role_in (const QuoChain *self,
         gboolean        is_member)
{
  if (!is_member)
    return ROLE_SPARE;
  g_assert ((self->predecessor == QUO_NO_NODE) == (self->head == (int) self->index));
  g_assert ((self->successor == QUO_NO_NODE) == (self->tail == (int) self->index));
  if (self->predecessor == QUO_NO_NODE)
    return self->successor == QUO_NO_NODE ? ROLE_SINGLE : ROLE_HEAD;

  return self->successor == QUO_NO_NODE ? ROLE_TAIL : ROLE_MIDDLE;
}

/* A history has all that was acknowledged if the server joined the chain with it, or
 * has been in the chain from the start. */
static gboolean
keeps_history (const QuoChain *self,
               gboolean        is_member,
               gint64          since)
{
  return is_member
         && (since == self->since || (since == FIRST_EPOCH && self->is_new));
}

void
quo_chain_on_configure (QuoNode          *node,
                        QuoChain         *self,
                        const QuoMessage *message)
{
  const Configure *m = quo_message_as (message, Configure);
  const ConfiguredNote note = { .epoch = m->epoch };
  gboolean is_member = m->member != 0;

  if (m->epoch < self->epoch || (m->epoch == self->epoch && self->is_placed))
    return;

  self->is_placed = TRUE;
  self->epoch = m->epoch;
  self->predecessor = is_member ? (int) m->predecessor : QUO_NO_NODE;
  self->successor = is_member ? (int) m->successor : QUO_NO_NODE;
  self->head = (int) m->head;
  self->tail = (int) m->tail;
  self->is_complete = keeps_history (self, is_member, m->place);
  self->place = m->place;
  self->since = self->is_complete ? self->place : 0;
  quo_map_clear_full (&self->early, g_free);
  g_array_set_size (self->reads, 0);
  quo_node_set (node, FIELD_EPOCH, self->epoch);
  quo_node_set (node, FIELD_SINCE, self->since);
  quo_node_set (node, FIELD_PREDECESSOR, self->predecessor);
  quo_node_set (node, FIELD_SUCCESSOR, self->successor);
  quo_node_set (node, FIELD_ROLE, role_in (self, is_member));
  quo_node_note (node, NOTE_CONFIGURED, &note);
  if (!is_member)
    quo_node_void_note (node, NOTE_CONFIGURED);
  quo_node_tell (node, &(QuoChainFact) { FACT_CONFIGURED });

  if (!self->is_complete)
    quo_chain_cut (node, self, self->commit);
  else if (self->predecessor != QUO_NO_NODE)
    {
      quo_node_send (node, (guint) self->predecessor, MESSAGE_RESUME, &(Resume) {
        .epoch = self->epoch, .index = quo_chain_length (self)
      });
    }
  /* The old tail may have answered clients and crashed before it sent its ACK. */
  quo_chain_commit_as_tail (node, self);
  quo_chain_beat (node, self);
}

/* The server counts its lease from the request. The master counts from the request's
 * arrival, so the lease ends first at the server. */
void
quo_chain_on_lease (QuoNode          *node,
                    QuoChain         *self,
                    const QuoMessage *message)
{
  const Lease *m = quo_message_as (message, Lease);
  QuoTime until = m->asked_at + quo_chain_options (node)->detection_timeout;

  if (m->epoch != self->epoch || until <= self->lease_until)
    return;

  self->lease_until = until;
  quo_node_set (node, FIELD_LEASE,
                quo_node_deadline (node, until - quo_node_now (node)));
  quo_chain_commit_as_tail (node, self);
}

void
quo_chain_take_write (QuoNode     *node,
                      QuoChain    *self,
                      const QuoOp *op)
{
  HistoryRow update = {
    .key = op->key, .value = op->value, .client = op->client, .serial = op->serial
  };
  gint64 known = quo_map_get (&self->sessions, op->client);

  g_assert (self->is_complete);
  g_assert (self->head == (int) self->index);

  /* The client asks again. The tail will answer when it commits; if it has committed
   * already, its answer was lost. */
  if (known > 0 && quo_chain_update (self, known)->serial >= op->serial)
    {
      if (known <= self->commit
          && quo_chain_update (self, known)->serial == op->serial)
        quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK, 0);
      return;
    }

  quo_chain_append (node, self, &update);
  quo_node_tell (node, &(QuoChainFact) { FACT_APPENDED, quo_chain_length (self) });
  if (quo_node_has_fault (node, FAULT_ACK_AT_HEAD))
    {
      quo_node_tell (node,
                     &(QuoChainFact) { FACT_ACKNOWLEDGED, quo_chain_length (self) });
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK, 0);
    }
  quo_chain_save (node, self, WRITE_HISTORY);
}
