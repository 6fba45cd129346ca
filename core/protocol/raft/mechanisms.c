/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/raft/rules.h"

const QuoMechanismSpec quo_raft_mechanisms[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_READ_COPY,
    N_ ("{node} answered from its own copy, without confirmation by a majority") },
  { QUO_EXPLAINS_STALE_READ, RULE_READ_LEASED,
    N_ ("{node} relied on its lease: its clock showed {now}, and the lease lasted until {until}") },
  { QUO_EXPLAINS_LOSS, RULE_CONFLICT,
    N_ ("{node} replaced its log from entry {index} on with that of the leader {from}") },
  { QUO_EXPLAINS_TIMEOUT, RULE_PROPOSE, N_ ("{node} had no majority for entry {index} ({command})"),
    .unless = RULE_COMMIT },
  { QUO_EXPLAINS_TIMEOUT, RULE_CONFIRM,
    N_ ("{node} had no majority to confirm its leadership for the read"),
    .unless = RULE_READ_CONFIRMED },
  { QUO_EXPLAINS_REFUSAL, RULE_NO_LEASE,
    N_ ("{node} refused the read, because it had no valid lease") },
  { QUO_EXPLAINS_REFUSAL, RULE_REDIRECT,
    N_ ("{node} rejected the request, because it knew of no leader"), .unless = RULE_LEADER_KNOWN },
  { QUO_EXPLAINS_NO_LEADER, RULE_DISRUPTED,
    N_ ("{from} is not in the configuration of the leader {node}, but deposed it with a higher "
        "term") },
  { QUO_EXPLAINS_NO_LEADER, RULE_NO_QUORUM,
    N_ ("{node} stepped down, because no majority answered within the election timeout") },
  { 0 },
};
