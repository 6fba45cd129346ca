/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Attributes each stored value to the operation that wrote it, because clients may write the same
 * value many times. A version belongs to the operation that caused its first appearance. A copy
 * without a version stands for every write of its value, and its key is then ambiguous. Protocols
 * with leaders need no attribution, because each log entry names its request.
 */

#include "monitor/monitor-private.h"

#include "base/random.h"
#include "contract/meaning.h"
#include "contract/result.h"

#define NONE G_MAXUINT

/* The longest chain of events that is searched for an invocation. */
#define CAUSES_MAX 32

static QuoStoredValue *
value_at (const QuoMonitor *self, guint index)
{
  return &g_array_index (self->lineage.values, QuoStoredValue, index);
}

static gboolean
is_write_of (const QuoMonitor *self, guint index, gint64 key, gint64 value)
{
  return index != NONE && value_at (self, index)->key == key
         && value_at (self, index)->value == value;
}

static guint
find (const QuoMap *map, gint64 key)
{
  const gint64 *index = quo_map_find (map, key);

  return index != NULL ? (guint) *index : NONE;
}

/* Records an invocation. */
void
quo_monitor_add_call (QuoMonitor *self, guint32 call)
{
  QuoEvent invoke;

  g_array_append_val (self->calls, call);
  quo_trace_read (self->trace, call, &invoke);
  if (self->logs != NULL && invoke.what != QUO_OP_READ)
    quo_logs_add_update (self->logs, quo_map_pair (invoke.node, invoke.values[0]));
  if (self->logs == NULL
      && (invoke.what == QUO_OP_WRITE || invoke.what == QUO_OP_CAS || invoke.what == QUO_OP_REMOVE))
    quo_lineage_add_write (&self->lineage, invoke.values[1],
                           invoke.what == QUO_OP_REMOVE ? 0 : invoke.values[2], call);
}

/* Returns the write of @value to @key that caused @event, or NONE. One timer may deliver the hints
 * of many writes, so the search crosses a timer only if @crosses_timers is set. */
static guint
find_cause (const QuoMonitor *self,
            guint32 event,
            gint64 key,
            gint64 value,
            gboolean crosses_timers)
{
  for (guint i = 0; i < CAUSES_MAX && event != QUO_NO_EVENT; i++)
    {
      QuoEvent read;

      if (quo_trace_kind (self->trace, event) == QUO_EVENT_INVOKE)
        {
          guint index = find (&self->lineage.by_call, event);

          return is_write_of (self, index, key, value) ? index : NONE;
        }
      quo_trace_read (self->trace, event, &read);
      event = read.kind == QUO_EVENT_TIMEOUT && !crosses_timers ? QUO_NO_EVENT : read.cause;
    }

  return NONE;
}

static gboolean
is_repeated (QuoMonitor *self, gint64 key, gint64 value)
{
  const QuoStoredValue *shared = quo_lineage_value (&self->lineage, key, value);

  return shared->n_writes + (shared->is_initial && value != 0 ? 1 : 0) > 1;
}

/* Attributes a copy by its value alone. */
static guint
find_by_value (QuoMonitor *self, gint64 key, gint64 value)
{
  guint shared = quo_lineage_index (&self->lineage, key, value);
  guint latest = value_at (self, shared)->latest;

  if (latest == 0)
    return shared;
  if (is_repeated (self, key, value))
    {
      quo_lineage_merge (&self->lineage, latest - 1);
      quo_map_set (&self->origins.ambiguous, key, TRUE);
    }

  return latest - 1;
}

static guint
find_by_version (QuoMonitor *self, gint64 version, gint64 key, gint64 value, guint32 event)
{
  guint index = find (&self->origins.by_version, version);
  gboolean was_hinted = quo_lineage_value (&self->lineage, key, value)->was_hinted;
  guint cause
    = is_repeated (self, key, value) ? find_cause (self, event, key, value, !was_hinted) : NONE;

  if (index == NONE)
    index = cause != NONE ? cause : find_by_value (self, key, value);
  else if (cause != NONE && cause != index && value_at (self, cause)->stored == 0)
    {
      /* A node that has lost its disk issues the same version again. */
      index = value_at (self, index)->n_copies > 0 ? find_by_value (self, key, value) : cause;
    }
  quo_map_set (&self->origins.by_version, version, index);

  return index;
}

/* Returns the write whose version @change stores, or NONE. Siblings have no single version. If the
 * protocol orders no versions, the other columns of the store name the write. */
static guint
read_version (QuoMonitor *self, const QuoChange *change, guint32 event)
{
  const QuoLagSource *source = &self->sources[0];
  const QuoLagQueue *queue = &self->queues[change->field];
  int field = source->is_numbered ? self->store : (int) source->field;

  if ((int) change->field != field || change->kind != QUO_CHANGE_ROW
      || quo_sim_result_syntax (self->sim).siblings != NULL)
    return NONE;

  const QuoFieldSpec *spec = &quo_trace_declaration (self->trace)->fields[field];
  guint n
    = source->is_numbered ? quo_columns_count (spec->columns, QUO_MAX_COLUMNS) : source->n_order;
  gint64 key = queue->key >= 0 ? change->columns[queue->key] : change->key;
  gint64 value = change->columns[MAX (queue->value, 0)];
  guint64 hash = quo_mix64 ((guint64) quo_map_pair (key, value));

  for (guint i = 0; i < n; i++)
    hash = quo_mix64 (hash + 1
                      + (guint64) change->columns[source->is_numbered ? i : source->order[i]]);

  return find_by_version (self, (gint64) (hash >> 1), key, value, event);
}

/* If the value @index is a list of siblings, lets it stand for the writes that it contains. */
static void
link_siblings (QuoMonitor *self, guint index, guint32 event)
{
  const char *separator = quo_sim_result_syntax (self->sim).siblings;
  QuoNames *names = quo_trace_names (self->trace);
  gint64 key = value_at (self, index)->key, list = value_at (self, index)->value;

  if (separator == NULL || list == 0)
    return;

  g_auto (GStrv) siblings = quo_result_split (quo_names_get (names, (guint32) list), separator);

  for (guint i = 0; siblings[i] != NULL; i++)
    {
      gint64 value = quo_names_lookup (names, siblings[i]);

      if (value == 0 || value == list)
        continue;

      guint sibling = find_by_value (self, key, value);

      quo_lineage_overwrite (&self->lineage, sibling, sibling, event);
      quo_lineage_overwrite (&self->lineage, sibling, index, event);

      QuoStoredValue *part = value_at (self, sibling), *whole = value_at (self, index);

      if (part->appeared == 0)
        part->appeared = event + 1;
      whole->newest_part = MAX (whole->newest_part, part->appeared);
      if (!part->is_merged)
        whole->call = MAX (whole->call, part->call);
    }
}

/* Removes the hints of @node in the rows from @first to @last. */
static void
remove_hints (QuoMonitor *self, guint node, gint64 first, gint64 last, guint32 event)
{
  QuoTable *hints = g_ptr_array_index (self->origins.hints, node);
  guint nth = quo_table_position (hints, first);

  while (nth < quo_table_n_rows (hints))
    {
      gint64 row;
      guint index = (guint) *quo_table_nth (hints, nth, &row);

      if (row > last)
        return;
      quo_contents_count_hint (&self->contents, index, FALSE, event);
      quo_table_remove (hints, row);
    }
}

static void
change_hints (QuoMonitor *self, guint node, const QuoChange *change, guint32 event)
{
  gboolean is_single = change->kind == QUO_CHANGE_ROW || change->kind == QUO_CHANGE_REMOVE;

  remove_hints (self, node, change->kind == QUO_CHANGE_CLEAR ? G_MININT64 : change->key,
                is_single ? change->key : G_MAXINT64, event);
  if (change->kind != QUO_CHANGE_ROW)
    return;

  const QuoLagQueue *queue = &self->queues[change->field];
  gint64 key = change->columns[queue->key], value = change->columns[queue->value];
  guint index = find_cause (self, event, key, value, TRUE);

  if (index == NONE)
    index = find_by_value (self, key, value);
  quo_lineage_value (&self->lineage, key, value)->was_hinted = TRUE;
  quo_table_set (g_ptr_array_index (self->origins.hints, node), change->key, &(gint64){ index });
  link_siblings (self, index, event);
  quo_contents_count_hint (&self->contents, index, TRUE, event);
}

/* Lists the write that @change applies at @node, or records its hint. */
void
quo_monitor_list_applied (QuoMonitor *self, guint node, const QuoChange *change, guint32 event)
{
  guint index = read_version (self, change, event);

  if (index != NONE)
    {
      g_array_append_val (self->origins.applied, index);
      quo_map_set (&self->origins.held, quo_map_pair (node, value_at (self, index)->key), index);
    }
  else if ((int) change->field == self->hints)
    change_hints (self, node, change, event);
}

/* Passes the applied writes before @end. The store may show no change for a write of the value
 * that it already has. */
static void
pass_applied (QuoMonitor *self, guint node, guint end, guint32 event)
{
  QuoOrigins *origins = &self->origins;

  for (; origins->next < end; origins->next++)
    {
      guint index = g_array_index (origins->applied, guint, origins->next);
      const QuoStoredValue *write = value_at (self, index);
      const QuoStoredKey *key = quo_map_lookup (&self->contents.by_name, write->key);

      if ((key != NULL ? key->copies[node].value : 0) == write->value)
        quo_contents_set (&self->contents, node, index, write->value != 0, event, FALSE);
    }
}

/* Returns the write that has put @value into the store of @node. */
static guint
find_origin (QuoMonitor *self, guint node, gint64 key, gint64 value, guint32 event)
{
  QuoOrigins *origins = &self->origins;

  for (guint i = origins->next; i < origins->applied->len; i++)
    if (is_write_of (self, g_array_index (origins->applied, guint, i), key, value))
      {
        pass_applied (self, node, i, event);
        return g_array_index (origins->applied, guint, origins->next++);
      }

  guint index = find (&origins->held, quo_map_pair (node, key));

  return is_write_of (self, index, key, value) ? index : find_by_value (self, key, value);
}

static gboolean
is_meant_to_store (QuoMonitor *self, guint node, gint64 key)
{
  return quo_semantics_of (quo_trace_declaration (self->trace))->stores_key == NULL
         || quo_sim_is_keeper (self->sim, node, key);
}

/* Applies the changes that @event makes to the store of @node, after quo_monitor_list_applied() has
 * seen all of them. */
void
quo_monitor_change_store (QuoMonitor *self, guint node, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  QuoChangeReader reader;
  QuoChange change;

  if (kind == QUO_EVENT_DISK_LOST)
    remove_hints (self, node, G_MININT64, G_MAXINT64, event);
  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    {
      gboolean has_row = change.kind == QUO_CHANGE_ROW;

      if ((int) change.field != self->store)
        continue;
      if (!has_row && change.kind != QUO_CHANGE_REMOVE)
        {
          quo_contents_wipe (&self->contents, node, event);
          continue;
        }

      /* Initial values for all nodes do not make each of them a replica. */
      if (kind == QUO_EVENT_START && !is_meant_to_store (self, node, change.key))
        continue;

      gboolean is_undone = kind == QUO_EVENT_CRASH || kind == QUO_EVENT_DISK_LOST;
      guint index = is_undone && !has_row ? quo_lineage_index (&self->lineage, change.key, 0)
                                          : find_origin (self, node, change.key,
                                                         has_row ? change.columns[0] : 0, event);

      link_siblings (self, index, event);
      quo_contents_set (&self->contents, node, index, has_row, event, is_undone);
      value_at (self, index)->is_initial |= kind == QUO_EVENT_START;
    }
  if (kind != QUO_EVENT_CRASH)
    pass_applied (self, node, self->origins.applied->len, event);
  if (self->origins.applied->len > 0)
    g_array_set_size (self->origins.applied, 0);
  self->origins.next = 0;
}

void
quo_origins_init (QuoOrigins *self, guint n_nodes)
{
  self->applied = g_array_new (FALSE, FALSE, sizeof (guint));
  self->hints = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_table_free);
  for (guint i = 0; i < n_nodes; i++)
    g_ptr_array_add (self->hints, quo_table_new (1));
}

void
quo_origins_clear (QuoOrigins *self)
{
  quo_map_clear (&self->by_version);
  quo_map_clear (&self->held);
  quo_map_clear (&self->ambiguous);
  g_array_unref (self->applied);
  g_ptr_array_unref (self->hints);
}
