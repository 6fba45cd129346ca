/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's initial log and outbox. A row without a name is the next message of the
 * first process that has it, and a row with a key but no kind is a write. */

#include "protocol/causal-broadcast/broadcast-private.h"

#include "contract/initial-disk.h"

/* Returns the process whose next message the row is, or QUO_NO_NODE. */
static int
take_message (QuoInitialDisk *disk, QuoInitial *row, QuoMap *counts)
{
  LogRow *entry = (gpointer) row->columns;
  guint first = entry->message == 0 ? quo_initial_first_holder (disk, row) : 0;

  for (guint origin = first; origin < disk->config->n_nodes; origin++)
    {
      gint64 count = quo_map_get (counts, origin) + 1;
      g_autofree char *label = quo_initial_label (disk, origin);
      g_autofree char *name = g_strdup_printf ("%s:%" G_GINT64_FORMAT, label, count);

      if (entry->message == 0)
        entry->message = quo_names_intern (disk->config->names, name);
      if (g_str_equal (name, quo_initial_text (disk, entry->message)))
        {
          quo_map_set (counts, origin, count);
          return (int) origin;
        }
    }

  return QUO_NO_NODE;
}

static void
report (QuoInitialDisk *disk, QuoInitial *row, gint64 position)
{
  LogRow *entry = (gpointer) row->columns;
  gboolean is_tentative = row->field == FIELD_OUTBOX;
  QuoInitialState append = {
    .key = quo_initial_text (disk, entry->key),
    .item = quo_initial_text (disk, entry->value),
    .version = { position },
    .is_tentative = is_tentative,
  };

  if (entry->key != 0 && entry->kind == KIND_TELL)
    entry->kind = KIND_WRITE;
  if (entry->key == 0 && entry->kind != KIND_TELL)
    quo_initial_warn (disk, row, QUO_INITIAL_NO_KEY);
  else if (entry->kind == KIND_APPEND)
    quo_initial_report_append (disk, append);
  else if (entry->kind == KIND_WRITE)
    quo_initial_report_write (disk, entry->key, entry->value, position, is_tentative);
}

void
quo_broadcast_read_initial (QuoInitialDisk *disk)
{
  const QuoBroadcastOptions *options = disk->config->options;
  g_auto (QuoMap) counts = { NULL };
  gint64 position = 0;

  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_LOG))
    {
      if (take_message (disk, row, &counts) == QUO_NO_NODE)
        {
          quo_initial_drop (disk, row,
                            _ ("expected a message ID such as “A:1”; each sender's "
                               "messages must be numbered consecutively"));
          continue;
        }
      row->key = ++position;
      report (disk, row, position);
    }
  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_STABLE))
    if (row->columns[0] < 0 || row->columns[0] > quo_map_get (&counts, row->key))
      quo_initial_drop (disk, row, QUO_INITIAL_NO_ENTRY);
  quo_each_pointer (QuoInitial, row, quo_initial_rows (disk, FIELD_OUTBOX))
    {
      if (options->order != ORDER_TOTAL || disk->node == (guint) MAX (options->sequencer, 0))
        quo_initial_drop (disk, row, QUO_INITIAL_UNUSED);
      else if (row->key != quo_map_get (&counts, disk->node) + 1
               || take_message (disk, row, &counts) != (int) disk->node)
        quo_initial_drop (disk, row,
                          _ ("this process's own messages must be numbered "
                             "consecutively"));
      else
        report (disk, row, ++position);
    }
}
