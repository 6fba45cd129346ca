/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/bully/bully-private.h"

const QuoRemedySpec quo_bully_remedies[] = {
  {
    .id = "longer-timeout",
    .title = N_ ("a longer timeout"),
    .variants = { "timeout>=1.5*round-trip" },
    .prevents = QUO_PREVENTS_TWO_LEADERS | QUO_PREVENTS_NO_LEADER,
    .trade_off = N_ ("replacing a failed leader takes longer"),
  },
  { NULL },
};
