/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/search/reads-from.h"

#include <string.h>

static gboolean
is_write (const QuoOperations *o,
          guint32              i)
{
  return o->kind[i] == QUO_OPERATION_WRITE || o->kind[i] == QUO_OPERATION_CAS;
}

static QuoValue
value_read (const QuoOperations *o,
            guint32              i)
{
  if (o->kind[i] == QUO_OPERATION_READ)
    return o->result[i];

  return o->kind[i] == QUO_OPERATION_CAS ? o->expected[i] : QUO_VALUE_UNKNOWN;
}

/* Writers by key and value. */
typedef struct
{
  guint32 *slots;  /* operation + 1, or 0 */
  guint32  mask;
} Writers;

static guint32 *
find_writer (const Writers       *self,
             const QuoOperations *o,
             QuoValue             key,
             QuoValue             value)
{
  guint64 hash = (key * G_GUINT64_CONSTANT (0x9E3779B97F4A7C15) ^ value)
                 * G_GUINT64_CONSTANT (0xD6E8FEB86659FD93);
  guint32 slot = (guint32) (hash >> 32) & self->mask;

  while (self->slots[slot] != 0
         && (o->key[self->slots[slot] - 1] != key
             || o->argument[self->slots[slot] - 1] != value))
    slot = (slot + 1) & self->mask;

  return &self->slots[slot];
}

static gboolean
refuse (QuoFinding     *finding,
        QuoVerdictKind  kind,
        QuoReason       reason)
{
  finding->kind = kind;
  finding->reason = reason;

  return FALSE;
}

/* Returns: FALSE when the values do not tell who wrote them. */
static gboolean
index_writers (QuoHistory *history,
               Writers    *writers,
               QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 *slot;

      if (o->outcome[i] == QUO_OUTCOME_REFUSED)
        continue;
      if ((o->kind[i] != QUO_OPERATION_READ && o->kind[i] != QUO_OPERATION_DIFFERS
           && !is_write (o, i))
          || (o->result[i] != QUO_VALUE_UNKNOWN
              && (o->result[i] & QUO_VALUE_LIST) != 0))
        return refuse (finding, QUO_VERDICT_UNDECIDED, QUO_REASON_NOT_DEFINED);
      if (!is_write (o, i))
        continue;
      slot = find_writer (writers, o, o->key[i], o->argument[i]);
      if (*slot != 0 || o->argument[i] == quo_history_initial (history, o->key[i]))
        return refuse (finding, QUO_VERDICT_UNDECIDED, QUO_REASON_AMBIGUOUS);
      *slot = i + 1;
    }

  return TRUE;
}

/* Marks the writer of each value that was read: operation + 1, 0 for the initial
 * value. */
static gboolean
find_writers (QuoHistory    *history,
              const Writers *writers,
              guint32       *writer_of,
              gboolean      *is_seen,
              QuoFinding    *finding)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      QuoValue value = value_read (o, i);

      if (o->outcome[i] == QUO_OUTCOME_REFUSED || value == QUO_VALUE_UNKNOWN)
        continue;
      writer_of[i] = *find_writer (writers, o, o->key[i], value);
    }
  /* A compare-and-set that was seen has in turn seen the writer of its expected value. */
  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = writer_of[i]; o->outcome[i] == QUO_OUTCOME_OK && k != 0 && !is_seen[k - 1];
         k = writer_of[k - 1])
      is_seen[k - 1] = TRUE;
  for (guint32 i = 0; i < o->n; i++)
    {
      QuoValue value = value_read (o, i);

      /* Nor can a compare-and-set find what it is about to write. */
      if ((o->outcome[i] != QUO_OUTCOME_OK && !is_seen[i]) || value == QUO_VALUE_UNKNOWN
          || (writer_of[i] != 0 ? writer_of[i] != i + 1
                                : value == quo_history_initial (history,
                                                              o->key[i])))
        continue;
      /* Other objects have states that nobody has written, such as a count of 0. */
      if (quo_history_object (history, o->key[i]) != QUO_OBJECT_REGISTER)
        return refuse (finding, QUO_VERDICT_UNDECIDED, QUO_REASON_NOT_DEFINED);
      g_array_append_val (finding->core, i);
      return refuse (finding, QUO_VERDICT_VIOLATED, QUO_REASON_THIN_AIR);
    }

  return TRUE;
}

static gboolean
is_item (const QuoOperations *o,
         guint32              i,
         const gboolean      *is_seen)
{
  if (o->outcome[i] == QUO_OUTCOME_REFUSED
      || (o->kind[i] == QUO_OPERATION_READ && o->result[i] == QUO_VALUE_UNKNOWN))
    return FALSE;

  return o->outcome[i] == QUO_OUTCOME_OK || is_seen[i];
}

static void
number_items (QuoReadsFrom        *self,
              const QuoOperations *o,
              guint32              n_processes,
              const gboolean      *is_seen,
              const guint32       *writer_of)
{
  g_autofree guint32 *item_of = g_new (guint32, MAX (1, o->n));
  g_autofree guint32 *last = g_new (guint32, n_processes + 1);
  g_autoptr (GArray) parents = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_auto (QuoIndex) keys;

  memset (last, 0xff, (n_processes + 1) * sizeof *last);
  quo_index_init (&keys, 16);
  self->n_sessions = self->n_processes = n_processes;
  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 item = self->n;

      if (!is_item (o, i, is_seen))
        continue;
      item_of[i] = item;
      self->operation[item] = i;
      self->key[item] = quo_index_add (&keys, o->key[i]);
      self->writes[item] = is_write (o, i);
      self->session[item] = self->process[item] = o->process[i];
      if (o->outcome[i] == QUO_OUTCOME_UNKNOWN)
        {
          self->session[item] = self->n_sessions++;
          g_array_append_val (parents, last[o->process[i]]);
        }
      else
        last[o->process[i]] = item;
      self->n++;
    }
  self->n_keys = keys.n;
  self->parent = g_new (guint32, self->n_sessions + 1);
  memset (self->parent, 0xff, (self->n_sessions + 1) * sizeof (guint32));
  if (parents->len > 0)
    memcpy (self->parent + n_processes, parents->data,
            parents->len * sizeof (guint32));
  for (guint32 i = 0; i < self->n; i++)
    {
      guint32 operation = self->operation[i];

      if (value_read (o, operation) == QUO_VALUE_UNKNOWN)
        self->writer[i] = QUO_NOT_A_READ;
      else
        self->writer[i] = writer_of[operation] != 0
                            ? item_of[writer_of[operation] - 1] : QUO_NO_ITEM;
    }
}

static void
make_rows (QuoReadsFrom *self)
{
  g_autofree guint32 *key_of = NULL;
  g_autofree guint32 *seen = NULL; /* for each key, of one session: row + 1 */
  guint32 n_rows = 0;

  /* Session by session, so that a table by key tells the rows apart. */
  seen = g_new0 (guint32, (gsize) self->n_keys + 1);
  self->row_of = g_new (guint32, MAX (1, self->n));
  self->row_session = g_new (guint32, MAX (1, self->n));
  key_of = g_new (guint32, MAX (1, self->n));
  for (guint32 s = 0; s < self->n_sessions; s++)
    {
      guint32 first = n_rows;

      for (guint32 i = self->starts[s]; i < self->starts[s + 1]; i++)
        {
          guint32 item = self->items[i];
          guint32 key = self->key[item];

          self->place[item] = i - self->starts[s];
          self->row_of[item] = QUO_NO_INDEX;
          if (!self->writes[item])
            continue;
          if (seen[key] <= first)
            {
              self->row_session[n_rows] = s;
              key_of[n_rows++] = key;
              seen[key] = n_rows;
            }
          self->row_of[item] = seen[key] - 1;
        }
    }
  self->n_rows = n_rows;
  quo_group (self->row_of, self->n, n_rows, &self->row_starts, &self->row_writes);
  quo_group (key_of, n_rows, self->n_keys, &self->key_starts, &self->key_rows);
}

static void
fill (QuoReadsFrom   *self,
      QuoHistory     *history,
      const gboolean *is_seen,
      const guint32  *writer_of)
{
  const QuoOperations *o = quo_history_operations (history);

  self->operation = g_new (guint32, MAX (1, o->n));
  self->key = g_new (guint32, MAX (1, o->n));
  self->process = g_new (guint32, MAX (1, o->n));
  self->session = g_new (guint32, MAX (1, o->n));
  self->place = g_new (guint32, MAX (1, o->n));
  self->writer = g_new (guint32, MAX (1, o->n));
  self->writes = g_new (gboolean, MAX (1, o->n));
  number_items (self, o, quo_history_n_processes (history), is_seen, writer_of);
  quo_group (self->session, self->n, self->n_sessions, &self->starts, &self->items);
  quo_group (self->process, self->n, self->n_processes, &self->process_starts,
             &self->process_items);
  make_rows (self);
}

/**
 * quo_reads_from_init:
 * @self: (out caller-allocates): to be cleared in any case
 * @history: a history
 * @finding: why not
 *
 * Returns: FALSE when the history is about more than registers, when values do not
 *   tell who wrote them, or when one was read that nobody wrote
 */
gboolean
quo_reads_from_init (QuoReadsFrom *self,
                     QuoHistory   *history,
                     QuoFinding   *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *writer_of = g_new0 (guint32, MAX (1, o->n));
  g_autofree gboolean *is_seen = g_new0 (gboolean, MAX (1, o->n));
  g_autofree guint32 *slots = NULL;
  Writers writers = { .mask = 63 };

  memset (self, 0, sizeof *self);
  while (writers.mask / 2 < o->n)
    writers.mask = 2 * writers.mask + 1;
  writers.slots = slots = g_new0 (guint32, (gsize) writers.mask + 1);
  if (!index_writers (history, &writers, finding)
      || !find_writers (history, &writers, writer_of, is_seen, finding))
    return FALSE;

  fill (self, history, is_seen, writer_of);

  return TRUE;
}

/**
 * quo_reads_from_init_blind:
 * @self: (out caller-allocates): only the sessions and keys; who read from whom is
 *   not told, and every unknown operation is an item
 * @history: any history without transactions
 */
void
quo_reads_from_init_blind (QuoReadsFrom *self,
                           QuoHistory   *history)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *writer_of = g_new0 (guint32, MAX (1, o->n));
  g_autofree gboolean *is_seen = g_new (gboolean, MAX (1, o->n));

  memset (self, 0, sizeof *self);
  for (guint32 i = 0; i < o->n; i++)
    is_seen[i] = TRUE;
  fill (self, history, is_seen, writer_of);
}

void
quo_reads_from_clear (QuoReadsFrom *self)
{
  g_free (self->operation);
  g_free (self->key);
  g_free (self->process);
  g_free (self->process_starts);
  g_free (self->process_items);
  g_free (self->session);
  g_free (self->place);
  g_free (self->writer);
  g_free (self->writes);
  g_free (self->starts);
  g_free (self->items);
  g_free (self->parent);
  g_free (self->row_of);
  g_free (self->row_session);
  g_free (self->row_starts);
  g_free (self->row_writes);
  g_free (self->key_starts);
  g_free (self->key_rows);
}

/**
 * quo_reads_from_find_row:
 * @self: who read from whom
 * @key: a key
 * @session: a session
 *
 * Returns: the row of that session's writes to that key, or %QUO_NO_INDEX
 */
guint32
quo_reads_from_find_row (const QuoReadsFrom *self,
                         guint32             key,
                         guint32             session)
{
  for (guint32 i = self->key_starts[key]; i < self->key_starts[key + 1]; i++)
    if (self->row_session[self->key_rows[i]] == session)
      return self->key_rows[i];

  return QUO_NO_INDEX;
}

/**
 * quo_reads_from_last_write:
 * @self: who read from whom
 * @row: one session's writes to one key
 * @n_places: of the session only so many items count
 *
 * Returns: the last write in @row among them, or %QUO_NO_ITEM
 */
guint32
quo_reads_from_last_write (const QuoReadsFrom *self,
                           guint32             row,
                           guint32             n_places)
{
  guint32 low = self->row_starts[row];
  guint32 n = self->row_starts[row + 1] - low;
  guint32 first = low;

  while (n > 0)
    {
      guint32 half = n / 2;

      if (self->place[self->row_writes[low + half]] < n_places)
        {
          low += half + 1;
          n -= half + 1;
        }
      else
        n = half;
    }

  return low > first ? self->row_writes[low - 1] : QUO_NO_ITEM;
}
