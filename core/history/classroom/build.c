/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the stages of the reader of classroom notation share. */

#include "history/classroom/scan.h"

#include "base/each.h"
#include "history/formats/reader.h"
#include "history/history-private.h"
#include "history/origin.h"

#include <string.h>

static guint
hash_pair (gconstpointer data)
{
  const QuoClassroomOperation *operation = data;

  return operation->key << 16 ^ operation->value;
}

static gboolean
is_same_pair (gconstpointer one, gconstpointer other)
{
  const QuoClassroomOperation *a = one, *b = other;

  return a->key == b->key && a->value == b->value;
}

/* Returns the set of the operations of @kind, in which those with the same key and value are equal. */
GHashTable *
quo_classroom_collect (GPtrArray *programs, QuoOperationKind kind)
{
  GHashTable *pairs = g_hash_table_new (hash_pair, is_same_pair);

  quo_each_pointer (GArray, program, programs)
    quo_each (QuoClassroomOperation, operation, program)
      if (operation->kind == kind)
        g_hash_table_add (pairs, operation);
  return pairs;
}

/* Takes @message, and returns FALSE. */
gboolean
quo_classroom_fail (GError **error, const char *name, guint32 line, guint32 column, char *message)
{
  g_set_error (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM, "%s:%u:%u: %s", name, line, column,
               message);
  g_free (message);
  return FALSE;
}

/**
 * quo_classroom_split_error:
 * @error: of quo_classroom_read(), for a text whose name is ""
 * @ret_line: (out): from 1; 0 if the error is about the whole text
 * @ret_column: (out): the same, in characters
 *
 * Returns: (transfer none): the message without its place
 */
const char *
quo_classroom_split_error (const GError *error, guint *ret_line, guint *ret_column)
{
  g_return_val_if_fail (error->message[0] == ':', NULL);

  const char *words = strstr (error->message, ": ");
  char *end = NULL;

  *ret_line = *ret_column = 0;
  if (words > error->message)
    {
      *ret_line = (guint) g_ascii_strtoull (error->message + 1, &end, 10);
      *ret_column = (guint) g_ascii_strtoull (end + 1, NULL, 10);
    }
  return words + strlen (": ");
}

/* Returns the number of the operation in @history. */
guint32
quo_classroom_add_call (QuoHistory *history, const QuoClassroomOperation *operation, guint32 rank)
{
  QuoOrigin origin = { .rank = rank,
                       .line = operation->line,
                       .index = QUO_ORIGIN_NO_INDEX,
                       .follows_name = operation->follows_name != FALSE };
  QuoCall call = { operation->process, operation->kind, operation->key,
                   .rank = rank,       .time = rank,    .event = G_MAXUINT32 };

  if (operation->kind == QUO_OPERATION_WRITE)
    call.argument = operation->value;
  g_array_append_val (history->lists->origins, origin);
  return quo_history_call (history, &call);
}

void
quo_classroom_add_return (QuoHistory *history,
                          guint32 call,
                          const QuoClassroomOperation *operation,
                          guint32 rank)
{
  QuoReturn end = { .rank = rank, .time = rank, .event = G_MAXUINT32 };

  if (operation->kind == QUO_OPERATION_READ)
    end.result = operation->value;
  quo_history_return (history, call, &end);
}
