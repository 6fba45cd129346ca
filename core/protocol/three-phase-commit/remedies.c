/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/three-phase-commit/three-phase-private.h"

const QuoRemedySpec quo_three_phase_commit_remedies[] = {
  {
    .id = "longer-timeouts",
    .title = N_ ("longer timeouts"),
    .variants = { "answer-timeout>=1.5*round-trip silence-timeout>=3*answer-timeout" },
    .prevents = QUO_PREVENTS_DISAGREEMENT | QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a failure is detected later"),
  },
  { NULL },
};
