/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Small random histories of registers with every kind of operation and outcome, and an
 * independent model of them. */

#include "check/puzzle.h"

/* Values repeat, operations touch or take no time, and most results are arbitrary. */
static inline QuoHistory *
random_registers (guint n, guint n_clients, guint n_keys)
{
  static const QuoOperationKind kinds[]
    = { QUO_OPERATION_READ,  QUO_OPERATION_READ, QUO_OPERATION_READ,    QUO_OPERATION_WRITE,
        QUO_OPERATION_WRITE, QUO_OPERATION_CAS,  QUO_OPERATION_DIFFERS, QUO_OPERATION_REMOVE };
  static const QuoOperationOutcome outcomes[8] = { QUO_OUTCOME_REFUSED, QUO_OUTCOME_UNKNOWN };
  static const QuoTime pauses[] = { 0, 0, 1, QUO_MILLISECOND, 50 * QUO_MILLISECOND, QUO_MINUTE };
  g_autoptr (QuoNames) names = quo_names_new ();
  QuoHistory *history = quo_history_new (names);
  QuoValue values[] = { QUO_VALUE_NONE, quo_names_intern (names, "1"),
                        quo_names_intern (names, "Sunday"), quo_names_intern (names, "3") };
  guint32 open[QUO_PUZZLE_CLIENTS_MAX + 1], rank = 0;
  int n_values = g_test_rand_int_range (2, 5);
  QuoTime time = QUO_SECOND;

  if (g_test_rand_bit ())
    quo_history_set_initial (history, values[1]);
  for (guint i = 0; i < n_clients; i++)
    {
      quo_history_add_process (history, (char[]){ (char) ('A' + i), 0 });
      open[i] = QUO_NO_OPERATION;
    }
  for (guint n_left = 2 * n; n_left > 0;)
    {
      guint32 client = (guint32) g_test_rand_int_range (0, (int) n_clients);
      QuoValue value = values[g_test_rand_int_range (0, n_values)];
      QuoOperationKind kind = kinds[g_test_rand_int_range (0, G_N_ELEMENTS (kinds))];
      char key[] = { (char) ('k' + g_test_rand_int_range (0, (int) n_keys)), 0 };

      if (open[client] == QUO_NO_OPERATION && quo_history_operations (history)->n == n)
        continue;
      time += pauses[g_test_rand_int_range (0, G_N_ELEMENTS (pauses))];
      n_left--;
      if (open[client] != QUO_NO_OPERATION)
        {
          quo_history_return (history, open[client],
                              &(QuoReturn){ outcomes[g_test_rand_int_range (0, 8)], value, rank++,
                                            time, G_MAXUINT32 });
          open[client] = QUO_NO_OPERATION;
          continue;
        }
      open[client]
        = quo_history_call (history,
                            &(QuoCall){ client, kind, quo_names_intern (names, key),
                                        kind == QUO_OPERATION_READ || kind == QUO_OPERATION_REMOVE
                                          ? QUO_VALUE_NONE
                                          : value,
                                        values[g_test_rand_int_range (0, n_values)], rank++, time,
                                        G_MAXUINT32 });
    }
  return history;
}

static inline gboolean
keeps_constraints (QuoHistory *history, QuoModel model, const QuoOperationOrder *order)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint at = 0; at < order->n; at++)
    for (guint later = at + 1; later < order->n; later++)
      {
        guint32 a = order->operations[at], b = order->operations[later];

        if (!order->is_left_out[a] && o->outcome[b] == QUO_OUTCOME_OK
            && (model == QUO_MODEL_LINEARIZABLE ? o->end[b] < o->call[a]
                                                : o->process[a] == o->process[b] && b < a))
          return FALSE;
      }
  return TRUE;
}

static inline gboolean
explains_results (QuoHistory *history, const QuoOperationOrder *order)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoValue state[QUO_PUZZLE_KEYS_MAX];

  for (guint key = 0; key < QUO_PUZZLE_KEYS_MAX; key++)
    state[key] = quo_history_initial (history, o->key[0]);
  for (guint at = 0; at < order->n; at++)
    {
      guint32 i = order->operations[at];
      QuoValue *value = &state[quo_history_text (history, o->key[i])[0] - 'k'];
      gboolean is_ok = o->outcome[i] == QUO_OUTCOME_OK, is_expected = *value == o->expected[i];

      if (order->is_left_out[i]              ? is_ok
          : o->kind[i] == QUO_OPERATION_READ ? *value != o->result[i]
          : o->kind[i] == QUO_OPERATION_DIFFERS
            ? is_expected
            : o->kind[i] == QUO_OPERATION_CAS && is_ok && !is_expected)
        return FALSE;
      if (!order->is_left_out[i]
          && (o->kind[i] == QUO_OPERATION_WRITE || o->kind[i] == QUO_OPERATION_REMOVE
              || (o->kind[i] == QUO_OPERATION_CAS && is_expected)))
        *value = o->argument[i];
    }
  return TRUE;
}

/* The permutation of @first with the number @nth. Returns FALSE after the last. */
static inline gboolean
nth_order (QuoOperationOrder first, guint nth, QuoOperationOrder *ret_order)
{
  *ret_order = first;
  for (guint at = 0; at < first.n; at++)
    {
      guint pick = nth % (first.n - at);

      nth /= first.n - at;
      ret_order->operations[at] = first.operations[pick];
      first.operations[pick] = first.operations[first.n - at - 1];
    }
  return nth == 0;
}
