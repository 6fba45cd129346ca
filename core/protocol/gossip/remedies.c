/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/gossip/gossip-private.h"

const QuoRemedySpec quo_gossip_remedies[] = {
  {
    .id = "keep-tombstones",
    .title = N_ ("keeping tombstones"),
    .variants = { "certificate-life=0s" },
    .prevents = QUO_PREVENTS_RESURRECTION,
    .trade_off = N_ ("deleted keys take up space indefinitely"),
  },
  {
    .id = "anti-entropy",
    .title = N_ ("anti-entropy"),
    .variants = { "strategy==rumor backup==0 backup=2", "strategy==none strategy=anti-entropy" },
    .prevents = QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("sites compare their data even when idle"),
    .lack = N_ ("Nothing repairs an update that a node has missed"),
  },
  { NULL },
};
