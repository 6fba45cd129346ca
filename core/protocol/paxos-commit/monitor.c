/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Paxos Commit also promises that each instance chooses at most one value. */

#include "protocol/paxos-commit/paxos-commit-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

/* These acceptors have accepted one value in one ballot. */
typedef struct
{
  gint64  ballot;
  gint64  value;
  guint64 acceptors; /* a bit each, by their order: there are at most 21 */
} Round;

typedef struct
{
  GArray *rounds;
  gint64  chosen; /* -1: nothing yet */
} Instance;

static gboolean
is_voter (QuoCluster *cluster,
          guint       node)
{
  QuoPaxosCommitLayout layout =
    quo_paxos_commit_layout (quo_cluster_options (cluster),
                             quo_cluster_n_nodes (cluster));

  return quo_paxos_commit_is_manager (&layout, node);
}

static const QuoCommitWatcher watcher = { is_voter, NULL };

static void
instance_free (gpointer data)
{
  Instance *self = data;

  g_array_unref (self->rounds);
  g_free (self);
}

static Instance *
instance (QuoPaxosCommitGhost *ghost,
          const QuoCommitFact *acceptance)
{
  Instance *self = quo_map_ensure (&ghost->instances,
                                   quo_map_pair (acceptance->transaction,
                                                 acceptance->manager),
                                   sizeof *self);

  if (self->rounds == NULL)
    *self = (Instance) { g_array_new (FALSE, FALSE, sizeof (Round)), -1 };

  return self;
}

static Round *
round_of (Instance            *self,
          const QuoCommitFact *acceptance)
{
  Round added = { acceptance->ballot, acceptance->value, 0 };

  quo_each (Round, found, self->rounds)
    if (found->ballot == added.ballot && found->value == added.value)
      return found;

  g_array_append_val (self->rounds, added);

  return &g_array_index (self->rounds, Round, self->rounds->len - 1);
}

static void
follow (QuoCluster          *cluster,
        QuoPaxosCommitGhost *ghost,
        const QuoCommitFact *acceptance,
        guint                node)
{
  QuoPaxosCommitLayout layout =
    quo_paxos_commit_layout (quo_cluster_options (cluster),
                             quo_cluster_n_nodes (cluster));
  Instance *self = instance (ghost, acceptance);
  guint n_rounds = self->rounds->len;
  Round *found = round_of (self, acceptance);
  guint n = 0;

  ghost->n_rounds += self->rounds->len - n_rounds;
  g_assert (2 * layout.n_faults < 64);

  for (guint i = 0; i <= 2 * layout.n_faults; i++)
    if (quo_paxos_commit_nth_acceptor (&layout, i) == node)
      found->acceptors |= G_GUINT64_CONSTANT (1) << i;
  for (guint64 rest = found->acceptors; rest != 0; rest &= rest - 1)
    n++;
  if (n <= layout.n_faults || self->chosen == found->value)
    return;

  quo_cluster_exercise (cluster, INVARIANT_CONSISTENCY);
  if (self->chosen >= 0)
    quo_cluster_violate (cluster, INVARIANT_CONSISTENCY,
                         _("both Prepared and Aborted were chosen as the vote of %s in transaction "
                           "%" PRId64 "; the conflicting value was chosen in ballot %" PRId64),
                         quo_cluster_label (cluster, (guint) acceptance->manager),
                         acceptance->transaction, acceptance->ballot);
  self->chosen = found->value;
}

void
quo_paxos_commit_check (QuoCluster *cluster,
                        gpointer    ghost,
                        guint       node)
{
  QuoPaxosCommitGhost *self = ghost;

  quo_each_fact (QuoCommitFact, fact, cluster)
    if (fact->kind == QUO_COMMIT_FACT_ACCEPTED)
      follow (cluster, self, fact, node);
  quo_commit_watch_check (cluster, &self->commit, &watcher, node);
}

void
quo_paxos_commit_finish (QuoCluster *cluster,
                         gpointer    ghost)
{
  static const guint forced[] = {
    WRITE_PREPARED, WRITE_REFUSED, WRITE_ACCEPTED, WRITE_PROMISED
  };
  QuoPaxosCommitGhost *self = ghost;

  quo_commit_watch_finish (cluster, &self->commit, N_MESSAGES, forced,
                           G_N_ELEMENTS (forced));
}

void
quo_paxos_commit_clear_ghost (gpointer ghost)
{
  QuoPaxosCommitGhost *self = ghost;

  quo_map_clear_full (&self->instances, instance_free);
  quo_commit_watch_clear (&self->commit);
}

gsize
quo_paxos_commit_ghost_bytes (gconstpointer ghost,
                              gsize         n_nodes)
{
  const QuoPaxosCommitGhost *self = ghost;

  return quo_commit_watch_bytes (&self->commit, n_nodes)
         + quo_map_blocks_bytes (&self->instances, sizeof (Instance) + QUO_CONTAINER_BYTES)
         + self->n_rounds * sizeof (Round);
}
