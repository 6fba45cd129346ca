/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/primary-backup/backup-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
ghost_init (QuoCluster     *cluster,
            QuoBackupGhost *self)
{
  self->first = g_array_new (FALSE, TRUE, sizeof (QuoBackupMark));
  self->acknowledged = g_array_new (FALSE, FALSE, sizeof (QuoBackupAcknowledged));
  self->lost = g_array_new (FALSE, FALSE, sizeof (QuoBackupAcknowledged));
  self->epochs = g_new0 (gint64, quo_cluster_n_nodes (cluster));
  self->top = QUO_NO_NODE;
  self->down_since = QUO_TIME_NEVER;
}

static gboolean
has_entry (const QuoBackup             *self,
           const QuoBackupAcknowledged *entry)
{
  return entry->index <= quo_backup_length (self)
         && quo_backup_entry (self, entry->index)->hash == entry->hash;
}

/* Returns whether the scenario's options promise that nothing acknowledged is ever
 * lost. */
static gboolean
is_promised (QuoCluster           *cluster,
             const QuoBackupGhost *ghost)
{
  const QuoBackupOptions *options = quo_cluster_options (cluster);

  if (options->flush_interval > 0 || ghost->was_cancelled)
    return FALSE;

  return options->replication == REPLICATION_SYNCHRONOUS
         || (options->replication == REPLICATION_MAJORITY && options->needs_majority)
         || options->loss == LOSS_NEVER;
}

static void
count_lost (QuoCluster                  *cluster,
            QuoBackupGhost              *ghost,
            const QuoBackupAcknowledged *entry)
{
  g_array_append_val (ghost->lost, *entry);
  if (is_promised (cluster, ghost))
    quo_cluster_violate (cluster, INVARIANT_ACKNOWLEDGED_KEPT,
                         _("entry %" PRId64 " of epoch %" PRId64 " was acknowledged, but is "
                           "missing from %s, the primary in epoch %" PRId64),
                         entry->index, entry->epoch,
                         quo_cluster_label (cluster, (guint) ghost->top),
                         ghost->top_epoch);
}

/* A deposed primary may still acknowledge writes. Such a write is lost at once if the
 * latest primary lacks it. */
static void
acknowledged (QuoCluster      *cluster,
              QuoBackupGhost  *ghost,
              const QuoBackup *self,
              gint64           index)
{
  const QuoBackupEntry *entry = quo_backup_entry (self, index);
  QuoBackupAcknowledged fact = { index, self->epoch, entry->hash };
  const QuoBackup *top = ghost->top == QUO_NO_NODE
                         ? NULL : quo_cluster_state (cluster, (guint) ghost->top);

  if (top != NULL && top->epoch == ghost->top_epoch && self->epoch < top->epoch
      && !has_entry (top, &fact))
    count_lost (cluster, ghost, &fact);
  else
    g_array_append_val (ghost->acknowledged, fact);
}

static void
check_kept (QuoCluster      *cluster,
            QuoBackupGhost  *ghost,
            const QuoBackup *self)
{
  if (ghost->acknowledged->len > 0 && is_promised (cluster, ghost))
    quo_cluster_exercise (cluster, INVARIANT_ACKNOWLEDGED_KEPT);
  for (guint i = ghost->acknowledged->len; i > 0; i--)
    {
      QuoBackupAcknowledged fact
        = g_array_index (ghost->acknowledged, QuoBackupAcknowledged, i - 1);

      if (has_entry (self, &fact))
        continue;
      g_array_remove_index (ghost->acknowledged, i - 1);
      count_lost (cluster, ghost, &fact);
    }
}

/* A later primary can have writes that its predecessor lacked. */
static void
recover_lost (QuoBackupGhost  *ghost,
              const QuoBackup *self)
{
  for (guint i = ghost->lost->len; i > 0; i--)
    {
      QuoBackupAcknowledged fact = g_array_index (ghost->lost, QuoBackupAcknowledged, i - 1);

      if (!has_entry (self, &fact))
        continue;
      g_array_remove_index_fast (ghost->lost, i - 1);
      g_array_append_val (ghost->acknowledged, fact);
    }
}

static void
leads (QuoCluster      *cluster,
       QuoBackupGhost  *ghost,
       const QuoBackup *self)
{
  QuoTime now = quo_cluster_now (cluster);
  guint other = quo_map_get (&ghost->leaders, self->epoch);

  quo_cluster_exercise (cluster, INVARIANT_ONE_PRIMARY);
  if (other != 0 && other != self->index + 1)
    quo_cluster_violate (cluster, INVARIANT_ONE_PRIMARY,
                         _("%s and %s are both primary in epoch %" PRId64),
                         quo_cluster_label (cluster, other - 1),
                         quo_cluster_label (cluster, self->index), self->epoch);
  quo_map_set (&ghost->leaders, self->epoch, self->index + 1);
  if (self->is_unelected && ghost->top != QUO_NO_NODE && ghost->top != (int) self->index)
    quo_cluster_violate (cluster, INVARIANT_ONE_PRIMARY,
                         _("%s restarted as primary, although %s had taken over in epoch %" PRId64),
                         quo_cluster_label (cluster, self->index),
                         quo_cluster_label (cluster, (guint) ghost->top), ghost->top_epoch);

  if (ghost->n_primaries++ > 0)
    quo_cluster_sample (cluster, MEASURE_FAIL_OVER_TIME,
                        (double) (now - (ghost->down_since != QUO_TIME_NEVER
                                         ? ghost->down_since
                                         : MIN (now, self->heard_at))));
  if (self->epoch < ghost->top_epoch)
    return;
  ghost->top_epoch = self->epoch;
  ghost->top = (int) self->index;
  ghost->down_since = QUO_TIME_NEVER;
  check_kept (cluster, ghost, self);
  recover_lost (ghost, self);
}

/* Samples the true lag, which only the latest primary's log can tell. */
static void
sample_lag (QuoCluster      *cluster,
            QuoBackupGhost  *ghost,
            const QuoBackup *self)
{
  QuoTime now = quo_cluster_now (cluster);
  const QuoBackup *top = ghost->top == QUO_NO_NODE
                         ? NULL : quo_cluster_state (cluster, (guint) ghost->top);

  if (top == NULL || top == self
      || quo_cluster_role (cluster, top->index) != ROLE_PRIMARY)
    return;

  gint64 lag = MAX (0, top->commit - self->executed);
  quo_cluster_sample (cluster, MEASURE_LAG_ENTRIES, (double) lag);
  quo_cluster_sample (cluster, MEASURE_LAG_TIME,
                      lag == 0 ? 0.0
                      : (double) MAX (0, now - quo_backup_entry (
                                             top, self->executed + 1)->at));
  quo_cluster_sample (cluster, MEASURE_REPORTED_LAG,
                      (double) quo_backup_lag_time (self, now));
  quo_cluster_sample (cluster, MEASURE_AGE,
                      (double) MAX (0, now - self->complete_at));
}

/* Returns whether all logs with this entry are equal up to the entry. */
static gboolean
is_same_prefix (QuoBackupGhost       *ghost,
                gint64                index,
                const QuoBackupEntry *entry)
{
  gint64 key = quo_map_pair (entry->epoch, index);

  if (ghost->first->len < index)
    g_array_set_size (ghost->first, (guint) index);

  QuoBackupMark *first = &g_array_index (ghost->first, QuoBackupMark, index - 1);
  if (first->hash == 0)
    *first = (QuoBackupMark) { entry->epoch, entry->hash };
  if (first->epoch == entry->epoch)
    return first->hash == entry->hash;

  if (!quo_map_contains (&ghost->others, key))
    quo_map_set (&ghost->others, key, (gint64) entry->hash);

  return quo_map_get (&ghost->others, key) == (gint64) entry->hash;
}

static void
check_order (QuoCluster      *cluster,
             QuoBackupGhost  *ghost,
             const QuoBackup *self)
{
  guint64 expected = self->executed == 0
                     ? 0 : quo_backup_entry (self, self->executed)->hash;

  if (quo_backup_length (self) > 0)
    quo_cluster_exercise (cluster, INVARIANT_PREFIX_ORDER);
  quo_each_fact (QuoBackupFact, fact, cluster)
    if (fact->kind == FACT_APPENDED && fact->index <= quo_backup_length (self)
        && !is_same_prefix (ghost, fact->index,
                            quo_backup_entry (self, fact->index)))
      {
        quo_cluster_violate (cluster, INVARIANT_PREFIX_ORDER,
                             _("the log of %s differs from another node's log at or before "
                               "entry %" PRId64 " of epoch %" PRId64),
                             quo_cluster_label (cluster, self->index), fact->index,
                             quo_backup_epoch_at (self, fact->index));
        return;
      }

  if (self->executed_hash != expected)
    quo_cluster_violate (cluster, INVARIANT_PREFIX_ORDER,
                         _("%s applied its log entries out of order"),
                         quo_cluster_label (cluster, self->index));
}

static void
check_epoch (QuoCluster      *cluster,
             QuoBackupGhost  *ghost,
             const QuoBackup *self)
{
  gint64 *seen = &ghost->epochs[self->index];

  if (*seen > 0)
    quo_cluster_exercise (cluster, INVARIANT_EPOCH_FORWARD);
  /* A crash may take back an epoch that was promised to nobody. */
  if (self->epoch < *seen)
    quo_each_fact (QuoBackupFact, fact, cluster)
      if (fact->kind == FACT_RESTARTED)
        *seen = self->epoch;
  if (self->epoch < *seen)
    quo_cluster_violate (cluster, INVARIANT_EPOCH_FORWARD,
                         _("the epoch of %s decreased from %" PRId64 " to %" PRId64),
                         quo_cluster_label (cluster, self->index), *seen,
                         self->epoch);
  *seen = self->epoch;
}

void
quo_backup_check (QuoCluster *cluster,
                  gpointer    ghost,
                  guint       node)
{
  QuoBackupGhost *self = ghost;
  const QuoBackup *state = quo_cluster_state (cluster, node);

  if (self->first == NULL)
    ghost_init (cluster, self);
  if (state == NULL || state->log == NULL)
    {
      if ((int) node == self->top && self->down_since == QUO_TIME_NEVER)
        self->down_since = quo_cluster_now (cluster);
      return;
    }

  check_epoch (cluster, self, state);
  check_order (cluster, self, state);
  quo_each_fact (QuoBackupFact, fact, cluster)
    switch (fact->kind)
      {
      case FACT_ACKNOWLEDGED:
        acknowledged (cluster, self, state, fact->index);
        break;
      case FACT_LEADS:
        leads (cluster, self, state);
        break;
      case FACT_CANCELLED:
        self->was_cancelled = TRUE;
        break;
      case FACT_STATUS:
        sample_lag (cluster, self, state);
        break;
      default:
        break;
      }
}

void
quo_backup_finish (QuoCluster *cluster,
                   gpointer    ghost)
{
  QuoBackupGhost *self = ghost;

  quo_cluster_sample (cluster, MEASURE_LOST_WRITES, self->lost != NULL ? self->lost->len : 0);
  quo_cluster_sample (cluster, MEASURE_PRIMARIES, self->n_primaries);
}

void
quo_backup_clear_ghost (gpointer ghost)
{
  QuoBackupGhost *self = ghost;

  g_clear_pointer (&self->first, g_array_unref);
  quo_map_clear (&self->others);
  quo_map_clear (&self->leaders);
  g_clear_pointer (&self->acknowledged, g_array_unref);
  g_clear_pointer (&self->lost, g_array_unref);
  g_clear_pointer (&self->epochs, g_free);
}

gsize
quo_backup_ghost_bytes (gconstpointer ghost,
                        gsize         n_nodes)
{
  const QuoBackupGhost *self = ghost;

  return quo_array_bytes (self->first) + quo_array_bytes (self->acknowledged)
         + quo_array_bytes (self->lost) + quo_map_bytes (&self->others)
         + quo_map_bytes (&self->leaders);
}
