/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "raft-private.h"

#include "base/random.h"

#include <string.h>

#define FIRST_SIZE 64

static guint64
hash_entry (guint64       before,
            const gint64 *row)
{
  guint64 hash = before;

  for (guint i = 0; i < ROW_WIDTH; i++)
    hash = quo_mix64 (hash + G_GUINT64_CONSTANT (0x9e3779b97f4a7c15) +
                      (guint64) row[i]);

  return hash;
}

static void
append_row (QuoRaftLog   *self,
            const gint64 *row)
{
  gint64 n = self->length - self->base;

  if (n == self->n_allocated)
    {
      self->n_allocated = MAX (FIRST_SIZE, 2 * self->n_allocated);
      self->rows = g_renew (gint64, self->rows, self->n_allocated * ROW_WIDTH);
      self->hashes = g_renew (guint64, self->hashes, self->n_allocated);
    }

  memcpy (self->rows + n * ROW_WIDTH, row, ROW_WIDTH * sizeof *row);
  self->hashes[n] = hash_entry (n == 0 ? self->base_hash : self->hashes[n - 1], row);
  self->length++;
}

/* Reads the log from the disk at a start. Entries behind a gap, which only a
 * scenario's own initial state can have, are cut off. An entry that no client asked
 * for names no client. */
void
quo_raft_log_load (QuoNode    *node,
                   QuoRaftLog *self)
{
  const QuoTable *table = quo_node_table (node, FIELD_LOG);
  guint n_rows = quo_table_n_rows (table);

  for (guint i = 0; i < n_rows; i++)
    {
      gint64 row[ROW_WIDTH];
      gint64 key = 0;
      const gint64 *columns = quo_table_nth (table, i, &key);

      if (key != self->length + 1)
        {
          quo_node_truncate (node, FIELD_LOG, self->length + 1);
          break;
        }

      memcpy (row, columns, sizeof row);
      if (row[ROW_SERIAL] == 0)
        row[ROW_CLIENT] = QUO_NO_NODE;
      append_row (self, row);
    }

  for (gint64 index = self->base + 1; index <= self->length; index++)
    {
      const gint64 *row = quo_raft_log_row (self, index);
      const LogRow *stored =
        (gconstpointer) quo_table_get (quo_node_table (node, FIELD_LOG), index);

      if (stored->client != row[ROW_CLIENT])
        quo_node_set_row_counted (node, FIELD_LOG, index, row, ROW_WIDTH);
    }
}

/* Adds an entry behind the last, in memory and in the durable field. It is on disk
 * when the next sync of the node is. */
void
quo_raft_log_append (QuoNode      *node,
                     QuoRaftLog   *self,
                     const gint64 *row)
{
  append_row (self, row);
  quo_node_set_row_counted (node, FIELD_LOG, self->length, row, ROW_WIDTH);
}

/* Removes the entries from @index on. Compacted entries stay. */
void
quo_raft_log_truncate (QuoNode    *node,
                       QuoRaftLog *self,
                       gint64      index)
{
  if (index > self->length)
    return;

  self->length = MAX (index - 1, self->base);
  quo_node_truncate (node, FIELD_LOG, self->length + 1);
}

/* A snapshot replaces the entries up to @index, and without @keeps_rest all others. */
void
quo_raft_log_replace (QuoNode    *node,
                      QuoRaftLog *self,
                      gint64      index,
                      gint64      term,
                      guint64     hash,
                      gboolean    keeps_rest)
{
  gint64 n_gone = MIN (index, self->length) - self->base;
  gint64 n_kept = self->length - self->base - n_gone;

  if (!keeps_rest || n_gone < 0)
    {
      quo_node_truncate (node, FIELD_LOG, 0);
      n_kept = 0;
    }
  else
    for (gint64 i = 1; i <= n_gone; i++)
      quo_node_remove_row (node, FIELD_LOG, self->base + i);

  if (n_kept > 0)
    {
      memmove (self->rows, self->rows + n_gone * ROW_WIDTH,
               (gsize) n_kept * ROW_WIDTH * sizeof (gint64));
      memmove (self->hashes, self->hashes + n_gone,
               (gsize) n_kept * sizeof (guint64));
    }

  self->base = index;
  self->base_term = term;
  self->base_hash = hash;
  self->length = index + n_kept;

  /* The hashes change only if a fault kept entries that do not belong to the
   * snapshot. The invariants then see it. */
  for (gint64 i = 0; i < n_kept; i++)
    {
      guint64 before = i == 0 ? hash : self->hashes[i - 1];

      self->hashes[i] = hash_entry (before, self->rows + i * ROW_WIDTH);
    }
}

void
quo_raft_sync_log (QuoNode *node,
                   QuoRaft *self,
                   guint    write)
{
  QuoRaftWritten written = { self->truncations, self->log.length };

  quo_node_sync_item (node, write, &written, sizeof written);
}
