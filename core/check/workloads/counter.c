/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The checker counter of jepsen.checker bounds every read by the additions that were acknowledged
 * before it and those that were attempted. Maelstrom's pn-counter examines only the final reads,
 * which must have every acknowledged addition and any subset of the indeterminate ones.
 */

#include "base/each.h"
#include "base/gettext.h"
#include "check/sums.h"
#include "check/workloads/workload-private.h"
#include "history/origin.h"

#include <inttypes.h>

/* Keys, or reads, that get a line of their own. */
#define N_LINES_MAX 3
/* Updates that are shown with a wrong read. The figure sums up the others. */
#define N_UPDATES_SHOWN 4

typedef struct
{
  QuoWorkloadVerdict *verdict; /* (nullable): then errors are only counted */
  guint n_reads;
  guint n_errors;
  guint n_lines;
  const QuoKeyOperations *unread; /* (nullable): the first key without a final read */
  QuoSumRange initials;           /* with which every read so far is within its bounds */
} Totals;

typedef struct
{
  guint32 rank;
  guint32 nth;
} Step;

static gboolean
is_read (const QuoOperations *o, guint32 operation)
{
  return o->kind[operation] == QUO_OPERATION_READ && o->result[operation] != QUO_VALUE_UNKNOWN;
}

/* Amounts are relative to this value. */
static gint64
initial_of (const QuoKeyOperations *key)
{
  return g_ascii_strtoll (quo_history_text (key->history,
                                            quo_history_own_initial (key->history, key->key)),
                          NULL, 10);
}

static char *
key_suffix (const QuoKeyOperations *key)
{
  g_autofree char *name = quo_history_key_text (key->history, key->key);

  return key->key != QUO_VALUE_NONE ? g_strdup_printf (" (%s)", name) : g_strdup ("");
}

/* The first wrong read is shown with the latest updates that it may have seen. */
static void
show_read (const QuoKeyOperations *key, guint32 read, QuoWorkloadVerdict *verdict)
{
  const QuoOperations *o = key->o;

  if (verdict->n_witnesses > 0)
    return;
  quo_workload_show (verdict, read, NULL);
  for (guint32 i = key->n; i-- > 0 && verdict->n_witnesses <= N_UPDATES_SHOWN;)
    {
      guint32 update = key->operations[i];
      gboolean counts
        = verdict->checker == QUO_CHECKER_PN_COUNTER || o->call[update] < o->end[read];

      if (counts && o->kind[update] != QUO_OPERATION_READ
          && o->outcome[update] != QUO_OUTCOME_REFUSED)
        quo_workload_show (verdict, update, NULL);
    }
}

static void
judge_read (const QuoKeyOperations *key, guint32 read, QuoSumRange bounds, Totals *totals)
{
  gint64 value = quo_counter_amount (key->history, read), initial = initial_of (key);

  totals->n_reads++;
  totals->initials.low = MAX (totals->initials.low, initial + value - bounds.high);
  totals->initials.high = MIN (totals->initials.high, initial + value - bounds.low);
  if ((value >= bounds.low && value <= bounds.high) || totals->n_errors++ >= N_LINES_MAX
      || totals->verdict == NULL)
    return;

  g_autofree char *reader = quo_workload_name_operation (key->history, read);
  g_autofree char *suffix = key_suffix (key);

  show_read (key, read, totals->verdict);
  if (bounds.low == bounds.high)
    quo_workload_say (totals->verdict, QUO_VERDICT_VIOLATED, "out-of-bounds",
                      _ ("Out of bounds: %s read %" PRId64 ", but the counter was %" PRId64 "%s"),
                      reader, initial + value, initial + bounds.low, suffix);
  else
    quo_workload_say (totals->verdict, QUO_VERDICT_VIOLATED, "out-of-bounds",
                      _ ("Out of bounds: %s read %" PRId64 ", but the counter was between %" PRId64
                         " and %" PRId64 "%s"),
                      reader, initial + value, initial + bounds.low, initial + bounds.high, suffix);
}

/* Jepsen refuses negative amounts. Here they widen the bounds in the other direction. */
static void
check_bounds (const QuoKeyOperations *key, Totals *totals)
{
  const QuoOperations *o = key->o;
  g_autoptr (GArray) steps = g_array_new (FALSE, FALSE, sizeof (Step));
  g_autofree QuoSumRange *at_call = g_new0 (QuoSumRange, key->n);
  QuoSumRange certain = { 0 }, possible = { 0 }; /* the sums of negative and positive amounts */

  for (guint32 i = 0; i < key->n; i++)
    {
      guint32 operation = key->operations[i];

      if (o->outcome[operation] != QUO_OUTCOME_REFUSED)
        g_array_append_val (steps, ((Step){ o->call[operation], i }));
      if (o->outcome[operation] == QUO_OUTCOME_OK)
        g_array_append_val (steps, ((Step){ o->end[operation], i }));
    }
  g_array_sort (steps, quo_compare_numbers);
  quo_each (const Step, step, steps)
    {
      guint32 operation = key->operations[step->nth];
      QuoSumRange *sums = step->rank == o->call[operation] ? &possible : &certain;

      if (o->kind[operation] != QUO_OPERATION_READ)
        {
          gint64 amount = quo_counter_amount (key->history, operation);

          *(amount < 0 ? &sums->low : &sums->high) += amount;
        }
      else if (sums == &possible)
        at_call[step->nth] = certain;
      else if (is_read (o, operation))
        judge_read (key, operation,
                    (QuoSumRange){ at_call[step->nth].high + possible.low,
                                   at_call[step->nth].low + possible.high },
                    totals);
    }
}

/* Without marks, a final read is the last operation of its process, and follows all additions. */
static GArray *
find_final_reads (const QuoKeyOperations *key, gboolean has_marks)
{
  const QuoOperations *o = key->o;
  GArray *reads = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (GHashTable) ended = g_hash_table_new (NULL, NULL);
  guint32 last_change = 0;

  for (guint32 i = 0; i < key->n; i++)
    {
      guint32 add = key->operations[i];

      if (o->kind[add] != QUO_OPERATION_READ)
        last_change
          = MAX (last_change, o->outcome[add] == QUO_OUTCOME_OK ? o->end[add] : o->call[add]);
    }
  for (guint32 i = key->n; i-- > 0;)
    {
      guint32 read = key->operations[i];
      gboolean is_last = g_hash_table_add (ended, GUINT_TO_POINTER (o->process[read]));

      if (is_read (o, read)
          && (has_marks ? quo_history_is_final (key->history, read)
                        : is_last && o->call[read] >= last_change))
        g_array_append_val (reads, read);
    }
  g_array_sort (reads, quo_compare_numbers);

  return reads;
}

/* Appends the @nth item of a list. */
static void
append_range (GString *list, guint nth, gint64 low, gint64 high)
{
  if (nth > QUO_N_LISTED_MAX)
    return;
  g_string_append (list, nth > 0 ? ", " : "");
  if (nth == QUO_N_LISTED_MAX)
    g_string_append (list, "…");
  else if (low == high)
    g_string_append_printf (list, "%" PRId64, low);
  else
    g_string_append_printf (list, _ ("%" PRId64 " to %" PRId64), low, high);
}

static void
check_final_reads (const QuoKeyOperations *key, gboolean has_marks, Totals *totals)
{
  gboolean is_exact;
  g_autoptr (GArray) reads = find_final_reads (key, has_marks);
  g_autoptr (GArray) sums = quo_counter_sums (key->history, key->operations, key->n, &is_exact);
  g_autoptr (GString) values = g_string_new (NULL);
  g_autoptr (GString) acceptable = g_string_new (NULL);
  g_autofree char *suffix = key_suffix (key);
  g_autofree char *culprit = NULL;
  gint64 initial = initial_of (key);
  guint n = 0;

  quo_each (const guint32, read, reads)
    {
      gint64 value = quo_counter_amount (key->history, *read);
      gboolean is_wrong = !quo_sums_contain (sums, value);

      append_range (values, n++, initial + value, initial + value);
      totals->n_errors += is_wrong ? 1 : 0;
      if (is_wrong && culprit == NULL && totals->verdict != NULL && totals->n_lines < N_LINES_MAX)
        {
          culprit = quo_workload_name_operation (key->history, *read);
          quo_workload_say (totals->verdict, QUO_VERDICT_VIOLATED, "wrong-final-read",
                            _ ("Wrong final read: %s read %" PRId64 "%s"), culprit, initial + value,
                            suffix);
          show_read (key, *read, totals->verdict);
          totals->n_lines++;
        }
    }
  totals->n_reads += n;
  if (n == 0 && totals->unread == NULL)
    totals->unread = key;
  if (n == 0 || totals->verdict == NULL)
    return;
  if (!is_exact && totals->verdict->kind == QUO_VERDICT_HOLDS)
    quo_workload_say (totals->verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("The indeterminate additions allow too many sums"));
  n = 0;
  quo_each (const QuoSumRange, range, sums)
    append_range (acceptable, n++, initial + range->low, initial + range->high);
  if (culprit != NULL && totals->verdict->note == NULL)
    totals->verdict->note = g_strdup_printf (_ ("Acceptable sums: %s"), acceptable->str);
  if (culprit != NULL || key->n == key->o->n)
    quo_workload_say (totals->verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("Final reads: %s. Acceptable sums: %s%s"), values->str, acceptable->str,
                      suffix);
}

/* A history that passes Maelstrom may have stale reads, and a text log does not mark final reads. */
static void
compare_with_maelstrom (const GArray *keys, QuoHistory *history, QuoWorkloadVerdict *verdict)
{
  Totals totals = { 0 };

  quo_each (const QuoKeyOperations, key, keys)
    check_final_reads (key, FALSE, &totals);
  if (totals.n_reads == 0 || totals.n_errors > 0)
    return;
  if (quo_history_assumes (history, "unmarked-final-reads"))
    verdict->kind = QUO_VERDICT_HOLDS;
  quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                    _ ("The last reads are correct, which is all that Maelstrom requires. Use "
                       "“--checker pn-counter” for its rule, or “--checker counter” for Jepsen's"));
}

/* Final reads alone fit some initial value whatever went wrong, so all reads must fit the guess. */
static void
guess_initial (const GArray *keys, QuoWorkloadVerdict *verdict)
{
  Totals totals = { .initials = { 0, G_MAXINT64 } };

  quo_each (const QuoKeyOperations, key, keys)
    check_bounds (key, &totals);
  if (totals.initials.low <= totals.initials.high)
    verdict->initial = g_strdup_printf ("%" G_GINT64_FORMAT, totals.initials.low);
}

void
quo_check_counters (const GArray *keys, gboolean is_chosen, QuoWorkloadVerdict *verdict)
{
  QuoHistory *history = g_array_index (keys, QuoKeyOperations, 0).history;
  const QuoOperations *o = quo_history_operations (history);
  gboolean has_marks = quo_history_has_final_reads (history);
  Totals totals = { verdict };

  if (!quo_counters_stay_within (history, NULL, o->n, G_MAXINT64 / 4))
    {
      quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                        _ ("A counter can be checked only if its values are integers whose sums "
                           "stay below 2^61 in magnitude"));
      return;
    }
  for (guint32 i = 0; i < o->n && !is_chosen; i++)
    if (has_marks || (o->kind[i] != QUO_OPERATION_READ && quo_counter_amount (history, i) < 0))
      verdict->checker = QUO_CHECKER_PN_COUNTER;

  gboolean is_final = verdict->checker == QUO_CHECKER_PN_COUNTER;

  quo_each (const QuoKeyOperations, key, keys)
    if (is_final)
      check_final_reads (key, has_marks, &totals);
    else
      check_bounds (key, &totals);
  if (totals.n_reads == 0)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      is_final ? _ ("No final read succeeded") : _ ("No read succeeded"));
  else if (!is_final || keys->len > 1)
    quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL, _ ("Reads: %u checked, %u wrong"),
                      totals.n_reads, totals.n_errors);
  if (totals.n_reads > 0 && totals.unread != NULL)
    {
      g_autofree char *suffix = key_suffix (totals.unread);

      quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s%s", _ ("No final read succeeded"),
                        suffix);
    }
  if (totals.n_errors > 0)
    guess_initial (keys, verdict);
  if (!is_final && !is_chosen && totals.n_errors > 0)
    compare_with_maelstrom (keys, history, verdict);
  quo_workload_count (verdict, "read-count", totals.n_reads);
  quo_workload_count (verdict, "error-count", totals.n_errors);
}
