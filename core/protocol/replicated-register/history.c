/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/replicated-register/history.h"

#include "base/each.h"

/* The updates that one run made. */
typedef struct
{
  guint run;
  GPtrArray *updates; /* by nth; never empty */
} Chain;

struct _QuoReplicatedHistory
{
  GArray *chains; /* by the time of their latest update */
};

GArray *
quo_replicated_seen_new (void)
{
  return g_array_new (FALSE, TRUE, sizeof (guint));
}

void
quo_replicated_seen_merge (GArray *self, const GArray *other)
{
  if (other->len > self->len)
    g_array_set_size (self, other->len);
  for (guint i = 0; i < other->len; i++)
    g_array_index (self, guint, i)
      = MAX (g_array_index (self, guint, i), g_array_index (other, guint, i));
}

static void
update_free (gpointer data)
{
  QuoReplicatedUpdate *self = data;

  g_array_unref (self->replaced);
  g_free (self);
}

QuoReplicatedHistory *
quo_replicated_history_new (void)
{
  QuoReplicatedHistory *self = g_new (QuoReplicatedHistory, 1);

  self->chains = g_array_new (FALSE, FALSE, sizeof (Chain));

  return self;
}

void
quo_replicated_history_free (QuoReplicatedHistory *self)
{
  quo_each (Chain, chain, self->chains)
    g_ptr_array_unref (chain->updates);
  g_array_unref (self->chains);
  g_free (self);
}

/* Moves the chain of @run to the end, and creates it if necessary. */
static Chain
renew_chain (QuoReplicatedHistory *self, guint run)
{
  guint i = self->chains->len;
  Chain chain = { run, NULL };

  while (i > 0 && g_array_index (self->chains, Chain, i - 1).run != run)
    i--;
  if (i > 0)
    {
      chain = g_array_index (self->chains, Chain, i - 1);
      g_array_remove_index (self->chains, i - 1);
    }
  else
    chain.updates = g_ptr_array_new_with_free_func (update_free);
  g_array_append_val (self->chains, chain);

  return chain;
}

static const QuoReplicatedUpdate *
update_at (const Chain *chain, guint position)
{
  return g_ptr_array_index (chain->updates, position);
}

/* Adds a copy of @update, which replaces the updates in @saw, and returns the copy. If @saw has
 * an update of this history, it must also have those that this update replaces. */
QuoReplicatedUpdate *
quo_replicated_history_add (QuoReplicatedHistory *self,
                            const QuoReplicatedUpdate *update,
                            const GArray *saw)
{
  Chain chain = renew_chain (self, update->run);
  QuoReplicatedUpdate *copy = g_memdup2 (update, sizeof *update);

  copy->replaced = quo_replicated_seen_new ();
  copy->sum = update->value;
  quo_replicated_seen_merge (copy->replaced, saw);
  if (chain.updates->len > 0)
    {
      const QuoReplicatedUpdate *before = update_at (&chain, chain.updates->len - 1);

      g_assert (before->nth < update->nth);
      quo_replicated_seen_merge (copy->replaced, before->replaced);
      copy->sum += before->sum;
    }
  g_ptr_array_add (chain.updates, copy);

  return copy;
}

/* Returns how many updates of @chain are in @seen. */
static guint
count_covered (const Chain *chain, const GArray *seen)
{
  guint low = 0;
  guint high = chain->updates->len;

  if (quo_replicated_covers (seen, update_at (chain, high - 1)))
    return high;
  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (quo_replicated_covers (seen, update_at (chain, middle)))
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

static const QuoReplicatedUpdate *
latest_covered (const Chain *chain, const GArray *seen)
{
  guint n = count_covered (chain, seen);

  return n > 0 ? update_at (chain, n - 1) : NULL;
}

/* Returns whether any update is in @seen. */
gboolean
quo_replicated_history_is_known (const QuoReplicatedHistory *self, const GArray *seen)
{
  quo_each (const Chain, chain, self->chains)
    if (quo_replicated_covers (seen, update_at (chain, 0)))
      return TRUE;

  return FALSE;
}

/* Adds up the values of the updates in @seen. */
__int128
quo_replicated_history_sum (const QuoReplicatedHistory *self, const GArray *seen)
{
  __int128 sum = 0;

  quo_each (const Chain, chain, self->chains)
    {
      const QuoReplicatedUpdate *latest = latest_covered (chain, seen);

      sum += latest != NULL ? latest->sum : 0;
    }

  return sum;
}

/* Returns new counts by run: all that the updates in @seen replace. */
GArray *
quo_replicated_history_replaced (const QuoReplicatedHistory *self, const GArray *seen)
{
  GArray *replaced = quo_replicated_seen_new ();

  /* Replacing is transitive, so a replaced update adds nothing. The recent runs come first,
   * because they replace most of the others. */
  for (guint i = self->chains->len; i-- > 0;)
    {
      const Chain *chain = &g_array_index (self->chains, Chain, i);

      if (quo_replicated_seen_count (replaced, chain->run)
          >= quo_replicated_seen_count (seen, chain->run))
        continue;

      const QuoReplicatedUpdate *latest = latest_covered (chain, seen);

      if (latest != NULL && !quo_replicated_covers (replaced, latest))
        quo_replicated_seen_merge (replaced, latest->replaced);
    }

  return replaced;
}

static int
compare_order (gconstpointer a, gconstpointer b)
{
  guint one = (*(const QuoReplicatedUpdate *const *) a)->order;
  guint other = (*(const QuoReplicatedUpdate *const *) b)->order;

  return (one > other) - (one < other);
}

/* Adds the updates of @chain that are in @upper but not in @lower. */
static void
add_range (GPtrArray *updates, const Chain *chain, const GArray *lower, const GArray *upper)
{
  if (quo_replicated_seen_count (lower, chain->run)
      >= quo_replicated_seen_count (upper, chain->run))
    return;

  guint end = count_covered (chain, upper);

  for (guint i = count_covered (chain, lower); i < end; i++)
    g_ptr_array_add (updates, g_ptr_array_index (chain->updates, i));
}

/* Returns a new array of the updates in @seen that no other update in @seen replaces, oldest
 * first. */
GPtrArray *
quo_replicated_history_standing (const QuoReplicatedHistory *self, const GArray *seen)
{
  g_autoptr (GArray) replaced = quo_replicated_history_replaced (self, seen);
  GPtrArray *updates = g_ptr_array_new ();

  quo_each (const Chain, chain, self->chains)
    add_range (updates, chain, replaced, seen);
  g_ptr_array_sort (updates, compare_order);

  return updates;
}

/* Returns a new array of the updates that are in exactly one of @one and @other. */
GPtrArray *
quo_replicated_history_between (const QuoReplicatedHistory *self,
                                const GArray *one,
                                const GArray *other)
{
  GPtrArray *updates = g_ptr_array_new ();

  quo_each (const Chain, chain, self->chains)
    {
      add_range (updates, chain, one, other);
      add_range (updates, chain, other, one);
    }

  return updates;
}
