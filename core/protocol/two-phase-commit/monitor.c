/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Two-phase commit also promises that a node in doubt holds its locks. */

#include "protocol/two-phase-commit/two-phase-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
follow (QuoCluster           *cluster,
        const QuoCommitWatch *watch,
        const QuoCommitFact  *fact,
        guint                 node)
{
  Quo2pcState *state = (Quo2pcState *) quo_cluster_state (cluster, node);

  if (state == NULL
      || (fact->kind != QUO_COMMIT_FACT_VOTED_YES
          && fact->kind != QUO_COMMIT_FACT_IN_DOUBT))
    return;

  Quo2pcTransaction *transaction = quo_commit_find (&state->site, watch->id);
  if (transaction == NULL)
    return;

  quo_cluster_exercise (cluster, INVARIANT_LOCKS);
  quo_each (const Quo2pcChange, change, transaction->changes)
    if (change->key != 0 && quo_commit_holder (&state->site, change->key) != watch->id)
      quo_cluster_violate (cluster, INVARIANT_LOCKS,
                           _("%s is in doubt about transaction %" PRId64 " but does not hold "
                             "the lock on key %s"),
                           quo_cluster_label (cluster, node), watch->id,
                           quo_cluster_text (cluster, change->key));
}

static const QuoCommitWatcher watcher = { quo_commit_is_participant, follow };

void
quo_2pc_check (QuoCluster *cluster,
               gpointer    ghost,
               guint       node)
{
  quo_commit_watch_check (cluster, ghost, &watcher, node);
}

void
quo_2pc_finish (QuoCluster *cluster,
                gpointer    ghost)
{
  static const guint forced[] = {
    WRITE_COLLECTING, WRITE_PREPARED, WRITE_COMMIT, WRITE_ABORT
  };

  quo_commit_watch_finish (cluster, ghost, N_MESSAGES, forced, G_N_ELEMENTS (forced));
}
