/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Finds where a history stops being linearizable. Linearizability is closed under prefixes, so a
 * bisection finds the first response that no order explains. Replacing that operation with a
 * read of each candidate value then shows which values a register could have held.
 */

#include "check/explain/explanation-private.h"

#include "base/gettext.h"

#include <string.h>

#define N_CANDIDATES_MAX 32
#define N_NEIGHBORS_MAX  6
#define N_STALE_READ     3 /* two writes and the read */

/* The part of the budget that one key may use. */
#define KEY_DIVISOR 8

typedef struct
{
  QuoHistory *history;
  const QuoOperations *o;
  GArray *operations; /* guint32: see select_related() */
  QuoBudget *budget;
} Key;

static QuoVerdictKind
check (QuoHistory *history, QuoBudget *budget)
{
  QuoCheckOptions options;
  g_auto (QuoFinding) finding;

  quo_check_options_init (&options);
  options.is_cancelled = budget->is_cancelled;
  quo_finding_init (&finding);
  if (quo_budget_spend (budget, quo_history_operations (history)->n / 4))
    quo_search_linearizable (history, &options, budget, &finding);

  return finding.kind;
}

static void
copy_parts (const Key *self, guint32 i, gboolean has_results, QuoHistory *prefix)
{
  const QuoParts *parts = quo_history_parts (self->history);

  for (guint32 k = self->o->first_part[i]; k < self->o->first_part[i] + self->o->n_parts[i]; k++)
    quo_history_add_part (prefix, parts->kind[k], parts->key[k], parts->argument[k],
                          has_results ? parts->result[k] : QUO_VALUE_UNKNOWN);
}

static guint32
operation_at (const Key *self, guint nth)
{
  return g_array_index (self->operations, guint32, nth);
}

/* Copies the history up to the response of @last. Operations that are pending then are
 * indeterminate. Unless @read is QUO_VALUE_UNKNOWN, a read of that value replaces @last.
 * @originals, which may be NULL, gets the number that each copy has in the history. */
static QuoHistory *
copy_prefix (const Key *self, guint32 last, QuoValue read, GArray *originals)
{
  const QuoOperations *o = self->o;
  QuoHistory *prefix = quo_history_new_like (self->history);

  for (guint nth = 0; nth < self->operations->len; nth++)
    {
      guint32 i = operation_at (self, nth);
      QuoCall call = { o->process[i],  o->kind[i], o->key[i],       o->argument[i],
                       o->expected[i], o->call[i], o->called_at[i], o->call_event[i] };
      guint32 copy;
      QuoReturn end
        = { o->outcome[i], o->result[i], o->end[i], o->returned_at[i], o->return_event[i] };

      if (o->call[i] > o->end[last])
        break;
      if (o->end[i] > o->end[last])
        end = (QuoReturn){ QUO_OUTCOME_UNKNOWN, QUO_VALUE_UNKNOWN, QUO_RANK_NEVER, QUO_TIME_NEVER,
                           G_MAXUINT32 };
      if (end.outcome == QUO_OUTCOME_UNKNOWN
          && (call.kind == QUO_OPERATION_READ || call.kind == QUO_OPERATION_DIFFERS))
        continue;
      if (i == last && read != QUO_VALUE_UNKNOWN)
        {
          call.kind = QUO_OPERATION_READ;
          end.result = read;
        }
      copy = quo_history_call (prefix, &call);
      copy_parts (self, i, end.outcome == QUO_OUTCOME_OK, prefix);
      quo_history_return (prefix, copy, &end);
      if (originals != NULL)
        g_array_append_val (originals, i);
    }

  return prefix;
}

static QuoVerdictKind
check_prefix (const Key *self, guint32 last, QuoValue read)
{
  if (!quo_budget_spend (self->budget, 0))
    return QUO_VERDICT_UNDECIDED;

  g_autoptr (QuoHistory) prefix = copy_prefix (self, last, read, NULL);

  return check (prefix, self->budget);
}

static int
compare_ends (gconstpointer a, gconstpointer b, gpointer ends)
{
  return quo_compare_numbers ((guint32 *) ends + *(const guint32 *) a,
                              (guint32 *) ends + *(const guint32 *) b);
}

/* Returns the position in @responses of the first that cannot be placed, or their number. */
static guint
bisect (const Key *self, const GArray *responses, guint32 guess)
{
  guint low = 0, high = responses->len, nth = 0;
  gboolean is_certain = TRUE;

  while (nth < high && g_array_index (responses, guint32, nth) != guess)
    nth++;
  if (nth > 0 && nth < high
      && check_prefix (self, g_array_index (responses, guint32, nth - 1), QUO_VALUE_UNKNOWN)
           == QUO_VERDICT_HOLDS)
    low = nth;

  while (low < high)
    {
      /* Prefixes double in length at first, because violations tend to come early. */
      guint middle = low == nth ? low : MIN (low + (high - low) / 2, 2 * low + 16);
      QuoVerdictKind kind
        = check_prefix (self, g_array_index (responses, guint32, middle), QUO_VALUE_UNKNOWN);

      is_certain &= kind != QUO_VERDICT_UNDECIDED;
      if (kind == QUO_VERDICT_HOLDS)
        low = middle + 1;
      else
        high = is_certain ? middle : low;
    }

  return is_certain ? low : responses->len;
}

static void
add_neighbor (QuoImpasse *self, guint32 operation)
{
  for (guint i = 0; i < self->neighbors->len; i++)
    if (g_array_index (self->neighbors, guint32, i) == operation)
      return;
  if (self->neighbors->len < N_NEIGHBORS_MAX)
    g_array_append_val (self->neighbors, operation);
}

static void
try_value (QuoImpasse *self, const Key *key, QuoIndex *tried, QuoValue value, guint32 writer)
{
  guint32 n = tried->n;
  QuoVerdictKind kind;

  if (quo_index_add (tried, value) < n)
    {
      for (guint i = 0; writer != QUO_NO_OPERATION && i < self->values->len; i++)
        if (g_array_index (self->values, QuoValue, i) == value)
          g_array_append_val (self->writers, writer);
      return;
    }
  kind = n < N_CANDIDATES_MAX ? check_prefix (key, self->operation, value) : QUO_VERDICT_UNDECIDED;
  self->is_complete &= kind != QUO_VERDICT_UNDECIDED;
  if (kind != QUO_VERDICT_HOLDS)
    return;
  g_array_append_val (self->values, value);
  if (writer == QUO_NO_OPERATION)
    return;
  g_array_append_val (self->writers, writer);
  add_neighbor (self, writer);
}

/* Shorter texts come first, which puts natural numbers in order. */
static int
compare_values (gconstpointer a, gconstpointer b, gpointer history)
{
  g_autofree char *x = quo_brief_value (history, *(const QuoValue *) a);
  g_autofree char *y = quo_brief_value (history, *(const QuoValue *) b);

  return strlen (x) != strlen (y) ? (strlen (x) > strlen (y)) - (strlen (x) < strlen (y))
                                  : strcmp (x, y);
}

/* Only values that were not certainly overwritten before the operation began are candidates. */
static void
find_values (QuoImpasse *self, const Key *key)
{
  const QuoOperations *o = key->o;
  guint32 overwritten = 0; /* the latest invocation of a write that precedes the operation, + 1 */
  QuoValue initial = quo_history_initial (key->history, o->key[self->operation]);
  QuoValue result = o->result[self->operation];
  gboolean was_written = result == initial;
  g_auto (QuoIndex) tried;

  quo_index_init (&tried, 0);
  self->values = g_array_new (FALSE, FALSE, sizeof (QuoValue));
  self->writers = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->is_complete = TRUE;
  for (guint nth = key->operations->len; nth-- > 0;)
    {
      guint32 i = operation_at (key, nth);
      QuoValue value = o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i];

      if (!quo_replaces_value (o, i) || i == self->operation
          || o->call[i] > o->end[self->operation])
        continue;
      was_written |= value == result;
      if (o->end[i] < overwritten)
        continue;
      if (o->outcome[i] == QUO_OUTCOME_OK && o->end[i] < o->call[self->operation])
        overwritten = MAX (overwritten, o->call[i] + 1);
      try_value (self, key, &tried, value, i);
    }
  if (overwritten == 0)
    try_value (self, key, &tried, initial, QUO_NO_OPERATION);
  self->is_stale = o->kind[self->operation] == QUO_OPERATION_READ && was_written
                   && quo_index_find (&tried, result) == QUO_NO_INDEX;
  g_array_sort_with_data (self->values, compare_values, key->history);
}

/* Selects the operations that can affect @operation: all of them if there are transactions, and
 * otherwise those on its key. Returns the successful ones, in the order of their responses. */
static GArray *
select_related (Key *self, guint32 operation)
{
  const QuoOperations *o = self->o;
  gboolean has_parts = quo_history_parts (self->history)->n > 0;
  GArray *responses = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint32 i = 0; i < o->n; i++)
    {
      if ((!has_parts && o->key[i] != o->key[operation]) || o->outcome[i] == QUO_OUTCOME_REFUSED
          || (o->kind[i] == QUO_OPERATION_READ && o->result[i] == QUO_VALUE_UNKNOWN))
        continue;
      g_array_append_val (self->operations, i);
      if (o->outcome[i] == QUO_OUTCOME_OK)
        g_array_append_val (responses, i);
    }
  g_array_sort_with_data (responses, compare_ends, (gpointer) o->end);

  return responses;
}

/* Returns the successful operation of @core that completes last, or else its first. */
static guint32
find_last (const QuoOperations *o, const GArray *core)
{
  guint32 last = g_array_index (core, guint32, 0);

  for (guint nth = 1; nth < core->len; nth++)
    {
      guint32 i = g_array_index (core, guint32, nth);

      if (o->outcome[i] == QUO_OUTCOME_OK
          && (o->outcome[last] != QUO_OUTCOME_OK || o->end[i] > o->end[last]))
        last = i;
    }

  return last;
}

/* Makes the shrunk @finding end at the first operation that cannot be linearized, so that all
 * parts of an explanation are about one violation. Returns that operation, or QUO_NO_OPERATION. */
guint32
quo_explain_first_failure (QuoHistory *history, const QuoCheckOptions *options, QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) operations = g_array_new (FALSE, FALSE, sizeof (guint32));
  QuoBudget budget = quo_check_budget (options);
  Key related = { history, o, operations, &budget };
  guint32 last = find_last (o, finding->core);
  g_autoptr (GArray) responses = select_related (&related, last);
  guint nth = bisect (&related, responses, last);
  guint32 first = nth < responses->len ? g_array_index (responses, guint32, nth) : QUO_NO_OPERATION;
  g_autoptr (GArray) originals = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (QuoHistory) prefix = NULL;

  if (first == QUO_NO_OPERATION || first == last)
    return first;
  /* In a run, a stale read is kept, because the views trace its cause through the messages. */
  if (o->call_event[last] != G_MAXUINT32 && o->kind[last] == QUO_OPERATION_READ
      && finding->core->len <= N_STALE_READ
      && quo_history_object (history, o->key[last]) == QUO_OBJECT_REGISTER)
    return QUO_NO_OPERATION;
  g_array_set_size (finding->core, 0);
  prefix = copy_prefix (&related, first, QUO_VALUE_UNKNOWN, originals);
  for (guint32 i = 0; i < originals->len; i++)
    g_array_append_val (finding->core, i);
  finding->reason = QUO_REASON_NO_ORDER;
  quo_explain (prefix, quo_search_linearizable, options, finding);
  for (guint k = finding->core->len; k-- > 0;)
    {
      guint32 i = g_array_index (originals, guint32, g_array_index (finding->core, guint32, k));

      g_array_index (finding->core, guint32, k) = i;
      /* The result of a pending dequeue would need an enqueue that the core may lack. */
      if (quo_operation_is (o->kind[i], QUO_CONSUMES) && o->outcome[i] == QUO_OUTCOME_OK
          && o->end[i] > o->end[first])
        g_array_remove_index (finding->core, k);
    }
  /* Operations that were pending have their results again, which can make others unnecessary. */
  quo_explain (history, quo_search_linearizable, options, finding);

  return g_array_binary_search (finding->core, &first, quo_compare_numbers, NULL)
           ? first
           : QUO_NO_OPERATION;
}

/* Finds the impasse among the operations that can affect @culprit, which is tried first. The
 * neighbors are the writers of the possible values, and the last earlier responses. */
void
quo_impasse_init (QuoImpasse *self, QuoHistory *history, guint32 culprit, QuoBudget *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) operations = g_array_new (FALSE, FALSE, sizeof (guint32));
  Key related = { history, o, operations, budget };
  g_autoptr (GArray) responses = select_related (&related, culprit);
  guint first = bisect (&related, responses, culprit);
  gboolean has_values = quo_history_parts (history)->n == 0
                        && quo_history_object (history, o->key[culprit]) == QUO_OBJECT_REGISTER;

  *self = (QuoImpasse){ .operation = QUO_NO_OPERATION };
  if (first == responses->len)
    return;

  self->operation = g_array_index (responses, guint32, first);
  self->neighbors = g_array_new (FALSE, FALSE, sizeof (guint32));
  for (guint i = first - MIN (first, has_values ? 2 : N_NEIGHBORS_MAX - 1); i <= first; i++)
    add_neighbor (self, g_array_index (responses, guint32, i));
  if (has_values)
    find_values (self, &related);
  g_array_sort (self->neighbors, quo_compare_numbers);
}

void
quo_impasse_clear (QuoImpasse *self)
{
  g_clear_pointer (&self->values, g_array_unref);
  g_clear_pointer (&self->writers, g_array_unref);
  g_clear_pointer (&self->neighbors, g_array_unref);
}

/* Returns "the only possible value was 2", or NULL if no value is known. */
char *
quo_impasse_values_text (const QuoImpasse *self, QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GString) list = g_string_new (NULL);

  if (self->values == NULL || self->values->len == 0)
    return NULL;
  for (guint i = 0; i < self->values->len; i++)
    {
      g_autofree char *value = quo_name_value (history, g_array_index (self->values, QuoValue, i));

      if (o->kind[self->operation] == QUO_OPERATION_CAS
          && o->expected[self->operation] == g_array_index (self->values, QuoValue, i))
        return g_strdup_printf (_ ("replacing %s contradicts the result of another operation"),
                                value);
      g_string_append_printf (list, "%s%s", i > 0 ? ", " : "", value);
    }
  if (!self->is_complete)
    return g_strdup_printf (_ ("the possible values included %s"), list->str);

  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "the only possible value was %s",
                                       "the only possible values were %s", self->values->len),
                          list->str);
}

/* Checks each key alone, except @known, which has failed already. */
void
quo_find_failing_keys (QuoHistory *history,
                       QuoValue known,
                       QuoBudget *budget,
                       QuoExplanation *explanation)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *group_of = g_new (guint32, o->n + 1);
  g_autofree guint32 *starts = NULL;
  g_autofree guint32 *members = NULL;
  guint64 share = budget->n_left / KEY_DIVISOR;
  g_auto (QuoIndex) keys;

  quo_index_init (&keys, 0);
  for (guint32 i = 0; i < o->n; i++)
    group_of[i] = quo_index_add (&keys, o->key[i]);
  quo_group (group_of, o->n, keys.n, &starts, &members);
  explanation->n_keys = keys.n;
  for (guint32 i = 0; i < keys.n; i++)
    {
      QuoValue key = o->key[members[starts[i]]];
      QuoVerdictKind kind = key == known ? QUO_VERDICT_VIOLATED : QUO_VERDICT_UNDECIDED;
      QuoBudget own = *budget;

      if (key != known && budget->n_left > 0)
        {
          g_autoptr (QuoHistory) part
            = quo_history_select (history, members + starts[i], starts[i + 1] - starts[i]);

          own.n_left = MIN (share, budget->n_left);
          budget->n_left -= own.n_left;
          kind = check (part, &own);
          budget->n_left += own.n_left;
        }
      explanation->n_undecided_keys += kind == QUO_VERDICT_UNDECIDED;
      if (kind == QUO_VERDICT_VIOLATED)
        g_array_append_val (explanation->failing_keys, key);
    }
  g_array_sort_with_data (explanation->failing_keys, compare_values, history);
}
