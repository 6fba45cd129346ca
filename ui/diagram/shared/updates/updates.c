/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/updates/updates.h"

#include "base/gettext.h"
#include "trace/text/describe.h"

#include <string.h>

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

  g_array_unref (update->arrivals);
  g_free (update->is_informed);
  g_free (update);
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
  return self;
}

void
quo_updates_free (QuoUpdates *self)
{
  g_hash_table_unref (self->set);
  g_ptr_array_unref (self->all);
  g_free (self);
}

static void
add_arrival (QuoUpdates *self, guint32 event, const QuoChange *change)
{
  QuoUpdate sought = { .event = event, .key = self->has_store ? change->key : 0 };

  memcpy (sought.columns, change->columns, self->n_columns * sizeof (gint64));

  QuoUpdate *update = g_hash_table_lookup (self->set, &sought);

  if (update == NULL)
    {
      update = g_memdup2 (&sought, sizeof sought);
      update->arrivals = g_array_new (FALSE, FALSE, sizeof (guint32));
      g_hash_table_add (self->set, update);
      g_ptr_array_add (self->all, update);
    }
  g_array_append_val (update->arrivals, event);
}

/* Reads what has been added to the trace. */
void
quo_updates_extend (QuoUpdates *self)
{
  for (; self->n_read < quo_trace_length (self->trace); self->n_read++)
    {
      QuoChangeReader reader;
      QuoChange change;

      if (quo_trace_node (self->trace, self->n_read) >= quo_trace_n_nodes (self->trace))
        continue;
      quo_trace_changes (self->trace, self->n_read, &reader);
      while (quo_change_reader_next (&reader, &change))
        if ((int) change.field == self->field
            && (self->has_store ? change.kind == QUO_CHANGE_ROW : change.value != 0))
          add_arrival (self, self->n_read, &change);
    }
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
