/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The measures that expectations can name in every protocol. */

#include "scenario/scenario-private.h"

#include "base/gettext.h"
#include "sim/results/results.h"

/* In the order of QuoFigure, then the latencies and what the monitor measures. A test
 * holds the first ones against the engine's list. */
const QuoMeasureSpec quo_general_measures[] = {
  { "sent", "1", N_ ("Messages sent by nodes and clients") },
  { "delivered", "1", N_ ("Messages delivered") },
  { "lost", "1", N_ ("Messages lost") },
  { "forced-writes", "1", N_ ("Forced (synchronous) disk writes") },
  { "operations-ok", "1", N_ ("Operations acknowledged as successful") },
  { "operations-failed", "1", N_ ("Operations that failed and had no effect") },
  { "operations-unknown", "1",
    N_ ("Indeterminate operations, which may or may not have "
        "taken effect") },
  { "operations-unanswered", "1", N_ ("Operations still pending at the end of the run") },
  { "longest-silence", "ns",
    N_ ("Longest period during which operations were pending and none got a result from a node. "
        "A definite failure is a result; “busy”, a redirect and an unknown outcome are not") },
  { "read-latency", "ns", N_ ("Time from the invocation of a read to its response") },
  { "write-latency", "ns", N_ ("Time from the invocation of a write to its response") },
  { "replica-lag", "ns",
    N_ ("Replication lag: the age of the oldest write that a replica is missing. The lag is "
        "sampled when that write arrives, and at the end of the run") },
  { "divergence", "ns", N_ ("Duration of each period in which live replicas diverged") },
  { "read-staleness", "ns",
    N_ ("Staleness of each read. If a read misses a write, its staleness is the time from the "
        "write's acknowledgement to the start of the read; otherwise it is 0") },
  { "response-time", "ns",
    N_ ("Response time of each successful operation, including the time that the operation "
        "spent in the client's queue") },
  { NULL }
};

G_STATIC_ASSERT (G_N_ELEMENTS (quo_general_measures) == QUO_N_GENERAL + 1);
