/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/atomic-commit/watch.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static QuoCommitWatch *
watch (QuoCluster     *cluster,
       QuoCommitGhost *ghost,
       gint64          id)
{
  if (ghost->watches == NULL)
    ghost->watches = g_ptr_array_new_with_free_func (g_free);

  QuoCommitWatch *self = quo_map_lookup (&ghost->transactions, id);
  if (self != NULL)
    return self;

  self = g_malloc0 (sizeof (QuoCommitWatch)
                    + quo_cluster_n_nodes (cluster) * sizeof (QuoCommitMark));
  self->id = id;
  self->began_at = QUO_TIME_NEVER;
  self->committer = QUO_NO_NODE;
  self->aborter = QUO_NO_NODE;
  quo_map_insert (&ghost->transactions, self->id, self);
  g_ptr_array_add (ghost->watches, self);

  return self;
}

static void
check_unanimity (QuoCluster             *cluster,
                 QuoCommitWatch         *self,
                 const QuoCommitWatcher *watcher,
                 guint                   node)
{
  guint n_nodes = quo_cluster_n_nodes (cluster);

  for (guint i = 0; i < n_nodes; i++)
    if (watcher->is_voter (cluster, i)
        && self->marks[i].vote != QUO_COMMIT_VOTE_YES
        && self->marks[i].vote != QUO_COMMIT_VOTE_READ)
      {
        quo_cluster_violate (cluster, QUO_COMMIT_INVARIANT_UNANIMITY,
                             _("%s committed transaction %" PRId64 " although %s has not voted "
                               "YES"),
                             quo_cluster_label (cluster, node), self->id,
                             quo_cluster_label (cluster, i));
        return;
      }
}

static void
decided (QuoCluster        *cluster,
         QuoCommitWatch    *self,
         guint              node,
         QuoCommitDecision  decision)
{
  QuoCommitMark *mark = &self->marks[node];
  gboolean is_commit = decision == QUO_COMMIT_DECISION_COMMIT;
  gint *first = is_commit ? &self->committer : &self->aborter;

  quo_cluster_exercise (cluster, QUO_COMMIT_INVARIANT_STABILITY);
  if (mark->decision == decision)
    return;

  if (mark->decision != QUO_COMMIT_DECISION_NONE)
    quo_cluster_violate (cluster, QUO_COMMIT_INVARIANT_STABILITY,
                         is_commit
                         ? _("%s committed transaction %" PRId64 " after aborting it")
                         : _("%s aborted transaction %" PRId64 " after committing it"),
                         quo_cluster_label (cluster, node), self->id);
  else if (mark->vote == QUO_COMMIT_VOTE_YES)
    quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_BLOCKING_WINDOW,
                        (double) (quo_cluster_now (cluster) - mark->voted_at));
  if (is_commit && *first == QUO_NO_NODE && self->began_at != QUO_TIME_NEVER)
    quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_COMMIT_LATENCY,
                        (double) (quo_cluster_now (cluster) - self->began_at));

  mark->decision = decision;
  if (*first == QUO_NO_NODE)
    *first = (gint) node;
  if (self->committer != QUO_NO_NODE && self->aborter != QUO_NO_NODE)
    quo_cluster_violate (cluster, QUO_COMMIT_INVARIANT_ATOMICITY,
                         _("transaction %" PRId64 " is committed at %s and aborted at %s"),
                         self->id,
                         quo_cluster_label (cluster, (guint) self->committer),
                         quo_cluster_label (cluster, (guint) self->aborter));
}

/* A vote in the log counts even if it was given before the run or before a crash. */
static void
note_earlier_vote (QuoCluster             *cluster,
                   QuoCommitWatch         *self,
                   const QuoCommitWatcher *watcher,
                   guint                   node)
{
  QuoCommitMark *mark = &self->marks[node];

  if (mark->vote != QUO_COMMIT_VOTE_NONE || !watcher->is_voter (cluster, node))
    return;

  mark->vote = QUO_COMMIT_VOTE_YES;
  mark->voted_at = quo_cluster_now (cluster);
  mark->n_lost_disks = quo_cluster_n_lost_disks (cluster, node);
}

static gboolean
is_told (QuoCluster *cluster,
         gint64      id)
{
  quo_each_fact (QuoCommitFact, fact, cluster)
    if (fact->transaction == id)
      return TRUE;

  return FALSE;
}

/* A node that voted YES must still know that after a crash, unless it has lost its disk. */
static void
check_memory (QuoCluster     *cluster,
              QuoCommitGhost *ghost,
              guint           node)
{
  quo_each_pointer (QuoCommitWatch, self, ghost->watches)
    {
      if (self->marks[node].vote == QUO_COMMIT_VOTE_YES)
        quo_cluster_exercise (cluster, QUO_COMMIT_INVARIANT_DURABLE_VOTE);
      self->marks[node].was_away = TRUE;
      if (self->marks[node].vote == QUO_COMMIT_VOTE_YES
          && self->marks[node].decision == QUO_COMMIT_DECISION_NONE
          && self->marks[node].n_lost_disks == quo_cluster_n_lost_disks (cluster, node)
          && !is_told (cluster, self->id))
        quo_cluster_violate (cluster, QUO_COMMIT_INVARIANT_DURABLE_VOTE,
                             _("%s voted YES on transaction %" PRId64 " but lost the vote when "
                               "it restarted"),
                             quo_cluster_label (cluster, node), self->id);
    }
}

static void
follow (QuoCluster             *cluster,
        QuoCommitWatch         *self,
        const QuoCommitWatcher *watcher,
        const QuoCommitFact    *fact,
        guint                   node)
{
  /* From the first vote on, a node could decide wrongly. */
  if (fact->kind != QUO_COMMIT_FACT_BEGAN)
    {
      quo_cluster_exercise (cluster, QUO_COMMIT_INVARIANT_ATOMICITY);
      quo_cluster_exercise (cluster, QUO_COMMIT_INVARIANT_UNANIMITY);
    }
  switch (fact->kind)
    {
    case QUO_COMMIT_FACT_BEGAN:
      self->began_at = quo_cluster_now (cluster);
      break;
    case QUO_COMMIT_FACT_VOTED_YES:
      self->marks[node].vote = QUO_COMMIT_VOTE_YES;
      self->marks[node].voted_at = quo_cluster_now (cluster);
      self->marks[node].n_lost_disks = quo_cluster_n_lost_disks (cluster, node);
      break;
    case QUO_COMMIT_FACT_VOTED_NO:
      self->marks[node].vote = QUO_COMMIT_VOTE_NO;
      break;
    case QUO_COMMIT_FACT_VOTED_READ:
      self->marks[node].vote = QUO_COMMIT_VOTE_READ;
      break;
    case QUO_COMMIT_FACT_PRECOMMITTED:
      self->marks[node].is_precommitted = TRUE;
      break;
    case QUO_COMMIT_FACT_IN_DOUBT:
      note_earlier_vote (cluster, self, watcher, node);
      break;
    case QUO_COMMIT_FACT_HAS_COMMITTED:
      decided (cluster, self, node, QUO_COMMIT_DECISION_COMMIT);
      note_earlier_vote (cluster, self, watcher, node);
      break;
    case QUO_COMMIT_FACT_COMMITTED:
      decided (cluster, self, node, QUO_COMMIT_DECISION_COMMIT);
      check_unanimity (cluster, self, watcher, node);
      break;
    case QUO_COMMIT_FACT_HAS_ABORTED:
    case QUO_COMMIT_FACT_ABORTED:
      decided (cluster, self, node, QUO_COMMIT_DECISION_ABORT);
      break;
    case QUO_COMMIT_FACT_RECOVERED:
    default:
      break;
    }
}

/**
 * quo_commit_watch_check:
 * @self: what the monitor has seen
 * @watcher: what the protocol adds
 * @node: the node that has made a step
 *
 * Checks the invariants with the facts of that step.
 */
void
quo_commit_watch_check (QuoCluster             *cluster,
                        QuoCommitGhost         *self,
                        const QuoCommitWatcher *watcher,
                        guint                   node)
{
  quo_each_fact (QuoCommitFact, fact, cluster)
    {
      QuoCommitWatch *seen;

      if (fact->kind == QUO_COMMIT_FACT_ACCEPTED)
        continue;
      if (fact->kind == QUO_COMMIT_FACT_RECOVERED)
        {
          check_memory (cluster, self, node);
          continue;
        }

      seen = watch (cluster, self, fact->transaction);
      follow (cluster, seen, watcher, fact, node);
      if (watcher->follow != NULL)
        watcher->follow (cluster, seen, fact, node);
    }
}

/* Returns how many nodes are still in doubt when the run ends. */
static guint
finish_watch (QuoCluster     *cluster,
              QuoCommitWatch *self)
{
  guint n_nodes = quo_cluster_n_nodes (cluster);
  guint n_blocked = 0;

  for (guint i = 0; i < n_nodes; i++)
    if (self->marks[i].vote == QUO_COMMIT_VOTE_YES
        && self->marks[i].decision == QUO_COMMIT_DECISION_NONE)
      {
        quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_BLOCKING_WINDOW,
                            (double) (quo_cluster_now (cluster)
                                      - self->marks[i].voted_at));
        n_blocked++;
      }

  return n_blocked;
}

/**
 * quo_commit_watch_finish:
 * @cluster: the whole cluster, at the end of the run
 * @self: what was seen
 * @n_messages: how many kinds of messages the protocol has
 * @forced: its writes that count as forced
 * @n_forced: how many of them
 *
 * Takes the figures that are counted over the whole run.
 */
void
quo_commit_watch_finish (QuoCluster     *cluster,
                         QuoCommitGhost *self,
                         guint           n_messages,
                         const guint    *forced,
                         guint           n_forced)
{
  guint64 n_sent = 0;
  guint64 n_synced = 0;
  guint n_committed = 0;
  guint n_aborted = 0;
  guint n_blocked = 0;

  for (guint i = 0; i < n_messages; i++)
    n_sent += quo_cluster_n_sent (cluster, i);
  for (guint i = 0; i < n_forced; i++)
    n_synced += quo_cluster_n_syncs (cluster, forced[i]);

  quo_each_pointer (QuoCommitWatch, seen, self->watches)
    {
      n_blocked += finish_watch (cluster, seen);
      if (seen->committer != QUO_NO_NODE)
        n_committed++;
      if (seen->aborter != QUO_NO_NODE)
        n_aborted++;
    }

  quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_MESSAGES, (double) n_sent);
  quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_FORCED_WRITES,
                      (double) n_synced);
  quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_COMMITTED, n_committed);
  quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_ABORTED, n_aborted);
  quo_cluster_sample (cluster, QUO_COMMIT_MEASURE_IN_DOUBT_AT_END, n_blocked);
}

/**
 * quo_commit_watch_clear:
 * @ghost: a #QuoCommitGhost
 *
 * Frees what was seen.
 */
void
quo_commit_watch_clear (gpointer ghost)
{
  QuoCommitGhost *self = ghost;

  quo_map_clear (&self->transactions);
  g_clear_pointer (&self->watches, g_ptr_array_unref);
}

gsize
quo_commit_watch_bytes (gconstpointer ghost,
                        gsize         n_nodes)
{
  const QuoCommitGhost *self = ghost;
  gsize watch_size = sizeof (QuoCommitWatch) + n_nodes * sizeof (QuoCommitMark);

  return quo_map_bytes (&self->transactions) + quo_pointers_bytes (self->watches, watch_size);
}
