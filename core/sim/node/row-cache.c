/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/row-cache.h"

#include "sim/sim-private.h"

/* Above this many cached values, a restart records only the final rows in the trace. */
#define TRACED_VALUES_MAX 16384

/**
 * quo_row_cache_set_counted:
 * @self: (nullable): a cache that remembers the row
 * @node: a node
 * @field: index of a volatile table in QuoBehaviour.kept_tables
 * @key: the row's key
 * @columns: the row's values
 * @n_columns: how many values @columns has room for
 *
 * Like quo_node_set_row(). Protocols call quo_row_cache_set(), which counts @columns.
 */
void
quo_row_cache_set_counted (QuoRowCache *self,
                           QuoNode *node,
                           guint field,
                           gint64 key,
                           gconstpointer columns,
                           gsize n_columns)
{
  quo_node_set_row_counted (node, field, key, columns, n_columns);
  if (self == NULL)
    return;

  guint n = node->sim->trace->fields[field].n_columns;
  const gint64 head[] = { field, key };

  g_assert (node->sim->declaration->fields[field].storage == QUO_STORAGE_VOLATILE);
  if (self->changes == NULL)
    self->changes = g_array_new (FALSE, FALSE, sizeof (gint64));
  if (self->tables[field] == NULL)
    self->tables[field] = quo_table_new (n);
  g_array_append_vals (self->changes, head, G_N_ELEMENTS (head));
  g_array_append_vals (self->changes, columns, n);
  quo_table_set (self->tables[field], key, columns);
}

static void
trace_changes (const QuoRowCache *self, QuoTrace *trace)
{
  QuoChange change = { .kind = QUO_CHANGE_ROW };

  for (guint at = 0; at < self->changes->len;)
    {
      const gint64 *values = &g_array_index (self->changes, gint64, at);
      guint n = trace->fields[values[0]].n_columns;

      change.field = (guint) values[0];
      change.key = values[1];
      for (guint i = 0; i < n; i++)
        change.columns[i] = values[2 + i];
      quo_trace_put_change (trace, &change);
      at += 2 + n;
    }
}

/**
 * quo_row_cache_restore:
 * @self: a cache
 * @node: a node that is restarting
 *
 * Has the same effect on the node and on the trace as setting all cached rows again, except
 * that the trace omits the overwritten rows of a large cache.
 */
void
quo_row_cache_restore (const QuoRowCache *self, QuoNode *node)
{
  if (self->changes == NULL)
    return;

  gboolean is_compacted = self->changes->len > TRACED_VALUES_MAX;

  if (!is_compacted)
    trace_changes (self, node->sim->trace);
  for (guint field = 0; field < QUO_MAX_FIELDS; field++)
    for (guint i = 0; self->tables[field] != NULL && i < quo_table_n_rows (self->tables[field]);
         i++)
      {
        gint64 key = 0;
        const gint64 *columns = quo_table_nth (self->tables[field], i, &key);

        if (is_compacted)
          quo_node_set_row (node, field, key, columns);
        else
          quo_table_set (quo_node_kept_table (node, field), key, columns);
      }
}

/**
 * quo_row_cache_clear:
 * @self: a cache; it is empty afterwards
 */
void
quo_row_cache_clear (QuoRowCache *self)
{
  g_clear_pointer (&self->changes, g_array_unref);
  for (guint field = 0; field < QUO_MAX_FIELDS; field++)
    g_clear_pointer (&self->tables[field], quo_table_free);
}
