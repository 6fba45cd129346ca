/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/swim/swim-private.h"

const QuoRemedySpec quo_swim_remedies[] = {
  {
    .id = "indirect-probes",
    .title = N_ ("indirect probes"),
    .variants = { "ping-req-members>=3" },
    .prevents = QUO_PREVENTS_FALSE_DETECTION,
    .trade_off = N_ ("each missed ack causes more messages"),
  },
  {
    .id = "suspicion",
    .title = N_ ("a longer suspicion"),
    .variants = { "suspicion=true", "suspicion=true suspicion-periods>=30" },
    .prevents = QUO_PREVENTS_FALSE_DETECTION,
    .trade_off = N_ ("a real failure is declared later"),
  },
  {
    .id = "longer-period",
    .title = N_ ("a longer protocol period"),
    .variants = { "ack-timeout>=1*round-trip period>=3*ack-timeout" },
    .prevents = QUO_PREVENTS_FALSE_DETECTION,
    .trade_off = N_ ("a real failure is declared later"),
  },
  {
    .id = "reconnection",
    .title = N_ ("contacting failed members again"),
    .needs = "reconnect-periods=0",
    .variants = { "reconnect-periods=5" },
    .prevents = QUO_PREVENTS_SPLIT_GROUP,
    .trade_off = N_ ("members keep sending messages to nodes that have really failed"),
    .lack = N_ ("No member contacts one that it has declared failed"),
  },
  { NULL },
};
