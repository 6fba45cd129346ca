/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "exercise/kinds.h"

#include "exercise/events.h"
#include "exercise/logs.h"
#include "history/classroom.h"

#include <string.h>

/* The first kind that claims a text reads it. */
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
  g_autoptr (GRegex) receipt = g_regex_new ("\\br_?\\d*+ *+\\[ *+\\d++ *+, *+\\d++ *+]",
                                            G_REGEX_CASELESS, 0, NULL);
  g_autofree char *rest
    = g_regex_replace_literal (receipt, text->str, (gssize) text->len, 0, "", 0, NULL);

  return history != NULL || rest == NULL
         || quo_classroom_fits (rest, strlen (rest), QUO_CLASSROOM_FIT_OPERATION);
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

  for (guint i = 0; scanned.lines->len > 0 && kinds[i] != NULL; i++)
    if (kinds[i]->claims (&scanned))
      return has_operation (start) ? NULL : kinds[i];
  return NULL;
}
