/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Describes the dependencies between the transactions of a violation. */

#include "check/explain/explanation-private.h"

#include "base/gettext.h"
#include "history/classroom/classroom.h"

#include <stdlib.h>

/* A sentence about a longer cycle would not be read. */
#define N_EDGES_TOLD 4

typedef struct
{
  QuoHistory *history;
  const QuoVerdict *verdict;
  const QuoEdge *edge;
  const char *from; /* "T1" */
  const char *to;
  const char *key;
  const char *from_value;
  const char *to_value;
  gboolean is_list;
} Words;

static QuoValue
value_at (QuoHistory *history, guint32 transaction, guint32 step)
{
  return step != QUO_NO_STEP ? quo_step_at (history, transaction, step).value : QUO_VALUE_UNKNOWN;
}

/* Another transaction may append between two appends of @transaction, so an edge from it is
 * certain only for its first append. A register shows only the last write. */
static guint32
find_earlier_write (QuoHistory *history, guint32 transaction, QuoValue key)
{
  for (guint32 i = 0; i < quo_count_steps (history, transaction); i++)
    {
      QuoTransactionStep step = quo_step_at (history, transaction, i);

      if (step.kind == QUO_OPERATION_APPEND && step.key == key)
        return i;
    }

  return quo_find_write (history, transaction, key, QUO_VALUE_UNKNOWN);
}

static void
find_steps (QuoHistory *history, QuoDependency *self)
{
  const QuoEdge *edge = &self->edge;

  self->from_step = self->to_step = QUO_NO_STEP;
  if (edge->kind == QUO_EDGE_WR)
    {
      self->to_step = quo_find_read_of (history, edge->to, edge->from, edge->key);
      self->from_step = quo_find_write (history, edge->from, edge->key,
                                        value_at (history, edge->to, self->to_step));
    }
  else if (edge->kind > QUO_EDGE_WR)
    {
      self->from_step = edge->kind == QUO_EDGE_RW
                          ? quo_find_read_without (history, edge->from, edge->to, edge->key)
                          : find_earlier_write (history, edge->from, edge->key);
      self->to_step = quo_find_write (history, edge->to, edge->key, QUO_VALUE_UNKNOWN);
      /* The later version may repeat the value that was read. */
      if (edge->kind == QUO_EDGE_RW && self->from_step == QUO_NO_STEP)
        self->from_step = quo_find_read_of (history, edge->from, edge->to, edge->key);
    }
  self->from_value = value_at (history, edge->from, self->from_step);
  self->to_value = value_at (history, edge->to, self->to_step);
}

/* A committed read that shows the first append of a ww edge before the second, or without it. */
static guint32
find_witness (QuoHistory *history, const QuoDependency *dependency, QuoValue *ret_list)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 witness = QUO_NO_OPERATION;

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = 0; o->outcome[i] == QUO_OUTCOME_OK && k < quo_count_steps (history, i); k++)
      {
        QuoTransactionStep step = quo_step_at (history, i, k);
        guint32 second;

        if (step.kind != QUO_OPERATION_READ || step.key != dependency->edge.key)
          continue;
        second = quo_find_element (history, step.value, dependency->to_value);
        if (quo_find_element (history, step.value, dependency->from_value) >= second
            || (witness != QUO_NO_OPERATION && second == QUO_NO_STEP))
          continue;
        witness = i;
        *ret_list = step.value;
        if (second != QUO_NO_STEP)
          return witness;
      }

  return witness;
}

static char *
describe_write_order (const Words *w, QuoDependency *dependency)
{
  QuoValue list = QUO_VALUE_UNKNOWN;
  guint32 witness = w->is_list ? find_witness (w->history, dependency, &list) : QUO_NO_OPERATION;
  g_autofree char *read = quo_brief_value (w->history, list);

  if (witness != QUO_NO_OPERATION)
    /* Translators: T2 appended 2 to y after T1 appended 1, as the read of [1 2] shows */
    return g_strdup_printf (_ (
                              "%s appended %s to %s after %s appended %s, as the read of %s shows"),
                            w->to, w->to_value, w->key, w->from, w->from_value, read);
  if (quo_find_read_of (w->history, w->edge->to, w->edge->from, w->edge->key) != QUO_NO_STEP)
    /* Translators: T2 wrote 2 to x after reading the value 1 written by T1 */
    return g_strdup_printf (_ ("%s wrote %s to %s after reading the value %s written by %s"), w->to,
                            w->to_value, w->key, w->from_value, w->from);
  dependency->is_assumed
    = w->verdict->reason == QUO_REASON_NO_ORDER || g_str_equal (w->verdict->anomaly, "lost-update");
  if (dependency->is_assumed)
    return g_strdup_printf (w->is_list
                              /* Translators: T1 is assumed to have appended 1 to x before T2 … */
                              ? _ ("%s is assumed to have appended %s to %s before %s appended %s")
                              : _ ("%s is assumed to have written %s to %s before %s wrote %s"),
                            w->from, w->from_value, w->key, w->to, w->to_value);

  return g_strdup_printf (
    w->is_list ? _ ("%s appended %s to %s before %s appended %s, as other dependencies imply")
               : _ ("%s wrote %s to %s before %s wrote %s, as other dependencies imply"),
    w->from, w->from_value, w->key, w->to, w->to_value);
}

/* Whether the version that an rw edge starts from precedes the other only in the assumed order. */
static gboolean
is_order_assumed (const Words *w, const QuoDependency *dependency)
{
  if (w->verdict->reason != QUO_REASON_NO_ORDER || w->is_list
      || dependency->from_value == quo_history_initial (w->history, w->edge->key))
    return FALSE;
  for (guint32 i = 0; i < quo_count_steps (w->history, w->edge->to); i++)
    {
      QuoTransactionStep step = quo_step_at (w->history, w->edge->to, i);

      if (step.key == w->edge->key && step.value == dependency->from_value)
        return FALSE;
    }

  return TRUE;
}

static char *
describe_dependency (const Words *w, QuoDependency *dependency)
{
  if (w->edge->kind == QUO_EDGE_WW)
    return describe_write_order (w, dependency);
  if (w->edge->kind == QUO_EDGE_WR && w->is_list)
    /* Translators: T2 read [1 2] from y, including the element 2 appended by T1 */
    return g_strdup_printf (_ ("%s read %s from %s, including the element %s appended by "
                               "%s"),
                            w->to, w->to_value, w->key, w->from_value, w->from);
  if (w->edge->kind == QUO_EDGE_WR)
    /* Translators: T2 read the value 2 that T1 wrote to y */
    return g_strdup_printf (_ ("%s read the value %s that %s wrote to "
                               "%s"),
                            w->to, w->from_value, w->from, w->key);
  /* Two reads of a register that differ do not show which version is the later one. */
  if (w->edge->kind == QUO_EDGE_RW && !w->is_list && dependency->from_value != dependency->to_value
      && quo_find_read_of (w->history, w->edge->from, w->edge->to, w->edge->key) != QUO_NO_STEP)
    return g_strdup_printf (_ ("%s read %s from %s, instead of the value %s written by %s"),
                            w->from, w->from_value, w->key, w->to_value, w->to);
  dependency->is_assumed = w->edge->kind == QUO_EDGE_RW && is_order_assumed (w, dependency);
  if (dependency->is_assumed)
    return g_strdup_printf (_ ("%s read %s from %s, and the value %s written by %s is assumed to "
                               "be a later version"),
                            w->from, w->from_value, w->key, w->to_value, w->to);
  if (w->edge->kind == QUO_EDGE_RW)
    /* Translators: T1 read [1] from x, missing the element 2 appended by T2 */
    return g_strdup_printf (w->is_list ? _ ("%s read %s from %s, missing the element %s appended "
                                            "by %s")
                                       : _ ("%s read %s from %s, missing the later value %s "
                                            "written by %s"),
                            w->from, w->from_value, w->key, w->to_value, w->to);
  if (w->edge->kind == QUO_EDGE_SESSION)
    return g_strdup_printf (_ ("%s preceded %s in the same session"), w->from, w->to);

  return g_strdup_printf (_ ("%s completed before %s began"), w->from, w->to);
}

typedef enum
{
  NAMED_BY_NUMBER,
  NAMED_BY_CLIENT,
} TransactionNaming;

static char *
name_transaction (QuoHistory *history, guint32 transaction, guint32 nth, TransactionNaming naming)
{
  if (naming == NAMED_BY_NUMBER)
    return quo_name_transaction (history, transaction, nth);
  return quo_history_process_text (history, quo_history_operations (history)->process[transaction]);
}

static QuoDependency
explain_edge (QuoHistory *history, const QuoVerdict *verdict, guint32 nth, TransactionNaming naming)
{
  const QuoEdge *edge = &verdict->edges[nth];
  QuoDependency self
    = { .edge = *edge,
        .from = nth,
        .to = (nth + 1) % (verdict->n_edges > 1 ? verdict->n_edges : verdict->n_operations) };
  g_autofree char *from = name_transaction (history, edge->from, self.from, naming);
  g_autofree char *to = name_transaction (history, edge->to, self.to, naming);
  g_autofree char *key = quo_history_key_text (history, edge->key);
  g_autofree char *from_value = NULL;
  g_autofree char *to_value = NULL;

  find_steps (history, &self);
  from_value = quo_name_value (history, self.from_value);
  to_value = quo_name_value (history, self.to_value);
  self.sentence
    = describe_dependency (&(Words){ history, verdict, edge, from, to, key, from_value, to_value,
                                     quo_history_object (history, edge->key) == QUO_OBJECT_LIST },
                           &self);

  return self;
}

static gboolean
is_on_cycle (const QuoVerdict *verdict, guint32 transaction)
{
  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].from == transaction)
      return TRUE;

  return FALSE;
}

/* A cycle is numbered along its edges, and its evidence follows. Otherwise the reader, which is
 * the culprit, comes last. */
static void
list_transactions (const QuoVerdict *verdict, GArray *transactions)
{
  gboolean is_cycle = verdict->n_edges > 1;

  for (guint32 i = 0; is_cycle && i < verdict->n_edges; i++)
    g_array_append_val (transactions, verdict->edges[i].from);
  for (guint32 i = 0; i < verdict->n_operations && transactions->len < verdict->n_operations; i++)
    if (is_cycle ? !is_on_cycle (verdict, verdict->operations[i])
                 : verdict->operations[i] != verdict->culprit)
      g_array_append_val (transactions, verdict->operations[i]);
  if (!is_cycle)
    g_array_append_val (transactions, verdict->culprit);
}

static char *
conclude_without_order (QuoHistory *history, const QuoVerdict *verdict, const GArray *transactions)
{
  g_autoptr (GString) names = g_string_new (NULL);

  for (guint32 i = verdict->n_edges; i < transactions->len; i++)
    {
      g_autofree char *name
        = quo_name_transaction (history, g_array_index (transactions, guint32, i), i);

      g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", name);
    }
  if (names->len == 0)
    return g_strdup (_ ("The history does not determine the order of some writes. The cycle shown "
                        "assumes one order, but every other order also produces a cycle."));

  /* Translators: %s is as in “T3, T4”. */
  return g_strdup_printf (_ ("The cycle shown assumes one order of the writes. Every other order "
                             "also produces a cycle, given %s."),
                          names->str);
}

/* In a serial order, each transaction of a lost update precedes the other, whose write it missed. An
 * exercise gets that cycle, which assumes no order of the writes. */
static gboolean
has_forced_lost_update (QuoHistory *history, const QuoVerdict *verdict)
{
  return g_str_equal (verdict->anomaly, "lost-update") && verdict->n_edges == 2
         && verdict->edges[0].key == verdict->edges[1].key
         && quo_model_implies (verdict->model, QUO_MODEL_SERIALIZABLE)
         && quo_history_has_typed_transactions (history);
}

void
quo_explain_dependencies (QuoHistory *history,
                          const QuoVerdict *verdict,
                          QuoExplanation *explanation)
{
  list_transactions (verdict, explanation->transactions);
  for (guint32 i = 0; i < verdict->n_edges; i++)
    {
      QuoDependency dependency = explain_edge (history, verdict, i, NAMED_BY_NUMBER);

      g_array_append_val (explanation->dependencies, dependency);
    }
  if (verdict->n_edges < 2)
    {
      if (quo_history_has_typed_transactions (history))
        explanation->conclusion = quo_describe_other_writes (history, verdict);
      return;
    }

  g_autofree char *first = quo_name_transaction (history, verdict->edges[0].from, 0);
  gboolean is_forced = has_forced_lost_update (history, verdict);

  if (!is_forced && g_str_equal (verdict->anomaly, "lost-update"))
    explanation->conclusion = g_strdup (
      _ ("Both transactions read the same version and updated it, so either order of their writes "
         "creates a cycle."));
  else if (!is_forced && verdict->reason == QUO_REASON_NO_ORDER)
    explanation->conclusion = conclude_without_order (history, verdict, explanation->transactions);
  else
    explanation->conclusion = g_strdup_printf (_ ("So %s would have to precede itself."), first);
}

static char *
describe_lost_update (QuoHistory *history, const QuoEdge *edge, TransactionNaming naming)
{
  g_autofree char *one = name_transaction (history, edge->from, 0, naming);
  g_autofree char *other = name_transaction (history, edge->to, 1, naming);
  QuoDependency writes = { .edge = { edge->from, edge->to, QUO_EDGE_WW, edge->key } };
  guint32 read = quo_find_common_read (history, edge->from, edge->to, edge->key);
  g_autofree char *key = quo_history_key_text (history, edge->key);
  g_autofree char *version = quo_name_value (history, value_at (history, edge->from, read));
  g_autofree char *first = NULL;
  g_autofree char *second = NULL;

  find_steps (history, &writes);
  first = quo_name_value (history, writes.from_value);
  second = quo_name_value (history, writes.to_value);
  if (quo_history_object (history, edge->key) == QUO_OBJECT_LIST)
    return g_strdup_printf (_ ("%s appended %s and %s appended %s to the same version of %s, "
                               "which both had read"),
                            one, first, other, second, key);

  return g_strdup_printf (_ ("%s and %s both read %s from %s; %s then wrote %s, and %s wrote %s"),
                          one, other, version, key, one, first, other, second);
}

static void
append_cycle (GString *text,
              QuoHistory *history,
              const QuoVerdict *verdict,
              TransactionNaming naming)
{
  if (g_str_equal (verdict->anomaly, "lost-update"))
    {
      g_autofree char *sentence = describe_lost_update (history, &verdict->edges[0], naming);

      g_string_append (text, sentence);
      return;
    }
  if (verdict->n_edges > N_EDGES_TOLD)
    {
      g_autofree char *first = name_transaction (history, verdict->edges[0].from, 0, naming);

      g_string_append_printf (text,
                              g_dngettext (GETTEXT_PACKAGE, "%s is on a cycle of %u transaction",
                                           "%s is on a cycle of %u transactions", verdict->n_edges),
                              first, verdict->n_edges);
      return;
    }
  for (guint32 i = 0; i < verdict->n_edges; i++)
    {
      g_autofree char *sentence = explain_edge (history, verdict, i, naming).sentence;

      g_string_append_printf (text, "%s%s", i > 0 ? "; " : "", sentence);
    }
}

/* Returns NULL unless the cycle is short, and each of its transactions has a client of its own. */
char *
quo_describe_cycle_by_clients (QuoHistory *history, const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);

  if (verdict->n_edges > N_EDGES_TOLD || verdict->n_operations > verdict->n_edges)
    return NULL;
  for (guint32 i = 0; i < verdict->n_edges; i++)
    for (guint32 k = 0; k < i; k++)
      if (o->process[verdict->edges[i].from] == o->process[verdict->edges[k].from])
        return NULL;

  GString *text = g_string_new (NULL);

  append_cycle (text, history, verdict, NAMED_BY_CLIENT);
  return g_string_free (text, FALSE);
}

/* Appends the process and line of the transactions of a violation, unless they have names of their
 * own. Returns whether it names several. */
static gboolean
append_sources (GString *text, QuoHistory *history, const QuoVerdict *verdict)
{
  g_autoptr (GArray) transactions = g_array_new (FALSE, FALSE, sizeof (guint32));

  if (quo_history_has_typed_transactions (history))
    return FALSE;
  list_transactions (verdict, transactions);
  for (guint i = 0;
       i < (verdict->n_edges > N_EDGES_TOLD ? 1 : MIN (transactions->len, N_EDGES_TOLD)); i++)
    {
      g_autofree char *source
        = quo_describe_source (history, g_array_index (transactions, guint32, i));

      g_string_append_printf (text, "%sT%u: %s", i > 0 ? "; " : " (", i + 1, source);
    }
  g_string_append_c (text, ')');
  return verdict->n_edges <= N_EDGES_TOLD && transactions->len > 1;
}

/**
 * quo_explain_transactions:
 * @history: what was judged
 * @verdict: (inout): a violation with its cycle; gets its anomaly, its culprit and a sentence
 */
void
quo_explain_transactions (QuoHistory *history, QuoVerdict *verdict)
{
  g_autofree char *label = NULL;
  g_autofree char *misread = NULL;
  GString *text;

  verdict->culprit
    = verdict->operations[(verdict->n_edges > 1 ? verdict->n_edges : verdict->n_operations) - 1];
  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].kind == QUO_EDGE_RW)
      verdict->culprit = verdict->edges[i].from;
  qsort (verdict->operations, verdict->n_operations, sizeof (guint32), quo_compare_numbers);
  if (verdict->anomaly == NULL)
    verdict->anomaly = quo_classify_cycle (history, verdict);
  else
    misread = quo_describe_misread (history, verdict);
  if (has_forced_lost_update (history, verdict))
    for (guint32 i = 0; i < verdict->n_edges; i++)
      verdict->edges[i].kind = QUO_EDGE_RW;

  label = quo_label_anomaly (quo_name_anomaly (verdict).title, verdict->anomaly);
  text = g_string_append (g_string_new (label), ": ");
  verdict->name_length = text->len;
  if (misread != NULL)
    g_string_append (text, misread);
  else
    append_cycle (text, history, verdict, NAMED_BY_NUMBER);

  gsize length = text->len;

  verdict->sources_length = append_sources (text, history, verdict) ? text->len - length : 0;
  g_free (verdict->sentence);
  verdict->sentence = g_string_free (text, FALSE);
}
