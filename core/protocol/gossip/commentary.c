/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/gossip/gossip-private.h"
#include "protocol/gossip/rules.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_EXPIRED,
    N_ ("The tombstone of {key} expires after {life|# cycle|# cycles}") },
  { QUO_BRIEF_OBSTACLE, RULE_TIE,
    N_ ("The counters are equal, and the higher-numbered site wins") },
  { QUO_BRIEF_OBSTACLE, RULE_REFUSE,
    N_ ("{node} accepts only {limit|# contact|# contacts} in a cycle") },
  { QUO_BRIEF_RULE, RULE_LIMIT,
    N_ ("{node} stops spreading after {wasted|# unnecessary contact|# unnecessary contacts}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_COIN, N_ ("A draw with probability 1/{k} makes {node} stop spreading"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_REPLACED, N_ ("{from}'s version is newer, so {node} stores it"),
    .without = RULE_NUMBER, .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_FIRST, N_ ("{node} had no version of the key, so it stores {from}'s"),
    .without = RULE_NUMBER, .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, RULE_PUSH,
    N_ ("{node} chooses partners at random, without knowing what they have") },
  { QUO_BRIEF_RULE, RULE_GIVE, N_ ("{from}'s digest lacks {node}'s version of {key}") },
  { QUO_BRIEF_RULE, RULE_ASK, N_ ("{from}'s digest shows a newer version of {key}") },
  { QUO_BRIEF_DETAIL, RULE_READ,
    N_ ("{node} answers from its own copy, without asking another replica") },
  { 0 },
};

static const char *const data_invariants[] = { "deleted-stays-deleted", NULL };

const QuoCommentary quo_gossip_commentary = { briefs, .data_invariants = data_invariants };
