/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "find/names.h"

#include "base/gettext.h"
#include "base/language.h"
#include "contract/label.h"
#include "trace/text/describe.h"

#include <string.h>

/* Returns the id of the event's message, timer, operation or the like; NULL if it has none. */
const char *
quo_event_declared_id (QuoTrace *trace, const QuoEvent *event)
{
  const QuoDeclaration *d = quo_trace_declaration (trace);
  QuoEvent send;

  switch ((int) event->kind)
    {
    case QUO_EVENT_SEND:
    case QUO_EVENT_DELIVER:
      return quo_declaration_message (d, event->what)->id;
    case QUO_EVENT_LOSE:
      quo_trace_read (trace, event->cause, &send);
      return quo_declaration_message (d, send.what)->id;
    case QUO_EVENT_TIMEOUT:
      return event->what == QUO_TIMER_REQUEST ? "request" : d->timers[event->what].id;
    case QUO_EVENT_SYNC:
      return d->writes[event->what].id;
    case QUO_EVENT_NOTE:
      return d->notes[event->what].id;
    case QUO_EVENT_COMMAND:
      return d->commands[event->what].id;
    case QUO_EVENT_VIOLATION:
      return d->invariants[event->what].id;
    case QUO_EVENT_INVOKE:
      return quo_op_names[event->what];
    default:
      return NULL;
    }
}

static gboolean
read_send (QuoTrace *trace, guint32 event, QuoEvent *ret_send)
{
  QuoEventKind kind
    = event < quo_trace_length (trace) ? quo_trace_kind (trace, event) : QUO_N_EVENT_KINDS;

  if (kind != QUO_EVENT_SEND && kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_LOSE)
    return FALSE;
  quo_trace_read (trace, kind == QUO_EVENT_SEND ? event : quo_trace_cause (trace, event), ret_send);
  return TRUE;
}

/* Returns the head of the label of a sent, delivered or lost message; NULL for any other event. */
char *
quo_event_printed_name (QuoTrace *trace, guint32 event)
{
  QuoEvent send;

  return read_send (trace, event, &send) ? quo_describe_message_kind (trace, &send) : NULL;
}

/* Like quo_event_printed_name(), but as a scenario stores it. */
char *
quo_event_english_name (QuoTrace *trace, guint32 event)
{
  QUO_LANGUAGE_SCOPE (TRUE);

  return quo_event_printed_name (trace, event);
}

static gboolean
fits (GPatternSpec *pattern, const char *name)
{
  g_autofree char *folded = g_utf8_casefold (name, -1);

  return *folded != '\0' && g_pattern_spec_match_string (pattern, folded);
}

/* Matches the words of a template before its first value, such as "accept" in "accept {ballot}".
 * With @printed, the template must have such a value, and @printed must begin with those words. */
static gboolean
fits_template (GPatternSpec *pattern, const char *label, const char *printed)
{
  if (label == NULL)
    return FALSE;

  gsize length = strcspn (label, "({");
  g_autofree char *words = g_strndup (label, length);

  if (printed != NULL && (label[length] != '{' || !g_str_has_prefix (printed, words)))
    return FALSE;
  return fits (pattern, g_strchomp (words));
}

static gboolean
fits_templates (GPatternSpec *pattern, const QuoMessageSpec *spec, const char *printed)
{
  for (const QuoLabelCase *each = spec->cases; each != NULL && each->when != NULL; each++)
    if (fits_template (pattern, each->label, printed))
      return TRUE;
  return fits_template (pattern, spec->label, printed);
}

/* Whether the case-folded @pattern matches the name of a message, in English or as translated. */
gboolean
quo_event_has_printed_name (QuoTrace *trace, guint32 event, GPatternSpec *pattern)
{
  QuoEvent send;

  if (!read_send (trace, event, &send))
    return FALSE;

  g_autofree char *english = quo_event_english_name (trace, event);
  g_autofree char *translated = quo_describe_message_kind (trace, &send);
  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (trace), send.what);

  return fits (pattern, english) || fits (pattern, translated)
         || fits_templates (pattern, spec, english);
}

/* Whether a message of @trace has such a name, or its protocol declares one. */
gboolean
quo_trace_has_printed_name (QuoTrace *trace, GPatternSpec *pattern)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);

  for (guint i = 0; i < quo_declaration_n_messages (declaration); i++)
    if (fits_templates (pattern, &declaration->messages[i], NULL))
      return TRUE;
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND
        && quo_event_has_printed_name (trace, i, pattern))
      return TRUE;
  return fits_templates (pattern, quo_declaration_message (declaration, QUO_MESSAGE_REPLY), NULL);
}
