/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/causal-broadcast/rules.h"

const QuoMechanismSpec quo_causal_broadcast_mechanisms[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_READ,
    N_ ("{node} answered from the writes that it had delivered, without asking another node") },
  { 0 },
};
