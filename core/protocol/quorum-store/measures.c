/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor measures latency and staleness (Bailis et al. 2012), and checks the
 * promises about reads. */

#include "protocol/quorum-store/quorum-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

/* Walks @commits backwards from @position over those acknowledged by @time. Returns
 * NULL at the end. */
static const QuoQuorumCommit *
committed_before (const GArray *commits,
                  QuoTime       time,
                  guint        *position)
{
  while (*position > 0)
    {
      const QuoQuorumCommit *commit = &g_array_index (commits, QuoQuorumCommit,
                                                      --*position);

      if (commit->time <= time)
        return commit;
    }

  return NULL;
}

static gint64
watch_id (gint64 coordinator,
          gint64 id)
{
  return (gint64) (((guint64) coordinator << 44 | (guint64) id) & G_MAXINT64);
}

static void
begin_operation (QuoCluster          *cluster,
                 QuoQuorumGhost      *self,
                 QuoQuorumSeen       *seen,
                 guint                node,
                 const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  guint n_nodes = quo_cluster_n_nodes (cluster);
  gboolean is_watched = fact->kind == FACT_BEGAN_READ && n_nodes <= MAX_PARTS
                        && !quo_quorum_is_siblings (&world);
  guint n_parts = is_watched ? n_nodes : 0;
  QuoQuorumWatch *watch = g_malloc0 (sizeof (QuoQuorumWatch)
                                     + n_parts * sizeof (QuoQuorumPart));
  guint position = seen->begun->len;
  const QuoQuorumCommit *newest;

  if (fact->kind == FACT_BEGAN_READ && n_nodes > MAX_PARTS && !quo_quorum_is_siblings (&world))
    quo_cluster_reach_cap (cluster, node, CAP_PARTS);
  watch->start = quo_cluster_now (cluster);
  watch->n_parts = n_parts;
  g_free (quo_map_steal (&self->watches, watch_id (node, fact->id)));
  quo_map_insert (&self->watches, watch_id (node, fact->id), watch);
  newest = committed_before (seen->begun, watch->start, &position);
  /* No read will ever see a lost write. */
  if (newest == NULL || newest->is_lost || n_parts == 0)
    return;

  watch->has_target = TRUE;
  watch->target = newest->record;
  watch->committed = newest->time;
  for (guint i = 0; i < n_parts; i++)
    watch->parts[i] = (QuoQuorumPart) {
      quo_quorum_covers (&world, &seen->copies[i].now, &watch->target)
        ? watch->committed : QUO_TIME_NEVER,
      QUO_TIME_NEVER,
      FALSE,
    };
  g_ptr_array_add (seen->watches, watch);
}

static void
forget_watch (QuoQuorumGhost *self,
              QuoQuorumSeen  *seen,
              gint64          id,
              QuoQuorumWatch *watch)
{
  if (watch->has_target)
    g_ptr_array_remove (seen->watches, watch);
  g_free (quo_map_steal (&self->watches, id));
}

/* Samples how much later a stale read would have been fresh. That is the least time
 * by which it missed the target at a replica. Returns FALSE while one of its
 * replicas lacks the target. */
static gboolean
sample_visibility (QuoCluster           *cluster,
                   const QuoQuorumWatch *watch)
{
  QuoTime least = QUO_TIME_NEVER;

  g_assert (watch->has_target && watch->is_finished);

  for (guint i = 0; i < watch->n_parts; i++)
    {
      const QuoQuorumPart *part = &watch->parts[i];

      if (!part->is_responder || part->served == QUO_TIME_NEVER)
        continue;
      if (part->arrived == QUO_TIME_NEVER)
        return FALSE;
      least = MIN (least, part->arrived - part->served);
    }

  least += watch->start - watch->committed;
  quo_cluster_sample (cluster, MEASURE_T_VISIBILITY, (double) MAX (0, least));

  return TRUE;
}

/* Tells the watched reads that a replica's copy has changed. */
void
quo_quorum_watch_copy (QuoCluster    *cluster,
                       QuoQuorumSeen *seen,
                       guint          node)
{
  for (guint i = seen->watches->len; i > 0; i--)
    {
      QuoQuorumWatch *watch = g_ptr_array_index (seen->watches, i - 1);
      QuoQuorumPart *part = &watch->parts[node];

      g_assert (node < watch->n_parts);
      if (part->arrived == QUO_TIME_NEVER
          && quo_quorum_compare (&seen->copies[node].now, &watch->target) >= 0)
        part->arrived = quo_cluster_now (cluster);
      if (watch->is_finished && sample_visibility (cluster, watch))
        {
          g_ptr_array_remove_index (seen->watches, i - 1);
          g_free (watch);
        }
    }
}

static void
unref_array (gpointer array)
{
  if (array != NULL)
    g_array_unref (array);
}

/* A deletion has no dot, so no read counts as having missed it. */
static void
commit_sibling (QuoQuorumSeen         *seen,
                const QuoQuorumCommit *commit)
{
  guint writer = commit->dot.node_index;
  guint position;
  GArray *own;

  if (commit->dot.n == 0)
    return;

  if (seen->writers == NULL)
    seen->writers = g_ptr_array_new_with_free_func (unref_array);
  if (seen->writers->len <= writer)
    g_ptr_array_set_size (seen->writers, (int) writer + 1);
  if (seen->writers->pdata[writer] == NULL)
    seen->writers->pdata[writer] = g_array_new (FALSE, FALSE,
                                                sizeof (QuoQuorumCommit));
  own = seen->writers->pdata[writer];
  position = own->len;
  while (position > 0
         && g_array_index (own, QuoQuorumCommit, position - 1).dot.n
            > commit->dot.n)
    position--;
  g_array_insert_val (own, position, *commit);
}

/* Returns how many commits have a stamp that is not above that of @record. */
static guint
position_by_stamp (const GArray          *commits,
                   const QuoQuorumRecord *record)
{
  guint position = commits->len;

  while (position > 0
         && quo_quorum_compare (&g_array_index (commits, QuoQuorumCommit,
                                                position - 1).record, record) > 0)
    position--;

  return position;
}

/* A write is hidden if an earlier, finished write has a later stamp. */
static gboolean
is_hidden (const QuoQuorumSeen   *seen,
           const QuoQuorumCommit *commit,
           guint                  position)
{
  for (guint i = position; i < seen->commits->len; i++)
    if (g_array_index (seen->commits, QuoQuorumCommit, i).time < commit->began)
      return TRUE;

  return FALSE;
}

static void
commit (QuoCluster          *cluster,
        QuoQuorumGhost      *self,
        QuoQuorumSeen       *seen,
        const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  QuoQuorumCommit commit = {
    fact->record, fact->dot,
    quo_cluster_op_began (cluster, fact->client, fact->serial),
    quo_cluster_now (cluster), FALSE, fact->n_needed, fact->n_homes,
    fact->is_promised
  };
  guint position;

  if (quo_quorum_is_siblings (&world))
    {
      seen->n_commits++;
      commit_sibling (seen, &commit);
      return;
    }
  position = position_by_stamp (seen->commits, &commit.record);
  /* The client has given up, or another coordinator has answered it. */
  if (commit.began == QUO_TIME_NEVER
      || (position > 0
          && quo_quorum_compare (&g_array_index (seen->commits, QuoQuorumCommit,
                                                 position - 1).record,
                                 &commit.record) == 0))
    return;

  g_assert (seen->begun->len == seen->commits->len && commit.began <= commit.time);
  seen->n_commits++;
  commit.is_lost = is_hidden (seen, &commit, position);
  self->n_lost += commit.is_lost;
  g_array_insert_val (seen->commits, position, commit);
  position = seen->begun->len;
  while (position > 0
         && g_array_index (seen->begun, QuoQuorumCommit, position - 1).began
            > commit.began)
    position--;
  g_array_insert_val (seen->begun, position, commit);
  self->n_bytes += 2 * sizeof commit;
}

/* A read missed so many writes, and the first of them was acknowledged at @since. */
typedef struct
{
  guint    n_missed;
  QuoTime  since;
  gboolean is_broken; /* the quorums had promised one of them */
} Staleness;

static void
miss (Staleness             *staleness,
      const QuoQuorumCommit *commit)
{
  staleness->n_missed++;
  staleness->since = MIN (staleness->since, commit->time);
}

/* Strict quorums overlap if R + W > N (Gifford 1979). */
static gboolean
must_overlap (const QuoQuorumCommit *commit,
              const QuoQuorumFact   *read)
{
  return read->is_promised && commit->is_promised
         && commit->n_needed + read->n_needed > commit->n_homes;
}

/* Counts the acknowledged writes that the answer's context does not cover. */
static void
look_back_at_siblings (QuoCluster           *cluster,
                       const QuoQuorumSeen  *seen,
                       const QuoQuorumWatch *watch,
                       const QuoQuorumFact  *fact,
                       Staleness            *ret_staleness)
{
  QuoQuorumWorld world = { NULL, cluster };
  g_autoptr (QuoVersions) versions = quo_quorum_decode (&world, &fact->record);
  const QuoVersionVector *context = quo_versions_get_context (versions);

  for (guint i = 0; seen->writers != NULL && i < seen->writers->len; i++)
    {
      const GArray *own = seen->writers->pdata[i];

      for (guint k = own != NULL ? own->len : 0; k > 0; k--)
        {
          const QuoQuorumCommit *commit = &g_array_index (own, QuoQuorumCommit,
                                                          k - 1);

          if (quo_vector_clock_covers (context, i, commit->dot.n))
            break;
          if (commit->time > watch->start)
            continue;
          miss (ret_staleness, commit);
          ret_staleness->is_broken |= must_overlap (commit, fact);
        }
    }
}

/* Returns the acknowledged write of a record, or NULL if no client was told of it. */
static const QuoQuorumCommit *
commit_of (const QuoQuorumSeen   *seen,
           const QuoQuorumRecord *record)
{
  guint position = position_by_stamp (seen->commits, record);

  if (position == 0)
    return NULL;

  const QuoQuorumCommit *commit = &g_array_index (seen->commits, QuoQuorumCommit,
                                                  position - 1);

  return quo_quorum_compare (&commit->record, record) == 0 ? commit : NULL;
}

/* Checks whether the read has missed a later stamp although the quorums overlap. */
static void
look_for_gap (const QuoQuorumSeen  *seen,
              const QuoQuorumWatch *watch,
              const QuoQuorumFact  *fact,
              Staleness            *staleness)
{
  guint position = seen->commits->len;
  const QuoQuorumCommit *commit;

  while ((commit = committed_before (seen->commits, watch->start, &position)) != NULL)
    {
      if (quo_quorum_compare (&commit->record, &fact->record) <= 0
          /* A deletion that is forgotten reads like one that is remembered. */
          || (quo_quorum_is_nothing (&fact->record)
              && quo_quorum_is_tombstone (&commit->record)))
        return;
      staleness->is_broken |= must_overlap (commit, fact);
    }
}

/* Staleness follows real time, not stamps. A read has missed a write that began
 * after the returned write ended, and that ended before the read began. */
static void
look_back (QuoCluster           *cluster,
           const QuoQuorumSeen  *seen,
           const QuoQuorumWatch *watch,
           const QuoQuorumFact  *fact,
           Staleness            *ret_staleness)
{
  QuoQuorumWorld world = { NULL, cluster };
  guint position = seen->begun->len;
  gboolean is_old = fact->record.stamp == 0;
  const QuoQuorumCommit *returned;
  const QuoQuorumCommit *commit;

  *ret_staleness = (Staleness) { 0, QUO_TIME_NEVER, FALSE };
  if (quo_quorum_is_siblings (&world))
    {
      look_back_at_siblings (cluster, seen, watch, fact, ret_staleness);
      return;
    }

  look_for_gap (seen, watch, fact, ret_staleness);
  returned = commit_of (seen, &fact->record);
  if (returned == NULL && !is_old)
    return;
  while ((commit = committed_before (seen->begun, watch->start, &position)) != NULL)
    {
      if ((!is_old && commit->began <= returned->time)
          || (quo_quorum_is_nothing (&fact->record)
              && quo_quorum_is_tombstone (&commit->record)))
        return;
      miss (ret_staleness, commit);
    }
}

static void
sample_staleness (QuoCluster           *cluster,
                  const QuoQuorumWatch *watch,
                  const Staleness      *staleness)
{
  static const struct { guint measure; guint k; } within[] = {
    { MEASURE_WITHIN_2, 2 }, { MEASURE_WITHIN_3, 3 }, { MEASURE_WITHIN_5, 5 },
    { MEASURE_WITHIN_10, 10 }
  };
  guint n = staleness->n_missed;

  g_assert (n == 0 || staleness->since <= watch->start);

  quo_cluster_sample (cluster, MEASURE_FRESH, n == 0);
  quo_cluster_sample (cluster, MEASURE_STALENESS,
                      n > 0 ? (double) (watch->start - staleness->since) : 0);
  quo_cluster_sample (cluster, MEASURE_K_STALENESS, n);
  for (guint i = 0; i < G_N_ELEMENTS (within); i++)
    quo_cluster_sample (cluster, within[i].measure, n < within[i].k);
}

/* Returns whether the write of @older was acknowledged before that of @newer began. */
static gboolean
is_replaced_by (const QuoQuorumSeen   *seen,
                const QuoQuorumRecord *older,
                const QuoQuorumRecord *newer)
{
  const QuoQuorumCommit *one = commit_of (seen, older);
  const QuoQuorumCommit *two = commit_of (seen, newer);

  return one != NULL && two != NULL && one->time < two->began;
}

/* Checks that no earlier read has returned a newer record. */
static void
check_order (QuoCluster           *cluster,
             QuoQuorumGhost       *self,
             QuoQuorumSeen        *seen,
             const QuoQuorumWatch *watch,
             guint                 node,
             const QuoQuorumFact  *fact)
{
  const QuoQuorumOptions *options = quo_cluster_options (cluster);
  QuoQuorumReturned now = { fact->record, quo_cluster_now (cluster) };
  const QuoQuorumReturned *last = NULL;
  gboolean is_less;

  for (guint i = seen->returned->len; i > 0 && last == NULL; i--)
    {
      const QuoQuorumReturned *other = &g_array_index (seen->returned,
                                                       QuoQuorumReturned, i - 1);

      if (other->ended <= watch->start)
        last = other;
    }
  if (seen->returned->len > 0)
    quo_cluster_exercise (cluster, INVARIANT_READ_ORDER);
  is_less = last != NULL && quo_quorum_compare (&now.record, &last->record) < 0
            && !(quo_quorum_is_nothing (&now.record)
                 && quo_quorum_is_tombstone (&last->record));
  if (is_less || (last != NULL && is_replaced_by (seen, &now.record, &last->record)))
    self->n_inversions++;
  if (is_less && options->has_write_back && fact->is_promised
      && quo_quorum_needed (options, FALSE, options->write_level, fact->n_homes, fact->n_homes)
         + fact->n_needed > fact->n_homes)
    quo_cluster_violate (cluster, INVARIANT_READ_ORDER,
                         _("%s returned “%s” for %s after an earlier read had returned the "
                           "newer value “%s”"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, now.record.value),
                         quo_cluster_text (cluster, fact->key),
                         quo_cluster_text (cluster, last->record.value));

  if (seen->returned->len == 0
      || quo_quorum_compare (&now.record,
                             &g_array_index (seen->returned, QuoQuorumReturned,
                                             seen->returned->len - 1).record) > 0)
    {
      g_array_append_val (seen->returned, now);
      self->n_bytes += sizeof now;
    }
}

static void
end_read (QuoCluster          *cluster,
          QuoQuorumGhost      *self,
          QuoQuorumSeen       *seen,
          guint                node,
          QuoQuorumWatch      *watch,
          const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  gint64 id = watch_id (node, fact->id);
  Staleness staleness;

  look_back (cluster, seen, watch, fact, &staleness);
  quo_cluster_sample (cluster, MEASURE_READ_LATENCY,
                      (double) (quo_cluster_now (cluster) - watch->start));
  quo_cluster_sample (cluster, MEASURE_SIBLINGS,
                      quo_quorum_n_values (&world, &fact->record));
  if (seen->n_commits > 0)
    sample_staleness (cluster, watch, &staleness);
  if (seen->n_commits > 0)
    quo_cluster_exercise (cluster, INVARIANT_OVERLAP);
  if (staleness.is_broken)
    quo_cluster_violate (cluster, INVARIANT_OVERLAP,
                         _("%s returned the stale value “%s” for key %s; the number of "
                           "acknowledged writes that the read missed is %u"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, fact->record.value),
                         quo_cluster_text (cluster, fact->key), staleness.n_missed);
  if (!quo_quorum_is_siblings (&world))
    check_order (cluster, self, seen, watch, node, fact);

  watch->is_finished = TRUE;
  if (watch->has_target && staleness.n_missed == 0)
    quo_cluster_sample (cluster, MEASURE_T_VISIBILITY, 0);
  else if (watch->has_target && !sample_visibility (cluster, watch))
    {
      /* The key's list owns the watch until the target arrives. */
      quo_map_remove (&self->watches, id);
      return;
    }
  forget_watch (self, seen, id, watch);
}

void
quo_quorum_watch (QuoCluster          *cluster,
                  QuoQuorumGhost      *self,
                  QuoQuorumSeen       *seen,
                  guint                node,
                  const QuoQuorumFact *fact)
{
  gboolean is_served = fact->kind == FACT_SERVED;
  gint64 id = watch_id (is_served ? fact->peer : node, fact->id);
  QuoQuorumWatch *watch = quo_map_lookup (&self->watches, id);

  if (fact->kind == FACT_BEGAN_READ || fact->kind == FACT_BEGAN_WRITE)
    {
      begin_operation (cluster, self, seen, node, fact);
      return;
    }
  if (fact->kind == FACT_WROTE)
    commit (cluster, self, seen, fact);
  if (watch == NULL)
    return;

  switch (fact->kind)
    {
    case FACT_WROTE:
      quo_cluster_sample (cluster, MEASURE_WRITE_LATENCY,
                          (double) (quo_cluster_now (cluster) - watch->start));
      forget_watch (self, seen, id, watch);
      break;
    case FACT_SERVED:
      if (node < watch->n_parts)
        watch->parts[node].served = MIN (watch->parts[node].served,
                                         quo_cluster_now (cluster));
      break;
    case FACT_ANSWERED_BY:
      if (fact->peer < watch->n_parts)
        watch->parts[fact->peer].is_responder = TRUE;
      break;
    case FACT_READ:
      end_read (cluster, self, seen, node, watch, fact);
      break;
    case FACT_GAVE_UP:
    default:
      forget_watch (self, seen, id, watch);
      break;
    }
}

/* Compares the key's replicas that are up. A deletion reads like nothing at all. */
static gboolean
is_divergent (QuoCluster          *cluster,
              const QuoQuorumSeen *seen)
{
  QuoQuorumWorld world = { NULL, cluster };
  const QuoQuorumRecord *first = NULL;
  g_autofree guint *nodes = NULL;
  guint n_homes = quo_quorum_n_replicas (quo_cluster_options (cluster),
                                         quo_cluster_n_nodes (cluster));

  quo_quorum_preference (&world, seen->key, &nodes);
  for (guint i = 0; i < n_homes; i++)
    {
      const QuoQuorumRecord *here = &seen->copies[nodes[i]].now;

      if (quo_cluster_state (cluster, nodes[i]) == NULL)
        continue;
      if (first != NULL && !(first->value == 0 && here->value == 0)
          && (first->value != here->value || first->stamp != here->stamp
              || first->node != here->node || first->version != here->version))
        return TRUE;
      first = here;
    }

  return FALSE;
}

void
quo_quorum_finish (QuoCluster *cluster,
                   gpointer    ghost)
{
  QuoQuorumGhost *self = ghost;
  guint64 n_messages = 0;
  guint n_divergent = 0;

  quo_each_pointer (const QuoQuorumSeen, seen, self->list)
    n_divergent += is_divergent (cluster, seen);
  for (guint i = 0; i < N_MESSAGES; i++)
    n_messages += quo_cluster_n_sent (cluster, i);

  quo_cluster_sample (cluster, MEASURE_INVERSIONS, (double) self->n_inversions);
  quo_cluster_sample (cluster, MEASURE_LOST_WRITES, (double) self->n_lost);
  quo_cluster_sample (cluster, MEASURE_DIVERGENT, n_divergent);
  quo_cluster_sample (cluster, MEASURE_REPAIRS,
                      (double) quo_cluster_n_sent (cluster, MESSAGE_REPAIR));
  quo_cluster_sample (cluster, MEASURE_HINTS,
                      (double) quo_cluster_n_sent (cluster, MESSAGE_HANDOFF));
  quo_cluster_sample (cluster, MEASURE_MESSAGES, (double) n_messages);
}
