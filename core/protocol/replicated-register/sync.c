/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A replica sends its whole state, or a delta group with the changes that the peer
 * has not acknowledged (Almeida, Shoker and Baquero 2018). The peer merges a group
 * only if it has all earlier changes, so no replica has gaps. */

#include "protocol/replicated-register/replicated-private.h"

#include <string.h>

static const guint merge_listings[] = {
  [QUO_REPLICATED_REGISTER] = LISTING_MERGE_REGISTERS,
  [QUO_REPLICATED_COUNTS] = LISTING_MERGE_COUNTS,
  [QUO_REPLICATED_DOTS] = LISTING_MERGE_DOTS,
};

/* Finds or adds a peer. The result is valid until the next call. */
static QuoReplicatedPeer *
peer_of (QuoReplicated *self,
         guint          peer)
{
  QuoReplicatedPeer fresh = { peer, -1, 0, -1 };

  quo_each (QuoReplicatedPeer, other, self->peers)
    if (other->peer == peer)
      return other;
  g_array_append_val (self->peers, fresh);

  return &g_array_index (self->peers, QuoReplicatedPeer, self->peers->len - 1);
}

/* Drops the changes that all neighbours have, and the oldest if the buffer is full. */
static void
forget_groups (QuoNode       *node,
               QuoReplicated *self)
{
  gint64 upto = self->n_changes;
  guint n = 0;

  for (guint i = 0; i < quo_node_n_neighbours (node); i++)
    upto = MIN (upto, peer_of (self, quo_node_neighbour (node, i))->acked);
  upto = MAX (upto, self->n_changes - quo_replicated_options (node)->buffer);
  while (n < self->groups->len
         && g_array_index (self->groups, QuoReplicatedGroup, n).number <= upto)
    n++;
  if (n > 0)
    g_array_remove_range (self->groups, 0, n);
  g_assert (upto <= self->n_changes);
  self->n_dropped = MAX (self->n_dropped, upto);
}

/* Takes over the deltas of the latest change, and keeps them for the neighbours.
 * Nothing is kept while whole states are sent. */
static void
keep (QuoNode       *node,
      QuoReplicated *self,
      GPtrArray     *deltas)
{
  if (quo_replicated_options (node)->sync != QUO_REPLICATED_DELTA)
    {
      g_array_set_size (self->groups, 0);
      self->n_dropped = self->n_changes;
      return;
    }

  while (deltas->len > 0)
    {
      QuoReplicatedGroup group = {
        self->n_changes, g_ptr_array_steal_index (deltas, 0)
      };

      g_array_append_val (self->groups, group);
    }
  forget_groups (node, self);
}

static void
send_parcel (QuoNode                   *node,
             QuoReplicated             *self,
             const QuoReplicatedParcel *parcel)
{
  const GArray *rows = parcel->rows;
  gsize size = g_array_get_element_size (parcel->rows);
  struct { Head head; gint64 first[QUO_MAX_COLUMNS]; } fields = { parcel->head };

  g_assert (parcel->head.upto <= self->n_on_disk && rows->len > 0);

  memcpy (fields.first, rows->data, size);
  quo_node_tell (node, &(QuoReplicatedFact) {
    FACT_SENT, .value = sizeof (Head) + rows->len * size
  });
  quo_node_send_rows_counted (node, parcel->to, parcel->message, &fields,
                              QUO_IN_STRUCT | (sizeof (Head) + size) / sizeof (gint64),
                              rows->data + size, QUO_IN_STRUCT | size / sizeof (gint64),
                              rows->len - 1);
}

/* Sends the messages whose changes have reached the disk. */
void
quo_replicated_post (QuoNode       *node,
                     QuoReplicated *self)
{
  guint n = 0;

  while (n < self->parcels->len
         && g_array_index (self->parcels, QuoReplicatedParcel, n).head.upto
            <= self->n_on_disk)
    send_parcel (node, self, &g_array_index (self->parcels, QuoReplicatedParcel, n++));
  if (n > 0)
    g_array_remove_range (self->parcels, 0, n);
}

/* Sends the delta after the change @since, or with -1 a whole state. Returns FALSE if
 * the cells have no rows. The message waits for the disk: a replica that forgot an
 * update in a crash would repeat it for its client, and others would count both. */
static gboolean
send_cells (QuoNode       *node,
            QuoReplicated *self,
            guint          to,
            gint64         since,
            GPtrArray     *cells)
{
  g_autoptr (GArray) rows = quo_replicated_encode (node, (gpointer) cells->pdata,
                                                   cells->len);

  if (rows->len == 0)
    {
      QUO_DID (node, RULE_NO_ROWS);
      return FALSE;
    }
  if (self->n_changes > self->n_on_disk)
    QUO_DID (node, RULE_UNSAVED);

  QuoReplicatedParcel parcel = {
    to, 2 * quo_replicated_form_at (node) + (since >= 0),
    { .session = self->session, .since = since, .upto = self->n_changes }, g_steal_pointer (&rows)
  };
  g_array_append_val (self->parcels, parcel);
  quo_replicated_post (node, self);

  return TRUE;
}

static void
say (QuoNode *node,
     guint    to,
     guint    message,
     gint64   session,
     gint64   upto)
{
  quo_node_tell (node, &(QuoReplicatedFact) { FACT_SENT, .value = sizeof (Ack) });
  quo_node_send (node, to, message, &(Ack) { .session = session, .upto = upto });
}

/* Sends the join of all deltas after @since. */
static void
send_group (QuoNode       *node,
            QuoReplicated *self,
            guint          to,
            gint64         since)
{
  g_autoptr (GPtrArray) cells = quo_replicated_cells_new ();
  QuoReplicated join = { .cells = cells };

  g_assert (since >= self->n_dropped && since < self->n_changes);

  quo_each (const QuoReplicatedGroup, group, self->groups)
    if (group->number > since)
      quo_replicated_cell_merge (node,
                                 quo_replicated_get (&join, group->delta->key),
                                 group->delta);

  /* A removal of what was not there changes nothing. */
  if (!send_cells (node, self, to, since, cells))
    say (node, to, MESSAGE_NOTHING_NEW, self->session, self->n_changes);
}

/* Sends what @to may not have. */
void
quo_replicated_contact (QuoNode       *node,
                        QuoReplicated *self,
                        guint          to)
{
  gint64 since = peer_of (self, to)->acked;

  QUO_BEGIN (node, LISTING_GOSSIP);
  QUO_DID (node, RULE_PICK, to);

  gboolean is_empty = QUO_CHECK (node, RULE_EMPTY, self->cells->len == 0);

  if (quo_replicated_options (node)->sync != QUO_REPLICATED_DELTA)
    {
      if (!is_empty)
        {
          QUO_DID (node, RULE_SEND_STATE);
          send_cells (node, self, to, -1, self->cells);
        }
    }
  else if (is_empty)
    return;
  else if (QUO_CHECK (node, RULE_NO_DELTAS, since < self->n_dropped || since < 0,
                      quo_replicated_change_operand (node, since), self->n_dropped))
    send_cells (node, self, to, -1, self->cells);
  else if (QUO_TEST (node, RULE_SEND_DELTAS, since, <, self->n_changes))
    send_group (node, self, to, since);
  else
    {
      QUO_DID (node, RULE_SEND_EMPTY);
      say (node, to, MESSAGE_NOTHING_NEW, self->session, self->n_changes);
    }
  if (since != self->n_changes && QUO_BUG (node, RULE_PICK, FAULT_DELTAS_OVERTAKE))
    peer_of (self, to)->acked = self->n_changes;
}

/* Returns whether the message may be merged, and answers it in delta mode. A delta
 * may be merged only if all earlier changes of its sender are here. */
gboolean
quo_replicated_follows (QuoNode          *node,
                        QuoReplicated    *self,
                        const QuoMessage *message)
{
  gboolean is_empty = message->kind == MESSAGE_NOTHING_NEW;
  QuoReplicatedPeer *peer = peer_of (self, message->from);
  const Head *head = (const Head *) message->fields;
  gint64 session = is_empty ? quo_message_as (message, Ack)->session : head->session;
  gint64 since = is_empty ? quo_message_as (message, Ack)->upto : head->since;
  gboolean uses_deltas = quo_replicated_options (node)->sync == QUO_REPLICATED_DELTA;

  /* In state mode a delta is left over from before the option changed. The next
   * state will make up for it. */
  if (!uses_deltas && (is_empty || since >= 0))
    return FALSE;

  QUO_BEGIN (node, is_empty ? LISTING_EMPTY_DELTA : merge_listings[quo_replicated_form_at (node)]);
  if (!uses_deltas)
    return TRUE;

  if (peer->session != session)
    {
      peer->session = session;
      peer->heard = -1;
    }
  if (QUO_CHECK (node, RULE_GAP, since > peer->heard, quo_replicated_change_operand (node, since),
                 quo_replicated_change_operand (node, peer->heard))
      && !QUO_BUG (node, RULE_GAP, FAULT_DELTAS_OVERTAKE))
    {
      say (node, message->from, MESSAGE_BEHIND, session, peer->heard);
      return FALSE;
    }
  if (is_empty)
    {
      QUO_DID (node, RULE_UP_TO_DATE);
      return FALSE;
    }
  g_assert (head->since < head->upto);
  peer->heard = MAX (peer->heard, head->upto);
  QUO_DID (node, RULE_ACKNOWLEDGE);
  say (node, message->from, MESSAGE_ACK, session, head->upto);

  return TRUE;
}

void
quo_replicated_answered (QuoNode          *node,
                         QuoReplicated    *self,
                         const QuoMessage *message)
{
  const Ack *m = quo_message_as (message, Ack);
  QuoReplicatedPeer *peer = peer_of (self, message->from);

  QUO_BEGIN (node, LISTING_ANSWER);
  if (QUO_CHECK (node, RULE_OLD_SESSION, m->session != self->session))
    return;
  g_assert (m->upto <= self->n_changes);
  /* A reordered answer costs no more than a change that is sent twice. */
  if (QUO_CHECK (node, RULE_ACKED, message->kind == MESSAGE_ACK))
    peer->acked = MAX (peer->acked, m->upto);
  else
    {
      QUO_DID (node, RULE_REWIND);
      peer->acked = MIN (peer->acked, m->upto);
    }
}

/* Shows the change, writes it to disk and keeps it to be sent on. */
void
quo_replicated_changed (QuoNode       *node,
                        QuoReplicated *self,
                        GPtrArray     *deltas)
{
  g_assert (deltas->len > 0);

  quo_each_pointer (const QuoReplicatedCell, delta, deltas)
    {
      QuoReplicatedCell *cell = quo_replicated_get (self, delta->key);

      quo_replicated_see (self, cell);
      quo_replicated_show (node, cell);
      quo_replicated_to_disk (node, cell);
    }
  quo_replicated_show_role (node, self);
  self->n_changes++;
  keep (node, self, deltas);
  quo_node_sync (node, WRITE_STATE, self->n_changes);
}

void
quo_replicated_see (QuoReplicated           *self,
                    const QuoReplicatedCell *cell)
{
  if (quo_stamp_compare (&cell->lww.stamp, &self->latest) > 0)
    self->latest = cell->lww.stamp;
}

/* This mistake counts all updates of a replica up to the latest as seen, although
 * some may still be on their way. */
static void
claim_all_before (QuoNode                 *node,
                  QuoReplicatedCell       *cell,
                  const QuoReplicatedCell *other)
{
  QuoDotContext *context = quo_dot_store_context (cell->store);
  g_autoptr (QuoDotContext) seen = quo_dot_context_copy (context);

  for (guint i = 0; i < quo_dot_store_n (other->store); i++)
    quo_dot_context_add_upto (context, quo_dot_store_nth (other->store, i)->dot);
  if (!quo_dot_context_equal (context, seen))
    (void) QUO_BUG (node, RULE_JOIN_SEEN, FAULT_DELTAS_OVERTAKE);
}

/* Merges a state or a delta. The cells that bring news are kept to be sent on. */
void
quo_replicated_merge (QuoNode          *node,
                      QuoReplicated    *self,
                      const QuoMessage *message)
{
  const Head *head = (const Head *) message->fields;
  QuoReplicatedCell *other = g_steal_pointer (&self->spare);
  g_autoptr (GPtrArray) changed = quo_replicated_cells_new ();

  quo_node_tell (node, &(QuoReplicatedFact) {
    FACT_MERGED, .from = message->from, .session = head->session, .upto = head->upto
  });
  for (gsize row = 0; row <= message->n_rows; )
    {
      other = quo_replicated_decode (node, message, &row, other);
      QUO_DID (node, RULE_EACH_KEY, other->key);

      QuoReplicatedCell *cell = quo_replicated_get (self, other->key);
      gboolean has_changed = quo_replicated_cell_merge (node, cell, other);

      quo_node_tell (node, &(QuoReplicatedFact) { FACT_TOUCHED, other->key });
      if (quo_node_has_fault (node, FAULT_DELTAS_OVERTAKE))
        claim_all_before (node, cell, other);
      if (has_changed)
        g_ptr_array_add (changed, g_steal_pointer (&other));
    }
  self->spare = other;
  if (QUO_CHECK (node, RULE_SAVE_MERGE, changed->len > 0))
    quo_replicated_changed (node, self, changed);
}
