/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Updates of a node's own, and what clients ask of it. */

#include "protocol/gossip/gossip-private.h"

static void
mail (QuoNode      *node,
      QuoGossip    *self,
      const Update *row)
{
  guint n = quo_node_n_neighbours (node);

  for (guint i = 0; i < n; i++)
    quo_gossip_send (node, self, quo_node_neighbour (node, i), MESSAGE_MAIL, row,
                     1);
}

/* The update is on disk, so others may see it. It is not mailed if a newer one came
 * meanwhile or reached the disk with it. */
static void
publish (QuoNode                *node,
         QuoGossip              *self,
         const QuoGossipPending *update,
         gboolean                is_outrun)
{
  Update row = { update->key, update->value, update->counter, quo_node_index (node) };
  WritesNote note = { .key = row.key, .value = row.value, .counter = row.counter };

  quo_node_note (node,
                 update->value == QUO_GOSSIP_NOTHING ? NOTE_DELETES : NOTE_WRITES,
                 &note);
  if (quo_gossip_merge (node, self, &row, TRUE) && !is_outrun
      && quo_gossip_options (node)->has_mail)
    mail (node, self, &row);
  if (update->client != QUO_NO_NODE)
    quo_node_reply (node, (guint) update->client, update->serial, QUO_STATUS_OK,
                    update->value);
}

/* Gives the update a number above that of what it replaces and above all that this
 * node ever gave. Both are on disk before anybody hears of them: a number that is
 * given twice would stand for two values, and what a client was told of must not be
 * lost. */
void
quo_gossip_write (QuoNode                *node,
                  QuoGossip              *self,
                  const QuoGossipPending *wish)
{
  const QuoGossipEntry *entry = quo_gossip_find (self, wish->key);
  guint32 known = entry != NULL ? entry->counter : 0;
  QuoGossipPending update = *wish;
  QuoGossipMore *more;

  if (quo_node_has_fault (node, FAULT_FORGET_ISSUED))
    {
      update.counter = known + 1;
      publish (node, self, &update, FALSE);
      return;
    }

  gint64 issued = quo_node_get (node, FIELD_ISSUED);
  update.counter = (guint32) MAX (known, issued) + 1;
  quo_node_set (node, FIELD_ISSUED, update.counter);
  quo_node_set_row (node, FIELD_OWN, update.key,
                    &(OwnRow) { .value = update.value, .counter = update.counter });
  more = quo_gossip_more (self);
  g_array_append_val (more->pending, update);
  quo_node_sync (node, WRITE_ISSUED, more->n_taken + more->pending->len);
}

/* Returns whether one of the first @n updates has this key. */
static gboolean
has_another (const GArray *pending,
             guint32       key,
             guint         n)
{
  for (guint i = 0; i < MIN (n, pending->len); i++)
    if (g_array_index (pending, QuoGossipPending, i).key == key)
      return TRUE;

  return FALSE;
}

/* The item counts the updates that are on disk. They are published together, so that
 * one that is already outrun is not mailed. */
void
quo_gossip_synced (QuoNode       *node,
                   gpointer       state,
                   guint          write,
                   gconstpointer  item)
{
  gint64 token = *(const gint64 *) item;
  QuoGossip *self = state;

  quo_gossip_begin (node, self);
  while (self->more != NULL && self->more->pending->len > 0
         && self->more->n_taken < token)
    {
      QuoGossipPending update =
        g_array_index (self->more->pending, QuoGossipPending, 0);

      g_array_remove_index (self->more->pending, 0);
      self->more->n_taken++;
      publish (node, self, &update,
               has_another (self->more->pending, update.key,
                            (guint) (token - self->more->n_taken)));
    }
  quo_gossip_end (node, self);
}

void
quo_gossip_request (QuoNode     *node,
                    gpointer     state,
                    const QuoOp *op)
{
  QuoGossip *self = state;
  QuoGossipPending wish = { .key = (guint32) op->key, .client = (gint32) op->client,
                            .serial = op->serial };
  const QuoGossipEntry *entry;

  quo_gossip_begin (node, self);
  switch (op->kind)
    {
    case QUO_OP_READ:
      entry = quo_gossip_find (self, op->key);
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK,
                      entry != NULL ? entry->value : QUO_GOSSIP_NOTHING);
      break;
    case QUO_OP_WRITE:
    case QUO_OP_REMOVE:
      if (op->kind == QUO_OP_WRITE)
        wish.value = (guint32) op->value;
      quo_gossip_write (node, self, &wish);
      break;
    default:
      /* Nobody decides alone what everybody's value is. */
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED,
                      QUO_GOSSIP_NOTHING);
      break;
    }
  quo_gossip_end (node, self);
}
