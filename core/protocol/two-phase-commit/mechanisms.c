/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/two-phase-commit/rules.h"

const QuoMechanismSpec quo_two_phase_commit_mechanisms[] = {
  { QUO_EXPLAINS_DOUBT, RULE_STAY_IN_DOUBT,
    N_ ("{node} voted YES on T{id}, so it may not decide alone") },
  { QUO_EXPLAINS_TIMEOUT, RULE_VOTES_OVERDUE,
    N_ ("{node} timed out with {votes} of {needed} votes, and aborted T{id}") },
  { QUO_EXPLAINS_TIMEOUT, RULE_READ_OVERDUE,
    N_ ("{node} timed out while waiting for a read, and aborted T{id}") },
  { QUO_EXPLAINS_REFUSAL, RULE_READ_LOCKED,
    N_ ("{node} could not answer the read, because the undecided T{holder} had locked "
        "{message.key}") },
  { 0 },
};
