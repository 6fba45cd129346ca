/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/chandy-lamport/snapshot-private.h"

const QuoRemedySpec quo_chandy_lamport_remedies[] = {
  {
    .id = "fifo-channels",
    .title = N_ ("FIFO channels"),
    .variants = { "keep-order=true" },
    .prevents = QUO_PREVENTS_WRONG_SNAPSHOT,
    .trade_off = N_ ("a late message delays all later ones on its channel"),
  },
  { NULL },
};
