/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/mechanisms.h"
#include "base/gettext.h"
#include "protocol/causal-broadcast/rules.h"

static const QuoMechanismSpec specs[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_READ,
    N_ ("{node} answered from the writes that it had delivered, without asking another node") },
  { 0 },
};

const QuoMechanisms quo_causal_broadcast_mechanisms = { &quo_broadcast_algorithm, specs };
