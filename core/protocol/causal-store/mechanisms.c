/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/mechanisms.h"
#include "base/gettext.h"
#include "protocol/causal-store/rules.h"

static const QuoMechanismSpec specs[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_LOOK_UP,
    N_ ("{node} answered from its own copy, without asking another data centre") },
  { QUO_EXPLAINS_STALE_READ, RULE_NO_VALUE,
    N_ ("{node} answered from its own copy, without asking another data centre") },
  { 0 },
};

const QuoMechanisms quo_causal_store_mechanisms = { &quo_causal_store_algorithm, specs };
