/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A restarted process rebuilds its memory from its disk. */

#include "protocol/causal-broadcast/broadcast-private.h"

#include <string.h>

/* Reads an entry such as "A:1" and moves @text past it. Only the labels of the
 * processes from @from on are tried. */
static gboolean
read_entry (QuoNode     *node,
            const char **text,
            guint        from,
            guint       *ret_process,
            gint64      *ret_count)
{
  for (guint i = from; i < quo_node_n_nodes (node); i++)
    {
      const char *label = quo_node_label (node, i);
      gsize length = strlen (label);
      char *end = NULL;

      if (strncmp (*text, label, length) != 0 || (*text)[length] != ':')
        continue;
      *ret_count = g_ascii_strtoll (*text + length + 1, &end, 10);
      if (*ret_count < 1 || *ret_count > G_MAXINT32 || (*end != '\0' && *end != ' '))
        continue;
      *ret_process = i;
      *text = *end == ' ' ? end + 1 : end;
      return TRUE;
    }

  return FALSE;
}

/* Reads a row of the log or the outbox. Returns NULL if the row names no message,
 * which a scenario's "initial" can cause. */
static QuoBroadcastItem *
read_item (QuoNode      *node,
           const LogRow *row)
{
  const char *name = quo_node_text (node, row->message);
  const char *stamp = quo_node_text (node, row->stamp);
  guint origin = 0;
  gint64 count = 0;

  if (!read_entry (node, &name, 0, &origin, &count))
    return NULL;

  QuoBroadcastItem *item = quo_broadcast_item_new (origin, count);
  item->name = row->message;
  item->key = row->key;
  item->value = row->value;
  item->kind = row->kind;
  item->request = row->request;
  item->is_sent = TRUE;
  for (guint process = 0; read_entry (node, &stamp, process, &process, &count);)
    quo_vector_clock_set (&item->stamp, process, count);
  quo_vector_clock_set (&item->stamp, origin, item->count);

  return item;
}

static gsize
cache_bytes (const QuoBroadcastCache *self)
{
  const QuoBroadcast *state = &self->state;

  return quo_pointers_bytes (state->log,
                             sizeof (QuoBroadcastItem) + state->n_nodes * sizeof (gint64))
         + quo_map_bytes (&state->where) + quo_map_bytes (&state->requests)
         + quo_row_cache_bytes (&self->store);
}

void
quo_broadcast_cache_clear (QuoBroadcastCache *self)
{
  *self->n_bytes -= cache_bytes (self);
  quo_broadcast_clear (&self->state);
  quo_row_cache_clear (&self->store);
  *self = (QuoBroadcastCache) { .n_bytes = self->n_bytes };
}

/* Delivers the rows that the log has gained since the last restart. */
static void
extend_cache (QuoNode           *node,
              QuoBroadcastCache *cache)
{
  const QuoTable *log = quo_node_table (node, FIELD_LOG);
  QuoBroadcast *state = &cache->state;

  *cache->n_bytes -= cache_bytes (cache);
  if (state->log == NULL)
    quo_broadcast_init (node, state);
  for (; cache->n_rows < quo_table_n_rows (log); cache->n_rows++)
    {
      gint64 index;
      QuoBroadcastItem *item
        = read_item (node, (const LogRow *) quo_table_nth (log, cache->n_rows, &index));

      if (item == NULL)
        continue;
      quo_broadcast_enter (state, item);
      state->n_delivered++;
      quo_broadcast_count (state, item->origin);
      quo_broadcast_apply (node, state, &cache->store, item);
      if (item->origin == state->index)
        state->n_own = MAX (state->n_own, item->count);
    }
  *cache->n_bytes += cache_bytes (cache);
}

static void
restore_log (QuoNode      *node,
             QuoBroadcast *self)
{
  QuoBroadcastCache *cache = quo_node_recovery_cache (node);
  const QuoBroadcast *restored = &cache->state;

  /* The log only grows, unless a row named no message: then the next delivery replaced a row. */
  if (cache->n_rows != restored->n_delivered)
    quo_broadcast_cache_clear (cache);
  quo_row_cache_restore (&cache->store, node);
  extend_cache (node, cache);

  self->restored = restored;
  self->n_restored = restored->log->len;
  g_ptr_array_extend (self->log, restored->log, NULL, NULL);
  quo_vector_clock_copy (&self->clock, &restored->clock);
  quo_vector_clock_copy (&self->delivered, &restored->delivered);
  self->n_delivered = restored->n_delivered;
  self->n_own = restored->n_own;
  quo_node_set (node, FIELD_DELIVERED, self->n_delivered);
}

static void
restore_outbox (QuoNode      *node,
                QuoBroadcast *self)
{
  quo_each_row (LogRow, row, count, quo_node_table (node, FIELD_OUTBOX))
    {
      QuoBroadcastItem *item = read_item (node, row);

      if (item == NULL)
        continue;
      g_ptr_array_add (self->outbox, item);
      self->n_own = MAX (self->n_own, item->count);
      if (item->request != 0 && quo_broadcast_index_of_request (self, item->request) == 0)
        quo_map_set (&self->requests, item->request, -1);
    }
}

/* Every message on disk was delivered or sent, because both happen in the step in
 * which the write ends. The disk may know of fewer stable messages than there
 * were. */
void
quo_broadcast_restore (QuoNode      *node,
                       QuoBroadcast *self)
{
  restore_log (node, self);
  restore_outbox (node, self);
  self->n_told = self->n_own;
  for (guint i = 0; i < self->delivered.n_entries; i++)
    {
      gint64 count = self->delivered.entries[i];

      if (count > 0)
        quo_node_set_row (node, FIELD_CLOCK, i, &count);
      if (quo_broadcast_options (node)->recovery == RECOVERY_OFF)
        continue;
      quo_broadcast_learn_stable (node, self, i,
                                  quo_node_cell (node, FIELD_STABLE, i, 0));
      quo_broadcast_learn (node, self, self->index, i, count);
    }
  self->is_asked = TRUE;
}
