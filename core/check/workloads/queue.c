/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The checker total-queue of jepsen.checker: every acknowledged element is dequeued, and nothing
 * that was not enqueued. Reordering and redelivery are allowed. */

#include "base/each.h"
#include "base/gettext.h"
#include "check/workloads/workload-private.h"
#include "history/data-type.h"

typedef struct
{
  QuoValue value;
  guint n_attempts;
  guint n_acknowledged;
  guint n_dequeued;
  guint32 acknowledged; /* the rank of the last acknowledgment */
} Element;

typedef struct
{
  guint n_attempts;
  guint n_acknowledged;
  guint n_ok;
  guint n_duplicated;
  guint n_unknown_dequeues;
  QuoSample lost;
  QuoSample remaining; /* not dequeued, but the queue was not found empty afterwards */
  QuoSample unexpected;
} Totals;

static void
classify (const QuoKeyOperations *key, const Element *element, gboolean is_drained, Totals *totals)
{
  guint n_ok = MIN (element->n_attempts, element->n_dequeued);

  totals->n_attempts += element->n_attempts;
  totals->n_acknowledged += element->n_acknowledged;
  totals->n_ok += n_ok;
  totals->n_duplicated += element->n_attempts > 0 ? element->n_dequeued - n_ok : 0;
  for (guint i = 0; element->n_attempts == 0 && i < element->n_dequeued; i++)
    quo_sample_add (&totals->unexpected, key, element->value);
  for (guint i = element->n_dequeued; i < element->n_acknowledged; i++)
    quo_sample_add (is_drained ? &totals->lost : &totals->remaining, key, element->value);
}

static void
check_key (const QuoKeyOperations *key, gboolean is_chosen, Totals *totals)
{
  const QuoOperations *o = key->o;
  g_autofree Element *elements = g_new0 (Element, key->n);
  g_auto (QuoIndex) index = { 0 };
  guint32 last_empty = 0;

  quo_index_init (&index, 0);
  for (guint32 i = 0; i < key->n; i++)
    {
      guint32 operation = key->operations[i];
      gboolean is_enqueue = quo_operation_is (o->kind[operation], QUO_INSERTS);
      QuoValue value = is_enqueue ? o->argument[operation] : o->result[operation];
      Element *element;

      if (!is_enqueue && (value == QUO_VALUE_NONE || value == QUO_VALUE_UNKNOWN))
        {
          last_empty = value == QUO_VALUE_NONE ? o->call[operation] : last_empty;
          totals->n_unknown_dequeues += o->outcome[operation] == QUO_OUTCOME_UNKNOWN ? 1 : 0;
          continue;
        }
      element = &elements[quo_index_add (&index, value)];
      element->value = value;
      ++*(is_enqueue ? &element->n_attempts : &element->n_dequeued);
      if (is_enqueue && o->outcome[operation] == QUO_OUTCOME_OK)
        {
          element->n_acknowledged++;
          element->acknowledged = MAX (element->acknowledged, o->end[operation]);
        }
    }
  for (guint32 i = 0; i < index.n; i++)
    classify (key, &elements[i], is_chosen || elements[i].acknowledged < last_empty, totals);
}

/* Shows the acknowledged enqueues and the dequeues of the first element of @sample. */
static void
show_element (const QuoSample *sample, QuoWorkloadVerdict *verdict)
{
  const QuoOperations *o = sample->key.o;

  for (guint32 i = sample->key.n; i-- > 0;)
    {
      guint32 operation = sample->key.operations[i];
      gboolean is_acknowledged = o->outcome[operation] == QUO_OUTCOME_OK;

      if (quo_operation_is (o->kind[operation], QUO_INSERTS)
            ? is_acknowledged && o->argument[operation] == sample->first
            : o->result[operation] == sample->first)
        quo_workload_show (verdict, operation, NULL);
    }
}

/* Returns the last dequeue that found the queue empty, or QUO_NO_OPERATION. */
static guint32
find_last_empty (const QuoKeyOperations *key)
{
  for (guint32 i = key->n; i-- > 0;)
    if (!quo_operation_is (key->o->kind[key->operations[i]], QUO_INSERTS)
        && key->o->result[key->operations[i]] == QUO_VALUE_NONE)
      return key->operations[i];

  return QUO_NO_OPERATION;
}

/* Jepsen assumes that the test has drained the queue. Unless @is_chosen, the history must show it. */
void
quo_check_queues (const GArray *keys, gboolean is_chosen, QuoWorkloadVerdict *verdict)
{
  Totals totals = { 0 };

  quo_each (const QuoKeyOperations, key, keys)
    check_key (key, is_chosen, &totals);

  if (totals.lost.n > 0)
    quo_workload_show (verdict, find_last_empty (&totals.lost.key), NULL);
  show_element (totals.lost.n > 0 ? &totals.lost : &totals.unexpected, verdict);
  quo_workload_list (verdict, "lost", _ ("Lost elements"), &totals.lost);
  quo_workload_list (verdict, "unexpected", _ ("Elements that were dequeued but never enqueued"),
                     &totals.unexpected);
  if (totals.lost.n > 0 && totals.n_unknown_dequeues > 0)
    quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("Indeterminate dequeues, which may have removed elements: %u"),
                      totals.n_unknown_dequeues);
  if (totals.remaining.n > 0)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL,
                      _ ("The queue was not drained, so elements may remain in it (%u): %s. Use "
                         "“--checker total-queue” to count them as lost"),
                      totals.remaining.n, totals.remaining.list->str);
  if (totals.n_ok + totals.n_acknowledged + totals.unexpected.n == 0)
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("No element was acknowledged or dequeued"));
  quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                    _ ("Enqueued elements: %u attempted, %u acknowledged, %u dequeued, "
                       "%u redelivered, %u lost"),
                    totals.n_attempts, totals.n_acknowledged, totals.n_ok, totals.n_duplicated,
                    totals.lost.n);

  quo_workload_count (verdict, "attempt-count", totals.n_attempts);
  quo_workload_count (verdict, "acknowledged-count", totals.n_acknowledged);
  quo_workload_count (verdict, "ok-count", totals.n_ok);
  quo_workload_count (verdict, "duplicated-count", totals.n_duplicated);
  quo_workload_count (verdict, "lost-count", totals.lost.n);
  quo_workload_count (verdict, "unexpected-count", totals.unexpected.n);
  quo_sample_clear (&totals.lost);
  quo_sample_clear (&totals.remaining);
  quo_sample_clear (&totals.unexpected);
}
