/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/table.h"

#include <stdatomic.h>
#include <string.h>

#define CHUNK_ROWS 128

/* Keys first, then the rows, each n_columns wide. Shared while ref_count > 1,
 * possibly between threads. */
typedef struct
{
  _Atomic guint ref_count;
  guint8 n_rows;
  guint8 n_columns;
  guint8 capacity; /* below CHUNK_ROWS only in the sole chunk of a compact table */
  guint8 first;    /* unused rows at the front, from which a log is compacted */
  gint64 data[];
} Chunk;

struct _QuoTable
{
  guint16 n_columns;
  guint16 first_capacity; /* rows */
  guint   n_rows;
  guint   n_chunks;
  guint   capacity;
  Chunk **chunks;
  gsize   written; /* bytes that copies had to part with */
  /* Where the last reader by position was: a chunk << 32 | the rows before it. Readers on
   * several threads may update it. */
  _Atomic guint64 seen;
};

static gsize
chunk_size (const QuoTable *self,
            guint           capacity)
{
  return sizeof (Chunk) + (gsize) capacity * (1 + self->n_columns) * sizeof (gint64);
}

static inline gint64 *
keys_of (const Chunk *chunk)
{
  return (gint64 *) chunk->data + chunk->first;
}

static inline gint64 *
cells_of (const Chunk *chunk)
{
  return (gint64 *) chunk->data + chunk->capacity + chunk->first * chunk->n_columns;
}

static void
chunk_unref (Chunk *chunk)
{
  if (--chunk->ref_count == 0)
    g_free (chunk);
}

/**
 * quo_table_new:
 * @n_columns: of a row, 0 .. 4; 0 makes a set of keys
 *
 * Returns: (transfer full): a table without rows
 */
QuoTable *
quo_table_new (guint n_columns)
{
  QuoTable *self = g_new0 (QuoTable, 1);

  self->n_columns = n_columns;
  self->first_capacity = CHUNK_ROWS;

  return self;
}

/**
 * quo_table_new_compact:
 * @n_columns: as for quo_table_new()
 *
 * A compact table starts with room for one row. Its rows move whenever it grows.
 *
 * Returns: (transfer full): a table without rows
 */
QuoTable *
quo_table_new_compact (guint n_columns)
{
  QuoTable *self = quo_table_new (n_columns);

  self->first_capacity = 1;

  return self;
}

/**
 * quo_table_copy:
 * @self: a table
 *
 * Complexity: O(rows / 128); the rows are shared until one of the two writes.
 *
 * Returns: (transfer full): a table with the same rows
 */
QuoTable *
quo_table_copy (const QuoTable *self)
{
  QuoTable *copy = g_new0 (QuoTable, 1);

  copy->n_columns = self->n_columns;
  copy->first_capacity = self->first_capacity;
  copy->n_rows = self->n_rows;
  copy->n_chunks = self->n_chunks;
  copy->capacity = self->n_chunks;
  copy->chunks = g_new (Chunk *, MAX (1, self->n_chunks));
  for (guint i = 0; i < self->n_chunks; i++)
    {
      copy->chunks[i] = self->chunks[i];
      copy->chunks[i]->ref_count++;
    }

  return copy;
}

/**
 * quo_table_free:
 * @self: (transfer full): a table
 *
 * Frees what no copy shares.
 */
void
quo_table_free (QuoTable *self)
{
  if (self == NULL)
    return;

  for (guint i = 0; i < self->n_chunks; i++)
    chunk_unref (self->chunks[i]);
  g_free (self->chunks);
  g_free (self);
}

/**
 * quo_table_n_rows:
 * @self: a table
 *
 * Returns: how many rows it has
 */
guint
quo_table_n_rows (const QuoTable *self)
{
  return self->n_rows;
}

/**
 * quo_table_written:
 * @self: a table
 *
 * Returns: bytes of shared chunks that this table has copied in order to write, or has dropped
 */
gsize
quo_table_written (const QuoTable *self)
{
  return self->written;
}

/**
 * quo_table_bytes:
 * @self: a table
 *
 * Returns: the size of its chunks, however full they are
 */
gsize
quo_table_bytes (const QuoTable *self)
{
  return self->n_chunks > 0 ? self->n_chunks * chunk_size (self, self->chunks[0]->capacity) : 0;
}

static Chunk *
chunk_new (QuoTable *self,
           guint     capacity)
{
  Chunk *chunk = g_malloc (chunk_size (self, capacity));

  chunk->ref_count = 1;
  chunk->n_rows = 0;
  chunk->n_columns = self->n_columns;
  chunk->capacity = capacity;
  chunk->first = 0;

  return chunk;
}

static void
release_chunk (QuoTable *self,
               Chunk    *chunk)
{
  if (chunk->ref_count > 1)
    self->written += chunk_size (self, chunk->capacity);
  chunk_unref (chunk);
}

/* Replaces a chunk with an unshared copy that has room for @capacity rows. */
static Chunk *
replace_chunk (QuoTable *self,
               guint     index,
               guint     capacity)
{
  Chunk *chunk = self->chunks[index];
  Chunk *copy = chunk_new (self, capacity);

  copy->n_rows = chunk->n_rows;
  memcpy (keys_of (copy), keys_of (chunk), chunk->n_rows * sizeof (gint64));
  memcpy (cells_of (copy), cells_of (chunk), chunk->n_rows * self->n_columns * sizeof (gint64));
  release_chunk (self, chunk);
  self->chunks[index] = copy;

  return copy;
}

/* A chunk that nobody else sees. */
static inline Chunk *
own_chunk (QuoTable *self,
           guint     index)
{
  Chunk *chunk = self->chunks[index];

  return chunk->ref_count == 1 ? chunk : replace_chunk (self, index, chunk->capacity);
}

static inline guint64
get_seen (const QuoTable *self)
{
  return atomic_load_explicit (&((QuoTable *) self)->seen, memory_order_relaxed);
}

/* The rows before the chunk are not what they were. */
static void
forget_seen (QuoTable *self)
{
  atomic_store_explicit (&self->seen, 0, memory_order_relaxed);
}

/* Finds the chunk that has the row at *position, and looks no farther than @chunk.
 * *position becomes the place within that chunk. The search goes on from where the last
 * one ended, so reading rows in order is cheap. A table belongs to one thread. */
static guint
rows_before (const QuoTable *self,
             guint          *position,
             guint           chunk)
{
  QuoTable *memory = (QuoTable *) self;
  guint64 seen = get_seen (self);
  guint index = (guint) (seen >> 32);
  guint n = (guint32) seen;

  if (chunk < index || *position < n)
    index = n = 0;
  while (index < chunk && *position - n >= self->chunks[index]->n_rows)
    n += self->chunks[index++]->n_rows;
  atomic_store_explicit (&memory->seen, (guint64) index << 32 | n, memory_order_relaxed);
  *position -= n;

  return index;
}

static void
insert_chunk (QuoTable *self,
              guint     index,
              Chunk    *chunk)
{
  if (self->n_chunks == self->capacity)
    {
      self->capacity = MAX (2, 2 * self->capacity);
      self->chunks = g_renew (Chunk *, self->chunks, self->capacity);
    }
  memmove (self->chunks + index + 1, self->chunks + index,
           (self->n_chunks - index) * sizeof (Chunk *));
  self->chunks[index] = chunk;
  self->n_chunks++;
  if (index <= get_seen (self) >> 32)
    forget_seen (self);
}

static void
drop_chunk (QuoTable *self,
            guint     index)
{
  release_chunk (self, self->chunks[index]);
  memmove (self->chunks + index, self->chunks + index + 1,
           (self->n_chunks - index - 1) * sizeof (Chunk *));
  self->n_chunks--;
}

/* The last chunk that begins at or before the key: 0 when none does. */
static inline guint
chunk_for (const QuoTable *self,
           gint64          key)
{
  guint low = 0;
  guint high = self->n_chunks;

  /* One that was just made has no key yet. */
  if (high <= 1)
    return 0;
  /* Logs grow at the end and are read there. */
  if (keys_of (self->chunks[high - 1])[0] <= key)
    return high - 1;

  /* The keys of a log are consecutive, and its chunks are full. */
  guint64 guess = ((guint64) key - (guint64) keys_of (self->chunks[0])[0]) / CHUNK_ROWS;

  if (guess < high - 1 && keys_of (self->chunks[guess])[0] <= key
      && key < keys_of (self->chunks[guess + 1])[0])
    return (guint) guess;

  /* Without a branch on the comparison, which is unpredictable. */
  for (guint n = high; n > 1; n -= n / 2)
    low = keys_of (self->chunks[low + n / 2])[0] <= key ? low + n / 2 : low;

  return low;
}

/* The first row of the chunk whose key is not below the key. */
static inline guint
row_for (const Chunk *chunk,
         gint64       key)
{
  guint low = 0;
  guint high = chunk->n_rows;

  if (high == 0 || keys_of (chunk)[high - 1] < key)
    return high;

  /* The keys of a log are consecutive. */
  guint64 guess = (guint64) key - (guint64) keys_of (chunk)[0];

  if (guess < high && keys_of (chunk)[guess] == key)
    return (guint) guess;

  for (guint n = high; n > 1; n -= n / 2)
    low = keys_of (chunk)[low + n / 2 - 1] < key ? low + n / 2 : low;

  return low;
}

/* Moves the rows to the front, so that the unused ones are at the end. */
static void
shift_to_front (Chunk *chunk)
{
  const gint64 *keys = keys_of (chunk);
  const gint64 *cells = cells_of (chunk);

  chunk->first = 0;
  memmove (keys_of (chunk), keys, chunk->n_rows * sizeof (gint64));
  memmove (cells_of (chunk), cells, (gsize) chunk->n_rows * chunk->n_columns * sizeof (gint64));
}

/* Makes room in a full chunk: a row at the end opens a new one, as in a log that
 * grows; elsewhere the chunk is halved. Returns the chunk for the row. */
static guint
split (QuoTable *self,
       guint     index,
       guint    *row)
{
  Chunk *full = self->chunks[index];
  Chunk *rest = chunk_new (self, CHUNK_ROWS);
  guint n_kept = *row == CHUNK_ROWS ? CHUNK_ROWS : CHUNK_ROWS / 2;
  guint n_moved = CHUNK_ROWS - n_kept;

  memcpy (keys_of (rest), keys_of (full) + n_kept, n_moved * sizeof (gint64));
  memcpy (cells_of (rest), cells_of (full) + n_kept * self->n_columns,
          n_moved * self->n_columns * sizeof (gint64));
  rest->n_rows = n_moved;
  full->n_rows = n_kept;
  insert_chunk (self, index + 1, rest);
  if (*row < n_kept || (*row == n_kept && n_moved > 0))
    return index;

  *row -= n_kept;

  return index + 1;
}

/**
 * quo_table_set:
 * @self: a table
 * @key: of the row
 * @columns: (nullable): the row's cells; may be %NULL when there are no columns
 *
 * Puts the row in, in place of one with the same key.
 */
void
quo_table_set (QuoTable     *self,
               gint64        key,
               const gint64 *columns)
{
  gsize width = self->n_columns * sizeof (gint64);
  Chunk *chunk;
  guint index;
  guint row;

  if (self->n_chunks == 0)
    insert_chunk (self, 0, chunk_new (self, self->first_capacity));

  index = chunk_for (self, key);
  chunk = own_chunk (self, index);
  row = row_for (chunk, key);
  if (row == chunk->n_rows || keys_of (chunk)[row] != key)
    {
      if (chunk->n_rows == CHUNK_ROWS)
        {
          index = split (self, index, &row);
          chunk = self->chunks[index];
        }
      else if (chunk->n_rows == chunk->capacity)
        chunk = replace_chunk (self, index, 2 * chunk->capacity);
      else if (chunk->first + chunk->n_rows == chunk->capacity)
        shift_to_front (chunk);
      if (row < chunk->n_rows)
        {
          memmove (keys_of (chunk) + row + 1, keys_of (chunk) + row,
                   (chunk->n_rows - row) * sizeof (gint64));
          memmove (cells_of (chunk) + (row + 1) * self->n_columns,
                   cells_of (chunk) + row * self->n_columns,
                   (chunk->n_rows - row) * width);
        }
      keys_of (chunk)[row] = key;
      chunk->n_rows++;
      self->n_rows++;
      if (index < get_seen (self) >> 32)
        forget_seen (self);
    }

  gint64 *cells = cells_of (chunk) + row * self->n_columns;

  for (gsize i = 0; i < width / sizeof *cells; i++)
    cells[i] = columns[i];
}

/**
 * quo_table_remove:
 * @self: a table
 * @key: of the row
 *
 * Returns: whether there was such a row
 */
gboolean
quo_table_remove (QuoTable *self,
                  gint64    key)
{
  gsize width = self->n_columns * sizeof (gint64);
  Chunk *chunk;
  guint index;
  guint row;

  if (self->n_chunks == 0)
    return FALSE;

  index = chunk_for (self, key);
  row = row_for (self->chunks[index], key);
  if (row == self->chunks[index]->n_rows || keys_of (self->chunks[index])[row] != key)
    return FALSE;

  self->n_rows--;
  forget_seen (self);
  if (self->chunks[index]->n_rows == 1)
    {
      drop_chunk (self, index);
      return TRUE;
    }

  chunk = own_chunk (self, index);
  chunk->n_rows--;
  if (row == 0)
    {
      chunk->first++;
      return TRUE;
    }
  memmove (keys_of (chunk) + row, keys_of (chunk) + row + 1,
           (chunk->n_rows - row) * sizeof (gint64));
  memmove (cells_of (chunk) + row * self->n_columns,
           cells_of (chunk) + (row + 1) * self->n_columns,
           (chunk->n_rows - row) * width);

  return TRUE;
}

/**
 * quo_table_truncate:
 * @self: a table
 * @key: the first key that goes
 *
 * Removes every row whose key is @key or above.
 */
void
quo_table_truncate (QuoTable *self,
                    gint64    key)
{
  forget_seen (self);
  while (self->n_chunks > 0)
    {
      guint last = self->n_chunks - 1;
      Chunk *chunk = self->chunks[last];
      guint row = row_for (chunk, key);

      if (row == chunk->n_rows)
        return;
      self->n_rows -= chunk->n_rows - row;
      if (row > 0)
        {
          own_chunk (self, last)->n_rows = row;
          return;
        }
      drop_chunk (self, last);
    }
}

/**
 * quo_table_clear:
 * @self: a table
 *
 * Removes every row.
 */
void
quo_table_clear (QuoTable *self)
{
  forget_seen (self);
  while (self->n_chunks > 0)
    drop_chunk (self, self->n_chunks - 1);
  self->n_rows = 0;
}

/**
 * quo_table_get:
 * @self: a table
 * @key: of a row
 *
 * Returns: (transfer none) (nullable): the row's cells until the next write, or
 *   %NULL when there is no such row
 */
const gint64 *
quo_table_get (const QuoTable *self,
               gint64          key)
{
  const Chunk *chunk;
  guint row;

  if (self == NULL || self->n_chunks == 0)
    return NULL;

  /* Most lookups in a log are of its last rows, or just beyond them. */
  chunk = self->chunks[self->n_chunks - 1];
  if (key > keys_of (chunk)[chunk->n_rows - 1])
    return NULL;
  if (key < keys_of (chunk)[0])
    chunk = self->chunks[chunk_for (self, key)];
  row = row_for (chunk, key);
  if (row == chunk->n_rows || keys_of (chunk)[row] != key)
    return NULL;

  return cells_of (chunk) + row * self->n_columns;
}

/**
 * quo_table_nth:
 * @self: a table
 * @position: below the number of rows
 * @ret_key: (out) (optional): the row's key
 *
 * Complexity: O(1) for the place after the last one asked for, else up to
 *   O(rows / 128).
 *
 * Returns: (transfer none): the cells of the row at that place in order of keys
 */
const gint64 *
quo_table_nth (const QuoTable *self,
               guint           position,
               gint64         *ret_key)
{
  guint index;

  g_return_val_if_fail (position < self->n_rows, NULL);

  index = rows_before (self, &position, self->n_chunks - 1);
  if (ret_key != NULL)
    *ret_key = keys_of (self->chunks[index])[position];

  return cells_of (self->chunks[index]) + position * self->n_columns;
}

/**
 * quo_table_position:
 * @self: a table
 * @key: a key
 *
 * Returns: how many rows have a smaller key
 */
guint
quo_table_position (const QuoTable *self,
                    gint64          key)
{
  guint n_left = self->n_rows;
  guint index;

  if (self->n_chunks == 0)
    return 0;

  index = rows_before (self, &n_left, chunk_for (self, key));

  return self->n_rows - n_left + row_for (self->chunks[index], key);
}

/**
 * quo_table_last:
 * @self: a table
 * @ret_key: (out): the largest key
 *
 * Returns: FALSE when there are no rows
 */
gboolean
quo_table_last (const QuoTable *self,
                gint64         *ret_key)
{
  const Chunk *chunk;

  if (self == NULL || self->n_chunks == 0)
    return FALSE;

  chunk = self->chunks[self->n_chunks - 1];
  *ret_key = keys_of (chunk)[chunk->n_rows - 1];

  return TRUE;
}
