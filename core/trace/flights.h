/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Messages and client operations, decoded on demand. Keys and values are names of the trace, and 0
 * stands for none. */

#include "trace/fault-spans.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_FLIGHT_PENDING, /* the trace ends first */
  QUO_FLIGHT_DELIVERED,
  QUO_FLIGHT_LOST,
} QuoFlightFate;

/* One copy of a message. */
typedef struct
{
  guint32 send, end; /* @end is its delivery or loss, or QUO_NO_EVENT */
  /* The call that it requests or answers. Between nodes, the call whose request led to it through
   * a few messages and disk writes, without a timer. Otherwise QUO_NO_EVENT. */
  guint32 operation;
  guint from, to;
  guint message;       /* for quo_declaration_message() */
  QuoTime sent, ended; /* @ended may be QUO_TIME_NEVER */
  QuoTime arrived;     /* before @ended if it waited at a paused or busy node; otherwise equal */
  QuoFlightFate fate;
  QuoLoss loss;        /* if it is lost */
  gboolean is_request; /* of a client */
  gboolean is_reply;   /* to a client or a node */
  gboolean is_refusal;
  gboolean is_copy; /* another copy has ended before it */
  QuoStatus status; /* of a reply to a client */
  /* The argument in a client's request, or the result in the reply. For the data in other
   * messages, see quo_cards_cargo(). */
  gint64 key, value;
} QuoFlight;

/* A client's operation. */
typedef struct
{
  guint32 call, end; /* @end is QUO_NO_EVENT while it is pending */
  guint32 reply;     /* the delivery that ended it, or QUO_NO_EVENT */
  guint32 action;    /* the event of the script's action, or QUO_NO_EVENT */
  guint client;      /* participant */
  QuoOpKind kind;
  QuoStatus status; /* unknown while it is pending */
  QuoFallback fallback;
  QuoTime began, ended; /* @ended may be QUO_TIME_NEVER */
  gint64 serial;
  gint64 key, argument, expected, result; /* a transaction's key is its name */
} QuoTraceCall;

/* @event is a send, which gives the first copy, or the delivery or loss of any copy. Returns FALSE
 * for any other event, including QUO_NO_EVENT. */
gboolean quo_trace_flight (QuoTraceIndex *index, guint32 event, QuoFlight *ret_flight);

/* The fault that lost, held or slowed @flight. NULL if none did, as with a link's usual loss. */
const QuoFaultSpan *quo_trace_obstacle (QuoTraceIndex *index, const QuoFlight *flight);

/* @event is an invocation, a fallback or a return. Returns FALSE for any other event. */
gboolean quo_trace_call (QuoTraceIndex *index, guint32 event, QuoTraceCall *ret_call);

/* The sends (guint32) of the requests for @call; all but the first are retries, redirections or
 * hedges. It takes time in proportion to the events during the call. */
GArray *quo_trace_requests (QuoTraceIndex *index, const QuoTraceCall *call);

/* The delivery that led to @event at its node, directly or through disk writes; or QUO_NO_EVENT. */
guint32 quo_trace_trigger (QuoTrace *trace, guint32 event);

/* The text of a key or a value; "" for none. */
const char *quo_trace_name (QuoTrace *trace, gint64 name);

G_END_DECLS
