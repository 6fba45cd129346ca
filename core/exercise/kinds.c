/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "exercise/kinds.h"

#include "base/each.h"
#include "base/gettext.h"
#include "exercise/events.h"
#include "exercise/logs.h"
#include "history/classroom/classroom.h"

#include <string.h>

/* A text that resembles two kinds equally is of the earlier one. */
static const QuoExerciseKind *const kinds[] = {
  &quo_logs_exercise_kind,
  &quo_events_kind,
  NULL,
};

/* Returns: (array zero-terminated=1): every kind */
const QuoExerciseKind *const *
quo_exercise_kinds (void)
{
  return kinds;
}

/* The receipt r1[2,1] with its vector is also a way to write a read. It counts as one only in a
 * valid history. */
static gboolean
has_operation (const GString *text)
{
  if (!quo_classroom_fits (text->str, text->len, QUO_CLASSROOM_FIT_OPERATION))
    return FALSE;

  g_autoptr (QuoHistory) history = quo_classroom_read ("", text, NULL, NULL);
  g_autoptr (GRegex) receipt
    = g_regex_new ("\\br_?\\d*+ *+\\[ *+\\d++ *+, *+\\d++ *+]", G_REGEX_CASELESS, 0, NULL);
  g_autofree char *rest
    = g_regex_replace_literal (receipt, text->str, (gssize) text->len, 0, "", 0, NULL);

  return history != NULL || rest == NULL
         || quo_classroom_fits (rest, strlen (rest), QUO_CLASSROOM_FIT_OPERATION);
}

/* “P1: W(x” is the beginning of a history. */
static gboolean
resembles_history (const QuoExerciseText *text)
{
  return quo_exercise_count_matches (
           text, ".*?(?:\\b(w|r|write|read|put|get)_?\\d*+ *+\\((?!\\d++,)|\\b\\pL\\(\\w++\\)\\w)")
         > 0;
}

/* Returns the kind that the most lines of @text resemble, or NULL. */
static const QuoExerciseKind *
find_nearest (const QuoExerciseText *text)
{
  const QuoExerciseKind *nearest = NULL;
  guint n_most = 0;

  for (guint i = 0; kinds[i] != NULL; i++)
    {
      guint n_lines = kinds[i]->count_lines (text);

      if (n_lines > n_most)
        {
          nearest = kinds[i];
          n_most = n_lines;
        }
    }
  return nearest == &quo_events_kind && resembles_history (text) ? NULL : nearest;
}

/**
 * quo_exercise_kind_detect:
 * @text: UTF-8, with LF line endings; only the first %QUO_CLASSROOM_BYTES_MAX count
 *
 * A text with a complete read or write is a history, even if it is malformed.
 *
 * Returns: (nullable): the kind that @text is meant to be in
 */
const QuoExerciseKind *
quo_exercise_kind_detect (const char *text, gsize length)
{
  g_autoptr (GString) start = quo_classroom_copy_start (text, length);
  g_auto (QuoExerciseText) scanned = quo_exercise_text_scan ("", start->str, start->len);
  const QuoExerciseKind *kind = find_nearest (&scanned);

  return kind != NULL && !has_operation (start) ? kind : NULL;
}

/**
 * quo_exercise_kind_prevails:
 * @text: UTF-8, with LF line endings
 *
 * Returns: whether most lines of @text are in the notation of @kind, even if they have mistakes
 */
gboolean
quo_exercise_kind_prevails (const QuoExerciseKind *kind, const char *text, gsize length)
{
  g_auto (QuoExerciseText) scanned = quo_exercise_text_scan ("", text, length);
  guint n_named = 0;

  quo_each (const QuoExerciseLine, line, scanned.lines)
    n_named += kind->find_label (line, &(QuoExerciseLabel){ 0 }) ? 1 : 0;
  return 2 * MAX (n_named, kind->count_lines (&scanned)) > scanned.lines->len;
}

/**
 * quo_exercise_read_history:
 *
 * Like quo_classroom_read(), for a text that is of no kind. If it does not resemble a history either,
 * the error shows every notation.
 *
 * Returns: (transfer full) (nullable): the history
 */
QuoHistory *
quo_exercise_read_history (const char *name,
                           const GString *text,
                           const char *initial,
                           GError **error)
{
  g_autoptr (GError) cause = NULL;
  QuoHistory *history = quo_classroom_read (name, text, initial, &cause);

  if (history != NULL)
    return history;

  g_autoptr (GString) start = quo_classroom_copy_start (text->str, text->len);
  g_auto (QuoExerciseText) scanned = quo_exercise_text_scan (name, start->str, start->len);

  if (scanned.lines->len == 0 || resembles_history (&scanned)
      || quo_classroom_fits (start->str, start->len, QUO_CLASSROOM_FIT_OPERATION))
    {
      g_propagate_error (error, g_steal_pointer (&cause));
      return NULL;
    }

  const QuoExerciseLine *first = &g_array_index (scanned.lines, QuoExerciseLine, 0);
  g_autofree char *found = quo_exercise_quote (first->start);

  quo_exercise_fail (&scanned, first, first->start, error,
                     _ ("expected a history (“P1: W(x)a R(x)b”), events (“P1: a s1 r2”) or Raft "
                        "logs (“S1: 1 1 2”), but found %s; a comment begins with “#”"),
                     found);
  return NULL;
}
