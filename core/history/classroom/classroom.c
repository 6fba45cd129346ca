/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Builds a history from the operations of an exercise in classroom notation. */

#include "history/classroom/scan.h"

#include "base/gettext.h"
#include "history/formats/reader.h"
#include "history/history-private.h"
#include "history/origin.h"

typedef struct
{
  QuoHistory *history;
  GPtrArray *programs; /* see QuoClassroomText */
  guint *n_added;      /* by process */
  GHashTable *awaited; /* the pairs of key and value whose first write has not been added */
  guint32 rank;
} ClassroomBuilder;

static const QuoClassroomOperation *
peek (const ClassroomBuilder *self, guint32 process)
{
  const GArray *program = self->programs->pdata[process];
  guint nth = self->n_added[process];

  return nth < program->len ? &g_array_index (program, QuoClassroomOperation, nth) : NULL;
}

static gboolean
must_wait (const ClassroomBuilder *self, const QuoClassroomOperation *operation)
{
  return operation->kind == QUO_OPERATION_READ && g_hash_table_contains (self->awaited, operation)
         && operation->value != quo_history_initial (self->history, operation->key);
}

/* Adds the next operation of each process, and returns whether there was any. Ranks only arrange
 * the picture: if @reads_wait, a read stays to the right of the write whose value it returns. */
static gboolean
add_column (ClassroomBuilder *self, gboolean reads_wait)
{
  const QuoOperations *o = quo_history_operations (self->history);
  guint32 first = o->n;

  for (guint32 process = 0; process < self->programs->len; process++)
    {
      const QuoClassroomOperation *next = peek (self, process);

      if (next == NULL)
        continue;
      if (!reads_wait || !must_wait (self, next))
        quo_classroom_add_call (self->history, next, self->rank++);
    }
  for (guint32 i = first; i < o->n; i++, self->rank++)
    {
      const QuoClassroomOperation *operation = peek (self, o->process[i]);

      g_assert (operation != NULL);
      if (operation->kind == QUO_OPERATION_WRITE)
        g_hash_table_remove (self->awaited, operation);
      quo_classroom_add_return (self->history, i, operation, self->rank);
      self->n_added[o->process[i]]++;
    }
  return o->n > first;
}

/**
 * quo_classroom_read:
 * @name: of the file, for messages
 * @text: its content in UTF-8, with LF line endings; more than %QUO_CLASSROOM_BYTES_MAX are refused
 * @initial: (nullable): the initial value of every variable
 * @error: has the line and column of malformed text
 *
 * Returns: (transfer full) (nullable): a history, which has a real-time order only if every
 *   operation is drawn as an interval
 */
QuoHistory *
quo_classroom_read (const char *name, const GString *text, const char *initial, GError **error)
{
  if (text->len > QUO_CLASSROOM_BYTES_MAX)
    {
      g_set_error (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM,
                   _ ("%s: classroom notation is limited to %u KiB; write a longer history in "
                      "JSON Lines format"),
                   name, QUO_CLASSROOM_BYTES_MAX >> 10);
      return NULL;
    }

  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);
  g_auto (QuoClassroomText) scanned = { 0 };

  if (!quo_classroom_scan (name, text, QUO_CLASSROOM_FIT_START, history, &scanned, error)
      || !quo_classroom_check_meaning (name, &scanned, initial, history, error))
    return NULL;
  history->lists->origins = g_array_new (FALSE, FALSE, sizeof (QuoOrigin));
  quo_classroom_resolve_initial_values (&scanned, initial, history);
  if (quo_classroom_has_intervals (&scanned, history))
    {
      /* Assumption "classroom-notation": The history is in classroom notation. The text says
       * whether its columns give real time. */
      quo_history_assume (history, QUO_ASSUME_CLASSROOM,
                          _ ("The bars are intervals, and their columns give real time."));
      return quo_classroom_add_intervals (name, scanned.programs, history, error)
               ? g_steal_pointer (&history)
               : NULL;
    }

  g_autofree guint *n_added = g_new0 (guint, scanned.programs->len);
  g_autoptr (GHashTable) awaited = quo_classroom_collect (scanned.programs, QUO_OPERATION_WRITE);
  ClassroomBuilder self = { history, scanned.programs, n_added, awaited };

  while (add_column (&self, TRUE) || add_column (&self, FALSE))
    continue;
  quo_history_set_untimed (history);
  quo_history_assume (history, QUO_ASSUME_CLASSROOM,
                      _ ("Spacing carries no time: only the order within each process counts."));
  return g_steal_pointer (&history);
}

/**
 * quo_classroom_copy_start:
 * @text: UTF-8
 *
 * Returns: (transfer full): the whole characters in the first %QUO_CLASSROOM_BYTES_MAX of @text
 */
GString *
quo_classroom_copy_start (const char *text, gsize length)
{
  const char *end = text + length;

  if (length > QUO_CLASSROOM_BYTES_MAX)
    end = g_utf8_prev_char (text + QUO_CLASSROOM_BYTES_MAX + 1);
  return g_string_new_len (text, end - text);
}

/**
 * quo_classroom_fits:
 * @text: UTF-8, with LF line endings; only the first %QUO_CLASSROOM_BYTES_MAX count
 *
 * Returns: whether quo_classroom_read() understands at least so much of @text as @least says
 */
gboolean
quo_classroom_fits (const char *text, gsize length, QuoClassroomFit least)
{
  g_autoptr (GString) start = quo_classroom_copy_start (text, length);
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);
  g_auto (QuoClassroomText) scanned = { 0 };

  quo_classroom_scan ("", start, least, history, &scanned, NULL);
  return scanned.fit >= least;
}

/**
 * quo_history_is_classroom:
 *
 * Returns: whether @self was read from classroom notation, or from an export of it
 */
gboolean
quo_history_is_classroom (QuoHistory *self)
{
  return self->parts.n == 0 && quo_history_assumes (self, QUO_ASSUME_CLASSROOM);
}

/**
 * quo_classroom_is_plain:
 *
 * An export of an exercise may have been edited.
 *
 * Returns: whether @self is an exercise, and has only what the notation can say: successful reads and
 *   writes of registers
 */
gboolean
quo_classroom_is_plain (QuoHistory *self)
{
  const QuoOperations *o = quo_history_operations (self);

  if (!quo_history_is_classroom (self))
    return FALSE;
  for (guint32 i = 0; i < o->n; i++)
    {
      QuoValue value = o->kind[i] == QUO_OPERATION_READ ? o->result[i] : o->argument[i];

      if (o->kind[i] > QUO_OPERATION_WRITE || o->outcome[i] != QUO_OUTCOME_OK
          || (value & QUO_VALUE_LIST) != 0
          || quo_history_object (self, o->key[i]) != QUO_OBJECT_REGISTER)
        return FALSE;
    }
  return TRUE;
}

/**
 * quo_classroom_operation_text:
 *
 * Returns: (transfer full) (nullable): a text such as "W(x)a"; %NULL unless @operation is a read
 *   or write of a history in classroom notation
 */
char *
quo_classroom_operation_text (QuoHistory *self, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (self);
  gboolean is_write = o->kind[operation] == QUO_OPERATION_WRITE;
  QuoValue value = is_write ? o->argument[operation] : o->result[operation];
  gboolean has_notation
    = (is_write || o->kind[operation] == QUO_OPERATION_READ) && (value & QUO_VALUE_LIST) == 0;

  if (!has_notation || !quo_history_is_classroom (self))
    return NULL;
  return g_strdup_printf ("%c(%s)%s", is_write ? 'W' : 'R',
                          quo_history_text (self, o->key[operation]),
                          value != QUO_VALUE_NONE ? quo_history_text (self, value) : "NIL");
}

/**
 * quo_classroom_arrange_in_columns:
 *
 * The ranks of an exercise put each read after its write, which gives much of the answer away. Here,
 * the nth operations of all processes form the nth column. Calls are not in ascending order.
 *
 * Returns: (transfer full) (nullable): the operations of @self with other ranks and times, to be
 *   freed with g_free() before @self; %NULL unless @self is an exercise without real time
 */
QuoOperations *
quo_classroom_arrange_in_columns (QuoHistory *self)
{
  if (!quo_history_assumes (self, QUO_ASSUME_CLASSROOM) || !quo_history_is_untimed (self))
    return NULL;

  gsize n = self->operations.n;
  guint32 n_processes = quo_history_n_processes (self);
  g_autofree guint32 *n_placed = g_new0 (guint32, n_processes);
  QuoOperations *o = g_malloc (sizeof *o + 2 * n * (sizeof (QuoTime) + sizeof (guint32)));
  QuoTime *times = (gpointer) (o + 1);
  guint32 *ranks = (gpointer) (times + 2 * n);

  *o = self->operations;
  o->called_at = times;
  o->returned_at = times + n;
  o->call = ranks;
  o->end = ranks + n;
  for (gsize i = 0; i < n; i++)
    {
      guint32 step = 2 * n_placed[o->process[i]]++;

      times[i] = step;
      times[n + i] = step + 1;
      ranks[i] = step * n_processes + o->process[i];
      ranks[n + i] = ranks[i] + n_processes;
    }
  return o;
}
