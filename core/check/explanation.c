/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/each.h"
#include "base/gettext.h"
#include "check/abridge.h"
#include "check/explain/explanation-private.h"
#include "check/workloads/bank.h"
#include "history/classroom/classroom.h"
#include "history/origin.h"

#include <string.h>

#define N_KEYS_LISTED      20
#define N_OPERATIONS_SHOWN 6
#define N_SEARCHED         100
#define N_STEPS_SUFFICIENT 1000000
#define N_OPERATIONS_NAMED 4

/**
 * quo_model_noun:
 *
 * Returns: the model's translated name as the subject of a sentence. Some titles are adjectives.
 */
const char *
quo_model_noun (QuoModel model)
{
  static const char *const nouns[][2] = {
    { "linearizable", N_ ("Linearizability") },
    { "sequential", N_ ("Sequential consistency") },
    { "causal", N_ ("Causal consistency") },
    { "eventual", N_ ("Eventual consistency") },
    { "strict-serializable", N_ ("Strict serializability") },
    { "strong-session-serializable", N_ ("Strong session serializability") },
    { "serializable", N_ ("Serializability") },
  };

  for (guint i = 0; i < G_N_ELEMENTS (nouns); i++)
    if (g_str_equal (nouns[i][0], quo_model_spec (model)->id))
      return _ (nouns[i][1]);

  return _ (quo_model_spec (model)->title);
}

/**
 * quo_classroom_model_name:
 *
 * Returns: as quo_model_noun(), but the name that a course gives @model
 */
const char *
quo_classroom_model_name (QuoModel model)
{
  if (model == QUO_MODEL_CAUSAL_MEMORY)
    return _ ("Causal consistency (causal memory)");
  return model == QUO_MODEL_PRAM ? _ ("FIFO consistency (PRAM)") : quo_model_noun (model);
}

static void
clear_dependency (gpointer dependency)
{
  g_free (((QuoDependency *) dependency)->sentence);
}

static void
clear_count (gpointer count)
{
  g_free (((QuoAnomalyCount *) count)->id);
}

static void
show_operation (QuoExplanation *self, guint32 operation)
{
  if (operation == QUO_NO_OPERATION
      || g_array_binary_search (self->operations, &operation, quo_compare_numbers, NULL))
    return;
  g_array_append_val (self->operations, operation);
  g_array_sort (self->operations, quo_compare_numbers);
}

/* Checks @shown alone. Returns the operation at which they stop being linearizable, or
 * QUO_NO_OPERATION. @ret_is_same gets whether that is the impasse, with the same possible values. */
static guint32
check_alone (const QuoImpasse *impasse,
             QuoHistory *history,
             const GArray *shown,
             QuoBudget *budget,
             gboolean *ret_is_same)
{
  g_autoptr (QuoHistory) part
    = quo_history_select (history, (gconstpointer) shown->data, shown->len);
  g_auto (QuoImpasse) own = { 0 };
  guint nth = 0;

  while (g_array_index (shown, guint32, nth) != impasse->operation)
    nth++;
  quo_impasse_init (&own, part, nth, budget);
  *ret_is_same
    = own.operation == nth && own.values->len == impasse->values->len
      && memcmp (own.values->data, impasse->values->data, own.values->len * sizeof (QuoValue)) == 0;

  return own.operation != QUO_NO_OPERATION ? g_array_index (shown, guint32, own.operation)
                                           : QUO_NO_OPERATION;
}

static gboolean
stands_alone (const QuoImpasse *impasse, QuoHistory *history, GArray *shown, QuoBudget *budget)
{
  gboolean is_same;

  check_alone (impasse, history, shown, budget, &is_same);

  return is_same;
}

/* Whether the operations that are shown allow other values than the whole history does. */
static gboolean
shows_other_values (const QuoExplanation *self, QuoHistory *history, QuoBudget *budget)
{
  gboolean is_same;
  guint32 first = check_alone (&self->impasse, history, self->operations, budget, &is_same);

  return first == QUO_NO_OPERATION || (first == self->impasse.operation && !is_same);
}

/* Shows a few operations that explain the impasse by themselves, if there are such. They are what
 * is left of its key's history when everything is removed that can be, except @source. */
static void
show_sufficient (QuoExplanation *self, QuoHistory *history, guint32 source, QuoBudget budget)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 read = self->impasse.operation;
  g_autoptr (GArray) left = g_array_new (FALSE, FALSE, sizeof (guint32));

  budget.n_left = MIN (budget.n_left, N_STEPS_SUFFICIENT);
  for (guint32 i = 0; i < o->n && o->call[i] < o->end[read] && left->len <= N_SEARCHED; i++)
    if (o->key[i] == o->key[read] && o->outcome[i] != QUO_OUTCOME_REFUSED)
      g_array_append_val (left, i);
  if (left->len > N_SEARCHED || !g_array_binary_search (left, &read, quo_compare_numbers, NULL))
    return;
  /* A chain of compare-and-sets can only be removed as a whole. */
  for (guint32 first = MIN (read, source) + 1; first-- > 0 && budget.n_left > 0;)
    {
      g_autoptr (GArray) end = g_array_new (FALSE, FALSE, sizeof (guint32));

      if (o->key[first] != o->key[read] || o->kind[first] != QUO_OPERATION_WRITE)
        continue;
      quo_each (const guint32, each, left)
        if (*each >= first || o->outcome[*each] == QUO_OUTCOME_UNKNOWN)
          g_array_append_val (end, *each);
      if (stands_alone (&self->impasse, history, end, &budget))
        {
          g_array_append_vals (g_array_set_size (left, 0), end->data, end->len);
          break;
        }
    }
  for (guint n = 0; n != left->len && budget.n_left > 0;)
    {
      n = left->len;
      for (guint k = n; k-- > 0;)
        {
          guint32 i = g_array_index (left, guint32, k);

          if (i != read && i != source
              && !stands_alone (&self->impasse, history, g_array_remove_index (left, k), &budget))
            g_array_insert_val (left, k, i);
        }
    }
  if (left->len > N_OPERATIONS_SHOWN + 2 || left->len == 0
      || !stands_alone (&self->impasse, history, left, &budget))
    return;
  g_array_unref (self->operations);
  self->operations = g_steal_pointer (&left);
}

/* Returns the last operation before the response of @read that wrote @value to its key, or with
 * @is_read, that read it before @read began. */
static guint32
find_last (const QuoOperations *o, guint32 read, QuoValue value, gboolean is_read)
{
  guint32 last = QUO_NO_OPERATION;

  for (guint32 i = 0; i < o->n && o->call[i] < o->end[read]; i++)
    if (o->key[i] == o->key[read] && o->outcome[i] != QUO_OUTCOME_REFUSED
        && (is_read ? o->kind[i] == QUO_OPERATION_READ && o->result[i] == value
                        && o->end[i] < o->call[read]
                    : quo_replaces_value (o, i) && o->argument[i] == value))
      last = i;

  return last;
}

/* Tries to explain a register's wrong read by @source, which wrote its result, the writes of the
 * possible values, and the reads which show that indeterminate ones among them took effect. */
static gboolean
show_writes (QuoExplanation *self, QuoHistory *history, guint32 source, QuoBudget *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) old = self->operations;

  self->operations = g_array_new (FALSE, FALSE, sizeof (guint32));
  show_operation (self, self->impasse.operation);
  show_operation (self, source);
  quo_each (const guint32, writer, self->impasse.writers)
    {
      show_operation (self, *writer);
      if (o->outcome[*writer] == QUO_OUTCOME_UNKNOWN)
        show_operation (self, find_last (o, self->impasse.operation, o->argument[*writer], TRUE));
    }
  if (self->operations->len <= N_OPERATIONS_SHOWN
      && stands_alone (&self->impasse, history, self->operations, budget))
    {
      quo_each (const guint32, each, old)
        self->is_cropped
          |= !g_array_binary_search (self->operations, each, quo_compare_numbers, NULL);
      return TRUE;
    }
  g_array_unref (self->operations);
  self->operations = g_steal_pointer (&old);

  return FALSE;
}

/* A minimal violation need not contain the writes of the possible values, so they are added. */
static void
show_impasse (QuoExplanation *self, QuoHistory *history, QuoBudget *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoImpasse *impasse = &self->impasse;
  guint32 read = impasse->operation;
  gboolean is_read = impasse->values != NULL && o->kind[read] == QUO_OPERATION_READ;
  guint32 source = is_read ? find_last (o, read, o->result[read], FALSE) : QUO_NO_OPERATION;

  self->is_cropped = self->operations->len > N_OPERATIONS_SHOWN;
  /* The sentence of a short counterexample names its operations. */
  if (is_read && self->operations->len > N_OPERATIONS_NAMED
      && show_writes (self, history, source, budget))
    return;
  if (self->is_cropped)
    g_array_append_vals (g_array_set_size (self->operations, 0), impasse->neighbors->data,
                         impasse->neighbors->len);
  show_operation (self, impasse->operation);
  if (self->is_cropped)
    show_operation (self, source);
  if (impasse->values == NULL || impasse->values->len == 0)
    return;
  for (guint i = 0; i < MIN (impasse->writers->len, N_OPERATIONS_SHOWN) && !self->is_cropped; i++)
    show_operation (self, g_array_index (impasse->writers, guint32, i));
  if (is_read && self->is_cropped && !stands_alone (impasse, history, self->operations, budget))
    show_sufficient (self, history, source, *budget);
  self->needs_others = shows_other_values (self, history, budget);
}

/* A read of a collection needs the insertion of each of its elements, but few of them matter. */
static void
show_omission (QuoExplanation *self, QuoHistory *history, const QuoVerdict *verdict)
{
  g_autoptr (GArray) shown = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_auto (QuoPrecedence) order;
  QuoValue extra[2];
  guint32 other;

  quo_precedence_init (&order, history, verdict);
  if (g_strv_contains ((const char *[]){ "stale-read", "lost-write", NULL }, verdict->anomaly)
      && (other = quo_find_omission (&order)) != QUO_NO_OPERATION)
    quo_precedence_add_path (&order, other, verdict->culprit, shown);
  else if (g_str_equal (verdict->anomaly, "no-order")
           && (other = quo_find_incomparable_read (history, verdict, extra)) != QUO_NO_OPERATION)
    g_array_append_vals (shown, (guint32[]){ other, verdict->culprit }, 2);
  else
    return;
  self->is_cropped = TRUE;
  g_array_set_size (self->operations, 0);
  for (guint i = 0; i < shown->len; i++)
    show_operation (self, g_array_index (shown, guint32, i));
  if (self->impasse.operation != QUO_NO_OPERATION)
    show_operation (self, self->impasse.operation);
}

/* Repeated values and chains of compare-and-sets keep many writes in a minimal violation. */
static void
show_lag (QuoExplanation *self,
          QuoHistory *history,
          const QuoVerdict *verdict,
          const QuoCheckOptions *options)
{
  g_autoptr (GArray) lagging = quo_find_lagging (history, options, verdict);

  if (lagging == NULL || g_array_index (lagging, guint32, lagging->len - 1) != verdict->culprit)
    return;
  g_array_set_size (self->operations, 0);
  for (guint i = 0; i < lagging->len; i++)
    show_operation (self, g_array_index (lagging, guint32, i));
  self->is_cropped = TRUE;
}

/* A minimal violation lacks a write of the value that failed, began later or cannot succeed. */
static void
show_writer (QuoExplanation *self, QuoHistory *history, guint32 read)
{
  guint32 writer = quo_find_first_writer (history, read);

  if (writer != QUO_NO_OPERATION)
    show_operation (self, writer);
}

/* An aborted read of a collection is explained by its first element whose insertions all failed. */
static void
show_failed_insertion (QuoExplanation *self, QuoHistory *history, guint32 read)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 failed = QUO_NO_OPERATION, first = QUO_NO_STEP;
  g_auto (QuoIndex) inserted;

  quo_index_init (&inserted, 0);
  for (guint32 i = 0; i < o->n; i++)
    if (quo_is_insertion (o->kind[i]) && o->key[i] == o->key[read]
        && o->outcome[i] != QUO_OUTCOME_REFUSED)
      quo_index_add (&inserted, o->argument[i]);
  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 place;

      if (!quo_is_insertion (o->kind[i]) || o->key[i] != o->key[read]
          || quo_index_find (&inserted, o->argument[i]) != QUO_NO_INDEX)
        continue;
      place = o->result[read] == o->argument[i]
                ? 0
                : quo_find_element (history, o->result[read], o->argument[i]);
      if (place < first)
        {
          first = place;
          failed = i;
        }
    }
  if (failed == QUO_NO_OPERATION)
    return;
  g_array_set_size (self->operations, 0);
  show_operation (self, failed);
  show_operation (self, read);
  if (self->impasse.operation != QUO_NO_OPERATION)
    show_operation (self, self->impasse.operation);
}

static void
survey_history (QuoExplanation *self,
                QuoHistory *history,
                const QuoVerdict *verdict,
                const QuoCheckOptions *options)
{
  QuoValue key = quo_history_operations (history)->key[verdict->culprit];
  QuoBudget budget = quo_check_budget (options);

  if (self->transactions->len > 0)
    quo_count_anomalies (history, verdict, &budget, self->counts);
  else if (verdict->model == QUO_MODEL_LINEARIZABLE && !quo_history_is_untimed (history)
           && !quo_is_bank (history))
    {
      quo_impasse_init (&self->impasse, history, verdict->culprit, &budget);
      budget = quo_check_budget (options);
      if (self->impasse.operation != QUO_NO_OPERATION)
        show_impasse (self, history, &budget);
      if (quo_history_parts (history)->n == 0)
        quo_find_failing_keys (history, key, &budget, self);
    }
  if (self->transactions->len > 0 || verdict->anomaly == NULL)
    return;
  if ((g_strv_contains ((const char *[]){ "future-read", "aborted-read", NULL }, verdict->anomaly)
       || (verdict->n_operations == 1 && g_str_equal (verdict->anomaly, "no-order")
           && quo_history_operations (history)->kind[verdict->culprit] == QUO_OPERATION_READ))
      && quo_history_object (history, key) == QUO_OBJECT_REGISTER)
    show_writer (self, history, verdict->culprit);
  else if (g_str_equal (verdict->anomaly, "aborted-read"))
    show_failed_insertion (self, history, verdict->culprit);
  if (verdict->n_operations <= N_OPERATIONS_SHOWN)
    return;
  show_omission (self, history, verdict);
  show_lag (self, history, verdict, options);
  if (!quo_is_bank (history))
    quo_explanation_abridge (self, history, verdict, options);
}

/* An argument about an exercise is shown whole. */
static void
show_refutation (QuoExplanation *self, const QuoVerdict *verdict)
{
  self->is_cropped = self->needs_others = FALSE;
  g_array_append_vals (g_array_set_size (self->operations, 0), verdict->operations,
                       verdict->n_operations);
  quo_each (const QuoProofCase, each, self->refutation->cases)
    quo_each (const QuoProofArrow, arrow, each->arrows)
      {
        show_operation (self, arrow->from);
        show_operation (self, arrow->to);
        show_operation (self, arrow->read);
        show_operation (self, arrow->source);
      }
}

/**
 * quo_explanation_new:
 * @history: what was checked
 * @verdict: a violation in it
 * @survey: (nullable): limits for the searches that count anomalies, or find the impasse and the
 *   failing keys. They take about as long as the check. %NULL skips them.
 *
 * Returns: (transfer full): the details of @verdict
 */
QuoExplanation *
quo_explanation_new (QuoHistory *history, const QuoVerdict *verdict, const QuoCheckOptions *survey)
{
  QuoAnomalyName name = quo_name_anomaly (verdict);
  g_autofree char *label = quo_label_anomaly (name.name, verdict->anomaly);
  const char *model = quo_history_is_classroom (history) ? quo_classroom_model_name (verdict->model)
                                                         : quo_model_noun (verdict->model);
  QuoExplanation *self = g_new0 (QuoExplanation, 1);

  /* Translators: as in “Linearizability violated: stale read”. */
  self->title = g_strdup_printf (_ ("%s violated: %s"), model, label);
  self->summary = g_strdup (quo_violation_reason (verdict));
  self->transactions = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->dependencies = g_array_new (FALSE, FALSE, sizeof (QuoDependency));
  self->counts = g_array_new (FALSE, FALSE, sizeof (QuoAnomalyCount));
  self->failing_keys = g_array_new (FALSE, FALSE, sizeof (QuoValue));
  self->impasse.operation = QUO_NO_OPERATION;
  self->operations = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_array_append_vals (self->operations, verdict->operations, verdict->n_operations);
  self->n_violating = verdict->n_operations;
  self->culprit = verdict->culprit;
  g_array_set_clear_func (self->dependencies, clear_dependency);
  g_array_set_clear_func (self->counts, clear_count);
  if (quo_has_dependencies (history, verdict))
    quo_explain_dependencies (history, verdict, self);
  /* The history of a diagram with branches is not one that can happen. */
  if (survey != NULL && verdict->culprit != QUO_NO_OPERATION
      && !quo_history_assumes (history, "branches"))
    survey_history (self, history, verdict, survey);
  self->refutation
    = quo_refutation_new (history, verdict, survey != NULL ? survey->is_cancelled : NULL);
  if (self->refutation != NULL)
    show_refutation (self, verdict);

  return self;
}

/**
 * quo_explanation_free:
 * @self: (transfer full): an explanation
 */
void
quo_explanation_free (QuoExplanation *self)
{
  g_free (self->title);
  g_free (self->summary);
  g_array_unref (self->transactions);
  g_array_unref (self->dependencies);
  g_free (self->conclusion);
  g_free (self->tally);
  g_clear_pointer (&self->refutation, quo_refutation_free);
  g_array_unref (self->counts);
  quo_impasse_clear (&self->impasse);
  g_array_unref (self->operations);
  g_array_unref (self->failing_keys);
  g_free (self);
}

/**
 * quo_violation_name:
 * @verdict: a verdict
 *
 * Returns: (nullable): the name of its anomaly, such as "stale read"
 */
const char *
quo_violation_name (const QuoVerdict *verdict)
{
  return verdict->anomaly != NULL && !g_str_equal (verdict->anomaly, "no-order")
           ? quo_name_anomaly (verdict).name
           : NULL;
}

/**
 * quo_violation_reason:
 * @verdict: a violation
 *
 * Returns: (transfer none): its sentence without the name of the anomaly
 */
const char *
quo_violation_reason (const QuoVerdict *verdict)
{
  g_assert (verdict->name_length <= strlen (verdict->sentence));
  return verdict->sentence + verdict->name_length;
}

/**
 * quo_violation_title:
 * @verdict: a violation
 *
 * Returns: (transfer full): a short label such as "Linearizable: stale read", or "Linearizable:
 *   violated" if the anomaly has no name
 */
char *
quo_violation_title (const QuoVerdict *verdict)
{
  const char *name = quo_violation_name (verdict);

  /* Translators: a consistency model and an anomaly. */
  return g_strdup_printf (_ ("%s: %s"), _ (quo_model_spec (verdict->model)->title),
                          name != NULL ? name : _ ("violated"));
}

static char *
describe_counts (const GArray *counts)
{
  g_autoptr (GString) list = g_string_new (NULL);

  for (guint i = 0; i < counts->len; i++)
    {
      const QuoAnomalyCount *count = &g_array_index (counts, QuoAnomalyCount, i);
      g_autofree char *label = quo_label_anomaly (count->name, count->id);

      g_string_append_printf (list, "%s%u × %s", i > 0 ? ", " : "", count->count, label);
    }

  return g_strdup_printf (_ ("Anomalies: at least %s."), list->str);
}

/* Operations of a run have no place in a file, so one that is not the culprit needs its time. */
static char *
identify_impasse (const QuoExplanation *self, QuoHistory *history)
{
  guint32 first = self->impasse.operation;
  g_autofree char *source = quo_describe_source (history, first);
  g_autofree char *time = NULL;

  if (first == self->culprit || quo_history_origin (history, first) != NULL)
    return g_steal_pointer (&source);
  time = quo_time_format_short (quo_history_operations (history)->called_at[first], 4);

  /* Translators: a client and a time. */
  return g_strdup_printf (_ ("%s, an earlier operation invoked at %s"), source, time);
}

static char *
describe_impasse (const QuoExplanation *self, QuoHistory *history)
{
  const QuoImpasse *impasse = &self->impasse;
  g_autofree char *steps = quo_describe_steps (history, impasse->operation);
  g_autofree char *source = identify_impasse (self, history);
  g_autofree char *values = quo_impasse_values_text (impasse, history);

  if (values == NULL)
    return g_strdup_printf (_ ("First operation that cannot be linearized: “%s” (%s)."), steps,
                            source);
  if (self->needs_others)
    /* Translators: the last is as in “the only possible value was 2”. */
    return g_strdup_printf (_ ("First operation that cannot be linearized: “%s” (%s); given the "
                               "operations that are not shown, %s."),
                            steps, source, values);

  /* Translators: the last is as in “the only possible value was 2”. */
  return g_strdup_printf (_ ("First operation that cannot be linearized: “%s” (%s); %s."), steps,
                          source, values);
}

static char *
describe_keys (const QuoExplanation *self, QuoHistory *history)
{
  guint n = self->failing_keys->len;
  g_autoptr (GString) list = g_string_new (NULL);

  for (guint i = 0; i < MIN (n, N_KEYS_LISTED); i++)
    {
      g_string_append (list, i > 0 ? ", " : "");
      quo_history_describe_value (history, g_array_index (self->failing_keys, QuoValue, i), list);
    }
  g_string_append (list, n > N_KEYS_LISTED ? ", …" : "");
  if (self->n_undecided_keys == 0)
    return g_strdup_printf (_ ("Failing keys (%u of %u): %s."), n, self->n_keys, list->str);

  return g_strdup_printf (_ ("Failing keys (%u of %u; %u undecided): %s."), n, self->n_keys,
                          self->n_undecided_keys, list->str);
}

/**
 * quo_explanation_notes:
 * @self: an explanation
 * @history: what was checked
 *
 * Returns: (transfer full): a sentence each for the counts, the impasse, the tally and the failing
 *   keys, where these apply
 */
char **
quo_explanation_notes (const QuoExplanation *self, QuoHistory *history)
{
  GPtrArray *notes = g_ptr_array_new ();

  if (self->counts->len > 0)
    g_ptr_array_add (notes, describe_counts (self->counts));
  /* Without values or a place in a file, the note would only repeat the summary. */
  if (self->impasse.operation != QUO_NO_OPERATION
      && (self->impasse.values != NULL
          || quo_history_origin (history, self->impasse.operation) != NULL))
    g_ptr_array_add (notes, describe_impasse (self, history));
  if (self->tally != NULL)
    g_ptr_array_add (notes, g_strdup (self->tally));
  if (self->is_cropped && !self->needs_others)
    g_ptr_array_add (notes,
                     g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                                   "The counterexample has %u operation. Only the "
                                                   "most relevant ones are shown.",
                                                   "The counterexample has %u operations. Only the "
                                                   "most relevant ones are shown.",
                                                   self->n_violating),
                                      self->n_violating));
  if (self->n_keys > 1)
    g_ptr_array_add (notes, describe_keys (self, history));
  g_ptr_array_add (notes, NULL);

  return (char **) g_ptr_array_free (notes, FALSE);
}
