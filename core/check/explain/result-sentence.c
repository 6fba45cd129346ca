/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Says what is wrong with the result of an operation on a set, list, counter, queue or lock. Each
 * text is a clause that follows "but". */

#include "base/gettext.h"
#include "check/explain/explanation-private.h"
#include "history/origin.h"

/* A subset sum that takes longer than this is assumed to have a solution. */
#define N_SUM_STEPS_MAX 1000000

/* What the whole history does with one element. */
typedef struct
{
  guint n_inserted; /* by updates that may have taken effect, and by the initial value */
  guint n_failed;
  guint n_returned; /* by the read, or by dequeues up to the one in question */
} Element;

typedef struct
{
  QuoIndex index;
  GArray *elements;
} Census;

static Element *
element_of (Census *self, QuoValue value)
{
  guint32 nth = quo_index_add (&self->index, value);

  g_array_set_size (self->elements, self->index.n);

  return &g_array_index (self->elements, Element, nth);
}

/* Returns FALSE if the key also has updates that replace its whole value. */
static gboolean
take_census (Census *self, QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoValue initial = quo_history_initial (history, o->key[operation]);
  guint32 n;
  const QuoValue *elements = quo_elements_of (history, &initial, &n);

  for (guint32 i = 0; i < n; i++)
    element_of (self, elements[i])->n_inserted++;
  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->key[i] != o->key[operation])
        continue;
      if (o->kind[i] == QUO_OPERATION_WRITE || o->kind[i] == QUO_OPERATION_CAS)
        return FALSE;
      if (quo_operation_is (o->kind[i], QUO_CONSUMES) && o->end[i] < o->end[operation])
        element_of (self, o->result[i])->n_returned++;
      if (!quo_is_insertion (o->kind[i]))
        continue;
      if (o->outcome[i] == QUO_OUTCOME_REFUSED)
        element_of (self, o->argument[i])->n_failed++;
      else
        element_of (self, o->argument[i])->n_inserted++;
    }

  return TRUE;
}

static char *
describe_element (const Element *element, const char *name, gboolean is_taken, const char **anomaly)
{
  *anomaly = element->n_inserted > 0 ? "impossible-result"
             : element->n_failed > 0 ? "aborted-read"
                                     : "thin-air";
  if (element->n_inserted > 0 && is_taken)
    return g_strdup_printf (_ ("%s had already been dequeued"), name);
  if (element->n_inserted > 0)
    return g_strdup_printf (_ ("the result contains %s more often than it was added"), name);
  if (element->n_failed > 0)
    return g_strdup_printf (_ ("every attempt to add %s failed"), name);

  return g_strdup_printf (_ ("%s was never added"), name);
}

static gboolean
is_quoted_form (const char *quoted, const char *bare)
{
  g_autofree char *expected = g_strdup_printf ("\"%s\"", bare);

  return g_str_equal (quoted, expected);
}

/* Returns NULL unless an element was added that differs from @value only in being a string or not. */
static char *
describe_wrong_type (QuoHistory *history, guint32 operation, QuoValue value)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *name = quo_brief_value (history, value);

  for (guint32 i = 0; i < o->n; i++)
    {
      g_autofree char *added = NULL;

      if (o->key[i] != o->key[operation] || o->outcome[i] == QUO_OUTCOME_REFUSED
          || !quo_is_insertion (o->kind[i]))
        continue;
      added = quo_brief_value (history, o->argument[i]);
      if (is_quoted_form (name, added) || is_quoted_form (added, name))
        return g_strdup_printf (_ ("%s was never added. The history adds %s, which has a "
                                   "different type"),
                                name, added);
    }

  return NULL;
}

/* Returns NULL unless the result of @operation has an element more often than it was added. */
char *
quo_describe_wrong_element (QuoHistory *history, guint32 operation, const char **ret_anomaly)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoObject object = quo_history_object (history, o->key[operation]);
  gboolean is_taken = quo_operation_is (o->kind[operation], QUO_CONSUMES);
  g_autoptr (GArray) all = g_array_new (FALSE, TRUE, sizeof (Element));
  Census census = { .elements = all };
  const QuoValue *elements;
  char *text = NULL;
  guint32 n;

  if (quo_history_parts (history)->n > 0 || !quo_operation_is (o->kind[operation], QUO_HAS_RESULT)
      || (object != QUO_OBJECT_SET && object != QUO_OBJECT_LIST && !is_taken))
    return NULL;
  quo_index_init (&census.index, 0);
  elements = quo_elements_of (history, &o->result[operation], &n);
  if (!take_census (&census, history, operation))
    n = 0;
  for (guint32 i = 0; i < n && text == NULL; i++)
    {
      Element *element = element_of (&census, elements[i]);
      g_autofree char *name = NULL;

      if (++element->n_returned <= element->n_inserted)
        continue;
      name = quo_name_value (history, elements[i]);
      *ret_anomaly = "thin-air";
      if (element->n_inserted + element->n_failed == 0)
        text = describe_wrong_type (history, operation, elements[i]);
      if (text == NULL)
        text = describe_element (element, name, is_taken, ret_anomaly);
    }
  quo_index_clear (&census.index);

  return text;
}

static char *
describe_wrong_dequeue (QuoHistory *history, guint32 dequeue)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoDataType *type = quo_history_type (history, o->key[dequeue]);
  gboolean is_empty = o->result[dequeue] == QUO_VALUE_NONE;
  const char *state = is_empty ? _ ("the queue was not empty") : _ (type->cannot_take);
  guint n;
  g_autofree char *lost = quo_list_lost_elements (history, dequeue, &n);

  if (n == 0 || (type->is_unordered && !is_empty))
    return g_strdup (state);
  if (n == 1)
    /* Translators: the first is as in “the queue was not empty”. */
    return g_strdup_printf (_ (
                              "%s. No dequeue returned the element %s, which was enqueued earlier"),
                            state, lost);

  /* Translators: the first is as in “the queue was not empty”. */
  return g_strdup_printf (_ ("%s. No dequeue returned the elements %s, which were enqueued "
                             "earlier (%u in total)"),
                          state, lost, n);
}

/* A minimal violation lacks a release whose own acquire it does not need, so the text names it. */
static char *
describe_wrong_acquire (QuoHistory *history, guint32 acquire)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = o->n; i-- > 0;)
    if (o->kind[i] == QUO_OPERATION_RELEASE && o->key[i] == o->key[acquire]
        && o->outcome[i] != QUO_OUTCOME_REFUSED && o->call[i] < o->end[acquire]
        && o->end[i] > o->call[acquire])
      {
        g_autofree char *source = quo_describe_source (history, i);

        if (o->outcome[i] != QUO_OUTCOME_OK)
          /* Translators: %s is as in “process 3, line 7”. */
          return g_strdup_printf (_ ("the lock was already held. A release (%s) is indeterminate, "
                                     "but no position of that release permits every acquire"),
                                  source);

        /* Translators: %s is as in “process 3, line 7”. */
        return g_strdup_printf (_ ("the lock was already held. A release (%s) is concurrent, but "
                                   "no position of that release permits every acquire"),
                                source);
      }

  return g_strdup (_ ("the lock was already held"));
}

/* @operation is the first that cannot be linearized. Returns NULL unless its kind implies why. */
char *
quo_describe_wrong_state (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);

  switch (o->kind[operation])
    {
    case QUO_OPERATION_ACQUIRE:
      return describe_wrong_acquire (history, operation);
    case QUO_OPERATION_RELEASE:
      return g_strdup (quo_history_conventions (history)->choice[QUO_CONVENTION_LOCK_OWNERS]
                           == QUO_READING_NO
                         ? _ ("the lock was not held")
                         : _ ("that process did not hold the lock"));
    default:
      return quo_operation_is (o->kind[operation], QUO_CONSUMES)
               ? describe_wrong_dequeue (history, operation)
               : NULL;
    }
}

/* Returns NULL unless no subset of the updates produces the result of the verdict's culprit. Such a
 * read is not stale, because the object never had that state. */
char *
quo_describe_impossible_read (QuoPrecedence *order, const QuoCheckOptions *options)
{
  QuoHistory *history = order->history;
  guint32 read = order->verdict->culprit;
  QuoBudget budget = { N_SUM_STEPS_MAX, options->is_cancelled };
  gboolean is_impossible
    = order->is_real_time && quo_missed_is_defined (history)
        ? quo_is_impossible_read (history, read, &budget)
        : quo_is_impossible_count (history, read, order->is_real_time, &budget);

  if (!is_impossible || order->verdict->reason == QUO_REASON_DIVERGED)
    return NULL;

  return g_strdup (order->is_real_time
                     ? _ ("no combination of earlier or concurrent updates that did not fail "
                          "produces that value")
                     : _ ("no combination of the updates that did not fail produces that value"));
}
