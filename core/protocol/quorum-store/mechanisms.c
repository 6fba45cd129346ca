/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/quorum-store/rules.h"

const QuoMechanismSpec quo_quorum_store_mechanisms[] = {
  { QUO_EXPLAINS_REVIVAL, RULE_BURY,
    N_ ("{node}'s tombstone for {key} expired after {life}, so the deleted value could return") },
  { QUO_EXPLAINS_STALE_READ, RULE_OVERLAP,
    N_ ("{node}'s read quorum can miss a write, because R + W ≤ N ({r} + {w} ≤ {n})"),
    .after_no = TRUE },
  { QUO_EXPLAINS_STALE_READ, RULE_SLOPPY,
    N_ ("{node} read from a sloppy quorum, which need not overlap the write's") },
  { QUO_EXPLAINS_STALE_READ, RULE_LOCAL,
    N_ ("{node} read from a local quorum, which need not overlap another region's") },
  { QUO_EXPLAINS_TIMEOUT, RULE_NOT_WRITTEN_BACK,
    N_ ("{node} timed out after {timeout}, because too few replicas acknowledged the read's "
        "write-back") },
  { QUO_EXPLAINS_TIMEOUT, RULE_WRITE_UNKNOWN,
    N_ ("{node} timed out after {timeout} with {answers|# ack|# acks}, but W is {needed}") },
  { QUO_EXPLAINS_TIMEOUT, RULE_READ_FAILS,
    N_ ("{node} timed out after {timeout} with {answers|# answer|# answers}, but R is {needed}") },
  { 0 },
};
