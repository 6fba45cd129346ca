/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/replicated-register/replicated-private.h"

const QuoRemedySpec quo_replicated_register_remedies[] = {
  {
    .id = "hybrid-clock",
    .title = N_ ("hybrid logical clocks"),
    .needs = "type=last-writer-wins clock=raw-wall|wall",
    .variants = { "clock=hybrid" },
    .prevents = QUO_PREVENTS_LOST_WRITE | QUO_PREVENTS_SESSION_ANOMALY,
    .trade_off = N_ ("one of two concurrent writes can still be discarded"),
  },
  {
    .id = "multi-value",
    .title = N_ ("a multi-value register"),
    .needs = "type=last-writer-wins",
    .variants = { "type=multi-value" },
    .prevents = QUO_PREVENTS_LOST_WRITE,
    .trade_off = N_ ("clients must merge concurrent values"),
  },
  {
    .id = "retry-in-place",
    .title = N_ ("retrying at the same replica"),
    .needs = "type=g-counter|pn-counter",
    .variants = { "clients.staying=true" },
    .prevents = QUO_PREVENTS_DOUBLE_COUNT,
    .trade_off = N_ ("a client is not served while its replica is down"),
    .lack = N_ ("A client may retry at another replica, which counts the update again"),
  },
  { NULL },
};
