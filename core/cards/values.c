/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a node stores between two steps. */

#include "cards/values.h"

#include "cards/cards-private.h"
#include "cards/writers.h"
#include "contract/meaning.h"

/* This many unapplied entries, or held updates, are searched for a key. */
#define PENDING_MAX 256

static gboolean
continues_step (QuoTrace *trace, guint32 event)
{
  return event > 0 && quo_trace_step (trace, event) == quo_trace_step (trace, event - 1)
         && quo_trace_node (trace, event) == quo_trace_node (trace, event - 1)
         && quo_trace_time (trace, event) == quo_trace_time (trace, event - 1);
}

/* Rounds @n_events up to the end of a step, and past the nodes' starts. */
guint32
quo_cards_settle (QuoCards *self, guint32 n_events)
{
  guint32 length = quo_trace_length (self->trace);

  while (self->n_starting < length
         && (quo_trace_kind (self->trace, self->n_starting) == QUO_EVENT_START
             || continues_step (self->trace, self->n_starting)))
    self->n_starting++;
  n_events = CLAMP (n_events, self->n_starting, length);
  while (n_events < length && continues_step (self->trace, n_events))
    n_events++;
  return n_events;
}

/* Returns the write in a row of the log or of the held updates. Its key is "" if there is none. */
QuoCardItem
quo_cards_waiting_item (QuoCards *self, int field, gint64 key, const gint64 *columns)
{
  QuoItems items = { 0 };
  QuoCardRow row;

  quo_cards_field_row (self, field, key, columns, &row);
  if (field == self->fields.log)
    return quo_cards_entry (self, &row, key);
  quo_cards_add_held (self, &row, &items);
  return items.n > 0 ? items.at[0] : quo_cards_item (self, "", "");
}

void
quo_cards_row_values (QuoCards *self,
                      int field,
                      gint64 key,
                      const gint64 *columns,
                      QuoItems *ret_items)
{
  QuoCardRow row;

  ret_items->n = ret_items->n_omitted = 0;
  quo_cards_field_row (self, field, key, columns, &row);
  if (field == self->fields.log)
    ret_items->at[ret_items->n++] = quo_cards_entry (self, &row, key);
  else
    quo_cards_add_values (self, &row, NULL, self->syntax.type != QUO_RESULT_SET, ret_items);
}

static void
find_pending (QuoCards *self, const QuoTable *table, int field, gint64 after, QuoDatum *datum)
{
  guint n = table != NULL ? quo_table_n_rows (table) : 0;

  for (guint i = n; i-- > n - MIN (n, PENDING_MAX) && datum->pending.text == NULL;)
    {
      gint64 index;
      const gint64 *columns = quo_table_nth (table, i, &index);

      if (index <= after)
        return;

      QuoCardItem item = quo_cards_waiting_item (self, field, index, columns);

      if (item.key != datum->key || *item.value == '\0')
        continue;
      item.text = quo_cards_item (self, item.key, item.value).text;
      item.is_tentative = TRUE;
      datum->pending = item;
    }
}

/* A store without timestamps may order the versions of a key by a counter. */
static void
read_version (QuoCards *self, QuoReplay *replay, guint node, QuoCardItem *item)
{
  int store = self->fields.values[0];
  QuoCardRow row;

  for (const QuoReplicaSpec *spec = self->declaration->replicas;
       spec != NULL && spec->field != NULL && item->stamp == NULL && item->dots == NULL; spec++)
    if (spec->order[0] != NULL
        && quo_declaration_find_field (self->declaration, spec->field) == store
        && quo_cards_look_up (self, replay, node, store, item->key, &row))
      {
        const gint64 *number = quo_cards_column (&row, spec->order[0], QUO_TYPE_INT);

        if (number != NULL && *number > 0)
          item->dots = quo_cards_keep_printf (self, "%" G_GINT64_FORMAT, *number);
      }
}

void
quo_cards_stored (QuoCards *self,
                  guint node,
                  const char *key,
                  guint32 n_events,
                  QuoDatum *ret_datum)
{
  const QuoCardFields *fields = &self->fields;

  *ret_datum = (QuoDatum){ .key = quo_cards_keep (self, key), .pending.origin = QUO_NO_NODE };
  if (node >= self->n_nodes || (quo_cards_node_parts (self, node) & QUO_CARD_VALUE) == 0
      || (quo_cards_find_reading (self, key) >= 0 && !quo_cards_node_has_key (self, node, key)))
    return;

  QuoReplay *replay = quo_cards_probe (self, quo_cards_settle (self, n_events));

  quo_cards_read_datum (self, replay, node, key, ret_datum);
  if (quo_replay_life (replay, node) == QUO_LIFE_DOWN)
    return;
  if (ret_datum->values.n == 1 && !self->spec->has_one_value)
    read_version (self, replay, node, ret_datum->values.at);
  if (fields->held >= 0)
    find_pending (self, quo_replay_table (replay, node, (guint) fields->held), fields->held,
                  G_MININT64, ret_datum);
  if (fields->applied >= 0)
    find_pending (self, quo_replay_table (replay, node, (guint) fields->log), fields->log,
                  quo_replay_scalar (replay, node, (guint) fields->applied), ret_datum);
}

int
quo_cards_writer (QuoCards *self, const QuoCardItem *item)
{
  int client = quo_run_writer (self->run, item->key, item->value);

  return client >= 0 ? (int) self->n_nodes + client : item->origin;
}

gboolean
quo_cards_has_sets (QuoCards *self)
{
  return self->syntax.type == QUO_RESULT_SET;
}

gboolean
quo_cards_has_records (QuoCards *self, const char *key)
{
  int reading = quo_cards_find_reading (self, key);
  const char *records = quo_semantics_of (self->declaration)->records;

  return reading >= 0 && g_strcmp0 (self->spec->readings[reading].field, records) == 0;
}
