/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a message carries, and how its receiver merges that with its own data. */

#include "cards/cards-private.h"

#include "base/gettext.h"
#include "contract/parts.h"
#include "trace/text/describe.h"
#include "trace/text/row-effects.h"

#include <string.h>

#define MERGES_CACHED 64

/* A message as a list of rows. The first holds its fields. */
typedef struct
{
  QuoEvent send;
  const QuoMessageSpec *spec;
  gint64 *rows;
} Message;

static void
message_clear (Message *self)
{
  g_free (self->rows);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Message, message_clear)

static void
message_init (Message *self, QuoCards *cards, guint32 send)
{
  quo_trace_read (cards->trace, send, &self->send);
  self->spec = quo_declaration_message (cards->declaration, self->send.what);
  self->rows = quo_event_rows (&self->send);
}

/* Returns FALSE if there is no such row. */
static gboolean
message_row (const Message *self, guint nth, QuoCardRow *ret_row)
{
  const QuoEvent *send = &self->send;

  if (nth > send->n_rows)
    return FALSE;
  ret_row->n = nth == 0 ? quo_columns_count (self->spec->fields, send->n_values) : send->row_width;
  memcpy (ret_row->columns, nth == 0 ? self->spec->fields : self->spec->row,
          ret_row->n * sizeof (QuoColumn));
  memcpy (ret_row->values, nth == 0 ? send->values : &self->rows[(gsize) (nth - 1) * ret_row->n],
          ret_row->n * sizeof (gint64));
  return TRUE;
}

static gboolean
message_is (const Message *self, guint32 kinds)
{
  return self->send.what < 32 && (kinds >> self->send.what & 1) != 0;
}

/* A label such as "vote YES" is shortened to the id in capitals that it contains. */
static const char *
find_word (QuoCards *self, const Message *message)
{
  const QuoMessageSpec *spec = message->spec;

  if (spec->cases == NULL && spec->label != NULL && strstr (spec->label, spec->id) != NULL
      && spec->id[strspn (spec->id, G_CSET_A_2_Z)] == '\0' && self->config != NULL
      && !self->declaration->has_programs)
    return spec->id;

  g_autofree char *head = quo_describe_message_kind (self->trace, &message->send);

  return quo_cards_keep (self, head);
}

static void
read_vector (QuoCards *self, const Message *message, QuoCardVector *cells)
{
  if (message->spec->row_use != QUO_USE_STAMP || self->fields.vector < 0)
    return;
  for (guint i = 0; i < message->send.n_rows; i++)
    {
      const gint64 *row = &message->rows[(gsize) i * message->send.row_width];

      cells->n = self->n_nodes;
      if (row[0] >= 0 && row[0] < self->n_nodes)
        cells->at[row[0]] = MAX (cells->at[row[0]], row[1]);
    }
}

/* Returns the key of all rows, or NULL if they differ. */
static const char *
find_only_key (QuoCards *self, const Message *message)
{
  const char *key = NULL;
  QuoCardRow row;

  for (guint i = 0; message_row (message, i, &row); i++)
    if (key == NULL)
      key = quo_cards_row_key (self, &row);
    else if (!g_str_equal (key, quo_cards_row_key (self, &row)))
      return NULL;
  return key;
}

static void
read_shares (QuoCards *self,
             const Message *message,
             const char *key,
             QuoItems *items,
             QuoCardVector *cells)
{
  QuoCardRow row;

  for (guint i = 0; key != NULL && message_row (message, i, &row); i++)
    if (!quo_cards_add_share (self, &row, key, cells))
      {
        cells->n = 0;
        return;
      }
  if (cells->n > 0 && !message_is (message, self->spec->deltas))
    quo_cards_add_total (self, key, cells, items);
}

/* Reads the values and shares for @key, or for all keys if that is NULL. */
static void
read_data (QuoCards *self,
           const Message *message,
           const char *key,
           QuoItems *items,
           QuoCardVector *cells)
{
  QuoCardRow row;

  if (self->fields.shares >= 0)
    read_shares (self, message, key != NULL ? key : find_only_key (self, message), items, cells);
  for (guint i = 0; message_row (message, i, &row); i++)
    {
      const QuoLabelCase *ignored
        = quo_card_row_match (&row, self->trace, self->spec->ignored, NULL);

      if (ignored != NULL && ignored->is_refusal)
        {
          items->n = items->n_omitted = 0;
          return;
        }
      quo_cards_add_values (self, &row, key, self->spec->has_joined_values, items);
    }
}

/* Reads the data of all keys, beginning with those that the delivery changes. */
static void
read_all_data (QuoCards *self, const Message *message, QuoCargo *cargo)
{
  read_data (self, message, NULL, &cargo->items, &cargo->cells);

  g_autofree guint8 *effects
    = cargo->items.n > 1 ? quo_message_row_effects (self->trace, &message->send) : NULL;
  QuoCardRow row;

  if (effects == NULL)
    return;
  cargo->items.n = cargo->items.n_omitted = 0;
  for (int is_changed = TRUE; is_changed >= FALSE; is_changed--)
    {
      cargo->n_changing = cargo->items.n;
      for (guint i = 0; message_row (message, i, &row); i++)
        if ((effects[i] != QUO_ROW_NO_EFFECT) == is_changed)
          quo_cards_add_values (self, &row, NULL, self->spec->has_joined_values, &cargo->items);
    }
}

/* The fields give the index of the first entry, or of the one before it. */
static gboolean
read_entries (QuoCards *self, const Message *message, QuoItems *items)
{
  QuoCardRow fields, row;

  if (!message_row (message, 0, &fields) || !message_row (message, 1, &row)
      || quo_cards_column (&row, "command", QUO_TYPE_NAME) == NULL)
    return FALSE;

  const gint64 *first = quo_cards_column (&fields, "first", QUO_TYPE_INT);
  const gint64 *before = quo_cards_column (&fields, "prev-index", QUO_TYPE_INT);
  const gint64 *commit = quo_cards_column (&fields, "commit", QUO_TYPE_INT);

  if (first == NULL && before == NULL)
    return FALSE;
  items->n_omitted = message->send.n_rows - MIN (message->send.n_rows, QUO_ITEMS_MAX);
  for (guint i = items->n_omitted; message_row (message, i + 1, &row); i++)
    {
      QuoCardItem entry = quo_cards_entry (self, &row, (first != NULL ? *first : *before + 1) + i);

      entry.is_tentative = commit != NULL && entry.index > *commit;
      quo_items_add (items, &entry);
    }
  return TRUE;
}

static void
append_key (GString *keys, const char *key)
{
  if (keys->len > 0)
    g_string_append (keys, C_ ("between keys", ", "));
  /* Translators: keys are not translated, so put this one in quotation marks. */
  g_string_append_printf (keys, C_ ("key in a transaction", "%s"), key);
}

/* A transaction carries its writes, and its word lists the keys that it reads. */
static void
read_transaction (QuoCards *self, const char *text, QuoCargo *cargo)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse_lists (text);
  g_autoptr (GString) reads = g_string_new (NULL);

  for (guint i = 0; parts != NULL && i < parts->len; i++)
    {
      const QuoPart *part = parts->pdata[i];
      QuoCardItem item = quo_cards_item (self, part->key, part->value != NULL ? part->value : "");

      if (part->base != NULL)
        item.text = quo_cards_keep_printf (self, "%s%+" G_GINT64_FORMAT, part->base, part->amount);
      if (part->is_write)
        quo_items_add (&cargo->items, &item);
      else
        append_key (reads, part->key);
    }
  if (reads->len == 0)
    return;
  if (cargo->items.n > 0)
    /* Translators: %s is a list of keys. What the transaction writes is shown below this label. */
    cargo->word = quo_cards_keep_printf (self, C_ ("transaction", "read %s; write"), reads->str);
  else
    /* Translators: %s is a list of keys. */
    cargo->word = quo_cards_keep_printf (self, C_ ("transaction", "read %s"), reads->str);
}

/* Reads the results of a transaction's reads, and the ballots of a proposal. */
static void
read_fields (QuoCards *self, const Message *message, QuoCargo *cargo)
{
  QuoCardRow row;

  message_row (message, 0, &row);

  const gint64 *values = quo_cards_column (&row, "values", QUO_TYPE_NAME);
  const gint64 *ballot = quo_cards_column (&row, "ballot", QUO_TYPE_INT);
  const gint64 *accepted = quo_cards_column (&row, "accepted-in", QUO_TYPE_INT);
  const char *rest
    = values != NULL && self->spec->has_key_lists ? quo_trace_name (self->trace, *values) : NULL;

  while (rest != NULL)
    {
      g_autofree char *key = g_strndup (rest, strcspn (rest, "="));
      g_autofree char *value = quo_parts_take_value (&rest, key);

      if (value == NULL)
        break;

      QuoCardItem item = quo_cards_item (self, key, *value != '\0' ? value : QUO_PARTS_NOTHING);

      quo_items_add (&cargo->items, &item);
    }
  if (ballot != NULL && self->spec->has_one_value)
    cargo->word = quo_cards_keep_printf (self, "%s %" G_GINT64_FORMAT, cargo->word, *ballot);
  if (accepted != NULL && cargo->items.n == 1)
    cargo->items.at[0].term = *accepted;
}

static void
read_request (QuoCards *self, const QuoEvent *send, QuoCargo *cargo)
{
  gint64 op = send->values[0];
  QuoCardItem item = quo_cards_item (self, quo_trace_name (self->trace, send->values[2]),
                                     quo_trace_name (self->trace, send->values[3]));
  gboolean is_step = self->syntax.type == QUO_RESULT_COUNTER && g_ascii_isdigit (*item.value)
                     && (op == QUO_OP_ADD || op == QUO_OP_REMOVE);

  quo_describe_message (self->trace, send, g_string_truncate (self->scratch, 0));
  cargo->word = quo_cards_keep (self, self->scratch->str);
  if (op == QUO_OP_CAS && *quo_trace_name (self->trace, send->values[4]) != '\0')
    item.text = quo_cards_keep_printf (self, "%s → %s",
                                       quo_trace_name (self->trace, send->values[4]), item.text);
  else if (is_step)
    item.text = quo_cards_keep_printf (self, "%s%s", op == QUO_OP_ADD ? "+" : "−", item.text);
  else if (op != QUO_OP_WRITE)
    return;
  if (*item.value != '\0')
    quo_items_add (&cargo->items, &item);
}

static void
read_reply (QuoCards *self, const QuoEvent *send, QuoCargo *cargo)
{
  QuoFlight reply;
  QuoTraceCall call;

  if (!quo_trace_flight (quo_run_index (self->run), send->index, &reply)
      || !quo_trace_call (quo_run_index (self->run), reply.operation, &call))
    return;
  if (call.kind != QUO_OP_READ)
    {
      /* Translators: the response to a write. */
      cargo->word = C_ ("card", "done");
      return;
    }

  QuoCardItem item = quo_cards_item (self, quo_trace_name (self->trace, reply.key),
                                     quo_trace_name (self->trace, reply.value));

  quo_cards_add_result (self, &item, &cargo->items);
  if (cargo->items.n == 0)
    cargo->word = C_ ("result of a read", "empty");
}

/**
 * quo_cards_cargo:
 * @send: the event that sends a message
 * @ret_cargo: (out): what the message carries; only a word if its data has no declared form
 */
void
quo_cards_cargo (QuoCards *self, guint32 send, QuoCargo *ret_cargo)
{
  *ret_cargo = (QuoCargo){ .word = "" };
  g_return_if_fail (quo_trace_kind (self->trace, send) == QUO_EVENT_SEND);

  g_auto (Message) message;

  quo_cards_update (self);
  message_init (&message, self, send);
  ret_cargo->word = find_word (self, &message);
  ret_cargo->is_refusal = quo_message_is_refusal (self->trace, &message.send);
  read_vector (self, &message, &ret_cargo->cells);
  if (self->declaration->has_programs || self->declaration->has_free_text || ret_cargo->is_refusal
      || message_is (&message, self->spec->opaque))
    return;
  if (message.send.what == QUO_MESSAGE_REQUEST && message.send.values[0] == QUO_OP_TRANSACTION)
    read_transaction (self, quo_trace_name (self->trace, message.send.values[3]), ret_cargo);
  else if (message.send.what == QUO_MESSAGE_REQUEST)
    read_request (self, &message.send, ret_cargo);
  else if (message.send.what == QUO_MESSAGE_REPLY)
    read_reply (self, &message.send, ret_cargo);
  else if (read_entries (self, &message, &ret_cargo->items))
    ret_cargo->is_log = TRUE;
  else
    read_all_data (self, &message, ret_cargo);
  read_fields (self, &message, ret_cargo);
  for (guint i = 0; i < ret_cargo->items.n && message_is (&message, self->spec->proposals); i++)
    {
      QuoCardItem *item = &ret_cargo->items.at[i];

      item->is_tentative = TRUE;
      if (i == 0)
        item->text = quo_cards_keep_printf (self, "%s %s", ret_cargo->word, item->text);
    }
}

/* Returns the number of events up to the end of the step, or 0 if it rejects @message. */
static guint32
find_step_end (QuoCards *self, guint32 delivery, const Message *message)
{
  gboolean is_accepted = !message_is (message, self->spec->deltas);
  guint32 end = delivery + 1;

  for (; end < quo_trace_length (self->trace); end++)
    {
      QuoEvent event;

      quo_trace_read (self->trace, end, &event);
      if (event.kind == QUO_EVENT_LOSE ? event.cause < delivery
                                       : quo_trace_step (self->trace, end) != delivery)
        break;
      if (event.kind == QUO_EVENT_SEND && quo_message_is_refusal (self->trace, &event))
        return 0;
      is_accepted |= event.kind == QUO_EVENT_SEND;
    }
  return is_accepted ? end : 0;
}

/* Calls @func with kept strings for each row that @delivery merges into its node's values. */
void
quo_cards_for_each_arrival (QuoCards *self, guint32 delivery, QuoArrivalFunc func, gpointer data)
{
  if (self->spec->merged == 0 || self->syntax.type == QUO_RESULT_COUNTER)
    return;

  g_auto (Message) message;
  QuoCardRow row;

  message_init (&message, self, quo_trace_cause (self->trace, delivery));
  if (!message_is (&message, self->spec->merged) || find_step_end (self, delivery, &message) == 0)
    return;
  for (guint i = 0; message_row (&message, i, &row); i++)
    {
      const gint64 *value = quo_cards_column (&row, "value", QUO_TYPE_NAME);

      if (value != NULL && *value != 0)
        func (quo_cards_keep (self, quo_cards_row_key (self, &row)),
              quo_cards_keep (self, quo_trace_name (self->trace, *value)), data);
    }
}

void
quo_cards_read_arrival (QuoCards *self, guint32 delivery, const char *key, QuoItems *items)
{
  g_auto (Message) message;

  message_init (&message, self, quo_trace_cause (self->trace, delivery));
  read_data (self, &message, key, items, &(QuoCardVector){ 0 });
}

static gboolean
has_item (const QuoItems *items, const QuoCardItem *item)
{
  for (guint i = 0; i < items->n; i++)
    if (items->at[i].value == item->value && items->at[i].stamp == item->stamp
        && items->at[i].time == item->time && items->at[i].origin == item->origin)
      return TRUE;
  return FALSE;
}

static gboolean
has_same_cells (const QuoCardVector *a, const QuoCardVector *b)
{
  return memcmp (a->at, b->at, sizeof a->at) == 0;
}

/* A counter's total is not a value that could lose. Returns whether there is a loser. */
static gboolean
compare (QuoCards *self, QuoMerge *merge)
{
  QuoItems *sides[] = { &merge->arrived.values, &merge->stored.values };
  const QuoItems *result = &merge->result.values;
  gboolean has_loser = FALSE;

  merge->has_changed = !has_same_cells (&merge->stored.cells, &merge->result.cells)
                       || result->n != merge->stored.values.n;
  for (guint i = 0; i < result->n; i++)
    merge->has_changed |= !has_item (&merge->stored.values, &result->at[i]);
  if (self->syntax.type == QUO_RESULT_COUNTER || result->n_omitted > 0)
    return FALSE;
  for (guint side = 0; side < G_N_ELEMENTS (sides); side++)
    for (guint i = 0; i < sides[side]->n; i++)
      {
        sides[side]->at[i].is_loser = !has_item (result, &sides[side]->at[i]);
        has_loser |= sides[side]->at[i].is_loser;
      }
  return has_loser;
}

/* Returns whether two values have equal timestamps. Those that only look equal are made exact. */
static gboolean
settle_tie (QuoCards *self, QuoMerge *merge)
{
  QuoCardItem *items[]
    = { merge->arrived.values.at, merge->stored.values.at, merge->result.values.at };

  if (items[0]->stamp == NULL || items[0]->stamp != items[1]->stamp)
    return FALSE;
  if (items[0]->time == items[1]->time)
    return items[0]->value != items[1]->value;
  for (guint i = 0; i < G_N_ELEMENTS (items); i++)
    {
      g_autofree char *exact = quo_time_format (items[i]->time);

      items[i]->stamp = quo_cards_keep (self, exact);
    }
  return FALSE;
}

static gboolean
merge_values (QuoCards *self,
              const Message *message,
              guint32 delivery,
              guint32 end,
              const char *key,
              QuoMerge *merge)
{
  merge->arrived = (QuoDatum){ .key = quo_cards_keep (self, key) };
  read_data (self, message, key, &merge->arrived.values, &merge->arrived.cells);
  if (merge->arrived.values.n == 0 && merge->arrived.cells.n == 0)
    return FALSE;
  quo_cards_read_datum (self, quo_cards_probe (self, delivery), merge->node, key, &merge->stored);
  quo_cards_read_datum (self, quo_cards_probe (self, end), merge->node, key, &merge->result);

  QuoMergeKind kind = compare (self, merge) ? QUO_MERGE_LOSS : QUO_MERGE_VALUES;

  merge->rule
    = self->spec->merge_rule (self->config, settle_tie (self, merge) ? QUO_MERGE_TIE : kind);
  return merge->rule != NULL;
}

/* Prefers a key that the merge changed. */
static gboolean
merge_any_key (QuoCards *self,
               const Message *message,
               guint32 delivery,
               guint32 end,
               QuoMerge *merge)
{
  const char *previous = "", *unchanged = NULL;
  QuoCardRow row;

  for (guint i = 0; i < QUO_ITEMS_MAX && message_row (message, i, &row); i++)
    {
      const char *key = quo_cards_row_key (self, &row);

      if (g_str_equal (key, previous) || !merge_values (self, message, delivery, end, key, merge))
        continue;
      if (merge->has_changed)
        return TRUE;
      previous = key;
      unchanged = unchanged != NULL ? unchanged : key;
    }
  return unchanged != NULL && merge_values (self, message, delivery, end, unchanged, merge);
}

static gboolean
find_merge (QuoCards *self, guint32 delivery, const char *key, QuoMerge *merge)
{
  g_auto (Message) message;
  guint node = quo_trace_node (self->trace, delivery);
  QuoMerge clocks = { .node = node, .arrived.key = "", .stored.key = "", .result.key = "" };

  message_init (&message, self, quo_trace_cause (self->trace, delivery));

  guint32 end
    = message_is (&message, self->spec->merged) ? find_step_end (self, delivery, &message) : 0;

  if (end == 0)
    return FALSE;
  if (message.spec->row_use == QUO_USE_STAMP)
    {
      read_vector (self, &message, &clocks.arrived.cells);
      quo_cards_read_vector (self, quo_cards_probe (self, delivery), node, &clocks.stored.cells);
      quo_cards_read_vector (self, quo_cards_probe (self, end), node, &clocks.result.cells);
      compare (self, &clocks);
      /* A process whose clock stands still has ignored the message. */
      if (!clocks.has_changed)
        return FALSE;
      clocks.rule = self->spec->merge_rule (self->config, QUO_MERGE_CLOCKS);
    }
  merge->node = node;
  if (key != NULL && *key != '\0')
    return merge_values (self, &message, delivery, end, key, merge);
  if (key == NULL && merge_any_key (self, &message, delivery, end, merge)
      && (clocks.rule == NULL || merge->stored.values.n > 0))
    return TRUE;
  *merge = clocks;
  return clocks.rule != NULL;
}

/**
 * quo_cards_merge:
 * @delivery: the event in which a message arrives
 * @key: (nullable): a key, "" for the vector clock, or %NULL for whichever says most
 *
 * Returns: whether the receiver merged data for @key by a rule that its protocol declares
 */
gboolean
quo_cards_merge (QuoCards *self, guint32 delivery, const char *key, QuoMerge *ret_merge)
{
  if (self->config == NULL || self->spec->merge_rule == NULL
      || delivery >= quo_trace_length (self->trace)
      || quo_trace_kind (self->trace, delivery) != QUO_EVENT_DELIVER)
    return FALSE;

  g_autofree char *entry
    = g_strdup_printf ("%u%s%s", delivery, key != NULL ? " " : "", key != NULL ? key : "");
  gpointer cached = NULL;

  if (!g_hash_table_lookup_extended (self->merges, entry, NULL, &cached))
    {
      QuoMerge merge = { 0 };

      if (find_merge (self, delivery, key, &merge))
        {
          merge.rule = _ (merge.rule);
          cached = g_memdup2 (&merge, sizeof merge);
        }
      if (g_hash_table_size (self->merges) == MERGES_CACHED)
        g_hash_table_remove_all (self->merges);
      g_hash_table_insert (self->merges, g_steal_pointer (&entry), cached);
    }
  if (cached != NULL)
    *ret_merge = *(const QuoMerge *) cached;
  return cached != NULL;
}
