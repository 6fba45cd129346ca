/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Explains a missed availability target, or a check that too few successes left undecided. */

#include "run/first-failure.h"

#include "base/gettext.h"
#include "trace/annotations.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

#include <inttypes.h>

/* Returns a hint if a response with another "in_reply_to" was sent while @call was open, or else
 * NULL. No earlier request has timed out, so that response cannot be a late one. */
static char *
wrong_reply_hint (QuoTrace *trace, const QuoEvent *call)
{
  quo_each_event (send, trace, QUO_EVENT_SEND, call->index, call->peer)
    {
      if (send.what != QUO_MESSAGE_REPLY || send.to != call->node
          || send.values[1] == call->values[0])
        continue;

      g_autofree char *hint
        = g_strdup_printf (_ ("a response set “in_reply_to” to %" PRId64 ", but the request's "
                              "“msg_id” is %" PRId64),
                           send.values[1], call->values[0]);

      return g_strdup_printf (" (%s)", hint);
    }

  return NULL;
}

/* Returns a hint if a node responded to the invocation @call after its timeout, or else NULL. */
static char *
late_response_hint (QuoTrace *trace, const QuoEvent *call)
{
  quo_each_event (send, trace, QUO_EVENT_SEND, call->peer, QUO_NO_EVENT)
    {
      /* These values are the serial number of the request. */
      if (send.what != QUO_MESSAGE_REPLY || send.to != call->node
          || send.values[1] != call->values[0])
        continue;

      g_autofree char *delay = quo_time_format_short (send.time - call->time, 3);
      g_autofree char *hint = g_strdup_printf (_ ("the program wrote a response %s after the "
                                                  "request, when the client had already timed out"),
                                               delay);

      return g_strdup_printf (" (%s)", hint);
    }

  return NULL;
}

/* Appends the first operation that timed out or failed to @finding, which it takes. */
char *
quo_with_first_failure (QuoTrace *trace, char *finding)
{
  g_autofree char *measured = finding;

  quo_each_call (each, trace, 0)
    {
      QuoEvent call;

      if (each.end == QUO_NO_EVENT || each.status == QUO_STATUS_OK)
        continue;
      quo_trace_read (trace, each.call, &call);

      g_autoptr (GString) request = g_string_new (NULL);
      g_autofree char *time = quo_trace_time_text (trace, call.time, 4);
      char buffer[32];

      quo_describe_event (trace, &call, request);

      gboolean is_timeout = quo_trace_server (trace, &each) == each.client;
      g_autofree char *hint = is_timeout ? late_response_hint (trace, &call) : NULL;

      if (is_timeout && hint == NULL)
        hint = wrong_reply_hint (trace, &call);

      g_autofree char *text
        = g_strdup_printf (!is_timeout
                             ? _ ("%s; the first request that failed was “%s” from %s at %s")
                             : _ ("%s; the first request that timed out was “%s” from %s at %s"),
                           measured, request->str, quo_trace_label (trace, call.node, buffer),
                           time);

      return g_strconcat (text, hint, NULL);
    }

  return g_steal_pointer (&measured);
}
