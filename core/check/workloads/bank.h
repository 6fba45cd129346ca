/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/check-private.h"

G_BEGIN_DECLS

/* bank.c */
gboolean quo_is_bank (QuoHistory *history);
QuoVerdict *quo_check_bank (QuoHistory *history, QuoModel model, QuoBudget *budget);

/* bank-order.c */
GArray *
quo_bank_find_order (QuoHistory *history, guint32 slack, gboolean has_sessions, QuoBudget *budget);

static inline gboolean
quo_bank_is_transfer (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);

  return o->n_parts[operation] > 0
         && quo_history_parts (history)->kind[o->first_part[operation]] != QUO_OPERATION_READ;
}

/* Whether @operation is a read whose result is known. */
static inline gboolean
quo_bank_is_read (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);

  return o->outcome[operation] == QUO_OUTCOME_OK
         && (o->n_parts[operation] == 0
             || quo_history_parts (history)->result[o->first_part[operation]] != QUO_VALUE_UNKNOWN);
}

/* Whether the initial balances are given. Otherwise the first read determines them. */
static inline gboolean
quo_bank_has_initial (QuoHistory *history)
{
  const QuoParts *parts = quo_history_parts (history);

  for (guint32 i = 0; i < parts->n; i++)
    if (quo_history_initial (history, parts->key[i]) != QUO_VALUE_NONE)
      return TRUE;

  return FALSE;
}

static inline guint64
quo_bank_initial (QuoHistory *history, QuoValue account)
{
  return (
    guint64) g_ascii_strtoll (quo_history_text (history, quo_history_initial (history, account)),
                              NULL, 10);
}

/* The balance that a part read, or what it adds to an account. Sums of these may wrap around. */
static inline guint64
quo_bank_amount (QuoHistory *history, guint32 part)
{
  const QuoParts *parts = quo_history_parts (history);
  QuoValue value
    = parts->kind[part] == QUO_OPERATION_READ ? parts->result[part] : parts->argument[part];
  guint64 amount = (guint64) g_ascii_strtoll (quo_history_text (history, value), NULL, 10);

  return parts->kind[part] == QUO_OPERATION_DECREMENT ? -amount : amount;
}

G_END_DECLS
