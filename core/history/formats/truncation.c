/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Examines a last line that looks complete but has no newline. "read 25" may be what is left of
 * "read 255", and a failure may have lost its error.
 */

#include "history/formats/events.h"

#include "base/gettext.h"

#include <string.h>

static gboolean
extends (QuoTerms *terms, QuoTerm term, const char *start)
{
  const char *text = quo_term_text (terms, term);

  return g_str_has_prefix (text, start) && text[strlen (start)] != '\0';
}

/* Whether a longer value than @start could be a correct result. */
static gboolean
may_be_longer (QuoEventFile *file, const char *start)
{
  const char *initial = file->options->initial;

  if (quo_events_choice (file, QUO_CONVENTION_WORKLOAD) == QUO_WORKLOAD_COUNTER
      || (initial != NULL && strstr (initial, start) != NULL))
    return TRUE;
  for (guint32 i = 0; i < file->events->len; i++)
    {
      const QuoFileEvent *event = quo_event_at (file, i);

      if (event->type != QUO_EVENT_INVOKE)
        continue;
      /* These operations produce values that the file does not contain. */
      if (event->kind == QUO_OPERATION_ADD || event->kind == QUO_OPERATION_APPEND
          || event->kind == QUO_OPERATION_INCREMENT || event->kind == QUO_OPERATION_DECREMENT)
        return TRUE;
      if (extends (&file->terms, event->value, start)
          || extends (&file->terms, quo_term_nth (&file->terms, event->value, 1), start))
        return TRUE;
    }

  return FALSE;
}

/* To be called once the events are paired. */
void
quo_events_check_last_line (QuoEventFile *file)
{
  QuoFileEvent *last = file->has_open_end ? quo_event_at (file, file->events->len - 1) : NULL;
  g_autofree char *text = NULL;
  const QuoFileEvent *call;

  if (last == NULL || last->type == QUO_EVENT_NEMESIS || last->type == QUO_EVENT_INFO
      || quo_term_is_nil (last->value))
    return;
  call = last->type == QUO_EVENT_INVOKE ? last : quo_event_at (file, last->partner);
  text = g_strdup (quo_term_text (&file->terms, last->value));
  if (last->type == QUO_EVENT_FAIL)
    {
      if (call->kind != QUO_OPERATION_CAS)
        return;
      last->assumed = QUO_ASSUMED_WHOLE_LINE;
    }
  else if (call != last && quo_operation_is (call->kind, QUO_HAS_RESULT))
    last->assumed = may_be_longer (file, text) ? QUO_ASSUMED_WHOLE_LINE : 0;
  else if (call != last && extends (&file->terms, call->value, text))
    last->value = call->value;
  else if (call != last && last->value == call->value)
    return;
  quo_events_note (file, "truncated",
                   _ ("Line %u does not end with a newline, so it may be truncated."),
                   last->place.line);
}
