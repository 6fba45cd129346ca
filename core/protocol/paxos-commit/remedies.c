/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/paxos-commit/paxos-commit-private.h"

const QuoRemedySpec quo_paxos_commit_remedies[] = {
  {
    .id = "more-acceptors",
    .title = N_ ("three acceptors"),
    .variants = { "faults>=1" },
    .prevents = QUO_PREVENTS_BLOCKING,
    .trade_off = N_ ("every vote must reach two acceptors"),
    .lack = N_ ("There is only one acceptor"),
  },
  {
    .id = "longer-timeouts",
    .title = N_ ("longer timeouts"),
    .variants = { "leader-timeout>=2*round-trip takeover-timeout>=3*round-trip" },
    .prevents = QUO_PREVENTS_BLOCKING | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("replacing a failed leader takes longer"),
  },
  { NULL },
};
