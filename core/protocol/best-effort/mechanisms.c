/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/best-effort/rules.h"

const QuoMechanismSpec quo_best_effort_mechanisms[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_NO_TTL,
    N_ ("{node} answered from its cache, where the entry has no TTL and never expires") },
  { QUO_EXPLAINS_STALE_READ, RULE_FRESH,
    N_ ("{node} answered from its cache: the entry was {age} old, and the TTL is {limit}") },
  { QUO_EXPLAINS_STALE_READ, RULE_REVALIDATE,
    N_ ("{node} served an expired entry of age {age}, as stale-while-revalidate allows") },
  { QUO_EXPLAINS_STALE_READ, RULE_IF_ERROR,
    N_ ("{node}'s fetch timed out, so it served an expired entry of age {age}, as stale-if-error "
        "allows"),
    .unless = RULE_REFILLED },
  { QUO_EXPLAINS_REFUSAL, RULE_FAIL, N_ ("{node}'s fetch from the origin timed out, and {miss}") },
  { 0 },
};
