/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What only two-phase commit promises: locks while in doubt. */

#include "protocol/two-phase-commit/two-phase-private.h"

static gboolean
is_voter (QuoCluster *cluster,
          guint       node)
{
  const Quo2pcOptions *options = quo_cluster_options (cluster);

  return node
         != quo_commit_coordinator (options->coordinator,
                                    quo_cluster_n_nodes (cluster));
}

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
  for (guint i = 0; transaction != NULL && transaction->changes != NULL
                    && i < transaction->changes->len; i++)
    {
      gint64 key = g_array_index (transaction->changes, Quo2pcChange, i).key;

      if (key == 0 || quo_commit_holder (&state->site, key) == watch->id)
        continue;
      quo_cluster_violate (cluster, INVARIANT_LOCKS,
                           "%s is in doubt about transaction %" G_GINT64_FORMAT
                           ", whose key %s is not locked for it",
                           quo_cluster_label (cluster, node), watch->id,
                           quo_cluster_text (cluster, key));
    }
}

static const QuoCommitWatcher watcher = { is_voter, follow };

void
quo_2pc_monitor_check (QuoCluster *cluster,
                       gpointer    ghost,
                       guint       node)
{
  quo_commit_watch_check (cluster, ghost, &watcher, node);
}

void
quo_2pc_monitor_finish (QuoCluster *cluster,
                        gpointer    ghost)
{
  static const guint forced[] = {
    WRITE_COLLECTING, WRITE_PREPARED, WRITE_COMMIT, WRITE_ABORT
  };

  quo_commit_watch_finish (cluster, ghost, N_MESSAGES, forced, G_N_ELEMENTS (forced));
}
