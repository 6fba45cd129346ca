/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The order that the explanation of a violation may rely on. Sequential consistency and the
 * weaker models ignore real time, so their violations are explained by causal order: the
 * transitive closure of session order and of the writes that reads observe.
 */

#include "check/explain/explanation-private.h"

#include <stdlib.h>

/* Finding the causes of one operation takes quadratic time. */
#define N_OPERATIONS_MAX 4096

static guint32
position_of (const QuoPrecedence *self, guint32 operation)
{
  const guint32 *all = self->verdict->operations;
  const guint32 *found
    = bsearch (&operation, all, self->verdict->n_operations, sizeof *all, quo_compare_numbers);

  return found != NULL ? (guint32) (found - all) : QUO_NO_INDEX;
}

static gboolean
inserts_value (const QuoOperations *o, guint32 i)
{
  return o->outcome[i] != QUO_OUTCOME_REFUSED
         && (o->kind[i] == QUO_OPERATION_WRITE || o->kind[i] == QUO_OPERATION_CAS
             || o->kind[i] == QUO_OPERATION_ADD || o->kind[i] == QUO_OPERATION_APPEND);
}

/* A result identifies a write only if no other write, and no initial value, is equal to it. */
static gboolean *
find_unique_writes (QuoHistory *history, const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);
  gboolean *is_unique = g_new0 (gboolean, verdict->n_operations);
  g_autofree guint32 *n_writes = g_new0 (guint32, o->n);
  g_auto (QuoIndex) values;

  quo_index_init (&values, 0);
  for (guint32 i = 0; i < o->n; i++)
    if (inserts_value (o, i))
      n_writes[quo_index_add (&values, quo_pair_hash (o->key[i], o->argument[i]))]++;
  for (guint32 nth = 0; nth < verdict->n_operations; nth++)
    {
      guint32 i = verdict->operations[nth];

      is_unique[nth]
        = inserts_value (o, i) && o->argument[i] != QUO_VALUE_NONE
          && quo_history_object (history, o->key[i]) != QUO_OBJECT_COUNTER
          && n_writes[quo_index_find (&values, quo_pair_hash (o->key[i], o->argument[i]))] == 1
          && quo_history_initial (history, o->key[i]) != o->argument[i]
          && !quo_is_initial_element (history, o->key[i], o->argument[i]);
    }

  return is_unique;
}

/* @a and @b are positions in the verdict. */
static gboolean
is_direct_cause (const QuoPrecedence *self, guint32 a, guint32 b)
{
  const QuoOperations *o = quo_history_operations (self->history);
  guint32 i = self->verdict->operations[a], k = self->verdict->operations[b];

  if (o->process[i] == o->process[k] && i < k && o->outcome[i] == QUO_OUTCOME_OK)
    return TRUE;
  if (!self->is_unique[a] || o->key[i] != o->key[k])
    return FALSE;
  /* An indeterminate one is in a counterexample because its value was read. */
  if (o->kind[k] == QUO_OPERATION_CAS)
    return o->expected[k] == o->argument[i]
           && (o->outcome[k] == QUO_OUTCOME_OK || self->is_unique[b]);

  return o->kind[k] == QUO_OPERATION_READ && o->outcome[k] == QUO_OUTCOME_OK
         && quo_has_element (self->history, k, o->argument[i]);
}

/* Returns, for each position, the next one on a shortest causal path to @last, or QUO_NO_INDEX. */
static const guint32 *
find_paths (QuoPrecedence *self, guint32 last)
{
  guint32 n = self->verdict->n_operations, n_queued = 1;
  g_autofree guint32 *queue = NULL;
  guint32 *next = self->paths->pdata[last];

  if (next != NULL)
    return next;
  next = self->paths->pdata[last] = g_new0 (guint32, n);
  for (guint32 i = 0; i < n; i++)
    next[i] = QUO_NO_INDEX;
  queue = g_new (guint32, n);
  queue[0] = last;
  for (guint32 head = 0; head < n_queued; head++)
    for (guint32 i = 0; i < n; i++)
      if (i != last && next[i] == QUO_NO_INDEX && is_direct_cause (self, i, queue[head]))
        {
          next[i] = queue[head];
          queue[n_queued++] = i;
        }

  return next;
}

/* Whether @read returned @element, alone or as part of a collection. */
gboolean
quo_has_element (QuoHistory *history, guint32 read, QuoValue element)
{
  QuoValue result = quo_history_operations (history)->result[read];

  return result == element || quo_find_element (history, result, element) != QUO_NO_STEP;
}

void
quo_precedence_init (QuoPrecedence *self, QuoHistory *history, const QuoVerdict *verdict)
{
  *self
    = (QuoPrecedence){ .history = history,
                       .verdict = verdict,
                       .is_real_time = !quo_model_implies (QUO_MODEL_SEQUENTIAL, verdict->model) };
  if (self->is_real_time || verdict->n_operations > N_OPERATIONS_MAX)
    return;
  self->is_unique = find_unique_writes (history, verdict);
  self->paths = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_set_size (self->paths, (int) verdict->n_operations);
}

void
quo_precedence_clear (QuoPrecedence *self)
{
  g_clear_pointer (&self->is_unique, g_free);
  g_clear_pointer (&self->paths, g_ptr_array_unref);
}

/* Whether the verdict's model orders the operation @a before @b. */
gboolean
quo_precedes (QuoPrecedence *self, guint32 a, guint32 b)
{
  const QuoOperations *o = quo_history_operations (self->history);
  guint32 from, to;

  if (self->is_real_time)
    return o->outcome[a] == QUO_OUTCOME_OK && o->end[a] < o->call[b];
  if (o->process[a] == o->process[b] && a < b && o->outcome[a] == QUO_OUTCOME_OK)
    return TRUE;
  from = position_of (self, a);
  to = position_of (self, b);

  return self->paths != NULL && from != QUO_NO_INDEX && to != QUO_NO_INDEX
         && find_paths (self, to)[from] != QUO_NO_INDEX;
}

/* Appends @a, @b, and the operations through which @a precedes @b. */
void
quo_precedence_add_path (QuoPrecedence *self, guint32 a, guint32 b, GArray *path)
{
  guint32 from = position_of (self, a), to = position_of (self, b);

  g_array_append_val (path, a);
  if (self->paths != NULL && from < self->paths->len && to < self->paths->len)
    {
      const guint32 *next = find_paths (self, to);

      for (guint32 i = next[from]; i != to && i != QUO_NO_INDEX; i = next[i])
        g_array_append_val (path, self->verdict->operations[i]);
    }
  g_array_append_val (path, b);
}
