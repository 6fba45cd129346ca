/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "trace/trace.h"

G_BEGIN_DECLS

/* The arguments of an action on a message. The action's @node and @what hold the "node" and the
 * "timeouts" of its "origin". */
enum
{
  QUO_ARG_MATCHING, /* a QuoMessageMatching */
  QUO_ARG_TRIGGER,  /* the time of "triggered-at" or "origin" */
  QUO_ARG_ORIGIN_ACTION,
  QUO_ARG_ORIGIN_LAST_TIMEOUT,
  QUO_ARG_ORIGIN_HOPS,
  QUO_ARG_ARRIVAL /* "arrives", or -1 */
};

G_STATIC_ASSERT (QUO_ARG_ARRIVAL < QUO_MAX_COLUMNS);

typedef enum
{
  QUO_MATCH_BY_ORDER,
  QUO_MATCH_BY_TRIGGER,
  QUO_MATCH_BY_ORIGIN
} QuoMessageMatching;

/* Bounds the work for each message in an endless exchange. */
#define QUO_TRIGGER_CAUSES_MAX 1000

/* Returns the time of the action, timeout or start that led to @event, or -1 if it is too remote. */
static inline QuoTime
quo_trace_trigger_time (QuoTrace *trace, guint32 event)
{
  for (guint i = 0; i < QUO_TRIGGER_CAUSES_MAX; i++, event = quo_trace_cause (trace, event))
    if (quo_trace_kind (trace, event) == QUO_EVENT_TIMEOUT
        || quo_trace_cause (trace, event) >= event)
      return quo_trace_time (trace, event);
  return -1;
}

G_END_DECLS
