/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial store and unfinished transactions. */

#include "protocol/atomic-commit/site.h"

#include "contract/initial-disk.h"
#include "contract/parts.h"

/* With transactions of several parts, an intent lists its keys and its values. */
static void
report_intent (QuoInitialDisk *disk, const QuoInitial *row)
{
  QuoInitialState state = {
    .key = quo_initial_text (disk, row->columns[0]),
    .op = QUO_OP_WRITE,
    .value = quo_initial_text (disk, row->columns[1]),
    .version = { row->key },
    .is_tentative = TRUE,
  };
  g_auto (GStrv) keys = quo_result_split (state.key, ", ");
  g_auto (GStrv) values = quo_result_split (state.value, ", ");

  if ((disk->config->declaration->ops & QUO_TAKES_PARTS) == 0
      || !quo_result_needs_quotes (state.key, ", ")
      || g_strv_length (keys) != g_strv_length (values))
    {
      quo_initial_report (disk, &state);
      return;
    }
  for (guint i = 0; keys[i] != NULL; i++)
    {
      state.key = keys[i];
      state.value = values[i];
      quo_initial_report (disk, &state);
    }
}

/**
 * quo_commit_read_initial:
 * @disk: the caller has cleared its is_replica unless the node stores data
 * @rules: the protocol's
 * @coordinator: the node that numbers transactions
 */
void
quo_commit_read_initial (QuoInitialDisk *disk, const QuoCommitRules *rules, guint coordinator)
{
  g_auto (QuoMap) in_doubt = { NULL };

  quo_initial_check_range (disk, rules->reserved_field, 0, G_MAXINT64);
  if (disk->node != coordinator)
    quo_initial_warn_field (disk, rules->reserved_field, QUO_INITIAL_UNUSED);
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, rules->log_field))
    {
      const QuoCommitRecord *entry = (gconstpointer) row->columns;

      if (entry->transaction < 1)
        quo_initial_warn (disk, row, _ ("transactions are numbered from 1"));
      quo_map_set (&in_doubt, entry->transaction,
                   entry->record != rules->commit.record && entry->record != rules->abort.record);
    }
  if (!disk->is_replica)
    {
      quo_initial_warn_field (disk, rules->store_field, QUO_INITIAL_UNUSED);
      quo_initial_warn_field (disk, rules->intents_field, QUO_INITIAL_UNUSED);
      return;
    }

  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, rules->store_field))
    quo_initial_report_write (disk, row->key, row->columns[0], 0, FALSE);
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, rules->intents_field))
    {
      if (!quo_map_get (&in_doubt, row->key))
        quo_initial_warn (disk, row,
                          _ ("this transaction is not recorded as undecided in the "
                             "log"));
      else if (row->columns[0] == 0)
        quo_initial_warn (disk, row, QUO_INITIAL_NO_KEY);
      else
        report_intent (disk, row);
    }
}
