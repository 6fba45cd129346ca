/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What is sent: the whole state, or a delta group with the changes that the other
 * has not acknowledged (Almeida, Shoker, Baquero 2018, "Delta state replicated data
 * types", algorithm 2). A group is merged only by who has what comes before it, so
 * that what a replica has seen has no gaps. */

#include "protocol/replicated-register/replicated-private.h"

static const guint state_message[] = {
  [QUO_REPLICATED_REGISTER] = MESSAGE_REGISTERS,
  [QUO_REPLICATED_COUNTS] = MESSAGE_COUNTS,
  [QUO_REPLICATED_DOTS] = MESSAGE_DOTS,
};

/* Returns how far the two know of each other; good until the next call. */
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

/* Changes that every neighbour has need not be kept, and no more are than fit. */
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
  self->n_dropped = MAX (self->n_dropped, upto);
}

/* Takes the deltas of the latest change and keeps them for neighbours that lack it.
 * Nothing is kept while whole states are sent, so later deltas begin after it. */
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
  const gint64 *columns = (const gint64 *) (gpointer) parcel->columns->data;
  guint n_fields =
    N_HEAD
    + quo_replicated_n_columns (quo_replicated_form (quo_replicated_options (node)));

  g_assert (parcel->upto <= self->n_on_disk);

  quo_node_tell (node, &(QuoReplicatedFact) {
    FACT_SENT, .value = parcel->columns->len * sizeof (gint64)
  });
  quo_node_send_rows_counted (node, parcel->to, parcel->message, columns, n_fields,
                              columns + n_fields, parcel->columns->len - n_fields,
                              parcel->n_rows);
}

/* Sends the messages whose changes have reached the disk. */
void
quo_replicated_post (QuoNode       *node,
                     QuoReplicated *self)
{
  guint n = 0;

  while (n < self->parcels->len
         && g_array_index (self->parcels, QuoReplicatedParcel, n).upto
            <= self->n_on_disk)
    send_parcel (node, self, &g_array_index (self->parcels, QuoReplicatedParcel, n++));
  if (n > 0)
    g_array_remove_range (self->parcels, 0, n);
}

/* Nobody hears of an update before it is on disk. After a crash the replica would not
 * know that it had done it, and do it again for a client that asks again: others would
 * count both. */
static void
send_rows (QuoNode       *node,
           QuoReplicated *self,
           guint          to,
           guint          message,
           gint64         since,
           GArray        *rows)
{
  gint64 head[N_HEAD] = { self->session, since, self->n_changes };
  guint n_columns =
    quo_replicated_n_columns (quo_replicated_form (quo_replicated_options (node)));
  QuoReplicatedParcel parcel = {
    to, message, self->n_changes, g_array_new (FALSE, FALSE, sizeof (gint64)),
    rows->len / n_columns - 1
  };

  g_array_append_vals (parcel.columns, head, N_HEAD);
  g_array_append_vals (parcel.columns, rows->data, rows->len);
  g_array_append_val (self->parcels, parcel);
  quo_replicated_post (node, self);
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

static void
send_state (QuoNode       *node,
            QuoReplicated *self,
            guint          to)
{
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (gint64));

  for (guint i = 0; i < self->cells->len; i++)
    quo_replicated_encode (node, g_ptr_array_index (self->cells, i), rows);
  if (rows->len > 0)
    send_rows (node, self, to,
               state_message[quo_replicated_form (quo_replicated_options (node))], -1,
               rows);
}

/* Sends the join of all deltas after @since. */
static void
send_group (QuoNode       *node,
            QuoReplicated *self,
            guint          to,
            gint64         since)
{
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (gint64));
  QuoReplicated join = { 0 };

  g_assert (since >= self->n_dropped && since < self->n_changes);

  join.cells =
    g_ptr_array_new_with_free_func ((GDestroyNotify) quo_replicated_cell_free);
  quo_each (const QuoReplicatedGroup, group, self->groups)
    if (group->number > since)
      quo_replicated_cell_merge (node,
                                 quo_replicated_get (&join, group->delta->key),
                                 group->delta);
  for (guint i = 0; i < join.cells->len; i++)
    quo_replicated_encode (node, g_ptr_array_index (join.cells, i), rows);
  g_ptr_array_unref (join.cells);

  /* A removal of what was not there changes nothing. */
  if (rows->len == 0)
    say (node, to, MESSAGE_NOTHING_NEW, self->session, self->n_changes);
  else
    send_rows (node, self, to,
               state_message[quo_replicated_form (quo_replicated_options (node))] + 1,
               since, rows);
}

/* Sends what @to may not have. */
void
quo_replicated_contact (QuoNode       *node,
                        QuoReplicated *self,
                        guint          to)
{
  gint64 since = peer_of (self, to)->acked;

  if (quo_replicated_options (node)->sync != QUO_REPLICATED_DELTA)
    send_state (node, self, to);
  else if (self->cells->len == 0)
    return;
  else if (since < self->n_dropped || since < 0)
    send_state (node, self, to);
  else if (since < self->n_changes)
    send_group (node, self, to, since);
  else
    say (node, to, MESSAGE_NOTHING_NEW, self->session, self->n_changes);
  if (quo_node_has_fault (node, FAULT_DELTAS_OVERTAKE))
    peer_of (self, to)->acked = self->n_changes;
}

/* Answers the message in delta mode. In state mode a delta is one from before.
 * Returns whether what @message holds may be merged: a delta only when all that came
 * before it is here, which a node that lost its memory has not. */
gboolean
quo_replicated_follows (QuoNode          *node,
                        QuoReplicated    *self,
                        const QuoMessage *message)
{
  gboolean is_empty = message->kind == MESSAGE_NOTHING_NEW;
  QuoReplicatedPeer *peer = peer_of (self, message->from);
  const Head *head = (const Head *) message->fields;
  gint64 session = head->session;
  gint64 since = is_empty ? quo_message_as (message, NothingNew)->upto : head->since;

  /* Where states are sent nobody is told what is missing: one will come. */
  if (quo_replicated_options (node)->sync != QUO_REPLICATED_DELTA)
    return !is_empty && since < 0;

  if (peer->session != session)
    {
      peer->session = session;
      peer->heard = -1;
    }
  if (since > peer->heard && !quo_node_has_fault (node, FAULT_DELTAS_OVERTAKE))
    {
      say (node, message->from, MESSAGE_BEHIND, session, peer->heard);
      return FALSE;
    }
  if (is_empty)
    return FALSE;
  peer->heard = MAX (peer->heard, head->upto);
  say (node, message->from, MESSAGE_ACK, session, head->upto);

  return TRUE;
}

void
quo_replicated_answered (QuoReplicated    *self,
                         const QuoMessage *message)
{
  const Ack *m = quo_message_as (message, Ack);
  QuoReplicatedPeer *peer = peer_of (self, message->from);

  if (m->session != self->session)
    return;
  /* A reordered answer costs no more than a change that is sent twice. */
  if (message->kind == MESSAGE_ACK)
    peer->acked = MAX (peer->acked, m->upto);
  else
    peer->acked = MIN (peer->acked, m->upto);
}

/* Shows the change, writes it to disk and keeps it to be sent on. */
void
quo_replicated_changed (QuoNode       *node,
                        QuoReplicated *self,
                        GPtrArray     *deltas)
{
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

/* The mistake: all updates of a replica up to the latest count as seen, although some
 * may still be on their way. */
static void
claim_all_before (QuoReplicatedCell       *cell,
                  const QuoReplicatedCell *other)
{
  for (guint i = 0; i < quo_dot_store_n (other->store); i++)
    quo_dot_context_add_upto (quo_dot_store_context (cell->store),
                              quo_dot_store_nth (other->store, i)->dot);
}

/* Takes a state or a delta over. What is new is kept to be sent on as it came. */
void
quo_replicated_merge (QuoNode          *node,
                      QuoReplicated    *self,
                      const QuoMessage *message)
{
  const Head *head = (const Head *) message->fields;
  g_autoptr (GPtrArray) cells = quo_replicated_decode (
    node, message->fields + N_HEAD, message->rows, message->n_rows);
  g_autoptr (GPtrArray) changed =
    g_ptr_array_new_with_free_func ((GDestroyNotify) quo_replicated_cell_free);

  quo_node_tell (node, &(QuoReplicatedFact) {
    FACT_MERGED, .from = message->from, .session = head->session, .upto = head->upto
  });
  g_ptr_array_set_free_func (cells, NULL);
  for (guint i = 0; i < cells->len; i++)
    {
      QuoReplicatedCell *other = g_ptr_array_index (cells, i);
      QuoReplicatedCell *cell = quo_replicated_get (self, other->key);

      gboolean has_changed = quo_replicated_cell_merge (node, cell, other);

      quo_node_tell (node, &(QuoReplicatedFact) { FACT_TOUCHED, other->key });
      if (quo_node_has_fault (node, FAULT_DELTAS_OVERTAKE))
        claim_all_before (cell, other);
      if (has_changed)
        g_ptr_array_add (changed, other);
      else
        quo_replicated_cell_free (other);
    }
  if (changed->len > 0)
    quo_replicated_changed (node, self, changed);
}
