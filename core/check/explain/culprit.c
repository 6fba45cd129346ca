/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/explain/culprit.h"

#include "check/search/stale-reads.h"

/* Returns the read that ended last, or else the last operation. Of final reads that differ, a stale
 * one comes first, because the other may be correct. */
guint32
quo_find_culprit (QuoHistory *history, const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree QuoTime *ages
    = verdict->reason == QUO_REASON_DIVERGED ? quo_register_read_ages (history) : NULL;
  guint32 culprit = QUO_NO_OPERATION;
  gboolean has_stale = FALSE;

  for (guint32 i = verdict->n_operations; i-- > 0;)
    {
      guint32 operation = verdict->operations[i];
      gboolean is_stale = ages != NULL && ages[operation] > QUO_AGE_FRESH;

      if (o->kind[operation] != QUO_OPERATION_READ
          && o->kind[operation] != QUO_OPERATION_TRANSACTION)
        continue;
      if (culprit == QUO_NO_OPERATION
          || (is_stale != has_stale ? is_stale : o->end[operation] > o->end[culprit]))
        {
          culprit = operation;
          has_stale = is_stale;
        }
    }

  return culprit == QUO_NO_OPERATION && verdict->n_operations > 0
           ? verdict->operations[verdict->n_operations - 1]
           : culprit;
}
