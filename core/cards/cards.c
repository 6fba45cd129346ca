/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What cards need to know about a whole run: its parts, its keys and an index of rare events. */

#include "cards/cards-private.h"

#include "base/gettext.h"
#include "contract/machines.h"
#include "protocol/placement.h"
#include "trace/annotations.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

#include <string.h>

/* Parts, keys and timestamps are taken from this many events, so a long run opens at once. */
#define SURVEYED_MAX 200000
#define KEYS_MAX     64
#define DEFAULT_ROWS 3

static int
find_field (const QuoCards *self, const char *id)
{
  return id != NULL ? quo_declaration_find_field (self->declaration, id) : -1;
}

/* Without a store, the values are those of all maps from names to values, as in a program. */
static void
find_values (QuoCards *self)
{
  const QuoFieldSpec *fields = self->declaration->fields;
  int *values = self->fields.values;

  if (values[0] < 0)
    values[0] = quo_declaration_find_use (self->declaration, QUO_USE_STORE);
  if (values[0] >= 0)
    return;
  for (int i = 0, n = 0; fields != NULL && fields[i].id != NULL && n < QUO_CARD_FIELDS_MAX; i++)
    if (fields[i].key.type == QUO_TYPE_NAME && fields[i].columns[0].type == QUO_TYPE_NAME
        && g_str_equal (fields[i].columns[0].id, "value"))
      values[n++] = i;
}

static void
find_fields (QuoCards *self)
{
  const QuoCardSpec *spec = self->spec;

  self->fields = (QuoCardFields){
    .stamped = find_field (self, spec->stamped),
    .shares = find_field (self, spec->shares),
    .intents = find_field (self, spec->intents),
    .locks = find_field (self, spec->locks),
    .held = find_field (self, spec->held),
    .lag = find_field (self, spec->lag),
    .trimmed = find_field (self, spec->trimmed),
    .role = quo_declaration_find_use (self->declaration, QUO_USE_ROLE),
    .epoch = quo_declaration_find_use (self->declaration, QUO_USE_EPOCH),
    .deadline = quo_declaration_find_use (self->declaration, QUO_USE_DEADLINE),
    .log = quo_declaration_find_use (self->declaration, QUO_USE_LOG),
    .commit = quo_declaration_find_use (self->declaration, QUO_USE_COMMIT),
    .vector = quo_declaration_find_use (self->declaration, QUO_USE_STAMP),
  };
  for (guint i = 0; i < QUO_CARD_FIELDS_MAX; i++)
    {
      self->fields.values[i] = find_field (self, spec->values[i]);
      self->fields.disk[i] = find_field (self, spec->disk[i]);
      self->fields.readings[i] = find_field (self, spec->readings[i].field);
    }
  find_values (self);
  self->fields.applied = self->fields.log >= 0 && self->fields.commit >= 0
                           ? quo_declaration_position (self->declaration)
                           : -1;
  if (spec->stamps != NULL && spec->stamped == NULL)
    self->fields.stamped = self->fields.values[0];
  if (self->syntax.type != QUO_RESULT_COUNTER || self->n_nodes > QUO_ITEMS_MAX)
    self->fields.shares = -1;
  if (self->n_nodes > QUO_ITEMS_MAX)
    self->fields.vector = -1;
}

/**
 * quo_cards_new:
 * @run: must have a trace, and outlive the result; it may be extended between calls
 *
 * Returns: (transfer full): the cards of @run, at time 0
 */
QuoCards *
quo_cards_new (QuoRun *run)
{
  static const QuoCardSpec no_spec;

  g_return_val_if_fail (run != NULL && quo_run_trace (run) != NULL, NULL);

  QuoCards *self = g_new0 (QuoCards, 1);

  self->run = run;
  self->trace = quo_run_trace (run);
  self->declaration = quo_trace_declaration (self->trace);
  self->spec = self->declaration->card != NULL ? self->declaration->card : &no_spec;
  self->n_nodes = quo_trace_n_nodes (self->trace);
  if (quo_run_scenario (run) != NULL)
    self->config = quo_sim_get_config (quo_run_sim (run));
  if (self->config != NULL && self->config->behaviour->result_syntax != NULL)
    self->syntax = self->config->behaviour->result_syntax (self->config->options);
  find_fields (self);
  self->replay = quo_run_new_replay (run);
  self->strings = g_string_chunk_new (1024);
  self->scratch = g_string_new (NULL);
  self->holders = g_new0 (QuoCardHolder, self->n_nodes + quo_trace_n_clients (self->trace));
  self->keys = g_ptr_array_new ();
  g_ptr_array_add (self->keys, NULL);
  self->stamps = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->merges = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  quo_replay_seek_time (self->replay, 0);
  return self;
}

/**
 * quo_cards_free:
 * @self: (nullable): the cards
 */
void
quo_cards_free (QuoCards *self)
{
  if (self == NULL)
    return;
  for (guint i = 0; i < self->n_nodes + quo_trace_n_clients (self->trace); i++)
    {
      g_clear_pointer (&self->holders[i].crashes, g_array_unref);
      g_clear_pointer (&self->holders[i].skews, g_array_unref);
      g_clear_pointer (&self->holders[i].tallies, g_array_unref);
      g_clear_pointer (&self->holders[i].broken_commits, g_array_unref);
    }
  g_free (self->holders);
  g_clear_pointer (&self->probe, quo_replay_free);
  quo_replay_free (self->replay);
  g_string_chunk_free (self->strings);
  g_string_free (self->scratch, TRUE);
  g_ptr_array_unref (self->keys);
  quo_map_clear (&self->first_polls);
  g_hash_table_unref (self->stamps);
  g_hash_table_unref (self->merges);
  quo_map_clear (&self->lock_holders);
  g_free (self);
}

/* Returns a replay after @n_events events, which stays there until the next call. */
QuoReplay *
quo_cards_probe (QuoCards *self, guint32 n_events)
{
  if (self->probe == NULL)
    self->probe = quo_replay_copy (self->replay);
  quo_replay_seek (self->probe, n_events);
  return self->probe;
}

/* Returns the last element of an array of QuoCardHolder among the first @n_events, or NULL. */
gconstpointer
quo_cards_find_before (GArray *marks, guint32 n_events)
{
  gsize size = marks != NULL ? g_array_get_element_size (marks) : 0;
  guint n = marks != NULL ? quo_count_before (marks->data, marks->len, size, n_events) : 0;

  return n > 0 ? marks->data + (n - 1) * size : NULL;
}

static void
add_mark (GArray **marks, gconstpointer mark, guint size)
{
  if (*marks == NULL)
    *marks = g_array_new (FALSE, FALSE, size);
  g_array_append_vals (*marks, mark, 1);
}

QuoClockSpan
quo_cards_clock (QuoCards *self, guint node, guint32 n_events)
{
  const QuoClockSpan *span = quo_cards_find_before (self->holders[node].skews, n_events);

  if (span != NULL)
    return *span;
  if (self->config == NULL || self->config->nodes == NULL)
    return (QuoClockSpan){ 0 };
  return (QuoClockSpan){ .reading = self->config->nodes[node].clock_offset,
                         .drift = self->config->nodes[node].clock_drift };
}

static void
add_skew (QuoCards *self, guint32 index)
{
  QuoEvent skew;

  quo_trace_read (self->trace, index, &skew);

  QuoClockSpan before = quo_cards_clock (self, skew.node, index);
  QuoClockSpan span = { index, skew.time, quo_clock_span_read (&before, skew.time) + skew.values[0],
                        (double) skew.values[1] / 1e9 };

  add_mark (&self->holders[skew.node].skews, &span, sizeof span);
  self->seen_parts |= QUO_CARD_CLOCK;
}

/* Keys that clients use precede those that nodes merely hold. */
static void
add_key (QuoCards *self, const char *text, gboolean is_used)
{
  guint n = self->keys->len - 1, at = 0;

  while (at < n && !g_str_equal (g_ptr_array_index (self->keys, at), text))
    at++;
  if (*text == '\0'
      || (is_used ? at < self->n_used_keys || self->n_used_keys == KEYS_MAX
                  : at < n || n == KEYS_MAX))
    return;
  if (at < n || n == KEYS_MAX)
    g_ptr_array_remove_index (self->keys, MIN (at, n - 1));
  g_ptr_array_insert (self->keys, (int) (is_used ? self->n_used_keys++ : n),
                      (gpointer) quo_cards_keep (self, text));
}

static void
survey_invoke (QuoCards *self, guint32 index)
{
  int store = self->fields.values[0];
  QuoEvent call;

  quo_trace_read (self->trace, index, &call);
  if (store >= 0 && self->declaration->fields[store].use == QUO_USE_STORE
      && !self->spec->has_one_value && call.what != QUO_OP_TRANSACTION)
    add_key (self, quo_trace_name (self->trace, call.values[1]), TRUE);
}

static gboolean
is_value_field (const QuoCardFields *fields, int field)
{
  return field == fields->values[0] || field == fields->values[1] || field == fields->values[2];
}

static void
survey_change (QuoCards *self, guint node, const QuoChange *change)
{
  const QuoCardFields *fields = &self->fields;
  int field = (int) change->field;
  QuoCardRow row;

  if (change->kind == QUO_CHANGE_SET && field == fields->epoch && change->value != 0)
    self->seen_parts |= QUO_CARD_TERM;
  if (change->kind != QUO_CHANGE_ROW && change->kind != QUO_CHANGE_SET)
    return;
  for (guint i = 0; i < QUO_CARD_FIELDS_MAX; i++)
    if (field == fields->readings[i])
      {
        self->holders[node].readings |= 1U << i;
        add_key (self, _ (self->spec->readings[i].label), FALSE);
      }
  if (field == fields->intents || field == fields->held)
    self->seen_parts |= QUO_CARD_PENDING;
  if (is_value_field (fields, field) || field == fields->locks
      || (field == fields->intents && self->spec->has_one_value))
    {
      self->holders[node].has_held_values = TRUE;
      add_key (self,
               self->spec->has_one_value ? QUO_ONLY_KEY : quo_trace_name (self->trace, change->key),
               FALSE);
    }
  if (field == fields->stamped && (self->seen_parts & QUO_CARD_STAMP) == 0)
    {
      quo_cards_field_row (self, field, change->key, change->columns, &row);
      if (quo_card_row_match (&row, self->trace, self->spec->stamps, NULL) != NULL)
        self->seen_parts |= QUO_CARD_STAMP;
    }
  if (field != fields->log)
    return;
  self->seen_parts |= QUO_CARD_LOG;
  quo_cards_field_row (self, field, change->key, change->columns, &row);

  const gint64 *id = quo_cards_column (&row, "transaction", QUO_TYPE_INT);

  if (id != NULL && self->transaction == 0)
    self->transaction = *id;
  self->has_several_transactions |= id != NULL && *id != self->transaction;
}

static void
survey_commit (QuoCards *self, guint node, guint32 event, const QuoChange *change)
{
  QuoCardHolder *holder = &self->holders[node];
  const QuoBrokenCommit *last = quo_cards_find_before (holder->broken_commits, QUO_NO_EVENT);
  gint64 before = last != NULL ? last->first : 0;
  QuoBrokenCommit mark = { event, before };
  gboolean cuts_log
    = change->kind == QUO_CHANGE_TRUNCATE && (int) change->field == self->fields.log;

  if (change->kind == QUO_CHANGE_SET && (int) change->field == self->fields.commit)
    {
      holder->surveyed_commit = change->value;
      mark.first = 0;
    }
  else if (cuts_log && change->key <= holder->surveyed_commit)
    mark.first = before > 0 ? MIN (before, change->key) : change->key;
  if (mark.first != before)
    add_mark (&holder->broken_commits, &mark, sizeof mark);
}

static void
add_event (QuoCards *self, guint32 index)
{
  QuoEventKind kind = quo_trace_kind (self->trace, index);
  guint node = quo_trace_node (self->trace, index);
  QuoChangeReader reader;
  QuoChange change;

  if (kind == QUO_EVENT_CRASH)
    add_mark (&self->holders[node].crashes, &index, sizeof index);
  else if (kind == QUO_EVENT_SKEW)
    add_skew (self, index);
  if (index >= SURVEYED_MAX)
    return;
  if (kind == QUO_EVENT_INVOKE)
    survey_invoke (self, index);
  if (node >= self->n_nodes)
    return;
  quo_trace_changes (self->trace, index, &reader);
  while (quo_change_reader_next (&reader, &change))
    {
      survey_change (self, node, &change);
      survey_commit (self, node, index, &change);
    }
}

static void
add_poll (QuoCards *self, QuoPoll poll)
{
  QuoCardHolder *holder = &self->holders[poll.node];
  const QuoPoll *last = quo_cards_find_before (holder->tallies, QUO_NO_EVENT);
  const guint32 *crash = quo_cards_find_before (holder->crashes, poll.event);

  if (poll.serial != 0)
    {
      gint64 operation = quo_map_pair (poll.client, poll.serial);

      if (quo_map_get (&self->first_polls, operation) == 0)
        quo_map_set (&self->first_polls, operation, self->n_polls + 1);
      return;
    }
  if (last != NULL && last->id == poll.id && (crash == NULL || *crash < last->event))
    {
      poll.yes |= last->yes;
      poll.no |= last->no;
    }
  add_mark (&holder->tallies, &poll, sizeof poll);
  self->seen_parts |= QUO_CARD_TALLY;
}

/* Reads what the run has gained since the last call. */
void
quo_cards_update (QuoCards *self)
{
  guint n_polls;
  const QuoPoll *polls = quo_trace_polls (self->trace, &n_polls);

  for (guint32 n = quo_trace_length (self->trace); self->n_events < n; self->n_events++)
    add_event (self, self->n_events);
  for (; self->n_polls < n_polls; self->n_polls++)
    add_poll (self, polls[self->n_polls]);
}

static gboolean
has_merges (const QuoCards *self)
{
  return self->config != NULL && self->spec->merge_rule != NULL
         && (self->spec->merge_rule (self->config, QUO_MERGE_VALUES) != NULL
             || self->spec->merge_rule (self->config, QUO_MERGE_CLOCKS) != NULL);
}

/**
 * quo_cards_offered_parts:
 *
 * Returns: the QuoCardPart flags for which the run has data
 */
guint
quo_cards_offered_parts (QuoCards *self)
{
  const QuoCardFields *fields = &self->fields;

  quo_cards_update (self);

  const struct
  {
    QuoCardPart part;
    gboolean is_offered;
  } parts[] = {
    { QUO_CARD_VALUE, self->keys->len > 1 },
    { QUO_CARD_LOG, fields->log >= 0 },
    { QUO_CARD_PENDING, fields->intents >= 0 || fields->held >= 0 },
    { QUO_CARD_TALLY, self->spec->tally_roles != 0 && self->n_nodes <= QUO_ITEMS_MAX },
    { QUO_CARD_CELLS, fields->vector >= 0 || fields->shares >= 0 },
    { QUO_CARD_CLOCK, self->config != NULL },
    { QUO_CARD_LAG, fields->lag >= 0 },
    { QUO_CARD_ROLE, fields->role >= 0 },
    { QUO_CARD_TERM, fields->epoch >= 0 },
    { QUO_CARD_TIMER, fields->deadline >= 0 },
    { QUO_CARD_QUORUM, self->spec->has_quorums && self->n_nodes <= QUO_POLL_NODES_MAX },
    { QUO_CARD_MERGE, has_merges (self) },
    { QUO_CARD_STAMP, (self->seen_parts & QUO_CARD_STAMP) != 0 },
  };
  guint offered = 0;

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    offered |= parts[i].is_offered ? (guint) parts[i].part : 0;
  return offered;
}

/**
 * quo_cards_default_parts:
 *
 * Returns: the header's parts, and at most three rows that have data at some time
 */
guint
quo_cards_default_parts (QuoCards *self)
{
  static const guint rows[] = {
    QUO_CARD_VALUE, QUO_CARD_LOG, QUO_CARD_PENDING, QUO_CARD_CELLS, QUO_CARD_TALLY, QUO_CARD_CLOCK,
  };
  guint offered = quo_cards_offered_parts (self);
  guint wanted = self->seen_parts | QUO_CARD_VALUE | QUO_CARD_CELLS;
  guint parts = QUO_CARD_ROLE | QUO_CARD_TIMER | (wanted & QUO_CARD_TERM);

  for (guint i = 0; i < self->n_nodes; i++)
    {
      QuoClockSpan clock = quo_cards_clock (self, i, 0);

      wanted |= clock.reading != 0 || clock.drift != 0 ? QUO_CARD_CLOCK : 0;
    }
  for (guint i = 0, n = 0; i < G_N_ELEMENTS (rows) && n < DEFAULT_ROWS; i++)
    if ((rows[i] & offered & wanted) != 0)
      {
        parts |= rows[i];
        /* An intent shares the row of its key. */
        n += rows[i] != QUO_CARD_PENDING || self->fields.held >= 0;
      }
  if (has_merges (self))
    parts |= QUO_CARD_STAMP;
  return parts & offered;
}

/**
 * quo_cards_node_parts:
 *
 * Returns: the offered parts that apply to @node; a coordinator, for example, holds no value
 */
guint
quo_cards_node_parts (QuoCards *self, guint node)
{
  g_return_val_if_fail (node < self->n_nodes, 0);

  guint parts = quo_cards_offered_parts (self);
  guint machine = self->config != NULL ? quo_machine_of_node (self->config, node) : 0;

  /* Only the trace tells which programs or foreign nodes keep values. */
  if ((self->config == NULL || self->declaration->has_programs)
      && !self->holders[node].has_held_values)
    parts &= ~(guint) QUO_CARD_VALUE;
  return machine < G_N_ELEMENTS (self->spec->lacks) ? parts & ~self->spec->lacks[machine] : parts;
}

/**
 * quo_cards_keys:
 *
 * Returns: (transfer none): up to 64 keys, those that clients use first; the array is valid until
 *   the run is extended
 */
const char *const *
quo_cards_keys (QuoCards *self)
{
  quo_cards_update (self);
  return (const char *const *) self->keys->pdata;
}

/* Returns the index of the reading that is shown as @key, or -1. */
int
quo_cards_find_reading (QuoCards *self, const char *key)
{
  for (int i = 0; i < QUO_CARD_FIELDS_MAX && self->fields.readings[i] >= 0; i++)
    if (g_str_equal (key, _ (self->spec->readings[i].label)))
      return i;
  return -1;
}

/**
 * quo_cards_node_has_key:
 *
 * Returns: whether @node is meant to store @key, even if it has no value for it yet
 */
gboolean
quo_cards_node_has_key (QuoCards *self, guint node, const char *key)
{
  int reading = quo_cards_find_reading (self, key);

  return (quo_cards_node_parts (self, node) & QUO_CARD_VALUE) != 0
         && (reading < 0 || (self->holders[node].readings >> reading & 1) != 0)
         && (self->config == NULL || quo_placement_includes (self->config, key, node, -1));
}

/**
 * quo_cards_part_label:
 *
 * Returns: (transfer none): the translated label of the part's row
 */
const char *
quo_cards_part_label (QuoCards *self, QuoCardPart part)
{
  if (part == QUO_CARD_LOG)
    return C_ ("card", "log");
  if (part == QUO_CARD_PENDING)
    return self->fields.held >= 0 ? C_ ("card", "held back") : C_ ("card", "pending");
  if (part == QUO_CARD_TALLY)
    return C_ ("card", "votes");
  if (part == QUO_CARD_CELLS)
    return self->fields.vector >= 0 ? C_ ("card", "vector") : C_ ("card", "shares");
  if (part == QUO_CARD_CLOCK)
    return C_ ("card", "clock");
  if (part == QUO_CARD_LAG)
    return C_ ("card", "lag");
  return quo_declared_name (quo_card_part_ids ()[g_bit_nth_lsf (part, -1)]);
}

static void
add_stamp (QuoCards *self, const QuoChange *change)
{
  QuoCardRow row;

  quo_cards_field_row (self, self->fields.stamped, change->key, change->columns, &row);

  const gint64 *value = quo_cards_column (&row, "value", QUO_TYPE_NAME);
  const char *stamp = quo_cards_row_stamp (self, &row);
  char *entry = g_strconcat (quo_cards_row_key (self, &row), "\xff",
                             quo_trace_name (self->trace, value != NULL ? *value : 0), NULL);
  gpointer known;

  /* Kept strings are equal only if they are the same pointer. */
  if (g_hash_table_lookup_extended (self->stamps, entry, NULL, &known) && known != stamp)
    stamp = NULL;
  g_hash_table_insert (self->stamps, entry, (gpointer) stamp);
}

/**
 * quo_cards_stamp:
 *
 * Returns: (transfer none) (nullable): the timestamp that nodes store with @value for @key; %NULL
 *   if there is none or more than one, or if the run is too long to tell
 */
const char *
quo_cards_stamp (QuoCards *self, const char *key, const char *value)
{
  guint32 n_events = quo_trace_length (self->trace);
  QuoChangeReader reader;
  QuoChange change;

  if (self->fields.stamped < 0 || n_events > SURVEYED_MAX)
    return NULL;
  for (; self->n_stamped < n_events; self->n_stamped++)
    {
      quo_trace_changes (self->trace, self->n_stamped, &reader);
      while (quo_change_reader_next (&reader, &change))
        if (change.kind == QUO_CHANGE_ROW && (int) change.field == self->fields.stamped)
          add_stamp (self, &change);
    }

  g_autofree char *entry = g_strconcat (key, "\xff", value, NULL);

  return g_hash_table_lookup (self->stamps, entry);
}
