/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When a fault happens that a menu, a button or a key adds without a time. */

#include "canvas/menus/thing-menu.h"
#include "document/onward.h"
#include "document/script.h"
#include "story/playback/elections.h"

/* Playback pauses at the instant of a decision, and an action of that instant would precede it. */
static QuoTime
pass_shown_step (QuoTrace *trace, QuoTime time)
{
  for (guint32 i = quo_trace_find (trace, time); i-- > 0 && quo_trace_time (trace, i) == time;)
    {
      QuoEventKind cause = quo_trace_kind (trace, quo_trace_step (trace, i));
      gboolean is_decision
        = quo_trace_kind (trace, i) == QUO_EVENT_NOTE || quo_event_takes_role (trace, i);

      if (is_decision && (cause == QUO_EVENT_DELIVER || cause == QUO_EVENT_TIMEOUT))
        return (time / QUO_MICROSECOND + 1) * QUO_MICROSECOND;
    }
  return time;
}

/* Gives @action the time shown, or one just after the decision that is shown. */
void
quo_action_place_at_playhead (QuoDocument *document, JsonObject *action)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (document));
  g_autofree char *at
    = quo_time_format (pass_shown_step (trace, quo_document_action_time (document)));

  json_object_set_string_member (action, "at", at);
}

/* A message is hit at the time shown while it is under way, and else when it is sent. Returns NULL
 * unless @send is a message of the run. */
JsonObject *
quo_message_action_now (QuoDocument *document, guint32 send, const char *what)
{
  QuoRun *run = quo_document_run (document);

  if (run == NULL || send >= quo_run_n_events (run)
      || quo_trace_kind (quo_run_trace (run), send) != QUO_EVENT_SEND)
    return NULL;

  QuoTime time = quo_thing_in_flight (document, quo_thing_id (QUO_THING_EVENT, send))
                   ? quo_document_time (document)
                   : quo_trace_time (quo_run_trace (run), send);

  return quo_message_action (run, send, what, time);
}
