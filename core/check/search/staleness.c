/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How old answers may be: in time and in versions. */

#include "check/check-private.h"
#include "check/search/indeterminate.h"
#include "check/search/stale-reads.h"

#include <stdlib.h>
#include <string.h>

typedef struct
{
  guint32 rank;
  guint32 operation;
} Call;

static int
compare_calls (gconstpointer a,
               gconstpointer b)
{
  const Call *x = a;
  const Call *y = b;

  if (x->rank != y->rank)
    return x->rank < y->rank ? -1 : 1;

  return (x->operation > y->operation) - (x->operation < y->operation);
}

typedef struct
{
  guint32 rank;
  QuoTime time;
} Moment;

static int
compare_moments (gconstpointer a,
                 gconstpointer b)
{
  guint32 x = ((const Moment *) a)->rank;
  guint32 y = ((const Moment *) b)->rank;

  return (x > y) - (x < y);
}

/* All calls and returns by rank; a clock that steps back stands still. */
static GArray *
gather_moments (const QuoOperations *o)
{
  GArray *moments = g_array_sized_new (FALSE, FALSE, sizeof (Moment), 2 * o->n);
  QuoTime last = G_MININT64;

  for (guint32 i = 0; i < o->n; i++)
    {
      Moment call = { o->call[i], o->called_at[i] };
      Moment end = { o->end[i], o->returned_at[i] };

      g_array_append_val (moments, call);
      if (o->end[i] != QUO_RANK_NEVER)
        g_array_append_val (moments, end);
    }
  g_array_sort (moments, compare_moments);
  for (guint i = 0; i < moments->len; i++)
    {
      Moment *moment = &g_array_index (moments, Moment, i);

      moment->time = last = MAX (last, moment->time);
    }

  return moments;
}

/* The first rank that is not before @time. */
static guint32
rank_at (const GArray *moments,
         QuoTime       time)
{
  guint low = 0;
  guint n = moments->len;

  while (n > 0)
    {
      guint half = n / 2;

      if (g_array_index (moments, Moment, low + half).time < time)
        {
          low += half + 1;
          n -= half + 1;
        }
      else
        n = half;
    }

  return low < moments->len ? g_array_index (moments, Moment, low).rank : 0;
}

/* Events keep their order at odd ranks; a read's call goes back to just before what
 * happened @staleness earlier. */
static QuoHistory *
allow_staleness (QuoHistory *history,
                 QuoTime     staleness,
                 guint32    *operations)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) moments = gather_moments (o);
  g_autofree Call *calls = g_new (Call, MAX (1, o->n));
  QuoHistory *stretched = quo_history_new_like (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 rank = 2 * o->call[i] + 1;

      if (o->kind[i] == QUO_OPERATION_READ && staleness >= QUO_AGE_MIN)
        rank = MIN (rank, 2 * rank_at (moments, o->called_at[i] - staleness));
      calls[i] = (Call) { rank, i };
    }
  qsort (calls, o->n, sizeof *calls, compare_calls);
  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 operation = operations[i] = calls[i].operation;
      QuoCall call = {
        o->process[operation], (QuoOperationKind) o->kind[operation],
        o->key[operation], o->argument[operation], o->expected[operation],
        calls[i].rank, o->called_at[operation], o->call_event[operation]
      };
      QuoReturn result = {
        (QuoOperationOutcome) o->outcome[operation], o->result[operation],
        2 * o->end[operation] + 1, o->returned_at[operation],
        o->return_event[operation]
      };

      quo_history_return (stretched, quo_history_call (stretched, &call), &result);
    }

  return stretched;
}

static gboolean
has_only_values (QuoHistory *history,
                 QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] == QUO_OPERATION_TRANSACTION
        || (o->result[i] != QUO_VALUE_UNKNOWN
            && (o->result[i] & QUO_VALUE_LIST) != 0))
      {
        finding->reason = QUO_REASON_NOT_DEFINED;
        return FALSE;
      }

  return TRUE;
}

static guint32
count_operations_on (QuoHistory *history,
                     QuoObject   object)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 n = 0;

  for (guint32 i = 0; i < o->n; i++)
    n += quo_history_object (history, o->key[i]) == object;

  return n;
}

/* No read may be impossible, or miss more than @n_max changes that are older than @age. */
static void
search_missed (QuoHistory *history,
               guint       n_max,
               QuoTime     age,
               QuoBudget  *budget,
               QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  /* A hard subset sum must not use up the steps that would find a later stale read. */
  QuoBudget sums = *budget;

  for (guint32 read = 0; read < o->n && budget->n_left > 0; read++)
    {
      g_autoptr (GArray) missed = quo_missed_changes (history, read, budget);
      /* The updates of a counter cannot be removed from a core later, so it omits future ones. */
      gboolean is_counter = quo_history_object (history, o->key[read]) == QUO_OBJECT_COUNTER;
      guint n = 0;

      for (guint i = 0; i < missed->len; i++)
        n += MAX (o->called_at[read] - o->returned_at[g_array_index (missed, guint32, i)],
                  QUO_AGE_MIN) > age;
      /* A sum does not say which updates it lacks, so for a counter that is only a lower bound on
       * their number, and says nothing of their ages. */
      if (is_counter && (age != G_MININT64 || n <= n_max))
        n = quo_is_stale_count (history, read, n_max, age, &sums)
            && !quo_is_impossible_read (history, read, &sums) ? n_max + 1 : 0;
      if (n <= n_max && !quo_is_impossible_read (history, read, &sums))
        continue;
      quo_finding_violate (finding, n <= n_max ? QUO_REASON_THIN_AIR : QUO_REASON_STALE_READ);
      for (guint32 i = 0; i < o->n; i++)
        if (i == read || (o->key[i] == o->key[read] && o->kind[i] != QUO_OPERATION_READ
                          && (!is_counter || o->call[i] <= o->end[read])))
          g_array_append_val (finding->core, i);
      return;
    }
  if (budget->n_left > 0 && sums.n_left > 0)
    finding->kind = QUO_VERDICT_HOLDS;
  else
    finding->reason = QUO_REASON_BUDGET;
}

/**
 * quo_search_bounded_time:
 *
 * The history must be linearizable when each read may have begun earlier by the bound
 * (delta-atomicity: Golab, Li and Shah, Analyzing consistency properties for fun and
 * profit, 2011). A read of a set, list or counter must show each change older than the bound.
 */
void
quo_search_bounded_time (QuoHistory            *history,
                         const QuoCheckOptions *options,
                         QuoBudget             *budget,
                         QuoFinding            *finding)
{
  g_autofree guint32 *operations = g_new (
    guint32, MAX (1, quo_history_operations (history)->n));
  g_autoptr (QuoHistory) stretched = NULL;

  if (quo_missed_is_defined (history) && count_operations_on (history, QUO_OBJECT_COUNTER) == 0)
    {
      search_missed (history, 0, options->staleness, budget, finding);
      return;
    }
  if (!has_only_values (history, finding))
    return;

  stretched = allow_staleness (history, options->staleness, operations);
  quo_search_linearizable (stretched, options, budget, finding);
  for (guint i = 0; i < finding->core->len; i++)
    g_array_index (finding->core, guint32, i) =
      operations[g_array_index (finding->core, guint32, i)];
  /* An order of stale reads is none of the history itself. */
  g_array_set_size (finding->order, 0);
  /* Like a set, a counter may show its recent updates in any order. */
  if (finding->kind == QUO_VERDICT_VIOLATED && quo_missed_is_defined (history))
    {
      quo_finding_clear (finding);
      quo_finding_init (finding);
      search_missed (history, 0, options->staleness, budget, finding);
    }
}

static QuoValue
value_of (const QuoOperations *o,
          guint32              write)
{
  return o->kind[write] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE
                                                : o->argument[write];
}

/* Writes by key and value, also those that did not return. */
typedef struct
{
  QuoIndex pairs;
  guint32 *last;  /* for each pair: operation + 1 */
  guint32 *next;  /* an earlier write of the same pair + 1, or 0 */
} Writers;

typedef struct
{
  const QuoOperations *o;
  const GArray        *writes; /* of the key; Call: rank is that of the return */
  const Writers       *writers;
  guint                n_max;
} Versions;

/* Counts the writes that surely came between @writer and @read, the latest first; no
 * more than matter. */
static guint
count_newer (const Versions *self,
             guint32         writer,
             guint32         read,
             GArray         *ret_newer)
{
  const QuoOperations *o = self->o;
  gint64 end = writer != QUO_NO_OPERATION ? (gint64) o->end[writer] : -1;
  guint low = 0;
  guint n = self->writes->len;

  g_array_set_size (ret_newer, 0);
  while (n > 0)
    {
      guint half = n / 2;

      if (g_array_index (self->writes, Call, low + half).rank < o->call[read])
        {
          low += half + 1;
          n -= half + 1;
        }
      else
        n = half;
    }
  while (low-- > 0 && ret_newer->len <= self->n_max)
    {
      const Call *write = &g_array_index (self->writes, Call, low);

      if (write->rank <= end)
        break;
      if (o->call[write->operation] > end)
        g_array_append_val (ret_newer, write->operation);
    }

  return ret_newer->len;
}

/* Whichever write of the value the read may have seen: the best one counts. A successful
 * compare-and-set reads its expected value. */
static gboolean
is_fresh (const Versions *self,
          QuoHistory     *history,
          guint32         read,
          const gboolean *has_failed,
          QuoFinding     *finding)
{
  const QuoOperations *o = self->o;
  g_autoptr (GArray) newer = g_array_new (FALSE, FALSE, sizeof (guint32));
  QuoValue value = o->kind[read] == QUO_OPERATION_CAS ? o->expected[read] : o->result[read];
  gboolean is_written = FALSE;
  guint32 pair;

  if (value == quo_history_initial (history, o->key[read]))
    {
      is_written = TRUE;
      if (count_newer (self, QUO_NO_OPERATION, read, newer) <= self->n_max)
        return TRUE;
    }
  pair = quo_index_find (&self->writers->pairs,
                         quo_pair_hash (o->key[read], value));
  for (guint32 i = pair != QUO_NO_INDEX ? self->writers->last[pair] : 0; i > 0;
       i = self->writers->next[i - 1])
    {
      guint32 write = i - 1;

      if (write == read || o->key[write] != o->key[read] || value_of (o, write) != value)
        continue;
      is_written = TRUE;
      if (!has_failed[write] && o->call[write] <= o->end[read]
          && count_newer (self, write, read, newer) <= self->n_max)
        return TRUE;
      g_array_append_val (finding->core, write);
    }

  quo_finding_violate (finding, is_written ? QUO_REASON_STALE_READ : QUO_REASON_THIN_AIR);
  g_array_append_vals (finding->core, newer->data, newer->len);
  g_array_append_val (finding->core, read);

  return FALSE;
}

static void
writers_init (Writers             *self,
              const QuoOperations *o)
{
  quo_index_init (&self->pairs, o->n / 2);
  self->last = g_new0 (guint32, MAX (1, o->n));
  self->next = g_new0 (guint32, MAX (1, o->n));
  for (guint32 i = 0; i < o->n; i++)
    if (quo_replaces_value (o, i) && o->outcome[i] != QUO_OUTCOME_REFUSED)
      {
        guint32 pair = quo_index_add (&self->pairs,
                                      quo_pair_hash (o->key[i], value_of (o, i)));

        self->next[i] = self->last[pair];
        self->last[pair] = i + 1;
      }
}

static void
writers_clear (Writers *self)
{
  quo_index_clear (&self->pairs);
  g_free (self->last);
  g_free (self->next);
}

/**
 * quo_search_bounded_versions:
 *
 * For each read counts the writes that surely came after the one that it returned and
 * before the read itself: they must be no more than the bound.
 */
void
quo_search_bounded_versions (QuoHistory            *history,
                             const QuoCheckOptions *options,
                             QuoBudget             *budget,
                             QuoFinding            *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GPtrArray) by_key = NULL;
  g_auto (QuoIndex) keys = { 0 };
  g_autofree QuoTime *ages = NULL;
  g_autofree gboolean *has_failed = g_new0 (gboolean, MAX (1, o->n));
  gboolean has_failures = FALSE, blames_failure = FALSE;
  Writers writers;

  if (quo_missed_is_defined (history))
    {
      search_missed (history, options->n_versions, G_MININT64, budget, finding);
      return;
    }
  if (!has_only_values (history, finding)
      || count_operations_on (history, QUO_OBJECT_REGISTER) < o->n)
    {
      finding->reason = QUO_REASON_NOT_DEFINED;
      return;
    }

  quo_index_init (&keys, 16);
  by_key = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  finding->kind = QUO_VERDICT_HOLDS;
  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 key = quo_index_add (&keys, o->key[i]);
      Call write = { o->end[i], i };

      if (key == by_key->len)
        g_ptr_array_add (by_key, g_array_new (FALSE, FALSE, sizeof (Call)));
      if (quo_replaces_value (o, i) && o->outcome[i] == QUO_OUTCOME_OK)
        g_array_append_val ((GArray *) by_key->pdata[key], write);
    }
  for (guint32 i = 0; i < keys.n; i++)
    g_array_sort (by_key->pdata[i], compare_calls);
  writers_init (&writers, o);
  ages = quo_register_read_ages (history);
  /* An indeterminate compare-and-set that cannot have observed its expected value has failed. */
  for (gboolean has_changed = TRUE; has_changed; has_failures |= has_changed)
    {
      has_changed = FALSE;
      for (guint32 i = 0; i < o->n; i++)
        if (quo_is_indeterminate_cas (o, i) && !has_failed[i])
          {
            Versions versions = { o, by_key->pdata[quo_index_find (&keys, o->key[i])], &writers,
                                  options->n_versions };
            g_auto (QuoFinding) ignored;

            quo_finding_init (&ignored);
            has_failed[i] = !is_fresh (&versions, history, i, has_failed, &ignored);
            has_changed |= has_failed[i];
          }
    }
  for (guint32 i = 0; i < o->n && finding->kind == QUO_VERDICT_HOLDS; i++)
    {
      guint32 key = quo_index_find (&keys, o->key[i]);
      Versions versions = { o, by_key->pdata[key], &writers, options->n_versions };

      g_array_set_size (finding->core, 0);
      if (o->outcome[i] == QUO_OUTCOME_OK && (ages[i] != QUO_AGE_FRESH || has_failures)
          && (o->kind[i] == QUO_OPERATION_CAS
              || (o->kind[i] == QUO_OPERATION_READ && o->result[i] != QUO_VALUE_UNKNOWN)))
        is_fresh (&versions, history, i, has_failed, finding);
    }
  /* Any update may be the reason for such a failure. */
  for (guint i = 0; i < finding->core->len && finding->kind == QUO_VERDICT_VIOLATED; i++)
    blames_failure |= has_failed[g_array_index (finding->core, guint32, i)];
  for (guint32 i = 0; i < o->n && blames_failure; i++)
    if (quo_replaces_value (o, i))
      g_array_append_val (finding->core, i);
  writers_clear (&writers);
}
