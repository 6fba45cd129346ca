/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Compares the logs of a protocol with leaders.
 *
 * Where a failover can discard applied entries, the trunk is the log of the latest epoch. Entries
 * outside it will be rolled back, so no replica lags behind them. If a bug or a lost disk gives an
 * epoch several leaders, the trunk is the log of the one that took over last.
 *
 * Two leaders are not yet a split brain: Raft has them whenever a deposed leader is partitioned.
 * It is one when a leader has applied an entry that a leader of the same or a later epoch
 * contradicts. leaders.c finds the other kind, a deposed primary that serves clients.
 */

#include "monitor/logs-private.h"

#include "base/each.h"
#include "base/random.h"

/* Returns -1 if the field has no such column. */
int
quo_monitor_find_column (const QuoFieldSpec *field, const char *id)
{
  for (guint i = 0; i < quo_columns_count (field->columns, QUO_MAX_COLUMNS); i++)
    if (g_str_equal (field->columns[i].id, id))
      return (int) i;

  return -1;
}

static void
find_requests (QuoLogs *self, const QuoDeclaration *declaration)
{
  int field = quo_declaration_find_field (declaration, "origins");

  self->request_field = field >= 0 ? field : self->log_field;
  self->client_column
    = quo_monitor_find_column (&declaration->fields[self->request_field], "client");
  self->serial_column
    = quo_monitor_find_column (&declaration->fields[self->request_field], "serial");
}

/* Returns NULL if the protocol has no leaders. */
QuoLogs *
quo_logs_new (const QuoDeclaration *declaration, guint n_nodes)
{
  const QuoReplicaSpec *spec = &declaration->replicas[0];

  if (spec->leader_roles == 0)
    return NULL;

  QuoLogs *self = g_new0 (QuoLogs, 1);

  self->n_nodes = n_nodes;
  self->leader_roles = spec->leader_roles;
  self->log_field = quo_declaration_find_use (declaration, QUO_USE_LOG);
  self->role_field = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  self->epoch_field = quo_declaration_find_use (declaration, QUO_USE_EPOCH);
  self->position_field = quo_declaration_find_field (declaration, spec->field);
  self->log_epoch_field
    = spec->log_epoch != NULL ? quo_declaration_find_field (declaration, spec->log_epoch) : -1;
  self->n_columns
    = quo_columns_count (declaration->fields[self->log_field].columns, QUO_MAX_COLUMNS);
  find_requests (self, declaration);
  quo_ledger_init (&self->ledger);
  self->nodes = g_new0 (QuoNodeLog, MAX (1, n_nodes));
  for (guint i = 0; i < n_nodes; i++)
    self->nodes[i] = (QuoNodeLog){ .entries = quo_table_new (2), .applied = quo_table_new (3) };
  self->leaders = g_array_new (FALSE, FALSE, sizeof (guint));
  self->trunk = g_array_new (FALSE, FALSE, sizeof (gint64));
  self->drops = g_array_new (FALSE, FALSE, sizeof (QuoDrop));
  self->probe_node = G_MAXUINT;
  self->split_brains = g_array_new (FALSE, FALSE, sizeof (QuoSafetyAlert));
  self->open_splits = g_array_new (FALSE, FALSE, sizeof (QuoOpenSplit));
  self->conflicts = g_array_new (FALSE, FALSE, sizeof (QuoConflict));
  self->overlaps = g_array_new (FALSE, FALSE, sizeof (QuoLeaderOverlap));
  self->open_overlaps = g_array_new (FALSE, FALSE, sizeof (guint));

  return self;
}

void
quo_logs_free (QuoLogs *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      quo_table_free (self->nodes[i].entries);
      quo_table_free (self->nodes[i].applied);
    }
  g_free (self->nodes);
  g_array_unref (self->leaders);
  g_array_unref (self->trunk);
  quo_ledger_clear (&self->ledger);
  quo_map_clear (&self->updates);
  g_array_unref (self->drops);
  g_array_unref (self->split_brains);
  g_array_unref (self->conflicts);
  quo_each (QuoOpenSplit, split, self->open_splits)
    quo_map_clear (&split->requests);
  g_array_unref (self->open_splits);
  quo_map_clear (&self->split_pairs);
  g_array_unref (self->overlaps);
  g_array_unref (self->open_overlaps);
  quo_map_clear (&self->overlap_pairs);
  g_free (self);
}

/* A compacted log still covers what its node has applied. */
static gint64
length_of (const QuoLogs *self, guint node)
{
  gint64 last;

  return quo_table_last (self->nodes[node].entries, &last) ? last : self->nodes[node].position;
}

static void
set_leader (QuoLogs *self, guint node, gboolean is_leader)
{
  if (self->nodes[node].is_leader == is_leader)
    return;

  self->nodes[node].is_leader = self->nodes[node].is_promoted = is_leader;
  if (self->successor == &self->nodes[node])
    self->successor = NULL;
  if (self->probe_node == node)
    self->probe_node = G_MAXUINT;
  if (is_leader)
    g_array_append_val (self->leaders, node);
  for (guint i = 0; !is_leader && i < self->leaders->len; i++)
    if (g_array_index (self->leaders, guint, i) == node)
      g_array_remove_index (self->leaders, i);
}

/* Records that a node is about to drop its @entries from @first to @last. */
static void
note_dropped (QuoLogs *self, const QuoTable *entries, gint64 first, gint64 last, guint32 event)
{
  gint64 length = 0;

  if (!quo_table_last (entries, &length))
    return;
  for (gint64 index = first; index <= MIN (last, length); index++)
    {
      const gint64 *entry = quo_table_get (entries, index);

      if (entry != NULL)
        g_array_append_vals (self->drops, &(QuoDrop){ entry[1], event }, 1);
    }
}

static void
change_entries (QuoLogs *self, QuoNodeLog *log, const QuoChange *change, guint32 event)
{
  gint64 first = change->kind == QUO_CHANGE_CLEAR ? 1 : MAX (change->key, 1);
  gboolean is_single = change->kind == QUO_CHANGE_ROW || change->kind == QUO_CHANGE_REMOVE;
  guint64 hash = 0;

  note_dropped (self, log->entries, first, is_single ? first : G_MAXINT64, event);
  log->n_agreed = MIN (log->n_agreed, first - 1);
  if (change->kind == QUO_CHANGE_ROW)
    {
      for (guint i = 0; i < self->n_columns; i++)
        hash = quo_mix64 (hash + 1 + (guint64) change->columns[i]);
      quo_table_set (log->entries, change->key, (gint64[]){ (gint64) hash, 0 });
    }
  else if (change->kind == QUO_CHANGE_REMOVE)
    quo_table_remove (log->entries, change->key);
  else
    quo_table_truncate (log->entries, first);
}

/* Attaches a request to the entry that has just been logged. */
static void
set_request (QuoLogs *self, QuoNodeLog *log, const QuoChange *change)
{
  const gint64 *entry = quo_table_get (log->entries, change->key);

  if (entry == NULL || self->client_column < 0 || self->serial_column < 0)
    return;

  gint64 request
    = quo_map_pair (change->columns[self->client_column], change->columns[self->serial_column]);

  /* After a lost disk, two requests can have equal entries at the same index and epoch. */
  gint64 hash = entry[0] ^ entry[1] ^ request;

  quo_table_set (log->entries, change->key, (gint64[]){ hash, request });
}

/* Updates @n_valid after a change at @index of the ledger or of the node's applied entries. */
static void
validate (QuoLogs *self, QuoNodeLog *log, gint64 index)
{
  if (index > log->n_valid + 1)
    return;

  gboolean was_limited = quo_table_get (log->applied, log->n_valid + 1) != NULL;
  const gint64 *own;

  for (log->n_valid = index - 1; (own = quo_table_get (log->applied, log->n_valid + 1)) != NULL;
       log->n_valid++)
    {
      const gint64 *entry = quo_table_get (self->ledger.entries, log->n_valid + 1);

      if (entry != NULL && *entry != *own)
        break;
    }
  self->has_new_limits |= was_limited || own != NULL;
}

/* Copies the entries that a leader has applied to the ledger, from @first on. A follower that
 * applies a wrong entry corrupts only its own store. */
static void
update_ledger (QuoLogs *self, const QuoNodeLog *log, gint64 first, guint32 event)
{
  gint64 changed = 0;

  if (!log->is_leader || self->log_epoch_field >= 0)
    return;
  for (gint64 index = log->position; index >= MIN (first, log->n_valid + 1); index--)
    {
      const gint64 *entry = quo_table_get (log->applied, index);

      if (entry != NULL && quo_ledger_apply (&self->ledger, index, entry, log->epoch, event))
        changed = index;
    }
  for (guint i = 0; changed != 0 && i < self->n_nodes; i++)
    validate (self, &self->nodes[i], changed);
}

/* Returns the number of client writes among the entries that a node has applied up to @index. */
static gint64
count_writes (const QuoNodeLog *log, gint64 index)
{
  const gint64 *entry = quo_table_get (log->applied, index);

  return entry != NULL ? entry[2] : 0;
}

/* Converts a position in the log of @node to a number of client writes. No-ops, configuration
 * entries and logged reads do not count. A log with a trunk contains only writes. */
gint64
quo_logs_count_writes (const QuoLogs *self, guint node, gint64 position)
{
  if (self == NULL || self->log_epoch_field >= 0)
    return position;

  return count_writes (&self->nodes[node], position);
}

/* The serial numbers of a client are consecutive, so a bit set is small enough for the cache. */
void
quo_logs_add_update (QuoLogs *self, gint64 request)
{
  guint64 word = (guint64) quo_map_get (&self->updates, request >> 6);

  quo_map_set (&self->updates, request >> 6,
               (gint64) (word | G_GUINT64_CONSTANT (1) << (request & 63)));
}

static gboolean
is_update (const QuoLogs *self, gint64 request)
{
  return ((guint64) quo_map_get (&self->updates, request >> 6) >> (request & 63) & 1) != 0;
}

/* @entry is NULL if it is unknown. */
static void
set_applied (const QuoLogs *self, QuoNodeLog *log, gint64 index, const gint64 *entry)
{
  gint64 row[]
    = { entry != NULL ? entry[0] : 0, entry != NULL ? entry[1] : 0, count_writes (log, index - 1) };

  if (entry != NULL && is_update (self, entry[1]))
    row[2]++;
  quo_table_set (log->applied, index, row);
}

static void
apply_entries (QuoLogs *self, QuoNodeLog *log, gint64 position, guint32 event)
{
  gint64 first = log->position + 1;

  log->position = position;
  if (self->log_epoch_field >= 0 || position < first)
    return;
  for (gint64 index = first; index <= position; index++)
    {
      const gint64 *entry = quo_table_get (log->entries, index);

      /* The node's own snapshot contains what it applied before. */
      if (entry == NULL)
        entry = quo_table_get (log->applied, index);
      if (entry == NULL)
        entry = quo_table_get (self->ledger.entries, index);
      set_applied (self, log, index, entry);
    }
  validate (self, log, first);
  update_ledger (self, log, first, event);
}

/* Records that @node has replaced its state machine with a snapshot from @sender. */
void
quo_logs_install (QuoLogs *self, guint node, guint sender)
{
  QuoNodeLog *log = &self->nodes[node];

  for (gint64 index = 1; self->log_epoch_field < 0 && index <= log->position; index++)
    {
      const gint64 *entry = quo_table_get (self->nodes[sender].applied, index);

      /* The sender may have lost its disk since. */
      if (entry == NULL)
        entry = quo_table_get (self->ledger.entries, index);
      set_applied (self, log, index, entry != NULL ? entry : quo_table_get (log->applied, index));
    }
  self->has_new_limits |= self->log_epoch_field < 0;
  validate (self, log, 1);
}

/* Returns the last index before the first applied entry of @node that the ledger contradicts, or
 * G_MAXINT64. */
gint64
quo_logs_valid_limit (const QuoLogs *self, guint node)
{
  if (self == NULL
      || quo_table_get (self->nodes[node].applied, self->nodes[node].n_valid + 1) == NULL)
    return G_MAXINT64;

  return self->nodes[node].n_valid;
}

void
quo_logs_change (QuoLogs *self, guint node, const QuoChange *change, guint32 event)
{
  QuoNodeLog *log = &self->nodes[node];
  int field = (int) change->field;

  if (field == self->log_field)
    change_entries (self, log, change, event);
  else if (field == self->position_field)
    apply_entries (self, log, change->value, event);
  else if (field == self->epoch_field)
    log->epoch = change->value;
  else if (field == self->log_epoch_field)
    log->log_epoch = change->value;
  else if (field == self->role_field)
    {
      set_leader (self, node, (self->leader_roles >> change->value & 1) != 0);
      update_ledger (self, log, G_MAXINT64, event);
    }
  if (field == self->request_field && change->kind == QUO_CHANGE_ROW)
    set_request (self, log, change);
}

void
quo_logs_crash (QuoLogs *self, guint node)
{
  set_leader (self, node, FALSE);
}

void
quo_logs_lose_disk (QuoLogs *self, guint node, guint32 event)
{
  QuoNodeLog *log = &self->nodes[node];

  self->ledger.has_lost_disk = TRUE;
  self->disk_lost = event;
  note_dropped (self, log->entries, 1, G_MAXINT64, event);
  note_dropped (self, log->applied, 1, G_MAXINT64, event);
  quo_table_clear (log->entries);
  quo_table_clear (log->applied);
  set_leader (self, node, FALSE);
  *log = (QuoNodeLog){ .entries = log->entries, .applied = log->applied };

  /* An epoch that no node remembers supersedes nothing. */
  self->trunk_epoch = 0;
  for (guint i = 0; i < self->n_nodes; i++)
    self->trunk_epoch = MAX (self->trunk_epoch, self->nodes[i].log_epoch);
}

/* Extends the node's common prefix with the trunk, and the trunk itself if the node is current. */
static void
advance (QuoLogs *self, QuoNodeLog *log)
{
  gboolean is_current
    = log->log_epoch >= self->trunk_epoch && (self->successor == NULL || self->successor == log);
  const gint64 *hash;

  while ((hash = quo_table_get (log->entries, log->n_agreed + 1)) != NULL)
    {
      if (log->n_agreed == self->trunk->len && is_current)
        g_array_append_val (self->trunk, *hash);
      if (log->n_agreed == self->trunk->len
          || g_array_index (self->trunk, gint64, log->n_agreed) != *hash)
        return;
      log->n_agreed++;
    }
}

/* Updates the trunk after an event at @node. Returns whether other nodes are affected. */
gboolean
quo_logs_follow_trunk (QuoLogs *self, guint node)
{
  QuoNodeLog *log = &self->nodes[node];
  gboolean is_new_epoch = log->log_epoch > self->trunk_epoch;
  gboolean is_failover = is_new_epoch || (log->is_promoted && log->log_epoch == self->trunk_epoch);
  gint64 length = 0;

  log->is_promoted = FALSE;
  if (is_failover)
    self->successor = is_new_epoch ? NULL : log;
  advance (self, log);
  if (!is_failover && log->n_agreed == self->trunk->len)
    return FALSE;

  /* Entries that no node has any longer leave the trunk too. */
  for (guint i = 0; i < self->n_nodes; i++)
    if (!is_failover || i == node)
      length = MAX (length, self->nodes[i].n_agreed);
  if (!is_failover && length == self->trunk->len)
    return FALSE;

  self->trunk_epoch = MAX (self->trunk_epoch, log->log_epoch);
  g_array_set_size (self->trunk, (guint) length);
  advance (self, log);
  for (guint i = 0; i < self->n_nodes; i++)
    if (i != node)
      {
        self->nodes[i].n_agreed = MIN (self->nodes[i].n_agreed, length);
        advance (self, &self->nodes[i]);
      }

  return TRUE;
}

/* Whether @rival contradicts an entry that @node has applied. Without a trunk, a new leader may yet
 * learn the entries that it has not applied, as in Multi-Paxos. */
static gboolean
is_conflict (const QuoLogs *self, guint node, guint rival)
{
  const QuoNodeLog *own = &self->nodes[node], *other = &self->nodes[rival];
  gboolean has_trunk = self->log_epoch_field >= 0;
  gint64 index = has_trunk ? own->position : MIN (own->position, other->position);
  const gint64 *applied = quo_table_get (own->entries, index);
  const gint64 *entry = quo_table_get (other->entries, index);

  if (applied == NULL || other->epoch < own->epoch)
    return FALSE;

  return entry != NULL ? *entry != *applied : has_trunk;
}

/* Each pair of leaders has its own alert, which lasts until one of the two steps down. */
static void
watch_split_brain (QuoLogs *self, QuoTime now)
{
  for (guint i = self->open_splits->len; i > 0; i--)
    {
      QuoOpenSplit *split = &g_array_index (self->open_splits, QuoOpenSplit, i - 1);
      QuoSafetyAlert *alert = &g_array_index (self->split_brains, QuoSafetyAlert, split->alert);

      if (self->nodes[alert->node].is_leader && self->nodes[alert->other].is_leader)
        continue;
      alert->spell.to = now;
      quo_map_set (&self->split_pairs, quo_map_pair (alert->node, alert->other), FALSE);
      quo_map_clear (&split->requests);
      g_array_remove_index (self->open_splits, i - 1);
    }
  quo_each (const guint, node, self->leaders)
    quo_each (const guint, rival, self->leaders)
      {
        guint low = MIN (*node, *rival), high = MAX (*node, *rival);

        if (low == high || quo_map_get (&self->split_pairs, quo_map_pair (low, high))
            || !is_conflict (self, *node, *rival))
          continue;

        QuoOpenSplit split = { .alert = self->split_brains->len };
        QuoSafetyAlert alert = { .kind = QUO_ALERT_SPLIT_BRAIN,
                                 .spell = { now, QUO_TIME_NEVER },
                                 .node = low,
                                 .other = high };

        quo_map_set (&self->split_pairs, quo_map_pair (low, high), TRUE);
        g_array_append_val (self->open_splits, split);
        g_array_append_val (self->split_brains, alert);
      }
}

/* The current leader has every committed entry in its log, so it shows what has survived once it
 * has applied them. */
static void
watch_progress (QuoLogs *self, guint32 event)
{
  guint leader = G_MAXUINT;

  quo_each (const guint, node, self->leaders)
    if (self->nodes[*node].epoch >= self->leader_epoch)
      {
        leader = *node;
        self->leader_epoch = self->nodes[leader].epoch;
      }
  if (leader == G_MAXUINT)
    return;

  if (self->probe_node == leader)
    {
      if (self->nodes[leader].position < self->probe_length)
        return;
      self->settled = self->probe;
    }
  self->probe = event;
  self->probe_node = leader;
  self->probe_length = length_of (self, leader);
  if (self->nodes[leader].position >= self->probe_length)
    self->settled = event;
}

/* A leader that has outlasted a rival of an earlier epoch replaces the rival's entries. */
static void
watch_survivor (QuoLogs *self, guint32 event)
{
  if (self->leaders->len != 1)
    return;

  guint node = g_array_index (self->leaders, guint, 0);
  const QuoNodeLog *log = &self->nodes[node];

  if (log->n_valid < log->position && quo_logs_valid_limit (self, node) < log->position
      && quo_ledger_epoch (&self->ledger, log->n_valid + 1) <= log->epoch)
    update_ledger (self, log, G_MAXINT64, event);
}

void
quo_logs_watch_leaders (QuoLogs *self, guint32 event, QuoTime now)
{
  if (self->leaders->len > 1 || self->open_overlaps->len > 0 || self->open_splits->len > 0)
    {
      quo_logs_watch_overlaps (self, now);
      watch_split_brain (self, now);
      quo_logs_watch_conflicts (self);
    }
  watch_progress (self, event);
  watch_survivor (self, event);
}
