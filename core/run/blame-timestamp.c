/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds whether a write lost under last-writer-wins. The timestamp is the column by which the
 * protocol's declaration orders versions. */

#include "run/blame-timestamp.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/map.h"
#include "contract/late-writes.h"
#include "trace/annotations.h"

#include <float.h>

/* Until its clock has advanced, a writer counts its timestamps from 1. */
#define COUNTED_MAX 1000

typedef struct
{
  QuoTrace *trace;
  int field;      /* the table of versions */
  const char *id; /* of the timestamp's column */
  gint64 key;
} Table;

typedef struct
{
  gboolean is_known;
  gint64 value;
  gint64 stamp;
  gboolean is_reading; /* the stamp is a raw clock reading, which may be 0 or less */
  gint64 counter;      /* the logical part of a Lamport or hybrid timestamp, if positive */
} Version;

static int
find_column (const QuoColumn *columns, guint n, const char *id)
{
  for (guint i = 0; i < n; i++)
    if (g_str_equal (columns[i].id, id))
      return (int) i;

  return -1;
}

static Version
read_version (const Table *self,
              const QuoColumn *columns,
              const gint64 *values,
              guint n,
              gint64 key)
{
  int key_column = find_column (columns, n, "key");
  int value = find_column (columns, n, "value");
  int stamp = find_column (columns, n, self->id);
  int counter = find_column (columns, n, "counter");

  if (value < 0 || stamp < 0 || (key_column >= 0 ? values[key_column] : key) != self->key)
    return (Version){ 0 };

  return (Version){ TRUE, values[value], values[stamp], counter >= 0 && values[counter] < 0,
                    counter >= 0 && counter != stamp ? values[counter] : 0 };
}

/* Updates @version with what @event stores for the key. */
static void
read_changes (const Table *self, guint32 event, Version *version)
{
  const QuoColumn *columns = quo_trace_declaration (self->trace)->fields[self->field].columns;
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    {
      if ((int) change.field != self->field)
        continue;
      if (change.kind == QUO_CHANGE_ROW)
        {
          Version row = read_version (self, columns, change.columns,
                                      quo_columns_count (columns, QUO_MAX_COLUMNS), change.key);

          *version = row.is_known ? row : *version;
        }
      else if (change.kind != QUO_CHANGE_REMOVE || change.key == self->key)
        version->is_known = FALSE;
    }
}

static int
compare_steps (gconstpointer step, gconstpointer write)
{
  guint32 a = *(const guint32 *) step;
  guint32 b = ((const QuoLateWrite *) write)->step;

  return (a > b) - (a < b);
}

/* Returns the write that a node stamped and discarded in @step, or NULL. */
static const QuoLateWrite *
find_discarded (QuoTrace *trace, guint32 step)
{
  const GArray *writes = quo_trace_late_writes (trace);
  const QuoLateWrite *write
    = writes != NULL ? bsearch (&step, writes->data, writes->len, sizeof *write, compare_steps)
                     : NULL;

  return write != NULL && !write->is_saved ? write : NULL;
}

static Version
read_event (const Table *self, guint32 index)
{
  Version version = { 0 };
  const QuoLateWrite *discarded = find_discarded (self->trace, index);
  QuoEvent event;

  if (discarded != NULL && discarded->key == self->key)
    return (Version){ TRUE, discarded->value, discarded->reading, TRUE };
  if (quo_trace_kind (self->trace, index) != QUO_EVENT_SEND)
    {
      read_changes (self, index, &version);
      return version;
    }
  quo_trace_read (self->trace, index, &event);

  const QuoMessageSpec *spec
    = quo_declaration_message (quo_trace_declaration (self->trace), event.what);

  return spec->is_reply ? version
                        : read_version (self, spec->fields, event.values, event.n_values, -1);
}

/* Finds the version of @value that the invocation @call created before @end. @ret_event is the
 * delivery of that version to @node if the invocation caused one, or else its creation. */
static Version
find_written (const Table *self,
              guint32 call,
              gint64 value,
              guint node,
              guint32 end,
              guint32 *ret_event)
{
  g_autofree guint8 *follows = g_new0 (guint8, end - call);
  Version written = { 0 };

  follows[0] = TRUE;
  for (guint32 i = call + 1; i < end; i++)
    {
      guint32 cause = quo_trace_cause (self->trace, i);

      follows[i - call] = cause != QUO_NO_EVENT && cause >= call && follows[cause - call];
      if (!follows[i - call])
        continue;

      gboolean has_arrived = quo_trace_kind (self->trace, i) == QUO_EVENT_DELIVER
                             && quo_trace_node (self->trace, i) == node;
      Version version = read_event (self, written.is_known && has_arrived ? cause : i);

      if (!version.is_known || version.value != value || (written.is_known && !has_arrived))
        continue;
      written = version;
      *ret_event = i;
      if (has_arrived)
        break;
    }

  return written;
}

static char *
format_stamp (gint64 stamp, gboolean is_time, int n_digits)
{
  return is_time ? quo_time_format_short (stamp, n_digits)
                 : g_strdup_printf ("%" G_GINT64_FORMAT, stamp);
}

/* Formats two timestamps with enough digits to tell them apart. */
static void
format_stamps (gint64 a, gint64 b, gboolean is_time, char **ret_a, char **ret_b)
{
  for (int n_digits = 4;; n_digits++)
    {
      *ret_a = format_stamp (a, is_time, n_digits);
      *ret_b = format_stamp (b, is_time, n_digits);
      if (a == b || !g_str_equal (*ret_a, *ret_b) || n_digits == DBL_DIG)
        return;
      g_free (*ret_a);
      g_free (*ret_b);
    }
}

/* Completes the text of a timestamp whose physical part does not decide. */
static void
add_counter (char **text, const Version *version)
{
  g_autofree char *time = *text;

  *text = version->stamp == 0
            ? format_stamp (version->counter, FALSE, 0)
            : g_strdup_printf ("(%s, %" G_GINT64_FORMAT ")", time, version->counter);
}

static char *
quote_value (QuoTrace *trace, gint64 value)
{
  return value == 0
           ? g_strdup (_ ("the deletion"))
           : g_strdup_printf (_ ("“%s”"), quo_names_get (quo_trace_names (trace), (guint32) value));
}

static char *
tell (QuoTrace *trace,
      guint node,
      const Version *written,
      const Version *held,
      gboolean is_time,
      gboolean has_arrived)
{
  g_autofree char *winner = quote_value (trace, held->value);
  g_autofree char *own = NULL;
  g_autofree char *other = NULL;
  char buffer[32];
  const char *name = quo_trace_label (trace, node, buffer);

  format_stamps (written->stamp, held->stamp, is_time, &own, &other);
  if (written->stamp == held->stamp && held->counter > 0 && held->counter >= written->counter)
    {
      add_counter (&own, written);
      add_counter (&other, held);
    }
  if (g_str_equal (own, other))
    /* Translators: a node, a quoted value or “the deletion”, and a timestamp. */
    return g_strdup_printf (_ ("The write lost a tie: %s kept %s, which has the same "
                               "timestamp, %s"),
                            name, winner, own);
  if (!has_arrived)
    /* Translators: a timestamp, a quoted value or “the deletion”, and a timestamp. */
    return g_strdup_printf (
      _ ("The write's timestamp, %s, is too old to replace %s, whose timestamp is %s"), own, winner,
      other);

  /* Translators: a timestamp, a node, a quoted value or “the deletion”, and a timestamp. */
  return g_strdup_printf (written->value == 0
                            ? _ ("The deletion's timestamp, %s, was too old: %s kept %s, whose "
                                 "timestamp is %s")
                            : _ ("The write's timestamp, %s, was too old: %s kept %s, whose "
                                 "timestamp is %s"),
                          own, name, winner, other);
}

/* Returns FALSE if the protocol does not order versions by timestamp. */
static gboolean
table_init (Table *self, QuoTrace *trace, gint64 key)
{
  static const char *const timestamps[] = { "stamp", "time", "counter", NULL };
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoReplicaSpec *spec = declaration->replicas;

  if (!quo_monitor_is_for (declaration) || spec->order[0] == NULL
      || !g_strv_contains (timestamps, spec->order[0]))
    return FALSE;
  *self
    = (Table){ trace, quo_declaration_find_field (declaration, spec->field), spec->order[0], key };

  return TRUE;
}

static gboolean
has_time (const Table *self, const Version *version)
{
  const QuoColumn *columns = quo_trace_declaration (self->trace)->fields[self->field].columns;
  int column = find_column (columns, quo_columns_count (columns, QUO_MAX_COLUMNS), self->id);

  return columns[column].type == QUO_TYPE_DURATION
         && (version->is_reading || version->stamp >= COUNTED_MAX);
}

static gboolean
is_same (Version a, Version b)
{
  return a.is_known && a.value == b.value && a.stamp == b.stamp;
}

/* A Lamport timestamp has no physical part. */
static gint64
leading_part (const Version *version)
{
  return version->stamp != 0 ? version->stamp : MAX (version->counter, 0);
}

/**
 * quo_blame_lost_write:
 * @call: the invocation of an acknowledged write of @value to @key
 * @ret_defeat: (out): set if there is a result
 *
 * Returns: (transfer full) (nullable): a sentence with both timestamps, if a replica discarded the
 *   write for a version that existed before @call
 */
char *
quo_blame_lost_write (QuoRun *run, guint32 call, gint64 key, gint64 value, QuoDefeat *ret_defeat)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 created = 0;
  Table table;

  if (!table_init (&table, trace, key)
      || quo_sim_result_syntax (quo_run_sim (run)).siblings != NULL)
    return NULL;

  Version written
    = find_written (&table, call, value, G_MAXUINT, quo_trace_peer (trace, call), &created);
  g_autofree Version *held = g_new0 (Version, quo_trace_n_nodes (trace));
  g_autofree gboolean *had_it = g_new0 (gboolean, quo_trace_n_nodes (trace));
  g_auto (QuoMap) earlier = { 0 };

  for (guint32 i = 0; written.is_known && i < quo_trace_length (trace); i++)
    {
      guint node = quo_trace_node (trace, i);

      if (node >= quo_trace_n_nodes (trace))
        continue;

      Version *own = &held[node];
      QuoEventKind kind = quo_trace_kind (trace, i);

      had_it[node] = kind != QUO_EVENT_CRASH && (had_it[node] || is_same (*own, written));
      read_changes (&table, i, own);
      own->is_known &= kind != QUO_EVENT_DISK_LOST;
      had_it[node] &= own->is_known;
      if (!own->is_known || own->value == value || leading_part (own) < leading_part (&written))
        continue;

      gint64 id = quo_map_pair (own->value, leading_part (own));

      if (i < call && !quo_map_contains (&earlier, id))
        quo_map_set (&earlier, id, i);
      if (i < created || kind == QUO_EVENT_CRASH || !quo_map_contains (&earlier, id))
        continue;
      if (had_it[node] || i == created
          || (kind == QUO_EVENT_DELIVER
              && is_same (read_event (&table, quo_trace_cause (trace, i)), written)))
        {
          *ret_defeat = (QuoDefeat){ leading_part (&written),
                                     own->value,
                                     leading_part (own),
                                     (guint32) quo_map_get (&earlier, id),
                                     i,
                                     !has_time (&table, own) };
          return tell (trace, node, &written, own, has_time (&table, own), TRUE);
        }
    }

  return NULL;
}

/* Returns a sentence with both timestamps if @node answered @read, in the step @answer, with a
 * version that wins over that of @write; otherwise NULL. @has_arrived says whether the node had
 * received the write, and is set if this search finds that it had. */
char *
quo_blame_timestamp (QuoRun *run,
                     guint32 write,
                     guint32 read,
                     guint node,
                     guint32 answer,
                     gboolean *has_arrived,
                     guint32 *ret_event)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  Table table;

  if (!table_init (&table, quo_run_trace (run), o->key[write]))
    return NULL;

  gint64 value = o->kind[write] == QUO_OPERATION_REMOVE ? 0 : o->argument[write];
  Version written = find_written (&table, o->call_event[write], value, node, answer, ret_event);
  Version held = { 0 };

  for (guint32 i = 0; written.is_known && i <= answer; i++)
    if (quo_trace_node (table.trace, i) == node)
      read_changes (&table, i, &held);
  if (!held.is_known || held.value != o->result[read] || held.value == value
      || held.stamp < written.stamp || (held.stamp == 0 && !held.is_reading))
    return NULL;
  *has_arrived |= quo_trace_node (table.trace, *ret_event) == node;
  /* A tie is known to be lost only if the node had both versions. */
  if (held.stamp == written.stamp && !*has_arrived)
    return NULL;

  return tell (table.trace, node, &written, &held, has_time (&table, &held), *has_arrived);
}

/* Returns a sentence with both timestamps if a node discarded a client's write in @step; otherwise
 * NULL. */
char *
quo_blame_discarded_write (QuoRun *run, guint32 step)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoLateWrite *write = find_discarded (trace, step);

  if (write == NULL)
    return NULL;

  Version written = { TRUE, write->value, write->reading, TRUE };
  Version held = { TRUE, write->rival_value, write->rival_reading, TRUE };

  return tell (trace, quo_trace_node (trace, step), &written, &held, TRUE, TRUE);
}

/**
 * quo_run_describe_saved_writes:
 * @self: a run with a trace
 *
 * Returns: (transfer full) (nullable): translated sentences on the writes that their nodes stored
 *   only because timestamps never decrease; %NULL if there is none
 */
char *
quo_run_describe_saved_writes (QuoRun *self)
{
  QuoTrace *trace = quo_run_trace (self);
  const QuoLateWrite *first = NULL;
  guint n = 0;

  quo_each (const QuoLateWrite, write, quo_trace_late_writes (trace))
    if (write->is_saved && n++ == 0)
      first = write;
  if (first == NULL)
    return NULL;

  g_autofree char *value = quote_value (trace, first->value);
  g_autofree char *rival = quote_value (trace, first->rival_value);
  g_autofree char *own = NULL;
  g_autofree char *other = NULL;
  char buffer[32];

  format_stamps (first->reading, first->rival_reading, TRUE, &own, &other);

  /* Translators: a count, a quoted value or “the deletion”, a node, a time, a value and a time. */
  return g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "With clock=wall, timestamps never decrease, which saved %u write. "
                 "With clock=raw-wall, %s at %s (timestamp %s) would lose "
                 "to %s (timestamp %s).",
                 "With clock=wall, timestamps never decrease, which saved %u writes. "
                 "With clock=raw-wall, %s at %s (timestamp %s) would lose "
                 "to %s (timestamp %s).",
                 n),
    n, value, quo_trace_label (trace, quo_trace_node (trace, first->step), buffer), own, rival,
    other);
}
