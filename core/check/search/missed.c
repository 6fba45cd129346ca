/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which changes a read of a set, a list or a counter has missed for certain. Such a result
 * is made of many changes, so it has no single version whose age could be told. A result
 * that no subset of the changes produces is impossible, whatever the bound. */

#include "check/search/stale-reads.h"
#include "check/steps.h"

static gboolean
is_update_of (const QuoOperations *o,
              guint32              change,
              guint32              read)
{
  return o->key[change] == o->key[read] && o->kind[change] != QUO_OPERATION_READ
         && o->outcome[change] != QUO_OUTCOME_REFUSED;
}

/* Whether @change may have taken effect on the key of @read before that returned. */
static gboolean
may_count (const QuoOperations *o,
           guint32              change,
           guint32              read)
{
  return is_update_of (o, change, read) && o->call[change] <= o->end[read];
}

static gboolean
must_count (const QuoOperations *o,
            guint32              change,
            guint32              read)
{
  return may_count (o, change, read) && o->outcome[change] == QUO_OUTCOME_OK
         && o->end[change] < o->call[read];
}

static gboolean
may_be_undone (const QuoOperations *o,
               guint32              change,
               guint32              read)
{
  for (guint32 i = 0; i < o->n; i++)
    if (may_count (o, i, read) && o->argument[i] == o->argument[change]
        && o->kind[i] != o->kind[change] && o->end[i] >= o->call[change])
      return TRUE;

  return FALSE;
}

/* The elements of a read and of the initial state. */
typedef struct
{
  QuoIndex elements;
  gint64  *surplus; /* by element: occurrences in the read, less those in the initial state */
  gboolean has_duplicates;
  guint32  n_read;  /* the elements of the read come first */
} Tally;

static void
tally_init (Tally      *self,
            QuoHistory *history,
            guint32     read)
{
  guint32 n, n_initial;
  const QuoValue *values = quo_elements_read (history, read, &n);
  const QuoValue *initial = quo_initial_elements (
    history, quo_history_operations (history)->key[read], &n_initial);

  quo_index_init (&self->elements, n + n_initial);
  self->surplus = g_new0 (gint64, n + n_initial + 1);
  for (guint32 i = 0; i < n; i++)
    self->surplus[quo_index_add (&self->elements, values[i])]++;
  self->n_read = self->elements.n;
  self->has_duplicates = self->n_read < n;
  for (guint32 i = 0; i < n_initial; i++)
    self->surplus[quo_index_add (&self->elements, initial[i])]--;
}

static void
tally_clear (Tally *self)
{
  quo_index_clear (&self->elements);
  g_free (self->surplus);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Tally, tally_clear)

static void
find_in_set (QuoHistory *history,
             guint32     read,
             QuoBudget  *budget,
             GArray     *missed)
{
  const QuoOperations *o = quo_history_operations (history);
  g_auto (Tally) tally;

  tally_init (&tally, history, read);
  for (guint32 i = 0; i < read; i++)
    if (must_count (o, i, read)
        && (quo_index_find (&tally.elements, o->argument[i]) < tally.n_read)
             == (o->kind[i] == QUO_OPERATION_REMOVE)
        && quo_budget_spend (budget, o->n / 16) && !may_be_undone (o, i, read))
      g_array_append_val (missed, i);
}

static int
compare_ends (gconstpointer a,
              gconstpointer b,
              gpointer      end)
{
  return quo_compare_numbers ((const guint32 *) end + *(const guint32 *) a,
                              (const guint32 *) end + *(const guint32 *) b);
}

/* Of several appends of one value, the read is taken to show those that completed first. */
static void
find_in_list (QuoHistory *history,
              guint32     read,
              GArray     *missed)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) done = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_auto (Tally) tally;

  tally_init (&tally, history, read);
  for (guint32 i = 0; i < read; i++)
    if (must_count (o, i, read))
      g_array_append_val (done, i);
  g_array_sort_with_data (done, compare_ends, (gpointer) o->end);
  for (guint i = 0; i < done->len; i++)
    {
      guint32 append = g_array_index (done, guint32, i);
      guint32 element = quo_index_find (&tally.elements, o->argument[append]);

      if (element == QUO_NO_INDEX || tally.surplus[element]-- <= 0)
        g_array_append_val (missed, append);
    }
}

/* Every difference from the initial state needs a change of its own. */
static gboolean
is_impossible_collection (QuoHistory *history,
                          guint32     read)
{
  const QuoOperations *o = quo_history_operations (history);
  g_auto (Tally) tally;

  tally_init (&tally, history, read);
  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 element = may_count (o, i, read) ? quo_index_find (&tally.elements, o->argument[i])
                                               : QUO_NO_INDEX;
      int effect = o->kind[i] == QUO_OPERATION_REMOVE ? -1 : 1;

      if (element != QUO_NO_INDEX && tally.surplus[element] * effect > 0)
        tally.surplus[element] -= effect;
    }
  for (guint32 i = 0; i < tally.elements.n; i++)
    if (tally.surplus[i] != 0)
      return TRUE;

  return tally.has_duplicates && quo_history_object (history, o->key[read]) == QUO_OBJECT_SET;
}

/* A change of a counter, and the sums that it can form with the later ones. */
typedef struct
{
  gint64   amount;
  gint64   low;
  gint64   high;
  gint64   divisor;
  gboolean is_miss; /* takes back an update that the read should show */
  gboolean is_taken;
} Term;

/* A read may miss @n_missed of the updates that completed more than @age before it. */
typedef struct
{
  QuoTime age;
  guint   n_missed;
} Bound;

static const Bound no_bound = { G_MAXINT64, 0 };

static gint64
gcd (gint64 a,
     gint64 b)
{
  return b == 0 ? a : gcd (b, a % b);
}

static Term *
prepend_term (Term     *first,
              gint64    amount,
              gboolean  is_miss)
{
  if (amount == 0)
    return first;
  first[-1] = (Term) { amount, first->low + MIN (amount, 0), first->high + MAX (amount, 0),
                       gcd (ABS (amount), first->divisor), is_miss, FALSE };

  return first - 1;
}

static gboolean
is_due (const QuoOperations *o,
        guint32              change,
        guint32              read,
        QuoTime              age)
{
  return must_count (o, change, read)
         && MAX (o->called_at[read] - o->returned_at[change], QUO_AGE_MIN) > age;
}

/* Subset sum by backtracking, from the sum of the updates that are due. Of the others, older ones
 * are taken first, as a read is likely to show them. The misses come last. */
static gboolean
is_impossible_sum (QuoHistory *history,
                   guint32     read,
                   gboolean    is_real_time,
                   Bound       bound,
                   QuoBudget  *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree Term *terms = g_new (Term, o->n + 1);
  gint64 rest = quo_counter_amount (history, read);
  Term *first = &terms[o->n];
  guint n_missed = 0;

  *first = (Term) { 0 };
  for (guint32 i = 0; i < o->n; i++)
    if (is_due (o, i, read, bound.age))
      {
        rest -= quo_counter_amount (history, i);
        if (bound.n_missed > 0)
          first = prepend_term (first, -quo_counter_amount (history, i), TRUE);
      }
  for (guint32 i = o->n; i-- > 0;)
    if ((is_real_time ? may_count (o, i, read) : is_update_of (o, i, read))
        && !is_due (o, i, read, bound.age))
      first = prepend_term (first, quo_counter_amount (history, i), FALSE);
  for (Term *term = first; rest != 0; term++)
    {
      term->is_taken = term->low <= rest && rest <= term->high && rest % term->divisor == 0
                       && (!term->is_miss || n_missed < bound.n_missed);
      if (term->is_taken)
        {
          rest -= term->amount;
          n_missed += term->is_miss;
          continue;
        }
      while (term > first && !term->is_taken)
        term--;
      if (!term->is_taken)
        return TRUE;
      if (!quo_budget_spend (budget, 1))
        break;
      term->is_taken = FALSE;
      rest += term->amount;
      n_missed -= term->is_miss;
    }

  return FALSE;
}

/* Whether no subset of the changes that may precede @read produces its result. FALSE if the
 * budget runs out. */
gboolean
quo_is_impossible_read (QuoHistory *history,
                        guint32     read,
                        QuoBudget  *budget)
{
  const QuoOperations *o = quo_history_operations (history);

  if (o->kind[read] != QUO_OPERATION_READ || o->result[read] == QUO_VALUE_UNKNOWN)
    return FALSE;

  return quo_history_object (history, o->key[read]) == QUO_OBJECT_COUNTER
           ? is_impossible_sum (history, read, TRUE, no_bound, budget)
           : is_impossible_collection (history, read);
}

/* Whether @read returned a counter value that no subset of the updates produces. Updates that
 * began after @read count unless @is_real_time. FALSE if the budget runs out. */
gboolean
quo_is_impossible_count (QuoHistory *history,
                         guint32     read,
                         gboolean    is_real_time,
                         QuoBudget  *budget)
{
  const QuoOperations *o = quo_history_operations (history);

  if (o->kind[read] != QUO_OPERATION_READ || o->result[read] == QUO_VALUE_UNKNOWN
      || quo_history_object (history, o->key[read]) != QUO_OBJECT_COUNTER
      || quo_history_parts (history)->n > 0)
    return FALSE;
  for (guint32 i = 0; i < o->n; i++)
    if (is_update_of (o, i, read) && o->kind[i] != QUO_OPERATION_INCREMENT
        && o->kind[i] != QUO_OPERATION_DECREMENT)
      return FALSE;

  return is_impossible_sum (history, read, is_real_time, no_bound, budget);
}

/* Whether @read of a counter must have missed more than @n_max updates that are older than @age.
 * FALSE if the budget runs out. */
gboolean
quo_is_stale_count (QuoHistory *history,
                    guint32     read,
                    guint       n_max,
                    QuoTime     age,
                    QuoBudget  *budget)
{
  const QuoOperations *o = quo_history_operations (history);

  /* Most reads miss nothing, which is quicker to find. */
  return o->kind[read] == QUO_OPERATION_READ && o->result[read] != QUO_VALUE_UNKNOWN
         && is_impossible_sum (history, read, TRUE, (Bound) { age, 0 }, budget)
         && (n_max == 0 || is_impossible_sum (history, read, TRUE, (Bound) { age, n_max }, budget));
}

static int
compare_ages (gconstpointer a,
              gconstpointer b)
{
  QuoTime x = *(const QuoTime *) a;
  QuoTime y = *(const QuoTime *) b;

  return (x > y) - (x < y);
}

/* The smallest bound on age that @read of a counter meets: it must have missed an update of that
 * age or older. QUO_AGE_NONE if no updates produce its result, or if the budget runs out. */
QuoTime
quo_count_age (QuoHistory *history,
               guint32     read,
               QuoBudget  *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) ages = NULL;
  guint low = 0;
  guint high;

  quo_budget_spend (budget, o->n / 4);
  if (!quo_is_stale_count (history, read, 0, G_MININT64, budget))
    return budget->n_left > 0 ? QUO_AGE_FRESH : QUO_AGE_NONE;
  ages = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  for (guint32 i = 0; i < o->n; i++)
    if (must_count (o, i, read))
      {
        QuoTime age = MAX (o->called_at[read] - o->returned_at[i], QUO_AGE_MIN);

        g_array_append_val (ages, age);
      }
  g_array_sort (ages, compare_ages);
  /* Most stale reads miss only recent updates, so the search starts with small bounds. */
  for (high = ages->len; low < high && quo_budget_spend (budget, o->n / 16);)
    {
      guint middle = MIN (2 * low, (low + high) / 2);

      if (quo_is_stale_count (history, read, 0, g_array_index (ages, QuoTime, middle), budget))
        low = middle + 1;
      else
        high = middle;
    }

  return budget->n_left > 0 && low < ages->len ? g_array_index (ages, QuoTime, low) : QUO_AGE_NONE;
}

static int
compare_sizes (gconstpointer a,
               gconstpointer b,
               gpointer      history)
{
  gint64 x = ABS (quo_counter_amount (history, *(const guint32 *) a));
  gint64 y = ABS (quo_counter_amount (history, *(const guint32 *) b));

  return (x < y) - (x > y);
}

/* The fewest changes that close the gap are the greatest ones.
 * @sign: 1 for missed increments, -1 for missed decrements */
static void
find_in_counter (QuoHistory *history,
                 guint32     read,
                 int         sign,
                 GArray     *missed)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) done = g_array_new (FALSE, FALSE, sizeof (guint32));
  gint64 gap = -sign * quo_counter_amount (history, read);

  for (guint32 i = 0; i < o->n; i++)
    {
      gint64 amount = may_count (o, i, read) ? sign * quo_counter_amount (history, i) : 0;

      if (amount < 0 || must_count (o, i, read))
        gap += amount;
      if (amount > 0 && must_count (o, i, read))
        g_array_append_val (done, i);
    }
  /* One update that closes the gap exactly is the likeliest, and of those the latest. */
  for (guint i = done->len; i-- > 0 && gap > 0;)
    if (sign * quo_counter_amount (history, g_array_index (done, guint32, i)) == gap)
      {
        g_array_append_val (missed, g_array_index (done, guint32, i));
        return;
      }
  if (gap > 0)
    g_array_sort_with_data (done, compare_sizes, history);
  for (guint i = 0; i < done->len && gap > 0; i++)
    {
      g_array_append_val (missed, g_array_index (done, guint32, i));
      gap -= sign * quo_counter_amount (history, g_array_index (done, guint32, i));
    }
}

/* Whether the history has only sets, lists that grow, and counters. */
gboolean
quo_missed_is_defined (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      QuoObject object = quo_history_object (history, o->key[i]);

      if ((object != QUO_OBJECT_SET && object != QUO_OBJECT_LIST
           && object != QUO_OBJECT_COUNTER)
          || o->kind[i] == QUO_OPERATION_WRITE || o->kind[i] == QUO_OPERATION_TRANSACTION
          || o->kind[i] == QUO_OPERATION_CAS || o->kind[i] == QUO_OPERATION_DIFFERS
          || (o->kind[i] == QUO_OPERATION_REMOVE && object != QUO_OBJECT_SET))
        return FALSE;
    }

  return TRUE;
}

/* Returns: (transfer full) (element-type guint32): changes that had returned before @read
 * began, and whose effect it lacks. Some may be missing when the budget has run out. */
GArray *
quo_missed_changes (QuoHistory *history,
                    guint32     read,
                    QuoBudget  *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  GArray *missed = g_array_new (FALSE, FALSE, sizeof (guint32));

  if (o->kind[read] != QUO_OPERATION_READ || o->result[read] == QUO_VALUE_UNKNOWN
      || !quo_budget_spend (budget, o->n / 4))
    return missed;
  if (quo_history_object (history, o->key[read]) == QUO_OBJECT_SET)
    find_in_set (history, read, budget, missed);
  else if (quo_history_object (history, o->key[read]) == QUO_OBJECT_LIST)
    find_in_list (history, read, missed);
  else
    for (int sign = -1; sign <= 1; sign += 2)
      find_in_counter (history, read, sign, missed);

  return missed;
}
