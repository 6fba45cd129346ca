/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Finds the missing writes that the order of versions does not show. A write may exist only as a
 * hint, and a node with a skewed clock or a lost disk may give it a version that is not newer.
 *
 * A replica lacks a write that some node holds if the replica's own copy had appeared before that
 * write was invoked.
 */

#include "monitor/monitor-private.h"

#include "base/each.h"

/* Returns the number of the key's existing writes that had appeared by @event. */
static guint
count_appeared (const QuoStoredValue *values, const QuoStoredKey *key, guint32 event)
{
  guint low = 0, high = key->existing->len;

  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (values[g_array_index (key->existing, guint, middle)].appeared <= event)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

static QuoTime
find_oldest_missing (const QuoMonitor *self, const QuoStoredKey *key, const QuoCopy *copy)
{
  const QuoStoredValue *values = (const QuoStoredValue *) self->lineage.values->data;
  const QuoStoredValue *own = &values[copy->index];
  guint32 appeared = own->newest_part != 0 ? own->newest_part : own->appeared;
  gboolean has_siblings = quo_sim_result_syntax (self->sim).siblings != NULL;

  for (guint i = count_appeared (values, key, own->call); i < key->existing->len; i++)
    {
      const QuoStoredValue *write = &values[g_array_index (key->existing, guint, i)];

      /* A write that is only in hints has no version to compare, so its invocation orders it. */
      guint32 age = copy->is_blank ? 0 : write->stored == 0 ? own->call : appeared;

      if (write->value == own->value && (own->value == 0 || own->is_merged || write->is_merged))
        continue;
      /* A sibling does not show which write of a repeated value it is. */
      if (has_siblings && write->is_merged && !copy->is_blank)
        continue;
      if (write->call > age)
        return quo_trace_time (self->trace, write->appeared - 1);
    }

  return QUO_TIME_NEVER;
}

static void
measure (QuoMonitor *self, const QuoStoredKey *key, QuoLagItem *item, guint node)
{
  QuoReplica *replica = &self->replicas[node];

  if (!key->copies[node].is_assigned)
    return;

  QuoTime since = find_oldest_missing (self, key, &key->copies[node]);

  if (since == item->holdings[node].since)
    return;
  replica->is_replica = TRUE;
  replica->n_outdated += since != QUO_TIME_NEVER ? 1 : 0;
  replica->n_outdated -= item->holdings[node].since != QUO_TIME_NEVER ? 1 : 0;
  quo_item_set_since (self, item, node, since);
}

static QuoLagItem *
ensure_item (QuoMonitor *self, gint64 key)
{
  QuoLagItem *item = quo_map_lookup (&self->recency, key);

  if (item != NULL)
    return item;

  item = g_malloc0 (sizeof *item + self->n_nodes * sizeof (QuoHolding));
  for (guint i = 0; i < self->n_nodes; i++)
    item->holdings[i].since = QUO_TIME_NEVER;
  quo_map_insert (&self->recency, key, item);

  return item;
}

/* Updates the lag for the keys that the current event has changed at @node. */
void
quo_monitor_measure_recency (QuoMonitor *self, guint node)
{
  /* A position in a log or a stream covers the writes that have been overwritten. */
  gboolean applies = !self->sources[0].is_numbered;

  quo_each_pointer (QuoStoredKey, key, self->contents.touched)
    {
      guint first = key->has_new_set ? 0 : node;
      guint end = key->has_new_set ? self->n_nodes : node + 1;

      for (guint i = first; applies && key->is_assigned && i < end; i++)
        measure (self, key, ensure_item (self, key->name), i);
      key->is_touched = key->has_new_set = FALSE;
    }
  if (self->contents.touched->len > 0)
    g_ptr_array_set_size (self->contents.touched, 0);
}
