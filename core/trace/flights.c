/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/flights.h"

#include "trace/fault-log.h"
#include "trace/lookup.h"
#include "trace/scan.h"
#include "trace/text/describe.h"
#include "trace/waits.h"

/* Causes are followed through this many messages, or disk writes. */
#define HOPS_MAX 16

const char *
quo_trace_name (QuoTrace *trace, gint64 name)
{
  QuoNames *names = quo_trace_names (trace);

  return name > 0 && name < quo_names_get_n (names) ? quo_names_get (names, (guint32) name) : "";
}

static gboolean
is_kind (QuoTrace *trace, guint32 event, QuoEventKind kind)
{
  return event < quo_trace_length (trace) && quo_trace_kind (trace, event) == kind;
}

guint32
quo_trace_trigger (QuoTrace *trace, guint32 event)
{
  for (guint i = 0; i < HOPS_MAX && event != QUO_NO_EVENT; i++)
    {
      event = quo_trace_step (trace, event);
      if (!is_kind (trace, event, QUO_EVENT_SYNC))
        break;
      event = quo_trace_cause (trace, event);
    }

  return is_kind (trace, event, QUO_EVENT_DELIVER) ? event : QUO_NO_EVENT;
}

/* Returns the call whose request is, or has led to, @send. */
static guint32
find_operation (QuoTraceIndex *index, guint32 send)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  QuoEvent request;

  for (guint i = 0; quo_trace_node (trace, send) < quo_trace_n_nodes (trace); i++)
    {
      guint32 delivery = quo_trace_trigger (trace, send);

      if (delivery == QUO_NO_EVENT || i == HOPS_MAX || quo_trace_n_clients (trace) == 0)
        return QUO_NO_EVENT;
      send = quo_trace_cause (trace, delivery);
    }
  quo_trace_read (trace, send, &request);
  if (request.what == QUO_MESSAGE_REQUEST)
    return quo_trace_index_invocation (index, request.node, request.values[1]);

  return is_kind (trace, request.cause, QUO_EVENT_INVOKE) ? request.cause : QUO_NO_EVENT;
}

static void
read_content (QuoTraceIndex *index, const QuoEvent *send, QuoFlight *flight)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  QuoTraceCall call;

  flight->is_request = send->what == QUO_MESSAGE_REQUEST;
  flight->is_reply = quo_declaration_message (quo_trace_declaration (trace), send->what)->is_reply;
  flight->is_refusal = quo_message_is_refusal (trace, send);
  if (send->what == QUO_MESSAGE_REPLY)
    {
      flight->operation = quo_trace_index_invocation (index, send->to, send->values[1]);
      flight->status = (QuoStatus) send->values[0];
      flight->key = quo_trace_call (index, flight->operation, &call) ? call.key : 0;
      flight->value = send->values[2];
      return;
    }
  flight->operation = find_operation (index, send->index);
  flight->key = flight->is_request ? send->values[2] : 0;
  flight->value = flight->is_request ? send->values[3] : 0;
}

gboolean
quo_trace_flight (QuoTraceIndex *index, guint32 event, QuoFlight *ret_flight)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  gboolean is_end
    = is_kind (trace, event, QUO_EVENT_DELIVER) || is_kind (trace, event, QUO_EVENT_LOSE);
  QuoEvent send, loss;

  if (!is_end && !is_kind (trace, event, QUO_EVENT_SEND))
    return FALSE;
  quo_trace_read (trace, is_end ? quo_trace_cause (trace, event) : event, &send);

  QuoFlight flight = {
    .send = send.index,
    .end = is_end ? event : send.peer,
    .from = send.node,
    .to = send.to,
    .message = send.what,
    .sent = send.time,
    .ended = QUO_TIME_NEVER,
    .is_copy = is_end && event != send.peer,
  };

  if (flight.end != QUO_NO_EVENT)
    {
      flight.ended = quo_trace_time (trace, flight.end);
      flight.fate = QUO_FLIGHT_DELIVERED;
    }
  if (is_kind (trace, flight.end, QUO_EVENT_LOSE))
    {
      quo_trace_read (trace, flight.end, &loss);
      flight.fate = QUO_FLIGHT_LOST;
      flight.loss = loss.what;
    }

  /* Either copy may be the faster one. */
  QuoTime one = quo_trace_wait_began (trace, send.index, FALSE);
  QuoTime other = quo_trace_wait_began (trace, send.index, TRUE);
  QuoTime first = MIN (one, other);
  gboolean is_second = flight.is_copy && first < quo_trace_time (trace, send.peer);

  flight.arrived = MIN (is_second ? MAX (one, other) : first, flight.ended);
  read_content (index, &send, &flight);
  *ret_flight = flight;

  return TRUE;
}

static const QuoFaultSpan *
find_cause_of_loss (QuoTraceIndex *index, const QuoFlight *flight)
{
  guint from = flight->from, to = flight->to;

  if (flight->loss == QUO_LOSS_DOWN)
    return quo_trace_fault_at (index, QUO_FAULT_CRASH, to, to, flight->end);
  if (flight->loss == QUO_LOSS_UNSENT)
    return quo_trace_fault_at (index, QUO_FAULT_CRASH, from, from, flight->end);
  if (flight->loss == QUO_LOSS_LOST)
    return quo_trace_loss_at (index, from, to, flight->send);
  if (flight->loss == QUO_LOSS_DROPPED)
    return quo_fault_log_of_message (quo_trace_index_fault_log (index), QUO_FAULT_DROP,
                                     flight->send);

  /* A link has to be whole both when a message leaves and when it arrives. */
  const QuoFaultSpan *cut = quo_trace_cut_at (index, from, to, flight->send);

  return cut != NULL ? cut : quo_trace_cut_at (index, from, to, flight->end);
}

const QuoFaultSpan *
quo_trace_obstacle (QuoTraceIndex *index, const QuoFlight *flight)
{
  const QuoFaultSpan *fault = NULL;

  if (flight->fate == QUO_FLIGHT_LOST)
    return find_cause_of_loss (index, flight);
  if (flight->arrived < flight->ended)
    fault
      = quo_trace_fault_at (index, QUO_FAULT_PAUSE, flight->to, flight->to,
                            quo_trace_find (quo_trace_index_trace (index), flight->arrived) - 1);
  if (fault == NULL)
    fault
      = quo_fault_log_of_message (quo_trace_index_fault_log (index), QUO_FAULT_DELAY, flight->send);
  if (fault == NULL)
    fault = quo_trace_fault_at (index, QUO_FAULT_SLOW_LINK, flight->from, flight->to, flight->send);

  return fault;
}

gboolean
quo_trace_call (QuoTraceIndex *index, guint32 event, QuoTraceCall *ret_call)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  QuoEvent end;

  if (is_kind (trace, event, QUO_EVENT_RETURN) || is_kind (trace, event, QUO_EVENT_FALLBACK))
    {
      quo_trace_read (trace, event, &end);
      /* The operations of an imported client may overlap. */
      event = is_kind (trace, end.cause, QUO_EVENT_INVOKE)
                ? end.cause
                : quo_trace_index_invocation (index, end.node, end.values[0]);
    }

  return quo_trace_read_call (trace, event, ret_call);
}

/* Returns FALSE unless @event is an invocation. */
gboolean
quo_trace_read_call (QuoTrace *trace, guint32 event, QuoTraceCall *ret_call)
{
  QuoEvent call, end;

  if (!is_kind (trace, event, QUO_EVENT_INVOKE))
    return FALSE;
  quo_trace_read (trace, event, &call);
  *ret_call = (QuoTraceCall){
    .call = event,
    .end = call.peer,
    .reply = QUO_NO_EVENT,
    .action = is_kind (trace, call.cause, QUO_EVENT_ACTION) ? call.cause : QUO_NO_EVENT,
    .client = call.node,
    .kind = call.what,
    .status = QUO_STATUS_UNKNOWN,
    .began = call.time,
    .ended = QUO_TIME_NEVER,
    .serial = call.values[0],
    .key = call.values[1],
    .argument = call.values[2],
    .expected = call.values[3],
  };
  if (call.peer == QUO_NO_EVENT)
    return TRUE;
  quo_trace_read (trace, call.peer, &end);
  ret_call->status = end.what;
  ret_call->ended = end.time;
  ret_call->result = end.values[1];
  if (quo_read_fallback (trace, call.peer, &end))
    ret_call->fallback = end.what;
  if (is_kind (trace, end.cause, QUO_EVENT_DELIVER))
    ret_call->reply = end.cause;

  return TRUE;
}

/* Returns the node whose response ended @call; or its client, after a fallback or without one. */
guint
quo_trace_server (QuoTrace *trace, const QuoTraceCall *call)
{
  return call->reply != QUO_NO_EVENT && call->reply == quo_trace_cause (trace, call->end)
           ? quo_trace_node (trace, quo_trace_cause (trace, call->reply))
           : call->client;
}

GArray *
quo_trace_requests (QuoTraceIndex *index, const QuoTraceCall *call)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  GArray *sends = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint32 i = call->call, end = MIN (call->end, quo_trace_length (trace)); i < end; i++)
    if (quo_trace_node (trace, i) == call->client && quo_trace_kind (trace, i) == QUO_EVENT_SEND
        && find_operation (index, i) == call->call)
      g_array_append_val (sends, i);

  return sends;
}
