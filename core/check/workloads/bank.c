/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Jepsen's bank workload. Transfers preserve the total, so under snapshot isolation or repeatable
 * read every read of all accounts has the same one. Weaker levels permit lost updates, which
 * change it. Equal totals prove no level above read uncommitted; only an order of the transactions
 * does.
 */

#include "check/workloads/bank.h"

#include "base/each.h"
#include "base/gettext.h"
#include "check/sums.h"
#include "check/workloads/workload-private.h"
#include "history/origin.h"

#include <inttypes.h>

gboolean
quo_is_bank (QuoHistory *history)
{
  return quo_history_conventions (history)->choice[QUO_CONVENTION_WORKLOAD] == QUO_WORKLOAD_BANK;
}

static gint64
total_of (QuoHistory *history, guint32 read)
{
  const QuoOperations *o = quo_history_operations (history);
  guint64 total = 0;

  for (guint32 i = 0; i < o->n_parts[read]; i++)
    total += quo_bank_amount (history, o->first_part[read] + i);

  return (gint64) total;
}

static QuoVerdict *
violate (QuoModel model, const char *anomaly, guint32 read, guint32 other, char *sentence)
{
  QuoVerdict *verdict = quo_verdict_new (model, QUO_VERDICT_VIOLATED, QUO_REASON_NO_ORDER);
  const guint32 operations[] = { MIN (read, other), MAX (read, other) };

  g_free (verdict->sentence);
  verdict->sentence = sentence;
  verdict->anomaly = g_strdup (anomaly);
  verdict->culprit = read;
  verdict->operations = g_memdup2 (operations, sizeof operations);
  verdict->n_operations = read == other ? 1 : 2;

  return verdict;
}

static QuoVerdict *
check_total (QuoHistory *history, QuoModel model, guint32 read, guint32 reference)
{
  g_autofree char *reader = NULL;
  g_autofree char *other = NULL;
  g_autofree char *found = NULL;
  g_autofree char *expected = NULL;

  if (total_of (history, read) == total_of (history, reference))
    return NULL;
  reader = quo_workload_name_operation (history, read);
  other = quo_workload_name_operation (history, reference);
  found = g_strdup_printf ("%" G_GINT64_FORMAT, total_of (history, read));
  expected = g_strdup_printf ("%" G_GINT64_FORMAT, total_of (history, reference));

  return violate (
    model, "wrong-total", read, reference,
    g_strdup_printf (_ ("Wrong total: %s read balances that sum to %s, but %s read a total of %s"),
                     reader, found, other, expected));
}

static QuoVerdict *
check_initial_total (QuoHistory *history, QuoModel model, guint32 read)
{
  const QuoParts *parts = quo_history_parts (history);
  g_autoptr (GHashTable) accounts = g_hash_table_new (NULL, NULL);
  g_autofree char *reader = quo_workload_name_operation (history, read);
  g_autofree char *found = g_strdup_printf ("%" G_GINT64_FORMAT, total_of (history, read));
  g_autofree char *expected = NULL;
  guint64 total = 0;

  for (guint32 i = 0; i < parts->n; i++)
    if (g_hash_table_add (accounts, GUINT_TO_POINTER (parts->key[i])))
      total += quo_bank_initial (history, parts->key[i]);
  if ((gint64) total == total_of (history, read))
    return NULL;
  expected = g_strdup_printf ("%" G_GINT64_FORMAT, (gint64) total);

  return violate (model, "wrong-total", read, read,
                  g_strdup_printf (_ ("Wrong total: %s read balances that sum to %s, but the "
                                      "initial balances sum to %s"),
                                   reader, found, expected));
}

/* Returns the first part of @read with a missing or forbidden balance, or G_MAXUINT32. */
static guint32
find_wrong_balance (QuoHistory *history, guint32 read, gboolean may_overdraw)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);

  for (guint32 i = o->first_part[read]; i < o->first_part[read] + o->n_parts[read]; i++)
    if (parts->result[i] == QUO_VALUE_NONE
        || (!may_overdraw && quo_history_text (history, parts->result[i])[0] == '-'))
      return i;

  return G_MAXUINT32;
}

static QuoVerdict *
check_balances (QuoHistory *history, QuoModel model, guint32 read, gboolean may_overdraw)
{
  const QuoParts *parts = quo_history_parts (history);
  guint32 part = find_wrong_balance (history, read, may_overdraw);

  if (part == G_MAXUINT32)
    return NULL;

  const char *account = quo_history_text (history, parts->key[part]);
  g_autofree char *reader = quo_workload_name_operation (history, read);

  if (parts->result[part] == QUO_VALUE_NONE)
    return violate (model, "nil-balance", read, read,
                    g_strdup_printf (_ ("Missing balance: %s read nil for account %s"), reader,
                                     account));

  return violate (model, "negative-value", read, read,
                  g_strdup_printf (_ ("Negative balance: %s read %s for account %s; use "
                                      "--negative-balances yes if overdrafts are allowed"),
                                   reader, quo_history_text (history, parts->result[part]),
                                   account));
}

/* Returns a read with the total that a majority of reads has (Boyer and Moore), or else @first. */
static guint32
find_reference (QuoHistory *history, guint32 first)
{
  guint32 reference = first, lead = 0;
  gint64 margin = 0;

  for (guint32 i = first; i < quo_history_operations (history)->n; i++)
    {
      if (!quo_bank_is_read (history, i))
        continue;
      if (lead == 0)
        reference = i;
      lead = total_of (history, i) == total_of (history, reference) ? lead + 1 : lead - 1;
    }

  for (guint32 i = first; i < quo_history_operations (history)->n; i++)
    if (quo_bank_is_read (history, i))
      margin += total_of (history, i) == total_of (history, reference) ? 1 : -1;

  return margin > 0 ? reference : first;
}

/* A wrong total is reported first, because it does not depend on a convention. */
static QuoVerdict *
check_reads (QuoHistory *history, QuoModel model)
{
  guint32 n = quo_history_operations (history)->n;
  QuoVerdict *verdict = NULL;
  guint32 first = 0, reference;

  while (first < n && !quo_bank_is_read (history, first))
    first++;
  /* A missing balance would pass for a wrong total. */
  for (guint32 i = first; i < n && verdict == NULL; i++)
    if (quo_bank_is_read (history, i))
      verdict = check_balances (history, model, i, TRUE);
  if (verdict == NULL && first < n && quo_bank_has_initial (history))
    verdict = check_initial_total (history, model, first);
  reference = quo_bank_has_initial (history) ? first : find_reference (history, first);
  for (guint32 i = first; i < n && verdict == NULL; i++)
    if (quo_bank_is_read (history, i))
      verdict = check_total (history, model, i, reference);
  if (quo_history_conventions (history)->choice[QUO_CONVENTION_NEGATIVE_BALANCES]
      == QUO_READING_YES)
    return verdict;
  for (guint32 i = 0; i < n && verdict == NULL; i++)
    if (quo_bank_is_read (history, i))
      verdict = check_balances (history, model, i, FALSE);

  return verdict;
}

static void
report_violation (QuoHistory *history, const QuoVerdict *violation, QuoWorkloadVerdict *verdict)
{
  gboolean is_total = g_str_equal (violation->anomaly, "wrong-total");
  gboolean is_nil = g_str_equal (violation->anomaly, "nil-balance");

  if (!is_total)
    verdict->key
      = quo_history_parts (history)->key[find_wrong_balance (history, violation->culprit, is_nil)];
  quo_workload_say (verdict, QUO_VERDICT_VIOLATED, g_intern_string (violation->anomaly), "%s",
                    violation->sentence);
  for (guint32 i = 0; i <= violation->n_operations; i++)
    {
      guint32 read = i == 0 ? violation->culprit : violation->operations[i - 1];

      quo_workload_show (verdict, read,
                         is_total ? g_strdup_printf (_ ("total %" PRId64), total_of (history, read))
                                  : NULL);
    }
}

/* The checker of jepsen.tests.bank, which knows the total from the options of the test. */
void
quo_check_totals (QuoHistory *history, QuoWorkloadVerdict *verdict)
{
  g_autoptr (QuoVerdict) violation = check_reads (history, QUO_MODEL_SNAPSHOT_ISOLATION);
  gint64 lowest = G_MAXINT64, highest = G_MININT64;
  guint n = 0;

  for (guint32 i = 0; i < quo_history_operations (history)->n; i++)
    if (quo_bank_is_read (history, i))
      {
        n++;
        lowest = MIN (lowest, total_of (history, i));
        highest = MAX (highest, total_of (history, i));
      }
  if (violation != NULL)
    report_violation (history, violation, verdict);
  if (n == 0)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s", _ ("No read succeeded"));
  else if (lowest == highest)
    quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("Reads: %u, each with a total of %" PRId64), n, lowest);
  else
    quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("Reads: %u, with totals from %" PRId64 " to %" PRId64), n, lowest,
                      highest);
  if (n > 0 && !quo_bank_has_initial (history))
    quo_assumptions_add (&verdict->assumptions, "initial",
                         _ ("The expected total is inferred from the reads."));
  quo_workload_count (verdict, "read-count", n);
}

/* Whether every balance in the parts @members of one account differs from its initial or first
 * balance by some of its transfers, even failed ones. */
static gboolean
is_account_explained (QuoHistory *history, const guint32 *members, guint32 n)
{
  const QuoParts *parts = quo_history_parts (history);
  g_autoptr (GArray) amounts = g_array_new (FALSE, FALSE, sizeof (gint64));
  g_autoptr (GArray) balances = g_array_new (FALSE, FALSE, sizeof (gint64));
  g_autoptr (GArray) sums = NULL;
  gboolean has_initial = quo_history_initial (history, parts->key[*members]) != QUO_VALUE_NONE;
  gboolean is_exact;

  for (guint32 i = 0; i < n; i++)
    {
      gint64 amount = (gint64) quo_bank_amount (history, members[i]);

      /* Larger amounts could overflow. */
      if (amount > G_MAXINT64 / 4 / n || amount < G_MININT64 / 4 / n)
        return FALSE;
      if (parts->kind[members[i]] != QUO_OPERATION_READ)
        g_array_append_vals (amounts, (gint64[]){ amount, -amount }, has_initial ? 1 : 2);
      else if (parts->result[members[i]] != QUO_VALUE_UNKNOWN)
        g_array_append_val (balances, amount);
    }
  sums = quo_subset_sums (0, amounts, &is_exact);
  quo_each (const gint64, balance, balances)
    if (!quo_sums_contain (sums, (gint64) ((guint64) *balance
                                           - (has_initial
                                                ? quo_bank_initial (history, parts->key[*members])
                                                : (guint64) g_array_index (balances, gint64, 0)))))
      return FALSE;

  return is_exact;
}

/* Read uncommitted requires only one order of the transfers, which commute, and no invented value. */
static gboolean
is_read_uncommitted (QuoHistory *history)
{
  const QuoParts *parts = quo_history_parts (history);
  g_autofree guint32 *account_of = g_new (guint32, parts->n + 1);
  g_autofree guint32 *starts = NULL;
  g_autofree guint32 *members = NULL;
  g_auto (QuoIndex) accounts = { 0 };

  quo_index_init (&accounts, 0);
  for (guint32 i = 0; i < parts->n; i++)
    account_of[i] = quo_index_add (&accounts, parts->key[i]);
  quo_group (account_of, parts->n, accounts.n, &starts, &members);
  for (guint32 i = 0; i < accounts.n; i++)
    if (!is_account_explained (history, members + starts[i], starts[i + 1] - starts[i]))
      return FALSE;

  return TRUE;
}

/* Without real time, a read may see an old snapshot. Recent ones are tried first. */
static GArray *
find_order (QuoHistory *history, QuoModel model, QuoBudget *budget)
{
  static const guint32 slacks[] = { 0, 64, 1024, G_MAXUINT32 };
  guint n = quo_model_implies (model, QUO_MODEL_LINEARIZABLE) ? 1 : G_N_ELEMENTS (slacks);
  GArray *order = NULL;

  for (guint i = 0; i < n && order == NULL; i++)
    {
      QuoBudget share = { budget->n_left / (n - i), budget->is_cancelled };

      budget->n_left -= share.n_left;
      order
        = quo_bank_find_order (history, slacks[i], model == QUO_MODEL_SESSION_SERIALIZABLE, &share);
      budget->n_left += share.n_left;
    }

  return order;
}

static QuoVerdict *
undecided (QuoModel model, QuoReason reason, const char *sentence)
{
  QuoVerdict *verdict = quo_verdict_new (model, QUO_VERDICT_UNDECIDED, reason);

  g_free (verdict->sentence);
  verdict->sentence = g_strdup (sentence);

  return verdict;
}

QuoVerdict *
quo_check_bank (QuoHistory *history, QuoModel model, QuoBudget *budget)
{
  gboolean is_real_time = quo_model_implies (model, QUO_MODEL_LINEARIZABLE);
  g_autoptr (QuoVerdict) violation = check_reads (history, model);
  QuoVerdict *verdict;
  GArray *order;

  if (violation != NULL
      && (is_real_time || quo_model_implies (model, QUO_MODEL_SNAPSHOT_ISOLATION)
          || quo_model_implies (model, QUO_MODEL_REPEATABLE_READ)))
    return g_steal_pointer (&violation);
  if (violation != NULL
      || (!is_real_time && quo_model_spec (model)->scope != QUO_SCOPE_TRANSACTIONS))
    return undecided (model, QUO_REASON_NOT_DEFINED,
                      _ ("The bank workload cannot detect violations of this model"));
  if (is_real_time && quo_history_is_untimed (history))
    return undecided (model, QUO_REASON_NO_TIMESTAMPS,
                      _ ("This model requires a real-time order of operations, which the "
                         "history does not record"));

  if (model == QUO_MODEL_READ_UNCOMMITTED && is_read_uncommitted (history))
    return quo_verdict_new (model, QUO_VERDICT_HOLDS, QUO_REASON_NONE);

  /* The levels below serializability inherit its order from quo_check_models(). */
  order = is_real_time || quo_model_implies (model, QUO_MODEL_SERIALIZABLE)
            ? find_order (history, model, budget)
            : NULL;
  if (order == NULL)
    return undecided (model, budget->n_left == 0 ? QUO_REASON_BUDGET : QUO_REASON_AMBIGUOUS,
                      is_real_time
                        ? _ ("All reads return the same total, but the search did not find a "
                             "serial order that respects real time")
                        : _ ("All reads return the same total, but the search did not find a "
                             "serial order that this model accepts"));
  verdict = quo_verdict_new (model, QUO_VERDICT_HOLDS, QUO_REASON_NONE);
  verdict->n_order = order->len;
  verdict->order = (guint32 *) (gpointer) g_array_free (order, FALSE);

  return verdict;
}
