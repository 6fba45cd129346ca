/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/updates.h"

#include "base/each.h"
#include "base/gettext.h"
#include "trace/lookup.h"
#include "trace/notes.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

#include <string.h>

#define ROUND_MAX 1000000000

static guint
hash_update (gconstpointer data)
{
  const QuoUpdate *update = data;
  guint hash = (guint) update->key;

  for (guint i = 0; i < QUO_MAX_COLUMNS; i++)
    hash = hash * 31 + (guint) update->columns[i];
  return hash;
}

static gboolean
is_same_update (gconstpointer a, gconstpointer b)
{
  const QuoUpdate *one = a, *other = b;

  return one->key == other->key && memcmp (one->columns, other->columns, sizeof one->columns) == 0;
}

void
quo_update_free (gpointer data)
{
  QuoUpdate *update = data;

  g_array_unref (update->changes);
  g_free (update->is_informed);
  g_free (update);
}

/* Returns the last change before the event @end. Without one, there are no holders. If it is an
 * arrival, it dates their number. */
QuoHolderChange
quo_update_last_change (const QuoUpdate *self, guint32 end)
{
  const GArray *changes = self->changes;
  guint n = quo_count_before (changes->data, changes->len, sizeof (QuoHolderChange), end);

  return n > 0 ? g_array_index (changes, QuoHolderChange, n - 1)
               : (QuoHolderChange){ QUO_NO_EVENT };
}

void
quo_update_add_change (QuoUpdate *self, guint32 event, gboolean is_arrival)
{
  guint n = self->changes->len;
  guint before = n > 0 ? g_array_index (self->changes, QuoHolderChange, n - 1).n_holders : 0;
  QuoHolderChange change = { event, is_arrival ? before + 1 : before - 1, is_arrival };

  g_assert (is_arrival || before > 0);
  g_array_append_val (self->changes, change);
}

/* Returns: (transfer full): for each node, whether it is a holder just before the event @end */
guint8 *
quo_update_list_holders (const QuoUpdate *self, QuoTrace *trace, guint32 end)
{
  guint8 *holds = g_new0 (guint8, quo_trace_n_nodes (trace));

  quo_each (const QuoHolderChange, change, self->changes)
    if (change->event < end)
      holds[quo_trace_node (trace, change->event)] = change->is_arrival != FALSE;
  return holds;
}

/* Returns the last moment of @round for an update that is written at @start. Round 0 is that of the
 * origin. Without synchronous rounds, the first round begins right after @start. */
QuoTime
quo_epidemic_round_end (const QuoEpidemic *self, QuoTime start, guint round)
{
  QuoTime first = self->is_synchronous ? (start / self->round + 1) * self->round - 1 : start;

  return round > (QUO_TIME_MAX - first) / self->round ? QUO_TIME_MAX : first + round * self->round;
}

/* Returns the round at @time of an update that is written at @start. */
guint
quo_epidemic_round (const QuoEpidemic *self, QuoTime start, QuoTime time)
{
  QuoTime since = time - quo_epidemic_round_end (self, start, 0);

  return since <= 0 ? 0 : (guint) MIN ((since - 1) / self->round + 1, ROUND_MAX);
}

/* Returns NULL if the protocol has no field that tells whether a node knows an update. */
QuoUpdates *
quo_updates_new (QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int knows = quo_declaration_find_use (declaration, QUO_USE_KNOWS);
  int store = quo_declaration_find_use (declaration, QUO_USE_STORE);

  if (knows < 0)
    return NULL;

  QuoUpdates *self = g_new0 (QuoUpdates, 1);

  self->trace = trace;
  self->has_store = store >= 0 && declaration->fields[store].key.type == QUO_TYPE_NAME;
  self->field = self->has_store ? store : knows;
  while (self->has_store && self->n_columns < QUO_MAX_COLUMNS
         && declaration->fields[store].columns[self->n_columns].id != NULL)
    self->n_columns++;
  self->all = g_ptr_array_new_with_free_func (quo_update_free);
  self->set = g_hash_table_new (hash_update, is_same_update);
  self->stored = g_new0 (QuoMap, quo_trace_n_nodes (trace));
  self->is_down = g_new0 (guint8, quo_trace_n_nodes (trace));
  return self;
}

void
quo_updates_free (QuoUpdates *self)
{
  for (guint node = 0; self->stored != NULL && node < quo_trace_n_nodes (self->trace); node++)
    quo_map_clear (&self->stored[node]);
  g_free (self->stored);
  g_free (self->is_down);
  g_hash_table_unref (self->set);
  g_ptr_array_unref (self->all);
  g_free (self);
}

/* Returns the update that @change stores in the event that is being read, or NULL. */
static QuoUpdate *
find_stored (QuoUpdates *self, const QuoChange *change)
{
  if (self->has_store ? change->kind != QUO_CHANGE_ROW : change->value == 0)
    return NULL;

  QuoUpdate sought = { .event = self->n_read, .key = self->has_store ? change->key : 0 };

  memcpy (sought.columns, change->columns, self->n_columns * sizeof (gint64));

  QuoUpdate *update = g_hash_table_lookup (self->set, &sought);

  if (update == NULL)
    {
      update = g_memdup2 (&sought, sizeof sought);
      update->changes = g_array_new (FALSE, FALSE, sizeof (QuoHolderChange));
      g_hash_table_add (self->set, update);
      g_ptr_array_add (self->all, update);
    }
  return update;
}

/* Makes @node a holder of all that it stores, or of none of it. */
static void
change_all (QuoUpdates *self, guint node, gboolean is_arrival)
{
  gint64 key = 0, unused = 0;

  for (guint at = 0; quo_map_next (&self->stored[node], &at, &key, &unused);)
    quo_update_add_change (quo_map_lookup (&self->stored[node], key), self->n_read, is_arrival);
}

static void
read_change (QuoUpdates *self, guint node, const QuoChange *change)
{
  gboolean is_up = !self->is_down[node];

  if (self->has_store && change->kind == QUO_CHANGE_CLEAR)
    {
      if (is_up)
        change_all (self, node, FALSE);
      quo_map_clear (&self->stored[node]);
      return;
    }

  gint64 key = self->has_store ? change->key : 0;
  QuoUpdate *old = quo_map_steal (&self->stored[node], key), *update = find_stored (self, change);

  if (update != NULL)
    quo_map_insert (&self->stored[node], key, update);
  if (is_up && old != NULL && old != update)
    quo_update_add_change (old, self->n_read, FALSE);
  if (is_up && update != NULL && old != update)
    quo_update_add_change (update, self->n_read, TRUE);
}

static void
read_event (QuoUpdates *self, guint node)
{
  QuoEventKind kind = quo_trace_kind (self->trace, self->n_read);
  const QuoFieldSpec *field = &quo_trace_declaration (self->trace)->fields[self->field];
  QuoChangeReader reader;
  QuoChange change;

  if (kind == QUO_EVENT_CRASH && !self->is_down[node])
    {
      change_all (self, node, FALSE);
      self->is_down[node] = TRUE;
      if (field->storage != QUO_STORAGE_DURABLE)
        quo_map_clear (&self->stored[node]);
    }
  quo_trace_changes (self->trace, self->n_read, &reader);
  while (quo_change_reader_next_of (&reader, quo_field_bit (self->field), &change))
    read_change (self, node, &change);
  if (kind == QUO_EVENT_RESTART && self->is_down[node])
    {
      self->is_down[node] = FALSE;
      change_all (self, node, TRUE);
    }
}

/* Reads what has been added to the trace. */
void
quo_updates_extend (QuoUpdates *self)
{
  for (; self->n_read < quo_trace_length (self->trace); self->n_read++)
    if (quo_trace_node (self->trace, self->n_read) < quo_trace_n_nodes (self->trace))
      read_event (self, quo_trace_node (self->trace, self->n_read));
}

/* Returns the update that the note @written announces, or NULL if its writer has not stored it. */
const QuoUpdate *
quo_updates_find_written (const QuoUpdates *self, guint32 written)
{
  guint32 step = quo_trace_step (self->trace, written);
  QuoNote note;

  quo_trace_note (self->trace, written, &note);
  quo_each_pointer (const QuoUpdate, update, self->all)
    if (update->event >= step && update->key == note.key && update->columns[0] == note.value
        && quo_trace_node (self->trace, update->event) == note.node)
      return update;
  return NULL;
}

/* Returns how many updates had reached a node by @time. */
guint
quo_updates_n_begun (const QuoUpdates *self, QuoTime time)
{
  guint low = 0, high = self->all->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;
      const QuoUpdate *update = self->all->pdata[middle];

      if (quo_trace_time (self->trace, update->event) <= time)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* Whether @values have the update's key and value, and agree with it in every other column that
 * is named as in the store. */
static gboolean
matches (const QuoUpdates *self,
         const QuoUpdate *update,
         const QuoColumn *columns,
         const gint64 *values,
         guint n)
{
  const QuoFieldSpec *store = &quo_trace_declaration (self->trace)->fields[self->field];
  gboolean has_key = FALSE, has_value = FALSE;

  for (guint i = 0; i < n; i++)
    {
      has_key |= g_strcmp0 (columns[i].id, store->key.id) == 0 && values[i] == update->key;
      for (guint k = 0; k < self->n_columns; k++)
        {
          if (g_strcmp0 (columns[i].id, store->columns[k].id) != 0)
            continue;
          if (values[i] != update->columns[k])
            return FALSE;
          has_value |= k == 0;
        }
    }
  return has_key && has_value;
}

/* Whether @message contains @update. Without a store, any piggybacked row counts as it. */
gboolean
quo_updates_is_carried (const QuoUpdates *self, const QuoUpdate *update, const QuoEvent *message)
{
  const QuoMessageSpec *spec
    = quo_declaration_message (quo_trace_declaration (self->trace), message->what);

  if (!self->has_store)
    return spec->row[0].id == NULL || message->n_rows > 0;
  if (matches (self, update, spec->fields, message->values, message->n_values))
    return TRUE;

  g_autofree gint64 *rows = quo_event_rows (message);

  for (gsize i = 0; i < message->n_rows; i++)
    if (matches (self, update, spec->row, rows + i * message->row_width, message->row_width))
      return TRUE;
  return FALSE;
}

/* Whether @node is not down and has @update at the position of @replay. */
gboolean
quo_updates_is_held (const QuoUpdates *self, const QuoUpdate *update, QuoReplay *replay, guint node)
{
  g_assert (!self->is_inferred);
  if (quo_replay_life (replay, node) == QUO_LIFE_DOWN)
    return FALSE;
  if (!self->has_store)
    return quo_replay_scalar (replay, node, (guint) self->field) != 0;

  const QuoTable *table = quo_replay_table (replay, node, (guint) self->field);
  const gint64 *row = table != NULL ? quo_table_get (table, update->key) : NULL;

  return row != NULL && memcmp (row, update->columns, self->n_columns * sizeof *row) == 0;
}

/* Returns "x = 1". The protocol must have a store. */
char *
quo_updates_describe (const QuoUpdates *self, const QuoUpdate *update)
{
  const QuoFieldSpec *store = &quo_trace_declaration (self->trace)->fields[self->field];
  g_autoptr (GString) key = g_string_new (NULL), value = g_string_new (NULL);

  quo_describe_name (self->trace, update->key, key);
  if (store->columns[0].type == QUO_TYPE_NAME && update->columns[0] == 0)
    return g_strdup_printf (_ ("deletion of %s"), key->str);
  quo_describe_value (self->trace, &store->columns[0], update->columns[0], value);
  return g_strdup_printf ("%s = %s", key->str, value->str);
}
