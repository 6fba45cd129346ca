/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/network/graph/holdings.h"

#include "base/gettext.h"

#include <string.h>

static void
reset (QuoHoldings *self, gint64 key)
{
  self->key = key;
  self->n_read = self->n_past = 0;
  g_ptr_array_set_size (self->versions, 0);
  g_array_set_size (self->all, 0);
  for (guint node = 0; node < self->n_nodes; node++)
    self->first[node] = self->last[node] = self->latest[node] = QUO_NO_HOLDING;
}

/* The key is that of the update which @rounds has chosen. */
QuoHoldings *
quo_holdings_new (const QuoRounds *rounds)
{
  QuoHoldings *self = g_new0 (QuoHoldings, 1);

  self->rounds = rounds;
  self->n_nodes = quo_trace_n_nodes (rounds->trace);
  self->versions = g_ptr_array_new ();
  self->all = g_array_new (FALSE, FALSE, sizeof (QuoHolding));
  self->first = g_new (guint, self->n_nodes);
  self->last = g_new (guint, self->n_nodes);
  self->latest = g_new (guint, self->n_nodes);
  self->is_held = g_new0 (guint8, self->n_nodes);
  reset (self, 0);
  quo_holdings_extend (self);
  return self;
}

void
quo_holdings_free (QuoHoldings *self)
{
  g_ptr_array_unref (self->versions);
  g_array_unref (self->all);
  g_free (self->first);
  g_free (self->last);
  g_free (self->latest);
  g_free (self->is_held);
  g_free (self);
}

static gint64
find_chosen_key (const QuoRounds *rounds)
{
  const GPtrArray *updates = rounds->updates->all;

  return updates->len > 0 ? ((const QuoUpdate *) updates->pdata[rounds->chosen])->key : 0;
}

static QuoHolding
read_holding (const QuoHoldings *self, guint version, guint32 event)
{
  QuoTrace *trace = self->rounds->trace;
  const QuoUpdate *update = self->versions->pdata[version];
  guint32 step = quo_trace_step (trace, event);
  guint node = quo_trace_node (trace, event);
  QuoHolding holding = { event, QUO_NO_EVENT, node, node, version, .next = QUO_NO_HOLDING };

  holding.round
    = quo_epidemic_round (&self->rounds->epidemic, quo_trace_time (trace, update->event),
                          quo_trace_time (trace, event));
  if (step >= quo_trace_length (trace) || quo_trace_kind (trace, step) != QUO_EVENT_DELIVER)
    return holding;

  guint32 send = quo_trace_cause (trace, step);

  if (quo_trace_node (trace, send) < self->n_nodes)
    {
      holding.send = send;
      holding.informer = quo_trace_node (trace, send);
    }
  return holding;
}

static int
compare_holdings (const void *a, const void *b)
{
  const QuoHolding *one = a, *other = b;

  if (one->event != other->event)
    return one->event < other->event ? -1 : 1;
  return (one->version > other->version) - (one->version < other->version);
}

/* Orders the holdings from @first on, and chains them to those of the same node. */
static void
link_holdings (QuoHoldings *self, guint first)
{
  QuoHolding *all = (QuoHolding *) (gpointer) self->all->data;

  if (first < self->all->len)
    qsort (all + first, self->all->len - first, sizeof *all, compare_holdings);
  for (guint i = first; i < self->all->len; i++)
    {
      guint node = all[i].node;

      all[i].previous = self->last[node];
      *(all[i].previous != QUO_NO_HOLDING ? &all[all[i].previous].next : &self->first[node]) = i;
      self->last[node] = i;
    }
}

/* Reads what has been added to the updates. */
void
quo_holdings_extend (QuoHoldings *self)
{
  const GPtrArray *updates = self->rounds->updates->all;

  if (find_chosen_key (self->rounds) != self->key)
    reset (self, find_chosen_key (self->rounds));

  guint n_old = self->all->len;

  self->has_one_key = TRUE;
  g_ptr_array_set_size (self->versions, 0);
  for (guint i = 0; i < updates->len; i++)
    {
      QuoUpdate *update = updates->pdata[i];
      const QuoHolderChange *changes = (const QuoHolderChange *) (gpointer) update->changes->data;

      self->has_one_key &= update->key == self->key;
      if (update->key != self->key)
        continue;
      g_ptr_array_add (self->versions, update);
      for (guint k = update->changes->len; k-- > 0 && changes[k].event >= self->n_read;)
        {
          if (!changes[k].is_arrival)
            continue;

          QuoHolding holding = read_holding (self, self->versions->len - 1, changes[k].event);

          g_array_append_val (self->all, holding);
        }
    }
  self->n_read = self->rounds->updates->n_read;
  link_holdings (self, n_old);
}

/* Follows the chosen update to its key, and finds what the nodes hold at the position of @replay. */
void
quo_holdings_seek (QuoHoldings *self, QuoReplay *replay)
{
  guint32 position = quo_replay_position (replay);

  if (find_chosen_key (self->rounds) != self->key)
    quo_holdings_extend (self);

  const QuoHolding *all = (const QuoHolding *) (gpointer) self->all->data;

  for (; self->n_past > 0 && all[self->n_past - 1].event >= position; self->n_past--)
    self->latest[all[self->n_past - 1].node] = all[self->n_past - 1].previous;
  for (; self->n_past < self->all->len && all[self->n_past].event < position; self->n_past++)
    self->latest[all[self->n_past].node] = self->n_past;
  for (guint node = 0; node < self->n_nodes; node++)
    self->is_held[node]
      = self->latest[node] != QUO_NO_HOLDING
        && quo_updates_is_held (self->rounds->updates,
                                self->versions->pdata[all[self->latest[node]].version], replay,
                                node);
}

/* Returns the latest holding of @node up to and including @event, or NULL. */
const QuoHolding *
quo_holdings_before (const QuoHoldings *self, guint node, guint32 event)
{
  guint near = self->latest[node] != QUO_NO_HOLDING ? self->latest[node] : self->first[node];
  const QuoHolding *holding = quo_holdings_nth (self, near);

  while (holding != NULL && holding->next != QUO_NO_HOLDING
         && quo_holdings_nth (self, holding->next)->event <= event)
    holding = quo_holdings_nth (self, holding->next);
  while (holding != NULL && holding->event > event)
    holding = quo_holdings_nth (self, holding->previous);
  return holding;
}

/* Returns what the node held before @holding if that was another version, or else NULL. */
const QuoHolding *
quo_holdings_replaced (const QuoHoldings *self, const QuoHolding *holding)
{
  const QuoHolding *previous = quo_holdings_nth (self, holding->previous);

  return previous != NULL && previous->version != holding->version ? previous : NULL;
}

/* Returns "A informed B in round 2" for a holding that a message brought. */
char *
quo_holdings_describe (const QuoHoldings *self, const QuoHolding *holding)
{
  char buffers[2][32];
  const char *informer = quo_trace_label (self->rounds->trace, holding->informer, buffers[0]);
  const char *name = quo_trace_label (self->rounds->trace, holding->node, buffers[1]);

  g_assert (holding->send != QUO_NO_EVENT);
  return g_strdup_printf (_ ("%s informed %s in round %u"), informer, name, holding->round);
}
