/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Which rows a log or a store ever has, and which event put each of them there.
 *
 * Rows keep their places while time goes by, so they are all known from the start.
 * Writes of one row at one node are a chain, the latest first: eight bytes each.
 */

#include "diagram/shared/table/table.h"

#include "trace/lookup.h"

#include <string.h>

/* The writing event is remembered only for indices below this. */
#define PLACES_MAX (1u << 24)
/* This many different entries decide the width of a cell. */
#define SAMPLES_MAX 400

typedef struct
{
  guint32 event;
  guint32 previous; /* index + 1; 0: none */
} Write;

typedef struct
{
  guint32 write;  /* index + 1; 0: none */
  guint32 digest; /* of the entry */
  gint64  epoch;
} Latest;

struct _QuoLogWrites
{
  QuoTrace    *trace;
  guint        field;
  guint        n_columns;
  int          epoch;  /* column */
  gboolean     is_log;
  guint        n_nodes;
  guint32      n_read;
  GArray      *writes;
  GArray     **latest; /* of each node, by place */
  GArray     **overwrites; /* of each node, QuoOverwrite in order */
  GArray      *samples;
  GHashTable  *sampled; /* digests */
  GArray      *firsts; /* of a store, by place: the first event that wrote it */
  GArray      *keys;   /* of a store, gint64 by place */
  GHashTable  *places; /* of a store, by key */
  gint64       low;    /* of a log: the first key and the last one that it ever has */
  gint64       high;
};

/**
 * quo_log_writes_new:
 * @n_nodes: so many are looked at
 */
QuoLogWrites *
quo_log_writes_new (QuoTrace            *trace,
                    const QuoLogsSchema *schema,
                    guint                n_nodes)
{
  QuoLogWrites *self = g_new0 (QuoLogWrites, 1);

  self->trace = quo_trace_ref (trace);
  self->field = (guint) schema->field;
  self->n_columns = schema->n_columns;
  self->epoch = schema->epoch;
  self->is_log = quo_trace_declaration (trace)->fields[self->field].shape == QUO_SHAPE_LOG;
  self->n_nodes = n_nodes;
  self->writes = g_array_new (FALSE, FALSE, sizeof (Write));
  self->latest = g_new0 (GArray *, MAX (n_nodes, 1));
  self->overwrites = g_new0 (GArray *, MAX (n_nodes, 1));
  for (guint i = 0; i < n_nodes; i++)
    {
      self->latest[i] = g_array_new (FALSE, TRUE, sizeof (Latest));
      self->overwrites[i] = g_array_new (FALSE, FALSE, sizeof (QuoOverwrite));
    }
  self->samples = g_array_new (FALSE, FALSE, sizeof (QuoLogSample));
  self->sampled = g_hash_table_new (NULL, NULL);
  self->firsts = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->keys = g_array_new (FALSE, FALSE, sizeof (gint64));
  self->places = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  self->low = G_MAXINT64;
  self->high = G_MININT64;
  quo_log_writes_read (self);
  return self;
}

void
quo_log_writes_free (QuoLogWrites *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_array_unref (self->latest[i]);
      g_array_unref (self->overwrites[i]);
    }
  g_free (self->latest);
  g_free (self->overwrites);
  g_array_unref (self->samples);
  g_hash_table_unref (self->sampled);
  g_array_unref (self->firsts);
  g_array_unref (self->writes);
  g_array_unref (self->keys);
  g_hash_table_unref (self->places);
  quo_trace_unref (self->trace);
  g_free (self);
}

/* Keys of a store stand in the order in which they were first written. */
static guint
place_of (QuoLogWrites *self,
          gint64        key)
{
  gpointer place;

  if (self->is_log)
    {
      self->low = MIN (self->low, key);
      self->high = MAX (self->high, key);
      return key >= 0 && key < PLACES_MAX ? (guint) key : PLACES_MAX;
    }
  if (g_hash_table_lookup_extended (self->places, &key, NULL, &place))
    return GPOINTER_TO_UINT (place);
  g_hash_table_insert (self->places, g_memdup2 (&key, sizeof key),
                       GUINT_TO_POINTER (self->keys->len));
  g_array_append_val (self->keys, key);
  g_array_append_val (self->firsts, self->n_read);
  return self->keys->len - 1;
}

static guint32
digest_entry (const QuoLogWrites *self,
              const QuoChange    *change)
{
  guint64 digest = self->is_log ? 0 : (guint64) change->key;

  for (guint i = 0; i < self->n_columns; i++)
    digest = (digest + (guint64) change->columns[i] + 1) * G_GUINT64_CONSTANT (0x9e3779b97f4a7c15);
  return (guint32) (digest >> 32);
}

static void
add_write (QuoLogWrites    *self,
           guint            node,
           const QuoChange *change)
{
  guint place = place_of (self, change->key);
  guint32 digest = digest_entry (self, change);

  if (self->samples->len < SAMPLES_MAX
      && g_hash_table_add (self->sampled, GUINT_TO_POINTER (digest)))
    {
      QuoLogSample sample = { .key = change->key };

      memcpy (sample.columns, change->columns, self->n_columns * sizeof (gint64));
      g_array_append_val (self->samples, sample);
    }
  if (place >= PLACES_MAX)
    return;
  if (place >= self->latest[node]->len)
    g_array_set_size (self->latest[node], place + 1);

  Latest *latest = &g_array_index (self->latest[node], Latest, place);
  Write write = { self->n_read, latest->write };
  QuoOverwrite overwrite = { self->n_read, change->key, latest->epoch };

  if (self->is_log && latest->write != 0 && latest->digest != digest)
    g_array_append_val (self->overwrites[node], overwrite);
  g_array_append_val (self->writes, write);
  *latest = (Latest) { self->writes->len, digest,
                       self->epoch >= 0 ? change->columns[self->epoch] : 0 };
}

/* Reads what the trace has got since it was last read. */
void
quo_log_writes_read (QuoLogWrites *self)
{
  guint32 length = quo_trace_length (self->trace);

  for (; self->n_read < length; self->n_read++)
    {
      guint32 node = quo_trace_node (self->trace, self->n_read);
      QuoChangeReader reader;
      QuoChange change;

      if (node >= self->n_nodes)
        continue;
      quo_trace_changes (self->trace, self->n_read, &reader);
      while (quo_change_reader_next (&reader, &change))
        if (change.kind == QUO_CHANGE_ROW && change.field == self->field)
          add_write (self, node, &change);
    }
}

/* Returns how many places of the log, or keys of the store, any node has at any time. */
guint
quo_log_writes_n_places (QuoLogWrites *self)
{
  if (!self->is_log)
    return self->keys->len;
  return self->high < self->low ? 0 : (guint) MIN (self->high - self->low + 1, G_MAXINT);
}

/* Returns how many keys of a store the first @n_events events have written. */
guint
quo_log_writes_n_keys (QuoLogWrites *self,
                       guint32       n_events)
{
  return quo_count_before (self->firsts->data, self->firsts->len, sizeof (guint32), n_events);
}

/* Returns the first different entries of the run, as QuoLogSample. */
const GArray *
quo_log_writes_samples (QuoLogWrites *self)
{
  return self->samples;
}

/* Returns the QuoOverwrite of each entry that @node has replaced, in order. */
const GArray *
quo_log_writes_overwrites (QuoLogWrites *self,
                           guint         node)
{
  return self->overwrites[node];
}

/* Returns the key of a place, as the tables have it. */
gint64
quo_log_writes_key (QuoLogWrites *self,
                    guint         place)
{
  return self->is_log ? self->low + place : g_array_index (self->keys, gint64, place);
}

/**
 * quo_log_writes_event:
 * @n_events: from the beginning, that have happened
 *
 * Returns: the event that last wrote @place at @node; %QUO_NO_EVENT when none is known
 */
guint32
quo_log_writes_event (QuoLogWrites *self,
                      guint         node,
                      guint         place,
                      guint32       n_events)
{
  guint64 index = self->is_log ? (guint64) (self->low + place) : place;
  GArray *latest = self->latest[node];

  if (index >= latest->len)
    return QUO_NO_EVENT;
  for (guint32 i = g_array_index (latest, Latest, index).write; i > 0;)
    {
      const Write *write = &g_array_index (self->writes, Write, i - 1);
      if (write->event < n_events)
        return write->event;
      i = write->previous;
    }
  return QUO_NO_EVENT;
}
