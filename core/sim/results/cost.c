/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/results/cost.h"

#include "sim/sim-private.h"

/* An ordinary event takes less of the trace than this. */
#define EVENT_BYTES 48

/* Sending and merging this many further bytes takes about as long as an event. */
#define UNIT_BYTES 8

/* Creating and examining a node takes about as long as this many events. */
#define NODE_EVENTS 4

/* Returns the number of events, plus a charge for large messages. */
guint64
quo_sim_cost (QuoSim *self)
{
  guint64 n_events = quo_trace_length (self->trace), n_bytes = quo_trace_bytes (self->trace);

  return n_events + (n_bytes - MIN (n_bytes, n_events * EVENT_BYTES)) / UNIT_BYTES;
}

/* Returns quo_sim_cost(), plus a charge for each node and for each row that was sent. What If
 * simulates thousands of short runs, in which these take much of the time. */
guint64
quo_sim_trial_cost (QuoSim *self)
{
  return quo_sim_cost (self) + self->n_rows_sent + NODE_EVENTS * (guint64) self->n_nodes;
}
