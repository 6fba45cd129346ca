/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/saga/saga-private.h"

const QuoRemedySpec quo_saga_remedies[] = {
  {
    .id = "longer-step-timeout",
    .title = N_ ("a longer step timeout"),
    .variants = { "step-timeout>=1.5*round-trip" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a lost request is retried later"),
  },
  {
    .id = "forward-recovery",
    .title = N_ ("forward recovery"),
    .variants = { "recovery=forward" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a saga waits as long as a service is down"),
  },
  { NULL },
};
