/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/replicated-register/rules.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_REFUSED, N_ ("The data type cannot take this update") },
  { QUO_BRIEF_OBSTACLE, RULE_STORE,
    N_ ("The timestamp {stamp} does not beat {own-stamp}, so the write is discarded"),
    .after_no = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_STAMPS,
    N_ ("The timestamps are equal, so the writers' IDs break the tie"),
    .without = RULE_SAME_STAMP },
  { QUO_BRIEF_OBSTACLE, RULE_DISCARD,
    N_ ("The timestamp {stamp} loses to {own-stamp}, so {node} keeps its value") },
  { QUO_BRIEF_OBSTACLE, RULE_SIBLINGS,
    N_ ("Neither write had seen the other, so {node} keeps both") },
  { QUO_BRIEF_OBSTACLE, RULE_REMOVE_WINS,
    N_ ("The addition and the removal are concurrent, and the removal wins") },
  { QUO_BRIEF_RULE, RULE_OVERWRITE, N_ ("The timestamp {stamp} wins over {own-stamp}") },
  { QUO_BRIEF_RULE, RULE_DROP_OWN, N_ ("{from} has seen {value}, but no longer holds it") },
  { QUO_BRIEF_RULE, RULE_HIGHER_COUNT,
    N_ ("{node} takes the newer count of {replica}: {count} instead of {own}") },
  { QUO_BRIEF_RULE, RULE_TAKE_NEW, N_ ("{node} had not seen this write, so it stores it") },
  { QUO_BRIEF_RULE, RULE_FIRST_VALUE, N_ ("{node} had no write of {key}, so it takes {from}'s") },
  { QUO_BRIEF_RECOVERY, RULE_REPEATED,
    N_ ("{node} has already applied this request or a later one") },
  { QUO_BRIEF_DETAIL, RULE_READ,
    N_ ("{node} answers from its own copy, without asking another replica") },
  { QUO_BRIEF_RULE, RULE_CONFIRM,
    N_ ("{node} confirms the update without waiting for another replica") },
  { 0 },
};

static const char *const data_invariants[]
  = { "no-lost-write", "no-resurfacing", "counter-is-sum", NULL };

const QuoCommentary quo_replicated_register_commentary
  = { "replicated-register", briefs, .data_invariants = data_invariants };
