/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the keys that each step may have touched, and compares them before and after it. */

#include "base/each.h"
#include "cards/cards-private.h"
#include "cards/values.h"
#include "contract/meaning.h"
#include "trace/flights.h"
#include "trace/notes.h"
#include "trace/scan.h"

/* Strings are kept by the cards, so equal ones are the same pointer. */
typedef struct
{
  const char *key;
  const char *truncated; /* the last value for it that the step cuts off the log, or NULL */
  const char *refused;   /* a value that the step notes as rejected, or NULL */
  gboolean has_arrival;
  gboolean has_expired;
  gint64 transaction;
  QuoDatum before;
} Touch;

typedef struct
{
  QuoCards *cards;
  const char *const *keys;
  guint32 fields; /* a bit for each that has a bearing on what is stored */
  GArray *changes;

  /* These are by version(). */
  QuoMap versions;
  QuoMap origins; /* the step that stored it first */
  QuoMap met;     /* with a node: the step since which it has had or rejected it */
  QuoMap arrived; /* likewise, for the undecoded values in messages */
  QuoMap expired; /* a node with a key whose cached entry has expired */

  /* The present step. */
  guint32 step, end;
  guint node;
  gboolean writes_row;
  GArray *touches;
  QuoMap touched; /* key to its index in @touches */
} Scan;

static gint64
intern (Scan *self, gint64 key)
{
  if (!quo_map_contains (&self->versions, key))
    quo_map_set (&self->versions, key, self->versions.len);
  return quo_map_get (&self->versions, key);
}

/* Returns a small number for a value of a key. Pairs are negated to set them apart from strings. */
static gint64
version (Scan *self, const char *key, const char *value)
{
  return intern (self, ~quo_map_pair (intern (self, (gint64) GPOINTER_TO_SIZE (key)),
                                      intern (self, (gint64) GPOINTER_TO_SIZE (value))));
}

/* Returns whether this is the first time. */
static gboolean
meet (Scan *self, QuoMap *met, const char *key, const char *value)
{
  gint64 entry = quo_map_pair (self->node, version (self, key, value));

  if (quo_map_contains (met, entry))
    return FALSE;
  quo_map_set (met, entry, self->step);
  return TRUE;
}

/* Returns NULL if the key is not asked for. */
static Touch *
touch (Scan *self, const char *text)
{
  if (*text == '\0' || (self->keys != NULL && !g_strv_contains (self->keys, text)))
    return NULL;

  const char *key = quo_cards_keep (self->cards, text);
  gint64 entry = (gint64) GPOINTER_TO_SIZE (key);

  if (!quo_map_contains (&self->touched, entry))
    {
      quo_map_set (&self->touched, entry, self->touches->len);
      g_array_append_vals (self->touches, &(Touch){ key }, 1);
    }
  return &g_array_index (self->touches, Touch, quo_map_get (&self->touched, entry));
}

static void
touch_row (Scan *self, int field, gint64 key, const gint64 *columns, gboolean is_truncated)
{
  QuoCards *cards = self->cards;
  QuoItems items = { 0 };
  QuoCardRow row;

  if (field == cards->fields.log || field == cards->fields.held)
    {
      QuoCardItem item = quo_cards_waiting_item (cards, field, key, columns);
      Touch *touched = touch (self, item.key);

      if (touched != NULL && is_truncated)
        touched->truncated = item.value;
      return;
    }
  quo_cards_field_row (cards, field, key, columns, &row);
  if (field == cards->fields.intents)
    quo_cards_add_values (cards, &row, NULL, FALSE, &items);
  else if (*quo_cards_row_key (cards, &row) != '\0')
    touch (self, quo_cards_row_key (cards, &row));
  else if (cards->declaration->fields[field].key.type == QUO_TYPE_NAME)
    touch (self, quo_trace_name (cards->trace, key));
  for (guint i = 0; i < items.n; i++)
    touch (self, items.at[i].key);
}

static gboolean
has_touched_all (const Scan *self)
{
  return self->keys != NULL && self->keys[self->touches->len] == NULL;
}

/* Touches the rows that exist before the step. Except in a log, the range is one row or all. */
static void
touch_rows (Scan *self, int field, gint64 first, gint64 last, gboolean is_truncated)
{
  const QuoTable *table
    = quo_replay_table (quo_cards_probe (self->cards, self->step), self->node, (guint) field);
  guint n = table != NULL ? quo_table_n_rows (table) : 0;
  gboolean is_short = first >= 0 && last - first < n;

  for (guint i = 0; i < (is_short ? last - first + 1 : n); i++)
    {
      if (!is_truncated && has_touched_all (self))
        return;

      gint64 key = first + i;
      const gint64 *columns
        = is_short ? quo_table_get (table, key) : quo_table_nth (table, i, &key);

      if (columns != NULL && key >= first && key <= last)
        touch_row (self, field, key, columns, is_truncated);
    }
}

static void
touch_change (Scan *self, const QuoChange *change)
{
  QuoCards *cards = self->cards;
  int field = (int) change->field;

  if ((self->fields >> field & 1) == 0)
    return;
  /* There are only a few such keys. */
  if (cards->spec->has_one_value || cards->fields.readings[0] >= 0)
    for (const char *const *key = quo_cards_keys (cards); *key != NULL; key++)
      touch (self, *key);
  else if (field == cards->fields.applied)
    {
      gint64 old
        = quo_replay_scalar (quo_cards_probe (cards, self->step), self->node, change->field);

      touch_rows (self, cards->fields.log, MIN (old, change->value) + 1, MAX (old, change->value),
                  FALSE);
    }
  else if (change->kind == QUO_CHANGE_CLEAR)
    touch_rows (self, field, G_MININT64, G_MAXINT64, FALSE);
  else if (change->kind == QUO_CHANGE_TRUNCATE)
    touch_rows (self, field, change->key, G_MAXINT64, TRUE);
  else
    {
      touch_rows (self, field, change->key, change->key, FALSE);
      self->writes_row |= change->kind == QUO_CHANGE_ROW;
      if (change->kind == QUO_CHANGE_ROW)
        touch_row (self, field, change->key, change->columns, FALSE);
    }
}

static void
touch_arrival (const char *key, const char *value, gpointer data)
{
  Scan *self = data;
  Touch *touched = meet (self, &self->arrived, key, value) ? touch (self, key) : NULL;

  if (touched != NULL)
    touched->has_arrival = TRUE;
}

static void
touch_note (Scan *self, guint32 event)
{
  QuoTrace *trace = self->cards->trace;
  QuoNote note;
  guint meaning = quo_trace_note (trace, event, &note);
  gboolean is_refusal = meaning == QUO_MEANS_REJECTED && note.value != 0;
  gboolean is_expiry = meaning == QUO_MEANS_EXPIRED
                       && quo_declaration_is_about (self->cards->declaration, QUO_ABOUT_CACHES);
  Touch *touched = is_refusal || is_expiry ? touch (self, quo_trace_name (trace, note.key)) : NULL;

  if (touched == NULL)
    return;
  touched->has_expired |= is_expiry;
  if (is_refusal)
    touched->refused = quo_trace_name (trace, note.value);
}

static void
touch_event (Scan *self, guint32 event)
{
  QuoTrace *trace = self->cards->trace;
  QuoEventKind kind = quo_trace_kind (trace, event);
  QuoChangeReader reader;
  QuoChange change;

  if (kind == QUO_EVENT_CRASH || kind == QUO_EVENT_RESTART)
    {
      for (const char *const *key = quo_cards_keys (self->cards); *key != NULL; key++)
        touch (self, *key);
      for (guint field = 0; field < QUO_MAX_FIELDS; field++)
        touch_change (self, &(QuoChange){ QUO_CHANGE_CLEAR, field });
    }
  else if (kind == QUO_EVENT_DELIVER)
    quo_cards_for_each_arrival (self->cards, event, touch_arrival, self);
  else if (kind == QUO_EVENT_NOTE)
    touch_note (self, event);
  for (quo_trace_changes (trace, event, &reader); quo_change_reader_next (&reader, &change);)
    touch_change (self, &change);
}

static gboolean
has_value (const QuoDatum *datum, const char *value)
{
  for (guint i = 0; i < datum->values.n; i++)
    if (datum->values.at[i].value == value)
      return TRUE;
  return datum->pending.value == value || datum->values.n_omitted > 0;
}

static gboolean
are_same (const QuoItems *a, const QuoItems *b)
{
  for (guint i = 0; i < a->n && a->n == b->n; i++)
    if (a->at[i].value != b->at[i].value || a->at[i].stamp != b->at[i].stamp)
      return FALSE;
  return a->n == b->n && a->n_omitted == b->n_omitted;
}

static void
add_loser (QuoValueChange *change, QuoCardItem item, QuoValueEffect effect)
{
  const QuoCardItem *winner = change->now.values.at;

  if (has_value (&change->now, item.value))
    return;
  item.is_loser = TRUE;
  quo_items_add (&change->losers, &item);
  change->effects |= effect;
  change->is_by_stamp |= item.stamp != NULL && winner->stamp != NULL;
}

/* Whether the node that stored @winner first had never had another writer's @loser. Otherwise it is
 * a plain overwrite, as always where logs or locks order the writes, or where siblings are kept. */
static gboolean
is_conflict (Scan *self, const QuoCardItem *loser, const QuoCardItem *winner)
{
  QuoCards *cards = self->cards;
  gint64 lost = version (self, loser->key, loser->value);
  const gint64 *origin = quo_map_find (&self->origins, version (self, winner->key, winner->value));

  if (origin == NULL || !quo_map_contains (&self->origins, lost) || cards->config == NULL
      || cards->fields.log >= 0 || cards->spec->has_one_value
      || (winner->stamp == NULL
          && (cards->syntax.siblings != NULL || cards->syntax.type == QUO_RESULT_SET))
      || quo_cards_writer (cards, loser) == quo_cards_writer (cards, winner))
    return FALSE;

  const gint64 *met
    = quo_map_find (&self->met,
                    quo_map_pair (quo_trace_node (cards->trace, (guint32) *origin), lost));

  return met == NULL || *met > *origin;
}

static void
find_discarded (Scan *self, const Touch *touched, QuoValueChange *change)
{
  const QuoDatum *before = &touched->before, *now = &change->now;
  gboolean is_aborted = before->is_locked && (change->effects & QUO_VALUE_LOCK) != 0;

  if (before->pending.text != NULL && (is_aborted || before->pending.value == touched->truncated))
    add_loser (change, before->pending, QUO_VALUE_DISCARDED);
  if (before->values.n == 1
      && (before->values.at[0].value == touched->truncated
          || (now->values.n == 1 && is_conflict (self, before->values.at, now->values.at))))
    add_loser (change, before->values.at[0], QUO_VALUE_DISCARDED);
}

static void
find_rejected (Scan *self, const Touch *touched, QuoValueChange *change)
{
  QuoItems arrived = { 0 };

  if (touched->has_arrival && quo_cards_node_has_key (self->cards, self->node, touched->key))
    quo_cards_read_arrival (self->cards, self->step, touched->key, &arrived);
  if (arrived.n == 0 && touched->refused != NULL)
    arrived.at[arrived.n++] = quo_cards_item (self->cards, touched->key, touched->refused);
  for (guint i = 0; i < arrived.n; i++)
    if (meet (self, &self->met, touched->key, arrived.at[i].value))
      add_loser (change, arrived.at[i], QUO_VALUE_REJECTED);
}

/* Returns the transaction that has locked the key, or 0. */
static gint64
read_key (Scan *self, const char *key, guint32 n_events, QuoDatum *ret_datum)
{
  QuoCards *cards = self->cards;
  QuoCardRow row;

  quo_cards_stored (cards, self->node, key, n_events, ret_datum);
  for (guint i = 0; i < ret_datum->values.n; i++)
    {
      const char *value = ret_datum->values.at[i].value;

      if (meet (self, &self->met, key, value) && n_events == self->end
          && !quo_map_contains (&self->origins, version (self, key, value)))
        quo_map_set (&self->origins, version (self, key, value), self->step);
    }
  return ret_datum->is_locked
             && quo_cards_look_up (cards, cards->probe, self->node, cards->fields.locks, key, &row)
           ? row.values[0]
           : 0;
}

static void
follow_expiry (Scan *self, const Touch *touched, QuoValueChange *change)
{
  gint64 entry = quo_map_pair (self->node, intern (self, (gint64) GPOINTER_TO_SIZE (touched->key)));
  gboolean is_stored = (change->effects & QUO_VALUE_STORED) != 0;

  if (touched->has_expired && change->now.values.n > 0)
    {
      change->effects |= QUO_VALUE_EXPIRED;
      quo_map_set (&self->expired, entry, TRUE);
    }
  else if ((is_stored || self->writes_row) && quo_map_contains (&self->expired, entry))
    {
      change->effects |= is_stored ? 0 : QUO_VALUE_RENEWED;
      quo_map_remove (&self->expired, entry);
    }
}

static void
compare (Scan *self, const Touch *touched)
{
  QuoTrace *trace = self->cards->trace;
  QuoValueChange change
    = { self->step, self->end, quo_trace_trigger (trace, self->step), self->node };
  const QuoDatum *before = &touched->before;

  change.transaction = read_key (self, touched->key, self->end, &change.now);
  if (!are_same (&before->values, &change.now.values))
    change.effects |= QUO_VALUE_STORED;
  if (before->pending.value != change.now.pending.value)
    change.effects |= QUO_VALUE_PENDING;
  if (before->is_locked != change.now.is_locked || touched->transaction != change.transaction)
    change.effects |= QUO_VALUE_LOCK;
  if (change.effects != 0 && quo_trace_kind (trace, self->step) != QUO_EVENT_CRASH)
    find_discarded (self, touched, &change);
  if (change.losers.n == 0)
    find_rejected (self, touched, &change);
  follow_expiry (self, touched, &change);
  if (change.effects != 0)
    g_array_append_val (self->changes, change);
}

static void
scan_step (Scan *self)
{
  self->writes_row = FALSE;
  for (guint32 event = self->step; event < self->end; event++)
    touch_event (self, event);
  if (self->touches->len == 0)
    return;
  quo_each (Touch, touched, self->touches)
    touched->transaction = read_key (self, touched->key, self->step, &touched->before);
  quo_each (const Touch, touched, self->touches)
    compare (self, touched);
  g_array_set_size (self->touches, 0);
  quo_map_clear (&self->touched);
}

static guint32
find_data_fields (const QuoCardFields *fields)
{
  guint32 all = quo_field_bit (fields->stamped) | quo_field_bit (fields->shares)
                | quo_field_bit (fields->intents) | quo_field_bit (fields->locks)
                | quo_field_bit (fields->held);

  for (guint i = 0; i < QUO_CARD_FIELDS_MAX; i++)
    all |= quo_field_bit (fields->values[i]) | quo_field_bit (fields->disk[i])
           | quo_field_bit (fields->readings[i]);
  return fields->applied >= 0 ? all | quo_field_bit (fields->applied) | quo_field_bit (fields->log)
                              : all;
}

GArray *
quo_cards_changes (QuoCards *self, const char *const *keys, guint32 from, guint32 to, guint n_max)
{
  g_autoptr (GArray) touches = g_array_new (FALSE, FALSE, sizeof (Touch));
  Scan scan = { self, keys, find_data_fields (&self->fields),
                g_array_new (FALSE, FALSE, sizeof (QuoValueChange)), .touches = touches };

  to = scan.fields != 0 && !has_touched_all (&scan) ? MIN (to, quo_trace_length (self->trace)) : 0;
  for (scan.step = quo_cards_settle (self, from); scan.step < to && scan.changes->len < n_max;
       scan.step = scan.end)
    {
      scan.end = quo_cards_settle (self, scan.step + 1);
      scan.node = quo_trace_node (self->trace, scan.step);
      if (scan.node < self->n_nodes)
        scan_step (&scan);
    }
  quo_map_clear (&scan.versions);
  quo_map_clear (&scan.origins);
  quo_map_clear (&scan.met);
  quo_map_clear (&scan.arrived);
  quo_map_clear (&scan.expired);
  return g_array_set_size (scan.changes, MIN (scan.changes->len, n_max));
}
