/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Matches reads to writes where a register repeats a value, or says why that is not possible. */

#include "base/gettext.h"
#include "check/steps.h"
#include "check/transactions/transactions.h"

/* A guess looks at no more than this many writes. */
#define N_GUESSED_MAX 64

/* A version that others may read: the last write of a transaction that did not abort. */
typedef struct
{
  guint32 key;
  QuoValue value;
  guint32 call; /* rank of the writer's invocation */
  guint32 version;
} Source;

static int
compare_sources (gconstpointer a, gconstpointer b)
{
  const Source *x = a, *y = b;

  if (x->key != y->key)
    return quo_compare_numbers (&x->key, &y->key);
  if (x->value != y->value)
    return quo_compare_numbers (&x->value, &y->value);

  return quo_compare_numbers (&x->call, &y->call);
}

void
quo_transactions_index_values (QuoTransactions *self)
{
  const QuoOperations *o = quo_history_operations (self->history);

  self->by_value = g_array_new (FALSE, FALSE, sizeof (Source));
  for (guint32 i = 0; i < self->versions->len; i++)
    {
      const QuoKeyVersion *version = &g_array_index (self->versions, QuoKeyVersion, i);
      Source source = { version->key, version->last, o->call[version->transaction], i };

      if (o->outcome[version->transaction] != QUO_OUTCOME_REFUSED)
        g_array_append_val (self->by_value, source);
    }
  g_array_sort (self->by_value, compare_sources);
}

/* Returns how many elements of the sorted @array are less than @wanted. */
static guint32
count_less (GArray *array, gconstpointer wanted, GCompareFunc compare)
{
  guint32 low = 0, high = array->len;

  while (low < high)
    {
      guint32 middle = low + (high - low) / 2;

      if (compare (array->data + (gsize) middle * g_array_get_element_size (array), wanted) < 0)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

static guint32
writer_at (const QuoTransactions *self, guint32 nth)
{
  guint32 version = g_array_index (self->by_value, Source, nth).version;

  return g_array_index (self->versions, QuoKeyVersion, version).transaction;
}

/* Sets the version of @read to one of the sources from @first to @end, if any suits @match. */
static void
guess (const QuoTransactions *self,
       QuoMatch match,
       guint32 first,
       guint32 end,
       QuoVersionRead *read)
{
  const QuoOperations *o = quo_history_operations (self->history);

  for (guint32 i = end; i-- > first && end - i <= N_GUESSED_MAX;)
    {
      guint32 writer = writer_at (self, i);

      if (writer != read->transaction
          && (match == QUO_MATCH_LATEST ? o->outcome[writer] == QUO_OUTCOME_OK
                                        : o->end[writer] < o->call[read->transaction]))
        {
          read->version = g_array_index (self->by_value, Source, i).version;
          return;
        }
    }
}

/**
 * quo_transactions_match:
 * @value: what @read returned
 * @read: (inout): of a register; gets its only possible version, or a guess among several
 *
 * Only strict serializability forbids a read from a transaction that began later.
 *
 * Returns: the number of versions that @read may have seen, where 2 stands for any more
 */
guint32
quo_transactions_match (const QuoTransactions *self,
                        QuoIsolation level,
                        QuoMatch match,
                        QuoValue value,
                        QuoVersionRead *read)
{
  const QuoOperations *o = quo_history_operations (self->history);
  GArray *sources = self->by_value;
  guint32 first = count_less (sources, &(Source){ read->key, value, 0 }, compare_sources);
  guint32 begun = count_less (sources, &(Source){ read->key, value, o->end[read->transaction] },
                              compare_sources);
  guint32 end = count_less (sources, &(Source){ read->key, value, G_MAXUINT32 }, compare_sources);
  guint32 n
    = value == quo_history_initial (self->history, g_array_index (self->keys, QuoValue, read->key));

  read->version = QUO_NO_VERSION;
  for (guint32 i = first; i < end && n < 2; i++)
    if (writer_at (self, i) != read->transaction
        && (i < begun || n == 0 || level != QUO_LEVEL_STRICT) && n++ == 0)
      read->version = g_array_index (sources, Source, i).version;
  if (n > 1 && match != QUO_MATCH_NONE)
    guess (self, match, first, begun, read);

  return n;
}

static int
compare_readers (gconstpointer a, gconstpointer b)
{
  return quo_compare_numbers (&((const QuoVersionRead *) a)->transaction,
                              &((const QuoVersionRead *) b)->transaction);
}

static const QuoVersionRead *
find_first_read (const QuoTransactions *self, guint32 transaction, QuoValue key)
{
  for (guint32 i = count_less (self->reads, &(QuoVersionRead){ transaction }, compare_readers);
       i < self->reads->len; i++)
    {
      const QuoVersionRead *read = &g_array_index (self->reads, QuoVersionRead, i);

      if (read->transaction != transaction)
        break;
      if (g_array_index (self->keys, QuoValue, read->key) == key)
        return read;
    }

  return NULL;
}

/* Whether @a and @b read the same version of @key, and not merely the same value, and both wrote
 * the key. */
gboolean
quo_transactions_share_version (const QuoTransactions *self, guint32 a, guint32 b, QuoValue key)
{
  if (quo_find_common_read (self->history, a, b, key) == QUO_NO_STEP)
    return FALSE;
  if (self->by_value == NULL)
    return TRUE;

  const QuoVersionRead *one = find_first_read (self, a, key);
  const QuoVersionRead *other = find_first_read (self, b, key);

  return one != NULL && other != NULL && one->version == other->version;
}

static gboolean
stores_value (QuoOperationKind kind)
{
  return kind == QUO_OPERATION_WRITE || kind == QUO_OPERATION_CAS || quo_is_insertion (kind);
}

/* Returns the sentence of a verdict whose reason is QUO_REASON_AMBIGUOUS. */
char *
quo_describe_ambiguity (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  gboolean has_counter = FALSE, writes_initial = FALSE;
  guint32 n_stored = 0;
  g_auto (QuoIndex) stored;

  quo_index_init (&stored, 0);
  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = 0; k < quo_count_steps (history, i); k++)
      {
        QuoTransactionStep step = quo_step_at (history, i, k);

        if (o->outcome[i] == QUO_OUTCOME_REFUSED)
          continue;
        has_counter |= quo_history_object (history, step.key) == QUO_OBJECT_COUNTER;
        if (!stores_value (step.kind))
          continue;
        writes_initial |= step.value == quo_history_initial (history, step.key);
        quo_index_add (&stored, quo_pair_hash (step.key, step.value));
        n_stored++;
      }

  if (has_counter)
    return g_strdup (_ ("A read of a counter returns only a sum, so reads cannot be matched to "
                        "updates"));
  if (stored.n < n_stored)
    return g_strdup (_ ("The same value was written more than once, so reads cannot be matched "
                        "to writes"));
  if (writes_initial)
    return g_strdup (_ ("A write repeats the initial value, so reads cannot be matched to writes"));

  return g_strdup (_ ("The results do not determine which updates each read observed, or in which "
                      "order"));
}
