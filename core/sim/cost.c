/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/cost.h"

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

/* As quo_sim_cost(), for one of thousands of short runs. Their time also depends on what a long run
 * can neglect: its nodes, and the rows of messages that are too small to be charged as large. */
guint64
quo_sim_trial_cost (QuoSim *self)
{
  return quo_sim_cost (self) + self->n_rows_sent + NODE_EVENTS * (guint64) self->n_nodes;
}
