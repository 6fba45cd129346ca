/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Positions in the tables of rules.c and listings.c. */

#include "contract/decide.h"

enum
{
  RULE_NONE,
  RULE_STOPPED,
  RULE_TICK,
  RULE_TICK_LAMPORT,
  RULE_TICK_HYBRID,
  RULE_STAMP,
  RULE_SEND,
  RULE_FULL,
  RULE_HAS_READ,
  RULE_FIRST_VALUE,
  RULE_BLIND,
  RULE_STORE,
  RULE_CONCURRENT,
  RULE_COMPARE,
  RULE_MERGE,
  RULE_COUNT,
  RULE_LAMPORT,
  RULE_HYBRID,
  RULE_NO_VALUES,
  RULE_EACH_VALUE,
  RULE_SHARED,
  RULE_OVERWRITTEN,
  RULE_KEEP,
  RULE_LEARN,
  RULE_SIBLINGS,
  RULE_JOIN,
  RULE_HALT,
  N_RULES,
};

enum
{
  LISTING_LOCAL,
  LISTING_SEND,
  LISTING_UPDATE,
  LISTING_RECEIVE,
  LISTING_RESTART,
  LISTING_STOPPED,
};

extern const QuoRuleSpec quo_clocks_rules[N_RULES];
extern const QuoAlgorithm quo_clocks_algorithm;

gboolean quo_clocks_write_values (const QuoSimConfig *config);
