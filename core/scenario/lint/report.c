/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The messages that all checks share. */

#include "scenario/lint/lint-private.h"

#include "base/gettext.h"

/* Warns if @object has @key. @reason is translated. */
void
quo_lint_unused (QuoReader *reader, const QuoJson *object, const char *key, const char *reason)
{
  /* Warning "unused-key": The key does not apply, like `amount` on a crash. */
  quo_reader_warn (reader, "unused-key", quo_json_get (object, key), _ ("“%s” has no effect: %s"),
                   key, reason);
}

/* Warns and returns TRUE if the run ends before @time. */
gboolean
quo_lint_after_end (QuoReader *reader, const QuoJson *value, QuoTime time)
{
  if (time <= reader->scenario->until)
    return FALSE;

  g_autofree char *when = quo_time_format (time);
  g_autofree char *end = quo_time_format (reader->scenario->until);

  /* Warning "after-end": The specified time is after the end of the run. */
  quo_reader_warn (reader, "after-end", value,
                   _ ("the time %s is never reached: the run ends at %s"), when, end);

  return TRUE;
}

/* Does the same for the time under @key, if there is one. */
gboolean
quo_lint_time_key (QuoReader *reader, const QuoJson *object, const char *key)
{
  return quo_lint_after_end (reader, quo_json_get (object, key),
                             quo_json_get_time (object, key, 0));
}
