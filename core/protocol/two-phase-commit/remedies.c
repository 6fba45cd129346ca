/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/two-phase-commit/two-phase-private.h"

const QuoRemedySpec quo_two_phase_commit_remedies[] = {
  {
    .id = "serializable",
    .title = N_ ("serializable isolation"),
    .variants = { "isolation=serializable" },
    .prevents = QUO_PREVENTS_ISOLATION_ANOMALY | QUO_PREVENTS_LOST_UPDATE,
    .trade_off = N_ ("reads take locks, so more transactions conflict"),
  },
  {
    .id = "cooperative-termination",
    .title = N_ ("cooperative termination"),
    .variants = { "cooperative-termination=true" },
    .prevents = QUO_PREVENTS_BLOCKING,
    .trade_off = N_ ("that works only if one of them knows the decision"),
  },
  {
    .id = "longer-vote-timeout",
    .title = N_ ("a longer vote timeout"),
    .variants = { "vote-timeout>=1.5*round-trip" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("locks are held longer when a participant fails"),
  },
  { NULL },
};
