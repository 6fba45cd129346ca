/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/chain-replication/chain-private.h"

const QuoRemedySpec quo_chain_replication_remedies[] = {
  {
    .id = "longer-detection-timeout",
    .title = N_ ("a longer detection timeout"),
    .variants = { "detection-timeout>=2*round-trip detection-timeout>=3*heartbeat-interval" },
    .prevents = QUO_PREVENTS_FALSE_DETECTION | QUO_PREVENTS_NO_LEADER | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a failed server blocks writes for longer"),
  },
  { NULL },
};
