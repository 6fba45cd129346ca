/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "contract/client-fallback-rules.h"
#include "contract/meaning.h"

/* Clients fall back in the same way with every protocol. */
static const QuoBriefSpec of_clients[] = {
  { QUO_BRIEF_OBSTACLE, RULE_RETURN_CACHED,
    N_ ("The circuit breaker is open, so {node} uses its own cache"), .with = RULE_BREAKER_OPEN,
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_RETURN_CACHED,
    N_ ("The read has no usable result, so {node} uses its own cache"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_FLOOR,
    N_ ("{from} is at position {position}, but the session requires {floor}"), .after_no = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_ASK, N_ ("{node} has no result after {waited}, so it asks {target}"),
    .with = RULE_OVERDUE, .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_ASK, N_ ("The circuit breaker is open, so {node} asks {target}"),
    .with = RULE_BREAKER_OPEN, .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_NO_SOURCE,
    N_ ("{node} has no cached value or other node to fall back to") },
  { QUO_BRIEF_OBSTACLE, RULE_GIVE_UP, N_ ("Neither a fallback node nor a cached value remains") },
  { QUO_BRIEF_DETAIL, RULE_ACCEPT, N_ ("Session guarantees are off, so {node} accepts any value"),
    .with = RULE_UNCHECKED },
  { QUO_BRIEF_DETAIL, RULE_ACCEPT, N_ ("{from}'s copy is no older than what {node} has seen") },
  { 0 },
};

/* Returns: (transfer none): a commentary, whose table of briefs may be empty */
const QuoCommentary *
quo_commentary_of (const QuoDeclaration *declaration)
{
  static const QuoBriefSpec no_briefs = { 0 };
  static const QuoCommentary none = { &no_briefs };
  const QuoCommentary *own = quo_semantics_of (declaration)->commentary;

  return own != NULL ? own : &none;
}

/* Returns: (transfer none): the table for @algorithm, which is the protocol's or its clients' */
const QuoBriefSpec *
quo_algorithm_briefs (const QuoAlgorithm *algorithm, const QuoDeclaration *declaration)
{
  return algorithm == &quo_fallback_algorithm ? of_clients
                                              : quo_commentary_of (declaration)->briefs;
}
