/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/best-effort/cache-private.h"
#include "protocol/best-effort/rules.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_IF_ERROR,
    N_ ("The fetch timed out, so {node} may serve its expired entry"), .without = RULE_REFILLED },
  { QUO_BRIEF_OBSTACLE, RULE_REFILLED, N_ ("The fetch timed out, but {node} has an entry by now") },
  { QUO_BRIEF_OBSTACLE, RULE_FAIL, N_ ("The fetch timed out, and {node} has no usable entry") },
  { QUO_BRIEF_OBSTACLE, RULE_REVALIDATE,
    N_ ("{node} may serve the expired entry while it revalidates") },
  { QUO_BRIEF_OBSTACLE, RULE_LEASE_VOID,
    N_ ("The lease was invalidated, so {node} does not cache the value"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_OLD_UPDATE,
    N_ ("This is version {version}, and {node} has already accepted {newest}") },
  { QUO_BRIEF_OBSTACLE, RULE_OLD_FILL,
    N_ ("This is version {version}, and {node} has already accepted {newest}") },
  { QUO_BRIEF_RULE, RULE_NO_TTL, N_ ("The entry has no TTL, so it never expires") },
  { QUO_BRIEF_RULE, RULE_FRESH, N_ ("The entry is {age} old, and the TTL is {limit}") },
  { QUO_BRIEF_RECOVERY, RULE_EARLY, N_ ("The entry has reached its TTL of {limit}"),
    .after_no = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_FETCH, N_ ("The entry has expired, so {node} asks {origin}"),
    .with = RULE_EXPIRED, .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_FETCH, N_ ("{node} has no entry for {key}, so it asks {origin}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_DROP, N_ ("{from} reports a write, so {node} drops its entry"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_SILENT, N_ ("Propagation is off, so {node} informs no other node") },
  { QUO_BRIEF_RULE, RULE_PUSH, N_ ("{node} sends the write once, and waits for no acknowledgement"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_INVALIDATE,
    N_ ("{node} invalidates once, and waits for no acknowledgement"), .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, RULE_BY_ARRIVAL, N_ ("The last value to arrive wins, whatever its version"),
    .with = RULE_STORE },
  { QUO_BRIEF_DETAIL, RULE_READ_OWN, N_ ("{node} answers from its own data") },
  { 0 },
};

const QuoCommentary quo_best_effort_commentary = { briefs };
