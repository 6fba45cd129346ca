/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Classifies, names and counts anomalies.
 *
 * Source: Adya, Weak Consistency, 1999, chapters 3 and 4; Kingsbury and Alvaro, Elle, VLDB 2020.
 */

#include "check/explain/anomaly.h"

#include "base/gettext.h"
#include "check/explain/explanation-private.h"

#include <string.h>

/* Setting invalid reads aside can expose others, in the next longest list. */
#define N_ROUNDS_MAX 4

/* Each name is given as a title, and as it appears within a sentence. */
static const struct
{
  const char *id;
  QuoAnomalyName name;
} names[] = {
  { "G0", { N_ ("Write cycle"), N_ ("write cycle") } },
  { "G1a", { N_ ("Aborted read"), N_ ("aborted read") } },
  { "G1b", { N_ ("Intermediate read"), N_ ("intermediate read") } },
  { "G1c", { N_ ("Circular information flow"), N_ ("circular information flow") } },
  { "G-single", { N_ ("Read skew"), N_ ("read skew") } },
  { "G-nonadjacent", { N_ ("Long fork"), N_ ("long fork") } },
  { "G2-item", { N_ ("Write skew"), N_ ("write skew") } },
  { "G2", { N_ ("Anti-dependency cycle"), N_ ("anti-dependency cycle") } },
  { "lost-update", { N_ ("Lost update"), N_ ("lost update") } },
  { "non-repeatable-read", { N_ ("Non-repeatable read"), N_ ("non-repeatable read") } },
  { "no-write-order", { N_ ("No valid write order"), N_ ("no valid write order") } },
  { "internal", { N_ ("Internal inconsistency"), N_ ("internal inconsistency") } },
  { "future-read", { N_ ("Future read"), N_ ("future read") } },
  { "thin-air", { N_ ("Thin-air read"), N_ ("thin-air read") } },
  { "duplicate-elements", { N_ ("Duplicate element"), N_ ("duplicate element") } },
  { "incompatible-order", { N_ ("Incompatible list orders"), N_ ("incompatible list orders") } },
  { "append-order", { N_ ("Skipped or reordered append"), N_ ("skipped or reordered append") } },
  { "aborted-read", { N_ ("Aborted read"), N_ ("aborted read") } },
  { "stale-read", { N_ ("Stale read"), N_ ("stale read") } },
  { "lost-write", { N_ ("Lost acknowledged write"), N_ ("lost acknowledged write") } },
  { "non-monotonic-read", { N_ ("Non-monotonic read"), N_ ("non-monotonic read") } },
  { "conflicting-values", { N_ ("Conflicting values"), N_ ("conflicting values") } },
  { "impossible-result", { N_ ("Impossible result"), N_ ("impossible result") } },
  { "diverged", { N_ ("No convergence"), N_ ("no convergence") } },
  { "wrong-total", { N_ ("Wrong total"), N_ ("wrong total") } },
  { "nil-balance", { N_ ("Missing balance"), N_ ("missing balance") } },
  { "negative-value", { N_ ("Negative balance"), N_ ("negative balance") } },
};

static QuoAnomalyName
find_name (const char *id)
{
  for (guint i = 0; id != NULL && i < G_N_ELEMENTS (names); i++)
    if (g_str_equal (names[i].id, id))
      return (QuoAnomalyName){ _ (names[i].name.title), _ (names[i].name.name) };

  return (QuoAnomalyName){ _ ("No valid ordering"), _ ("no valid ordering") };
}

static guint
count_edges (const QuoVerdict *verdict, QuoEdgeKind kind)
{
  guint n = 0;

  for (guint32 i = 0; i < verdict->n_edges; i++)
    n += verdict->edges[i].kind == kind;

  return n;
}

/* Adya's class of a cycle, without a suffix. */
static const char *
class_of (const QuoVerdict *verdict)
{
  guint n_rw = count_edges (verdict, QUO_EDGE_RW);

  if (n_rw == 0)
    return count_edges (verdict, QUO_EDGE_WR) == 0 ? "G0" : "G1c";
  if (n_rw == 1)
    return "G-single";
  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].kind == QUO_EDGE_RW
        && verdict->edges[(i + 1) % verdict->n_edges].kind == QUO_EDGE_RW)
      return "G2-item";

  return "G-nonadjacent";
}

/* A common name describes one shape of cycle, whereas Adya's class covers many. */
static const char *
shape_of (const QuoVerdict *verdict)
{
  guint n_rw = count_edges (verdict, QUO_EDGE_RW);
  guint n_wr = count_edges (verdict, QUO_EDGE_WR);
  guint n_ww = count_edges (verdict, QUO_EDGE_WW);
  const char *class = class_of (verdict);

  if (verdict->reason == QUO_REASON_NO_ORDER)
    return "no-write-order";
  if (n_rw == 1 && n_rw + n_wr + n_ww < verdict->n_edges)
    return "stale-read";
  if (n_rw == 1 && verdict->n_edges == 2 && verdict->edges[0].key == verdict->edges[1].key)
    return n_wr == 1 ? "non-repeatable-read" : "lost-update";
  if (n_rw <= 1 || n_rw == verdict->n_edges)
    return class;

  return n_rw == n_wr && n_ww == 0 && g_str_equal (class, "G-nonadjacent") ? class : "G2";
}

QuoAnomalyName
quo_name_anomaly (const QuoVerdict *verdict)
{
  gboolean is_cycle = verdict->n_edges > 1 && verdict->anomaly != NULL;

  return find_name (is_cycle && verdict->anomaly[0] == 'G' ? shape_of (verdict) : verdict->anomaly);
}

/**
 * quo_verdict_rename_anomaly:
 * @self: a violation whose sentence begins with the title of its anomaly
 * @id: the anomaly that evidence outside the history shows it to be
 */
void
quo_verdict_rename_anomaly (QuoVerdict *self, const char *id)
{
  const char *title = quo_name_anomaly (self).title;

  g_return_if_fail (g_str_has_prefix (self->sentence, title));

  g_autofree char *old = g_steal_pointer (&self->sentence);

  g_free (self->anomaly);
  self->anomaly = g_strdup (id);
  self->sentence = g_strconcat (quo_name_anomaly (self).title, old + strlen (title), NULL);
  self->name_length += strlen (self->sentence) - strlen (old);
}

/* Whether @verdict comes from a dependency graph, and not from a search for an order. */
gboolean
quo_has_dependencies (QuoHistory *history, const QuoVerdict *verdict)
{
  static const char *const own[] = { "lost-update",        "internal",     "duplicate-elements",
                                     "incompatible-order", "append-order", NULL };
  static const char *const shared[] = { "thin-air", "future-read", NULL };

  if (verdict->anomaly == NULL)
    return FALSE;
  if (!g_strv_contains (shared, verdict->anomaly))
    return verdict->anomaly[0] == 'G' || g_strv_contains (own, verdict->anomaly);

  return verdict->n_edges == 0
         && (quo_model_spec (verdict->model)->scope == QUO_SCOPE_TRANSACTIONS
             || (verdict->model == QUO_MODEL_LINEARIZABLE
                 && quo_history_operations (history)->n_parts[verdict->culprit] > 0));
}

/* Adds Adya's name, if @id is one: "read skew (G-single)". Without a valid write order there is
 * no single cycle to classify. */
char *
quo_label_anomaly (const char *name, const char *id)
{
  QuoAnomalyName unordered = find_name ("no-write-order");

  if (id == NULL || id[0] != 'G' || g_str_equal (name, unordered.name)
      || g_str_equal (name, unordered.title))
    return g_strdup (name);

  gboolean is_of_session = g_str_has_suffix (id, "-process");

  if (!is_of_session && !g_str_has_suffix (id, "-realtime"))
    return g_strdup_printf ("%s (%s)", name, id);

  g_autofree char *class = g_strndup (id, (gsize) (strrchr (id, '-') - id));

  /* Translators: an anomaly, and its class, such as G-single. */
  return g_strdup_printf (is_of_session ? _ ("%s (%s, given the session order)")
                                        : _ ("%s (%s, given the real-time order)"),
                          name, class);
}

/* Returns the id of the verdict's cycle. One that assumes a write order gets the widest class
 * that the model forbids, because another order may give another cycle. */
char *
quo_classify_cycle (QuoHistory *history, const QuoVerdict *verdict)
{
  const QuoEdge *edges = verdict->edges;
  const char *class = class_of (verdict);

  if (verdict->n_edges == 2 && edges[0].key == edges[1].key
      && count_edges (verdict, QUO_EDGE_WW) == 1 && count_edges (verdict, QUO_EDGE_RW) == 1
      && quo_find_common_read (history, edges[0].from, edges[0].to, edges[0].key) != QUO_NO_STEP)
    return g_strdup ("lost-update");

  if (verdict->reason == QUO_REASON_NO_ORDER)
    {
      QuoIsolation level = quo_isolation_of (history, verdict->model);

      class = level < QUO_LEVEL_SESSION_PREFIX ? "G-single"
              : level < QUO_LEVEL_SERIALIZABLE ? "G-nonadjacent"
                                               : "G2-item";
    }

  return g_strconcat (class,
                      count_edges (verdict, QUO_EDGE_REAL_TIME) > 0 ? "-realtime"
                      : count_edges (verdict, QUO_EDGE_SESSION) > 0 ? "-process"
                                                                    : "",
                      NULL);
}

static void
tally (GArray *counts, const QuoVerdict *verdict)
{
  QuoAnomalyCount first = { NULL, quo_name_anomaly (verdict).name, 1 };

  for (guint i = 0; i < counts->len; i++)
    {
      QuoAnomalyCount *count = &g_array_index (counts, QuoAnomalyCount, i);

      if (g_str_equal (count->id, verdict->anomaly) && g_str_equal (count->name, first.name))
        {
          count->count++;
          return;
        }
    }
  first.id = g_strdup (verdict->anomaly);
  g_array_append_val (counts, first);
}

/* Counts each transaction with an invalid read once, and forgets what it read.
 * Returns whether there was any. */
static gboolean
count_misreads (QuoHistory *history, QuoIsolation level, GArray *counts)
{
  const QuoOperations *o = quo_history_operations (history);
  g_auto (QuoTransactions) transactions;
  g_auto (QuoIndex) readers;

  quo_transactions_init (&transactions, level, history);
  quo_index_init (&readers, 0);
  for (guint i = 0; i < transactions.misreads->len; i++)
    {
      const QuoMisread *misread = &g_array_index (transactions.misreads, QuoMisread, i);
      guint32 n = readers.n;

      if (misread->from > level || quo_index_add (&readers, misread->reader) < n)
        continue;
      tally (counts, &(QuoVerdict){ .anomaly = (char *) misread->anomaly });
      for (guint32 k = 0; k < o->n_parts[misread->reader]; k++)
        quo_history_set_part_result (history, o->first_part[misread->reader] + k,
                                     QUO_VALUE_UNKNOWN);
    }

  return readers.n > 0;
}

/* A copy in which every operation is a transaction, whose results can be forgotten. */
QuoHistory *
quo_copy_as_transactions (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoHistory *copy = quo_history_new_like (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      quo_history_call (copy, &(QuoCall){ .process = o->process[i],
                                          .kind = QUO_OPERATION_TRANSACTION,
                                          .rank = o->call[i],
                                          .time = o->called_at[i] });
      for (guint32 k = 0; k < quo_count_steps (history, i); k++)
        {
          QuoTransactionStep step = quo_step_at (history, i, k);
          gboolean is_read = step.kind == QUO_OPERATION_READ;

          quo_history_add_part (copy, step.kind, step.key, is_read ? QUO_VALUE_NONE : step.value,
                                is_read ? step.value : QUO_VALUE_UNKNOWN);
        }
      quo_history_return (copy, i,
                          &(QuoReturn){ o->outcome[i], QUO_VALUE_UNKNOWN, o->end[i],
                                        o->returned_at[i], o->return_event[i] });
    }

  return copy;
}

static int
compare_counts (gconstpointer a, gconstpointer b)
{
  return quo_compare_numbers (&((const QuoAnomalyCount *) b)->count,
                              &((const QuoAnomalyCount *) a)->count);
}

/* Counts the transactions with invalid reads, and then cycles that share no transaction. The
 * counts are lower bounds. */
void
quo_count_anomalies (QuoHistory *history,
                     const QuoVerdict *verdict,
                     QuoBudget *budget,
                     GArray *counts)
{
  QuoIsolation level = quo_isolation_of (history, verdict->model);
  g_autoptr (QuoHistory) copy = quo_copy_as_transactions (history);
  g_autoptr (GPtrArray) cycles = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  g_auto (QuoFinding) finding;

  quo_finding_init (&finding);
  finding.cycles = cycles;
  for (guint i = 0; i < N_ROUNDS_MAX && verdict->n_edges < 2; i++)
    if (!count_misreads (copy, level, counts))
      break;
  if (verdict->n_edges < 2 || verdict->reason == QUO_REASON_CYCLE)
    quo_search_level (copy, level, budget, &finding);
  for (guint i = 0; i < cycles->len; i++)
    {
      const GArray *edges = cycles->pdata[i];
      QuoVerdict cycle = { .model = verdict->model,
                           .reason = QUO_REASON_CYCLE,
                           .edges = (gpointer) edges->data,
                           .n_edges = edges->len };
      g_autofree char *id = quo_classify_cycle (copy, &cycle);

      cycle.anomaly = id;
      tally (counts, &cycle);
    }
  if (counts->len == 0)
    tally (counts, verdict);
  g_array_sort (counts, compare_counts);
}
