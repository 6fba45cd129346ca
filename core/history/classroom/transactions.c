/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads the lines of an exercise as transactions. */

#include "history/classroom/classroom.h"

#include "base/each.h"
#include "base/gettext.h"
#include "history/history-private.h"
#include "history/origin.h"

typedef struct
{
  guint32 first; /* operations */
  guint32 last;
} TypedTransaction;

static gboolean
is_transaction_name (const char *label)
{
  return g_regex_match_simple ("\\A(t|tx|txn|transaction\\s++t?)_?[0-9]++\\z", label,
                               G_REGEX_CASELESS, 0);
}

/**
 * quo_classroom_names_transactions:
 *
 * Returns: whether @self is in classroom notation, and all its lines have names such as T1
 */
gboolean
quo_classroom_names_transactions (QuoHistory *self)
{
  const QuoOperations *o = quo_history_operations (self);
  g_autofree gboolean *is_checked = NULL;

  if (!quo_history_is_classroom (self))
    return FALSE;
  is_checked = g_new0 (gboolean, quo_history_n_processes (self));
  for (guint32 i = 0; i < o->n; i++)
    {
      if (!is_checked[o->process[i]]
          && !is_transaction_name (quo_history_process_label (self, o->process[i])))
        return FALSE;
      is_checked[o->process[i]] = TRUE;
    }
  return TRUE;
}

/* Sets @next to the operation that follows each one in its transaction. A name such as T1 means the
 * same transaction on every line, because schedules interleave them in that way. */
static GArray *
group_operations (QuoHistory *self, guint32 *next, gboolean *ret_has_joined_lines)
{
  const QuoOperations *o = quo_history_operations (self);
  GArray *transactions = g_array_new (FALSE, FALSE, sizeof (TypedTransaction));
  g_autofree guint32 *open = g_new0 (guint32, quo_history_n_processes (self)); /* + 1 */

  *ret_has_joined_lines = FALSE;
  for (guint32 i = 0; i < o->n; i++)
    {
      const QuoOrigin *origin = quo_history_origin (self, i);
      guint32 *own = &open[o->process[i]];
      gboolean is_named_again = *own > 0 && origin != NULL && origin->follows_name != 0;

      next[i] = QUO_NO_OPERATION;
      if (*own == 0
          || (is_named_again
              && !is_transaction_name (quo_history_process_label (self, o->process[i]))))
        {
          g_array_append_val (transactions, ((TypedTransaction){ i, i }));
          *own = transactions->len;
          continue;
        }

      TypedTransaction *transaction = &g_array_index (transactions, TypedTransaction, *own - 1);

      *ret_has_joined_lines |= is_named_again;
      next[transaction->last] = i;
      transaction->last = i;
    }
  return transactions;
}

static void
add_transaction (QuoHistory *self,
                 QuoHistory *source,
                 const TypedTransaction *transaction,
                 const guint32 *next)
{
  const QuoOperations *o = quo_history_operations (source);
  guint32 call = o->call[transaction->first], end = o->end[transaction->last];
  guint32 added
    = quo_history_call (self, &(QuoCall){ o->process[transaction->first], QUO_OPERATION_TRANSACTION,
                                          .rank = call, .time = call, .event = G_MAXUINT32 });

  for (guint32 i = transaction->first; i != QUO_NO_OPERATION; i = next[i])
    quo_history_add_part (self, o->kind[i], o->key[i], o->argument[i],
                          o->kind[i] == QUO_OPERATION_READ ? o->result[i] : QUO_VALUE_UNKNOWN);
  quo_history_return (self, added, &(QuoReturn){ .rank = end, .time = end, .event = G_MAXUINT32 });
}

/**
 * quo_classroom_as_transactions:
 * @self: a history in classroom notation
 *
 * Returns: (transfer full): a history in which each of its lines is one committed transaction
 */
QuoHistory *
quo_classroom_as_transactions (QuoHistory *self)
{
  g_return_val_if_fail (quo_history_is_classroom (self), NULL);

  QuoHistory *grouped = quo_history_new_like (self);
  g_autofree guint32 *next = g_new (guint32, quo_history_operations (self)->n);
  gboolean has_joined_lines;
  g_autoptr (GArray) transactions = group_operations (self, next, &has_joined_lines);

  quo_each (const TypedTransaction, transaction, transactions)
    add_transaction (grouped, self, transaction, next);
  /* Assumption "lines-are-transactions": For isolation levels, the lines of an exercise are taken
   * as transactions. */
  quo_history_assume (grouped, QUO_ASSUME_TRANSACTIONS,
                      has_joined_lines ? _ (
                        "For isolation levels, the lines with the same name are one transaction.")
                                       : _ ("For isolation levels, each line is one transaction."));
  quo_each_pointer (const QuoAssumption, assumption, self->assumptions)
    quo_history_assume (grouped, assumption->id, assumption->text);
  return grouped;
}

/**
 * quo_history_has_typed_transactions:
 *
 * Returns: whether @self comes from quo_classroom_as_transactions(), or from an export of that
 */
gboolean
quo_history_has_typed_transactions (QuoHistory *self)
{
  return quo_history_assumes (self, QUO_ASSUME_TRANSACTIONS);
}
