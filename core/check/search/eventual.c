/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What is left when nobody writes any more: all answers are alike, and they have
 * everything that certainly happened. Every operation is seen by all but finitely many
 * later ones (Burckhardt 2014, section 5.1), so an order of all of them explains what
 * is read in the end.
 */

#include "check/sums.h"
#include "history/origin.h"

#include <stdlib.h>

/* The operations on one key. */
typedef struct
{
  QuoHistory          *history;
  const QuoOperations *o;
  const guint32       *operations;
  guint32              n;
  QuoObject            object;
} Key;

static gboolean
is_change (const Key *self,
           guint32    nth)
{
  guint8 kind = self->o->kind[self->operations[nth]];

  return kind != QUO_OPERATION_READ && kind != QUO_OPERATION_DIFFERS;
}

static gboolean
is_certain (const Key *self,
            guint32    nth)
{
  return self->o->outcome[self->operations[nth]] == QUO_OUTCOME_OK;
}

/* Lists what a read returned: the elements of a set or a list, or the siblings of a
 * register. Only a list keeps its order. */
static GArray *
read_elements (const Key *self,
               QuoValue   value)
{
  GArray *elements = g_array_new (FALSE, FALSE, sizeof (QuoValue));
  const QuoValue *listed;
  guint32 n;

  if ((value & QUO_VALUE_LIST) == 0)
    {
      if (value != QUO_VALUE_NONE)
        g_array_append_val (elements, value);
      return elements;
    }

  listed = quo_history_list (self->history, value, &n);
  if (n > 0)
    g_array_append_vals (elements, listed, n);
  if (self->object == QUO_OBJECT_SET || self->object == QUO_OBJECT_REGISTER)
    g_array_sort (elements, quo_compare_numbers);

  return elements;
}

static gboolean
is_alike (const GArray *a,
          const GArray *b)
{
  if (a->len != b->len)
    return FALSE;
  for (guint i = 0; i < a->len; i++)
    if (g_array_index (a, QuoValue, i) != g_array_index (b, QuoValue, i))
      return FALSE;

  return TRUE;
}

/* @elements are sorted. */
static gboolean
has_element (const GArray *elements,
             QuoValue      value)
{
  return elements->len > 0
         && bsearch (&value, elements->data, elements->len, sizeof value, quo_compare_numbers);
}

static QuoValue
value_after (const Key *self,
             guint32    nth)
{
  guint32 operation = self->operations[nth];

  return self->o->kind[operation] == QUO_OPERATION_REMOVE
           ? QUO_VALUE_NONE : self->o->argument[operation];
}

/* Somebody's write is the last one. Nothing but a removal leaves nothing. */
static gboolean
can_be_last (const Key *self,
             QuoValue   value)
{
  gboolean has_changed = FALSE;

  for (guint32 i = 0; i < self->n; i++)
    if (is_change (self, i))
      {
        if (value_after (self, i) == value)
          return TRUE;
        has_changed |= is_certain (self, i);
      }

  return !has_changed
         && value == quo_history_initial (self->history,
                                          self->o->key[self->operations[0]]);
}

static gboolean
is_register_right (const Key    *self,
                   const GArray *elements)
{
  if (elements->len == 0)
    return can_be_last (self, QUO_VALUE_NONE);
  for (guint i = 0; i < elements->len; i++)
    if (!can_be_last (self, g_array_index (elements, QuoValue, i)))
      return FALSE;

  return TRUE;
}

static gboolean
is_certainly_removed (const Key *self,
                      QuoValue   element)
{
  for (guint32 i = 0; i < self->n; i++)
    if (self->o->kind[self->operations[i]] == QUO_OPERATION_REMOVE && is_certain (self, i)
        && self->o->argument[self->operations[i]] == element)
      return TRUE;

  return FALSE;
}

/* What was added and never removed is there, and nothing that was not added. No element is there
 * twice. */
static gboolean
is_set_right (const Key    *self,
              const GArray *elements)
{
  g_autoptr (GHashTable) added = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) removed = g_hash_table_new (NULL, NULL);
  guint32 n_initial;
  const QuoValue *initial = quo_initial_elements (
    self->history, self->o->key[self->operations[0]], &n_initial);

  for (guint32 i = 0; i < self->n; i++)
    if (is_change (self, i))
      g_hash_table_add (self->o->kind[self->operations[i]] == QUO_OPERATION_REMOVE
                          ? removed : added,
                        GUINT_TO_POINTER (self->o->argument[self->operations[i]]));
  for (guint32 i = 0; i < n_initial; i++)
    {
      if (!has_element (elements, initial[i])
          && !g_hash_table_contains (removed, GUINT_TO_POINTER (initial[i])))
        return FALSE;
      if (!is_certainly_removed (self, initial[i]))
        g_hash_table_add (added, GUINT_TO_POINTER (initial[i]));
    }
  for (guint i = 0; i < elements->len; i++)
    if (!g_hash_table_remove (added, GUINT_TO_POINTER (g_array_index (elements, QuoValue, i))))
      return FALSE;
  for (guint32 i = 0; i < self->n; i++)
    {
      QuoValue element = self->o->argument[self->operations[i]];

      if (self->o->kind[self->operations[i]] == QUO_OPERATION_ADD
          && is_certain (self, i) && !has_element (elements, element)
          && !g_hash_table_contains (removed, GUINT_TO_POINTER (element)))
        return FALSE;
    }

  return TRUE;
}

/* A list that only grows holds each element as often as it was appended. An append
 * whose answer never came counts once or not at all. */
static gboolean
is_list_right (const Key    *self,
               const GArray *elements)
{
  guint32 n_initial;
  const QuoValue *initial = quo_initial_elements (
    self->history, self->o->key[self->operations[0]], &n_initial);
  gsize n = (gsize) self->n + elements->len + n_initial;
  g_autofree gint64 *n_extra = g_new0 (gint64, n);
  g_autofree gint64 *n_unsure = g_new0 (gint64, n);
  g_auto (QuoIndex) values = { 0 };

  quo_index_init (&values, elements->len);
  for (guint32 i = 0; i < n_initial; i++)
    n_extra[quo_index_add (&values, initial[i])]--;
  for (guint i = 0; i < elements->len; i++)
    n_extra[quo_index_add (&values, g_array_index (elements, QuoValue, i))]++;
  for (guint32 i = 0; i < self->n; i++)
    {
      if (!is_change (self, i))
        continue;
      if (self->o->kind[self->operations[i]] != QUO_OPERATION_APPEND)
        return TRUE;
      if (is_certain (self, i))
        n_extra[quo_index_add (&values, value_after (self, i))]--;
      else
        n_unsure[quo_index_add (&values, value_after (self, i))]++;
    }
  for (guint32 i = 0; i < values.n; i++)
    if (n_extra[i] < 0 || n_extra[i] > n_unsure[i])
      return FALSE;

  return TRUE;
}

/* Each increment counts once; one whose answer never came counts once or not at all. */
static gboolean
is_counter_right (const Key *self,
                  gint64     value)
{
  gboolean is_exact;
  g_autoptr (GArray) sums = quo_counter_sums (self->history, self->operations, self->n, &is_exact);

  return quo_sums_contain (sums, value);
}

static gboolean
is_right (const Key    *self,
          guint32       read,
          const GArray *elements)
{
  /* A write replaces the whole state, so the other changes do not add up to it. */
  for (guint32 i = 0; i < self->n && self->object != QUO_OBJECT_REGISTER; i++)
    if (self->o->kind[self->operations[i]] == QUO_OPERATION_WRITE
        || self->o->kind[self->operations[i]] == QUO_OPERATION_CAS)
      return TRUE;

  switch (self->object)
    {
    case QUO_OBJECT_REGISTER:
      return is_register_right (self, elements);
    case QUO_OBJECT_SET:
      return is_set_right (self, elements);
    case QUO_OBJECT_COUNTER:
      return is_counter_right (self, quo_counter_amount (self->history, read));
    case QUO_OBJECT_LIST:
      return is_list_right (self, elements);
    default:
      return TRUE;
    }
}

/* Returns: when the key was changed last, as far as is known. */
static QuoTime
last_change (const Key *self,
             gboolean  *ret_may_change)
{
  QuoTime last = G_MININT64 / 2;

  *ret_may_change = FALSE;
  for (guint32 i = 0; i < self->n; i++)
    {
      guint32 operation = self->operations[i];
      QuoTime end = self->o->returned_at[operation];

      if (self->o->kind[operation] == QUO_OPERATION_READ)
        continue;
      *ret_may_change |= !is_certain (self, i);
      last = MAX (last, end != QUO_TIME_NEVER ? end : self->o->called_at[operation]);
    }

  return last;
}

/* Timestamps may step back, so a final read must also follow all changes by rank. */
static guint32
last_change_rank (const Key *self)
{
  const QuoOperations *o = self->o;
  guint32 last = 0;

  for (guint32 i = 0; i < self->n; i++)
    {
      guint32 operation = self->operations[i];

      if (o->kind[operation] != QUO_OPERATION_READ)
        last = MAX (last, is_certain (self, i) ? o->end[operation] : o->call[operation]);
    }

  return last;
}

static void
violate (const Key  *self,
         guint32     first,
         guint32     read,
         QuoReason   reason,
         QuoFinding *finding)
{
  quo_finding_violate (finding, reason);
  for (guint32 i = 0; i < self->n; i++)
    if (i == first || i == read
        || self->o->kind[self->operations[i]] != QUO_OPERATION_READ)
      g_array_append_val (finding->core, self->operations[i]);
}

/* Reads after the quiet time must be alike, and right.
 * Returns: how many there were. */
static guint
judge_key (const Key             *self,
           const QuoCheckOptions *options,
           QuoFinding            *finding)
{
  const QuoOperations *o = self->o;
  gboolean may_change;
  QuoTime last = last_change (self, &may_change);
  g_autoptr (GArray) answer = NULL;
  guint32 first = 0;
  guint32 last_rank = last_change_rank (self);
  QuoTime from = last + options->quiet + 1;
  guint n = 0;

  if (options->final_reads > 0)
    {
      from = options->final_reads;
      /* A write that was still being retried has not had its time to propagate. */
      may_change |= last > from - options->quiet / 2;
    }
  for (guint32 i = 0; i < self->n; i++)
    {
      guint32 read = self->operations[i];
      gboolean is_final = quo_history_is_final (self->history, read);
      g_autoptr (GArray) elements = NULL;

      if (o->kind[read] != QUO_OPERATION_READ || o->result[read] == QUO_VALUE_UNKNOWN
          || (o->called_at[read] < from && !is_final) || o->call[read] < last_rank)
        continue;
      n++;
      g_array_append_val (finding->covered, read);
      elements = read_elements (self, o->result[read]);
      if (answer == NULL)
        {
          first = i;
          answer = g_steal_pointer (&elements);
          if (is_right (self, read, answer))
            continue;
          violate (self, i, i, QUO_REASON_NO_ORDER, finding);
          return n;
        }
      if (is_alike (answer, elements))
        continue;
      /* An unknown write may have come as late as this. */
      if (!may_change)
        {
          violate (self, first, i, QUO_REASON_DIVERGED, finding);
          return n;
        }
      if (is_final && !is_right (self, read, elements))
        {
          violate (self, i, i, QUO_REASON_NO_ORDER, finding);
          return n;
        }
      finding->kind = QUO_VERDICT_UNDECIDED;
      finding->reason = QUO_REASON_NEVER_QUIET;
      if (!is_final)
        return n;
    }

  return n;
}

/**
 * quo_search_eventual:
 *
 * For each key: reads that begin more than the quiet time after its last change, or the
 * final reads if they are marked or their time is known,
 * must all return the same, and what some order of all
 * changes leaves. Undecided when there is no such read.
 */
void
quo_search_eventual (QuoHistory            *history,
                     const QuoCheckOptions *options,
                     QuoBudget             *budget,
                     QuoFinding            *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GPtrArray) by_key = g_ptr_array_new_with_free_func (
    (GDestroyNotify) g_array_unref);
  g_auto (QuoIndex) keys;
  gboolean has_updates = FALSE, has_checked_updates = FALSE;

  if (finding->covered == NULL)
    finding->covered = g_array_new (FALSE, FALSE, sizeof (guint32));
  quo_index_init (&keys, 16);
  for (guint32 i = 0; i < o->n; i++)
    {
      guint32 key = quo_index_add (&keys, o->key[i]);

      if (o->kind[i] == QUO_OPERATION_TRANSACTION)
        {
          finding->reason = QUO_REASON_NOT_DEFINED;
          return;
        }
      if (key == by_key->len)
        g_ptr_array_add (by_key, g_array_new (FALSE, FALSE, sizeof (guint32)));
      if (o->outcome[i] != QUO_OUTCOME_REFUSED)
        g_array_append_val ((GArray *) by_key->pdata[key], i);
      has_updates |= o->outcome[i] == QUO_OUTCOME_OK && o->kind[i] != QUO_OPERATION_READ;
    }
  finding->kind = QUO_VERDICT_HOLDS;
  for (guint i = 0; i < by_key->len && finding->kind != QUO_VERDICT_VIOLATED; i++)
    {
      const GArray *operations = by_key->pdata[i];
      Key key = { history, o, (const guint32 *) operations->data, operations->len,
                  QUO_OBJECT_REGISTER };

      if (key.n == 0)
        continue;
      key.object = quo_history_object (history, o->key[key.operations[0]]);
      if (judge_key (&key, options, finding) == 0)
        continue;
      for (guint32 k = 0; k < key.n; k++)
        if (o->kind[key.operations[k]] != QUO_OPERATION_READ)
          {
            g_array_append_val (finding->covered, key.operations[k]);
            has_checked_updates = TRUE;
          }
    }
  /* Reads of keys that nobody changed say nothing about the convergence of the others. */
  if (finding->kind == QUO_VERDICT_HOLDS && has_updates && !has_checked_updates)
    g_array_set_size (finding->covered, 0);
  if (finding->covered->len > 0 || finding->kind != QUO_VERDICT_HOLDS)
    return;
  finding->kind = QUO_VERDICT_UNDECIDED;
  finding->reason = QUO_REASON_NEVER_QUIET;
}
