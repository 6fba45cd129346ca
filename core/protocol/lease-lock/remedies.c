/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/lease-lock/lease-lock-private.h"

const QuoRemedySpec quo_lease_lock_remedies[] = {
  {
    .id = "renewal",
    .title = N_ ("renewing the lease"),
    .variants = { "renew=true" },
    .prevents = QUO_PREVENTS_LOST_UPDATE | QUO_PREVENTS_TWO_HOLDERS | QUO_PREVENTS_STARVATION,
    .trade_off = N_ ("a paused holder can still outlast its lease"),
  },
  {
    .id = "fencing",
    .title = N_ ("fencing tokens"),
    .variants = { "fencing=true" },
    .prevents = QUO_PREVENTS_LOST_UPDATE,
    .trade_off = N_ ("the storage must check tokens, and it rejects a late holder's work"),
  },
  {
    .id = "longer-lease",
    .title = N_ ("a longer lease"),
    .variants = { "lease>=2*work-time lease>=4*round-trip" },
    .prevents = QUO_PREVENTS_LOST_UPDATE | QUO_PREVENTS_TWO_HOLDERS | QUO_PREVENTS_STARVATION,
    .trade_off = N_ ("a crashed holder blocks the others for longer"),
  },
  {
    .id = "shorter-lease",
    .title = N_ ("a shorter lease"),
    .variants = { "lease<=2*work-time" },
    .prevents = QUO_PREVENTS_STARVATION,
    .trade_off = N_ ("a slow holder can outlast its lease"),
  },
  { NULL },
};
