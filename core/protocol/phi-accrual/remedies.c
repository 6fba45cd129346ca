/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/phi-accrual/phi-private.h"

const QuoRemedySpec quo_phi_accrual_remedies[] = {
  {
    .id = "higher-threshold",
    .title = N_ ("a higher threshold"),
    .variants = { "threshold>=8" },
    .prevents = QUO_PREVENTS_FALSE_DETECTION,
    .trade_off = N_ ("a real failure is detected later"),
  },
  {
    .id = "acceptable-pause",
    .title = N_ ("tolerating longer pauses"),
    .variants = { "acceptable-pause>=1*round-trip" },
    .prevents = QUO_PREVENTS_FALSE_DETECTION,
    .trade_off = N_ ("a real failure is detected later"),
  },
  { NULL },
};
