/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Records which value overwrote which, on any replica. */

#include "monitor/lineage-private.h"

typedef struct
{
  guint overwritten;
  guint32 next; /* index + 1, or 0 */
} Edge;

void
quo_lineage_init (QuoLineage *self)
{
  self->values = g_array_new (FALSE, FALSE, sizeof (QuoStoredValue));
  self->stored = g_array_new (FALSE, FALSE, sizeof (guint));
  self->edges = g_array_new (FALSE, FALSE, sizeof (Edge));
}

void
quo_lineage_clear (QuoLineage *self)
{
  g_array_unref (self->values);
  g_array_unref (self->stored);
  g_array_unref (self->edges);
  quo_map_clear (&self->indices);
  quo_map_clear (&self->has_edge);
  quo_map_clear (&self->by_call);
}

/* Finds or adds the shared entry of a value. */
guint
quo_lineage_index (QuoLineage *self, gint64 key, gint64 value)
{
  gint64 pair = quo_map_pair (key, value);
  gint64 found = quo_map_get (&self->indices, pair);
  QuoStoredValue added = { .key = key, .value = value, .is_initial = value == 0 };

  if (found > 0)
    return (guint) found - 1;
  g_array_append_val (self->values, added);
  quo_map_set (&self->indices, pair, self->values->len);

  return self->values->len - 1;
}

/* The result is valid until the next value is added. */
QuoStoredValue *
quo_lineage_value (QuoLineage *self, gint64 key, gint64 value)
{
  guint index = quo_lineage_index (self, key, value);

  return &g_array_index (self->values, QuoStoredValue, index);
}

/* Returns the index of a new write. */
guint
quo_lineage_add_write (QuoLineage *self, gint64 key, gint64 value, guint32 call)
{
  guint index = quo_lineage_index (self, key, value);
  QuoStoredValue *shared = &g_array_index (self->values, QuoStoredValue, index);
  QuoStoredValue added
    = { .key = key, .value = value, .call = call + 1, .previous = shared->latest };

  shared->n_writes++;
  shared->latest = self->values->len + 1;
  g_array_append_val (self->values, added);
  quo_map_set (&self->by_call, call, self->values->len - 1);

  return self->values->len - 1;
}

static void
add_edge (QuoLineage *self, guint from, guint to)
{
  QuoStoredValue *value = &g_array_index (self->values, QuoStoredValue, to);
  Edge edge = { from, value->first_edge };

  if (from == to)
    return;
  /* Most values overwrite the same value on every replica, and need no entry in the map. */
  if (value->first_edge > 0)
    {
      guint latest = g_array_index (self->edges, Edge, value->first_edge - 1).overwritten;

      if (latest == from)
        return;
      quo_map_set (&self->has_edge, quo_map_pair (latest, to), TRUE);
      if (quo_map_contains (&self->has_edge, quo_map_pair (from, to)))
        return;
    }
  g_array_append_val (self->edges, edge);
  value->first_edge = self->edges->len;
}

/* Lets a copy of the write @index stand for any earlier write of the same value too. */
void
quo_lineage_merge (QuoLineage *self, guint index)
{
  QuoStoredValue *values = (QuoStoredValue *) self->values->data;

  values[index].is_merged = TRUE;
  while (values[index].previous != 0)
    {
      guint previous = values[index].previous - 1;

      add_edge (self, previous, index);
      values[index].previous = 0;
      values[previous].is_merged = TRUE;
      index = previous;
    }
}

void
quo_lineage_overwrite (QuoLineage *self, guint from, guint to, guint32 event)
{
  QuoStoredValue *value = &g_array_index (self->values, QuoStoredValue, to);

  if (value->stored == 0)
    {
      value->stored = event + 1;
      g_array_append_val (self->stored, to);
    }
  add_edge (self, from, to);
}

/* Raises to @mark the entry in @marks of the value @from, and of every value that it overwrote,
 * directly or not. Calls in descending order of @mark visit each value once in total. */
void
quo_lineage_spread (const QuoLineage *self, guint from, guint32 mark, guint32 *marks)
{
  g_autoptr (GArray) stack = g_array_new (FALSE, FALSE, sizeof (guint));

  g_array_append_val (stack, from);
  while (stack->len > 0)
    {
      guint index = g_array_index (stack, guint, stack->len - 1);
      guint32 next = g_array_index (self->values, QuoStoredValue, index).first_edge;

      g_array_set_size (stack, stack->len - 1);
      if (marks[index] >= mark)
        continue;
      marks[index] = mark;
      while (next > 0)
        {
          const Edge *edge = &g_array_index (self->edges, Edge, next - 1);

          g_array_append_val (stack, edge->overwritten);
          next = edge->next;
        }
    }
}
