/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/multi-paxos/multi-paxos-private.h"

const QuoRemedySpec quo_multi_paxos_remedies[] = {
  {
    .id = "log-reads",
    .title = N_ ("reads through the log"),
    .variants = { "reads=log", "reads=log clients.timeout<=2*election-timeout" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("every read needs a quorum"),
  },
  {
    .id = "majority-quorums",
    .title = N_ ("majority quorums"),
    .variants = { "prepare-quorum=0 accept-quorum=0" },
    .prevents = QUO_PREVENTS_DISAGREEMENT | QUO_PREVENTS_LOST_WRITE | QUO_PREVENTS_NO_LEADER
                | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("both phases need a majority"),
    .together = "prepare-quorum accept-quorum",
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
  { NULL },
};
