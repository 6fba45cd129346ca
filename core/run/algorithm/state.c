/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a step shows of the replayed state: the changed fields and the compared logs. */

#include "run/algorithm/step-private.h"

#include "base/gettext.h"
#include "contract/display-names.h"
#include "contract/meaning.h"
#include "trace/text/describe.h"

#include <string.h>

typedef struct
{
  QuoAlgorithmStep *step;
  QuoTrace *trace;
  guint field;
  const QuoFieldSpec *spec;
  guint32 first, end; /* the events whose changes count */
} Field;

/* A store's values already show how many siblings there are. */
static guint
count_shown_columns (const Field *self)
{
  guint n = quo_columns_count (self->spec->columns, QUO_MAX_COLUMNS);
  guint siblings = quo_semantics_of (quo_trace_declaration (self->trace))->sibling_column;

  return self->spec->use == QUO_USE_STORE && siblings > 0 && siblings == n - 1 ? siblings : n;
}

static const char *
describe_row (const Field *self, const gint64 *row)
{
  if (row == NULL)
    return self->spec->shape == QUO_SHAPE_VECTOR ? "0" : NULL;

  g_autoptr (GString) text = g_string_new (NULL);
  guint n_columns = count_shown_columns (self);

  for (guint i = 0; i < n_columns; i++)
    {
      const QuoColumn *column = &self->spec->columns[i];
      gboolean is_unset = row[i] == (column->type == QUO_TYPE_NODE ? QUO_NO_NODE : 0);

      if (i > 0 && is_unset && column->type != QUO_TYPE_ENUM)
        continue;
      if (n_columns > 1)
        g_string_append_printf (text, "%s%s ", i > 0 ? ", " : "", quo_display_name (column->id));
      if (is_unset && column->type == QUO_TYPE_NAME)
        g_string_append (text, _ ("nothing"));
      else
        quo_describe_label (self->trace, column, row[i], text);
    }
  return g_string_chunk_insert (self->step->texts, text->str);
}

static char *
describe_place (const Field *self, gint64 key)
{
  g_autofree char *name = g_strdup (quo_display_name (self->spec->id));

  if (g_str_equal (name, self->spec->id))
    g_strdelimit (name, "-", ' ');
  if (self->spec->shape == QUO_SHAPE_SCALAR)
    return g_strdup (name);

  g_autoptr (GString) row = g_string_new (NULL);

  quo_describe_value (self->trace, &self->spec->key, key, row);
  if (self->spec->key.type != QUO_TYPE_NODE)
    return g_strdup_printf ("%s[%s]", name, row->str);
  /* Translators: a field and a node, as in “match index of A”. */
  return g_strdup_printf (C_ ("field", "%s of %s"), name, row->str);
}

static char *
describe_change (const QuoStepChange *change)
{
  if (change->after == NULL)
    return g_strdup (C_ ("row", "removed"));
  if (change->before == NULL)
    return g_strdup (*change->after != '\0' ? change->after : C_ ("row", "added"));
  return g_strconcat (change->before, " → ", change->after, NULL);
}

static void
compare_rows (const Field *self, gint64 key, const gint64 *before, const gint64 *after)
{
  QuoAlgorithmStep *step = self->step;
  gsize size = count_shown_columns (self) * sizeof (gint64);

  if (self->spec->shape == QUO_SHAPE_VECTOR && before == NULL && after != NULL && after[0] == 0)
    return;
  if (before == after || (before != NULL && after != NULL && memcmp (before, after, size) == 0))
    return;
  if (step->changes->len == QUO_STEP_ITEMS_MAX)
    {
      step->n_more_changes++;
      return;
    }

  QuoStepChange change = {
    .field = self->field,
    .label = quo_wording_keep (step->texts, describe_place (self, key)),
    .before = describe_row (self, before),
    .after = describe_row (self, after),
  };

  change.text = quo_wording_keep (step->texts, describe_change (&change));
  g_array_append_val (step->changes, change);
}

static void
add_keys_from (QuoTable *keys, const QuoTable *table, gint64 key)
{
  if (table == NULL)
    return;
  for (guint i = quo_table_position (table, key); i < quo_table_n_rows (table); i++)
    {
      quo_table_nth (table, i, &key);
      quo_table_set (keys, key, &key);
    }
}

/* Returns the keys of the rows that the step may have changed, since a table can be long. */
static QuoTable *
find_touched (const Field *self, const QuoTable *before)
{
  QuoTable *keys = quo_table_new (1);
  QuoChangeReader reader;
  QuoChange change;

  if (self->step->kind == QUO_EVENT_CRASH && self->spec->storage == QUO_STORAGE_VOLATILE)
    add_keys_from (keys, before, G_MININT64);
  for (guint32 event = self->first; event < self->end; event++)
    for (quo_trace_changes (self->trace, event, &reader);
         quo_change_reader_next (&reader, &change);)
      {
        if (change.field != self->field)
          continue;
        if (change.kind == QUO_CHANGE_CLEAR)
          add_keys_from (keys, before, G_MININT64);
        else if (change.kind == QUO_CHANGE_TRUNCATE)
          add_keys_from (keys, before, change.key);
        else
          quo_table_set (keys, change.key, &change.key);
      }
  return keys;
}

static const gint64 *
find_row (const QuoTable *table, gint64 key)
{
  return table != NULL ? quo_table_get (table, key) : NULL;
}

static void
compare_tables (const Field *self, const QuoTable *before, const QuoTable *after)
{
  g_autoptr (QuoTable) keys = find_touched (self, before);

  for (guint i = 0; i < quo_table_n_rows (keys); i++)
    {
      gint64 key = 0;

      quo_table_nth (keys, i, &key);
      compare_rows (self, key, find_row (before, key), find_row (after, key));
    }
}

/* Compares the node's @fields before the events @first and @end. */
static void
compare_states (QuoAlgorithmStep *self,
                QuoReplay *replay,
                guint32 fields,
                guint32 first,
                guint32 end)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint n_fields = quo_declaration_n_fields (declaration);
  gint64 scalars[QUO_MAX_FIELDS] = { 0 };
  QuoTable *tables[QUO_MAX_FIELDS] = { NULL };

  g_assert (self->node < quo_trace_n_nodes (trace));

  quo_replay_seek (replay, first);
  for (guint i = 0; i < n_fields; i++)
    if (declaration->fields[i].shape == QUO_SHAPE_SCALAR)
      scalars[i] = quo_replay_scalar (replay, self->node, i);
    else if (quo_replay_table (replay, self->node, i) != NULL)
      tables[i] = quo_table_copy (quo_replay_table (replay, self->node, i));

  quo_replay_seek (replay, end);
  for (guint i = 0; i < n_fields; i++)
    {
      const Field field = { self, trace, i, &declaration->fields[i], first, end };
      g_autoptr (QuoTable) before = tables[i];

      if (!(fields >> i & 1))
        continue;
      if (field.spec->shape == QUO_SHAPE_SCALAR)
        compare_rows (&field, 0, &scalars[i],
                      &(gint64){ quo_replay_scalar (replay, self->node, i) });
      else
        compare_tables (&field, before, quo_replay_table (replay, self->node, i));
    }
}

/* @fields has 1 << field for each one to compare. */
void
quo_algorithm_step_add_changes (QuoAlgorithmStep *self, QuoReplay *replay, guint32 fields)
{
  compare_states (self, replay, fields, self->first, self->last + 1);
}

/* Adds the changes of a restarted node's durable fields since it was last running. */
void
quo_algorithm_step_add_losses (QuoAlgorithmStep *self, QuoReplay *replay)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 crash = self->first, durable = 0;

  g_assert (self->kind == QUO_EVENT_RESTART);

  while (crash > 0
         && (quo_trace_kind (trace, crash) != QUO_EVENT_CRASH
             || quo_trace_node (trace, crash) != self->node))
    crash--;
  for (guint i = 0; declaration->fields[i].id != NULL; i++)
    if (declaration->fields[i].storage == QUO_STORAGE_DURABLE)
      durable |= 1U << i;
  compare_states (self, replay, durable, crash, self->first);
}

static QuoStepEntry
read_entry (const Field *self, const QuoTable *table, guint position)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  int epoch = quo_declaration_find_use (declaration, QUO_USE_EPOCH);
  g_autoptr (GString) text = g_string_new (NULL);
  QuoStepEntry entry = { 0 };
  const gint64 *row = quo_table_nth (table, position, &entry.index);

  for (guint i = 0; i < quo_columns_count (self->spec->columns, QUO_MAX_COLUMNS); i++)
    {
      const QuoColumn *column = &self->spec->columns[i];

      if (epoch >= 0 && g_str_equal (column->id, declaration->fields[epoch].columns[0].id))
        entry.epoch = row[i];
      else if (column->type == QUO_TYPE_NAME && row[i] != 0)
        quo_describe_name (self->trace, row[i], g_string_append (text, text->len > 0 ? " = " : ""));
    }
  entry.text = g_string_chunk_insert (self->step->texts, text->str);
  return entry;
}

/* Adds the log of the node of @event, as it was just before. */
static void
add_log (QuoAlgorithmStep *self,
         QuoReplay *replay,
         const QuoRuleScope *scope,
         guint32 event,
         const char *compared)
{
  const QuoDeclaration *declaration = quo_trace_declaration (scope->trace);
  int index = quo_declaration_find_use (declaration, QUO_USE_LOG);
  int commit = quo_declaration_find_use (declaration, QUO_USE_COMMIT);
  QuoStepLog *log = &self->logs[self->n_logs++];
  char buffer[32];

  g_assert (index >= 0);

  log->node = quo_trace_node (scope->trace, event);
  log->name
    = g_string_chunk_insert (self->texts, quo_trace_label (scope->trace, log->node, buffer));
  quo_replay_seek (replay, event);

  const Field field = { self, scope->trace, (guint) index, &declaration->fields[index] };
  const QuoTable *table = quo_replay_table (replay, log->node, field.field);

  quo_scope_number (scope, compared, &log->compared);
  if (table == NULL || !quo_table_last (table, &log->length))
    return;
  if (g_str_equal (compared, "last"))
    log->compared = log->length;

  guint end = quo_table_position (table, log->compared) + QUO_STEP_ENTRIES_MAX / 2;

  end = MIN (MAX (end, QUO_STEP_ENTRIES_MAX), quo_table_n_rows (table));
  for (guint i = end - MIN (end, QUO_STEP_ENTRIES_MAX); i < end; i++)
    {
      QuoStepEntry entry = read_entry (&field, table, i);

      entry.is_committed
        = commit >= 0 && entry.index <= quo_replay_scalar (replay, log->node, (guint) commit);
      log->entries[log->n_entries++] = entry;
    }
}

void
quo_algorithm_step_add_logs (QuoAlgorithmStep *self,
                             QuoReplay *replay,
                             const QuoExecution *execution)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoListingSpec *listing = execution->listing;
  const QuoRuleScope scope = { trace, execution, quo_execution_deciding (execution) };

  if (listing->sender_entry != NULL)
    {
      g_assert (quo_trace_kind (trace, execution->origin) == QUO_EVENT_DELIVER);
      add_log (self, replay, &scope, quo_trace_cause (trace, execution->origin),
               listing->sender_entry);
    }
  if (listing->own_entry != NULL)
    add_log (self, replay, &scope, execution->origin, listing->own_entry);
}
