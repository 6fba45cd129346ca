/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Three-phase commit also promises that no running node is blocked. */

#include "protocol/three-phase-commit/three-phase-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

/* No site commits while another that is operational cannot infer that all voted YES
 * (Skeen 1981, the fundamental nonblocking theorem). */
static void
follow (QuoCluster           *cluster,
        const QuoCommitWatch *watch,
        const QuoCommitFact  *fact,
        guint                 node)
{
  guint n_nodes = quo_cluster_n_nodes (cluster);

  if (fact->kind != QUO_COMMIT_FACT_COMMITTED)
    return;

  quo_cluster_exercise (cluster, INVARIANT_NONBLOCKING);
  for (guint i = 0; i < n_nodes; i++)
    {
      const QuoCommitMark *mark = &watch->marks[i];

      if (mark->vote != QUO_COMMIT_VOTE_YES || mark->is_precommitted
          || mark->was_away || mark->decision != QUO_COMMIT_DECISION_NONE
          || !quo_cluster_is_up (cluster, i))
        continue;

      quo_cluster_violate (cluster, INVARIANT_NONBLOCKING,
                           _("%s committed transaction %" PRId64 " while %s was still in the "
                             "wait state"),
                           quo_cluster_label (cluster, node), watch->id,
                           quo_cluster_label (cluster, i));
      return;
    }
}

static const QuoCommitWatcher watcher = { quo_commit_is_participant, follow };

void
quo_3pc_check (QuoCluster *cluster,
               gpointer    ghost,
               guint       node)
{
  quo_commit_watch_check (cluster, ghost, &watcher, node);
}

void
quo_3pc_finish (QuoCluster *cluster,
                gpointer    ghost)
{
  static const guint forced[] = {
    WRITE_PREPARED, WRITE_PRECOMMIT, WRITE_COMMIT, WRITE_ABORT
  };

  quo_commit_watch_finish (cluster, ghost, N_MESSAGES, forced, G_N_ELEMENTS (forced));
}
