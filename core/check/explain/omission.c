/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the updates that a read of a set, list or counter lacks, and names the lost elements. */

#include "check/explain/explanation-private.h"

#define N_ELEMENTS_LISTED 6

static gboolean
is_known_read (const QuoOperations *o, guint32 i)
{
  return o->kind[i] == QUO_OPERATION_READ && o->result[i] != QUO_VALUE_UNKNOWN;
}

/* Collects the elements that @operation returned, and all that may have left the collection. */
static void
index_accounted (QuoIndex *index, QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 n = 0;
  const QuoValue *elements
    = is_known_read (o, operation) ? quo_elements_read (history, operation, &n) : NULL;

  quo_index_init (index, n);
  for (guint32 i = 0; i < n; i++)
    quo_index_add (index, elements[i]);
  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->key[i] != o->key[operation] || o->outcome[i] == QUO_OUTCOME_REFUSED)
        continue;
      if (o->kind[i] == QUO_OPERATION_REMOVE)
        quo_index_add (index, o->argument[i]);
      if (quo_operation_is (o->kind[i], QUO_CONSUMES))
        quo_index_add (index, o->result[i]);
    }
}

static guint32
find_missed_in_real_time (QuoHistory *history, const QuoVerdict *verdict)
{
  g_autoptr (QuoHistory) part
    = quo_history_select (history, verdict->operations, verdict->n_operations);
  QuoBudget budget = { G_MAXUINT64, NULL };
  g_autoptr (GArray) missed = NULL;
  guint32 read = 0;

  while (verdict->operations[read] != verdict->culprit)
    read++;
  missed = quo_missed_changes (part, read, &budget);

  return missed->len > 0 ? verdict->operations[g_array_index (missed, guint32, 0)]
                         : QUO_NO_OPERATION;
}

/* Returns the increment that takes the causes of @read beyond its result. */
static guint32
find_missed_increment (QuoPrecedence *order, guint32 read)
{
  const QuoOperations *o = quo_history_operations (order->history);
  gint64 rest = quo_counter_amount (order->history, read);

  for (guint32 i = 0; i < o->n; i++)
    if (o->key[i] == o->key[read] && o->kind[i] != QUO_OPERATION_READ
        && o->outcome[i] != QUO_OUTCOME_REFUSED)
      rest -= MIN (quo_counter_amount (order->history, i), 0);
  for (guint32 nth = 0; nth < order->verdict->n_operations && rest >= 0; nth++)
    {
      guint32 i = order->verdict->operations[nth];

      if (o->key[i] == o->key[read] && o->kind[i] != QUO_OPERATION_READ
          && quo_precedes (order, i, read)
          && (rest -= MAX (quo_counter_amount (order->history, i), 0)) < 0)
        return i;
    }

  return QUO_NO_OPERATION;
}

/* Whether @read has the element of @removal, although every addition of it precedes that. */
static gboolean
misses_removal (QuoPrecedence *order, guint32 removal, guint32 read)
{
  const QuoOperations *o = quo_history_operations (order->history);

  if (!quo_has_element (order->history, read, o->argument[removal]))
    return FALSE;
  for (guint32 i = 0; i < o->n; i++)
    if (quo_is_insertion (o->kind[i]) && o->key[i] == o->key[read]
        && o->argument[i] == o->argument[removal] && o->outcome[i] != QUO_OUTCOME_REFUSED
        && !quo_precedes (order, i, removal))
      return FALSE;

  return TRUE;
}

static guint32
find_missed_cause (QuoPrecedence *order, guint32 read)
{
  const QuoOperations *o = quo_history_operations (order->history);
  g_auto (QuoIndex) accounted = { 0 };

  if (quo_history_object (order->history, o->key[read]) == QUO_OBJECT_COUNTER)
    return find_missed_increment (order, read);
  index_accounted (&accounted, order->history, read);
  for (guint32 nth = 0; nth < order->verdict->n_operations; nth++)
    {
      guint32 i = order->verdict->operations[nth];

      if (o->key[i] != o->key[read] || o->kind[i] == QUO_OPERATION_READ
          || !quo_precedes (order, i, read))
        continue;
      if (quo_is_insertion (o->kind[i])
            ? quo_index_find (&accounted, o->argument[i]) == QUO_NO_INDEX
            : misses_removal (order, i, read))
        return i;
    }

  return QUO_NO_OPERATION;
}

/* Returns an update that precedes the verdict's culprit and whose effect the culprit lacks, or
 * QUO_NO_OPERATION. */
guint32
quo_find_omission (QuoPrecedence *order)
{
  const QuoVerdict *verdict = order->verdict;
  g_autoptr (QuoHistory) part
    = quo_history_select (order->history, verdict->operations, verdict->n_operations);

  if (verdict->n_operations == 0 || !quo_missed_is_defined (part)
      || !is_known_read (quo_history_operations (order->history), verdict->culprit))
    return QUO_NO_OPERATION;

  return order->is_real_time ? find_missed_in_real_time (order->history, verdict)
                             : find_missed_cause (order, verdict->culprit);
}

/* Returns an element that @read has and @other lacks, and that nobody removed, or
 * QUO_VALUE_UNKNOWN. */
static QuoValue
find_extra_element (QuoHistory *history, guint32 read, guint32 other)
{
  guint32 n;
  const QuoValue *elements = quo_elements_read (history, read, &n);
  g_auto (QuoIndex) accounted;

  index_accounted (&accounted, history, other);
  for (guint32 i = 0; i < n; i++)
    if (quo_index_find (&accounted, elements[i]) == QUO_NO_INDEX)
      return elements[i];

  return QUO_VALUE_UNKNOWN;
}

/* No total order explains two reads if each has an element that the other lacks. Returns such a
 * read for the culprit, or QUO_NO_OPERATION. @ret_extra gets its element, then the culprit's. */
guint32
quo_find_incomparable_read (QuoHistory *history, const QuoVerdict *verdict, QuoValue ret_extra[2])
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 read = verdict->culprit;

  if (verdict->model != QUO_MODEL_SEQUENTIAL || !quo_missed_is_defined (history)
      || !is_known_read (o, read)
      || quo_history_object (history, o->key[read]) == QUO_OBJECT_COUNTER)
    return QUO_NO_OPERATION;
  for (guint32 nth = 0; nth < verdict->n_operations; nth++)
    {
      guint32 i = verdict->operations[nth];

      if (!is_known_read (o, i) || o->key[i] != o->key[read])
        continue;
      ret_extra[0] = find_extra_element (history, i, read);
      ret_extra[1] = find_extra_element (history, read, i);
      if (ret_extra[0] != QUO_VALUE_UNKNOWN && ret_extra[1] != QUO_VALUE_UNKNOWN)
        return i;
    }

  return QUO_NO_OPERATION;
}

/* Returns an earlier read by the culprit's client with an element that the culprit lacks and that
 * nobody removed, or QUO_NO_OPERATION. */
guint32
quo_find_vanished (QuoHistory *history, const QuoVerdict *verdict, QuoValue *ret_element)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 read = verdict->culprit;
  g_auto (QuoIndex) accounted = { 0 };

  if (o->kind[read] != QUO_OPERATION_READ || o->result[read] == QUO_VALUE_UNKNOWN
      || !quo_missed_is_defined (history)
      || quo_history_object (history, o->key[read]) == QUO_OBJECT_COUNTER)
    return QUO_NO_OPERATION;
  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] == QUO_OPERATION_REMOVE && o->key[i] == o->key[read])
      return QUO_NO_OPERATION;
  index_accounted (&accounted, history, read);
  for (guint32 i = 0; i < verdict->n_operations && verdict->operations[i] < read; i++)
    {
      guint32 earlier = verdict->operations[i], n = 0;
      const QuoValue *elements = NULL;

      if (o->kind[earlier] == QUO_OPERATION_READ && o->key[earlier] == o->key[read]
          && o->process[earlier] == o->process[read] && o->result[earlier] != QUO_VALUE_UNKNOWN)
        elements = quo_elements_read (history, earlier, &n);
      for (guint32 k = 0; k < n; k++)
        if (quo_index_find (&accounted, elements[k]) == QUO_NO_INDEX)
          {
            *ret_element = elements[k];
            return earlier;
          }
    }

  return QUO_NO_OPERATION;
}

/* Lists the elements whose insertion completed before @operation began, and that are neither in
 * its result nor removed or dequeued at any time. @ret_n gets their number. */
char *
quo_list_lost_elements (QuoHistory *history, guint32 operation, guint *ret_n)
{
  const QuoOperations *o = quo_history_operations (history);
  GString *list = g_string_new (NULL);
  g_auto (QuoIndex) accounted;

  *ret_n = 0;
  index_accounted (&accounted, history, operation);
  for (guint32 i = 0; i < operation; i++)
    {
      guint32 n = accounted.n;
      g_autofree char *name = NULL;

      if (!quo_is_insertion (o->kind[i]) || o->key[i] != o->key[operation]
          || o->outcome[i] != QUO_OUTCOME_OK || o->end[i] > o->call[operation]
          || quo_index_add (&accounted, o->argument[i]) < n || ++*ret_n > N_ELEMENTS_LISTED)
        continue;
      name = quo_name_value (history, o->argument[i]);
      g_string_append_printf (list, "%s%s", *ret_n > 1 ? ", " : "", name);
    }
  g_string_append (list, *ret_n > N_ELEMENTS_LISTED ? ", …" : "");

  return g_string_free (list, FALSE);
}

/* Finds the least (@sign 1) or greatest (@sign -1) value that real time allows for @read of a
 * counter. Returns whether the result is beyond that bound. */
gboolean
quo_find_counter_bound (QuoHistory *history, guint32 read, int sign, gint64 *ret_bound)
{
  const QuoOperations *o = quo_history_operations (history);
  gint64 gap = -quo_counter_amount (history, read);

  if (o->result[read] == QUO_VALUE_NONE || (o->result[read] & QUO_VALUE_LIST) != 0)
    return FALSE;
  for (guint32 i = 0; i < o->n && o->call[i] < o->end[read]; i++)
    {
      if (o->key[i] != o->key[read] || o->kind[i] == QUO_OPERATION_READ
          || o->outcome[i] == QUO_OUTCOME_REFUSED)
        continue;
      if (o->kind[i] != QUO_OPERATION_INCREMENT && o->kind[i] != QUO_OPERATION_DECREMENT)
        return FALSE;
      if (sign * quo_counter_amount (history, i) < 0
          || (o->outcome[i] == QUO_OUTCOME_OK && o->end[i] < o->call[read]))
        gap += quo_counter_amount (history, i);
    }
  if (!g_ascii_string_to_signed (quo_history_text (history, o->result[read]), 10, G_MININT64 / 4,
                                 G_MAXINT64 / 4, ret_bound, NULL))
    return FALSE;
  *ret_bound += gap;

  return sign * gap > 0;
}
