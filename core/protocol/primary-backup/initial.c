/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial log. Reads wait until a node has executed all of it. */

#include "protocol/primary-backup/backup-private.h"

#include "contract/initial-disk.h"

void
quo_backup_read_initial (QuoInitialDisk *disk)
{
  const QuoBackupOptions *options = disk->config->options;
  const GPtrArray *log = quo_initial_rows (disk, FIELD_LOG);
  const GPtrArray *origins = quo_initial_rows (disk, FIELD_ORIGINS);
  guint primary = (guint) MAX (options->primary, 0);
  gint64 epoch = MAX (quo_initial_scalar (disk, FIELD_EPOCH), primary + 1);
  gboolean is_tentative = FALSE;

  for (guint i = 0; i < log->len; i++)
    {
      const QuoInitial *row = log->pdata[i];
      const QuoInitial *origin = i < origins->len ? origins->pdata[i] : NULL;
      const LogRow *entry = (gconstpointer) row->columns;

      is_tentative |= quo_initial_n_copies (disk, row) < disk->config->n_nodes;
      if (entry->key == 0)
        quo_initial_warn (disk, row, QUO_INITIAL_NO_KEY);
      else if (origin == NULL || !((const OriginsRow *) origin->columns)->refused)
        quo_initial_report_write (disk, entry->key, entry->value, row->key, is_tentative);
      if (entry->epoch > epoch)
        quo_initial_warn_unreachable (disk, row,
                                      _ ("the entry's epoch is higher than the node's epoch"));
    }
  for (guint i = log->len; i < origins->len; i++)
    quo_initial_warn (disk, origins->pdata[i], QUO_INITIAL_NO_ENTRY);
  if (quo_initial_scalar (disk, FIELD_EPOCH) != epoch)
    quo_initial_warn_field (disk, FIELD_EPOCH, QUO_INITIAL_REPLACED);
  if (disk->node == primary && quo_initial_scalar (disk, FIELD_LOG_EPOCH) != epoch)
    quo_initial_warn_field (disk, FIELD_LOG_EPOCH, QUO_INITIAL_REPLACED);
}
