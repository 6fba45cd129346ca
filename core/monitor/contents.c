/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Divergence: whether the live replicas that are responsible for a key store different values.
 *
 * A replica is responsible for the keys that the protocol assigns to it, and for any other key
 * while it has a copy, as a cache does. A tombstone, an empty set and a counter at zero equal a
 * missing row.
 */

#include "monitor/contents-private.h"

#include "base/each.h"
#include "trace/flights.h"

static void
free_key (gpointer data)
{
  QuoStoredKey *key = data;

  g_array_unref (key->existing);
  g_free (key);
}

void
quo_contents_init (QuoContents *self, QuoSim *sim, QuoLineage *lineage)
{
  self->sim = sim;
  self->lineage = lineage;
  self->type = quo_sim_result_syntax (sim).type;
  self->n_nodes = quo_trace_n_nodes (quo_sim_trace (sim));
  self->is_absent = g_new0 (gboolean, MAX (1, self->n_nodes));
  self->keys = g_ptr_array_new_with_free_func (free_key);
  self->touched = g_ptr_array_new ();
}

void
quo_contents_clear (QuoContents *self)
{
  g_free (self->is_absent);
  g_ptr_array_unref (self->keys);
  g_ptr_array_unref (self->touched);
  quo_map_clear (&self->by_name);
}

/* Adds the node's value to the key's tally, or removes it if @sign is -1. */
static void
tally (QuoContents *self, QuoStoredKey *key, guint node, int sign)
{
  const QuoCopy *copy = &key->copies[node];

  if (self->is_absent[node] || (!copy->is_assigned && !copy->has_row))
    return;

  QuoStoredValue *value = &g_array_index (self->lineage->values, QuoStoredValue, copy->shared);

  self->n_divergent -= key->n_values > 1;
  key->n_values -= value->n_holders > 0;
  value->n_holders += sign;
  key->n_values += value->n_holders > 0;
  self->n_divergent += key->n_values > 1;
}

static QuoStoredKey *
ensure_key (QuoContents *self, gint64 name)
{
  QuoStoredKey *key = quo_map_lookup (&self->by_name, name);

  if (key != NULL)
    return key;

  key = g_malloc0 (sizeof *key + self->n_nodes * sizeof (QuoCopy));
  key->name = name;
  key->existing = g_array_new (FALSE, FALSE, sizeof (guint));
  key->none = quo_lineage_index (self->lineage, name, 0);
  quo_map_insert (&self->by_name, name, key);
  g_ptr_array_add (self->keys, key);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      key->copies[i].index = key->copies[i].shared = key->none;
      key->copies[i].is_blank = TRUE;
      key->copies[i].is_assigned = quo_sim_is_keeper (self->sim, i, name) != 0;
      key->is_assigned |= key->copies[i].is_assigned;
      tally (self, key, i, 1);
    }

  return key;
}

/* Counts a copy or a hint of the write @index that is added or removed. */
static void
count_copy (QuoContents *self, QuoStoredKey *key, guint index, gboolean is_added, guint32 event)
{
  QuoStoredValue *values = (QuoStoredValue *) self->lineage->values->data;
  QuoStoredValue *value = &values[index];
  guint at = is_added ? key->existing->len : 0;

  if (!key->is_touched)
    g_ptr_array_add (self->touched, key);
  key->is_touched = TRUE;
  if (value->appeared == 0)
    value->appeared = event + 1;
  if ((is_added ? value->n_copies++ : --value->n_copies) > 0)
    return;

  key->has_new_set = TRUE;
  if (is_added)
    {
      while (at > 0
             && values[g_array_index (key->existing, guint, at - 1)].appeared > value->appeared)
        at--;
      g_array_insert_val (key->existing, at, index);
      return;
    }
  while (g_array_index (key->existing, guint, at) != index)
    at++;
  g_array_remove_index (key->existing, at);
}

static gboolean
is_initial (const QuoContents *self, guint32 value)
{
  return (self->type == QUO_RESULT_SET || self->type == QUO_RESULT_COUNTER)
         && g_strcmp0 (quo_trace_name (quo_sim_trace (self->sim), value),
                       self->type == QUO_RESULT_SET ? "{}" : "0")
              == 0;
}

/* @index is the new write's index in the lineage. */
static void
set_copy (QuoContents *self,
          QuoStoredKey *key,
          guint node,
          guint index,
          gboolean has_row,
          guint32 event,
          gboolean is_erasure)
{
  QuoStoredValue *values = (QuoStoredValue *) self->lineage->values->data;
  QuoCopy *copy = &key->copies[node];
  gboolean was_divergent = key->n_values > 1;

  if (copy->value != values[index].value)
    key->changed = copy->stored = event;
  if (copy->value != values[index].value || copy->has_row != has_row)
    copy->changed = event;
  if (!copy->is_blank && (copy->index != index || is_erasure))
    values[copy->index].dropped = event;
  if (!is_erasure)
    count_copy (self, key, index, TRUE, event);
  if (!copy->is_blank)
    count_copy (self, key, copy->index, FALSE, event);
  tally (self, key, node, -1);
  copy->has_row = has_row != FALSE;
  copy->is_blank = is_erasure != FALSE;
  copy->value = (guint32) values[index].value;
  copy->index = index;
  copy->shared = quo_lineage_index (self->lineage, key->name,
                                    is_initial (self, copy->value) ? 0 : copy->value);
  tally (self, key, node, 1);
  if (!was_divergent && key->n_values > 1)
    key->diverged = event;
}

/* Empties the node's store. */
void
quo_contents_wipe (QuoContents *self, guint node, guint32 event)
{
  quo_each_pointer (QuoStoredKey, key, self->keys)
    if (!key->copies[node].is_blank)
      set_copy (self, key, node, key->none, FALSE, event, TRUE);
}

/* Stores the write @index at @node. A crash only undoes changes, so it overwrites nothing. */
void
quo_contents_set (QuoContents *self,
                  guint node,
                  guint index,
                  gboolean has_row,
                  guint32 event,
                  gboolean is_crash)
{
  QuoStoredKey *key
    = ensure_key (self, g_array_index (self->lineage->values, QuoStoredValue, index).key);

  /* A write that existed only as a hint is ordered differently once it is stored. */
  key->has_new_set |= g_array_index (self->lineage->values, QuoStoredValue, index).stored == 0;
  if (!is_crash)
    quo_lineage_overwrite (self->lineage, key->copies[node].index, index, event);
  set_copy (self, key, node, index, has_row, event, is_crash && !has_row);
}

/* Records that a node has added or removed a hint of the write @index. */
void
quo_contents_count_hint (QuoContents *self, guint index, gboolean is_added, guint32 event)
{
  QuoStoredKey *key
    = ensure_key (self, g_array_index (self->lineage->values, QuoStoredValue, index).key);
  QuoStoredValue *value = &g_array_index (self->lineage->values, QuoStoredValue, index);

  value->n_hints = is_added ? value->n_hints + 1 : value->n_hints - 1;
  if (!is_added)
    value->dropped = event;
  count_copy (self, key, index, is_added, event);
}

/* A node is absent while it is down, paused or not a member. */
void
quo_contents_set_absent (QuoContents *self, guint node, gboolean is_absent, guint32 event)
{
  if (self->is_absent[node] == is_absent)
    return;

  self->is_absent[node] = FALSE;
  quo_each_pointer (QuoStoredKey, key, self->keys)
    {
      gboolean was_divergent = key->n_values > 1;

      tally (self, key, node, is_absent ? -1 : 1);
      if (was_divergent != (key->n_values > 1))
        key->changed = event;
      if (!was_divergent && key->n_values > 1)
        key->diverged = event;
      key->copies[node].changed = event;
    }
  self->is_absent[node] = is_absent;
}

/* Returns the live copy that has been unchanged for longest, other than those with the value of
 * @other if that is not NULL. */
static guint
find_oldest (const QuoContents *self, const QuoStoredKey *key, const QuoCopy *other)
{
  guint oldest = G_MAXUINT;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      const QuoCopy *copy = &key->copies[i];

      if (!self->is_absent[i] && (copy->is_assigned || copy->has_row)
          && (other == NULL || copy->shared != other->shared)
          && (oldest == G_MAXUINT || copy->changed < key->copies[oldest].changed))
        oldest = i;
    }
  g_assert (oldest != G_MAXUINT);

  return oldest;
}

/* Finds the two live replicas that have disagreed on a divergent key for longest without a change.
 * Returns the event since which they have. */
guint32
quo_contents_find_pair (const QuoContents *self,
                        const QuoStoredKey *key,
                        guint *ret_first,
                        guint *ret_second)
{
  guint one = find_oldest (self, key, NULL), other = find_oldest (self, key, &key->copies[one]);

  *ret_first = MIN (one, other);
  *ret_second = MAX (one, other);

  return key->copies[other].changed;
}
