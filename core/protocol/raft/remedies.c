/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/elections.h"
#include "protocol/raft/raft-private.h"

const QuoRemedySpec quo_raft_remedies[] = {
  {
    .id = "read-index",
    .title = N_ ("ReadIndex reads"),
    .needs = "reads=local|lease",
    /* A deposed leader no longer responds, so its clients must not wait for it for long. */
    .variants = { "reads=read-index", "reads=read-index clients.timeout<=2*election-timeout" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("every read needs a majority"),
  },
  {
    .id = "sessions",
    .title = N_ ("client sessions"),
    .variants = { "sessions=true" },
    .prevents = QUO_PREVENTS_STALE_READ | QUO_PREVENTS_LOST_UPDATE,
    .trade_off = N_ ("servers must remember each client's last result"),
  },
  {
    .id = "flush-every-write",
    .title = N_ ("flushing every write"),
    .variants = { "flush-interval=0s" },
    .prevents = QUO_PREVENTS_LOST_WRITE,
    .trade_off = N_ ("every write waits for the disk"),
  },
  {
    .id = "randomized-election-timeout",
    .title = N_ ("randomized election timeouts"),
    .applies = quo_raft_has_equal_timeouts,
    /* A range that is raised ends at twice its beginning. */
    .variants = { "election-timeout>=1.1*election-timeout" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("replacing a failed leader can take longer"),
  },
  {
    .id = "pre-vote",
    .title = N_ ("PreVote with CheckQuorum"),
    .variants = { "pre-vote=true check-quorum=true" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE | QUO_PREVENTS_DISRUPTION,
    .trade_off = N_ ("elections need two rounds, and a leader without a majority steps down"),
  },
  {
    .id = "frequent-heartbeats",
    .title = N_ ("more frequent heartbeats"),
    .variants = { "heartbeat-interval<=0.5*election-timeout" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("an idle cluster sends more messages"),
  },
  {
    .id = "longer-election-timeout",
    .title = N_ ("a longer election timeout"),
    .variants = { "election-timeout>=2*round-trip" },
    .prevents = QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("replacing a failed leader takes longer"),
  },
  {
    .id = "no-op",
    .title = N_ ("a no-op entry in each term"),
    .variants = { "no-op=true" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("every election adds an entry to the log"),
  },
  { NULL },
};
