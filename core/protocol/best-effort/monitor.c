/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor checks the few promises of a cache, and takes the figures of a run. */

#include "protocol/best-effort/cache-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
view_clear (QuoCacheView *self)
{
  quo_map_clear (&self->since);
  quo_map_clear (&self->newest);
  quo_map_clear (&self->invalidated);
  quo_map_clear (&self->arrived);
}

static void
view_count (QuoCacheGhost *self,
            QuoCacheView  *view)
{
  gsize n = view->since.len + view->newest.len + view->invalidated.len + view->arrived.len;

  self->n_view_bytes -= view->n_bytes;
  view->n_bytes = n * 2 * sizeof (gint64);
  self->n_view_bytes += view->n_bytes;
}

static void
ghost_init (QuoCluster    *cluster,
            QuoCacheGhost *self)
{
  guint n = quo_cluster_n_nodes (cluster);

  self->records = g_array_new (FALSE, FALSE, sizeof (QuoCacheRecord));
  self->n_views = n;
  self->views = g_new0 (QuoCacheView, n);
}

static QuoCacheRecord *
record_at (const QuoCacheGhost *self,
           gint64               place)
{
  g_assert (place <= self->records->len);

  return place > 0 ? &g_array_index (self->records, QuoCacheRecord, place - 1) : NULL;
}

static QuoCacheRecord *
record_of (const QuoCacheGhost   *self,
           const QuoCacheVersion *version)
{
  QuoCacheRecord *record =
    record_at (self, quo_map_get (&self->by_id, quo_cache_id (version)));

  return record != NULL && record->version.key == version->key ? record : NULL;
}

static void
written (QuoCluster            *cluster,
         QuoCacheGhost         *self,
         const QuoCacheVersion *version)
{
  QuoTime now = quo_cluster_now (cluster);
  QuoCacheRecord record = { *version, now, QUO_TIME_NEVER };

  /* A restarted origin tells of the writes on its disk again. */
  if (record_of (self, version) != NULL)
    return;

  QuoCacheRecord *before = record_at (self,
                                      quo_map_get (&self->latest, version->key));
  g_assert (before == NULL || before->superseded == QUO_TIME_NEVER);
  if (before != NULL)
    before->superseded = now;
  g_array_append_val (self->records, record);
  if (before == NULL)
    quo_map_set (&self->first_of, version->key, self->records->len);
  quo_map_set (&self->by_id, quo_cache_id (version), self->records->len);
  quo_map_set (&self->latest, version->key, self->records->len);
  quo_map_set (&self->values, quo_map_pair (version->key, version->value), 1);
}

static void
stored (QuoCluster         *cluster,
        QuoCacheView       *view,
        const QuoCacheFact *fact,
        guint               node)
{
  const QuoCacheOptions *options = quo_cluster_options (cluster);
  const QuoCacheVersion *version = &fact->version;
  gint64 pair = quo_map_pair (version->key, version->writer);
  gint64 newest = quo_map_get (&view->newest, pair);
  gint64 invalidated = quo_map_get (&view->invalidated, version->key);

  if (options->order == ORDER_NEWEST && newest > 0)
    quo_cluster_exercise (cluster, INVARIANT_NEWEST_WINS);
  if (options->order == ORDER_NEWEST && version->sequence < newest)
    quo_cluster_violate (cluster, INVARIANT_NEWEST_WINS,
                         _("%s applied update #%" PRId64 " to key %s after the newer update "
                           "#%" PRId64 " from the same writer"),
                         quo_cluster_label (cluster, node), version->sequence,
                         quo_cluster_text (cluster, version->key), newest);
  if (options->leases && fact->is_fill)
    quo_cluster_exercise (cluster, INVARIANT_LEASE_RESPECTED);
  if (options->leases && fact->is_fill && version->sequence < invalidated)
    quo_cluster_violate (cluster, INVARIANT_LEASE_RESPECTED,
                         _("%s cached version #%" PRId64 " of key %s after receiving the "
                           "invalidation for version #%" PRId64),
                         quo_cluster_label (cluster, node), version->sequence,
                         quo_cluster_text (cluster, version->key), invalidated);
  quo_map_set (&view->newest, pair, MAX (newest, version->sequence));
  quo_map_set (&view->since, version->key, fact->clock);
}

/* A copy's age counts on the cache's own clock, from the fetch or the update. */
static void
check_time (QuoCluster         *cluster,
            const QuoCacheView *view,
            const QuoCacheFact *fact,
            guint               node)
{
  const QuoCacheOptions *options = quo_cluster_options (cluster);
  gint64 key = fact->version.key;
  gboolean is_nothing = fact->version.value == 0;
  QuoTime life = is_nothing ? options->negative_time_to_live
                            : options->time_to_live;

  if (!quo_map_contains (&view->since, key) || fact->is_marked
      || (life == 0 && !is_nothing))
    return;

  QuoTime age = fact->clock - quo_map_get (&view->since, key);
  quo_cluster_exercise (cluster, is_nothing ? INVARIANT_NEGATIVE_EXPIRES : INVARIANT_WITHIN_TTL);
  if (age >= life)
    quo_cluster_violate (cluster, is_nothing ? INVARIANT_NEGATIVE_EXPIRES
                                             : INVARIANT_WITHIN_TTL,
                         _("%s served %s from an entry that is %g s old without marking it as "
                           "stale; the limit is %g s"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, key), (double) age / 1e9,
                         (double) life / 1e9);
}

/* Returns how long ago the version was replaced, or 0 if it is the latest. */
static QuoTime
staleness (QuoCluster            *cluster,
           const QuoCacheGhost   *self,
           const QuoCacheVersion *version)
{
  QuoTime now = quo_cluster_now (cluster);
  const QuoCacheRecord *record = record_of (self, version);

  if (record != NULL)
    return record->superseded == QUO_TIME_NEVER ? 0 : now - record->superseded;
  /* Nothing was there before the first write. */
  record = record_at (self, quo_map_get (&self->first_of, version->key));

  return record != NULL ? now - record->at : 0;
}

static void
answered (QuoCluster         *cluster,
          QuoCacheGhost      *self,
          const QuoCacheFact *fact,
          const QuoCache     *state)
{
  const QuoCacheVersion *version = &fact->version;
  gint64 value = quo_map_pair (version->key, version->value);

  quo_cluster_exercise (cluster, INVARIANT_NOTHING_INVENTED);
  if (version->value != 0 && !quo_map_contains (&self->values, value))
    quo_cluster_violate (cluster, INVARIANT_NOTHING_INVENTED,
                         _("%s returned %s = %s, which was never written"),
                         quo_cluster_label (cluster, state->index),
                         quo_cluster_text (cluster, version->key),
                         quo_cluster_text (cluster, version->value));

  self->n_answers++;
  self->n_marked += fact->is_marked;
  quo_cluster_sample (cluster, MEASURE_STALENESS,
                      (double) staleness (cluster, self, version));
  quo_cluster_sample (cluster, MEASURE_READ_LATENCY, (double) fact->waited);
  if (!quo_cache_is_cache (quo_cluster_role (cluster, state->index)))
    return;
  self->n_reads++;
  self->n_hits += fact->is_hit && fact->waited == 0;
  if (fact->is_hit)
    check_time (cluster, &self->views[state->index], fact, state->index);
}

static void
follow (QuoCluster     *cluster,
        QuoCacheGhost  *self,
        const QuoCache *state)
{
  QuoCacheView *view = &self->views[state->index];

  quo_each_fact (QuoCacheFact, fact, cluster)
    switch (fact->kind)
      {
      case FACT_WRITTEN:
        written (cluster, self, &fact->version);
        break;
      case FACT_ARRIVED:
        /* A message that the network has duplicated counts once. */
        self->n_arrived += quo_map_set (&view->arrived, quo_cache_id (&fact->version), 1);
        break;
      case FACT_IGNORED:
        self->n_ignored++;
        break;
      case FACT_STORED:
        stored (cluster, view, fact, state->index);
        break;
      case FACT_INVALIDATED:
        quo_map_set (&view->invalidated, fact->version.key,
                     MAX (fact->version.sequence,
                          quo_map_get (&view->invalidated, fact->version.key)));
        break;
      case FACT_ANSWERED:
      default:
        answered (cluster, self, fact, state);
        break;
      }
}

void
quo_cache_check (QuoCluster *cluster,
                 gpointer    ghost,
                 guint       node)
{
  QuoCacheGhost *self = ghost;
  const QuoCache *state = quo_cluster_state (cluster, node);

  if (self->records == NULL)
    ghost_init (cluster, self);
  if (state == NULL || state->copies == NULL)
    {
      /* A node that is down has forgotten what it was told. */
      quo_map_clear (&self->views[node].since);
      quo_map_clear (&self->views[node].newest);
      quo_map_clear (&self->views[node].invalidated);
      return;
    }
  follow (cluster, self, state);
  view_count (self, &self->views[node]);
}

/* Returns whether a node would answer some read at once, but not with the latest
 * write. A peer that lacks the key does so too. */
static gboolean
differs (QuoCluster          *cluster,
         const QuoCacheGhost *self,
         const QuoCache      *state)
{
  gint64 key, place;

  for (guint at = 0; quo_map_next (&self->latest, &at, &key, &place);)
    {
      const QuoCacheRecord *latest = record_at (self, place);
      const QuoCacheCopy *copy = quo_cache_find (state, key);

      if (copy == NULL
          ? quo_cluster_role (cluster, state->index) == ROLE_PEER
          : copy->until > quo_cluster_now (cluster)
            && copy->version.value != latest->version.value)
        return TRUE;
    }

  return FALSE;
}

void
quo_cache_finish (QuoCluster *cluster,
                  gpointer    ghost)
{
  QuoCacheGhost *self = ghost;
  double n_sent = (double) quo_cluster_n_sent (cluster, MESSAGE_UPDATE)
                  + (double) quo_cluster_n_sent (cluster, MESSAGE_INVALIDATE);
  guint n_different = 0;

  if (self->records == NULL)
    return;

  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      const QuoCache *state = quo_cluster_state (cluster, i);

      if (state != NULL && state->copies != NULL && quo_cluster_is_up (cluster, i))
        n_different += differs (cluster, self, state);
    }
  quo_cluster_sample (cluster, MEASURE_DIVERGENT_REPLICAS, n_different);
  quo_cluster_sample (cluster, MEASURE_FETCHES,
                      (double) quo_cluster_n_sent (cluster, MESSAGE_FETCH));
  quo_cluster_sample (cluster, MEASURE_IGNORED_UPDATES, (double) self->n_ignored);
  if (n_sent > 0)
    quo_cluster_sample (cluster, MEASURE_LOST_UPDATES,
                        1 - (double) self->n_arrived / n_sent);
  if (self->n_reads > 0)
    quo_cluster_sample (cluster, MEASURE_HIT_RATIO,
                        (double) self->n_hits / (double) self->n_reads);
  if (self->n_answers > 0)
    quo_cluster_sample (cluster, MEASURE_STALE_ANSWERS,
                        (double) self->n_marked / (double) self->n_answers);
}

void
quo_cache_clear_ghost (gpointer ghost)
{
  QuoCacheGhost *self = ghost;

  g_clear_pointer (&self->records, g_array_unref);
  quo_map_clear (&self->by_id);
  quo_map_clear (&self->latest);
  quo_map_clear (&self->first_of);
  quo_map_clear (&self->values);
  for (guint i = 0; i < self->n_views; i++)
    view_clear (&self->views[i]);
  g_clear_pointer (&self->views, g_free);
}

gsize
quo_cache_ghost_bytes (gconstpointer ghost,
                       gsize         n_nodes)
{
  const QuoCacheGhost *self = ghost;

  return n_nodes * sizeof (QuoCacheView) + self->n_view_bytes
         + quo_array_bytes (self->records) + quo_map_bytes (&self->by_id)
         + quo_map_bytes (&self->latest) + quo_map_bytes (&self->first_of)
         + quo_map_bytes (&self->values);
}
