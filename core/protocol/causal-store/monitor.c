/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor checks each version that becomes visible, and takes the figures of a
 * run. */

#include "protocol/causal-store/ghost-private.h"

#include "base/gettext.h"
#include "base/random.h"
#include "contract/exercise.h"

static void
write_free (gpointer write)
{
  QuoCausalWrite *self = write;

  quo_vector_clock_clear (&self->past.lengths);
  g_free (self);
}

static void
ghost_init (QuoCluster      *cluster,
            QuoCausalGhost  *self,
            const QuoCausal *state)
{
  self->n_nodes = quo_cluster_n_nodes (cluster);
  self->n_centres = state->n_centres;
  self->is_out = g_new0 (gboolean, self->n_nodes);
  self->list = g_ptr_array_new_with_free_func (g_free);
  self->arrivals = g_new0 (QuoMap, self->n_centres);
  self->checked = g_new0 (QuoVectorClock, self->n_centres);
  self->all = g_ptr_array_new_with_free_func (quo_causal_watched_free);
}

static QuoCausalSeen *
seen_of (QuoCausalGhost *self,
         gint64          key)
{
  QuoCausalSeen *seen = quo_map_lookup (&self->keys, key);

  if (seen != NULL)
    return seen;

  seen = g_malloc0 (sizeof *seen + self->n_centres * sizeof (QuoCausalCopy));
  seen->key = key;
  quo_map_insert (&self->keys, key, seen);
  g_ptr_array_add (self->list, seen);

  return seen;
}

static QuoCausalVersion
visible_in (const QuoCausalGhost *self,
            guint                 centre,
            gint64                key)
{
  const QuoCausalSeen *seen = quo_map_lookup (&self->keys, key);

  return seen != NULL ? seen->copies[centre].visible : 0;
}

static void
check_order (QuoCluster           *cluster,
             QuoCausalGhost       *self,
             const QuoCausalWrite *write)
{
  if (write->past.highest > 0)
    quo_cluster_exercise (cluster, INVARIANT_VERSION_ORDER);
  if (write->past.highest < write->version || self->is_order_violated)
    return;

  g_autoptr (GArray) marks = quo_causal_past_marks (self, &write->past);

  self->is_order_violated = TRUE;
  quo_each (const QuoCausalMark, mark, marks)
    {
      char words[2][QUO_CAUSAL_WORDS];

      if (mark->version < write->version)
        continue;
      quo_cluster_violate (cluster, INVARIANT_VERSION_ORDER,
                           /* Translators: both placeholders describe writes. */
                           _("%s was written after %s but does not have a higher version"),
                           quo_causal_describe (cluster, write->key, write->version,
                                                words[0]),
                           quo_causal_describe (cluster, mark->key, mark->version,
                                                words[1]));
      return;
    }
}

static void
assigned (QuoCluster          *cluster,
          QuoCausalGhost      *self,
          const QuoCausalFact *fact)
{
  QuoCausalWatched *watched = quo_causal_watched (self, fact->front_end, fact->client);
  QuoCausalWrite *write = g_new0 (QuoCausalWrite, 1);

  write->key = fact->key;
  write->version = fact->version;
  write->committed_at = QUO_TIME_NEVER;
  if (watched->put_serial == fact->serial)
    quo_causal_past_join (self, &write->past, &watched->put_past);
  check_order (cluster, self, write);
  /* A version that a crash took back is given out again. */
  if (quo_map_contains (&self->writes, fact->version))
    write_free (quo_map_steal (&self->writes, fact->version));
  quo_map_insert (&self->writes, fact->version, write);
}

static QuoCausalArrival *
arrival_of (QuoCluster       *cluster,
            QuoCausalGhost   *self,
            guint             centre,
            QuoCausalVersion  version)
{
  QuoCausalArrival *arrival = quo_map_lookup (&self->arrivals[centre], version);

  if (arrival != NULL)
    return arrival;

  arrival = quo_map_ensure (&self->arrivals[centre], version, sizeof *arrival);
  arrival->arrived_at = quo_cluster_now (cluster);
  self->n_bytes += sizeof *arrival + 2 * sizeof (gint64);

  return arrival;
}

static gboolean
is_visible (QuoCluster           *cluster,
            const QuoCausalGhost *self,
            const QuoCausal      *state,
            const QuoCausalMark  *mark)
{
  return visible_in (self, quo_causal_centre (state), mark->key) >= mark->version
         || quo_causal_is_lost (cluster, self, state, mark->key);
}

/* Each mark is checked once in each data centre. */
static gboolean
is_past_visible (QuoCluster          *cluster,
                 QuoCausalGhost      *self,
                 const QuoCausal     *state,
                 const QuoCausalPast *past)
{
  QuoVectorClock *checked = &self->checked[quo_causal_centre (state)];

  for (guint i = 0; i < past->lengths.n_entries; i++)
    for (gint64 k = quo_vector_clock_get (checked, i); k < past->lengths.entries[i]; k++)
      {
        const QuoCausalWatched *watched = self->all->pdata[i];

        if (!is_visible (cluster, self, state, &g_array_index (watched->log, QuoCausalMark, k)))
          return FALSE;
      }
  quo_vector_clock_merge (checked, &past->lengths);

  return TRUE;
}

/* If a deliberate fault takes a version back, all marks must be checked again. */
static void
set_visible (QuoCausalGhost   *self,
             QuoCausalSeen    *seen,
             guint             centre,
             QuoCausalVersion  version)
{
  if (version < seen->copies[centre].visible)
    quo_vector_clock_clear (&self->checked[centre]);
  seen->copies[centre].visible = version;
}

/* The check uses what really happened before, not the protocol's own dependencies. */
static void
check_past (QuoCluster           *cluster,
            QuoCausalGhost       *self,
            const QuoCausal      *state,
            const QuoCausalWrite *write)
{
  if (write->past.highest > 0)
    quo_cluster_exercise (cluster, INVARIANT_CAUSAL_VISIBILITY);
  if (self->is_visibility_violated || is_past_visible (cluster, self, state, &write->past))
    return;

  g_autoptr (GArray) marks = quo_causal_past_marks (self, &write->past);

  self->is_visibility_violated = TRUE;
  quo_each (const QuoCausalMark, mark, marks)
    {
      char words[2][QUO_CAUSAL_WORDS];

      if (is_visible (cluster, self, state, mark))
        continue;
      quo_cluster_violate (cluster, INVARIANT_CAUSAL_VISIBILITY,
                           /* Translators: a node, then two writes. */
                           _("%s made %s visible before its dependency %s"),
                           quo_cluster_label (cluster, state->index),
                           quo_causal_describe (cluster, write->key, write->version,
                                                words[0]),
                           quo_causal_describe (cluster, mark->key, mark->version,
                                                words[1]));
      return;
    }
}

static void
check_convergence (QuoCluster           *cluster,
                   const QuoCausalGhost *self,
                   const QuoCausalSeen  *seen,
                   guint                 centre)
{
  const QuoCausalCopy *own = &seen->copies[centre];

  for (guint i = 0; i < self->n_centres; i++)
    {
      const QuoCausalCopy *other = &seen->copies[i];
      char words[2][QUO_CAUSAL_WORDS];

      if (i != centre && other->set == own->set)
        quo_cluster_exercise (cluster, INVARIANT_CONVERGENCE);
      if (other->set != own->set || other->shown == own->shown)
        continue;
      quo_cluster_violate (
        cluster, INVARIANT_CONVERGENCE,
        _("two data centres have applied the same writes, but one returns %s and the other returns "
          "%s"),
        quo_causal_describe (cluster, seen->key, own->visible, words[0]),
        quo_causal_describe (cluster, seen->key, other->visible, words[1]));
      return;
    }
}

static void
sample_arrival (QuoCluster             *cluster,
                QuoCausalGhost         *self,
                const QuoCausal        *state,
                QuoCausalWrite         *write,
                const QuoCausalArrival *arrival,
                gboolean                has_conflict)
{
  QuoTime now = quo_cluster_now (cluster);
  guint origin = quo_causal_origin (write->version);

  if (state->centre_of[origin] == quo_causal_centre (state))
    {
      write->committed_at = now;
      return;
    }
  quo_cluster_sample (cluster, MEASURE_VISIBILITY_DELAY,
                      (double) (now - arrival->arrived_at));
  if (write->committed_at != QUO_TIME_NEVER)
    quo_cluster_sample (cluster, MEASURE_PROPAGATION,
                        (double) (now - write->committed_at));
  self->n_conflicts += has_conflict;
}

static void
committed (QuoCluster          *cluster,
           QuoCausalGhost      *self,
           const QuoCausal     *state,
           const QuoCausalFact *fact)
{
  guint centre = quo_causal_centre (state);
  QuoCausalArrival *arrival = arrival_of (cluster, self, centre, fact->version);
  QuoCausalSeen *seen = seen_of (self, fact->key);
  QuoCausalWrite *write = quo_causal_write (self, fact->version);

  /* A restarted node tells of all its versions again. */
  if (arrival->is_committed)
    return;

  arrival->is_committed = TRUE;
  set_visible (self, seen, centre, fact->visible);
  seen->copies[centre].shown = fact->shown;
  seen->copies[centre].set ^= quo_mix64 ((guint64) fact->version);
  if (write == NULL)
    return;
  check_past (cluster, self, state, write);
  sample_arrival (cluster, self, state, write, arrival, fact->has_conflict);
}

static void
check_kept (QuoCluster      *cluster,
            QuoCausalGhost  *self,
            const QuoCausal *state)
{
  guint centre = quo_causal_centre (state);

  quo_each_pointer (QuoCausalSeen, seen, self->list)
    {
      const QuoCausalRecord *record = quo_causal_visible (state, seen->key);
      QuoCausalVersion version = record != NULL ? record->version : 0;
      QuoCausalVersion before = seen->copies[centre].visible;
      char words[2][QUO_CAUSAL_WORDS];

      if (quo_causal_place_of (state, centre, quo_cluster_text (cluster, seen->key))
          != state->index)
        continue;
      set_visible (self, seen, centre, version);
      if (before > 0)
        quo_cluster_exercise (cluster, INVARIANT_VISIBLE_KEPT);
      if (version < before)
        quo_cluster_violate (
          /* Translators: a node, then two versions of a key. */
          cluster, INVARIANT_VISIBLE_KEPT, _("%s stored %s before it crashed, but has %s after "
                                             "recovery"),
          quo_cluster_label (cluster, state->index),
          quo_causal_describe (cluster, seen->key, before, words[0]),
          quo_causal_describe (cluster, seen->key, version, words[1]));
    }
}

static void
blocked (QuoCluster          *cluster,
         QuoCausalGhost      *self,
         const QuoCausalFact *fact)
{
  QuoCausalWatched *watched = quo_causal_watched (self, fact->front_end, fact->client);
  QuoTime now = quo_cluster_now (cluster);

  if (fact->kind == FACT_BLOCKED)
    {
      self->n_blocked++;
      watched->blocked_at = now;
    }
  else if (watched->blocked_at != QUO_TIME_NEVER)
    {
      quo_cluster_sample (cluster, MEASURE_BLOCKED_FOR,
                          (double) (now - watched->blocked_at));
      watched->blocked_at = QUO_TIME_NEVER;
    }
}

static void
follow (QuoCluster          *cluster,
        QuoCausalGhost      *self,
        const QuoCausal     *state,
        const QuoCausalFact *fact)
{
  switch (fact->kind)
    {
    case FACT_RESTARTED:
      if (state->is_out[state->index])
        self->is_out[state->index] = TRUE;
      else
        check_kept (cluster, self, state);
      break;
    case FACT_ASSIGNED:
      assigned (cluster, self, fact);
      break;
    case FACT_ARRIVED:
      arrival_of (cluster, self, quo_causal_centre (state), fact->version);
      break;
    case FACT_COMMITTED:
      committed (cluster, self, state, fact);
      break;
    case FACT_BLOCKED:
    case FACT_UNBLOCKED:
      blocked (cluster, self, fact);
      break;
    case FACT_SESSION:
      self->n_sessions++;
      break;
    default:
      quo_causal_check_session (cluster, self, state, fact);
      break;
    }
}

void
quo_causal_check (QuoCluster *cluster,
                  gpointer    ghost,
                  guint       node)
{
  QuoCausalGhost *self = ghost;
  const QuoCausal *state = quo_cluster_state (cluster, node);

  if (state == NULL || state->records == NULL)
    {
      if (self->list != NULL)
        quo_causal_forget_items (self, node);
      return;
    }
  if (self->list == NULL)
    ghost_init (cluster, self, state);

  g_assert (state->n_centres == self->n_centres);

  quo_each_fact (QuoCausalFact, fact, cluster)
    follow (cluster, self, state, fact);

  /* Convergence is checked last: a node that starts tells of many versions at once. */
  quo_each_fact (QuoCausalFact, fact, cluster)
    if (fact->kind == FACT_COMMITTED)
      check_convergence (cluster, self, seen_of (self, fact->key),
                         quo_causal_centre (state));
}

/* Data centres whose node for the key is out show nothing. */
static gboolean
is_divergent (QuoCluster           *cluster,
              const QuoCausalGhost *self,
              const QuoCausal      *state,
              const QuoCausalSeen  *seen)
{
  const char *key = quo_cluster_text (cluster, seen->key);
  gboolean is_shown = FALSE;
  gint64 shown = 0;

  for (guint i = 0; i < self->n_centres; i++)
    {
      if (self->is_out[quo_causal_place_of (state, i, key)])
        continue;
      if (is_shown && shown != seen->copies[i].shown)
        return TRUE;
      shown = seen->copies[i].shown;
      is_shown = TRUE;
    }

  return FALSE;
}

void
quo_causal_finish (QuoCluster *cluster,
                   gpointer    ghost)
{
  QuoCausalGhost *self = ghost;
  const QuoCausal *any = NULL;
  guint64 n_waiting = 0;
  guint64 n_readers = 0;
  guint64 n_divergent = 0;

  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      const QuoCausal *state = quo_cluster_state (cluster, i);

      if (state == NULL || state->records == NULL)
        continue;
      any = state;
      n_waiting += state->waiting->len;
      n_readers += state->readers->len;
    }
  for (guint i = 0; any != NULL && self->list != NULL && i < self->list->len; i++)
    n_divergent += is_divergent (cluster, self, any,
                                 g_ptr_array_index (self->list, i));

  quo_cluster_sample (cluster, MEASURE_DEP_CHECKS,
                      (double) quo_cluster_n_sent (cluster, MESSAGE_DEP_CHECK));
  quo_cluster_sample (cluster, MEASURE_BLOCKED_READS, (double) self->n_blocked);
  quo_cluster_sample (cluster, MEASURE_BLOCKED_AT_END, (double) n_readers);
  quo_cluster_sample (cluster, MEASURE_SESSIONS, (double) self->n_sessions);
  quo_cluster_sample (cluster, MEASURE_CONFLICTS, (double) self->n_conflicts);
  quo_cluster_sample (cluster, MEASURE_DIVERGENT, (double) n_divergent);
  quo_cluster_sample (cluster, MEASURE_WAITING_AT_END, (double) n_waiting);
}

void
quo_causal_clear_ghost (gpointer ghost)
{
  QuoCausalGhost *self = ghost;

  for (guint i = 0; self->arrivals != NULL && i < self->n_centres; i++)
    {
      quo_map_clear_full (&self->arrivals[i], g_free);
      quo_vector_clock_clear (&self->checked[i]);
    }
  g_clear_pointer (&self->checked, g_free);
  quo_map_clear (&self->newest);
  g_clear_pointer (&self->arrivals, g_free);
  quo_map_clear_full (&self->writes, write_free);
  quo_map_clear (&self->keys);
  g_clear_pointer (&self->list, g_ptr_array_unref);
  quo_map_clear (&self->watched);
  g_clear_pointer (&self->all, g_ptr_array_unref);
  g_clear_pointer (&self->is_out, g_free);
}

gsize
quo_causal_ghost_bytes (gconstpointer ghost,
                        gsize         n_nodes)
{
  const QuoCausalGhost *self = ghost;
  gsize seen_size = sizeof (QuoCausalSeen) + self->n_centres * sizeof (QuoCausalCopy);

  return self->n_bytes + quo_map_blocks_bytes (&self->writes, sizeof (QuoCausalWrite))
         + quo_map_blocks_bytes (&self->keys, seen_size);
}
