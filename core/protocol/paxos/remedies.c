/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/paxos/synod-private.h"

const QuoRemedySpec quo_paxos_remedies[] = {
  {
    .id = "majority-quorums",
    .title = N_ ("majority quorums"),
    .variants = { "prepare-quorum=0 accept-quorum=0" },
    .prevents = QUO_PREVENTS_DISAGREEMENT | QUO_PREVENTS_NO_CHOICE,
    .trade_off = N_ ("both phases need a majority"),
    .together = "prepare-quorum accept-quorum",
  },
  {
    .id = "longer-back-off",
    .title = N_ ("a longer random back-off"),
    .variants = { "back-off>=2*round-trip retry-timeout>=3*round-trip" },
    .prevents = QUO_PREVENTS_NO_CHOICE | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a failed ballot is retried later"),
  },
  {
    .id = "more-proposers",
    .title = N_ ("more proposers"),
    .variants = { "proposers>=2", "proposers>=3" },
    .prevents = QUO_PREVENTS_NO_CHOICE,
    .trade_off = N_ ("proposers can preempt each other"),
  },
  { NULL },
};
