/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node's state is its role, its epoch, its log and its store. */

#include "contract/commands.h"
#include "protocol/primary-backup/backup-private.h"

#include "base/random.h"

#define PURPOSE_FAIL_OVER 0

/* Extends the hash of a log by one entry. The monitor compares logs by these hashes. */
static guint64
chain (guint64               hash,
       const QuoBackupEntry *entry)
{
  hash = quo_mix64 (hash ^ (guint64) entry->epoch);
  hash = quo_mix64 (hash ^ (guint64) entry->key);
  hash = quo_mix64 (hash ^ (guint64) entry->value);
  hash = quo_mix64 (hash ^ (guint64) entry->client);
  hash = quo_mix64 (hash ^ (guint64) entry->is_refused);

  return quo_mix64 (hash ^ (guint64) entry->serial);
}

static void
remember (QuoBackup            *self,
          const QuoBackupEntry *entry,
          gint64                index)
{
  if (!entry->is_refused)
    quo_map_set (&self->latest, entry->key, entry->value);
  if (entry->client >= 0)
    quo_map_set (&self->sessions, entry->client, index);
}

static void
add (QuoNode              *node,
     QuoBackup            *self,
     const QuoBackupEntry *entry)
{
  QuoBackupEntry added = *entry;
  gint64 length = quo_backup_length (self);
  guint64 before = length == 0 ? 0 : quo_backup_entry (self, length)->hash;

  added.hash = chain (before, entry);
  g_array_append_val (self->log, added);
  remember (self, entry, length + 1);
  quo_node_tell (node, &(QuoBackupFact) { FACT_APPENDED, length + 1 });
}

void
quo_backup_append (QuoNode              *node,
                   QuoBackup            *self,
                   const QuoBackupEntry *entry)
{
  const LogRow log = {
    .epoch = entry->epoch, .key = entry->key, .value = entry->value
  };
  const OriginsRow origin = {
    .client = entry->client, .serial = entry->serial, .at = entry->at,
    .refused = entry->is_refused
  };
  gint64 index = quo_backup_length (self) + 1;

  add (node, self, entry);
  quo_node_set_row (node, FIELD_LOG, index, &log);
  quo_node_set_row (node, FIELD_ORIGINS, index, &origin);
}

static void
run_entry (QuoNode   *node,
           QuoBackup *self)
{
  const QuoBackupEntry *entry = quo_backup_entry (self, ++self->executed);

  g_assert (self->executed <= quo_backup_length (self));

  self->executed_hash = chain (self->executed_hash, entry);
  if (!entry->is_refused)
    quo_node_set_row (node, FIELD_STORE, entry->key, &entry->value);
}

/* The store cannot undo entries, so it is built again from the log. */
static void
run_again (QuoNode   *node,
           QuoBackup *self,
           gint64     length)
{
  quo_node_clear_rows (node, FIELD_STORE);
  self->executed = 0;
  self->executed_hash = 0;
  while (self->executed < length)
    run_entry (node, self);
  quo_node_set (node, FIELD_EXECUTED, self->executed);
}

/* Cuts the log to @length. The rest is lost: a later primary does not have it. */
void
quo_backup_cut (QuoNode   *node,
                QuoBackup *self,
                gint64     length)
{
  gint64 n_lost = quo_backup_length (self) - length;

  g_assert (quo_node_role (node) == ROLE_BACKUP);
  g_assert (length >= 0);

  if (n_lost <= 0)
    return;

  QUO_DID (node, RULE_CUT, length + 1, n_lost);
  quo_node_note (node, NOTE_LOSES,
                 &(LosesNote) { .count = n_lost, .index = length + 1 });
  g_array_set_size (self->log, (guint) length);
  quo_node_truncate (node, FIELD_LOG, length + 1);
  quo_node_truncate (node, FIELD_ORIGINS, length + 1);
  self->generation++;
  self->synced = MIN (self->synced, length);
  self->matched = MIN (self->matched, length);
  self->complete_from = MIN (self->complete_from, length);
  quo_map_clear (&self->latest);
  quo_map_clear (&self->sessions);
  for (gint64 i = 1; i <= length; i++)
    remember (self, quo_backup_entry (self, i), i);
  for (guint i = self->pending->len; i > 0; i--)
    if (g_array_index (self->pending, QuoBackupPending, i - 1).index > length)
      g_array_remove_index (self->pending, i - 1);

  if (self->commit > length)
    {
      self->commit = length;
      quo_node_set (node, FIELD_COMMIT, length);
    }
  if (self->executed > length)
    run_again (node, self, length);
}

/* Sets the node up from its disk. Nothing is executed until a primary tells the commit.
 * Reads wait for the whole log, because clients may have seen it before. */
void
quo_backup_load (QuoNode   *node,
                 QuoBackup *self)
{
  const QuoTable *origins = quo_node_table (node, FIELD_ORIGINS);

  self->index = quo_node_index (node);
  self->n_nodes = quo_node_n_nodes (node);
  self->primary = QUO_NO_NODE;
  self->log = g_array_new (FALSE, FALSE, sizeof (QuoBackupEntry));
  self->pending = g_array_new (FALSE, FALSE, sizeof (QuoBackupPending));
  self->reads = g_array_new (FALSE, FALSE, sizeof (QuoBackupRead));
  self->peers = g_new0 (QuoBackupPeer, self->n_nodes);
  self->complete_at = quo_node_now (node);
  self->heard_at = quo_node_now (node);
  self->heartbeat_at = QUO_TIME_NEVER;
  self->promised_until = QUO_TIME_NEVER;
  self->epoch = quo_node_get (node, FIELD_EPOCH);
  self->log_epoch = quo_node_get (node, FIELD_LOG_EPOCH);
  quo_each_row (LogRow, row, index, quo_node_table (node, FIELD_LOG))
    {
      const OriginsRow *origin = (gconstpointer) quo_table_get (origins, index);
      QuoBackupEntry entry = {
        .epoch = row->epoch, .key = row->key, .value = row->value,
        .client = origin != NULL ? origin->client : QUO_NO_NODE,
        .serial = origin != NULL ? origin->serial : 0,
        .at = origin != NULL ? origin->at : 0,
        .is_refused = origin != NULL ? origin->refused : 0
      };

      add (node, self, &entry);
    }
  self->synced = quo_backup_length (self);
  self->complete_from = self->synced;
}

/* Executes the next entry. Returns whether there was one. */
gboolean
quo_backup_execute (QuoNode   *node,
                    QuoBackup *self)
{
  if (self->executed >= quo_backup_executable (node, self))
    return FALSE;

  run_entry (node, self);
  quo_node_set (node, FIELD_EXECUTED, self->executed);

  return TRUE;
}

/* Returns how many nodes, the primary among them, have an entry on disk before it is
 * acknowledged. */
guint
quo_backup_count_copies (const QuoBackupOptions *options,
                         guint                   n_nodes)
{
  switch (options->replication)
    {
    case REPLICATION_ASYNCHRONOUS:
      return 1;
    case REPLICATION_SEMI_SYNCHRONOUS:
      return MIN (2, n_nodes);
    case REPLICATION_MAJORITY:
      return n_nodes / 2 + 1;
    case REPLICATION_IN_SYNC:
      return (guint) MIN (options->min_in_sync, n_nodes);
    case REPLICATION_SYNCHRONOUS:
    default:
      return n_nodes;
    }
}

guint
quo_backup_n_copies (const QuoNode *node)
{
  return quo_backup_count_copies (quo_backup_options (node), quo_node_n_nodes (node));
}

void
quo_backup_set_role (QuoNode       *node,
                     QuoBackup     *self,
                     QuoBackupRole  role)
{
  if (quo_node_role (node) == role)
    return;

  if (quo_node_role (node) == ROLE_PRIMARY)
    {
      QUO_DID (node, RULE_DEPOSED);
      quo_node_note (node, NOTE_STEPS_DOWN,
                     &(StepsDownNote) { .epoch = self->epoch });
      quo_node_cancel_timer (node, TIMER_HEARTBEAT);
      quo_node_clear_rows (node, FIELD_CONFIRMED);
      for (guint i = 0; i < self->n_nodes; i++)
        quo_node_remove_row (node, FIELD_IN_SYNC, i);
      /* Whoever leads now answers these when they are asked again. */
      g_array_set_size (self->pending, 0);
      if (quo_backup_options (node)->reads != READS_LOCAL)
        g_array_set_size (self->reads, 0);
      self->complete_at = quo_node_now (node);
      self->known = quo_backup_length (self);
    }
  if (quo_node_role (node) == ROLE_TAKING_OVER)
    {
      quo_node_cancel_timer (node, TIMER_TAKE_OVER);
      quo_node_settle_command (node, self->index,
                               role == ROLE_PRIMARY ? QUO_MISS_NONE : QUO_MISS_NOT_PROMOTED);
    }
  quo_node_set (node, FIELD_ROLE, role);
}

/* Enters @epoch if it is a later one. A primary of an earlier epoch steps down. */
void
quo_backup_adopt (QuoNode   *node,
                  QuoBackup *self,
                  gint64     epoch)
{
  if (epoch <= self->epoch)
    return;

  quo_backup_set_role (node, self, ROLE_BACKUP);
  quo_map_clear_full (&self->early, g_free);
  self->matched = 0;
  self->epoch = epoch;
  self->primary = QUO_NO_NODE;
  self->heartbeat_at = QUO_TIME_NEVER;
  quo_node_set (node, FIELD_EPOCH, epoch);
  quo_node_set (node, FIELD_PRIMARY, QUO_NO_NODE);
}

/* Starts to wait for a primary anew. With manual fail-over the wait has no end. */
void
quo_backup_wait (QuoNode *node)
{
  const QuoBackupOptions *options = quo_backup_options (node);

  g_assert (quo_node_role (node) == ROLE_BACKUP);

  if (quo_node_timer_left (node, TIMER_STATUS) == QUO_TIME_NEVER)
    quo_node_set_timer (node, TIMER_STATUS, options->heartbeat_interval);
  if (options->fail_over == FAIL_OVER_MANUAL)
    {
      quo_node_cancel_timer (node, TIMER_FAIL_OVER);
      quo_node_set (node, FIELD_DEADLINE, QUO_TIME_NEVER);
      return;
    }

  QuoTime delay = quo_node_random_time (node, PURPOSE_FAIL_OVER,
                                        options->fail_over_timeout);
  quo_node_set_timer (node, TIMER_FAIL_OVER, delay);
  quo_node_set (node, FIELD_DEADLINE, quo_node_deadline (node, delay));
}
