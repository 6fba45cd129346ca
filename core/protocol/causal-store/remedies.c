/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/causal-store/causal-private.h"

const QuoRemedySpec quo_causal_store_remedies[] = {
  {
    .id = "nonblocking-reads",
    .title = N_ ("reads that do not wait"),
    .variants = { "reads=at-once" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a read can return an older version"),
  },
  { NULL },
};
