/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether the cluster served an operation. Findings and evidence share this classification. */

#include "run/run.h"
#include "trace/flights.h"

G_BEGIN_DECLS

typedef enum
{
  /* It succeeded, or failed as the data or the scenario asks: a compare-and-set found another
   * value, or a transaction met a conflict or a NO vote. */
  QUO_CALL_SERVED,
  /* It ended in any other way, such as a timeout, a lack of replicas or an abort after a timeout. */
  QUO_CALL_REFUSED,
  QUO_CALL_PENDING, /* its client is still waiting or retrying at the end of the run */
} QuoCallService;

QuoCallService quo_run_classify_call (QuoRun *self, const QuoTraceCall *call);
gboolean quo_trace_is_abort_asked_for (QuoTrace *trace, guint32 begun, guint32 step);
gboolean quo_run_is_withheld (QuoRun *self, guint32 invocation);
gboolean quo_run_is_served_by_latest_leader (QuoRun *self, guint32 event);
gboolean quo_run_is_served_authoritatively (QuoRun *self, guint32 event);

G_END_DECLS
