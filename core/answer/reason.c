/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/reason.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/algorithm/brief.h"
#include "run/algorithm/stepper.h"
#include "run/index.h"
#include "trace/annotations.h"
#include "trace/flights.h"
#include "trace/scan.h"
#include "trace/text/describe.h"

typedef struct
{
  QuoTrace *trace;
  QuoTraceIndex *index;
  QuoStepper *stepper;
  QuoBriefReader *briefs;
  const volatile gint *is_cancelled;
  QuoEventReason *reason;
} ReasonSearch;

/* This and the following functions return whether they have found the reason. */
static gboolean
take (ReasonSearch *self, const char *text, guint32 step)
{
  g_assert (self->reason->text == NULL);

  if (text != NULL)
    *self->reason = (QuoEventReason){ g_strdup (text), step };
  return text != NULL;
}

/* A step may run several handlers, so a send is explained by the one that made it. */
static gboolean
explain_step (ReasonSearch *self, guint32 event)
{
  g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (self->stepper, event, self->is_cancelled);
  QuoBrief brief;

  if (step == NULL)
    return FALSE;
  quo_each (const QuoStepMessage, message, step->sent)
    if (message->event == event && take (self, message->why, step->first))
      return TRUE;
  if (quo_trace_kind (self->trace, event) == QUO_EVENT_SEND && step->further->len > 0)
    return FALSE;
  if (take (self, step->sentence.text, step->first))
    return TRUE;
  return quo_brief_of_step (self->briefs, event, NULL, &brief)
         && take (self, brief.text, brief.step);
}

static gboolean
explain_loss (ReasonSearch *self, const QuoFlight *flight)
{
  g_autoptr (GString) message = g_string_new (NULL);
  g_autofree char *time = quo_trace_time_text (self->trace, flight->ended, 4);
  char from[32], to[32];
  QuoEvent send, loss;

  quo_trace_read (self->trace, flight->send, &send);
  quo_trace_read (self->trace, flight->end, &loss);
  quo_describe_message (self->trace, &send, message);

  g_autofree char *clause
    = g_strdup_printf (_ ("“%s” from %s did not reach %s at %s: %s"), message->str,
                       quo_trace_label (self->trace, flight->from, from),
                       quo_trace_label (self->trace, flight->to, to), time,
                       quo_describe_loss (self->trace, &loss));
  g_autofree char *sentence = quo_end_sentence (clause);

  return take (self, sentence, QUO_NO_EVENT);
}

/* A reply is explained by its sender's decision, and any other message by its receiver's. */
static gboolean
explain_message (ReasonSearch *self, const QuoFlight *flight)
{
  gboolean has_arrived = flight->fate == QUO_FLIGHT_DELIVERED;

  if (flight->fate == QUO_FLIGHT_LOST)
    return explain_loss (self, flight);
  if (flight->is_reply || !has_arrived)
    return explain_step (self, flight->send) || (has_arrived && explain_step (self, flight->end));
  return explain_step (self, flight->end) || explain_step (self, flight->send);
}

/* @flight is a request or a reply that has not arrived during @call. */
static gboolean
explain_absence (ReasonSearch *self, const QuoTraceCall *call, const QuoFlight *flight)
{
  char from[32], to[32];

  if (flight->fate == QUO_FLIGHT_LOST && flight->end < call->end)
    return explain_loss (self, flight);

  g_autofree char *sentence
    = g_strdup_printf (flight->is_request ? _ ("The request from %s had not yet reached %s.")
                                          : _ ("The reply from %s had not yet reached %s."),
                       quo_trace_label (self->trace, flight->from, from),
                       quo_trace_label (self->trace, flight->to, to));

  return take (self, sentence, QUO_NO_EVENT);
}

static gboolean
arrives_during (const QuoTraceCall *call, const QuoFlight *flight)
{
  return flight->fate == QUO_FLIGHT_DELIVERED && flight->end < call->end;
}

/* Explains an operation that no reply has ended by what became of its last request. */
static gboolean
explain_silence (ReasonSearch *self, const QuoTraceCall *call)
{
  g_autoptr (GArray) requests = quo_trace_requests (self->index, call);
  guint32 last
    = requests->len > 0 ? g_array_index (requests, guint32, requests->len - 1) : QUO_NO_EVENT;
  QuoFlight request, reply;
  QuoBrief brief;

  if (!quo_trace_flight (self->index, last, &request))
    return FALSE;
  if (!arrives_during (call, &request))
    return explain_absence (self, call, &request);
  quo_each_event (send, self->trace, QUO_EVENT_SEND, request.end, call->end)
    if (send.to == call->client && quo_trace_flight (self->index, send.index, &reply)
        && reply.operation == call->call)
      return arrives_during (call, &reply) ? explain_step (self, reply.send)
                                           : explain_absence (self, call, &reply);
  if (quo_brief_of_step (self->briefs, request.end, NULL, &brief))
    return take (self, brief.text, brief.step);
  return explain_step (self, request.end);
}

static gboolean
explain_operation (ReasonSearch *self, const QuoTraceCall *call)
{
  QuoBrief brief;

  if (call->end != QUO_NO_EVENT && explain_step (self, call->end))
    return TRUE;
  if (call->reply == QUO_NO_EVENT)
    return explain_silence (self, call);
  if (explain_step (self, quo_trace_cause (self->trace, call->reply)))
    return TRUE;
  return quo_brief_of_operation (self->briefs, call->call, &brief)
         && take (self, brief.text, brief.step);
}

/**
 * quo_event_reason_new:
 * @event: of @run. A call or a return stands for its operation, and a send or a loss for its message.
 * @is_cancelled: (nullable): stops the work, after which the result must be discarded
 *
 * Simulates the scenario again up to the deciding step, unless its nodes are programs.
 *
 * Returns: (transfer full): the reason
 */
QuoEventReason *
quo_event_reason_new (QuoRun *run, guint32 event, const volatile gint *is_cancelled)
{
  g_return_val_if_fail (event < quo_run_n_events (run), NULL);

  QuoEventReason *reason = g_new0 (QuoEventReason, 1);

  reason->step = QUO_NO_EVENT;
  if (quo_run_scenario (run) == NULL)
    return reason;

  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  g_autoptr (QuoBriefReader) briefs = quo_brief_reader_new (run);
  ReasonSearch search
    = { quo_run_trace (run), quo_run_index (run), stepper, briefs, is_cancelled, reason };
  gboolean is_delivery = quo_trace_kind (search.trace, event) == QUO_EVENT_DELIVER;
  QuoTraceCall call;
  QuoFlight flight;

  if (quo_trace_call (search.index, event, &call))
    explain_operation (&search, &call);
  else if (!is_delivery && quo_trace_flight (search.index, event, &flight))
    explain_message (&search, &flight);
  else
    explain_step (&search, event);
  return reason;
}

void
quo_event_reason_free (QuoEventReason *self)
{
  g_free (self->text);
  g_free (self);
}
