/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/explain/version-order.h"

#include "base/gettext.h"
#include "check/explain/explanation-private.h"

/* A longer chain of versions would not be read. */
#define CHAIN_MAX 6

/* Whether a transaction that reads a key and then writes it creates the very next version. */
static gboolean
forbids_lost_updates (QuoModel model)
{
  return model == QUO_MODEL_STRICT_SERIALIZABLE || model == QUO_MODEL_SERIALIZABLE
         || model == QUO_MODEL_SNAPSHOT_ISOLATION || model == QUO_MODEL_REPEATABLE_READ
         || model == QUO_MODEL_SESSION_SERIALIZABLE
         || model == QUO_MODEL_SESSION_SNAPSHOT_ISOLATION;
}

/* Returns QUO_NO_OPERATION unless exactly one transaction may have written @value. */
static guint32
find_writer (QuoHistory *history, QuoValue key, QuoValue value)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 writer = QUO_NO_OPERATION;

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = 0; k < quo_count_steps (history, i); k++)
      {
        QuoTransactionStep step = quo_step_at (history, i, k);

        if (step.kind != QUO_OPERATION_WRITE || step.key != key || step.value != value)
          continue;
        if (writer != QUO_NO_OPERATION && writer != i)
          return QUO_NO_OPERATION;
        writer = i;
      }
  return writer;
}

/* Returns what @writer read from @key before it wrote to it, or QUO_VALUE_UNKNOWN. */
static QuoValue
find_replaced (QuoHistory *history, guint32 writer, QuoValue key)
{
  if (writer == QUO_NO_OPERATION
      || quo_history_operations (history)->outcome[writer] != QUO_OUTCOME_OK)
    return QUO_VALUE_UNKNOWN;
  for (guint32 i = 0; i < quo_count_steps (history, writer); i++)
    {
      QuoTransactionStep step = quo_step_at (history, writer, i);

      if (step.key == key)
        return step.kind == QUO_OPERATION_READ ? step.value : QUO_VALUE_UNKNOWN;
    }
  return QUO_VALUE_UNKNOWN;
}

/* Returns "∅ → 2 → 3" if the writer of each version after @first, up to @last, read the one before
 * it, and none of them is @excluded. */
static char *
find_chain (QuoHistory *history, QuoValue key, QuoValue first, QuoValue last, guint32 excluded)
{
  g_autofree char *end = quo_name_value (history, last);
  g_autoptr (GString) text = g_string_new (end);

  for (guint i = 0; i < CHAIN_MAX; i++)
    {
      guint32 writer = find_writer (history, key, last);

      last = find_replaced (history, writer, key);
      if (writer == excluded || last == QUO_VALUE_UNKNOWN)
        return NULL;

      g_autofree char *name = quo_name_value (history, last);

      g_string_prepend (g_string_prepend (text, " → "), name);
      if (last == first)
        return g_strdup (text->str);
    }
  return NULL;
}

/**
 * quo_explain_version_order:
 * @model: the one that is violated
 * @missed: a dependency of the cycle
 *
 * Returns: (transfer full) (nullable): a translated sentence; NULL unless @missed is an
 *   anti-dependency on a register whose order follows from what other writers read
 */
char *
quo_explain_version_order (QuoHistory *history, QuoModel model, const QuoDependency *missed)
{
  g_return_val_if_fail (history != NULL && missed != NULL, NULL);

  QuoValue key = missed->edge.key, read = missed->from_value;

  if (missed->edge.kind != QUO_EDGE_RW || missed->is_assumed || !forbids_lost_updates (model)
      || quo_history_object (history, key) == QUO_OBJECT_LIST || read == QUO_VALUE_UNKNOWN
      || read == quo_history_initial (history, key)
      || read == find_replaced (history, missed->edge.to, key))
    return NULL;

  g_autofree char *name = quo_history_key_text (history, key);
  g_autofree char *earlier = quo_name_value (history, read);
  g_autofree char *later = quo_name_value (history, missed->to_value);
  g_autofree char *chain = find_chain (history, key, read, missed->to_value, QUO_NO_OPERATION);

  if (chain != NULL)
    /* Translators: 3 is later than 1: in key 0, each writer in 1 → 2 → 3 read … */
    return g_strdup_printf (_ ("%s is later than %s: in %s, each writer in %s read the value "
                               "before its own."),
                            later, earlier, name, chain);

  QuoValue initial = quo_history_initial (history, key);

  chain = find_chain (history, key, initial, read, missed->edge.to);
  if (chain == NULL)
    return NULL;

  guint32 writer = find_writer (history, key, read);
  g_autofree char *source = quo_describe_source (history, writer);

  if (find_replaced (history, writer, key) == initial)
    /* Translators: 1 is later than 2: the writer of 2 (process 3) read the initial value of x … */
    return g_strdup_printf (_ ("%s is later than %s: the writer of %s (%s) read the initial value "
                               "of %s, so it wrote first."),
                            later, earlier, earlier, source, name);
  /* Translators: 1 is later than 3: key 0 begins with ∅ → 2 → 3, because … */
  return g_strdup_printf (_ ("%s is later than %s: %s begins with %s, because each of these "
                             "writers read the value before its own."),
                          later, earlier, name, chain);
}
