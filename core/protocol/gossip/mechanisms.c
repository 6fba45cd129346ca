/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/gossip/rules.h"

const QuoMechanismSpec quo_gossip_mechanisms[] = {
  { QUO_EXPLAINS_REVIVAL, RULE_EXPIRED,
    N_ ("{node}'s tombstone for {key} expired after {life|# cycle|# cycles}, so the deleted value "
        "could return") },
  { QUO_EXPLAINS_STALE_READ, RULE_READ,
    N_ ("{node} answered from its own copy, without asking another replica") },
  { 0 },
};
