/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The name by which sentences, reports and figures refer to a transaction. */

#include "check/explanation.h"

#include "history/classroom/classroom.h"

/**
 * quo_name_transaction:
 * @nth: its position in the explanation, from 0
 *
 * Returns: (transfer full): "T1" for the first. A typed transaction keeps the name of its line, with
 *   a number as in "P1.2" if that name has several.
 */
char *
quo_name_transaction (QuoHistory *history, guint32 transaction, guint32 nth)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 n_own = 0, n_earlier = 0;

  if (!quo_history_has_typed_transactions (history))
    return g_strdup_printf ("T%u", nth + 1);
  for (guint32 i = 0; i < o->n; i++)
    if (o->process[i] == o->process[transaction])
      {
        n_own++;
        n_earlier += i < transaction;
      }

  g_autofree char *name = quo_history_process_text (history, o->process[transaction]);

  return n_own > 1 ? g_strdup_printf ("%s.%u", name, n_earlier + 1) : g_steal_pointer (&name);
}
