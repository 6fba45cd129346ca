/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Raft's safety properties (figure 3) and a few more are checked after every step.
 *
 * A check looks at the server that made the step and at what it changed. Logs are
 * compared by the hash of an entry and all before it: where two logs have an entry of
 * the same index and term, that hash must be the same. So a log is known to match as
 * soon as one entry of it does, going back from its end.
 */

#include "protocol/raft/ghost-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
init_ghost (QuoCluster   *cluster,
            QuoRaftGhost *self)
{
  self->n_nodes = quo_cluster_n_nodes (cluster);
  self->nodes = g_new0 (QuoRaftSeen, self->n_nodes);
  self->first = g_array_new (FALSE, FALSE, sizeof (QuoRaftMark));
  self->further = g_array_new (FALSE, FALSE, sizeof (QuoRaftMark));
  self->committed = g_array_new (FALSE, FALSE, sizeof (QuoRaftMark));
  self->appended = g_array_new (FALSE, TRUE, sizeof (QuoRaftAppended));
  self->states = g_array_new (FALSE, TRUE, sizeof (QuoRaftMark));
  self->leader = QUO_NO_NODE;
  for (guint i = 0; i < self->n_nodes; i++)
    self->nodes[i].vote = QUO_NO_NODE;
}

void
quo_raft_clear_ghost (gpointer ghost)
{
  QuoRaftGhost *self = ghost;

  g_clear_pointer (&self->nodes, g_free);
  quo_map_clear (&self->leaders);
  quo_map_clear (&self->stood);
  quo_map_clear (&self->others);
  g_clear_pointer (&self->first, g_array_unref);
  g_clear_pointer (&self->further, g_array_unref);
  g_clear_pointer (&self->committed, g_array_unref);
  g_clear_pointer (&self->appended, g_array_unref);
  g_clear_pointer (&self->states, g_array_unref);
  quo_map_clear (&self->reads);
}

gsize
quo_raft_ghost_bytes (gconstpointer ghost,
                      gsize         n_nodes)
{
  const QuoRaftGhost *self = ghost;

  return n_nodes * sizeof (QuoRaftSeen) + quo_map_bytes (&self->leaders)
         + quo_map_bytes (&self->stood) + quo_map_bytes (&self->others)
         + quo_map_bytes (&self->reads) + quo_array_bytes (self->first)
         + quo_array_bytes (self->committed) + quo_array_bytes (self->appended)
         + quo_array_bytes (self->states) + quo_array_bytes (self->further);
}

static QuoRaftMark *
mark_at (GArray *marks,
         gint64  index)
{
  g_assert (index >= 1 && index <= marks->len);

  return &g_array_index (marks, QuoRaftMark, index - 1);
}

/* The entries of an initial snapshot are committed, but their hashes are unknown. */
static void
inherit_snapshot (QuoRaftGhost  *ghost,
                  const QuoRaft *self)
{
  QuoRaftMark unknown = { -1, 0 };

  while ((gint64) ghost->committed->len < self->log.base)
    g_array_append_val (ghost->committed, unknown);
}

/* Returns a new string that names the server of @known and @self, which may be the same. */
static char *
name_both (QuoCluster *cluster, const QuoRaftMark *known, const QuoRaft *self)
{
  /* Translators: two servers that disagree, or one server at two times. */
  return g_strdup_printf (known->node == self->index ? _("%s (earlier) and %s (now)") : _("%s and %s"),
                          quo_cluster_label (cluster, known->node),
                          quo_cluster_label (cluster, self->index));
}

/* Checks Log Matching for one entry. Returns whether the entry was checked before; then
 * all earlier entries were too. */
static gboolean
match_entry (QuoCluster    *cluster,
             QuoRaftGhost  *ghost,
             const QuoRaft *self,
             gint64         index)
{
  gint64 term = quo_raft_log_term (&self->log, index);
  QuoRaftMark own = { term, quo_raft_log_hash (&self->log, index), self->index };
  gint64 key = quo_map_pair (index, term);
  const QuoRaftMark *known = NULL;

  while ((gint64) ghost->first->len < index)
    {
      QuoRaftMark none = { -1, 0 };

      g_array_append_val (ghost->first, none);
    }

  QuoRaftMark *first = mark_at (ghost->first, index);

  if (first->term == -1)
    {
      *first = own;
      return FALSE;
    }

  if (first->term == term)
    known = first;
  else if (quo_map_contains (&ghost->others, key))
    known = mark_at (ghost->further, quo_map_get (&ghost->others, key));
  else
    {
      g_array_append_val (ghost->further, own);
      quo_map_set (&ghost->others, key, ghost->further->len);
      return FALSE;
    }

  quo_cluster_exercise (cluster, INVARIANT_LOG_MATCHING);
  if (known->hash != own.hash)
    {
      g_autofree char *both = name_both (cluster, known, self);

      quo_cluster_violate (cluster, INVARIANT_LOG_MATCHING,
                           _("the logs of %s differ at or before entry %" PRId64 " of term %" PRId64),
                           both, index, term);
    }

  return TRUE;
}

static void
check_log (QuoCluster        *cluster,
           QuoRaftGhost      *ghost,
           const QuoRaft     *self,
           const QuoRaftSeen *seen)
{
  const QuoRaftLog *log = &self->log;

  if (log->length == seen->length
      && quo_raft_log_hash (log, log->length) == seen->hash)
    return;

  if (ghost->stepped_role == ROLE_LEADER)
    quo_cluster_exercise (cluster, INVARIANT_LEADER_APPEND_ONLY);
  if (seen->role == ROLE_LEADER && ghost->stepped_role == ROLE_LEADER
      && seen->term == self->term
      && (log->length < seen->length
          || (seen->length >= log->base
              && quo_raft_log_hash (log, seen->length) != seen->hash)))
    quo_cluster_violate (cluster, INVARIANT_LEADER_APPEND_ONLY,
                         _("%s, the leader of term %" PRId64 ", changed its log at or before "
                           "entry %" PRId64),
                         quo_cluster_label (cluster, self->index), self->term,
                         seen->length);

  /* The last compacted entry keeps its hash, which covers all earlier entries. */
  for (gint64 index = log->length; index > 0 && index >= log->base; index--)
    if (match_entry (cluster, ghost, self, index))
      break;
}

/* A leader has all entries that earlier terms committed (Leader Completeness). */
static void
check_leader_log (QuoCluster    *cluster,
                  QuoRaftGhost  *ghost,
                  const QuoRaft *self)
{
  gint64 index = ghost->committed->len;

  while (index > 0 && mark_at (ghost->committed, index)->term >= self->term)
    index--;

  /* A snapshot has only committed entries, and the hash of the last covers all. */
  if (index > 0)
    index = MAX (index, MIN (self->log.base, (gint64) ghost->committed->len));

  if (index > 0)
    quo_cluster_exercise (cluster, INVARIANT_LEADER_COMPLETENESS);
  if (index == 0 || mark_at (ghost->committed, index)->term < 0
      || quo_raft_log_hash (&self->log, index) ==
                      mark_at (ghost->committed, index)->hash)
    return;

  quo_cluster_violate (cluster, INVARIANT_LEADER_COMPLETENESS,
                       _("%s is the leader of term %" PRId64 " but is missing committed entries: "
                         "the log was committed up to index %" PRId64 " in term %" PRId64),
                       quo_cluster_label (cluster, self->index), self->term, index,
                       mark_at (ghost->committed, index)->term);
}

static void
check_new_leader (QuoCluster        *cluster,
                  QuoRaftGhost      *ghost,
                  const QuoRaft     *self,
                  const QuoRaftSeen *seen)
{
  if (ghost->stepped_role != ROLE_FOLLOWER && self->term > seen->term && ghost->committed->len > 0)
    quo_cluster_exercise (cluster, INVARIANT_LEADER_COMPLETENESS);
  if (ghost->stepped_role != ROLE_LEADER
      || (seen->role == ROLE_LEADER && seen->term == self->term))
    return;

  const gint64 *other = quo_map_find (&ghost->leaders, self->term);

  /* A leader that does not step down may reach a term for which nobody stood. */
  quo_map_set (&ghost->stood, self->term, TRUE);
  quo_cluster_exercise (cluster, INVARIANT_ELECTION_SAFETY);
  if (other == NULL)
    quo_map_set (&ghost->leaders, self->term, self->index);
  else if (*other != (gint64) self->index)
    quo_cluster_violate (cluster, INVARIANT_ELECTION_SAFETY,
                         _("%s and %s are both leader in term %" PRId64),
                         quo_cluster_label (cluster, (guint) *other),
                         quo_cluster_label (cluster, self->index), self->term);

  check_leader_log (cluster, ghost, self);
}

/* The present leaders of later terms must also have a newly committed entry. */
static void
check_later_leaders (QuoCluster    *cluster,
                     QuoRaftGhost  *ghost,
                     const QuoRaft *self)
{
  for (guint i = 0; i < ghost->n_nodes; i++)
    {
      const QuoRaft *other = quo_cluster_state (cluster, i);

      if (i != self->index && ghost->nodes[i].role == ROLE_LEADER
          && ghost->nodes[i].term > self->term && quo_cluster_is_up (cluster, i))
        check_leader_log (cluster, ghost, other);
    }
}

static void
check_commit (QuoCluster        *cluster,
              QuoRaftGhost      *ghost,
              const QuoRaft     *self,
              const QuoRaftSeen *seen)
{
  gint64 known = MIN (self->applied, (gint64) ghost->committed->len);

  if (self->commit < seen->commit)
    quo_cluster_violate (cluster, INVARIANT_COMMIT_FORWARD,
                         _("the commit index of %s decreased from %" PRId64 " to %" PRId64),
                         quo_cluster_label (cluster, self->index), seen->commit,
                         self->commit);

  if (self->applied <= seen->applied || self->applied > self->log.length)
    return;

  /* The snapshot goes beyond all applied entries. Another invariant has reported the
   * cause. */
  if (known < self->log.base)
    return;

  if (known > 0 && mark_at (ghost->committed, known)->term >= 0
      && quo_raft_log_hash (&self->log, known) !=
                     mark_at (ghost->committed, known)->hash)
    {
      g_autofree char *both = name_both (cluster, mark_at (ghost->committed, known), self);

      quo_cluster_violate (cluster, INVARIANT_STATE_MACHINE_SAFETY,
                           _("%s applied different entries at or before index %" PRId64), both, known);
    }

  quo_cluster_exercise (cluster, INVARIANT_COMMIT_FORWARD);
  quo_cluster_exercise (cluster, INVARIANT_STATE_MACHINE_SAFETY);
  if (self->applied <= known)
    return;

  for (gint64 index = known + 1; index <= self->applied; index++)
    {
      QuoRaftMark mark = { self->term, quo_raft_log_hash (&self->log, index), self->index };

      g_array_append_val (ghost->committed, mark);
    }
  check_later_leaders (cluster, ghost, self);
}

/* A read that is not local sees all that was committed when it began (section 6.4).
 * Numbers of reads begin anew after a crash and overwrite the old ones. */
static void
check_read (QuoCluster        *cluster,
            QuoRaftGhost      *ghost,
            const QuoRaft     *self,
            const QuoRaftFact *fact)
{
  gint64 key = quo_map_pair (self->index, fact->number);
  gint64 least = quo_map_get (&ghost->reads, key);

  if (fact->kind == FACT_READ_BEGAN)
    quo_map_set (&ghost->reads, key, ghost->committed->len);
  else
    quo_map_remove (&ghost->reads, key);
  if (ghost->committed->len > 0)
    quo_cluster_exercise (cluster, INVARIANT_READ_LATEST);
  if (fact->kind == FACT_READ_ANSWERED && fact->applied < least)
    quo_cluster_violate (cluster, INVARIANT_READ_LATEST,
                         _("%s served a stale read at index %" PRId64 "; index %" PRId64 " was "
                           "committed before the read began"),
                         quo_cluster_label (cluster, self->index), fact->applied,
                         least);
}

/* All servers have the same store after the same entry. */
static void
check_state (QuoCluster        *cluster,
             QuoRaftGhost      *ghost,
             const QuoRaft     *self,
             const QuoRaftSeen *seen)
{
  const QuoRaftOptions *options = quo_cluster_options (cluster);
  guint64 hash = self->state_hash == 0 ? 1 : self->state_hash;

  if (options->snapshot_entries == 0 || self->applied <= seen->applied)
    return;

  if ((gint64) ghost->states->len < self->applied)
    g_array_set_size (ghost->states, (guint) self->applied);

  QuoRaftMark *known = mark_at (ghost->states, self->applied);

  if (known->hash != 0)
    quo_cluster_exercise (cluster, INVARIANT_SAME_STATE);
  if (known->hash == 0)
    *known = (QuoRaftMark){ self->term, hash, self->index };
  else if (known->hash != hash)
    {
      g_autofree char *both = name_both (cluster, known, self);

      quo_cluster_violate (cluster, INVARIANT_SAME_STATE,
                           _("%s have different states after applying the entries up to index %" PRId64),
                           both, self->applied);
    }
}

static void
check_vote (QuoCluster    *cluster,
            const QuoRaft *self,
            QuoRaftSeen   *seen)
{
  if (self->promised_vote_term == 0
      || (self->promised_vote_term == seen->vote_term
          && self->promised_vote == seen->vote))
    return;

  quo_cluster_exercise (cluster, INVARIANT_ONE_VOTE);
  if (self->promised_vote_term == seen->vote_term)
    quo_cluster_violate (cluster, INVARIANT_ONE_VOTE,
                         _("%s voted for both %s and %s in term %" PRId64),
                         quo_cluster_label (cluster, self->index),
                         quo_cluster_label (cluster, (guint) seen->vote),
                         quo_cluster_label (cluster, (guint) self->promised_vote),
                         seen->vote_term);

  seen->vote_term = self->promised_vote_term;
  seen->kept_term = self->promised_vote_term;
  seen->vote = self->promised_vote;
}

static void
check_acknowledged (QuoCluster    *cluster,
                    const QuoRaft *self,
                    QuoRaftSeen   *seen)
{
  if (self->acked_term > seen->acked_term)
    {
      seen->acked_term = self->acked_term;
      seen->acked_index = 0;
    }
  if (self->acked_term == seen->acked_term)
    seen->acked_index = MAX (seen->acked_index, self->acked_index);

  if (seen->acked_index > 0)
    quo_cluster_exercise (cluster, INVARIANT_ACKNOWLEDGED_KEPT);
  if (self->term > seen->acked_term || self->log.length >= seen->acked_index)
    return;

  quo_cluster_violate (cluster, INVARIANT_ACKNOWLEDGED_KEPT,
                       _("%s acknowledged entries up to index %" PRId64 " in term %" PRId64 ", "
                         "but its log now ends at index %" PRId64),
                       quo_cluster_label (cluster, self->index), seen->acked_index,
                       seen->acked_term, self->log.length);
  /* The loss is reported only once. */
  seen->acked_index = self->log.length;
}

/* A term never falls. A crash may take it back, but only to that of the last vote. */
static void
check_term (QuoCluster        *cluster,
            const QuoRaft     *self,
            const QuoRaftSeen *seen)
{
  if (seen->term > 0)
    quo_cluster_exercise (cluster, INVARIANT_TERM_FORWARD);
  if (self->term < seen->term)
    quo_cluster_violate (cluster, INVARIANT_TERM_FORWARD,
                         _("the term of %s decreased from %" PRId64 " to %" PRId64),
                         quo_cluster_label (cluster, self->index), seen->term,
                         self->term);
}

static void
remember (const QuoRaftGhost *ghost,
          const QuoRaft      *self,
          QuoRaftSeen        *seen)
{
  seen->term = self->term;
  seen->commit = self->commit;
  seen->applied = self->applied;
  seen->length = self->log.length;
  seen->hash = quo_raft_log_hash (&self->log, self->log.length);
  seen->role = ghost->stepped_role;
}

/* Resets what a server loses in a crash. */
static void
forget (QuoRaftSeen *seen)
{
  seen->term = seen->kept_term;
  seen->commit = 0;
  seen->applied = 0;
  seen->role = ROLE_FOLLOWER;
}

/* A lost disk is a fault, and only its consequences are violations. A second vote in a term is one. */
static void
forget_lost_disk (QuoRaftSeen *seen,
                  guint        n_lost_disks)
{
  if (seen->n_lost_disks == n_lost_disks)
    return;

  seen->n_lost_disks = n_lost_disks;
  seen->kept_term = 0;
  seen->acked_term = 0;
  seen->acked_index = 0;
}

static void
add_count (QuoRaftGhost      *ghost,
           const QuoRaft     *self,
           const QuoRaftFact *fact)
{
  ghost->counts[fact->measure] += fact->number;
  if (fact->measure == MEASURE_ELECTIONS)
    quo_map_set (&ghost->stood, self->term, TRUE);
}

void
quo_raft_check (QuoCluster *cluster,
                gpointer    ghost,
                guint       node)
{
  QuoRaftGhost *self = ghost;

  if (self->nodes == NULL)
    init_ghost (cluster, self);

  QuoRaftSeen *seen = &self->nodes[node];

  if (!quo_cluster_is_up (cluster, node))
    {
      quo_raft_measure_step (cluster, self, NULL, seen);
      forget (seen);
      return;
    }

  const QuoRaft *server = quo_cluster_state (cluster, node);
  guint n_facts;
  const QuoRaftFact *facts = quo_cluster_facts (cluster, QuoRaftFact, &n_facts);

  if (n_facts > 0 && facts[0].kind == FACT_STARTED)
    {
      forget_lost_disk (seen, quo_cluster_n_lost_disks (cluster, node));
      forget (seen);
      if (quo_cluster_now (cluster) == 0)
        inherit_snapshot (self, server);
    }

  self->stepped_role = quo_cluster_role (cluster, node);
  check_term (cluster, server, seen);
  check_vote (cluster, server, seen);
  check_acknowledged (cluster, server, seen);
  check_log (cluster, self, server, seen);
  check_new_leader (cluster, self, server, seen);
  for (guint i = 0; i < n_facts; i++)
    if (facts[i].kind == FACT_COUNTED)
      add_count (self, server, &facts[i]);
    else if (facts[i].kind != FACT_STARTED)
      check_read (cluster, self, server, &facts[i]);
  check_commit (cluster, self, server, seen);
  check_state (cluster, self, server, seen);
  quo_raft_measure_step (cluster, self, server, seen);
  remember (self, server, seen);
}
