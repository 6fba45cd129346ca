/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Who read from whom. A list shows the order of its versions, a register does not.
 *
 * Source: Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental
 * Observations, VLDB 2020, sections 4 and 5.
 */

#include "check/transactions/transactions.h"

#include <string.h>

typedef struct
{
  QuoOperationKind kind;
  QuoValue         key;
  QuoValue         argument;
  QuoValue         result;
} Part;

/* The version of a key that a written value belongs to. */
typedef struct
{
  guint32 key;     /* number of the key + 1; 0: free */
  guint32 value;
  guint32 version;
  guint32 nth;     /* among the transaction's writes of the key */
} Written;

/* A list that was read, without what the reader itself had appended. */
typedef struct
{
  guint32         read;     /* its place among the reads */
  guint32         n;
  const QuoValue *elements;
  guint32         n_read;   /* with the reader's own appends */
} Base;

typedef struct
{
  QuoTransactions *out;
  const QuoOperations *o;
  const QuoParts  *parts;
  QuoIsolation     level;
  QuoMatch         match;
  gboolean         has_repeats; /* of a register's value */
  QuoIndex         keys;
  Written         *written;
  guint32          mask;
  GArray          *bases; /* Base */
  GArray          *forks; /* Base: those that are not a prefix of their key's longest */
  guint32         *first_version; /* of a transaction, and the end of the last */
  guint32         *place;   /* of a version in the longest list, or none */
  guint32         *n_seen;  /* of its elements there */
  gboolean        *is_listed; /* it has an element there, even one that should not be visible */
} Builder;

static guint32
n_parts_of (const QuoOperations *o,
            guint32              i)
{
  return o->kind[i] == QUO_OPERATION_TRANSACTION ? o->n_parts[i] : 1;
}

/* A single operation is a transaction of its own. */
static inline Part
part_of (const Builder *self,
         guint32        i,
         guint32        nth)
{
  const QuoOperations *o = self->o;
  const QuoParts *parts = self->parts;
  guint32 part = o->first_part[i] + nth;

  if (o->kind[i] != QUO_OPERATION_TRANSACTION)
    return (Part) { (QuoOperationKind) o->kind[i], o->key[i], o->argument[i],
                    o->result[i] };

  return (Part) { (QuoOperationKind) parts->kind[part], parts->key[part],
                  parts->argument[part], parts->result[part] };
}

static gboolean
writes (const Part *part)
{
  return part->kind == QUO_OPERATION_WRITE || part->kind == QUO_OPERATION_APPEND;
}

static Written *
find_written (const Builder *self,
              guint32        key,
              guint32        value)
{
  guint64 hash = ((guint64) key << 32 | value) * G_GUINT64_CONSTANT (0x9E3779B97F4A7C15);
  guint32 slot = (guint32) (hash >> 32) & self->mask;

  while (self->written[slot].key != 0
         && (self->written[slot].key != key + 1 || self->written[slot].value != value))
    slot = (slot + 1) & self->mask;

  return &self->written[slot];
}

static QuoKeyVersion *
version_at (const QuoTransactions *self,
            guint32                nth)
{
  return &g_array_index (self->versions, QuoKeyVersion, nth);
}

static void
add_write (Builder *self,
           guint32  transaction,
           guint32  first_version,
           guint32  key,
           QuoValue value)
{
  QuoTransactions *out = self->out;
  Written *written = find_written (self, key, value);
  guint32 version = first_version;

  if (written->key != 0
      || (!out->is_list[key]
          && value == quo_history_initial (out->history,
                                           g_array_index (out->keys, QuoValue, key))))
    {
      self->has_repeats = TRUE;
      if (out->is_list[key] || out->undecided != QUO_REASON_NONE)
        out->undecided = QUO_REASON_AMBIGUOUS;
    }
  while (version < out->versions->len && version_at (out, version)->key != key)
    version++;
  if (version == out->versions->len)
    {
      QuoKeyVersion new = { transaction, key, 0, value };

      g_array_append_val (out->versions, new);
    }
  version_at (out, version)->last = value;
  *written = (Written) { key + 1, value, version,
                         version_at (out, version)->n_writes++ };
}

/* First of all the keys, then all that was ever written. */
static void
read_writes (Builder *self)
{
  QuoTransactions *out = self->out;
  const QuoOperations *o = quo_history_operations (out->history);
  guint32 n_writes = 0;
  guint32 size = 64;

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 j = 0; j < n_parts_of (o, i); j++)
      {
        Part part = part_of (self, i, j);

        if (quo_index_add (&self->keys, part.key) == out->keys->len)
          g_array_append_val (out->keys, part.key);
        if (!writes (&part) && part.kind != QUO_OPERATION_READ)
          out->undecided = QUO_REASON_NOT_DEFINED;
        n_writes += writes (&part);
      }
  out->is_list = g_new0 (gboolean, out->keys->len + 1);
  for (guint32 i = 0; i < out->keys->len; i++)
    {
      QuoValue key = g_array_index (out->keys, QuoValue, i);
      QuoObject object = quo_history_object (out->history, key);

      out->is_list[i] = object == QUO_OBJECT_LIST;
      if (object != QUO_OBJECT_REGISTER
          && (object == QUO_OBJECT_COUNTER
              || quo_history_own_initial (out->history, key) != QUO_VALUE_NONE))
        out->undecided = QUO_REASON_NOT_DEFINED;
    }

  while (size / 2 < n_writes)
    size *= 2;
  self->written = g_new0 (Written, size);
  self->mask = size - 1;
  self->first_version = g_new0 (guint32, o->n + 1);
  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 first = out->versions->len;

      for (guint32 j = 0; j < n_parts_of (o, i); j++)
        {
          Part part = part_of (self, i, j);
          guint32 key;

          if (!writes (&part))
            continue;
          key = quo_index_find (&self->keys, part.key);
          if (out->is_list[key] != (part.kind == QUO_OPERATION_APPEND))
            out->undecided = QUO_REASON_NOT_DEFINED;
          add_write (self, i, first, key, part.argument);
        }
      self->first_version[i + 1] = out->versions->len;
    }
}

static void
add_misread (QuoTransactions *self,
             const char      *anomaly,
             QuoReason        reason,
             guint32          reader,
             guint32          writer,
             guint32          key)
{
  QuoMisread misread = { anomaly, reason, reader, writer, key, QUO_LEVEL_READ_COMMITTED };

  if (reason == QUO_REASON_OWN_WRITE)
    misread.from = QUO_LEVEL_READ_ATOMIC;
  if (reason == QUO_REASON_THIN_AIR || strcmp (anomaly, "duplicate-elements") == 0)
    misread.from = QUO_LEVEL_READ_UNCOMMITTED;
  g_array_append_val (self->misreads, misread);
}

/* Looks at one value that was read, or one element of a list.
 * Returns: its version, or QUO_NO_VERSION when there is something wrong. */
static guint32
look_up (Builder *self,
         guint32  reader,
         guint32  key,
         QuoValue value)
{
  QuoTransactions *out = self->out;
  const guint8 *outcomes = quo_history_operations (out->history)->outcome;
  const Written *written = find_written (self, key, value);
  guint32 writer;

  if (written->key == 0)
    {
      add_misread (out, "thin-air", QUO_REASON_THIN_AIR, reader, QUO_NO_OPERATION, key);
      return QUO_NO_VERSION;
    }
  writer = version_at (out, written->version)->transaction;
  if (writer == reader)
    add_misread (out, "future-read", QUO_REASON_FUTURE_READ, reader, writer, key);
  else if (outcomes[writer] == QUO_OUTCOME_REFUSED)
    add_misread (out, "G1a", QUO_REASON_DIRTY_READ, reader, writer, key);
  else
    {
      out->counts[writer] = TRUE;
      return written->version;
    }

  return QUO_NO_VERSION;
}

static void
add_read (Builder *self,
          guint32  reader,
          guint32  key,
          guint32  version,
          QuoValue value)
{
  QuoTransactions *out = self->out;
  QuoVersionRead read = { reader, key, version };

  g_array_append_val (out->reads, read);
  if (version != QUO_NO_VERSION && version_at (out, version)->last != value)
    add_misread (out, "G1b", QUO_REASON_DIRTY_READ, reader,
                 version_at (out, version)->transaction, key);
}

/* Whether one of the first @n parts of @transaction writes @value to @key. */
static gboolean
has_written (const Builder *self,
             guint32        transaction,
             guint32        n,
             QuoValue       key,
             QuoValue       value)
{
  for (guint32 i = 0; i < n; i++)
    {
      Part own = part_of (self, transaction, i);

      if (writes (&own) && own.key == key && own.argument == value)
        return TRUE;
    }

  return FALSE;
}

/* Returns FALSE if no version that others may read has @value. */
static gboolean
read_repeated (Builder        *self,
               QuoVersionRead  read,
               QuoValue        value)
{
  QuoTransactions *out = self->out;
  guint32 n = quo_transactions_match (out, self->level, self->match, value, &read);

  out->n_ambiguous += n > 1;
  if (n == 0 || (n > 1 && self->match == QUO_MATCH_NONE))
    return n > 0;
  if (read.version != QUO_NO_VERSION)
    out->counts[version_at (out, read.version)->transaction] = TRUE;
  g_array_append_val (out->reads, read);

  return TRUE;
}

/* The weakest levels let a read miss its transaction's own write, but what it returns instead
 * is checked like any other read. */
static void
read_register (Builder *self,
               guint32  reader,
               guint32  nth,
               guint32  key)
{
  QuoHistory *history = self->out->history;
  Part part = part_of (self, reader, nth);
  guint32 version;

  for (guint32 j = nth; j-- > 0;)
    {
      Part own = part_of (self, reader, j);

      if (!writes (&own) || own.key != part.key)
        continue;
      if (own.argument != part.result)
        add_misread (self->out, "internal", QUO_REASON_OWN_WRITE, reader, reader, key);
      if (has_written (self, reader, j + 1, part.key, part.result))
        return;
      break;
    }
  if (self->has_repeats && read_repeated (self, (QuoVersionRead) { reader, key }, part.result))
    return;
  if (part.result == quo_history_initial (history, part.key))
    {
      add_read (self, reader, key, QUO_NO_VERSION, part.result);
      return;
    }
  version = look_up (self, reader, key, part.result);
  if (version != QUO_NO_VERSION)
    add_read (self, reader, key, version, part.result);
}

/* The length of the list that @reader last read before its part @append, or 0. */
static guint32
length_read_before (const Builder *self,
                    guint32        reader,
                    guint32        append)
{
  QuoValue key = part_of (self, reader, append).key;
  guint32 n = 0;

  while (append-- > 0)
    {
      Part own = part_of (self, reader, append);

      if (own.key != key || own.kind != QUO_OPERATION_READ || own.result == QUO_VALUE_UNKNOWN)
        continue;
      if ((own.result & QUO_VALUE_LIST) != 0)
        quo_history_list (self->out->history, own.result, &n);
      break;
    }

  return n;
}

/* Whether @list contains twice an element that @reader appended before its part @nth. */
static gboolean
repeats_own_append (const Builder *self,
                    guint32        reader,
                    guint32        nth,
                    const Base    *list)
{
  QuoValue key = part_of (self, reader, nth).key;

  while (nth-- > 0)
    {
      Part own = part_of (self, reader, nth);
      guint32 n = 0;

      for (guint32 i = 0; writes (&own) && own.key == key && i < list->n; i++)
        if (list->elements[i] == own.argument && ++n > 1)
          return TRUE;
    }

  return FALSE;
}

/* The end of the list must be what the reader has appended; before it stands what it
 * saw of others. */
static void
read_list (Builder *self,
           guint32  reader,
           guint32  nth,
           guint32  key)
{
  QuoHistory *history = self->out->history;
  Part part = part_of (self, reader, nth);
  Base base = { self->out->reads->len, 0, NULL };

  if (part.result != QUO_VALUE_NONE && (part.result & QUO_VALUE_LIST) == 0)
    {
      self->out->undecided = QUO_REASON_NOT_DEFINED;
      return;
    }
  if (part.result != QUO_VALUE_NONE)
    base.elements = quo_history_list (history, part.result, &base.n);
  base.n_read = base.n;
  if (repeats_own_append (self, reader, nth, &base))
    add_misread (self->out, "duplicate-elements", QUO_REASON_NO_ORDER, reader, QUO_NO_OPERATION,
                 key);
  for (guint32 j = nth; j-- > 0;)
    {
      Part own = part_of (self, reader, j);

      if (!writes (&own) || own.key != part.key)
        continue;
      if (base.n == 0 || base.elements[base.n - 1] != own.argument)
        {
          add_misread (self->out, "internal", QUO_REASON_OWN_WRITE, reader, reader, key);
          break;
        }
      if (--base.n < length_read_before (self, reader, j))
        add_misread (self->out, "internal", QUO_REASON_OWN_WRITE, reader, reader, key);
    }
  /* Its own appends in another order, or twice. */
  for (guint32 n = base.n; base.n > 0; base.n--)
    {
      if (!has_written (self, reader, nth, part.key, base.elements[base.n - 1]))
        break;
      if (base.n == n)
        add_misread (self->out, "internal", QUO_REASON_OWN_WRITE, reader, reader, key);
    }
  add_read (self, reader, key, QUO_NO_VERSION, QUO_VALUE_NONE);
  g_array_append_val (self->bases, base);
}

static void
read_reads (Builder *self)
{
  QuoTransactions *out = self->out;
  const QuoOperations *o = quo_history_operations (out->history);

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 j = 0; o->outcome[i] == QUO_OUTCOME_OK && j < n_parts_of (o, i); j++)
      {
        Part part = part_of (self, i, j);
        guint32 key;

        if (part.kind != QUO_OPERATION_READ || part.result == QUO_VALUE_UNKNOWN)
          continue;
        key = quo_index_find (&self->keys, part.key);
        if (out->is_list[key] || (part.result & QUO_VALUE_LIST) != 0)
          read_list (self, i, j, key);
        else
          read_register (self, i, j, key);
      }
}

/* Some of what a transaction appended is there, and some is missing. */
static void
add_partial (Builder *self,
             guint32  reader,
             guint32  version)
{
  const QuoKeyVersion *partial = version_at (self->out, version);

  add_misread (self->out, "G1b", QUO_REASON_DIRTY_READ, reader, partial->transaction,
               partial->key);
}

/* The longest list of a key has the order of its versions; all others must be
 * beginnings of it. */
static void
order_list (Builder    *self,
            guint32     key,
            const Base *longest)
{
  QuoTransactions *out = self->out;
  guint32 reader = g_array_index (out->reads, QuoVersionRead, longest->read).transaction;
  guint32 previous = QUO_NO_VERSION;
  guint n_misreads = out->misreads->len;
  g_auto (QuoIndex) seen;

  quo_index_init (&seen, longest->n);
  for (guint32 i = 0; i < longest->n; i++)
    {
      guint32 version = look_up (self, reader, key, longest->elements[i]);
      const Written *written = find_written (self, key, longest->elements[i]);

      if (written->key != 0)
        self->is_listed[written->version] = TRUE;
      if (version != QUO_NO_VERSION)
        {
          if (self->place[version] == G_MAXUINT32)
            self->place[version] = i;
          if (written->nth != self->n_seen[version]++)
            add_misread (out, "append-order", QUO_REASON_DIRTY_READ, reader,
                         version_at (out, version)->transaction, key);
        }
      g_array_append_val (out->known[key], version);
      if (quo_index_add (&seen, longest->elements[i]) == i)
        continue;
      /* The second occurrence is not an intermediate state of its writer. */
      g_array_set_size (out->misreads, n_misreads);
      add_misread (out, "duplicate-elements", QUO_REASON_NO_ORDER, reader,
                   QUO_NO_OPERATION, key);
      return;
    }

  /* Only the last one may have been seen before it was complete, by some. */
  for (guint32 i = longest->n; i-- > 0;)
    {
      guint32 version = g_array_index (out->known[key], guint32, i);

      if (version != QUO_NO_VERSION && previous != QUO_NO_VERSION && version != previous
          && self->n_seen[version] < version_at (out, version)->n_writes)
        add_partial (self, reader, version);
      previous = version;
    }
}

/* What the reader appended itself stands behind the end of what it saw of others. */
static gboolean
has_own_element (const Builder *self,
                 const Base    *base,
                 guint32        reader,
                 guint32        key)
{
  for (guint32 i = self->first_version[reader]; i < self->first_version[reader + 1]; i++)
    if (version_at (self->out, i)->key == key && self->place[i] < base->n)
      return TRUE;

  return FALSE;
}

/* Read uncommitted allows lists that disagree, because they may contain appends that were rolled
 * back. Each list still orders the appends of the transactions that did not abort. As in Elle, an
 * indeterminate transaction counts as committed once a read has observed it.
 * Returns: the last of these, or QUO_NO_OPERATION */
static guint32
add_overwrites (Builder    *self,
                const Base *base)
{
  QuoTransactions *out = self->out;
  const guint8 *outcomes = quo_history_operations (out->history)->outcome;
  const QuoVersionRead *read = &g_array_index (out->reads, QuoVersionRead, base->read);
  QuoEdge edge = { QUO_NO_OPERATION, 0, QUO_EDGE_WW, read->key };
  g_auto (QuoIndex) seen;

  quo_index_init (&seen, base->n);
  for (guint32 i = 0; i < base->n; i++)
    {
      const Written *written = find_written (self, read->key, base->elements[i]);

      if (written->key == 0 || quo_index_add (&seen, base->elements[i]) != i)
        {
          add_misread (out, written->key == 0 ? "thin-air" : "duplicate-elements",
                       written->key == 0 ? QUO_REASON_THIN_AIR : QUO_REASON_NO_ORDER,
                       read->transaction, QUO_NO_OPERATION, read->key);
          break;
        }
      edge.to = version_at (out, written->version)->transaction;
      if (outcomes[edge.to] == QUO_OUTCOME_REFUSED)
        continue;
      out->counts[edge.to] = TRUE;
      if (edge.from != QUO_NO_OPERATION && edge.from != edge.to)
        g_array_append_val (out->overwrites, edge);
      edge.from = edge.to;
    }

  return edge.from;
}

/* If all lists of a key agree, the appends that none contains come after the others. */
static void
order_acknowledged (Builder     *self,
                    const Base **longest)
{
  QuoTransactions *out = self->out;
  const guint8 *outcomes = quo_history_operations (out->history)->outcome;
  g_autofree guint32 *last = g_new (guint32, out->keys->len + 1);

  for (guint32 key = 0; key < out->keys->len; key++)
    last[key] = longest[key] != NULL ? add_overwrites (self, longest[key]) : QUO_NO_OPERATION;
  for (guint32 i = 0; i < self->forks->len; i++)
    {
      const Base *base = &g_array_index (self->forks, Base, i);

      add_overwrites (self, base);
      last[g_array_index (out->reads, QuoVersionRead, base->read).key] = QUO_NO_OPERATION;
    }
  for (guint32 i = 0; i < out->versions->len; i++)
    {
      const QuoKeyVersion *version = version_at (out, i);
      QuoEdge edge = { last[version->key], version->transaction, QUO_EDGE_WW, version->key };

      if (edge.from != QUO_NO_OPERATION && !self->is_listed[i]
          && outcomes[edge.to] == QUO_OUTCOME_OK)
        g_array_append_val (out->overwrites, edge);
    }
}

/* As in Elle, lists must also agree about what their readers have appended themselves. From
 * snapshot isolation on, such a fork is a cycle, which explains it better. */
static void
compare_own_appends (Builder *self)
{
  QuoTransactions *out = self->out;
  const Base *bases = (const Base *) (gpointer) self->bases->data;
  const QuoVersionRead *reads = (const QuoVersionRead *) (gpointer) out->reads->data;
  g_autofree const Base **longest = g_new0 (const Base *, out->keys->len + 1);
  g_autofree gboolean *has_fork = g_new0 (gboolean, out->keys->len + 1);

  for (guint32 i = 0; i < self->forks->len; i++)
    has_fork[reads[g_array_index (self->forks, Base, i).read].key] = TRUE;
  for (guint32 i = 0; i < self->bases->len; i++)
    {
      const Base *base = &bases[i];
      guint32 key = reads[base->read].key;
      const Base *other = longest[key];

      if (base->n_read == 0 || has_fork[key])
        continue;
      if (other != NULL && memcmp (base->elements, other->elements,
                                   MIN (base->n_read, other->n_read) * sizeof (QuoValue)) != 0)
        add_misread (out, "incompatible-order", QUO_REASON_NO_ORDER, reads[base->read].transaction,
                     reads[other->read].transaction, key);
      else if (other == NULL || base->n_read > other->n_read)
        longest[key] = base;
    }
}

static void
order_lists (Builder *self)
{
  QuoTransactions *out = self->out;
  g_autofree const Base **longest = g_new0 (const Base *, out->keys->len + 1);

  for (guint32 i = 0; i < self->bases->len; i++)
    {
      const Base *base = &g_array_index (self->bases, Base, i);
      guint32 key = g_array_index (out->reads, QuoVersionRead, base->read).key;

      if (longest[key] == NULL || base->n > longest[key]->n)
        longest[key] = base;
    }
  self->place = g_new (guint32, out->versions->len + 1);
  self->n_seen = g_new0 (guint32, out->versions->len + 1);
  self->is_listed = g_new0 (gboolean, out->versions->len + 1);
  memset (self->place, 0xff, out->versions->len * sizeof (guint32));
  for (guint32 key = 0; key < out->keys->len; key++)
    if (longest[key] != NULL)
      order_list (self, key, longest[key]);
  for (guint32 i = 0; i < self->bases->len; i++)
    {
      const Base *base = &g_array_index (self->bases, Base, i);
      QuoVersionRead *read = &g_array_index (out->reads, QuoVersionRead, base->read);
      const Base *whole = longest[read->key];

      if (base->n == 0)
        continue;
      if (memcmp (base->elements, whole->elements, base->n * sizeof (QuoValue)) != 0)
        {
          add_misread (out, "incompatible-order", QUO_REASON_NO_ORDER, read->transaction,
                       g_array_index (out->reads, QuoVersionRead, whole->read).transaction,
                       read->key);
          g_array_append_val (self->forks, *base);
          continue;
        }
      if (base->n > out->known[read->key]->len)
        continue;
      if (has_own_element (self, base, read->transaction, read->key))
        add_misread (out, "future-read", QUO_REASON_FUTURE_READ, read->transaction,
                     read->transaction, read->key);
      read->version = g_array_index (out->known[read->key], guint32, base->n - 1);
      if (read->version != QUO_NO_VERSION
          && version_at (out, read->version)->last != base->elements[base->n - 1])
        add_misread (out, "G1b", QUO_REASON_DIRTY_READ, read->transaction,
                     version_at (out, read->version)->transaction, read->key);
    }
  if (self->level < QUO_LEVEL_READ_COMMITTED)
    order_acknowledged (self, longest);
  else if (self->level < QUO_LEVEL_SNAPSHOT)
    compare_own_appends (self);
}

/* One version may have several elements side by side. */
static void
merge_elements (QuoTransactions *self)
{
  g_autofree gboolean *is_known = g_new0 (gboolean, self->versions->len + 1);

  for (guint32 key = 0; key < self->keys->len; key++)
    {
      GArray *known = self->known[key];
      guint32 n = 0;

      for (guint32 i = 0; i < known->len; i++)
        {
          guint32 version = g_array_index (known, guint32, i);

          if (version == QUO_NO_VERSION
              || (n > 0 && g_array_index (known, guint32, n - 1) == version))
            continue;
          g_array_index (known, guint32, n++) = version;
          is_known[version] = TRUE;
        }
      g_array_set_size (known, n);
    }
  for (guint32 i = 0; i < self->versions->len; i++)
    if (!is_known[i] && self->counts[version_at (self, i)->transaction])
      g_array_append_val (self->open[version_at (self, i)->key], i);
}

/**
 * quo_transactions_init:
 * @self: (out caller-allocates): what the reads of @history tell
 * @level: the level to be checked; only those below read committed get the overwrites
 * @history: (transfer none): must live as long as @self
 */
void
quo_transactions_init (QuoTransactions *self,
                       QuoIsolation     level,
                       QuoHistory      *history)
{
  quo_transactions_init_matching (self, level, QUO_MATCH_NONE, history);
}

/* As quo_transactions_init (), which leaves ambiguous reads out. */
void
quo_transactions_init_matching (QuoTransactions *self,
                                QuoIsolation     level,
                                QuoMatch         match,
                                QuoHistory      *history)
{
  const QuoOperations *o = quo_history_operations (history);
  Builder builder = { .out = self, .o = o, .parts = quo_history_parts (history), .level = level,
                      .match = match };

  *self = (QuoTransactions) {
    .history = history,
    .n = o->n,
    .counts = g_new0 (gboolean, o->n + 1),
    .versions = g_array_new (FALSE, FALSE, sizeof (QuoKeyVersion)),
    .reads = g_array_new (FALSE, FALSE, sizeof (QuoVersionRead)),
    .misreads = g_array_new (FALSE, FALSE, sizeof (QuoMisread)),
    .overwrites = g_array_new (FALSE, FALSE, sizeof (QuoEdge)),
    .keys = g_array_new (FALSE, FALSE, sizeof (QuoValue)),
  };
  for (guint32 i = 0; i < o->n; i++)
    self->counts[i] = o->outcome[i] == QUO_OUTCOME_OK;

  quo_index_init (&builder.keys, 64);
  builder.bases = g_array_new (FALSE, FALSE, sizeof (Base));
  builder.forks = g_array_new (FALSE, FALSE, sizeof (Base));
  read_writes (&builder);
  self->known = g_new0 (GArray *, self->keys->len + 1);
  self->open = g_new0 (GArray *, self->keys->len + 1);
  for (guint32 i = 0; i < self->keys->len; i++)
    {
      self->known[i] = g_array_new (FALSE, FALSE, sizeof (guint32));
      self->open[i] = g_array_new (FALSE, FALSE, sizeof (guint32));
    }
  if (self->undecided == QUO_REASON_NONE)
    {
      if (builder.has_repeats)
        quo_transactions_index_values (self);
      read_reads (&builder);
      order_lists (&builder);
      merge_elements (self);
    }
  quo_index_clear (&builder.keys);
  g_array_unref (builder.bases);
  g_array_unref (builder.forks);
  g_free (builder.written);
  g_free (builder.first_version);
  g_free (builder.place);
  g_free (builder.n_seen);
  g_free (builder.is_listed);
}

void
quo_transactions_clear (QuoTransactions *self)
{
  for (guint32 i = 0; i < self->keys->len; i++)
    {
      g_array_unref (self->known[i]);
      g_array_unref (self->open[i]);
    }
  g_free (self->known);
  g_free (self->open);
  g_free (self->counts);
  g_free (self->is_list);
  g_array_unref (self->versions);
  g_array_unref (self->reads);
  g_array_unref (self->misreads);
  g_array_unref (self->overwrites);
  g_array_unref (self->keys);
  g_clear_pointer (&self->by_value, g_array_unref);
}
