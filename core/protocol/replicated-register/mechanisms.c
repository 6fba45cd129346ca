/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "protocol/replicated-register/rules.h"

const QuoMechanismSpec quo_replicated_register_mechanisms[] = {
  { QUO_EXPLAINS_LOSS, RULE_STORE,
    N_ ("The write's timestamp, {stamp}, was too old: {node} kept {own}, whose timestamp is "
        "{own-stamp}"),
    .after_no = TRUE, .loser = "{value}" },
  { QUO_EXPLAINS_LOSS, RULE_DISCARD,
    N_ ("The write's timestamp, {stamp}, was too old: {node} kept {own}, whose timestamp is "
        "{own-stamp}"),
    .loser = "{value}" },
  { QUO_EXPLAINS_LOSS, RULE_OVERWRITE,
    N_ ("The write's timestamp, {own-stamp}, was too old: {node} kept {value}, whose timestamp is "
        "{stamp}"),
    .loser = "{own}" },
  { QUO_EXPLAINS_STALE_READ, RULE_READ,
    N_ ("{node} answered from its own copy, without asking another replica") },
  { 0 },
};
