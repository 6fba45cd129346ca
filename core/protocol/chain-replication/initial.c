/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial chain and histories. A run always begins in the first epoch. */

#include "protocol/chain-replication/chain-private.h"

#include "contract/initial-disk.h"

static void
check_chain (QuoInitialDisk *disk)
{
  g_auto (QuoMap) listed = { NULL };

  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, FIELD_CHAIN))
    {
      const ChainRow *link = (gconstpointer) row->columns;

      if (link->server < 0 || link->server >= disk->config->n_nodes || link->server == disk->node
          || !quo_map_set (&listed, link->server, TRUE))
        quo_initial_warn (disk, row,
                          _ ("the row must specify a server that is not already "
                             "listed"));
      else if (link->place != 0 && link->place != FIRST_EPOCH)
        quo_initial_warn (disk, row, _ ("the initial epoch must be 1"));
    }
}

void
quo_chain_read_initial (QuoInitialDisk *disk)
{
  const GPtrArray *history = quo_initial_rows (disk, FIELD_HISTORY);
  guint n_nodes = disk->config->n_nodes;
  gint64 commit = quo_initial_scalar (disk, FIELD_COMMIT);

  if (quo_initial_scalar (disk, FIELD_EPOCH) != FIRST_EPOCH)
    quo_initial_warn_field (disk, FIELD_EPOCH, _ ("the initial epoch must be 1"));
  if (quo_initial_scalar (disk, FIELD_SINCE) != FIRST_EPOCH)
    quo_initial_warn_field (disk, FIELD_SINCE, _ ("the initial epoch must be 1"));
  if (disk->node == quo_chain_master_of (disk->config->options, n_nodes))
    {
      quo_initial_check_used (disk, 1u << FIELD_CHAIN | 1u << FIELD_EPOCH);
      check_chain (disk);
      return;
    }

  quo_initial_warn_field (disk, FIELD_CHAIN, QUO_INITIAL_UNUSED);
  if (commit < 0 || commit > history->len)
    quo_initial_warn_field (disk, FIELD_COMMIT, QUO_INITIAL_NO_ENTRY);
  /* A server commits all that it has before it answers as the tail. */
  quo_each_pointer (const QuoInitial, row, history)
    {
      const HistoryRow *update = (gconstpointer) row->columns;

      if (update->key == 0)
        quo_initial_warn (disk, row, QUO_INITIAL_NO_KEY);
      else
        quo_initial_report_write (disk, update->key, update->value, row->key, FALSE);
    }
}
