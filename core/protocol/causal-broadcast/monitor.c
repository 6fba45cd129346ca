/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The monitor sees the order of broadcasts and deliveries, but no stamps.
 *
 * A message depends on all that its origin had broadcast or delivered before. A
 * process must deliver those messages first. Their own dependencies need no check,
 * because they were checked at the origin.
 */

#include "protocol/causal-broadcast/broadcast-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

typedef struct
{
  guint  origin;
  gint64 count;
} Which;

/* The monitor knows this of a broadcast. */
typedef struct
{
  QuoTime at;
  guint   n_before; /* the length of the origin's history at that time */
  gint64  key;
  gint64  value;
  gint64  request;
} Told;

typedef struct
{
  QuoMap          messages; /* count -> Told, for the process's own */
  GArray         *history;  /* Which: broadcasts and deliveries, in order */
  QuoMap          has;      /* origin and count of each delivered message */
  QuoVectorClock  prefix;   /* by origin: messages delivered without a gap */
  QuoVectorClock  checked;  /* by origin: so much of its history is delivered here */
  guint           n_delivered;
} Process;

static void
process_free (gpointer data)
{
  Process *self = data;

  quo_map_clear_full (&self->messages, g_free);
  g_array_unref (self->history);
  quo_map_clear (&self->has);
  quo_vector_clock_clear (&self->prefix);
  quo_vector_clock_clear (&self->checked);
  g_free (self);
}

static void
ghost_init (QuoCluster        *cluster,
            QuoBroadcastGhost *self)
{
  self->processes = g_ptr_array_new_with_free_func (process_free);
  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      Process *process = g_new0 (Process, 1);

      process->history = g_array_new (FALSE, FALSE, sizeof (Which));
      g_ptr_array_add (self->processes, process);
    }
  self->sequence = g_array_new (FALSE, FALSE, sizeof (Which));
}

static Process *
process_of (const QuoBroadcastGhost *self,
            guint                    node)
{
  return g_ptr_array_index (self->processes, node);
}

static char *
name_of (QuoCluster *cluster,
         guint       origin,
         gint64      count)
{
  return g_strdup_printf ("%s:%" G_GINT64_FORMAT,
                          quo_cluster_label (cluster, origin), count);
}

static gboolean
has (const QuoBroadcastGhost *self,
     guint                    node,
     guint                    origin,
     gint64                   count)
{
  return quo_map_contains (&process_of (self, node)->has,
                           quo_map_pair (origin, count));
}

static const Told *
told_of (const QuoBroadcastGhost *self,
         guint                    origin,
         gint64                   count)
{
  return quo_map_lookup (&process_of (self, origin)->messages, count);
}

static void
broadcast (QuoCluster             *cluster,
           QuoBroadcastGhost      *self,
           const QuoBroadcast     *state,
           const QuoBroadcastFact *fact)
{
  const QuoBroadcastOptions *options = quo_cluster_options (cluster);
  QuoMap *messages = &process_of (self, fact->origin)->messages;
  GArray *history = process_of (self, state->index)->history;
  Which which = { fact->origin, fact->count };

  quo_cluster_sample (cluster, MEASURE_ENTRIES, (double) fact->amount);
  if (options->recovery != RECOVERY_OFF)
    quo_cluster_sample (cluster, MEASURE_UNSTABLE,
                        (double) quo_broadcast_n_unstable (state));
  if (told_of (self, fact->origin, fact->count) != NULL)
    {
      g_autofree char *name = name_of (cluster, fact->origin, fact->count);

      quo_cluster_violate (cluster, INVARIANT_NO_CREATION,
                           _("%s broadcast a second message with the ID %s"),
                           quo_cluster_label (cluster, state->index), name);
      return;
    }

  *(Told *) quo_map_ensure (messages, fact->count, sizeof (Told)) = (Told) {
    quo_cluster_now (cluster), history->len, fact->key, fact->value, fact->request
  };
  g_array_append_val (history, which);
  self->n_broadcasts++;
}

static void
check_created (QuoCluster             *cluster,
               QuoBroadcastGhost      *self,
               const QuoBroadcastFact *fact,
               guint                   node)
{
  const Told *told = told_of (self, fact->origin, fact->count);

  if (told != NULL && told->key == fact->key && told->value == fact->value
      && told->request == fact->request)
    return;

  g_autofree char *name = name_of (cluster, fact->origin, fact->count);
  quo_cluster_violate (cluster, INVARIANT_NO_CREATION,
                       told == NULL
                       ? _("%s delivered message %s, which was never broadcast")
                       : _("%s delivered message %s, which differs from the message broadcast "
                           "with that ID"),
                       quo_cluster_label (cluster, node), name);
}

/* A delivery is never undone, so the check goes on where it stopped last time. */
static void
check_causal (QuoCluster             *cluster,
              QuoBroadcastGhost      *self,
              const QuoBroadcastFact *fact,
              guint                   node,
              gboolean                is_promised)
{
  const Told *told = told_of (self, fact->origin, fact->count);
  const GArray *history = process_of (self, fact->origin)->history;
  QuoVectorClock *clock = &process_of (self, node)->checked;
  gint64 checked = quo_vector_clock_get (clock, fact->origin);
  const Which *missing;

  if (told == NULL)
    return;
  g_assert (told->n_before < history->len);
  if (is_promised && told->n_before > 0)
    quo_cluster_exercise (cluster, INVARIANT_CAUSAL);
  while (checked < told->n_before)
    {
      missing = &g_array_index (history, Which, checked);
      if (!has (self, node, missing->origin, missing->count))
        break;
      checked++;
    }
  quo_vector_clock_set (clock, fact->origin, checked);
  if (checked >= told->n_before)
    return;

  self->n_inversions++;
  if (!is_promised)
    return;
  missing = &g_array_index (history, Which, checked);

  g_autofree char *name = name_of (cluster, fact->origin, fact->count);
  g_autofree char *missing_name = name_of (cluster, missing->origin, missing->count);
  quo_cluster_violate (cluster, INVARIANT_CAUSAL,
                       _("%s delivered %s before its causal predecessor %s"),
                       quo_cluster_label (cluster, node), name, missing_name);
}

static void
check_fifo (QuoCluster             *cluster,
            QuoBroadcastGhost      *self,
            const QuoBroadcastFact *fact,
            guint                   node)
{
  gint64 prefix = quo_vector_clock_get (&process_of (self, node)->prefix,
                                        fact->origin);

  if (fact->count > 1)
    quo_cluster_exercise (cluster, INVARIANT_FIFO);
  if (fact->count <= prefix + 1)
    return;

  g_autofree char *name = name_of (cluster, fact->origin, fact->count);
  g_autofree char *missing = name_of (cluster, fact->origin, prefix + 1);
  /* Translators: a process, then two message IDs. */
  quo_cluster_violate (cluster, INVARIANT_FIFO, _("%s delivered %s before %s"),
                       quo_cluster_label (cluster, node), name, missing);
}

static void
check_total (QuoCluster             *cluster,
             QuoBroadcastGhost      *self,
             const QuoBroadcastFact *fact,
             guint                   node)
{
  guint nth = process_of (self, node)->n_delivered;
  Which which = { fact->origin, fact->count };
  const Which *first;

  /* The order was made total amid the run, so there is nothing to compare with. */
  if (nth > self->sequence->len)
    {
      quo_cluster_skip_check (cluster, INVARIANT_TOTAL,
                              N_("messages were delivered before the order became total"));
      return;
    }
  if (nth > 0 && nth < self->sequence->len)
    quo_cluster_exercise (cluster, INVARIANT_TOTAL);
  if (nth == self->sequence->len)
    g_array_append_val (self->sequence, which);
  first = &g_array_index (self->sequence, Which, nth);
  if (first->origin == which.origin && first->count == which.count)
    return;

  g_autofree char *name = name_of (cluster, which.origin, which.count);
  g_autofree char *other = name_of (cluster, first->origin, first->count);
  quo_cluster_violate (cluster, INVARIANT_TOTAL,
                       /* Translators: a process, a message ID, a position in the total order and
                        * another message ID. */
                       _("%s delivered %s at position %u, where another process delivered %s"),
                       quo_cluster_label (cluster, node), name, nth + 1, other);
}

static void
remember (QuoCluster             *cluster,
          QuoBroadcastGhost      *self,
          const QuoBroadcastFact *fact,
          guint                   node)
{
  Process *process = process_of (self, node);
  guint n_entries = process->prefix.n_entries;
  Which which = { fact->origin, fact->count };
  const Told *told = told_of (self, fact->origin, fact->count);

  quo_map_set (&process->has, quo_map_pair (fact->origin, fact->count), TRUE);
  while (has (self, node, fact->origin,
              quo_vector_clock_get (&process->prefix, fact->origin) + 1))
    quo_vector_clock_tick (&process->prefix, fact->origin);
  process->n_delivered++;
  self->n_deliveries++;
  self->n_entries += 2 * (gsize) (process->prefix.n_entries - n_entries);

  if (fact->origin == node)
    return;
  g_array_append_val (process->history, which);
  if (told != NULL)
    quo_cluster_sample (cluster, MEASURE_LATENCY,
                        (double) (quo_cluster_now (cluster) - told->at));
  if (fact->held_at != QUO_TIME_NEVER)
    quo_cluster_sample (cluster, MEASURE_HOLD_BACK,
                        (double) (quo_cluster_now (cluster) - fact->held_at));
}

static void
delivered (QuoCluster             *cluster,
           QuoBroadcastGhost      *self,
           const QuoBroadcastFact *fact,
           guint                   node)
{
  const QuoBroadcastOptions *options = quo_cluster_options (cluster);
  gboolean is_causal = options->order == ORDER_CAUSAL
                       || options->order == ORDER_TOTAL;

  quo_cluster_exercise (cluster, INVARIANT_NO_CREATION);
  quo_cluster_exercise (cluster, INVARIANT_NO_DUPLICATION);
  quo_cluster_exercise (cluster, INVARIANT_CLOCK);
  check_created (cluster, self, fact, node);
  if (has (self, node, fact->origin, fact->count))
    {
      g_autofree char *name = name_of (cluster, fact->origin, fact->count);

      quo_cluster_violate (cluster, INVARIANT_NO_DUPLICATION,
                           _("%s delivered %s twice"),
                           quo_cluster_label (cluster, node), name);
      return;
    }

  check_causal (cluster, self, fact, node, is_causal);
  if (options->order != ORDER_NONE)
    check_fifo (cluster, self, fact, node);
  if (options->order == ORDER_TOTAL)
    check_total (cluster, self, fact, node);
  remember (cluster, self, fact, node);
}

/* A message of the initial state was broadcast, and perhaps delivered, before the run.
 * Its dependencies are unknown. */
static void
inherit (QuoCluster             *cluster,
         QuoBroadcastGhost      *self,
         const QuoBroadcastItem *item,
         guint                   node,
         gboolean                is_delivered)
{
  Process *origin = process_of (self, item->origin);
  QuoBroadcastFact fact = { FACT_DELIVERED, item->origin, item->count, item->key, item->value,
                            item->request, .held_at = QUO_TIME_NEVER };

  if (told_of (self, item->origin, item->count) == NULL)
    {
      *(Told *) quo_map_ensure (&origin->messages, item->count, sizeof (Told))
        = (Told) { 0, 0, item->key, item->value, item->request };
      g_array_append_vals (origin->history, &(Which) { item->origin, item->count }, 1);
    }
  if (is_delivered)
    delivered (cluster, self, &fact, node);
}

static void
check_stable (QuoCluster             *cluster,
              QuoBroadcastGhost      *self,
              const QuoBroadcastFact *fact,
              guint                   node)
{
  quo_cluster_exercise (cluster, INVARIANT_STABILITY);
  for (guint i = 0; i < self->processes->len; i++)
    {
      gint64 prefix = quo_vector_clock_get (&process_of (self, i)->prefix,
                                            fact->origin);

      if (prefix >= fact->count)
        continue;

      g_autofree char *last = name_of (cluster, fact->origin, prefix + 1);
      quo_cluster_violate (cluster, INVARIANT_STABILITY,
                           _("%s considers %s stable although %s has not delivered it"),
                           quo_cluster_label (cluster, node), last,
                           quo_cluster_label (cluster, i));
      return;
    }
}

/* Compares the process's vector with what it has really delivered. */
static void
check_clock (QuoCluster         *cluster,
             QuoBroadcastGhost  *self,
             const QuoBroadcast *state)
{
  const QuoVectorClock *clock = &process_of (self, state->index)->prefix;

  for (guint i = 0; i < MAX (clock->n_entries, state->delivered.n_entries); i++)
    {
      gint64 prefix = quo_vector_clock_get (clock, i);
      gint64 count = quo_vector_clock_get (&state->delivered, i);

      if (count == prefix)
        continue;
      quo_cluster_violate (cluster, INVARIANT_CLOCK,
                           _("the vector clock of %s has the entry %s:%" PRId64 ", but the "
                             "number of messages delivered from that process is %" PRId64),
                           quo_cluster_label (cluster, state->index),
                           quo_cluster_label (cluster, i), count, prefix);
      return;
    }
}

void
quo_broadcast_check (QuoCluster *cluster,
                     gpointer    ghost,
                     guint       node)
{
  QuoBroadcastGhost *self = ghost;
  const QuoBroadcast *state = quo_cluster_state (cluster, node);
  gboolean has_facts = FALSE;

  if (self->processes == NULL)
    ghost_init (cluster, self);

  quo_each_fact (QuoBroadcastFact, fact, cluster)
    {
      /* The other facts of this step cannot be checked before all nodes have started. */
      if (fact->kind == FACT_INHERITED)
        {
          for (guint i = 0; i < state->log->len; i++)
            inherit (cluster, self, state->log->pdata[i], node, i < state->n_delivered);
          quo_each_pointer (const QuoBroadcastItem, item, state->outbox)
            inherit (cluster, self, item, node, FALSE);
          break;
        }
      has_facts = TRUE;
      if (fact->kind == FACT_BROADCAST)
        broadcast (cluster, self, state, fact);
      else if (fact->kind == FACT_DELIVERED)
        delivered (cluster, self, fact, node);
      else if (fact->kind == FACT_HELD)
        quo_cluster_sample (cluster, MEASURE_BUFFERED, (double) fact->amount);
      else if (fact->kind == FACT_OVERFLOW)
        self->n_overflows++;
      else if (fact->kind == FACT_STABLE)
        check_stable (cluster, self, fact, node);
    }
  if (has_facts)
    check_clock (cluster, self, state);
}

static const QuoBroadcast *
running (QuoCluster *cluster,
         guint       node)
{
  const QuoBroadcast *state = quo_cluster_state (cluster, node);

  return quo_cluster_is_up (cluster, node) && state != NULL && state->log != NULL
         && quo_cluster_role (cluster, node) != ROLE_STOPPED
         ? state : NULL;
}

static guint64
count_undelivered (QuoCluster              *cluster,
                   const QuoBroadcastGhost *self)
{
  guint64 n = 0;
  gint64 count;

  for (guint origin = 0; origin < self->processes->len; origin++)
    for (guint at = 0;
         quo_map_next (&process_of (self, origin)->messages, &at, &count, NULL);)
      for (guint node = 0; node < self->processes->len; node++)
        n += !has (self, node, origin, count) && running (cluster, node) != NULL;

  return n;
}

static void
add_differences (const QuoTable *store,
                 const QuoTable *other,
                 QuoMap         *keys)
{
  quo_each_row (StoreRow, row, key, store)
    {
      const StoreRow *there = (gconstpointer) quo_table_get (other, key);

      if (row->value != (there != NULL ? there->value : 0))
        quo_map_set (keys, key, TRUE);
    }
}

/* Counts the keys whose value is not the same at all running processes. */
static guint
count_divergent (QuoCluster              *cluster,
                 const QuoBroadcastGhost *self)
{
  g_auto (QuoMap) divergent = { NULL };
  const QuoTable *first = NULL;

  for (guint node = 0; node < self->processes->len; node++)
    {
      const QuoTable *store = quo_cluster_table (cluster, node, FIELD_STORE);

      if (running (cluster, node) == NULL)
        continue;
      if (first == NULL)
        first = store;
      add_differences (first, store, &divergent);
      add_differences (store, first, &divergent);
    }

  return divergent.len;
}

void
quo_broadcast_finish (QuoCluster *cluster,
                      gpointer    ghost)
{
  QuoBroadcastGhost *self = ghost;

  if (self->processes == NULL)
    ghost_init (cluster, self);
  quo_cluster_sample (cluster, MEASURE_RETRANSMISSIONS,
                      (double) quo_cluster_n_sent (cluster, MESSAGE_RETRANSMIT));
  quo_cluster_sample (cluster, MEASURE_INVERSIONS, (double) self->n_inversions);
  quo_cluster_sample (cluster, MEASURE_OVERFLOWS, (double) self->n_overflows);
  quo_cluster_sample (cluster, MEASURE_UNDELIVERED,
                      (double) count_undelivered (cluster, self));
  quo_cluster_sample (cluster, MEASURE_DIVERGENT, count_divergent (cluster, self));
}

gpointer
quo_broadcast_recovery_cache (gpointer ghost,
                              guint    node)
{
  QuoBroadcastGhost *self = ghost;
  QuoBroadcastCache *cache = quo_map_ensure (&self->caches, node, sizeof *cache);

  cache->n_bytes = &self->n_cache_bytes;

  return cache;
}

static void
cache_free (gpointer cache)
{
  quo_broadcast_cache_clear (cache);
  g_free (cache);
}

void
quo_broadcast_clear_ghost (gpointer ghost)
{
  QuoBroadcastGhost *self = ghost;

  g_clear_pointer (&self->processes, g_ptr_array_unref);
  g_clear_pointer (&self->sequence, g_array_unref);
  quo_map_clear_full (&self->caches, cache_free);
}

gsize
quo_broadcast_ghost_bytes (gconstpointer ghost,
                           gsize         n_nodes)
{
  const QuoBroadcastGhost *self = ghost;
  gsize slot = 2 * sizeof (gint64);

  return n_nodes * (sizeof (Process) + QUO_CONTAINER_BYTES) + quo_array_bytes (self->sequence)
         + self->n_broadcasts * (sizeof (Told) + slot)
         + self->n_deliveries * (sizeof (Which) + slot) + self->n_entries * sizeof (gint64)
         + quo_map_blocks_bytes (&self->caches, sizeof (QuoBroadcastCache)) + self->n_cache_bytes;
}
