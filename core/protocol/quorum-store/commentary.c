/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/quorum-store/quorum-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_NOT_WRITTEN_BACK,
    N_ ("Too few replicas acknowledged the write-back within {timeout}") },
  { QUO_BRIEF_OBSTACLE, RULE_WRITE_UNKNOWN,
    N_ ("{node} has {answers|# ack|# acks} after {timeout}, but W is {needed}") },
  { QUO_BRIEF_OBSTACLE, RULE_READ_FAILS,
    N_ ("{node} has {answers|# answer|# answers} after {timeout}, but R is {needed}") },
  { QUO_BRIEF_OBSTACLE, RULE_BURY, N_ ("The tombstone of {key} expires after {life}") },
  { QUO_BRIEF_OBSTACLE, RULE_FALL_BACK,
    N_ ("{silent} has not answered, so {fallback} stands in for it"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_WRITE_BACK,
    N_ ("Too few replicas are known to have the result, so {node} writes it back"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_SLOPPY, N_ ("A sloppy quorum need not overlap the write's quorum"),
    .with = RULE_RETURN, .read = QUO_BRIEF_STALE_READ },
  { QUO_BRIEF_OBSTACLE, RULE_LOCAL, N_ ("A local quorum need not overlap another region's"),
    .with = RULE_RETURN, .read = QUO_BRIEF_STALE_READ },
  { QUO_BRIEF_OBSTACLE, RULE_OVERLAP,
    N_ ("R + W ≤ N ({r} + {w} ≤ {n}), so the read can miss a write"), .after_no = TRUE,
    .with = RULE_RETURN, .read = QUO_BRIEF_STALE_READ },
  { QUO_BRIEF_QUORUM, RULE_OVERLAP, N_ ("R + W > N ({r} + {w} > {n}), so the quorums overlap"),
    .with = RULE_RETURN, .read = QUO_BRIEF_FRESH_READ, .unless = quo_quorum_has_other_quorums },
  { QUO_BRIEF_QUORUM, RULE_WRITTEN,
    N_ ("{node} has {answers} of {n|# ack|# acks}, and W is {needed}") },
  { QUO_BRIEF_QUORUM, RULE_WRITTEN_BACK, N_ ("Enough replicas now have the result of the read") },
  { QUO_BRIEF_RECOVERY, RULE_REPAIR,
    N_ ("{stale}'s answer was out of date, so it gets the newest version"), .is_aside = TRUE,
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_HAND_OFF, N_ ("{node} has kept a hint for {home}, and sends it"),
    .is_aside = TRUE, .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_GIVE, N_ ("{from}'s digest lacks a version that {node} has") },
  { QUO_BRIEF_OBSTACLE, RULE_LATER_STAMP, N_ ("The timestamp {their-stamp} loses to {my-stamp}"),
    .after_no = TRUE, .with = RULE_DISCARD },
  { QUO_BRIEF_RULE, RULE_MERGED, N_ ("{node} keeps every value that neither side has replaced"),
    .is_about_value = TRUE },
  { QUO_BRIEF_RULE, RULE_LATER_STAMP, N_ ("The timestamp {their-stamp} wins over {my-stamp}"),
    .with = RULE_NEWER, .is_about_value = TRUE },
  { 0 },
};

static const char *const data_invariants[] = { "deleted-stays-deleted", "siblings-kept", NULL };

const QuoCommentary quo_quorum_store_commentary = { briefs, .data_invariants = data_invariants };
