/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/primary-backup/rules.h"

const QuoMechanismSpec quo_primary_backup_mechanisms[] = {
  { QUO_EXPLAINS_EARLY_READ, RULE_READ_UNCOMMITTED,
    N_ ("{node} returned {key} = {value} before that write was committed") },
  { QUO_EXPLAINS_STALE_READ, RULE_READ_LEASED,
    N_ ("{node} answered as the primary, because its lease was valid by its own clock") },
  { QUO_EXPLAINS_STALE_READ, RULE_READ_AS_PRIMARY,
    N_ ("{node} answered as the primary of epoch {epoch}, without checking whether it had been "
        "replaced") },
  { QUO_EXPLAINS_STALE_READ, RULE_READ,
    N_ ("{node} answered from its own copy, without asking the primary") },
  { QUO_EXPLAINS_LOSS, RULE_CUT,
    N_ ("{node} deleted {lost|# entry|# entries} that the primary {from} did not have") },
  { QUO_EXPLAINS_LOSS, RULE_LEAD,
    N_ ("{node} became the primary without that write, with a log of {length|# entry|# entries}") },
  { QUO_EXPLAINS_TIMEOUT, RULE_NOT_KEPT, N_ ("{node} cannot commit entry {next}: {copies}"),
    .unless = RULE_COMMIT },
  { QUO_EXPLAINS_TIMEOUT, RULE_NO_LEASE,
    N_ ("{node} held the read, because only {grants} of the {needed} required nodes had confirmed "
        "its lease"),
    .unless = RULE_RENEW },
  { QUO_EXPLAINS_REFUSAL, RULE_FEW_IN_SYNC,
    N_ ("{node} rejected the write: {members|# replica was|# replicas were} in sync, and the "
        "minimum is {minimum}") },
  { QUO_EXPLAINS_REFUSAL, RULE_READ_ONLY,
    N_ ("{node} rejected the write, because it is a read-only backup") },
  { QUO_EXPLAINS_REFUSAL, RULE_NO_PRIMARY,
    N_ ("{node} rejected the request, because it knew of no primary") },
  { QUO_EXPLAINS_NO_LEADER, RULE_ASK,
    N_ ("{node} cannot take over without {needed} promises, because an acknowledged write may be "
        "on as few as {copies} of the {nodes|# node|# nodes}"),
    .unless = RULE_LEAD },
  { 0 },
};
