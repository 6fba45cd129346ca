/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor keeps the set of updates that each node knows of: its own, and those
 * that the senders of merged messages knew. It compares that with what the nodes
 * show. */

#include "protocol/replicated-register/replicated-private.h"

#include "base/gettext.h"
#include "base/keys.h"
#include "contract/exercise.h"

/* A node knew of these updates when it began to write a change to disk. */
typedef struct
{
  gint64  change;
  GArray *seen;
} QuoReplicatedMoment;

static gsize
seen_bytes (const GArray *self)
{
  return QUO_CONTAINER_BYTES + self->len * sizeof (guint);
}

static gboolean
seen_equal (const GArray *a,
            const GArray *b)
{
  for (guint i = 0; i < MAX (a->len, b->len); i++)
    if ((i < a->len ? g_array_index (a, guint, i) : 0)
        != (i < b->len ? g_array_index (b, guint, i) : 0))
      return FALSE;

  return TRUE;
}

static void
init (QuoReplicatedGhost *self,
      guint               n_nodes)
{
  self->n_views = n_nodes;
  self->views = g_new0 (QuoReplicatedView, n_nodes);
  for (guint i = 0; i < n_nodes; i++)
    {
      self->views[i].run = -1;
      self->views[i].seen = quo_replicated_seen_new ();
      self->views[i].durable = quo_replicated_seen_new ();
    }
  self->runs = g_array_new (FALSE, FALSE, sizeof (guint));
  self->last_update = QUO_TIME_NEVER;
  self->equal_since = QUO_TIME_NEVER;
}

static void
pop_moment (QuoReplicatedView *view,
            gboolean           is_done)
{
  QuoReplicatedMoment *moment = g_queue_pop_head (&view->on_way);

  if (is_done)
    {
      g_array_unref (view->durable);
      view->durable = g_array_ref (moment->seen);
    }
  g_array_unref (moment->seen);
  g_free (moment);
}

/* A node's initial state counts as one update on its disk. The model does not know how
 * its values came about, and leaves them out. */
static void
inherit (QuoReplicatedGhost  *self,
         QuoReplicatedView   *view,
         const QuoReplicated *state)
{
  g_array_set_size (view->durable, self->runs->len);
  g_array_append_vals (view->durable, &(guint) { 1 }, 1);
  g_array_append_vals (self->runs, &(guint) { 1 }, 1);
  quo_each_pointer (const QuoReplicatedCell, cell, state->cells)
    {
      if (cell->lww.stamp.time != 0 || cell->lww.stamp.counter != 0)
        quo_map_set (&self->inherited, quo_map_pair (cell->key, cell->lww.value), TRUE);
      for (guint i = 0; i < quo_dot_store_n (cell->store); i++)
        quo_map_set (&self->inherited,
                     quo_map_pair (cell->key, quo_dot_store_nth (cell->store, i)->value), TRUE);
      for (guint i = 0; i < quo_counter_n (cell->counter); i++)
        quo_map_set (&self->inherited,
                     quo_map_pair (cell->key, quo_counter_nth (cell->counter, i)->replica), TRUE);
    }
}

/* A node that starts knows only of the updates on its disk. */
static void
watch_start (QuoReplicatedView   *view,
             const QuoReplicated *state)
{
  if (state->session == view->session)
    return;

  while (!g_queue_is_empty (&view->on_way))
    pop_moment (view, FALSE);
  view->session = state->session;
  view->run = -1;
  view->n_asked = 0;
  if (state->cells->len == 0)
    {
      g_array_unref (view->durable);
      view->durable = quo_replicated_seen_new ();
    }
  g_array_unref (view->seen);
  view->seen = g_array_copy (view->durable);
}

static void
watch_disk (QuoReplicatedView   *view,
            const QuoReplicated *state)
{
  g_assert (state->n_changes >= view->n_asked);

  if (state->n_changes > view->n_asked)
    {
      QuoReplicatedMoment *moment = g_new (QuoReplicatedMoment, 1);

      moment->change = state->n_changes;
      moment->seen = g_array_copy (view->seen);
      g_queue_push_tail (&view->on_way, moment);
      view->n_asked = state->n_changes;
    }
  while (!g_queue_is_empty (&view->on_way)
         && ((QuoReplicatedMoment *) view->on_way.head->data)->change
            <= state->n_on_disk)
    pop_moment (view, TRUE);
}

/* A writer who is given the key's siblings replaces them and all that they replaced. */
static GArray *
given (QuoReplicatedGhost *self,
       const GArray       *seen,
       gint64              key)
{
  const QuoReplicatedHistory *history = quo_map_lookup (&self->keys, key);
  GArray *all = history != NULL ? quo_replicated_history_replaced (history, seen)
                                : quo_replicated_seen_new ();

  quo_replicated_seen_merge (all, seen);

  return all;
}

static GArray *
replaced_by (QuoCluster              *cluster,
             QuoReplicatedGhost      *self,
             const QuoReplicatedFact *fact,
             const GArray            *seen)
{
  const QuoReplicatedOptions *options = quo_cluster_options (cluster);
  gint64 context = quo_map_pair (fact->key, fact->context);

  if (options->type != QUO_REPLICATED_MV)
    return g_array_copy ((GArray *) seen);
  if (options->context == QUO_REPLICATED_BY_REPLICA || fact->op == QUO_OP_APPEND)
    return given (self, seen, fact->key);

  GArray *known = quo_map_lookup (&self->contexts, context);

  return known != NULL ? g_array_ref (known) : quo_replicated_seen_new ();
}

static void
watch_update (QuoCluster              *cluster,
              QuoReplicatedGhost      *self,
              QuoReplicatedView       *view,
              const QuoReplicatedFact *fact)
{
  const QuoReplicatedOptions *options = quo_cluster_options (cluster);
  g_autoptr (GArray) saw = replaced_by (cluster, self, fact, view->seen);
  QuoReplicatedUpdate update = {
    .kind = fact->op, .value = fact->value, .stamp = fact->stamp, .order = self->n_updates++
  };

  if (options->type == QUO_REPLICATED_LWW)
    update.raw_winner = quo_replicated_watch_stamp (
      cluster, quo_map_lookup (&self->keys, fact->key), view->seen, fact);
  self->last_update = quo_cluster_now (cluster);
  if (view->run < 0)
    {
      view->run = (int) self->runs->len;
      g_array_append_vals (self->runs, &(guint) { 0 }, 1);
    }
  update.run = (guint) view->run;
  update.nth = ++g_array_index (self->runs, guint, update.run);
  quo_replicated_record (cluster, self, fact->key, &update, saw);
  if (view->seen->len <= update.run)
    g_array_set_size (view->seen, update.run + 1);
  g_assert (g_array_index (view->seen, guint, update.run) == update.nth - 1);
  g_array_index (view->seen, guint, update.run) = update.nth;
}

static void
watch_context (QuoReplicatedGhost      *self,
               const QuoReplicatedFact *fact,
               const GArray            *seen)
{
  gint64 context = quo_map_pair (fact->key, fact->context);

  if (fact->context != 0 && !quo_map_contains (&self->contexts, context))
    {
      quo_map_insert (&self->contexts, context, given (self, seen, fact->key));
      self->n_kept_bytes += seen_bytes (seen);
    }
}

static void
move_member (QuoMap *groups,
             gint64 *group,
             gint64  new_group)
{
  if (*group == new_group)
    return;
  if (*group != 0 && --*quo_map_find (groups, *group) == 0)
    quo_map_remove (groups, *group);
  quo_map_set (groups, new_group, quo_map_get (groups, new_group) + 1);
  *group = new_group;
}

/* The nodes of a group know the same updates. Those of a subgroup also show the same values. */
static void
regroup (QuoReplicatedGhost *self,
         QuoReplicatedView  *view)
{
  guint64 hash = 0;

  for (guint i = 0; i < view->seen->len; i++)
    if (g_array_index (view->seen, guint, i) > 0)
      hash += quo_mix64 ((guint64) quo_map_pair (i, g_array_index (view->seen, guint, i)));
  move_member (&self->groups, &view->group, quo_keys_hash ((gint64) hash, 0, 1) | 1);
  move_member (&self->groups, &view->subgroup,
               quo_keys_hash ((gint64) hash, (gint64) view->hash, 2) | 1);
}

static void
check_convergence (QuoCluster         *cluster,
                   QuoReplicatedGhost *self,
                   guint               node)
{
  const QuoReplicated *state = quo_cluster_state (cluster, node);
  const QuoReplicatedView *view = &self->views[node];

  if (state->n_changes > 0 && quo_map_get (&self->groups, view->group) > 1)
    quo_cluster_exercise (cluster, INVARIANT_CONVERGENCE);
  if (self->has_diverged
      || quo_map_get (&self->groups, view->group) == quo_map_get (&self->groups, view->subgroup))
    return;

  for (guint i = 1; i < self->n_views; i++)
    {
      guint other = (node + i) % self->n_views;
      const QuoReplicated *there = quo_cluster_state (cluster, other);

      if (there == NULL
          || !seen_equal (self->views[node].seen, self->views[other].seen))
        continue;
      quo_each_fact (QuoReplicatedFact, fact, cluster)
        {
          if (fact->kind != FACT_TOUCHED)
            continue;

          gint64 key = fact->key;
          const QuoReplicatedCell *x = quo_replicated_find (state, key);
          const QuoReplicatedCell *y = quo_replicated_find (there, key);

          if (x == NULL || y == NULL || x->shown == y->shown)
            continue;
          self->has_diverged = TRUE;
          quo_cluster_violate (cluster, INVARIANT_CONVERGENCE,
                               _("%s and %s have received the same updates to %s but return "
                                 "different values: “%s” and “%s”"),
                               quo_cluster_label (cluster, node),
                               quo_cluster_label (cluster, other),
                               quo_cluster_text (cluster, key),
                               quo_cluster_text (cluster, x->shown),
                               quo_cluster_text (cluster, y->shown));
          return;
        }
    }
}

static void
watch_merge (QuoReplicatedGhost      *self,
             QuoReplicatedView       *view,
             const QuoReplicatedFact *fact)
{
  gint64 sent = quo_keys_hash (fact->from, fact->session, fact->upto);
  const GArray *seen = quo_map_lookup (&self->moments, sent);

  if (seen != NULL)
    quo_replicated_seen_merge (view->seen, seen);
}

void
quo_replicated_check (QuoCluster *cluster,
                      gpointer    ghost,
                      guint       node)
{
  QuoReplicatedGhost *self = ghost;
  const QuoReplicated *state = quo_cluster_state (cluster, node);
  gboolean is_touched = FALSE;
  gboolean is_new_session;
  QuoReplicatedView *view;

  if (self->views == NULL)
    init (self, quo_cluster_n_nodes (cluster));
  view = &self->views[node];
  if (state != NULL && view->session == 0 && state->cells->len > 0)
    inherit (self, view, state);
  is_new_session = state != NULL && state->session != view->session;
  if (state != NULL)
    watch_start (view, state);
  quo_each_fact (QuoReplicatedFact, fact, cluster)
    if (fact->kind == FACT_MERGED)
      watch_merge (self, view, fact);
    else if (fact->kind == FACT_UPDATED)
      watch_update (cluster, self, view, fact);
    else if (fact->kind == FACT_ANSWERED)
      watch_context (self, fact, view->seen);
    else if (fact->kind == FACT_TOUCHED)
      is_touched = TRUE;
    else
      self->n_bytes += (guint64) fact->value;
  quo_replicated_measure (cluster, self, node, is_touched);
  if (state == NULL)
    return;
  watch_disk (view, state);
  if (is_touched || is_new_session || !state->is_ready)
    regroup (self, view);
  if (!is_touched && state->n_changes + state->n_on_disk > 0)
    return;

  gint64 moment = quo_keys_hash (node, state->session, state->n_changes);
  g_autoptr (GArray) earlier = quo_map_steal (&self->moments, moment);

  if (earlier == NULL)
    self->n_kept_bytes += seen_bytes (view->seen);
  quo_map_insert (&self->moments, moment, g_array_copy (view->seen));
  quo_each_fact (QuoReplicatedFact, fact, cluster)
    if (fact->kind == FACT_TOUCHED)
      quo_replicated_check_model (cluster, self, node, fact->key);
  check_convergence (cluster, self, node);
}

void
quo_replicated_clear_ghost (gpointer ghost)
{
  QuoReplicatedGhost *self = ghost;

  for (guint i = 0; i < self->n_views; i++)
    {
      while (!g_queue_is_empty (&self->views[i].on_way))
        pop_moment (&self->views[i], FALSE);
      g_array_unref (self->views[i].seen);
      g_array_unref (self->views[i].durable);
    }
  g_clear_pointer (&self->views, g_free);
  g_clear_pointer (&self->runs, g_array_unref);
  quo_map_clear_full (&self->moments, (GDestroyNotify) g_array_unref);
  quo_map_clear_full (&self->contexts, (GDestroyNotify) g_array_unref);
  quo_map_clear (&self->inherited);
  quo_map_clear (&self->groups);
  quo_replicated_clear_model (self);
}

gsize
quo_replicated_ghost_bytes (gconstpointer ghost,
                            gsize         n_nodes)
{
  const QuoReplicatedGhost *self = ghost;

  return n_nodes * (sizeof (QuoReplicatedView) + 2 * QUO_CONTAINER_BYTES) + self->n_kept_bytes
         + quo_map_bytes (&self->moments) + quo_map_bytes (&self->contexts)
         + quo_map_bytes (&self->groups) + quo_map_bytes (&self->writes)
         + quo_map_blocks_bytes (&self->keys, 2 * QUO_CONTAINER_BYTES)
         + quo_map_blocks_bytes (&self->elements, 2 * QUO_CONTAINER_BYTES)
         + quo_map_blocks_bytes (&self->sets, 2 * QUO_CONTAINER_BYTES);
}
