/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rules and listings of a client's fallback read and session token, for every protocol. */

#include "contract/decide.h"

enum
{
  RULE_NONE,
  RULE_NO_SOURCE,
  RULE_ONLY_TIMEOUTS,
  RULE_DELAY,
  RULE_BREAKER_OPEN,
  RULE_USES_CACHE,
  RULE_RETURN_CACHED,
  RULE_OVERDUE,
  RULE_UNANSWERED,
  RULE_BOUND,
  RULE_ASK,
  RULE_ORIGINAL,
  RULE_LATE_SUCCESS,
  RULE_SUCCEEDED,
  RULE_ACCEPT,
  RULE_FLOOR,
  RULE_UNCHECKED,
  RULE_UNSEEN,
  RULE_UNKNOWN,
  RULE_SAME,
  RULE_MOVED_ON,
  RULE_BUSY,
  RULE_ASK_NEXT,
  RULE_HAS_CACHED,
  RULE_GIVE_UP,
  RULE_BEHIND_TOKEN,
  RULE_RAISE_TOKEN,
  N_RULES,
};

enum
{
  LISTING_FALLBACK_DUE,
  LISTING_READ_FAILED,
  LISTING_BREAKER_OPEN,
  LISTING_FALLBACK_RESPONSE,
  LISTING_FALLBACK_TIMEOUT,
  LISTING_TOKEN,
};

extern const QuoAlgorithm quo_fallback_algorithm;

const QuoAlgorithm *quo_fallback_algorithm_of (const QuoDeclaration *protocol);
