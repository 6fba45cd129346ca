/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/causal-store/rules.h"

const QuoMechanismSpec quo_causal_store_mechanisms[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_LOOK_UP,
    N_ ("{node} answered from its own copy, without asking another data centre") },
  { QUO_EXPLAINS_STALE_READ, RULE_NO_VALUE,
    N_ ("{node} answered from its own copy, without asking another data centre") },
  { 0 },
};
