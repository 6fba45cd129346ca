/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Keeps the versions of each item in order, and how many of them each node has.
 *
 * A version exists from when the first node has it, until no node has it or a newer
 * one. So no replica lags behind a lost write. Each version stores when it or a newer
 * one first appeared. The first version that a node lacks then gives its lag without a
 * search.
 */

#include "monitor/monitor-private.h"

#include "trace/consensus.h"

#include <string.h>

static int
compare_orders (const gint64 *a,
                const gint64 *b,
                guint         n)
{
  for (guint i = 0; i < n; i++)
    if (a[i] != b[i])
      return a[i] < b[i] ? -1 : 1;

  return 0;
}

static const gint64 *
order_of (const QuoLagItem *item,
          guint             version)
{
  return &g_array_index (item->order, gint64, version * item->source->n_order);
}

static gint64
newest_number (const QuoLagItem *item)
{
  return item->since->len > 0 ? order_of (item, item->since->len - 1)[0] : 0;
}

static void
heap_push (GArray    *heap,
           QuoOldest  entry)
{
  guint i = heap->len;

  g_array_append_val (heap, entry);
  while (i > 0)
    {
      QuoOldest *child = &g_array_index (heap, QuoOldest, i);
      QuoOldest *parent = &g_array_index (heap, QuoOldest, (i - 1) / 2);
      QuoOldest swapped = *child;

      if (parent->since <= child->since)
        return;
      *child = *parent;
      *parent = swapped;
      i = (i - 1) / 2;
    }
}

static void
heap_pop (GArray *heap)
{
  QuoOldest last = g_array_index (heap, QuoOldest, heap->len - 1);
  guint i = 0;

  g_array_set_size (heap, heap->len - 1);
  while (2 * i + 1 < heap->len)
    {
      guint child = 2 * i + 1;

      if (child + 1 < heap->len
          && g_array_index (heap, QuoOldest, child + 1).since
             < g_array_index (heap, QuoOldest, child).since)
        child++;
      if (last.since <= g_array_index (heap, QuoOldest, child).since)
        break;
      g_array_index (heap, QuoOldest, i) = g_array_index (heap, QuoOldest, child);
      i = child;
    }
  if (heap->len > 0)
    g_array_index (heap, QuoOldest, i) = last;
}

/* Returns when the replica's oldest missing write appeared, or QUO_TIME_NEVER. */
QuoTime
quo_replica_since (QuoReplica *replica,
                   guint       node)
{
  while (replica->oldest->len > 0)
    {
      const QuoOldest *first = &g_array_index (replica->oldest, QuoOldest, 0);

      if (first->item->holdings[node].since == first->since)
        return first->since;
      heap_pop (replica->oldest);
    }

  return QUO_TIME_NEVER;
}

/* The node gets a new point when the event has been read. */
static void
mark_dirty (QuoMonitor *self,
            guint       node)
{
  if (!self->replicas[node].is_dirty)
    g_array_append_val (self->dirty, node);
  self->replicas[node].is_dirty = TRUE;
}

/* Sets when the oldest write of the item that @node lacks appeared. */
void
quo_item_set_since (QuoMonitor *self,
                    QuoLagItem *item,
                    guint       node,
                    QuoTime     since)
{
  if (since != item->holdings[node].since && since != QUO_TIME_NEVER)
    heap_push (self->replicas[node].oldest, (QuoOldest) { since, item });
  item->holdings[node].since = since;
  mark_dirty (self, node);
}

/* Finds out again what a node lacks of an item. */
static void
measure (QuoMonitor *self,
         QuoLagItem *item,
         guint       node)
{
  QuoHolding *holding = &item->holdings[node];
  QuoReplica *replica = &self->replicas[node];
  QuoTime since = QUO_TIME_NEVER;
  guint32 n_missing = 0;

  if (holding->is_owed && holding->n_held < item->since->len)
    {
      since = g_array_index (item->since, QuoTime, holding->n_held);
      n_missing = item->source->is_numbered
                    ? (guint32) (newest_number (item) - holding->number)
                    : item->since->len - holding->n_held;
    }
  if (since == holding->since && n_missing == holding->n_missing)
    return;

  replica->n_missing += n_missing;
  replica->n_missing -= holding->n_missing;
  holding->n_missing = n_missing;
  quo_item_set_since (self, item, node, since);
}

static void
set_owed (QuoMonitor *self,
          QuoLagItem *item,
          guint       node,
          gboolean    is_owed)
{
  item->holdings[node].is_owed = is_owed;
  self->replicas[node].is_replica |= is_owed;
}

/* Finds or makes the item. A source with a single order has only the key 0. */
QuoLagItem *
quo_monitor_item (QuoMonitor   *self,
                  QuoLagSource *source,
                  gint64        key)
{
  gboolean is_whole = source->by_key == NULL;
  QuoLagItem *item = is_whole ? source->whole : g_hash_table_lookup (source->by_key, &key);

  if (item != NULL)
    return item;

  item = g_malloc0 (sizeof *item + self->n_nodes * sizeof (QuoHolding));
  item->source = source;
  item->key = key;
  item->order = g_array_new (FALSE, FALSE, sizeof (gint64));
  item->since = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  if (is_whole)
    source->whole = item;
  else
    g_hash_table_insert (source->by_key, &item->key, item);
  g_ptr_array_add (self->items, item);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      item->holdings[i].since = QUO_TIME_NEVER;
      item->holdings[i].is_keeper = quo_sim_is_keeper (self->sim, i, key)
                                    && quo_trace_names_member (self->trace, source->names, i);
      set_owed (self, item, i, item->holdings[i].is_keeper);
    }

  return item;
}

void
quo_item_free (QuoLagItem *item)
{
  g_array_unref (item->order);
  g_array_unref (item->since);
  g_free (item);
}

/* Returns the number of versions up to and including @order. */
static guint
find_version (const QuoLagItem *item,
              const gint64     *order,
              gboolean         *ret_is_known)
{
  guint low = 0;
  guint high = item->since->len;

  /* It is nearly always the newest version, or a newer one. */
  if (high > 0
      && compare_orders (order_of (item, high - 1), order, item->source->n_order) <= 0)
    low = high;
  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (compare_orders (order_of (item, middle), order, item->source->n_order) <= 0)
        low = middle + 1;
      else
        high = middle;
    }
  *ret_is_known = low > 0
                  && compare_orders (order_of (item, low - 1), order,
                                     item->source->n_order) == 0;

  return low;
}

/* Inserts a new version. A node with a newer one does not lack it. */
static void
insert_version (QuoMonitor   *self,
                QuoLagItem   *item,
                guint         at,
                const gint64 *order,
                QuoTime       now)
{
  guint n = item->source->n_order;
  QuoTime since = at < item->since->len ? g_array_index (item->since, QuoTime, at) : now;

  g_array_insert_vals (item->order, at * n, order, n);
  g_array_insert_val (item->since, at, since);
  for (guint i = 0; i < self->n_nodes; i++)
    if (item->holdings[i].n_held > at)
      item->holdings[i].n_held++;
}

static void
mark_loss (QuoMonitor *self,
           QuoLagItem *item)
{
  if (!item->has_lost)
    g_ptr_array_add (self->losses, item);
  item->has_lost = TRUE;
}

/* The node holds the version @order from now on. */
void
quo_item_reach (QuoMonitor   *self,
                QuoLagItem   *item,
                guint         node,
                const gint64 *order,
                QuoTime       now)
{
  QuoHolding *holding = &item->holdings[node];
  gboolean is_known;
  guint n_held = find_version (item, order, &is_known);
  /* Skipped numbers have appeared together with the next higher one. */
  gboolean is_new = !is_known && (!item->source->is_numbered
                                  || n_held == item->since->len);

  if (is_new)
    insert_version (self, item, n_held++, order, now);
  if (n_held < holding->n_held)
    mark_loss (self, item);
  holding->n_held = n_held;
  holding->number = order[0];
  if (item->source->names == 0)
    set_owed (self, item, node, TRUE);
  for (guint i = 0; is_new && i < self->n_nodes; i++)
    measure (self, item, i);
  measure (self, item, node);
}

/* The node has lost its copy of the item. */
void
quo_item_drop (QuoMonitor *self,
               QuoLagItem *item,
               guint       node)
{
  QuoHolding *holding = &item->holdings[node];

  if (holding->n_held == 0 && holding->is_owed == holding->is_keeper)
    return;

  holding->n_held = 0;
  holding->number = 0;
  set_owed (self, item, node, holding->is_keeper);
  measure (self, item, node);
  mark_loss (self, item);
}

/* The node has removed its row. A keeper does that when the item is deleted for good,
 * so it lacks nothing until there is a new version. Any other node just has no copy
 * now. */
void
quo_item_forget (QuoMonitor *self,
                 QuoLagItem *item,
                 guint       node)
{
  QuoHolding *holding = &item->holdings[node];

  if (!holding->is_keeper)
    {
      quo_item_drop (self, item, node);
      return;
    }
  holding->n_held = item->since->len;
  holding->number = newest_number (item);
  measure (self, item, node);
}

/* Drops the versions that no node has any more. */
void
quo_item_prune (QuoMonitor *self,
                QuoLagItem *item)
{
  guint n = 0;
  gint64 number = 0;

  item->has_lost = FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      n = MAX (n, item->holdings[i].n_held);
      number = MAX (number, item->holdings[i].number);
    }
  if (n < item->since->len)
    {
      QuoTime since = g_array_index (item->since, QuoTime, n);

      g_array_set_size (item->order, n * item->source->n_order);
      g_array_set_size (item->since, n);
      /* The highest remaining number had been skipped, so it becomes a version now. */
      if (item->source->is_numbered && number > newest_number (item))
        {
          insert_version (self, item, n, &number, since);
          for (guint i = 0; i < self->n_nodes; i++)
            if (item->holdings[i].number == number)
              item->holdings[i].n_held = n + 1;
        }
    }
  for (guint i = 0; i < self->n_nodes; i++)
    measure (self, item, i);
}

/* @names lists the members from now on; 0 means all nodes. */
void
quo_monitor_set_members (QuoMonitor   *self,
                         QuoLagSource *source,
                         gint64        names)
{
  QuoLagItem *item = source->whole;

  if (source->names == names)
    return;

  source->names = names;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      QuoReplica *replica = &self->replicas[i];
      gboolean is_in = quo_trace_names_member (self->trace, source->names, i);

      if (replica->is_out == is_in)
        mark_dirty (self, i);
      replica->is_out = !is_in;
      if (item == NULL)
        continue;
      item->holdings[i].is_keeper = is_in;
      set_owed (self, item, i, is_in);
      measure (self, item, i);
    }
}

/* A node is away while it is down or paused. */
void
quo_monitor_set_away (QuoMonitor *self,
                      guint       node,
                      gboolean    is_away)
{
  QuoReplica *replica = &self->replicas[node];

  if (replica->is_away == is_away)
    return;

  replica->is_away = is_away;
  mark_dirty (self, node);
}
