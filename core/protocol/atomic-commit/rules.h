/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a site reports. A protocol that has listings declares these first. */

#include "contract/decide.h"

enum
{
  RULE_NONE,
  RULE_AT_PARTICIPANT,
  RULE_NOT_A_READ,
  RULE_READ_LOCKED,
  RULE_READ_VALUE,
  RULE_READ_ELSEWHERE,
  RULE_UNSUPPORTED,
  RULE_REPEATED,
  RULE_NO_NUMBER,
  RULE_RESERVED,
  RULE_ENDED,
  RULE_WILL_OBJECT,
  RULE_OBJECTS,
  RULE_KEY_LOCKED,
  QUO_COMMIT_N_RULES
};

enum
{
  LISTING_REQUEST,
  LISTING_BEGIN,
  LISTING_REFUSE,
  LISTING_RESERVED,
  LISTING_ENDED,
  QUO_COMMIT_N_LISTINGS
};
