/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor works out what a replica should show from the updates that the replica
 * knows of, without any merging. An update is replaced only by those that saw it
 * (Burckhardt et al. 2014). */

#include "protocol/replicated-register/replicated-private.h"

#include "base/gettext.h"
#include "base/keys.h"
#include "contract/exercise.h"

#include <inttypes.h>

/* What one node's copy of a set should contain. */
typedef struct
{
  GArray *seen;     /* the updates that this reflects */
  QuoMap  elements; /* element -> the order of the oldest update that keeps it there */
} ExpectedSet;

static void
expected_set_free (gpointer data)
{
  ExpectedSet *self = data;

  g_array_unref (self->seen);
  quo_map_clear (&self->elements);
  g_free (self);
}

void
quo_replicated_clear_model (QuoReplicatedGhost *self)
{
  quo_map_clear_full (&self->keys, (GDestroyNotify) quo_replicated_history_free);
  quo_map_clear_full (&self->elements, (GDestroyNotify) quo_replicated_history_free);
  quo_map_clear_full (&self->sets, expected_set_free);
  quo_map_clear (&self->writes);
}

static gint64
write_id (gint64          key,
          gint64          value,
          const QuoStamp *stamp)
{
  return quo_keys_hash (quo_keys_hash (key, value, stamp->replica), stamp->time, stamp->counter);
}

static QuoReplicatedUpdate *
add_update (QuoReplicatedGhost        *self,
            QuoMap                    *histories,
            gint64                     id,
            const QuoReplicatedUpdate *update,
            const GArray              *saw)
{
  if (!quo_map_contains (histories, id))
    quo_map_insert (histories, id, quo_replicated_history_new ());

  QuoReplicatedUpdate *added
    = quo_replicated_history_add (quo_map_lookup (histories, id), update, saw);

  self->n_kept_bytes += sizeof *added + QUO_CONTAINER_BYTES + quo_array_bytes (added->replaced);

  return added;
}

/* Records an update of @key that replaces those in @saw. In a set, an update replaces only
 * updates of the same element. */
void
quo_replicated_record (QuoCluster                *cluster,
                       QuoReplicatedGhost        *self,
                       gint64                     key,
                       const QuoReplicatedUpdate *update,
                       const GArray              *saw)
{
  const QuoReplicatedOptions *options = quo_cluster_options (cluster);
  QuoReplicatedUpdate *added = add_update (self, &self->keys, key, update, saw);

  self->types |= 1u << options->type;
  if (options->type == QUO_REPLICATED_OR_SET || options->type == QUO_REPLICATED_RW_SET)
    add_update (self, &self->elements, quo_map_pair (key, update->value), update, saw);
  if (options->type != QUO_REPLICATED_LWW)
    return;

  gint64 id = write_id (key, update->value, &update->stamp);

  added->alike = quo_map_lookup (&self->writes, id);
  quo_map_insert (&self->writes, id, added);
}

static void
check_register (QuoCluster                 *cluster,
                const QuoReplicatedGhost   *self,
                guint                       node,
                const QuoReplicatedCell    *cell,
                const QuoReplicatedHistory *history)
{
  const QuoMap *inherited = &self->inherited;
  const GArray *seen = self->views[node].seen;
  gboolean is_known = FALSE;

  if (cell->lww.value == 0 && !quo_replicated_history_is_known (history, seen))
    return;

  g_autoptr (GArray) replaced = quo_replicated_history_replaced (history, seen);
  gint64 id = write_id (cell->key, cell->lww.value, &cell->lww.stamp);

  for (const QuoReplicatedUpdate *update = quo_map_lookup (&self->writes, id); update != NULL;
       update = update->alike)
    {
      if (!quo_replicated_covers (seen, update))
        continue;
      is_known = TRUE;
      if (!quo_replicated_covers (replaced, update))
        return;
    }

  if (!is_known && quo_map_contains (inherited, quo_map_pair (cell->key, cell->lww.value)))
    return;
  if (is_known || cell->lww.value == 0)
    quo_cluster_violate (cluster, INVARIANT_NO_LOST_WRITE,
                         _("%s returns %s=%s although it has received a causally later write"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, cell->key),
                         quo_cluster_text (cluster, cell->lww.value));
  else
    quo_cluster_violate (cluster, INVARIANT_NO_RESURFACING,
                         _("%s returns %s=%s but has received no write of that value"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, cell->key),
                         quo_cluster_text (cluster, cell->lww.value));
}

static void
check_counter (QuoCluster              *cluster,
               const QuoMap            *inherited,
               guint                    node,
               const QuoReplicatedCell *cell,
               __int128                 sum)
{
  gint64 value = quo_counter_value (cell->counter);

  for (guint i = 0; inherited->len > 0 && i < quo_counter_n (cell->counter); i++)
    {
      const QuoCount *count = quo_counter_nth (cell->counter, i);

      if (quo_map_contains (inherited, quo_map_pair (cell->key, count->replica)))
        sum += count->up - count->down;
    }
  quo_cluster_exercise (cluster, INVARIANT_COUNTER);
  if (value != sum)
    quo_cluster_violate (cluster, INVARIANT_COUNTER,
                         _("%s returns %s=%" PRId64 ", but the increments that it has received "
                           "sum to %" PRId64),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, cell->key), value,
                         (gint64) CLAMP (sum, G_MININT64, G_MAXINT64));
}

static void
tell (QuoCluster *cluster,
      guint       node,
      gint64      key,
      gint64      value,
      gboolean    is_missing)
{
  if (is_missing)
    quo_cluster_violate (cluster, INVARIANT_NO_LOST_WRITE,
                         _("%s lost the value %s of key %s without receiving an update that "
                           "replaces it"), quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, value),
                         quo_cluster_text (cluster, key));
  else
    quo_cluster_violate (cluster, INVARIANT_NO_RESURFACING,
                         _("%s returns the value %s for key %s although it has received an "
                           "update that replaces it"), quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, value),
                         quo_cluster_text (cluster, key));
}

/* Each sibling is a write of its own, even if another has the same value. */
static void
check_siblings (QuoCluster              *cluster,
                const QuoMap            *inherited,
                guint                    node,
                const QuoReplicatedCell *cell,
                const GPtrArray         *standing)
{
  g_autoptr (GArray) values = g_array_new (FALSE, FALSE, sizeof (gint64));

  for (guint i = 0; i < quo_dot_store_n (cell->store); i++)
    g_array_append_val (values, quo_dot_store_nth (cell->store, i)->value);
  quo_each_pointer (const QuoReplicatedUpdate, update, standing)
    {
      int j = quo_replicated_index_of (values, update->value);

      if (update->kind == QUO_OP_REMOVE)
        continue;
      if (j >= 0)
        g_array_remove_index (values, j);
      else
        tell (cluster, node, cell->key, update->value, TRUE);
    }
  quo_each (const gint64, value, values)
    if (!quo_map_contains (inherited, quo_map_pair (cell->key, *value)))
      tell (cluster, node, cell->key, *value, FALSE);
}

/* Returns the oldest update that keeps an element in the set, or NULL if it should be absent. */
static const QuoReplicatedUpdate *
find_addition (const QuoReplicatedHistory *element,
               const GArray               *seen,
               gboolean                    is_remove_wins)
{
  g_autoptr (GPtrArray) standing = quo_replicated_history_standing (element, seen);
  const QuoReplicatedUpdate *addition = NULL;

  quo_each_pointer (const QuoReplicatedUpdate, update, standing)
    {
      if (update->kind == QUO_OP_REMOVE && is_remove_wins)
        return NULL;
      if (update->kind != QUO_OP_REMOVE && addition == NULL)
        addition = update;
    }

  return addition;
}

/* Only the elements whose updates the node has learned or forgotten since the last check can
 * change. */
static const QuoMap *
expect_elements (QuoReplicatedGhost *self,
                 guint               node,
                 gint64              key,
                 gboolean            is_remove_wins)
{
  const GArray *seen = self->views[node].seen;
  ExpectedSet *set = quo_map_ensure (&self->sets, quo_map_pair (node, key), sizeof *set);

  if (set->seen == NULL)
    set->seen = quo_replicated_seen_new ();

  g_autoptr (GPtrArray) changed
    = quo_replicated_history_between (quo_map_lookup (&self->keys, key), set->seen, seen);

  self->n_kept_bytes -= quo_array_bytes (set->seen) + quo_map_bytes (&set->elements);
  quo_each_pointer (const QuoReplicatedUpdate, update, changed)
    {
      const QuoReplicatedUpdate *addition = find_addition (
        quo_map_lookup (&self->elements, quo_map_pair (key, update->value)), seen, is_remove_wins);

      if (addition != NULL)
        quo_map_set (&set->elements, update->value, addition->order);
      else
        quo_map_remove (&set->elements, update->value);
    }
  g_array_set_size (set->seen, 0);
  quo_replicated_seen_merge (set->seen, seen);
  self->n_kept_bytes += quo_array_bytes (set->seen) + quo_map_bytes (&set->elements);

  return &set->elements;
}

/* Reports the lost element with the oldest addition. @elements is sorted. */
static void
tell_missing (QuoCluster   *cluster,
              const QuoMap *inherited,
              guint         node,
              gint64        key,
              const GArray *elements,
              const QuoMap *expected)
{
  gint64 element, order;
  gint64 missing = 0;
  gint64 oldest = G_MAXINT64;

  for (guint at = 0; quo_map_next (expected, &at, &element, &order);)
    {
      guint i = quo_keys_below (elements->data, elements->len, sizeof element, element);

      if (order < oldest && (i == elements->len || g_array_index (elements, gint64, i) != element)
          && !quo_map_contains (inherited, quo_map_pair (key, element)))
        {
          missing = element;
          oldest = order;
        }
    }
  if (oldest != G_MAXINT64)
    tell (cluster, node, key, missing, TRUE);
}

static void
check_set (QuoCluster              *cluster,
           const QuoMap            *inherited,
           guint                    node,
           const QuoReplicatedCell *cell,
           const QuoMap            *expected)
{
  g_autoptr (GArray) elements = quo_set_elements (cell->store);

  tell_missing (cluster, inherited, node, cell->key, elements, expected);
  quo_each (const gint64, element, elements)
    if (!quo_map_contains (expected, *element)
        && !quo_map_contains (inherited, quo_map_pair (cell->key, *element)))
      tell (cluster, node, cell->key, *element, FALSE);
}

/* Updates of several @types have no defined result. */
static void
skip_checks (QuoCluster *cluster,
             guint       types)
{
  static const char reason[] = N_("the data type was changed after the first update");
  const guint counters = 1 << QUO_REPLICATED_G_COUNTER | 1 << QUO_REPLICATED_PN_COUNTER;

  if ((types & counters) != 0)
    quo_cluster_skip_check (cluster, INVARIANT_COUNTER, reason);
  if ((types & ~counters) == 0)
    return;
  quo_cluster_skip_check (cluster, INVARIANT_NO_LOST_WRITE, reason);
  quo_cluster_skip_check (cluster, INVARIANT_NO_RESURFACING, reason);
}

void
quo_replicated_check_model (QuoCluster         *cluster,
                            QuoReplicatedGhost *self,
                            guint               node,
                            gint64              key)
{
  const QuoReplicatedOptions *options = quo_cluster_options (cluster);
  const QuoReplicatedCell *cell =
    quo_replicated_find (quo_cluster_state (cluster, node), key);
  const QuoReplicatedHistory *history = quo_map_lookup (&self->keys, key);
  const GArray *seen = self->views[node].seen;
  g_autoptr (GPtrArray) standing = NULL;

  if (cell == NULL || history == NULL)
    return;
  if (self->types != 1u << options->type)
    {
      skip_checks (cluster, self->types | 1u << options->type);
      return;
    }

  if (options->type != QUO_REPLICATED_G_COUNTER && options->type != QUO_REPLICATED_PN_COUNTER)
    {
      quo_cluster_exercise (cluster, INVARIANT_NO_LOST_WRITE);
      quo_cluster_exercise (cluster, INVARIANT_NO_RESURFACING);
    }
  switch ((QuoReplicatedType) options->type)
    {
    case QUO_REPLICATED_LWW:
      check_register (cluster, self, node, cell, history);
      break;
    case QUO_REPLICATED_MV:
      standing = quo_replicated_history_standing (history, seen);
      check_siblings (cluster, &self->inherited, node, cell, standing);
      break;
    case QUO_REPLICATED_G_COUNTER:
    case QUO_REPLICATED_PN_COUNTER:
      check_counter (cluster, &self->inherited, node, cell,
                     quo_replicated_history_sum (history, seen));
      break;
    case QUO_REPLICATED_OR_SET:
    case QUO_REPLICATED_RW_SET:
    default:
      check_set (cluster, &self->inherited, node, cell,
                 expect_elements (self, node, key, options->type == QUO_REPLICATED_RW_SET));
      break;
    }
}
