/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads a trace once, and records each replica's lag and contents over time. */

#include "monitor/monitor-private.h"

#include "trace/scan.h"

/* The time at which a cached row expires. */
typedef struct
{
  QuoTime time;
  guint   node;
  gint64  key;
} Expiry;

static QuoLagQueue *
find_queues (const QuoDeclaration *declaration)
{
  GArray *queues = g_array_new (FALSE, FALSE, sizeof (QuoLagQueue));

  for (const QuoFieldSpec *field = declaration->fields; field->id != NULL; field++)
    {
      QuoLagQueue queue = { quo_monitor_find_column (field, "key"),
                            quo_monitor_find_column (field, "value") };

      if (queue.key < 0 || queue.value < 0)
        queue.key = queue.value = -1;
      g_array_append_val (queues, queue);
    }

  return (QuoLagQueue *) g_array_free (queues, FALSE);
}

static void
source_init (QuoLagSource         *source,
             const QuoDeclaration *declaration,
             const QuoReplicaSpec *spec)
{
  const QuoFieldSpec *field;

  source->field = (guint) quo_declaration_find_field (declaration, spec->field);
  field = &declaration->fields[source->field];
  source->shape = field->shape;
  source->is_volatile = field->storage == QUO_STORAGE_VOLATILE;
  source->is_numbered = spec->order[0] == NULL;
  source->log = spec->log != NULL ? quo_declaration_find_field (declaration, spec->log)
                                  : -1;
  source->members = spec->members != NULL
                      ? quo_declaration_find_field (declaration, spec->members) : -1;
  for (guint i = 0; i < QUO_MAX_COLUMNS && spec->order[i] != NULL; i++)
    source->order[source->n_order++] = (guint) quo_monitor_find_column (field, spec->order[i]);
  source->n_order = MAX (1, source->n_order);
  source->only = spec->only != NULL ? quo_monitor_find_column (field, spec->only) : -1;
  source->only_value = spec->only_value;
  if (field->shape == QUO_SHAPE_MAP || field->shape == QUO_SHAPE_VECTOR)
    source->by_key = g_hash_table_new (g_int64_hash, g_int64_equal);
}

static guint64
source_fields (const QuoLagSource *source)
{
  const int fields[] = { (int) source->field, source->log, source->members };
  guint64 mask = 0;

  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    if (fields[i] >= 0)
      mask |= G_GUINT64_CONSTANT (1) << fields[i];

  return mask;
}

/* A recorded run is complete, and what one poll shows depends on the later ones. */
static void
read_polls (QuoMonitor *self)
{
  quo_polls_judge_writes (self->polls);
  quo_polls_compare_nodes (self->polls, self->spells);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      self->replicas[i].is_replica = TRUE;
      quo_polls_measure_lag (self->polls, i, self->replicas[i].points);
    }
  self->position = quo_trace_length (self->trace);
}

/**
 * quo_monitor_is_for:
 * @declaration: of a protocol
 *
 * Returns: whether its nodes keep copies of the same, so that one can be behind
 */
gboolean
quo_monitor_is_for (const QuoDeclaration *declaration)
{
  return declaration->replicas != NULL && declaration->replicas[0].field != NULL;
}

/**
 * quo_monitor_new:
 * @sim: (transfer none): what is watched; has to live longer
 *
 * Reads what has happened so far.
 *
 * Returns: (transfer full) (nullable): the monitor; %NULL when the protocol keeps no
 *   replicas
 *
 * Complexity: O(events + versions * (nodes + log versions)).
 */
QuoMonitor *
quo_monitor_new (QuoSim *sim)
{
  const QuoDeclaration *declaration;
  QuoMonitor *self;

  g_return_val_if_fail (sim != NULL, NULL);

  declaration = quo_trace_declaration (quo_sim_trace (sim));
  if (!quo_monitor_is_for (declaration))
    return NULL;

  self = g_new0 (QuoMonitor, 1);
  self->sim = sim;
  self->trace = quo_trace_ref (quo_sim_trace (sim));
  self->n_nodes = quo_trace_n_nodes (self->trace);
  while (declaration->replicas[self->n_sources].field != NULL)
    {
      g_assert (self->n_sources < QUO_SOURCES_MAX);
      source_init (&self->sources[self->n_sources], declaration,
                   &declaration->replicas[self->n_sources]);
      self->lag_fields |= source_fields (&self->sources[self->n_sources]);
      self->n_sources++;
    }
  self->replicas = g_new0 (QuoReplica, MAX (1, self->n_nodes));
  for (guint i = 0; i < self->n_nodes; i++)
    {
      self->replicas[i].oldest = g_array_new (FALSE, FALSE, sizeof (QuoOldest));
      self->replicas[i].points = g_array_new (FALSE, FALSE, sizeof (QuoLagPoint));
    }
  self->items = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_item_free);
  self->losses = g_ptr_array_new ();
  self->dirty = g_array_new (FALSE, FALSE, sizeof (guint));
  self->spells = g_array_new (FALSE, FALSE, sizeof (QuoSpell));
  self->regressions = g_array_new (FALSE, FALSE, sizeof (QuoRegression));
  self->calls = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->store = quo_declaration_find_use (declaration, QUO_USE_STORE);
  self->until = self->store >= 0
                  ? quo_monitor_find_column (&declaration->fields[self->store], "until") : -1;
  self->expiries = g_sequence_new (g_free);
  g_rec_mutex_init (&self->lost.lock);
  self->lost.alerts = g_array_new (FALSE, FALSE, sizeof (QuoSafetyAlert));
  self->queues = find_queues (declaration);
  self->polls = quo_polls_new (self->trace);
  self->logs = self->polls == NULL ? quo_logs_new (declaration, self->n_nodes) : NULL;
  self->hints = quo_declaration_find_field (declaration, "hints");
  quo_origins_init (&self->origins, self->n_nodes);
  quo_lineage_init (&self->lineage);
  quo_contents_init (&self->contents, sim, &self->lineage);
  if (self->polls != NULL)
    read_polls (self);
  quo_monitor_extend (self);

  return self;
}

/**
 * quo_monitor_free:
 * @self: (transfer full) (nullable): a monitor
 */
void
quo_monitor_free (QuoMonitor *self)
{
  if (self == NULL)
    return;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_array_unref (self->replicas[i].oldest);
      g_array_unref (self->replicas[i].points);
    }
  g_free (self->replicas);
  for (guint i = 0; i < self->n_sources; i++)
    g_clear_pointer (&self->sources[i].by_key, g_hash_table_unref);
  g_ptr_array_unref (self->items);
  g_ptr_array_unref (self->losses);
  g_array_unref (self->dirty);
  g_array_unref (self->spells);
  g_array_unref (self->regressions);
  g_array_unref (self->calls);
  g_array_unref (self->lost.alerts);
  g_rec_mutex_clear (&self->lost.lock);
  g_free (self->queues);
  g_sequence_free (self->expiries);
  quo_map_clear (&self->expiry_by_row);
  quo_map_clear_full (&self->recency, g_free);
  g_clear_pointer (&self->logs, quo_logs_free);
  g_clear_pointer (&self->polls, quo_polls_free);
  quo_contents_clear (&self->contents);
  quo_origins_clear (&self->origins);
  quo_lineage_clear (&self->lineage);
  quo_trace_unref (self->trace);
  g_free (self);
}

static void
drop_all (QuoMonitor   *self,
          QuoLagSource *source,
          guint         node)
{
  self->replicas[node].position = 0;
  for (guint i = 0; i < self->items->len; i++)
    {
      QuoLagItem *item = g_ptr_array_index (self->items, i);

      if (item->source == source)
        quo_item_drop (self, item, node);
    }
}

static void
set_position (QuoMonitor   *self,
              QuoLagSource *source,
              guint         node,
              gint64        position,
              QuoTime       now)
{
  QuoLagItem *item = quo_monitor_item (self, source, 0);
  gint64 number = quo_logs_count_writes (self->logs, node, position);

  if (number == item->holdings[node].number)
    return;
  if (number <= 0)
    quo_item_drop (self, item, node);
  else
    quo_item_reach (self, item, node, &number, now);
}

/* Returns the node's position, without the entries that other entries have replaced. */
static gint64
valid_position (const QuoMonitor *self,
                guint             node)
{
  gint64 limit = quo_logs_valid_limit (self->logs, node);

  return MIN (self->replicas[node].position, limit);
}

static void
prune (QuoMonitor *self)
{
  if (self->losses->len == 0)
    return;
  for (guint i = 0; i < self->losses->len; i++)
    quo_item_prune (self, g_ptr_array_index (self->losses, i));
  g_ptr_array_set_size (self->losses, 0);
}

static gboolean
has_trunk (const QuoMonitor *self)
{
  return self->logs != NULL && self->logs->log_epoch_field >= 0;
}

/* Only the part of a node's log that agrees with the trunk counts against its lag. */
static void
place_on_trunk (QuoMonitor *self,
                guint       node,
                guint32     event)
{
  QuoNodeLog *log = &self->logs->nodes[node];
  QuoReplica *replica = &self->replicas[node];
  gint64 length = 0;

  quo_table_last (log->entries, &length);
  replica->position = MIN (replica->position, length);
  if (replica->position <= log->n_agreed)
    log->forked = 0;
  else if (log->forked == 0)
    log->forked = event;
  if (replica->position > 0 || self->sources[0].whole != NULL)
    set_position (self, &self->sources[0], node, MIN (replica->position, log->n_agreed),
                  quo_trace_time (self->trace, event));
}

static void
follow_trunk (QuoMonitor *self,
              guint       node,
              guint32     event)
{
  if (quo_logs_follow_trunk (self->logs, node))
    {
      for (guint i = 0; i < self->n_nodes; i++)
        if (i != node)
          place_on_trunk (self, i, event);
      prune (self);
    }
  place_on_trunk (self, node, event);
}

/* Updates a node's position in a single order, which is a scalar or the length of a
 * log. */
static void
move_whole (QuoMonitor      *self,
            QuoLagSource    *source,
            guint            node,
            const QuoChange *change,
            QuoTime          now)
{
  QuoReplica *replica = &self->replicas[node];
  gint64 before = replica->position;
  gint64 number = before;

  quo_monitor_item (self, source, 0);
  switch (change->kind)
    {
    case QUO_CHANGE_SET:
      number = change->value;
      break;
    case QUO_CHANGE_ROW:
      number = MAX (before, change->key);
      break;
    case QUO_CHANGE_TRUNCATE:
      number = MIN (before, MAX (change->key, 1) - 1);
      break;
    case QUO_CHANGE_CLEAR:
      number = 0;
      break;
    case QUO_CHANGE_REMOVE:
    default:
      break;
    }
  if (replica->is_catching_up && number < before)
    return;
  replica->is_catching_up = FALSE;
  replica->position = number;
  if (!has_trunk (self))
    set_position (self, source, node, valid_position (self, node), now);
}

/* A node that has applied a replaced entry lacks the replacement, and all entries after it. */
static inline void
apply_limits (QuoMonitor *self,
              QuoTime     now)
{
  if (self->logs == NULL || !self->logs->has_new_limits)
    return;
  self->logs->has_new_limits = FALSE;
  for (guint i = 0; i < self->n_nodes; i++)
    set_position (self, &self->sources[0], i, valid_position (self, i), now);
  prune (self);
}

static void
move_row (QuoMonitor      *self,
          QuoLagSource    *source,
          guint            node,
          const QuoChange *change,
          gboolean         is_loss,
          QuoTime          now)
{
  gint64 order[QUO_MAX_COLUMNS];

  if (change->kind == QUO_CHANGE_CLEAR || change->kind == QUO_CHANGE_TRUNCATE)
    {
      drop_all (self, source, node);
      return;
    }
  if (change->kind == QUO_CHANGE_REMOVE)
    {
      QuoLagItem *item = g_hash_table_lookup (source->by_key, &change->key);

      if (item != NULL && is_loss)
        quo_item_drop (self, item, node);
      else if (item != NULL)
        quo_item_forget (self, item, node);
      return;
    }
  if (source->only >= 0 && change->columns[source->only] != source->only_value)
    return;

  for (guint i = 0; i < source->n_order; i++)
    order[i] = change->columns[source->order[i]];
  if (source->is_numbered && order[0] <= 0)
    return;
  quo_item_reach (self, quo_monitor_item (self, source, change->key), node, order, now);
}

/* A crash may cut off the end of a log, and a restarted node may discard entries before it has
 * applied them again. The node's position then goes back with the log. */
static void
cut_position (QuoMonitor      *self,
              QuoLagSource    *source,
              guint            node,
              const QuoChange *change,
              QuoTime          now)
{
  gint64 left = change->kind == QUO_CHANGE_CLEAR ? 0 : MAX (change->key, 1) - 1;

  if (source->whole == NULL || self->replicas[node].position <= left
      || change->kind == QUO_CHANGE_ROW)
    return;
  self->replicas[node].position = left;
  self->replicas[node].failed_at = now;
  set_position (self, source, node,
                has_trunk (self) ? MIN (left, source->whole->holdings[node].number)
                                 : valid_position (self, node), now);
}

/* Only a node that is up to date decides who the members are. */
static void
change_members (QuoMonitor      *self,
                QuoLagSource    *source,
                guint            node,
                const QuoChange *change)
{
  gboolean is_owed = source->whole != NULL && source->whole->holdings[node].is_owed;

  if (change->kind != QUO_CHANGE_SET || self->replicas[node].is_catching_up)
    return;
  for (guint i = 0; is_owed && i < self->n_nodes; i++)
    if (valid_position (self, i) > valid_position (self, node))
      return;
  quo_monitor_set_members (self, source, change->value);
}

/* Applies a crash, pause, restart or lost disk before the event's own changes. */
static void
change_life (QuoMonitor   *self,
             QuoEventKind  kind,
             guint         node)
{
  QuoReplica *replica = &self->replicas[node];

  if (kind == QUO_EVENT_CRASH || kind == QUO_EVENT_PAUSE)
    quo_monitor_set_away (self, node, TRUE);
  else if (kind == QUO_EVENT_RESTART || kind == QUO_EVENT_RESUME)
    quo_monitor_set_away (self, node, FALSE);
  for (guint i = 0; i < self->n_sources; i++)
    {
      QuoLagSource *source = &self->sources[i];

      if (kind == QUO_EVENT_DISK_LOST)
        drop_all (self, source, node);
      else if ((kind == QUO_EVENT_CRASH || kind == QUO_EVENT_RESTART) && source->log >= 0)
        replica->is_catching_up = TRUE;
      else if (kind == QUO_EVENT_RESTART && source->is_volatile)
        drop_all (self, source, node);
    }
}

/* Records whether a failure makes the lag of @node jump at its next @point. The point replaces any
 * earlier one with the same time, so a jump that lasts no time is withdrawn. */
static void
note_regression (QuoMonitor        *self,
                 guint              node,
                 const QuoLagPoint *point)
{
  GArray *regressions = self->regressions;
  GArray *points = self->replicas[node].points;
  QuoTime now = point->time;
  QuoTime before
    = points->len > 0 ? g_array_index (points, QuoLagPoint, points->len - 1).since : QUO_TIME_NEVER;

  if (self->replicas[node].failed_at != now)
    return;
  for (guint i = regressions->len;
       i > 0 && g_array_index (regressions, QuoRegression, i - 1).time == now; i--)
    if (g_array_index (regressions, QuoRegression, i - 1).node == node)
      g_array_remove_index (regressions, i - 1);
  if (point->since < MIN (before, now))
    g_array_append_vals (regressions, &(QuoRegression) { node, now, point->since }, 1);
}

static void
put_point (QuoMonitor *self,
           guint       node,
           QuoTime     now)
{
  QuoReplica *replica = &self->replicas[node];
  GArray *points = replica->points;
  QuoLagPoint point = {
    now, quo_replica_since (replica, node),
    (guint32) CLAMP (replica->n_missing, replica->n_outdated, G_MAXUINT32),
    replica->is_away || replica->is_out
  };

  if (points->len > 0 && g_array_index (points, QuoLagPoint, points->len - 1).time == now)
    g_array_set_size (points, points->len - 1);
  note_regression (self, node, &point);
  if (points->len > 0)
    {
      const QuoLagPoint *last = &g_array_index (points, QuoLagPoint, points->len - 1);

      if (last->since == point.since && last->n_missing == point.n_missing
          && last->is_away == point.is_away)
        return;
    }
  g_array_append_val (points, point);
}

/* Empty spells are dropped, and adjacent ones are merged. */
static void
note_divergence (QuoMonitor *self,
                 QuoTime     now)
{
  QuoSpell *last = self->spells->len > 0
    ? &g_array_index (self->spells, QuoSpell, self->spells->len - 1) : NULL;
  gboolean was_split = last != NULL && last->to == QUO_TIME_NEVER;

  if (was_split == (self->contents.n_divergent > 0))
    return;
  if (was_split && last->from == now)
    g_array_set_size (self->spells, self->spells->len - 1);
  else if (was_split)
    last->to = now;
  else if (last != NULL && last->to == now)
    last->to = QUO_TIME_NEVER;
  else
    {
      QuoSpell spell = { now, QUO_TIME_NEVER };

      g_array_append_val (self->spells, spell);
    }
}

static void
change_lag (QuoMonitor      *self,
            QuoEventKind     kind,
            guint            node,
            const QuoChange *change,
            QuoTime          now)
{
  gboolean is_discarding = self->replicas[node].is_catching_up && !has_trunk (self)
                           && change->kind == QUO_CHANGE_TRUNCATE;

  for (guint i = 0; i < self->n_sources; i++)
    {
      QuoLagSource *source = &self->sources[i];

      if (source->log == (int) change->field && (kind == QUO_EVENT_CRASH || is_discarding))
        cut_position (self, source, node, change, now);
      if (source->members == (int) change->field)
        change_members (self, source, node, change);
      if (source->field != change->field)
        continue;
      if (source->by_key == NULL)
        move_whole (self, source, node, change, now);
      else
        move_row (self, source, node, change, kind == QUO_EVENT_CRASH, now);
    }
}

/* A node that is down counts with what it had, so its memory is only lost when it restarts. */
static void
lose_contents (QuoMonitor   *self,
               QuoEventKind  kind,
               guint         node,
               guint32       event)
{
  const QuoFieldSpec *fields = quo_trace_declaration (self->trace)->fields;

  if (kind == QUO_EVENT_DISK_LOST
      || (kind == QUO_EVENT_RESTART && self->store >= 0
          && fields[self->store].storage == QUO_STORAGE_VOLATILE))
    quo_contents_wipe (&self->contents, node, event);
  if (self->logs == NULL)
    return;
  if (kind == QUO_EVENT_CRASH)
    quo_logs_crash (self->logs, node);
  else if (kind == QUO_EVENT_DISK_LOST)
    quo_logs_lose_disk (self->logs, node, event);
  else if (kind == QUO_EVENT_RESTART && self->sources[0].is_volatile)
    self->logs->nodes[node].position = 0;
}

/* A message that clears the store of a node with a log is a snapshot. */
static void
install_snapshot (QuoMonitor *self,
                  guint       node,
                  guint32     event)
{
  QuoEvent delivery;

  quo_trace_read (self->trace, event, &delivery);
  if (self->logs != NULL && delivery.kind == QUO_EVENT_DELIVER
      && quo_trace_node (self->trace, delivery.cause) < self->n_nodes)
    quo_logs_install (self->logs, node, quo_trace_node (self->trace, delivery.cause));
}

static void
record_changes (QuoMonitor *self,
                guint32     event,
                QuoTime     now)
{
  for (guint i = 0; i < self->dirty->len; i++)
    {
      guint changed = g_array_index (self->dirty, guint, i);
      QuoReplica *replica = &self->replicas[changed];

      replica->is_dirty = FALSE;
      put_point (self, changed, now);
      quo_contents_set_absent (&self->contents, changed, replica->is_away || replica->is_out,
                               event);
    }
  if (self->dirty->len > 0)
    g_array_set_size (self->dirty, 0);
  note_divergence (self, now);
}

static int
compare_expiries (gconstpointer a,
                  gconstpointer b,
                  gpointer      unused)
{
  const Expiry *x = a;
  const Expiry *y = b;

  return (x->time > y->time) - (x->time < y->time);
}

static void
schedule_expiry (QuoMonitor      *self,
                 guint            node,
                 const QuoChange *change)
{
  Expiry expiry = { change->columns[self->until], node, change->key };
  gint64 row = quo_map_pair (node, change->key);
  GSequenceIter *earlier = quo_map_steal (&self->expiry_by_row, row);

  if (earlier != NULL)
    g_sequence_remove (earlier);
  if (expiry.time != QUO_TIME_NEVER)
    quo_map_insert (&self->expiry_by_row, row,
                    g_sequence_insert_sorted (self->expiries, g_memdup2 (&expiry, sizeof expiry),
                                              compare_expiries, NULL));
}

/* A cache keeps an expired row, but is no longer responsible for its key. @event is the last one
 * that was read. */
static void
expire_rows (QuoMonitor *self,
             guint32     event,
             QuoTime     until)
{
  while (!g_sequence_is_empty (self->expiries))
    {
      Expiry expiry = *(Expiry *) g_sequence_get (g_sequence_get_begin_iter (self->expiries));
      QuoChange removal = { .kind = QUO_CHANGE_REMOVE, .field = (guint) self->store,
                            .key = expiry.key };
      QuoTime now = MAX (expiry.time, quo_trace_time (self->trace, event));
      QuoStoredKey *key = quo_map_lookup (&self->contents.by_name, expiry.key);

      if (expiry.time > until)
        return;
      if (key != NULL && key->n_values > 1)
        key->expired = now;
      g_sequence_remove (quo_map_steal (&self->expiry_by_row,
                                        quo_map_pair (expiry.node, expiry.key)));
      change_lag (self, QUO_EVENT_TIMEOUT, expiry.node, &removal, now);
      quo_contents_set (&self->contents, expiry.node,
                        quo_lineage_index (&self->lineage, expiry.key, 0), FALSE, event, TRUE);
      quo_monitor_measure_recency (self, expiry.node);
      prune (self);
      record_changes (self, event, now);
    }
}

static void
read_event (QuoMonitor *self,
            guint32     event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  guint node = quo_trace_node (self->trace, event);
  gboolean changes_store = FALSE;
  gboolean is_cleared = FALSE;
  QuoChangeReader reader;
  QuoChange change;

  if (kind == QUO_EVENT_INVOKE)
    quo_monitor_add_call (self, event);
  if (node >= self->n_nodes)
    return;
  if (kind >= QUO_EVENT_CRASH)
    {
      change_life (self, kind, node);
      lose_contents (self, kind, node, event);
    }

  quo_trace_changes (self->trace, event, &reader);
  if (kind < QUO_EVENT_CRASH && reader.next >= reader.end)
    return;

  QuoTime now = reader.time;

  while (quo_change_reader_next (&reader, &change))
    {
      changes_store |= (int) change.field == self->store;
      is_cleared |= (int) change.field == self->store && change.kind >= QUO_CHANGE_TRUNCATE;
      if (self->until >= 0 && (int) change.field == self->store && change.kind == QUO_CHANGE_ROW)
        schedule_expiry (self, node, &change);
      if (self->logs != NULL)
        quo_logs_change (self->logs, node, &change, event);
      else
        quo_monitor_list_applied (self, node, &change, event);
      apply_limits (self, now);
      if (self->lag_fields >> change.field & 1)
        change_lag (self, kind, node, &change, now);
    }
  if (is_cleared)
    install_snapshot (self, node, event);
  if (changes_store || kind == QUO_EVENT_DISK_LOST || self->origins.applied->len > 0)
    quo_monitor_change_store (self, node, event);
  quo_monitor_measure_recency (self, node);
  if (has_trunk (self))
    follow_trunk (self, node, event);
  if (self->logs != NULL)
    quo_logs_watch_leaders (self->logs, event, now);
  apply_limits (self, now);
  prune (self);
  if (kind == QUO_EVENT_CRASH || kind == QUO_EVENT_RESTART || kind == QUO_EVENT_DISK_LOST)
    self->replicas[node].failed_at = now;
  record_changes (self, event, now);
}

/**
 * quo_monitor_extend:
 * @self: a monitor
 *
 * Reads what has happened since it last did.
 */
void
quo_monitor_extend (QuoMonitor *self)
{
  guint32 length;

  g_return_if_fail (self != NULL);

  length = quo_trace_length (self->trace);
  while (self->position < length)
    {
      if (self->until >= 0)
        expire_rows (self, self->position - 1, quo_trace_time (self->trace, self->position));
      read_event (self, self->position++);
      /* Unless rows expire, messages and timers matter only through their changes. */
      if (self->until < 0)
        self->position
          = quo_trace_next_change_or (self->trace, G_MAXUINT << QUO_EVENT_CRASH, self->position);
    }
  expire_rows (self, length - 1, quo_trace_end (self->trace));
}

/**
 * quo_monitor_n_nodes:
 * @self: a monitor
 *
 * Returns: how many nodes there are, replicas or not
 */
guint
quo_monitor_n_nodes (QuoMonitor *self)
{
  return self->n_nodes;
}

/**
 * quo_monitor_divergences:
 * @self: a monitor
 * @ret_n: (out): how many there are
 *
 * Returns: (transfer none): the spells in which live replicas stored different values
 */
const QuoSpell *
quo_monitor_divergences (QuoMonitor *self,
                         guint      *ret_n)
{
  *ret_n = self->spells->len;

  return (const QuoSpell *) self->spells->data;
}
