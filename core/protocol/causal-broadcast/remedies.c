/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/causal-broadcast/broadcast-private.h"

const QuoRemedySpec quo_causal_broadcast_remedies[] = {
  {
    .id = "retransmission",
    .title = N_ ("retransmission"),
    .variants = { "recovery=status" },
    .prevents = QUO_PREVENTS_LOST_MESSAGE | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("processes keep messages until all have delivered them"),
  },
  {
    .id = "causal-order",
    .title = N_ ("causal order"),
    .needs = "order=none|fifo",
    .variants = { "order=causal" },
    .prevents = QUO_PREVENTS_CAUSAL_ANOMALY,
    .trade_off = N_ ("a message waits for its causal predecessors"),
  },
  {
    .id = "total-order",
    .title = N_ ("total order"),
    .variants = { "order=total" },
    .prevents = QUO_PREVENTS_DIFFERENT_ORDERS | QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("nothing is delivered while the sequencer is unreachable"),
  },
  {
    .id = "no-sequencer",
    .title = N_ ("causal order without a sequencer"),
    .needs = "order=total",
    .variants = { "order=causal" },
    .prevents = QUO_PREVENTS_LOST_MESSAGE | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("processes can deliver concurrent messages in different orders"),
  },
  { NULL },
};
