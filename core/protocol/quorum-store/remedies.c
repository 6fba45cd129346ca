/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/quorum-store/quorum-private.h"

const QuoRemedySpec quo_quorum_store_remedies[] = {
  {
    .id = "overlapping-quorums",
    .title = N_ ("strict majority quorums"),
    .formula = "R = {read-quorum}, W = {write-quorum}",
    .variants = { "read-level==number write-level==number read-quorum>=majority(replicas) "
                  "write-quorum>=majority(replicas) sloppy-quorum=false",
                  "read-level=quorum write-level=quorum sloppy-quorum=false" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("operations need a majority of the replicas"),
    .together = "read-quorum write-quorum read-level write-level",
  },
  {
    .id = "write-back",
    .title = N_ ("majority reads with write-back"),
    .variants
    = { "read-level==number write-level==number read-quorum>=majority(replicas) "
        "write-quorum>=majority(replicas) sloppy-quorum=false write-back=true",
        "read-level=quorum write-level=quorum sloppy-quorum=false write-back=true",
        "read-level=quorum write-level=quorum sloppy-quorum=false read-repair=synchronous" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("a read can need a second round trip"),
    .together = "read-quorum write-quorum read-level write-level",
  },
  {
    .id = "siblings",
    .title = N_ ("keeping siblings"),
    .variants = { "conflicts=siblings" },
    .prevents = QUO_PREVENTS_LOST_WRITE,
    .trade_off = N_ ("clients must merge concurrent values"),
  },
  {
    .id = "majority-writes",
    .title = N_ ("writing to a majority"),
    .formula = "W = {write-quorum}",
    .variants = { "write-level==number write-quorum>=majority(replicas)", "write-level=quorum" },
    .prevents = QUO_PREVENTS_LOST_WRITE,
    .trade_off = N_ ("operations need a majority of the replicas"),
  },
  {
    .id = "longer-tombstone-life",
    .title = N_ ("keeping tombstones longer"),
    .variants = { "tombstone-life>=2*run-length" },
    .prevents = QUO_PREVENTS_RESURRECTION,
    .trade_off = N_ ("deleted keys take up space for longer"),
  },
  {
    .id = "hinted-handoff",
    .title = N_ ("hinted handoff"),
    .variants = { "hinted-handoff=true" },
    .prevents = QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("coordinators store writes for unreachable replicas"),
  },
  {
    .id = "anti-entropy",
    .title = N_ ("anti-entropy"),
    .needs = "anti-entropy-interval=0s",
    .variants = { "anti-entropy-interval=1s" },
    .prevents = QUO_PREVENTS_DIVERGENCE,
    .trade_off = N_ ("replicas compare their keys even when idle"),
    .lack = N_ ("No anti-entropy repairs an update that a node has missed"),
  },
  {
    .id = "longer-request-timeout",
    .title = N_ ("a longer request timeout"),
    .variants = { "request-timeout>=1.5*round-trip" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("an operation without a quorum fails later"),
  },
  {
    .id = "smaller-quorums",
    .title = N_ ("majority quorums"),
    .formula = "R = {read-quorum}, W = {write-quorum}",
    .variants = { "read-level==number write-level==number read-quorum=majority(replicas) "
                  "write-quorum=majority(replicas)",
                  "read-level=quorum write-level=quorum" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a replica can lack an acknowledged write"),
  },
  {
    .id = "sloppy-quorum",
    .title = N_ ("a sloppy quorum"),
    .variants = { "sloppy-quorum=true" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a read can miss an acknowledged write"),
    .is_workaround = TRUE,
  },
  { NULL },
};
