/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The reason why causal memory or PRAM holds: for each process, an order of all writes and its own
 * reads. */

#include "check/refutation.h"

#include "base/each.h"
#include "base/gettext.h"
#include "check/search/forced-order.h"
#include "check/search/sources.h"
#include "history/classroom/classroom.h"

/* Nobody would read longer orders. */
#define N_OPERATIONS_MAX 40

typedef struct
{
  const QuoOperations *o;
  const QuoForcedOrder *forced;
  guint32 process;
  gboolean is_placed[N_OPERATIONS_MAX];
  GArray *order; /* guint32 */
} ProcessOrder;

/* Appends @operation after everything that must precede it. */
static void
place (ProcessOrder *self, guint32 operation)
{
  if (self->is_placed[operation])
    return;
  self->is_placed[operation] = TRUE;
  for (guint32 i = 0; i < self->o->n; i++)
    if (quo_forced_order_distance (self->forced, i, operation) > 0)
      place (self, i);
  if (self->o->kind[operation] == QUO_OPERATION_WRITE
      || self->o->process[operation] == self->process)
    g_array_append_val (self->order, operation);
}

/* Every write that precedes a read is then one that must, and so also precedes the read's source. */
static char *
describe_order (QuoHistory *history, const QuoForcedOrder *forced, guint32 process)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) order = g_array_new (FALSE, FALSE, sizeof (guint32));
  ProcessOrder self = { o, forced, process, .order = order };

  for (guint32 i = 0; i < o->n; i++)
    if (o->process[i] == process && o->kind[i] == QUO_OPERATION_READ)
      place (&self, i);
  if (order->len == 0)
    return NULL;
  for (guint32 i = 0; i < o->n; i++)
    place (&self, i);

  g_autoptr (GString) text = g_string_new (NULL);

  quo_each (const guint32, operation, order)
    {
      g_autofree char *name = quo_classroom_operation_text (history, *operation);

      if (o->kind[*operation] == QUO_OPERATION_WRITE)
        {
          g_free (name);
          name = quo_classroom_name_operation (history, *operation);
        }
      g_string_append_printf (text, "%s%s", text->len > 0 ? " → " : "", name);
    }
  /* Translators: a process, and an order such as “W(x)a → R(x)a → W(x)b”. */
  return g_strdup_printf (_ ("%s sees %s"), quo_history_process_label (history, process),
                          text->str);
}

/* Returns a QuoSupposition for each read, with which @model holds; or NULL. */
static GArray *
suppose_sources (QuoHistory *history, QuoModel model)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *sources = quo_choose_sources (history, model);
  g_autoptr (GArray) suppositions = g_array_new (FALSE, FALSE, sizeof (QuoSupposition));

  for (guint32 i = 0; i < o->n; i++)
    {
      if (sources == NULL || sources[i] == o->n)
        return NULL;
      if (o->kind[i] == QUO_OPERATION_READ)
        g_array_append_val (suppositions, ((QuoSupposition){ sources[i], i }));
    }
  return g_steal_pointer (&suppositions);
}

/**
 * quo_describe_process_orders:
 * @model: one that @history satisfies
 *
 * Returns: (transfer full) (nullable): a line for each process that reads; %NULL unless @model is
 *   causal memory or PRAM, and @history is a short exercise
 */
char **
quo_describe_process_orders (QuoHistory *history, QuoModel model)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 all[N_OPERATIONS_MAX];

  if ((model != QUO_MODEL_CAUSAL_MEMORY && model != QUO_MODEL_PRAM) || o->n == 0
      || o->n > N_OPERATIONS_MAX || !quo_classroom_is_plain (history))
    return NULL;
  for (guint32 i = 0; i < o->n; i++)
    all[i] = i;

  g_autoptr (QuoForcedOrder) forced = quo_forced_order_new (history, all, o->n);
  g_autoptr (GArray) sources = suppose_sources (history, model);
  g_autoptr (GStrvBuilder) lines = g_strv_builder_new ();

  if (sources == NULL)
    return NULL;
  for (guint32 process = 0; process < quo_history_n_processes (history); process++)
    {
      QuoOrderRules rules
        = { .process = process, .read = QUO_EVERY_READ, .is_causal = model != QUO_MODEL_PRAM };

      quo_forced_order_derive (forced, &rules, (gconstpointer) sources->data, sources->len,
                               &(QuoBudget){ G_MAXUINT64 });
      if (quo_forced_order_find_cycle (forced) != QUO_NO_OPERATION)
        return NULL;

      g_autofree char *line = describe_order (history, forced, process);

      if (line != NULL)
        g_strv_builder_add (lines, line);
    }
  return g_strv_builder_end (lines);
}
