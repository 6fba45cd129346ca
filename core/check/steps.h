/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The reads and writes within operations, which checkers and explanations both refer to. */

#include "check/check-private.h"
#include "check/explanation.h"

G_BEGIN_DECLS

/* A read or write of a transaction. A single operation is its own only step. */
typedef struct
{
  QuoOperationKind kind;
  QuoValue key;
  QuoValue value; /* the result of a read, or else the argument */
} QuoTransactionStep;

/* Whether an operation of this kind adds an element to a collection. */
static inline gboolean
quo_is_insertion (QuoOperationKind kind)
{
  return quo_operation_is (kind, QUO_INSERTS);
}

/* steps.c */
QuoTransactionStep quo_step_at (QuoHistory *history, guint32 operation, guint32 nth);
guint32 quo_find_write (QuoHistory *history, guint32 transaction, QuoValue key, QuoValue value);
guint32 quo_find_read_of (QuoHistory *history, guint32 reader, guint32 writer, QuoValue key);
guint32 quo_find_read_without (QuoHistory *history, guint32 reader, guint32 writer, QuoValue key);
guint32 quo_find_common_read (QuoHistory *history, guint32 a, guint32 b, QuoValue key);
const QuoValue *quo_elements_of (QuoHistory *history, const QuoValue *value, guint32 *ret_n);
guint32 quo_find_element (QuoHistory *history, QuoValue result, QuoValue element);
char *quo_brief_value (QuoHistory *history, QuoValue value);
char *quo_name_value (QuoHistory *history, QuoValue value);

/* transactions/ambiguity.c */
char *quo_describe_ambiguity (QuoHistory *history);

/* search/missed.c */
gboolean quo_is_impossible_count (QuoHistory *history,
                                  guint32 read,
                                  gboolean is_real_time,
                                  QuoBudget *budget);

G_END_DECLS
