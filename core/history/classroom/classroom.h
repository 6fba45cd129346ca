/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Histories in the notation of textbooks and courses: "P1: W(x)a R(x)b". */

#include "history/history.h"

G_BEGIN_DECLS

#define QUO_HISTORY_EXAMPLE "P1: W(x)a\nP2: R(x)a W(x)b\nP3: R(x)b R(x)a\n"

/* An export keeps its assumptions, and so remains an exercise. */
#define QUO_ASSUME_CLASSROOM    "classroom-notation"
#define QUO_ASSUME_TRANSACTIONS "lines-are-transactions"

#define QUO_CLASSROOM_BYTES_MAX (64U << 10)

/* How much of a text the reader understands. */
typedef enum
{
  QUO_CLASSROOM_FIT_NONE,
  QUO_CLASSROOM_FIT_NAME,      /* some line has the name of a process */
  QUO_CLASSROOM_FIT_OPERATION, /* some line has an operation */
  QUO_CLASSROOM_FIT_START      /* an operation of a process precedes any error */
} QuoClassroomFit;

/* What the variables hold at first that are read as 0, and whose initial value is not stated. */
typedef enum
{
  QUO_START_EMPTY,
  QUO_START_EMPTY_IF_WRITTEN, /* if a process writes 0 to them; otherwise 0 */
  QUO_START_AT_ZERO
} QuoClassroomStart;

GString *quo_classroom_copy_start (const char *text, gsize length);
gboolean quo_classroom_fits (const char *text, gsize length, QuoClassroomFit least);
QuoHistory *
quo_classroom_read (const char *name, const GString *text, const char *initial, GError **error);
const char *quo_classroom_split_error (const GError *error, guint *ret_line, guint *ret_column);
gboolean quo_history_is_classroom (QuoHistory *self);
gboolean quo_classroom_is_plain (QuoHistory *self);
char *quo_classroom_operation_text (QuoHistory *self, guint32 operation);
QuoOperations *quo_classroom_arrange_in_columns (QuoHistory *self);

QuoHistory *quo_classroom_with_start (QuoHistory *self, QuoClassroomStart start);

gboolean quo_classroom_names_transactions (QuoHistory *self);
QuoHistory *quo_classroom_as_transactions (QuoHistory *self);
gboolean quo_history_has_typed_transactions (QuoHistory *self);

G_END_DECLS
